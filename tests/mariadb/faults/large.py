# A transaction that is much larger than the history.
import concurrent.futures
import os
import pathlib
import time

from faults import fault, load
from faults.standing_still import anonymous_megabytes
from steps import demand, step, wait

MEGABYTES = 200


def unnamed_files(server):
    """That it has in its memory."""
    lines = pathlib.Path(f"/proc/{server.process.pid}/maps").read_text().splitlines()
    return sum("hauberk.galera.cache." in line for line in lines)


def commit_everywhere(cluster):
    with cluster.servers[0].connect(timeout=300) as client:
        client.query("BEGIN")
        for _ in range(MEGABYTES):
            client.query("UPDATE hauberk.big SET n = n + 1")
        client.query("COMMIT")
    for one in cluster.servers:
        one.query("SELECT SUM(n) FROM hauberk.big", sync=True)


def peaks_during_commit(cluster):
    """For each server: how much its memory has grown, and how many files it has had there."""
    before = [anonymous_megabytes(one) for one in cluster.servers]
    grown, files = [0] * len(before), [0] * len(before)
    with concurrent.futures.ThreadPoolExecutor() as threads:
        job = threads.submit(commit_everywhere, cluster)
        while not job.done():
            for at, one in enumerate(cluster.servers):
                grown[at] = max(grown[at], anonymous_megabytes(one) - before[at])
                files[at] = max(files[at], unnamed_files(one))
            time.sleep(0.02)
        job.result()
    return grown, files


@fault("large-transaction", f"no server holds a transaction of {MEGABYTES} MB in memory that the kernel"
       " cannot drop, and one with an encrypted history writes none of it in clear")
def large_transaction(cluster, _):
    first, second, third = cluster.servers
    first.query("CREATE TABLE hauberk.big (id INT PRIMARY KEY, n INT, v BLOB)"
                " SELECT seq id, 0 n, REPEAT(CHAR(64 + seq), 52400) v FROM hauberk.seq_1_to_10")
    with load(cluster, second), step("it is committed beside small ones") as now:
        grown, files = peaks_during_commit(cluster)
        now.note(f"{grown} MiB more in memory")
        demand(f"each has had it in files: {files}", all(files))
        demand("none has grown by more than 128 MiB", max(grown) <= 128)
    with step("the writer and another server have an encrypted history"):
        key = cluster.folder / "history.key"
        key.write_text(os.urandom(32).hex())
        key.chmod(0o600)
        cluster.give(key)
        for one in (first, third):
            one.stop()
            one.options = f"gcache.encryption_key_file={key}"
            one.restart()
            cluster.wait_synced()
        _, files = peaks_during_commit(cluster)
        demand(f"only the one without has had it in files: {files}", files[1] and not files[0] + files[2])
    with step("later writes free the files"), load(cluster, second):
        wait("no server has any", lambda: not any(map(unnamed_files, cluster.servers)))
