# Parts of the fault change-over: what hauberk-change-over must refuse or undo, while clients write.
import contextlib
import os
import re
import signal

from cluster import free_ports
from steps import demand, wait
from writer import TABLE

COMMAND = "hauberk-change-over"
FAILED_MOVE_PAUSE = 20  # seconds


def refused(change, block, *phrases):
    """The command fails, and the same cluster as before takes the clients."""
    def locks():
        return [change.is_locked(change.old), change.is_locked(change.new) if has_accounts else None]
    has_accounts = change.new.servers[0].query("SELECT 1 FROM mysql.user WHERE user = 'boss'")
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


def wrong_settings(change):
    change.run(f"{COMMAND} check --to new", "chmod 600", code=2)
    change.run(change.check, "The checks have passed", "no primary key", "`hauberk`.`written`")
    change.run(f"{COMMAND} copy", "expected a command", code=2)
    for line, phrase in (("pasword=a-password", "not a known KEY=VALUE"), ("new=db1,db2", "not HOST")):
        with change.setting(line):
            change.run(change.copy, phrase, code=2)
    with change.setting("password=wrong"):
        refused(change, change.copy, "Access denied")
    old1, old2, _ = (f"127.0.0.1:{one.ports.client}" for one in change.old.servers)
    with change.setting(f"new={old2}"):
        refused(change, change.copy, "in the same cluster", "needs log_bin", "needs a server_id", "3 members")
    with change.setting(f"old={old1} 127.0.0.1:{change.new.servers[1].ports.client}"):
        refused(change, change.copy, f"is not in the cluster of {old1}")


def wrong_health(change):
    closed = f"127.0.0.1:{free_ports(1)[0].client}"
    with change.setting(f"health={closed}"):
        refused(change, change.copy, f"No health check answers at {closed}", "node.health_addr")
    with global_value(change.new.servers[2], "wsrep_desync", 1):
        refused(change, change.copy, "says: Donor/Desynced", "not Synced")
    change.new.wait_synced()
    with change.setting("health=none"):
        change.run(change.check, "The checks have passed")


def wrong_tables(change):
    old1, old2, _ = change.old.servers
    for statement in ("CREATE DATABASE `a wiki`",
                      "CREATE TABLE `a wiki`.`index` (id INT PRIMARY KEY) ENGINE=MyISAM",
                      "CREATE TABLE `a wiki`.log (id INT PRIMARY KEY) ENGINE=Aria",
                      "CREATE TABLE `a wiki`.online (id INT PRIMARY KEY) ENGINE=MEMORY",
                      "CREATE VIEW `a wiki`.recent AS SELECT 1 AS id",
                      "INSERT INTO `a wiki`.`index` VALUES (1), (2)"):
        old1.query(statement)
    old2.query("INSERT INTO `a wiki`.`index` VALUES (3)", sync=True)
    output = refused(change, change.copy, "`index` (MyISAM)", "`log` (Aria)", "`online` (MEMORY)")
    demand(f"good tables and views are not named: {output}", not re.search("`items`|`recent`", output))
    for statement in re.findall(r"^  (.*);$", output, re.M):
        old1.query(statement)
    for one in change.old.servers:
        demand(f"the advice gives {one.name} the rows of old1",
               one.query("SELECT id FROM `a wiki`.`index` ORDER BY 1", sync=True) == [("1",), ("2",)])
    old1.query("DROP TABLE `a wiki`.log, `a wiki`.online")


def before_the_copy(change):
    for name, case in (("settings", wrong_settings), ("health ports", wrong_health),
                       ("tables", wrong_tables)):
        with change.watched(f"step 4: wrong {name} are refused"):
            case(change)
            demand("nothing is copied", not change.new.servers[0].query("SHOW DATABASES LIKE 'hauberk'"))
    with change.watched("there is no move before the copy"):
        refused(change, change.forth, "copy --to new")


@contextlib.contextmanager
def stalled_move(change):
    """A move whose replica stands still from the moment at which the accounts are locked."""
    old1, db1 = change.old.servers[0], change.new.servers[0]
    is_locked = "SELECT 1 FROM mysql.global_priv WHERE user = 'boss' AND JSON_VALUE(priv, '$.account_locked')"
    with old1.connect() as watcher, db1.connect() as holder:
        process = change.start(f"exec {COMMAND} move --to new")
        wait("the accounts are locked", lambda: watcher.query(is_locked), 60, 0.005)
        holder.query(f"LOCK TABLES {TABLE} READ")
        old1.query(f"INSERT INTO {TABLE} VALUES (0, {process.pid})")
        yield process


def before_the_move(change):
    old1, db1 = change.old.servers[0], change.new.servers[0]
    with change.watched("commands in the wrong direction are refused"):
        change.run(change.check, "follows", "lags by")
        refused(change, f"{COMMAND} copy --to old", "The old cluster has the clients")
        refused(change, change.end, "does not have the clients")
        refused(change, f"{COMMAND} unlock new", "both clusters would write")
    with change.watched("events and missing accounts keep the clients from moving"):
        with global_value(change.old.servers[1], "event_scheduler", "ON"):
            refused(change, change.forth, "event_scheduler=OFF")
        with old1.connect() as client:
            client.query("SET sql_log_bin=0")
            client.query("CREATE USER unlogged")
            refused(change, change.forth, "lacks these accounts", "'unlogged'@'%'")
            client.query("DROP USER unlogged")
    with change.watched("a move that takes too long is undone", FAILED_MOVE_PAUSE):
        with change.setting("wait=1"), stalled_move(change) as process:
            change.result(process, "within 1 s", "The clients stay", code=1)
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
    with change.watched("a move shows the replica's error"):  # the next step copies again
        db1.query("STOP SLAVE IO_THREAD")
        refused(change, change.forth, "it is stopped")
        db1.query("START SLAVE")
        for one in (db1, old1):
            one.query("INSERT INTO hauberk.items VALUES (100000, 0)")
        refused(change, change.forth, "Duplicate entry '100000'")


def after_the_move(change):
    with change.watched("no copy overwrites the new cluster"):
        refused(change, change.copy, "The new cluster has the clients")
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
        change.run(change.copy)
