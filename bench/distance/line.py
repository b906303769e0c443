# The sites of a layout, which a process of `delay_line` provides.
import contextlib
import ctypes
import json
import subprocess
from collections.abc import Iterator

LAYOUTS = ("zones", "far", "cities", "centres")
PROGRAMS = "build/release/bench"
LIBC = ctypes.CDLL(None, use_errno=True)


def enter_namespace(descriptor: int) -> None:
    if LIBC.setns(descriptor, 0) != 0:
        raise OSError(ctypes.get_errno(), "cannot enter the network namespace of a site")


class Line:
    """Members and sites are counted from 0."""

    def __init__(self, layout: str, programs: str = PROGRAMS) -> None:
        self.process = subprocess.Popen([f"{programs}/delay_line", layout], text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        description = json.loads(self.read())
        members, sites = description["members"], description["sites"]
        self.round_trip_ms: list[list[float]] = description["round_trip_ms"]
        self.hosts: list[str] = [site["host"] for site in sites]
        self.namespaces: list[str] = [site["namespace"] for site in sites]
        self.member_sites: list[int] = [member["site"] for member in members]
        self.quorum_ms: list[float] = [member["quorum_round_trip_ms"] for member in members]
        self.has_arbitrator: bool = members[-1]["arbitrator"]

    def read(self) -> str:
        assert self.process.stdout
        if not (answer := self.process.stdout.readline()):
            raise RuntimeError("delay_line has ended")
        return answer

    def bytes_across(self, source: int, target: int) -> float:
        print(file=self.process.stdin, flush=True)
        return float(json.loads(self.read())[source][target])

    @contextlib.contextmanager
    def inside(self, site: int) -> Iterator[None]:
        """The sockets and processes that this thread creates meanwhile belong to the site."""
        with open("/proc/thread-self/ns/net") as former, open(self.namespaces[site]) as wanted:
            enter_namespace(wanted.fileno())
            try:
                yield
            finally:
                enter_namespace(former.fileno())

    def close(self) -> None:
        self.process.communicate()
