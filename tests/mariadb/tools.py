# The tools of database people, as Debian has them, at the test's own servers.
import http.client, re, subprocess, time

import pacemaker, writer
from cluster import free_ports
from pacemaker import Pacemaker
from status import Watcher, check_desync, check_option_line, check_saved_state, check_status
from steps import demand, step, wait
from writer import Writer


def check_tools(cluster, rounds=10):
    first, second, third = cluster.servers
    with step("n1 begins a group"):
        cluster.start(1)
        writer.make_table(first)
    watchers = []
    for one in (second, third):
        with step(f"{one.name} joins under load"), Writer(first): watchers.append(watch_start(one, one.start))
    with step(f"n2 is stopped or killed under load, and back, {rounds} times"), Writer(first) as load:
        for number in range(rounds):
            second.kill() if number % 2 else second.stop()
            load.wait_more()
            watchers.append(watch_start(second, second.restart))
    history = first.status()["cluster_state_uuid"]
    with step("the status has Galera's variables, with their kinds of values") as now:
        cluster.wait_synced()
        now.note(f"{check_status(cluster)} variables")
        check_desync(second)
    with step("wsrep_provider_options and grastate.dat are in Galera's format"):
        for one in cluster.servers:
            check_option_line(one)
            check_saved_state(one, history, -1, False)
    with step("prometheus-mysqld-exporter has the metrics") as now: now.note(f"{check_exporter(second)} of wsrep")
    with step("galera_recovery finds the position after a kill -9, and n3 goes on from there") as now:
        now.note(check_recovery(first, third, history))
    with step("mariadb-backup --galera-info has the position"): check_backup(first, second, history)
    with step("grastate.dat has the position after a stop of all"):
        position = write_last(first)
        for one in (third, first, second): one.stop()
        for one in cluster.servers:
            saved = one.saved_state()["seqno"]
            demand(f"{one.name} has saved {position} or more, not {saved}", int(saved) >= position)
            check_saved_state(one, history, saved, one is second)
    if reason := pacemaker.obstacle(): print(f"left out: Pacemaker's agent, since {reason}")
    else: check_agent(cluster, history)
    with step("a server that joined or came back was never Synced and Primary before it was ready") as now:
        for one in watchers: one.check()
        early = sum(count for one in watchers for state, count in one.seen.items() if state != Watcher.GOOD)
        now.note(f"{early} answers before it was synced")


def watch_start(server, start):
    with Watcher(server) as watcher:
        start()
        server.cluster.wait_synced()
        wait(f"{server.name} is seen synced", lambda: Watcher.GOOD in watcher.seen)
    return watcher


def write_last(server):
    """The position of a new last transaction, which all that run have committed."""
    server.query(f"REPLACE INTO {writer.TABLE} VALUES (0, {time.monotonic_ns() % 2**31})")
    for one in server.cluster.running(): one.query("SELECT 1", sync=True)
    return int(server.status()["last_committed"])


def run_tool(server, *command):
    done = subprocess.run(command, env=server.cluster.environment, cwd=server.folder, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=120)
    demand(f"{command[0]} succeeds:\n{done.stderr[-2000:]}", done.returncode == 0)
    return done.stdout.strip()


def check_exporter(server):
    port = free_ports(1)[0].client
    exporter = subprocess.Popen(["prometheus-mysqld-exporter", f"--web.listen-address=127.0.0.1:{port}", "--config.my-cnf=/dev/null"],
                                env=server.cluster.environment | {"DATA_SOURCE_NAME": f"root@unix({server.folder}/sock)/"},
                                stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def scrape():
        demand("the exporter runs", exporter.poll() is None)
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=10)
        try:
            connection.request("GET", "/metrics")
            return connection.getresponse().read().decode()
        except ConnectionRefusedError:
            return None
        finally:
            connection.close()
    try:
        text = wait("the exporter answers", scrape, 20)
    finally:
        exporter.kill()
        exporter.wait()
    metrics = {name: float(value) for name, value in re.findall(r"^(mysql_.*) (\S+)$", text, re.M)}
    now = server.status()
    labels = ",".join(f'wsrep_{name}="{now[name]}"' for name in ("cluster_state_uuid", "local_state_uuid", "provider_version"))
    expected = {"mysql_up": 1, "mysql_galera_gcache_size_bytes": 64 << 20, f"mysql_galera_status_info{{{labels}}}": 1}
    expected |= {f"mysql_global_status_wsrep_{name}": value for name, value in (
        ("ready", 1), ("connected", 1), ("cluster_status", 1), ("local_state", 4), ("cluster_size", 3),
        ("last_committed", int(now["last_committed"])))}
    for name, value in expected.items(): demand(f"{name} is {value}, not {metrics.get(name)}", metrics.get(name) == value)
    numbers = [f"mysql_global_status_wsrep_{name}" for name, value in now.items() if re.fullmatch(r"\d+(\.\d+)?", value)]
    latencies = [f"mysql_galera_evs_repl_latency_{name}" for name in ("min_seconds", "avg_seconds", "max_seconds", "stdev", "sample_size")]
    for name in numbers + latencies: demand(f"the exporter has {name}", name in metrics)
    return sum("wsrep" in name or "galera" in name for name in metrics)


def check_recovery(source, server, history):
    cluster, copies = server.cluster, server.cluster.full_copies()
    position = write_last(source)
    server.query("FLUSH LOCAL ENGINE LOGS")  # it is on the disk
    server.kill()
    with Writer(source) as load:
        load.wait_more()
        said = run_tool(server, "galera_recovery", f"--defaults-file={server.folder}/my.cnf")
        demand(f"galera_recovery says {history}:{position}, not '{said}'", said == f"--wsrep_start_position={history}:{position}")
        server.start(said)
        cluster.wait_synced()
    demand(f"{server.name} took no copy", cluster.full_copies() == copies)
    load.check(cluster.servers)
    cluster.check_equal()
    return said


def check_backup(source, server, history):
    position, folder = write_last(source), server.cluster.folder / "backup"
    run_tool(server, "mariadb-backup", f"--defaults-file={server.folder}/my.cnf", "--backup", "--galera-info", "--user=root",
             "--protocol=socket", f"--socket={server.folder}/sock", f"--target-dir={folder}")
    said = {one.read_text().split()[0] for one in folder.glob("*_galera_info")}
    demand(f"the backup is of {history}:{position}, not of {said}", said == {f"{history}:{position}"})
    server.cluster.wait_synced()


def check_agent(cluster, history):
    """Begins with all stopped, n2 last."""
    first, second, third = cluster.servers
    manager, copies = Pacemaker(cluster), cluster.full_copies()
    with step("Pacemaker's agent begins with the server that was stopped last"):
        manager.call(first, "monitor", pacemaker.NOT_RUNNING)
        chosen = manager.choose()
        demand(f"it chooses n2, not {chosen.name}", chosen is second)
        manager.promote(chosen)
        cluster.wait_synced()
        demand("the cluster has a new UUID", first.status()["cluster_state_uuid"] != history)
        demand("nobody took a copy", cluster.full_copies() == copies)
        cluster.check_equal()
    with step("Pacemaker's agent finds fault with a server that has no quorum"):
        third.kill()
        wait("n1 and n2 go on without n3", lambda: first.is_synced(2) and second.is_synced(2))
        with Writer(first) as load: load.wait_more()
        first.query("FLUSH LOCAL ENGINE LOGS")
        second.kill()
        wait("n1 has no quorum", lambda: first.status().get("cluster_status") == "non-Primary")
        manager.call(first, "monitor", pacemaker.FAILURE)
    with step("after a crash of all Pacemaker's agent begins with a server that has the most") as now:
        first.kill()
        chosen = manager.choose()
        positions = {one: int(manager.attribute(one, "last-committed")) for one in cluster.servers}
        now.note(", ".join(f"{one.name} at {position}" for one, position in positions.items()) + f": {chosen.name}")
        demand("n3 is behind the server that it chooses", 0 < positions[third] < positions[chosen])
        manager.promote(chosen)
        cluster.wait_synced()
        load.check(cluster.servers)
        cluster.check_equal()
        check_status(cluster)
