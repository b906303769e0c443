# What a server answers that has lost its quorum, before it reports that.
import concurrent.futures
import contextlib
import time

from client import SqlError
from faults import fault
from steps import demand, step, wait

READS_END = 2.5  # seconds: that many times evs.suspect_timeout
READ = "SELECT COUNT(*) FROM hauberk.seen"
IS_READY = "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'wsrep_ready'"


@contextlib.contextmanager
def alone(server, cluster):
    """It has heard no other server for as long as it may answer reads."""
    others = [one for one in cluster.servers if one is not server]
    for one in others:
        one.freeze()
    time.sleep(READS_END)
    try:
        yield
    finally:
        for one in others:
            one.thaw()


@fault("cut-off-reads", "without a quorum reads wait, except dirty ones; open transactions and commits go on"
       " afterwards, and each session has its own wsrep_sync_wait again")
def cut_off_reads(cluster, given):
    third = cluster.servers[2]
    third.query("CREATE TABLE hauberk.seen (id INT PRIMARY KEY)")
    with contextlib.ExitStack() as held:
        beside = held.enter_context(concurrent.futures.ThreadPoolExecutor(4))
        plain, dirty, strict, begun = (held.enter_context(third.connect()) for _ in range(4))
        dirty.query("SET SESSION wsrep_dirty_reads=ON")
        strict.query("SET SESSION wsrep_sync_wait=7")
        begun.query("BEGIN")
        begun.query("INSERT INTO hauberk.seen VALUES (1)")
        with step("in a hiccup the reads of old and new sessions wait"), alone(third, cluster):
            reads = [beside.submit(plain.value, READ), beside.submit(third.value, READ)]
            write = beside.submit(third.query, "INSERT INTO hauberk.seen VALUES (2)")
            demand("a dirty read is answered", dirty.value(READ) == "0")
            begun.query("INSERT INTO hauberk.seen VALUES (3)")
            commit = beside.submit(begun.query, "COMMIT")
            demand("it says Primary", third.status()["cluster_status"] == "Primary")
            done, _ = concurrent.futures.wait([*reads, write, commit], 0.5, "FIRST_COMPLETED")
            demand("none of the others is answered", not done)
        with step("afterwards none of them has failed"):
            for one in (*reads, write, commit):
                one.result()
            demand("all rows are there", third.value(READ, sync=True) == "3")
            for client, own in ((plain, "0"), (dirty, "0"), (strict, "7")):
                wait("a session has its own setting",
                     lambda: client.value("SELECT @@SESSION.wsrep_sync_wait") == own, 10)
            demand("the global one is 0", third.value("SELECT @@GLOBAL.wsrep_sync_wait") == "0")
        with step("after a longer time a read fails, and the state can be asked"), alone(third, cluster):
            with contextlib.suppress(SqlError):
                plain.query(READ)
                demand("the read fails", False)
            wait("reads wait no more",
                 lambda: plain.query("SHOW VARIABLES LIKE 'wsrep_sync_wait'")[0][1] == "0")
            demand("it is not ready", plain.value(IS_READY) == "OFF")
    cluster.wait_synced()
