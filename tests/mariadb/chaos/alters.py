# Long ALTERs that other tables commit beside: their tables, clients and judges.
#
# Each statement leaves a mark with a number in the table's definition, and a
# second mark if it runs twice. So the checker takes it for an append.
import collections
import itertools
import math
import os
import random
import re
import threading
import time
from collections.abc import Iterator

from client import Client, Lost, SqlError

from . import schema
from .checker import Finding
from .history import Append, Lists, Transaction
from .session import Session
from .work import Work

ALTERED = ("wholes", "parts")
CLOSED = ("owners", *ALTERED)  # each is the parent of the next
LOGGED_TABLES = (*schema.LIST_TABLES, *CLOSED, "keyless")
SECONDS = 2.5  # of a statement, while the machine does nothing else
# MariaDB allows no function that waits in a definition, so this one computes.
SLOW = "LEFT(SHA2(REPEAT(LPAD({}, 10), 200000), 512), 8)"
INDEX, CHECK = "ADD INDEX (slow) COMMENT '{0}'", "ADD CHECK (slow <> '{0}')"
# A table with a child is always rebuilt. Otherwise InnoDB reloads it for its virtual column, and a writer of
# the child can crash even a single MariaDB there: `table->n_rec_locks == 0`.
STATEMENTS = {
    f"ALTER TABLE parts {INDEX}, ALGORITHM=INPLACE": 2,
    f"ALTER TABLE wholes {INDEX}, FORCE, ALGORITHM=INPLACE": 3,
    f"ALTER TABLE wholes {CHECK}, ALGORITHM=COPY": 3,
    f"ALTER TABLE parts {CHECK}, ALGORITHM=COPY": 1,
    "CREATE INDEX by_{1} ON parts (slow) COMMENT '{0}'": 1,
    # These fail at the last of the slow rows.
    f"ALTER TABLE parts {INDEX}, ADD UNIQUE (same), ALGORITHM=INPLACE": 1,
    f"ALTER TABLE wholes {CHECK}, ADD UNIQUE (same), ALGORITHM=COPY": 1,
}
DUPLICATE_KEY = 1062
MARK = re.compile(r"'mark (\d+)'")
MARKED = re.compile(r"^ *(KEY|CONSTRAINT) (`\w+`).*'mark \d+'", re.M)
# The table of a row that was written, and the last number of its list.
APPENDED = re.compile(
    r"^### (?:INSERT INTO|UPDATE) `chaos`\.`(\w+)`\n"
    r"(?:### WHERE\n(?:###   .*\n)*)?"
    r"### SET\n###   @1=.*\n###   @2='(?:.* )?(\d+)'$", re.M)
SIGNS = {
    "lock-conflict": re.compile(r".*BF-BF.*"),
    "unguarded-end": re.compile(r".*DDL has ended while commits were passing.*"),
}


def slow_rows(client: Client, servers: int) -> int:
    """So many that all servers together take `SECONDS`."""
    def once() -> float:
        began = time.monotonic()
        client.query(f"SELECT {SLOW.format(1)}")
        return time.monotonic() - began
    sharing = max(1, servers / len(os.sched_getaffinity(0)))
    return math.ceil(SECONDS / sharing / min(once() for _ in range(20)))


def create(client: Client, servers: int) -> None:
    """Rows below 0 make the tables slow, and are the parents of all others."""
    rows = slow_rows(client, servers)
    client.query("CREATE TABLE keyless (id INT, list TEXT)")
    client.query("CREATE TABLE owners (id INT PRIMARY KEY, list TEXT)")
    client.query("INSERT INTO owners (id) VALUES (-1)")
    for parent, table in itertools.pairwise(CLOSED):
        client.query(f"CREATE TABLE {table} (id INT PRIMARY KEY, list TEXT, same INT,"
                     f" parent INT DEFAULT -1 REFERENCES {parent} (id), slow CHAR(8)"
                     f" AS (IF(id < 0, {SLOW.format('id')}, '')) VIRTUAL INVISIBLE)")
        client.query(f"INSERT INTO {table} (id, same) SELECT -seq, GREATEST(seq, 2) FROM seq_1_to_{rows}")


def definition(client: Client, table: str) -> str:
    return client.query(f"SHOW CREATE TABLE {table}")[0][1]


def marks_in(text: str) -> Lists:
    return {schema.key_of("marks", number): (int(number),) * count
            for number, count in collections.Counter(MARK.findall(text)).items()}


def all_lists(client: Client) -> Lists:
    lists = marks_in("".join(definition(client, table) for table in ALTERED))
    for table in (*CLOSED, "keyless"):
        for row, text in client.query(f"SELECT id, list FROM {table} WHERE id >= 0"):
            key = schema.key_of(table, row)
            lists[key] = lists.get(key, ()) + schema.elements_of(text)
    return lists


def drop_marks(client: Client) -> None:
    """Each of them would slow the next statements down."""
    for table in ALTERED:
        if marked := MARKED.findall(definition(client, table)):
            client.query(f"ALTER TABLE {table} " + ", ".join(f"DROP {kind} {name}" for kind, name in marked))


def mislogged(name: str, log: str, history: list[Transaction],
              final: Lists) -> Iterator[Finding]:
    """A binary log has once what the tables have, and nothing else."""
    logged = collections.Counter(
        [(table, int(element)) for table, element in APPENDED.findall(log)]
        + [("marks", int(number)) for number in MARK.findall(log)])
    for one in history:
        for key, element in one.appends():
            table = key.partition("/")[0]
            count, is_kept = logged[table, element], element in final.get(key, ())
            if table in (*LOGGED_TABLES, "marks") and count != is_kept:
                yield Finding("incomplete-log" if count < is_kept else "surplus-in-log",
                              f"{name} has {element} {count} times: {one}")


class Alters:
    """What waits for such a statement has clients of its own, or soon none would be left to pass it."""

    def __init__(self, work: Work) -> None:
        self.work = work
        self.is_wanted = threading.Event()

    def alter(self, sessions: list[Session], dice: random.Random) -> None:
        """One statement for each wish, as soon as a server takes it."""
        if not self.is_wanted.is_set():
            return
        session, number = dice.choice(sessions), next(self.work.elements)
        text = dice.choices(list(STATEMENTS), list(STATEMENTS.values()))[0]
        text = text.format(f"mark {number}", number)
        with session.transaction("alter") as one:
            session.query("SELECT 1 FROM marks")  # not ready: surely refused
            self.is_wanted.clear()
            one.steps.append(Append(schema.key_of("marks", number), number))
            session.server.note(f"{session.server.name} gets {text}")
            try:
                session.commit(text)
            except SqlError as error:
                if error.code == DUPLICATE_KEY:
                    raise
                raise Lost(str(error)) from None  # as in `Work.ddl`

    def on_closed(self, sessions: list[Session], dice: random.Random) -> None:
        """An altered table or a relative, and at times another table with it."""
        session, step = dice.choice(sessions), self.work.new_append(dice)
        step = step._replace(key=schema.key_of(dice.choice(CLOSED), step.key.partition("/")[2]))
        with session.transaction("closed") as one:
            if dice.random() < 0.5:
                one.steps.append(step)
                session.commit(schema.append(step))
            else:
                session.query("BEGIN")
                session.append(one, step)
                session.append(one, self.keyless_append())
                session.commit()

    def keyless_append(self) -> Append:
        element = next(self.work.elements)
        return Append(schema.key_of("keyless", element), element)

    def on_keyless(self, sessions: list[Session], dice: random.Random) -> None:
        """A row that is applied twice is there twice."""
        session = dice.choice(sessions)
        with session.transaction("keyless") as one:
            one.steps.append(step := self.keyless_append())
            session.commit(schema.append(step))

    def streaming(self, sessions: list[Session], dice: random.Random) -> None:
        self.work.streaming(dice.choice(sessions), dice)
