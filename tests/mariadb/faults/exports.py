# A build of MariaDB that lacks a name which the provider looks up.
import pathlib

from faults import fault
from steps import demand, step


def without(cluster, program, name):
    """A copy of the program, in which that name is spelled otherwise."""
    whole = pathlib.Path(program).read_bytes()
    word = name.encode() + b"\0"
    demand(f"{program} has {name}", word in whole)
    copy = cluster.folder / "mariadbd"
    copy.unlink(missing_ok=True)
    copy.write_bytes(whole.replace(word, word[:-2] + b"9\0"))
    copy.chmod(0o755)
    return str(copy)


@fault("missing-names", "a server that lacks a name which safety needs does not start;"
       " of another name it warns once")
def missing_names(cluster, _):
    third, stock = cluster.servers[2], cluster.program
    third.stop()
    for name, config in (("opt_bin_log", ""), ("_Z15wsrep_init_gtidv", "wsrep_gtid_mode=ON")):
        with step(f"without {name} n3 says why it does not start"):
            cluster.program, third.config = without(cluster, stock, name), config
            before = len(third.log())
            third.start()
            third.wait_end()
            errors = [line for line in third.log()[before:].splitlines() if "[ERROR]" in line]
            demand(f"with exit code 1, not {third.process.returncode}", third.process.returncode == 1)
            demand(f"its first error names it: {errors}", errors and name in errors[0])
    with step("without wsrep_gtid_mode that name is one warning, and n3 joins"):
        third.config = ""
        before = len(third.log())
        third.start()
        cluster.wait_synced()
        demand("one line", third.log()[before:].count("does not export") == 1)
    demand("nothing is said of a stock server", "does not export" not in cluster.servers[0].log())
