# What a durable cluster does with commits that it has to go on without.
import json
import re
import shutil
import subprocess

import record
from faults import fault
from steps import demand, step, wait


def position_of(cluster, server, *more):
    said = subprocess.run(
        [cluster.tool, "position", "--json", "--config",
         server.folder / "my.cnf", *more], stdout=subprocess.PIPE, check=True).stdout
    found = json.loads(said)
    return found["era"], found["position"]


def shown(cluster, path):
    log = subprocess.run([cluster.tool, "log", path, "--binlog"],
                         stdout=subprocess.PIPE, check=True).stdout
    return subprocess.run(["mariadb-binlog", "--no-defaults", "--verbose", "-"],
                          input=log, stdout=subprocess.PIPE,
                          check=True).stdout.decode(errors="replace")


@fault("lost-file", "what force leaves out is saved, and outlives the SST",
       options="pc.durable=yes;gcache.dir=./", method="mariabackup")
def lost_file(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.late (a VARCHAR(20) PRIMARY KEY)")
    third.query("DO 0", sync=True)
    with step("n3 misses some commits, and then all are killed"):
        third.kill()
        first.query("INSERT INTO hauberk.late VALUES ('only here')")
        first.query("ALTER TABLE hauberk.late ADD b INT")
        first.query("INSERT INTO hauberk.late VALUES ('and here', 7)")
        first.kill()
        second.kill()
        demand("the tool shows that n3 has less",
               position_of(cluster, third) < position_of(cluster, first))
    with step("n3 is forced all the same"):
        state = third.folder / "data/grastate.dat"
        state.write_text(state.read_text().replace("strap: 0", "strap: 1"))
        third.restart("--wsrep-new-cluster")
        third.wait_synced(1)
        first.restart()
        cluster.wait_synced(120)
    with step("n1 names a file that mariadb-binlog shows"):
        named = re.compile(r"\[ERROR\].* saved in (\S+)")
        wait("it says so", lambda: named.search(first.log()))
        text = shown(cluster, named.search(first.log())[1])
        for part in ("@1='only here'", "ADD b INT", "@1='and here'", "@2=7"):
            demand(f"it has {part}:\n{text}", part in text)
    with step("and still has it after another copy"):
        first.stop()
        (first.folder / "data/grastate.dat").unlink()
        first.start()
        cluster.wait_synced(120)
        demand("it is the same",
               shown(cluster, named.search(first.log())[1]) == text)


@fault("late-after-restore", "a server with only views beyond a restore joins also after a restart of all",
       options="pc.durable=yes")
def late_after_restore(cluster, given):
    first, second, third = cluster.servers
    with step("all stop, and n1 begins as from a backup"):
        for one in (third, second, first):
            one.stop()
        first.options = "pc.restored=yes"
        first.restart("--wsrep-new-cluster")
        first.wait_synced(1)
        first.query("CREATE TABLE hauberk.late (a INT PRIMARY KEY)")
    with step("n1 crashes, and goes on by itself"):
        first.kill()
        first.options = ""
        first.restart()
        first.wait_synced(1)
    with step("n2 joins without pc.accept_history"):
        second.restart()
        second.wait_synced(2, 120)
        cluster.check_equal()


@fault("failed-restore", "a restore whose first start fails is not forgotten, and can be repeated",
       options="pc.durable=yes")
def failed_restore(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.late (a INT PRIMARY KEY)")
    with step("n1 has a row of its own, and its restore ends for a typo"), first.connect() as client:
        client.query("SET SESSION wsrep_on=OFF")
        client.query("INSERT INTO hauberk.late VALUES (7)")
        for one in (third, second, first):
            one.stop()
        first.options = "pc.restored=yes"
        first.restart("--wsrep-new-cluster", "--no-such-option")
        wait("it ends", lambda: not first.runs())
        demand("it had begun", "by force" in first.log())
    with step("an ordinary start is refused"):
        first.options = ""
        first.restart()
        wait("it ends", lambda: not first.runs())
        demand("it says what to do", "repeat that bootstrap" in first.log())
        said = subprocess.check_output([cluster.tool, "position", "--config", first.folder / "my.cnf",
                                        "--recovered", first.recover()], text=True)
        demand(f"the tool names it: {said}", "a restore has begun" in said)
        newer_tables = first.recover().partition(":")[0] + ":999"
        said = subprocess.check_output([cluster.tool, "position", "--config", first.folder / "my.cnf",
                                        "--recovered", newer_tables], text=True)
        demand(f"and tables that were put back: {said}", "era 0 and position 999" in said)
    with step("the bootstrap is repeated, and all get that row"):
        first.options = "pc.restored=yes"
        first.restart("--wsrep-new-cluster")
        first.wait_synced(1)
        second.restart()
        second.wait_synced(2, 120)
        demand("n2 has it", int(second.value("SELECT SUM(a) FROM hauberk.late")) == 7)
    with step("from then on n1 starts as usual"):
        first.stop()
        first.options = ""
        first.restart()
        first.wait_synced(2)


@fault("stopped-without-file", "forced without grastate.dat after a regular stop: it applies DDL, too",
       options="pc.durable=yes")
def stopped_without_file(cluster, given):
    first, second, third = cluster.servers
    with step("n1 is stopped, and gets the history file of n2, which has gone on"):
        first.stop()
        second.query("CREATE TABLE hauberk.late (a INT PRIMARY KEY)")
        second.query("INSERT INTO hauberk.late VALUES (7)")
        last = int(second.status()["last_committed"])
        second.wait_on_file(last)
        second.kill()
        third.kill()
        (second.folder / "data/hauberk.galera.cache").replace(first.folder / "data/hauberk.galera.cache")
        (first.folder / "data/grastate.dat").unlink()
    with step("the tool counts all of that file, and the server applies it"):
        _, position = position_of(cluster, first, "--recovered", first.recover())
        demand(f"{position} reaches {last}", position >= last)
        first.restart("--wsrep-new-cluster")
        first.wait_synced(1)
        demand("it has the row", int(first.value("SELECT SUM(a) FROM hauberk.late")) == 7)


@fault("older-tables", "older tables beside newer files: the tool counts what a force would reach")
def older_tables(cluster, given):
    first, second, third = cluster.servers
    data, backup = first.folder / "data", first.folder / "backup"
    with step("n1 is backed up, and the cluster begins again, runs DDL and stops"):
        for one in (third, second, first):
            one.stop()
        subprocess.run(["cp", "-a", data, backup], check=True)
        first.restart("--wsrep-new-cluster")
        first.wait_synced(1)
        second.restart()
        second.wait_synced(2)
        first.query("CREATE TABLE hauberk.late (a INT PRIMARY KEY)")
        first.query("INSERT INTO hauberk.late VALUES (1)")
        second.query("DO 0", sync=True)
        second.stop()
        first.stop()
    with step("n1 gets its older tables, and keeps the provider's files"):
        for one in (*data.glob("hauberk.*"), data / "grastate.dat"):
            one.replace(backup / one.name)
        shutil.rmtree(data)
        backup.rename(data)
    older, newer = (position_of(cluster, one, "--recovered", one.recover()) for one in (first, second))
    demand(f"n2 is the one to force: {newer}, and n1 has {older}", newer > older)


@fault("stopped-file-after-crash", "an older grastate.dat does not make the recovery skip the binary log",
       options="pc.durable=no", config="log_bin\nlog_slave_updates=1\ninnodb_flush_log_at_trx_commit=1")
def stopped_file_after_crash(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.late (a INT PRIMARY KEY)")
    first.stop()
    second.stop()
    with step("the last server is killed just after a commit"), third.connect() as client:
        for row in range(20):
            client.query(f"INSERT INTO hauberk.late VALUES ({row})")
        third.kill()
    with step("it gets the grastate.dat of n1, loses its history file, and all start"):
        (third.folder / "data/grastate.dat").write_text((first.folder / "data/grastate.dat").read_text())
        (third.folder / "data/hauberk.galera.cache").unlink()
        for one in cluster.servers:
            one.start()
        cluster.wait_synced(120)
    demand("no commit is lost", first.value("SELECT COUNT(*) FROM hauberk.late") == "20")


@fault("managed-bootstrap", "a cluster manager bootstraps at a server that lacks commits: the others"
       " keep them", options="pc.durable=yes")
def managed_bootstrap(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.late (a VARCHAR(20) PRIMARY KEY)")
    third.query("DO 0", sync=True)
    with step("n3 misses a commit, and then all are killed"):
        third.kill()
        first.query("INSERT INTO hauberk.late VALUES ('acknowledged')")
        first.kill()
        second.kill()
    with step("n3 is started as by Pacemaker's agent"):
        state = third.folder / "data/grastate.dat"
        state.write_text(state.read_text().replace("strap: 0", "strap: 1"))
        third.restart("--wsrep-cluster-address=gcomm://")
        third.wait_synced(1)
    with step("n1 refuses to join it"):
        first.restart()
        first.wait_end()
        demand("it says how to give its data up", re.search(r"\[ERROR\].*pc.accept_history=", first.log()))
    with step("without n3 the others go on, and have the commit"):
        third.stop()
        first.restart()
        second.restart()
        cluster.wait_synced()
        demand("it is there", first.value("SELECT a FROM hauberk.late", sync=True) == "acknowledged")


@fault("left-out", "forced without its record: it applies its file up to DDL, and saves the rest",
       options="pc.durable=yes")
def left_out(cluster, given):
    first, second, _ = cluster.servers
    first.query("CREATE TABLE hauberk.late (a VARCHAR(20) PRIMARY KEY)")
    with step("the tables of n1 lag behind DDL, and all are killed"), first.connect() as backup:
        backup.query("FLUSH TABLES WITH READ LOCK")
        second.query("INSERT INTO hauberk.late VALUES ('before')", sync=True)
        before = int(second.status()["last_committed"])
        second.query("ALTER TABLE hauberk.late ADD b INT")
        second.query("INSERT INTO hauberk.late VALUES ('behind', 7)")
        last = int(second.status()["last_committed"])
        first.wait_on_file(last)
        for one in cluster.servers:
            one.freeze()
        for one in cluster.servers:
            one.kill()
    with step("the tool counts all of its file by its record, and else only up to the DDL"):
        (first.folder / "data/grastate.dat").unlink()
        demand("all counts", position_of(cluster, first, "--recovered", first.recover())[1] >= last)
        (first.folder / "data" / record.NAME).unlink()
        _, position = position_of(cluster, first, "--recovered", first.recover())
        demand(f"{position} is not {before}", before <= position < last - 1)
    with step("a bootstrap alone gives up nothing"):
        first.restart("--wsrep-new-cluster")
        wait("it says so", lambda: "its bootstrap must not give them up" in first.log(), 60)
        first.stop()
    with step("n1 is forced all the same"):
        state = first.folder / "data/grastate.dat"
        left = state.read_text() if state.exists() else "safe_to_bootstrap: 0\n"
        state.write_text(left.replace("strap: 0", "strap: 1"))
        cluster.give(state)
        first.restart("--wsrep-new-cluster")
        first.wait_synced(1)
        demand("it has what came before", first.value("SELECT GROUP_CONCAT(a) FROM hauberk.late") == "before")
        named = re.compile(r"\[ERROR\].* saved in (\S+)")
        wait("it names a file", lambda: named.search(first.log()))
        text = shown(cluster, named.search(first.log())[1])
        demand(f"that has the rest:\n{text}", "ADD b INT" in text and "@1='behind'" in text)
    with step("n2 gets that history, and is stopped before its SST: the tool does not count its file"):
        first.query("INSERT INTO hauberk.late VALUES ('forced')")
        forced = int(first.status()["last_committed"])
        second.config = "wsrep_sst_donor=nobody"
        second.restart()
        wait("it needs one", lambda: "this server takes a copy of the state" in second.log())
        wait("it saves what was left out, too", lambda: named.search(second.log()))
        text = shown(cluster, named.search(second.log())[1])
        demand("that has its row, and no later one", "'behind'" in text and "'forced'" not in text)
        second.kill()
        era, position = position_of(cluster, second, "--recovered", second.recover())
        # It may have left before its file got the skip.
        is_before_skip = position < forced - 1
        demand(f"era {era} and position {position} end with its tables, or before the skip",
               position <= last if era == 0 else is_before_skip)
