# An operator's changes to the data folder hide that a server has crashed during DDL.
import record
from faults import fault
from faults.alters import altering, copies_rows, indexes, make_slow_table
from faults.nonblocking import check_end, unfinished
from steps import demand, step, wait
from writer import Writer


@fault("hidden-ddl", "with an older grastate.dat, a server that has crashed during an ALTER takes a copy",
       options="pc.durable=yes;repl.nonblocking_ddl=yes")
def hidden_ddl(cluster, _):
    first, _, third = cluster.servers
    grastate = third.folder / "data/grastate.dat"
    make_slow_table(first)
    copies = cluster.full_copies()
    for count, state in enumerate(("running", "stopped"), 1):
        with step(f"that of the {state} server is put back, and the record is removed"):
            if state == "stopped":
                third.stop()
            older = grastate.read_bytes()
            if state == "stopped":
                third.restart()
                cluster.wait_synced()
            with unfinished(cluster) as answer, Writer(cluster.servers[1]) as rows:
                rows.wait_more()
                third.kill()
            demand("the others end it", answer.result() is None)
            grastate.write_bytes(older)
            (grastate.parent / record.NAME).unlink()
            known = len(third.log())
            third.restart()
            check_end(cluster, count)
            rows.check(cluster.servers)
            demand("its log says why", f"unverified: {record.NAME} is missing" in third.log()[known:])
            demand("it has taken a copy", cluster.full_copies() == copies + count)


@fault("hidden-blocking-ddl", "without the files of the provider, a server does not repeat a blocking ALTER")
def hidden_blocking_ddl(cluster, _):
    first, _, third = cluster.servers
    grastate = third.folder / "data/grastate.dat"
    make_slow_table(first)
    copies = cluster.full_copies()
    with step("they are removed, and grastate.dat gets the position of the tables"):
        with altering(first):
            wait("it copies the rows", lambda: copies_rows(third))
            third.kill()
        for path in grastate.parent.glob("hauberk.*"):
            path.unlink()
        history, position = third.recover().split(",")[0].split(":")
        grastate.write_text(f"version: 2.1\nuuid: {history}\nseqno: {position}\n")
        third.restart()
        third.wait_end()
        demand("it says why it has ended", "may have a part of that DDL already" in third.log())
    with step("it is started again"):
        third.restart()
        cluster.wait_synced(120)
        demand("it has taken a copy", cluster.full_copies() == copies + 1)
        demand("each has run the statement once", {indexes(one) for one in cluster.servers} == {"1"})
        cluster.check_equal()
