# What monitors and operators read at a server: status variables, the line of options, grastate.dat.
import re, threading, time

from client import Lost, SqlError
from steps import demand

UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
WHOLE, REAL = r"\d+", r"\d+(\.\d+)?(e[-+]\d+)?"
FORMS = {  # of values, at a synced server: the variables that have each
    WHOLE: """last_committed protocol_version replicated replicated_bytes received received_bytes local_commits
        local_cert_failures local_replays local_cached_downto cluster_weight desync_count local_send_queue
        local_send_queue_min local_send_queue_max local_recv_queue local_recv_queue_min local_recv_queue_max
        flow_control_paused_ns flow_control_sent flow_control_recv cert_index_size
        cluster_size cluster_conf_id local_index local_bf_aborts applier_thread_count rollbacker_thread_count thread_count
        apply_waits causal_reads gmcast_segment open_connections open_transactions protocol_application protocol_gcs
        protocol_replicator repl_data_bytes repl_keys repl_keys_bytes repl_other_bytes""",
    REAL: """local_send_queue_avg local_recv_queue_avg flow_control_paused cert_deps_distance cert_interval
        apply_oooe apply_oool apply_window commit_oooe commit_oool commit_window""",
    "ON": "connected ready",
    "true|false": "flow_control_active flow_control_requested",  # Galera's words
    UUID: "local_state_uuid cluster_state_uuid gcomm_uuid",
    "4": "local_state", "Synced": "local_state_comment", "Primary": "cluster_status", "OPERATIONAL": "evs_state",
    "": "evs_delayed evs_evict_list",
    "/".join([REAL] * 5): "evs_repl_latency",
    ".*": "cluster_capabilities",
    ".+": "incoming_addresses provider_name provider_vendor provider_version provider_capabilities",
}
OWN_FORMS = {".+": "hauberk_links", REAL: "hauberk_lag_seconds", "": "hauberk_slowest",
             r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d": "hauberk_certificate_ends hauberk_quorum_ends"}


def check_status(cluster):
    """At a cluster in which all are synced, and nobody writes."""
    for one in cluster.servers: one.query("SELECT 1", sync=True)
    answers = [one.status() for one in cluster.servers]
    for one, now in zip(cluster.servers, answers):
        for form, names in [*FORMS.items(), *(OWN_FORMS.items() if now["provider_name"] != "Galera" else [])]:
            for name in names.split():
                demand(f"{one.name} has wsrep_{name}", name in now)
                demand(f"wsrep_{name} of {one.name} is like /{form}/, not '{now[name]}'", re.fullmatch(form, now[name]))
        demand(f"wsrep_flow_control_paused of {one.name} is at most 1", float(now["flow_control_paused"]) <= 1)
        demand(f"both state UUIDs of {one.name} are the same, and not zero",
               now["local_state_uuid"] == now["cluster_state_uuid"] and now["local_state_uuid"].strip("0-"))
        demand(f"{one.name} knows where clients find all, not {now['incoming_addresses']}",
               sorted(now["incoming_addresses"].split(",")) == sorted(f"127.0.0.1:{each.ports.client}" for each in cluster.servers))
        for ask in ("SHOW GLOBAL STATUS LIKE 'wsrep_%'",
                    "SHOW STATUS WHERE Variable_name IN ('wsrep_cluster_status', 'wsrep_local_state')"):
            names = [name for name, _ in one.query(ask)]
            demand(f"wsrep_local_state comes before wsrep_cluster_status in {ask}",
                   names.index("wsrep_local_state") < names.index("wsrep_cluster_status"))
    for name in ("cluster_state_uuid", "cluster_conf_id", "cluster_size", "cluster_weight", "last_committed"):
        values = [now[name] for now in answers]
        demand(f"all have the same wsrep_{name}, not {values}", len(set(values)) == 1)
    indexes = sorted(int(now["local_index"]) for now in answers)
    demand(f"wsrep_local_index counts from 0, not {indexes}", indexes == list(range(len(answers))))
    return len(answers[0])


def check_desync(server):
    """Proxies take a server out by this."""
    for switch, expected in (("ON", ("2", "Donor/Desynced", "1")), ("OFF", ("4", "Synced", "0"))):
        server.query(f"SET GLOBAL wsrep_desync={switch}")
        if switch == "OFF": server.wait_synced()
        now = server.status()
        shown = now["local_state"], now["local_state_comment"], now["desync_count"]
        demand(f"wsrep_desync={switch} gives {expected}, not {shown}", shown == expected)


def check_option_line(server):
    """Tools search it for `key = value;`, with these spaces."""
    line = server.value("SELECT @@wsrep_provider_options")
    odd = [one for one in line.rstrip("; ").split("; ") if not re.fullmatch(r"[a-z_0-9.]+ = [^;]*", one)]
    demand(f"each option is shown as 'key = value', not {odd}", not odd)
    for expected in (r"gcache\.size = 64M;", r"repl\.max_ws_size = \d+;", r"socket\.ssl_cert = /\S+;" if server.cluster.tls else "",
                     rf"gmcast\.listen_addr = \S*127\.0\.0\.1:{server.ports.group};"):
        demand(f"/{expected}/ is in {line}", re.search(expected, line))


def check_saved_state(server, history, position, is_safe):
    text = (server.folder / "data/grastate.dat").read_text()
    form = rf"# GALERA saved state\nversion: 2\.1\nuuid: +{history}\nseqno: +{position}\nsafe_to_bootstrap: {int(is_safe)}\n(#.*\n){{0,2}}"
    demand(f"grastate.dat of {server.name} is like /{form}/:\n{text}", re.fullmatch(form, text))


class Watcher:
    """Asks a server for its state as fast as it answers, also while it starts. A proxy sends clients to a server that is
    Synced and Primary, so that server has to be ready."""
    ASK = "SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_local_state', 'wsrep_cluster_status', 'wsrep_ready')"
    GOOD, BAD = ("4", "Primary", "ON"), ("4", "Primary", "OFF")

    def __init__(self, server):
        self.server, self.seen, self.stopping = server, {}, False
        self.thread = threading.Thread(target=self.run, daemon=True)
        self.thread.start()

    def __enter__(self): return self

    def __exit__(self, *_):
        self.stopping = True
        self.thread.join()

    def run(self):
        while not self.stopping:
            try:
                with self.server.connect(timeout=5) as client:
                    while not self.stopping:
                        now = dict(client.query(self.ASK))
                        state = tuple(now.get(f"wsrep_{name}") for name in ("local_state", "cluster_status", "ready"))
                        self.seen[state] = self.seen.get(state, 0) + 1
            except (Lost, SqlError):
                time.sleep(0.001)

    def check(self):
        """What it has seen, in words."""
        seen = ", ".join(f"{'/'.join(map(str, state))} {count} times" for state, count in self.seen.items())
        demand(f"{self.server.name} was seen synced: {seen}", self.GOOD in self.seen)
        demand(f"{self.server.name} is never Synced and Primary with wsrep_ready=OFF: {seen}", self.BAD not in self.seen)
        return seen
