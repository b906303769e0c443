# Three members of etcd with TLS between them. h2load sends them gRPC calls, since it needs little CPU.
import contextlib
import json
import os
import socket
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from typing import Any, NamedTuple

MEMBERS = 3


class Member(NamedTuple):
    process: subprocess.Popen[bytes]
    url: str

    def status(self) -> Any:
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(f"{self.url}/v3/maintenance/status", b"{}", timeout=10) as answer:
            return json.load(answer)

    def cpu_seconds(self) -> float:
        with open(f"/proc/{self.process.pid}/stat", encoding="ascii") as stat:
            fields = stat.read().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def free_ports(count: int) -> list[int]:
    bound = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    ports = [one.getsockname()[1] for one in bound]
    for one in bound:
        one.close()
    return ports


@contextlib.contextmanager
def cluster(folder: str) -> Iterator[list[Member]]:
    ports = free_ports(2 * MEMBERS)
    peers = {f"n{number}": f"https://127.0.0.1:{ports.pop()}" for number in range(MEMBERS)}
    members = []
    try:
        for name, peer in peers.items():
            url = f"http://127.0.0.1:{ports.pop()}"
            with open(f"{folder}/{name}.log", "wb") as log:
                members.append(Member(subprocess.Popen(
                    ["etcd", f"--name={name}", f"--data-dir={folder}/{name}", "--peer-auto-tls",
                     f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}",
                     f"--listen-client-urls={url}", f"--advertise-client-urls={url}",
                     "--initial-cluster=" + ",".join(map("=".join, peers.items())),
                     "--logger=zap", "--log-level=error"], stdout=log, stderr=log), url))
        yield members
    finally:
        for one in members:
            one.process.kill()
            one.process.wait()


def leader_of(members: list[Member], folder: str) -> Member:
    for _ in range(300):
        with contextlib.suppress(OSError):
            for one in members:
                said = one.status()
                if said.get("leader") == said["header"]["member_id"]:
                    return one
        time.sleep(0.1)
    with open(f"{folder}/n0.log", encoding="utf-8") as log:
        raise RuntimeError("etcd has no leader; a log ends:\n" + log.read()[-1000:])


def put_request() -> bytes:
    """A gRPC message `PutRequest`: a key, and a value of 1 KiB."""
    message = b"\x0a\x03key" + b"\x12\x80\x08" + os.urandom(1024)
    return b"\0" + len(message).to_bytes(4, "big") + message


def measure(folder: str, in_flight: int, seconds: float) -> dict[str, float]:
    """The leader's revision counts the writes, so calls that fail do not count."""
    with tempfile.TemporaryDirectory(prefix="hauberk-etcd-", dir=folder) as own, cluster(own) as members:
        leader = leader_of(members, own)
        with open(f"{own}/put", "wb") as file:
            file.write(put_request())
        connections = min(in_flight, 8)

        def sample() -> tuple[int, float, float]:
            revision = int(leader.status()["header"]["revision"])
            return revision, time.monotonic(), sum(one.cpu_seconds() for one in members)

        with subprocess.Popen(["h2load", f"--duration={int(seconds) + 60}", f"--clients={connections}",
                               f"--max-concurrent-streams={in_flight // connections}", f"--data={own}/put",
                               "--header=content-type: application/grpc", "--header=te: trailers",
                               f"{leader.url}/etcdserverpb.KV/Put"], stdout=subprocess.DEVNULL) as load:
            try:
                time.sleep(1)
                before = sample()
                time.sleep(seconds)
                writes, took, cpu = (after - first for after, first in zip(sample(), before))
            finally:
                load.kill()
    if writes == 0:
        raise RuntimeError("etcd has taken no write")
    return {"messages_per_second": writes / took, "mib_per_second": writes / took / 1024,
            "cpu_us": 1e6 * cpu / writes}
