# What DDL takes from its session, and what it costs the other servers.
import itertools
import threading
import time

from client import Lost, SqlError
from faults import fault
from faults.ddl_ends import all_stay, error_of, run
from steps import demand, step, wait

# The last statement of each would have another result at an applier by its text alone.
TRAVELLING = (
    ("SET time_zone = '+05:45'", "ALTER TABLE t MODIFY at TIMESTAMP NULL"),
    ("ALTER TABLE t ADD added DATETIME(6) DEFAULT NOW(6)",),
    ("SET default_storage_engine = Aria", "CREATE TABLE other (id INT)", "RENAME TABLE other TO mysql.other"),
    ("SET innodb_strict_mode = 0", "CREATE TABLE odd (id INT PRIMARY KEY) KEY_BLOCK_SIZE=3"),
    ("ALTER USER CURRENT_USER() WITH MAX_USER_CONNECTIONS 99",),
    ("SET old_passwords = 1", "CREATE USER elder IDENTIFIED BY 'secret'"),
    (
        "CREATE TABLE kept (id INT PRIMARY KEY) WITH SYSTEM VERSIONING",
        "SET system_versioning_alter_history = KEEP",
        "SET STATEMENT max_statement_time = 60 FOR ALTER TABLE kept ADD n INT",
    ),
    ("CREATE TABLE empty_one (id INT PRIMARY KEY)", "ALTER TABLE empty_one ADD u UUID DEFAULT UUID()"),
)
REFUSED = (
    ("ALTER TABLE t ADD u UUID DEFAULT UUID()",),
    ("SET @n = 3", "ALTER TABLE t ADD n INT DEFAULT (@n)"),
    ("SET @at = '2036-01-01'", "CREATE EVENT e ON SCHEDULE AT @at DO DO 1"),
    ("CREATE ROLE mine", "SET ROLE mine", "GRANT SELECT ON t TO CURRENT_ROLE"),
    ("SET old_passwords = 1", "CREATE USER plain"),
    ("SET old_mode = ''", "CREATE TABLE wide (t TEXT CHARSET utf8)"),
)


def repeat_until(done, server, *statements):
    with server.connect(database="hauberk") as client:
        for statement in itertools.cycle(statements):
            if done.is_set():
                return
            try:
                client.query(statement)
            except SqlError:
                pass
            except Lost:
                return


@fault(
    "ddl-sessions",
    "a session's settings travel with its DDL, and what cannot be the same is refused",
    config="log_bin=binlog\nlog_slave_updates=1\nwsrep_gtid_mode=ON\nserver_id=1",
)
def sessions(cluster, _):
    first, second, third = cluster.servers
    run(
        first,
        "CREATE TABLE t (id INT PRIMARY KEY, at DATETIME)",
        "INSERT INTO t VALUES (1, '2020-06-01 12:00:00')",
    )
    with step("the servers get the same result"):
        for statements in TRAVELLING:
            run(second, *statements)
        all_stay(cluster)
        engine = third.value("SELECT engine FROM information_schema.tables WHERE table_name = 'other'")
        demand(f"n3 has the session's engine, not {engine}", engine == "Aria")
    with step("the others are refused"):
        for statements in REFUSED:
            demand(f"{statements[-1]} fails", error_of(second, *statements) == 1180)
    with step("a statement that would run as an orphan is not sent without its privileges"):
        before = second.status()["replicated"]
        run(second, "CREATE USER guest@localhost", "GRANT SELECT ON hauberk.* TO guest@localhost")
        sent = second.status()["replicated"]
        demand("DDL that is sent is counted", sent != before)
        with second.connect(user="guest", database="hauberk") as guest:
            for statement in ("CREATE TABLE theirs (id INT)", "RENAME TABLE t TO theirs", "TRUNCATE t"):
                try:
                    guest.query(statement)
                except SqlError as error:
                    demand(f"{statement} lacks a privilege: {error}", error.code == 1142)
                else:
                    demand(f"{statement} fails", False)
        demand("nothing was sent", second.status()["replicated"] == sent)
    with step("NOWAIT does not fail at a server with a reader"), third.connect() as reader:
        reader.query("LOCK TABLES hauberk.t READ")
        run(first, "ALTER TABLE t NOWAIT ADD late INT")
        wait(
            "n3 waits",
            lambda: third.query(
                "SELECT 1 FROM information_schema.processlist WHERE state LIKE '%metadata lock'"
            ),
        )
    all_stay(cluster)
    with step("their GTIDs are equal"):
        positions = {server.value("SELECT @@gtid_binlog_pos", sync=True) for server in cluster.servers}
        demand(f"not {positions}", len(positions) == 1)


@fault(
    "ddl-job",
    (
        "a job's DDL fails again and again, and another's succeeds: restarts need no SST, and backups get"
        " their lock"
    ),
)
def job(cluster, _):
    first, second, third = cluster.servers
    run(first, "CREATE TABLE t (id INT PRIMARY KEY, n INT)", "INSERT INTO t VALUES (1, 1), (2, 1)")
    copies = cluster.full_copies()
    for origin, others in ((first, (second, third)), (second, (first,))):
        done = threading.Event()
        jobs = [
            threading.Thread(target=repeat_until, args=(done, origin, *statements))
            for statements in (
                ("ALTER TABLE t ADD UNIQUE (n)", "CREATE USER root@localhost", "DROP TABLE nothing, neither"),
                ("CREATE TABLE brief (id INT)", "DROP TABLE brief"),
            )
        ]
        for thread in jobs:
            thread.start()
        try:
            for server in others:
                with step(f"{server.name} is locked, and then restarted twice"):
                    with server.connect(timeout=10) as backup:
                        backup.query("FLUSH TABLES WITH READ LOCK")
                    for _ in range(2):
                        server.stop()
                        server.restart()
                        cluster.wait_synced()
        finally:
            done.set()
            for thread in jobs:
                thread.join()
    all_stay(cluster)
    demand("no server has taken an SST", cluster.full_copies() == copies)


@fault(
    "ddl-side-by-side", "a long ALTER runs at all servers at once, and a lagging server's DDL stops no other"
)
def side_by_side(cluster, _):
    first, second, third = cluster.servers
    run(first, "CREATE TABLE t (id INT PRIMARY KEY)", "INSERT INTO t SELECT seq FROM seq_1_to_100")
    is_altering = "SELECT 1 FROM information_schema.processlist WHERE state = 'copy to tmp table'"
    with step("all three copy the table"):
        altering = threading.Thread(
            target=run, args=(first, "ALTER TABLE t ADD CHECK (LENGTH(SHA2(REPEAT(id, 4000000), 512)))")
        )
        altering.start()
        wait(
            "at the same time",
            lambda: all(server.query(is_altering) for server in (second, third, first)),
            10,
        )
        altering.join()
    with step("n3 lags behind a lock, and its client sends DDL"), third.connect() as locker:
        locker.query("LOCK TABLES hauberk.t READ")
        run(first, "TRUNCATE t")
        creating = threading.Thread(target=third.query, args=("CREATE TABLE hauberk.u (id INT)",))
        creating.start()
        wait(
            "it waits",
            lambda: third.query("SELECT 1 FROM information_schema.processlist WHERE info LIKE 'CREATE%'"),
        )
        until = time.monotonic() + 1
        while time.monotonic() < until:
            first.query("UPDATE hauberk.hot SET hits = hits + 1", timeout=5)
    creating.join()
    all_stay(cluster)
    demand("the table is there", second.query("SHOW TABLES FROM hauberk LIKE 'u'"))
