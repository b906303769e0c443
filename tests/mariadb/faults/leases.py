# Read leases at MariaDB servers: who takes one, and what the others notice when a holder fails, and
# what a read sees after its machine was paused.
import concurrent.futures
import contextlib
import pathlib
import struct
import subprocess
import threading
import time

from client import Lost, SqlError
from faults import fault, gap_below, load
from faults.absence import make_leader
from steps import demand, step, wait
from writer import TABLE

HOLDER_FAILS = 0.5  # seconds without commits


class Reader:
    """Looks at this server for the newest row that a writer at another one was told of."""

    def __init__(self, server, rows, pause=0.0):
        self.server, self.rows, self.pause = server, rows, pause
        self.count, self.stale, self.stopping = 0, [], threading.Event()
        self.thread = threading.Thread(target=self.run, daemon=True)

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.stopping.set()
        self.thread.join(60)
        demand(f"{self.count} reads at {self.server.name} miss no row; they miss {self.stale[:10]}",
               self.count and not self.stale)

    def run(self):
        while not self.stopping.wait(0.05):
            try:
                with self.server.connect(timeout=60) as client:
                    self.read(client)
            except (Lost, SqlError):
                continue

    def read(self, client):
        client.query("SET SESSION wsrep_sync_wait=1")
        while not self.stopping.wait(self.pause):
            row = self.rows.acknowledged[-1]
            where = f"writer = {self.rows.number} AND number = {row}"
            if not client.query(f"SELECT 1 FROM {TABLE} WHERE {where}"):
                self.stale.append(row)
            self.count += 1


def holds(server):
    return server.status()["hauberk_read_lease"] == "ON"


def await_lease(server, is_held=True):
    wait(f"{server.name} has {'a' if is_held else 'no'} read lease", lambda: holds(server) == is_held, 30)


@fault("read-leases", "a server that reads takes a lease, and one with a health check does not; no read is"
       " stale; commits go on within 500 ms of a holder's freeze or death", options="gcs.read_lease=auto")
def read_leases(cluster, given):
    first, second, third = cluster.servers
    with load(cluster, first) as rows:
        make_leader(cluster, first)
        with contextlib.ExitStack() as readers:
            readers.enter_context(Reader(second, rows, pause=1.0))
            # A read may wait for each commit, so it takes several readers to outweigh the writer.
            reader, *_ = [readers.enter_context(Reader(third, rows)) for _ in range(4)]
            with step("n3 reads and takes a lease, and n2 is only checked"):
                await_lease(third)
                wait("n3 goes on reading", lambda: demand("n2 has no lease", not holds(second))
                     or reader.count > 1000, 60)
            with step("n3 gives its lease up while it is desynced"):
                third.query("SET GLOBAL wsrep_desync=ON")
                await_lease(third, False)
                third.query("SET GLOBAL wsrep_desync=OFF")
                await_lease(third)
            with gap_below(HOLDER_FAILS, rows, "n3 is frozen for half a second"):
                third.freeze()
                time.sleep(0.5)
                third.thaw()
            await_lease(third)
            with gap_below(HOLDER_FAILS, rows, "n3 is killed"):
                third.kill()
            with step("n3 is back, and has a lease again"):
                third.restart()
                cluster.wait_synced()
                await_lease(third)
        with step("n3 reads no more, and gives its lease up"):
            await_lease(third, False)


class Hypervisor:
    """Pauses a server together with its clock, as for a snapshot of its machine."""

    def __init__(self, cluster):
        library = cluster.folder / "still_clock.so"
        source = pathlib.Path(__file__).with_name("still_clock.c")
        subprocess.run(["cc", "-O1", "-shared", "-fPIC", "-o", library, source], check=True)
        cluster.give(library)
        cluster.environment["LD_PRELOAD"] = str(library)
        self.hidden = dict.fromkeys(cluster.servers, 0)
        for server in cluster.servers:
            (server.folder / "paused").write_bytes(struct.pack("q", 0))
            cluster.give(server.folder / "paused")
            server.stop()
            server.restart()
            cluster.wait_synced()

    @contextlib.contextmanager
    def pause(self, server):
        threads = pathlib.Path(f"/proc/{server.process.pid}/task")
        server.freeze()
        wait(f"{server.name} has stopped",
             lambda: all("State:\tT" in one.read_text() for one in threads.glob("*/status")), 10, 0.001)
        began = time.monotonic_ns()
        try:
            yield
        finally:
            self.hidden[server] += time.monotonic_ns() - began
            with open(server.folder / "paused", "r+b") as file:
                file.write(struct.pack("q", self.hidden[server]))
            server.thaw()


def use_leases(server, how):
    server.query(f"SET GLOBAL wsrep_provider_options='gcs.read_lease={how}'")


def is_stale_after_pause(cluster, hypervisor, at_leader):
    """Whether a read misses a commit that another server has acknowledged during a pause."""
    cluster.wait_synced()
    paused = next(one for one in cluster.servers if (one.status()["hauberk_leader"] == "ON") == at_leader)
    other = next(one for one in cluster.servers if one is not paused)
    with paused.connect(timeout=60) as client, concurrent.futures.ThreadPoolExecutor(1) as beside:
        def read():
            return int(client.query("SELECT value FROM paused.counter")[0][0])
        client.query("SET SESSION wsrep_sync_wait=1")
        before = max(read() for _ in range(200))  # reads keep a lease running
        with hypervisor.pause(paused):
            other.query("UPDATE paused.counter SET value = value + 1", timeout=60)
            seen = beside.submit(read)
            time.sleep(0.1)  # the read waits in the socket, beside what the group has sent
        try:
            return seen.result() == before
        except SqlError:
            return False  # a server that has lost its place may refuse


@fault("paused-machine", "a server is paused together with its clock: a lease lets a read miss a commit,"
       " and with gcs.read_lease=never no read does, at a follower or at the leader")
def paused_machine(cluster, given):
    with step("the servers have clocks that can stand still"):
        hypervisor = Hypervisor(cluster)
        for statement in ("CREATE DATABASE paused", "CREATE TABLE paused.counter (value INT PRIMARY KEY)",
                          "INSERT INTO paused.counter VALUES (0)"):
            cluster.servers[0].query(statement)
    with step("a read under a lease is stale"):
        for server in cluster.servers:
            use_leases(server, "yes")
        wait("a read is stale", lambda: is_stale_after_pause(cluster, hypervisor, False), 120)
    for server in cluster.servers:
        use_leases(server, "never")
    for at_leader, place in ((False, "a follower"), (True, "the leader")):
        with step(f"no read at {place} is stale with gcs.read_lease=never"):
            stale = sum(is_stale_after_pause(cluster, hypervisor, at_leader) for _ in range(10))
            demand(f"no read misses a commit; {stale} of 10 do", stale == 0)
    with step("all are equal"):
        cluster.wait_synced()
        cluster.check_equal()
