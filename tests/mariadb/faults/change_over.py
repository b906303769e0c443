# The code blocks of docs/changing-over.md, with the addresses, paths and password of a test, under load.
# They call src/tool/change-over.sh. change_over_refusals.py has the cases in which it must not go on.
import contextlib
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import time

import record
from client import Client, Lost, SqlError
from cluster import Cluster, contents_of, free_ports
from faults import bound, fault
from faults import change_over_contents as contents
from faults import change_over_refusals as refusals
from server import ACCOUNT
from steps import Failed, demand, step, tell, wait
from writer import TABLE, Writer

PAGE = pathlib.Path(__file__).resolve().parents[3] / "docs/changing-over.md"
SCRIPT = PAGE.parents[1] / "src/tool/change-over.sh"
SECRET = "a-password"
PASSWORD = f"it's \\ \"$*#{SECRET}"
GALERA = "/usr/lib/galera/libgalera_smm.so"
STOCK = "innodb_flush_log_at_trx_commit=1\nwsrep_slave_threads=1\nevent_scheduler=ON"
# The table `items` has more rows than a transaction may have.
NEW_CONFIG = "event_scheduler=ON\nwsrep_max_ws_rows=1000"
LONGEST_PAUSE, LAG = 5, 1.5  # seconds
# Not the page's doing: Galera pauses for up to 5 s when a server stops or joins, and for 9 s after a crash.
# A donor pauses its own clients, too.
OTHER_PAUSE = 20
LOCKED = 4151
# The table has no key, so that a row that is applied twice is there twice.
FIRST_DATA = (
    "CREATE DATABASE hauberk",
    f"CREATE TABLE {TABLE} (writer INT, number INT)",
    "CREATE TABLE hauberk.items (id INT AUTO_INCREMENT PRIMARY KEY, v INT)",
    "INSERT INTO hauberk.items (v) SELECT seq FROM hauberk.seq_1_to_5000",
    "CREATE TRIGGER hauberk.more BEFORE INSERT ON hauberk.items FOR EACH ROW SET NEW.v = NEW.v + 1",
    "CREATE PROCEDURE hauberk.add_item() INSERT INTO hauberk.items (v) VALUES (0)",
    "CREATE ROLE writing",
    "GRANT ALL ON hauberk.* TO writing",
    "CREATE USER app IDENTIFIED BY 'app'",
    "GRANT writing TO app",
    "GRANT EXECUTE ON PROCEDURE hauberk.add_item TO app",
    "SET DEFAULT ROLE writing FOR app",
    "GRANT ALL ON *.* TO boss IDENTIFIED BY 'boss'",
    "CREATE USER retired IDENTIFIED BY 'retired' ACCOUNT LOCK",
)
# Does to the test's HAProxy what the service does to the machine's.
SUDO = 'sudo() {{ [ "$*" = "systemctl reload haproxy" ] && kill -USR2 {pid}; }}\n'
# The test starts and stops its servers itself, and all of them are on this machine.
MACHINES = '''set -e -o pipefail
systemctl() {{ :; }}; galera_new_cluster() {{ :; }}; ssh() {{ "${{@:2}}"; }}
mariadb-backup() {{ command mariadb-backup --no-defaults --socket={socket} --user=root "$@"; }}
'''


class Door:
    """A port and an account. To a writer it is a server, at which every error ends the connection."""

    def __init__(self, name, port, user, rest):
        self.name, self.port, self.user, self.rest = name, port, user, rest
        self.is_barred = False

    def log_in(self, timeout=60):
        return Client(("127.0.0.1", self.port), user=self.user, password=self.user, timeout=timeout)

    def connect(self, timeout):
        time.sleep(self.rest)
        if self.is_barred:
            raise Lost("the client is kept away")
        try:
            self.client = self.log_in(timeout)
        except SqlError as error:
            raise Lost(str(error)) from None
        return self

    def query(self, text):
        time.sleep(self.rest)  # a replica applies one transaction at a time, and has to keep up
        try:
            return self.client.query(text)
        except (Lost, SqlError) as error:
            self.client.close()
            raise Lost(str(error)) from None


class Balancer:
    def __init__(self, cluster):
        self.port, self.config = free_ports(1)[0].client, cluster.folder / "haproxy.cfg"
        self.control = cluster.folder / "haproxy.sock"
        self.choose(cluster)
        with open(cluster.folder / "haproxy.log", "w") as log:
            self.process = subprocess.Popen(["haproxy", "-W", "-db", "-f", self.config], stdout=log,
                                            stderr=log, env=cluster.environment, start_new_session=True)
        wait("HAProxy listens", self.listens)

    def listens(self):
        with socket.socket(socket.AF_UNIX) as link:
            return link.connect_ex(str(self.control)) == 0

    def choose(self, cluster):
        """For its next reload."""
        self.config.write_text(
            f"global\n stats socket {self.control} level admin\n"
            f"listen all\n bind 127.0.0.1:{self.port}\n retries 3\n option redispatch 1\n"
            " timeout connect 2s\n timeout client 1h\n timeout server 1h\n balance roundrobin\n"
            + "".join(f" server {one.ports.client} 127.0.0.1:{one.ports.client}\n"
                      for one in cluster.servers))
        self.chosen = cluster

    def tell(self, command, server):
        if server.cluster is self.chosen:
            with socket.socket(socket.AF_UNIX) as link:
                link.connect(str(self.control))
                link.sendall(f"{command} server all/{server.ports.client}\n".encode())
                demand(f"HAProxy takes '{command}'", not link.makefile().read().strip())

    @contextlib.contextmanager
    def without(self, server):
        self.tell("disable", server)
        self.tell("shutdown sessions", server)
        yield
        self.tell("enable", server)

    def close(self):
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()


class Change:
    """Both clusters, their clients, and the page."""

    def __init__(self, old, new, ends):
        self.old, self.new, self.ends = old, new, ends
        self.certificates = new.folder / "certificates"
        self.names = {f"{prefix}{one.number}": one
                      for prefix, cluster in (("old", old), ("db", new)) for one in cluster.servers}
        text = PAGE.read_text().replace("/etc/mysql/", f"{self.certificates}/")
        blocks = re.findall(r"```\w*\n(.*?)```", text, re.S)
        demand("the page has 13 blocks", len(blocks) == 13)
        self.tls, self.binlog, self.ids, account, self.set_aside, self.send, self.restore = blocks[:7]
        settings, self.check, self.follow, self.forth, self.back, self.end = blocks[7:]
        self.account = account.replace("PASSWORD", PASSWORD.replace("\\", "\\\\").replace("'", "''"))
        settings = re.sub(r"\b(old|db)\d\b", lambda name: address_of(self.names[name[0]]), settings)
        health = " ".join(f"127.0.0.1:{one.ports.transfer}" for one in new.servers)
        self.settings = (settings.replace("PASSWORD", PASSWORD)
                         + f"ca={self.certificates}/ca.pem\nhealth={health}\n")
        self.config = new.folder / "change-over.conf"
        self.config.write_text(self.settings)
        self.install()
        self.balancer = ends.enter_context(contextlib.closing(Balancer(old)))
        self.clients = [self.write("HAProxy", self.balancer.port, user, 0.1) for user in ("app", "boss") * 2]
        self.strays = []

    def write(self, *door):
        return self.ends.enter_context(Writer(Door(*door)))

    def add_strays(self, cluster):
        """With all privileges, they try each server directly. What they get acknowledged counts, too."""
        self.strays += [self.write(name, one.ports.client, "boss", 0.25)
                        for name, one in self.names.items() if one in cluster.servers]

    def install(self):
        """The script under its name, and a client that records its command lines."""
        folder, self.command_lines = self.new.folder / "bin", self.new.folder / "command-lines"
        folder.mkdir()
        self.command_lines.touch()
        (folder / "hauberk-change-over").symlink_to(SCRIPT)
        client, real = folder / "mariadb", shutil.which("mariadb")
        client.write_text(f'#!/bin/sh\necho "$*" >>{self.command_lines}\nexec {real} "$@"\n')
        client.chmod(0o755)
        self.environment = self.new.environment | {"PATH": f"{folder}:{self.new.environment['PATH']}"}

    def start(self, block):
        script = SUDO.format(pid=self.balancer.process.pid) + block
        return subprocess.Popen(["bash", "-c", script], env=self.environment, cwd=self.new.folder, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                start_new_session=True)

    def result(self, process, *phrases, code=0):
        """Demands the exit code and the phrases, and returns the output."""
        block = process.args[-1].strip().splitlines()[-1]
        try:
            output = process.communicate(timeout=180)[0]
        except subprocess.TimeoutExpired:
            raise Failed(f"{block} does not end: {self.errors()}") from None
        demand(f"{block} ends with {code}, not {process.returncode}: {output}", process.returncode == code)
        for phrase in phrases:
            demand(f"{block} says '{phrase}': {output}", phrase in output)
        demand("the password is in no message and no command line",
               SECRET not in output + self.command_lines.read_text())
        return output

    def run(self, block, *phrases, code=0):
        return self.result(self.start(block), *phrases, code=code)

    def restore_backup(self, source, target):
        """Step 4. Returns the command of step 5."""
        def run_at(server, block):
            block = block.replace("/var/lib/mysql", f"{server.folder}/data")
            block = block.replace(" mysql: ", f" {ACCOUNT or os.getuid()} ")
            return self.run(MACHINES.format(socket=source.servers[0].folder / "sock") + block)
        self.bar_strays(target)
        first, *others = target.servers
        for one in reversed(target.servers):
            one.stop()
            run_at(one, self.set_aside)
        run_at(first, self.send)
        position = " ".join(run_at(first, self.restore).split()[-2:])
        first.restart("--wsrep-new-cluster")
        first.wait_synced(1)
        for one in others:
            one.start()
        target.wait_synced(180)
        follow = self.follow.replace("binlog.000002 4711", position)
        return follow if target is self.new else follow.replace("--to new", "--to old")

    def bar_strays(self, cluster):
        for one in self.strays:
            one.server.is_barred = self.names[one.server.name].cluster is cluster

    def copy(self, source, target):
        self.run(self.restore_backup(source, target))
        self.bar_strays(None)

    @contextlib.contextmanager
    def setting(self, line):
        self.config.write_text(f"{self.settings}{line}\n")
        yield
        self.config.write_text(self.settings)

    def is_locked(self, cluster):
        locked = {is_locked(one, "boss") for one in cluster.running()}
        demand("all servers of a cluster agree on the lock", len(locked) == 1)
        return locked.pop()

    def errors(self):
        return [field for one in (self.old, self.new) for row in one.servers[0].query("SHOW SLAVE STATUS")
                for field in row if field and "rror" in field]

    @contextlib.contextmanager
    def watched(self, name, most=LONGEST_PAUSE):
        """A step after which each client commits again, and in which none has paused for too long."""
        with step(name) as now:
            began = time.monotonic()
            yield
            for one in self.clients:
                one.wait_more(5)
            pause = max(one.gap(began)[0] for one in self.clients)
            now.note(f"longest pause {pause:.2f} s")
            bound(pause, most, name, now)

    def await_lock(self, process, server):
        def is_there():
            if process.poll() is not None:
                raise Failed(f"the move has ended early: {process.stdout.read()}")
            return watcher.query("SELECT 1 FROM mysql.global_priv WHERE user = 'boss'"
                                 " AND JSON_VALUE(priv, '$.account_locked')")
        with server.connect() as watcher:
            wait("the accounts are locked", is_there, 180, 0.01)

    def move(self, block, source, target):
        self.balancer.choose(target)
        with target.servers[0].connect() as holder:
            process = self.start(block)
            # The replica falls behind at the worst time: accounts are locked, and clients still write.
            self.await_lock(process, source.servers[0])
            holder.query(f"LOCK TABLES {TABLE} READ")
            time.sleep(LAG)
        output = self.result(process)
        demand(f"the replication is reversed, and the events run: {output}", "Warning" not in output)
        self.check_rows(self.clients + self.strays, target, source)
        for one in source.servers:
            for user in ("boss", "late", contents.ODD_USER):
                demand(f"{user!r} is kept out", is_locked(one, user))
        for one in target.servers:
            demand("an odd name is let in", not is_locked(one, contents.ODD_USER))
        contents.check_answers(target)
        contents.check_events(self, target.servers[0], target.servers[0])

    def await_replica(self, source, target):
        gtid = source.servers[0].value("SELECT @@gtid_binlog_pos", sync=True)
        reached = target.servers[0].value(f"SELECT MASTER_GTID_WAIT('{gtid}', 50)")
        demand(f"the replica reaches {gtid}: {self.errors()}", reached == "0")

    def check_rows(self, writers, source, target):
        wanted = {(str(one.number), str(row)) for one in writers for row in list(one.acknowledged)}
        self.await_replica(source, target)
        for name, one in self.names.items():
            rows = one.query(f"SELECT writer, number FROM {TABLE}", sync=True)
            there = set(rows)
            demand(f"{name} has each acknowledged row; it lacks {len(wanted - there)}", wanted <= there)
            demand(f"{name} has no row twice; {len(rows) - len(there)} are", len(rows) == len(there))
        return len(wanted)


def address_of(server):
    return f"127.0.0.1:{server.ports.client}"


def is_locked(server, user):
    server.query("DO 0", sync=True)
    try:
        Door(server.name, server.ports.client, user, 0).log_in().close()
    except SqlError as error:
        if error.code != LOCKED:
            raise
        return True
    return False


def accounts_of(server):
    return (server.query("SELECT user, host FROM mysql.global_priv ORDER BY 1, 2", sync=True),
            [sorted(server.query(f"SHOW GRANTS FOR {one}")) for one in ("app", "boss", "writing")])


def restart(cluster, server, end="stop"):
    copies = cluster.full_copies()
    if end == "kill":  # after a crash during DDL it would take an SST
        wait("its DDL is over", lambda: not record.is_in_doubt(server.folder / "data"))
    getattr(server, end)()
    server.restart()
    cluster.wait_synced(120)
    demand("it has taken no SST", cluster.full_copies() == copies)


def prepare(change):
    for name, one in change.names.items():
        change.new.make_certificate(name)
        one.config = (change.tls.replace("/server", f"/{name}") + change.binlog * (one.number == 1)
                      + change.ids * (one.cluster is change.new))
        if one.cluster is change.new:
            one.options = f"node.health_addr=127.0.0.1:{one.ports.transfer}"
            continue
        one.config += f"[mariadbd]\nserver_id={one.number}\n"
        with change.balancer.without(one):
            restart(one.cluster, one)
    for statement in change.account.splitlines():
        change.old.servers[0].query(statement)
    contents.make_events(*change.old.servers[:2])


def disturb(change, source, target):
    """Both ends of the replication restart, db1 crashes, and the source takes an SST."""
    old, new = change.old, change.new
    names = {one: f"{name}, the {'source' if one is source else 'replica'},"
             for one, name in ((old, "old1"), (new, "db1"))}
    for cluster, end in ((old, "stop"), (new, "stop"), (new, "kill")):
        most = OTHER_PAUSE if cluster is source is old else LONGEST_PAUSE
        with change.watched(f"{names[cluster]} {'restarts' if end == 'stop' else 'is killed'}", most):
            with change.balancer.without(cluster.servers[0]):
                restart(cluster, cluster.servers[0], end)
            change.check_rows(change.clients + change.strays, source, target)
    if source is old:
        refusals.differences(change)
    with change.watched(f"{names[source]} takes an SST; a new copy", OTHER_PAUSE):
        first = source.servers[0]
        first.stop()
        first.wipe()
        first.start()
        source.wait_synced(120)
        change.copy(source, target)
        for one in target.servers:
            demand(f"{one.name} has the source's accounts", accounts_of(one) == accounts_of(first))
        contents.make_events(*source.servers[:2])  # after an SST, a server has lost its own


def go_through(change):
    old, new = change.old, change.new
    change.add_strays(old)
    with change.watched("steps 2 and 3: the old servers restart", OTHER_PAUSE):
        prepare(change)
    with change.watched("step 4: the copy", OTHER_PAUSE):
        follow = change.restore_backup(old, new)
    refusals.before_following(change, follow)
    with change.watched("step 5: the new cluster follows"):
        change.run(follow)
        for statement in contents.LATER_DATA:
            old.servers[1].query(statement)
    demand("the new cluster keeps clients out", all(is_locked(one, "boss") for one in new.servers))
    change.check_rows(change.clients + change.strays, old, new)
    for one in new.servers:
        demand(f"{one.name} has the accounts of old1", accounts_of(one) == accounts_of(old.servers[0]))
    change.add_strays(new)
    refusals.before_the_move(change, follow)
    disturb(change, old, new)
    third = old.servers[2]
    with change.balancer.without(third):
        with change.watched("old3 stops", OTHER_PAUSE):
            third.stop()
        with change.watched("step 6 fails, and the clients stay"):
            change.run(change.forth, f"Cannot use {address_of(third)}", code=1)
        with change.watched("old3 starts", OTHER_PAUSE):
            third.restart()
            old.wait_synced()
    with change.watched("step 6: the clients move"):
        contents.start_slow_event(old.servers[1])
        change.move(change.forth, old, new)
        contents.end_slow_event(old.servers[1], new.servers[0])
    refusals.after_the_move(change, follow)
    with change.watched("the schema changes, and a routine runs"):
        with Door("db2", new.servers[1].ports.client, "app", 0).log_in() as client:
            client.query("ALTER TABLE hauberk.items ADD w INT")
            client.query("CALL hauberk.add_item()")
        change.await_replica(new, old)
    disturb(change, new, old)
    with change.watched("step 7: they go back"):
        change.move(change.back, new, old)
    refusals.failed_reversal(change)
    with change.watched("step 6 again"):
        change.move(change.forth, old, new)
    with step("all six have each acknowledged row once, and are equal") as now:
        new.servers[0].query("DROP EVENT hauberk.fee")
        writers = [one.stop() for one in change.clients + change.strays]
        now.note(f"{change.check_rows(writers, new, old)} rows")
        for cluster in (old, new):
            cluster.check_equal()
        theirs, ours = (contents_of(one.servers[0]) | {"accounts": None} for one in (old, new))
        demand("both clusters have the same tables and routines", theirs == ours)
        for name, one in change.names.items():
            demand(f"the account that was locked still is at {name}", is_locked(one, "retired"))
    with step("step 8: the end"), Writer(Door("HAProxy", change.balancer.port, "app", 0.1)) as rows:
        change.run(change.end)
        demand("nothing follows", not any(one.query("SHOW SLAVE STATUS") for one in change.names.values()))
        for one in old.servers:
            one.stop()
        new.servers[0].config = new.servers[0].config.replace(change.binlog, "")
        with change.balancer.without(new.servers[0]):
            restart(new, new.servers[0])
        rows.wait_more(10)
        rows.stop().check(new.servers)


@fault("change-over", "clients move from Galera and back by the manual's steps, and lose no row",
       options="pc.durable=yes", config=NEW_CONFIG)
def change_over(new, given):
    with contextlib.ExitStack() as ends:
        old = ends.enter_context(contextlib.closing(Cluster(GALERA, tls=False, config=STOCK, keep=new.keep)))
        try:
            with step("three servers with Galera's provider have data"):
                old.start()
                for one in old.servers:
                    contents.run_locally(one, *contents.TIME_ZONE)
                for statement in FIRST_DATA + contents.HARD_DATA:
                    old.servers[0].query(statement)
            go_through(Change(old, new, ends))
        except (Failed, Lost, SqlError) as error:
            tell(error, old)
            raise
