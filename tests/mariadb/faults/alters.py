# What a change of one table leaves after a crash, and the ways of docs/schema-changes.md.
import contextlib
import os
import pathlib
import re
import subprocess
import threading
import time

from client import Lost, SqlError
from faults import fault, load
from steps import demand, step, wait
from writer import TABLE

ROOT = pathlib.Path(__file__).resolve().parents[3]
# Each run adds one more index, so a second one would show.
SLOW_ALTER = "ALTER TABLE hauberk.slow ADD INDEX (n), ALGORITHM=COPY"
LOGGED = "log_bin=log\nlog_slave_updates=ON\nwsrep_gtid_mode=ON\nwsrep_gtid_domain_id=7\nserver_id=1"


def make_slow_table(server, rest=")"):
    """The sums stand for many rows."""
    with server.connect(database="hauberk") as client:
        client.query("CREATE TABLE slow (id INT PRIMARY KEY, n INT,"
                     " CHECK (SHA2(REPEAT(LPAD(id, 10), 200000), 512) <> '')" + rest)
        client.query("SET check_constraint_checks = 0")
        client.query("INSERT INTO slow (id, n) SELECT seq, seq FROM seq_1_to_300")


@contextlib.contextmanager
def altering(server):
    def alter():
        with contextlib.suppress(Lost, SqlError):
            server.query(SLOW_ALTER, timeout=120)

    client = threading.Thread(target=alter)
    client.start()
    yield
    client.join()


def copies_rows(server):
    return "copy to tmp table" in str(server.query("SHOW PROCESSLIST"))


def indexes(server):
    return server.value("SELECT COUNT(*) - 1 FROM information_schema.statistics WHERE table_name = 'slow'",
                        sync=True)


def kill_in_alter(cluster, victims, words):
    known = [len(one.log()) for one in victims]
    with altering(cluster.servers[0]):
        wait("they copy the rows", lambda: all(map(copies_rows, victims)))
        for one in victims:
            one.freeze()
        for one in victims:
            one.kill()
    for one in victims:
        one.restart()
    cluster.wait_synced(120)
    demand("their logs say so", all(words in one.log()[begin:] for one, begin in zip(victims, known)))


def cut_alters(cluster):
    make_slow_table(cluster.servers[0])
    copies = cluster.full_copies()
    for count, victims in enumerate((cluster.servers[2:], cluster.servers[:1], cluster.servers), 1):
        with step(f"{', '.join(one.name for one in victims)}: killed before it has an effect"):
            kill_in_alter(cluster, victims, "It has had no effect")
            demand("each has run it once", {indexes(one) for one in cluster.servers} == {str(count)})
            cluster.check_equal()
    demand("none has taken a copy", cluster.full_copies() == copies)


@fault("alter-crash", "servers are killed in a long ALTER, and at its end: it happens once, without a copy",
       options="pc.durable=yes")
def alter_crash(cluster, _):
    cut_alters(cluster)
    first, _, third = cluster.servers
    copies = cluster.full_copies()
    for victim in (third, first):
        with step(f"{victim.name}: killed as soon as the table has its new definition") as now:
            path = victim.folder / "data/hauberk/slow.frm"
            old, known, before = path.stat().st_ino, len(victim.log()), int(indexes(victim))

            def is_replaced():
                with contextlib.suppress(FileNotFoundError):
                    return path.stat().st_ino != old

            with altering(first):
                wait("it has", is_replaced, 60, 0.0001)
                victim.kill()
            victim.restart()
            cluster.wait_synced(120)
            now.note("in time" if "It has taken effect" in victim.log()[known:] else "it had finished")
            demand("each has run it once", {indexes(one) for one in cluster.servers} == {str(before + 1)})
            cluster.check_equal()
    demand("none has taken a copy", cluster.full_copies() == copies)
    with step("an operator who removes all that tells of the crash gets a copy"):
        with altering(first):
            wait("n3 copies the rows", lambda: copies_rows(third))
            third.kill()
        history, position = third.recover().split(",")[0].split(":")
        for one in third.folder.glob("data/hauberk.*"):
            one.unlink()
        (third.folder / "data/grastate.dat").write_text(f"version: 2.1\nuuid: {history}\nseqno: {position}\n")
        third.restart()
        third.wait_end()
        third.restart()
        cluster.wait_synced(120)
        demand("it has taken one", cluster.full_copies() == copies + 1)
    with step("a table that an operator has rebuilt since does not pass for altered"):
        with altering(first):
            wait("n3 copies the rows", lambda: copies_rows(third))
            third.kill()
        began = next(third.folder.glob("data/hauberk/#sql-*.frm")).stat().st_mtime
        third.start("--wsrep-on=OFF")
        wait("it runs", third.status)
        third.query("ALTER TABLE hauberk.slow FORCE, ALGORITHM=COPY", timeout=120)
        third.stop()
        os.utime(third.folder / "data/hauberk/slow.frm", (began, began))  # as on the fastest machine
        third.restart()
        cluster.wait_synced(120)
        cluster.check_equal()


@fault("alter-crash-logged", "the same with a binary log: all have the same GTIDs", options="pc.durable=yes",
       config=LOGGED)
def alter_crash_logged(cluster, _):
    cut_alters(cluster)
    cluster.servers[0].query("INSERT INTO hauberk.slow VALUES (0, 0)")
    last = {one.value("SELECT @@gtid_binlog_pos", sync=True) for one in cluster.servers}
    demand(f"they are the same: {last}", len(last) == 1)


def blocks_of_page(language):
    text = (ROOT / "docs/schema-changes.md").read_text()
    return re.findall(rf"^```{language}\n(.*?)^```", text, re.MULTILINE | re.DOTALL)


@fault("schema-page", "the commands of docs/schema-changes.md work while clients write")
def schema_page(cluster, _):
    subprocess.run([ROOT / "tests/mariadb/install.sh", "percona-toolkit"], check=True)
    first, second, _ = cluster.servers
    first.query("CREATE DATABASE shop")
    first.query("CREATE TABLE shop.orders (id INT PRIMARY KEY, customer INT, state CHAR(10) DEFAULT 'old')")
    first.query("INSERT INTO shop.orders (id, customer) SELECT seq, seq % 100 FROM shop.seq_1_to_50000")
    with load(cluster, second) as rows:
        for block in blocks_of_page("sql"):
            with step(block.splitlines()[0]), first.connect(database="shop", timeout=120) as client:
                for statement in block.split(";\n")[:-1]:
                    client.query(statement)
        with step("a change that cannot be instant is refused, and removes nobody"):
            try:
                first.query(f"ALTER TABLE {TABLE} ADD INDEX (number), ALGORITHM=INSTANT")
                demand("it is refused", False)
            except SqlError as refusal:
                demand(f"with the page's error, not {refusal}", refusal.code in (1845, 1846))
        command, = blocks_of_page("sh")
        with step(command.split()[1]) as now:
            began = time.monotonic()
            at_first = f"{command.removeprefix('sudo ').rstrip()},u=root,S={first.folder}/sock,F=/dev/null"
            done = subprocess.run(at_first, shell=True, capture_output=True, text=True)
            demand(f"it works:\n{done.stdout}{done.stderr}", done.returncode == 0)
            now.note(f"no commits for {1000 * rows.gap(began)[0]:.0f} ms")
        demand("all have the changes", all(one.query(
            "SELECT COUNT(*), MAX(note) FROM shop.orders FORCE INDEX (by_customer) WHERE state = 'archived'",
            sync=True)[0][0] == "50000" for one in cluster.servers))
