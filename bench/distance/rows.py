# A result: one piece of work in one layout, with the values of each contender and the target.
import dataclasses
import random
import statistics
from collections.abc import Callable, Mapping
from typing import TypeVar

OURS, GALERA = "Hauberk", "Galera"
Subject = TypeVar("Subject")
Value = TypeVar("Value")


@dataclasses.dataclass
class Row:
    work: str
    unit: str
    layout: str
    place: str
    round_trip_ms: float  # measured; the unit says to where
    values: dict[str, list[float]]  # by contender, for each round
    at_most: float | None = None  # the target for our median
    at_least: float | None = None
    note: str = ""

    def median(self, contender: str = OURS) -> float:
        return statistics.median(self.values[contender])

    def verdict(self) -> str:
        if self.at_most is not None:
            return f"at most {self.at_most:.2f}: {'met' if self.median() <= self.at_most else 'MISSED'}"
        if self.at_least is not None:
            return f"at least {self.at_least:.2f}: {'met' if self.median() >= self.at_least else 'MISSED'}"
        return ""

    def __str__(self) -> str:
        figures = ", ".join(f"{name} {self.median(name):.2f}" for name in self.values)
        parts = [f"{figures} {self.unit.split(',')[0]}", self.verdict(), self.note]
        return (f"{self.layout:8}{self.work + ', ' + self.place:50}{self.round_trip_ms:6.2f} ms  "
                + "; ".join(filter(None, parts)))


def in_turns(subjects: Mapping[str, Subject], rounds: int,
             measure: Callable[[Subject], Value]) -> dict[str, list[Value]]:
    """Each round measures every subject once, in a random order."""
    values: dict[str, list[Value]] = {name: [] for name in subjects}
    for _ in range(rounds):
        for name in random.sample(list(subjects), len(subjects)):
            values[name].append(measure(subjects[name]))
    return values


def commit_row(work: str, layout: str, member: int, quorum_ms: float, values: dict[str, list[float]],
               leads: bool) -> Row:
    return Row(work, "ms, less is better; round trip to the nearest quorum", layout, f"n{member + 1}",
               quorum_ms, values, at_most=1.1 * quorum_ms + 1,
               note="" if leads else "the writer does not lead")


def bytes_row(work: str, layout: str, round_trip_ms: float, values: dict[str, list[float]]) -> Row:
    return Row(work, "times the payload, less is better; round trip of the line", layout, "n1",
               round_trip_ms, values, at_most=1.1)
