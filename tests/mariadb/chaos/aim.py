# Finds the moments of a long ALTER, by a server's record.
import collections
import random
import time
from collections.abc import Callable

from .history import Outcome
from .load import Load
from .members import Database

# A fault comes all the same if the moment does not, as behind an earlier fault.
TO_BEGIN, TO_END = 4, 12
# After commits have begun to pass, the line changes when they are held for the
# statement's last step, when its outcome is known, and at the END.
MOMENTS = {"first moments": 1, "middle": 6, "last step": 5, "outcome": 2, "END": 2}
CHANGES = {"last step": 1, "outcome": 2, "END": 3}


def reaches(condition: Callable[[], object], patience: float) -> bool:
    end = time.monotonic() + patience
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(0.001)
    return True


class Aim:
    """At one statement, as one server runs it."""

    def __init__(self, server: Database, load: Load, counts: collections.Counter) -> None:
        self.server, self.load, self.counts = server, load, counts
        self.line = ""

    def is_at_work(self) -> bool:
        self.line = self.server.disk.open_change()
        return self.line.endswith("sound.") and self.server.disk.has_table_in_work()

    def has_changed(self) -> bool:
        return self.server.disk.open_change() != self.line

    def await_passing(self) -> bool:
        """Until the server has acknowledged a write that began and ended within its statement."""
        self.load.want_alter()
        if not reaches(self.is_at_work, TO_BEGIN):
            return False
        since, known = time.monotonic(), len(self.load.history)

        def has_passed() -> bool:
            return any(one.server == self.server.name and one.began > since and one.appends()
                       and one.outcome is Outcome.ACKNOWLEDGED for one in self.load.history[known:])
        self.load.burst(0.2)
        if not reaches(lambda: has_passed() or self.has_changed(), TO_END) or self.has_changed():
            return False
        self.counts["alters-passed"] += 1
        return True

    def await_moment(self, dice: random.Random) -> str:
        """Returns its words for the journal."""
        moment = dice.choices(list(MOMENTS), list(MOMENTS.values()))[0]
        share, delay = dice.random(), dice.choice([0, 0.005, 0.03]) * dice.random()
        if moment == "first moments":
            self.load.want_alter()
            is_hit = reaches(self.server.disk.has_table_in_work, TO_BEGIN)
        else:
            is_hit = self.await_passing()
        if is_hit and moment == "middle":
            reaches(self.has_changed, 1.5 * share)
        for _ in range(CHANGES.get(moment, 0)):
            if is_hit and self.line:
                is_hit = reaches(self.has_changed, TO_END)
                self.line = self.server.disk.open_change()
        time.sleep(delay)
        return f"{moment if is_hit else 'no moment'} of an ALTER at {self.server.name}"
