# Where a server's data are has to be known after each stop and crash, also in folders of an older provider.
import os
import re
import shutil
import signal
import subprocess
import threading
import time

import hot_rows
import record
import writer
from client import Lost, SqlError
from faults import fault, load
from server import ACCOUNT
from steps import demand, step, wait


def count(server, table="hauberk.plain"):
    return int(server.value(f"SELECT COUNT(*) FROM {table}", sync=True))


@fault(
    "position-file",
    (
        "grastate.dat cannot be written: the server does not start, and names it; with an old one nothing is"
        " applied twice"
    ),
)
def position_file(cluster, given):
    first, _, third = cluster.servers
    first.query("CREATE TABLE hauberk.plain (v INT)")
    path = third.folder / "data/grastate.dat"
    third.stop()
    stale = path.read_text()
    copies = cluster.full_copies()
    with step("n3 refuses to start"):
        path.chmod(0o444)
        third.restart()
        third.wait_end()
        demand("an error names the file", f"{path} cannot be written" in third.log().replace("//", "/"))
    with step("n3 gets five rows, stops, and has the old file again"):
        path.chmod(0o660)
        third.restart()
        cluster.wait_synced()
        for value in range(5):
            first.query(f"INSERT INTO hauberk.plain VALUES ({value})")
        demand("they are there", count(third) == 5)
        third.stop()
        path.write_text(stale)
    with step("it goes on from its tables"):
        third.restart()
        cluster.wait_synced()
        demand("its record spares it a copy", cluster.full_copies() == copies)
        cluster.check_equal()
    with step("also if its unit runs no --wsrep-recover"):
        third.stop()
        path.write_text(stale)
        third.start()
        cluster.wait_synced()
        demand("nothing is there twice", count(third) == 5)
    with step("also if a position from an earlier crash is left in its options"):
        third.kill()
        left_over = f"--wsrep_start_position={third.recover()}"
        third.start(left_over)
        cluster.wait_synced()
        first.query("CREATE TABLE hauberk.later (v INT)")
        first.query("INSERT INTO hauberk.later VALUES (1)")
        cluster.check_equal()
        third.query("FLUSH LOCAL ENGINE LOGS")
        third.kill()
        third.start(left_over)
        cluster.wait_synced()
        cluster.check_equal()
        demand("a warning names the option", "wsrep_start_position is not the position" in third.log())
    with step("with the old record, too, it is unverified"):
        third.stop()
        older = (path.parent / record.NAME).read_bytes()
        third.start()
        cluster.wait_synced()
        third.stop()
        (path.parent / record.NAME).write_bytes(older)
        third.start()
        cluster.wait_synced(120)
        demand("it says why", "is not that of this server's last run" in third.log())
        demand("it has taken a copy", cluster.full_copies() == copies + 1)
    with step("with other tables, which have no position, it takes a copy"):
        third.stop()
        copies = cluster.full_copies()
        data = third.folder / "data"
        for file in (data / "ibdata1", data / "ib_logfile0", *data.glob("undo*")):
            file.unlink()
        third.start()
        cluster.wait_synced(120)
        demand("it has the rows", count(third) == 5 and cluster.full_copies() == copies + 1)


@fault("own-consent", "the last server's own safe_to_bootstrap: 1 does not choose older tables")
def own_consent(cluster, _):
    first, _, third = cluster.servers
    data, older = third.folder / "data", third.folder / "older"
    first.query("CREATE TABLE hauberk.plain (v INT)")
    count(third)
    third.stop()
    subprocess.run(["cp", "-a", data, older], check=True)
    third.start()
    cluster.wait_synced()
    third.query("INSERT INTO hauberk.plain VALUES (1)")
    for one in cluster.servers:
        one.stop()
    consent = (data / "grastate.dat").read_text()
    for has_record in (True, False):
        with step(f"n3 gets an older folder {'with' if has_record else 'without'} its record"):
            shutil.rmtree(data)
            subprocess.run(["cp", "-a", older, data], check=True)
            (data / "grastate.dat").write_text(consent)
            for path in [] if has_record else data.glob("hauberk.*"):
                path.unlink()
            for _ in range(2):
                known = len(third.log())
                third.start("--wsrep-new-cluster")
                third.wait_end()
                demand("it refuses", "the bootstrap is refused" in third.log()[known:])
    with step("the operator's own 1 counts"):
        path = data / "grastate.dat"
        path.write_text(path.read_text().replace("safe_to_bootstrap: 0", "safe_to_bootstrap: 1"))
        third.start("--wsrep-new-cluster")
        third.wait_synced(1)
        cluster.servers[0].start()
        cluster.servers[1].start()
        cluster.wait_synced(120)


@fault("restore-in-wait", "older tables are restored at a server that waits for the others: it gets all rows")
def restore_in_wait(cluster, given):
    first, _, third = cluster.servers
    first.query("CREATE TABLE hauberk.plain (v INT)")
    count(third)
    third.stop()
    data, backup = third.folder / "data", third.folder / "backup"
    subprocess.run(["cp", "-a", data, backup], check=True)
    for own in [backup / "grastate.dat", *backup.glob("hauberk.*")]:
        own.unlink()
    third.start()
    cluster.wait_synced()
    first.query("INSERT INTO hauberk.plain VALUES (1)")
    with step("all are killed, and n3 waits"):
        for one in cluster.servers:
            count(one)
            one.query("FLUSH LOCAL ENGINE LOGS")
        for one in cluster.servers:
            one.freeze()
        for one in cluster.servers:
            one.kill()
        waits = third.log().count("waits ")
        third.start()
        wait("it says so", lambda: third.log().count("waits ") > waits)
    with step("it gets the older tables, and ends when the others come"):
        subprocess.run(["cp", "-a", f"{backup}/.", data], check=True)
        for one in cluster.servers[:2]:
            one.start()
        third.wait_end()
        demand("its log has the cause", "InnoDB's files have changed" in third.log())
    with step("at its next start it gets the row"):
        third.start()
        cluster.wait_synced(120)
        demand("it has it", count(third) == 1)


@fault("undo-truncation", "a server is killed after InnoDB has truncated its undo log: nothing is repeated")
def undo_truncation(cluster, given):
    first, _, third = cluster.servers
    first.query("CREATE TABLE hauberk.plain (v INT)")
    first.query("CREATE TABLE hauberk.wide (id INT PRIMARY KEY, v VARCHAR(2000))")
    first.query("INSERT INTO hauberk.wide SELECT seq, REPEAT('a', 2000) FROM hauberk.seq_1_to_7000")
    count(third)
    third.query("SET GLOBAL innodb_fast_shutdown=0")  # else it cannot make the tablespaces
    third.stop()
    for option, letter in (("ON", "b"), ("OFF", "c")):
        third.restart("--innodb-undo-tablespaces=2", f"--innodb-undo-log-truncate={option}")
        cluster.wait_synced()
        with step(f"started with {option}: a transaction fills a tablespace, and InnoDB truncates it"):
            third.query("SET GLOBAL innodb_undo_log_truncate=ON")
            truncations = third.log().count("Truncated ")
            with first.connect(database="hauberk") as client:
                client.query("BEGIN")
                client.query(f"UPDATE wide SET v = REPEAT('{letter}', 2000)")
                client.query("INSERT INTO plain VALUES (1)")
                client.query("COMMIT")
            wait("its log says so", lambda: third.log().count("Truncated ") > truncations)
        with step("n3 is killed, and its tables have the position of that transaction"):
            last = int(third.status()["last_committed"])
            third.kill()
            demand("they name it", int(third.recover().split(":")[1].split(",")[0]) >= last)
    third.restart("--innodb-undo-tablespaces=2")
    cluster.wait_synced()
    demand("each row is there once", count(third) == 2)


@fault(
    "stop-and-kill",
    (
        "with innodb_flush_log_at_trx_commit=0 a server dies the moment its grastate.dat names a position:"
        " its tables have that"
    ),
)
def stop_and_kill(cluster, given):
    first, _, third = cluster.servers
    with load(cluster, first) as rows:
        for turn in range(3):
            with step(f"n3 is killed in its stop, and starts by that file alone ({turn + 1})"):
                third.query("SET GLOBAL innodb_flush_log_at_trx_commit=0, innodb_flush_log_at_timeout=60")
                time.sleep(1.2)
                rows.wait_more()
                third.process.send_signal(signal.SIGTERM)
                while third.runs() and third.saved_state().get("seqno", "-1") == "-1":
                    os.sched_yield()
                third.kill()
                third.start()
                cluster.wait_synced()


@fault(
    "no-recovery",
    "all are killed, and their units run no --wsrep-recover: they come back with every row, and no copy",
)
def no_recovery(cluster, given):
    first = cluster.servers[0]
    for one in cluster.servers:
        one.query("SET GLOBAL innodb_flush_log_at_trx_commit=1")
    copies = cluster.full_copies()
    with step("all are killed after some writes"):
        with writer.Writer(first) as rows:
            rows.wait_more()
        for one in cluster.servers:
            one.freeze()
        for one in cluster.servers:
            one.kill()
    with step("n1 does not bootstrap while it cannot read its position, and says why"):
        history = first.folder / "data/hauberk.galera.cache"
        before = history.read_bytes()
        first.start("--wsrep-new-cluster", "--tmpdir=/proc")
        first.wait_end()
        demand("the log has the cause", re.search("does not bootstrap: .*/proc/", first.log()))
        demand("its history file is as it was", history.read_bytes() == before)
    with step("n1 waits for the others, and ends at TERM"):
        first.start()
        wait("it has found its position", lambda: "the tables are at" in first.log())
        first.process.send_signal(signal.SIGTERM)
        first.wait_end(20)
    with step("all come back by themselves, also with an option that hides the position"):
        for one in cluster.servers:
            one.start("--silent-startup")
        cluster.wait_synced()
        rows.check(cluster.servers)
        cluster.check_equal()
        demand("no server has taken a copy", cluster.full_copies() == copies)
    with step("n1 stops in order"):
        first.stop()
        demand("it has freed its memory", "Memory not freed" not in first.log())


@fault("unread-tables", "a server that cannot read its position before the start notices older tables")
def unread_tables(cluster, _):
    first, second, third = cluster.servers
    data, older = third.folder / "data", third.folder / "older"

    def start_unread(*arguments):
        """Only root may read its options, and the run that recovers has the server's account."""
        options = third.folder / "root.cnf"
        options.touch(0o600)
        options.write_text((third.folder / "my.cnf").read_text())
        command = [cluster.program, f"--defaults-file={options}", f"--user={ACCOUNT}", *arguments]
        third.process = subprocess.Popen(command, cwd=third.folder, env=cluster.environment,
                                         stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    demand("it runs as root", ACCOUNT)
    first.query("CREATE TABLE hauberk.plain (id INT PRIMARY KEY)")
    count(third)
    copies = cluster.full_copies()
    with step("after a regular stop it needs no copy, also with views behind the last transaction"):
        second.stop()
        third.stop()
        subprocess.run(["cp", "-a", data, older], check=True)
        start_unread()
        second.restart()
        cluster.wait_synced()
        demand("the recovery has failed", "until it has opened its tables" in third.log())
        demand("it has taken none", cluster.full_copies() == copies)
    with step("it gets older tables, and keeps its other files"):
        first.query("INSERT INTO hauberk.plain VALUES (1)")
        count(third)
        third.stop()
        subprocess.run(["cp", "-a", data / "grastate.dat", *data.glob("hauberk.*"), older], check=True)
        shutil.rmtree(data)
        older.rename(data)
    with step("it does not bootstrap"):
        start_unread("--wsrep-new-cluster")
        third.wait_end()
        demand("it says why", "does not bootstrap" in third.log())
    with step("it ends once it has opened them, and then takes a copy"):
        start_unread()
        third.wait_end()
        demand("it says why", "has started as if its tables were at" in third.log())
        start_unread()
        cluster.wait_synced()
        demand("it has the row", count(third) == 1)


@fault(
    "lazy-flush",
    (
        "with innodb_flush_log_at_trx_commit=0 all are killed, and no tables have the last commits: these"
        " come out of the history files, also at a server that is told to begin a new cluster"
    ),
)
def lazy_flush(cluster, given):
    first, second, _ = cluster.servers
    first.query("CREATE TABLE hauberk.plain (id INT PRIMARY KEY, v LONGBLOB)")
    with step("all write a checkpoint"):
        first.query("INSERT INTO hauberk.plain VALUES (-1, REPEAT('x', 5000000))")
        second.query("DELETE FROM hauberk.plain", sync=True)
        files = [one.folder / "data/hauberk.checkpoint.gvwstate.dat" for one in cluster.servers]
        wait("the files are there", lambda: all(one.exists() for one in files))
    copies = cluster.full_copies()
    for turn in range(3):
        with step("conflicts and a transaction in fragments are acknowledged; all are killed") as now:
            with second.connect() as streaming:
                streaming.query("SET wsrep_trx_fragment_unit='rows', wsrep_trx_fragment_size=1")
                streaming.query("BEGIN")
                streaming.query(f"INSERT INTO hauberk.plain VALUES ({2 * turn}, '')")
                for one in cluster.servers:
                    one.query("FLUSH ENGINE LOGS", sync=True)
                    one.query("SET GLOBAL innodb_flush_log_at_trx_commit=0, innodb_flush_log_at_timeout=60")
                time.sleep(1.2)
                rows = hot_rows.HotRows(cluster, 0.5)
                rows.run()
                streaming.query(f"INSERT INTO hauberk.plain VALUES ({2 * turn + 1}, '')")
                streaming.query("COMMIT")
            hits, last = rows.sum(), int(second.status()["last_committed"])
            for one in cluster.servers:
                one.wait_on_file(last)
            for one in cluster.servers:
                one.freeze()
            for one in cluster.servers:
                one.kill()
            newest = max(int(one.recover().split(":")[1].split(",")[0]) for one in cluster.servers)
            now.note(f"the newest tables lack {last - newest} positions")
            demand("all tables lack something", newest < last)
        ways = ("all come back by themselves", "n1 begins a new cluster", "it does so without grastate.dat")
        with step(ways[turn]):
            if turn:
                path = first.folder / "data/grastate.dat"
                path.write_text(path.read_text().replace("safe_to_bootstrap: 0", "safe_to_bootstrap: 1"))
                if turn == 2:
                    path.unlink()
                first.restart("--wsrep-new-cluster")
                first.wait_synced(1)
            for one in cluster.servers[min(turn, 1):]:
                one.restart()
            cluster.wait_synced()
            demand("nothing is lost", rows.sum() == hits and count(first) == 2 * turn + 2)
            demand("no server has taken a copy", turn == 2 or cluster.full_copies() == copies)
            cluster.check_equal()


@fault(
    "ddl-crash",
    "a server is killed in DDL that must not run twice, then all are: the data are equal, and the newest",
)
def ddl_crash(cluster, given):
    first = cluster.servers[0]
    first.query("CREATE TABLE hauberk.plain (v INT)")
    first.query("INSERT INTO hauberk.plain SELECT seq FROM hauberk.seq_1_to_300000")
    for victims in (cluster.servers[2:], cluster.servers):
        with step(f"{len(victims)} are killed while the table is rebuilt"):
            for one in cluster.servers:
                count(one)

            def change():
                try:
                    first.query(
                        "ALTER TABLE hauberk.plain ADD INDEX (v), ALGORITHM=COPY"
                    )  # each time one more
                except (Lost, SqlError):
                    pass

            client = threading.Thread(target=change)
            client.start()
            wait("their files say so",
                 lambda: all(record.is_in_doubt(one.folder / "data") for one in victims))
            for one in victims:
                one.freeze()
            for one in victims:
                one.kill()
            client.join()
        with step("all come back by themselves"):
            for one in victims:
                one.restart()
            cluster.wait_synced(120)
            cluster.check_equal()
            demand("the rows are there", count(first) == 300000)


@fault(
    "create-select",
    (
        "CREATE TABLE … SELECT is acknowledged, and all are killed while others still apply it: all have its"
        " rows"
    ),
)
def create_select(cluster, given):
    first = cluster.servers[0]
    for one in cluster.servers:
        one.query("SET GLOBAL innodb_flush_log_at_trx_commit=1")
    copies = cluster.full_copies()
    for rows, victims in ((10, [first]), (200000, cluster.servers)):
        table = f"hauberk.made_{rows}"
        with step(f"{rows} rows; {len(victims)} are killed, and come back"):
            first.query(f"CREATE TABLE {table} SELECT seq FROM hauberk.seq_1_to_{rows}")
            demand("its own server is still in doubt", record.is_in_doubt(first.folder / "data"))
            if len(victims) == 1:
                wait("that ends", lambda: not record.is_in_doubt(first.folder / "data"))
            for one in victims:
                one.kill()
            for one in victims:
                one.restart()
            cluster.wait_synced(120)
            demand("all have the rows", all(count(one, table) == rows for one in cluster.servers))
            demand("its own server needs no copy", len(victims) > 1 or cluster.full_copies() == copies)
    with step("a server whose grastate.dat is removed takes a copy"):
        copies = cluster.full_copies()
        first.stop()
        (first.folder / "data/grastate.dat").unlink()
        first.restart()
        cluster.wait_synced()
        demand("it has taken one", cluster.full_copies() == copies + 1)
        cluster.check_equal()


@fault(
    "backup-ddl",
    "tables come and go at all servers while mariabackup copies one: the joiner has the same",
    method="mariabackup",
)
def backup_ddl(cluster, given):
    third = cluster.servers[2]
    is_over = threading.Event()

    def make_tables(server):
        with server.connect(database="hauberk", timeout=120) as client:
            number = 0
            while not is_over.is_set():
                client.query(f"CREATE TABLE {server.name}_{number} (id INT PRIMARY KEY)")
                client.query(f"TRUNCATE {server.name}_{number}")
                client.query(f"DROP TABLE IF EXISTS {server.name}_{max(number - 20, 0)}")
                number += 1

    clients = [threading.Thread(target=make_tables, args=(one,)) for one in cluster.servers[:2]]
    third.stop()
    third.wipe()
    for one in clients:
        one.start()
    try:
        with step("n3 takes a copy"):
            third.start()
            cluster.wait_synced(180)
            demand("the clients are still at work", all(one.is_alive() for one in clients))
    finally:
        is_over.set()
        for one in clients:
            one.join()
    with step("all are equal"):
        cluster.check_equal()


@fault(
    "older-folders",
    (
        "folders of an older provider (--older) start with this one after a stop of all, after a crash of"
        " all, and one by one under load: without a copy"
    ),
)
def older_folders(cluster, given):
    demand("--older names the other provider", given.older)
    older = shutil.copyfile(given.older, cluster.folder / "older-provider.so")
    older.chmod(0o755)
    first = cluster.servers[0]
    copies = cluster.full_copies()

    def change_to(provider):
        for one in cluster.servers:
            with load(cluster, next(other for other in cluster.servers if other is not one)), step(
                f"{one.name} gets {provider.name}"
            ):
                one.stop()
                one.provider = provider
                one.restart()

    def start_all(*arguments):
        for one in cluster.servers:
            one.provider = cluster.provider
            one.restart(*(arguments if one is first else ()))
            if arguments:
                one.wait_synced()
        cluster.wait_synced()

    for is_crash in (False, True):
        change_to(older)
        for one in cluster.servers:
            one.query("SET GLOBAL innodb_flush_log_at_trx_commit=1")
        with writer.Writer(first) as rows:
            rows.wait_more()
        with step("all are killed" if is_crash else "all stop"):
            last = int(first.status()["last_committed"])
            for one in cluster.servers:  # these files are written behind the commits
                one.wait_on_file(last)
            for one in reversed(cluster.servers):
                one.freeze() if is_crash else one.stop()
            for one in cluster.running():
                one.kill()
        with step("all start with this provider, and have each row"):
            start_all(*([] if is_crash else ["--wsrep-new-cluster"]))
            rows.check(cluster.servers)
            cluster.check_equal()
    change_to(older)
    change_to(cluster.provider)
    demand("nobody took a copy", cluster.full_copies() == copies)


@fault("restore-beside-binlog", "a data directory is restored beside its newer binary log: it takes a copy")
def restore_beside_binlog(cluster, given):
    first, _, third = cluster.servers
    data, snapshot, logs = third.folder / "data", third.folder / "snapshot", third.folder / "logs"
    logs.mkdir()
    cluster.give(logs)
    third.stop()
    third.config = f"log_bin={logs}/bin\nlog_slave_updates=1\nsync_binlog=1\ninnodb_flush_log_at_trx_commit=1"
    third.restart()
    cluster.wait_synced()
    first.query("CREATE TABLE hauberk.plain (v INT)")
    copies = cluster.full_copies()
    with step("a mere crash costs no copy, also after a commit that is not replicated"):
        first.query("CREATE TABLE hauberk.local (v INT)")
        first.query("INSERT INTO hauberk.plain VALUES (1)")
        count(third)
        with third.connect() as client:
            client.query("SET SESSION wsrep_on=OFF")
            for _ in range(500):
                client.query("DO 0")
            client.query("INSERT INTO hauberk.local VALUES (1)")
        third.kill()
        third.restart()
        cluster.wait_synced()
        demand("it has caught up", cluster.full_copies() == copies)
    with step("its data directory goes back, and its binary log does not"):
        third.freeze()
        subprocess.run(["cp", "-a", data, snapshot], check=True)
        third.kill()
        third.restart()
        cluster.wait_synced()
        first.query("INSERT INTO hauberk.plain VALUES (2)")
        count(third)
        third.kill()
        subprocess.run(["cp", "-a", data / "hauberk.galera.cache", snapshot], check=True)
        data.rename(third.folder / "newer")
        snapshot.rename(data)
        third.restart()
        wait("it says why", lambda: "the binary log has later transactions" in third.log())
        cluster.wait_synced()
        demand("it has taken one copy", cluster.full_copies() == copies + 1)


@fault("new-home", "a server is not forced without the history file in its former wsrep_data_home_dir",
       options="pc.durable=yes")
def new_home(cluster, given):
    first = cluster.servers[0]
    for one in cluster.servers:
        one.kill()
    home = first.folder / "data/.home"
    home.mkdir()
    home.chmod(0o777)
    with step("n1 refuses to bootstrap, and names the file"):
        first.restart("--wsrep-new-cluster", f"--wsrep-data-home-dir={home}")
        first.wait_end()
        demand("it names the file", "data/hauberk.galera.cache, which it does not open" in first.log())
    with step("without the option all go on"):
        for one in cluster.servers:
            one.restart()
        cluster.wait_synced()
