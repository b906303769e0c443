# Clusters of `hauberk setup` go to Galera with the output of `hauberk to-galera`, by the steps of
# docs/galera.md, and return.
import os
import pathlib
import shutil
import signal

from chaos.system import call
from client import SqlError
from steps import demand, step, wait

from .machine import SMALL, check_replication

OVERRIDE = "/etc/mysql/mariadb.conf.d/zzz-galera.cnf"
GTIDS = ("log_bin=binlog", "log_slave_updates=ON", "wsrep_gtid_mode=ON", "wsrep_gtid_domain_id=7")


def set_up(site, servers, arbitrators, *lines):
    provider = pathlib.Path(site.provider).resolve()
    tool = provider.parent / "bin/hauberk"
    call(tool, "setup", "--dir", site.folder / "cluster", *(one.name for one in servers),
         *(f"--arbitrator={one.name}" for one in arbitrators))
    for one in servers + arbitrators:
        one.run("mkdir -p /usr/lib/hauberk")
        shutil.copy(provider, one.path("/usr/lib/hauberk/libhauberk_wsrep.so"))
        shutil.copy(tool, one.path("/usr/bin/hauberk"))
        if one in arbitrators:
            one.run("id hauberk || useradd --system hauberk; mkdir -p /etc/hauberk /var/lib/hauberk")
        one.run(f"sh {site.folder}/cluster/{one.name}/install.sh")
        one.write("/etc/mysql/mariadb.conf.d/91-test.cnf",
                  "\n".join(("[mariadbd]", "skip_name_resolve", *SMALL, *lines, "")))


def start(servers):
    """The first bootstraps, and all start as the service does it."""
    for size, one in enumerate(servers, 1):
        one.start("$(galera_recovery)" + " --wsrep-new-cluster" * (size == 1)).wait_synced(size)


def stop(servers):
    """The first stops last."""
    for one in reversed(servers):
        demand(f"{one.name} ends in order", one.stop() == 0)
    said = (servers[0].folder / "data/grastate.dat").read_text()
    demand(f"{servers[0].name} may bootstrap:\n{said}", "safe_to_bootstrap: 1" in said)


def write_and_compare(servers, rows):
    """Begins at once, since Galera's joiners would skip the first transactions. `rows`: all so far."""
    for number in range(20):
        rows.append((str(len(rows)),))
        servers[0 if number < 10 else number % len(servers)].query(
            f"INSERT INTO kept.t VALUES ({rows[-1][0]})")
    for one in servers:
        has = [tuple(row) for row in one.query("SET STATEMENT wsrep_sync_wait=1 FOR SELECT * FROM kept.t")]
        demand(f"{one.name} has all {len(rows)} rows, and lacks {set(rows) - set(has)}", has == rows)
    check_replication(servers)
    gtids = [one.query("SET STATEMENT wsrep_sync_wait=1 FOR SELECT @@gtid_binlog_pos, COUNT(*) FROM kept.t")
             for one in servers]
    demand(f"all have the same GTID: {gtids}", all(one == gtids[0] for one in gtids))


def begin(servers):
    with step("the cluster of hauberk setup has some rows"):
        start(servers)
        servers[0].query("CREATE DATABASE kept")
        servers[0].query("CREATE TABLE kept.t (id INT PRIMARY KEY)")
        rows = []
        write_and_compare(servers, rows)
    return rows


def go_to_galera(servers, rows, encrypted_by):
    with step("with Galera all get the new rows, and TLS is kept"):
        for one in servers:
            one.run(f"hauberk to-galera --config /etc/mysql/my.cnf >/run/galera.cnf\n"
                    f"install -m 644 /run/galera.cnf {OVERRIDE}")
            (one.folder / "log").write_text("")
        start(servers)
        write_and_compare(servers, rows)
        for one in servers:
            (provider, options, flush), = one.query(
                "SELECT @@wsrep_provider, @@wsrep_provider_options, @@innodb_flush_log_at_trx_commit")
            demand(f"{one.name} has Galera, and syncs its commits", "galera_smm" in provider and flush == "1")
            demand(f"{one.name} has TLS", "socket.ssl = YES" in options and "ssl://" in one.log())
            demand(f"the SST of {one.name} is encrypted", encrypted_by in one.log())


def return_to_hauberk(servers, rows):
    with step("back with Hauberk all get the new rows, without a copy"):
        stop(servers)
        for one in servers:
            one.path(OVERRIDE).unlink()
            (one.folder / "log").write_text("")
        start(servers)
        write_and_compare(servers, rows)
        for one in servers:
            demand(f"{one.name} runs no SST script", "Running: 'wsrep_sst_" not in one.log())
            wait(f"{one.name} is durable",
                 lambda at=one: at.query("SHOW STATUS LIKE 'wsrep_hauberk_durable'")[0][1] == "ON")
    with step("no cache of Galera is left for the next time"):
        stop(servers)
        for one in servers:
            demand(f"{one.name} has no galera.cache", not (one.folder / "data/galera.cache").exists())


def three_servers(site):
    """a cluster of hauberk setup goes to Galera and back, with much behind its last write"""
    servers = db1, db2, db3 = site.servers(3)
    set_up(site, servers, [], *GTIDS)
    rows = begin(servers)
    with step("DDL, DDL that fails, a restart and changes of the policy follow; pc.durable stays on"):
        db2.query("ALTER TABLE kept.t COMMENT 'changed'")
        try:
            db3.query("CREATE TABLE kept.t (id INT PRIMARY KEY)")
            demand("the table exists", False)
        except SqlError:
            pass
        db1.stop()
        db1.start("$(galera_recovery)").wait_synced(3)
        for option in ("socket.ssl_compression=lz4", "socket.ssl_compression=none", "pc.weight=1"):
            db2.query(f"SET GLOBAL wsrep_provider_options='{option}'")
        stop([db2, db3, db1])
    go_to_galera([db2, db3, db1], rows, "Using stunnel")
    return_to_hauberk([db3, db1, db2], rows)


def with_arbitrator(site):
    """the same with an arbitrator, mariabackup, and a server whose configuration has every option"""
    db1, db2, db3 = site.servers(3)
    servers = [db1, db2]
    set_up(site, servers, [db3], "wsrep_sst_method=mariabackup", "wsrep_sst_auth=mysql:")
    rows = begin(servers)
    with step("the arbitrator joins, and is stopped first"):
        arbitrator = db3.spawn("exec hauberk arbitrator")
        db1.wait_synced(3)
        every = db2.query("SELECT @@wsrep_provider_options")[0][0] + "node.health_addr=*:9200"
        db2.write("/etc/mysql/mariadb.conf.d/92-test.cnf", f'[galera]\nwsrep_provider_options="{every}"\n')
        arbitrator.terminate()
        arbitrator.wait()
        stop(servers)
    go_to_galera(servers, rows, "Using openssl based encryption with socat")
    with step("garbd joins"):
        db3.run("hauberk to-galera --config /etc/hauberk/arbitrator.cnf >/etc/default/garb")
        garbd = db3.spawn("cd /run; exec garb-systemd start")
        db1.wait_synced(3)
        write_and_compare(servers, rows)
        os.killpg(garbd.pid, signal.SIGTERM)
        garbd.wait()
        db1.wait_synced(2)
    return_to_hauberk(servers, rows)
