# Servers whose appliers fall behind, and what load balancers and operators are told of that.
import subprocess
import threading
import time

from faults import fault, load
from steps import demand, step, wait
from writer import TABLE


def states(cluster):
    return [one.status()["local_state_comment"] for one in cluster.servers]


def lacks(server, leader):
    return int(leader.status()["last_committed"]) - int(server.status()["last_committed"])


def tool(cluster, *arguments):
    config = cluster.servers[0].folder / "my.cnf"
    done = subprocess.run([cluster.tool, *arguments, "--config", config], capture_output=True, text=True, timeout=90)
    return done.returncode, done.stdout + done.stderr


def lock(client):
    client.query(f"LOCK TABLES {TABLE} READ")


@fault("lag", "a server whose appliers wait for a lock says Joined, and the tool names its lag; a long change of the"
       " schema leaves all Synced")
def lag(cluster, given):
    first, _, third = cluster.servers
    with load(cluster, first), third.connect() as client:
        with step("n3 is locked, and says Joined"):
            lock(client)
            wait("n3 says Joined", lambda: states(cluster) == ["Synced", "Synced", "Joined"], 6)
            demand("it tells its lag", float(third.status()["hauberk_lag_seconds"]) >= 3)
            demand("it serves its clients", client.query(f"SELECT COUNT(*) FROM {TABLE}"))
        with step("the tool names the lag"):
            for command in ("status", "doctor"):
                code, said = tool(cluster, command)
                demand(f"{command} says that n3 lags:\n{said}", "n3: lags by" in said)
                demand("status ends with 8", command != "status" or code == 8)
            code, said = tool(cluster, "rotate", "socket.ssl_profile=strict")
            demand(f"rotate does not need n3's appliers:\n{said}", code == 0)
        with step("n3 is unlocked, and says Synced once it has caught up"):
            client.query("UNLOCK TABLES")
            third.wait_synced()
            demand("it is near", float(third.status()["hauberk_lag_seconds"]) < 1)
    with step("all are Synced throughout a change of the schema that takes 5 s"):
        change = threading.Thread(target=first.query, args=(
            "CREATE EVENT hauberk.late ON SCHEDULE AT NOW() + INTERVAL 100 + 0 * SLEEP(5) DAY DO DO 1",))
        change.start()
        longest = 0.0
        while change.is_alive():
            demand("all say Synced", states(cluster) == ["Synced"] * 3)
            longest = max(longest, float(third.status()["hauberk_lag_seconds"]))
            time.sleep(0.02)
        demand(f"n3 has lagged meanwhile, not only by {longest} s", longest > 3)


@fault("throttle", "with gcs.fc_policy=throttle and Galera's limit, writers wait for a server that is locked, unless it is"
       " desynced", options="gcs.fc_policy=throttle;gcs.fc_limit=16")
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
