# A cluster whose members each have a machine: a network and a disk.
import argparse
import dataclasses
import datetime
import pathlib
import shutil
import signal
from collections.abc import Sequence

from cluster import Cluster

from .disk import Disk
from .members import Arbitrator, Database
from .network import Network
from .service import Service, names
from .system import call

DRAWN = ("three", "five", "arbitrator")
SERVERS = {"three": 3, "five": 5, "arbitrator": 2, "two": 2, "segments": 6}
SUSPECTED, REMOVED = 1, 3  # seconds of silence, for both providers
OPTIONS = (f"evs.suspect_timeout=PT{SUSPECTED}S;"
           f"evs.inactive_timeout=PT{REMOVED}S")
GALERA_OPTIONS = ("evs.keepalive_period=PT0.3S;evs.install_timeout=PT3S;"
                  "evs.join_retrans_period=PT0.3S;pc.wait_prim_timeout=PT900S")
DURABLE = "pc.durable=yes"
CONFIG = """
innodb_log_file_size=8M
innodb_log_buffer_size=2M
innodb_use_native_aio=OFF
innodb_stats_persistent=OFF
innodb_lock_wait_timeout=2
aria_pagecache_buffer_size=1M
"""
LOG_BIN = """
log_bin=binlog
log_slave_updates=ON
server_id=1
"""
GTID_DOMAIN = 77
GTID_MODE = f"wsrep_gtid_mode=ON\nwsrep_gtid_domain_id={GTID_DOMAIN}\n"


@dataclasses.dataclass(frozen=True)
class Shape:
    layout: str
    has_log_bin: bool
    method: str
    flush: int = 1  # innodb_flush_log_at_trx_commit
    sync_binlog: int = 1
    is_durable: bool = False
    has_long_alters: bool = False  # with repl.nonblocking_ddl

    def has_gtid_mode(self) -> bool:
        return self.has_log_bin and not self.has_long_alters

    def options(self) -> str:
        value = "with_binlog" if self.has_log_bin else "yes"
        return f"repl.nonblocking_ddl={value}" * self.has_long_alters

    def has_complete_log(self) -> bool:
        """With `sync_binlog=1` a durable server sets its flush to 1."""
        return (self.has_log_bin and self.sync_binlog == 1
                and (self.flush == 1 or self.is_durable))

    def config(self) -> str:
        # In a small pool InnoDB evicts pages, and syncs its log for that.
        pool = "16M" if self.flush == 1 else "64M"
        return (f"{CONFIG}innodb_buffer_pool_size={pool}\n"
                f"innodb_flush_log_at_trx_commit={self.flush}\n"
                f"sync_binlog={self.sync_binlog}\n"
                + LOG_BIN * self.has_log_bin
                + GTID_MODE * self.has_gtid_mode())

    def __str__(self) -> str:
        return (f"{self.layout}, {self.method}, flush {self.flush}"
                + f", log_bin, sync_binlog={self.sync_binlog}"
                * self.has_log_bin
                + ", nonblocking DDL" * self.has_long_alters)


def is_galera(provider: pathlib.Path) -> bool:
    return "galera" in provider.name


class Site(Cluster):
    server_type = Database
    servers: list[Database]

    def __init__(self, given: argparse.Namespace, shape: Shape,
                 own_options: str = OPTIONS) -> None:
        self.shape = dataclasses.replace(shape,
                                         is_durable=DURABLE in own_options)
        self.tool = given.tool
        self.is_galera = is_galera(given.provider)
        self.network = Network()
        self.members: list[Service] = []
        is_in_memory = not (self.is_galera or self.shape.is_durable)
        options = ["pc.durable=no" * is_in_memory,
                   own_options, GALERA_OPTIONS * self.is_galera,
                   shape.options(), given.options]
        super().__init__(
            given.provider, SERVERS[shape.layout], tls=not given.plain,
            method=shape.method, options=";".join(filter(None, options)),
            config=shape.config() + given.config.replace("|", "\n"))
        self.keep = given.keep
        self.images = self.folder / "images"
        self.images.mkdir()
        call("mount", "-t", "tmpfs", "images", self.images)
        members: list[Service] = list(self.servers)
        if shape.layout == "arbitrator":
            members.append(Arbitrator(self, len(members) + 1))
        for one in members:
            self.network.add(one.name, one.number)
            one.disk = Disk(self.images / one.name, one.folder / "data")
            self.members.append(one)
        for one in self.servers:
            one.config = f"gtid_domain_id={one.number}\n"
            one.options = "gcache.size=16M" * ("gcache" not in own_options)
            if self.is_galera:  # ours takes its copies on loopback
                one.config += ("wsrep_sst_receive_address="
                               f"{one.host}:{one.ports.copy}\n")
            else:
                one.config += "[sst]\nsockopt=bind=127.0.0.1\n[mysqld]\n"
        self.segments = ([self.servers[:3], self.servers[3:]]
                         if shape.layout == "segments" else [])
        for number, segment in enumerate(self.segments):
            for one in segment:
                one.options = ";".join(filter(None, [
                    one.options, f"gmcast.segment={number}"]))
        if given.older:
            older = shutil.copy(given.older, self.folder / "older.so")
            older.chmod(0o755)
            for one in self.servers:
                one.provider = older

    def addresses(self) -> list[str]:
        arbitrators = [f"{one.host}:4567" for one in self.members
                       if isinstance(one, Arbitrator)]
        return [*super().addresses(), *arbitrators]

    def note(self, text: str) -> None:
        """A line of the journal, with the clock of the servers' logs."""
        now = datetime.datetime.now().isoformat(" ", "milliseconds")
        with open(self.folder / "journal", "a") as journal:
            print(now, text, file=journal)

    def found(self) -> None:
        """Starts the first server, on new data."""
        first = self.servers[0]
        self.install(first)
        shutil.rmtree(first.disk.folder / "sys")  # a hundred files to copy
        first.disk.sync()
        first.bring_up("--wsrep-new-cluster")

    def strike(self, members: Sequence[Service], is_power_cut: bool) -> str:
        """The instant of a crash, and its words for the journal."""
        for one in members:
            one.halt(signal.SIGSTOP if is_power_cut else signal.SIGKILL)
        words = f"{'power' if is_power_cut else 'kill'} {names(members)}"
        self.note(words)
        if is_power_cut:
            for one in members:
                one.freeze()
                one.wait_frozen()
                one.disk.cut_power()
            for one in members:  # a dead machine closes no connection
                self.network.unplug(one.name)
                one.halt(signal.SIGKILL)
        return words

    def bring_back(self, members: Sequence[Service]) -> None:
        """The others that are down stay silent."""
        self.network.heal()
        for one in self.members:
            if one not in members and not one.is_up():
                self.network.unplug(one.name)
        for one in members:
            one.bring_up()

    def majority(self) -> int:
        return len(self.members) // 2 + 1

    def outdated(self) -> list[Database]:
        return [one for one in self.servers if one.provider != self.provider]

    def close(self) -> None:
        for one in self.members:
            one.clear_away()
        for one in self.members:
            if self.keep:
                one.disk.copy_to(one.folder / "last-data")
            one.disk.unmount()
        self.members = []
        if (self.folder / "images").is_mount():
            call("umount", "--lazy", self.folder / "images")
        self.network.close()
        super().close()
