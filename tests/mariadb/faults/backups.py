# The usual ways to make a backup of a server, and to use one.
import pathlib
import subprocess
import time

from chaos.disk import HISTORY
from chaos.system import call
from faults import bound, fault
from faults.alters import ROOT
from faults.ddl_ends import run
from job import inserts
from server import ACCOUNT
from steps import demand, step
from tools import run_tool

DUMPS = ("hauberk", "--all-databases", "--master-data hauberk", "--single-transaction --master-data hauberk",
         "--single-transaction --flush-logs --master-data hauberk")


def commands_at(server):
    login = ["--user=root", f"--socket={server.folder}/sock"]
    for words in DUMPS:
        yield f"mariadb-dump {words}", ["mariadb-dump", "--no-defaults", *login, *words.split()]
    if "VERSION_CODENAME=trixie" in pathlib.Path("/etc/os-release").read_text():
        print("left out: mydumper, which Debian 13 does not have")
        return
    subprocess.run([ROOT / "tests/mariadb/install.sh", "mydumper"], check=True)
    yield "mydumper", ["mydumper", *login, "--database=hauberk", "--outputdir=dumped"]


@fault("dumps", "each usual dump of a server ends within 15 s while others write; a backup's lock there holds"
       " up no schema change; RSU works server by server", options="pc.durable=yes",
       config="log_bin=binlog\nlog_slave_updates=ON")
def dumps(cluster, _):
    first, _, third = cluster.servers
    for number in range(20):
        run(first, f"CREATE TABLE t{number} (PRIMARY KEY (seq)) SELECT seq FROM seq_1_to_2000")
    with inserts(first) as rows:
        for name, command in commands_at(third):
            with step(name) as now:
                rows.wait_more(10)
                began = time.monotonic()
                run_tool(third, *command)
                bound(time.monotonic() - began, 15, name, now)
                cluster.wait_synced()
        for number, lock in enumerate((["FLUSH TABLES WITH READ LOCK"],
                                       ["BACKUP STAGE START", "BACKUP STAGE BLOCK_COMMIT"])):
            with step(f"n1 changes the schema during {lock[-1]} at n3"), third.connect() as backup:
                for statement in lock:
                    backup.query(statement)
                for statement in (f"ALTER TABLE written ADD c{number} INT",
                                  f"CREATE TABLE n{number} LIKE hot", f"INSERT INTO n{number} VALUES (1, 1)"):
                    first.query(statement, database="hauberk", timeout=10)
                rows.wait_more(100)
            cluster.wait_synced()
            demand("n3 has caught up", third.query(f"SELECT id FROM hauberk.n{number}", sync=True))
        for one in reversed(cluster.servers):
            with step(f"{one.name} gets an index by RSU"):
                if one is first:
                    rows.stop()
                run(one, "SET wsrep_OSU_method=RSU", "ALTER TABLE written ADD INDEX (c0)")
                cluster.wait_synced()
    rows.check(cluster.servers)
    cluster.check_equal()


@fault("seeded", "a server is filled from a mariadb-backup of another one, made under load: it joins without"
       " a copy")
def seeded(cluster, _):
    first, second, third = cluster.servers
    target, data = cluster.folder / "backup", third.folder / "data"
    third.stop()
    third.wipe()
    copies = cluster.full_copies()
    with inserts(first) as rows:
        with step("n3 gets a backup of n2, and a grastate.dat with its position"):
            for words in (["--backup", "--galera-info", "--user=root", f"--socket={second.folder}/sock"],
                          ["--prepare"], ["--copy-back", f"--datadir={data}"]):
                rows.wait_more(10)
                run_tool(second, "mariadb-backup", "--no-defaults", f"--target-dir={target}", *words)
            history, position = next(target.glob("*_galera_info")).read_text().split()[0].split(":")
            (data / "grastate.dat").write_text(f"version: 2.1\nuuid: {history}\nseqno: {position}\n")
            if ACCOUNT:
                call("chown", "-R", f"{ACCOUNT}:", data)
        with step("it joins"):
            third.restart()
            cluster.wait_synced()
            demand("without a copy", cluster.full_copies() == copies)
    rows.check(cluster.servers)
    cluster.check_equal()


@fault("restore-beside-history", "a cluster is bootstrapped from a cold backup, beside a newer history file"
       " on another volume: all have the rows of the backup", options="pc.durable=yes")
def restore_beside_history(cluster, _):
    first, *others = cluster.servers
    data, saved, volume = (first.folder / name for name in ("data", "saved", "history"))
    with step("n1 has its history file elsewhere, and its data folder is saved"):
        first.stop()
        volume.mkdir()
        cluster.give(volume)
        (data / HISTORY).rename(volume / HISTORY)
        first.options = f"gcache.dir={volume}"
        first.restart()
        cluster.wait_synced()
        first.stop()
        call("cp", "-a", data, saved)
        first.restart()
        cluster.wait_synced()
    with step("rows are deleted by mistake, and all stop"):
        rows = first.query("SELECT * FROM hauberk.hot")
        first.query("DELETE FROM hauberk.hot")
        cluster.check_equal()
        for one in reversed(cluster.servers):
            one.stop()
    with step("n1 bootstraps from the backup, and the others join"):
        first.wipe()
        call("cp", "-a", f"{saved}/.", data)
        state = data / "grastate.dat"
        state.write_text(state.read_text().replace("safe_to_bootstrap: 0", "safe_to_bootstrap: 1"))
        first.restart("--wsrep-new-cluster")
        first.wait_synced(1)
        for one in others:
            one.restart()
        cluster.wait_synced(120)
        for one in cluster.servers:
            demand(f"{one.name} has the rows", one.query("SELECT * FROM hauberk.hot", sync=True) == rows)
