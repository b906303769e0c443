# Servers that cannot join: the log says why, and TERM ends them.
import time

from chaos.system import processes_in
from steps import demand, step, wait

from .machine import form_cluster

GALERA = "/usr/lib/galera/libgalera_smm.so"
BEGIN_GROUP = "If the group is new, start its first server with galera_new_cluster"


def check_stop(machine, code=0, seconds=2):
    began = time.monotonic()
    ended_with = machine.stop()
    took = time.monotonic() - began
    demand(f"it ends within {seconds} s, not {took:.1f}", took < seconds)
    demand(f"its exit code is {code}, not {ended_with}", ended_with == code)


def no_group(site):
    """a server that finds no cluster says why every 10 s, and ends within 2 s of TERM"""
    machine = site.servers(1)[0].configure(peers="db2,no-such-name,[fe80::5]")
    with step("each line has every address with its reason, and the settings"):
        lines = machine.start().wait_for_line("has waited", count=2, patience=40)
        for part in ("db2:4567", "no-such-name:4567: the name cannot be resolved", "[fe80::5%eth0]:4567",
                     "wsrep_cluster_address"):
            demand(f"'{part}' is in: {lines[1]}", part in lines[1])
        machine.wait_for_line(BEGIN_GROUP)
    with step("TERM ends it"):
        check_stop(machine)
    with step("the same with data: they stay as they are, and nothing advises a bootstrap"):
        machine.start("--wsrep-new-cluster").wait_synced(1)
        other = site.add("db2").plug("10.7.0.2").configure().start()
        other.wait_synced(2)
        machine.stop()
        other.stop()
        position = (machine.folder / "data/grastate.dat").read_text()
        advised = machine.log().count(BEGIN_GROUP)
        line = machine.start().wait_for_line("has waited", count=3, patience=30)[2]
        demand(f"no such advice: {line}", "galera_new_cluster" not in line)
        demand("nor in another line", machine.log().count(BEGIN_GROUP) == advised)
        check_stop(machine)
        demand("grastate.dat is unchanged", (machine.folder / "data/grastate.dat").read_text() == position)
    with step("with mysqldump the tables are open by then, and the server closes them"):
        machine.start("--wsrep-sst-method=mysqldump").wait_for_line("Connecting with bootstrap", count=4)
        check_stop(machine, code=1, seconds=5)


def no_donor(site):
    """a server that waits for its donor says so, and TERM ends it then and during its copy"""
    first, second = site.servers(2)
    form_cluster([first.configure()])
    with step("it waits for a donor that is not there"):
        second.configure("wsrep_sst_donor=db9").start()
        second.wait_for_line("waits", "wsrep_sst_donor", count=2, patience=40)
        check_stop(second)
    with step("its copy does not get on"):
        first.write("/usr/bin/wsrep_sst_rsync", "#!/bin/sh\nexec sleep 600\n", 0o755)
        second.configure().start().wait_for_line("takes a copy of the state from")
        check_stop(second)
        wait("its script has ended", lambda: processes_in(second.name) == [second.keeper.pid])


def cut_off(site):
    """a member without links says every 10 s whom it misses"""
    first, second = (machine.configure() for machine in site.servers(2))
    form_cluster([first, second])
    with step("the other of two has crashed"):
        second.server.kill()
        first.wait_for_line("has waited", "for a quorum", "no link with db2", "wsrep_node_address", count=2,
                            patience=40)


def galera(site):
    """garbd and Galera's provider are recognised, whoever dials, with and without TLS"""
    ours, theirs = site.servers(2)
    ours.run(f"cd {site.folder}; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shared -days 2 "
             "-keyout key.pem -out cert.pem; chown mysql key.pem")
    tls = (f"socket.ssl_cert={site.folder}/cert.pem;socket.ssl_key={site.folder}/key.pem;"
           f"socket.ssl_ca={site.folder}/cert.pem")
    for options in ("", tls):
        (ours.folder / "log").write_text("")
        ours.configure(peers="db2", options=options).start()
        with step(f"garbd {'with' if options else 'without'} TLS"):
            garbd = theirs.spawn("exec garbd --address gcomm://db1 --group my_wsrep_cluster "
                                 f"--options '{options and 'socket.ssl=yes;' + options}'")
            ours.wait_for_line("[Warning]", "link from 10.7.0.2", "garbd", "pc.arbitrator")
            ours.wait_for_line("link to 10.7.0.2", "speaks Galera's protocol", "pc.arbitrator")
            garbd.kill()
            garbd.wait()
        ours.stop()
    with step("a cluster that still runs with Galera's provider"):
        (ours.folder / "log").write_text("")
        form_cluster([theirs.configure(peers="", provider=GALERA)])
        ours.configure(peers="db2").start().wait_for_line("has waited", "Galera's provider")
