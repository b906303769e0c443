# What is needed of Linux: namespaces, and the programs that set them up.
import contextlib
import ctypes
import glob
import os
import subprocess
from collections.abc import Iterator

MOUNTS, NETWORK = 0x20000, 0x40000000  # CLONE_NEWNS, CLONE_NEWNET
LIBC = ctypes.CDLL(None, use_errno=True)


class Broken(Exception):
    """The test itself cannot go on; that says nothing about the provider."""


def call(*words: object, text: str = "") -> str:
    """Runs a program with `text` as its input, and returns its output."""
    line = [str(word) for word in words]
    done = subprocess.run(line, input=text, capture_output=True, text=True)
    if done.returncode != 0:
        raise Broken(f"{' '.join(line)}: {done.stderr.strip()}")
    return done.stdout


def succeed(result: int, what: str) -> None:
    if result != 0:
        raise Broken(f"{what}: {os.strerror(ctypes.get_errno())}")


def withdraw() -> None:
    """From now on this process has mounts and a network of its own.

    Runs cannot collide then, and reach nothing outside. The kernel removes
    it all with the last process.
    """
    succeed(LIBC.unshare(MOUNTS | NETWORK), "namespaces, which take root")
    call("mount", "--make-rprivate", "/")
    os.makedirs("/run/netns", exist_ok=True)
    call("mount", "-t", "tmpfs", "names", "/run/netns")
    call("ip", "link", "set", "lo", "up")


@contextlib.contextmanager
def inside(name: str) -> Iterator[None]:
    """What this thread starts meanwhile is in that network namespace."""
    with open("/proc/thread-self/ns/net") as former, \
            open(f"/run/netns/{name}") as wanted:
        succeed(LIBC.setns(wanted.fileno(), NETWORK), f"entering {name}")
        try:
            yield
        finally:
            succeed(LIBC.setns(former.fileno(), NETWORK), f"leaving {name}")


def is_stopped(pid: int) -> bool:
    """Whether any of its threads is."""
    for path in glob.glob(f"/proc/{pid}/task/*/stat"):
        with contextlib.suppress(OSError), open(path) as file:  # it has ended
            if file.read().rpartition(")")[2].startswith(" T"):
                return True
    return False


def processes_in(name: str) -> list[int]:
    """All that this process has started there, and their children."""
    wanted = os.stat(f"/run/netns/{name}")
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):  # it has ended
            if os.path.samestat(os.stat(f"/proc/{pid}/ns/net"), wanted):
                found.append(int(pid))
    return found
