# How fast a server applies the transactions that were committed while it was locked for a backup.
import argparse
import statistics
import time
from typing import Any

import sysbench
from distance.rows import in_turns
from steps import demand, wait  # type: ignore


def await_position(server: Any, client: Any, last: int, backlog: int) -> None:
    """Asks seldom until the end is near: SHOW STATUS costs the server as much as several transactions."""
    began = time.monotonic()
    while (left := last - int(server.status(client)["last_committed"])) > 0:
        seconds = time.monotonic() - began
        demand("it catches up within 600 s", seconds < 600)
        expected = seconds * left / max(1, backlog - left)
        time.sleep(max(0.005, min(seconds, expected / 3)))


def catch_up_once(cluster: Any, given: argparse.Namespace, test: str) -> dict[str, float]:
    first, *others, locked = cluster.servers
    with locked.connect(timeout=600) as client:
        client.query("SET GLOBAL wsrep_desync=ON")
        client.query("FLUSH TABLES WITH READ LOCK")
        sysbench.run(first, given.rows, test, 16, "run", "--time=0", f"--events={given.catch_up}")
        last = sysbench.last_committed(first)
        wait("the others apply it all", lambda: all(sysbench.last_committed(one) >= last for one in others))
        backlog = last - sysbench.last_committed(locked)
        demand(f"{given.catch_up} transactions wait, not {backlog}", backlog >= 0.99 * given.catch_up)
        began = time.monotonic()
        client.query("UNLOCK TABLES")
        await_position(locked, client, last, backlog)
        seconds = time.monotonic() - began
        client.query("SET GLOBAL wsrep_desync=OFF")
    locked.wait_synced()
    return {"seconds": seconds, "tps": backlog / seconds}


def compare(clusters: dict[str, Any], given: argparse.Namespace, test: str) -> dict[str, Any]:
    rounds = in_turns(clusters, given.rounds, lambda cluster: catch_up_once(cluster, given, test))
    rates = {name: [result["tps"] for result in results] for name, results in rounds.items()}
    ratios = [ours / theirs for ours, theirs in zip(rates["hauberk"], rates["galera"])]
    ratio = statistics.median(ratios)
    medians = ", ".join(f"{name} {statistics.median(values):.0f}/s" for name, values in rates.items())
    print(f"{test:14}catch-up on {given.catch_up} transactions: {medians};"
          f" {ratio:.2f} times as fast ({min(ratios):.2f} to {max(ratios):.2f})", flush=True)
    return {"test": test, "catch_up": given.catch_up, "ratio": ratio, "rounds": rounds}
