# `run.sh cuts`: certain cuts of the network, with the default timeouts.
import argparse
import contextlib
import pathlib
import re
import signal
import threading
import time
from collections.abc import Callable, Iterator

import record
import writer
from client import Lost, SqlError
from steps import Failed, demand, step, tell, wait

from .members import Database
from .recovery import comes_back, describe
from .site import Shape, Site
from .system import Broken, withdraw

HICCUP = 4.0  # seconds
ROWS = "hauberk.written"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("provider", type=pathlib.Path)
    parser.add_argument("names", nargs="*", metavar="NAME",
                        help=f"of: {' '.join(CASES)}; default: all")
    parser.set_defaults(tool=None, older=None)


def whole(site: Site) -> None:
    is_back = comes_back(site, 60)
    demand(f"all are synced: {describe(site)}", is_back)


def put(server: Database, number: int) -> None:
    server.query(f"INSERT INTO {ROWS} (writer, number) VALUES (0, {number})")


def has(server: Database, number: int) -> bool:
    with server.connect() as client:
        client.query("SET SESSION wsrep_on=OFF")
        return bool(client.query(f"SELECT 1 FROM {ROWS}"
                                 f" WHERE writer = 0 AND number = {number}"))


def leader_of(site: Site) -> Database:
    def epoch(one: Database) -> int:
        return max(map(int, re.findall(r"leads epoch (\d+)", one.log())),
                   default=-one.number)
    return max(site.servers, key=epoch)


@contextlib.contextmanager
def beside(*jobs: Callable[[], object]) -> Iterator[None]:
    """Each runs in a thread, and none may fail."""
    failures: list[Exception] = []

    def run(job: Callable[[], object]) -> None:
        try:
            job()
        except (Failed, Lost, SqlError) as error:
            failures.append(error)
    threads = [threading.Thread(target=run, args=(job,)) for job in jobs]
    for one in threads:
        one.start()
    yield
    for one in threads:
        one.join()
    demand(f"no client gets an error: {failures}", not failures)


def hiccup(site: Site, victim: Database, is_pause: bool, row: int) -> None:
    """Rows from `row` on are this one's."""
    other = next(one for one in site.servers if one is not victim)
    with contextlib.ExitStack() as held:
        plain, parts = (held.enter_context(victim.connect(timeout=60))
                        for _ in range(2))
        parts.query("SET SESSION wsrep_trx_fragment_size=1")
        for number, client in enumerate((plain, parts)):
            client.query("BEGIN")
            client.query(f"INSERT INTO {ROWS} VALUES (0, {row + number})")
        writers = [held.enter_context(writer.Writer(one))
                   for one in site.servers]
        for one in writers:
            one.wait_more(20)
        began = time.monotonic()
        victim.freeze() if is_pause else site.network.unplug(victim.name)
        time.sleep(0.2)
        put(other, row + 2)

        def read() -> None:
            demand("a read that waits sees what the others committed",
                   victim.query(f"SELECT 1 FROM {ROWS} WHERE writer = 0 AND"
                                f" number = {row + 2}", sync=True))

        def watch() -> None:
            while time.monotonic() < began + 2 * HICCUP:
                now = victim.status()
                demand(f"it stays primary: {now.get('cluster_status')}",
                       is_pause or now["cluster_status"] == "Primary")
                time.sleep(0.1)
        with beside(read, watch, lambda: parts.query(
                f"INSERT INTO {ROWS} VALUES (0, {row + 3})"),
                lambda: victim.query(f"CREATE TABLE hauberk.t{row} (a INT)")):
            time.sleep(max(0, began + HICCUP - time.monotonic()))
            ended = time.monotonic()
            victim.thaw() if is_pause else site.network.heal()
        for client in (plain, parts):
            client.query("COMMIT")
        for one in writers:
            one.wait_more(20)
    for one in writers:
        demand(f"no commit is refused: {one.refused}", not one.refused)
        one.check(site.servers)
    demand("the server that was away has acknowledged nothing meanwhile",
           not any(began + 0.5 < moment < ended
                   for moment in writers[victim.number - 1].times))
    demand("the open transactions are committed",
           all(has(other, row + number) for number in (0, 1, 3)))


def hiccups(site: Site) -> None:
    known = {one: len(one.log()) for one in site.servers}
    for number, (is_pause, leads) in enumerate(
            ((False, False), (False, True), (True, False), (True, True))):
        leader = leader_of(site)
        victim = next(one for one in site.servers if (one is leader) == leads)
        with step(f"{'the leader' if leads else 'a follower'} is"
                  f" {'paused' if is_pause else 'cut off'} for {HICCUP} s"):
            hiccup(site, victim, is_pause, 10 * (number + 1))
    demand("no server was shown a view without a quorum", not any(
        "non-primary" in one.log()[at:] for one, at in known.items()))
    with step("a longer cut is told, and its clients get an error"):
        victim = site.servers[2]
        site.network.unplug(victim.name)
        with contextlib.suppress(SqlError):
            put(victim, 1)
            demand("the commit fails", False)
        wait("it is not primary",
             lambda: victim.status()["cluster_status"] != "Primary", 5)
        site.network.heal()
        whole(site)
    site.check_equal()


def busy_hiccup(site: Site, victim: Database, other: Database) -> None:
    """The others write more meanwhile than they keep in memory."""
    wait("all have a vote", lambda: other.status()["cluster_weight"] == "3")
    known = len(victim.log())

    def write_much() -> None:
        for _ in range(12):
            other.query("INSERT INTO hauberk.large (b)"
                        " VALUES (REPEAT('x', 4000000))")

    with victim.connect(timeout=60) as client, writer.Writer(victim) as rows:
        client.query("BEGIN")
        client.query(f"INSERT INTO {ROWS} VALUES (0, {victim.number})")
        rows.wait_more(20)
        site.network.unplug(victim.name)
        with beside(write_much):
            time.sleep(HICCUP)
        site.network.heal()
        client.query("COMMIT")
        rows.wait_more(20)
    demand(f"no commit is refused: {rows.refused}", not rows.refused)
    whole(site)
    since = victim.log()[known:]
    demand("it has read a history file", "from the history file" in since)
    demand("it has stayed primary", "non-primary" not in since)
    demand("it has said Joined meanwhile", "SYNCED -> JOINED" in since)
    rows.check(site.servers)
    demand("the open transaction is committed", has(other, victim.number))


def busy_hiccups(site: Site) -> None:
    founder, second, third = site.servers
    founder.query("CREATE TABLE hauberk.large"
                  " (a INT AUTO_INCREMENT PRIMARY KEY, b LONGBLOB)")
    for victim in (second, founder):
        with step(f"{victim.name} is cut off while the others write 48 MB"):
            busy_hiccup(site, victim, third)
    site.check_equal()


def lonely_ddl(site: Site) -> None:
    first, second = site.servers
    wait("both have a vote", lambda: first.status()["cluster_weight"] == "2")
    with step("DDL is not sent while no other server is in reach"):
        second.clear_away()
        wait("n1 has lost the link",
             lambda: "TLS" not in first.status()["hauberk_links"])
        with contextlib.suppress(SqlError):
            first.query("SET STATEMENT lock_wait_timeout=1 FOR"
                        " CREATE TABLE hauberk.lonely (a INT)")
            demand("it fails", False)
        second.bring_up()
        whole(site)
    demand("no server has run it", not any(one.query(
        "SHOW TABLES FROM hauberk LIKE 'lonely'", sync=True)
        for one in site.servers))


def killed_ddl(site: Site) -> None:
    first, _, third = site.servers

    def alter(column: str) -> None:
        with contextlib.suppress(SqlError):
            third.query("SET STATEMENT max_statement_time=1 FOR"
                        f" ALTER TABLE {ROWS} ADD {column} INT")

    for column, delay in (("unsent", 1.5), ("sent", 0)):
        with step(f"DDL that is {column} runs out of time in a hiccup"):
            site.network.unplug(third.name)
            time.sleep(delay)
            with beside(lambda: alter(column)):
                time.sleep(HICCUP - delay)
                site.network.heal()
            put(first, len(column))
            if delay:
                whole(site)
                site.check_equal()
    with step("the server at which it failed alone leaves, and takes a copy"):
        wait("it says so", lambda: "Inconsistency" in third.log(), 20)
        stop(third)
        third.bring_up()
        whole(site)
        site.check_equal()


def lost_creation(site: Site) -> None:
    third = site.servers[2]
    with step("CREATE … SELECT fails in a cut, and then the power goes"):
        site.network.unplug(third.name)
        with contextlib.suppress(SqlError):
            third.query("CREATE TABLE hauberk.ghost SELECT 1 AS a")
            demand("it fails", False)
        third.halt(signal.SIGSTOP)
        third.disk.cut_power()
        third.clear_away()
        site.network.heal()
        third.bring_up()
        whole(site)
    demand("nothing is left of the table",
           not third.query("SHOW TABLES FROM hauberk LIKE 'ghost'"))


def force_third_apart(site: Site) -> None:
    first, _, third = site.servers
    site.network.unplug(third.name)
    put(first, 1)
    wait("n3 is not primary",
         lambda: third.status()["cluster_status"] != "Primary", 15)
    third.query("SET GLOBAL wsrep_provider_options='pc.bootstrap=yes'")
    third.wait_synced(1)


def overruled(site: Site) -> None:
    first, second, _ = site.servers
    with step("n3 is cut off and forced, while the others commit"):
        force_third_apart(site)
    with step("they meet: the others keep their data, and say why"):
        site.network.heal()
        for one in (first, second):
            wait(f"{one.name} says so",
                 lambda: "It keeps its data" in one.log(), 30)
        time.sleep(3)
        for one in (first, second):
            demand(f"{one.name} has not ended", not one.own_exits)
            demand(f"{one.name} has its row", has(one, 1))
            demand(f"{one.name} is not synced", not one.is_synced())


def overruled_alone(site: Site) -> None:
    first, second, _ = site.servers
    with step("n3 is cut off and forced; the others commit, and n2 dies"):
        force_third_apart(site)
        second.clear_away()
        wait("n1 is not primary",
             lambda: first.status()["cluster_status"] != "Primary", 15)
    with step("they meet: n1 keeps its data"):
        site.network.heal()
        wait("n1 says so", lambda: "It keeps its data" in first.log(), 30)
        demand("n1 has its row", has(first, 1))


def stop(server: Database) -> None:
    server.halt(signal.SIGTERM)
    demand(f"{server.name} ends", server.has_ended(60))
    server.clear_away()


def halves(site: Site) -> None:
    first, second = site.servers
    demand("the start warns", re.search(r"Warning.*pc.ignore_sb", first.log()))
    copies = site.full_copies()
    for survivor, victim in ((first, second), (second, first)):
        with step(f"{victim.name} dies: no client of the other gets an error"), \
                writer.Writer(survivor) as rows:
            rows.wait_more(20)
            victim.clear_away()
            survivor.wait_synced(1, 20)
            rows.wait_more(20)
        demand(f"no commit is refused: {rows.refused}", not rows.refused)
        with step("it comes back"):
            victim.bring_up()
            whole(site)
            rows.check(site.servers)
    demand("at most the leader of a moment needs a copy",
           site.full_copies() <= copies + 1)
    with step("the network is cut, and both go on with a commit that waits"):
        site.network.unplug(second.name)
        with beside(lambda: put(first, 1), lambda: put(second, 2)):
            for one in site.servers:
                one.wait_synced(1, 20)
        for one in site.servers:
            one.query("SET GLOBAL wsrep_provider_options='pc.weight=2'")
            demand(f"{one.name} has noted its commit",
                   record.Record(one.disk.folder).has(record.HAS_LONE_COMMITS))
    with step("they meet again, and both logs say so"):
        site.network.heal()
        for one in site.servers:
            wait(f"{one.name} says so",
                 lambda: "split brain: both sides" in one.log(), 30)
            demand("it has its own row alone",
                   has(one, one.number) and not has(one, 3 - one.number))
    with step("n2 is started again, and does not give up its row"):
        stop(second)
        copies = site.full_copies()
        second.bring_up()
        wait("it ends", lambda: second.own_exits, 60)
        second.clear_away()
        demand(f"with an exit code: {second.own_exits}",
               second.own_exits[0] > 0)
        demand("it says why", "A copy would discard them" in second.log())
        demand("there was no copy", site.full_copies() == copies)
    with step("without its grastate.dat it takes a copy"):
        (second.disk.folder / "grastate.dat").unlink()
        second.bring_up()
        whole(site)
        demand("it has the other's row", has(second, 1) and not has(second, 2))
        wait("the mark is gone", lambda: not record.Record(first.disk.folder).has(record.WHOLE), 10)


def larger_half(site: Site) -> None:
    *four, fifth = site.servers
    stop(fifth)
    whole(site)
    with step("two of four die: the other two go on, in one group"):
        for one in four[:2]:
            one.clear_away()
        wait("both are synced",
             lambda: all(one.is_synced(2) for one in four[2:]), 30)
        put(four[2], 1)
        demand("the other has that row", four[3].query(
            f"SELECT 1 FROM {ROWS} WHERE number = 1", sync=True))
    with step("all are back"):
        for one in site.servers:
            one.bring_up()
        whole(site)
    with step("two of five do not go on"):
        site.network.cut((one.name, other.name) for one in site.servers
                         for other in site.servers
                         if (one.number < 3) != (other.number < 3))

        def are_three_primary() -> bool:
            return ([one.is_synced() for one in site.servers]
                    == [False] * 2 + [True] * 3)
        wait("three are primary", are_three_primary)
        time.sleep(12)  # in which the two must not go on
        demand(f"it stays so: {describe(site)}", are_three_primary())


SPLIT = "pc.ignore_sb=true"
CASES = {"hiccups": (hiccups, "three", ""),
         "busy-hiccups": (busy_hiccups, "three", "gcache.size=128M"),
         "lonely-ddl": (lonely_ddl, "two", "evs.suspect_timeout=PT5S"),
         "killed-ddl": (killed_ddl, "three", ""),
         "lost-creation": (lost_creation, "three", ""),
         "overruled": (overruled, "three", ""),
         "overruled-durable": (overruled_alone, "three", "pc.durable=yes"),
         "halves": (halves, "two", SPLIT),
         "larger-half": (larger_half, "five", SPLIT)}


def passes(given: argparse.Namespace, name: str) -> bool:
    case, layout, options = CASES[name]
    print(f"=== {name}", flush=True)
    return survives(Site(given, Shape(layout, False, "rsync"), options), case)


def survives(site: Site, case: Callable[[Site], None]) -> bool:
    try:
        with step("all servers are synced"):
            site.found()
            whole(site)
            writer.make_table(site.servers[0])
            for one in site.members:
                one.bring_up()
            whole(site)
        case(site)
        return True
    except (Broken, Failed, Lost, SqlError) as error:
        tell(error, site)
        return False
    finally:
        site.close()


def main(given: argparse.Namespace) -> int:
    withdraw()
    return 0 if all([passes(given, name)
                     for name in given.names or CASES]) else 1
