# What the tool and the logs tell an administrator whose clients cannot work.
import contextlib
import json
import os
import pathlib
import shutil
import subprocess

from faults import fault
from faults.lag import tool
from steps import demand, step, wait


def status(cluster, *arguments):
    """The exit code, the servers' states, and the kinds of the problems. The certificates of a test
    have only 30 days."""
    code, said = tool(cluster, "status", "--json", *arguments)
    *rows, summary = map(json.loads, said.splitlines())
    states = [row.get("server_state", row["event"]) for row in rows]
    kinds = [one["kind"] for one in summary["findings"]
             if one["severity"] != "notice" and "certificate" not in one["kind"]]
    return code, states, kinds


def expect(cluster, *wanted, arguments=("--members", "3")):
    wait(f"status says {wanted}", lambda: status(cluster, *arguments) == wanted, 30, 0.2)


def preload(cluster, name):
    library = cluster.folder / f"{name}.so"
    source = pathlib.Path(__file__).with_name(f"{name}.c")
    subprocess.run(["cc", "-O1", "-shared", "-fPIC", "-o", library, source], check=True)
    cluster.give(library)
    cluster.environment["LD_PRELOAD"] = str(library)


@fault("verdict", "status and doctor tell whether clients can work, and name tables that replicate badly",
       options="pc.durable=yes")
def verdict(cluster, given):
    first, _, third = cluster.servers
    with step("all are Synced"):
        expect(cluster, 0, ["Synced"] * 3, [])
    if os.geteuid() == 0:
        with step("at a server the commands need no arguments, and tell another user to use sudo"):
            script = 'mount --bind "$0" /etc/mysql && exec "$@"'
            at_server = ["unshare", "--mount", "sh", "-c", script, first.folder]
            for command in ("status", "doctor"):
                subprocess.run([*at_server, cluster.tool, command], check=True, stdout=subprocess.DEVNULL)
            cluster.folder.chmod(0o755)
            in_reach = shutil.copy(cluster.tool, cluster.folder)
            as_nobody = ["setpriv", "--reuid=nobody", "--clear-groups", in_reach]
            said = subprocess.run([*at_server, *as_nobody, "status"], capture_output=True, text=True).stderr
            demand(f"it says so: {said}", "use sudo" in said)
    with step("all are desynced"):
        for one in cluster.servers:
            one.query("SET GLOBAL wsrep_desync=ON")
        expect(cluster, 8, ["Donor/Desynced"] * 3, ["no_clients"])
        said = tool(cluster, "doctor")[1]
        demand(f"the doctor's last line says so:\n{said}", "No server takes clients" in said.splitlines()[-1])
    with step("one Synced server is enough"):
        third.query("SET GLOBAL wsrep_desync=OFF")
        expect(cluster, 0, ["Donor/Desynced", "Donor/Desynced", "Synced"], [])
        for one in cluster.servers[:2]:
            one.query("SET GLOBAL wsrep_desync=OFF")
    with step("all reject queries"), contextlib.ExitStack() as open_clients:
        clients = [open_clients.enter_context(one.connect()) for one in cluster.servers]
        for one in clients:
            one.query("SET GLOBAL wsrep_reject_queries=ALL")
        expect(cluster, 8, ["Joined"] * 3, ["no_clients"] + ["server_not_synced"] * 3)
        for one in clients:
            one.query("SET GLOBAL wsrep_reject_queries=NONE")
    with step("one does not replicate"), third.connect() as client:
        client.query("SET GLOBAL wsrep_on=OFF")
        expect(cluster, 8, ["Synced", "Synced", "Joined"], ["server_not_synced"])
        client.query("SET GLOBAL wsrep_on=ON")
        expect(cluster, 0, ["Synced"] * 3, [])
    with step("the doctor names tables, before all that is good"):
        demand("all tables are good", "all have InnoDB and a primary key" in tool(cluster, "doctor")[1])
        first.query("CREATE TABLE hauberk.`old one` (id INT PRIMARY KEY) ENGINE=MyISAM")
        first.query("CREATE TABLE hauberk.heap (id INT)")
        first.query("CREATE TABLE hauberk.unique_key (id INT NOT NULL UNIQUE)")
        first.query("CREATE VIEW hauberk.sight AS SELECT 1")
        said = tool(cluster, "doctor")[1]
        warnings = said.partition("\ngood ")[0]
        demand(f"it names these two:\n{said}",
               "differ: hauberk.old one (MyISAM);" in warnings and "changes: hauberk.heap;" in warnings)
        expect(cluster, 8, ["Synced"] * 3, ["member_problem"] * 3)
        first.query("DROP TABLE hauberk.`old one`")
    with step("a server that has stopped keeps its row, and is one finding"):
        third.stop()
        expect(cluster, 8, ["Synced", "Synced", "missing"], ["member_missing"])
    with step("the doctor knows a server that waits for its donor"):
        third.wipe()
        third.config = "wsrep_sst_donor=nobody"
        third.start()
        wait("it says so", lambda: "n3 runs, but has not joined" in tool(cluster, "doctor")[1], 30, 0.2)
    with step("and a cluster that waits after a crash"):
        for one in cluster.servers:
            one.kill()
        first.restart()
        wait("it says so", lambda: "No quorum" in tool(cluster, "doctor")[1].splitlines()[-1], 30, 0.2)


@fault("failed-sst", "a joiner's own log says why its SST has failed at the donor", method="mariabackup")
def failed_sst(cluster, given):
    third = cluster.servers[2]
    with step("the donors' scripts cannot log in"):
        third.stop()
        third.wipe()
        for one in cluster.running():
            one.query("SET GLOBAL wsrep_sst_auth='nobody:wrong'")
        third.start()
        wait("n3 names the donor", lambda: "the donor's script has failed" in third.log()
             or "or in the error log of n" in third.log())


@fault("confined", "a donor that may not read /proc/net/tcp gives an SST")
def confined(cluster, given):
    first, second, third = cluster.servers
    with step("n1 is confined, and the only donor"):
        third.stop()
        second.stop()
        first.stop()
        preload(cluster, "confined")
        first.start("--wsrep-new-cluster")
        first.wait_synced(1)
    with step("n2 takes an SST"):
        second.wipe()
        second.start()
        cluster.wait_synced()
        cluster.check_equal()
