# Three MariaDB servers with durable commits: a small DDL statement, and a server's start.
import functools
import time
from typing import Any

from cluster import Cluster  # type: ignore
from steps import demand, wait  # type: ignore

from .figures import Load, Results, cpu_seconds, figures_of

GALERA = "/usr/lib/galera/libgalera_smm.so"


@functools.cache
def cluster_of(provider: str) -> Any:
    """It runs from its first use until this program ends. As in `bench/databases.sh --durable`, Galera's
    servers sync at each commit, and ours leave that to the provider."""
    if provider == GALERA:
        cluster = Cluster(provider, config="innodb_flush_log_at_trx_commit=1")
    else:
        cluster = Cluster(provider, options="pc.durable=yes")
    cluster.start()
    cluster.servers[0].query("CREATE DATABASE bench")
    cluster.servers[0].query("CREATE TABLE bench.starts (id SERIAL)")
    return cluster


def cpu_of(cluster: Any) -> float:
    return cpu_seconds(one.process.pid for one in cluster.running())


def ddl(provider: str, seconds: float, loads: list[Load]) -> Results:
    cluster = cluster_of(provider)
    latencies: list[float] = []
    count = "SELECT count(*) FROM information_schema.tables WHERE table_schema = 'ddl'"
    with cluster.servers[0].connect() as client:
        client.query("CREATE DATABASE ddl")
        cpu, began = cpu_of(cluster), time.monotonic()
        while (now := time.monotonic()) < began + seconds or not latencies:
            client.query(f"CREATE TABLE ddl.t{len(latencies)} (id INT PRIMARY KEY)")
            latencies.append(time.monotonic() - now)
        for one in cluster.servers:
            demand(f"{one.name} has all tables", int(one.value(count, sync=True)) == len(latencies))
        figures = figures_of(latencies, time.monotonic() - began, cpu_of(cluster) - cpu)
        client.query("DROP DATABASE ddl")
    for one in cluster.servers:
        demand(f"{one.name} has dropped them", int(one.value(count, sync=True)) == 0)
    return {loads[0]: figures}


def restart(provider: str, loads: list[Load]) -> Results:
    """From the start of the process until it shows the row that it has missed."""
    cluster = cluster_of(provider)
    first, last, count = cluster.servers[0], cluster.servers[-1], "SELECT count(*) FROM bench.starts"
    last.stop()
    cluster.wait_synced()
    first.query("INSERT INTO bench.starts VALUES ()")
    rows, copies = first.value(count), cluster.full_copies()
    cpu, began = cpu_of(cluster), time.monotonic()
    last.start()
    wait(f"{last.name} serves again", lambda: not last.runs() or last.is_synced(3), every=0.01)
    demand(f"{last.name} runs and has the new row", last.runs() and last.value(count, sync=True) == rows)
    seconds = time.monotonic() - began
    figures = figures_of([seconds], seconds, cpu_of(cluster) - cpu)
    demand(f"{last.name} needs no full copy", cluster.full_copies() == copies)
    cluster.wait_synced()
    return {loads[0]: figures}
