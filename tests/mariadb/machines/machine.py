# A small Debian machine: its own network, host name and changes to this machine's files. Needs root.
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile

from chaos.system import call, inside, processes_in
from client import Client, Lost, SqlError
from steps import demand, wait

# $1: the machine's folder, $2: its host name. It lasts until its input ends.
BOOT = """
hostname "$2"
mount -t tmpfs changes "$1/changes"
number=0
for tree in /etc /usr /var; do
  changes=$1/changes/$((number += 1))
  mkdir -p "$changes/upper" "$changes/work"
  mount -t overlay overlay -o "lowerdir=$tree,upperdir=$changes/upper,workdir=$changes/work" "$tree"
done
mount -t tmpfs run /run
mkdir /run/mysqld
mount --bind "$1/run" /run/mysqld
mount --bind "$1/data" /var/lib/mysql
echo up
exec cat
"""
SMALL = ("innodb_buffer_pool_size=32M", "innodb_log_file_size=8M")


class Machine:
    def __init__(self, site, name, host_name):
        self.site, self.name, self.folder = site, name, site.folder / name
        self.server = None
        for part in ("changes", "run", "data"):
            (self.folder / part).mkdir(parents=True)
            shutil.chown(self.folder / part, "mysql", "mysql")
        (self.folder / "log").touch()
        call("ip", "netns", "add", name)
        with inside(name):
            self.keeper = subprocess.Popen(
                ["unshare", "--mount", "--uts", "sh", "-ec", BOOT, "boot", self.folder, host_name],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        demand(f"{name} has its own files", self.keeper.stdout.readline() == b"up\n")
        self.run("rm -f /etc/hosts /etc/resolv.conf; ip link set lo up")
        self.write("/etc/resolv.conf", "nameserver 127.0.0.1\n")  # nobody: an unknown name fails at once
        self.write("/etc/hosts", f"127.0.0.1 localhost\n::1 localhost\n127.0.1.1 {host_name}\n" +
                   "".join(f"10.7.0.{n} db{n}\n" for n in range(1, 5) if f"db{n}" != host_name))

    def command(self, script):
        return ["nsenter", f"--target={self.keeper.pid}", "--mount", "--uts", "--net", "bash", "-ec", script]

    def run(self, script, text=""):
        return call(*self.command(script), text=text)

    def path(self, path):
        """How this process reaches a file of the machine."""
        return pathlib.Path(f"/proc/{self.keeper.pid}/root{path}")

    def write(self, path, text, mode=0o644):
        self.path(path).write_text(text)
        self.path(path).chmod(mode)

    def plug(self, address, into=None):
        """Connects eth0 to the switch, or to the end `inner` at another machine."""
        if into:
            call("ip", "-netns", into.name, "link", "add", "inner", "type", "veth",
                 "peer", "eth0", "netns", self.name)
        else:
            call("ip", "link", "add", self.name, "type", "veth", "peer", "eth0", "netns", self.name)
            call("ip", "link", "set", self.name, "master", "switch", "up")
        self.run(f"ip link set eth0 up; ip address add {address}/24 dev eth0")
        return self

    def configure(self, *lines, peers="db1,db2,db3", options="", provider=None):
        """Beside Debian's own configuration, whose bind-address is 127.0.0.1."""
        shutil.copy(provider or self.site.provider, self.path("/usr/lib/provider.so"))
        self.write("/etc/mysql/mariadb.conf.d/90-test.cnf", "\n".join((
            "[mariadbd]", "wsrep_on=ON", "binlog_format=ROW", "innodb_autoinc_lock_mode=2", *SMALL,
            "skip_name_resolve", "wsrep_provider=/usr/lib/provider.so",
            f"wsrep_cluster_address=gcomm://{peers}", f'wsrep_provider_options="{options}"', *lines, "")))
        return self

    def install_data(self):
        """The system's tables, as the package makes them."""
        first = self.site.folder / "first"
        if not first.exists():
            self.run("mariadb-install-db --no-defaults --user=mysql --datadir=/var/lib/mysql --force "
                     f"--skip-test-db --{' --'.join(SMALL)}")
            call("cp", "-a", self.folder / "data", first)
        elif not (self.folder / "data/mysql").exists():
            call("cp", "-a", f"{first}/.", self.folder / "data")

    def spawn(self, script):
        with open(self.folder / "log", "ab") as log:
            return subprocess.Popen(self.command(script), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                    start_new_session=True)

    def start(self, arguments=""):
        self.install_data()
        self.server = self.spawn(f"exec mariadbd --user=mysql {arguments}")
        return self

    def stop(self, patience=60):
        """Sends TERM to the server alone, and returns its exit code."""
        self.server.terminate()
        wait(f"{self.name} has ended", lambda: self.server.poll() is not None, patience)
        return self.server.returncode

    def log(self):
        return (self.folder / "log").read_text(errors="replace")

    def wait_for_line(self, *parts, count=1, patience=60):
        def lines():
            found = [line for line in self.log().splitlines() if all(part in line for part in parts)]
            return found if len(found) >= count else None
        return wait(f"the log of {self.name} has {count} lines with {parts}", lines, patience, every=0.2)

    def query(self, text):
        with Client(self.folder / "run/mysqld.sock") as client:
            return client.query(text)

    def wait_synced(self, size):
        def is_synced():
            demand(f"{self.name} runs", not self.server or self.server.poll() is None)
            try:
                status = dict(self.query("SHOW STATUS LIKE 'wsrep_%'"))
            except (Lost, SqlError):
                return False
            shown = [status.get(f"wsrep_{key}") for key in ("local_state_comment", "cluster_size", "ready")]
            return shown == ["Synced", str(size), "ON"]
        wait(f"{self.name} is synced in a cluster of {size}", is_synced, 120, every=0.2)

    def close(self):
        def kill_all():
            left = processes_in(self.name)
            for pid in left:
                try:
                    os.kill(pid, signal.SIGKILL)
                except ProcessLookupError:
                    pass
            return not left
        wait(f"all processes of {self.name} have ended", kill_all)
        subprocess.run(["ip", "link", "delete", self.name], capture_output=True)  # if it is at the switch
        call("ip", "netns", "delete", self.name)


class Site:
    """Machines at one switch, in the namespaces of this process (`chaos.system.withdraw`)."""

    def __init__(self, provider, older, keep):
        self.provider, self.older, self.keep, self.machines = provider, older, keep, []
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="hauberk-machines."))
        self.folder.chmod(0o755)
        call("ip", "link", "add", "switch", "up", "type", "bridge")

    def add(self, name, host_name=None):
        self.machines.append(Machine(self, name, host_name or name))
        return self.machines[-1]

    def servers(self, count, host_name=None):
        """db1 at 10.7.0.1, and so on."""
        return [self.add(f"db{n}", host_name).plug(f"10.7.0.{n}") for n in range(1, count + 1)]

    def close(self):
        for machine in self.machines:
            machine.close()
        call("ip", "link", "delete", "switch")
        if self.keep:
            print(f"the logs are in {self.folder}")
        else:
            shutil.rmtree(self.folder)


def form_cluster(machines):
    """The first bootstraps, and the others join one by one."""
    for size, machine in enumerate(machines, 1):
        machine.start("--wsrep-new-cluster" if size == 1 else "").wait_synced(size)
    check_replication(machines)


def check_replication(machines):
    """A row from each server reaches all."""
    machines[0].query("CREATE DATABASE IF NOT EXISTS shop")
    machines[0].query("CREATE OR REPLACE TABLE shop.t (name VARCHAR(9) PRIMARY KEY)")
    for machine in machines:
        machine.query(f"SET STATEMENT wsrep_sync_wait=15 FOR INSERT INTO shop.t VALUES ('{machine.name}')")
    for machine in machines:
        rows = machine.query("SET STATEMENT wsrep_sync_wait=15 FOR SELECT name FROM shop.t")
        demand(f"{machine.name} has a row of each server: {rows}", len(rows) == len(machines))
