# What was measured, and how two of them compare: medians, ranges, and whether a difference is more than noise.
#
# The rule: a difference counts when it shows, in the same direction, in every round (a round runs everything
# once, so its values were measured within a minute of each other), in four rounds at least, and is 2 % or more
# in the median. By chance alone five rounds agree one time in sixteen.
import statistics

import plan

CLEAR_ROUNDS_MIN = 4
CLEAR_RATIO_MIN = 1.02


class Values:
    """One figure of one run, a value for each round; None where that round failed."""

    def __init__(self, by_round):
        self.by_round = by_round
        self.all = sorted(value for value in by_round if value is not None)

    @property
    def median(self):
        return statistics.median(self.all)

    @property
    def least(self):
        return self.all[0]

    @property
    def most(self):
        return self.all[-1]

    @property
    def spread(self):
        """From the least to the most, as a part of the median."""
        return (self.most - self.least) / self.median


class Comparison:
    """One against another, round by round: how many times as much."""

    def __init__(self, one, other):
        self.ratios = [a / b for a, b in zip(one.by_round, other.by_round) if a is not None and b is not None]
        self.ratio = statistics.median(self.ratios) if self.ratios else one.median / other.median

    @property
    def is_clear(self):
        if len(self.ratios) < CLEAR_ROUNDS_MIN or max(self.ratio, 1 / self.ratio) < CLEAR_RATIO_MIN:
            return False
        return all(ratio > 1 for ratio in self.ratios) or all(ratio < 1 for ratio in self.ratios)


class Results:
    def __init__(self, raw):
        self.raw = raw
        self.rounds = raw["rounds"]

    def values(self, run, figure):
        if figure == "distance":  # the run is the index of a row of bench/distance.sh, and a contender
            return Values(self.raw["distance"][run[0]]["values"][run[1]])
        if figure == "cpu_times_plaintext":
            cost = self.compare(run, plan.in_plaintext(run), "cpu_seconds_per_gib")
            return Values(cost.ratios or [cost.ratio])
        return Values(self.raw["runs"][run]["values"][figure])

    def has(self, run):
        """False for a peer that is not installed or did not work, and for a run that is newer than the data."""
        return bool(self.raw["runs"].get(run, {}).get("values"))

    def compare(self, run, other, figure):
        return Comparison(self.values(run, figure), self.values(other, figure))

    def missing(self):
        """Runs that failed in every round, and without which there is no page."""
        return [name for name in self.raw["runs"] if not self.has(name) and not name.startswith("peer/")]

    def spreads(self):
        """Of every figure of every run that has two values, sorted."""
        every = (Values(values) for run in self.raw["runs"].values() for values in run["values"].values())
        return sorted(values.spread for values in every if len(values.all) > 1)
