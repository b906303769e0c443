# Parts of the fault change-over: what hauberk-change-over must refuse or undo, while clients write.
import contextlib
import os
import signal

from cluster import free_ports
from faults import change_over_contents as contents
from steps import demand
from writer import TABLE

COMMAND = "hauberk-change-over"
FAILED_MOVE_PAUSE = 20  # seconds


def refused(change, block, *phrases):
    """The command fails, and the same cluster as before takes the clients."""
    def locks():
        return [change.is_locked(change.old), change.is_locked(change.new)]
    before = locks()
    output = change.run(block, *phrases, code=1)
    demand("no lock has changed", locks() == before)
    return output


@contextlib.contextmanager
def global_value(server, name, value):
    before = server.value(f"SELECT @@global.{name}")
    server.query(f"SET GLOBAL {name}={value}")
    yield
    server.query(f"SET GLOBAL {name}={before}")


def wrong_settings(change, follow):
    change.run(f"{COMMAND} check --to new", "chmod 600", code=2)
    change.run(change.check, "The checks have passed")
    for words in ("copy --to new", "follow --to new", "follow --to new binlog.000001 4,5"):
        change.run(f"{COMMAND} {words}", "expected a command", code=2)
    for line, phrase in (("pasword=a-password", "not a known KEY=VALUE"), ("new=db1,db2", "not HOST")):
        with change.setting(line):
            change.run(follow, phrase, code=2)
    with change.setting("password=wrong"):
        refused(change, follow, "Access denied")
    old1, old2, _ = (f"127.0.0.1:{one.ports.client}" for one in change.old.servers)
    with change.setting(f"new={old2}"):
        refused(change, follow, "in the same cluster", "needs log_bin", "needs a server_id", "3 members")
    with change.setting(f"old={old1} 127.0.0.1:{change.new.servers[1].ports.client}"):
        refused(change, follow, f"is not in the cluster of {old1}")


def wrong_health(change, follow):
    closed = f"127.0.0.1:{free_ports(1)[0].client}"
    with change.setting(f"health={closed}"):
        refused(change, follow, f"No health check answers at {closed}", "node.health_addr")
    with global_value(change.new.servers[2], "wsrep_desync", 1):
        refused(change, follow, "says: Donor/Desynced", "not Synced")
    change.new.wait_synced()
    with change.setting("health=none"):
        change.run(change.check, "The checks have passed")


def wrong_tables(change, follow):
    old1 = change.old.servers[0]
    for statement in ("CREATE DATABASE SYS",
                      "CREATE TABLE SYS.`index` (id INT PRIMARY KEY) ENGINE=MyISAM",
                      "CREATE TABLE SYS.log (id INT PRIMARY KEY) ENGINE=Aria",
                      "CREATE TABLE SYS.online (id INT PRIMARY KEY) ENGINE=MEMORY"):
        old1.query(statement)
    output = refused(change, follow, "`index` (MyISAM)", "`log` (Aria)", "`online` (MEMORY)")
    demand(f"good tables and views are not named: {output}", "`hauberk`" not in output)
    old1.query("DROP DATABASE SYS")


def wrong_positions(change, follow):
    refused(change, f"{COMMAND} follow --to new \"it's\" 4", "has no position it's 4")
    refused(change, f"{follow.strip()}0000", "has no position")
    refused(change, f"{COMMAND} follow --to old binlog.000001 4", "has enabled events")


def before_following(change, follow):
    for name, case in (("settings", wrong_settings), ("health ports", wrong_health),
                       ("tables", wrong_tables), ("positions", wrong_positions)):
        with change.watched(f"step 5: wrong {name} are refused"):
            case(change, follow)
            for one in change.names.values():
                demand("nothing follows", not one.query("SHOW SLAVE STATUS"))
    with change.watched("there is no move before `follow`"):
        refused(change, change.forth, "follow --to new")


@contextlib.contextmanager
def stalled_move(change):
    """A move whose replica stands still from the moment at which the accounts are locked."""
    old1, db1 = change.old.servers[0], change.new.servers[0]
    with db1.connect() as holder:
        process = change.start(f"exec {COMMAND} move --to new")
        change.await_lock(process, old1)
        holder.query(f"LOCK TABLES {TABLE} READ")
        old1.query(f"INSERT INTO {TABLE} VALUES (0, {process.pid})")
        yield process


def before_the_move(change, follow):
    (old1, old2, _), db1 = change.old.servers, change.new.servers[0]
    with change.watched("commands in the wrong direction are refused"):
        change.run(change.check, "follows", "lags by")
        refused(change, f"{COMMAND} follow --to old binlog.000001 4", "The old cluster has the clients")
        refused(change, follow, "not a fresh copy")
        refused(change, change.end, "does not have the clients")
        refused(change, f"{COMMAND} unlock new", "both clusters would write")
    with change.watched("events run at the old cluster alone, and need a scheduler at the new one"):
        contents.check_events(change, old1, old2)
        with global_value(db1, "event_scheduler", "OFF"):
            refused(change, change.forth, "needs event_scheduler=ON")
    with change.watched("a move that takes too long is undone", FAILED_MOVE_PAUSE):
        with change.setting("wait=1"), stalled_move(change) as process:
            change.result(process, " 1 s.", "The clients stay", code=1)
        contents.check_events(change, old1, old2)
    with change.watched("an account that is created during the pause undoes the move", FAILED_MOVE_PAUSE):
        with stalled_move(change) as process:
            old2.query("CREATE USER meanwhile")
        change.result(process, "enabled during the move", "The clients stay", code=1)
    with change.watched("Ctrl-C undoes a move", FAILED_MOVE_PAUSE), stalled_move(change) as process:
        os.killpg(process.pid, signal.SIGINT)
        change.result(process, "The clients stay", code=1)
    with change.watched("after a move is killed, `unlock` lets the clients in", FAILED_MOVE_PAUSE):
        with stalled_move(change) as process:
            os.killpg(process.pid, signal.SIGKILL)
            change.result(process, code=-signal.SIGKILL)
        refused(change, change.forth, "unlock old")
        with change.setting(f"new=127.0.0.1:{free_ports(1)[0].client}"):  # even if the other cluster is down
            change.run(f"{COMMAND} unlock old", "is down")
        contents.check_events(change, old1, old2)


def differences(change):
    """Leaves the new cluster in need of a new copy."""
    old1, (db1, _, db3) = change.old.servers[0], change.new.servers
    with change.watched("a move names each difference of db3, and nothing else"):
        contents.run_locally(db3, *contents.DIFFERENCES)
        output = refused(change, change.forth, f":{db3.ports.client} differs")
        named = {line.strip() for line in output.splitlines() if line.startswith("  ")}
        wanted = set(contents.DIFFERENCES.values())
        demand(f"it misses {wanted - named}, and adds {named - wanted}", named == wanted)
        change.run(change.check, "follows")
    with change.watched("a move shows the replica's error"):
        db1.query("STOP SLAVE IO_THREAD")
        refused(change, change.forth, "it is stopped")
        db1.query("START SLAVE")
        for one in (db1, old1):
            one.query("INSERT INTO hauberk.items VALUES (100000, 0)")
        refused(change, change.forth, "Duplicate entry '100000'")
        db1.query("STOP SLAVE")
        db1.query("RESET SLAVE ALL")
        refused(change, f"{COMMAND} follow --to new binlog.000001 4", "not a fresh copy")


def after_the_move(change, follow):
    with change.watched("the new cluster cannot become the replica again"):
        refused(change, follow, "The new cluster has the clients")
        refused(change, f"{COMMAND} unlock old", "both clusters would write")


def failed_reversal(change):
    old1 = change.old.servers[0]
    with change.watched("the reversal fails; `unlock`, and a new copy", FAILED_MOVE_PAUSE):
        # While this other replication runs, old1 refuses a new gtid_slave_pos.
        old1.query(f"CHANGE MASTER 'other' TO master_host='127.0.0.1', master_port={free_ports(1)[0].client}")
        old1.query("START SLAVE 'other'")
        change.run(change.forth, "Both clusters may be locked", code=1)
        demand("both are locked", change.is_locked(change.old) and change.is_locked(change.new))
        old1.query("STOP SLAVE 'other'")
        old1.query("RESET SLAVE 'other' ALL")
        change.run(f"{COMMAND} unlock old")
        contents.check_events(change, old1, old1)
        change.copy(change.old, change.new)
