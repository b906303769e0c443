# A client that asks one thing a hundred times a second, and how long the slowest answer took. It is a process of its own:
# a thread would also measure how long it waits for the test's other threads.
import json, pathlib, select, subprocess, sys, time

from client import Client
from steps import demand


class Asker:
    def __init__(self, server, statement="SELECT COUNT(*) FROM hauberk.hot"):
        self.server, self.statement, self.answers, self.queued = server, statement, [], []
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
        answers, self.queued = json.loads(said)
        self.answers = [tuple(one) for one in answers]
        return max(self.answers)

    def slowest_beyond(self, other):
        """Seconds beyond the wait for a core, or beyond what the other one's answers took at the same time."""
        def least(began, ended):
            return max((took for took, when in other.answers if when < ended and when + took > began), default=0.0)
        return max((took - max(queued, least(began, began + took))
                    for (took, began), queued in zip(self.answers, self.queued) if took > 0.005), default=0.0)


def waited_for_core(threads):
    """Seconds in which these could have run, and others ran instead. Waiting for a lock is not among them."""
    try:
        return sum(int(pathlib.Path(f"/proc/{one}/schedstat").read_text().split()[1]) for one in threads) / 1e9
    except OSError:
        return 0.0


def ask(path, password, statement):
    """Until its standard input ends."""
    answers, queued = [], []
    with Client(path, password=password) as client:
        threads = "self", client.value("SELECT TID FROM information_schema.PROCESSLIST WHERE ID = CONNECTION_ID()")
        print(flush=True)
        while not answers or not select.select([sys.stdin], [], [], 0.01)[0]:
            before, began = waited_for_core(threads), time.monotonic()
            client.query(statement)
            answers.append((time.monotonic() - began, began))
            queued.append(waited_for_core(threads) - before)
    json.dump([answers, queued], sys.stdout)


if __name__ == "__main__": ask(*sys.argv[1:])
