# What the servers have while no client writes, and whether it is equal.
import re
from typing import NamedTuple

from cluster import contents_of

from . import alters, schema
from .checker import Finding
from .history import Lists, Outcome, Transaction
from .members import Database
from .site import GTID_DOMAIN
from .system import call

ORPHANS = ("SELECT children.id FROM children LEFT JOIN parents"
           " ON parent = parents.id WHERE parents.id IS NULL")
# The last number in the second column of a row that was written.
LOGGED = re.compile(r"^### SET\n###   @1=.*\n###   @2=.*?(\d+)'?$", re.M)


class State(NamedTuple):
    contents: dict[str, object]  # definitions and checksums
    gtid: list[str]
    lists: Lists
    ring: int  # the number in its first table
    orphans: list[tuple[str, ...]]


def position_of(server: Database) -> tuple[str, str]:
    now = server.status()
    return now.get("cluster_state_uuid", ""), now.get("last_committed", "")


def state_of(server: Database, has_long_alters: bool = False) -> State:
    contents = contents_of(server)
    with server.connect(database="chaos") as client:
        gtids = client.value("SELECT @@gtid_binlog_pos").split(",")
        return State(
            contents,
            [one for one in gtids if one.startswith(f"{GTID_DOMAIN}-")],
            schema.all_lists(client)
            | (alters.all_lists(client) if has_long_alters else {}),
            int(client.value(f"SELECT id FROM {schema.RING[0]}")),
            client.query(ORPHANS))


def binary_log_of(server: Database) -> str:
    files = [server.disk.folder / name
             for name, *_ in server.query("SHOW BINARY LOGS")]
    return call("mariadb-binlog", "--no-defaults", "--verbose",
                "--skip-gtid-strict-mode", "--base64-output=decode-rows",
                *files)


def unlogged(name: str, log: str,
             history: list[Transaction]) -> list[Finding]:
    """Acknowledged appends to the lists that a binary log lacks."""
    logged = set(map(int, LOGGED.findall(log)))
    return [Finding("incomplete-log", f"{name}: {one}") for one in history
            if one.outcome is Outcome.ACKNOWLEDGED
            and any(step.element not in logged for step in one.appends()
                    if step.key.startswith(schema.LIST_TABLES))]


def differences(states: dict[str, State], has_log_bin: bool) -> list[Finding]:
    found = []
    (first, one), *others = states.items()
    for name, other in others:
        tables = sorted(key for key in one.contents | other.contents
                        if one.contents.get(key) != other.contents.get(key))
        rows = [(key, one.lists.get(key), other.lists.get(key))
                for key in one.lists | other.lists
                if one.lists.get(key) != other.lists.get(key)]
        if tables or rows:
            found.append(Finding(
                "different-data", f"{first} and {name}: {tables} {rows[:2]}"))
    gtids = {name: state.gtid for name, state in states.items()}
    if has_log_bin and any(not gtid or gtid != one.gtid
                           for gtid in gtids.values()):
        found.append(Finding("different-gtids", str(gtids)))
    found += [Finding("orphans", f"{name}: {state.orphans}")
              for name, state in states.items() if state.orphans]
    return found
