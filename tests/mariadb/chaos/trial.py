# One cluster under load, round after round: faults, recovery, judgement.
import argparse
import collections
import contextlib
import random
import time

from client import Lost, SqlError

from . import alters, schema
from .checker import Finding, check, check_turns
from .compare import (State, binary_log_of, differences, position_of,
                      state_of, unlogged)
from .faults import play
from .history import Lists, Outcome
from .load import Load
from .logs import Logs
from .recovery import comes_back, describe, recover
from .replication import Replication
from .service import names
from .site import Site
from .stage import Stage
from .system import Broken
from .verdicts import Verdicts
from .work import Work


class Trial:
    def __init__(self, site: Site, seed: str,
                 given: argparse.Namespace) -> None:
        self.site, self.seed, self.given = site, seed, given
        self.load = Load(site.servers, Work(given.without), given.rate, seed,
                         site.shape.has_long_alters)
        self.dropped: Lists = {}  # of tables that were checked, and are gone
        self.ring = 0
        self.judged = 0  # so much of the history was in earlier rounds
        self.reported: set[Finding] = set()
        self.returns: list[float] = []  # as a stage has them
        self.replication = (Replication(site, given.patience)
                            if given.replication else None)

    def begin(self) -> None:
        site = self.site
        site.found()
        if comes_back(site, 120):
            with site.servers[0].connect() as client:
                schema.create(client)
                if self.load.alters:
                    alters.create(client, len(site.servers))
            for one in site.members:
                one.bring_up()
            if comes_back(site, 120):
                return self.replication.begin() if self.replication else None
        raise Broken(f"the cluster does not start: {describe(site)}")

    def play_round(self, number: int) -> tuple[list[str], list[Finding],
                                               collections.Counter]:
        """What was done, what is wrong, and how often what happened."""
        site, patience = self.site, self.given.patience
        site.note(f"--- round {number}")
        logs = Logs(site.members)
        stage = Stage(site, self.load, random.Random(f"{self.seed} {number}"),
                      patience, is_brief=self.given.durable)
        self.load.run()
        if self.replication:
            self.replication.run()
        stage.nap(*(0.1, 0.5) if self.given.durable else (0.5, 1))
        verdicts = Verdicts(site)
        has_verdicts = not site.is_galera and not self.given.older
        with verdicts if has_verdicts else contextlib.nullcontext():
            play(stage, self.given.faults)
            is_back, found = recover(site, patience)
        if is_back:
            site.note("all are synced")
            time.sleep(0.4)  # those that came last get some writes, too
            found += self.judge(logs)
            if has_verdicts:
                verdicts.check_healed(patience)
        if logs.donors() and not self.may_need_copy(stage, logs):
            found.append(Finding("needless-copy", names(logs.joiners())))
        found += stage.findings + logs.findings() + verdicts.findings
        if self.load.alters:
            found += logs.findings(alters.SIGNS)
        found += [Finding("damaged-folder", why)
                  for one in site.servers for why in one.damage]
        found = [one for one in found if one not in self.reported]
        self.reported.update(found)
        self.returns += stage.returns
        story = stage.story + logs.exit_reasons()
        counts = self.counts() + stage.counts
        counts["copies"] = len(logs.donors())
        counts["alters-run-again"] = logs.count("runs the DDL of position")
        counts["status-in-outage"] = verdicts.without_clients
        return story, found, counts

    def may_need_copy(self, stage: Stage, logs: Logs) -> bool:
        if stage.may_need_copy:
            return True
        if not self.load.alters:
            return not self.given.durable
        # Plain DDL has failed at a server that had left, and so could not vote.
        if (logs.positions(r"position (\d+) failed here .* no server says how it ended")
                - logs.positions(r"other tables commit during the DDL at position (\d+)")):
            return True
        # A crash has taken the end of history files, for which only the
        # commits of a durable cluster wait.
        if (not self.given.durable
                and any(one.startswith(("power", "kill")) for one in stage.story)
                and logs.count("no node in reach can send what follows") > 0):
            return True
        # A power cut has met the renaming of the table's files.
        return (any(one.startswith("power") for one in stage.story)
                and logs.count("its effect is not known") > 0)

    def counts(self) -> collections.Counter:
        """Since the last call."""
        news = self.load.history[self.judged:]
        self.judged += len(news)
        counts = collections.Counter(one.outcome.value for one in news
                                     if one.appends())
        counts.update(f"alters-{one.outcome.value}" for one in news
                      if one.kind == "alter" and one.appends())
        for one in self.site.members:
            counts["self-exits"] += len(one.own_exits)
            counts["exit-codes"] += sum(code >= 0 for code in one.own_exits)
            one.own_exits = []
        for one in self.site.servers:
            counts["blind-starts"] += one.blind_starts
            one.blind_starts = 0
        return counts

    def judge(self, logs: Logs) -> list[Finding]:
        if hanging := self.load.pause(self.given.patience):
            for one in self.site.servers:
                self.site.note(f"{one.name}: {one.threads()}")
            return [Finding("hanging", f"{hanging}; {describe(self.site)}")]
        if self.replication and (found := self.replication.judge(
                self.site.servers[0] in logs.joiners())):
            return found
        end = time.monotonic() + self.given.patience
        while True:
            try:
                states = self.states()
                break
            except (Lost, SqlError) as error:  # a member was suspected
                if time.monotonic() > end:
                    return [Finding("unusable",
                                    f"{error}; {describe(self.site)}")]
                time.sleep(0.25)
        first, history = states[self.site.servers[0].name], self.load.history
        shape, news = self.site.shape, history[self.judged:]
        found = differences(states, shape.has_complete_log() and shape.has_gtid_mode())
        if shape.has_complete_log():
            for one in set(self.site.servers).difference(logs.joiners()):
                if self.load.alters:
                    found += alters.mislogged(one.name, binary_log_of(one), news, first.lists)
                elif self.given.durable:
                    found += unlogged(one.name, binary_log_of(one), news)
        found += check(history, self.dropped | first.lists)
        found += check_turns(
            first.ring - self.ring, len(schema.RING),
            [one.outcome for one in history[self.judged:]
             if one.kind == "turn"])
        if not any(one.outcome is Outcome.ACKNOWLEDGED and one.appends()
                   for one in history):
            raise Broken("no client has written anything")
        self.ring = first.ring
        if not found:
            self.drop_checked(first.lists)
        return found

    def states(self) -> dict[str, State]:
        """Of all servers at one position, after each has taken a write."""
        servers = self.site.servers
        for one in servers:
            one.query("UPDATE chaos.marks SET count = count + 1", sync=True)
        for one in servers:
            one.query("DO 0", sync=True)
        before = [position_of(one) for one in servers]
        states = {one.name: state_of(one, self.site.shape.has_long_alters)
                  for one in servers}
        after = [position_of(one) for one in servers]
        if len({*before, *after}) > 1:
            raise Lost(f"no common position: {before}, then {after}")
        return states

    def drop_checked(self, lists: Lists) -> None:
        """The bulk tables, and the marks of long ALTERs."""
        self.dropped |= {key: elements for key, elements in lists.items()
                         if key.startswith(("bulk", "marks"))}
        try:
            with self.site.servers[0].connect(database="chaos") as client:
                if tables := schema.bulk_tables(client):
                    client.query(f"DROP TABLE {', '.join(tables)}")
                if self.load.alters:
                    alters.drop_marks(client)
        except (Lost, SqlError) as error:
            self.site.note(f"the bulk tables or marks stay for a round: {error}")

    def write_history(self) -> None:
        offset = time.time() - time.monotonic()
        with open(self.site.folder / "history", "w") as file:
            for one in list(self.load.history):
                moment = one.ended + offset
                print(time.strftime("%T", time.localtime(moment))
                      + f".{int(moment % 1 * 1000):03}", one, file=file)
