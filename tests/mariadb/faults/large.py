# A transaction that is much larger than the history.
import concurrent.futures
import contextlib
import os
import pathlib
import time

from chaos.system import call
from faults import fault, load
from faults.standing_still import anonymous_megabytes
from faults.volumes import filled, hide_mounts
from steps import demand, step, wait

MEGABYTES = 200


def unnamed_files(server):
    """That it has in its memory."""
    lines = pathlib.Path(f"/proc/{server.process.pid}/maps").read_text().splitlines()
    return sum("hauberk.galera.cache." in line for line in lines)


def create_table(server):
    server.query("CREATE TABLE hauberk.big (id INT PRIMARY KEY, n INT, v BLOB)"
                 " SELECT seq id, 0 n, REPEAT(CHAR(64 + seq), 52400) v FROM hauberk.seq_1_to_10")


def commit_at(server):
    with server.connect(timeout=300) as client:
        client.query("BEGIN")
        for _ in range(MEGABYTES):
            client.query("UPDATE hauberk.big SET n = n + 1")
        client.query("COMMIT")


def commit_everywhere(cluster):
    commit_at(cluster.servers[0])
    await_applied(cluster)


def await_applied(cluster):
    cluster.wait_synced(300)
    for one in cluster.servers:
        one.query("SELECT SUM(n) FROM hauberk.big", sync=True)


def peaks_during(work, cluster):
    """For each server: how much its memory has grown, and how many files it has had there."""
    before = [anonymous_megabytes(one) for one in cluster.servers]
    grown, files = [0] * len(before), [0] * len(before)
    with concurrent.futures.ThreadPoolExecutor() as threads:
        job = threads.submit(work, cluster)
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
    create_table(first)
    with load(cluster, second), step("it is committed beside small ones") as now:
        grown, files = peaks_during(commit_everywhere, cluster)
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
        _, files = peaks_during(commit_everywhere, cluster)
        demand(f"only the one without has had it in files: {files}", files[1] and not files[0] + files[2])
    with step("later writes free the files"), load(cluster, second):
        wait("no server has any", lambda: not any(map(unnamed_files, cluster.servers)))


@fault("large-catch-up", "the same for a transaction that is read from the spool or a history file",
       options="pc.durable=yes;gcache.size=2G;gcache.mem_size=32M")
def large_catch_up(cluster, _):
    first, _, third = cluster.servers
    create_table(first)
    copies = cluster.full_copies()

    def commit_during_backup(cluster):
        with third.connect(timeout=300) as backup:
            backup.query("FLUSH TABLES WITH READ LOCK")
            for _ in range(100):  # they fill its queues
                first.query("UPDATE hauberk.big SET n = n + 1")
            commit_at(first)
            wait("the spool has it", lambda: int(third.status()["hauberk_spool_bytes"]) >> 20 >= MEGABYTES)
        await_applied(cluster)

    with step("n3 is locked meanwhile") as now:
        grown, _ = peaks_during(commit_during_backup, cluster)
        now.note(f"{grown} MiB more in memory")
        demand(f"n3 has grown by 128 MiB at most: {grown}", grown[2] <= 128)
    with step("n3 is down meanwhile") as now:
        usual = anonymous_megabytes(third)
        third.stop()
        commit_at(first)
        for _ in range(40):  # so the others have it only in their files
            first.query("UPDATE hauberk.big SET n = n + 1")
        third.start()
        grown, _ = peaks_during(await_applied, cluster)
        grown[2] -= usual
        now.note(f"{grown} MiB more in memory")
        demand(f"none has grown by more than 128 MiB: {grown}", max(grown) <= 128)
        demand("without a copy", cluster.full_copies() == copies)


@fault("many-changes", "190 MB of changes pass: memory that the kernel cannot drop grows by less than 64 MiB",
       options="gcache.size=128M", config="innodb_buffer_pool_size=16M")
def many_changes(cluster, _):
    first = cluster.servers[0]
    first.query("CREATE TABLE hauberk.big (id INT PRIMARY KEY, n INT, v LONGBLOB) SELECT 1 id, 0 n, '' v")

    def change(cluster):
        with first.connect() as client:
            for number in range(1000):
                client.query(f"UPDATE hauberk.big SET v = REPEAT(CHAR({65 + number % 26}), 95000)")
        await_applied(cluster)

    with step("one row changes a thousand times") as now:
        grown, _ = peaks_during(change, cluster)
        now.note(f"{grown} MiB more in memory")
        demand("none has grown by 64 MiB", max(grown) < 64)


@contextlib.contextmanager
def thin_volume(pool, volume):
    """It has 4 GiB, and its pool 200 MiB."""
    hide_mounts()
    image = pool / "image"
    with contextlib.ExitStack() as mounts:
        pool.mkdir()
        call("mount", "-t", "tmpfs", "-o", "size=200m", "pool", pool)
        mounts.callback(call, "umount", "--lazy", pool)
        call("mkfs.ext4", "-q", "-N", "64", "-J", "size=16", "-E", "packed_meta_blocks=1", image, "4G")
        call("fallocate", "-l", "40M", image)  # the file system's own blocks have their room
        volume.mkdir()
        call("mount", "-o", "loop", image, volume)
        mounts.callback(call, "umount", "--lazy", volume)
        volume.chmod(0o1777)
        yield


@fault("thin-volume", "a volume accepts writes, and fails them later: no large transaction is only"
       " in a file there", options="pc.durable=no")  # the pool is a RAM disk
def failing_later(cluster, _):
    pool, volume = cluster.folder / "pool", cluster.folder / "thin"
    first = cluster.servers[0]
    create_table(first)
    with thin_volume(pool, volume):
        first.stop()
        call("mv", first.folder / "data/hauberk.galera.cache", volume)
        first.options = f"gcache.dir={volume}"
        first.restart()
        cluster.wait_synced()
        with filled([pool]), step("n1 writes it"):
            _, files = peaks_during(commit_everywhere, cluster)
            with_room = 40 // 8
            demand(f"only the others have had it in files: {files}", files[0] <= with_room < min(files[1:]))
        cluster.check_equal()
