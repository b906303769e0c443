# Clients that commit rows at each server all the time, whatever happens to it.
import threading
import time

from client import Lost, SqlError
from steps import demand, wait


class Load:
    def __init__(self, servers):
        self.servers, self.is_stopping = servers, False
        self.acknowledged = {server.name: [] for server in servers}
        servers[0].query("CREATE DATABASE shop")
        servers[0].query("CREATE TABLE shop.sold (server CHAR(3), number INT, PRIMARY KEY (server, number))")
        self.threads = [threading.Thread(target=self.write, args=[one], daemon=True) for one in servers]
        for thread in self.threads:
            thread.start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.is_stopping = True
        for thread in self.threads:
            thread.join(70)

    def write(self, server):
        number = 0
        while not self.is_stopping:
            try:
                with server.connect() as client:
                    while not self.is_stopping:
                        number += 1
                        client.query(f"INSERT INTO shop.sold VALUES ('{server.name}', {number})")
                        self.acknowledged[server.name].append(number)
                        time.sleep(0.01)
            except (Lost, SqlError):
                time.sleep(0.05)

    def check(self, servers=None):
        """These servers commit, and each has every row that any server has acknowledged. Returns how many."""
        for server in servers or self.servers:
            rows = self.acknowledged[server.name]
            wanted = len(rows) + 20
            wait(f"{server.name} commits", lambda: len(rows) >= wanted)
        promised = {(name, str(number)) for name, rows in self.acknowledged.items() for number in rows[:]}
        for server in servers or self.servers:
            lost = promised - set(server.query("SET STATEMENT wsrep_sync_wait=1 FOR SELECT * FROM shop.sold"))
            demand(f"{server.name} has all acknowledged rows, but lacks {sorted(lost)[:10]}", not lost)
        return len(promised)
