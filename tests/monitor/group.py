# Real nodes and real monitors as processes, for the tests in this folder. Node i listens at 127.0.0.(11 + i).
import http.client
import json
import os
import pathlib
import re
import socket
import subprocess
import tempfile
import time
import unittest

SOURCE = pathlib.Path(__file__).resolve().parents[2]
TOOL = os.path.realpath(os.environ.get("HAUBERK", SOURCE / "build/release/bin/hauberk"))
PATIENCE = 40


def eventually(probe, describe=lambda: ""):
    """The first true result of `probe`."""
    end = time.monotonic() + PATIENCE
    while not (result := probe()):
        if time.monotonic() > end:
            raise AssertionError(f"waited {PATIENCE} s in vain: {describe()}")
        time.sleep(0.05)
    return result


def kinds(status):
    """The problems as pairs of kind and subject."""
    return {(each["kind"], each["subject"]) for each in status["findings"] if each["severity"] != "notice"}


def standings(status):
    return [member["standing"] for member in status["members"]]


class Monitor:
    def __init__(self, process, log):
        self.process, self.log, self.tls = process, log, None
        found = eventually(lambda: re.search(r"the page is at (\S+:(\d+)/)", log.read_text()), log.read_text)
        self.url, self.port = found[1], int(found[2])

    def request(self, path, method="GET", headers=None, tls=None):
        """The response, with its body as `text`."""
        if tls := tls or self.tls:
            connection = http.client.HTTPSConnection("127.0.0.1", self.port, timeout=PATIENCE, context=tls)
        else:
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)
        try:
            connection.request(method, path, headers=headers or {})
            response = connection.getresponse()
            response.text = response.read().decode()
            return response
        finally:
            connection.close()

    def status(self):
        return json.loads(self.request("/status.json").text)

    def wait(self, condition):
        """The first status that meets the condition."""
        return eventually(lambda: condition(status := self.status()) and status,
                          lambda: json.dumps({**self.status(), "samples": None}, indent=1))

    def wait_well(self, size=3):
        return self.wait(lambda status: status["health"] == "well" and status["size"] == size)

    def metrics(self):
        lines = (line.rpartition(" ") for line in self.request("/metrics").text.splitlines())
        return {name: float(value) for name, _, value in lines if not name.startswith("#")}


class GroupTest(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="hauberk-monitor-")))
        self.nodes, self.monitors = {}, 0

    def tool(self, *arguments, code=0):
        done = subprocess.run([TOOL, *arguments], cwd=self.folder, capture_output=True, text=True,
                              timeout=PATIENCE)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def spawn(self, log, *command, output=subprocess.DEVNULL):
        with open(self.folder / log, "w") as errors:
            process = subprocess.Popen(command, cwd=self.folder, stdin=subprocess.DEVNULL,
                                       stdout=output, stderr=errors)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def configure(self, names=("db1", "db2", "db3"), encrypted=True, more=""):
        """Writes 0.cnf, 1.cnf and so on. Each names only the first two nodes as peers."""
        self.names, self.addresses = names, []
        for i in range(len(names)):
            with socket.create_server((f"127.0.0.{11 + i}", 0)) as probe:
                self.addresses.append("%s:%d" % probe.getsockname())
        if encrypted:
            self.tool("certs", "--ca", "--node", *names)
        for i, name in enumerate(names):
            (self.folder / f"state{i}").mkdir()
            quoted = name.replace("\\", "\\\\").replace('"', '\\"')
            files = f"socket.ssl_cert={name}.pem\nsocket.ssl_key={name}-key.pem\nsocket.ssl_ca=ca.pem"
            (self.folder / f"{i}.cnf").write_text(
                f'group.name=ledger\npc.durable=no\nnode.name="{quoted}"\nnode.state_dir=state{i}\n'
                f"gmcast.listen_addr={self.addresses[i]}\ngmcast.peers={','.join(self.addresses[:2])}\n"
                f"{files if encrypted else 'socket.ssl=no'}\n{more}\n")

    def start(self, i, *arguments, rate=0, output=subprocess.DEVNULL):
        load = ["--count", "100000000", "--rate", str(rate)] if rate else []
        self.nodes[i] = self.spawn(f"{i}.log", TOOL, "node", "--stay", f"--config={i}.cnf", *load, *arguments,
                                   output=output)

    def start_all(self, rate=0):
        self.start(0, "--bootstrap", rate=rate)
        for i in range(1, len(self.names)):
            self.start(i)

    def monitor(self, *arguments, interval=0.1, config="0.cnf"):
        self.monitors += 1
        log = f"monitor{self.monitors}.log"
        listen = [] if "--listen" in arguments else ["--listen", "127.0.0.1:0"]
        process = self.spawn(log, TOOL, "monitor", f"--config={config}", f"--interval={interval}", *listen,
                             *arguments)
        return Monitor(process, self.folder / log)
