# A client that asks one thing a hundred times a second, and how long the slowest answer took. It is a process of its own:
# a thread would also measure how long it waits for the test's other threads.
import json, select, subprocess, sys, time

from client import Client
from steps import demand


class Asker:
    def __init__(self, server, statement="SELECT COUNT(*) FROM hauberk.hot"):
        self.server, self.statement, self.answers = server, statement, []
        self.process = subprocess.Popen([sys.executable, "-B", __file__, server.folder / "sock", server.cluster.password, statement],
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.process.stdout.readline()  # it is connected, or has failed

    def __enter__(self): return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def end(self):
        """The slowest answer: how long it took, and when it was asked for."""
        said, failure = self.process.communicate()
        demand(f"{self.server.name} answers '{self.statement}' each time: {failure[-500:]}", self.process.returncode == 0)
        self.answers = [tuple(one) for one in json.loads(said)]
        return max(self.answers)

    def slowest_beyond(self, other):
        """Seconds beyond what the other one's answers took at the same time."""
        def least(began, ended):
            return max((took for took, when in other.answers if when < ended and when + took > began), default=0.0)
        return max((took - least(began, began + took) for took, began in self.answers if took > 0.005), default=0.0)


def ask(path, password, statement):
    """Until its standard input ends."""
    answers = []
    with Client(path, password=password) as client:
        print(flush=True)
        while not answers or not select.select([sys.stdin], [], [], 0.01)[0]:
            began = time.monotonic()
            client.query(statement)
            answers.append((time.monotonic() - began, began))
    json.dump(answers, sys.stdout)


if __name__ == "__main__": ask(*sys.argv[1:])
