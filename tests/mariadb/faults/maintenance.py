# A cluster changes on purpose or by wear: it is shut down, shrinks, grows, and gets other names.
import contextlib
import re
import signal
import subprocess

from faults import fault
from faults.volumes import DURABLE, wait_keepers
from job import inserts
from steps import demand, step, wait


@contextlib.contextmanager
def without_copy(cluster, name, size=None):
    """A step under load at n1, after which all that run are synced and have each acknowledged row."""
    copies = cluster.full_copies()
    with step(name):
        with inserts(cluster.servers[0]) as rows:
            rows.wait_more(10)
            yield rows
            for one in cluster.running():
                one.wait_synced(size or len(cluster.running()))
        rows.check(cluster.running())
        cluster.check_equal()
        demand("none has taken a copy", cluster.full_copies() == copies)


@fault("shutdown", "all are shut down at once, and one by one: they come back without a bootstrap and without"
       " a copy", options=DURABLE)
def shutdown(cluster, _):
    servers = cluster.servers[::-1]
    for is_at_once in (True, False):
        with without_copy(cluster, f"all stop {'at once' if is_at_once else 'one by one'}, and start"):
            for one in servers if is_at_once else ():
                one.process.send_signal(signal.SIGTERM)
            for one in servers:
                one.wait_end() if is_at_once else one.stop()
            for one in servers:
                one.restart()


@fault("shrink-and-grow", "two servers stop, the last one crashes, they return, and it dies for good: commits"
       " go on at each step", options=DURABLE)
def shrink_and_grow(cluster, _):
    first, second, third = cluster.servers
    with inserts(first) as rows:
        for one in (third, second):
            with step(f"{one.name} stops"):
                one.stop()
                rows.wait_more(10)
        with step("n1 crashes alone, and goes on"):
            first.kill()
            first.restart()
            first.wait_synced(1)
            rows.wait_more(10)
        for one in (second, third):
            with step(f"{one.name} returns"):
                one.restart()
                one.wait_synced()
                rows.wait_more(1)
        with step("n1 dies at once, and the others go on"), inserts(second) as later:
            first.kill()
            later.wait_more(10, patience=20)
    rows.check(cluster.running())
    cluster.check_equal()


@fault("five-lose-three", "two of five durable servers die, and a third one when they are keepers no more:"
       " the last two go on", count=5, options=DURABLE)
def five_lose_three(cluster, _):
    first = cluster.servers[0]
    wait_keepers(first, 5)
    for size in (4, 3, 2):
        with without_copy(cluster, f"n{size + 1} dies") as rows:
            if size == 2:
                wait_keepers(first, 3)
            cluster.servers[size].kill()
            first.wait_synced(size)
            rows.wait_more(10)


@fault("renamed", "all servers get new names, and then the cluster: none takes a copy, and no log advises to"
       " empty a data folder", options=DURABLE)
def renamed(cluster, _):
    first, *others = cluster.servers
    for line in ("wsrep_node_name=new{}", "wsrep_cluster_name=new"):
        with without_copy(cluster, f"all stop, and start with {line.format('…')}"):
            for one in reversed(cluster.servers):
                one.stop()
                one.config += f"\n{line.format(one.number)}"
            first.restart("--wsrep-new-cluster")
            first.wait_synced(1)
            for one in others:
                one.restart()
    with without_copy(cluster, "n3 is started once with a slip in the cluster's name"):
        third = others[-1]
        third.stop()
        known = len(third.log())
        third.restart("--wsrep-cluster-name=New")
        wait("it names both", lambda: re.search(r"WSREP.*\bnew\b.*\bNew\b", third.log()[known:]))
        third.process.terminate()
        third.wait_end()
        third.restart()
    advice = re.findall(r".*empty.*(?:state_dir|folder).*", "".join(one.log() for one in cluster.servers))
    demand(f"no log advises that: {advice}", not advice)


class Arbitrator:
    """In the place of n3."""

    def __init__(self, cluster):
        cluster.servers[2].stop()
        self.cluster, self.folder = cluster, cluster.folder / "arbitrator"
        self.folder.mkdir()
        self.start()

    def start(self):
        command = [self.cluster.tool, "arbitrator", "--config", self.cluster.servers[2].folder / "my.cnf",
                   "--options", f"node.state_dir={self.folder}"]
        self.process = subprocess.Popen(command, env=self.cluster.environment, stdin=subprocess.DEVNULL,
                                        stderr=subprocess.DEVNULL)

    def end(self, how):
        self.process.send_signal(how)
        self.process.wait()


@fault("arbitrated", "two servers and an arbitrator stop and crash, alone and together: none takes a copy,"
       " and wsrep_local_index 0 is a server's until that one goes")
def arbitrated(cluster, _):
    servers = first, second = cluster.servers[:2]
    arbitrator, writers = Arbitrator(cluster), []

    def check_writer(size, gone=None):
        for one in cluster.running():
            one.wait_synced(size)
        wait("all have votes", lambda: cluster.running()[0].status()["cluster_weight"] == str(size))
        now = [one for one in cluster.running() if one.status()["local_index"] == "0"]
        demand("one server has index 0", len(now) == 1)
        demand("it is the same as before", writers[-1:] in ([], [gone], now))
        writers.extend(now)

    check_writer(3)
    with without_copy(cluster, "the arbitrator restarts", 3):
        arbitrator.end(signal.SIGTERM)
        check_writer(2)
        arbitrator.start()
        check_writer(3)
    for end in ("stop", "kill"):
        for one, other in ((second, first), (first, second)):
            with without_copy(cluster, f"{one.name} is back after a {end}", 3):
                getattr(one, end)()
                check_writer(2, gone=one)
                other.query("UPDATE hauberk.hot SET hits = hits + 1")
                one.restart()
                check_writer(3)
    for is_all in (True, False):
        with without_copy(cluster, f"{'all three' if is_all else 'both servers'} are killed", 3):
            for one in servers:
                one.kill()
            if is_all:
                arbitrator.end(signal.SIGKILL)
                arbitrator.start()
            for one in servers:
                one.restart()
    with without_copy(cluster, "both servers stop, and the last one bootstraps", 3) as rows:
        second.stop()
        rows.wait_more(10)
        first.stop()
        first.restart("--wsrep-new-cluster")
        first.wait_synced(2)
        second.restart()
