# A cluster of MariaDB servers on loopback, for any wsrep provider: a folder, ports, certificates and processes of its own,
# all gone when the test ends. A server that the machine runs for itself is never touched.
import atexit, collections, os, pathlib, random, shutil, signal, socket, subprocess, sys, tempfile, time

from server import ACCOUNT, Server
from steps import demand, wait

Ports = collections.namedtuple("Ports", "client group transfer copy")
SYSTEM = "('mysql', 'sys', 'information_schema', 'performance_schema')"
NEW_KEY = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
MARK = "HAUBERK_TEST_CLUSTER"  # in the environment of all that a cluster starts, so that its orphans are found


class Cluster:
    server_type = Server

    def __init__(self, provider, count=3, tls=True, method="rsync", config="", options="", keep=False):
        """`config`: more lines of my.cnf; `options`: more options of the provider; `keep`: the folder stays."""
        self.provider, self.tls, self.method = pathlib.Path(provider).resolve(), tls, method
        self.config, self.options, self.keep = config, options, keep
        self.password = ""  # root's
        self.tool = self.provider.parent / "bin/hauberk"  # of the same build, if the provider is ours
        demand(f"{provider} is there", self.provider.is_file())
        self.program = shutil.which("mariadbd", path=f"{os.environ['PATH']}:/usr/sbin")
        demand("mariadbd is installed", self.program)
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="hauberk-mariadb-"))
        self.environment = {"PATH": f"{os.environ['PATH']}:/usr/sbin:/sbin", "LC_ALL": "C", MARK: str(self.folder)}
        self.servers = []
        atexit.register(self.close)
        for one in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP): signal.signal(one, lambda number, _: sys.exit(128 + number))
        self.give(self.folder)
        self.provider = pathlib.Path(shutil.copy(self.provider, self.folder))  # where the servers' account can read it
        self.provider.chmod(0o755)
        if tls: self.make_certificates([f"n{number + 1}" for number in range(count)])
        ports = free_ports(count)
        self.servers = [self.server_type(self, number + 1, ports[number]) for number in range(count)]

    def give(self, path):
        """To the account that the servers run as."""
        if ACCOUNT: shutil.chown(path, ACCOUNT, ACCOUNT)

    def make_certificates(self, names):
        (self.folder / "certificates").mkdir()
        self.make_authority("ca")
        for name in names: self.make_certificate(name)

    def make_authority(self, name):
        self.openssl("req", "-x509", *NEW_KEY, "-days", "30", "-subj", f"/CN={name}",
                     "-keyout", f"{name}-key.pem", "-out", f"{name}.pem")

    def make_certificate(self, name, authority="ca"):
        """With a new key, in the place of the one that this server has."""
        folder = self.folder / "certificates"
        (folder / "extensions").write_text(f"subjectAltName=DNS:{name},DNS:localhost,IP:127.0.0.1\n"
                                           "extendedKeyUsage=serverAuth,clientAuth\n")
        self.openssl("req", *NEW_KEY, "-subj", f"/CN={name}", "-keyout", f"{name}-key.pem", "-out", "request")
        self.openssl("x509", "-req", "-in", "request", "-days", "30", "-CA", f"{authority}.pem", "-CAkey", f"{authority}-key.pem",
                     "-CAcreateserial", "-extfile", "extensions", "-out", f"{name}.pem")

    def openssl(self, *arguments):
        folder = self.folder / "certificates"
        subprocess.run(["openssl", *arguments], cwd=folder, check=True, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        for one in folder.iterdir(): self.give(one)

    def tls_options(self, name):
        folder = self.folder / "certificates"
        return [f"socket.ssl_cert={folder}/{name}.pem", f"socket.ssl_key={folder}/{name}-key.pem",
                f"socket.ssl_ca={folder}/ca.pem"] if self.tls else ["socket.ssl=no"]

    def configure(self, server, template):
        ports = server.ports
        options = [f"base_port={ports.group}", f"gmcast.listen_addr=tcp://{server.host}:{ports.group}",
                   f"ist.recv_addr={server.host}:{ports.transfer}", "gcache.size=64M", self.options, server.options]
        options += self.tls_options(server.name)
        return template.format(folder=server.folder, name=server.name, ports=ports, provider=server.provider, method=self.method,
                               options=";".join(filter(None, options)), config=f"{self.config}\n{server.config}",
                               host=server.host, addresses=",".join(self.addresses()))

    def addresses(self):
        """Of all members, for wsrep_cluster_address."""
        return [f"{one.host}:{one.ports.group}" for one in self.servers]

    # --- all of them

    def install(self, server):
        """The system's tables, in an empty data folder."""
        done = subprocess.run(["mariadb-install-db", "--no-defaults", "--force", f"--datadir={server.folder}/data", "--skip-test-db",
                               "--auth-root-authentication-method=normal", "--innodb-log-file-size=48M", "--skip-log-bin",
                               f"--tmpdir={server.folder}",  # a server that starts removes temporary tables there
                               *([f"--user={ACCOUNT}"] if ACCOUNT else [])], capture_output=True, text=True, env=self.environment,
                              stdin=subprocess.DEVNULL)
        demand(f"mariadb-install-db works:\n{done.stdout[-1000:]}{done.stderr[-1000:]}", done.returncode == 0)

    def start(self, count=None):
        """A new group of the first `count` servers, or of all: the first has the data, the others join by a full copy."""
        first, *others = self.servers[:count]
        self.install(first)
        first.start("--wsrep-new-cluster")
        first.wait_synced(1)
        for one in others: one.start()
        self.wait_synced(120)

    def running(self): return [one for one in self.servers if one.runs()]

    def wait_synced(self, patience=60):
        """All that run are synced, and in one group."""
        running = self.running()
        for one in running: one.wait_synced(len(running), patience)
        # A server that has just joined counts for durable commits a moment later.
        for one in running: wait(f"{one.name} has its keepers", lambda: one.status().get("hauberk_durable") != "CHANGING", patience)

    def check_equal(self):
        """All that run have the same tables with the same rows, and the same routines and accounts."""
        running = self.running()
        contents = [contents_of(one) for one in running]
        for one, content in zip(running[1:], contents[1:]):
            differ = sorted(key for key in contents[0].keys() | content.keys() if contents[0].get(key) != content.get(key))
            demand(f"{running[0].name} and {one.name} have the same data; they differ in {', '.join(differ)}", not differ)
        return len(contents[0])

    def full_copies(self):
        """How often one has given all its data; after a short absence only what was missed is sent."""
        return sum("--role 'donor'" in line and "--bypass" not in line for one in self.servers for line in one.log().splitlines())

    def close(self):
        """Ends all that it has started, and removes its folder."""
        atexit.unregister(self.close)
        for _ in range(50):  # a process that is ending may have started another one
            pids = self.own_processes()
            for pid in pids:
                try:
                    os.kill(pid, signal.SIGKILL)
                except ProcessLookupError:
                    pass
            for one in self.servers: one.runs()  # takes its exit code, or it stays as a zombie
            if not pids: break
            time.sleep(0.05)
        if self.keep: print(f"kept: {self.folder}")
        else: shutil.rmtree(self.folder, ignore_errors=True)

    def own_processes(self):
        """Servers, and the scripts and programs that copy for them: all that have its mark in their environment."""
        mark, found = f"{MARK}={self.folder}".encode(), []
        for entry in os.scandir("/proc"):
            try:
                if entry.name.isdigit() and mark in pathlib.Path(entry.path, "environ").read_bytes().split(b"\0"):
                    found.append(int(entry.name))
            except OSError:
                pass  # it has ended, or is another user's
        return found


# A server that is down, or has not started yet, still owns its ports.
TAKEN_BLOCKS = collections.deque(maxlen=500)


def free_ports(count):
    """Below those that the system gives to outgoing connections, so that a server finds its own again after a restart."""
    def is_free(port):
        with socket.socket() as one:
            try:
                one.bind(("127.0.0.1", port))
            except OSError:
                return False
        return True
    found = []
    while len(found) < count:
        block = range((first := random.randrange(10000, 32000, len(Ports._fields))), first + len(Ports._fields))
        if first not in TAKEN_BLOCKS and all(map(is_free, block)):
            TAKEN_BLOCKS.append(first)
            found.append(Ports(*block))
    return found


def contents_of(server):
    """Name to definition and checksum, once it has applied all that was committed anywhere."""
    with server.connect(timeout=300) as client:
        client.query("SET SESSION wsrep_sync_wait=1")
        tables = [f"`{schema}`.`{name}`" for schema, name in client.query(
            f"SELECT table_schema, table_name FROM information_schema.tables WHERE table_schema NOT IN {SYSTEM}"
            " AND table_type = 'BASE TABLE' ORDER BY 1, 2")]
        result = {name: (without_counter(client.query(f"SHOW CREATE TABLE {name}")[0][1]),
                         client.query(f"CHECKSUM TABLE {name}")[0][1]) for name in tables}
        for name, (definition, _) in result.items():  # CHECKSUM TABLE varies for the same rows with a generated column
            if "GENERATED ALWAYS" in definition: result[name] = definition, sorted(client.query(f"SELECT * FROM {name}"), key=repr)
        result["routines"] = client.query(f"SELECT db, name, type, body FROM mysql.proc WHERE db NOT IN {SYSTEM} ORDER BY 1, 2")
        result["accounts"] = client.query("SELECT Host, User, Priv FROM mysql.global_priv ORDER BY 1, 2")
    return result


def without_counter(definition):
    return " ".join(word for word in definition.split() if not word.startswith("AUTO_INCREMENT="))
