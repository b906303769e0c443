# Read leases at MariaDB servers: who takes one, and what the others notice when a holder fails.
import contextlib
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
       " stale; commits go on within 500 ms of a holder's freeze or death", options="pc.durable=yes")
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
