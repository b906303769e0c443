#!/usr/bin/env python3
# Fails if a page in docs/reference lists other options, metrics, status variables, commands, flags or exit
# codes than the code has. With --write it writes the tables of options.md and metrics.md instead, and keeps
# the text around them. TABLES is the program built from reference_tables.cpp.
#
#   tests/consumer/reference_pages.py TABLES TOOL
#   tests/consumer/reference_pages.py TABLES --write    `cmake/build.sh release -- update_reference`
import difflib
import pathlib
import re
import subprocess
import sys

SOURCE = pathlib.Path(__file__).resolve().parents[2]
PAGES = SOURCE / "docs/reference"
GENERATED = ("options.md", "metrics.md")
TABLE = r"(?:^\|.*\n)+"


def output(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout


def sections(page):
    """The text below each heading."""
    parts = re.split(r"^#+ (.*)$", (PAGES / page).read_text(), flags=re.M)
    return dict(zip(parts[1::2], parts[2::2]))


def rows(text, *columns):
    """The cells of the rows of all tables that have these columns."""
    found = []
    for table in re.findall(TABLE, text, re.M):
        head, _, *body = ([cell.strip() for cell in line[1:-1].split("|")] for line in table.splitlines())
        if tuple(head) == columns:
            found += body
    return found


def page_rows(page, *columns):
    return rows("".join(sections(page).values()), *columns)


def names(cell):
    return re.findall(r"`([^`]+)`", cell)


def differences(what, in_page, in_code):
    if not in_code:
        yield f"{what}: this test found none in the code"
    for entry in sorted(set(in_code) - set(in_page)):
        yield f"{what}: the page lacks {entry}"
    for entry in sorted(set(in_page) - set(in_code)):
        yield f"{what}: the code does not have {entry}"
    for entry in sorted({entry for entry in in_page if in_page.count(entry) > 1}):
        yield f"{what}: the page repeats {entry}"


def with_tables(page, program):
    """The text of the page, with the code's table in place of the first table below the same heading."""
    tables = dict(re.findall(rf"^## (.*)\n({TABLE})", output(program, page), re.M))
    heads = {table.partition("\n")[0] for table in tables.values()}
    parts = re.split(r"^(?=## )", (PAGES / page).read_text(), flags=re.M)
    for at, part in enumerate(parts):
        heading = part.partition("\n")[0].removeprefix("## ")
        if heading in tables:
            old = re.search(TABLE, part, re.M)
            before, after = (part[:old.start()], part[old.end():]) if old else (part, "\n")
            parts[at] = before + tables.pop(heading) + after
        elif heads & set(part.splitlines()):
            sys.exit(f"docs/reference/{page}: the code has no section '{heading}'")
    if tables:
        sys.exit(f"docs/reference/{page}: add the heading '## {next(iter(tables))}'")
    return "".join(parts)


def check_tables(program):
    for page in GENERATED:
        lines = (PAGES / page).read_text().splitlines(), with_tables(page, program).splitlines()
        changes = "\n".join(difflib.unified_diff(*lines, "page", "code", n=0, lineterm=""))
        if changes:
            yield f"{page} differs from the code: run `cmake/build.sh release -- update_reference`\n{changes}"


def check_metric_members():
    header = (SOURCE / "include/hauberk/metrics.hpp").read_text().split("struct HAUBERK_API metrics {")[1]
    members = set(re.findall(r"^  [\w:]+ (\w+)(?: = \w+|\{\})?;", header, re.M))
    table = page_rows("metrics.md", "name", "C++ member", "type", "meaning")
    yield from differences("metrics.md (C++)", [name for row in table for name in names(row[1])],
                           members - {"group", "node", "refused", "waits_for"})  # the text describes these


def check_status():
    code = "".join(path.read_text() for path in (SOURCE / "src/wsrep").rglob("status.cpp"))
    table = page_rows("status.md", "variable", "meaning")
    yield from differences("status.md", [name for row in table for name in names(row[0])],
                           ["wsrep_" + name for name in re.findall(r'\badd\(\s*"(\w+)"', code)])


def help_texts(tool, *command):
    """Pairs of a command and its help, for all commands below this one."""
    listed = output(tool, *command, "--help").partition("\nSubcommands:\n")[2].partition("\n\n")[0]
    for name in re.findall(r"^  ([\w-]+)", listed, re.M):
        yield " ".join(["hauberk", *command, name]), output(tool, *command, name, "--help")
        yield from help_texts(tool, *command, name)


def check_commands(tool):
    in_code = dict(help_texts(tool))
    in_page = {title.strip("`"): text for title, text in sections("commands.md").items()
               if title.startswith("`hauberk ")}
    yield from differences("commands.md (sections)", list(in_page), in_code)
    yield from differences("commands.md (overview)",
                           [names(row[0])[0] for row in page_rows("commands.md", "command", "purpose")],
                           [command.split()[1] for command in in_code])
    yield from differences(
        "commands.md (flags)",
        [f"{command} {flag.split()[0]}" for command, text in in_page.items()
         for row in rows(text, "flag", "meaning") for flag in names(row[0])],
        [f"{command} {flag}" for command, text in in_code.items()
         for flag in re.findall(r"^  (?:-\w, ?)?(--[\w-]+)", text, re.M) if flag != "--help"])
    yield from differences("commands.md (exit codes)",
                           [row[0] for row in page_rows("commands.md", "code", "meaning")],
                           re.findall(r"^  (\d+)  ", output(tool, "--help"), re.M))


def main():
    if len(sys.argv) != 3:
        sys.exit("usage: reference_pages.py TABLES TOOL|--write")
    program, tool = sys.argv[1:]
    if tool == "--write":
        for page in GENERATED:
            (PAGES / page).write_text(with_tables(page, program))
        return
    wrong = [*check_tables(program), *check_metric_members(), *check_status(), *check_commands(tool)]
    print("\n".join("docs/reference/" + line for line in wrong) or "docs/reference agrees with the code")
    sys.exit(1 if wrong else 0)


main()
