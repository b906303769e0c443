# The rows that are measured at MariaDB servers, with our provider and Galera's in turns.
import argparse
import contextlib
import random
import statistics
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import sysbench

from . import zstd_alone
from .library import WRITERS
from .line import Line
from .rows import GALERA, OURS, Row, bytes_row, commit_row, in_turns
from .servers import SiteCluster

Clusters = dict[str, SiteCluster]
TABLE_ROWS, THREADS = 10000, 16
LEAD_PATIENCE = 30
SPEED_UPS = {"zones": 1.3, "far": 5}


def start(given: argparse.Namespace, layout: str, ends: contextlib.ExitStack) -> Clusters:
    def fill(cluster: SiteCluster) -> None:
        cluster.start(1)
        sysbench.prepare(cluster.servers[0], TABLE_ROWS)
        cluster.spread()

    clusters = {}
    own_options = f"pc.durable={'no' if given.in_memory else 'yes'};{given.options}".rstrip(";")
    for name, provider, options in ((OURS, given.provider, own_options),
                                    (GALERA, given.galera, given.galera_options)):
        flush = 1 if name == GALERA and not given.in_memory else 2
        config = f"innodb_buffer_pool_size=128M\ninnodb_flush_log_at_trx_commit={flush}"
        clusters[name] = SiteCluster(provider, Line(layout, given.programs), config, options)
        clusters[name].keep = given.keep
        ends.callback(clusters[name].close)
    with ThreadPoolExecutor() as pool:
        list(pool.map(fill, clusters.values()))
    return clusters


def commit_ms(cluster: SiteCluster, writer: int, seconds: float, pause: float = 0) -> float:
    """The median time of an UPDATE in autocommit. Each server has a row of its own."""
    times, end = [], time.monotonic() + seconds
    with cluster.servers[writer].connect(database="sbtest") as client:
        while (began := time.monotonic()) < end:
            client.query(f"UPDATE sbtest1 SET k = k + 1 WHERE id = {1000 * (writer + 1)}")
            times.append(1000 * (time.monotonic() - began))
            time.sleep(random.uniform(0, pause))
    return statistics.median(times)


def unreplicated_ms(cluster: SiteCluster, writer: int, seconds: float) -> float:
    """The server's own share of `commit_ms`. It idles for a round trip, so its caches are as cold."""
    times, end = [], time.monotonic() + seconds
    with cluster.servers[writer].connect(database="sbtest") as client:
        client.query("SET SESSION wsrep_on = OFF")
        while time.monotonic() < end:
            for step in ("+ 1", "- 1"):  # the row ends as the other servers have it
                time.sleep(cluster.line.quorum_ms[writer] / 1000)
                began = time.monotonic()
                client.query(f"UPDATE sbtest1 SET k = k {step} WHERE id = 1")
                times.append(1000 * (time.monotonic() - began))
    return statistics.median(times)


def await_lead(cluster: SiteCluster, writer: int) -> None:
    end = time.monotonic() + LEAD_PATIENCE
    while cluster.leader() != writer and time.monotonic() < end:
        commit_ms(cluster, writer, 1)


def commit(given: argparse.Namespace, layout: str, clusters: Clusters) -> Iterator[Row]:
    ours = clusters[OURS]
    for writer in WRITERS[layout]:
        await_lead(ours, writer)
        values = in_turns(clusters, given.rounds,
                          lambda cluster: commit_ms(cluster, writer, given.seconds / 2))
        values["not replicated"] = [unreplicated_ms(ours, writer, given.seconds / 2)]
        yield commit_row("MariaDB: commit at the only writer", layout, writer, ours.line.quorum_ms[writer],
                         values, ours.leader() == writer)


def everywhere(given: argparse.Namespace, layout: str, clusters: Clusters) -> Iterator[Row]:
    """The clients pause at random, so that they neither fall into step nor fill the cores."""
    ours = clusters[OURS]
    writers = range(len(ours.servers))

    def measure(cluster: SiteCluster) -> list[float]:
        with ThreadPoolExecutor(len(writers)) as pool:
            return list(pool.map(lambda writer: commit_ms(cluster, writer, given.seconds, 0.02), writers))

    rounds = in_turns(clusters, given.rounds, measure)
    for writer in writers:
        row = Row("MariaDB: commit with writers everywhere",
                  "ms, less is better; round trip to the nearest quorum", layout, f"n{writer + 1}",
                  ours.line.quorum_ms[writer],
                  {name: [medians[writer] for medians in rounds[name]] for name in rounds},
                  note="the leader" if ours.leader() == writer else "")
        row.at_most = row.median(GALERA)
        yield row


def load(cluster: SiteCluster, seconds: int) -> float:
    """Transactions per second at the first server. Returns when all servers have applied them."""
    report = sysbench.run(cluster.servers[0], TABLE_ROWS, "write_only", THREADS, "run", f"--time={seconds}")
    sysbench.await_applied(cluster)
    return sysbench.transactions(report)[1]


def write_only(given: argparse.Namespace, layout: str, clusters: Clusters) -> Iterator[Row]:
    await_lead(clusters[OURS], 0)
    in_turns(clusters, 1, lambda cluster: load(cluster, 1))
    row = Row(f"MariaDB: write_only, {THREADS} threads",
              "transactions/s, more is better; round trip to the farthest member", layout, "n1",
              max(clusters[OURS].line.round_trip_ms[0]),
              in_turns(clusters, given.rounds, lambda cluster: load(cluster, given.seconds)))
    row.note = f"{row.median() / row.median(GALERA):.2f} times Galera"
    if layout in SPEED_UPS:
        row.at_least = SPEED_UPS[layout] * row.median(GALERA)
    yield row


def bytes_across(given: argparse.Namespace, layout: str, clusters: Clusters) -> Iterator[Row]:
    def counts(cluster: SiteCluster) -> tuple[float, int]:
        return cluster.line.bytes_across(0, 1), int(cluster.servers[0].status()["replicated_bytes"])

    def measure(cluster: SiteCluster) -> float:
        before = counts(cluster)
        load(cluster, given.seconds)
        crossed, payload = (now - then for now, then in zip(counts(cluster), before))
        return crossed / payload

    def set_compression(method: str) -> None:
        first.query(f"SET GLOBAL wsrep_provider_options='socket.ssl_compression={method}'")
        load(ours, 2)  # meanwhile the links are replaced

    ours = clusters[OURS]
    first, line_ms = ours.servers[0], ours.line.round_trip_ms[0][1]
    await_lead(ours, 0)
    yield bytes_row("MariaDB: bytes across", layout, line_ms, in_turns(clusters, given.rounds, measure))
    set_compression("zstd")
    values = in_turns({OURS: ours}, given.rounds, measure)
    set_compression("none")
    row = bytes_row("MariaDB: bytes across with zstd", layout, line_ms,
                    values | zstd_alone.ratios(first.folder / "data/hauberk.galera.cache"))
    row.at_most = max(0.5, row.median("zstd, each"))
    yield row
