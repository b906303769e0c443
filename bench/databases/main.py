# The command line of bench/databases.sh: clusters that run side by side, each measured in turns with the others.
import argparse, contextlib, json, os, pathlib, random, re, statistics, sys, time
from concurrent.futures import ThreadPoolExecutor

import catching_up, copying, slow_disk, sysbench
from cluster import Cluster
from distance.line import LAYOUTS, Line
from distance.servers import GALERA_OPTIONS, SiteCluster
from steps import Failed, demand, wait

OURS, GALERA = "build/release/libhauberk_wsrep.so", "/usr/lib/galera/libgalera_smm.so"
# Clients of one server, and whether each server has them.
SUMMARY = {"update_index": [(1, False), (16, False), (1, True), (8, True)], "read_write": [(2, True)]}
CPU_TICKS = os.sysconf("SC_CLK_TCK")


def options():
    parser = argparse.ArgumentParser(prog="bench/databases.sh", description=__doc__)
    parser.add_argument("--provider", default=OURS)
    parser.add_argument("--galera", default=GALERA, help="the provider to compare with")
    parser.add_argument("--galera-options", default="", help="more options for that provider")
    parser.add_argument("--tests", default="update_index,write_only", help="of sysbench: oltp_…; `reads`: single rows, each up to date (wsrep_sync_wait=1)")
    parser.add_argument("--durable", action="store_true", help="ours with pc.durable=yes, the others with a sync at each commit; all with snapshot isolation and wsrep_sync_wait=1")
    parser.add_argument("--setup", choices=["default", "strict"],
                        help="like --durable, with the isolation of `hauberk setup` and with clients at all"
                             " servers; --threads counts those of one server")
    parser.add_argument("--summary", action="store_true",
                        help="five loads, at one server and at each, in place of --tests and --threads; implies --setup")
    parser.add_argument("--sync-us", type=int, default=0, help="each sync of the servers takes so much longer")
    parser.add_argument("--binlog", action="store_true", help="all servers have a binary log with sync_binlog=1")
    parser.add_argument("--unchanged", action="store_true",
                        help="our servers also sync each commit, as after a change of only the provider line")
    parser.add_argument("--threads", default="1,4,16")
    parser.add_argument("--rounds", type=int, default=15)
    parser.add_argument("--seconds", type=int, default=1, help="of a round: short, since a machine's speed changes")
    parser.add_argument("--rows", type=int, default=20000, help="of each of four tables")
    parser.add_argument("--copy", type=float, metavar="GIB", help="instead: how long a new server takes to join with so much data")
    parser.add_argument("--catch-up", type=int, metavar="TRANSACTIONS", help="instead: how fast a server applies so many after a backup")
    parser.add_argument("--layout", choices=LAYOUTS, help="the servers are at several sites, with a delay line between them; needs root")
    parser.add_argument("--no-alone", action="store_true", help="without the server that is in no cluster")
    parser.add_argument("--json", metavar="FILE", help="every round")
    given = parser.parse_args()
    if given.copy and (given.layout or given.catch_up): parser.error("--copy cannot be combined with --layout or --catch-up")
    if given.summary and (given.copy or given.catch_up): parser.error("--summary cannot be combined with --copy or --catch-up")
    if given.copy and (given.sync_us or given.binlog): parser.error("--copy cannot be combined with --sync-us or --binlog")
    if given.summary: given.setup, given.no_alone, given.tests = given.setup or "default", True, ",".join(SUMMARY)
    given.durable = given.durable or given.unchanged
    given.strict = given.setup == "strict" if given.setup else given.durable
    given.durable = given.durable or bool(given.setup)
    return given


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


def measure(cluster, given, test, threads, at_each):
    loaded = cluster.servers if at_each else cluster.servers[:1]
    replicates = len(cluster.servers) > 1 and test != "reads"
    before, sent = cpu_of(cluster), sum(map(sent_by, loaded)) if replicates else 0
    how = (given.rows, test, threads, "run", f"--time={given.seconds}", "--report-interval=0")
    with ThreadPoolExecutor(len(loaded)) as pool:
        reports = list(pool.map(lambda server: sysbench.run(server, *how), loaded))
    ended = time.monotonic()
    sysbench.await_applied(cluster)
    lag = time.monotonic() - ended
    used = cpu_of(cluster) - before
    count, rate = map(sum, zip(*map(sysbench.transactions, reports)))
    if replicates:
        sent = sum(map(sent_by, loaded)) - sent
        demand(f"each of {count} transactions changes a row and is replicated, not {sent}", sent >= 0.99 * count)
    p99 = max(float(re.search(r"99th percentile:\s+([\d.]+)", said)[1]) for said in reports)
    return {"tps": rate, "p99_ms": p99, "cpu_us": used * 1e6 / max(1, count), "lag_ms": 1000 * lag}


def compare(clusters, given, test, threads, at_each):
    """Prints a line of the table, and returns its rounds."""
    rounds = {name: [] for name in clusters}
    for one in clusters.values(): measure(one, given, test, threads, at_each)  # warms up
    for _ in range(given.rounds):
        for name in random.sample(list(clusters), len(clusters)):  # what one leaves to do in the background hits any other
            rounds[name].append(measure(clusters[name], given, test, threads, at_each))
    ratios = sorted(ours["tps"] / theirs["tps"] for ours, theirs in zip(rounds["hauberk"], rounds["galera"]))
    ratio, quarter = statistics.median(ratios), len(ratios) // 4
    line = f"{test:14}{str(threads) + ' each' * at_each:>8}"
    for name in clusters:
        tps, p99, cpu = (statistics.median(one[key] for one in rounds[name]) for key in ("tps", "p99_ms", "cpu_us"))
        line += f"{tps:14.0f}{p99:8.1f}{cpu:8.0f}"
    print(line + f"{ratio:10.2f}x  {ratios[quarter]:.2f} to {ratios[-1 - quarter]:.2f}", flush=True)
    return {"test": test, "threads": threads, "at_each": at_each, "ratio": ratio, "rounds": rounds}


def start(provider, given, name):
    """With the same tables everywhere."""
    is_alone = name == "alone"
    is_ours = not is_alone and b"hauberk" in pathlib.Path(provider).read_bytes()  # also in Galera's place
    is_durable = given.durable and is_ours
    config = ["innodb_buffer_pool_size=128M"]
    if is_alone: config += ["wsrep_on=OFF", "wsrep_provider=none"]
    config += ["innodb_snapshot_isolation=ON"] * given.strict
    config += [f"innodb_flush_log_at_trx_commit={2 if is_durable and not given.unchanged else 1}"] * given.durable
    config += ["log_bin=binlog", "log_slave_updates=ON", "sync_binlog=1"] * given.binlog
    config, options, has_sites = "\n".join(config), "pc.durable=" + ("yes" if is_durable else "no"), given.layout and not is_alone
    if name == "galera": options = f"{options * is_ours};{given.galera_options}".strip(";")
    if has_sites:
        cluster = SiteCluster(provider, Line(given.layout), config, f"{GALERA_OPTIONS};{options}".rstrip(";") if name == "galera" else options)
    else:
        cluster = Cluster(provider, count=1 if is_alone else 3, config=config, options=options)
    if given.sync_us: slow_disk.delay_syncs(cluster, given.sync_us)
    first = cluster.servers[0]
    if is_alone:
        cluster.install(first)
        first.start()
        wait("the server alone takes clients", first.status)
    else:
        cluster.start(1 if has_sites else None)
    sysbench.prepare(first, given.rows)
    if has_sites: cluster.spread()
    if is_durable: wait("all are keepers", lambda: (now := first.status())["hauberk_keepers_present"] == now["cluster_size"])
    return cluster


def main():
    given = options()
    loads = [(int(one), bool(given.setup)) for one in given.threads.split(",")]
    with contextlib.ExitStack() as ends:
        if given.copy:
            filled = {}
            for name, provider in (("hauberk", given.provider), ("galera", given.galera), ("stunnel", given.galera)):
                filled[name] = copying.filled(provider, given.copy, name == "stunnel")
                ends.callback(filled[name].close)
            return copying.compare(filled, given.rounds)
        clusters = {}
        for name, provider in (("hauberk", given.provider), ("galera", given.galera), ("alone", given.galera)):
            if name == "alone" and (given.no_alone or given.catch_up): continue
            clusters[name] = start(provider, given, name)
            ends.callback(clusters[name].close)
        results = []
        if given.layout:
            round_trips = clusters["hauberk"].line.round_trip_ms
            print(f"{given.layout}: round trips from the writer's site:", ", ".join(f"{ms:.2f} ms" for ms in round_trips[0][1:]))
        if not given.catch_up:
            print(f"{'test':14}{'threads':>8}" + "".join(f"{name + ' tps':>14}{'p99 ms':>8}{'CPU µs':>8}" for name in clusters) + f"{'of galera':>11}  middle half", flush=True)
        for test in given.tests.split(","):
            for one in clusters.values():
                for server in one.running(): server.query(f"SET GLOBAL wsrep_sync_wait={int(test == 'reads' or given.strict)}")
            if given.catch_up: results.append(catching_up.compare(clusters, given, test))
            else: results += [compare(clusters, given, test, *load) for load in (SUMMARY[test] if given.summary else loads)]
        if given.layout: results = [one | {"layout": given.layout, "round_trip_ms": round_trips} for one in results]
        if given.json:
            with open(given.json, "w") as into: json.dump(results, into, indent=1)


if __name__ == "__main__":
    try:
        main()
    except (Failed, RuntimeError) as error:
        sys.exit(f"bench/databases.sh: {error}")
