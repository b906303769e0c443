# Which server gives a copy, and the methods beside rsync and mariabackup.
import contextlib
import os
import pathlib
import shutil
import signal

from faults import fault, load
from faults.copying import fill, overwrite_history
from faults.fragments import Transaction, make_table
from steps import demand, step, wait

# rsync under another name, which fails at a donor that has a file `fails`.
FLAKY = """case "$*" in *"--role donor"*) [ ! -e ../fails ] || exit 5;; esac
exec wsrep_sst_rsync "$@"
"""
# The joiner restores a backup. Its address is no host and port, and the donor sends nothing.
RESTORE = """while [ $# -gt 0 ]; do
  case $1 in --role) role=$2;; --address) address=$2;; --gtid) gtid=$2;; esac; shift
done
if [ "$role" = donor ]; then echo "$gtid" >"$address"; echo "done $gtid"; exit; fi
echo "ready $(dirname "$PWD")/signal"
until [ -s ../signal ]; do sleep 0.1; done
cp -a ../backup/. . && cat ../position
"""


def add_method(cluster, name, script):
    """For the servers that start from now on. Scripts run in the data folder."""
    folder = cluster.folder / "methods"
    folder.mkdir(exist_ok=True)
    (folder / f"wsrep_sst_{name}").write_text("#!/bin/sh\n" + script)
    (folder / f"wsrep_sst_{name}").chmod(0o755)
    cluster.environment["PATH"] += f":{folder}"
    for one in cluster.servers[:2]:
        one.stop()
        one.restart()
        cluster.wait_synced()


def copies_by(server): return server.log().count("a copy of the state at position")


@fault("failing-donor", "one donor's script, a custom one, fails every time: the joiner's next start gets"
       " the copy from another server")
def failing_donor(cluster, _):
    first, second, third = cluster.servers
    add_method(cluster, "flaky", FLAKY)
    (first.folder / "fails").touch()
    third.stop()
    before = copies_by(first), copies_by(second)
    third.config = "wsrep_sst_method=flaky\nwsrep_sst_donor=n1,"
    with step("the copy from n1 fails, and n3 ends so that it is started again"):
        third.wipe()
        third.start()
        third.wait_end()
        demand(f"by a signal, not with {third.process.returncode}",
               third.process.returncode == -signal.SIGABRT)
    for attempt in ("at its next start", "after it was wiped again"):
        with step(f"n3 joins {attempt}"):
            wait("n3's old script has ended", lambda: not (third.folder / "data/rsync_sst.pid").exists())
            if third.runs():
                third.stop()
            third.wipe()
            third.start()
            cluster.wait_synced()
    demand("n1 has tried once, and n2 gave two copies",
           (copies_by(first), copies_by(second)) == (before[0] + 1, before[1] + 2))
    cluster.check_equal()


@fault("table-elsewhere", "rsync does not copy a table with a DATA DIRECTORY: no joiner serves without it")
def table_elsewhere(cluster, _):
    first, second, third = cluster.servers
    third.stop()
    # The servers share a machine, so the table itself cannot be there.
    links = [one.folder / "data/hauberk/elsewhere.isl" for one in cluster.servers]
    for link in links[:2]:
        link.write_text("/nowhere/hauberk/elsewhere.ibd")
    refusal = "rsync does not copy a table with a DATA DIRECTORY"
    third.config = "wsrep_sst_method=rsync"
    third.wipe()
    before = copies_by(first) + copies_by(second)
    for attempt in ("after its copy", "at its next start, without another copy"):
        with step(f"n3 ends {attempt}"):
            said = third.log().count(refusal)
            third.start()
            third.wait_end()
            demand("it says why", third.log().count(refusal) > said)
            demand("it was given one copy", copies_by(first) + copies_by(second) == before + 1)
    with step("it joins once the table is gone"):
        for link in links:
            link.unlink()
        third.start()
        cluster.wait_synced()


@fault("named-donor", "wsrep_sst_donor names only a server that is down: the joiner says so, and waits for"
       " that server")
def named_donor(cluster, _):
    first, second, third = cluster.servers
    for one in (third, second):
        one.stop()
    before = copies_by(first)
    with step("n3 says what it waits for"):
        third.wipe()
        third.config = "wsrep_sst_donor=n2"
        third.start()
        wait("its log names the setting",
             lambda: "wsrep_sst_donor=n2 allows no other donor" in third.log(), 30)
    with step("n2 is back, and gives the copy"):
        second.restart()
        cluster.wait_synced()
        demand("n1 gave none", copies_by(first) == before)


@fault("restoring-script", "a custom script with an address of its own restores an older backup: the server"
       " gets the rest from the history")
def restoring_script(cluster, _):
    first, _, third = cluster.servers
    add_method(cluster, "restore", RESTORE)
    with step("n3's folder becomes the backup"):
        third.stop()
        (third.folder / "position").write_text(third.recover() + "\n")
        for one in ("grastate.dat", "*hauberk.*"):
            for path in (third.folder / "data").glob(one):
                path.unlink()
        shutil.move(third.folder / "data", third.folder / "backup")
        (third.folder / "data").mkdir()
        cluster.give(third.folder / "data")
    with load(cluster, first), step("n3 joins with it"):
        third.config = "wsrep_sst_method=restore"
        third.start()
        cluster.wait_synced()
        demand("it says that the copy is not relayed",
               "this provider does not encrypt the copy" in third.log())


@fault("skipped-copy", "wsrep_sst_method=skip: a server joins from the history; one that needs a copy is"
       " refused, and keeps its data",
       options="gcache.size=1M")
def skipped_copy(cluster, _):
    first, _, third = cluster.servers
    third.config = "wsrep_sst_method=skip"
    with step("n3 misses a little, and joins"):
        third.stop()
        first.query("INSERT INTO hauberk.written VALUES (0, 0)")
        third.restart()
        cluster.wait_synced()
        cluster.check_equal()
    with step("n3 misses more than the history, and ends with a reason"):
        third.stop()
        overwrite_history(cluster.servers[:2], 12)
        saved = third.saved_state()
        third.restart()
        third.wait_end()
        demand(f"with an error code, not {third.process.returncode}", third.process.returncode == 1)
        demand("its log says why",
               "With wsrep_sst_method=skip it would become Synced with other data" in third.log())
        demand(f"grastate.dat is as before: {third.saved_state()}", third.saved_state() == saved)


@fault("late-start", "with wsrep_sst_method=mysqldump or skip a server loads the provider late in its start,"
       " and no start hangs")
def late_start(cluster, given):
    first = cluster.servers[0]
    for one in reversed(cluster.servers):
        one.stop()
    cores = os.sched_getaffinity(0)
    os.sched_setaffinity(0, {min(cores)})  # on one core the server's threads overtake each other more often
    try:
        for method in ("mysqldump", "skip"):
            first.config = f"wsrep_sst_method={method}"
            with step(f"n1 starts again and again with {method}"):
                for _ in range(given.count or 10):
                    first.start("--wsrep-new-cluster")
                    first.wait_synced(1)
                    first.stop()
    finally:
        os.sched_setaffinity(0, cores)


@fault("dump", "wsrep_sst_method=mysqldump, from a donor whose clients write: a new server joins, and again"
       " in the same process after it has fallen behind the history", options="gcache.size=4M")
def dump(cluster, _):
    first, _, third = cluster.servers
    make_table(first)
    third.stop()
    third.wipe()
    cluster.install(third)
    third.config = ("wsrep_sst_method=mysqldump\nwsrep_sst_donor=n1\n"
                    f"wsrep_sst_receive_address=127.0.0.1:{third.ports.client}")
    before = copies_by(first)
    with load(cluster, first), step("n3 joins by a dump"):
        third.start()
        cluster.wait_synced()
    process, ended = third.process, Transaction(first)
    ended.add()
    third.query("SELECT 1", sync=True)
    with step("n3 stands still with fragments of a transaction, and misses more than the history"):
        third.freeze()
        first.wait_synced(2)
        ended.commit()
        overwrite_history(cluster.servers[:2], 48)  # a durable group keeps 32 MiB for its index
        goes_on = Transaction(first)
        goes_on.add()
    with load(cluster, first), step("n3 takes a dump while it runs, with fragments of another transaction"):
        third.thaw()
        cluster.wait_synced(120)
        goes_on.add()
        goes_on.commit()
    demand("it is the same process, after two dumps",
           third.process is process and copies_by(first) == before + 2)
    demand("the donor's script has ended well each time", "State transfer to n3 failed" not in first.log())
    with step("n3 comes back from a crash without a copy"):
        third.kill()
        third.restart()
        cluster.wait_synced()
        demand("no further dump", copies_by(first) == before + 2)
        cluster.check_equal()


def crash(cluster, server):
    """The server and its scripts, as with their machine."""
    pids = []
    for pid in cluster.own_processes():
        with contextlib.suppress(OSError):
            if pathlib.Path(f"/proc/{pid}/cwd").resolve().is_relative_to(server.folder):
                pids.append(pid)
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    server.wait_end()


def half_copied(cluster, method, moments):
    """`moments`: for each name, whether the copy has come so far, by the data folder and the log."""
    first, _, third = cluster.servers
    fill(first, 30)
    third.config = f"wsrep_sst_method={method}"
    for moment, has_come in moments.items():
        with step(f"n3 crashes {moment}, and is started as by systemd") as now:
            third.stop()
            data, known = third.folder / "data", len(third.log())
            (data / "grastate.dat").unlink()
            (data / "hauberk/ballast.ibd").unlink()
            third.start()
            wait(f"the copy is there: {moment}", lambda: has_come(data, third.log()[known:]), 120, 0.005)
            crash(cluster, third)
            now.note(third.restart())
            cluster.wait_synced(180)
            cluster.check_equal()


@fault("stopped-donor", "a donor is stopped while rsync copies it: it ends, and comes back without a copy",
       options="pc.durable=yes")
def stopped_donor(cluster, _):
    first, second, third = cluster.servers
    fill(first, 30)
    with load(cluster, first):
        with step("n2 ends, although it has paused for n3"):
            third.stop()
            third.wipe()
            third.config = "wsrep_sst_donor=n2,"
            known = len(second.log())
            third.start()
            wait("n2 has paused", lambda: "Tables flushed" in second.log()[known:], 60, 0.005)
            second.stop(30)
            demand("the copy was not complete", "SST sending failed" in second.log()[known:])
        with step("both come back"):
            copies = copies_by(first)
            second.restart()
            second.wait_synced()
            demand("n2 needs no copy", copies_by(first) == copies)
            crash(cluster, third)
            third.wipe()
            third.start()


@fault("killed-donor", "a donor is killed while its rsync script waits for it: that script does not hold up"
       " its next SST")
def killed_donor(cluster, _):
    _, second, third = cluster.servers
    third.stop()
    third.wipe()
    third.config = "wsrep_sst_donor=n2"
    with step("n2 is killed before it has flushed its tables"), second.connect() as client:
        client.query("LOCK TABLES hauberk.hot WRITE")
        known = len(second.log())
        third.start()
        wait("its script waits", lambda: "Flushing tables for SST" in second.log()[known:])
        second.kill()
        crash(cluster, third)
    with step("it gives the next copy"):
        second.restart()
        second.wait_synced()
        third.wipe()
        third.start()
        cluster.wait_synced()
        cluster.check_equal()


@fault("half-rsync", "a joiner's machine crashes in the middle of a copy by rsync: it comes back by itself")
def half_rsync(cluster, _):
    half_copied(cluster, "rsync", {
        "while a table comes": lambda data, _: (data / "hauberk/ballast.ibd").exists()})


@fault("half-backup", "the same with mariabackup, in each of its phases")
def half_backup(cluster, _):
    half_copied(cluster, "mariabackup", {
        "while a table comes": lambda data, _: (data / ".sst/hauberk/ballast.ibd").exists(),
        "while the copy is prepared": lambda _, log: "Preparing the backup" in log,
        "while the files are moved": lambda data, log: ("Moving the backup" in log
                                                        and (data / "ibdata1").exists())})
