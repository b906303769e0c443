# Follows the MariaDB section of README.md, with the commands and lines that it has there.
import re
import shutil

from steps import demand, step

from .machine import ROOT, check_replication

# No service manager runs on these machines. This one starts the command of Debian's unit.
SYSTEMCTL = r"""#!/bin/bash
set -e
[ "$1" = restart ] && [ "${2%.service}" = mariadb ]
[ ! -e /run/mariadb-wsrep-new-cluster ] || { set -a; . /run/mariadb-wsrep-new-cluster; }
unit=$(sed -z 's/\\\n//g' /lib/systemd/system/mariadb.service)
command=$(sed -n 's|^ExecStart=/bin/sh -c "\(.*\)"$|\1|p' <<<"$unit")
setsid setpriv --reuid=mysql --regid=mysql --clear-groups sh -c "${command:?}" </dev/null >>LOG 2>&1 &
"""


def follow_readme(site):
    """README.md's steps make a cluster of three stock Debian servers"""
    section = (ROOT / "README.md").read_text().split("\n## MariaDB\n")[1].split("\n## ")[0]
    blocks = re.findall(r"^```\w+\n(.*?)^```", section, re.M | re.S)
    demand(f"the section has the four steps that this test knows, not {len(blocks)}", len(blocks) == 4)
    build, install, bootstrap, restart = blocks
    machines = site.servers(3)
    for machine in machines:
        machine.install_data()
        machine.write("/usr/local/sbin/systemctl", SYSTEMCTL.replace("LOG", f"{machine.folder}/log"), 0o755)
        machine.write("/usr/local/sbin/sudo", '#!/bin/sh\nexec "$@"\n', 0o755)  # all runs as root
        demand("Debian's bind-address is in force",
               "--bind-address=127.0.0.1" in machine.run("my_print_defaults --mysqld"))
    with step("1. the package and the servers' folders are made"):
        machines[0].run(f"cd '{ROOT}'; rm -rf cluster build/release/*.deb\n{build}")
    clone = machines[0].path(ROOT)
    with step("2. they are installed"):
        for machine in machines:
            for file in clone.glob("build/release/hauberk-wsrep_*.deb"):
                shutil.copy(file, machine.folder)
            shutil.copytree(clone / "cluster" / machine.name, machine.folder / machine.name)
            machine.run(f"cd '{machine.folder}'\n" + install.replace("db1", machine.name))
    for size, machine in enumerate(machines, 1):
        with step(f"{3 if size == 1 else 4}. {machine.name} is synced"):
            machine.run("PATH=/usr/local/sbin:$PATH\n" + (bootstrap if size == 1 else restart))
            machine.wait_synced(size)
    with step("rows reach all servers, over TLS"):
        check_replication(machines)
        for machine in machines:
            options = machine.query("SELECT @@wsrep_provider_options")[0][0]
            demand(f"{machine.name} encrypts", re.search(r"socket\.ssl = yes", options, re.I))
    with step("hauberk doctor finds nothing to change, but perhaps the clock"):
        said = machines[0].run(f"'{ROOT}/build/release/bin/hauberk' doctor --config /etc/mysql/my.cnf")
        has_warning = re.search(r"^(bad|warning +(?! |clock))", said, re.M)
        demand(f"no warning in: {said}", "wsrep_sync_wait" in said and not has_warning)
