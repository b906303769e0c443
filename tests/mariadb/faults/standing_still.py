# Servers that apply nothing for long, for a backup or a copy: they stay members, and their states are true.
import pathlib
import re

from faults import fault
from faults.copying import fill
from steps import demand, step, wait

SMALL_HISTORY = "gcache.size=8M"


def anonymous_megabytes(server):
    status = pathlib.Path(f"/proc/{server.process.pid}/status").read_text()
    return int(re.findall(r"RssAnon:\s*(\d+)", status)[0]) // 1024


def back_up_while_others_write(cluster, server, megabytes):
    first = cluster.servers[0]
    copies, process = cluster.full_copies(), server.process.pid
    with server.connect(timeout=300) as client:
        client.query("SET GLOBAL wsrep_desync=ON")
        client.query("FLUSH TABLES WITH READ LOCK")
        with step(f"{megabytes} MB are written while {server.name} is locked") as now:
            before = anonymous_megabytes(server)
            fill(first, megabytes)
            status, grown = server.status(), anonymous_megabytes(server) - before
            now.note(f"{int(status['hauberk_spool_bytes']) >> 20} MiB on disk, {grown} MiB more in memory")
            demand("it has grown by less than 64 MiB", grown < 64)
            demand("it is desynced", status["local_state_comment"] == "Donor/Desynced")
            demand("it counts what waits", int(status["local_recv_queue"]) >= megabytes - 1)
            demand("it has kept its vote", int(first.status()["cluster_weight"]) == len(cluster.running()))
        client.query("UNLOCK TABLES")
        client.query("SET GLOBAL wsrep_desync=OFF")
    with step("it catches up in the same process, and gives the space back"):
        cluster.wait_synced(300)
        cluster.check_equal()
        demand("without a restart", server.process.pid == process)
        demand("without a copy", cluster.full_copies() == copies)
        wait("the spool is empty", lambda: server.status()["hauberk_spool_bytes"] == "0")
        shifts = re.findall(r"Shifting \S+ -> (\S+)", server.log())[-3:]
        demand(f"its log has its states: {shifts}", shifts == ["DONOR/DESYNCED", "JOINED", "SYNCED"])


@fault("long-backup", "a server is desynced and locked while 200 MB (--megabytes) are written, with a third"
       " server and without: nobody waits, its memory stays bounded, and it catches up",
       options="gcache.size=128M")
def long_backup(cluster, given):
    _, second, third = cluster.servers
    back_up_while_others_write(cluster, third, given.megabytes or 200)
    third.stop()
    back_up_while_others_write(cluster, second, given.megabytes or 200)


@fault("long-copy", "several times gcache.size are written while a joiner unpacks its copy: it needs no"
       " second one", method="mariabackup", options=SMALL_HISTORY)
def long_copy(cluster, given):
    first, second, third = cluster.servers
    third.stop()
    third.wipe()
    slow = third.folder / "slow"  # the first of its two runs is for the position alone
    slow.write_text(f"#!/bin/sh\ncat\ncd {third.folder}\n[ -e first ] || exec touch first\ntouch unpacking\n"
                    "until [ -e written ]; do sleep 0.2; done\n")
    slow.chmod(0o755)
    third.config = f"[sst]\ndecompressor={slow}\n[mariadbd]"
    copies = cluster.full_copies()
    with step("much is written during the copy"):
        third.start()
        wait("the copy has arrived", (third.folder / "unpacking").exists, 120)
        fill(first, given.megabytes or 40)
        (third.folder / "written").touch()
    with step("n3 joins with that copy, and its donor gives the space back"):
        cluster.wait_synced(120)
        cluster.check_equal()
        demand("it was one copy", cluster.full_copies() == copies + 1)
        wait("the spools are empty",
             lambda: all(one.status()["hauberk_spool_bytes"] == "0" for one in (first, second)))


def missing_at_first_synced(server, updates):
    """How many of the updates it lacks when it first says Synced, and the states before."""
    states = []

    def is_synced():
        if server.is_synced():
            return True
        states.append(server.status().get("local_state_comment"))
        return False
    wait(f"{server.name} is synced", is_synced, 120, 0.01)
    return updates - int(server.value("SELECT n FROM hauberk.counter")), set(states)


@fault("true-states", "a slow server is Joined, and Synced only when it has nearly caught up: after a"
       " backup, a restart and a partition. wsrep_notify_cmd gets neither nameless members nor old views",
       config="slave_run_triggers_for_rbr=ENFORCE")
def true_states(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.counter (id INT PRIMARY KEY, n INT)")
    first.query("INSERT INTO hauberk.counter VALUES (1, 0)")
    first.query("CREATE TRIGGER hauberk.slow BEFORE UPDATE ON hauberk.counter FOR EACH ROW"
                " SET @x = IF(@@wsrep_node_name = 'n3', SLEEP(0.02), 0)")
    cluster.check_equal()
    notes, script = third.folder / "notes", third.folder / "notify"
    script.write_text(f'#!/bin/sh\necho "$*" >>{notes}\n')
    script.chmod(0o755)
    third.config = f"wsrep_notify_cmd={script}"

    def update():
        with first.connect() as client:
            for _ in range(200):
                client.query("UPDATE hauberk.counter SET n = n + 1")

    def expect_true_states(now):
        missing, states = missing_at_first_synced(third, int(first.value("SELECT n FROM hauberk.counter")))
        now.note(f"it lacked {missing}")
        demand("it has nearly caught up", missing <= 20)
        demand(f"it was Joined before: {states}", "Joined" in states)

    with step("after a backup") as now, third.connect() as client:
        client.query("FLUSH TABLES WITH READ LOCK")
        update()
        wait("it counts what waits", lambda: int(third.status()["local_recv_queue"]) >= 200)
        client.query("UNLOCK TABLES")
        expect_true_states(now)
    with step("after a restart, in which it has missed views") as now:
        third.stop()
        second.stop()
        second.start()
        cluster.wait_synced()
        update()
        third.start()
        wait("n3 answers", lambda: third.status().get("local_state_comment"), 120)
        expect_true_states(now)
    with step("after a partition") as now:
        third.query("SET GLOBAL wsrep_provider_options='gmcast.isolate=1'")
        wait("n3 is not primary", lambda: third.status()["cluster_status"] != "Primary")
        update()
        third.query("SET GLOBAL wsrep_provider_options='gmcast.isolate=0'")
        expect_true_states(now)
    with step("the notifications are of views that n3 is in, and name each member") as now:
        wait("the last one has all three", lambda: notes.read_text().splitlines()[-1].count("/n") == 3)
        lines = notes.read_text().splitlines()
        now.note(f"{len(lines)} of them")
        for line in lines:
            members = line.partition("--members ")[2].split(",")
            demand(f"all have names: {line}", all(one.split("/")[1] for one in members))
            demand(f"n3 is among them: {line}", "--index -1" not in line)
