# The command line of bench/databases.sh: clusters that run side by side, each measured in turns with the others.
import argparse, contextlib, json, os, random, re, statistics, subprocess, sys, time

import copying
from cluster import Cluster
from steps import Failed, demand, wait

OURS, GALERA = "build/release/libhauberk_wsrep.so", "/usr/lib/galera/libgalera_smm.so"
CPU_TICKS = os.sysconf("SC_CLK_TCK")


def options():
    parser = argparse.ArgumentParser(prog="bench/databases.sh", description=__doc__)
    parser.add_argument("--provider", default=OURS)
    parser.add_argument("--galera", default=GALERA, help="the provider to compare with")
    parser.add_argument("--tests", default="update_index,write_only", help="of sysbench: oltp_…; `reads`: single rows, each up to date (wsrep_sync_wait=1)")
    parser.add_argument("--durable", action="store_true", help="ours with pc.durable=yes, the others with a sync at each commit; all with snapshot isolation and wsrep_sync_wait=1")
    parser.add_argument("--threads", default="1,4,16")
    parser.add_argument("--rounds", type=int, default=15)
    parser.add_argument("--seconds", type=int, default=1, help="of a round: short, since a machine's speed changes")
    parser.add_argument("--rows", type=int, default=20000, help="of each of four tables")
    parser.add_argument("--copy", type=float, metavar="GIB", help="instead: how long a new server takes to join with so much data")
    parser.add_argument("--no-alone", action="store_true", help="without the server that is in no cluster")
    parser.add_argument("--json", metavar="FILE", help="every round")
    return parser.parse_args()


def sysbench(server, given, test, threads, command, *more):
    """Its report, in words. With `auto_inc` a cluster of three would give rows every third number, and most updates find none."""
    script = "oltp_point_select" if test == "reads" else f"oltp_{test}"
    done = subprocess.run(["sysbench", script, "--db-driver=mysql", f"--mysql-socket={server.folder}/sock", "--mysql-user=root",
                           "--mysql-db=sbtest", "--tables=4", f"--table-size={given.rows}", f"--threads={threads}", "--rand-type=uniform",
                           "--auto_inc=off", "--percentile=99", "--mysql-ignore-errors=1213,1180,1205,1020", *more, command],
                          capture_output=True, text=True, stdin=subprocess.DEVNULL)
    demand(f"sysbench {test} {command} works:\n{done.stdout[-500:]}{done.stderr[-500:]}", done.returncode == 0)
    return done.stdout


def cpu_of(cluster):
    """Seconds that its servers have used."""
    sum = 0
    for one in cluster.running():
        with open(f"/proc/{one.process.pid}/stat") as stat:
            fields = stat.read().rpartition(")")[2].split()
        sum += int(fields[11]) + int(fields[12])
    return sum / CPU_TICKS


def sent_by(server):
    """Write sets."""
    return int(server.value("SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'wsrep_replicated'"))


def measure(cluster, given, test, threads):
    first = cluster.servers[0]
    replicates = len(cluster.servers) > 1 and test != "reads"
    before, sent = cpu_of(cluster), sent_by(first) if replicates else 0
    said = sysbench(first, given, test, threads, "run", f"--time={given.seconds}", "--report-interval=0")
    ended = time.monotonic()
    for one in cluster.servers[1:]:  # a read with wsrep_sync_wait would switch its batches off for the next round
        last = int(first.status()["last_committed"])
        wait("the others apply it all", lambda: int(one.status()["last_committed"]) >= last, every=0.005)
    lag = time.monotonic() - ended
    used = cpu_of(cluster) - before
    count, rate = re.search(r"transactions:\s+(\d+)\s+\(([\d.]+) per sec", said).groups()
    if replicates:
        sent = sent_by(first) - sent
        demand(f"each of {count} transactions changes a row and is replicated, not {sent}", sent >= 0.99 * int(count))
    return {"tps": float(rate), "p99_ms": float(re.search(r"99th percentile:\s+([\d.]+)", said)[1]),
            "cpu_us": used * 1e6 / max(1, int(count)), "lag_ms": 1000 * lag}


def compare(clusters, given, test, threads):
    """Prints a line of the table, and returns its rounds."""
    rounds = {name: [] for name in clusters}
    for one in clusters.values(): measure(one, given, test, threads)  # warms up
    for _ in range(given.rounds):
        for name in random.sample(list(clusters), len(clusters)):  # what one leaves to do in the background hits any other
            rounds[name].append(measure(clusters[name], given, test, threads))
    ratios = sorted(ours["tps"] / theirs["tps"] for ours, theirs in zip(rounds["hauberk"], rounds["galera"]))
    ratio, quarter = statistics.median(ratios), len(ratios) // 4
    line = f"{test:14}{threads:8}"
    for name in clusters:
        tps, p99, cpu = (statistics.median(one[key] for one in rounds[name]) for key in ("tps", "p99_ms", "cpu_us"))
        line += f"{tps:14.0f}{p99:8.1f}{cpu:8.0f}"
    print(line + f"{ratio:10.2f}x  {ratios[quarter]:.2f} to {ratios[-1 - quarter]:.2f}", flush=True)
    return {"test": test, "threads": threads, "ratio": ratio, "rounds": rounds}


def start(provider, given, name):
    """With the same tables everywhere."""
    is_alone, is_durable = name == "alone", given.durable and name == "hauberk"
    config = ["innodb_buffer_pool_size=128M"]
    if is_alone: config += ["wsrep_on=OFF", "wsrep_provider=none"]
    if given.durable: config += ["innodb_snapshot_isolation=ON", f"innodb_flush_log_at_trx_commit={2 if is_durable else 1}"]
    cluster = Cluster(provider, count=1 if is_alone else 3, config="\n".join(config), options="pc.durable=yes" * is_durable)
    first = cluster.servers[0]
    if is_alone:
        cluster.install(first)
        first.start()
        wait("the server alone takes clients", first.status)
    else:
        cluster.start()
    if is_durable: wait("all three are keepers", lambda: first.status().get("hauberk_keepers_present") == "3")
    first.query("CREATE DATABASE sbtest")
    sysbench(first, given, "write_only", 1, "prepare")
    return cluster


def main():
    given = options()
    threads = [int(one) for one in given.threads.split(",")]
    with contextlib.ExitStack() as ends:
        if given.copy:
            filled = {}
            for name, provider in (("hauberk", given.provider), ("galera", given.galera)):
                filled[name] = copying.filled(provider, given.copy)
                ends.callback(filled[name].close)
            return copying.compare(filled, given.rounds)
        clusters = {}
        for name, provider in (("hauberk", given.provider), ("galera", given.galera), ("alone", given.galera)):
            if name == "alone" and given.no_alone: continue
            clusters[name] = start(provider, given, name)
            ends.callback(clusters[name].close)
        results = []
        print(f"{'test':14}{'threads':>8}" + "".join(f"{name + ' tps':>14}{'p99 ms':>8}{'CPU µs':>8}" for name in clusters) + f"{'of galera':>11}  middle half")
        for test in given.tests.split(","):
            for one in clusters.values():
                for server in one.running(): server.query(f"SET GLOBAL wsrep_sync_wait={int(test == 'reads' or given.durable)}")
            results += [compare(clusters, given, test, count) for count in threads]
        if given.json:
            with open(given.json, "w") as into: json.dump(results, into, indent=1)


if __name__ == "__main__":
    try:
        main()
    except Failed as error:
        sys.exit(f"bench/databases.sh: {error}")
