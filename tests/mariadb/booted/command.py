# The command `booted` of tests/mariadb/run.sh.
import signal
import subprocess
import sys

from chaos.system import Broken, withdraw
from client import Lost, SqlError
from steps import Failed, step

from . import clusters, packages, pages
from .machine import Site

SUITES = {"12": "bookworm", "13": "trixie"}
TESTS = {"contents": packages.contents, "readme": clusters.three_servers,
         "arbitrator": clusters.two_servers_and_arbitrator, "upgrade": clusters.upgrade,
         "galera": clusters.from_galera, "archive": clusters.from_archive}


def add_arguments(parser):
    parser.add_argument("debian", choices=SUITES)
    parser.add_argument("--only", nargs="+", choices=TESTS, default=list(TESTS))
    parser.add_argument("--built", action="store_true", help="with the packages of the last run")


def build(suite, folders):
    folders.mkdir(parents=True, exist_ok=True)
    with step("the packages of HEAD are built, as the README says"), open(folders / "log", "w") as log:
        if subprocess.run([pages.ROOT / "tests/mariadb/booted/folders.sh", suite, folders], text=True,
                          input=pages.readme()[0], stdout=log, stderr=log).returncode != 0:
            sys.exit(f"see {folders / 'log'}")


def passes(test, site):
    try:
        test(site)
        return True
    except (Failed, Broken, Lost, SqlError) as error:
        for machine in site.machines:
            lines = [line for line in machine.log().splitlines() if not line.startswith(" ")]
            print(f"--- the journal of {machine.name} ends so:", *lines[-30:], sep="\n", file=sys.stderr)
        print(f"FAILED: {error}", file=sys.stderr, flush=True)
        return False
    finally:
        site.close()


def main(given):
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # the machines are closed then, too
    folders = pages.ROOT / "build/booted" / given.debian
    if not given.built:
        build(SUITES[given.debian], folders)
        if "archive" in given.only:
            script = pages.installing("Other systems", 2)[0]
            subprocess.run(["bash", "-ec", script], cwd=pages.ROOT, check=True)
    withdraw()
    results = {}
    for name in given.only:
        print(f"=== {name}: {TESTS[name].__doc__}", flush=True)
        results[name] = passes(TESTS[name], Site(folders, given.keep))
    print("===", *(f"{'passed' if ok else 'FAILED'}  {name}" for name, ok in results.items()), sep="\n")
    return all(results.values())
