# Waits for a cluster to come back, and acts as a person if it does not.
import signal
import time

from .checker import Finding
from .logs import Logs
from .members import Database
from .service import Service
from .site import Site

POLL = 0.1
STOP_PATIENCE = 20  # of a person, before kill -9


def is_whole(site: Site) -> bool:
    """All that are up are synced, in one group."""
    size = sum(one.is_up() for one in site.members)
    return all(one.is_synced(size) for one in site.servers if one.is_up())


def comes_back(site: Site, patience: float) -> bool:
    """The time counts anew when a copy begins, once for each server.

    So it does while a server that is behind gets to further long ALTERs.
    """
    logs, steps = Logs(site.members), 0
    while True:
        end = time.monotonic() + patience
        while time.monotonic() < end:
            if is_whole(site):
                return True
            time.sleep(POLL)
        begun = min(len(logs.donors()), len(site.servers))
        begun += len(logs.positions(r"runs the DDL of position (\d+)"))
        if begun == steps:
            return False
        steps = begun


def takes_writes(site: Site, patience: float) -> bool:
    """Each server that is up has committed something."""
    end = time.monotonic() + patience
    for one in site.servers:
        while one.is_up() and not one.takes_write():
            if time.monotonic() > end:
                return False
            time.sleep(POLL / 2)
    return True


def describe(site: Site) -> str:
    def state(server: Database) -> str:
        now = server.status()
        return "/".join(now[key] for key in (
            "cluster_status", "local_state_comment", "cluster_size")
            if key in now) or "no answer"
    return ", ".join(f"{one.name} {state(one)}" for one in site.servers)


def shut_down(members: list[Service]) -> None:
    for one in members:
        one.halt(signal.SIGTERM)
    end = time.monotonic() + STOP_PATIENCE
    for one in members:
        one.has_ended(max(0, end - time.monotonic()))
        one.clear_away()


def restart_stragglers(site: Site) -> None:
    members = [one for one in site.servers if not one.is_synced()]
    shut_down(members or site.members[-1:])
    for one in site.members:
        one.bring_up()


def bootstrap(server: Database) -> None:
    saved = server.disk.folder / "grastate.dat"
    if saved.exists():
        saved.write_text(saved.read_text().replace("safe_to_bootstrap: 0",
                                                   "safe_to_bootstrap: 1"))
    server.bring_up("--wsrep-new-cluster")


def bootstrap_newest(site: Site) -> None:
    """By the positions of the last start, as Galera's manual has it."""
    shut_down(site.members)
    newest = max(site.servers, key=lambda one: int(
        (one.position or ":-1").split(":")[1].split(",")[0]))
    for one in site.servers:
        (one.disk.folder / "gvwstate.dat").unlink(missing_ok=True)
    bootstrap(newest)
    comes_back(site, STOP_PATIENCE)
    for one in site.members:
        one.bring_up()


def wipe_stragglers(site: Site) -> None:
    members = [one for one in site.servers if not one.is_synced()]
    if len(members) < len(site.servers):
        shut_down(members)
        for one in members:
            one.disk.wipe()
            one.bring_up()


def recover(site: Site, patience: float) -> tuple[bool, list[Finding]]:
    """Whether it is whole in the end, and whether that took a person."""
    if comes_back(site, patience):
        return True, []
    states, tried = describe(site), []
    site.note(f"a person is needed: {states}")
    site.keep = True  # also if the run is interrupted meanwhile
    for one in site.members:
        one.disk.keep_small_files(one.folder / "stuck")
    is_back = False
    while not is_back and len(tried) < 2:
        has_group = any(one.is_synced() for one in site.servers)
        remedy = (restart_stragglers if not tried else
                  wipe_stragglers if has_group else bootstrap_newest)
        site.note(f"the person tries {remedy.__name__}")
        tried.append(remedy.__name__)
        remedy(site)
        is_back = comes_back(site, patience)
    result = "helped" if is_back else "did not help"
    return is_back, [Finding("person", f"{states}; {tried} {result}")]
