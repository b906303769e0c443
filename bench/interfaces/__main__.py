# The command line of bench/interfaces.sh. Each round runs every interface once, in a random order.
import argparse
import json
import os
import random
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from steps import Failed  # type: ignore

from . import mariadb, programs, table_store
from .figures import Load, Results

WRITES = [Load(100, 1), Load(100, 16), Load(100, 1024), Load(64 << 10, 1), Load(64 << 10, 16)]
COMMITS = [one for one in WRITES if one.in_flight <= 16]  # each one in flight needs a thread
READS = [Load(0, 1), Load(0, 16)]
COPIES = [Load(64 << 10, 1), Load(64 << 20, 1)]
ONCE = [Load(0, 1)]
Round = dict[str, Results]


class Interface(NamedTuple):
    below: str  # what its CPU time is compared with
    loads: list[Load]
    measure: Callable[[list[Load]], Results]


def interfaces(build: str, seconds: float) -> dict[str, Interface]:
    def library(below: str, loads: list[Load], *works: str) -> dict[str, Interface]:
        return {one: Interface(below, loads, partial(programs.library, build, seconds, one)) for one in works}

    ours = f"{build}/libhauberk_wsrep.so"
    return {
        **library("", WRITES, "group"),
        **library("group", WRITES, "c_group", "asio_group", "service"),
        **library("service", WRITES, "c_service", "asio_service", "disk_service"),
        "table_store": Interface("group", COMMITS, partial(table_store.measure, build, seconds)),
        "provider": Interface("group", COMMITS, partial(programs.provider, build, seconds)),
        **library("", READS, "fence"),
        **library("fence", READS, "fresh_read", "local_read"),
        **library("", COPIES, "stream"),
        **library("stream", COPIES, "snapshot", "service_copy"),
        "galera_ddl": Interface("", ONCE, partial(mariadb.ddl, mariadb.GALERA, seconds)),
        "ddl": Interface("galera_ddl", ONCE, partial(mariadb.ddl, ours, seconds)),
        "galera_restart": Interface("", ONCE, partial(mariadb.restart, mariadb.GALERA)),
        "restart": Interface("galera_restart", ONCE, partial(mariadb.restart, ours)),
    }


def options() -> argparse.Namespace:
    names = list(interfaces("", 0))
    parser = argparse.ArgumentParser(prog="bench/interfaces.sh", allow_abbrev=False,
                                     description="Times every interface, beside the layer below it.")
    parser.add_argument("--programs", metavar="FOLDER", default="build/release",
                        help="another build folder; nothing is built")
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="NAME",
                        help=f"these, each with its layer below: {', '.join(names)}")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=0.5, help="of one load")
    parser.add_argument("--folder", default="/var/tmp", help="on the disk to measure")
    parser.add_argument("--json", metavar="FILE", help="every round")
    given = parser.parse_args()
    if given.rounds < 1 or given.seconds < 0.1:
        parser.error("it needs at least one round, and 0.1 seconds")
    return given


def size_text(size: int) -> str:
    for unit, shift in (("MiB", 20), ("KiB", 10), ("B", 0)):
        if size >> shift:
            return f"{size >> shift} {unit}"
    return ""


def number_text(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def print_table(chosen: dict[str, Interface], rounds: list[Round]) -> None:
    form = "{:15}{:>7}{:>11}{:>12}{:>12}{:>11}{:>9}  {:15}{}"
    print(form.format("interface", "size", "in flight", "per second", "median µs", "CPU µs", "ratio", "to",
                      "range of the ratio"))
    for name, interface in chosen.items():
        for load in interface.loads:
            columns = zip(*(one[name][load] for one in rounds))
            medians = (number_text(statistics.median(each)) for each in columns)
            ratio = spread = below = ""
            if interface.below in chosen:
                below = interface.below
                ratios = [one[name][load].cpu_us / one[below][load].cpu_us for one in rounds]
                ratio = number_text(statistics.median(ratios))
                spread = f"{number_text(min(ratios))} to {number_text(max(ratios))}"
            cells = name, size_text(load.size), load.in_flight, *medians, ratio, below, spread
            print(form.format(*cells).rstrip())


def main() -> None:
    given = options()
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    tempfile.tempdir = os.path.abspath(given.folder)
    known = interfaces(os.path.abspath(given.programs), given.seconds)
    wanted = {*given.only, *(known[name].below for name in given.only)}
    chosen = {name: one for name, one in known.items() if name in wanted}
    rounds: list[Round] = []
    for number in range(given.rounds):
        began = time.monotonic()
        rounds.append({name: one.measure(random.sample(one.loads, len(one.loads)))
                       for name, one in random.sample(list(chosen.items()), len(chosen))})
        print(f"round {number + 1} of {given.rounds}: {time.monotonic() - began:.0f} s", file=sys.stderr)
    print_table(chosen, rounds)
    if given.json:
        rows = [{"interface": name, "below": interface.below, **load._asdict(),
                 "rounds": [one[name][load]._asdict() for one in rounds]}
                for name, interface in chosen.items() for load in interface.loads]
        with open(given.json, "w", encoding="utf-8") as file:
            json.dump(rows, file, indent=1)


if __name__ == "__main__":
    try:
        main()
    except (Failed, RuntimeError, OSError, subprocess.SubprocessError) as error:
        sys.exit(f"bench/interfaces.sh: {error}")
