# What the monitor and the commands report about two segments, with a slow TCP proxy between them.
import contextlib
import queue
import re
import signal
import socket
import threading
import time

from group import GroupTest, eventually, kinds

ROUND_TRIP = 0.17  # too long for the default timeouts


def in_background(work, *arguments):
    def run():
        with contextlib.suppress(OSError):
            work(*arguments)
    threading.Thread(target=run, daemon=True).start()


def receive(source, chunks):
    while data := source.recv(1 << 16):
        chunks.put((time.monotonic() + ROUND_TRIP / 2, data))


def send_when_due(target, chunks):
    target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    while True:
        due, data = chunks.get()
        time.sleep(max(0, due - time.monotonic()))
        target.sendall(data)


class Segments(GroupTest):
    def proxy(self, listener, address):
        while True:
            ends = [self.enterContext(listener.accept()[0]),
                    self.enterContext(socket.create_connection(address.split(":")))]
            for source, target in (ends, ends[::-1]):
                chunks = queue.SimpleQueue()
                in_background(receive, source, chunks)
                in_background(send_when_due, target, chunks)

    def test_a_slow_line_through_a_proxy(self):
        self.configure(("db1", "db2"))
        self.start(0, "--bootstrap", "--options=gmcast.segment=1; gmcast.peers=", rate=100)
        monitor = self.monitor()
        monitor.wait(lambda now: now["size"] == 1)
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        in_background(self.proxy, listener, self.addresses[0])
        self.start(1, f"--options=gmcast.segment=2; gmcast.peers=127.0.0.1:{listener.getsockname()[1]}")

        status = monitor.wait(lambda now: now["health"] == "well" and any(
            0 < (line["round_trip_seconds"] or 0) < 1.5 * ROUND_TRIP
            and line["sent_bytes"] > line["returned_bytes"] for line in now["between_segments"]))
        self.assertEqual([member["segment"] for member in status["members"]], [1, 2])
        self.assertGreaterEqual(status["links"][0]["round_trip_seconds"], ROUND_TRIP)
        labels = 'group="ledger",member="db2",peer="db1",segment="2",peer_segment="1"'
        eventually(lambda: monitor.metrics().get(f"hauberk_link_cross_segment_bytes_total{{{labels}}}"))
        eventually(lambda: re.search(r"segment 1 - segment 2: round trip \d{3}\.\d ms",
                                     self.tool("links", "--config=0.cnf")))
        findings = self.tool("doctor", "--config=0.cnf")
        self.assertIn("warning  group: segments:", findings)
        advice = re.search(r"warning  group: timeouts:.*`hauberk (.*)`", findings)
        self.tool(*advice[1].split(), "--config=0.cnf")
        self.assertIn("good     group: timeouts:", self.tool("doctor", "--config=0.cnf"))

    def test_an_arbitrator_that_falls_behind(self):
        self.configure(("db1", "db2", "arb"), more="gcache.size=16M\ngcache.dir=\nevs.inactive_timeout=PT60S")
        self.start(0, "--bootstrap", "--size=20000", rate=250)
        self.start(1)
        self.start(2, "--options=gmcast.segment=3; pc.arbitrator=yes")
        monitor = self.monitor()
        monitor.wait_well()
        self.nodes[2].send_signal(signal.SIGSTOP)
        monitor.wait(lambda now: ("arbitrator_without_vote", "arb") in kinds(now))
        self.assertIn("has no vote", self.tool("status", "--config=0.cnf", code=8))
        self.nodes[2].send_signal(signal.SIGCONT)
        monitor.wait_well()
