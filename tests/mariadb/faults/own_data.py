# Data that the cluster never had: a joiner's own tables, and rows that are not replicated.
import re
import shutil
import subprocess

from client import Lost, SqlError
from faults import fault
from faults.lag import tool
from steps import demand, step, wait

PLACE = re.compile(r"before it joined this cluster are now in (\S+),")


def start_alone(server, *arguments):
    def answers():
        demand(f"{server.name} runs", server.runs())
        try:
            return server.query("SELECT 1")
        except Lost:
            return False
    server.start("--wsrep-on=OFF", *arguments)
    wait(f"{server.name} takes clients", answers)


def give_own_database(cluster, server):
    server.wipe()
    cluster.install(server)
    start_alone(server)
    server.query("CREATE DATABASE shop")
    server.query("CREATE TABLE shop.orders (id INT PRIMARY KEY) SELECT 7 AS id")
    server.query("CREATE TABLE shop.notes ENGINE=Aria SELECT 8 AS id")
    server.stop()


def take_copy(cluster, server):
    copies = cluster.full_copies()
    server.restart()
    cluster.wait_synced(120)
    demand("it was a full copy", cluster.full_copies() == copies + 1)
    databases = {str(one.query("SHOW DATABASES")) for one in cluster.running()}
    demand(f"all have the same databases: {databases}", len(databases) == 1)


@fault("own-data", "a joiner with tables of its own keeps a data directory that starts, through later SSTs"
       " by either method; where it cannot, it does not join")
def own_data(cluster, given):
    first, second, third = cluster.servers
    second.stop()
    third.stop()
    give_own_database(cluster, third)
    for config, cause in (("wsrep_sst_method=mysqldump", "only the SST methods rsync and mariabackup"),
                          (f"innodb_undo_directory={third.folder}/tmp", "innodb_undo_directory")):
        with step(f"with {config} n3 refuses the SST"):
            third.config, known = config, len(third.log())
            third.start()
            third.wait_end()
            demand(f"it ends with 1, not {third.process.returncode}", third.process.returncode == 1)
            demand("it says why", re.search(rf"\[ERROR\].*tables of its own.*{cause}", third.log()[known:]))
            demand("its table is in place", (third.folder / "data/shop/orders.ibd").exists())
    third.config = "log_bin=own"
    with step("n3 joins, and names the place of its data"):
        take_copy(cluster, third)
        demand("once", len(PLACE.findall(third.log())) == 1)
    for method in ("mariabackup", "rsync"):
        with step(f"n3 takes an SST by {method} and gives one, and keeps only those data"):
            third.stop()
            (third.folder / "data/grastate.dat").unlink()
            third.config = f"wsrep_sst_method={method}"
            take_copy(cluster, third)
            second.wipe()
            second.config = f"wsrep_sst_method={method}\nwsrep_sst_donor=n3"
            second.start()
            cluster.wait_synced(120)
            second.stop()
            kept = [str(path) for path in cluster.folder.glob("n?/data/*/former-data-*")]
            demand(f"the log names the only place: {kept}", kept == PLACE.findall(third.log())[-1:])
            demand("n2 has got no such folder", not any((second.folder / "data" / name).exists()
                                                        for name in (".snapshot", "hauberk.sst")))
    with step("MariaDB starts from there"):
        third.stop()
        former = shutil.move(PLACE.findall(third.log())[-1], third.folder / "former")
        start_alone(third, f"--datadir={former}")
        demand("it has the rows", third.value("SELECT o.id + n.id FROM shop.orders o, shop.notes n") == "15")
    demand("the cluster never had them", not first.query("SHOW DATABASES LIKE 'shop'"))


def problems(cluster):
    return tool(cluster, "status")[1]


@fault("unreplicated", "`hauberk status` names tables whose rows are not replicated; with the lines of"
       " `hauberk setup` a write to them is an error")
def unreplicated(cluster, given):
    first = cluster.servers[0]
    engines = {"a": "ENGINE=Aria", "m": "ENGINE=MyISAM PARTITION BY HASH (id)", "r": "ENGINE=MEMORY"}
    first.query("CREATE VIEW hauberk.seen AS SELECT 1")
    first.query("CREATE TABLE hauberk.parted (id INT PRIMARY KEY) PARTITION BY HASH (id)")
    with step("the status names them, and no others"):
        for name, engine in engines.items():
            first.query(f"CREATE TABLE hauberk.{name} (id INT PRIMARY KEY) {engine}")
        named = ": hauberk.a (Aria), hauberk.m (MyISAM), hauberk.r (MEMORY). Convert"
        wait("it does", lambda: named in " ".join(problems(cluster).split()), 30, 0.2)
    with step("with the configuration of setup no write stays at one server"):
        subprocess.run([cluster.tool, "setup", "db1", "--dir", cluster.folder / "setup"], check=True,
                       stdout=subprocess.DEVNULL)
        lines = (cluster.folder / "setup/db1/90-hauberk.cnf").read_text()
        first.query("SET GLOBAL " + re.search(r"^wsrep_mode=.*", lines, re.MULTILINE)[0])
        for name in engines:
            try:
                first.query(f"INSERT INTO hauberk.{name} VALUES (1)")
                demand(f"the write to {name} is an error", False)
            except SqlError:
                demand("it has left no row", not first.query(f"SELECT * FROM hauberk.{name}"))
        first.query("INSERT INTO hauberk.parted VALUES (1)")
    with step("the problem ends with their conversion"):
        for name in engines:
            first.query(f"ALTER TABLE hauberk.{name} ENGINE=InnoDB")
        wait("it does", lambda: "not replicated" not in problems(cluster), 30, 0.2)
        cluster.check_equal()
