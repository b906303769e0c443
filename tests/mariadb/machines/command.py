# The command `machines` of tests/mariadb/run.sh.
import signal
import sys

from chaos.system import Broken, withdraw
from client import Lost, SqlError
from steps import Failed

from . import addresses, waiting, way_back
from .machine import Site

TESTS = {"loopback": addresses.loopback, "wrong-card": addresses.wrong_card,
         "nat": addresses.nat, "source-address": addresses.source_address, "bare-ipv6": addresses.bare_ipv6,
         "ipv6-only": addresses.ipv6_only, "one-name": addresses.one_name, "sst-tls": addresses.sst_tls,
         "namesakes": addresses.namesakes, "no-group": waiting.no_group, "no-donor": waiting.no_donor,
         "cut-off": waiting.cut_off, "galera": waiting.galera, "upgrade": addresses.upgrade,
         "way-back": way_back.three_servers, "way-back-arbitrator": way_back.with_arbitrator}


def add_arguments(parser):
    parser.add_argument("provider")
    parser.add_argument("--older", help="an older provider, for `upgrade`")
    parser.add_argument("--only", nargs="+", choices=TESTS, default=list(TESTS))


def passes(test, given):
    site = Site(given.provider, given.older, given.keep)
    try:
        test(site)
        return True
    except (Failed, Broken, Lost, SqlError) as error:
        for machine in site.machines:
            lines = [line for line in machine.log().splitlines() if not line.startswith(("\t", " ", "="))]
            print(f"--- the log of {machine.name} ends so:", *lines[-25:], sep="\n", file=sys.stderr)
        print(f"FAILED: {error}", file=sys.stderr, flush=True)
        return False
    finally:
        site.close()


def main(given):
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # the machines are closed then, too
    withdraw()
    results = {}
    for name in given.only:
        if name == "upgrade" and not given.older:
            print("upgrade is left out: no --older names the other provider", flush=True)
            continue
        print(f"=== {name}: {TESTS[name].__doc__}", flush=True)
        results[name] = passes(TESTS[name], given)
    print("===", *(f"{'passed' if ok else 'FAILED'}  {name}" for name, ok in results.items()), sep="\n")
    return all(results.values())
