# One MariaDB server of a test's cluster: its configuration, its process, its position after a crash, what it says.
import json, os, pathlib, re, shutil, signal, subprocess, time

from client import Client, Lost, SqlError
from steps import demand, wait

# With that plugin, a server refuses the manual's SET GLOBAL wsrep_provider_options.
CONFIG = """[mariadb-11.8]
plugin-wsrep-provider=OFF
[mysqld]
datadir={folder}/data
tmpdir={folder}/tmp
socket={folder}/sock
pid-file={folder}/pid
log-error={folder}/error.log
port={ports.client}
bind-address=127.0.0.1
skip-name-resolve
innodb_buffer_pool_size=48M
innodb_log_file_size=48M
innodb_flush_log_at_trx_commit=2
innodb_autoinc_lock_mode=2
innodb_buffer_pool_load_at_startup=OFF
innodb_buffer_pool_dump_at_shutdown=OFF
performance_schema=OFF
aria_pagecache_buffer_size=8M
key_buffer_size=1M
max_connections=200
max_allowed_packet=1G
binlog_format=ROW
default_storage_engine=InnoDB
wsrep_on=ON
wsrep_provider={provider}
wsrep_provider_options="{options}"
wsrep_cluster_name=hauberk-test
wsrep_cluster_address=gcomm://{addresses}
wsrep_node_name={name}
wsrep_node_address={host}:{ports.group}
wsrep_node_incoming_address=127.0.0.1:{ports.client}
wsrep_sst_method={method}
wsrep_sst_auth=root:
wsrep_sst_receive_address=127.0.0.1:{ports.copy}
wsrep_slave_threads=4
{config}
"""
NEVER = "00000000-0000-0000-0000-000000000000:-1"
ACCOUNT = "mysql" if os.geteuid() == 0 else None  # a copy by rsync fails for a server that runs as root


class Server:
    host = "127.0.0.1"  # where the other servers reach it

    def __init__(self, cluster, number, ports):
        self.cluster, self.number, self.name, self.ports = cluster, number, f"n{number}", ports
        self.folder = cluster.folder / self.name
        self.process = None
        self.kills = 0
        self.provider = cluster.provider
        self.config = ""   # lines of my.cnf for this one alone
        self.options = ""  # options of the provider for this one alone
        for each in (self.folder, self.folder / "data", self.folder / "tmp"):
            each.mkdir()
            cluster.give(each)

    # --- its process

    def start(self, *arguments):
        """Only starts it: see `wait_synced`."""
        demand(f"{self.name} is started while it runs", not self.runs())
        self.process = self.spawn(*arguments)

    def spawn(self, *arguments, **how):
        path = self.folder / "my.cnf"
        path.write_text(self.cluster.configure(self, CONFIG))
        if ACCOUNT: how |= {"user": ACCOUNT, "group": ACCOUNT, "extra_groups": []}
        return subprocess.Popen([self.cluster.program, f"--defaults-file={path}", *arguments], cwd=self.folder,
                                stdin=subprocess.DEVNULL, stdout=how.pop("stdout", subprocess.DEVNULL), stderr=subprocess.STDOUT,
                                env=self.cluster.environment, start_new_session=True, **how)

    def runs(self):
        return self.process is not None and self.process.poll() is None

    def stop(self, patience=60):
        """In order, by SIGTERM."""
        self.process.send_signal(signal.SIGTERM)
        self.wait_end(patience)
        demand(f"{self.name} ends in order, not with {self.process.returncode}", self.process.returncode == 0)

    def wait_end(self, patience=60):
        try:
            self.process.wait(patience)
        except subprocess.TimeoutExpired:
            demand(f"{self.name} has ended within {patience} s", False)

    def kill(self):
        self.kills += 1
        self.process.kill()
        self.process.wait()

    def freeze(self): self.process.send_signal(signal.SIGSTOP)

    def thaw(self): self.process.send_signal(signal.SIGCONT)

    def recover(self):
        """The position its storage engine has reached, as `galera_recovery` asks for it."""
        asked = self.spawn("--wsrep-recover", "--skip-networking", "--skip-log-error", stdout=subprocess.PIPE)
        said = asked.communicate()[0].decode(errors="replace")
        found = re.findall(r"WSREP: Recovered position:\s*(\S+)", said)
        demand(f"{self.name} tells its position:\n{said[-2000:]}", found)
        return found[-1]

    def restart(self, *arguments):
        """Starts it as systemd does: with the position that it recovers."""
        position = self.recover()
        self.start(f"--wsrep_start_position={position}", *arguments)
        return position

    def wipe(self):
        """An empty data folder, as on a new machine."""
        for each in ("data", "tmp"):
            shutil.rmtree(self.folder / each)
            (self.folder / each).mkdir()
            self.cluster.give(self.folder / each)

    # --- what it says

    def connect(self, **how): return Client(self.folder / "sock", **{"password": self.cluster.password} | how)

    def query(self, text, sync=False, **how):
        """Over a connection of its own; `sync`: after all that was committed elsewhere is here."""
        with self.connect(**how) as client:
            if sync:
                client.query("SET SESSION wsrep_sync_wait=1")
                client.query("SELECT 1 FROM mysql.user LIMIT 1")
            return client.query(text)

    def set_option(self, key, value):
        """As a variable of its own, if the server has the plugin wsrep-provider."""
        variable = "wsrep_provider_" + key.replace(".", "_")
        if self.query(f"SHOW VARIABLES WHERE variable_name = '{variable}'"):
            self.query(f"SET GLOBAL {variable} = '{value}'")
        else:
            self.query(f"SET GLOBAL wsrep_provider_options = '{key}={value}'")

    def value(self, text, **how): return self.query(text, **how)[0][0]

    def status(self, client=None):
        """Its wsrep variables, without the prefix; none while it takes no client."""
        try:
            ask = "SHOW GLOBAL STATUS LIKE 'wsrep\\_%'"
            rows = client.query(ask) if client else self.query(ask, timeout=5)
            return {name.removeprefix("wsrep_"): value for name, value in rows}
        except (Lost, SqlError):
            return {}

    def is_synced(self, size=None):
        now = self.status()
        return ((now.get("ready"), now.get("local_state"), now.get("cluster_status")) == ("ON", "4", "Primary")
                and size in (None, int(now["cluster_size"])))

    def wait_synced(self, size=None, patience=60):
        def condition():
            demand(f"{self.name} runs, and has not ended with {self.process.returncode}", self.runs())
            return self.is_synced(size)
        wait(f"{self.name} is synced" + (f" in a group of {size}" if size else ""), condition, patience)

    def log(self):
        """Its error log, from its first start on."""
        try:
            return (self.folder / "error.log").read_text(errors="replace")
        except FileNotFoundError:
            return ""

    def wait_on_file(self, position):
        """Until its history file reaches that far, if it has one of ours."""
        path = self.folder / "data/hauberk.galera.cache"

        def last():
            said = subprocess.run([self.cluster.tool, "log", "--json", path], stdout=subprocess.PIPE).stdout
            return json.loads(said)["last"]
        if path.exists():
            wait(f"the history file of {self.name} has position {position}", lambda: last() >= position)

    def saved_state(self):
        """What `grastate.dat` says, which a starting server goes by."""
        try:
            lines = (self.folder / "data/grastate.dat").read_text().splitlines()
        except FileNotFoundError:
            return {}
        return dict(map(str.strip, line.split(":", 1)) for line in lines if ":" in line)
