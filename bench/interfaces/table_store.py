# examples/table_store: three processes, and clients that insert rows at one of them.
import contextlib
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from cluster import free_ports  # type: ignore
from members import NAMES, three_members
from steps import demand  # type: ignore

from .figures import Figures, Load, Results, cpu_seconds, figures_of


class Client:
    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=30)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.answers = self.socket.makefile("r")

    def close(self) -> None:
        self.answers.close()
        self.socket.close()

    def expect(self, line: str, answer: str) -> None:
        self.socket.sendall(f"{line}\n".encode())
        said = self.answers.readline()
        demand(f"table_store answers '{line[:30]}' rightly, not with '{said[:80]}'", said == f"{answer}\n")


def insert(ports: list[int], pids: list[int], table: str, load: Load, seconds: float) -> Figures:
    value = "x" * load.size

    def write(number: int) -> list[float]:
        latencies: list[float] = []
        with contextlib.closing(Client(ports[0])) as client:
            while (now := time.monotonic()) < began + seconds or not latencies:
                client.expect(f"PUT {table} {number}.{len(latencies)} {value}", "OK")
                latencies.append(time.monotonic() - now)
        return latencies

    def read_last(clients: range) -> None:
        for port in ports:
            with contextlib.closing(Client(port)) as client:
                for number in clients:
                    client.expect(f"GET {table} {number}.{len(each[number]) - 1}", f"OK {value}")

    cpu, began = cpu_seconds(pids), time.monotonic()
    with ThreadPoolExecutor(load.in_flight) as pool:
        each = list(pool.map(write, range(load.in_flight)))
    read_last(range(1))  # a read waits until its node has applied all
    figures = figures_of(sum(each, []), time.monotonic() - began, cpu_seconds(pids) - cpu)
    read_last(range(1, load.in_flight))
    return figures


def measure(build: str, seconds: float, loads: list[Load]) -> Results:
    with three_members(f"{build}/bin/hauberk") as members:
        members.more_options = "gcache.size=128M"  # the default
        ports = [one.client for one in free_ports(len(NAMES))]
        for name, port in zip(NAMES, ports):
            with open(members.folder / f"{name}.log", "a") as log:
                members.running[name] = subprocess.Popen(
                    [f"{build}/bin/table_store", str(port), members.options(name)], text=True, stderr=log)
        members.await_all_well()
        pids = [one.pid for one in members.running.values()]
        insert(ports, pids, "warm", Load(100, 16), seconds)
        return {one: insert(ports, pids, f"t{number}", one, seconds) for number, one in enumerate(loads)}
