# A source above the cluster and a replica below it, both connected to n1.
import contextlib
import threading
import time
from collections.abc import Callable

from client import Lost, SqlError
from cluster import free_ports
from server import Server

from .checker import Finding
from .site import Site

OUTSIDE = """wsrep_on=OFF
wsrep_provider=none
bind-address=0.0.0.0
innodb_buffer_pool_size=16M
"""
SOURCE = f"{OUTSIDE}server_id=9\ngtid_domain_id=9\nlog_bin\nbinlog_format=MIXED"
REPLICA = f"{OUTSIDE}server_id=8\nreplicate_wild_do_table=fed.%"
# It listens in its own network. Its replication outlasts a lost quorum.
LINKED = "bind-address=0.0.0.0\nwsrep_restart_slave=ON\nslave_net_timeout=3\n"
# An update that is applied twice shows in the counter. An insert that is
# logged twice stops the replica.
TABLES = ("CREATE DATABASE fed",
          "CREATE TABLE fed.counter (id INT PRIMARY KEY, count INT)",
          "CREATE TABLE fed.numbers (id INT PRIMARY KEY)",
          "INSERT INTO fed.counter VALUES (0, 0)")
ACCOUNT = ("CREATE USER link", "GRANT REPLICATION SLAVE ON *.* TO link")
CONTENTS = ("SELECT (SELECT count FROM fed.counter), COUNT(*),"
            " IFNULL(MAX(id), 0) FROM fed.numbers")


def connect(replica: Server, host: str, port: int) -> None:
    replica.query("STOP SLAVE")
    replica.query(f"CHANGE MASTER TO master_host='{host}', master_port={port},"
                  " master_user='link', master_use_gtid=slave_pos,"
                  " master_connect_retry=1, master_heartbeat_period=1")
    replica.query("START SLAVE")


def holds(condition: Callable[[], object], patience: float) -> bool:
    end = time.monotonic() + patience
    while time.monotonic() < end:
        with contextlib.suppress(Lost, SqlError):
            if condition():
                return True
        time.sleep(0.1)
    return False


class Replication:
    """No fault hits the two servers outside."""

    def __init__(self, site: Site, patience: float) -> None:
        self.site, self.patience = site, patience
        self.first = site.servers[0]
        self.first.config += LINKED
        ports = free_ports(2)
        self.source = Server(site, 9, ports[0])
        self.source.config = SOURCE
        self.replica = Server(site, 8, ports[1])
        self.replica.config = REPLICA
        self.written = 0
        self.enough = threading.Event()
        self.feeding: threading.Thread | None = None

    def begin(self) -> None:
        for one in (self.source, self.replica):
            self.site.make_certificate(one.name)
            self.site.install(one)
            one.start()
            holds(one.status, self.patience)
            for text in TABLES:
                one.query(text)
        for text in ACCOUNT:
            self.source.query(text)
        self.connect_first()
        self.await_equal(self.first)
        self.connect_replica()

    def connect_first(self) -> None:
        router = self.first.host.removesuffix("2") + "1"
        connect(self.first, router, self.source.ports.client)
        # MariaDB does not sync a new master.info. A power cut would leave it
        # empty, and the server would refuse to replicate, with any provider.
        self.first.disk.sync()

    def connect_replica(self) -> None:
        """With n1's present rows, as from a backup."""
        if not self.site.shape.has_complete_log():
            return
        (count, _, last), = self.first.query(CONTENTS, sync=True)
        position = self.first.value("SELECT @@gtid_binlog_pos")
        for text in ("STOP SLAVE", "TRUNCATE fed.numbers",
                     "INSERT INTO fed.numbers SELECT seq"
                     f" FROM fed.seq_0_to_{last} WHERE seq > 0",
                     f"UPDATE fed.counter SET count = {count}",
                     f"SET GLOBAL gtid_slave_pos = '{position}'"):
            self.replica.query(text)
        connect(self.replica, self.first.host, self.first.ports.client)

    def feed(self) -> None:
        with self.source.connect() as client:
            while not self.enough.wait(0.02):
                self.written += 1
                client.query("UPDATE fed.counter SET count = count + 1")
                client.query(
                    f"INSERT INTO fed.numbers VALUES ({self.written})")

    def run(self) -> None:
        self.enough.clear()
        self.feeding = threading.Thread(target=self.feed, daemon=True)
        self.feeding.start()

    def pause(self) -> None:
        self.enough.set()
        if self.feeding:
            self.feeding.join()

    def await_equal(self, server: Server) -> list[Finding]:
        wanted = self.source.query(CONTENTS)
        if holds(lambda: server.query(CONTENTS) == wanted, self.patience):
            return []
        errors = [text for row in server.query("SHOW SLAVE STATUS")
                  for text in row if text and "rror" in text]
        return [Finding("not-once", f"{server.name} has"
                        f" {server.query(CONTENTS)}, not {wanted}; {errors}")]

    def judge(self, is_first_copied: bool) -> list[Finding]:
        """A copy replaces n1's connection and its binary log."""
        self.pause()
        if is_first_copied:
            self.connect_first()
        found = self.await_equal(self.first)
        if found or not self.site.shape.has_complete_log():
            return found
        if is_first_copied:
            self.connect_replica()
        return self.await_equal(self.replica)
