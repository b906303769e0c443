# DDL aborts a streamed transaction, and all servers die before its fragments are gone.
import record
from faults import fault
from steps import demand, step

FRAGMENTS = "SELECT COUNT(*) FROM mysql.wsrep_streaming_log"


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
