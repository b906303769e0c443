# A client's connection to one server, which records its transactions.
import contextlib
import time
from collections.abc import Iterator

from client import Client, Lost, SqlError

from . import schema
from .history import Append, Outcome, Read, Transaction, outcome_of
from .members import Database

NEVER = 3600  # a client does not give up: one that hangs is a finding


class Session:
    def __init__(self, server: Database, history: list[Transaction]) -> None:
        self.server, self.history = server, history
        self.client: Client | None = None
        self.settings = ""
        self.was_commit_sent = False

    def close(self) -> None:
        if self.client:
            self.client.close()
        self.client, self.settings = None, ""

    def query(self, text: str) -> list[tuple[str, ...]]:
        """After a lost connection the next statement gets a new one."""
        try:
            if not self.client:
                self.client = self.server.connect(database="chaos",
                                                  timeout=NEVER)
            return self.client.query(text)
        except Lost:
            self.close()
            raise

    @contextlib.contextmanager
    def transaction(self, kind: str, waits: bool = False,
                    fragment: int = 0) -> Iterator[Transaction]:
        """Its body ends with `commit`. An error ends it, and is recorded.

        A server that does not take the settings raises the error instead.
        """
        checks = int(kind != "bulk")
        settings = (f"SET wsrep_sync_wait={int(waits)},"
                    " wsrep_trx_fragment_unit='rows',"
                    f" wsrep_trx_fragment_size={fragment},"
                    f" unique_checks={checks}, foreign_key_checks={checks}")
        if settings != self.settings:
            self.settings = ""
            self.query(settings)
            self.settings = settings
        one = Transaction(self.server.name, time.monotonic(), waits=waits,
                          kind=kind)
        self.was_commit_sent = False
        try:
            yield one
            one.outcome = Outcome.ACKNOWLEDGED
        except (Lost, SqlError) as error:
            one.error = str(error)
            one.outcome = outcome_of(getattr(error, "code", None),
                                     self.was_commit_sent)
            self.roll_back()
        one.ended = time.monotonic()
        self.history.append(one)

    def roll_back(self) -> None:
        try:
            if self.client:
                self.query("ROLLBACK")
        except (Lost, SqlError):
            self.close()

    def commit(self, text: str = "COMMIT") -> None:
        """COMMIT, or a statement that commits by itself."""
        self.was_commit_sent = True
        self.query(text)

    def append(self, one: Transaction, step: Append) -> None:
        one.steps.append(step)
        self.query(schema.append(step))

    def read(self, one: Transaction, key: str) -> None:
        rows = self.query(schema.read(key))
        seen = schema.elements_of(rows[0][0]) if rows else ()
        one.steps.append(Read(key, seen))
