# What `hauberk log` shows of a real server's history file.
import collections
import concurrent.futures
import json
import re
import subprocess

from client import ROLLED_BACK, SqlError
from faults import fault
from faults.forcing import shown
from steps import demand, step, wait

IN_PARTS = "SET wsrep_trx_fragment_unit='rows', wsrep_trx_fragment_size=2"
DUPLICATE_KEY = 1062


def rows(word, count, filling="''"):
    return f"INSERT INTO hauberk.a SELECT CONCAT('{word}', seq), {filling} FROM hauberk.seq_1_to_{count}"


def run(server, *statements):
    """Returns the open connection."""
    client = server.connect()
    for one in statements:
        client.query(one)
    return client


def race(servers):
    """All insert the same keys, until certification has refused some. Returns how many keys there are."""
    def insert(client, key):
        try:
            client.query(f"INSERT INTO hauberk.a VALUES ('raced{key}', '')")
        except SqlError as error:
            if error.code not in ROLLED_BACK | {DUPLICATE_KEY}:
                raise

    def refused():
        return sum(int(one.status()["local_cert_failures"]) for one in servers)

    clients, keys = [one.connect() for one in servers], []
    with concurrent.futures.ThreadPoolExecutor() as pool:
        def once_more():
            keys.append(len(keys))
            list(pool.map(lambda client: insert(client, keys[-1]), clients))
            return refused() >= 5
        wait("certification has refused five transactions", once_more, every=0)
    return int(servers[0].value("SELECT COUNT(*) FROM hauberk.a WHERE v LIKE 'raced%'", sync=True))


def count(text):
    return collections.Counter(re.findall(r"^###   @1='([a-z]+)", text, re.M))


@fault("history-as-binlog", "hauberk log shows each committed row once, none that was rolled back, and marks "
       "those without an end")
def history_as_binlog(cluster, given):
    first, second, third = cluster.servers
    long_comment = f"COMMENT '{'c' * 600}'"
    with step("clients commit and roll back in several ways"):
        kept = [run(first, "CREATE TABLE hauberk.a (v VARCHAR(40) PRIMARY KEY, b LONGBLOB)", rows("plain", 1),
                    rows("large", 1, "REPEAT('x', 3000000)"),
                    f"CREATE TABLE hauberk.b (v VARCHAR(40) PRIMARY KEY) {long_comment} SELECT 'created' v",
                    "BEGIN", rows("saved", 1), "SAVEPOINT s", rows("undone", 1), "ROLLBACK TO s", "COMMIT"),
                run(first, "SET wsrep_trx_fragment_size=1000", rows("bytes", 50, "REPEAT('y', 700)")),
                run(second, IN_PARTS, rows("streamed", 9), "BEGIN", rows("rolledback", 6), "ROLLBACK"),
                run(second, IN_PARTS, "BEGIN", rows("before", 1), "SAVEPOINT far", rows("takenback", 6),
                    "ROLLBACK TO far", "COMMIT"),
                run(second, IN_PARTS, "BEGIN", rows("aborted", 6)),
                run(first, f"ALTER TABLE hauberk.a {long_comment}")]
        raced = race(cluster.servers)
    with step("n3 is killed within a transaction, and one of n2 stays open"):
        kept += [run(third, IN_PARTS, "BEGIN", rows("orphaned", 6)),
                 run(second, IN_PARTS, "BEGIN", rows("open", 4))]
        third.kill()
        first.wait_synced(2)
        first.query(rows("last", 1), sync=True)
        first.stop()
    path = first.folder / "data/hauberk.galera.cache"
    with step("the binary log commits the rows that the tables have, and no others"):
        text = shown(cluster, path)
        marked = re.compile(r"^BEGIN /\* position \d+: the file does not say.*?^ROLLBACK", re.M | re.S)
        undone = re.compile(r"^SAVEPOINT `far`(?:(?!^COMMIT).)*?^ROLLBACK TO `far`", re.M | re.S)
        demand("a savepoint and the rollback to it are in one transaction", undone.search(text))
        text = undone.sub("", text)
        committed, unknown = count(marked.sub("", text)), count("".join(marked.findall(text)))
        demand(f"the committed rows are right: {committed}", committed == {
            "plain": 1, "large": 1, "created": 1, "saved": 1, "before": 1, "bytes": 50, "streamed": 9,
            "raced": raced, "last": 1})
        demand(f"the rows of the open transaction are marked: {unknown}", unknown == {"open": 4})
    with step("the summaries and the messages say the same"):
        def log(*more):
            return subprocess.run([cluster.tool, "log", path, *more], capture_output=True, text=True,
                                  check=True).stdout
        counts = json.loads(log("--json"))["transactions"]
        demand(f"the counts fit: {counts}", counts["unknown"] == 1 and counts["rolled_back"] >= 3)
        demand("the summary has them", f"{counts['rolled_back']} rolled back, 1 without" in log())
        messages = log("--messages")
        demand("no message has such a row", not re.search(r"(rolledback|aborted|orphaned)\d", messages))
        demand("the open ones are marked", re.search(r"^\d+\? .*open1", messages, re.M))
