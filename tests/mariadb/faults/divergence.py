# One server that differs from the others in what it says, or in what it has.
import contextlib
import re
import shutil
import subprocess
import time

from client import SqlError
from faults import fault, load
from steps import demand, step, wait


@fault("failing-ddl", "the same change of the schema fails everywhere, with another text and other warnings at one server: nobody"
       " leaves",
       config="wsrep_ignore_apply_errors=0")
def failing_ddl(cluster, given):
    first, second, third = cluster.servers
    with step("n3 speaks German, and counts one warning alone"):
        third.stop()
        third.config = "lc_messages=de_DE\nmax_error_count=1"
        third.restart()
        cluster.wait_synced()
    statements = ["CREATE TABLE hauberk.hot (id INT)", "CREATE TABLE hauberk.hot (id INT) ENGINE=nonsense",
                  "DROP TABLE hauberk.nothing", "DROP TABLE hauberk.nothing, hauberk.neither",
                  "ALTER TABLE hauberk.hot ADD COLUMN id INT", "DROP USER nobody"]
    with load(cluster, first):
        for server in (second, third):
            for statement in statements:
                with step(f"{statement}, at {server.name}"):
                    try:
                        with server.connect() as client:
                            client.query("SET SESSION sql_mode=''")
                            client.query(statement)
                            demand("it fails", False)
                    except SqlError as error:
                        demand(f"it fails everywhere alike, not with {error}", error.code in (1050, 1051, 1060, 1396))
                    time.sleep(0.5)
                    cluster.wait_synced(10)


@fault("lone-ddl", "a change of the schema fails at one server alone: that one leaves, and comes back by a full copy",
       config="wsrep_ignore_apply_errors=0")
def lone_ddl(cluster, given):
    first, second, third = cluster.servers
    with load(cluster, first):
        with step("n2 creates a table that n3 has already"):
            with third.connect() as client:
                client.query("SET SESSION wsrep_on=OFF")
                client.query("CREATE TABLE hauberk.known (other INT)")
            second.query("CREATE TABLE hauberk.known (id INT)")
        leaves_and_returns(cluster, third)


@fault("outvoted-files", "all that says in files that a server was outvoted is removed: it does not join"
       " with its data, and takes a full copy once it is told to give them up")
def outvoted_files(cluster, given):
    first, _, third = cluster.servers
    with step("n1 creates a table that n3 has already, with another column"):
        with third.connect() as client:
            client.query("SET SESSION wsrep_on=OFF")
            client.query("CREATE TABLE hauberk.known (other INT)")
        first.query("CREATE TABLE hauberk.known (id INT)")
        third.wait_end()
    with step("n3 gets a grastate.dat with the position of its tables, and comes back"):
        for file in (third.folder / "data").glob("*gvwstate.dat"):
            file.unlink()
        history, seqno = third.recover().split(",")[0].split(":")
        (third.folder / "data/grastate.dat").write_text(f"version: 2.1\nuuid: {history}\nseqno: {seqno}\n")
        third.restart()
        third.wait_end()
    with step("the option that its error names gives it a copy"):
        third.options = re.findall(r"pc\.accept_history=[0-9a-f-]+", third.log())[-1]
        third.restart()
        cluster.wait_synced()
        third.query("SELECT id FROM hauberk.known", sync=True)


@fault("other-error", "a long ALTER fails everywhere, and at one server because that lacks the table: all stay",
       config="wsrep_ignore_apply_errors=0")
def other_error(cluster, given):
    first, _, third = cluster.servers
    first.query("CREATE TABLE hauberk.known (id INT PRIMARY KEY)")
    first.query("INSERT INTO hauberk.known SELECT seq FROM hauberk.seq_1_to_100")
    with step("the last row does not fit, and n3 lacks the table"):
        third.query("SELECT 1", sync=True)
        with third.connect() as client:
            client.query("SET SESSION wsrep_on=OFF")
            client.query("DROP TABLE hauberk.known")
        with contextlib.suppress(SqlError):
            first.query("ALTER TABLE hauberk.known ADD CHECK (id < 100 AND LENGTH(SHA2(REPEAT(id, 2000000), 512)))")
            demand("it fails", False)
        first.query("DROP TABLE IF EXISTS hauberk.known")
        cluster.check_equal()
        demand("n3 has tried it", "doesn't exist" in third.log())
        cluster.wait_synced()


@fault("two-errors", "DDL succeeds at its client's server, and fails in two ways at the others: that one server leaves",
       config="wsrep_ignore_apply_errors=0")
def two_errors(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE DATABASE other")
    with step("n1 creates a table that n2 has no database for, and that n3 has already"):
        for server, statement in ((second, "DROP DATABASE other"), (third, "CREATE TABLE other.known (b INT)")):
            server.query("SELECT 1", sync=True)
            with server.connect() as client:
                client.query("SET SESSION wsrep_on=OFF")
                client.query(statement)
        demand_outvoted(first, "CREATE TABLE other.known (a INT)")
    leaves_and_returns(cluster, first)


def demand_outvoted(server, statement):
    try:
        server.query(statement)
    except SqlError as error:
        demand(f"the client hears why, not {error}", error.code == 1180 and "does not count" in str(error))
    else:
        demand("the client gets an error", False)


@fault("changed-row", "a row is gone at one server behind replication's back, then changed elsewhere: that server leaves, says on its"
       " disk that its data is unusable, and comes back by a full copy")
def changed_row(cluster, given):
    first, second, third = cluster.servers
    with load(cluster, first):
        with step("n2 changes a row that n3 lacks"):
            with third.connect() as client:
                client.query("SET SESSION wsrep_on=OFF")
                client.query("DELETE FROM hauberk.hot WHERE id = 5")
            second.query("UPDATE hauberk.hot SET hits = hits + 1 WHERE id = 5")
        leaves_and_returns(cluster, third)


def leaves_and_returns(cluster, server):
    others = [one for one in cluster.servers if one is not server]
    with step(f"{server.name} leaves, and its data is marked on its disk"):
        wait("the others are a group of two", lambda: all(one.is_synced(2) for one in others), 30)
        demand(f"{server.name} is not synced", not server.is_synced())
        wait("its data is marked on its disk", lambda: server.saved_state().get("uuid", "").startswith("00000000-"), 10)
    with step(f"{server.name} comes back by a full copy"):
        if "This server ends" in server.log().rpartition("Inconsistency detected")[2].partition("\n")[0]:
            server.wait_end()
        else:
            server.stop()
        copies = cluster.full_copies()
        server.restart()
        cluster.wait_synced()
        demand("it got a full copy", cluster.full_copies() == copies + 1)


@contextlib.contextmanager
def small_volume(cluster, server, free):
    data, aside = server.folder / "data", server.folder / "aside"
    server.stop()
    data.rename(aside)
    data.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "small", data], check=True)
    try:
        subprocess.run(["cp", "-a", f"{aside}/.", data], check=True)
        server.start()
        cluster.wait_synced()
        subprocess.run(["mount", "-o", f"remount,size={shutil.disk_usage(data).used + free}", data], check=True)
        yield
    finally:
        subprocess.run(["umount", "--lazy", data], check=True)


@fault("no-room", "DDL that two servers have no room for does not count, although they ignore errors of DDL")
def no_room(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.wide (id INT PRIMARY KEY, v CHAR(200))")
    first.query("INSERT INTO hauberk.wide SELECT seq, '' FROM hauberk.seq_1_to_2000")
    with step("a table that n2 has no room for in memory"):
        second.stop()
        second.restart("--max-heap-table-size=16K")
        cluster.wait_synced()
        first.query("ALTER TABLE hauberk.wide ENGINE=MEMORY")
        first.query("ALTER TABLE hauberk.wide ENGINE=InnoDB")
    leaves_and_returns(cluster, second)
    demand("n2 has met that limit", "is full" in second.log())
    with small_volume(cluster, second, 100 << 20), small_volume(cluster, third, 100 << 20), \
            step("it succeeds at one, which leaves"):
        demand_outvoted(first, "ALTER TABLE hauberk.wide ADD w LONGBLOB AS (REPEAT('x', 70000)) STORED")
        second.wait_synced(2)
        demand("the column is not there", not third.query("SHOW COLUMNS FROM hauberk.wide LIKE 'w'", sync=True))
