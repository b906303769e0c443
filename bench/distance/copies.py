# How fast an SST crosses the line, beside one plain TCP connection.
import argparse
import contextlib
import time
from collections.abc import Iterator

from steps import wait  # type: ignore

from . import plain_tcp
from .line import Line
from .rows import OURS, Row
from .servers import SiteCluster

PARTS, PART_MIB = 80, 4
# Within the table. Before it come the redo log and small files, for which the script waits round trips.
MEASURED_FROM_MIB, MEASURED_TO_MIB = 120, 320


def fill(cluster: SiteCluster) -> None:
    cluster.start(1)
    donor = cluster.servers[0]
    donor.query("CREATE DATABASE big")
    donor.query("CREATE TABLE big.parts (id INT PRIMARY KEY, data LONGBLOB)")
    for number in range(PARTS):
        donor.query(f"INSERT INTO big.parts VALUES ({number}, REPEAT(RANDOM_BYTES(1024), {PART_MIB * 1024}))")


def mib_per_second(cluster: SiteCluster) -> float:
    joiner, before = cluster.servers[-1], cluster.line.bytes_across(0, 1)

    def time_of(mib: int) -> float:
        goal = before + mib * plain_tcp.MIB
        wait(f"{mib} MiB have crossed", lambda: cluster.line.bytes_across(0, 1) >= goal)
        return time.monotonic()

    joiner.start()
    began = time_of(MEASURED_FROM_MIB)
    seconds = time_of(MEASURED_TO_MIB) - began
    joiner.wait_synced(2)
    joiner.stop()
    joiner.wipe()
    return (MEASURED_TO_MIB - MEASURED_FROM_MIB) / seconds


def sst(given: argparse.Namespace, layout: str) -> Iterator[Row]:
    line = Line(layout, given.programs)
    with contextlib.closing(SiteCluster(given.provider, line, "", given.options)) as cluster:
        fill(cluster)
        row = Row("MariaDB: SST", "MiB/s, more is better; round trip of the line", layout,
                  cluster.servers[-1].name, line.round_trip_ms[0][1], {OURS: [], "TCP": []},
                  note="with the headers of its packets")
        for _ in range(given.rounds):
            row.values["TCP"].append(plain_tcp.mib_per_second(line, 2, given.seconds))
            row.values[OURS].append(mib_per_second(cluster))
    row.at_least = 0.8 * row.median("TCP")
    yield row
