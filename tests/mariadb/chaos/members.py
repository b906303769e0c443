# The two kinds of members: a MariaDB server, and an arbitrator.
from __future__ import annotations

import contextlib
import re
import subprocess
from typing import TYPE_CHECKING

import record
from client import Lost, SqlError
from cluster import Ports
from server import Server

from .service import Service

if TYPE_CHECKING:
    from .site import Site


class Database(Service, Server):
    def __init__(self, site: Site, number: int, ports: Ports) -> None:
        Server.__init__(self, site, number, ports)
        Service.__init__(self, self.name, number, self.folder, site.note)
        self.position = ""  # what the last start recovered
        self.blind_starts = 0
        self.damage: list[str] = []  # why a whole folder did not open

    def launch(self, *arguments: str) -> subprocess.Popen:
        """As systemd's unit does: with the position that it recovers.

        Without one it starts all the same. Only a copy that broke off
        excuses a folder that no engine opens.
        """
        known = self.log_size()
        # No purge: with an index on a virtual column it can keep MariaDB from ending.
        has_tables = (self.disk.folder / "ibdata1").exists()
        how = ["--innodb-force-recovery=2"] * (has_tables and self.cluster.shape.has_long_alters)
        self.begin(lambda: self.spawn("--wsrep-recover", *how)).wait()
        said = self.log_from(known)
        found = re.findall(r"Recovered position: (\S+)", said)
        self.position = found[-1] if found else ""
        if found:
            arguments += (f"--wsrep_start_position={self.position}",)
        is_damaged = not found and not self.is_half_copied()
        process = self.begin(lambda: self.spawn(*arguments))
        self.blind_starts += not found
        if is_damaged:
            errors = re.findall(r".*ERROR.*", said)[:2]
            self.damage.append(f"{self.name}: {errors}")
        self.note(f"{self.name} starts: {' '.join(arguments)}")
        return process

    def is_half_copied(self) -> bool:
        log = self.log()
        return log.rfind("--role 'joiner'") > log.rfind("SST succeeded")

    def is_in_doubt(self) -> bool:
        return record.is_in_doubt(self.disk.folder)

    def takes_write(self) -> bool:
        with contextlib.suppress(Lost, SqlError):
            self.query("UPDATE chaos.marks SET count = count + 1", timeout=10)
            return True
        return False

    def forwarded_bytes(self) -> int:
        """Since its start; 0 if it does not answer."""
        status = {} if self.is_frozen else self.status()
        return int(status.get("hauberk_forwarded_bytes", 0))

    def threads(self) -> str:
        """What its threads are doing, for the journal."""
        try:
            return str(self.query(
                "SELECT time, state, info FROM information_schema.processlist"
                " WHERE command != 'Sleep' OR user = 'system user'",
                timeout=5))
        except (Lost, SqlError) as error:
            return str(error)


class Arbitrator(Service):
    def __init__(self, site: Site, number: int) -> None:
        super().__init__("arb", number, site.folder / "arb", site.note)
        self.site = site
        (self.folder / "data").mkdir(parents=True)
        if site.tls:
            site.make_certificate(self.name)

    def command(self) -> list[str]:
        site = self.site
        peers = ",".join(f"{one.host}:{one.ports.group}"
                         for one in site.servers)
        options = [site.options, *site.tls_options(self.name)]
        if site.is_galera:
            return ["garbd", "--group=hauberk-test", f"--name={self.name}",
                    f"--address=gcomm://{peers}",
                    f"--options={';'.join(options)}"]
        options += ["group.name=hauberk-test", f"node.name={self.name}",
                    f"gmcast.peers={peers}", f"node.address={self.host}",
                    f"node.state_dir={self.disk.folder}", "pc.arbitrator=yes",
                    "gcs.fc_policy=demote", "pc.wait_prim_timeout=PT900S"]
        if site.tls:
            options.append("socket.ssl_identity=ca")
        return [str(site.tool), "node", "--stay",
                "--options", ";".join(options)]

    def launch(self, *arguments: str) -> subprocess.Popen:
        with open(self.folder / "error.log", "a") as log:
            process = self.begin(lambda: subprocess.Popen(
                self.command(), cwd=self.disk.folder, stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL, stderr=log,
                env=self.site.environment, start_new_session=True))
        self.note(f"{self.name} starts")
        return process
