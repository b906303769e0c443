# Pacemaker's agent for Galera, without Pacemaker: the test calls its actions, and files stand in for the cluster's attributes.
# `stop` and `demote` are never called, since they remove a lock file of the machine's own server.
import os, signal, subprocess

from server import ACCOUNT, CONFIG
from steps import demand, wait

AGENT = "/usr/lib/ocf/resource.d/heartbeat/galera"
SUCCESS, FAILURE, NOT_RUNNING, PROMOTED = 0, 1, 7, 8
PROGRAMS = {
    "crm_attribute": """node=$OCF_RESKEY_CRM_meta_on_node name=score action=get
while [ $# -gt 0 ]; do
  case $1 in -N) node=$2; shift ;; --name) name=$2; shift ;; -v) action=set value=$2; shift ;; -D) action=delete ;; esac
  shift
done
file={folder}/attributes/$node.$name
case $action in get) cat "$file" ;; set) echo "$value" >"$file" ;; delete) rm -f "$file" ;; esac""",
    "crm_mon": "cat {folder}/resources",
    "cibadmin": "",
    # The agent gives its client no configuration, and starts the server in an empty environment.
    "client": 'exec mariadb --no-defaults --protocol=socket --socket="$OCF_RESKEY_socket" "$@"',
    "server": 'exec env {environment} mariadbd-safe "$@" --skip-kill-mysqld --skip-syslog',
}


def obstacle():
    """Why the agent cannot run here, if so."""
    if not ACCOUNT: return "it needs root"
    for path in ("/etc/default/clustercheck", "/etc/sysconfig/clustercheck"):
        if os.path.exists(path): return f"it would read {path}"


class Pacemaker:
    def __init__(self, cluster):
        self.cluster, self.folder = cluster, cluster.folder / "pacemaker"
        (self.folder / "attributes").mkdir(parents=True)
        environment = " ".join(f"'{name}={value}'" for name, value in cluster.environment.items())
        for name, text in PROGRAMS.items():
            (self.folder / name).write_text(f"#!/bin/sh\n{text.format(folder=self.folder, environment=environment)}\n")
        for one in (self.folder, *self.folder.iterdir()): one.chmod(0o755)
        self.forget()

    def forget(self):
        """As after a restart of all machines."""
        for one in (self.folder / "attributes").iterdir(): one.unlink()
        (self.folder / "resources").write_text("")

    def attribute(self, server, name):
        path = self.folder / f"attributes/{server.name}.galera-{name}"
        return path.read_text().strip() if path.exists() else None

    def call(self, server, action, expected=SUCCESS):
        addresses = {one.name: f"127.0.0.1:{one.ports.group}" for one in self.cluster.servers}
        (server.folder / "my.cnf").write_text(self.cluster.configure(server, CONFIG))
        keys = {"binary": self.folder / "server", "client_binary": self.folder / "client", "config": server.folder / "my.cnf",
                "datadir": server.folder / "data", "log": server.folder / "error.log", "pid": server.folder / "pid",
                "socket": server.folder / "sock", "user": ACCOUNT, "group": ACCOUNT, "check_user": "root",
                "wsrep_cluster_address": "gcomm://" + ",".join(addresses.values()),
                "cluster_host_map": ";".join(f"{name}:{address}" for name, address in addresses.items()),
                "CRM_meta_on_node": server.name, "CRM_meta_promotable": "true", "CRM_meta_interval": 10000,
                "crm_feature_set": "3.16.2"}
        environment = self.cluster.environment | {f"OCF_RESKEY_{name}": str(value) for name, value in keys.items()} | {
            "OCF_ROOT": "/usr/lib/ocf", "OCF_RESOURCE_INSTANCE": "galera", "SHELL": "/bin/bash",
            "HA_SBIN_DIR": str(self.folder), "HA_RSCTMP": str(self.folder), "TMPDIR": str(server.folder / "tmp")}
        log = self.folder / "log"  # not a pipe: a server that it starts would hold that open
        with log.open("w") as output:
            try:
                code = subprocess.run([AGENT, action], env=environment, cwd=self.folder, stdin=subprocess.DEVNULL, stdout=output,
                                      stderr=output, timeout=90, start_new_session=True).returncode
            except subprocess.TimeoutExpired:
                code = "no end"
        demand(f"the agent's {action} at {server.name} gives {expected}, not {code}:\n{log.read_text()[-2000:]}", code == expected)

    def choose(self):
        """The server that the agent wants to begin with, when none runs."""
        self.forget()
        for one in self.cluster.servers: self.call(one, "start")
        chosen = [one for one in self.cluster.servers if self.attribute(one, "bootstrap") == "true"]
        demand(f"the agent chooses one server, not {[one.name for one in chosen]}", len(chosen) == 1)
        return chosen[0]

    def promote(self, first):
        """Starts all servers, this one first."""
        for one in sorted(self.cluster.servers, key=lambda one: one is not first):
            self.call(one, "promote")
            one.process = Adopted(int((one.folder / "pid").read_text()))
            self.call(one, "monitor", PROMOTED)
            (self.folder / "resources").write_text('<resource id="galera" role="Promoted" active="true" orphaned="false" failed="false"/>\n')


class Adopted:
    """In the place of `Server.process`, for a server that the agent has started. Its exit code is unknown."""

    def __init__(self, pid): self.pid, self.returncode = pid, None

    def poll(self):
        if not os.path.exists(f"/proc/{self.pid}"): self.returncode = 0
        return self.returncode

    def send_signal(self, number): os.kill(self.pid, number)

    def kill(self): self.send_signal(signal.SIGKILL)

    def wait(self, patience=60): wait(f"process {self.pid} has ended", lambda: self.poll() is not None, patience)
