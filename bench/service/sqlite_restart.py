#!/usr/bin/env python3
# How long a member of examples/replicated_sqlite.cpp is away for a restart, and in how much memory.
import argparse
import pathlib
import time

from members import NAMES, Members, three_members

TEN_MEGABYTES = ("WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 10000) "
                 "INSERT INTO t SELECT printf('%1000d', i) FROM n")


def peak_megabytes(members: Members, name: str) -> float:
    status = pathlib.Path(f"/proc/{members.running[name].pid}/status").read_text()
    return int(status.split("VmHWM:")[1].split()[0]) * 1024 / 1e6


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("bin", help="the folder of hauberk and replicated_sqlite")
    parser.add_argument("--megabytes", type=int, default=1000)
    given = parser.parse_args()
    program, count = f"{given.bin}/replicated_sqlite", given.megabytes // 10
    with three_members(f"{given.bin}/hauberk") as members:
        def measure(name: str, what: str, began: float) -> None:
            members.start(name, program)
            assert members.ask(name, "SELECT max(rowid) FROM t") == f"ok {count * 10000}"
            print(f"{what}: {time.monotonic() - began:.2f} s, {peak_megabytes(members, name):.0f} MB")
            members.await_all_well()

        for name in NAMES:
            members.start(name, program)
        members.await_all_well()
        for number, line in enumerate(["CREATE TABLE t (text)"] + count * [TEN_MEGABYTES]):
            assert members.ask(NAMES[number % 3], line) == "ok"
        for end, what in ((members.stop, "stop and start"), (members.kill, "kill and start")):
            for name in NAMES:
                began = time.monotonic()
                end(name)
                measure(name, what, began)
        members.stop("c")
        for file in (members.folder / "c").glob("data.sqlite*"):
            file.unlink()
        measure("c", "copy", time.monotonic())
        print(f"the donor: {max(peak_megabytes(members, name) for name in 'ab'):.0f} MB")


if __name__ == "__main__":
    main()
