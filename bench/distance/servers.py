# A MariaDB cluster whose members run at the sites of a layout.
import re
import shutil
import subprocess
from typing import Any

from cluster import Cluster  # type: ignore
from server import Server  # type: ignore
from steps import wait  # type: ignore

from .line import Line

GALERA_OPTIONS = "evs.send_window=512;evs.user_send_window=512"  # its defaults are meant for a LAN


class SiteServer(Server):  # type: ignore[misc]
    def __init__(self, cluster: "SiteCluster", number: int, ports: Any) -> None:
        super().__init__(cluster, number, ports)
        self.site = cluster.line.member_sites[number - 1]
        self.host = cluster.line.hosts[self.site]
        self.options = f"gmcast.segment={self.site}"
        if cluster.is_galera:  # ours receives an SST on the loopback interface
            self.config = f"wsrep_sst_receive_address={self.host}:{ports.copy}"

    def spawn(self, *arguments: str, **settings: Any) -> Any:
        with self.cluster.line.inside(self.site):
            return super().spawn(*arguments, **settings)


class SiteCluster(Cluster):  # type: ignore[misc]
    """Closes its line when it is closed."""
    server_type = SiteServer

    def __init__(self, provider: str, line: Line, config: str, options: str) -> None:
        self.line = line
        self.is_galera = "galera" in provider.rpartition("/")[2]
        super().__init__(provider, len(line.member_sites) - line.has_arbitrator, config=config,
                         options=options)

    def addresses(self) -> list[str]:
        arbitrator = [f"{self.line.hosts[self.line.member_sites[-1]]}:4567"] * self.line.has_arbitrator
        return [*super().addresses(), *arbitrator]

    def spread(self) -> None:
        """After `start(1)`: all servers start with a cold backup of the first, which saves the SSTs."""
        first, *others = self.servers
        first.stop()
        for server in others:
            shutil.copytree(first.folder / "data", server.folder / "data", dirs_exist_ok=True,
                            ignore=shutil.ignore_patterns("*gvwstate.dat", "*galera.cache"))
            for path in (server.folder / "data").rglob("*"):
                self.give(path)
        first.start("--wsrep-new-cluster")
        first.wait_synced(1)
        for server in others:
            server.start()
        self.wait_synced(180)
        if self.line.has_arbitrator:
            self.start_arbitrator()
        wait("all members vote", self.is_whole)

    def is_whole(self) -> bool:
        return bool(self.servers[0].status().get("cluster_weight") == str(len(self.line.member_sites)))

    def start_arbitrator(self) -> None:
        site, folder = self.line.member_sites[-1], self.folder / "arb"
        folder.mkdir()
        self.make_certificate("arb")
        peers = ",".join(f"{server.host}:{server.ports.group}" for server in self.servers)
        options = [f"gmcast.segment={site}", *self.tls_options("arb"), self.options]
        if self.is_galera:
            command = ["garbd", "--group=hauberk-test", "--name=arb", f"--address=gcomm://{peers}"]
        else:
            command = [self.tool, "arbitrator"]
            options += ["group.name=hauberk-test", "node.name=arb", f"gmcast.peers={peers}",
                        f"node.state_dir={folder}", "gcs.fc_policy=demote", "socket.ssl_identity=ca"]
        with self.line.inside(site), open(folder / "error.log", "w") as log:
            self.arbitrator = subprocess.Popen([*command, "--options", ";".join(filter(None, options))],
                                               cwd=folder, env=self.environment, stdin=subprocess.DEVNULL,
                                               stdout=log, stderr=log)

    def leader(self) -> int:
        """The index of the server, according to the logs."""
        epochs = [(int(epoch), index) for index, server in enumerate(self.servers)
                  for epoch in re.findall(r"leads epoch (\d+)", server.log())]
        return max(epochs, default=(0, 0))[1]

    def close(self) -> None:
        super().close()
        self.line.close()
