# The health check, and the HAProxy configuration of docs/load-balancers.md with the addresses of a test.
import concurrent.futures
import contextlib
import http.client
import os
import pathlib
import re
import signal
import socket
import subprocess
import time

from client import Client, Lost
from cluster import free_ports
from faults import fault
from steps import demand, step, wait
from writer import Writer

PAGE = pathlib.Path(__file__).resolve().parents[3] / "docs/load-balancers.md"
STOCK_DEFAULTS = "defaults\n  mode http\n  option httplog\n  timeout connect 5000\n"
HANDS_OVER_AFTER = 11  # seconds: a younger HAProxy still waits for tables from its peers


def health(server, method="GET"):
    link = http.client.HTTPConnection("127.0.0.1", server.ports.transfer, timeout=10)
    with contextlib.closing(link):
        link.request(method, "/any")
        answer = link.getresponse()
        return answer.status, answer.read().decode()


class Port:
    """Of HAProxy. To a writer it is a server."""
    name = "HAProxy"

    def __init__(self, number):
        self.number = number

    def connect(self, timeout=10):
        return Client(("127.0.0.1", self.number), user="app", timeout=timeout)

    def reaches(self, count=6):
        """The servers that so many clients get, which all connect at once."""
        with contextlib.ExitStack() as ends, concurrent.futures.ThreadPoolExecutor(count) as pool:
            try:
                return set(pool.map(lambda _: name_at(ends.enter_context(self.connect())), range(count)))
            except Lost:
                return set()


def name_at(client):
    """The name of its server, or None if the connection is closed."""
    try:
        return client.value("SELECT @@wsrep_node_name")
    except Lost:
        return None


class HAProxy:
    """In the mode in which its service runs it."""

    def __init__(self, cluster):
        text = re.findall(r"```haproxy\n(.*?)```", PAGE.read_text(), re.S)[0]
        one_writer, all_servers, peer, _ = free_ports(1)[0]
        replacements = {"*:3306": f"127.0.0.1:{one_writer}", "*:3307": f"127.0.0.1:{all_servers}",
                        ":9201": f":{peer}", "hard-stop-after 1m": "hard-stop-after 5s"}
        for server in cluster.servers:
            replacements[f"db{server.number}:3306 port 9200"] = (
                f"127.0.0.1:{server.ports.client} port {server.ports.transfer}")
        for theirs, ours in replacements.items():
            demand(f"the page has '{theirs}'", theirs in text)
            text = text.replace(theirs, ours)
        demand("the page names no other address", ":3306" not in text)
        self.one_writer, self.all_servers = Port(one_writer), Port(all_servers)
        config, self.log = cluster.folder / "haproxy.cfg", cluster.folder / "haproxy.log"
        config.write_text(STOCK_DEFAULTS + text)
        with open(self.log, "w") as log:
            self.process = subprocess.Popen(["haproxy", "-W", "-db", "-f", config], env=cluster.environment,
                                            stdout=log, stderr=log, start_new_session=True)
        self.started = time.monotonic()

    def loads(self):
        return self.log.read_text().count("Loading success")

    def reload(self):
        """Returns the servers that new writers reach meanwhile."""
        wait("HAProxy can hand its table over", lambda: time.monotonic() > self.started + HANDS_OVER_AFTER)
        loads, reached = self.loads(), set()
        # Until its last reload is over, the master may ignore the signal.
        wait("the old processes have ended", lambda: self.log.read_text().count("Former worker") >= loads - 1)

        def has_loaded():
            is_new = self.loads() > loads
            reached.update(self.one_writer.reaches())
            return is_new
        self.process.send_signal(signal.SIGUSR2)
        wait("HAProxy has a new process", has_loaded, 10, every=0)
        return reached

    def close(self):
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()


def switch_on(cluster):
    last = cluster.servers[-1]
    with step("a server does not start if the port is taken"), socket.create_server(("127.0.0.1", 0)) as own:
        last.stop()
        last.options = f"node.health_addr=127.0.0.1:{own.getsockname()[1]}"
        last.start()
        last.wait_end()
        demand("it says why", f"cannot listen at {last.options}: Address already in use" in last.log())
    with step("the servers get the option one by one"):
        for server, host in zip(reversed(cluster.servers), ("127.0.0.1", "localhost", "127.0.0.1")):
            if server.runs():
                server.stop()
            server.options = f"node.health_addr={host}:{server.ports.transfer}"
            server.start()
            cluster.wait_synced()
            demand("it answers", health(server) == (200, "Synced\n") and health(server, "HEAD") == (200, ""))


def crowd(server):
    with step("callers that say nothing keep nobody out"), contextlib.ExitStack() as ends:
        address = ("127.0.0.1", server.ports.transfer)
        silent = [ends.enter_context(socket.create_connection(address, 10)) for _ in range(300)]
        demand("the check is answered", health(server) == (200, "Synced\n"))
        demand("the last of them is answered, too", silent[-1].recv(1000).endswith(b"Synced\n"))


def check_reloads(proxy, server):
    with step("clients that connect at once reach one server"):
        for _ in range(10):
            demand(f"all reach {server.name}", proxy.one_writer.reaches() == {server.name})
    with step("the writers stay when HAProxy is reloaded"):
        for _ in range(2):
            with proxy.one_writer.connect() as client:
                reached = proxy.reload()
                demand(f"new clients reach {server.name}, not {reached}", reached == {server.name})
                demand("an old client stays connected", name_at(client) == server.name)
    with step("an old process, which checks no server, closes its connections"):
        with proxy.one_writer.connect() as client:
            proxy.reload()
            wait("the connection is closed", lambda: name_at(client) is None, 20)


def check_global_locks(proxy, by_name):
    """`mariadb-dump --lock-all-tables` holds this lock."""
    lock = "FLUSH TABLES WITH READ LOCK"
    with step("the writers' port cuts a global read lock off"), proxy.one_writer.connect() as dump:
        dump.query(lock)
        wait("the connection is closed", lambda: name_at(dump) is None, 20)
    wait("all take clients", lambda: proxy.all_servers.reaches() == set(by_name), 20)
    with proxy.all_servers.connect() as dump:
        server = by_name[name_at(dump)]
        with step("the other port keeps it"):
            dump.query(lock)
            others = set(by_name) - {server.name}
            wait("the server is out", lambda: proxy.all_servers.reaches() == others, 20)
            demand("the connection is open", name_at(dump) == server.name)
        with step("with strict isolation, the page's line keeps a monitor's SELECT from waiting"):
            check_monitor(server, by_name[min(others)])


def check_monitor(paused, other):
    """A server under a global read lock applies nothing, like one that runs a long ALTER TABLE."""
    def answers(user):
        with Client(("127.0.0.1", paused.ports.client), user=user, timeout=3) as client:
            return name_at(client) is not None
    line, = re.findall(r"^init_connect=.*$", PAGE.read_text(), re.M)
    paused.query(f"SET GLOBAL wsrep_sync_wait=1, GLOBAL {line}")
    other.query("INSERT INTO hauberk.written VALUES (0, 0)")
    demand("a client waits", not answers("app"))
    demand("the monitor does not", answers("monitor"))
    paused.query("SET GLOBAL wsrep_sync_wait=0, GLOBAL init_connect=''")


@fault("balancers", "HAProxy sends clients only to Synced servers, and writers to one at a time")
def balancers(cluster, given):
    switch_on(cluster)
    crowd(cluster.servers[0])
    for statement in ("CREATE USER app@localhost, app@'127.0.0.1', monitor@'127.0.0.1'",
                      "GRANT RELOAD ON *.* TO app@'127.0.0.1'",
                      "GRANT ALL ON hauberk.* TO app@localhost, app@'127.0.0.1'"):
        cluster.servers[0].query(statement)
    by_name = {server.name: server for server in cluster.servers}

    def expect(synced):
        """Returns the writer's server."""
        wait(f"clients reach {synced}", lambda: all_servers.reaches() == synced, 20)
        wait("writers reach one of them", lambda: len(now := one_writer.reaches()) == 1 and now <= synced, 20)
        rows.wait_more()
        name, = one_writer.reaches()
        return by_name[name]

    with contextlib.closing(HAProxy(cluster)) as proxy, Writer(proxy.one_writer) as rows:
        one_writer, all_servers = proxy.one_writer, proxy.all_servers
        with step("all three take clients"):
            first = expect(set(by_name))
        with step("the writers' server is desynced, and they move for good"):
            first.query("SET GLOBAL wsrep_desync=ON")
            demand("it says so", health(first) == (503, "Donor/Desynced\n"))
            second = expect(set(by_name) - {first.name})
            first.query("SET GLOBAL wsrep_desync=OFF")
            demand("they stay", expect(set(by_name)) is second)
        demand("a fresh HAProxy would choose another server", second is not cluster.servers[0])
        check_reloads(proxy, second)
        check_global_locks(proxy, by_name)
        with step("their next server freezes") as now:
            second = expect(set(by_name))
            second.freeze()
            third = expect(set(by_name) - {second.name})
            now.note(f"no commits for {rows.gap()[0]:.1f} s")
        with step("a server without a quorum says so"):
            other, = set(cluster.servers) - {second, third}
            other.freeze()
            wait("it answers 503", lambda: health(third) == (503, "Initialized\n"), 30)
            second.thaw()
            other.thaw()
            cluster.wait_synced()
            last = expect(set(by_name))
        with step("their server is killed"):
            last.kill()
            expect(set(by_name) - {last.name})
    with step("no acknowledged row is lost") as now:
        now.note(f"{rows.check(cluster.running())} rows")
