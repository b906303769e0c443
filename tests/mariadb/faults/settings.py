# What administrators do with a server's configuration: they edit it server by server, give it to the
# hauberk command, and follow the advice of the error log.
import pathlib
import re
import subprocess

from faults import fault, load
from faults.security import in_force, lines_with
from server import NEVER
from steps import demand, step, wait


@fault("edited-timeouts", "timeouts are edited server by server under load, in a plaintext cluster: all"
       " servers join, and the new values come into force", tls=False)
def edited_timeouts(cluster, _):
    first, second, third = cluster.servers

    def all_have(seconds):
        return all(f"evs.suspect_timeout = PT{seconds}S;" in in_force(one) for one in cluster.servers)

    with load(cluster, first):
        for one in (third, second):
            with step(f"{one.name} starts with the new values"):
                one.stop()
                one.options = "evs.suspect_timeout=PT8S;evs.inactive_timeout=PT20S"
                one.restart()
                cluster.wait_synced()
                wait("all have them", lambda: all_have(8))
        with step("an empty server with other values joins, and the statement in its log puts them in force"):
            third.stop()
            third.wipe()
            third.options = "evs.suspect_timeout=PT6S"
            third.start()
            cluster.wait_synced(120)
            demand("it has the cluster's", all_have(8))
            line = lines_with(third, "other timeouts than the cluster")[-1]
            first.query(re.search(r"SET GLOBAL \w+='.*'", line)[0])
            wait("all have its own", lambda: all_have(6))


@fault("tool", "the hauberk command and an arbitrator work from a server's my.cnf as it is, and write"
       " nothing into its data folder")
def tool(cluster, _):
    first, _, third = cluster.servers
    demand(f"{cluster.tool} is built", cluster.tool.is_file())

    def command(server, words):
        return [cluster.tool, *words.split(), "--config", server.folder / "my.cnf"]

    def files(server):
        return {one: one.stat().st_mtime_ns for one in (server.folder / "data").iterdir()}

    for words in ("status", "links", "rotate socket.ssl_compression=lz4", "doctor", "member weight n2 2",
                  "rotate --leaves", "rotate socket.ssl_compression=none"):
        with step(words):
            done = subprocess.run(command(first, words), capture_output=True, text=True, timeout=90)
            demand(f"it succeeds:\n{done.stdout}{done.stderr}", done.returncode == 0)
            demand("it advises to remove no line of the server", not re.search("wsrep_.*remove", done.stdout))
    with step("an arbitrator takes the place of a server"):
        third.stop()
        before = files(third)
        arbitrate = command(third, "node --stay --options pc.arbitrator=yes")
        inside = [*arbitrate, "--options", f"node.state_dir={third.folder}/data"]
        refused = subprocess.run(inside, capture_output=True, timeout=30)
        demand("not with the server's folder", refused.returncode == 2)
        nowhere = subprocess.DEVNULL
        own = cluster.folder / "arbitrator"
        own.mkdir()
        arbitrate += ["--options", f"node.state_dir={own}"]
        with subprocess.Popen(arbitrate, stdin=nowhere, stdout=nowhere, stderr=nowhere) as node:
            try:
                first.wait_synced(3)
            finally:
                node.terminate()
        demand("the server's folder is as it was", files(third) == before)


@fault("advice", "the log's way from TLS back to plaintext works, and keeps the data")
def advice(cluster, _):
    first = cluster.servers[0]
    first.query("CREATE DATABASE kept")
    for one in reversed(cluster.servers):
        one.stop()
    cluster.tls = False
    with step("the start without TLS is refused, in a server's words"):
        first.restart("--wsrep-new-cluster")
        first.wait_end()
        steps = "delete only the file hauberk.gvwstate.dat at each, and run galera_new_cluster"
        demand("the log names the steps", lines_with(first, steps))
        demand("it has no word of the library", not re.search("node.state_dir|pc.bootstrap=", first.log()))
    with step("the steps are taken"):
        for one in cluster.servers:
            (one.folder / "data/hauberk.gvwstate.dat").unlink()
        demand("it knows its position", first.restart("--wsrep-new-cluster") != NEVER)
        first.wait_synced(1)
        for one in cluster.servers[1:]:
            one.restart()
        cluster.wait_synced(120)
        for one in cluster.servers:
            one.query("USE kept")
        cluster.check_equal()


# As operators for Kubernetes, an Ansible role, a Helm chart and a cloud's templates write them.
SHIPPED = (
    "pc.wait_prim_timeout=PT5S;gcache.recover=no;socket.ssl_cipher=AES128-SHA256;",
    "pc.wait_prim_timeout=PT5S;gcache.recover=no;socket.ssl_cipher=ECDHE-RSA-AES256-GCM-SHA384;",
    "socket.ssl=true;socket.dynamic=true;ist.recv_bind=127.0.0.1",
    "gcache.size=256M;gcs.fc_limit=64",
    "pc.wait_prim=FALSE;gmcast.peer_timeout=PT15S;gcs.fc_limit=160;gcs.fc_factor=0.8;gcs.fc_master_slave=yes",
    "evs.keepalive_period=PT3S; evs.suspect_timeout=PT30S; evs.inactive_timeout=PT1M;"
    " evs.install_timeout=PT1M; evs.send_window=512; evs.user_send_window=512")


@fault("shipped-options", "two servers replicate with the options of widely used deployments, with RSA"
       " certificates, and with their CA among those of the system")
def shipped_options(cluster, _):
    first, second, _ = cluster.servers
    for one in reversed(cluster.servers):
        one.stop()
        cluster.openssl("req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=server",
                        "-CA", "ca.pem", "-CAkey", "ca-key.pem", "-addext", "basicConstraints=CA:FALSE",
                        "-keyout", f"{one.name}-key.pem", "-out", f"{one.name}.pem")
    with open(cluster.folder / "certificates/ca.pem", "a") as bundle:
        bundle.write(pathlib.Path("/etc/ssl/certs/ca-certificates.crt").read_text())
    for cluster.options in SHIPPED:
        with step(cluster.options[:80]):
            first.start("--wsrep-new-cluster")
            first.wait_synced(1)
            second.start()
            cluster.wait_synced()
            second.query("UPDATE hauberk.hot SET hits = hits + 1")
            cluster.check_equal()
            second.stop()
            first.stop()
