# Two clients want the same, or a client's statement is on its way when the quorum goes: what each is told has to be true.
from client import DEADLOCK, SqlError
from faults import fault
from steps import demand, step, wait


def answer(client, statement):
    """0, or the error's code."""
    try:
        client.query(statement)
        return 0
    except SqlError as error:
        return error.code


@fault("bulk-insert", "a dump is loaded into an empty table, in which another server has just committed a row: the loader is refused,"
       " and the row stays")
def bulk_insert(cluster, given):
    first, second, _ = cluster.servers
    first.query("CREATE TABLE hauberk.gate (id INT PRIMARY KEY, n INT)")
    first.query("INSERT INTO hauberk.gate VALUES (1, 0)")
    for table, index, rows in (("same_row", "KEY", "(1, 1), (2, 2)"), ("same_value", "UNIQUE KEY", "(2, 7), (3, 3)"),
                               ("other_rows", "KEY", "(2, 2), (3, 3)")):
        first.query(f"CREATE TABLE hauberk.{table} (id INT PRIMARY KEY, u INT, {index} (u))")
        second.query("DO 0", sync=True)
        with step(f"{table}: n2 loads {rows} before it has applied (1, 7)"), second.connect() as loader:
            loader.query("SET unique_checks=0, foreign_key_checks=0")
            loader.query("BEGIN")
            loader.query(f"INSERT INTO hauberk.{table} VALUES {rows}")
            with first.connect() as client:  # n2 is busy with the first part of it when the loader commits
                client.query("USE hauberk")
                client.query("BEGIN")
                client.query("INSERT INTO gate SELECT seq + (SELECT MAX(id) FROM gate), 0 FROM seq_1_to_100000")
                client.query(f"INSERT INTO {table} VALUES (1, 7)")
                client.query("COMMIT")
            code = answer(loader, "COMMIT")
            demand(f"the loader is told of a deadlock, not {code or 'OK'}", code == DEADLOCK)
            for server in cluster.servers:
                has = server.query(f"SELECT id, u FROM hauberk.{table}", sync=True)
                demand(f"{server.name} has the acknowledged row alone, not {has}", has == [("1", "7")])
    with step("all are synced and equal"):
        cluster.wait_synced()
        cluster.check_equal()
