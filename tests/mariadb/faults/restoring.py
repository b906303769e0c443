# Restores by docs/restoring.md, and the writes that stay at one server, which `hauberk doctor` has to find.
import contextlib
import json
import pathlib
import re
import shutil
import socket
import subprocess
import threading
import time

import writer
from client import SqlError
from faults import fault
from steps import demand, step, wait

SETUP_MODE = "wsrep_mode=DISALLOW_LOCAL_GTID"
OBJECTS = (
    "CREATE DATABASE shop",
    "CREATE TABLE shop.t (id INT AUTO_INCREMENT PRIMARY KEY, n INT, name VARCHAR(9))",
    "INSERT INTO shop.t SELECT seq, seq, 'a' FROM shop.seq_1_to_1000",
    "CREATE TABLE shop.T (id INT PRIMARY KEY REFERENCES shop.t (id))",
    (
        "CREATE TABLE shop.`a`` 'b'.{c}` (`k``` TEXT, f FLOAT, g POINT, b BIT(3), u UUID, j JSON, v INT AS (f"
        " + 1), PRIMARY KEY (`k```(9)))"
    ),
    "INSERT INTO shop.`a`` 'b'.{c}` (`k```, f, g, b, u) VALUES ('k', 1.0000001, POINT(1, 2), 5, UUID())",
    "CREATE TABLE shop.keyless (at TIMESTAMP DEFAULT NOW(), CHECK (at > '2001-01-01'))",
    "CREATE TABLE shop.parted (a INT, b INT, PRIMARY KEY (a DESC, b)) PARTITION BY HASH (a) PARTITIONS 2",
    "CREATE TABLE shop.versioned (id INT PRIMARY KEY) WITH SYSTEM VERSIONING",
    "INSERT INTO shop.versioned VALUES (1)",
    "CREATE TABLE shop.plain (id INT) ENGINE=MyISAM",
    "CREATE SEQUENCE shop.numbers INCREMENT BY 0",
    "CREATE VIEW shop.v AS SELECT id, 'x' AS x FROM shop.t",
    "CREATE TRIGGER shop.stamp BEFORE INSERT ON shop.keyless FOR EACH ROW SET NEW.at = NOW()",
    "CREATE FUNCTION shop.f() RETURNS INT DETERMINISTIC RETURN 1",
    "CREATE EVENT shop.e ON SCHEDULE EVERY 1 DAY DO DO 1",
    "CREATE ROLE reader",
    "CREATE USER app IDENTIFIED BY 'secret'",
    "GRANT reader TO app",
    "GRANT SELECT ON shop.* TO app",
    "GRANT UPDATE (n), INSERT ON shop.t TO app",
    "GRANT EXECUTE ON FUNCTION shop.f TO app",
)
# What runs at n2 alone, and what doctor says of it.
LOCAL_CHANGES = {
    "ALTER TABLE shop.t MODIFY name VARCHAR(9) COLLATE utf8mb4_bin": (
        "shop.t at n2 differs from n1, n3 in: column name, definition"
    ),
    "ALTER DATABASE shop COLLATE utf8mb4_bin": "database shop at n2 differs from n1, n3 in: options",
    "DROP TABLE shop.T": "shop.T exists at n1, n3, and not at n2",
    "DROP TRIGGER shop.stamp": "shop.keyless at n2 differs from n1, n3 in: trigger stamp",
    "ALTER VIEW shop.v AS SELECT id, 'y' AS x FROM shop.t": "shop.v at n2 differs from n1, n3 in: definition",
    "ALTER FUNCTION shop.f SQL SECURITY INVOKER": "function shop.f at n2 differs from n1, n3 in: definition",
    "INSERT INTO shop.parted VALUES (1, 1)": "shop.parted at n2 differs from n1, n3 in: rows",
    "ALTER USER app IDENTIFIED BY 'other'": "account 'app'@'%' at n2 differs from n1, n3 in: login",
    "INSERT INTO mysql.db (host, db, user) VALUES ('', 'shop', 'reader')": (
        "account 'reader'@'' at n2 differs from n1, n3 in: privileges on shop"
    ),
}


def doctor_command(cluster, *arguments):
    return [cluster.tool, "doctor", "--json", "--config", cluster.servers[0].folder / "my.cnf", *arguments]


def compare(cluster, *arguments):
    """The differences, whether doctor has found all servers equal, and its whole output."""
    output = subprocess.run(
        doctor_command(cluster, *arguments), capture_output=True, text=True, timeout=120
    ).stdout
    findings = [line for line in map(json.loads, output.splitlines()) if line.get("check") == "data"]
    differences = {line["got"] for line in findings if line["grade"] != "good" and not line["change"]}
    return differences, any(line["got"].startswith("n1, n2, n3 have the same") for line in findings), output


def demand_equal(cluster, *arguments):
    differences, are_equal, output = compare(cluster, *arguments)
    demand(f"the servers compare equal:\n{output}", are_equal and not differences)


def demand_differences(cluster, expected, *arguments):
    differences, are_equal, output = compare(cluster, *arguments)
    demand(f"doctor says {expected}:\n{output}", differences == set(expected) and not are_equal)
    return output


def run_locally(server, *statements):
    with server.connect() as client:
        for statement in (
            "SET wsrep_sync_wait = 1",
            "SELECT 1",
            "SET sql_log_bin = 0, wsrep_on = OFF",
            *statements,
        ):
            client.query(statement)


@contextlib.contextmanager
def repeated(server, *statements):
    stop, failures = threading.Event(), []

    def run():
        try:
            while not stop.is_set():
                for statement in statements:
                    server.query(statement)
        except SqlError as error:
            failures.append(error)

    thread = threading.Thread(target=run)
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join()
    demand(f"the statements succeed: {failures}", not failures)


@contextlib.contextmanager
def long_scan(cluster):
    """Doctor reads shop.wide, whose many columns take long to hash."""
    first = cluster.servers[0]
    is_scanning = (
        "SELECT COUNT(*) FROM information_schema.metadata_lock_info"
        " WHERE table_name = 'wide' AND lock_mode = 'MDL_SHARED_READ'"
    )
    with subprocess.Popen(doctor_command(cluster, "--rows"), stdout=subprocess.DEVNULL) as doctor:
        try:
            wait("the scan runs", lambda: int(first.value(is_scanning)), 30, 0.02)
            yield doctor, lambda: int(first.value(is_scanning))
        finally:
            doctor.kill()


@fault(
    "compare",
    "doctor finds equal servers equal under load, names what differs and where, and holds up no DDL",
    config=f"{SETUP_MODE}\nplugin-load-add=metadata_lock_info\ncharacter-set-server=utf8mb4",
)
def compare_servers(cluster, _):
    first, second, third = cluster.servers
    for statement in OBJECTS:
        first.query(statement)
    with step("counters and sequences are no difference"):
        run_locally(third, "ALTER TABLE shop.t AUTO_INCREMENT = 5000", "DO NEXTVAL(shop.numbers)")
        demand_equal(cluster)
    with step("nor are writes in flight"), writer.Writer(first), writer.Writer(second), repeated(
        third, "UPDATE shop.t SET n = n + 1 WHERE id = 1"
    ):
        for arguments in [(), ("--rows",)] * 5:
            demand_equal(cluster, *arguments)
    with step("nor is DDL in flight"), repeated(
        second,
        "CREATE TABLE shop.brief (id INT PRIMARY KEY)",
        "CREATE USER brief",
        "DROP TABLE shop.brief",
        "DROP USER brief",
    ):
        for _ in range(5):
            differences, are_equal, output = compare(cluster, "--rows")
            demand(
                f"none is reported:\n{output}",
                not differences and (are_equal or "DDL ran meanwhile" in output),
            )
    with step("a paused server is named, and the others are compared"), third.connect() as locker:
        locker.query("FLUSH TABLES WITH READ LOCK")
        output = compare(cluster)[2]
        demand(
            f"so it says:\n{output}",
            "data of n3 were not compared" in output and "n1, n2 have the same" in output,
        )
    cluster.wait_synced()
    with step("a scan ends with doctor, and for DDL"):
        columns = ", ".join(f"c{number} INT DEFAULT 1" for number in range(400))
        first.query("CREATE TABLE shop.wide (id INT PRIMARY KEY)")
        first.query("INSERT INTO shop.wide (id) SELECT seq FROM shop.seq_1_to_100000")
        first.query(f"ALTER TABLE shop.wide ADD ({columns})")
        third.query("SELECT 1", sync=True)
        with long_scan(cluster) as (doctor, is_scanning):
            doctor.kill()
            wait("the scan ends", lambda: not is_scanning(), 3, 0.05)
        with long_scan(cluster):
            began = time.monotonic()
            second.query("DROP TABLE shop.wide")
            first.query("SELECT 1", sync=True)
            demand("the DDL has not waited", time.monotonic() - began < 3)
    with step("a row in the middle, and rows of MyISAM, need --rows"):
        run_locally(third, "UPDATE shop.t SET n = 0 WHERE id = 500", "INSERT INTO shop.plain VALUES (1)")
        demand_equal(cluster)
        demand_differences(
            cluster, [f"shop.{name} at n3 differs from n1, n2 in: rows" for name in ("t", "plain")], "--rows"
        )
    with step("definitions and accounts are named, and no password hash is"):
        run_locally(second, *LOCAL_CHANGES)
        output = demand_differences(cluster, LOCAL_CHANGES.values())
        demand("no hash is printed", not re.search(r"\*[0-9A-F]{40}", output))


def manual_blocks(section):
    page = (pathlib.Path(__file__).parents[3] / "docs/restoring.md").read_text()
    return re.findall(r"```\w+\n(.*?)```", page.partition(f"## {section}\n")[2].partition("\n## ")[0], re.S)


def run_shell(server, command):
    command = re.sub(r"^(mariadb\S*)", rf"\1 --no-defaults -uroot -S {server.folder}/sock", command)
    return subprocess.run(
        command, shell=True, cwd=server.cluster.folder, capture_output=True, text=True, timeout=120
    )


@fault(
    "restore",
    (
        "a dump and a single table are restored by the manual; a dump of mysql is refused, and doctor names"
        " an imported tablespace"
    ),
)
def restore(cluster, _):
    first = cluster.servers[0]
    for statement in OBJECTS[:3] + (
        "CREATE USER app IDENTIFIED BY 'secret'",
        "GRANT SELECT ON shop.* TO app",
    ):
        first.query(statement)
    first.query(
        f"DROP USER IF EXISTS root@'{socket.gethostname()}'"
    )  # with skip-name-resolve it cannot be dumped
    with step("a dump with the system tables is refused, and all keep their accounts"):
        for options in ("", "--add-drop-database"):
            demand(
                "it is made",
                run_shell(first, f"mariadb-dump --all-databases {options} >all.sql").returncode == 0,
            )
            errors = run_shell(first, "mariadb <all.sql").stderr
            demand(
                f"the error says what to do: {errors}", "ERROR 1180" in errors and "Restore a dump" in errors
            )
            demand_equal(cluster)
        first.query("CREATE TABLE mysql.own (id INT PRIMARY KEY)")
        first.query("DROP TABLE mysql.own")
    with step("the manual's dump restores rows and accounts at all servers"):
        for command, afterwards in zip(
            manual_blocks("Restore a dump"), (("DROP USER app", "DROP DATABASE shop"), ())
        ):
            done = run_shell(first, command)
            demand(f"{command} succeeds: {done.stderr}", done.returncode == 0)
            for statement in afterwards:
                first.query(statement)
        demand_equal(cluster, "--rows")
        demand("n3 has the account", cluster.servers[2].query("SHOW GRANTS FOR app", sync=True))

    folder = first.folder / "data/shop"
    with first.connect() as exporter:
        exporter.query("FLUSH TABLES shop.t FOR EXPORT")
        for ending in ("ibd", "cfg"):
            shutil.copy(folder / f"t.{ending}", cluster.folder)

    def put_back(table):
        for ending in ("ibd", "cfg"):
            cluster.give(shutil.copy(cluster.folder / f"t.{ending}", folder / f"{table}.{ending}"))

    first.query("DELETE FROM shop.t")
    with step("doctor names a discarded and an imported tablespace, without --rows"):
        first.query("ALTER TABLE shop.t DISCARD TABLESPACE")
        differences = compare(cluster)[0]
        demand(
            f"not {differences}",
            len(differences) == 1 and min(differences).startswith("shop.t cannot be read at n1"),
        )
        put_back("t")
        first.query("ALTER TABLE shop.t IMPORT TABLESPACE")
        demand_differences(cluster, ["shop.t at n1 differs from n2, n3 in: rows"])
    with step("the manual's steps restore the table at all servers"):
        for block in manual_blocks("Restore a single table"):
            if "IMPORT" in block:
                put_back("t_import")
            done = run_shell(first, f"mariadb shop -e '{block}'")
            demand(f"{block} succeeds: {done.stderr}", done.returncode == 0)
        demand_equal(cluster, "--rows")
        demand(
            "n3 has the rows", int(cluster.servers[2].value("SELECT COUNT(*) FROM shop.t", sync=True)) == 1000
        )
