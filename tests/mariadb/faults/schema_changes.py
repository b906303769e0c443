# Changes of the schema among the everyday statements of applications, which do not expect a deadlock.
from client import DEADLOCK
from faults import fault, load
from faults.conflicts import answer
from steps import demand, step, wait
from writer import TABLE, Writer

CHANGES = 30


def deadlocks(writers):
    return sum(one.refused.get(DEADLOCK, 0) for one in writers)


@fault("alter-under-inserts", "the server's one retry gets autocommit inserts past changes of their table")
def alter_under_inserts(cluster, given):
    first, second, third = cluster.servers
    with load(cluster, first) as rows, Writer(second) as more, Writer(third) as yet_more:
        writers = (rows, more, yet_more)
        for how in ("INSTANT", "INPLACE, FORCE", "COPY"):
            with step(f"{CHANGES} columns are added with ALGORITHM={how}") as now:
                before = deadlocks(writers)
                for number in range(CHANGES):
                    first.query(f"ALTER TABLE {TABLE} ADD {how[:3]}{number} INT, ALGORITHM={how}")
                    for one in writers:
                        one.wait_more(5)
                count = deadlocks(writers) - before
                now.note(f"{count} deadlocks")
                # Each change meets three inserts. One that is aborted before it is sent may fail twice.
                demand(f"hardly an insert fails, and {count} did", count <= CHANGES // 5)


@fault("alter-under-lock", "a client with LOCK TABLES writes to a table whose change waits for that lock")
def alter_under_lock(cluster, given):
    first, second, _ = cluster.servers
    with second.connect(timeout=120) as client:
        with step("n2 locks a table, and n1 changes it"):
            second.query("DO 0", sync=True)
            client.query("SET SESSION wsrep_retry_autocommit=0")
            client.query(f"LOCK TABLES {TABLE} WRITE")
            first.query(f"ALTER TABLE {TABLE} ADD late INT")
            wait("it waits at n2", lambda: "metadata lock" in str(second.query("SHOW PROCESSLIST")), 10)
        with step("its insert is refused, so that it can unlock"):
            code = answer(client, f"INSERT INTO {TABLE} (writer, number) VALUES (0, 0)")
            demand(f"it is told of a deadlock, not {code or 'OK'}", code == DEADLOCK)
            client.query("UNLOCK TABLES")
    with step("all are synced and equal"):
        cluster.wait_synced()
        cluster.check_equal()
