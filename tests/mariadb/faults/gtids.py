# With wsrep_gtid_mode all servers log each transaction under the same GTID, however they have joined.
import contextlib
import random
import struct
import threading

import hot_rows
import writer
from client import ROLLED_BACK, SqlError
from faults import fault, fragments, load
from faults.ddl_ends import error_of
from steps import demand, step, wait

DOMAIN = 100
CONFIG = f"""log_bin=binlog
log_slave_updates
server_id=1
wsrep_gtid_mode=ON
wsrep_gtid_domain_id={DOMAIN}
"""
OTHER = "server_id=3\nwsrep_gtid_domain_id=7\n"
FIRST_EVENT_AT = 4
EVENT_HEAD = struct.Struct("<9xII2x")  # its size, and where it ends


def fail_a_statement(server):
    """It takes a number, and is in no binary log."""
    try:
        server.query(f"CREATE TABLE {hot_rows.TABLE} (id INT PRIMARY KEY)")
    except SqlError:
        return
    demand("a table that exists is not created", False)


def replay_some(server, other):
    """Its transactions only lock a row that the other one changes: they are aborted, and pass."""

    def repeat(at, *statements):
        with at.connect() as client:
            while not enough.is_set():
                try:
                    for one in statements:
                        client.query(one)
                except SqlError as error:
                    if error.code not in ROLLED_BACK:
                        raise

    enough, add = threading.Event(), f"UPDATE {hot_rows.TABLE} SET hits = hits + 1 WHERE id = "
    lock = f"SELECT * FROM {hot_rows.TABLE} WHERE id = 2 LOCK IN SHARE MODE"
    threads = [
        threading.Thread(target=repeat, args=one)
        for one in ((server, "BEGIN", add + "1", lock, "COMMIT"), (other, add + "2"))
    ]
    for one in threads:
        one.start()
    try:
        wait("transactions are replayed", lambda: int(server.status()["local_replays"]) >= 10)
    finally:
        enough.set()
        for one in threads:
            one.join()


def whole_events(path):
    """How many events of a binary log end within that file, and whether a piece of one follows."""
    content, count, at = path.read_bytes(), 0, FIRST_EVENT_AT
    while at + EVENT_HEAD.size <= len(content):
        size, end = EVENT_HEAD.unpack_from(content, at)
        demand(f"the event at {at} of {path} follows the one before", size > 0 and at + size == end)
        count += end <= len(content)
        at = end
    return count, at != len(content)


def events_of_former(client, path):
    """A kill may cut the last write. The server rolls that transaction back, and leaves the file as it is."""
    events = client.query(f"SHOW BINLOG EVENTS IN '{path.name}' LIMIT {whole_events(path)[0]}")
    kinds = [row[2] for row in events]
    last = max((at for at, kind in enumerate(kinds) if kind == "Gtid"), default=len(kinds))
    is_finished = {"Xid", "Query", "Stop", "Rotate"} & set(kinds[last:])
    return events if is_finished else events[:last]


def logged(server):
    """The GTIDs in its binary logs, in order."""
    server.query("DO 0", sync=True)
    with server.connect() as client:
        *former, current = [name for name, *_ in client.query("SHOW BINARY LOGS")]
        paths = [server.folder / "data" / name for name in former]
        cut = [path.name for path in paths if whole_events(path)[1]]
        demand(f"only a kill cuts a binary log of {server.name}: {cut}", len(cut) <= server.kills)
        events = [row for path in paths for row in events_of_former(client, path)]
        events += client.query(f"SHOW BINLOG EVENTS IN '{current}'")
    return [row[5].split("GTID ")[1].split()[0] for row in events if row[2] == "Gtid"]


def check(cluster, origin=f"{DOMAIN}-1"):
    """Each commits a row: all log these under the same GTIDs, of this domain and server id. The last."""
    running = cluster.running()
    for one in running:
        one.query(f"UPDATE {hot_rows.TABLE} SET hits = hits + 1 WHERE id = 0", sync=True)
    logs = {one.name: logged(one) for one in running}
    ends = {name: log[-len(running):] for name, log in logs.items()}
    last = ends[running[0].name]
    demand(
        f"all end with the same GTIDs of {origin}: {ends}",
        all(end == last for end in ends.values()) and all(one.startswith(origin + "-") for one in last),
    )
    origins = {}
    for name, log in logs.items():
        numbers = [int(one.rpartition("-")[2]) for one in log]
        falls = [(log[at], log[at + 1]) for at in range(len(log) - 1) if numbers[at] >= numbers[at + 1]]
        demand(f"the numbers rise at {name}: {falls[:3]}", not falls)
        for number, one in zip(numbers, log):
            demand(
                f"{name} has {one} as the others do: {origins.get(number)}",
                origins.setdefault(number, one) == one,
            )
    for one in running:
        shown = one.value("SELECT @@wsrep_gtid_domain_id")
        demand(f"{one.name} shows the domain of {origin}: {shown}", origin.startswith(f"{shown}-"))
    return last[-1]


@contextlib.contextmanager
def alike(cluster, name, copies=0, **how):
    """A step with so many full copies, after which all are synced and log the same."""
    with step(name) as now:
        before = cluster.full_copies()
        yield now
        cluster.wait_synced(120)
        demand(
            f"{copies} full copies were made: {cluster.full_copies() - before}",
            cluster.full_copies() - before == copies,
        )
        now.note(check(cluster, **how))


def forget(server):
    (server.folder / "data/hauberk.gtid.gvwstate.dat").unlink(missing_ok=True)


@fault(
    "gtids",
    (
        "all servers log the same GTIDs: after conflicts, failed statements and fragments, after a stop, a"
        " kill and a kill of all, and also one whose configuration has another domain and server id"
    ),
    config=CONFIG,
)
def gtids(cluster, given):
    first, second, third = cluster.servers
    chance = random.Random(given.seed)
    with alike(cluster, "n2 misses conflicts, replays, fragments and a statement that fails") as now:
        second.stop()
        cluster.servers = [first, third]
        with fragments.Steady(cluster):
            now.note(hot_rows.HotRows(cluster, given.seconds or 3, clients=4).run())
        cluster.servers = [first, second, third]
        replay_some(first, third)
        undone = fragments.Transaction(first)
        undone.add()
        undone.client.query("ROLLBACK")
        fail_a_statement(third)
        counts = {
            name: sum(int(one.status()[name]) for one in (first, third))
            for name in ("local_cert_failures", "local_replays")
        }
        now.note(str(counts))
        demand("transactions were refused", counts["local_cert_failures"])
        second.restart()
    third.config = OTHER
    with alike(cluster, "n3 is started with another domain and server id, and without a recovered position"):
        third.stop()
        fail_a_statement(first)
        third.start()
    with alike(cluster, "the same with nothing but the tables to go by, as from a backup"):
        third.stop()
        forget(third)
        check(cluster)
        third.start()
    with alike(cluster, "the same where it opens its tables before it loads the provider"):
        third.stop()
        check(cluster)
        third.start("--wsrep-sst-method=skip")
    for _ in range(given.count or 2):
        with alike(cluster, "n3 is killed while it applies"), load(cluster, first):
            third.kill()
            third.restart()
        with alike(cluster, "all are killed under load"), writer.Writer(third) as rows:
            rows.wait_more()
            for one in chance.sample(cluster.servers, 3):
                one.kill()
            positions = {one: one.recover() for one in chance.sample(cluster.servers, 3)}
            for one, position in positions.items():
                one.start(f"--wsrep_start_position={position}")


@fault(
    "gtids-founder",
    (
        "all stop and one begins the cluster again: all log the same GTIDs, also after a statement that"
        " failed, and with the founder's domain and server id if it has others"
    ),
    config=CONFIG,
)
def gtids_founder(cluster, given):
    first, second, third = cluster.servers

    def begin_again(founder):
        others = [one for one in cluster.servers if one is not founder]
        others[0].stop()
        founder.query(f"UPDATE {hot_rows.TABLE} SET hits = hits + 1 WHERE id = 1")
        fail_a_statement(founder)
        others[1].stop()
        founder.stop()
        founder.start("--wsrep-new-cluster")
        founder.wait_synced(1)
        founder.query(f"UPDATE {hot_rows.TABLE} SET hits = hits + 1 WHERE id = 1")
        for one in others:
            one.start()

    with alike(cluster, "n1 begins again"):
        begin_again(first)
    third.config = OTHER
    with alike(cluster, "n3 begins again, with another domain and server id", origin="7-3"):
        begin_again(third)
    with alike(cluster, "n2 is killed", origin="7-3"):
        second.kill()
        second.restart()
    with alike(cluster, "n1 begins again, whose binary log has old GTIDs of its domain"):
        begin_again(first)
    with alike(cluster, "n3 is to begin a cluster beside the live one, and joins it"):
        third.stop()
        check(cluster)
        third.start("--wsrep-new-cluster")
    with alike(cluster, "the domain is changed at each, and n2 is restarted", origin="8-1"):
        for one in cluster.servers:
            one.query("SET GLOBAL wsrep_gtid_domain_id=8")
        second.stop()
        second.start()
    demand(
        "n1 has said that the change is its own",
        "wsrep_gtid_domain_id was changed from 100 to 8" in first.log(),
    )


@fault("gtids-backup", "the same as gtids-copy, with mariabackup", config=CONFIG, method="mariabackup")
@fault(
    "gtids-copy",
    (
        "a server with another domain and server id takes a copy from one that was restarted: it logs the"
        " cluster's GTIDs, also after its own restart"
    ),
    config=CONFIG,
)
def gtids_copy(cluster, given):
    first, second, third = cluster.servers
    with alike(cluster, "n2 is killed and restarted"):
        check(cluster)  # one that is killed within a change of the schema may need a copy
        second.kill()
        second.restart()
    with alike(cluster, "n3 takes a copy from n2", copies=1):
        third.stop()
        third.wipe()
        fail_a_statement(first)
        third.config = OTHER + "wsrep_sst_donor=n2"
        third.start()
    with alike(cluster, "n3 is killed and restarted"):
        third.kill()
        check(cluster)
        third.restart()


@fault("gtids-after-failure",
       "replicas can read a binary log in which fragments follow failed DDL",
       config=CONFIG + "wsrep_slave_threads=1")
def after_failure(cluster, given):
    first, second, _ = cluster.servers
    fragments.make_table(first)
    with alike(cluster, "a statement fails, and a transaction is streamed"):
        fail_a_statement(first)
        streamed = fragments.Transaction(first)
        streamed.add()
        streamed.commit()
    second.query("SET GLOBAL master_verify_checksum = ON")
    demand("its binary log is whole", logged(second))


@fault("gtids-skipped", "a server that catches up skips DDL that has run out of time at all others",
       config=CONFIG)
def skipped(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.slow (id INT PRIMARY KEY) SELECT seq id FROM hauberk.seq_1_to_60000")
    with alike(cluster, "it fails while two servers are away, and they would succeed"):
        second.query("DO 0", sync=True)
        third.query("DO 0", sync=True)
        third.kill()
        first.wait_synced(2)
        second.stop()
        first.wait_synced(1)
        code = error_of(first, "SET max_statement_time=0.02", "ALTER TABLE slow ADD x INT, ALGORITHM=COPY")
        demand(f"the client's time is over, not {code}", code == 1969)
        first.query("INSERT INTO hauberk.slow VALUES (0)")
        second.restart()
        third.restart()
    cluster.check_equal()
    demand("they lack the column", not second.query("SHOW COLUMNS FROM hauberk.slow LIKE 'x'"))
