# sqlite_story.py BIN: examples/replicated_sqlite.cpp through kills under load, a copy, a backup, a restore.
import concurrent.futures
import json
import os
import pathlib
import random
import shutil
import sqlite3
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "bench" / "service"))
from members import NAMES, three_members  # noqa: E402

TOOL, PROGRAM = f"{sys.argv[1]}/hauberk", f"{sys.argv[1]}/replicated_sqlite"
ALL_ROWS = "SELECT i FROM t ORDER BY rowid"


def expect(got, wanted):
    assert wanted in got, f"{got!r} lacks {wanted!r}"


def remove_data(members, name):
    members.stop(name)
    for file in (members.folder / name).glob("data.sqlite*"):
        file.unlink()


def kill_under_load(members, first):
    acknowledged, last = [], random.randrange(20, 100)

    def write(name):
        for i in range(first + NAMES.index(name), first + 100_000, 3):
            if members.ask(name, f"INSERT INTO t VALUES ({i})") != "ok":
                break
            acknowledged.append(str(i))
            members.ask(name, "INSERT OR ROLLBACK INTO t VALUES (NULL)")
            if len(acknowledged) > last:
                break
        for one in NAMES:
            members.running[one].kill()

    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(write, NAMES))
    for name in NAMES:
        members.kill(name)
        members.start(name, PROGRAM)
    members.await_all_well()
    a, b, c = (members.ask(name, ALL_ROWS).split() for name in NAMES)
    assert a == b == c and len(set(a)) == len(a) and set(a) > set(acknowledged) and len(acknowledged) > last


def differ_and_repair(members, key):
    members.stop("c")
    edited = sqlite3.connect(members.folder / "c" / "data.sqlite")
    edited.executescript("DELETE FROM t WHERE i = -1")
    edited.close()
    members.start("c", PROGRAM)
    assert members.ask("a", "DELETE FROM t WHERE i = -1 RETURNING i") == "ok -1"
    deadline = time.monotonic() + 60
    while "c differs from a in its results" not in (said := members.run_tool("a", "status")).stdout:
        assert time.monotonic() < deadline, said
        time.sleep(0.1)
    assert said.returncode == 8
    history = members.folder / "a" / "hauberk.history"
    commands = subprocess.check_output([TOOL, "log", "--commands", "--key-file", key, history], text=True)
    assert commands.endswith(" DELETE FROM t WHERE i = -1 RETURNING i\n"), commands[-500:]
    assert "hsm" not in commands
    remove_data(members, "c")
    members.start("c", PROGRAM)
    members.await_all_well()


def back_up(members, file, key):
    def check(*more):
        return subprocess.run([TOOL, "backup", "--check", *more], capture_output=True, text=True)

    expect(members.run_tool("b", "backup", f"{members.folder}/b/data.sqlite").stderr, "no earlier backup")
    made = members.run_tool("b", "backup", file, "--json")
    assert made.returncode == 0 and json.loads(made.stdout)["encrypted"], made
    content = pathlib.Path(file).read_bytes()
    assert b"CREATE TABLE" not in content
    expect(check(file).stderr, "--key-file")
    expect(check(file, "--key-file", key).stdout, "is a whole backup")
    pathlib.Path(file + ".cut").write_bytes(content[:-1])
    assert check(file + ".cut", "--key-file", key).returncode == 3


with three_members(TOOL) as members:
    key, backup = members.folder / "key", f"{members.folder}/backup"
    key.write_text(os.urandom(32).hex())
    key.chmod(0o600)
    members.more_options = f"gcache.encryption_key_file={key}; service.encrypt_snapshots=yes"
    before = sqlite3.connect(members.folder / "a" / "data.sqlite")
    before.executescript("CREATE TABLE t (i NOT NULL); INSERT INTO t VALUES (-1)")
    before.close()
    for name in NAMES:
        members.start(name, PROGRAM)
    members.await_all_well()
    for line in ("INSERT INTO t VALUES (random())", "DELETE FROM hauberk", "COMMIT",
                 "CREATE TABLE temp.u (i)", "INSERT INTO t VALUES (0); nonsense", "SELECT 1; DELETE FROM t",
                 "CREATE TABLE s (i INTEGER PRIMARY KEY AUTOINCREMENT); INSERT INTO s VALUES (NULL); "
                 f"UPDATE sqlite_sequence SET seq = {2 ** 63 - 1}; INSERT INTO s VALUES (NULL)",
                 f"INSERT INTO t (rowid, i) VALUES ({2 ** 63 - 1}, 0)"):
        expect(members.ask("b", line), "error: ")
    assert members.ask("c", ALL_ROWS) == "ok -1"
    for first in (0, 100_000):
        kill_under_load(members, first)

    rows = members.ask("a", ALL_ROWS)
    back_up(members, backup, key)
    assert members.ask("a", "DELETE FROM t") == "ok"
    remove_data(members, "c")
    members.stop("b")
    members.stop("a")
    expect(members.run_tool("b", "backup", backup).stderr, "no service runs")
    shutil.copy(backup, members.folder / "c" / "hauberk.snapshot")
    members.start("c", PROGRAM, "pc.restored=yes; pc.bootstrap=force")
    assert members.ask("c", ALL_ROWS) == rows
    for name in "ab":
        members.start(name, PROGRAM)
        assert members.ask(name, ALL_ROWS) == rows
    members.await_all_well()
    assert not list(members.folder.glob("?/hauberk.snapshot*"))
    assert not any("differs from" in members.log(name) for name in NAMES)
    differ_and_repair(members, key)
