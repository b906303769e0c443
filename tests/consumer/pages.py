#!/usr/bin/env python3
# Runs the commands that README.md and the pages in docs/ show, as a reader would paste them: in the folder of a
# clean checkout, with the build that is there. The word behind a block's language says what to do with it:
#
#   ```sh run         one shell for all of a page's blocks, in their order; each has to succeed
#   ```text printed   these lines have to come before the next block runs. Their order, the order of their words and
#                     all numbers may differ; … stands for anything
#   ```sh night       a longer block, for --night
#
#   tests/consumer/pages.py BUILD_FOLDER [--night] [PAGE…]
#
# The ports 4567 to 4569 are replaced by free ones. Nothing that a page starts outlives this. It also follows the links
# of every page, those beside the code included.
import argparse
import os
import pathlib
import re
import resource
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
PATIENCE = 60  # seconds, for a block and for its lines


def all_pages():
    folders = ["docs", "examples", "bench", "proto", "src", "tests"]
    return ["README.md", *(page for folder in folders for page in sorted((SOURCE / folder).rglob("*.md")))]


def blocks(page, wanted):
    """Pairs of commands and the lines that they have to print."""
    found = []
    for word, text in re.findall(r"^```\w+ (\w+)\n(.*?)^```$", page.read_text(), re.M | re.S):
        if word == wanted:
            found.append((text, []))
        elif word == "printed" and found:
            found[-1][1].extend(text.splitlines())
    return found


def dead_links(page):
    """Links to files that are not there, or to headings that no page has."""
    def prose(path):
        return re.sub(r"^ *```.*?^ *```$", "", path.read_text(), flags=re.M | re.S)

    def anchors(path):
        titles = re.findall("^#+ (.*)$", prose(path), re.M)
        return {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in titles}

    for link in re.findall(r"\]\(([^):]+)\)", prose(page)):
        name, _, anchor = link.partition("#")
        target = page.parent / name if name else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            yield link


def free_ports():
    sockets = [socket.socket() for _ in range(3)]
    for one in sockets:
        one.bind(("127.0.0.1", 0))
    ports = {str(4567 + i): str(one.getsockname()[1]) for i, one in enumerate(sockets)}
    for one in sockets:
        one.close()
    return lambda text: re.sub(r"\b456[789]\b", lambda port: ports[port[0]], text)


def missing(lines, printed):
    """Those of the lines that were not printed yet."""
    def shape(line):
        return re.sub(r"\d+", "0", line)

    shapes = [shape(line) for line in printed.splitlines()]
    words = [sorted(line.split()) for line in shapes]

    def has_come(line):
        if "…" not in line:
            return sorted(shape(line).split()) in words
        pattern = ".*".join(map(re.escape, shape(line).split("…")))
        return any(re.fullmatch(pattern, one) for one in shapes)

    return [line for line in lines if not has_come(line)]


def wait_until(is_true, shell):
    end = time.monotonic() + PATIENCE
    while not is_true() and shell.poll() is None and time.monotonic() < end:
        time.sleep(0.05)
    return is_true()


def play(todo, checkout, work):
    """What is wrong with a page's blocks; nothing if all is well."""
    with_free_ports = free_ports()
    script = f"set -e\nwait_for() {{ until [ -e {work}/$1 ]; do sleep 0.05; done; }}\n"
    for number, (commands, _) in enumerate(todo):
        (work / f"block{number}").write_text(with_free_ports(commands))
        script += f"wait_for go{number}\n. {work}/block{number}\n: >{work}/done{number}\n"
    script += "wait_for the_end\n"
    output = work / "output"
    environment = dict(os.environ, HAUBERK=str(checkout / "build/release/bin/hauberk"))  # scripts build nothing then
    with output.open("w") as file:
        shell = subprocess.Popen(["bash", "-c", script], cwd=checkout, env=environment, start_new_session=True,
                                 stdin=subprocess.DEVNULL, stdout=file, stderr=subprocess.STDOUT)
    try:
        for number, (commands, lines) in enumerate(todo):
            (work / f"go{number}").touch()
            if not wait_until((work / f"done{number}").exists, shell):
                return f"this fails, or takes more than {PATIENCE} s:\n{commands}--- it printed:\n{output.read_text()}"
            lines = with_free_ports("\n".join(lines)).splitlines()
            if not wait_until(lambda: not missing(lines, output.read_text()), shell):
                return f"these lines did not come: {missing(lines, output.read_text())}\n--- but:\n{output.read_text()}"
        if " Killed " in output.read_text():
            return f"a shell tells of a process that was killed:\n{output.read_text()}"
        return None
    finally:
        try:
            os.killpg(shell.pid, signal.SIGKILL)
        except ProcessLookupError:
            pass
        shell.wait()


def cpu_seconds():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def main():
    global PATIENCE
    ask = argparse.ArgumentParser(description="Runs the commands that the pages show.")
    ask.add_argument("build", type=pathlib.Path, help="the build folder")
    ask.add_argument("pages", nargs="*", default=all_pages())
    ask.add_argument("--night", action="store_true", help="run the longer blocks, in a clone")
    asked = ask.parse_args()
    if asked.night:
        PATIENCE = 3000
    failed = played = 0
    with tempfile.TemporaryDirectory() as folder:
        checkout = pathlib.Path(folder) / "hauberk"
        if asked.night:
            subprocess.run(["git", "clone", "--quiet", SOURCE, checkout], check=True)
        else:
            others = shutil.ignore_patterns("build", ".git", ".cache")
            shutil.copytree(SOURCE, checkout, symlinks=True, ignore=others)
        (checkout / "build").mkdir()
        (checkout / "build/release").symlink_to(asked.build.resolve())
        for page in asked.pages:
            for link in dead_links(SOURCE / page):
                print(f"{os.path.relpath(SOURCE / page, SOURCE)}: this link leads nowhere: {link}")
                failed += 1
            todo = blocks(SOURCE / page, "night" if asked.night else "run")
            if not todo:
                continue
            began, used = time.monotonic(), cpu_seconds()
            wrong = play(todo, checkout, pathlib.Path(tempfile.mkdtemp(dir=folder)))
            took = f"{time.monotonic() - began:.0f} s, {cpu_seconds() - used:.0f} s of CPU time"
            print(f"{os.path.relpath(SOURCE / page, SOURCE)}: {wrong or f'blocks that work: {len(todo)}'}, {took}", flush=True)
            failed += bool(wrong)
            played += len(todo)
    sys.exit(0 if played and not failed else 1)


main()
