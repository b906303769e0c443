# The clients' threads: a moderate rate, and bursts around each fault.
import functools
import random
import threading
import time
from collections.abc import Callable

from client import NOT_READY, Lost, SqlError

from .alters import Alters
from .history import Outcome, Transaction
from .members import Database
from .session import Session
from .work import Work

CLIENTS_OF_A_SERVER = 2
BURST = 10  # times the rate
DDL_A_SECOND = 1.5
AFTER_FAILURE = 0.25  # seconds until a server that is away is tried again


class Load:
    def __init__(self, servers: list[Database], work: Work, rate: float,
                 seed: str, has_long_alters: bool = False) -> None:
        self.history: list[Transaction] = []
        self.work = work
        self.change = threading.Condition()
        self.is_running = self.is_over = False
        self.busy: set[str] = set()
        self.burst_ends = 0.0
        self.failure: Exception | None = None  # of a client's own code
        homes = servers * CLIENTS_OF_A_SERVER
        for number, home in enumerate(homes):
            self.add(f"client {number} of {home.name}", seed, servers,
                     rate / len(homes), functools.partial(self.on_rows, home))
        self.add("the client for DDL", seed, servers, DDL_A_SECOND,
                 self.work.on_tables)
        self.alters = Alters(work) if has_long_alters else None
        if self.alters:
            self.add_for_alters(self.alters, seed, servers, rate)

    def add_for_alters(self, alters: Alters, seed: str,
                       servers: list[Database], rate: float) -> None:
        self.add("the client for long ALTERs", seed, servers, 50, alters.alter)
        for number in range(3):
            self.add(f"client {number} of the closed tables", seed, servers,
                     rate / 12, alters.on_closed)
            self.add(f"client {number} of the table without a key", seed,
                     servers, rate / 4, alters.on_keyless)
        if "streaming" not in self.work.without:
            self.work.without = [*self.work.without, "streaming"]
            self.add("the client that streams", seed, servers, 0.5,
                     alters.streaming)

    def want_alter(self) -> None:
        if self.alters:
            self.alters.is_wanted.set()

    def add(self, name: str, seed: str, servers: list[Database], rate: float,
            act: Callable[[list[Session], random.Random], None]) -> None:
        sessions = [Session(one, self.history) for one in servers]
        dice = random.Random(f"{seed} {name}")

        def client() -> None:
            try:
                while self.take_turn(name):
                    pause = dice.expovariate(rate)
                    try:
                        act(sessions, dice)
                    except (Lost, SqlError):
                        pause += AFTER_FAILURE
                    self.rest(name, pause)
            except Exception as error:
                self.failure = error
            for one in sessions:
                one.close()

        threading.Thread(target=client, daemon=True).start()

    def on_rows(self, home: Database, sessions: list[Session],
                dice: random.Random) -> None:
        """Some writes are read at once, at any server."""
        one = self.work.on_rows(sessions[home.number - 1], dice)
        if one.error.startswith(f"error {NOT_READY}"):
            time.sleep(AFTER_FAILURE)
        elif (one.outcome is Outcome.ACKNOWLEDGED and one.appends()
              and dice.random() < 0.15):
            session = dice.choice(sessions)
            if not session.server.is_frozen:  # or all clients would end there
                self.work.look(session, one.appends()[-1].key)

    def take_turn(self, name: str) -> bool:
        with self.change:
            self.change.wait_for(lambda: self.is_running or self.is_over)
            self.busy.add(name)
            return not self.is_over

    def rest(self, name: str, seconds: float) -> None:
        with self.change:
            self.busy.discard(name)
            if not self.is_running:
                self.change.notify_all()
            is_burst = time.monotonic() < self.burst_ends
            self.change.wait(seconds / BURST if is_burst else seconds)

    def burst(self, seconds: float) -> None:
        """So that a fault meets transactions on their way."""
        with self.change:
            self.burst_ends = time.monotonic() + seconds
            self.change.notify_all()

    def run(self) -> None:
        with self.change:
            self.is_running = True
            self.change.notify_all()

    def pause(self, patience: float) -> list[str]:
        """Lets each end its transaction; returns those that cannot."""
        with self.change:
            self.is_running = False
            self.change.wait_for(lambda: not self.busy, patience)
            if self.failure:
                raise self.failure
            return sorted(self.busy)

    def end(self) -> None:
        with self.change:
            self.is_over = True
            self.change.notify_all()
