#!/usr/bin/env python3
# Fails if a page in docs/reference lists other options, metrics, status variables, commands, flags or exit
# codes than the code has. It asks the built tool and library where it can, and reads sources for the rest.
#
#   tests/consumer/reference_pages.py TOOL SHARED_LIBRARY
import ctypes
import json
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
BOOLEAN = "yes, no, true, false, on, off, 1 or 0"  # the page says "a boolean"
PATIENCE = 20  # seconds


def sections(page):
    """The text below each heading."""
    parts = re.split(r"^#+ (.*)$", (SOURCE / "docs/reference" / page).read_text(), flags=re.M)
    return dict(zip(parts[1::2], parts[2::2]))


def rows(text, *columns):
    """The cells of the rows of all tables that have these columns."""
    found = []
    for table in re.findall(r"(?:^\|.*\n)+", text, re.M):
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


class Product:
    def __init__(self, tool, library):
        self.tool, self.library = tool, ctypes.CDLL(library)

    def output(self, *arguments):
        return subprocess.run([self.tool, *arguments], check=True, capture_output=True, text=True).stdout

    def call(self, function, *arguments, returns=ctypes.c_char_p):
        result, error = returns(), ctypes.create_string_buffer(2048)  # a hauberk_error: code, then text
        if getattr(self.library, function)(*arguments, ctypes.byref(result), error) != 0:
            sys.exit(f"{function}: {ctypes.string_at(ctypes.addressof(error) + 4).decode()}")
        return result

    def option(self, options, key):
        return self.call("hauberk_get_option", options.encode(), key.encode()).value.decode()

    def prometheus_text(self):
        """Of a node with a certificate and a history file, which leaves no metric out."""
        with tempfile.TemporaryDirectory() as folder:
            self.output("certs", "--ca", "--node", "a", "b", "--dir", folder)
            with socket.socket() as free:
                free.bind(("127.0.0.1", 0))
                address = f"127.0.0.1:{free.getsockname()[1]}"
            first = self.join(folder, "a", f"pc.bootstrap=yes; gmcast.listen_addr={address}")
            second = self.join(folder, "b", f"gmcast.peers={address}; gmcast.listen_addr=127.0.0.1:0")
            deadline = time.monotonic() + PATIENCE
            while True:
                text = self.call("hauberk_get_prometheus", first).value.decode()
                is_complete = "_history_file_start" in text and "_peer_certificates_end" in text
                if is_complete or time.monotonic() > deadline:
                    break
                time.sleep(0.05)
            for group in second, first:
                self.library.hauberk_close(group)
            return text

    def join(self, folder, name, more):
        pathlib.Path(folder, name).mkdir()
        options = (f"group.name=pages; node.name={name}; node.state_dir={folder}/{name}; gcache.size=8M; "
                   f"socket.ssl_cert={folder}/{name}.pem; socket.ssl_key={folder}/{name}-key.pem; "
                   f"socket.ssl_ca={folder}/ca.pem; {more}")
        return self.call("hauberk_join", options.encode(), None, None, returns=ctypes.c_void_p)


def check_options(product):
    options = [json.loads(line) for line in product.output("options", "--json").splitlines()]
    table = page_rows("options.md", "option", "default", "allowed", "changes", "meaning")
    yield from differences(
        "options.md (key, default, allowed, changes)",
        [(row[0].strip("`"), row[1].strip("`"), row[2].replace("a boolean", BOOLEAN), row[3])
         for row in table],
        [(option["key"], option["default"], option["allowed"], option["changes"]) for option in options])

    keys = [option["key"] for option in options if option["key"] != "node.profile"]
    common = "socket.ssl_cert=a.pem; socket.ssl_key=a-key.pem; socket.ssl_ca=ca.pem; node.state_dir=a; "
    program = {(key, product.option(common + "group.name=pages", key)) for key in keys}
    server = {(key, product.option(common + "node.profile=mariadb", key)) for key in keys}
    table = page_rows("options.md", "option", "default")
    yield from differences("options.md (MariaDB's defaults)",
                           [(key.strip("`"), value.strip("`")) for key, value in table], server - program)


def check_metrics(product):
    text = product.prometheus_text()
    header = (SOURCE / "include/hauberk/metrics.hpp").read_text().split("struct HAUBERK_API metrics {")[1]
    members = set(re.findall(r"^  [\w:]+ (\w+)(?: = \w+|\{\})?;", header, re.M)) - {"group", "node"}  # labels
    table = page_rows("metrics.md", "Prometheus", "C++", "type", "meaning")
    yield from differences("metrics.md (name, type)",
                           [(row[0].strip("`"), row[2]) for row in table if row[0]],
                           re.findall(r"^# TYPE (\w+) (\w+)$", text, re.M))
    yield from differences("metrics.md (C++)", [name for row in table for name in names(row[1])], members)
    yield from differences("metrics.md (reasons)",
                           [row[0].strip("`") for row in page_rows("metrics.md", "reason", "meaning")],
                           re.findall(r'reason="(\w+)"', text))


def check_status():
    code = "".join(path.read_text() for path in (SOURCE / "src/wsrep").rglob("status.cpp"))
    table = page_rows("status.md", "variable", "meaning")
    yield from differences("status.md", [name for row in table for name in names(row[0])],
                           ["wsrep_" + name for name in re.findall(r'\badd\(\s*"(\w+)"', code)])


def help_texts(product, *command):
    """Pairs of a command and its help, for all commands below this one."""
    listed = product.output(*command, "--help").partition("\nSubcommands:\n")[2].partition("\n\n")[0]
    for name in re.findall(r"^  ([\w-]+)", listed, re.M):
        yield " ".join(["hauberk", *command, name]), product.output(*command, name, "--help")
        yield from help_texts(product, *command, name)


def check_commands(product):
    in_code = dict(help_texts(product))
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
                           re.findall(r"^  (\d+)  ", product.output("--help"), re.M))


def main():
    if len(sys.argv) != 3:
        sys.exit("usage: reference_pages.py TOOL SHARED_LIBRARY")
    product = Product(*sys.argv[1:])
    wrong = [*check_options(product), *check_metrics(product), *check_status(), *check_commands(product)]
    print("\n".join("docs/reference/" + line for line in wrong) or "docs/reference agrees with the code")
    sys.exit(1 if wrong else 0)


main()
