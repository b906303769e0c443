# Servers that run but are slow, locked or busy, while others want to get on.
import threading, time

from asker import Asker
from faults import AT_ONCE, bound, fault, gap_below, load
from hot_rows import HotRows
from steps import demand, step, wait

SLOW_CALL = 0.01  # seconds for SHOW STATUS: monitors ask every second, and some give up soon
INDEX_KEYS = 2 * 32768 + 100  # with one new key in each transaction: two generations of positions, and the keys of tables


@fault("locked", "FLUSH TABLES WITH READ LOCK at another server for 60 s (--seconds): commits go on within 200 ms")
def locked(cluster, given):
    first, _, third = cluster.servers
    with load(cluster, first) as rows, third.connect(timeout=300) as client:
        with gap_below(AT_ONCE, rows, "n3 is locked") as now:
            client.query("FLUSH TABLES WITH READ LOCK")
            time.sleep(given.seconds or 60)
        with gap_below(AT_ONCE, rows, "n3 is unlocked, and catches up"): client.query("UNLOCK TABLES")


@fault("hanging", "another server's network answers, but it applies nothing for 60 s (--seconds) and 100,000 commits, as when its disk"
       " hangs: commits go on within 200 ms, and no certification index grows beyond its limit",
       config="slave_run_triggers_for_rbr=ENFORCE")
def hanging(cluster, given):
    first, _, third = cluster.servers
    with third.connect() as client:  # an applier sleeps in a trigger at n3 alone, until a variable that is not needed here changes
        client.query("SET SESSION wsrep_on=OFF")
        client.query("SET GLOBAL init_slave='DO 1'")
        client.query("CREATE TRIGGER hauberk.sleep AFTER INSERT ON hauberk.hot FOR EACH ROW"
                     " WHILE @@GLOBAL.init_slave = 'DO 1' DO DO SLEEP(0.1); END WHILE")
    with load(cluster, first) as rows:
        with gap_below(AT_ONCE, rows, "n3 applies nothing") as now:
            first.query("INSERT INTO hauberk.hot VALUES (1000, 0)")
            hangs_at = int(first.status()["last_committed"])
            end, before, most = time.monotonic() + (given.seconds or 60), len(rows.acknowledged), 0
            while time.monotonic() < end or len(rows.acknowledged) < before + 100_000:
                rows.wait_more(1000)
                sizes = {one.name: int(one.status()["cert_index_size"]) for one in cluster.servers}
                most = max(most, *sizes.values())
                demand(f"no index has more than {INDEX_KEYS} keys: {sizes}", most <= INDEX_KEYS)
            now.note(f"at most {most} keys in an index during {len(rows.acknowledged) - before} commits")
            demand("the status counts the keys", most > 0)
            demand("n3 has hung all the time", int(third.status()["last_committed"]) < hangs_at)
        with step("n3 goes on, and catches up"), third.connect(timeout=300) as client:
            client.query("SET SESSION wsrep_on=OFF")
            client.query("SET GLOBAL init_slave=''")
            client.query("DROP TRIGGER hauberk.sleep")
            reached = int(first.status()["last_committed"])
            wait("n3 has applied what it missed", lambda: int(third.status()["last_committed"]) >= reached, 120, 0.5)


@fault("hot-rows", "clients at all servers change the same rows for 600 s (--seconds), and are killed at random: each change"
       " counts once, and all servers run on")
def hot_rows(cluster, given):
    with load(cluster, cluster.servers[0]):
        with step("the same rows are changed everywhere, and clients are killed") as now:
            now.note(HotRows(cluster, given.seconds or 600, kills=True).run())


@fault("status", "the status is asked 100 times a second while others write, are killed, frozen and copy: each answer takes less"
       " than 10 ms")
def status(cluster, given):
    first, second, third = cluster.servers
    calls = Asker(first, "SHOW GLOBAL STATUS LIKE 'wsrep\\_%'")
    trivial = Asker(first, "SELECT 1")  # what the machine needs for any answer at all
    with load(cluster, second):
        for name, end in (("frozen", third.freeze), ("killed", third.kill)):
            with step(f"n3 is {name}, and back"):
                end()
                time.sleep(3)
                third.thaw() if third.runs() else third.restart()
                cluster.wait_synced()
        with step("all write to the same rows"): HotRows(cluster, 5).run()
        with step("n3 joins by a full copy"):
            third.stop()
            third.wipe()
            third.start()
            cluster.wait_synced()
    with step("each answer took less than 10 ms, beyond what the machine needs for a trivial one") as now:
        (slowest, _), (least, _) = calls.end(), trivial.end()
        beyond = calls.slowest_beyond(trivial)
        now.note(f"{len(calls.answers)} answers, the slowest in {1000 * slowest:.1f} ms, a trivial one in {1000 * least:.1f} ms;"
                 f" at most {1000 * beyond:.1f} ms beyond a trivial one at the same time, or the wait for a core")
        bound(beyond, SLOW_CALL, "status", now)


@fault("large", "a transaction of 1,000 MB (--megabytes), and its rows deleted at once, whole and in fragments: others wait no"
       " longer than the statement itself takes", config="innodb_buffer_pool_size=1G\ninnodb_log_file_size=1G")
def large(cluster, given):
    first, second, _ = cluster.servers
    rows_of_64k = (given.megabytes or 1000) * 16
    with load(cluster, first) as rows, second.connect(timeout=900) as client:
        client.query("CREATE TABLE hauberk.large (id INT PRIMARY KEY, content LONGTEXT)")
        for fragment in (0, 1 << 20):
            client.query(f"SET SESSION wsrep_trx_fragment_size={fragment}")
            for name, statement in (("inserted", "INSERT INTO hauberk.large SELECT seq, REPEAT(CHAR(65 + seq % 26), 65536)"
                                                 f" FROM hauberk.seq_1_to_{rows_of_64k}"),
                                    ("deleted", "DELETE FROM hauberk.large")):
                client.query("BEGIN")
                with step(f"{rows_of_64k} rows of 64 KiB are {name}" + " in fragments" * bool(fragment)) as now:
                    began = time.monotonic()
                    client.query(statement)
                    took = time.monotonic() - began
                    client.query("COMMIT")
                    rows.wait_more(patience=600)
                    gap, when = rows.gap(began)
                    now.note(f"the statement took {took:.1f} s, no commits for {gap:.2f} s after {when - began:.1f} s")
                    bound(gap, max(took, AT_ONCE), f"{name}{' in fragments' * bool(fragment)}", now)


@fault("stale-read", "10,000 times (--count): written at one server, read at another with wsrep_sync_wait=1, while one is slow: never"
       " stale")
def stale_read(cluster, given):
    first, second, third = cluster.servers
    stopping = threading.Event()

    def slow():
        while not stopping.is_set():
            third.freeze()
            time.sleep(0.02)
            third.thaw()
            time.sleep(0.02)

    first.query("CREATE TABLE hauberk.latest (number INT)")
    first.query("INSERT INTO hauberk.latest VALUES (-1)")
    thread = threading.Thread(target=slow, daemon=True)
    with step("what is read is what was written") as now, first.connect() as client:
        readers = [one.connect() for one in (second, third)]
        for one in readers: one.query("SET SESSION wsrep_sync_wait=1")
        thread.start()
        try:
            for number in range(given.count or 10000):
                client.query(f"UPDATE hauberk.latest SET number = {number}")
                seen = readers[number % 2].value("SELECT number FROM hauberk.latest")
                demand(f"read {seen} after {number} was written", seen == str(number))
        finally:
            stopping.set()
            thread.join()
    with step("all are equal"): cluster.check_equal()
