# How fast an SST and a catch-up from history files cross the line, beside one plain TCP connection.
import argparse
import contextlib
import time
from collections.abc import Callable, Iterator

from steps import wait  # type: ignore

from . import plain_tcp
from .line import Line
from .rows import OURS, Row
from .servers import SiteCluster

PARTS, PART_MIB = 80, 4
# Within the table. Before it an SST has the redo log and small files, for which its script waits round trips.
MEASURED_FROM_MIB, MEASURED_TO_MIB = 120, 320
CATCH_UP_OPTIONS = "pc.durable=yes;gcache.size=1G;gcache.mem_size=64M"


def fill(cluster: SiteCluster) -> None:
    donor = cluster.servers[0]
    donor.query("CREATE OR REPLACE DATABASE big")
    donor.query("CREATE TABLE big.parts (id INT PRIMARY KEY, data LONGBLOB)")
    for number in range(PARTS):
        donor.query(f"INSERT INTO big.parts VALUES ({number}, REPEAT(RANDOM_BYTES(1024), {PART_MIB * 1024}))")


def join(cluster: SiteCluster) -> float:
    """Starts the far server, and stops it once it has all. Returns MiB/s."""
    joiner, before = cluster.servers[-1], cluster.line.bytes_across(0, 1)

    def time_of(mib: int) -> float:
        goal = before + mib * plain_tcp.MIB
        wait(f"{mib} MiB have crossed", lambda: cluster.line.bytes_across(0, 1) >= goal)
        return time.monotonic()

    joiner.start()
    began = time_of(MEASURED_FROM_MIB)
    seconds = time_of(MEASURED_TO_MIB) - began
    joiner.wait_synced(len(cluster.running()))
    joiner.wait_on_file(int(joiner.status()["last_committed"]))
    joiner.stop()
    return (MEASURED_TO_MIB - MEASURED_FROM_MIB) / seconds


def beside_tcp(given: argparse.Namespace, layout: str, work: str, cluster: SiteCluster,
               prepare: Callable[[], None]) -> Row:
    line, crossed = cluster.line, 0.0
    row = Row(work, "MiB/s, more is better; round trip of the line", layout, cluster.servers[-1].name,
              line.round_trip_ms[0][1], {OURS: [], "TCP": []})
    for _ in range(given.rounds):
        prepare()
        row.values["TCP"].append(plain_tcp.mib_per_second(line, 2, given.seconds))
        before = line.bytes_across(0, 1)
        row.values[OURS].append(join(cluster))
        crossed += (line.bytes_across(0, 1) - before) / plain_tcp.MIB / given.rounds
    row.note = f"{crossed:.0f} MiB cross for a table of {PARTS * PART_MIB}, with the headers of the packets"
    row.at_least = 0.8 * row.median("TCP")
    return row


def sst(given: argparse.Namespace, layout: str) -> Iterator[Row]:
    line = Line(layout, given.programs)
    with contextlib.closing(SiteCluster(given.provider, line, "", given.options)) as cluster:
        cluster.start(1)
        fill(cluster)
        yield beside_tcp(given, layout, "MariaDB: SST", cluster, cluster.servers[-1].wipe)


def catch_up(given: argparse.Namespace, layout: str) -> Iterator[Row]:
    line, options = Line(layout, given.programs), f"{CATCH_UP_OPTIONS};{given.options}"
    with contextlib.closing(SiteCluster(given.provider, line, "", options)) as cluster:
        cluster.start(1)
        cluster.spread()
        cluster.servers[-1].stop()
        yield beside_tcp(given, layout, "MariaDB: catch-up from files", cluster, lambda: fill(cluster))
