# Runs sysbench at a server of tests/mariadb.
import re
import subprocess
from typing import Any

from steps import demand, wait  # type: ignore


def run(server: Any, rows: int, test: str, threads: int, command: str, *more: str) -> str:
    """Returns its report. With `auto_inc` a cluster of three would use every third id, and most updates
    would find no row."""
    script = "oltp_point_select" if test == "reads" else f"oltp_{test}"
    done = subprocess.run(["sysbench", script, "--db-driver=mysql", f"--mysql-socket={server.folder}/sock",
                           "--mysql-user=root", "--mysql-db=sbtest", "--tables=4", f"--table-size={rows}",
                           f"--threads={threads}", "--rand-type=uniform", "--auto_inc=off", "--percentile=99",
                           "--mysql-ignore-errors=1213,1180,1205,1020", *more, command],
                          capture_output=True, text=True, stdin=subprocess.DEVNULL)
    demand(f"sysbench {test} {command} works:\n{done.stdout[-500:]}{done.stderr[-500:]}",
           done.returncode == 0)
    return done.stdout


def prepare(server: Any, rows: int) -> None:
    server.query("CREATE DATABASE sbtest")
    run(server, rows, "write_only", 1, "prepare")


def transactions(report: str) -> tuple[int, float]:
    """In all, and per second."""
    count, rate = re.findall(r"transactions:\s+(\d+)\s+\(([\d.]+) per sec", report)[0]
    return int(count), float(rate)


def last_committed(server: Any) -> int:
    return int(server.status()["last_committed"])


def await_applied(cluster: Any) -> None:
    """Polls, since a read with wsrep_sync_wait would switch a server's batches off for the next round."""
    if len(cluster.servers) == 1:
        return
    last = max(map(last_committed, cluster.servers))
    for server in cluster.servers:
        wait("the others apply it all", lambda: last_committed(server) >= last, every=0.005)
