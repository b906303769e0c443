# What applications do beyond single rows: keys, triggers, sequences, special tables, and many schema changes.
import contextlib
import statistics
import subprocess
import time

from chaos.system import is_stopped
from client import DEADLOCK
from cluster import Cluster
from faults import fault
from faults.ddl_ends import run
from faults.volumes import DURABLE, own_disks
from job import Job
from machines.waiting import GALERA
from steps import demand, step, wait

MIXED_TABLES = """CREATE TABLE p (id INT PRIMARY KEY, n INT)
CREATE TABLE q LIKE p
CREATE TABLE c (i SERIAL, p INT REFERENCES p(id) ON DELETE CASCADE, q INT REFERENCES q(id) ON DELETE CASCADE)
CREATE TABLE u (id INT PRIMARY KEY, k INT UNIQUE) SELECT seq id, seq k FROM seq_1_to_10
CREATE TABLE keyless (a INT, b INT)
CREATE SEQUENCE s INCREMENT BY 0 CACHE 5 ENGINE=InnoDB
CREATE TABLE numbers (id BIGINT PRIMARY KEY)
CREATE TABLE o LIKE p"""
MIXED_JOBS = (
    ("INSERT IGNORE INTO p VALUES ({a}, 0)", "INSERT IGNORE INTO q VALUES ({b}, 0)",
     "INSERT INTO c (p, q) VALUES ({a}, {b})", "UPDATE p SET n = n + 1 WHERE id = {b}",
     "UPDATE c SET q = {b} WHERE p = {a}"),
    ("DELETE FROM p WHERE id = {a}", "DELETE FROM q WHERE id = {b}"),
    ("UPDATE IGNORE u SET k = {b} WHERE id = {a}", "REPLACE INTO u VALUES ({b}, {a})"),
    ("INSERT INTO keyless VALUES ({a}, {b})", "DELETE FROM keyless WHERE a = {b} LIMIT 1"),
    ("INSERT INTO numbers VALUES (NEXTVAL(s))",
     "INSERT INTO o (id, n) VALUES ({b}, 1) ON DUPLICATE KEY UPDATE n = n + 1"))


def change_online(server, turn):
    """As pt-online-schema-change does."""
    follow = "ON o FOR EACH ROW REPLACE INTO new (id, n) VALUES (NEW.id, NEW.n)"
    run(server, "CREATE TABLE new LIKE o", f"ALTER TABLE new ADD x{turn} INT",
        f"CREATE TRIGGER i{turn} AFTER INSERT {follow}", f"CREATE TRIGGER u{turn} AFTER UPDATE {follow}")
    with Job(server, "INSERT IGNORE INTO new (id, n) SELECT id, n FROM o LOCK IN SHARE MODE") as copy:
        copy.wait_more(1)
    run(server, "RENAME TABLE o TO old, new TO o", "DROP TABLE old")


@fault("mixed-work", "cascades, unique keys, a table without a key and a sequence are written everywhere,"
       " beside online schema changes, LOAD DATA and a restart: all stay, and are equal")
def mixed_work(cluster, _):
    first, second, third = cluster.servers
    run(first, *MIXED_TABLES.splitlines())
    cluster.check_equal()
    copies, lines = cluster.full_copies(), cluster.folder / "lines"
    lines.write_text("".join(f"{number}\n" for number in range(20000)))
    with contextlib.ExitStack() as running:
        jobs = [running.enter_context(Job(one, *each)) for one in cluster.servers for each in MIXED_JOBS]
        for turn in range(3):
            with step("the schema changes, and a file is loaded" + ", and n3 restarts" * (turn == 1)):
                change_online(first, turn)
                run(second, f"CREATE TABLE made{turn} (PRIMARY KEY (seq)) SELECT seq FROM seq_1_to_100",
                    f"CREATE TABLE loaded{turn} (a INT PRIMARY KEY)",
                    f"LOAD DATA INFILE '{lines}' INTO TABLE loaded{turn}")
                if turn == 1:
                    third.stop()
                    third.restart()
                cluster.wait_synced()
                for one in jobs:
                    one.wait_more(10)
    with step("all are equal, without a copy") as now:
        now.note(f"{sum(one.refused.get(DEADLOCK, 0) for one in jobs)} conflicts")
        cluster.check_equal()
        demand("all are synced", all(one.is_synced(3) for one in cluster.servers))
        demand("none has taken a copy", cluster.full_copies() == copies)


@fault("one-row", "clients count in one row, at one server and at all: their only error is a deadlock",
       options=DURABLE, config="loose-innodb_snapshot_isolation=OFF")  # with ON, error 1020 is another one
def one_row(cluster, _):
    first = cluster.servers[0]
    add, total = "UPDATE hot SET hits = hits + 1 WHERE id = 1", 0
    cluster.check_equal()
    for servers in ([first] * 4, cluster.servers):
        for statements in ([add], ["BEGIN", "SELECT COUNT(*) FROM written", add, "COMMIT"]):
            with step(f"{statements[0].split()[0]} at {', '.join(one.name for one in servers)}"):
                with contextlib.ExitStack() as running:
                    jobs = [running.enter_context(Job(one, *statements)) for one in servers]
                    for one in jobs:
                        one.wait_more(50)
                errors = {code for one in jobs for code in one.refused}
                demand(f"there is no other error: {errors}", errors <= {DEADLOCK})
                total += sum(len(one.acknowledged) for one in jobs)
                hits = first.value("SELECT hits FROM hauberk.hot WHERE id = 1", sync=True)
                demand(f"{total} commits have counted to {hits}", int(hits) == total)


SPECIAL_TABLES = """CREATE TABLE a (id INT PRIMARY KEY)
CREATE TABLE audit (n SERIAL, id INT)
CREATE TRIGGER noted AFTER INSERT ON a FOR EACH ROW INSERT INTO audit (id) VALUES (NEW.id)
CREATE TABLE parent (id BIGINT KEY)
CREATE TABLE child (id BIGINT KEY, p BIGINT REFERENCES parent (id) ON DELETE CASCADE ON UPDATE CASCADE)
CREATE TABLE words (id INT PRIMARY KEY, v TEXT, FULLTEXT (v))
CREATE TABLE versions (id INT PRIMARY KEY, v INT) WITH SYSTEM VERSIONING
CREATE TABLE parts (id INT, k INT, PRIMARY KEY (id, k))"""
# For each job: what selects its acknowledged turns, and its statements.
SPECIAL_JOBS = {
    "SELECT id FROM a JOIN audit USING (id)": ("INSERT INTO a VALUES ({n})",),
    "SELECT id FROM child WHERE p = -id": (
        "INSERT INTO parent VALUES ({n}), ({n}00)", "INSERT INTO child VALUES ({n}, {n}), ({n}00, {n}00)",
        "UPDATE parent SET id = -id WHERE id = {n}", "DELETE FROM parent WHERE id = {n}00"),
    "SELECT id FROM words WHERE MATCH (v) AGAINST ('common' IN BOOLEAN MODE)": (
        "INSERT INTO words VALUES ({n}, 'common word{n}')",),
    "SELECT id FROM versions FOR SYSTEM_TIME ALL GROUP BY id HAVING COUNT(*) = 2": (
        "INSERT INTO versions VALUES ({n}, 0)", "UPDATE versions SET v = 1 WHERE id = {n}"),
    "SELECT id FROM parts": (
        "SET wsrep_trx_fragment_unit = 'rows', wsrep_trx_fragment_size = 1", "BEGIN",
        "INSERT INTO parts VALUES ({n}, 1)", "DO SLEEP(0.03)", "INSERT INTO parts VALUES ({n}, 2)", "COMMIT")}
NOTHING = ("SELECT id FROM audit GROUP BY id HAVING COUNT(*) > 1",
           "SELECT id FROM child WHERE p NOT IN (SELECT id FROM parent)",
           "SELECT id FROM parts GROUP BY id HAVING COUNT(*) != 2",
           "SELECT trx_id FROM mysql.wsrep_streaming_log")


def cut_power(cluster, disks):
    for one in cluster.servers:
        one.freeze()
    for one, disk in zip(cluster.servers, disks):
        wait(f"{one.name} has stopped", lambda: is_stopped(one.process.pid), every=0.001)
        disk.cut_power()
    for one, disk in zip(cluster.servers, disks):
        one.kill()
        disk.power_on()


@fault("special-tables", "all lose power three times (--count) while clients use triggers, cascades, a"
       " full-text index, system versioning and fragments: each acknowledged change is there once",
       options=DURABLE)
def special_tables(cluster, given):
    run(cluster.servers[0], *SPECIAL_TABLES.splitlines())
    cluster.check_equal()
    with own_disks(cluster) as disks:
        for turn in range(given.count or 3):
            with step("all lose power"), contextlib.ExitStack() as running:
                jobs = {select: running.enter_context(Job(cluster.servers[at % 3], *statements))
                        for at, (select, statements) in enumerate(SPECIAL_JOBS.items(), turn)}
                for one in jobs.values():
                    one.wait_more(20)
                cut_power(cluster, disks)
            with step("they come back with all that was acknowledged"):
                for one in cluster.servers:
                    one.restart()
                cluster.wait_synced(120)
                for one in cluster.servers:
                    for select, job in jobs.items():
                        lost = job.lacks(one, select)
                        demand(f"at {one.name}, {select} lacks nothing: {lost}", not lost)
                    for select in NOTHING:
                        rows = one.query(select, sync=True, database="hauberk")
                        demand(f"at {one.name}, {select} finds nothing: {rows}", not rows)
                cluster.check_equal()


def schema_work(server, turn):
    """Yields a name and a script for each kind. Each has to run before the next one is made."""
    tables = [f"t{turn}_{number}" for number in range(10)]
    yield "a migration", "".join(
        f"CREATE TABLE {one} (id INT PRIMARY KEY, a INT); ALTER TABLE {one} ADD b INT;"
        f" CREATE INDEX a ON {one} (a); INSERT INTO {one} VALUES (1, 1, 1);" for one in tables)
    dump = ["mariadb-dump", "--no-defaults", "-uroot", f"--socket={server.folder}/sock", "hauberk", *tables]
    yield "a restore", subprocess.check_output(dump, text=True)
    yield "TRUNCATE", f"TRUNCATE {tables[0]}; INSERT INTO {tables[0]} VALUES (1, 1, 1);" * 10
    yield "IF NOT EXISTS", f"CREATE TABLE IF NOT EXISTS {tables[0]} (id INT);" * 20


def seconds_for(cluster, script):
    """Until all servers have applied it."""
    began = time.monotonic()
    subprocess.run(["mariadb", "--no-defaults", "-uroot", f"--socket={cluster.servers[0].folder}/sock",
                    "hauberk"], input=script, text=True, check=True)
    for one in cluster.servers:
        one.query("DO 0", sync=True)
    return time.monotonic() - began


@fault("ddl-speed", "many small schema changes take at most twice as long as with Galera and a sync at each"
       " commit", options=DURABLE, config="wsrep_slave_threads=1")
def ddl_speed(cluster, given):
    config = "wsrep_slave_threads=1\ninnodb_flush_log_at_trx_commit=1"
    with contextlib.closing(Cluster(GALERA, config=config)) as galera:
        with step("three servers with Galera are synced"):
            galera.start()
            galera.servers[0].query("CREATE DATABASE hauberk")
        ratios = {}
        with own_disks(cluster), own_disks(galera), step("the clusters take turns"):
            for turn in range(given.count or 9):
                for name, script in schema_work(cluster.servers[0], turn):
                    ratio = seconds_for(cluster, script) / seconds_for(galera, script)
                    ratios.setdefault(name, []).append(ratio)
            cluster.check_equal()
    for name, ratio in zip(ratios, map(statistics.median, ratios.values())):
        with step(f"{name} takes {ratio:.2f} times as long"):
            demand("that is at most twice", ratio <= 2)
