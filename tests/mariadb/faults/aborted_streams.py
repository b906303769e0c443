# DDL meets a streamed transaction whose fragments its own server has yet to drop.
import concurrent.futures
import subprocess

import record
from client import Lost, SqlError
from faults import fault
from faults.absence import make_leader
from faults.fragments import TABLE, Transaction, make_table
from steps import demand, step, wait

FRAGMENTS = "SELECT COUNT(*) FROM mysql.wsrep_streaming_log"
PADDING = "x" * 20_000  # far more than heartbeats


def kill_all(cluster):
    for one in cluster.servers:
        one.freeze()
    for one in cluster.servers:
        one.kill()


def go_on_from(server):
    path = server.folder / "data/grastate.dat"
    path.write_text(path.read_text().replace("safe_to_bootstrap: 0", "safe_to_bootstrap: 1"))
    server.restart("--wsrep-new-cluster")
    server.wait_synced(1)
    demand("no fragment is left", server.value(FRAGMENTS) == "0")
    server.query("INSERT INTO hauberk.hot (id, hits) VALUES (1000, 0)", timeout=10)
    server.query("DELETE FROM hauberk.hot WHERE id = 1000")


def begin_stream(client):
    client.query("SET SESSION wsrep_trx_fragment_size=1")
    client.query("BEGIN")
    client.query("INSERT INTO hauberk.hot (id, hits) VALUES (1000, 0)")


@fault("aborted-stream", "a server that goes on from its own data drops the fragments of a transaction that"
       " DDL had aborted", options="pc.durable=yes", config="innodb_flush_log_at_trx_commit=1")
def aborted_stream(cluster, _):
    first = cluster.servers[0]
    with step("the record names the transaction"), first.connect() as client:
        begin_stream(client)
        first.query("ALTER TABLE hauberk.hot ADD COLUMN more INT")
        kill_all(cluster)
        demand("it does", record.Record(first.folder / "data").has(record.ABORTED))
    with step("the server goes on"):
        go_on_from(first)
    with step("it does so, too, if the tables still have the fragments"), first.connect() as client:
        begin_stream(client)
        transaction, server = first.query("SELECT trx_id, node_uuid FROM mysql.wsrep_streaming_log")[0]
        first.kill()
        record.Record(first.folder / "data").add_aborted_stream(server, int(transaction))
        go_on_from(first)


def unread_bytes(server):
    sockets = subprocess.check_output(["ss", "-Htnp", "state", "established"], text=True).splitlines()
    return sum(int(line.split()[0]) for line in sockets if f"pid={server.process.pid}," in line)


def send_to(frozen, pool, run):
    """Returns once that statement, which carries PADDING, waits in a socket of the frozen server."""
    before = unread_bytes(frozen)
    running = pool.submit(run)
    wait(f"it has reached {frozen.name}", lambda: unread_bytes(frozen) >= before + len(PADDING), 10)
    return running


def commit_in_vain(cluster, table):
    """n2 leaves while its COMMIT, which is ordered behind DDL, waits for n3. It returns after both."""
    first, second, third = cluster.servers
    address = second.value("SELECT @@wsrep_cluster_address")
    make_leader(cluster, first)
    streamed = Transaction(second)
    streamed.add()
    streamed.client.query("SET SESSION wsrep_trx_fragment_size=100")
    streamed.client.query(f"UPDATE {TABLE} SET what = '{PADDING}' WHERE id = {streamed.rows[0]}")
    first.query("SELECT 1", sync=True)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        third.freeze()
        altering = send_to(third, pool, lambda: first.query(f"ALTER TABLE {table} /* {PADDING} */ FORCE"))
        committing = send_to(third, pool, streamed.commit)
        second.query("SET GLOBAL wsrep_cluster_address=''")
        third.thaw()
        altering.result()
        demand("its client is not told the end", isinstance(committing.exception(), (Lost, SqlError)))
    second.query(f"SET GLOBAL wsrep_cluster_address='{address}'")
    cluster.wait_synced()
    return streamed.rows


@fault("unknown-stream-end", "DDL meets a streamed transaction whose server has not learned how its COMMIT"
       " ended: that server goes on without a copy, and ends it like the others",
       options="pc.durable=yes;evs.suspect_timeout=PT20S;evs.inactive_timeout=PT40S")
def unknown_stream_end(cluster, _):
    make_table(cluster.servers[0])
    cluster.servers[2].set_option("pc.weight", 3)  # nothing commits without it
    wait("it has that weight", lambda: cluster.servers[0].status()["cluster_weight"] == "5")
    cluster.wait_synced()
    copies = cluster.full_copies()
    for table, is_committed in ("hauberk.hot", True), (TABLE, False):
        with step(f"the DDL changes {table}"):
            rows = set(commit_in_vain(cluster, table))
            expected = rows if is_committed else set()
            for one in cluster.servers:
                there = {int(row) for row, in one.query(f"SELECT id FROM {TABLE}", sync=True)} & rows
                demand(f"{one.name} has the rows {expected}, not {there}", there == expected)
                wait(f"{one.name} has no fragment left", lambda one=one: one.value(FRAGMENTS) == "0")
            cluster.check_equal()
            demand("all servers run", cluster.running() == cluster.servers)
            demand("no server has taken a copy", cluster.full_copies() == copies)
