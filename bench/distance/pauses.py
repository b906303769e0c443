# The longest pause of writes at the other servers while one is killed, freezes or is cut off.
import argparse
import contextlib
import subprocess
import time
from collections.abc import Callable, Iterator

from steps import wait  # type: ignore
from writer import Writer, make_table  # type: ignore

from .rows import GALERA, OURS, Row
from .servers import SiteCluster, SiteServer

Fault = Callable[[SiteCluster, SiteServer], contextlib.AbstractContextManager[None]]
DROP_ALL = """table inet cut {
  chain incoming { type filter hook input priority 0; iif != lo drop; }
  chain outgoing { type filter hook output priority 0; oif != lo drop; }
}"""


@contextlib.contextmanager
def killed(_: SiteCluster, victim: SiteServer) -> Iterator[None]:
    victim.kill()
    yield
    victim.restart()


@contextlib.contextmanager
def frozen(_: SiteCluster, victim: SiteServer) -> Iterator[None]:
    victim.freeze()
    try:
        yield
    finally:
        victim.thaw()


@contextlib.contextmanager
def cut_off(cluster: SiteCluster, victim: SiteServer) -> Iterator[None]:
    def filter_packets(rules: str) -> None:
        with cluster.line.inside(victim.site):
            subprocess.run(["nft", "--file", "-"], input=rules + "\n", text=True, check=True)

    filter_packets(DROP_ALL)
    yield
    filter_packets("delete table inet cut")


def pause_ms(cluster: SiteCluster, fault: Fault, hits_leader: bool) -> float:
    """From the fault until the others have removed that server, and commit without it."""
    with contextlib.ExitStack() as ends:
        writers = [ends.enter_context(Writer(server)) for server in cluster.servers]
        for writer in writers:
            writer.wait_more()
        # Its client has only kept the lead from moving to the others.
        victim = writers.pop((cluster.leader() + (not hits_leader)) % len(writers)).stop().server
        began = time.monotonic()
        with fault(cluster, victim):
            wait(f"{victim.name} is removed", lambda: writers[0].server.is_synced(len(writers)))
            for writer in writers:
                writer.wait_more()
            longest: float = max(writer.gap(began)[0] for writer in writers)
            ends.close()
    cluster.wait_synced()
    wait("all members vote", cluster.is_whole)
    for writer in writers:
        writer.check(cluster.servers)
    return 1000 * longest


def pauses(given: argparse.Namespace, layout: str, clusters: dict[str, SiteCluster]) -> Iterator[Row]:
    for cluster in clusters.values():
        make_table(cluster.servers[0])
        cluster.check_equal()
    faults: dict[str, Fault] = {"killed": killed, "frozen": frozen, "cut off": cut_off}
    victims = {OURS: (clusters[OURS], True), "a follower": (clusters[OURS], False),
               GALERA: (clusters[GALERA], False)}
    for place, fault in faults.items():
        values = {name: [pause_ms(cluster, fault, hits_leader) for _ in range(given.rounds)]
                  for name, (cluster, hits_leader) in victims.items()}
        row = Row("MariaDB: pause without the leader", "ms, less is better; round trip of the line", layout,
                  place, clusters[OURS].line.round_trip_ms[0][1], values)
        row.at_most = row.median(GALERA)
        yield row
