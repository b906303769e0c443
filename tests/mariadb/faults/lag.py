# Servers whose appliers fall behind, and what load balancers and operators are told of that.
import contextlib
import subprocess
import threading
import time

from client import SqlError
from faults import bound, fault, load
from steps import demand, step, wait
from writer import TABLE, Writer


def states(cluster):
    return [one.status()["local_state_comment"] for one in cluster.servers]


def lacks(server, leader):
    return int(leader.status()["last_committed"]) - int(server.status()["last_committed"])


def tool(cluster, *arguments):
    config = cluster.servers[0].folder / "my.cnf"
    command = [cluster.tool, *arguments, "--config", config]
    done = subprocess.run(command, capture_output=True, text=True, timeout=90)
    return done.returncode, done.stdout + done.stderr


def lock(client):
    client.query(f"LOCK TABLES {TABLE} READ")


@fault("lag", "a server whose appliers wait for a lock says Joined, and the tool names its lag")
def lag(cluster, given):
    first, _, third = cluster.servers
    with load(cluster, first) as rows, third.connect() as client:
        with step("n3 is locked, and says Joined"):
            lock(client)
            wait("n3 says Joined", lambda: states(cluster) == ["Synced", "Synced", "Joined"], 6)
            demand("it tells its lag", float(third.status()["hauberk_lag_seconds"]) >= 3)
            demand("it serves its clients", client.query(f"SELECT COUNT(*) FROM {TABLE}"))
        with step("the tool names the lag"):
            for command in ("status", "doctor"):
                code, said = tool(cluster, command)
                demand(f"{command} says that n3 lags:\n{said}", "n3 lags by" in said)
                demand("status ends with 8", command != "status" or code == 8)
        with step("the group's settings change, although all queues of n3 are full"):
            rows.wait_more(20_000, patience=120)
            for asked, value in ((first, "lz4"), (third, "zstd")):
                code, said = tool(cluster, "rotate", f"socket.ssl_compression={value}", "--peer",
                                  f"{asked.host}:{asked.ports.group}")
                demand(f"rotate at {asked.name} succeeds:\n{said}", code == 0)
        with step("n3 is unlocked, and says Synced once it has caught up"):
            client.query("UNLOCK TABLES")
            third.wait_synced()
            demand("it is near", float(third.status()["hauberk_lag_seconds"]) < 1)


@contextlib.contextmanager
def clean_up_job(server):
    """Each statement costs the other servers a scan of the table for each of its rows."""
    has_ended = threading.Event()

    def work():
        with server.connect() as client:
            while not has_ended.wait(0.02):
                client.query("UPDATE hauberk.log SET seen = seen + 1 WHERE n > 19980")

    thread = threading.Thread(target=work)
    thread.start()
    try:
        yield
    finally:
        has_ended.set()
        thread.join()


@fault("failover", "writers slow down while all other servers are far behind, so that one of these can take"
       " over soon", options="gcs.max_failover=PT2S")
def failover(cluster, given):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.log (n INT, seen INT)")
    first.query("INSERT INTO hauberk.log SELECT seq, 0 FROM hauberk.seq_1_to_20000")

    def paused_seconds():
        return int(first.status()["flow_control_paused_ns"]) / 1e9

    with step("n1 slows down a job that the others cannot follow") as now:
        with clean_up_job(first):
            wait("n1 counts the pauses", lambda: paused_seconds() > 3, 60, 0.2)
            demand("its log says why", "commits are slowed down" in first.log())
        began = time.monotonic()
        second.query("DO 0", sync=True, timeout=300)
        now.note(f"n2 has caught up after {time.monotonic() - began:.1f} s")
        bound(time.monotonic() - began, 16, "n2 catches up", now)  # Galera needs 6 s to notice a death
    with step("one slow server delays nobody"):
        third.query("DO 0", sync=True, timeout=300)
        third.query("SET GLOBAL wsrep_desync=ON")
        before = paused_seconds()
        with clean_up_job(first):
            wait("n2 lags", lambda: float(second.status()["hauberk_lag_seconds"]) > 3, 60, 0.2)
        demand("n1 has not paused", paused_seconds() - before < 0.5)


@fault("throttle", "with gcs.fc_policy=throttle and Galera's limit, writers wait for a server that is"
       " locked, unless it is desynced", options="gcs.fc_policy=throttle;gcs.fc_limit=16")
def throttle(cluster, given):
    first, _, third = cluster.servers
    with load(cluster, first) as rows, third.connect() as client:
        with step("n3 is locked, and writers wait") as now:
            lock(client)
            wait("the tool says that commits wait", lambda: "have waited" in tool(cluster, "status")[1], 10)
            now.note(f"n3 lacks {lacks(third, first)}")
            demand("n3 lacks the writes of less than a second", lacks(third, first) < 1000)
            demand("n3 has asked for it", int(third.status()["flow_control_sent"]) > 0)
            demand("n1 counts the pause", int(first.status()["flow_control_paused_ns"]) > 1e9)
        with step("n3 is desynced, and writers go on"):
            third.query("SET GLOBAL wsrep_desync=ON")
            rows.wait_more(1000)
            client.query("UNLOCK TABLES")
            third.query("SET GLOBAL wsrep_desync=OFF")


@fault("throttled-vote", "with gcs.fc_policy=throttle, DDL that fails at all servers while many"
       " clients write is voted on", options="gcs.fc_policy=throttle;gcs.fc_limit=4")
def throttled_vote(cluster, given):
    first = cluster.servers[0]
    first.query("CREATE TABLE hauberk.twice (id INT PRIMARY KEY, value INT)")
    first.query("INSERT INTO hauberk.twice SELECT seq, LEAST(seq, 199999) FROM hauberk.seq_1_to_200000")
    with contextlib.ExitStack() as writers:
        everybody = [writers.enter_context(Writer(cluster.servers[i % 3])) for i in range(15)]
        for _ in range(3):
            with step("the change fails, and all write on"):
                try:
                    first.query("ALTER TABLE hauberk.twice ADD UNIQUE (value), ALGORITHM=COPY", timeout=60)
                    demand("it fails", False)
                except SqlError as error:
                    demand(f"for its duplicate, not with {error}", "Duplicate" in str(error))
                for rows in everybody:
                    rows.wait_more()
    cluster.wait_synced()
    demand("writers were throttled", int(first.status()["flow_control_paused_ns"]) > 0)
    cluster.check_equal()
