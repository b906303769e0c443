# The rows that `group_bench` measures.
import argparse
import contextlib
import json
import subprocess
from collections.abc import Iterator
from typing import Any

from . import plain_tcp
from .line import Line
from .rows import OURS, Row, bytes_row, commit_row

WRITERS = {"zones": [0], "far": [0, 2], "cities": [0, 1, 2], "centres": [0]}  # the others mirror these
SUSPECT_TIMEOUT_MS = 1000  # the default
BULK_WARM_UP, BULK_KIB = 2, 32


def group_bench(given: argparse.Namespace, layout: str, *flags: str) -> Any:
    command = [f"{given.programs}/group_bench", "--json", "--layout", layout, "--latency-seconds=0", *flags]
    if given.options:
        command += ["--options", given.options]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(f"{' '.join(command)}: {done.stderr.strip()}")
    return json.loads(done.stdout)


def line_ms(report: Any) -> float:
    return float(report["layout"]["round_trip_ms"][0][1])


def commit(given: argparse.Namespace, layout: str) -> Iterator[Row]:
    for writer in WRITERS[layout]:
        report = group_bench(given, layout, f"--first-sender={writer + 1}", "--await-lead", "--in-flight=1",
                             "--warm-up=0.5", f"--seconds={given.seconds}")
        yield commit_row("Library: commit at the only writer", layout, writer,
                         report["layout"]["members"][writer]["quorum_round_trip_ms"],
                         {OURS: [report["latency_us"]["p50"] / 1000]}, report["per_node"][writer]["leader"])


def bytes_across(given: argparse.Namespace, layout: str) -> Iterator[Row]:
    for size, rate in ((1, 2000), (16, 125)):
        report = group_bench(given, layout, f"--size={size}K", f"--rate={rate}", "--warm-up=1",
                             f"--seconds={given.seconds}")
        ratio = report["layout"]["bytes_across"][0][1] / report["layout"]["payload_bytes"]
        yield bytes_row(f"Library: bytes across, {size} KiB", layout, line_ms(report), {OURS: [ratio]})


def bulk(given: argparse.Namespace, layout: str) -> Iterator[Row]:
    with contextlib.closing(Line(layout, given.programs)) as line:
        for sender in [3, 1] if layout == "far" else [1]:
            row = Row("Library: bulk", "MiB/s, more is better; round trip of the line", layout,
                      f"n{sender}", line.round_trip_ms[0][1], {OURS: [], "TCP": []})
            for _ in range(given.rounds):
                tcp = plain_tcp.mib_per_second(line, BULK_WARM_UP, given.seconds)
                report = group_bench(given, layout, f"--size={BULK_KIB}K", f"--first-sender={sender}",
                                     f"--warm-up={BULK_WARM_UP}", f"--seconds={given.seconds}")
                row.values[OURS].append(report["mib_per_second"])
                row.values["TCP"].append(tcp)
            row.at_least = 0.8 * row.median("TCP")
            yield row


def standstill(given: argparse.Namespace, layout: str) -> Iterator[Row]:
    for fault, place in (("kill", "killed"), ("stop", "frozen")):
        own, others = [], []
        for _ in range(given.rounds):
            report = group_bench(given, layout, f"--fault={fault}", "--target=forwarder", "--rate=500",
                                 "--warm-up=0.5", "--seconds=4", "--freeze-seconds=2")
            nodes = [node | member for node, member in zip(report["per_node"], report["layout"]["members"])]
            site = next(node["site"] for node in nodes if node["victim"])
            own.append(max(node["longest_commit_gap_ms"] for node in nodes
                           if node["site"] == site and not node["victim"]))
            others.append(nodes[0]["longest_commit_gap_ms"])
        yield Row("Library: standstill without the forwarder", "ms, less is better; round trip of the line",
                  layout, place, line_ms(report), {OURS: own, "the sender": others},
                  at_most=2 * line_ms(report) + 100 if fault == "kill" else SUSPECT_TIMEOUT_MS)
