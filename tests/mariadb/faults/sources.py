# A durable cluster follows a server outside, and applies each of its
# transactions once.
import threading

import record
from client import ROLLED_BACK, SqlError
from cluster import free_ports
from faults import fault
from server import Server
from steps import demand, step, wait

DURABLE = {"options": "pc.durable=yes",
           "config": "innodb_flush_log_at_trx_commit=0\nserver_id=1"}
SOURCE = """wsrep_on=OFF
wsrep_provider=none
server_id=4
log_bin=binlog
binlog_format=MIXED"""
GTID_MODE = """server_id=1
log_bin=binlog
log_slave_updates=ON
wsrep_gtid_mode=ON
wsrep_gtid_domain_id=77"""
SESSIONS = (("autocommit=0", "completion_type=CHAIN", "read_only=1"),
            ("sql_mode=ORACLE",))
COUNT = "SELECT v FROM e.a WHERE id = 0"
ADD = "UPDATE e.a SET v = v + 1 WHERE id = 0"


def follow(cluster, how):
    source = Server(cluster, 4, free_ports(1)[0])
    source.config = SOURCE
    cluster.make_certificate(source.name)
    cluster.install(source)
    source.start()
    wait("the source runs", source.status)
    source.query("CREATE DATABASE e")
    source.query("CREATE TABLE e.a (id INT PRIMARY KEY, v INT)")
    source.query("INSERT INTO e.a VALUES (0, 0), (1, 0)")
    first = cluster.servers[0]
    first.query("CHANGE MASTER TO master_host='127.0.0.1', master_user='root',"
                f" master_port={source.ports.client}, master_use_gtid={how}")
    first.query("START SLAVE")
    await_equal(cluster, source)
    wait("its DDL is beyond doubt", lambda: not record.is_in_doubt(first.folder / "data"))
    return source


def await_equal(cluster, source):
    for one in cluster.running():
        await_count(one, source)


def await_count(server, source):
    gtid = source.value("SELECT @@gtid_binlog_pos")
    wait(f"{server.name} is at {gtid}",
         lambda: server.value("SELECT @@gtid_slave_pos") == gtid)
    demand(f"{server.name} has counted as the source has",
           server.value(COUNT, sync=True) == source.value(COUNT))


def add(source, count):
    with source.connect() as client:
        for _ in range(count):
            client.query(ADD)


def crash_all(cluster):
    for one in cluster.servers:
        one.kill()
    for one in cluster.servers:
        one.restart()
    cluster.wait_synced()


def replay_one(cluster, source):
    """The last transaction from the source is aborted, and passes."""
    first, second, _ = cluster.servers

    def disturb():
        with second.connect() as client:
            while not enough.is_set():
                try:
                    client.query("UPDATE e.a SET v = v + 1 WHERE id = 1")
                except SqlError as error:
                    if error.code not in ROLLED_BACK:
                        raise

    def start_again():
        """MariaDB stops the thread if the abort has come between two events."""
        was_read_only = first.value("SELECT @@global.tx_read_only")
        first.query("SET GLOBAL tx_read_only = 0")
        first.query("START SLAVE")
        await_count(first, source)
        first.query(f"SET GLOBAL tx_read_only = {was_read_only}")

    def is_replayed():
        if first.query("SHOW STATUS LIKE 'slave_running'")[0][1] == "OFF":
            start_again()
        before = first.status()["local_replays"]
        # As a statement it locks the other row, too.
        source.query("UPDATE e.a SET v = v + 1 WHERE id + 0 = 0")
        gtid = source.value("SELECT @@gtid_binlog_pos")
        first.query(f"DO MASTER_GTID_WAIT('{gtid}', 20)")
        return first.status()["local_replays"] != before

    enough = threading.Event()
    other = threading.Thread(target=disturb)
    other.start()
    try:
        wait("a transaction of the source is replayed", is_replayed, 120)
    finally:
        enough.set()
        other.join()


def add_without_quorum(cluster, source):
    first = cluster.servers[0]
    first.query("SET GLOBAL wsrep_restart_slave = ON")
    for one in cluster.servers[1:]:
        one.freeze()
    wait("it refuses clients", lambda: first.status()["ready"] == "OFF", 60)
    add(source, 1)
    wait("its thread ends", lambda: "Node has dropped" in first.log())
    for one in cluster.servers[1:]:
        one.thaw()
    cluster.wait_synced()


@fault("source-gtids", "a replica by GTIDs goes on exactly, at any server",
       **DURABLE)
def by_gtids(cluster, given):
    source = follow(cluster, "slave_pos")
    first, second, _ = cluster.servers
    with step("all are killed while it follows"):
        add(source, 300)
        crash_all(cluster)
        add(source, 10)
        await_equal(cluster, source)
    with step("it restarts right after a transaction was replayed"):
        replay_one(cluster, source)
        first.stop()
        first.restart()
        cluster.wait_synced()
        add(source, 1)
        await_equal(cluster, source)
    with step("a statement comes while it has no quorum"):
        add_without_quorum(cluster, source)
        await_equal(cluster, source)
    with step("another server takes over"):
        first.stop()
        second.query("CHANGE MASTER TO master_host='127.0.0.1',"
                     f" master_user='root', master_port={source.ports.client},"
                     " master_use_gtid=slave_pos")
        second.query("START SLAVE")
        add(source, 10)
        await_equal(cluster, source)


@fault("source-settings", "a replica goes on exactly, whatever my.cnf sets"
       " for sessions", **DURABLE)
def with_settings(cluster, given):
    source = follow(cluster, "slave_pos")
    first, second, _ = cluster.servers

    def restart_first(settings):
        first.stop()
        first.config = "\n".join(settings)
        first.restart()
        cluster.wait_synced()

    first.query("ALTER USER root@localhost WITH MAX_STATEMENT_TIME 600")
    for settings in SESSIONS:
        with step(" ".join(settings)):
            restart_first(settings)
            add(source, 1)
            await_count(second, source)
            # Only now, since the replica's thread could not work with it.
            first.query("SET GLOBAL TRANSACTION READ ONLY")
            replay_one(cluster, source)
            restart_first(settings)
            add(source, 1)
            await_count(second, source)
    with step("and with a time limit, it resumes after a loss of the quorum"):
        # The server could neither start nor replay with it.
        first.query("SET GLOBAL max_statement_time = 0.000001")
        add_without_quorum(cluster, source)
        await_count(second, source)
    restart_first(())
    with step("its DDL has nothing to drop at n2"):
        source.query("CREATE TABLE e.b (id INT)")
        await_equal(cluster, source)
        with second.connect() as client:
            client.query("SET SESSION wsrep_on=OFF")
            client.query("DROP TABLE e.b")
        source.query("DROP TABLE e.b")
        await_equal(cluster, source)
        add(source, 1)
        await_equal(cluster, source)
    demand("no statement of the provider has failed",
           "cannot be written" not in first.log()
           and "could not be started" not in first.log())


@fault("source-unknown", "a replica goes on if its commit had an unknown"
       " outcome, and took effect", **DURABLE)
def unknown_outcome(cluster, given):
    source = follow(cluster, "slave_pos")
    first, *others = cluster.servers
    first.query("SET GLOBAL wsrep_restart_slave = ON")
    for count, text in enumerate((ADD, "INSERT INTO e.a VALUES (2, 0)"), 1):
        with step(text), source.connect() as client:
            for one in others:
                one.freeze()
            client.query(text)
            wait("it refuses clients",
                 lambda: first.status()["ready"] == "OFF", 60)
            for one in others:
                one.thaw()
            cluster.wait_synced()
            add(source, 3)
            await_equal(cluster, source)
            demand("it was committed after all",
                   first.log().count("starts replication anew") >= count)
            wait("the setting is as before",
                 lambda: first.value("SELECT @@wsrep_restart_slave") == "1")


@fault("source-ddl", "a replica stops if all crash during its source's DDL",
       **DURABLE)
def cut_in_ddl(cluster, given):
    source = follow(cluster, "slave_pos")
    first = cluster.servers[0]
    source.query("CREATE TABLE e.b (id INT PRIMARY KEY)")
    source.query("INSERT INTO e.b SELECT seq FROM e.seq_1_to_400000")
    await_equal(cluster, source)

    def alter(column):
        source.query(f"ALTER TABLE e.b ADD {column} INT, ALGORITHM=COPY")
        wait("all are at it", lambda: all(one.value(
            "SELECT COUNT(*) FROM information_schema.processlist"
            " WHERE state = 'copy to tmp table'") == "1"
            for one in cluster.servers))

    with step("its DDL leaves no lock that a backup would wait for"):
        source.query("CREATE TABLE e.c (id INT PRIMARY KEY)")
        await_equal(cluster, source)
        for one in cluster.servers:
            with one.connect() as client:
                client.query("SET lock_wait_timeout = 10")
                client.query("FLUSH TABLES WITH READ LOCK")
    with step("it goes on if it alone has crashed"):
        alter("x")
        first.kill()
        first.restart()
        cluster.wait_synced()
        add(source, 1)
        await_equal(cluster, source)
    with step("and if all have, right after the source's next transaction"):
        source.query("CREATE TABLE e.d (id INT PRIMARY KEY)")
        add(source, 1)
        await_equal(cluster, source)
        crash_all(cluster)
        add(source, 1)
        await_equal(cluster, source)
    with step("it says why it stays stopped if all have"):
        before = source.value("SELECT @@gtid_binlog_pos")
        alter("y")
        crash_all(cluster)
        wait("it says so", lambda: "replication stays stopped" in first.log())
        demand("it is stopped",
               "Yes" not in first.query("SHOW SLAVE STATUS")[0][10:12])
    with step("also after a restart"):
        first.stop()
        first.restart()
        cluster.wait_synced()
        wait("it says so again",
             lambda: first.log().count("replication stays stopped") == 2)
    with step("the advice works"):
        if first.query("SHOW COLUMNS FROM e.b LIKE 'y'"):
            before = source.value("SELECT @@gtid_binlog_pos")
        first.query(f"SET GLOBAL gtid_slave_pos = '{before}'")
        first.query("START ALL SLAVES")
        source.query("UPDATE e.b SET y = 1 WHERE id = 1")
        await_equal(cluster, source)
        demand("the doubt is over",
               not list(cluster.folder.glob("n?/data/hauberk.source.*")))


@fault("source-files", "a replica by file positions stops after a crash",
       **DURABLE)
def by_files(cluster, given):
    source = follow(cluster, "no")
    first = cluster.servers[0]
    name, position, *_ = source.query("SHOW MASTER STATUS")[0]
    with step("it connects again while its relay log is not yet applied"):
        first.query("STOP SLAVE SQL_THREAD")
        add(source, 10)
        end = source.query("SHOW MASTER STATUS")[0][1]
        wait("all is fetched",
             lambda: end in first.query("SHOW SLAVE STATUS")[0])
        first.query("STOP SLAVE")
        first.query("START SLAVE IO_THREAD")
        gtid = source.value("SELECT @@gtid_binlog_pos")
        first.query(f"DO MASTER_GTID_WAIT('{gtid}', 20)")
        first.query("START SLAVE")
        wait("all is applied",
             lambda: first.value(COUNT) == source.value(COUNT))
    with step("all are killed while it follows"):
        add(source, 300)
        await_equal(cluster, source)
        last = source.value("SELECT @@gtid_binlog_pos")
        crash_all(cluster)
        wait("it says so", lambda: "replication stays stopped" in first.log())
    with step("what comes again is refused"):
        first.query(f"CHANGE MASTER TO master_log_file='{name}',"
                    f" master_log_pos={position}")
        first.query("START SLAVE")
        wait("it says so", lambda: "It is refused" in first.log())
        demand("nothing is doubled", first.value(COUNT) == source.value(COUNT))
    with step("the advice works"):
        demand("it names the position", f"pos has {last}," in first.log())
        for text in ("STOP SLAVE", f"SET GLOBAL gtid_slave_pos = '{last}'",
                     "CHANGE MASTER TO master_use_gtid=slave_pos",
                     "START SLAVE"):
            first.query(text)
        add(source, 10)
        await_equal(cluster, source)
    with step("the source begins to count anew"):
        first.query("STOP SLAVE")
        source.query("RESET MASTER")
        first.query("SET GLOBAL gtid_slave_pos = ''")
        first.query("START SLAVE")
        add(source, 1)
        await_equal(cluster, source)


@fault("source-gtid-mode", "a source's transactions use no GTID of the cluster",
       options="pc.durable=yes", config=GTID_MODE)
def with_gtid_mode(cluster, given):
    source = follow(cluster, "slave_pos")
    add(source, 10)
    await_equal(cluster, source)
    cluster.servers[0].query("UPDATE e.a SET v = 1 WHERE id = 1")
    logged = {one.value("SELECT @@gtid_binlog_pos", sync=True)
              for one in cluster.servers}
    demand(f"all have the same GTIDs: {logged}", len(logged) == 1)
