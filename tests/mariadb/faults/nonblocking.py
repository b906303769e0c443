# repl.nonblocking_ddl: other tables commit during an ALTER.
import concurrent.futures
import contextlib
import itertools
import os
import pathlib
import subprocess
import threading
import time

from client import Lost, SqlError
from cluster import Cluster
from faults import bound, fault, load
from faults.alters import SLOW_ALTER, copies_rows, indexes, make_slow_table
from faults.lag import tool
from faults.volumes import DURABLE
from machines.waiting import GALERA
from steps import demand, step, wait
from writer import Writer, make_table

INSTALL = pathlib.Path(__file__).resolve().parents[1] / "install.sh"
PASSES = "other tables commit during the DDL"
clients = concurrent.futures.ThreadPoolExecutor(16)


def send(server, statement):
    """Its result is None, or the code of the error; 0 for a lost connection."""
    def run():
        try:
            server.query(statement, database="hauberk", timeout=180)
        except SqlError as error:
            return error.code
        except Lost:
            return 0

    return clients.submit(run)


def is_waiting(server, words):
    return any(words in str(row) for row in server.query("SHOW PROCESSLIST") if "PROCESSLIST" not in str(row))


@contextlib.contextmanager
def unfinished(cluster, statement=SLOW_ALTER):
    """A reader's lock keeps the statement from ending at the last server, for as long as the test needs."""
    last = cluster.servers[-1]
    passed = [one.log().count(PASSES) for one in cluster.servers]
    with contextlib.suppress(Lost), last.connect() as reader:
        answer = send(cluster.servers[0], statement)
        wait("the rows are being copied", lambda: copies_rows(last), every=0.01)
        reader.query("LOCK TABLES hauberk.slow READ")
        wait("commits pass it",
             lambda: all(one.log().count(PASSES) > n for one, n in zip(cluster.servers, passed)))
        yield answer


def check_end(cluster, count):
    cluster.wait_synced(120)
    wait("it has ended everywhere", lambda: not list(cluster.folder.glob("n?/data/hauberk.statement.*")), 120)
    demand(f"each has run {count} statements", {indexes(one) for one in cluster.servers} == {str(count)})
    demand("no applier has met its locks", not any("BF-BF" in one.log() for one in cluster.servers))
    cluster.check_equal()


def check_closed_tables(cluster):
    first, second, third = cluster.servers
    for statement in (
            "CREATE TABLE parent (id INT PRIMARY KEY)", "INSERT INTO parent VALUES (1)",
            "CREATE TABLE `child-1` (id INT PRIMARY KEY, n INT, slow INT REFERENCES slow (id))",
            "INSERT INTO `child-1` VALUES (1, 0, 1)", "CREATE TABLE watched (id INT PRIMARY KEY)",
            "CREATE TRIGGER idle AFTER INSERT ON watched FOR EACH ROW DELETE FROM slow WHERE id = -1",
            "SET STATEMENT foreign_key_checks = 0 FOR ALTER TABLE slow ADD p INT REFERENCES parent (id)"):
        first.query(statement, database="hauberk")
    closed = ("UPDATE slow SET n = 1000 WHERE id = 1", "UPDATE `child-1` SET n = n + 1",
              "INSERT INTO parent VALUES (2)", "INSERT INTO watched VALUES (1)",
              "CREATE TABLE later (id INT KEY)")
    with unfinished(cluster, "CREATE INDEX late ON slow (n) ALGORITHM=COPY") as answer:
        wait("the others have finished",
             lambda: "running at n3; finished at n1, n2" in tool(cluster, "status")[1])
        with second.connect(database="hauberk") as locker:
            locker.query("LOCK TABLES watched WRITE")
            refusal = clients.submit(locker.query, "INSERT INTO watched VALUES (2)").exception()
            demand("a writer within LOCK TABLES is refused", refusal and refusal.code == 1213)
        waiting = [send(second, one) for one in closed]
        for one in closed:
            wait(f"it has begun: {one}", lambda: is_waiting(second, one))
        for one in cluster.servers:
            with Writer(one) as rows:
                rows.wait_more()
        demand("a fresh read is answered",
               third.value("SELECT COUNT(*) FROM hauberk.parent", sync=True) == "1")
        demand("the writers and the client wait", not any(one.done() for one in (answer, *waiting)))
    demand("all succeed", [one.result() for one in (answer, *waiting)] == [None] * (len(closed) + 1))
    wait("the status forgets it", lambda: "CREATE INDEX" not in tool(cluster, "status")[1])


def check_reasons(server):
    server.query("CREATE TABLE hauberk.small (id INT PRIMARY KEY, n INT)")
    for statements, reason in (
            (["ALTER TABLE small /*!50100 FORCE */"], "a comment like"),
            (["ALTER TABLE small ADD FOREIGN KEY (n) REFERENCES parent (id)"], "it has REFERENCES"),
            (["LOCK TABLES small WRITE", "ALTER TABLE small FORCE"], "within LOCK TABLES"),
            (["ALTER TABLE small RENAME TO smaller"], "it has RENAME"),
            (["SET wsrep_trx_fragment_size = 1", "BEGIN", "INSERT INTO parent VALUES (3)", None], "is open")):
        known = len(server.log())
        with server.connect(database="hauberk") as client:
            for one in statements:
                client.query(one) if one else server.query("ALTER TABLE hauberk.smaller FORCE")
        demand(f"the log says: {reason}", reason in server.log()[known:])


def interrupted(answer):
    return answer.result(60) == 1317


# The cluster commits the first all the same, and cancels the last.
WITHIN_LOCKS = ("INSERT INTO a VALUES (100)", "ALTER TABLE a DISABLE KEYS", "TRUNCATE a")


@fault("table-locks", "a LOCK TABLES that waits while it holds what replication needs is interrupted")
def table_locks(cluster, _):
    first, _, third = cluster.servers
    make_slow_table(first)
    for name in "ab":
        first.query(f"CREATE TABLE hauberk.{name} (id INT PRIMARY KEY)")
    copies = cluster.full_copies()
    with step("it holds one table that an applier needs, and waits for a client that commits behind that"):
        with third.connect(database="hauberk") as client:
            client.query("BEGIN")
            client.query("INSERT INTO b VALUES (1)")
            locker = send(third, "LOCK TABLES a WRITE, b WRITE")
            wait("it waits", lambda: is_waiting(third, "metadata lock"))
            first.query("INSERT INTO hauberk.a VALUES (1)")
            commit = clients.submit(client.query, "COMMIT")
            demand("it is interrupted", interrupted(locker))
            commit.result(60)
    with step("one that has its locks keeps them, and the log says what waits"), third.connect() as reader:
        reader.query("LOCK TABLES hauberk.a READ")
        first.query("ALTER TABLE hauberk.a FORCE")
        wait("it does", lambda: "for a table that a client has locked" in third.log(), 60)
    for rows, statement in enumerate(WITHIN_LOCKS, start=3):
        with step(f"one that has its locks, and waits behind an applier, gives up: {statement}"):
            with third.connect(database="hauberk") as locker, contextlib.suppress(SqlError):
                locker.query("LOCK TABLES a WRITE")
                first.query(f"INSERT INTO hauberk.a VALUES ({10 + rows})")
                locker.query(statement)
                demand("it gets an error", False)
            for one in cluster.servers:
                one.query("DO 0", sync=True)
                demand(f"{one.name} has {rows}", one.value("SELECT COUNT(*) FROM hauberk.a") == str(rows))
    for value in ("yes", "no"):
        with step(f"it waits to read the table of an ALTER, with repl.nonblocking_ddl={value}"):
            for one in cluster.servers:
                one.set_option("repl.nonblocking_ddl", value)
            answer = send(first, SLOW_ALTER + ", LOCK=SHARED")  # as it always is before MariaDB 11.2
            wait("the rows are being copied", lambda: copies_rows(third), every=0.01)
            writer = send(third, "UPDATE slow SET n = n WHERE id = 1")
            wait("a writer waits", lambda: is_waiting(third, "metadata lock"), every=0.01)
            demand("it is interrupted", interrupted(send(third, "LOCK TABLES a READ LOCAL, slow READ LOCAL")))
            demand("the others succeed", answer.result() is None and writer.result() in (None, 1213))
    check_end(cluster, 2)
    demand("no server has taken a copy", cluster.full_copies() == copies)


@fault("nonblocking",
       "other tables commit during an ALTER, also with one applier; its own and their relatives wait",
       config="wsrep_slave_threads=1\nloose-plugin-wsrep-provider=ON")
def nonblocking(cluster, _):
    first, second, third = cluster.servers
    make_slow_table(first)
    with load(cluster, second) as rows:
        with step("the option is set while they run"):
            for one in cluster.servers:
                one.set_option("repl.nonblocking_ddl", "yes")
        with step("other tables commit at all servers, and closed ones wait") as now:
            began = time.monotonic()
            check_closed_tables(cluster)
            now.note(f"no commits for {1000 * rows.gap(began)[0]:.0f} ms")
            wait("each has one applier", lambda: all(
                one.status()["applier_thread_count"] == "1" for one in cluster.servers))
        with step("a statement that does not qualify runs as before"):
            check_reasons(first)
        with step("one that fails everywhere removes nobody"):
            first.query("DROP TABLE hauberk.`child-1`")
            first.query("UPDATE hauberk.slow SET n = 2 WHERE id = 300")
            demand("its client is told",
                   send(first, "ALTER TABLE slow ADD UNIQUE (n), ALGORITHM=COPY").result() == 1062)
        with step("a lock for a backup waits for the end"), second.connect() as backup:
            with unfinished(cluster) as answer:
                wait("n2 has finished", lambda: "finished at n1, n2" in tool(cluster, "status")[1])
                locked = clients.submit(backup.query, "FLUSH TABLES WITH READ LOCK")
                wait("it has begun", lambda: is_waiting(second, "FLUSH TABLES"))
                with Writer(first) as others:
                    others.wait_more()
                demand("it waits", not locked.done())
            locked.result()
            demand("the statement ends meanwhile", answer.result() is None)
    check_end(cluster, 3)
    with step("a server at which it fails alone leaves"):
        with third.connect() as client:
            client.query("SET wsrep_on = OFF")
            client.query("UPDATE hauberk.slow SET p = 1")
        demand("it succeeds", send(first, "ALTER TABLE slow ADD UNIQUE (p), ALGORITHM=COPY").result() is None)
        third.wait_end()
        demand("it has said why", "has failed with error 1062 here" in third.log())
        third.restart()
        cluster.wait_synced(120)
        cluster.check_equal()


# Each with the rest of its definition, and with writes that may reach it.
KINDS = {
    "refers to itself": (", up INT REFERENCES slow (id) ON DELETE CASCADE)",
                         ["INSERT INTO slow (id, n, up) VALUES ({id}, 0, 1)"]),
    "keeps its history": (") WITH SYSTEM VERSIONING", ["INSERT INTO slow (id, n) VALUES ({id}, 0)"]),
    "draws from a sequence": (", drawn BIGINT DEFAULT NEXTVAL(numbers))",
                              ["INSERT INTO slow (id, n) VALUES ({id}, 0)", "DO NEXTVAL(numbers)",
                               "INSERT INTO numbered VALUES ({id}, NEXTVAL(numbers))"]),
    "has a full-text index": (", words TEXT, FULLTEXT (words))",
                              ["INSERT INTO slow (id, n, words) VALUES ({id}, 0, 'some words')"]),
    "has a virtual column": (", twice INT AS (2 * n) VIRTUAL, INDEX (twice))",
                             ["INSERT INTO slow (id, n) VALUES ({id}, 1)"]),
}


@fault("nonblocking-kinds", "commits pass the ALTER of tables with rarer features",
       options="repl.nonblocking_ddl=yes", config="system_versioning_alter_history=KEEP")
def nonblocking_kinds(cluster, _):
    first = cluster.servers[0]
    first.query("CREATE SEQUENCE hauberk.numbers INCREMENT BY 0 NOCACHE ENGINE=InnoDB")
    first.query("CREATE TABLE hauberk.numbered (id INT PRIMARY KEY, drawn BIGINT)")
    ids = itertools.count(1000)
    for kind, (rest, writes) in KINDS.items():
        with step(f"a table that {kind}"):
            make_slow_table(first, rest)
            with unfinished(cluster) as answer:
                sent = [send(one, write.format(id=next(ids))) for one in cluster.servers for write in writes]
                for one in cluster.servers:
                    with Writer(one) as rows:
                        rows.wait_more()
            demand("the statement succeeds", answer.result() is None)
            demand("each write succeeds, or meets another", {one.result() for one in sent} <= {None, 1213})
            wait("all have the index", lambda: all(
                "KEY `n`" in one.query("SHOW CREATE TABLE hauberk.slow")[0][1] for one in cluster.servers))
            demand("no applier has met its locks", not any("BF-BF" in one.log() for one in cluster.servers))
            cluster.check_equal()
            first.query("DROP TABLE hauberk.slow")


@fault("nonblocking-children",
       "writers of a child table wait for a copying ALTER, and then find their parent rows",
       options="repl.nonblocking_ddl=yes")
def nonblocking_children(cluster, _):
    first, _, last = cluster.servers
    make_slow_table(first)
    first.query("CREATE TABLE child (id INT PRIMARY KEY, slow INT REFERENCES slow (id))", database="hauberk")
    ids = itertools.count(1)
    for count in (1, 2):
        with unfinished(cluster) as answer:
            writes = [f"REPLACE INTO child VALUES ({next(ids)}, 1)"] * count  # a second one needs that row
            writes.append(f"INSERT IGNORE INTO child VALUES ({next(ids)}, 1)")
            sent = [send(last, one) for one in writes]
            wait("all wait", lambda: str(last.query("SHOW PROCESSLIST")).count("INTO child") == len(writes))
        results = [one.result() for one in (answer, *sent)]
        demand(f"all succeed: {results}", not any(results))
        rows = first.value("SELECT COUNT(*) FROM hauberk.child", sync=True)
        demand(f"no row was ignored: {rows}", rows == str(2 * count))
    with step("one that waits with the lock of an open HANDLER does not hold up the statement for ever"):
        with last.connect(database="hauberk", timeout=120) as client:
            with unfinished(cluster) as answer:
                client.query("HANDLER slow OPEN")
                write = clients.submit(client.query, f"INSERT INTO child VALUES ({next(ids)}, 1)")
                wait("it waits", lambda: is_waiting(last, "INTO child"))
            demand("the statement ends", answer.result() is None)
            write.exception()
    check_end(cluster, 3)


@fault("nonblocking-outvoted",
       "a busy server at which an ALTER fails alone says why, and is back after one start",
       options="pc.durable=yes;repl.nonblocking_ddl=yes")
def nonblocking_outvoted(cluster, _):
    first, _, third = cluster.servers
    make_slow_table(first)

    def ends_amid_writers(server, run, words):
        with contextlib.ExitStack() as stack:
            writers = [stack.enter_context(Writer(server)) for _ in range(4)]
            run()
            wait(f"its log says: {words}", lambda: words in server.log(), 60)
        server.wait_end()
        demand("it has not crashed", "got signal" not in server.log())
        server.restart()
        cluster.wait_synced(120)
        cluster.check_equal()
        for one in writers:
            one.check(cluster.servers)

    def interrupt():
        with contextlib.suppress(Lost, SqlError), first.connect(database="hauberk") as client:
            client.query("SET max_statement_time = 1")
            client.query(SLOW_ALTER)

    with step("its client has set a time limit"):
        ends_amid_writers(first, interrupt, "1969 here")
    with step("its rows differ"):
        with third.connect() as client:
            client.query("SET wsrep_on = OFF")
            client.query("UPDATE hauberk.slow SET n = 2 WHERE id = 300")
        unique = "ALTER TABLE slow ADD UNIQUE (n), ALGORITHM=COPY"
        ends_amid_writers(third, lambda: send(first, unique).result(), "1062 here")


@fault("nonblocking-joiner", "a server gets its SST while two others send one ALTER after the other",
       options="repl.nonblocking_ddl=yes")
def nonblocking_joiner(cluster, _):
    first, second, third = cluster.servers
    make_slow_table(first)
    for method in ("rsync", "mariabackup"):
        third.stop()
        third.wipe()
        third.config = f"wsrep_sst_method={method}"
        has_joined = threading.Event()

        def alter_again_and_again(server):
            with server.connect(database="hauberk", timeout=180) as client:
                while not has_joined.is_set():
                    client.query("ALTER TABLE slow FORCE, ALGORITHM=COPY")

        senders = [clients.submit(alter_again_and_again, one) for one in (first, second)]
        with step(f"it joins by {method}"):
            try:
                wait("the rows are being copied", lambda: copies_rows(first), every=0.01)
                third.start()
                third.wait_synced(3, 120)
            finally:
                has_joined.set()
        for one in senders:
            one.result()
        check_end(cluster, 0)


def kill_in_statement(cluster, victims):
    with unfinished(cluster), Writer(cluster.servers[1]) as rows:
        rows.wait_more()
        for one in victims:
            one.freeze()
        for one in victims:
            one.kill()
    for one in victims:
        told = subprocess.run([cluster.tool, "position", "--config", one.folder / "my.cnf"],
                              capture_output=True)
        demand(f"hauberk position has no doubt about {one.name}: {told.stderr}", told.returncode == 0)
        one.restart()
    return rows


@fault("nonblocking-crash",
       "servers are killed while commits pass an ALTER: all happens once, without a copy",
       options="pc.durable=yes;repl.nonblocking_ddl=yes")
def nonblocking_crash(cluster, _):
    first, _, third = cluster.servers
    make_slow_table(first)
    copies = cluster.full_copies()
    for count, victims in enumerate(([third], [first], cluster.servers), 1):
        with step(f"{', '.join(one.name for one in victims)}: killed"):
            rows = kill_in_statement(cluster, victims)
            check_end(cluster, count)
            rows.check(cluster.servers)
    demand("n3 has run two of them again", third.log().count("runs the DDL of position") == 2)
    demand("none has taken a copy", cluster.full_copies() == copies)
    for count, files in enumerate(("hauberk.statement.*", "hauberk.*"), 4):
        with step(f"an operator who removes {files} gets a copy"):
            with unfinished(cluster) as answer, Writer(third) as rows:
                rows.wait_more()
                third.kill()
            demand("the others end it", answer.result() is None)
            history, position = third.recover().split(",")[0].split(":")
            for one in third.folder.glob(f"data/{files}"):
                one.unlink()
            if files == "hauberk.*":
                (third.folder / "data/grastate.dat").write_text(
                    f"version: 2.1\nuuid: {history}\nseqno: {position}\n")
                third.restart()
                third.wait_end()
            third.restart()
            check_end(cluster, count)
            demand("it has taken one", cluster.full_copies() == copies + count - 3)


@fault("nonblocking-logged",
       "a binary log needs the value with_binlog, has the ALTER once, and does not overflow",
       options="repl.nonblocking_ddl=yes", config="log_bin=log\nlog_slave_updates=ON")
def nonblocking_logged(cluster, _):
    first, second, third = cluster.servers
    make_slow_table(first)
    with step("with yes, the log names the value"):
        first.query("OPTIMIZE TABLE hauberk.written")
        demand("it does", "needs the value with_binlog" in first.log())
    for one in cluster.servers:
        one.set_option("repl.nonblocking_ddl", "with_binlog")
    with step("n3 is killed while commits pass"):
        kill_in_statement(cluster, [third]).check(cluster.servers[:2])
        check_end(cluster, 1)
        for one in cluster.servers:
            events = [str(row) for name, *_ in one.query("SHOW BINARY LOGS")
                      for row in one.query(f"SHOW BINLOG EVENTS IN '{name}'")]
            demand(f"{one.name} has logged it once", sum(SLOW_ALTER in row for row in events) == 1)
    with step("commits at the client's server wait once its file has 2 GiB"):
        with unfinished(cluster) as answer:
            binary_log = first.folder / "data" / first.value("SHOW MASTER STATUS")
            os.truncate(binary_log, 3 << 30)  # it takes no room
            wait("its log says so", lambda: "binary log has 2 GiB" in first.log())
        demand("the statement ends", answer.result() is None)
        check_end(cluster, 2)


SETTINGS = """SECRET_KEY = "test"
INSTALLED_APPS = [f"django.contrib.{{one}}" for one in
                  ("auth", "contenttypes", "sessions", "sites", "flatpages", "redirects")]
DATABASES = {{"default": {{"ENGINE": "django.db.backends.mysql", "NAME": "site", "USER": "root",
                         "HOST": "{}"}}}}
"""


@fault("nonblocking-django", "Django's migrations run under load, on a large table of users",
       options="pc.durable=yes;repl.nonblocking_ddl=yes")
def nonblocking_django(cluster, _):
    subprocess.run([INSTALL, "python3-django", "python3-mysqldb"], check=True)
    first, second, _ = cluster.servers
    (cluster.folder / "site_settings.py").write_text(SETTINGS.format(first.folder / "sock"))

    def migrate(*words):
        done = subprocess.run(["/usr/bin/python3", "-B", "-m", "django", "migrate",
                               "--settings=site_settings", *words],
                              cwd=cluster.folder, capture_output=True, text=True)
        demand(f"it works:\n{done.stdout}{done.stderr}", done.returncode == 0)
        return done.stdout.count("... OK")

    first.query("CREATE DATABASE site CHARACTER SET utf8mb4")
    migrate("auth", "0001")
    first.query("INSERT INTO site.auth_user (password, last_login, is_superuser, username, first_name,"
                " last_name, email, is_staff, is_active, date_joined)"
                " SELECT MD5(seq), NOW(), 0, seq, '', '', '', 0, 1, NOW()"
                " FROM site.seq_1_to_100000")
    with load(cluster, second) as rows:
        for name, words in (("all migrations", ()), ("those of auth backwards", ("auth", "0001")),
                            ("all again", ())):
            with step(name) as now:
                began, passed = time.monotonic(), second.log().count(PASSES)
                count = migrate(*words)
                passed = second.log().count(PASSES) - passed
                now.note(f"{count} migrations; commits passed {passed} statements, and waited"
                         f" {1000 * rows.gap(began)[0]:.0f} ms at most")
                demand("commits have passed some", passed > 0)


def pause_during_alter(cluster, seconds):
    """How long an ALTER of at least `seconds` took, and the longest time without a commit at any server."""
    first = cluster.servers[0]

    def alter(rows):  # the sums stand for a large table
        first.query("CREATE OR REPLACE TABLE hauberk.big (id INT PRIMARY KEY)")
        first.query(f"INSERT INTO big SELECT seq FROM seq_1_to_{rows}", database="hauberk")
        with contextlib.ExitStack() as stack:
            writers = [stack.enter_context(Writer(one)) for one in cluster.servers]
            for one in writers:
                one.wait_more()
            began = time.monotonic()
            added = "ALTER TABLE big ADD h CHAR(128) AS (SHA2(REPEAT(LPAD(id, 10), 200000), 512)) STORED"
            demand("the ALTER succeeds", send(first, added).result() is None)
            took = time.monotonic() - began
            for one in writers:
                one.wait_more()
            return took, max(one.gap(began)[0] for one in writers)

    rows = 200
    while (measured := alter(rows))[0] < seconds:
        rows = int(rows * 1.1 * seconds / measured[0])
    return measured


@fault("alter-pause", "other tables wait less than 0.5 s during an ALTER of 30 s; Galera's wait is shown",
       options=DURABLE + ";repl.nonblocking_ddl=yes")
def alter_pause(cluster, _):
    with step("with Hauberk") as now:
        took, pause = pause_during_alter(cluster, 30)
        now.note(f"the ALTER took {took:.1f} s, no commits for {pause:.2f} s")
        bound(pause, 0.5, "other tables", now)
    with contextlib.closing(Cluster(GALERA)) as galera, step("with Galera") as now:
        galera.start()
        make_table(galera.servers[0])
        took, pause = pause_during_alter(galera, 30)
        now.note(f"the ALTER took {took:.1f} s, no commits for {pause:.2f} s")
