# The kinds of transactions that clients send.
import contextlib
import itertools
import random
import threading
import time

from client import Lost, SqlError

from . import schema
from .history import Append, Transaction
from .session import Session

KEYS, APPENDS_TO_A_KEY, PARENTS = 12, 20, 8
FAILING_DDL = ("CREATE TABLE marks (id INT PRIMARY KEY)",
               "DROP TABLE missing",
               "ALTER TABLE twins ADD UNIQUE (same)",
               "RENAME TABLE twins TO marks")
# Each fails, at all servers, if it was the last of its pair to be done.
CHANGING_DDL = ("ALTER TABLE lists_0 ADD COLUMN extra INT",
                "ALTER TABLE lists_0 DROP COLUMN extra",
                "CREATE INDEX by_changes ON parents (changes)",
                "DROP INDEX by_changes ON parents")

DDL = {"turn": (schema.TURN_RING,), "failing": FAILING_DDL,
       "changing": CHANGING_DDL}
ON_ROWS = {"single": 8, "mixed": 5, "reading": 3, "streaming": 1, "family": 2}
ON_TABLES = {"turn": 4, "failing": 1, "changing": 2, "bulk": 2,
             "create-select": 1}
OPTIONAL = ("streaming", "family", *ON_TABLES)


class Work:
    def __init__(self, without: list[str]) -> None:
        self.without = without
        self.elements = itertools.count(1)
        self.tables = itertools.count(1)
        self.newest_row = 0

    def has_ddl(self) -> bool:
        return bool(ON_TABLES.keys() - self.without)

    def key(self, dice: random.Random) -> str:
        """One of a window that moves on, so that lists stay short."""
        row = self.newest_row + dice.randrange(KEYS)
        tables = schema.LIST_TABLES
        return schema.key_of(tables[row % len(tables)], row)

    def new_append(self, dice: random.Random) -> Append:
        element = next(self.elements)
        self.newest_row = element // APPENDS_TO_A_KEY
        return Append(self.key(dice), element)

    def draw(self, weights: dict[str, int], dice: random.Random) -> str:
        kinds = [kind for kind in weights if kind not in self.without]
        if not kinds:
            return ""
        return dice.choices(kinds, [weights[kind] for kind in kinds])[0]

    def on_rows(self, session: Session, dice: random.Random) -> Transaction:
        return getattr(self, self.draw(ON_ROWS, dice))(session, dice)

    def single(self, session: Session, dice: random.Random) -> Transaction:
        """In autocommit, which the server repeats after a deadlock."""
        with session.transaction("single") as one:
            one.steps.append(step := self.new_append(dice))
            session.commit(schema.append(step))
        return one

    def mixed(self, session: Session, dice: random.Random) -> Transaction:
        with session.transaction("mixed", dice.random() < 0.5) as one:
            session.query("BEGIN")
            for _ in range(dice.randint(2, 4)):
                if dice.random() < 0.4:
                    session.read(one, self.key(dice))
                else:
                    session.append(one, self.new_append(dice))
            session.commit()
        return one

    def reading(self, session: Session, dice: random.Random) -> Transaction:
        with session.transaction("reading", waits=True) as one:
            session.query("BEGIN")
            for _ in range(3):
                session.read(one, self.key(dice))
            session.commit()
        return one

    def look(self, session: Session, key: str) -> None:
        with session.transaction("look", waits=True) as one:
            session.read(one, key)

    def streaming(self, session: Session, dice: random.Random) -> Transaction:
        """It takes its time, so that faults meet open fragments."""
        with session.transaction("streaming",
                                 fragment=dice.randint(1, 2)) as one:
            session.query("BEGIN")
            for _ in range(dice.randint(2, 4)):
                session.append(one, self.new_append(dice))
                time.sleep(dice.uniform(0, 0.04))
            session.commit()
        return one

    def family(self, session: Session, dice: random.Random) -> Transaction:
        """Children come while their parents change and go."""
        parent, step = dice.randrange(PARENTS), self.new_append(dice)
        child = f"INSERT INTO children VALUES ({step.element}, {parent})"
        with session.transaction("family") as one:
            session.query("BEGIN")
            session.query(dice.choice([
                child, child, f"DELETE FROM parents WHERE id = {parent}",
                *2 * [f"INSERT INTO parents VALUES ({parent}, 0)"
                      " ON DUPLICATE KEY UPDATE changes = changes + 1"]]))
            session.append(one, step)
            session.commit()
        return one

    def on_tables(self, sessions: list[Session], dice: random.Random) -> None:
        session, other = dice.sample(sessions, 2)
        kind = self.draw(ON_TABLES, dice)
        if kind == "bulk":
            self.bulk(session, other, dice)
        elif kind == "create-select":
            self.create_select(session)
        elif kind:
            self.ddl(session, kind, dice.choice(DDL[kind]))

    def ddl(self, session: Session, kind: str, statement: str) -> None:
        with session.transaction(kind):
            session.query("SELECT 1 FROM marks")  # not ready: surely refused
            try:
                session.commit(statement)
            except SqlError as error:
                # The server words a failure to replicate DDL as a refusal,
                # whatever the provider says: so no error settles its outcome.
                raise Lost(str(error)) from None

    def create_select(self, session: Session) -> None:
        table, element = f"bulk_{next(self.tables)}", next(self.elements)
        with session.transaction("create-select") as one:
            one.steps.append(Append(schema.key_of(table, 0), element))
            session.query("SELECT 1 FROM marks")  # not ready: surely refused
            session.commit(
                f"CREATE TABLE {table} (id INT PRIMARY KEY, list VARCHAR(20))"
                f" SELECT 0 AS id, '{element}' AS list")

    def bulk(self, loader: Session, rival: Session,
             dice: random.Random) -> None:
        """A dump goes into an empty table, and a row at another server."""
        table = f"bulk_{next(self.tables)}"
        loader.query(f"CREATE TABLE {table} (id INT PRIMARY KEY,"
                     " list VARCHAR(20), KEY (list))")
        self.look(rival, schema.key_of(table, 0))
        both = threading.Barrier(2)

        def insert(session: Session, kind: str, rows: int) -> None:
            element = next(self.elements)
            with contextlib.suppress(Lost, SqlError), \
                    session.transaction(kind) as one:
                one.steps += [Append(schema.key_of(table, row), element)
                              for row in range(rows)]
                session.query("BEGIN")
                session.query(f"INSERT INTO {table} VALUES " + ", ".join(
                    f"({row}, '{element}')" for row in range(rows)))
                with contextlib.suppress(threading.BrokenBarrierError):
                    both.wait(0.2)
                session.commit()

        beside = threading.Thread(target=insert, args=(rival, "rival", 1),
                                  daemon=True)
        beside.start()
        insert(loader, "bulk", dice.randint(2, 20))
        beside.join()
