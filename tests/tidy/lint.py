#!/usr/bin/env python3
# Runs clang-tidy (.clang-tidy) on what is new or changed since the newest commit that was found clean, tests too, and
# tells what it has against the new lines. Where no commit is known to be clean it begins with what stood six hours
# before the last one.
#
#   tests/tidy/lint.py [--minutes N] [--since COMMIT]
#   tests/tidy/lint.py FILE...
#
# After N minutes it begins nothing else: the next run goes on there. The changed files of a folder are looked at as one
# source, in a sixth of the time; the few checks that look at a main file alone then see nothing.
# FILE takes each source by itself and as a whole. What was clean is not looked at again until it, a header that it
# includes, what is new in them, or the rules change.

import argparse
import concurrent.futures
import hashlib
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD = ROOT / "build/lint"
CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME", pathlib.Path.home() / ".cache")) / "hauberk-lint"
RULES = [".clang-tidy", "tests/.clang-tidy"]


def output(*command, cwd=ROOT):
    return subprocess.run(command, cwd=cwd, check=True, stdout=subprocess.PIPE, text=True, errors="replace").stdout


def last_clean():
    """The newest commit with a mark in the cache; a run without one leaves it where it begins."""
    for commit in output("git", "rev-list", "HEAD").split():
        if (CACHE / commit).exists():
            return commit
    before = int(output("git", "show", "-s", "--format=%ct", "HEAD")) - 6 * 3600
    base = output("git", "rev-list", "-1", f"--before={before}", "HEAD").strip()
    base = base or output("git", "hash-object", "-t", "tree", "/dev/null").strip()
    (CACHE / base).touch()
    return base


def changed(base):
    """Of each source and header that differs from `base`: the new lines. What ends with .h is C."""
    lines = {}
    for line in output("git", "diff", "-U0", "--diff-filter=d", base, "--", "*.cpp", "*.hpp").splitlines():
        if line.startswith("+++ b/"):
            of_file = lines.setdefault(line[6:], [])
        elif hunk := re.match(r"@@ -\S+ \+(\d+)(?:,(\d+))? @@", line):
            first, count = int(hunk[1]), int(hunk[2] or 1)
            if count:
                of_file.append([first, first + count - 1])
    return {file: of_file for file, of_file in lines.items() if of_file}


def sources_of(new):
    """The changed sources, and one for each changed header that none of them names."""
    sources = {file for file in new if file.endswith(".cpp")}
    for header in sorted(new.keys() - sources):
        name = "/".join(header.split("/")[-2:])
        users = [file for file in output("git", "ls-files", "*.cpp").split() if name in (ROOT / file).read_text()]
        if users and not sources & set(users):
            sources.add(users[0])
    return sorted(sources)


def line_filters(new):
    """Each file by the end of the path on which the compiler finds it: a room's headers lie in a folder of links."""
    filters = []
    for file, lines in new.items():
        linked = re.sub(r"^src/(\w+)/", r"rooms/\1/\1/", re.sub(r"^include/", "/", file))
        filters += [{"name": name, "lines": lines} for name in sorted({file, linked})]
    return filters


def compile_commands():
    """Of each source, up to the file, from a build folder that is configured and not built."""
    subprocess.run(["cmake/install-deps.sh", "clang", "clang-tidy"], cwd=ROOT, check=True)
    output("cmake", "-S", ".", "-B", BUILD, "-G", "Ninja", "-DCMAKE_C_COMPILER=clang", "-DCMAKE_CXX_COMPILER=clang++",
           "-DHAUBERK_UNITY=OFF", "-DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON")
    output("ninja", "-C", BUILD, "generated/proto/hauberk.pb.h", "generated/proto/wsrep.pb.h")
    known = {}
    for entry in json.loads((BUILD / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        known.setdefault(os.path.relpath(entry["file"], ROOT), tuple(words[:words.index("-o")]))
    return known


def united(files):
    """One source that includes them all, in a folder with the rules of theirs."""
    part = files[0].split("/")[0]
    one = BUILD / "units" / part / (re.sub(r"\W", "_", files[0]) + f"_and_{len(files) - 1}.cpp")
    one.parent.mkdir(parents=True, exist_ok=True)
    if (ROOT / part / ".clang-tidy").exists():
        shutil.copy(ROOT / part / ".clang-tidy", one.parent)
    one.write_text("".join(f'#include "{ROOT / file}"\n' for file in files))
    return one


def is_clean(files, command, rules, filters):
    source = united(files) if len(files) > 1 else ROOT / files[0]
    seen = output(*command, "-E", "-w", source, cwd=BUILD)
    asked = rules
    if filters:
        paths = set(re.findall(r'^# \d+ "(.*?)"', seen, re.MULTILINE))
        of_these = [one for one in filters if any(path.endswith(one["name"]) for path in paths)]
        if not of_these:
            return True
        asked = [*rules, "--line-filter=" + json.dumps(of_these)]

    # The mark stands for all that the verdict depends on, wherever the clone lies.
    code = re.sub(r"^(# \d+ .*)?\n", "", seen, flags=re.MULTILINE)
    everything = "\0".join([code, *((ROOT / one).read_text() for one in [*files, *RULES]), *asked])
    mark = CACHE / hashlib.sha256(everything.replace(str(ROOT), ".").encode()).hexdigest()
    if mark.exists():
        return True
    said = subprocess.run(["clang-tidy", "--quiet", *asked, source, "--", *command[1:]], cwd=BUILD,
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
    clean = said.returncode == 0
    if len(files) > 1 and "[clang-diagnostic-error]" in said.stdout:  # two of them have something of one name
        half = len(files) // 2
        clean = all([is_clean(some, command, rules, filters) for some in (files[:half], files[half:])])
    elif not clean:
        print(said.stdout, flush=True)
    if clean:
        mark.touch()
    return clean


def main():
    reader = argparse.ArgumentParser()
    reader.add_argument("--since", metavar="COMMIT")
    reader.add_argument("--minutes", type=float, default=float("inf"))
    reader.add_argument("files", nargs="*")
    asked = reader.parse_args()
    end = time.monotonic() + 60 * asked.minutes

    CACHE.mkdir(parents=True, exist_ok=True)
    rules, filters = [], []
    if asked.files:
        files = asked.files
    else:
        new = changed(asked.since or last_clean())
        # .cpp files are headers of their unit.
        files, filters = sources_of(new), line_filters(new)
        rules.append("--header-filter=/(src|tests|bench|examples|rooms|hauberk)/")
    known = compile_commands()
    built = [file for file in files if file in known]
    units = {}
    for file in built:
        units.setdefault((known[file], os.path.dirname(file) if filters else file), []).append(file)
    units = sorted(((of_unit, key[0]) for key, of_unit in units.items()), key=lambda unit: -len(unit[0]))

    def look(unit):
        return is_clean(*unit, rules, filters) if time.monotonic() < end else None

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        verdicts = list(pool.map(look, units))
    count = {said: sum(len(unit[0]) for unit, its in zip(units, verdicts) if its is said) for said in (True, False, None)}
    if count[True] == len(built) and not (asked.files or asked.since) and not output("git", "status", "--porcelain", "-uno"):
        (CACHE / output("git", "rev-parse", "HEAD").strip()).touch()
    print(f"lint: {count[True]} of {len(built)} sources are clean; {count[False]} are in units that are not; "
          f"{count[None]} are left for the next run; {len(files) - len(built)} are not part of this build")
    return 1 if count[False] else 0


if __name__ == "__main__":
    sys.exit(main())
