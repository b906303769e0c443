# A cluster that changes between Galera's provider and ours, with its data and its configuration: all are stopped, `wsrep_provider`
# is another one, all are started. On the way to ours nobody takes a copy who does not lack anything. Galera gives one to each
# server that has missed a view.
import re

import hot_rows
import writer
from steps import demand, step
from writer import Writer


def tell_switch(cluster, galera):
    ours, theirs = cluster.provider, galera
    change = Change(cluster)
    with step("Galera: three servers with data"):
        for one in cluster.servers: one.provider = theirs
        cluster.start()
        writer.make_table(cluster.servers[0])
        hot_rows.make_table(cluster.servers[0])
        write_everywhere(cluster)
    change.to(ours, "Hauberk", "321")
    change.to(theirs, "Galera", "213")
    change.to(ours, "Hauberk", "132", founder_last=True)
    change.to(theirs, "Galera", "321", as_service=True)
    change.to(ours, "Hauberk", "231", as_service=True)
    change.long_after_the_last_write(theirs, "Galera")
    change.to(ours, "Hauberk", "123")
    change.with_one_behind(theirs, "Galera")
    change.with_one_behind(ours, "Hauberk")
    change.after_crash(theirs, "Galera")
    change.after_crash(ours, "Hauberk")
    change.to(ours, "Hauberk again", "123")


class Change:
    def __init__(self, cluster): self.cluster, self.servers = cluster, cluster.servers

    def to(self, provider, name, order, **how):
        """They stop in this order."""
        with step(f"{name}: all stop, {', '.join('n' + one for one in order)}, and go on") as now:
            for one in order: self.servers[int(one) - 1].stop()
            self.go_on(provider, now, **how)

    def long_after_the_last_write(self, provider, name):
        first, second, third = self.servers
        with step(f"{name}: views and changes of the policy follow the last write, and n3 is killed") as now:
            for compression in ("lz4", "none") * 3: first.query(f"SET GLOBAL wsrep_provider_options='socket.ssl_compression={compression}'")
            third.kill()
            for one in (first, second): one.wait_synced(2)
            for one in (second, first): one.stop()
            for one in (second, first):
                saved, tables = one.saved_state(), one.recover().split(",")[0]
                demand(f"{one.name} has saved the position of its tables, {tables}: {saved}", f"{saved['uuid']}:{saved['seqno']}" == tables)
            self.go_on(provider, now, as_service=True)

    def with_one_behind(self, provider, name):
        first, second, third = self.servers
        with step(f"{name}: n3 was stopped earlier, and gets what it lacks") as now:
            third.stop()
            with Writer(first) as rows: rows.wait_more(200)
            for one in (second, first): one.stop()
            self.go_on(provider, now, behind=third)
            rows.check(self.servers)

    def after_crash(self, provider, name):
        with step(f"{name}: all were killed; the one with the highest position begins") as now:
            with Writer(self.servers[0]) as rows:
                rows.wait_more(200)
                for one in self.servers: one.kill()
            positions = {one: int(one.recover().split(":")[1]) for one in self.servers}
            newest = max(self.servers, key=positions.get)
            newest.provider = provider
            newest.start("--wsrep-new-cluster")
            newest.wait_end()
            demand(f"{newest.name} does not begin by itself, and says why", "safe_to_bootstrap" in newest.log()[-5000:])
            allow_to_begin(newest)
            now.note(", ".join(f"{one.name} at {at}" for one, at in positions.items()))
            self.go_on(provider, now, as_service=True, behind=None if len(set(positions.values())) == 1 else self.servers)
            rows.check(self.servers)

    def go_on(self, provider, now, behind=None, founder_last=False, as_service=False):
        """`as_service`: started with the position that the tables have, as systemd does it."""
        before = {one.name: one.saved_state() for one in self.servers}
        copies, scripts = self.cluster.full_copies(), self.scripts()
        founder = next(one for one in self.servers if before[one.name]["safe_to_bootstrap"] == "1")
        others = [one for one in self.servers if one is not founder]
        is_restart = others[0].provider == provider == self.cluster.provider
        for one in self.servers: one.provider = provider
        start = lambda one, *more: (one.restart if as_service else one.start)(*more)
        if founder_last:
            for one in others: start(one)
        start(founder, "--wsrep-new-cluster")
        if not founder_last:
            founder.wait_synced(1)
            for one in others: start(one)
        self.cluster.wait_synced(120)
        if behind is None and provider == self.cluster.provider:
            demand(f"nobody took a copy: {self.cluster.full_copies() - copies} did", self.cluster.full_copies() == copies)
            demand("no script for copies ran", self.scripts() == scripts)
        self.check_history(before[founder.name], is_restart, now)
        write_everywhere(self.cluster)
        now.note(f"{self.cluster.check_equal()} things are equal")

    def check_history(self, saved, is_restart, now):
        """A restart with our provider gives the cluster a new UUID."""
        for one in self.servers:
            state = one.status()
            demand(f"{one.name} has the cluster's UUID", state["local_state_uuid"] == state["cluster_state_uuid"])
            demand(f"{one.name} has history {state['local_state_uuid']} after {saved['uuid']}",
                   (state["local_state_uuid"] != saved["uuid"]) == is_restart)
            demand(f"{one.name} is at {state['last_committed']}, beyond {saved['seqno']}",
                   int(state["last_committed"]) > int(saved["seqno"]))
        now.note(f"from position {saved['seqno']}")

    def scripts(self): return sum(len(re.findall(r"Running: 'wsrep_sst_", one.log())) for one in self.servers)


def allow_to_begin(server):
    """What an operator does by hand where no server was the last to leave."""
    path = server.folder / "data/grastate.dat"
    path.write_text(path.read_text().replace("safe_to_bootstrap: 0", "safe_to_bootstrap: 1"))


def write_everywhere(cluster):
    writers = [Writer(one) for one in cluster.servers]
    for one in writers: one.wait_more(50)
    for one in writers: one.stop().check(cluster.servers)
