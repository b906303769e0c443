#!/usr/bin/env python3
# The replicated map under random kills, pauses, partitions, power cuts and wiped nodes. What its clients
# saw has to be linearizable. It takes root, for namespaces and loop devices, and ends with 77 without.
#   tests/examples/map_faults.py BUILD_FOLDER [--seed N] [--rounds N]
import argparse
import bisect
import collections
import contextlib
import itertools
import os
import pathlib
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "mariadb"))
from chaos.disk import Disk  # noqa: E402
from chaos.network import Network, address_of  # noqa: E402
from chaos.system import Broken, call, inside, withdraw  # noqa: E402

NAMES, PORT, PATIENCE = ("n1", "n2", "n3"), 7000, 90
NEVER = float("inf")
# An addition of 1, or a read. One whose outcome is not known has no value, and ends never.
Call = collections.namedtuple("Call", "adds began ended value")


def violation(calls):
    """Why the calls on one counter are not linearizable, or None.

    The values order the calls: the addition that returned v, then the reads of v. Additions of unknown
    outcome fill the gaps, the earliest first. Time must not contradict that order.
    """
    known = [one for one in calls if one.value is not None]
    added = collections.Counter(one.value for one in known if one.adds)
    if twice := [value for value, count in added.items() if count > 1]:
        return f"two additions returned {twice[0]}"
    highest = max((one.value for one in known), default=0)
    gaps = [value for value in range(1, highest + 1) if value not in added]
    unknown = sorted((one for one in calls if one.value is None), key=lambda one: one.began)
    if len(gaps) > len(unknown):
        return f"{len(gaps)} values came from no answered call, and only {len(unknown)} calls are open"
    known += [one._replace(value=value) for one, value in zip(unknown, gaps)]
    known.sort(key=lambda one: (one.value, not one.adds, one.began))
    latest = list(itertools.accumulate((one.began for one in known), max))
    for index, one in enumerate(known):
        if one.ended < latest[index]:
            return f"{one} had ended before {known[bisect.bisect_left(latest, latest[index])]} began"
    return None


def check_the_checker():
    first, maybe = Call(True, 0, 1, 1), Call(True, 4, NEVER, None)
    assert not violation([first, Call(False, 0, 2, 0), maybe, Call(False, 5, 6, 2), Call(True, 7, 8, 3)])
    for wrong in ([Call(False, 2, 3, 0)], [Call(True, 2, 3, 1)], [Call(True, 2, 3, 3)],
                  [Call(False, 2, 3, 2), maybe]):
        assert violation([first, *wrong]), wrong


class Node:
    def __init__(self, name, work, program):
        self.name, self.work, self.program, self.process = name, work, program, None
        (work / name).mkdir()
        self.disk = Disk(work / f"{name}.image", work / name)

    def start(self, more=""):
        self.disk.power_on()
        certs, peers = self.work / "certs", ",".join(address_of(number) for number in range(len(NAMES)))
        options = (f"group.name=map; node.name={self.name}; gcache.size=8M; gcache.mem_size=1M;"
                   f"node.address={address_of(NAMES.index(self.name))};"
                   f"gmcast.peers={peers}; node.state_dir={self.disk.folder};"
                   f"socket.ssl_cert={certs}/{self.name}.pem; socket.ssl_key={certs}/{self.name}-key.pem;"
                   f"socket.ssl_ca={certs}/ca.pem; pc.wait_prim_timeout=PT{3 * PATIENCE}S; {more}")
        with inside(self.name), open(self.work / f"{self.name}.log", "ab") as log:
            self.process = subprocess.Popen([self.program, str(PORT), options], stdout=log, stderr=log)

    def end(self, how=signal.SIGKILL):
        if self.process:
            self.process.send_signal(how)
            self.process.send_signal(signal.SIGCONT)
            self.process.wait(PATIENCE)
            self.process = None


class Link:
    def __init__(self, name):
        self.name, self.file = name, None

    def ask(self, line):
        """None: it may have arrived. RETRY …: what the node said, or that it has not arrived."""
        try:
            if not self.file:
                with inside(self.name), socket.socket() as made:
                    made.settimeout(2)
                    if made.connect_ex(("127.0.0.1", PORT)) != 0:
                        return "RETRY no connection"
                    self.file = made.makefile("rwb")
            self.file.write(line.encode() + b"\n")
            self.file.flush()
            if (answer := self.file.readline()).endswith(b"\n"):
                return answer.decode().strip()
        except OSError:
            pass
        self.file = None
        return None


class Clients:
    def __init__(self):
        self.calls, self.is_over, self.errors = collections.defaultdict(list), threading.Event(), []
        self.floods, self.flooded = threading.Event(), 0
        works = [self.with_session] * 2 + [self.without_session] * 3 + [self.read] * 3 + [self.flood] * 2
        self.threads = [threading.Thread(target=self.run, args=(work, number), daemon=True)
                        for number, work in enumerate(works)]
        for one in self.threads:
            one.start()

    def run(self, work, number):
        try:
            for _ in work([Link(name) for name in NAMES], number):
                if self.is_over.wait(0.01):
                    return
        except Exception as error:
            self.errors.append(repr(error))

    def insist(self, links, line):
        while not (answer := random.choice(links).ask(line)) or answer.startswith("RETRY"):
            time.sleep(0.05)
        return answer

    def with_session(self, links, _):
        session = self.insist(links, "OPEN")[3:]
        for number in itertools.count(1):
            began, line = time.monotonic(), f"{session}/{number} ADD shared 1"
            answer = self.insist(links, line)
            self.calls["shared"].append(Call(True, began, time.monotonic(), int(answer[3:])))
            if number % 8 == 0:
                assert self.insist(links, line) == answer
            yield

    def without_session(self, links, number):
        """At one node, with a counter of its own: few unknown outcomes could hide a doubled command."""
        link = links[number % len(links)]
        while True:
            began, answer = time.monotonic(), link.ask(f"ADD {link.name} 1")
            if answer is None or "not known whether" in answer or "has taken effect" in answer:
                self.calls[link.name].append(Call(True, began, NEVER, None))
            elif not answer.startswith("RETRY"):
                self.calls[link.name].append(Call(True, began, time.monotonic(), int(answer[3:])))
            yield

    def read_once(self, link, key):
        began, answer = time.monotonic(), link.ask(f"GET {key}")
        if not answer or answer.startswith("RETRY"):
            return False
        value = 0 if answer == "NONE" else int(answer[3:])
        self.calls[key].append(Call(False, began, time.monotonic(), value))
        return True

    def read(self, links, number):
        while True:
            yield self.read_once(links[number % len(links)], random.choice(["shared", *NAMES]))

    def flood(self, links, _):
        """Fills the history files, so that a node that is away needs a copy."""
        link = random.choice(links)
        while True:
            while self.floods.is_set() and link.ask(f"SET large{self.flooded % 50} {'x' * 4000}") == "OK":
                self.flooded += 1
            link = random.choice(links)
            yield


def wait_for(what, condition):
    end = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > end:
            raise AssertionError(f"not within {PATIENCE} s: {what}")
        time.sleep(0.05)


def await_whole(nodes, clients):
    def is_whole(node):
        assert node.process.poll() is None, f"{node.name} has ended by itself"
        link = Link(node.name)
        return link.ask("STATUS") == "OK members " + " ".join(NAMES) and clients.read_once(link, "shared")
    wait_for("all are members", lambda: all(map(is_whole, nodes)))
    count = sum(one.adds for one in clients.calls["shared"])
    wait_for("writes go on", lambda: sum(one.adds for one in clients.calls["shared"]) > count + 10)


def strike(kind, victims, nodes, network, dice):
    for node in victims:
        if kind == "pause":
            node.process.send_signal(signal.SIGSTOP)
        elif kind == "unplug":
            network.unplug(node.name)
        elif kind == "deafen":
            network.cut((other.name, node.name) for other in nodes)
        elif kind == "stop":
            node.end(signal.SIGTERM)
        else:
            if kind == "power":
                network.unplug(node.name)
                node.disk.cut_power()
            node.end()
            if kind == "wipe":
                node.disk.wipe()
        time.sleep(dice.choice([0, 0, 0.02, 0.3]))


def one_round(nodes, network, clients, dice):
    """One or two faults. A wiped node comes alone, since two lost disks of three may lose data."""
    kinds = dice.choices(["kill", "power", "pause", "unplug", "deafen", "stop", "wipe"],
                         k=dice.choice([1, 2]))
    story, is_long = [], dice.random() < 0.4
    if dice.random() < 0.5:
        clients.floods.set()
    for kind in ["wipe"] if "wipe" in kinds else kinds:
        running = [node for node in nodes if node.process]
        count = 1 if kind == "wipe" or is_long else dice.choice([1, 2, 3])
        victims = dice.sample(running, min(count, len(running)))
        story.append(f"{kind} {'+'.join(node.name for node in victims)}")
        strike(kind, victims, nodes, network, dice)
        if is_long and len(story) == 1:
            clients.floods.set()
            enough = clients.flooded + 3000
            wait_for("the others go on", lambda: clients.flooded > enough)
            story.append("12 MB")
        time.sleep(dice.choice([0.1, 1, 3]))
    clients.floods.clear()
    network.heal()
    for node in dice.sample(nodes, len(nodes)):
        if node.process:
            node.process.send_signal(signal.SIGCONT)
        else:
            node.start()
    print(", ".join(story), flush=True)
    await_whole(nodes, clients)


def run(given, work, cleanup):
    call(given.build / "bin/hauberk", "certs", "--ca", "--node", *NAMES, "--dir", work / "certs")
    network, nodes, dice = Network(), [], random.Random(given.seed)
    for number, name in enumerate(NAMES):
        network.add(name, number)
        nodes.append(Node(name, work, given.build / "bin/replicated_map"))
        cleanup.callback(nodes[-1].disk.unmount)
        cleanup.callback(nodes[-1].end)
        nodes[-1].start("pc.bootstrap=yes" if number == 0 else "")
    clients = Clients()
    await_whole(nodes, clients)
    for _ in range(given.rounds):
        one_round(nodes, network, clients, dice)
        assert not clients.errors, clients.errors
    clients.is_over.set()
    for one in clients.threads:
        one.join(PATIENCE)
    assert not clients.errors and not any(one.is_alive() for one in clients.threads), clients.errors
    for key, calls in list(clients.calls.items()):
        for name in NAMES:
            wait_for("a last read", lambda: clients.read_once(Link(name), key))
        assert not (why := violation(calls)), f"{key}: {why}"
    calls = list(itertools.chain(*clients.calls.values()))
    logs = "".join((work / f"{name}.log").read_text() for name in NAMES)
    print(f"linearizable: {len(calls)} calls, {sum(one.value is None for one in calls)} of unknown outcome; "
          f"{logs.count('is copied')} copies, {logs.count('joins its group again')} joins without a restart")


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("build", type=lambda text: pathlib.Path(text).resolve())
    parser.add_argument("--seed", type=int, default=random.randrange(10**9))
    parser.add_argument("--rounds", type=int, default=5)
    given = parser.parse_args()
    check_the_checker()
    try:
        withdraw()
    except Broken as why:
        print(why)
        sys.exit(77)
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    work = pathlib.Path(tempfile.mkdtemp(prefix="hauberk-map-"))
    print(f"seed {given.seed}; after a failure the logs stay in {work}", flush=True)
    with contextlib.ExitStack() as cleanup:
        cleanup.callback(lambda: [os.remove(image) for image in work.glob("*.image")])
        run(given, work, cleanup)
    shutil.rmtree(work)


main()
