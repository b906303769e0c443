# The first server of a durable cluster fails when its provider has begun the cluster, and it has not.
import contextlib
import fcntl
import random
import shutil
import subprocess
import time

import writer
from faults import fault
from steps import demand, step, wait

NEW = "--wsrep-new-cluster"
WAITS = "This server waits for a server with verified tables"


def begin_anew(cluster):
    for one in cluster.running():
        one.kill()
    for one in cluster.servers:
        one.wipe()
    cluster.install(cluster.servers[0])


def fail_to_start(server):
    server.start(NEW, "--socket=/missing/socket")
    server.wait_end()
    demand("the server fails", server.process.returncode != 0)


@fault("first-start", "a first start that fails can be repeated", options="pc.durable=yes")
def first_start(cluster, given):
    first, second, _ = cluster.servers
    for again in ([NEW], []):
        with step(f"n1 fails twice, and is started {'as before' if again else 'as any server'}"):
            begin_anew(cluster)
            fail_to_start(first)
            fail_to_start(first)
            first.restart(*again)
            first.wait_synced(1)
            writer.make_table(first)
            second.start()
            cluster.wait_synced()
            cluster.check_equal()
    for turn in range(given.count or 6):
        delay, again = random.uniform(0, 0.3), [NEW] if turn % 2 else []
        with step(f"n1 is killed {delay:.3f} s after its first view, and started with {again}"):
            begin_anew(cluster)
            views = first.log().count("view 1 of")
            first.start(NEW)
            wait("it begins a history", lambda: first.log().count("view 1 of") > views, every=0.005)
            time.sleep(delay)
            first.kill()
            first.restart(*again)
            first.wait_synced(1)
    with step("with commits and without grastate.dat, it goes on only if the operator says so"):
        first.query("CREATE DATABASE kept")
        first.kill()
        (first.folder / "data/grastate.dat").unlink()
        waits = first.log().count(WAITS)
        first.start()
        wait("it waits", lambda: first.log().count(WAITS) > waits)
        first.kill()
        first.start(NEW)
        first.wait_synced(1)
        demand("it has its data", first.query("SHOW DATABASES LIKE 'kept'"))


@contextlib.contextmanager
def arbitrator(cluster):
    """A new one, in the place of n3."""
    folder = cluster.folder / "arbitrator"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    command = [cluster.tool, "node", "--stay", "--config", cluster.servers[2].folder / "my.cnf", "--options",
               f"pc.arbitrator=yes;node.state_dir={folder}"]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.kill()


@fault("first-start-arbitrator", "the same if an arbitrator has joined already", options="pc.durable=yes")
def with_arbitrator(cluster, _):
    first, second, _ = cluster.servers
    begin_anew(cluster)
    with step("n1 is killed while it opens its tables, and is started as before"), arbitrator(cluster):
        known = len(first.log())
        with open(first.folder / "data/aria_log_control", "r+") as held:
            fcntl.lockf(held, fcntl.LOCK_EX)  # the server waits for this lock
            first.start(NEW, "--wsrep-debug=SERVER")  # for the views that change only keepers
            wait("the arbitrator is a keeper", lambda: "view 7 of" in first.log()[known:])
            first.kill()
        demand("n1 has noted no position", not (first.folder / "data/grastate.dat").exists())
        first.restart(NEW)
        first.wait_synced(2)
        writer.make_table(first)
        second.start()
        second.wait_synced(3)
        cluster.check_equal()
