# The interfaces that a program of bench/ measures.
import json
import os
import subprocess
import tempfile

from steps import demand  # type: ignore

from .figures import Figures, Load, Results


def output_of(program: str, seconds: float, *words: str) -> str:
    """It runs with a temporary folder of its own, which is also its current one."""
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([program, *words], cwd=folder, env=os.environ | {"TMPDIR": folder}, text=True,
                              capture_output=True, timeout=120 + 20 * seconds, check=False)
    demand(f"{program} {' '.join(words)} works:\n{done.stderr[-2000:]}", done.returncode == 0)
    return done.stdout


def library(build: str, seconds: float, work: str, loads: list[Load]) -> Results:
    said = output_of(f"{build}/bench/interface_bench", seconds, ".", str(seconds), work,
                     *(f"{one.size}:{one.in_flight}" for one in loads))
    return {Load(one["bytes"], one["in_flight"]): Figures(one["per_second"], one["p50_us"], one["cpu_us"])
            for one in map(json.loads, said.splitlines())}


def provider(build: str, seconds: float, loads: list[Load]) -> Results:
    results: Results = {}
    for size in dict.fromkeys(one.size for one in loads):
        clients = [str(one.in_flight) for one in loads if one.size == size]
        warm_up = ["16"] * (3 if size > 1024 else 1)  # loads whose figures are dropped
        said = output_of(f"{build}/bench/provider_bench", seconds, f"{build}/libhauberk_wsrep.so", "--json",
                         "--options=pc.durable=yes", "--rounds=1", f"--seconds={seconds}", f"--bytes={size}",
                         "--clients", *warm_up, *clients)
        for one in json.loads(said)[len(warm_up):]:
            demand("the provider commits all write sets", one["failed"] == 0 and one["per_second"] > 0)
            results[Load(size, one["clients"])] = Figures(one["per_second"], one["p50_us"], one["cpu_us"])
    return results
