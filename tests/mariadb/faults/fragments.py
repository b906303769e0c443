# Transactions that are sent in fragments (wsrep_trx_fragment_size) while other servers come and go.
import itertools, threading, time

from client import COMMIT_FAILED, KILLED, NOT_READY, ROLLED_BACK, Lost, SqlError
from faults import fault, load
from steps import demand, step, wait

TABLE = "hauberk.fragments"
numbers = itertools.count(1)


def make_table(server): server.query(f"CREATE TABLE IF NOT EXISTS {TABLE} (id INT PRIMARY KEY, what TEXT)")


class Transaction:
    """Each statement is a fragment that all servers have at once, and that counts when all is committed."""

    def __init__(self, server):
        self.client = server.connect(timeout=60)
        self.client.query("SET SESSION wsrep_trx_fragment_unit='statements', wsrep_trx_fragment_size=1")
        self.client.query("BEGIN")
        self.rows = []

    def add(self, count=3):
        for _ in range(count):
            row = next(numbers)
            self.client.query(f"INSERT INTO {TABLE} VALUES ({row}, 'a fragment')")
            self.rows.append(row)

    def commit(self):
        self.client.query("COMMIT")
        self.client.close()


class Steady:
    """Until `with` ends each server has such a transaction open, of 0.1 s. What was committed has to be whole everywhere."""

    def __init__(self, cluster):
        make_table(cluster.servers[0])
        self.cluster, self.committed, self.again, self.failures, self.stopping = cluster, [], 0, [], False
        self.threads = [threading.Thread(target=self.run, args=(one,), daemon=True) for one in cluster.servers]

    def __enter__(self):
        for one in self.threads: one.start()
        return self

    def __exit__(self, kind, *_):
        self.stopping = True
        for one in self.threads: one.join(60)
        if kind: return
        demand(f"no client fails: {self.failures}", not self.failures)
        with step("each transaction in fragments is whole everywhere, or nowhere") as now:
            now.note(f"{len(self.committed)} committed, {self.again} ended by others")
            for at in self.cluster.running():
                there = {int(row[0]) for row in at.query(f"SELECT id FROM {TABLE}", sync=True)}
                torn = [rows for rows in self.committed if not there.issuperset(rows)]
                demand(f"{at.name} has all of them; {len(torn)} are not whole: {torn[:5]}", not torn)

    def run(self, server):
        while not self.stopping:
            try:
                one = Transaction(server)
                for _ in range(3):
                    one.add(1)
                    time.sleep(0.03)
                one.commit()
                self.committed.append(one.rows)
            except Lost:
                time.sleep(0.05)
            except SqlError as error:
                self.again += 1
                if error.code not in ROLLED_BACK | {NOT_READY, COMMIT_FAILED, KILLED}: self.failures.append(f"{server.name}: {error}")


def isolate(server, how):
    server.query(f"SET GLOBAL wsrep_provider_options='gmcast.isolate={how}'")
    if how: wait(f"{server.name} has no quorum", lambda: server.status().get("cluster_status") == "non-Primary")


@fault("fragments", "a transaction in fragments stays open while others stop, are killed and frozen, and come back: it commits, and"
       " is whole everywhere; those of a server that was killed or alone leave no locks")
def fragments(cluster, given):
    first, second, third = cluster.servers
    make_table(first)
    with load(cluster, second):
        one = Transaction(first)

        def away(name, leave, come_back):
            with step(f"{third.name} {name}"):
                one.add()
                leave()
                one.add()
                come_back()
                one.add()
                cluster.wait_synced()
                one.add()

        away("stops, and is started again", third.stop, third.restart)
        killed = Transaction(third)
        killed.add(1)
        away("is killed in a transaction of its own, and started again", third.kill, third.restart)
        cut_off = Transaction(third)
        cut_off.add(1)
        away("is alone for a while, in a transaction of its own", lambda: isolate(third, 1), lambda: isolate(third, 0))
        with step("these two transactions leave no locks") as now:
            try:
                cut_off.commit()  # as long as the others have not removed its server
                now.note("who was alone commits")
            except SqlError as error:
                demand(f"who was alone is told to try again, not {error}", error.code in ROLLED_BACK)
                now.note("who was alone has to try again")
            for row in killed.rows + cut_off.rows:
                for at in cluster.servers: at.query(f"REPLACE INTO {TABLE} VALUES ({row}, 'free')", timeout=20)

        def lose_all():
            third.stop()
            third.wipe()

        away("loses its data, and takes a copy", lose_all, third.start)

        def freeze():
            third.freeze()
            time.sleep(given.seconds or 20)  # the others go on without it

        away("is frozen, and goes on", freeze, third.thaw)
        with step("the transaction commits, and is whole everywhere") as now:
            one.commit()
            for at in cluster.servers:
                there = int(at.query(f"SELECT COUNT(*) FROM {TABLE} WHERE id IN ({', '.join(map(str, one.rows))})", sync=True)[0][0])
                demand(f"{at.name} has all {len(one.rows)} rows, not {there}", there == len(one.rows))
            now.note(f"{len(one.rows)} rows")
        with step("a second one is rolled back, and leaves nothing"):
            none = Transaction(first)
            none.add()
            none.client.query("ROLLBACK")
            for at in cluster.servers:
                left = int(at.query("SELECT COUNT(*) FROM mysql.wsrep_streaming_log", sync=True)[0][0])
                demand(f"{at.name} has no fragment left, not {left}", left == 0)
    with load(cluster, second), Steady(cluster):
        for one in (third, first):
            for name, leave in ("stops", one.stop), ("is killed", one.kill):
                with step(f"{one.name} {name} while all send transactions in fragments, and is started again"):
                    leave()
                    one.restart()
                    cluster.wait_synced()


@fault("fragments-ddl", "a change of the schema aborts a transaction in fragments, whose fragments are of another table: no server"
       " keeps their locks")
def fragments_ddl(cluster, _):
    first, _, third = cluster.servers
    make_table(first)
    first.query("CREATE TABLE hauberk.other (id INT PRIMARY KEY)")
    third.query("SELECT 1", sync=True)
    with step("n1 changes a table that the transaction at n3 has only read"):
        aborted = Transaction(third)
        aborted.add(1)
        aborted.client.query("SELECT * FROM hauberk.other")
        first.query("ALTER TABLE hauberk.other ADD more INT")
    with step("the fragments go everywhere, while their client says nothing"):
        for one in cluster.servers:
            wait(f"{one.name} has none", lambda: not one.query("SELECT 1 FROM mysql.wsrep_streaming_log", sync=True), 10)
    with step("another transaction in fragments takes the same row"):
        again = Transaction(third)
        again.client.query(f"INSERT INTO {TABLE} VALUES ({aborted.rows[0]}, 'again')")
        again.commit()
        cluster.check_equal()


@fault("unloaded-stream", "a server that cannot load an open transaction commits no part of it")
def unloaded_stream(cluster, given):
    first, _, third = cluster.servers
    first.query("CREATE DATABASE away")
    first.query("CREATE TABLE away.t (a INT PRIMARY KEY)")
    with step("n3 starts without the folder of a database"), first.connect() as client:
        client.query("SET wsrep_trx_fragment_size = 1")
        client.query("BEGIN")
        client.query("INSERT INTO away.t VALUES (1), (2)")
        third.query("SELECT * FROM away.t", sync=True)
        third.stop()
        (third.folder / "data/away").rename(third.folder / "away")
        third.restart()
        third.wait_synced(3)
        client.query("COMMIT")
        first.wait_synced(2)
        demand("it says why", "could not load an open streamed transaction" in third.log())
    with step("with that folder it has the rows, whatever wsrep_sr_store says"):
        third.stop()
        (third.folder / "away").rename(third.folder / "data/away")
        third.restart("--wsrep-sr-store=none")
        cluster.wait_synced()
        demand("two rows", int(third.value("SELECT COUNT(*) FROM away.t", sync=True)) == 2)
