# Servers compare how DDL ended, with the default wsrep_ignore_apply_errors.
import contextlib
import shutil
import subprocess
import threading

from client import Lost, SqlError
from faults import fault, load
from faults.divergence import leaves_and_returns
from steps import demand, step, wait

ADD_INDEX = "ALTER TABLE hauberk.wide ADD UNIQUE INDEX u (v)"
TABLES = """CREATE TABLE a (id INT PRIMARY KEY, v INT, w CHAR(9), KEY k (v))
INSERT INTO a VALUES (1, 1, 'long text'), (2, 1, NULL)
CREATE TABLE b (id INT PRIMARY KEY, a INT, FOREIGN KEY (a) REFERENCES a (id))
INSERT INTO b VALUES (7, 1)
CREATE VIEW seen AS SELECT * FROM a
CREATE PROCEDURE p() DO 1
CREATE TRIGGER g BEFORE INSERT ON b FOR EACH ROW DO 1
CREATE USER known"""
MISTAKES = """CREATE DATABASE hauberk
CREATE TABLE a (id INT)
CREATE TABLE c (id INT, id INT)
CREATE TABLE c (id INT AUTO_INCREMENT)
CREATE TABLE c (id INT DEFAULT 'x')
CREATE TABLE c (t TEXT PRIMARY KEY)
CREATE TABLE c (id INT, FOREIGN KEY (id) REFERENCES nothing (id))
CREATE TABLE c LIKE nothing
CREATE TABLE nowhere.c (id INT)
CREATE INDEX k ON a (v)
CREATE VIEW seen AS SELECT 1
CREATE PROCEDURE p() DO 2
CREATE TRIGGER g BEFORE INSERT ON b FOR EACH ROW DO 2
CREATE USER known
CREATE USER fresh, known
ALTER TABLE a ADD v INT
ALTER TABLE a ADD UNIQUE (v)
ALTER TABLE a ADD KEY (nothing)
ALTER TABLE a ADD CHECK (v > 5)
ALTER TABLE a MODIFY w CHAR(2)
ALTER TABLE a MODIFY w INT
ALTER TABLE a MODIFY w CHAR(9) NOT NULL
ALTER TABLE a MODIFY v BIGINT, ALGORITHM=INSTANT
ALTER TABLE a DROP nothing, ADD x INT
ALTER TABLE a DROP id
ALTER TABLE b ADD FOREIGN KEY (id) REFERENCES a (id)
ALTER TABLE b DROP KEY a
ALTER TABLE nothing ADD x INT
RENAME TABLE a TO b
RENAME TABLE nothing TO other
TRUNCATE a
DROP TABLE a
DROP TABLE nothing
DROP USER nobody
GRANT SELECT ON nothing TO known"""
# What is made at the others only, and how it is dropped again.
DROPS = (("CREATE TABLE c (id INT)", "DROP TABLE c"),
         ("CREATE DATABASE other", "DROP DATABASE other"),
         ("CREATE INDEX i ON a (w)", "DROP INDEX i ON a"),
         ("ALTER TABLE a ADD x INT", "ALTER TABLE a DROP x, ALGORITHM=COPY"),
         ("CREATE VIEW c AS SELECT 1", "DROP VIEW c"),
         ("CREATE SEQUENCE c", "DROP SEQUENCE c"),
         ("CREATE FUNCTION f() RETURNS INT RETURN 1", "DROP FUNCTION f"),
         ("CREATE USER extra", "DROP USER extra"),
         ("GRANT SELECT ON a TO known", "REVOKE SELECT ON a FROM known"))


def error_of(server, *statements):
    """Of the last one; 0 if it succeeds."""
    with server.connect(database="hauberk") as client:
        client.query("SET SESSION wsrep_sync_wait=15")
        for one in statements[:-1]:
            client.query(one)
        try:
            client.query(statements[-1])
        except SqlError as error:
            return error.code
    return 0


def run(server, *statements):
    code = error_of(server, *statements)
    demand(f"{statements[-1]} succeeds, not with {code}", code == 0)


def run_alone(server, statement):
    run(server, "SELECT * FROM hot", "SET SESSION wsrep_on=OFF", statement)


def all_stay(cluster):
    """A server that is outvoted has left before it applies the next DDL."""
    run(cluster.servers[0], "CREATE OR REPLACE TABLE mark (id INT)")
    cluster.check_equal()
    for one in cluster.servers:
        demand(f"{one.name} is synced", one.is_synced(len(cluster.servers)))


def fill_wide_table(server):
    run(server, "CREATE OR REPLACE TABLE wide"
        " (id INT PRIMARY KEY, v CHAR(128) CHARSET latin1)")
    for first in range(1, 80000, 10000):
        run(server, "INSERT INTO wide SELECT seq, SHA2(seq, 512)"
            f" FROM seq_{first}_to_{first + 9999}")


@contextlib.contextmanager
def without_room_to_sort(cluster, *servers):
    """Their InnoDB has a small volume for its temporary files."""
    small = cluster.folder / "small"
    small.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=3M", "small", small],
                   check=True)
    try:
        for one in servers:
            one.stop()
            one.restart(f"--tmpdir={small}")
        cluster.wait_synced()
        yield
    finally:
        subprocess.run(["umount", "--lazy", small], check=True)
        shutil.rmtree(small)


@fault("full-tmpdir", "of the servers whose tmpdir has room for an index and"
       " those whose has none, the smaller side repairs itself")
def full_tmpdir(cluster, _):
    first, second, third = cluster.servers
    for name, full, code, outvoted in (("an applier", [third], 0, third),
                                       ("two of three", [second, third], 1180, first)):
        with step(f"it fails at {name}"):
            fill_wide_table(first)
            with without_room_to_sort(cluster, *full):
                told = error_of(first, ADD_INDEX)
                demand(f"the client gets {code}, not {told}", told == code)
                outvoted.wait_end()
                outvoted.restart()
                cluster.wait_synced()
            cluster.check_equal()
            has_index = second.query("SHOW KEYS FROM hauberk.wide WHERE key_name = 'u'")
            demand("the index is there if the client got OK", bool(has_index) == (code == 0))
    fill_wide_table(first)
    with step("it fails at all"), \
            without_room_to_sort(cluster, *cluster.servers):
        demand("for lack of room", error_of(first, ADD_INDEX) == 1878)
        all_stay(cluster)


@fault("ddl-mistakes", "DDL that fails everywhere removes nobody, and does"
       " not wait for a server that applies nothing")
def mistakes(cluster, _):
    first, second, third = cluster.servers
    run(first, *TABLES.splitlines())
    with step("n2 skips errors as a replica, and n3 ignores none"):
        second.stop()
        second.config = ("slave_skip_errors=all\nlc_messages=de_DE\n"
                         "binlog_checksum=NONE")
        second.restart()
        cluster.wait_synced()
        third.query("SET GLOBAL wsrep_ignore_apply_errors=0")
    for one in cluster.servers:
        with load(cluster, first), step(f"each mistake at {one.name}"):
            for statement in MISTAKES.splitlines():
                demand(f"{statement} fails", error_of(one, statement))
        all_stay(cluster)
    with step("the settings are as they were"):
        shown = [one.value("SELECT @@wsrep_ignore_apply_errors")
                 for one in cluster.servers]
        demand(f"{shown} are 7, 7 and 0", shown == ["7", "7", "0"])
    with step("each mistake while n3 holds a backup's lock"):
        with third.connect() as backup:
            backup.query("FLUSH TABLES WITH READ LOCK")
            for statement in MISTAKES.splitlines():
                demand(f"{statement} fails", error_of(first, statement))
        cluster.wait_synced()
        all_stay(cluster)
    with step("it fails in another way at the client's server"):
        code = error_of(first, "LOCK TABLES b WRITE",
                        "ALTER TABLE a ADD v INT")
        demand(f"for its lock, not with {code}", code == 1100)
        all_stay(cluster)
    with step("the others have nothing to drop or to rename"):
        third.query("SET GLOBAL wsrep_ignore_apply_errors=7")
        code = error_of(first, "LOCK TABLES b WRITE", "DROP VIEW nothing")
        demand(f"for its lock, not with {code}", code == 1192)
        run(first, "CREATE TEMPORARY TABLE mine (id INT)",
            "RENAME TABLE mine TO other")
        all_stay(cluster)
    with step("each mistake while n2 is away"):
        second.stop()
        for statement in MISTAKES.splitlines():
            demand(f"{statement} fails", error_of(first, statement))
        copies = cluster.full_copies()
        second.restart()
        cluster.wait_synced()
        all_stay(cluster)
        demand("it has caught up", cluster.full_copies() == copies)


@fault("ddl-differs", "a server stays that has nothing to drop, and leaves"
       " if an error leaves it with another schema")
def differs(cluster, _):
    first, second, third = cluster.servers
    run(first, *TABLES.splitlines())
    with step("n1 drops what n3 lacks, and n3 cannot"):
        for make, drop in DROPS:
            run_alone(first, make)
            run_alone(second, make)
            demand(f"{drop} fails at n3", error_of(third, drop))
            run(first, drop)
        all_stay(cluster)
    with step("an ALTER that n3 has nothing to drop for adds a column, too"):
        run(first, "ALTER TABLE a ADD x INT")
        run_alone(third, "ALTER TABLE a DROP x")
        run(first, "ALTER TABLE a DROP x, ADD y INT")
    leaves_and_returns(cluster, third)
    with step("a row that only the client's server has does not fit"):
        run_alone(third, "UPDATE a SET y = 1")
        demand("it fails there",
               error_of(third, "ALTER TABLE a ADD UNIQUE (y)") == 1062)
        cluster.wait_synced()
    with step("it succeeds at one server alone"):
        run_alone(third, "DELETE FROM a WHERE id = 2")
        demand("it does not count",
               error_of(third, "ALTER TABLE a ADD UNIQUE (v)") == 1180)
    leaves_and_returns(cluster, third)
    all_stay(cluster)


@fault("ddl-unheard", "a server dies while DDL is open: a refused statement runs nowhere, and one that has"
       " succeeded only at that server does not come back with it", options="evs.inactive_timeout=PT3S")
def unheard(cluster, _):
    first, second, third = cluster.servers
    run(first, "CREATE TABLE s (id INT PRIMARY KEY) WITH SYSTEM VERSIONING", "CREATE USER app",
        "CREATE ROLE admin")
    with step("n3 is dead, and still a member"):
        cluster.check_equal()
        third.kill()
        demand("it fails", error_of(first, "ALTER TABLE s ADD z INT") == 4119)
        run(second, "CREATE TABLE later (id INT)")
    with step("it catches up"):
        copies = cluster.full_copies()
        third.restart()
        cluster.wait_synced()
        all_stay(cluster)
        demand("without a copy", cluster.full_copies() == copies)

    def send(server, statement, **account):
        with contextlib.suppress(SqlError, Lost):
            server.query(statement, **account)

    with step("the origin of a GRANT dies before it has refused it"), third.connect() as locker:
        locker.query("SET wsrep_on = OFF")
        locker.query("LOCK TABLES mysql.roles_mapping WRITE")
        granting = threading.Thread(target=send, args=(third, "GRANT admin TO app"), kwargs={"user": "app"})
        granting.start()
        wait("it is open", lambda: third.status()["open_connections"] == "1")
        third.kill()
        granting.join()
        run(first, "DROP TABLE later")
        demand("app lacks that role", not first.query("SELECT 1 FROM mysql.roles_mapping WHERE user = 'app'"))
    third.restart()
    cluster.wait_synced()
    with step("an ALTER succeeds at n3 alone, which dies before the others fail"):
        run(first, "CREATE TABLE slow (id INT PRIMARY KEY)")
        cluster.check_equal()
        for one in (first, second):  # n3 has no rows, and is done at once
            run_alone(one, "INSERT INTO slow SELECT seq FROM seq_1_to_100")
        altering = threading.Thread(target=send, args=(
            first, "ALTER TABLE hauberk.slow ADD h INT,"
            " ADD CHECK (id < 100 AND LENGTH(SHA2(REPEAT(id, 8000000), 512)))"))
        altering.start()
        wait("n3 has the column", lambda: third.query("SHOW COLUMNS FROM hauberk.slow LIKE 'h'"))
        third.kill()
        altering.join()
    with step("n3 does not come back with that column"):
        third.restart()
        wait("it says why", lambda: "DDL may have ended otherwise here" in third.log())
        wait("it has ended or joined", lambda: not third.runs() or third.is_synced())
        if not third.runs():
            third.restart()
        cluster.wait_synced()
        all_stay(cluster)


@fault("ddl-filtered", "DDL that fails at its client's server, and that the"
       " others filter out, removes nobody",
       config="replicate_ignore_db=hauberk_local")
def filtered(cluster, _):
    first = cluster.servers[0]
    run(first, "CREATE DATABASE hauberk_local")
    code = error_of(first, "USE hauberk_local", "ALTER TABLE no ADD a INT")
    demand(f"the table is not there, not {code}", code == 1146)
    all_stay(cluster)
    demand("the log says what that costs",
           "has replication filters" in first.log())


@fault("ddl-unreadable", "a server cannot read the folder of a database, and says that a table is not there")
def ddl_unreadable(cluster, given):
    first, _, third = cluster.servers
    first.query("CREATE DATABASE hidden")
    first.query("CREATE TABLE hidden.a (id INT PRIMARY KEY)")
    third.query("FLUSH LOCAL TABLES", sync=True)
    folder = third.folder / "data/hidden"
    folder.chmod(0)
    with step("a table that no server has is dropped, and all stay"):
        with contextlib.suppress(SqlError):
            first.query("DROP TABLE hauberk.nothing")
        first.query("CREATE TABLE hauberk.after (id INT PRIMARY KEY)")
        third.query("SELECT * FROM hauberk.after", sync=True)
        cluster.wait_synced()
    with step("a table in that folder is renamed"):
        first.query("RENAME TABLE hidden.a TO hidden.b")
        wait("n3 has noticed it", lambda: "Inconsistency detected" in third.log())
    folder.chmod(0o700)
    leaves_and_returns(cluster, third)
    third.query("SELECT * FROM hidden.b")
    definition = folder / "b.frm"
    with step("a server that cannot read a table does not join, and names the file"):
        third.stop()
        definition.chmod(0)
        first.query("ALTER TABLE IF EXISTS hidden.b ADD COLUMN added INT")
        third.restart()
        third.wait_end()
        demand("an error names the file", f"{definition} cannot be read" in third.log())
    with step("once it can, it gets the change"):
        definition.chmod(0o660)
        third.restart()
        cluster.wait_synced()
        third.query("SELECT added FROM hidden.b", sync=True)
    with step("it does not join while the disk of a database is not mounted"):
        third.stop()
        disk = third.folder / "disk"
        folder.rename(disk)
        folder.symlink_to(third.folder / "unmounted")
        third.restart()
        third.wait_end()
        demand("an error names the link", "the link hidden in " in third.log())
        folder.unlink()
        disk.rename(folder)
    with step("it warns of a folder that it cannot read"):
        (third.folder / "data/backup").mkdir(0)
        third.restart()
        cluster.wait_synced()
        demand("a warning names it", "the folder backup in " in third.log())
        (third.folder / "data/backup").rmdir()


@fault("ddl-name-case", "a server is started once with another lower_case_table_names")
def ddl_name_case(cluster, given):
    first, _, third = cluster.servers
    run(first, "CREATE TABLE Big (id INT PRIMARY KEY)")
    cluster.check_equal()
    with step("names in lower case keep it in the cluster, with a warning"):
        third.stop()
        run(first, "CREATE TABLE small (id INT PRIMARY KEY)")
        third.restart("--lower-case-table-names=1")
        cluster.wait_synced()
        demand("the table is not there", error_of(first, "DROP TABLE nothing") == 1051)
        run(first, "DROP TABLE small")
        third.query("SELECT 1", sync=True)
        cluster.wait_synced()
        demand("it warns", "lower_case_table_names is 1 here, and 0 at" in third.log())
    with step("it cannot see a table that the others drop"):
        run(first, "DROP TABLE Big")
        wait("n3 has noticed it", lambda: "Inconsistency detected" in third.log())
    leaves_and_returns(cluster, third)
    demand("the table is gone", not third.query("SHOW TABLES FROM hauberk LIKE 'Big'"))


@fault("bypass-options", "a server is started with options by which its clients' writes are not replicated")
def bypass_options(cluster, given):
    third = cluster.servers[2]
    warnings = {"--binlog-ignore-db=hauberk": "this server has binlog_do_db or binlog_ignore_db",
                "--skip-grant-tables": "this server has skip_grant_tables",
                "--wsrep-OSU-method=RSU": "this server has wsrep_OSU_method=RSU",
                "--replicate-rewrite-db=one->other": "this server has replicate_rewrite_db",
                "--wsrep-forced-binlog-format=STATEMENT": "this server has a wsrep_forced_binlog_format"}
    for option, words in warnings.items():
        with step(f"its log warns of {option}, and only then"):
            demand("it has not warned", words not in third.log())
            third.stop()
            third.restart(option)
            cluster.wait_synced()
            demand("it warns", words in third.log())
    third.stop()
    for refusals, method in enumerate(("rsync", "mysqldump"), 1):
        with step(f"it does not start with innodb_force_recovery=3 and {method}"):
            third.start("--innodb-force-recovery=3", f"--wsrep-sst-method={method}",
                        "--bind-address=127.0.0.2")  # mysqldump refuses 127.0.0.1
            third.wait_end()
            demand("it says why", third.log().count("with innodb_force_recovery=3 this server") == refusals)
    with step("it does not start with tc_heuristic_recover=COMMIT"):
        third.start("--tc-heuristic-recover=COMMIT")
        wait("it has ended", lambda: not third.runs())
        demand("it says what to use", "Use ROLLBACK" in third.log())
    with step("with ROLLBACK it ends after a crash, as MariaDB does, and names the option"):
        third.restart()
        cluster.wait_synced()
        third.kill()
        third.start("--tc-heuristic-recover=ROLLBACK", "--log-bin")
        wait("it has ended", lambda: not third.runs())
        demand("it says what to do", "Remove that option" in third.log())
    third.restart()
    cluster.wait_synced()
