# The command line of bench/distance.sh: which work runs in which layout.
import argparse
import contextlib
import dataclasses
import json
import sys
from collections.abc import Iterator

from client import Lost, SqlError  # type: ignore
from steps import Failed  # type: ignore

from . import copies, library, mariadb, pauses
from .line import LAYOUTS, PROGRAMS
from .rows import Row
from .servers import GALERA_OPTIONS

LIBRARY = {"commit": library.commit, "bytes": library.bytes_across, "bulk": library.bulk,
           "standstill": library.standstill}
# `commit` and `pauses` come last, since they move the leader away from the first server.
MARIADB = {"write_only": mariadb.write_only, "everywhere": mariadb.everywhere,
           "bytes": mariadb.bytes_across, "commit": mariadb.commit, "pauses": pauses.pauses}
COPIES = {"sst": copies.sst, "catch_up": copies.catch_up}
ONLY_IN = {"bytes": ["centres"], "standstill": ["centres"], "bulk": ["far", "centres"], "sst": ["far"],
           "catch_up": ["far"], "pauses": ["zones"]}


def options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="bench/distance.sh",
                                     description="Measures clusters whose members are far apart.")
    add, works = parser.add_argument, sorted({*LIBRARY, *MARIADB, *COPIES})
    add("--layout", nargs="+", choices=LAYOUTS, default=LAYOUTS)
    add("--work", nargs="+", choices=works, default=works)
    add("--only", choices=["library", "mariadb"])
    add("--in-memory", action="store_true",
        help="MariaDB without pc.durable, beside Galera without a sync at each commit")
    add("--rounds", type=int, default=3)
    add("--seconds", type=int, default=2, help="of a round")
    add("--programs", default=PROGRAMS, help="the folder of group_bench and delay_line")
    add("--provider", default="build/release/libhauberk_wsrep.so", help="with bin/hauberk beside it")
    add("--galera", default="/usr/lib/galera/libgalera_smm.so", help="the provider to compare with")
    add("--options", default="", help="more options for Hauberk")
    add("--galera-options", default=GALERA_OPTIONS, help="default: %(default)s")
    add("--keep", action="store_true", help="keeps the servers' folders, with their logs")
    add("--json", metavar="FILE", help="every round, for bench/report.sh --distance")
    given = parser.parse_args()
    if min(given.rounds, given.seconds) < 1:
        parser.error("--rounds and --seconds must be at least 1")
    return given


def at_servers(given: argparse.Namespace, layout: str, works: list[str]) -> Iterator[Row]:
    with contextlib.ExitStack() as ends:
        clusters = mariadb.start(given, layout, ends)
        for work in works:
            yield from MARIADB[work](given, layout, clusters)


def jobs(given: argparse.Namespace) -> Iterator[Iterator[Row]]:
    for layout in given.layout:
        wanted = [work for work in given.work if layout in ONLY_IN.get(work, LAYOUTS)]
        if given.only != "mariadb":
            yield from (LIBRARY[work](given, layout) for work in LIBRARY if work in wanted)
        if given.only != "library" and (works := [work for work in MARIADB if work in wanted]):
            yield at_servers(given, layout, works)
        if given.only != "library":
            yield from (COPIES[work](given, layout) for work in COPIES if work in wanted)


def main() -> int:
    """A missed target is a result. Only a job that fails makes the exit code 1, and the others go on."""
    given, rows, code = options(), [], 0
    if not (planned := list(jobs(given))):
        print("bench/distance.sh: no measurement fits this --layout, --work and --only", file=sys.stderr)
        return 2
    print(f"{'layout':8}{'work':49}round trip  medians")
    for job in planned:
        try:
            for row in job:
                print(row, flush=True)
                rows.append(dataclasses.asdict(row))
        except (Failed, Lost, SqlError, RuntimeError, OSError) as error:
            print(f"FAILED: {error}", file=sys.stderr, flush=True)
            code = 1
        if given.json:
            with open(given.json, "w") as file:
                json.dump(rows, file, indent=1)
    return code


if __name__ == "__main__":
    sys.exit(main())
