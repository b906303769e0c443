# The faults. Each leaves things broken, until `Stage.mend`.
import contextlib
import itertools
import signal
import time
from collections.abc import Callable
from typing import NamedTuple

from client import Lost, SqlError

from . import backups, segments
from .checker import Finding
from .disk import PAGE
from .logs import Logs
from .members import Database
from .recovery import comes_back, describe, takes_writes
from .service import names
from .stage import Stage


class Fault(NamedTuple):
    act: Callable[[Stage], None]
    weight: int
    # It may come on top of another one. The others need a healthy cluster.
    can_follow: bool = True
    # Another one may come on top of it.
    can_lead: bool = True


def any_count(stage: Stage) -> int:
    size = len(stage.site.members)
    return stage.dice.choice([1, 2, size - 1, size])


def kill_one(stage: Stage) -> None:
    stage.crash(stage.some(1), is_power_cut=False)


def kill_two(stage: Stage) -> None:
    stage.crash(stage.some(2), is_power_cut=False)


def kill_all_but_one(stage: Stage) -> None:
    stage.crash(stage.some(len(stage.site.members) - 1), is_power_cut=False)


def kill_all(stage: Stage) -> None:
    stage.crash(stage.some(len(stage.site.members)), is_power_cut=False)


def power_cut(stage: Stage) -> None:
    stage.crash(stage.some(any_count(stage)), is_power_cut=True)


def cut_one(stage: Stage) -> None:
    stage.crash(stage.some(1), is_power_cut=True)


def cut_two(stage: Stage) -> None:
    stage.crash(stage.some(2), is_power_cut=True)


def cut_all(stage: Stage) -> None:
    stage.crash(stage.some(len(stage.site.members)), is_power_cut=True)


def majority_back(stage: Stage) -> None:
    """Most or all lose power, and no more return than a quorum needs."""
    site, size = stage.site, len(stage.site.members)
    dead = stage.some(stage.dice.choice([size, size, site.majority()]))
    stage.crash(dead, is_power_cut=True)
    back = stage.dice.sample(dead, site.majority() - (size - len(dead)))
    if stage.may_need_copy and all(one.is_in_doubt() for one in site.servers
                                   if one in back or one.is_up()):
        return  # an absent one may have finished that DDL, so they wait
    logs = Logs(site.members)
    stage.tell(f"back {names(back)}")
    site.bring_back(back)
    if not takes_writes(site, stage.patience):
        stage.findings.append(Finding("no-majority", describe(site)))
    elif not logs.donors():
        stage.returns.append(time.monotonic()
                             - max(one.launched for one in back))
        stage.tell(f"writable after {stage.returns[-1]:.2f} s")
    stage.lead_in()


def election_cut(stage: Stage) -> None:
    """The leader is cut off with a tail. All lose power once another one leads."""
    site = stage.site
    leader = max(site.servers, key=lambda one: one.status().get("hauberk_leader") == "ON")
    logs = Logs(site.members)
    stage.lead_in()
    stage.cut("split", [leader], [one for one in site.members if one is not leader])
    end = time.monotonic() + 5
    while time.monotonic() < end and not any("leads epoch" in text for text in logs.texts().values()):
        time.sleep(0.002)
    time.sleep(stage.dice.choice([0, 0.005, 0.3]) * stage.dice.random())
    stage.count_cut(len(site.members), True)
    stage.strike(site.members, is_power_cut=True)
    stage.clear_away(site.members)


def bad_disk(stage: Stage) -> None:
    """One misses commits. All lose power, and n2 a page of those commits.

    The manual excepts damage to a sync whose proof is still on its way.
    """
    site, bad = stage.site, stage.site.servers[1]
    before = bad.disk.history()
    stage.crash([stage.dice.choice(
        [one for one in site.members if one is not bad])], is_power_cut=True)
    stage.lead_in(stage.dice.uniform(0.2, 2))
    site.network.cut(itertools.permutations(site.network.names, 2))
    time.sleep(0.3)
    stage.crash([one for one in site.members if one.is_up()], True)
    after = bad.disk.history()
    before += [b""] * (len(after) - len(before))
    changed = [number for number, page in enumerate(after)
               if any(page) and page != before[number]]
    if not changed:
        return
    number = stage.dice.choice([changed[-1], stage.dice.choice(changed)])
    kind, page = stage.dice.choice([
        ("zeros", bytes(PAGE)), ("noise", stage.dice.randbytes(PAGE)),
        ("stale", before[number].ljust(PAGE, b"\0"))])
    bad.disk.put_page(number, page)
    stage.tell(f"{kind} in page {number} of {bad.name}")
    stage.counts["damaged-pages"] += 1
    stage.may_need_copy = True


def pause(stage: Stage) -> None:
    members = stage.some(stage.dice.choice([1, any_count(stage)]))
    stage.lead_in(victims=members)
    for one in members:
        one.freeze()
    stage.tell(f"pause {names(members)}")


def partition(stage: Stage) -> None:
    members = stage.some(len(stage.site.members))
    size = stage.dice.randint(1, len(members) // 2)
    few, rest = members[:size], members[size:]
    kind = stage.dice.choice(["split", "split", "mute", "deaf", "one-way",
                              "bridge", "bridge", "islands"])
    stage.lead_in()
    if kind == "split":
        stage.cut(kind, few, rest)
    elif kind == "mute":
        stage.cut(kind, few, rest, is_one_way=True)
    elif kind == "deaf":
        stage.cut(kind, rest, few, is_one_way=True)
    elif kind == "one-way":
        stage.cut(kind, few[:1], rest[:1], is_one_way=True)
    elif kind == "bridge":  # one member reaches both sides
        stage.cut(kind, few, rest[1:])
    else:
        stage.cut(kind, members, members)


def lag(stage: Stage) -> None:
    """One has received much that it has not applied, and the others die."""
    behind = stage.dice.choice(stage.site.servers)
    members = stage.some(len(stage.site.members))
    is_power_cut = stage.dice.random() < 0.3
    stage.hold_appliers(behind)
    stage.nap(0.3, 1.5)
    stage.crash([one for one in members if one is not behind], is_power_cut)
    if stage.dice.random() < 0.4:
        stage.gap()
        stage.crash([behind], is_power_cut)


def stops_and_kills(stage: Stage) -> None:
    """The last server never stops in order: that would end the cluster."""
    for index, one in enumerate(stage.some(any_count(stage))):
        if index:
            stage.gap(is_short=index > 1)
        is_last = [one] == [each for each in stage.site.servers
                            if each.is_up()]
        if is_last or (index and stage.dice.random() < 0.5):
            stage.crash([one], is_power_cut=stage.dice.random() < 0.3)
        else:
            stage.stop(one)
        if stage.dice.random() < 0.5:
            one.disk.back_up()


def broken_stop(stage: Stage) -> None:
    """A crash during a regular stop, or right after it."""
    one = stage.dice.choice(stage.site.servers)
    stage.lead_in(victims=[one])
    stage.tell(f"stopping {one.name}")
    one.halt(signal.SIGTERM)
    one.has_ended(stage.dice.choice([0.1, 1, 3]) * stage.dice.random())
    stage.strike([one], is_power_cut=stage.dice.random() < 0.7)
    stage.clear_away([one])


def stop_all(stage: Stage) -> None:
    """As planned: the server that stops last begins the group again."""
    members = stage.some(len(stage.site.members))
    members.sort(key=lambda one: isinstance(one, Database))
    for one in members:
        stage.stop(one)
    stage.tell(f"bootstrap {members[-1].name}")
    members[-1].bring_up("--wsrep-new-cluster")
    comes_back(stage.site, stage.patience)


def take_out(stage: Stage, server: Database) -> bool:
    """Whether the others go on without it, and have all that it had."""
    stage.may_need_copy = True
    stage.take_down(server)
    if not comes_back(stage.site, 10):
        return False
    with contextlib.suppress(Lost, SqlError):
        for one in stage.site.servers:
            if one is not server:
                one.query("UPDATE chaos.marks SET count = count + 1",
                          sync=True, timeout=10)
        return True
    return False


def wipe(stage: Stage) -> Database | None:
    one = stage.dice.choice(stage.site.servers)
    if not take_out(stage, one):
        return None
    stage.tell(f"wipe {one.name}")
    one.disk.wipe()
    return one


def restore(stage: Stage) -> None:
    """A cold copy of an earlier round, or else a snapshot of the volume."""
    servers = stage.site.servers
    one = stage.dice.choice(
        [each for each in servers if each.disk.backup.exists()] or servers)
    if not one.disk.backup.exists():
        stage.tell(f"snapshot {one.name}")
        one.freeze()
        one.disk.back_up()
        one.thaw()
        stage.nap(0.5, 1.5)
    if take_out(stage, one):
        stage.tell(f"restore {one.name}")
        one.disk.restore()


def broken_copy(stage: Stage) -> None:
    joiner = wipe(stage)
    if not joiner:
        return
    logs, end = Logs(stage.site.members), time.monotonic() + stage.patience
    stage.load.want_alter()
    joiner.bring_up()
    while not (donors := logs.donors()):
        if time.monotonic() > end:
            return
        time.sleep(0.05)
    stage.nap(0, 1.2)
    victim = stage.dice.choice([joiner, donors[0], None])
    stage.tell(f"copy {donors[0].name}>{joiner.name}")
    if victim:
        stage.strike([victim], is_power_cut=stage.dice.random() < 0.3)
        victim.clear_away()
    else:
        stage.cut("split", [joiner], [one for one in stage.site.members
                                      if one is not joiner])


def upgrade(stage: Stage) -> None:
    """One more server changes from the older provider."""
    one = stage.dice.choice(stage.site.outdated())
    stage.take_down(one)
    stage.tell(f"upgrade {one.name}")
    one.provider = stage.site.provider


FAULTS = {
    "kill-one": Fault(kill_one, 3),
    "kill-two": Fault(kill_two, 3),
    "kill-all-but-one": Fault(kill_all_but_one, 3),
    "kill-all": Fault(kill_all, 4),
    "power-cut": Fault(power_cut, 5),
    "pause": Fault(pause, 3),
    "partition": Fault(partition, 7),
    "lag": Fault(lag, 3, can_follow=False),
    "stops-and-kills": Fault(stops_and_kills, 3, can_follow=False),
    "broken-stop": Fault(broken_stop, 1, can_follow=False),
    "stop-all": Fault(stop_all, 1, can_follow=False),
    "wipe": Fault(wipe, 1, can_follow=False, can_lead=False),
    "restore": Fault(restore, 2, can_follow=False, can_lead=False),
    "broken-copy": Fault(broken_copy, 2, can_follow=False, can_lead=False),
}
# What a durable cluster gets, unless others are named.
CUTS = {
    "cut-one": Fault(cut_one, 2),
    "cut-two": Fault(cut_two, 2),
    "cut-all": Fault(cut_all, 3),
    "majority-back": Fault(majority_back, 4, can_follow=False),
    "election-cut": Fault(election_cut, 3, can_follow=False),
    "bad-disk": Fault(bad_disk, 3, can_follow=False),
}
# What a cluster in two segments gets besides.
SEGMENTS = {
    "cut-line": Fault(segments.cut_line, 8),
    "lose-segment": Fault(segments.lose_segment, 3),
    "kill-forwarder": Fault(segments.kill_forwarder, 8),
    "pause-forwarder": Fault(segments.pause_forwarder, 8),
    "cut-forwarder": Fault(segments.cut_forwarder, 10),
    "stop-forwarder": Fault(segments.stop_forwarder, 3, can_follow=False),
}
# What a cluster with long ALTERs gets besides.
BACKUPS = {
    "backup": Fault(backups.backup, 2, can_follow=False),
    "read-lock": Fault(backups.read_lock, 1, can_follow=False),
}
KNOWN = FAULTS | CUTS | SEGMENTS | BACKUPS


def play(stage: Stage, allowed: list[str]) -> None:
    """A fault, perhaps a second on top, perhaps one during the recovery."""
    def draw(faults: list[Fault]) -> Fault:
        return stage.dice.choices(faults, [one.weight for one in faults])[0]

    faults = [KNOWN[name] for name in allowed
              if stage.load.alters or name not in BACKUPS]
    followers = [one for one in faults if one.can_follow]
    first = (Fault(upgrade, 1, can_lead=False) if stage.site.outdated()
             else draw(faults))
    has_pair, has_relapse = (
        stage.dice.random() < 0.3 and first.can_lead and followers
        for _ in range(2))
    first.act(stage)
    if has_pair:
        stage.gap()
        draw(followers).act(stage)
    time.sleep(stage.span())
    stage.mend()
    if has_relapse:
        stage.nap(0.1, 2.5)
        draw(followers).act(stage)
        time.sleep(stage.span())
        stage.mend()
