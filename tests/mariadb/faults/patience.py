# Starts that have to wait: for a donor, for other servers, for an arbitrator that does not come.
import subprocess
import time

from faults import fault
from faults.security import lines_with
from faults.volumes import wait_keepers
from steps import demand, step, wait

OUTLASTS = 8  # seconds: all that a start waits for with pc.wait_prim_timeout=PT1S


@fault("short-timeout", "a short pc.wait_prim_timeout ends no start that succeeds with Galera")
def short_timeout(cluster, _):
    first, second, third = cluster.servers
    third.stop()
    third.options = "pc.wait_prim_timeout=PT1S"
    with step("an empty server waits for donors that are busy"):
        third.wipe()
        for one in (first, second):
            one.query("SET GLOBAL wsrep_desync=ON")
        third.start()
        time.sleep(OUTLASTS)
        for one in (first, second):
            one.query("SET GLOBAL wsrep_desync=OFF")
        cluster.wait_synced(120)
        demand("n3 runs", third.runs())
    with step("after a crash of all, the first server waits for the others"):
        for one in cluster.servers:
            one.freeze()
        for one in cluster.servers:
            one.kill()
        third.restart()
        time.sleep(OUTLASTS)
        demand("n3 runs", third.runs())
        for one in (first, second):
            one.restart()
        cluster.wait_synced(120)
    with step("with pc.wait_prim=no, an empty server takes its copy when the cluster comes"):
        for one in (third, second, first):
            one.stop()
        third.wipe()
        third.options += ";pc.wait_prim=no"
        words = "has no copy of the state yet"
        before = len(lines_with(third, words))
        third.start()
        wait("n3 has given up asking", lambda: len(lines_with(third, words)) > before)
        first.restart("--wsrep-new-cluster")
        third.wait_synced(2, 120)
        cluster.check_equal()


@fault("lost-arbitrator", "the last server of a durable cluster is bootstrapped without its arbitrator",
       options="pc.durable=yes")
def lost_arbitrator(cluster, _):
    first, second, third = cluster.servers
    third.stop()
    (cluster.folder / "arbitrator").mkdir()
    command = [cluster.tool, "node", "--stay", "--config", third.folder / "my.cnf", "--options",
               f"pc.arbitrator=yes;node.state_dir={cluster.folder}/arbitrator"]
    nowhere = subprocess.DEVNULL
    with subprocess.Popen(command, stdin=nowhere, stdout=nowhere) as arbitrator:
        try:
            with step("two servers and an arbitrator are the keepers, and the servers stop"):
                wait("three keep", lambda: first.status()["hauberk_keepers_present"] == "3", 20)
                first.query("INSERT INTO hauberk.hot VALUES (1000, 7)")
                first.stop()
                second.stop()
        finally:
            arbitrator.kill()
    with step("the last one is chosen, and serves"):
        path = second.folder / "data/grastate.dat"
        path.write_text(path.read_text().replace("safe_to_bootstrap: 0", "safe_to_bootstrap: 1"))
        second.restart("--wsrep-new-cluster")
        second.wait_synced(1)
        demand("it has the row", second.value("SELECT COUNT(*) FROM hauberk.hot WHERE id = 1000") == "1")


@fault("expected-servers", "with pc.bootstrap_expect every start of every server is the same",
       options="pc.durable=yes;pc.bootstrap_expect=n1,n2,n3")
def expected_servers(cluster, _):
    first, second, third = cluster.servers

    def databases():
        return {row[0] for one in cluster.servers for row in one.query("SHOW DATABASES LIKE 'of\\_%'")}

    with step("three servers have data of their own, and have never been in a cluster"):
        for one in cluster.servers:
            one.stop()
        for one in cluster.servers:
            one.wipe()
            cluster.install(one)
            one.start("--wsrep-on=OFF", "--wsrep-provider=none")
            wait(f"{one.name} answers", lambda server=one: server.status())
            one.query(f"CREATE DATABASE of_{one.name}")
            one.stop()
    with step("two of them wait for the third"):
        second.start()
        first.start()
        wait("n1 says so", lambda: lines_with(first, "waits for n3 (no link)"))
    with step("all three form a cluster with the data of the first"):
        third.start()
        cluster.wait_synced(120)
        demand(f"only n1's database is left: {databases()}", databases() == {"of_n1"})
        wait_keepers(second, 3)  # a server is Synced before its file counts
        second.query("CREATE DATABASE of_all")
    with step("after a crash of all, the first comes back with a new disk and takes a copy"):
        for one in cluster.servers:
            one.kill()
        first.wipe()
        first.start()
        wait("n1 waits", lambda: lines_with(first, "waits for n2 (no link), n3 (no link)"))
        for one in (second, third):
            one.restart()
        cluster.wait_synced(120)
        demand(f"nothing is lost: {databases()}", databases() == {"of_n1", "of_all"})
        cluster.check_equal()


@fault("restored-beside-new", "a new first server begins no cluster beside restored tables",
       options="pc.durable=yes;pc.bootstrap_expect=n1,n2,n3")
def restored_beside_new(cluster, _):
    first, *others = cluster.servers
    with step("n1 is installed anew, and the others have their tables alone"):
        for one in cluster.servers:
            one.stop()
        first.wipe()
        cluster.install(first)
        for one in others:
            for file in (one.folder / "data/grastate.dat", *(one.folder / "data").glob("hauberk.*")):
                file.unlink()
    with step("all start without --wsrep-recover, and wait"):
        for one in cluster.servers:
            one.start()
        wait("n1 says why", lambda: "has data of an earlier group" in first.log())
