# Holds what `hauberk status` says against what the servers tell their clients.
import itertools
import subprocess
import threading
import time

from .checker import Finding
from .members import Database
from .site import Site
from .system import inside

PAUSE = 0.3
# A server may be Synced between two looks at it, but not three times in a row.
WRONG_IN_A_ROW = 3


def ask(site: Site, server: Database) -> subprocess.CompletedProcess:
    """With a folder of its own, since the server's disk may be taken away at any moment."""
    command = [site.tool, "status", "--config", server.folder / "my.cnf",
               "--options", f"node.state_dir={site.folder}"]
    with inside(server.name):
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT, text=True)
    said, _ = process.communicate()
    return subprocess.CompletedProcess(command, process.returncode, said)


def has_server_for_clients(site: Site) -> bool:
    return any(not one.is_frozen and one.is_synced() for one in site.servers)


class Verdicts:
    """While it is entered, it asks at one server after the other."""

    def __init__(self, site: Site) -> None:
        self.site = site
        self.findings: list[Finding] = []
        self.without_clients = 0  # answers while no server took clients
        self.has_ended = threading.Event()
        self.thread = threading.Thread(target=self.watch, daemon=True)

    def __enter__(self) -> "Verdicts":
        self.thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.has_ended.set()
        self.thread.join()

    def watch(self) -> None:
        wrong = dict.fromkeys(self.site.servers, 0)
        for server in itertools.cycle(self.site.servers):
            if self.has_ended.wait(PAUSE):
                return
            if has_server_for_clients(self.site):
                wrong = dict.fromkeys(wrong, 0)
                continue
            answer = ask(self.site, server)
            if has_server_for_clients(self.site):
                continue
            self.without_clients += 1
            wrong[server] = wrong[server] + 1 if answer.returncode == 0 else 0
            if wrong[server] == WRONG_IN_A_ROW:
                self.findings.append(Finding("content-in-vain", answer.stdout))

    def check_healed(self, patience: float) -> None:
        end = time.monotonic() + patience
        for server in self.site.servers:
            while (answer := ask(self.site, server)).returncode != 0:
                if time.monotonic() > end:
                    self.findings.append(Finding("never-content", answer.stdout))
                    return
                time.sleep(PAUSE)
