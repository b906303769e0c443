# The command line of tests/mariadb/run.sh.
import argparse, pathlib, signal, sys

import faults, faults.absence, faults.copying, faults.divergence, faults.fragments, faults.leaving, faults.pressure, faults.security
import faults.keys
import faults.lag
import faults.large
import faults.leases
import faults.patience
import faults.aborted_streams
import faults.alters
import faults.nonblocking
import faults.backups
import faults.balancers
import faults.change_over
import faults.conflicts
import faults.cut_off
import faults.ddl_ends
import faults.ddl_sessions
import faults.donors
import faults.encrypted_tables
import faults.exports
import faults.first_start
import faults.forcing
import faults.gtids
import faults.history_log
import faults.maintenance
import faults.own_data
import faults.positions
import faults.random_ddl
import faults.restoring
import faults.schema_changes
import faults.settings
import faults.verdicts
import faults.volumes
import faults.workloads
import faults.sources
from booted import command as booted
from chaos import command as chaos, cuts, durable
import faults.standing_still
import faults.hidden_ddl
from client import Lost, SqlError
from cluster import Cluster
from machines import command as machines
from option_lines import OWN_LIST, check_options
from steps import Failed, tell
from story import tell_story
from switch import tell_switch
from tools import check_tools


def options():
    parser = argparse.ArgumentParser(prog="tests/mariadb/run.sh",
                                     description="Three MariaDB servers on loopback with a wsrep provider.")
    parser.add_argument("--keep", action="store_true", help="the servers' folder stays, with their logs")
    parser.add_argument("--linger", action="store_true", help="after a failure the servers run on until Ctrl-C, for a debugger")
    parser.add_argument("--plain", action="store_true", help="the group does without TLS")
    parser.add_argument("--config", default="", help="more lines of my.cnf, separated by |")
    parser.add_argument("--options", default="", help="more of wsrep_provider_options")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("story", help="from the first start to one after all were stopped").add_argument("provider")
    switch = commands.add_parser("switch", help="from Galera's provider to this one and back")
    switch.add_argument("provider")
    switch.add_argument("--galera", default="/usr/lib/galera/libgalera_smm.so", help="Galera's provider")
    commands.add_parser("tools", help="what monitors and cluster managers read, with their real programs").add_argument("provider")
    lines = commands.add_parser("options", help="a server starts with good lines of options, and refuses bad ones")
    lines.add_argument("provider")
    lines.add_argument("list", nargs="?", type=pathlib.Path, default=OWN_LIST, help="a file like option_lines.tsv")
    commands.add_parser("faults", help="lists the faults, and what has to come out")
    one = commands.add_parser("fault", help="one fault, or all")
    one.add_argument("name", choices=["all", *faults.known], metavar="NAME")
    one.add_argument("provider")
    for name, help in (("seconds", "how long the fault lasts"), ("megabytes", "of a large transaction"), ("count", "of reads"),
                       ("seed", "for what is left to chance")):
        one.add_argument(f"--{name}", type=int, help=help)
    one.add_argument("--older", help="another provider, for `mixed` and `older-folders`")
    chaos.add_arguments(commands.add_parser("chaos", help="random faults under load; the recorded history is checked"))
    cuts.add_arguments(commands.add_parser("cuts", help="hiccups of the network, and halves that go on"))
    durable.add_arguments(commands.add_parser("durable", help="certain power cuts, with and without pc.durable"))
    machines.add_arguments(commands.add_parser("machines", help="how a cluster comes up on Debian machines in network namespaces"))
    booted.add_arguments(commands.add_parser("booted", help="the packages on Debian machines that run systemd"))
    return parser.parse_args()


def run(given, test, config="", options="", tls=True, **how):
    """Whether it passes; a failure is told with the servers' logs."""
    cluster = Cluster(given.provider, tls=tls and not given.plain, config=config + "\n" + given.config.replace("|", "\n"),
                      options=";".join(filter(None, (options, given.options))), keep=given.keep, **how)
    try:
        test(cluster)
        return True
    except (Failed, Lost, SqlError) as error:
        tell(error, cluster)
        if given.linger:
            print(f"they run on, in {cluster.folder}, until Ctrl-C", file=sys.stderr, flush=True)
            signal.pause()
        return False
    finally:
        cluster.close()


def run_faults(given):
    chosen = [one for one in faults.known.values() if given.name in ("all", one.name)]
    if given.name == "all" and not given.older:
        print("mixed and older-folders are left out: no --older names the other provider", flush=True)
        chosen = [one for one in chosen if one.name not in ("mixed", "older-folders")]
    results = {}
    for one in chosen:
        print(f"=== {one.name}: {one.promise}", flush=True)
        results[one.name] = run(given, lambda cluster: one.test(cluster, given), **one.cluster)
    if len(chosen) > 1:
        print("===", *(f"{'passed' if passed else 'FAILED'}  {name}" for name, passed in results.items()), sep="\n")
    return all(results.values())


def main():
    given = options()
    if given.command == "chaos": sys.exit(chaos.main(given))
    if given.command == "cuts": sys.exit(cuts.main(given))
    if given.command == "durable": sys.exit(durable.main(given))
    if given.command == "machines": return machines.main(given)
    if given.command == "booted":
        return booted.main(given)
    if given.command == "story": return run(given, tell_story)
    if given.command == "switch": return run(given, lambda cluster: tell_switch(cluster, given.galera))
    if given.command == "tools": return run(given, check_tools)
    if given.command == "options": return run(given, lambda cluster: check_options(cluster, given.list), count=1)
    if given.command == "fault": return run_faults(given)
    for one in faults.known.values(): print(f"{one.name:14} {one.promise}")
    return True


if __name__ == "__main__": sys.exit(not main())
