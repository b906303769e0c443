# The health check, and the HAProxy configuration of docs/load-balancers.md with the addresses of a test.
import contextlib
import http.client
import pathlib
import re
import socket
import subprocess

from client import Client, Lost
from cluster import free_ports
from faults import fault
from steps import demand, step, wait
from writer import Writer

PAGE = pathlib.Path(__file__).resolve().parents[3] / "docs/load-balancers.md"
STOCK_DEFAULTS = "defaults\n  mode http\n  option httplog\n  timeout connect 5000\n"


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
        """The servers that so many clients get, all at a time."""
        try:
            with contextlib.ExitStack() as ends:
                clients = [ends.enter_context(self.connect()) for _ in range(count)]
                return {one.query("SELECT @@wsrep_node_name")[0][0] for one in clients}
        except Lost:
            return set()


@contextlib.contextmanager
def haproxy(cluster):
    text = re.findall(r"```haproxy\n(.*?)```", PAGE.read_text(), re.S)[0]
    one_writer, all_servers, *_ = free_ports(1)[0]
    text = text.replace("*:3306", f"127.0.0.1:{one_writer}").replace("*:3307", f"127.0.0.1:{all_servers}")
    for server in cluster.servers:
        text = text.replace(f"db{server.name[1:]}:3306 port 9200",
                            f"127.0.0.1:{server.ports.client} port {server.ports.transfer}")
    demand("the page names no other address", ":3306" not in text)
    config = cluster.folder / "haproxy.cfg"
    config.write_text(STOCK_DEFAULTS + text)
    with open(cluster.folder / "haproxy.log", "w") as log:
        process = subprocess.Popen(["haproxy", "-db", "-f", config], env=cluster.environment, stdout=log,
                                   stderr=log)
    try:
        yield Port(one_writer), Port(all_servers)
    finally:
        process.kill()
        process.wait()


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


@fault("balancers", "HAProxy sends clients only to Synced servers, and writers to one at a time")
def balancers(cluster, given):
    switch_on(cluster)
    crowd(cluster.servers[0])
    for statement in ("CREATE USER app@localhost, app@'127.0.0.1'",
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

    with haproxy(cluster) as (one_writer, all_servers), Writer(one_writer) as rows:
        with step("all three take clients"):
            first = expect(set(by_name))
        with step("the writers' server is desynced, and they move for good"):
            first.query("SET GLOBAL wsrep_desync=ON")
            demand("it says so", health(first) == (503, "Donor/Desynced\n"))
            second = expect(set(by_name) - {first.name})
            first.query("SET GLOBAL wsrep_desync=OFF")
            demand("they stay", expect(set(by_name)) is second)
        with step("their next server freezes") as now:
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
