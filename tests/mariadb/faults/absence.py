# Servers that are gone for a while: killed, frozen, started in any order, with other addresses, or as a second group.
import random, re, shutil, time

from cluster import free_ports
from faults import AT_ONCE, SUSPECTED, fault, gap_below, load
from faults.ddl_ends import error_of
from faults.copying import fill, overwrite_history
from faults.fragments import isolate
from steps import demand, step, wait


def leader_of(cluster):
    epochs = [(int(epoch), one.number) for one in cluster.servers for epoch in re.findall(r"leads epoch (\d+)", one.log())]
    return cluster.servers[max(epochs, default=(1, 1))[1] - 1]


def make_leader(cluster, server):
    """The server that sends most leads, and does so for ten seconds at least."""
    def leads():
        fill(server, 1)
        return leader_of(cluster) is server
    with step(f"{server.name} leads"):
        wait(f"{server.name} leads", leads, 60, 0.2)


@fault("kill", "another server is killed with -9, the leader, too: commits go on within 200 ms")
def kill(cluster, given):
    first, second, third = cluster.servers
    with load(cluster, second) as rows:
        for one in (third, first):
            if one is first: make_leader(cluster, first)
            with gap_below(AT_ONCE, rows, f"{one.name} is killed"): one.kill()
            with step(f"{one.name} is back"):
                one.restart()
                cluster.wait_synced()


@fault("freeze", "another server is frozen for 20 s (--seconds), then goes on: commits go on within 200 ms, or within the"
       " suspect timeout + 300 ms if it led; it is synced again in the same process")
def freeze(cluster, given):
    first, second, third = cluster.servers
    with load(cluster, second) as rows:
        for one, most in ((third, AT_ONCE), (first, SUSPECTED)):
            if one is first: make_leader(cluster, first)
            with gap_below(most, rows, f"{one.name} is frozen"):
                one.freeze()
                time.sleep(given.seconds or 20)
            with gap_below(AT_ONCE, rows, f"{one.name} goes on, and is synced"):
                one.thaw()
                cluster.wait_synced()


@fault("all-killed", "all are killed with -9 and started in any order, then again with one wiped: writable within 30 s, and"
       " nothing acknowledged is lost, so the wiped one never leads")
def all_killed(cluster, given):
    chance = random.Random(given.seed)
    for is_wiped in (False, True):
        with load(cluster, cluster.servers[0]) as rows:
            with step("all are killed"):
                for one in chance.sample(cluster.servers, 3): one.kill()
            order = chance.sample(cluster.servers, 3)
            lost = order[0] if is_wiped else None
            if lost: lost.wipe()
            positions = {one: one.recover() for one in order if one is not lost}
            names = ", ".join(one.name + " (wiped)" * (one is lost) for one in order)
            with step(f"one is writable within 30 s of the start of {names}"):
                for one in order:
                    one.start(*([f"--wsrep_start_position={positions[one]}"] if one in positions else []))
                wait("one is writable", lambda: any(one.is_synced() for one in order), 30)


@fault("history-files", "a server misses 40 times what is kept in memory, and later all are killed with -9 and started in any order,"
       " twice: they get what they lack out of history files, and no full copy is made", options="gcache.mem_size=256K")
def history_files(cluster, given):
    chance, copies = random.Random(given.seed), cluster.full_copies()
    third = cluster.servers[2]
    with load(cluster, cluster.servers[0]) as rows:
        with step("n3 is killed, and back after 10 MB of changes"):
            third.kill()
            fill(cluster.servers[0], 10)
            third.restart()
            cluster.wait_synced()
        for _ in range(2):
            rows.wait_more()
            with step("all are killed and started again") as now:
                for one in chance.sample(cluster.servers, 3): one.kill()
                order = chance.sample(cluster.servers, 3)
                positions = {one: one.recover() for one in order}
                for one in order: one.start(f"--wsrep_start_position={positions[one]}")
                cluster.wait_synced()
                now.note(", ".join(f"{one.name} from {positions[one].split(':')[1]}" for one in order))
    demand(f"no full copy was made: {cluster.full_copies() - copies}", cluster.full_copies() == copies)


@fault("forgotten", "all stop one after the other, with changes in between, and the files with what was judged last are lost: the last"
       " one finds that in its history file and tells it, so nobody takes a copy")
def forgotten(cluster, given):
    first, *_, last = cluster.servers
    with step("all are stopped, with changes in between"):
        for one in cluster.servers:
            fill(last, 1)
            one.stop()
        for one in cluster.servers: (one.folder / "data/hauberk.judged.gvwstate.dat").unlink()
        (first.folder / "data/hauberk.galera.cache").unlink()  # from which it would judge by itself
    copies = cluster.full_copies()
    with step("the last one begins the group again"):
        last.start("--wsrep-new-cluster")
        last.wait_synced(1)
    with step("the first one catches up"):
        first.start()
        cluster.wait_synced()
        demand("there was no copy", cluster.full_copies() == copies)
        cluster.check_equal()


@fault("second-group", "a server is started with --wsrep-new-cluster beside a live group, with its data and without: it joins or"
       " is refused, and there are never two primaries")
def second_group(cluster, given):
    first, second, third = cluster.servers
    with load(cluster, first):
        for is_wiped in (False, True):
            with step(f"n3 is to begin a new group, {'without' if is_wiped else 'with'} data") as now:
                third.stop()
                if is_wiped:
                    third.wipe()
                    cluster.install(third)
                third.start("--wsrep-new-cluster")
                wait("n3 ends or is synced", lambda: not third.runs() or third.is_synced(), 60)
                if third.runs():
                    groups = {one.name: one.status().get("cluster_state_uuid") for one in cluster.servers}
                    demand(f"there is one group: {groups}", len(set(groups.values())) == 1)
                    third.wait_synced(3)
                    now.note("it has joined")
                else:
                    now.note("it is refused")
                    if is_wiped: third.wipe()
                    third.start()
                    cluster.wait_synced()


@fault("new-addresses", "all are killed and started with new addresses: they find each other and are primary")
def new_addresses(cluster, given):
    with load(cluster, cluster.servers[0]):
        with step("all are killed, and started with other addresses"):
            for one in cluster.servers: one.kill()
            for one, ports in zip(cluster.servers, free_ports(3)): one.ports = ports
            positions = [one.recover() for one in cluster.servers]
            for one, position in zip(cluster.servers, positions): one.start(f"--wsrep_start_position={position}")


@fault("mixed", "an older provider (--older) and this one are mixed, and each server is restarted twice: all join")
def mixed(cluster, given):
    demand("--older names the other provider", given.older)
    older = cluster.folder / "older-provider.so"  # where the servers' account can read it
    shutil.copyfile(given.older, older)
    older.chmod(0o755)
    demand("the two providers differ", older.read_bytes() != cluster.provider.read_bytes())
    with load(cluster, cluster.servers[0]):
        for provider in (older, cluster.provider):
            for one in cluster.servers[1:]:
                for _ in range(2):
                    with step(f"{one.name} is restarted with {provider.name}"):
                        one.stop()
                        one.provider = provider
                        one.restart()
                        cluster.wait_synced()
                with step("DDL that fails everywhere removes nobody"):
                    for each in cluster.servers:
                        demand("it fails", error_of(each, "CREATE TABLE hot (id INT)") == 1050)
                    for each in cluster.servers:
                        demand(f"{each.name} takes more DDL", error_of(each, "CREATE OR REPLACE TABLE mark (id INT)") == 0)


@fault("behind-history", "a server is cut off while the others write more than gcache.size: it ends so that systemd starts it"
       " again, and takes a copy", options="gcache.size=1M")
def behind_history(cluster, given):
    first, second, third = cluster.servers
    copies = cluster.full_copies()
    with step("n3 misses 12 MB, and ends by a signal"):
        isolate(third, 1)
        first.wait_synced(2)
        overwrite_history([first, second], 12)
        isolate(third, 0)
        third.wait_end(30)
        demand(f"not with {third.process.returncode}", third.process.returncode < 0)
    with step("it takes a copy"):
        third.restart()
        cluster.wait_synced(120)
        demand("there was one", cluster.full_copies() == copies + 1)
        cluster.check_equal()
