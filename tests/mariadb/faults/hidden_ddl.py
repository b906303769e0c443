# An operator's changes to the data folder hide that a server has crashed during DDL.
from faults import fault
from faults.alters import altering, copies_rows, indexes, make_slow_table
from faults.nonblocking import check_end, unfinished
from steps import demand, step, wait
from writer import Writer

# By the state that the server was in when its grastate.dat was copied.
CAUSES = {"running": "tells of unfinished DDL", "stopped": "That file was put back"}


@fault("hidden-ddl", "with an older grastate.dat, a server that has crashed during an ALTER takes a copy",
       options="pc.durable=yes;repl.nonblocking_ddl=yes")
def hidden_ddl(cluster, _):
    first, _, third = cluster.servers
    grastate = third.folder / "data/grastate.dat"
    make_slow_table(first)
    copies = cluster.full_copies()
    for count, (state, cause) in enumerate(CAUSES.items(), 1):
        with step(f"that of the {state} server is put back, and the copy of the doubt is removed"):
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
            (third.folder / "data/hauberk.doubt.gvwstate.dat").unlink()
            known = len(third.log())
            third.restart()
            check_end(cluster, count)
            rows.check(cluster.servers)
            demand("its log says why", cause in third.log()[known:])
            demand("it has taken a copy", cluster.full_copies() == copies + count)


@fault("hidden-blocking-ddl", "with an older grastate.dat, a server does not repeat a blocking ALTER")
def hidden_blocking_ddl(cluster, _):
    first, _, third = cluster.servers
    grastate = third.folder / "data/grastate.dat"
    make_slow_table(first)
    copies = cluster.full_copies()
    older = grastate.read_bytes()
    with step("grastate.dat is put back, and the copy of the doubt is removed"):
        with altering(first):
            wait("it copies the rows", lambda: copies_rows(third))
            third.kill()
        grastate.write_bytes(older)
        (third.folder / "data/hauberk.doubt.gvwstate.dat").unlink()
        third.restart()
        third.wait_end()
        demand("its log names the file", "hauberk.doubt.gvwstate.dat is missing" in third.log())
        demand("it says why it has ended", "They may have that change already" in third.log())
    with step("it is started again"):
        third.restart()
        cluster.wait_synced(120)
        demand("it has taken a copy", cluster.full_copies() == copies + 1)
        demand("each has run the statement once", {indexes(one) for one in cluster.servers} == {"1"})
        cluster.check_equal()
