# Random statements at three servers, beside streamed transactions and restarts.
# After each one the servers are compared.
import collections
import contextlib
import random
import threading

import writer
from client import Lost, SqlError
from faults import fault
from faults.random_statements import ACCOUNTS, SETUP, Statements
from steps import Failed, demand, step, wait

OUTVOTED = "Inconsistency detected"
OURS = "IN ('d0', 'd1')"
STATE_QUERIES = (
    (
        "SELECT trigger_schema, trigger_name, event_object_table, definer FROM information_schema.triggers"
        f" WHERE trigger_schema {OURS}"
    ),
    (
        "SELECT db, name, type, body, definer, security_type, sql_data_access, sql_mode FROM mysql.proc"
        f" WHERE db {OURS}"
    ),
    "SELECT db, name, definer, execute_at, starts, time_zone FROM mysql.event",
    "SELECT user, host, JSON_REMOVE(priv, '$.password_last_changed') FROM mysql.global_priv",
    "SELECT * FROM mysql.db",
    "SELECT host, db, user, table_name, table_priv, column_priv FROM mysql.tables_priv",
    "SELECT host, db, user, table_name, column_name, column_priv FROM mysql.columns_priv",
    "SELECT host, db, user, routine_name, proc_priv FROM mysql.procs_priv",
    "SELECT * FROM mysql.roles_mapping",
    "SELECT host, user, proxied_host, proxied_user, with_grant FROM mysql.proxies_priv",
    "SELECT server_name, host FROM mysql.servers",
    "SELECT * FROM mysql.plugin",
)


def state_of(server, client):
    """The definitions and accounts, and the rows."""
    schema, rows = {row for query in STATE_QUERIES for row in client.query(query)}, set()
    # A DROP DATABASE that fails removes this file, and leaves its content in the server's cache.
    schema |= {(path.parent.name, path.read_text()) for path in server.folder.glob("data/d[01]/db.opt")}
    for database, table, kind in client.query(
        "SELECT table_schema, table_name, table_type FROM information_schema.tables WHERE table_schema"
        f" {OURS}"
    ):
        with contextlib.suppress(SqlError):  # a view may have lost its table
            schema.add((database, table, client.query(f"SHOW CREATE TABLE {database}.{table}")[0][1]))
        if kind not in ("VIEW", "SEQUENCE"):
            rows |= {(database, table, *row) for row in client.query(f"SELECT * FROM {database}.{table}")}
    return schema, rows


class Trial:
    def __init__(self, cluster, seed):
        self.cluster, self.chance = cluster, random.Random(seed)
        self.statements = Statements(self.chance)
        self.counts = collections.Counter()
        self.away, self.restarter = None, None
        self.stream = None
        self.schema = None
        self.told = []
        self.has_met_foreign_key = False

    def present(self):
        if self.restarter and not self.restarter.is_alive():
            self.cluster.wait_synced()
            self.away, self.restarter = None, None
        return [server for server in self.cluster.servers if server is not self.away]

    def restart(self, server, end):
        def work():
            end()
            server.restart()
            wait(
                f"{server.name} is back",
                lambda: server.is_synced() or server.log().count(OUTVOTED) > count,
                120,
            )
            if (
                not server.is_synced() and self.has_met_foreign_key
            ):  # it had not opened the child, as the manual says
                server.kill()
                server.restart()
            server.wait_synced(patience=120)

        self.finish_restart()
        count, self.has_met_foreign_key = server.log().count(OUTVOTED), False
        self.away, self.restarter = server, threading.Thread(target=work)
        self.restarter.start()

    def finish_restart(self):
        if self.restarter:
            self.restarter.join()
        self.present()

    def write_rows(self):
        """Some are streamed, and stay open during the next statements."""
        values = f"({self.chance.randrange(30)}, {self.chance.randrange(7)}, '2020-06-01 12:00:00')"
        insert = f"INSERT INTO d0.t{self.chance.randrange(4)} (id, n, at) VALUES {values}"
        with contextlib.suppress(SqlError, Lost):
            if self.stream:
                with self.stream as stream:
                    self.stream = None
                    stream.query("COMMIT")
                    self.counts["streamed commits"] += 1
            elif self.chance.randrange(3) == 0:
                stream = self.chance.choice(self.present()).connect()
                for statement in ("SET wsrep_trx_fragment_size = 1", "BEGIN", insert):
                    stream.query(statement)
                self.stream = stream
            else:
                self.chance.choice(self.present()).query(
                    f"SET STATEMENT innodb_lock_wait_timeout = 1 FOR {insert}"
                )

    def run(self, origin, account, statement):
        """Its error, or None."""
        with origin.connect(user=account) as client:
            for preparation in (
                "SET wsrep_sync_wait = 15, lock_wait_timeout = 1",
                "USE d0",
                *statement.before,
            ):
                with contextlib.suppress(SqlError):
                    client.query(preparation)
            try:
                client.query(statement.text)
            except SqlError as error:
                return error
        return None

    def states(self):
        """Of the servers that have stayed."""
        found = {}
        for server in self.present():
            with contextlib.suppress(SqlError, Lost), server.connect() as client:
                client.query("SET wsrep_sync_wait = 1")
                client.query("SELECT 1 FROM local.other")
                client.query("SET wsrep_sync_wait = 0")
                found[server] = state_of(server, client)
        return found

    def take_step(self):
        origin, account, statement = (
            self.chance.choice(self.present()),
            self.chance.choice(ACCOUNTS),
            self.statements.next(),
        )
        what = f"{account} at {origin.name}: {'; '.join([*statement.before, statement.text])}"
        present = self.present()
        try:
            error = self.run(origin, account, statement)
        except Lost as lost:
            waits = [server.query("SHOW PROCESSLIST") for server in present if server.runs()]
            raise Failed(f"{what} is not answered: {lost}; {waits}") from None
        self.counts["errors" if error else "successes"] += 1
        self.told.append(f"{what}; {error}; away: {self.away and self.away.name}")
        self.has_met_foreign_key |= error is not None and error.code == 1451
        states = self.states()
        left = [server for server in present if server not in states]
        may_end_stream = self.stream is not None and error is not None and error.code == 1969
        demand(
            f"{[server.name for server in left]} have not left after {what}; {error}",
            not left or (len(left) == 1 and (statement.is_large_key or may_end_stream)),
        )
        (schema, rows), *others = states.values()
        for other_schema, other_rows in others:
            if (schema, rows) != (other_schema, other_rows):
                print(*self.told, sep="\n")
                raise Failed(
                    f"the servers differ after {what}; {error}:"
                    f" {(schema ^ other_schema) | (rows ^ other_rows)}"
                )
        if error and origin in left:
            demand(f"{what} has no effect after {error}", schema == self.schema)
        self.schema = schema
        for server in left:
            self.counts["repairs"] += 1
            wait(f"{server.name} has said why it left", lambda: OUTVOTED in server.log())
            self.restart(server, server.kill)
            self.finish_restart()


@fault(
    "random-ddl",
    (
        "random DDL and account statements: the majority stays, Synced servers are equal, and what is refused"
        " has no effect; --count statements"
    ),
    config="log_bin=binlog\nlog_slave_updates=1",
)
def random_ddl(cluster, given):
    first, _, third = cluster.servers
    for statement in SETUP:
        first.query(statement)
    first.query("INSERT INTO local.pages VALUES (1, 1), (2, 1)")
    seed = random.randrange(1 << 30) if given.seed is None else given.seed
    trial, count = Trial(cluster, seed), given.count or 3000
    with step(f"{count} statements, with --seed {seed}") as now, writer.Writer(first) as rows:
        for number in range(1, count + 1):
            if number % 50 == 1:
                trial.finish_restart()
                third.query("SET GLOBAL innodb_default_row_format = compact")
                trial.chance.choice(cluster.servers).query(
                    "SET GLOBAL log_bin_trust_function_creators = RAND() < 0.5"
                )
            if number % 100 == 60:
                server = trial.chance.choice(cluster.servers[1:])
                trial.restart(server, trial.chance.choice((server.stop, server.kill)))
            if trial.chance.randrange(4) == 0:
                trial.write_rows()
            trial.take_step()
        trial.finish_restart()
        now.note(", ".join(f"{count} {name}" for name, count in sorted(trial.counts.items())))
    with step("no acknowledged row is lost, and the rows that only n1 has are there"):
        rows.check(cluster.running())
        demand("both", first.value("SELECT COUNT(*) FROM local.pages") == "2")
        demand(
            "some statements succeed, and some fail",
            min(trial.counts["errors"], trial.counts["successes"]) > 20,
        )
