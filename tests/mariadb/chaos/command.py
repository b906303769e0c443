# The command line of `run.sh chaos`, and the run: cluster after cluster.
import argparse
import collections
import functools
import itertools
import pathlib
import random
import statistics
import time
import traceback
from collections.abc import Collection, Iterator

from .checker import HARMLESS, Finding
from .faults import BACKUPS, CUTS, FAULTS, KNOWN, SEGMENTS
from .site import DRAWN, DURABLE, OPTIONS, SERVERS, Shape, Site, is_galera
from .system import Broken, withdraw
from .trial import Trial
from .work import ON_TABLES, OPTIONAL

PASSED, FAILED, BROKEN = 0, 1, 2
ALWAYS_TOLD = ("acknowledged", "refused", "unknown", "copies", "self-exits",
               "exit-codes", "lost", "different-data", "person")


def some_of(known: Collection[str], groups: dict[str, Collection[str]],
            text: str) -> list[str]:
    names = [name for word in text.split(",")
             for name in groups.get(word, [word])]
    if unknown := set(names).difference(known):
        raise argparse.ArgumentTypeError(f"unknown: {sorted(unknown)}")
    return names


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument
    add("provider", type=pathlib.Path)
    add("--seed", default=str(random.randrange(10 ** 9)),
        help="for layouts and faults; default: a new one")
    length = parser.add_mutually_exclusive_group()
    length.add_argument("--minutes", type=float, default=5,
                        help="no round begins later (5)")
    length.add_argument("--rounds", type=int, help="so many rounds")
    length.add_argument("--cuts", type=int, help="so many power cuts")
    add("--durable", action="store_true",
        help="pc.durable=yes, the default timeouts, and short rounds")
    add("--replication", action="store_true",
        help="n1 follows a source, and with a complete log it has a replica")
    add("--nonblocking-ddl", action=argparse.BooleanOptionalAction,
        help="repl.nonblocking_ddl, and faults within long ALTERs;"
        " default: from the seed")
    add("--flush", type=int, choices=[0, 1, 2],
        help="of InnoDB; default: 1, and from the seed with --durable")
    add("--layout", choices=SERVERS,
        help="segments: six servers in two; default: from the seed")
    add("--log-bin", choices=["yes", "no"], help="default: from the seed")
    add("--method", choices=["rsync", "mariabackup"],
        help="of copies; default: from the seed")
    add("--faults", type=functools.partial(some_of, KNOWN, {"all": KNOWN}),
        help=f"all, or some, with commas, of: {' '.join(KNOWN)}")
    add("--without", default=[],
        type=functools.partial(some_of, OPTIONAL, {"ddl": ON_TABLES}),
        help=f"kinds of work, with commas, of: ddl {' '.join(OPTIONAL)}")
    add("--cluster-rounds", type=int, default=20,
        help="a new cluster begins after so many rounds (20)")
    add("--rate", type=float, default=40,
        help="transactions a second between the bursts (40)")
    add("--patience", type=float, default=60,
        help="seconds until a person is needed (60)")
    add("--first-failure", action="store_true", help="ends the run")
    add("--tool", type=pathlib.Path,
        help="the arbitrator; default: bin/hauberk beside the provider")
    add("--older", type=pathlib.Path,
        help="servers begin with this provider, and change one in a round")


def seeds(first: str) -> Iterator[str]:
    """7, 7.1, 7.2 and so on; a run with the seed 7.1 goes on from there."""
    stem, _, start = first.partition(".")
    for number in itertools.count(int(start or 0)):
        yield f"{stem}.{number}" if number else stem


def shape_of(seed: str, given: argparse.Namespace) -> Shape:
    dice = random.Random(f"{seed} shape")
    layout = dice.choices(DRAWN, (2, 1, 1))[0]
    log_bin = dice.choice(["yes", "no"])
    method = dice.choices(["rsync", "mariabackup"], (5, 1))[0]
    has_log_bin = (given.log_bin or log_bin) == "yes"
    flush = dice.choice([0, 2, 1] if has_log_bin else [0, 2])
    if given.flush is not None or not given.durable:
        flush = 1 if given.flush is None else given.flush
    return Shape(given.layout or layout, has_log_bin, given.method or method,
                 flush, 1 if flush == 1 else dice.choice([0, 1]),
                 has_long_alters=has_long_alters(seed, given))


def allows_long_alters(given: argparse.Namespace) -> bool:
    """A replica of n1 needs `wsrep_gtid_mode`."""
    return not (is_galera(given.provider) or given.older or given.replication)


def has_long_alters(seed: str, given: argparse.Namespace) -> bool:
    if given.nonblocking_ddl is not None:
        return given.nonblocking_ddl
    return (allows_long_alters(given)
            and not set(ON_TABLES).issubset(given.without)
            and random.Random(f"{seed} alters").random() < 0.2)


def in_words(counts: collections.Counter, always: tuple[str, ...]) -> str:
    return " ".join(f"{key}={counts[key]}"
                    for key in dict.fromkeys([*always, *sorted(+counts)]))


class Run:
    def __init__(self, given: argparse.Namespace) -> None:
        self.given, self.began = given, time.monotonic()
        self.counts: collections.Counter = collections.Counter()
        self.rounds = self.failures = self.rounds_with_alters = 0
        self.returns: list[float] = []  # as a stage has them

    def is_over(self) -> bool:
        if self.failures and self.given.first_failure:
            return True
        if self.given.cuts is not None:
            return self.counts["cuts"] >= self.given.cuts
        if self.given.rounds is not None:
            return self.rounds >= self.given.rounds
        return time.monotonic() - self.began >= 60 * self.given.minutes

    def try_cluster(self, seed: str) -> None:
        """A round that fails is its last, and its folder stays."""
        shape = shape_of(seed, self.given)
        print(f"=== seed {seed}: {shape}", flush=True)
        is_durable = self.given.durable and not is_galera(self.given.provider)
        site = Site(self.given, shape, DURABLE if is_durable else OPTIONS)
        trial = Trial(site, seed, self.given)
        try:
            trial.begin()
            for number in range(1, self.given.cluster_rounds + 1):
                if not self.try_round(trial, number):
                    site.keep = True
                    break
                if self.is_over():
                    break
        except Exception:
            site.keep = True
            raise
        finally:
            trial.load.end()
            if trial.replication:
                trial.replication.pause()
            self.returns += trial.returns
            if site.keep:
                trial.write_history()
            site.close()

    def try_round(self, trial: Trial, number: int) -> bool:
        began = time.monotonic()
        story, found, counts = trial.play_round(number)
        counts.update(one.kind for one in found)
        wrong = [one for one in found if one.kind != HARMLESS]
        self.counts += counts
        self.rounds += 1
        self.rounds_with_alters += trial.site.shape.has_long_alters
        self.failures += bool(wrong)
        counts = collections.Counter({key: count for key, count
                                      in counts.items()
                                      if not key.startswith("cuts")})
        print(f"{'FAILED' if wrong else 'ok    '} {trial.seed}/{number:<2}"
              f" {time.monotonic() - began:5.1f} s  {', '.join(story)}"
              f" | {in_words(counts, ALWAYS_TOLD[:1])}", flush=True)
        self.explain(trial.site, wrong)
        return not wrong

    def explain(self, site: Site, wrong: list[Finding]) -> None:
        """The first of each kind; the journal gets them all."""
        for one in wrong:
            site.note(f"{one.kind}: {one.detail}")
        for kind, detail in dict(reversed(wrong)).items():
            print(f"       {kind}: {detail[:500]}", flush=True)

    def demand_passing(self) -> None:
        """A run may end after a round or two of a cluster that the seed drew."""
        is_due = self.given.nonblocking_ddl or self.rounds_with_alters >= 5
        if is_due and not self.counts["alters-passed"]:
            print("FAILED never-passed: no write was acknowledged within a long ALTER")
            self.failures += 1

    def tell_returns(self) -> None:
        if self.returns:
            print(f"a bare majority came back {len(self.returns)} times, and"
                  f" was writable after {statistics.median(self.returns):.2f}"
                  f" s (median), {max(self.returns):.2f} s (worst)")


def check_files(given: argparse.Namespace) -> None:
    given.tool = (given.tool
                  or given.provider.parent / "bin/hauberk").resolve()
    needs_tool = (not is_galera(given.provider)
                  and given.layout in (None, "arbitrator"))
    for path in (given.provider, given.older, needs_tool and given.tool):
        if path and not path.is_file():
            raise Broken(f"{path} is not there")


def faults_of(given: argparse.Namespace) -> list[str]:
    wanted = given.faults or [*(CUTS if given.durable else FAULTS), *SEGMENTS,
                              *BACKUPS]
    possible = [name for name in wanted
                if given.layout == "segments" or name not in SEGMENTS]
    if not possible:
        raise Broken("these faults need --layout segments")
    if set(possible).issubset(BACKUPS) and not given.nonblocking_ddl:
        raise Broken("these faults need --nonblocking-ddl")
    return possible


def main(given: argparse.Namespace) -> int:
    run, code = Run(given), BROKEN
    try:
        given.faults = faults_of(given)
        check_files(given)
        if given.cuts and not {"power-cut", *CUTS}.intersection(given.faults):
            raise Broken("--cuts needs a fault that cuts the power")
        if given.nonblocking_ddl and not allows_long_alters(given):
            raise Broken("--nonblocking-ddl goes with none of --older,"
                         " --replication and Galera's provider")
        withdraw()
        for seed in seeds(given.seed):
            run.try_cluster(seed)
            if run.is_over():
                break
        run.demand_passing()
        code = FAILED if run.failures else PASSED
    except Broken as error:
        print(f"the test cannot go on: {error}", flush=True)
    except Exception:
        traceback.print_exc()
    finally:
        run.tell_returns()
        print(f"{('PASSED', 'FAILED', 'BROKEN')[code]} seed {given.seed}:"
              f" {run.rounds} rounds, {run.failures} failed,"
              f" {time.monotonic() - run.began:.0f} s"
              f" | {in_words(run.counts, ALWAYS_TOLD)}", flush=True)
    return code
