# `run.sh durable`: certain crashes and power cuts, with the default timeouts.
import argparse
import contextlib
import functools
import os
import pathlib
import re
import time
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from client import Lost, SqlError
from steps import demand, step, wait
from writer import Writer

from .compare import LOGGED, binary_log_of
from .cuts import ROWS, beside, has, put, survives, whole
from .logs import Logs
from .members import Database
from .recovery import bootstrap, describe
from .service import Service, names
from .site import DURABLE, GTID_DOMAIN, Shape, Site
from .system import call, withdraw

# How old a lost commit may be where the manual says "about the last second",
# and "about the last 10 ms". InnoDB's timer counts in whole seconds.
NOTHING, A_MOMENT, A_SECOND = 0.0, 0.05, 2.0
BEYOND_TIMEOUTS = 17  # seconds: two evs.inactive_timeout, and a start
SMALL_FILES = f"{DURABLE};gcache.size=8M;gcache.mem_size=8M"


def crash(site: Site, members: Sequence[Service],
          is_power_cut: bool = True) -> None:
    site.strike(members, is_power_cut)
    for one in members:
        one.clear_away()


def wait_end_of_ddl(site: Site) -> None:
    for one in site.servers:
        one.query("DO 0", sync=True)
        wait(f"{one.name} is not in doubt", lambda: not one.is_in_doubt())


@contextlib.contextmanager
def writing(servers: Sequence[Database],
            seconds: float = 0.5) -> Iterator[list[Writer]]:
    """Its body begins when each has been writing for so long."""
    with contextlib.ExitStack() as held:
        writers = [held.enter_context(Writer(one)) for one in servers]
        for one in writers:
            one.wait_more(20)
        time.sleep(seconds)
        yield writers


def go_on(site: Site, members: Sequence[Service],
          writers: list[Writer]) -> list[Writer]:
    """These come back, and all that are up have the writers' rows."""
    site.bring_back(members)
    whole(site)
    servers = [one for one in site.servers if one.is_up()]
    with writing(servers, 0) as later:
        pass
    for one in writers + later:
        one.check(servers)
    site.check_equal()
    return writers + later


def ages_of_lost(server: Database, writer: Writer,
                 moment: float) -> list[float]:
    """How long before it they were acknowledged, on a machine that ran."""
    there = {int(number) for number, in server.query(
        f"SELECT number FROM {ROWS} WHERE writer = {writer.number}",
        sync=True)}
    return [moment - told - writer.pulse.longest(told, moment)
            for row, told in zip(writer.acknowledged, writer.times[1:])
            if row not in there]


def needs_all(site: Site, is_power_cut: bool, bound: float) -> int:
    """Returns how many acknowledged commits are lost."""
    with writing(site.servers, bound + 1) as writers:
        moment = time.monotonic()
        crash(site, site.servers, is_power_cut)
    site.bring_back(site.servers[1:])
    time.sleep(BEYOND_TIMEOUTS)
    demand(f"two servers wait for the third: {describe(site)}", all(
        not one.is_synced() and "waits" in one.log()[-2000:]
        for one in site.servers[1:]))
    go_on(site, site.servers, [])
    ages = [age for one in writers
            for age in ages_of_lost(site.servers[0], one, moment)]
    if ages:
        print(f"{len(ages)} commits are lost, of the last {max(ages):.3f} s")
        demand(f"none is older than {bound} s", bound and max(ages) <= bound)
    return len(ages)


def not_durable(if_killed: float, if_cut: float, site: Site) -> None:
    with step("all are killed, and go on when all are back"):
        needs_all(site, False, if_killed)
    with step("all lose power, and go on when all are back"):
        lost = needs_all(site, True, if_cut)
        for _ in range(2 if if_cut else 0):
            lost = lost or needs_all(site, True, if_cut)
        demand("such a cut loses what is not synced", lost or not if_cut)


def durable(site: Site) -> None:
    copies = site.full_copies()
    for is_power_cut, back in ((False, site.members[1:]),
                               (True, site.members[::2])):
        with step(f"all {'lose power' if is_power_cut else 'are killed'}"):
            with writing(site.servers, 1.5) as writers:
                crash(site, site.members, is_power_cut)
        with step(f"{back[0].name} alone waits, and says for whom"):
            known = back[0].log_size()
            site.bring_back(back[:1])
            wait("it says so", lambda: "waits for a quorum of the keepers"
                 in back[0].log_from(known), 40)
            demand("it is not synced", not any(
                one.is_synced() for one in site.servers))
        with step(f"{names(back)} go on, and have lost nothing"):
            writers = go_on(site, back, writers)
        with step("the third catches up"):
            go_on(site, site.members, writers)
    demand("there was no copy", site.full_copies() == copies)


def binary_logs(site: Site) -> None:
    """The tables are complete whatever the logs are."""
    for _ in range(3):
        with step("all lose power, and the tables lack nothing") as result:
            with writing(site.servers[:1], 1.5) as (writer,):
                crash(site, site.servers)
            site.bring_back(site.servers)
            whole(site)
            writer.check(site.servers)
            site.check_equal()
            lacking = [len(set(writer.acknowledged).difference(map(
                int, LOGGED.findall(binary_log_of(one)))))
                for one in site.servers]
            gtids = {re.search(rf"\b{GTID_DOMAIN}-[\d-]+", one.value(
                "SELECT @@gtid_binlog_pos"))[0] for one in site.servers}
            result.note(f"the logs lack {lacking} commits; {sorted(gtids)}")
        if site.shape.has_complete_log():
            demand("the logs are complete", not any(lacking))
            demand("the GTIDs are equal", len(gtids) == 1)
        for one in site.servers:  # the next writer's rows begin at 0, too
            one.query("FLUSH LOCAL BINARY LOGS")
            newest = one.query("SHOW BINARY LOGS")[-1][0]
            wait(f"{one.name} has purged its logs", lambda: not one.query(
                f"PURGE BINARY LOGS TO '{newest}'")
                and len(one.query("SHOW BINARY LOGS")) == 1, 10)
        os.sync()  # else MariaDB's recovery may look for a log that is gone


def prepared_out_of_order(site: Site) -> None:
    """MariaDB's recovery commits what is prepared and in the binary log.

    The position of the tables must not pass over an earlier transaction then.
    """
    first, second, _ = site.servers
    first.query("CREATE TABLE hauberk.held (a INT PRIMARY KEY, b INT)")
    first.query("INSERT INTO hauberk.held VALUES (0, 0)")
    second.query("SET GLOBAL innodb_flush_log_at_timeout=60", sync=True)
    wait_end_of_ddl(site)
    with step("n2's redo log reaches the disk with the later of two prepared"):
        with second.connect() as holder:
            holder.query("SET SESSION wsrep_on=OFF")  # appliers wait for it
            holder.query("BEGIN")
            holder.query("SELECT b FROM hauberk.held FOR UPDATE")
            first.query("UPDATE hauberk.held SET b = 1")
            put(first, 1)
            time.sleep(0.5)
            demand("it has committed neither", not has(second, 1))
            call("sync", second.disk.folder / "ib_logfile0")
        second.query("DO 0", sync=True)
    with step("it loses power after both, and comes back with both"):
        crash(site, [second])
        site.bring_back([second])
        whole(site)
        demand("it has the earlier one",
               second.value("SELECT b FROM hauberk.held", sync=True) == "1")
        demand("it has the later one", has(second, 1))


def miss_much(site: Site) -> None:
    with step("n3 loses power, and the others' history files wrap"):
        first, second, third = site.servers
        first.query("CREATE TABLE hauberk.large"
                    " (a INT PRIMARY KEY, b LONGBLOB)")
        first.query("INSERT INTO hauberk.large VALUES (0, '')")
        wait_end_of_ddl(site)
        crash(site, [third])
        missed = int(first.status()["last_committed"]) + 10

        def have_wrapped() -> bool:
            first.query("UPDATE hauberk.large"
                        " SET b = REPEAT(MD5(RAND()), 8000)")
            return all(int(one.status()["local_cached_downto"]) > missed
                       for one in (first, second))
        for _ in range(24):
            have_wrapped()
        # A file keeps all that the certification index has. That begins anew
        # when a server joins.
        crash(site, [second])
        site.bring_back([second])
        whole(site)
        wait("no file has what n3 lacks", have_wrapped, 60)


@contextlib.contextmanager
def during_ddl(site: Site,
               is_plain: bool = False) -> Iterator[list[Writer]]:
    """Its body begins when all servers run the same ALTER TABLE.

    A server finds out what became of it only if it is plain.
    """
    begin = "" if is_plain else "SET STATEMENT lock_wait_timeout=60 FOR "
    first = site.servers[0]
    first.query("CREATE TABLE hauberk.slow (a INT PRIMARY KEY)")
    first.query("INSERT INTO hauberk.slow SELECT seq"
                " FROM hauberk.seq_1_to_300")

    def alter() -> None:
        with contextlib.suppress(Lost, SqlError):
            first.query(f"{begin}ALTER TABLE hauberk.slow ADD b CHAR(128) AS"
                        " (SHA2(REPEAT(a, 1000000), 512)) STORED")

    with writing(site.servers, 3) as writers, beside(alter):
        wait("all run it", lambda: all(
            "ALTER TABLE" in one.threads()
            for one in site.servers), 10, 0.01)
        yield writers


def miss_ddl(site: Site) -> None:
    with step("n3 loses power during DDL, which the others finish"):
        with during_ddl(site):
            crash(site, site.servers[2:])


def copied_keeper(miss: Callable[[Site], None], first_stays: bool,
                  site: Site) -> None:
    first, second, third = site.servers
    miss(site)
    copies = site.full_copies()
    with step("n2 loses power" if first_stays else "all lose power"):
        with writing([first, second], 3) as writers:
            crash(site, [second] if first_stays else [first, second])
            for one in writers:
                one.stopping = True
    with step("n1 and n3 go on, and have lost nothing"):
        writers = go_on(site, [first, third], writers)
    demand("n3 has needed a copy",
           miss is miss_ddl or site.full_copies() > copies)
    with step("n1 loses power, and n2 and n3 go on"):
        wait("n3 is a keeper", lambda: {
            "hauberk_keepers_present": "2", "hauberk_durable": "ON"
        }.items() <= third.status().items())
        crash(site, [first])
        writers = go_on(site, [second], writers)
    with step("n1 catches up"):
        go_on(site, [first], writers)


def cut_in_ddl(site: Site) -> list[Writer]:
    with step("all lose power during DDL"), during_ddl(site) as writers:
        crash(site, site.members)
    return writers


def go_on_after_ddl(site: Site, members: Sequence[Service],
                    writers: list[Writer]) -> None:
    with step("they go on, have lost nothing, and can change that table"):
        go_on(site, members, writers)
        servers = [one for one in site.servers if one.is_up()]
        servers[0].query("ALTER TABLE hauberk.slow ADD c INT")
        demand("it has its rows", all(one.value(
            "SELECT COUNT(*) FROM hauberk.slow", sync=True) == "300"
            for one in servers))
        site.check_equal()


def ddl_all(site: Site) -> None:
    go_on_after_ddl(site, site.members, cut_in_ddl(site))


def ddl_majority(site: Site) -> None:
    """n1 may have finished the statement, and acknowledged more."""
    writers = cut_in_ddl(site)
    with step("n2 and n3 wait for n1, and say so"):
        logs = Logs(site.members)
        site.bring_back(site.servers[1:])
        wait("one says so", lambda: any(
            re.search(r"waits for n1\b", text)
            for text in logs.texts().values()))
        demand("none takes clients",
               not any(one.is_synced() for one in site.servers))
    go_on_after_ddl(site, site.members, writers)


def alter_majority(site: Site) -> None:
    copies = site.full_copies()
    with step("all lose power during a plain ALTER"):
        with during_ddl(site, is_plain=True) as writers:
            crash(site, site.members)
    with step("n2 and n3 go on without n1"):
        writers = go_on(site, site.servers[1:], writers)
    go_on_after_ddl(site, site.servers[:1], writers)
    site.servers[0].query("SELECT b FROM hauberk.slow LIMIT 1")
    demand("none has needed a copy", site.full_copies() == copies)


def ddl_forced(site: Site) -> None:
    """n1 is gone for good."""
    writers, left = cut_in_ddl(site), site.servers[1:]
    with step("the server with the highest position is bootstrapped"):
        best = max(left, key=lambda one: int(
            one.recover().split(":")[1].split(",")[0]))
        site.network.heal()
        site.network.unplug("n1")
        bootstrap(best)
        whole(site)
    go_on_after_ddl(site, left, writers)


class Case(NamedTuple):
    test: Callable[[Site], None]
    shape: Shape
    options: str = DURABLE


def all_cases() -> Iterator[tuple[str, Case]]:
    partial = functools.partial
    for flush, losses in ((1, (NOTHING, NOTHING)), (2, (NOTHING, A_SECOND)),
                          (0, (A_MOMENT, A_SECOND))):
        shape = Shape("three", False, "rsync", flush)
        yield f"no-{flush}", Case(partial(not_durable, *losses), shape, "")
        yield f"yes-{flush}", Case(durable, shape)
    yield "yes-arbitrator", Case(durable,
                                 Shape("arbitrator", False, "rsync", 2))
    for flush, sync in ((1, 1), (1, 0), (2, 1)):
        yield f"log-bin-{flush}-{sync}", Case(
            binary_logs, Shape("three", True, "rsync", flush, sync))
    for name, flush in (("log-bin-order", 1), ("log-bin-hole", 2)):
        yield name, Case(prepared_out_of_order,
                         Shape("three", True, "rsync", flush, 2 - flush))
    for method in ("rsync", "mariabackup"):
        shape = Shape("three", False, method, 2)
        for name, test in (
                ("wrapped", partial(copied_keeper, miss_much, False)),
                ("wrapped-live", partial(copied_keeper, miss_much, True)),
                ("ddl-one", partial(copied_keeper, miss_ddl, False)),
                ("ddl-all", ddl_all), ("ddl-majority", ddl_majority)):
            yield f"{name}-{method}", Case(test, shape, SMALL_FILES)
    for name, has_log in (("alter", False), ("alter-log-bin", True)):
        yield name, Case(alter_majority, Shape("three", has_log, "rsync", 2))
    yield "ddl-forced", Case(ddl_forced, Shape("three", False, "rsync", 0))


CASES = dict(all_cases())


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("provider", type=pathlib.Path)
    parser.add_argument("names", nargs="*", metavar="NAME",
                        help=f"of: {' '.join(CASES)}; default: all")


def passes(given: argparse.Namespace, name: str) -> bool:
    test, shape, options = CASES[name]
    print(f"=== {name}: {shape}", flush=True)
    how = argparse.Namespace(**vars(given) | {
        "tool": (given.provider.parent / "bin/hauberk").resolve(),
        "older": None})
    return survives(Site(how, shape, options), test)


def main(given: argparse.Namespace) -> int:
    known = list(CASES)
    if unknown := set(given.names).difference(known):
        print(f"unknown: {' '.join(sorted(unknown))}")
        return 2
    withdraw()
    results = {name: passes(given, name) for name in given.names or known}
    print("===", *(f"{'passed' if passed else 'FAILED'}  {name}"
                   for name, passed in results.items()), sep="\n")
    return 0 if all(results.values()) else 1
