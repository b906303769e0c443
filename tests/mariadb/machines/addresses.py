# Servers whose own idea of their address is of no use to the others.
import shutil

from steps import demand, step

from .machine import check_replication, form_cluster

LOCALHOST = "127.0.0.1 localhost\n::1 localhost\n"


def name_of(machine):
    return machine.query("SELECT @@wsrep_provider_options")[0][0].split("node.name = ")[1].split(";")[0]


def count_copies(machines):
    return sum(machine.log().count("takes a copy of the state from") for machine in machines)


def join_through_first(machines, *lines):
    """The third server hears of the second from the first alone, and takes its copy from it."""
    for machine, more in zip(machines, lines):
        machine.configure(*more, "wsrep_sst_donor=db2" if machine.name == "db3" else "", peers="db1",
                          options="gmcast.open=yes")
    with step("they form a cluster"):
        form_cluster(machines)
    machines[2].wait_for_line("takes a copy of the state from db2")
    with step("the other two go on without the first"):
        machines[0].server.kill()
        for machine in machines[1:]:
            machine.wait_synced(2)


def loopback(site):
    """three servers that all announce 127.0.0.1 form a full mesh"""
    join_through_first(site.servers(3), (), (), ())


def wrong_card(site):
    """so do servers that announce a network card which all have, or which nobody reaches"""
    machines = [site.add(f"db{n}") for n in (1, 2, 3)]
    for n, machine in enumerate(machines, 1):  # MariaDB guesses the first card
        machine.run("ip link add docker0 up type bridge; "
                    f"ip address add {'192.168.9.2' if n == 2 else '172.17.0.1'}/24 dev docker0")
        machine.plug(f"10.7.0.{n}")
        machine.run("ip route add default via 10.7.0.254; "  # what goes there is lost
                    "ip neighbour add 10.7.0.254 lladdr 02:00:00:00:00:01 dev eth0")
    join_through_first(machines, *[("bind-address=*",)] * 3)


def nat(site):
    """servers in containers join, though none reaches its own outer address"""
    machines = []
    for n in (1, 2):
        host = site.add(f"host{n}").plug(f"10.7.0.{n}")
        machines.append(site.add(f"db{n}").plug("172.17.0.2", into=host))
        host.run("ip address add 172.17.0.1/24 dev inner; ip link set inner up; "
                 "echo 1 >/proc/sys/net/ipv4/ip_forward; nft -f -", text="""
            table ip nat {
              chain in {
                type nat hook prerouting priority -100; iifname eth0 tcp dport 4567 dnat to 172.17.0.2
              }
              chain out { type nat hook postrouting priority 100; oifname eth0 masquerade; }
            }\n""")
        machines[-1].run("ip route add default via 172.17.0.1")
    for what, lines in (("its outer address", ("wsrep_node_address=10.7.0.{}",)),
                        ("its inner address", ("bind-address=*",))):
        with step(f"each announces {what}"):
            for n, machine in enumerate(machines, 1):
                machine.run("find /var/lib/mysql -mindepth 1 -delete")
                machine.configure(*(line.format(n) for line in lines), peers="10.7.0.1,10.7.0.2")
            form_cluster(machines)
            for machine in machines:
                machine.stop()


def source_address(site):
    """connections go out from the listening address"""
    machines = site.servers(2)
    for n, machine in enumerate(machines, 1):
        machine.run(f"ip address add 10.7.0.10{n}/24 dev eth0; nft -f -", text="""
            table ip filter { chain in {
              type filter hook input priority 0; tcp dport 4567 ip saddr != { 10.7.0.101, 10.7.0.102 } drop
            }; }\n""")
        machine.configure(peers="10.7.0.101,10.7.0.102",
                          options=f"gmcast.listen_addr=tcp://10.7.0.10{n}:4567")
    with step("they form a cluster through a firewall"):
        form_cluster(machines)


def bare_ipv6(site):
    """wsrep_node_address may be an IPv6 address without brackets"""
    machines = site.servers(2)
    for n, machine in enumerate(machines, 1):
        machine.run(f"ip address add fd00:7::{n}/64 dev eth0 nodad")
        machine.configure("wsrep_node_address=::1", peers="[fd00:7::1],[fd00:7::2]")
    with step("two servers with ::1 form a cluster"):
        form_cluster(machines)


def ipv6_only(site):
    """machines without IPv4 take copies by rsync and mariabackup, at an address or a name"""
    machines = first, second, third = site.servers(3)
    for n, machine in enumerate(machines, 1):
        machine.run(f"ip -4 address flush dev eth0; ip address add fd00:7::{n}/64 dev eth0 nodad")
        machine.write("/etc/hosts", LOCALHOST + "".join(f"fd00:7::{k} db{k}\n" for k in (1, 2, 3)))
    first.configure("wsrep_node_address=[fd00:7::1]")
    second.configure("wsrep_node_address=[fd00:7::2]")
    third.configure("wsrep_node_address=db3", "wsrep_sst_method=mariabackup", "[sst]", "sockopt=,pf=ip6")
    with step("they form a cluster"):
        form_cluster(machines)


def one_name(site):
    """one name stands for all servers, resolves late, and follows their addresses, as in a StatefulSet"""
    name = "shop-headless.prod.svc.cluster.local"
    machines = first, second, third = [
        site.add(f"db{n}", f"Shop-Production-MariaDB-Galera-Cluster-{n}.Example.test").plug(f"10.7.0.{n}")
        for n in (1, 2, 3)]

    def place(machine, n):
        machine.run(f"ip address flush dev eth0; ip address add 10.7.0.{n}/24 dev eth0")
        machine.configure(f"wsrep_node_address=10.7.0.{n}",
                          'wsrep_cluster_name="MariaDB Galera Cluster of the shop, in production"',
                          peers=name)

    def publish(*numbers):
        for machine in machines:
            machine.write("/etc/hosts", LOCALHOST + "".join(f"10.7.0.{n} {name}\n" for n in numbers))

    def kill(*victims):
        for machine in victims:
            machine.server.kill()
            machine.server.wait()

    for n, machine in enumerate(machines, 1):
        place(machine, n)
    with step("db2 joins once the name resolves, and then db3"):
        form_cluster([first])
        second.start().wait_for_line("has waited", "cannot be resolved")
        publish(1, 2, 3)
        second.wait_synced(2)
        third.start().wait_synced(3)
    with step("db3 crashes, and comes back at a new address"):
        kill(third)
        check_replication([first, second])
        place(third, 13)
        third.start("$(galera_recovery)")
        publish(1, 2, 13)
        third.wait_synced(3)
    with step("all crash, and come back at the addresses of the others"):
        first.query("INSERT INTO shop.t VALUES ('last')")
        kill(*machines)
        publish()
        for machine, n in zip(machines, (21, 1, 2)):
            place(machine, n)
        for machine in machines:
            machine.start("$(galera_recovery)")
        first.wait_for_line("has waited", "cannot be resolved")
        publish(21, 1, 2)
        for machine in machines:
            machine.wait_synced(3)
        rows = third.query("SET STATEMENT wsrep_sync_wait=1 FOR SELECT name FROM shop.t")
        demand(f"no row is lost: {rows}", len(rows) == 3)
    demand("only the two new servers took a copy", count_copies(machines) == 2)


def sst_tls(site):
    """mariabackup's own TLS finds the joiner's address in its certificate, although the copy is relayed"""
    machines = site.servers(2)
    request = f"cd {site.folder}; openssl req -x509 -newkey rsa:2048 -nodes -days 2"
    machines[0].run(f"{request} -subj /CN=ca -keyout ca-key.pem -out ca.pem")
    for n, machine in enumerate(machines, 1):
        machine.run(f"{request} -subj /CN=db{n} -CA ca.pem -CAkey ca-key.pem -keyout key{n}.pem"
                    f" -out db{n}.pem -addext basicConstraints=CA:FALSE"
                    f" -addext subjectAltName=DNS:db{n},IP:10.7.0.{n}; chown mysql key{n}.pem")
        machine.configure(f"wsrep_node_address=10.7.0.{n}", f"wsrep_sst_receive_address=10.7.0.{n}:4444",
                          "wsrep_sst_method=mariabackup", "[sst]", "encrypt=3", f"tca={site.folder}/ca.pem",
                          f"tcert={site.folder}/db{n}.pem", f"tkey={site.folder}/key{n}.pem")
    with step("they form a cluster"):
        form_cluster(machines)
    demand("the script has encrypted the copy", "Using openssl based encryption" in machines[0].log())


def namesakes(site):
    """servers with one host name form a cluster, and each keeps its name"""
    machines = [machine.configure(peers="db1,db2,db3,db4")
                for machine in site.servers(4, host_name="mariadb")]
    first, second, third, fourth = machines
    with step("three form a cluster"):
        form_cluster(machines[:3])
        names = [name_of(machine) for machine in machines[:3]]
        demand(f"the first has the host name: {names}", names[0] == "mariadb")
    with step("a new server does not take the name of one that is down"):
        first.stop()
        fourth.start().wait_synced(3)
        demand("it has another name", name_of(fourth) not in names)
    with step("all crash, and come back with their names and without a copy, one at another address"):
        first.start().wait_synced(4)
        for machine in machines:
            machine.server.kill()
        third.run("ip address flush dev eth0; ip address add 10.7.0.13/24 dev eth0")
        for machine in machines:
            machine.server.wait()
            machine.start("$(galera_recovery)")
        for machine in machines:
            machine.wait_synced(4)
        demand("the names are the same", [name_of(machine) for machine in machines[:3]] == names)
        demand("only the three new servers took a copy", count_copies(machines) == 3)
    with step("a machine that was cloned with its data joins beside its original"):
        second.stop()
        third.stop()
        third.run(f"find /var/lib/mysql -mindepth 1 -delete; cp -a {second.folder}/data/. /var/lib/mysql")
        second.start().wait_synced(3)
        third.start().wait_synced(4)
        demand("the original keeps its name", name_of(second) == names[1])


def upgrade(site):
    """an older provider is replaced server by server, with the same names and without a copy"""
    machines = site.servers(3)
    for n, machine in enumerate(machines, 1):  # at another port the address is part of the name
        machine.configure(f"wsrep_node_address=10.7.0.{n}", peers="db1,db2,db3:5567", provider=site.older,
                          options="gmcast.listen_addr=tcp://0.0.0.0:5567" if n == 3 else "")
    with step("three older servers form a cluster"):
        form_cluster(machines)
        names = [name_of(machine) for machine in machines]
    for machine in machines:
        with step(f"{machine.name} is upgraded"):
            machine.stop()
            shutil.copy(site.provider, machine.path("/usr/lib/provider.so"))
            machine.start().wait_synced(3)
            check_replication(machines)
    demand(f"the names are still {names}", [name_of(machine) for machine in machines] == names)
    demand("only the two new servers took a copy", count_copies(machines) == 2)
