# counter_upgrade.py TOOL OLDER NEWER: two builds of examples/counter.cpp, node by node, forth and back.
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "bench" / "service"))
from members import NAMES, three_members  # noqa: E402

tool, older, newer = sys.argv[1:]
with three_members(tool) as members:
    total = 0
    for name in NAMES:
        members.start(name, older)
    members.await_all_well()
    for program, takes_copy in ((newer, False), (older, False), (newer, True), (older, True)):
        for name in NAMES:
            members.stop(name)
            if takes_copy and name == "a":  # so the donor has the other release
                (members.folder / name / "hauberk.snapshot").unlink()
                # The older release would apply the whole history instead.
                members.start(name, newer)
                assert members.ask(name, "") == str(total)
                members.stop(name)
            members.start(name, program)
            members.await_all_well()
            until = time.monotonic() + 2  # for a comparison of the members
            while time.monotonic() < until:
                total += 1
                assert members.ask(NAMES[total % 3], "1") == str(total)
    for name in NAMES:
        assert members.ask(name, "") == str(total)
        assert " error: " not in members.log(name) and "no commands" not in members.log(name)
    print(f"upgrade: a service has counted to {total}")
