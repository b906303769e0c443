# Measures what history files cost, and compares CPU time with other builds.
import argparse
import functools
import json
import signal
import sys
import tempfile

from main import Figures, Rounds, Runs, alternate, group, ratio


def options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description="Measures history files, and CPU time beside other builds.")
    parser.add_argument("--program", default="build/release/bench/group_bench")
    parser.add_argument("--base", metavar="GROUP_BENCH", help="a build to compare the full load with")
    parser.add_argument("--before", metavar="GROUP_BENCH", help="a build without the durable layer")
    parser.add_argument("--folder", default="/dev/shm", help="for the history files; needs 2.5 GiB")
    parser.add_argument("--only", choices=["cpu_time", "catch_up"])
    parser.add_argument("--rounds", type=int, default=5, help="catch-up has half as many, rounded up")
    parser.add_argument("--json", metavar="FILE", help="every round")
    return parser.parse_args()


def with_files(given: argparse.Namespace, seconds: float, *flags: str) -> Figures:
    with tempfile.TemporaryDirectory(dir=given.folder) as folder:
        return group(given.program, seconds, f"--history={folder}", *flags)


def cpu_time(given: argparse.Namespace) -> Rounds:
    # The first laps of the window and of the file touch new memory, which costs several times as much.
    works = {"1 KiB": ["--warm-up=1.5"], "16 KiB": ["--warm-up=1.5", "--size=16K"],
             "one in flight": ["--warm-up=0.2", "--in-flight=1"]}
    seconds = 1.2
    runs: Runs = {"1 KiB": functools.partial(group, given.program, seconds, *works["1 KiB"]),
                  "1 KiB, files": functools.partial(with_files, given, seconds, "--warm-up=3")}
    pairs = [("1 KiB, files", "1 KiB")]
    compared = [("1 KiB", "base"), ("16 KiB", "base"), ("1 KiB", "before"), ("one in flight", "before")]
    for work, build in compared:
        if other := getattr(given, build):
            runs[work] = functools.partial(group, given.program, seconds, *works[work])
            runs[f"{work}, {build}"] = functools.partial(group, other, seconds, *works[work])
            pairs.append((work, f"{work}, {build}"))
    rounds = alternate("CPU time", runs, given.rounds)
    for key in ("cpu_us", "messages_per_second"):
        for measured, reference in pairs:
            ratio(rounds, measured, reference, key)
    return rounds


def catch_up(given: argparse.Namespace) -> Rounds:
    flags = ["--fault=join", "--joins-with-nothing", "--rate=50000", "--warm-up=1"]
    size = "--options=gcache.size=900M"
    runs: Runs = {"from files": lambda: with_files(given, 10, *flags, f"{size}; gcache.mem_size=16M"),
                  "from memory": lambda: group(given.program, 10, *flags, size)}
    rounds = alternate("catch-up", runs, (given.rounds + 1) // 2)
    ratio(rounds, "from memory", "from files", "join_ms")
    return rounds


def main() -> None:
    given = options()
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    tables = [table for table in (cpu_time, catch_up) if given.only in (None, table.__name__)]
    results = {table.__name__: table(given) for table in tables}
    if given.json:
        with open(given.json, "w", encoding="utf-8") as file:
            json.dump(results, file, indent=1)


if __name__ == "__main__":
    try:
        main()
    except RuntimeError as error:
        sys.exit(f"bench/durable/costs.py: {error}")
