# A client that repeats some statements at a steady pace, and goes on after errors.
import contextlib
import itertools
import random
import time

from client import Lost, SqlError
from writer import Writer

PAUSE = 0.02  # seconds between two turns


class Job(Writer):
    """In a statement, {n} is the number of the turn, and {a} and {b} are small numbers by chance.

    `acknowledged` has the turns in which all statements have succeeded, and `refused` counts the errors.
    """

    def __init__(self, server, *statements):
        self.statements = statements
        super().__init__(server)

    def run(self):
        turns = itertools.count(100_000 * self.number)
        while not self.stopping:
            time.sleep(PAUSE)
            with contextlib.suppress(Lost, SqlError), self.server.connect(database="hauberk") as client:
                while not self.stopping:
                    self.take_turn(client, next(turns))
                    time.sleep(PAUSE)

    def take_turn(self, client, turn):
        values = {"n": turn, "a": random.randint(1, 10), "b": random.randint(1, 14)}
        try:
            for one in self.statements:
                client.query(one.format(**values))
        except SqlError as error:
            self.refused[error.code] = self.refused.get(error.code, 0) + 1
            client.query("ROLLBACK")
        else:
            self.times.append(time.monotonic())
            self.acknowledged.append(turn)

    def lacks(self, server, select):
        """The acknowledged turns that are not among the numbers which it selects."""
        rows = server.query(select, sync=True, database="hauberk")
        return set(self.acknowledged) - {int(number) for number, in rows}


def inserts(server, *more):
    """A job whose rows `check` finds."""
    return Job(server, f"INSERT INTO written (writer, number) VALUES ({Job.count + 1}, {{n}})", *more)
