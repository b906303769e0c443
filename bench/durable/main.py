# Measures a durable group beside what it is compared with. Each round runs all once, in a random order.
import argparse
import functools
import json
import os
import random
import signal
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable

import bare
import etcd

Figures = dict[str, float]
Runs = dict[str, Callable[[], Figures]]
Rounds = dict[str, list[Figures]]
COLUMNS = {"messages_per_second": "messages/s", "mib_per_second": "MiB/s", "cpu_us": "CPU µs",
           "p50_us": "p50 µs", "p99_us": "p99 µs", "sync_us": "sync µs", "join_ms": "join ms"}


def options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="bench/durable.sh",
                                     description="Measures a durable group beside what it is compared with.")
    parser.add_argument("--folder", default="/var/tmp", help="on the disk to measure")
    parser.add_argument("--only", choices=["throughput", "latency", "service"])
    parser.add_argument("--before", metavar="GROUP_BENCH",
                        help="instead: groups that are not durable, beside those of another build")
    parser.add_argument("--rounds", type=int, default=7)
    parser.add_argument("--seconds", type=float, default=2, help="of one run")
    parser.add_argument("--etcd-in-flight", type=int, default=1024, help="0 leaves etcd out")
    parser.add_argument("--program", default="build/release/bench/group_bench")
    parser.add_argument("--json", metavar="FILE", help="every round")
    return parser.parse_args()


def group(program: str, seconds: float, *flags: str) -> Figures:
    done = subprocess.run([program, "--json", f"--seconds={seconds}", "--latency-seconds=0", *flags],
                          capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(done.stderr)
    said = json.loads(done.stdout)
    figures = {"messages_per_second": said["messages_per_second"], "mib_per_second": said["mib_per_second"],
               "cpu_us": 1e6 * said["cpu_seconds_per_gib"] * said["parameters"]["size"] / 2**30}
    if "joined_after_ms" in said:
        figures["join_ms"] = said["joined_after_ms"]
    if said["parameters"]["in_flight"]:
        figures |= {"p50_us": said["latency_us"]["p50"], "p99_us": said["latency_us"]["p99"]}
    if said["parameters"].get("durable"):
        figures["sync_us"] = statistics.mean(one.get("sync_us", 0) for one in said["per_node"])
    return figures


def median(runs: list[Figures], key: str) -> float:
    return statistics.median(one[key] for one in runs)


def alternate(title: str, runs: Runs, count: int) -> Rounds:
    """Prints the medians, and returns all rounds."""
    rounds: Rounds = {name: [] for name in runs}
    for _ in range(count):
        for name in random.sample(list(runs), len(runs)):
            rounds[name].append(runs[name]())
    print(f"\n{title:40}" + "".join(f"{head:>12}" for head in COLUMNS.values()))
    for name, values in rounds.items():
        cells = (f"{median(values, key):12,.1f}" if key in values[0] else " " * 12 for key in COLUMNS)
        print(f"{name:40}" + "".join(cells))
    return rounds


def spread(what: str, values: list[float]) -> None:
    values, quarter = sorted(values), len(values) // 4
    print(f"{what}: {statistics.median(values):.2f} (middle half of the rounds: "
          f"{values[quarter]:.2f} to {values[-1 - quarter]:.2f})", flush=True)


def ratio(rounds: Rounds, one: str, other: str, key: str) -> None:
    spread(f"{COLUMNS[key]} of '{one}' / '{other}'",
           [a[key] / b[key] for a, b in zip(rounds[one], rounds[other])])


def throughput(given: argparse.Namespace) -> Rounds:
    ours = functools.partial(group, given.program, given.seconds)
    writers: Runs = {f"three bare writers, {size} KiB a sync":
                     functools.partial(bare.measure, given.folder, 3, size << 10, given.seconds)
                     for size in (256, 1024, 4096)}
    runs: Runs = {"durable": lambda: ours(f"--durable={given.folder}"), "in memory": ours, **writers}
    if given.etcd_in_flight:
        runs["etcd"] = lambda: etcd.measure(given.folder, given.etcd_in_flight, given.seconds)
    rounds = alternate("1 KiB, window full", runs, given.rounds)
    best = max(writers, key=lambda name: median(rounds[name], "mib_per_second"))
    ratio(rounds, "durable", best, "mib_per_second")
    if given.etcd_in_flight:
        ratio(rounds, "durable", "etcd", "messages_per_second")
    return rounds


def latency(given: argparse.Namespace) -> Rounds:
    ours = functools.partial(group, given.program, given.seconds, "--in-flight=1", "--warm-up=0.5")
    senders: dict[str, list[str]] = {"at the leader": [], "at a follower": ["--followers-send"]}
    syncs = {"one bare writer": 1, "three bare writers": 3}
    runs: Runs = {}
    for where, flags in senders.items():
        runs[f"durable, {where}"] = functools.partial(ours, f"--durable={given.folder}", *flags)
        runs[f"in memory, {where}"] = functools.partial(ours, *flags)
    for name, count in syncs.items():
        runs[name] = functools.partial(bare.measure, given.folder, count, 4096, given.seconds)
    rounds = alternate("1 KiB, one in flight", runs, given.rounds)
    for where in senders:
        for name in syncs:
            each = zip(rounds[f"durable, {where}"], rounds[f"in memory, {where}"], rounds[name])
            spread(f"µs {where} beyond memory and a sync of {name}",
                   [durable["p50_us"] - memory["p50_us"] - sync["p50_us"] for durable, memory, sync in each])
    return rounds


def service(given: argparse.Namespace) -> Rounds:
    def ours(kind: str) -> Figures:
        program = os.path.join(os.path.dirname(given.program), "interface_bench")
        with tempfile.TemporaryDirectory(dir=given.folder) as folder:
            done = subprocess.run([program, folder, str(given.seconds), kind, "1024:8192"],
                                  capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise RuntimeError(done.stderr)
        said = json.loads(done.stdout)
        return {"messages_per_second": said["per_second"], "mib_per_second": said["per_second"] / 1024,
                "cpu_us": said["cpu_us"]}

    runs: Runs = {"service": lambda: ours("service"), "durable broadcasts": lambda: ours("group")}
    if given.etcd_in_flight:
        runs["etcd"] = lambda: etcd.measure(given.folder, given.etcd_in_flight, given.seconds)
    rounds = alternate("1 KiB, commands of a service", runs, given.rounds)
    for other in list(runs)[1:]:
        ratio(rounds, "service", other, "messages_per_second")
    return rounds


def not_durable(given: argparse.Namespace) -> Rounds:
    works = {"window full": ["--warm-up=1"], "one in flight": ["--in-flight=1", "--warm-up=0.3"]}
    runs: Runs = {f"{work}, {build}": functools.partial(group, program, given.seconds, *flags)
                  for work, flags in works.items()
                  for build, program in (("now", given.program), ("before", given.before))}
    rounds = alternate("1 KiB, not durable", runs, given.rounds)
    for work in works:
        for key in ("messages_per_second", "cpu_us"):
            ratio(rounds, f"{work}, now", f"{work}, before", key)
    return rounds


def main() -> None:
    given = options()
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    tables = [one for one in (throughput, latency, service) if given.only in (None, one.__name__)]
    results = {table.__name__: table(given) for table in ([not_durable] if given.before else tables)}
    if given.json:
        with open(given.json, "w", encoding="utf-8") as file:
            json.dump(results, file, indent=1)


if __name__ == "__main__":
    try:
        main()
    except RuntimeError as error:
        sys.exit(f"bench/durable.sh: {error}")
