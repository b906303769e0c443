# Judges a history by the lists that the servers have at its end.
import collections
import graphlib
import itertools
import math
from collections.abc import Iterator
from typing import NamedTuple

from .history import Append, Lists, Outcome, Read, Transaction

# A single MariaDB, too, shows a commit a moment before it is on disk. So that
# a crash takes what was read, but never acknowledged, breaks no promise.
HARMLESS = "vanished"


class Finding(NamedTuple):
    kind: str
    detail: str


def check(history: list[Transaction], final: Lists) -> list[Finding]:
    checker = Checker(history, final)
    return [*checker.elements(), *checker.outcomes(), *checker.reads(),
            *checker.cycle()]


def check_turns(turned: int, size: int,
                outcomes: list[Outcome]) -> list[Finding]:
    """A ring of tables has moved on by one for each RENAME that committed."""
    least = outcomes.count(Outcome.ACKNOWLEDGED)
    most = least + outcomes.count(Outcome.UNKNOWN)
    if any((count - turned) % size == 0 for count in range(least, most + 1)):
        return []
    return [Finding("ddl-miscounted", f"{least} to {most} RENAMEs have turned"
                    f" a ring of {size} tables by {turned % size}")]


class Checker:
    def __init__(self, history: list[Transaction], final: Lists) -> None:
        self.history, self.final = history, final
        self.writer = {step: one for one in history for step in one.appends()}
        self.kept = {Append(key, element) for key, elements in final.items()
                     for element in elements}
        self.acknowledged = [one for one in history
                             if one.outcome is Outcome.ACKNOWLEDGED]
        # From when on a client knew of an element.
        self.known: dict[tuple[str, int], float] = {}
        for one in sorted(self.acknowledged, key=lambda one: one.ended):
            for step in one.steps:
                for element in (step.seen if isinstance(step, Read)
                                else [step.element]):
                    self.known.setdefault((step.key, element), one.ended)

    def elements(self) -> Iterator[Finding]:
        """Each was written by somebody, and stands once."""
        for key, element in (self.kept | self.known.keys()) - set(self.writer):
            yield Finding("invented", f"{element} in {key}")
        for key, elements in self.final.items():
            for element, count in collections.Counter(elements).items():
                if count > 1:
                    writer = self.writer.get(Append(key, element))
                    yield Finding("duplicate", f"{key} {elements}: {writer}")

    def outcomes(self) -> Iterator[Finding]:
        """What a client was told is so."""
        for one in self.history:
            appends = one.appends()
            kept = sum(step in self.kept for step in appends)
            is_seen = kept or any(step in self.known for step in appends)
            if one.outcome is Outcome.ACKNOWLEDGED:
                if kept < len(appends):
                    yield Finding("lost", str(one))
            elif one.outcome is Outcome.REFUSED:
                if is_seen:
                    yield Finding("refused-but-visible", str(one))
            elif 0 < kept < len(appends):
                yield Finding("torn", str(one))
            elif is_seen and not kept:
                yield Finding(HARMLESS, str(one))

    def reads(self) -> Iterator[Finding]:
        """Each shows a beginning of the final list, and a long enough one."""
        for one in self.acknowledged:
            for read in one.steps:
                if not isinstance(read, Read):
                    continue
                seen, final = self.lasting(read), self.final.get(read.key, ())
                if seen != final[:len(seen)]:
                    yield Finding("incompatible-order",
                                  f"{read.key} ends as {final}: {one}")
                elif one.waits and any(
                        self.known.get((read.key, element), math.inf)
                        < one.began for element in final[len(seen):]):
                    yield Finding("stale", f"{read.key} {final}: {one}")
            yield from self.snapshot(one)

    def lasting(self, read: Read) -> tuple[int, ...]:
        """Without the elements at its end that `outcomes` reports as gone."""
        seen = read.seen
        while seen and (read.key, seen[-1]) not in self.kept:
            seen = seen[:-1]
        return seen

    def snapshot(self, one: Transaction) -> Iterator[Finding]:
        """Who only reads sees all of another transaction, or nothing."""
        if len(one.steps) < 2 or one.appends():
            return
        reads = dict(one.steps)
        writers = {self.writer.get((key, element))
                   for key, seen in reads.items() for element in seen}
        for writer in filter(None, writers):
            if any(key in reads and element not in reads[key]
                   for key, element in writer.appends()):
                yield Finding("torn", f"{one} sees a part of {writer}")

    def cycle(self) -> Iterator[Finding]:
        """One order of the transactions explains all lists and all reads."""
        before = collections.defaultdict(set)
        for key, elements in self.final.items():
            writers = [self.writer.get(Append(key, element))
                       for element in dict.fromkeys(elements)]
            for first, second in itertools.pairwise(writers):
                before[second].add(first)
        for one in self.acknowledged:
            before[one].update(
                self.writer.get(Append(step.key, step.seen[-1]))
                for step in one.steps if isinstance(step, Read) and step.seen)
        graph = {one: others - {one, None} for one, others in before.items()}
        try:
            graphlib.TopologicalSorter(graph).prepare()
        except graphlib.CycleError as error:
            yield Finding("incompatible-order", f"a cycle: {error.args[1]}")
