# The keys that MariaDB gives to rows. They depend on the version of its protocol, which the provider chooses.
import concurrent.futures
import shutil

from faults import fault
from faults.security import doctor
from steps import demand, step, wait

DEADLOCK = 1213
TABLES = ("CREATE TABLE hauberk.things (id UUID PRIMARY KEY, n INT)",
          "CREATE TABLE hauberk.parts (id INT PRIMARY KEY, thing UUID REFERENCES things (id))",
          "CREATE TABLE hauberk.words (id INT PRIMARY KEY, short VARCHAR(9) UNIQUE, wide TEXT UNIQUE,"
          " exact VARCHAR(9) COLLATE utf8mb4_nopad_bin UNIQUE, fixed CHAR(9) UNIQUE)",
          "CREATE TABLE hauberk.Things (id VARCHAR(9), n INT PRIMARY KEY)",
          "INSERT INTO hauberk.things VALUES ('61000000-0000-4000-8000-000000000001', 0)")


def protocols(cluster):
    return {int(one.status()["protocol_application"]) for one in cluster.running()}


def knows_version_5(server):
    release = tuple(map(int, server.value("SELECT VERSION()").split("-")[0].split(".")))
    return release[2] >= {(10, 11): 20, (11, 4): 14, (11, 8): 10, (12, 3): 4}[release[:2]]


def restart_with(cluster, server, provider):
    server.stop()
    server.provider = provider
    server.restart()
    cluster.wait_synced()


def meet_across_a_change(cluster, older):
    """A provider of the release before offers version 4, whatever its server knows."""
    first, second, third = cluster.servers
    change = "UPDATE hauberk.things SET n = n + 1 WHERE id = '61000000-0000-4000-8000-000000000001'"
    restart_with(cluster, third, older)
    demand("all use version 4", protocols(cluster) == {4})
    with first.connect() as writer, first.connect() as locker:
        writer.query("BEGIN")
        writer.query(change)
        restart_with(cluster, third, cluster.provider)
        demand("all use version 5", protocols(cluster) == {5})
        locker.query("LOCK TABLES hauberk.words READ")  # n1 applies nothing, so only certification can tell
        with second.connect() as other:
            for statement in ("BEGIN", "INSERT INTO hauberk.words (id) VALUES (1)", change, "COMMIT"):
                other.query(statement)
        refused = int(first.status()["local_cert_failures"])
        with concurrent.futures.ThreadPoolExecutor() as threads:
            commit = threads.submit(writer.query, "COMMIT")
            try:
                wait("it is refused", lambda: int(first.status()["local_cert_failures"]) > refused, 10)
            finally:
                locker.query("UNLOCK TABLES")
        demand("its client gets a deadlock error", getattr(commit.exception(), "code", 0) == DEADLOCK)


@fault("keys", "the servers use the newest protocol that all know, doctor names unsafe columns, and with"
       " --older and a server that knows version 5, keys of both kinds conflict")
def keys(cluster, given):
    first = cluster.servers[0]
    for statement in TABLES:
        first.query(statement)
    is_new = knows_version_5(first)
    with step("the version is the server's"):
        demand(f"not {protocols(cluster)}", protocols(cluster) == {5 if is_new else 4})
    with step("doctor names the unsafe columns, and no others"):
        said = " ".join(doctor(cluster, first).split())
        for column, is_unsafe in (("parts.thing", not is_new), ("words.short", True), ("words.wide", True),
                                  ("words.exact", False), ("words.fixed", False), ("things.id", False),
                                  ("Things.id", False)):
            demand(f"{column}: {said}", (f"hauberk.{column}" in said) == is_unsafe)
    if is_new and given.older:
        with step("a transaction from before the change meets one from after it"):
            older = cluster.folder / "older-provider.so"  # where the servers' account can read it
            shutil.copyfile(given.older, older)
            older.chmod(0o755)
            meet_across_a_change(cluster, older)
            cluster.check_equal()
