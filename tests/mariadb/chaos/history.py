# What clients did, and what they were told.
#
# Every write appends an element, which is used once, to the list of a key. So
# the lists at the end tell which transactions committed, and in which order.
import dataclasses
import enum
from typing import NamedTuple

from client import DEADLOCK, LOCK_WAIT, NOT_READY

Lists = dict[str, tuple[int, ...]]

# The server gives these before it hands a transaction to the provider, or,
# the first, when the provider says that it failed. 1020: the row has changed;
# 1062: duplicate key. Any other error at a commit leaves the outcome open:
# 1180 (the group was lost meanwhile), 1317 and 1927 (killed), 1053 (shutdown).
REFUSALS = {DEADLOCK, LOCK_WAIT, NOT_READY, 1020, 1062}


class Outcome(enum.Enum):
    ACKNOWLEDGED = "acknowledged"
    REFUSED = "refused"
    UNKNOWN = "unknown"

    def __repr__(self) -> str:
        return self.value


def outcome_of(error: int | None, was_commit_sent: bool) -> Outcome:
    """Of a transaction that failed; `error` is None for a lost connection."""
    if not was_commit_sent or error in REFUSALS:
        return Outcome.REFUSED
    return Outcome.UNKNOWN


class Append(NamedTuple):
    key: str
    element: int


class Read(NamedTuple):
    key: str
    seen: tuple[int, ...]


@dataclasses.dataclass(eq=False)
class Transaction:
    server: str
    began: float
    ended: float = 0.0
    outcome: Outcome = Outcome.UNKNOWN
    steps: list[Append | Read] = dataclasses.field(default_factory=list)
    waits: bool = False  # wsrep_sync_wait=1
    kind: str = "plain"
    error: str = ""

    def appends(self) -> list[Append]:
        return [step for step in self.steps if isinstance(step, Append)]
