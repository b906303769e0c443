# Two clients want the same, or a client's statement is on its way when the quorum goes: what each is told
# has to be true.
import os
import threading
import time

from client import DEADLOCK, ROLLED_BACK, Lost, SqlError
from faults import fault
from steps import demand, step, wait

PATIENT = (  # the quorum lasts until a large transaction is applied
    "evs.suspect_timeout=PT8S;evs.inactive_timeout=PT30S"
)


def answer(client, statement):
    """0, or the error's code."""
    try:
        client.query(statement)
        return 0
    except SqlError as error:
        return error.code


def commit_large(server, turn, last):
    """Other servers need a second or more until they get to its last statement."""
    with server.connect(database="hauberk") as client:
        client.query("BEGIN")
        client.query(f"INSERT INTO gate SELECT {turn} + 3 * seq FROM seq_1_to_300000")
        client.query(last)
        client.query("COMMIT")


@fault(
    "bulk-insert",
    (
        "a dump is loaded into an empty table, in which another server has just committed a row: the loader"
        " is refused, and the row stays"
    ),
)
def bulk_insert(cluster, given):
    first, second, _ = cluster.servers
    first.query("CREATE TABLE hauberk.gate (id INT PRIMARY KEY)")
    kinds = (
        ("same_row", "KEY", "(1, 1), (2, 2)"),
        ("same_value", "UNIQUE KEY", "(2, 7), (3, 3)"),
        ("other_rows", "KEY", "(2, 2), (3, 3)"),
    )
    for turn, (table, index, rows) in enumerate(kinds):
        first.query(f"CREATE TABLE hauberk.{table} (id INT PRIMARY KEY, u INT, {index} (u))")
        second.query("DO 0", sync=True)
        with step(f"{table}: n2 loads {rows} before it has applied (1, 7)"), second.connect() as loader:
            loader.query("SET unique_checks=0, foreign_key_checks=0")
            loader.query("BEGIN")
            loader.query(f"INSERT INTO hauberk.{table} VALUES {rows}")
            commit_large(first, turn, f"INSERT INTO {table} VALUES (1, 7)")
            code = answer(loader, "COMMIT")
            demand(f"the loader is told of a deadlock, not {code or 'OK'}", code == DEADLOCK)
            for server in cluster.servers:
                has = server.query(f"SELECT id, u FROM hauberk.{table}", sync=True)
                demand(f"{server.name} has the acknowledged row alone, not {has}", has == [("1", "7")])
    with step("all are synced and equal"):
        cluster.wait_synced()
        cluster.check_equal()


class Pending(threading.Thread):
    """A statement that waits for its answer."""

    def __init__(self, server, statement):
        super().__init__(daemon=True)
        self.client, self.statement, self.code = server.connect(timeout=120), statement, None

    def run(self):
        try:
            self.code = answer(self.client, self.statement)
        except Lost:
            pass

    def check(self, is_there, now):
        """What its client was told fits whether the servers have its change."""
        self.join(60)
        demand(f"{self.statement} has ended", not self.is_alive())
        told = {0: "OK", None: "nothing"}.get(self.code, self.code)
        now.note(f"{self.statement.split()[0]}: told {told}, {'there' if is_there else 'not there'}")
        demand(
            f"{self.statement}: told {told}, and that is true",
            is_there if self.code == 0 else not is_there if self.code in ROLLED_BACK else True,
        )


def count_of_rows(server, where):
    return int(server.value(f"SELECT COUNT(*) FROM hauberk.notes WHERE {where}", sync=True))


def has_table(server, name):
    return bool(server.query(f"SHOW TABLES FROM hauberk LIKE '{name}'", sync=True))


def send_without_quorum(cluster):
    """A row whose locks are taken away on its way, and a new table, at n1, while the others stand still."""
    first, *others = cluster.servers
    first.query("CREATE TABLE hauberk.notes (id INT AUTO_INCREMENT PRIMARY KEY, n INT)")
    first.query("CREATE TABLE hauberk.gate (id INT PRIMARY KEY)")
    others[0].query("DO 0", sync=True)
    row = Pending(first, "INSERT INTO hauberk.notes (n) SELECT 1 FROM hauberk.hot WHERE id = 1 FOR UPDATE")
    table = Pending(first, "CREATE TABLE hauberk.new (id INT)")
    with step("n1 sends a row and a new table, an applier aborts the first, and the quorum goes"):
        before = first.status()

        def has_grown(name, by):
            return lambda: int(first.status()[name]) >= int(before[name]) + by

        commit_large(others[0], 0, "UPDATE hot SET hits = hits + 1 WHERE id = 1")
        wait("n1 has the large transaction", has_grown("received", 1), 10)
        for one in others:
            one.freeze()
        for one in others:
            os.waitid(os.P_PID, one.process.pid, os.WSTOPPED)
        for one in (row, table):
            one.start()
        wait("both are sent", has_grown("replicated", 2), 10)
        wait("the row's locks are taken", has_grown("local_bf_aborts", 1), 30)
        wait("n1 has no quorum", lambda: first.status()["cluster_status"] != "Primary", 30)
        time.sleep(1)
    return row, table


@fault(
    "doubt-returns",
    (
        "an aborted COMMIT and a change of the schema are on their way when the quorum goes: their clients"
        " hear the truth when it is back"
    ),
    options=PATIENT,
)
def doubt_returns(cluster, given):
    first, *others = cluster.servers
    row, table = send_without_quorum(cluster)
    with step("the quorum is back, and the answers are true") as now:
        for one in others:
            one.thaw()
        cluster.wait_synced()
        first.query("INSERT INTO hauberk.notes (n) VALUES (2)")  # ordered after whatever was under way
        rows = count_of_rows(first, where="n = 1")
        demand(f"the row is there once at most, not {rows} times", rows <= 1)
        row.check(rows, now)
        table.check(has_table(first, "new"), now)
        cluster.check_equal()


@fault(
    "doubt-stops",
    "the same, but their server is stopped: it ends in order, and nobody is told to try again",
    options=PATIENT,
)
def doubt_stops(cluster, given):
    first, *others = cluster.servers
    pending = send_without_quorum(cluster)
    with step("n1 stops, and neither client is told how it ended"):
        first.stop()
        for one in pending:
            one.join(10)
            demand(
                f"{one.statement}: its client is told nothing final, and was told {one.code}",
                one.code not in {0, *ROLLED_BACK},
            )
    with step("n1 is back, and all are equal"):
        for one in others:
            one.thaw()
        first.restart()
        cluster.wait_synced()
        cluster.check_equal()


@fault(
    "doubt-fails",
    (
        "a server finds that its data differ while its clients' changes are committed at the others: nobody"
        " is told to try again"
    ),
)
def doubt_fails(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.notes (id INT PRIMARY KEY)")
    first.query("CREATE TABLE hauberk.gate (id INT PRIMARY KEY)")
    rows = {
        f"INSERT INTO hauberk.notes VALUES ({n})": lambda n=n: count_of_rows(first, where=f"id = {n}")
        for n in range(4)
    }
    for turn, changes in enumerate(
        (rows, {"CREATE TABLE hauberk.new (id INT)": lambda: has_table(first, "new")})
    ):
        with step(
            f"n3 fails at the end of a large transaction, with {len(changes)} of its own behind it"
        ) as now:
            with third.connect() as client:
                client.query("SET SESSION wsrep_sync_wait=1")
                client.query("SELECT COUNT(*) FROM hauberk.gate")
                client.query("SET SESSION wsrep_on=OFF")
                client.query(f"DELETE FROM hauberk.hot WHERE id = {turn + 1}")
            pending = [Pending(third, one) for one in changes]
            commit_large(second, turn, f"UPDATE hot SET hits = hits + 1 WHERE id = {turn + 1}")
            for one in pending:
                one.start()
            wait("the others are a group of two", lambda: first.is_synced(2), 60)
            for one in pending:
                one.check(changes[one.statement](), now)
        with step("n3 has ended, and comes back by a full copy"):
            third.wait_end(30)
            demand(
                "its data is marked on its disk", third.saved_state().get("uuid", "").startswith("00000000-")
            )
            third.restart()
            cluster.wait_synced()
            cluster.check_equal()
