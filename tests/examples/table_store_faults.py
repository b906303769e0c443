# table_store_faults.py BIN STORY: what the clients of examples/table_store are told while its nodes fail.
import collections
import concurrent.futures
import contextlib
import itertools
import os
import pathlib
import random
import signal
import socket
import sqlite3
import subprocess
import sys
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "bench" / "service"))
from members import NAMES, three_members  # noqa: E402

TOOL, PROGRAM = f"{sys.argv[1]}/hauberk", f"{sys.argv[1]}/table_store"
COUNTERS = ("x", "y", "z")


class Client:
    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=60)
        self.lines = self.socket.makefile()

    def send(self, line):
        self.socket.sendall(line.encode() + b"\n")

    def receive(self):
        line = self.lines.readline()
        if not line.endswith("\n"):
            raise ConnectionError("the node has gone")
        return line[:-1]

    def ask(self, line):
        self.send(line)
        return self.receive()

    def expect(self, line, wanted="OK"):
        answer = self.ask(line)
        assert answer == wanted, f"{line[:60]}: {answer[:200]!r} instead of {wanted!r}"


class Cluster:
    def __init__(self, members):
        self.members, self.killed = members, set()
        self.ports = {name: socket.socket() for name in NAMES}  # kept, as in `members`
        for port in self.ports.values():
            port.bind(("127.0.0.1", 0))
            port.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)

    def start(self, *names):
        for name in names:
            with open(self.members.folder / f"{name}.log", "a") as log:
                self.members.running[name] = subprocess.Popen(
                    [PROGRAM, str(self.ports[name].getsockname()[1]), self.members.options(name)], stderr=log)
            self.killed.discard(name)

    def send_signal(self, name, number):
        self.members.running[name].send_signal(number)

    def kill(self, *names):
        self.killed.update(names)
        for name in names:
            self.send_signal(name, signal.SIGKILL)
        for name in names:
            self.members.running[name].wait()

    def stop(self, name):
        self.killed.add(name)
        self.send_signal(name, signal.SIGTERM)
        assert self.members.running[name].wait(60) == 0, f"{name} did not leave in order"

    def until(self, what, is_true):
        deadline = time.monotonic() + 90
        while not (result := is_true()):
            for name in set(NAMES) - self.killed:
                assert self.members.running[name].poll() is None, f"{name} has ended by itself"
            assert time.monotonic() < deadline, f"waited in vain for {what}"
            time.sleep(0.02)
        return result

    def connect(self, name):
        return Client(self.ports[name].getsockname()[1])

    def ready(self, name):
        """A client of this node, once that serves reads."""
        def attempt():
            with contextlib.suppress(ConnectionError):
                client = self.connect(name)
                return client if client.ask("GET none none") == "NONE" else None
        return self.until(f"{name} to serve reads", attempt)

    def begin(self, name, *lines):
        client = self.ready(name)
        client.expect("BEGIN")
        for line in lines:
            assert client.ask(line).startswith(("OK", "NONE")), line
        return client

    def table(self, table):
        """As all nodes have it."""
        answers = [self.ready(name).ask(f"SCAN {table}").split() for name in NAMES]
        assert answers[0][0] == "OK" and answers.count(answers[0]) == 3, f"the nodes differ in table {table}"
        return dict(row.split("=") for row in answers[0][1:])

    def file(self, name):
        return self.members.folder / name / "data.sqlite"

    def query(self, name, sql):
        with contextlib.closing(sqlite3.connect(self.file(name))) as db, db:
            return db.execute(sql).fetchall()

    def remove_database(self, name):
        for file in self.file(name).parent.glob("data.sqlite*"):
            file.unlink()

    def snapshots(self, name):
        return self.members.log(name).count("table_store: took a snapshot")


class Writers:
    """Each transaction raises one of a few counters, and notes its own name with the new value."""

    def __init__(self, cluster):
        self.cluster, self.lock, self.is_over = cluster, threading.Lock(), False
        self.told = {}  # the answer to the COMMIT of each transaction
        self.commits = collections.Counter()  # by node
        self.acknowledged = dict.fromkeys(COUNTERS, 0)  # the highest value
        self.pool = concurrent.futures.ThreadPoolExecutor(6)
        self.threads = [self.pool.submit(self.write, name, i) for name in NAMES for i in range(2)]

    def write(self, node, number):
        names = (f"{node}{number}.{i}" for i in itertools.count())
        while not self.is_over:
            with contextlib.suppress(ConnectionError):
                client = self.cluster.connect(node)
                while not self.is_over and self.raise_counter(client, node, next(names)):
                    pass
            time.sleep(0.02)  # the node is down, or has no quorum

    def raise_counter(self, client, node, name):
        counter = random.choice(COUNTERS)
        at_least = self.acknowledged[counter]
        if client.ask("BEGIN") != "OK":
            return False
        answer = client.ask(f"GET counters {counter}")
        value = 0 if answer == "NONE" else int(answer.removeprefix("OK "))
        assert value >= at_least, f"a stale read: {node} shows {counter}={value} after {at_least}"
        client.expect(f"PUT counters {counter} {value + 1}")
        client.expect(f"PUT ledger {name} {counter}{value + 1}")
        self.told[name] = "UNKNOWN"
        self.told[name] = client.ask("COMMIT")
        if self.told[name] == "OK":
            with self.lock:
                self.acknowledged[counter] = max(self.acknowledged[counter], value + 1)
                self.commits[node] += 1
        return True

    def await_commits(self, *nodes):
        wanted = {node: self.commits[node] + random.randrange(3, 15) for node in nodes}

        def have_committed():
            for thread in self.threads:
                assert not thread.done(), thread.result()
            return all(self.commits[node] >= count for node, count in wanted.items())
        self.cluster.until(f"commits at {nodes}", have_committed)

    def check(self):
        self.is_over = True
        for thread in self.threads:
            thread.result()
        # Whatever is still on its way can only commit before these, or conflict with them.
        for counter in COUNTERS:
            def has_rewritten():
                client = self.cluster.begin("a")
                value = client.ask(f"GET counters {counter}").removeprefix("OK ")
                client.expect(f"PUT counters {counter} {value}")
                return client.ask("COMMIT") == "OK"
            self.cluster.until("the last commit", has_rewritten)
        ledger, counters = self.cluster.table("ledger"), self.cluster.table("counters")
        for name, answer in self.told.items():
            assert answer in ("OK", "CONFLICT", "REFUSED", "UNKNOWN"), answer
            assert answer != "OK" or name in ledger, f"{name} was acknowledged, and is lost"
            assert answer in ("OK", "UNKNOWN") or name not in ledger, f"{name} committed after {answer}"
        steps = [f"{counter}{i + 1}" for counter, value in counters.items() for i in range(int(value))]
        assert sorted(ledger.values()) == sorted(steps), "two transactions have committed the same step"
        answers = collections.Counter(self.told.values())
        print(dict(answers))
        assert answers["CONFLICT"] > 0, "the writers have never met"


def conflicts(cluster):
    """The first commit wins, also over a read, and at a node that has restarted between the two."""
    a = cluster.ready("a")
    for line in ("", "GET t", "PUT t k", "get t k", "COMMIT", "ROLLBACK"):
        assert a.ask(line).startswith("ERROR"), line
    a.expect('PUT t "\\odd 1"\\')
    assert cluster.table("t") == {'"\\odd': '1"\\'}
    own = cluster.begin("a", "PUT t new 1", 'DELETE t "\\odd')
    own.expect("SCAN t", "OK new=1")
    own.expect('GET t "\\odd', "NONE")
    own.expect("COMMIT")

    for node, first, second, result in (
            ("b", ["PUT t k 1"], ["PUT t k 2"], "CONFLICT"),
            ("a", ["PUT t k 3"], ["PUT t k 4"], "CONFLICT"),
            ("b", ["GET t p", "PUT t q 1"], ["GET t q", "PUT t p 1"], "CONFLICT"),  # write skew
            ("b", ["PUT t phantom 1"], ["SCAN t", "PUT sums t 3"], "CONFLICT"),
            ("b", ["DELETE t phantom"], ["GET t phantom", "PUT t p 1"], "CONFLICT"),
            ("b", ["GET t r", "PUT t s 1"], ["PUT t r 1"], "OK")):
        winner, loser = cluster.begin("a", *first), cluster.begin(node, *second)
        winner.expect("COMMIT")
        loser.expect("COMMIT", result)

    late = cluster.begin("a", "PUT t k late", "PUT t trace late")
    cluster.ready("c").expect("PUT t k early")
    cluster.kill("c")
    cluster.start("c")
    cluster.ready("c")
    late.expect("COMMIT", "CONFLICT")
    assert cluster.table("t") == {"new": "1", "k": "early", "q": "1", "r": "1", "s": "1"}

    # Without a quorum nothing is read or acknowledged.
    cluster.members.await_all_well()
    first, second = cluster.begin("a", "PUT lonely first 1"), cluster.begin("a", "PUT lonely second 1")
    cluster.kill("b", "c")
    first.send("COMMIT")
    assert a.ask("GET t k").startswith("REFUSED")
    second.expect("COMMIT", "REFUSED")
    answer = first.receive()
    assert answer in ("UNKNOWN", "REFUSED"), answer
    cluster.start("b", "c")
    may_commit = {"first"} if answer == "UNKNOWN" else set()
    assert set(cluster.table("lonely")) <= may_commit, "a refused transaction has committed"
    for name in NAMES:
        cluster.stop(name)
    cluster.start(*NAMES)
    assert cluster.table("t")["k"] == "early"


def kills(cluster):
    """Of each node, of all, and of all with a power cut that takes the last commits from their databases."""
    writers = Writers(cluster)
    try:
        writers.await_commits(*NAMES)
        for name in NAMES:
            cluster.members.await_all_well()
            cluster.kill(name)
            writers.await_commits(*set(NAMES) - {name})
            cluster.start(name)
            writers.await_commits(*NAMES)
        for is_power_cut in (False, True, False, True):
            cluster.members.await_all_well()
            for name in NAMES if is_power_cut else ():
                cluster.query(name, f"VACUUM INTO '{cluster.file(name).parent}/older'")
            writers.await_commits(*NAMES)
            cluster.kill(*NAMES)
            for name in NAMES if is_power_cut else ():
                cluster.remove_database(name)
                (cluster.file(name).parent / "older").rename(cluster.file(name))
            first = random.sample(NAMES, 2)
            cluster.start(*first)
            writers.await_commits(*first)
            cluster.start(*set(NAMES) - set(first))
            writers.await_commits(*NAMES)
        writers.check()
    finally:
        writers.is_over = True


def farewell(cluster):
    """A frozen node misses more than the histories hold. It joins again with a snapshot and its index."""
    a = cluster.ready("a")
    too_old, outlived = cluster.begin("a", "PUT t too_old 1"), cluster.begin("c", "PUT t outlived 1")
    snapshots = {name: cluster.snapshots(name) for name in NAMES}
    cluster.send_signal("c", signal.SIGSTOP)
    for i in range(2300):  # two generations of the index, and twice what a history file holds
        line = f"PUT bulk {i % 100} {os.urandom(2000).hex()}"
        cluster.until("a write without c", lambda: a.ask(line) == "OK")
    late = cluster.begin("a", "PUT t k late", "PUT t trace late")
    harmless = cluster.begin("b", "PUT t harmless 1")
    a.expect("PUT t k early")
    cluster.send_signal("c", signal.SIGCONT)
    cluster.ready("c")
    assert "table_store: joins again" in cluster.members.log("c") and cluster.snapshots("c") > snapshots["c"]
    too_old.expect("COMMIT", "CONFLICT")
    late.expect("COMMIT", "CONFLICT")
    harmless.expect("COMMIT")
    outlived.expect("COMMIT", "REFUSED")
    cluster.ready("c").expect("PUT t back 1")
    assert cluster.table("t") == {"k": "early", "harmless": "1", "back": "1"}
    assert len(cluster.table("bulk")) == 100
    horizons = {cluster.query(name, "SELECT horizon FROM state")[0][0] for name in NAMES}
    assert len(horizons) == 1 and horizons != {0}, f"the indexes begin at {horizons}"
    assert cluster.query("c", "SELECT count(*) FROM certified")[0][0] < 2000, "old keys are never deleted"

    # A replaced machine, while clients write.
    writers = Writers(cluster)
    try:
        cluster.members.await_all_well()
        writers.await_commits(*NAMES)
        cluster.kill("b")
        cluster.remove_database("b")
        cluster.start("b")
        writers.await_commits(*NAMES)
        assert cluster.snapshots("b") > snapshots["b"]
        writers.check()
    finally:
        writers.is_over = True


def repair(cluster):
    """A node whose rows differ stops, and its advice works. An evicted node ends."""
    cluster.ready("c").expect("PUT t k 1")
    cluster.stop("c")
    cluster.query("c", "UPDATE rows SET value = 'edited'")
    cluster.start("c")
    cluster.ready("c")
    cluster.ready("a").expect("PUT t k 2")
    assert cluster.members.running["c"].wait(60) == 1 and "Delete data.sqlite*" in cluster.members.log("c")
    cluster.remove_database("c")
    cluster.start("c")
    assert cluster.table("t") == {"k": "2"}

    cluster.members.await_all_well()
    evicted = cluster.members.run_tool("a", "member", "evict", "c")
    assert evicted.returncode == 0, evicted
    assert cluster.members.running["c"].wait(60) == 1


with three_members(TOOL) as three:
    story = {one.__name__: one for one in (conflicts, kills, farewell, repair)}[sys.argv[2]]
    if story is farewell:
        three.more_options = "gcache.size=512K"
    nodes = Cluster(three)
    nodes.start(*NAMES)
    three.await_all_well()
    story(nodes)
