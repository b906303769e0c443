# Clusters that are made as the manual says, and what they survive without an administrator.
import contextlib
import http.client
import json
import re
import shutil

from chaos.system import inside
from steps import Failed, demand, step, wait

from . import pages
from .load import Load

ARBITRATOR = "hauberk-arbitrator"
TOOL = "hauberk {} --config /etc/mysql/my.cnf"


def start_servers(servers, first_size=1):
    bootstrap, restart = pages.readme()[3:]
    for size, server in enumerate(servers, first_size):
        server.run(bootstrap if server is servers[0] else restart)
        server.wait_synced(size)


def install_server(site, server):
    site.hand_out(server)
    server.run(pages.readme()[2].replace("db1", server.name))


@contextlib.contextmanager
def survives(name, load):
    """Afterwards all three members are back, and no row is lost."""
    with step(name) as result:
        yield
        for server in load.servers:
            server.wait_synced(3)
        result.note(f"{load.check()} rows")


def kill(machines, unit):
    pids = [machine.unit(unit, "MainPID") for machine in machines]
    for machine, pid in zip(machines, pids):
        machine.run(f"kill -KILL {pid}")
    for machine, pid in zip(machines, pids):
        wait(f"systemd restarts {unit}", lambda: machine.unit(unit, "MainPID") not in ("0", pid), every=0.5)


def reboot(machines, end, is_staggered=False):
    for machine in machines:
        getattr(machine, end)()
        if is_staggered:
            machine.wait_off()
    for machine in machines:
        if machine.keeper:
            machine.wait_off()
    for machine in machines:
        machine.boot()


def certificates(server):
    """The fingerprints that the members show. The command fails unless all links are there, and alike."""
    said = server.run(TOOL.format("links --json") + " || true")
    return set(re.findall(r'"sha256":"(\w+)"', said))


def check_encrypted(server):
    def summary():
        said = server.run(TOOL.format("links") + " || true")
        return "3 links of 3 members, all TLSv1.3" in said
    wait("all three links are encrypted", summary, every=0.5)


def check_durable(server, keepers):
    def value(name):
        return server.query(f"SHOW STATUS LIKE 'wsrep_hauberk_{name}'")[0][1]
    wait(f"commits are durable, with {keepers} keepers",
         lambda: (value("durable"), value("keepers_present")) == ("ON", str(keepers)), every=0.5)


def go_through_faults(site, load, setup):
    machines = site.machines
    with survives("a server is killed", load):
        kill(load.servers[1:2], "mariadb")
    with survives("all servers are killed", load):
        kill(load.servers, "mariadb")
    with survives("all machines are rebooted at once", load):
        reboot(machines, "shut_down")
    with survives("all machines are shut down one by one, and booted", load):
        reboot(machines, "shut_down", is_staggered=True)
    with survives("all machines crash", load):
        reboot(machines, "crash")
    with survives("all certificates are renewed", load):
        check_encrypted(machines[0])
        old = certificates(machines[0])
        demand(f"three certificates are shown: {old}", len(old) == 3)
        renew, install, reload = pages.blocks("docs/certificates.md", "Renew the certificates", 3)
        site.administer(renew.replace(pages.readme()[1], setup))
        for machine in machines:
            site.hand_out(machine)
            machine.run(install.replace("db1", machine.name))
        machines[0].run(reload)
        wait("all show new certificates", lambda: len(certificates(machines[0]) - old) == 3, every=0.5)
        check_encrypted(machines[0])


def check_monitor(servers):
    def members():
        with inside(servers[0].name), contextlib.suppress(OSError):
            connection = http.client.HTTPConnection("127.0.0.1", 9568, timeout=10)
            connection.request("GET", "/status.json")
            status = json.load(connection.getresponse())
            return status["health"] == "well" and [one["desynced"] for one in status["members"]]
    with step("the monitor shows the cluster, and a server under a read lock"):
        servers[0].run(pages.blocks("docs/monitor.md", "Run it as a service", 1)[0])
        wait("all is well", lambda: members() == [False, False, False], every=0.3)
        with servers[1].connect() as backup:
            backup.query("FLUSH TABLES WITH READ LOCK")
            wait("db2 is desynced", lambda: members() == [False, True, False], every=0.3)
        wait("db2 is synced", lambda: members() == [False, False, False], every=0.3)
        servers[0].run("systemctl disable --now hauberk-monitor")


def check_purge(machine, kept):
    listing = f"find {kept} -type f -exec sha256sum {{}} + | sort"
    before = machine.run(listing)
    machine.run("apt purge --yes 'hauberk*'")
    demand(f"{kept} are as they were", ".pem" in before and machine.run(listing) == before)


def three_servers(site):
    """README.md's steps make an encrypted cluster of three servers"""
    servers, setup = site.boot(3), pages.readme()[1]
    with step("the README's steps"):
        site.administer(f"rm -rf cluster\n{setup}")
        for server in servers:
            install_server(site, server)
        start_servers(servers)
        check_encrypted(servers[0])
        check_durable(servers[0], 3)
    with step("hauberk doctor finds nothing to change, but perhaps the clock"):
        said = servers[0].run(TOOL.format("doctor"))
        has_warning = re.search(r"^(bad|warning +(?! |clock))", said, re.M)
        demand(f"no warning in: {said}", "wsrep_sync_wait" in said and not has_warning)
        demand(f"it has tried the server's rights: {said}", "mysql can read the files" in said)
    with step("install.sh refuses the folder of another server"):
        servers[1].path("/srv/install.sh").write_text(servers[0].path("/srv/db1/install.sh").read_text())
        said = servers[1].run("sh install.sh 2>&1 || true")
        demand(f"it names the machine: {said}", "this machine seems to be db2" in said)
    with Load(servers) as load:
        check_monitor(servers)
        go_through_faults(site, load, setup)
    with step("a purge leaves data, certificates and configuration"):
        servers[2].run("systemctl disable --now mariadb")  # or its package would start it
        check_purge(servers[2], "/var/lib/mysql /etc/mysql/hauberk /etc/mysql/mariadb.conf.d/90-hauberk.cnf")


def votes(arbitrator):
    return arbitrator.unit(ARBITRATOR, "StatusText").startswith("votes")


def two_servers_and_arbitrator(site):
    """two servers and an arbitrator go on when any one fails"""
    *servers, arbitrator = site.boot(3)
    setup, install, start = pages.installing("Two servers and an arbitrator", 3)
    with step("the manual's steps"):
        arbitrator.run("systemctl disable --now mariadb")
        site.administer(f"rm -rf cluster\n{setup}")
        for server in servers:
            install_server(site, server)
        site.hand_out(arbitrator)
        arbitrator.run(install)
        demand("the package starts nothing", arbitrator.unit(ARBITRATOR, "ActiveState") == "inactive")
        start_servers(servers)
        arbitrator.run(start)
        demand("it votes when systemctl returns", votes(arbitrator))
        check_encrypted(servers[0])
        check_durable(servers[0], 3)
    with step("the service has its own account, and few rights") as result:
        pid = arbitrator.unit(ARBITRATOR, "MainPID")
        demand("hauberk runs it", arbitrator.run(f"stat -c %U /proc/{pid}") == "hauberk\n")
        analysis = arbitrator.run(f"systemd-analyze security {ARBITRATOR}")
        exposure = re.search(r"service: ([\d.]+)", analysis)[1]
        result.note(f"systemd-analyze rates its exposure {exposure} of 10")
        demand("that is below 2.5", float(exposure) < 2.5)
        said = arbitrator.run("hauberk doctor --config /etc/hauberk/arbitrator.cnf")
        demand(f"doctor has tried its rights: {said}", "hauberk can read the files" in said)
        arbitrator.run("hauberk status --members 3 --config /etc/hauberk/arbitrator.cnf\n"
                       f"systemctl reload {ARBITRATOR}")
    with Load(servers) as load:
        with survives("one server goes on with the arbitrator", load):
            servers[0].crash()
            servers[0].wait_off()
            load.check(servers[1:])
            servers[0].boot()
        demand("a reload does not end the arbitrator", arbitrator.unit(ARBITRATOR, "MainPID") == pid)
        with survives("the arbitrator is killed", load):
            kill([arbitrator], ARBITRATOR)
        with survives("its packages are installed again, which restarts it", load):
            wait("the arbitrator votes", lambda: votes(arbitrator), every=0.3)
            pid = arbitrator.unit(ARBITRATOR, "MainPID")
            arbitrator.run("apt reinstall --yes ./packages/hauberk_*.deb ./packages/hauberk-arbitrator_*.deb")
            demand("it is a new process", arbitrator.unit(ARBITRATOR, "MainPID") not in ("0", pid))
        go_through_faults(site, load, setup)
        with step("a purge stops it, and leaves certificates and configuration"):
            check_purge(arbitrator, "/etc/hauberk")
            links = arbitrator.run("ls /etc/systemd/system/multi-user.target.wants")
            demand("it is not enabled any more", ARBITRATOR not in links)
            servers[0].wait_synced(2)
            load.check()


def from_archive(site):
    """two servers and an arbitrator get the portable archive, and no package"""
    *servers, arbitrator = site.boot(3)
    unpack = pages.installing("Other systems", 2)[1]
    setup, _, start = pages.installing("Two servers and an arbitrator", 3)
    with step("the manual's steps"):
        arbitrator.run("systemctl disable --now mariadb")
        for machine in site.machines:
            shutil.copytree(pages.ROOT / "build/portable", machine.path("/srv/portable"))
            machine.run(unpack)
        arbitrator.run(setup)
        for machine in site.machines:
            folder = arbitrator.path(f"/srv/cluster/{machine.name}")
            shutil.copytree(folder, machine.path(f"/srv/{machine.name}"))
            machine.run(f"sudo sh {machine.name}/install.sh")
        start_servers(servers)
        arbitrator.run(start)
        demand("it votes when systemctl returns", votes(arbitrator))
        check_encrypted(servers[0])
        check_durable(servers[0], 3)
    with Load(servers) as load:
        with survives("the archive is unpacked again under the running members, which then restart", load):
            for machine in site.machines:
                machine.run(unpack)
            load.check()
            servers[1].run(pages.readme()[4])
            arbitrator.run(f"systemctl restart {ARBITRATOR}")
        with survives("all machines crash", load):
            reboot(site.machines, "crash")
    with step("the manual's command removes all that the archive has"):
        arbitrator.run(f"systemctl disable --now {ARBITRATOR}\n" + pages.installing("Remove", 1)[0])
        left = arbitrator.run("find /usr -path '*hauberk*'")
        demand(f"nothing is left: {left}", not left)


def upgrade(site):
    """servers with the package of version 0.1 are upgraded under load"""
    servers = site.boot(3)
    with step("a cluster of version 0.1"):
        # That version has to be told its address.
        site.administer("rm -rf cluster; hauberk setup --durable no db1,10.7.0.1 db2,10.7.0.2 db3,10.7.0.3")
        for server in servers:
            site.hand_out(server)
            server.run(f"apt install --yes ./older/*.deb; sh {server.name}/install.sh")
        start_servers(servers)

    def version(server):
        return server.query("SHOW STATUS LIKE 'wsrep_provider_version'")[0][1]
    *upgrade_it, status = pages.blocks("docs/upgrading.md", "Upgrade", 1)[0].strip().splitlines()
    with Load(servers) as load:
        for server in servers:
            with survives(f"{server.name} is upgraded", load):
                old = version(server)
                server.run("\n".join(upgrade_it))
                # The manual says to repeat it.
                try:
                    wait("all is well", lambda: "all well" in server.run(f"{status} || true"), every=1)
                except Failed:
                    print(server.run(f"{status} || true"))
                    raise
                demand(f"its version is no longer {old}", version(server) != old)
        with survives("all machines crash", load):
            reboot(servers, "crash")
    check_encrypted(servers[0])


GALERA = """[galera]
wsrep_on=ON
wsrep_provider=/usr/lib/galera/libgalera_smm.so
wsrep_cluster_name="my shop"
wsrep_cluster_address=gcomm://db1,db2,db3
wsrep_node_address={name}
bind-address=0.0.0.0
binlog_format=ROW
"""
GARB = 'GALERA_NODES="db1:4567 db2:4567"\nGALERA_GROUP="my shop"\nWORK_DIR="/tmp"\n'


def from_galera(site):
    """two servers with Galera and garbd change over"""
    *servers, arbitrator = site.boot(3)
    install, stop_garbd, replace_garbd = pages.blocks("docs/galera.md", "Change a cluster over", 3)
    with step("Galera's cluster works with our package installed"):
        for server in servers:
            server.path("/etc/mysql/mariadb.conf.d/60-galera.cnf").write_text(GALERA.format(name=server.name))
            before = server.run("my_print_defaults --mysqld sst")
            server.run(install)
            demand("the package changes no setting", server.run("my_print_defaults --mysqld sst") == before)
        start_servers(servers)
        arbitrator.run("systemctl disable --now mariadb; apt install --yes galera-arbitrator-4\n"
                       f"printf %s '{GARB}' >>/etc/default/garb\n"
                       "systemctl enable garb; systemctl restart garb")
        servers[0].wait_synced(3)
    with Load(servers) as load:
        load.check()
        with survives("the manual's steps", load):
            arbitrator.run(stop_garbd)
            for server in reversed(servers):
                server.run("systemctl stop mariadb\n"
                           "sed -i 's/^#wsrep_provider =/wsrep_provider =/' /etc/mysql/*/70-hauberk.cnf")
            start_servers(servers)
            arbitrator.run(replace_garbd)
        members = json.loads(servers[0].run(TOOL.format("status --json")).splitlines()[-1])
        demand(f"Hauberk's tool sees a primary group: {members}", members["primary"])
        with survives("one server goes on with the arbitrator", load):
            servers[1].crash()
            servers[1].wait_off()
            load.check(servers[:1])
            servers[1].boot()
        with survives("all machines are rebooted", load):
            reboot(site.machines, "shut_down")
