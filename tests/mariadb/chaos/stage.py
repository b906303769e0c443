# The single things that can be done to members; faults are made of them.
import collections
import contextlib
import itertools
import random
import signal
import time
from collections.abc import Sequence

from client import Lost, SqlError

from .aim import Aim
from .checker import Finding
from .load import Load
from .members import Database
from .service import Service, names
from .site import REMOVED, SUSPECTED, Site

# From within one commit to beyond the removal of a silent member.
SPANS = ((0.001, 0.05), (0.05, SUSPECTED), (0.3, 0.8), (SUSPECTED, REMOVED),
         (REMOVED, REMOVED + 1.5))
# For many cuts in little time. A few gaps outlast the default timeouts.
BRIEF_SPANS = (*15 * [(0.001, 0.05)], *10 * [(0.05, 0.4)], *4 * [(0.4, 1.5)],
               (7.5, 8.5))


class Stage:
    """For one round."""

    def __init__(self, site: Site, load: Load, dice: random.Random,
                 patience: float, is_brief: bool = False) -> None:
        self.site, self.load, self.dice = site, load, dice
        self.patience = patience
        self.spans = BRIEF_SPANS if is_brief else SPANS
        self.counts: collections.Counter = collections.Counter()
        self.returns: list[float] = []  # seconds until a majority wrote
        self.may_need_copy = False
        self.is_aimed = not load.alters  # the first fault of a round is
        self.story: list[str] = []
        self.findings: list[Finding] = []
        self.holds = contextlib.ExitStack()

    def tell(self, text: str) -> None:
        self.story.append(text)
        self.site.note(text)

    def some(self, count: int) -> list[Service]:
        return self.dice.sample(self.site.members, count)

    def nap(self, least: float, most: float) -> None:
        time.sleep(self.dice.uniform(least, most))

    def span(self) -> float:
        return self.dice.uniform(*self.dice.choice(self.spans))

    def aim(self, members: Sequence[Service]) -> bool:
        """Waits for a moment of a long ALTER, at the first server of these."""
        if self.is_aimed:
            return False
        self.is_aimed = True
        server = next(one for one in (*members, *self.some(len(self.site.members)))
                      if isinstance(one, Database))
        self.tell(Aim(server, self.load, self.counts).await_moment(self.dice))
        return True

    def lead_in(self, seconds: float = 0.2,
                victims: Sequence[Service] = ()) -> None:
        """Waits; the clients hurry at the end of it, and a little longer."""
        if self.aim(victims):
            return
        calm = max(0, seconds - 0.2)
        time.sleep(calm)
        self.load.burst(0.4)
        time.sleep(seconds - calm)

    def strike(self, members: Sequence[Service], is_power_cut: bool) -> None:
        """The instant of a crash; `clear_away` has to follow."""
        self.story.append(self.site.strike(members, is_power_cut))

    def crash(self, members: Sequence[Service], is_power_cut: bool) -> None:
        """At once, or one after the other."""
        self.lead_in(victims=members)
        is_at_once = self.dice.random() < 0.3
        if is_power_cut:
            self.count_cut(sum(one.is_up() for one in members), is_at_once)
        if is_at_once:
            self.strike(members, is_power_cut)
        else:
            for index, one in enumerate(members):
                if index:
                    self.gap(is_short=index > 2)
                self.strike([one], is_power_cut)
        self.clear_away(members)

    def clear_away(self, members: Sequence[Service]) -> None:
        for one in members:
            one.clear_away()
        servers = [one for one in self.site.servers if one in members]
        self.counts["crashes-in-alter"] += sum(
            bool(one.disk.open_change()) and not one.is_in_doubt()
            for one in servers)
        if (self.load.work.has_ddl() or self.load.alters) and any(
                one.is_in_doubt() for one in servers):
            self.counts["crashes-in-ddl"] += 1
            self.may_need_copy = True

    def count_cut(self, size: int, is_at_once: bool) -> None:
        if not size:
            return
        shape = self.site.shape
        whom = ("all" if size == len(self.site.members) else
                {1: "one", 2: "two"}.get(size, "more"))
        self.counts.update(["cuts", f"cuts-of-{whom}",
                            f"cuts-flush-{shape.flush}"])
        if size > 1:
            self.counts["cuts-at-once" if is_at_once
                        else "cuts-staggered"] += 1
        self.counts["cuts-log-bin"] += shape.has_log_bin

    def gap(self, is_short: bool = False) -> None:
        seconds = self.span() / (10 if is_short else 1)
        self.story.append(f"{seconds:.3f} s")
        self.lead_in(seconds)

    def stop(self, member: Service) -> None:
        self.aim([member])
        self.tell(f"stop {member.name}")
        member.halt(signal.SIGTERM)
        if not member.has_ended(self.patience):
            self.findings.append(Finding(
                "person", f"{member.name} does not end on SIGTERM"))
        member.clear_away()

    def take_down(self, member: Service) -> None:
        if self.dice.random() < 0.5:
            self.stop(member)
        else:
            self.crash([member], is_power_cut=False)

    def cut(self, what: str, these: Sequence[Service],
            those: Sequence[Service], is_one_way: bool = False) -> None:
        ways = [(one.name, other.name)
                for one, other in itertools.product(these, those)]
        if not is_one_way:
            ways += [way[::-1] for way in ways]
        self.site.network.cut(ways)
        self.tell(f"{what} {names(these)}{'>' * is_one_way}|{names(those)}")

    def hold_appliers(self, server: Database) -> None:
        """Until `mend`: it receives transactions, and commits none."""
        with contextlib.suppress(Lost, SqlError):  # it is down
            client = self.holds.enter_context(server.connect(timeout=5))
            client.query("FLUSH TABLES WITH READ LOCK")
            self.tell(f"lag {server.name}")

    def mend(self) -> None:
        """Ends all faults. Members start in any order, some a while apart."""
        self.tell("mend")
        self.site.network.heal()
        for one in self.site.members:
            one.thaw()
        self.holds.close()
        if self.load.alters and (self.dice.random() < 0.3 or self.may_need_copy):
            self.load.want_alter()  # for those that come back to meet
        is_slow = self.dice.random() < 0.3
        for one in self.some(len(self.site.members)):
            delay = self.dice.uniform(0, 1.5) * is_slow
            if not one.is_up():
                time.sleep(delay)
                one.bring_up()
