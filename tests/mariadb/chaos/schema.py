# The tables that the clients use, and the statements on their lists.
from client import Client

from .history import Append, Lists

LIST_TABLES = ("lists_0", "lists_1")
RING = [f"ring_{place}" for place in range(5)]
TURN_RING = "RENAME TABLE " + ", ".join(
    f"{old} TO {new}" for old, new in zip([*RING, "spare"], ["spare", *RING]))


def create(client: Client) -> None:
    client.query("CREATE DATABASE chaos")
    client.query("USE chaos")
    for table in LIST_TABLES:
        client.query(f"CREATE TABLE {table} (id INT PRIMARY KEY, list TEXT)")
    for place, table in enumerate(RING):
        client.query(f"CREATE TABLE {table} (id INT PRIMARY KEY)")
        client.query(f"INSERT INTO {table} VALUES ({place})")
    client.query("CREATE TABLE parents (id INT PRIMARY KEY, changes INT)")
    client.query("CREATE TABLE children (id INT PRIMARY KEY, parent INT,"
                 " FOREIGN KEY (parent) REFERENCES parents (id)"
                 " ON DELETE CASCADE)")
    client.query("CREATE TABLE marks (id INT PRIMARY KEY, count INT)")
    client.query("INSERT INTO marks VALUES (1, 0)")
    client.query("CREATE TABLE twins (id INT PRIMARY KEY, same INT)")
    client.query("INSERT INTO twins VALUES (1, 0), (2, 0)")


def key_of(table: str, row: int | str) -> str:
    return f"{table}/{row}"


def elements_of(text: str) -> tuple[int, ...]:
    return tuple(map(int, text.split()))


def append(step: Append) -> str:
    table, row = step.key.split("/")
    return (f"INSERT INTO {table} (id, list) VALUES ({row}, '{step.element}')"
            f" ON DUPLICATE KEY UPDATE list = CONCAT(list, ' {step.element}')")


def read(key: str) -> str:
    table, row = key.split("/")
    return f"SELECT list FROM {table} WHERE id = {row}"


def bulk_tables(client: Client) -> list[str]:
    return [name for name, in client.query("SHOW TABLES LIKE 'bulk%'")]


def all_lists(client: Client) -> Lists:
    return {key_of(table, row): elements_of(text)
            for table in (*LIST_TABLES, *bulk_tables(client))
            for row, text in client.query(f"SELECT id, list FROM {table}")}
