# What each interface is asked for, and what it reports.
import ctypes
import os
import pathlib
import statistics
import time
from collections.abc import Iterable
from typing import NamedTuple


class Load(NamedTuple):
    size: int  # bytes; 0 if the work has none
    in_flight: int


class Figures(NamedTuple):
    per_second: float
    p50_us: float
    cpu_us: float


Results = dict[Load, Figures]


def figures_of(latencies: list[float], seconds: float, cpu: float) -> Figures:
    """All arguments are in seconds."""
    count = len(latencies)
    return Figures(count / seconds, 1e6 * statistics.median(latencies), 1e6 * cpu / count)


def cpu_seconds(pids: Iterable[int]) -> float:
    """Of these processes, and of their children that have ended. The processes' own times come from their
    clocks, since the ticks of /proc are too coarse for a short run."""
    seconds, clock = 0.0, ctypes.c_int()
    for pid in pids:
        if ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) != 0:
            raise RuntimeError(f"process {pid} has ended")
        fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        children = (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")
        seconds += time.clock_gettime(clock.value) + children
    return seconds
