# Volumes that fill up or hang. These faults need root.
import contextlib
import os
import shutil
import subprocess
import time

from chaos.disk import HISTORY, Disk
from chaos.system import LIBC, MOUNTS, call, succeed
from faults import bound, fault
from faults.conflicts import Pending
from faults.copying import fill
from job import inserts
from steps import demand, step, wait

DURABLE = "pc.durable=yes"


def hide_mounts():
    """No other process can hold on to what this one mounts from now on."""
    succeed(LIBC.unshare(MOUNTS), "a mount namespace, which takes root")
    call("mount", "--make-rprivate", "/")


@contextlib.contextmanager
def own_disks(cluster):
    """Moves the data of each server to a `Disk`, and yields these. All servers are killed in the end."""
    hide_mounts()
    disks = []
    try:
        for one in cluster.servers:
            data, aside = one.folder / "data", one.folder / "aside"
            one.stop()
            data.rename(aside)
            data.mkdir()
            cluster.give(data)
            disks.append(Disk(one.folder / "image", data))
            call("cp", "-a", f"{aside}/.", data)
            disks[-1].sync()
            one.restart()
            cluster.wait_synced()
        yield disks
    finally:
        for one in cluster.running():
            one.kill()
        for disk in disks:
            call("umount", "--lazy", disk.folder)


@contextlib.contextmanager
def history_volumes(cluster, servers):
    """Moves the history file of each to a small volume, and yields these."""
    hide_mounts()
    volumes = []
    try:
        for one in servers:
            volume = one.folder / "history"
            volume.mkdir()
            image = one.folder / "history.image"
            call("mkfs.ext4", "-q", "-m", "0", "-O", "^has_journal", "-N", "64", image, "100M")
            call("mount", "-o", "loop", image, volume)
            volume.chmod(0o1777)
            volumes.append(volume)
            one.stop()
            call("mv", one.folder / "data" / HISTORY, volume)
            one.options = f"gcache.dir={volume}"
            one.restart()
            cluster.wait_synced()
        yield volumes
    finally:
        for volume in volumes:
            call("umount", "--lazy", volume)


@contextlib.contextmanager
def filled(volumes, left=0):
    """Another program takes all but so many bytes of each."""
    for volume in volumes:
        with open(volume / "filler", "wb") as file, contextlib.suppress(OSError):  # a server took the rest
            while (more := shutil.disk_usage(volume).free - left) > 0:
                os.posix_fallocate(file.fileno(), file.seek(0, os.SEEK_END), min(more, 1 << 20))
        demand(f"{volume} is full", shutil.disk_usage(volume).free <= left + (1 << 20))
    yield
    for volume in volumes:
        (volume / "filler").unlink()


def wait_keepers(server, count):
    wanted = {"hauberk_keepers": str(count), "hauberk_keepers_present": str(count), "hauberk_durable": "ON"}
    wait(f"there are {count} keepers", lambda: wanted.items() <= server.status().items(), 120, 0.2)


@fault("full-history", "the volume of a history file is full: its server says so, stays, and restarts without"
       " a copy")
def full_history(cluster, _):
    first, _, third = cluster.servers
    with history_volumes(cluster, [third]) as volumes, filled(volumes):
        copies = cluster.full_copies()
        with step("n3 goes on"):
            fill(first, 10)
            wait("its log names the cause", lambda: "No space left" in third.log())
            cluster.check_equal()
            demand("it is synced", third.is_synced(3))
        with step("it comes back from a restart"):
            third.stop()
            fill(first, 1)
            third.restart()
            cluster.wait_synced()
            cluster.check_equal()
            demand("without a copy", cluster.full_copies() == copies)


@fault("full-histories", "the volumes of all history files of a durable cluster are full: commits go on"
       " within 30 s once there is room", options=DURABLE)
def full_histories(cluster, _):
    first, second, _ = cluster.servers
    first.query("CREATE TABLE hauberk.large (id INT PRIMARY KEY, v LONGBLOB)")
    with history_volumes(cluster, cluster.servers) as volumes, inserts(second) as rows:
        wait_keepers(first, 3)
        large = Pending(first, "INSERT INTO hauberk.large VALUES (1, REPEAT('x', 40000000))")
        with step("a large transaction finds no room"), filled(volumes):
            large.start()
            wait("a quorum says so", lambda: sum("No space left" in one.log() for one in cluster.servers) > 1)
            wait("commits stop", lambda: rows.gap(time.monotonic() - 0.01)[0] > 3)
        with step("there is room again") as now:
            rows.wait_more(20, patience=30)
            cluster.wait_synced()
            large.join(60)
            large.check(first.query("SELECT id FROM hauberk.large", sync=True), now)
            rows.stop().check(cluster.servers)
            cluster.check_equal()


@fault("tight-volumes", "two servers of a durable cluster have only 40 MiB left for a while: commits go on,"
       " also when one of them stops later", options=f"{DURABLE};gcache.size=128M")
def tight_volumes(cluster, _):
    first, second, _ = cluster.servers
    first.query("CREATE TABLE hauberk.one_row (id INT PRIMARY KEY, v BLOB) SELECT 1 id, '' v")
    change = "UPDATE one_row SET v = CONCAT({n}, REPEAT('x', 20000))"
    with own_disks(cluster) as disks, inserts(first, change) as rows:
        with step("one row changes again and again"), filled([one.folder for one in disks[1:]], 40 << 20):
            rows.wait_more(250)
        with step("there is room again, and n2 stops"):
            wait_keepers(first, 3)
            second.stop()
            rows.wait_more(20, patience=25)
            rows.stop().check(cluster.running())
            cluster.check_equal()


@contextlib.contextmanager
def frozen(disk):
    try:
        call("fsfreeze", "--freeze", disk.folder)
        yield
    finally:
        subprocess.run(["fsfreeze", "--unfreeze", disk.folder])


@fault("frozen-disk", "the disk of each server in turn hangs for 15 s (--seconds), and a table is created"
       " meanwhile: no client of the others waits for 4 s", options=DURABLE, config="wsrep_sync_wait=1")
def frozen_disk(cluster, given):
    seconds = given.seconds or 15
    with own_disks(cluster) as disks, contextlib.ExitStack() as running:
        jobs = [running.enter_context(inserts(one, "SELECT 1 FROM hot")) for one in cluster.servers]
        for server, disk in zip(cluster.servers, disks):
            others = [one for one in jobs if one.server is not server]
            wait_keepers(server, 3)
            with step(name := f"the disk of {server.name} hangs") as now, frozen(disk):
                began = time.monotonic()
                time.sleep(seconds / 2)
                others[0].server.query(f"CREATE TABLE hauberk.beside_{server.name} (id INT PRIMARY KEY)")
                time.sleep(seconds / 2)
                gap = max(one.gap(began)[0] for one in others)
                now.note(f"no commits for {1000 * gap:.0f} ms")
                bound(gap, 4, name, now)
            cluster.wait_synced()
        with step("no acknowledged row is lost, and all are equal"):
            running.close()
            for one in jobs:
                one.check(cluster.servers)
            cluster.check_equal()
