# A Debian machine with systemd as its first process: namespaces, and an overlay over a folder of folders.sh.
import contextlib
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile

from chaos.system import Broken, call, inside
from client import Client, Lost, SqlError
from steps import wait

# $1: the folder that it boots from, $2: the machine's own folder, $3: its name.
BOOT = """
mount -t overlay overlay -o "lowerdir=$1,upperdir=$2/upper,workdir=$2/work" "$2/root"
cd "$2/root"
echo "$3" >etc/hostname
printf '127.0.0.1 localhost\\n10.7.0.1 db1\\n10.7.0.2 db2\\n10.7.0.3 db3\\n' >etc/hosts
echo 'nameserver 127.0.0.1' >etc/resolv.conf
mount -t proc proc proc
mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 dev dev
for device in null zero full random urandom tty; do
  touch dev/$device
  mount --bind /dev/$device dev/$device
done
mkdir -p old dev/pts dev/shm
mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
ln -s pts/ptmx dev/ptmx
pivot_root . old
umount --lazy /old
exec env -i container=other setpriv \\
  --bounding-set -sys_module,-sys_time,-sys_rawio,-sys_boot,-mknod,-syslog /lib/systemd/systemd
"""
SMALL = "[mariadbd]\ninnodb_buffer_pool_size=32M\ninnodb_log_file_size=16M\n"


def control_groups():
    return pathlib.Path(call("findmnt", "--noheadings", "--types=cgroup2", "--output=TARGET").split()[0])


class Machine:
    def __init__(self, site, number):
        self.site, self.name = site, f"db{number}"
        self.folder = site.folder / self.name
        self.group = control_groups() / f"{site.folder.name}.{self.name}"
        self.keeper, self.pid = None, 0
        for part in ("upper/etc/mysql/conf.d", "work", "root"):
            (self.folder / part).mkdir(parents=True)
        (self.folder / "upper/etc/mysql/conf.d/small.cnf").write_text(SMALL)
        call("ip", "netns", "add", self.name)
        call("ip", "link", "add", self.name, "type", "veth", "peer", "eth0", "netns", self.name)
        call("ip", "link", "set", self.name, "master", "switch", "up")
        call("ip", "-netns", self.name, "address", "add", f"10.7.0.{number}/24", "dev", "eth0")
        call("ip", "-netns", self.name, "link", "set", "eth0", "up")

    def boot(self):
        """Returns when commands can run, which is before its services have started."""
        self.group.mkdir()
        with inside(self.name), open(self.folder / "console", "ab") as console:
            self.keeper = subprocess.Popen(
                ["sh", "-ec", 'echo $$ >"$0/cgroup.procs"; exec "$@"', self.group,
                 "unshare", "--mount", "--pid", "--uts", "--ipc", "--cgroup", "--fork", "--kill-child",
                 "sh", "-ec", BOOT, "boot", self.site.image, self.folder, self.name],
                stdin=subprocess.DEVNULL, stdout=console, stderr=console, start_new_session=True)
        children = pathlib.Path(f"/proc/{self.keeper.pid}/task/{self.keeper.pid}/children")

        def is_up():
            if self.keeper.poll() is not None:
                raise Broken(f"{self.name} does not boot: {(self.folder / 'console').read_text()}")
            self.pid = int(children.read_text() or 0)
            return (self.pid and pathlib.Path(f"/proc/{self.pid}/comm").read_text() == "systemd\n" and
                    self.path("/run/dbus/system_bus_socket").exists())
        wait(f"{self.name} boots", is_up)
        return self

    def wait_off(self):
        wait(f"{self.name} is off", lambda: self.keeper.poll() is not None, 120)
        self.keeper = None

        def remove_groups():
            with contextlib.suppress(OSError):  # a process is still ending
                for folder, _, _ in os.walk(self.group, topdown=False):
                    os.rmdir(folder)
            return not self.group.exists()
        wait(f"no process of {self.name} is left", remove_groups)

    def shut_down(self):
        os.kill(self.pid, signal.SIGRTMIN + 4)  # as systemctl poweroff

    def crash(self):
        """All its processes end at once. What they have written stays, synced or not."""
        os.kill(self.pid, signal.SIGKILL)

    def run(self, script):
        return call("nsenter", f"--target={self.pid}", "--all", "env", "-i", "HOME=/root", "LANG=C.UTF-8",
                    "PATH=/usr/sbin:/usr/bin", "timeout", "120", "bash", "-ec", f"cd /srv\n{script}")

    def path(self, path):
        """How this process reaches a file of the machine."""
        return pathlib.Path(f"/proc/{self.pid}/root{path}")

    def connect(self):
        return Client(self.path("/run/mysqld/mysqld.sock"))

    def query(self, text):
        with self.connect() as client:
            return client.query(text)

    def unit(self, name, key):
        return self.run(f"systemctl show --value --property={key} {name}").strip()

    def wait_booted(self):
        self.run("systemctl is-system-running --wait || true")

    def wait_synced(self, size):
        def is_synced():
            try:
                status = dict(self.query("SHOW STATUS LIKE 'wsrep_%'"))
            except (Lost, SqlError):
                return False
            shown = [status.get(f"wsrep_{key}") for key in ("local_state_comment", "cluster_size", "ready")]
            return shown == ["Synced", str(size), "ON"] and self.unit("mariadb", "ActiveState") == "active"
        wait(f"{self.name} is synced in a cluster of {size}", is_synced, 180, every=0.3)

    def log(self):
        return self.run("journalctl --no-pager -u mariadb -u hauberk-arbitrator") if self.keeper else ""

    def close(self):
        if self.keeper:
            self.keeper.kill()
            self.wait_off()
        call("ip", "link", "delete", self.name)
        call("ip", "netns", "delete", self.name)


class Site:
    """Machines at one switch, in the namespaces of this process, and the administrator's own machine."""

    def __init__(self, folders, keep):
        self.image, self.builder, self.keep, self.machines = folders / "server", folders / "builder", keep, []
        self.clone = self.builder / "checkout"
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="hauberk-booted."))
        call("ip", "link", "add", "switch", "up", "type", "bridge")

    def boot(self, count):
        for number in range(1, count + 1):
            self.machines.append(Machine(self, number))
            self.machines[-1].boot()
        for machine in self.machines:
            machine.wait_booted()
        return self.machines

    def administer(self, script):
        """In the clone, where the tool is installed."""
        return call("chroot", self.builder, "bash", "-ec", f"cd /checkout\n{script}")

    def hand_out(self, machine):
        """Copies its folder of `hauberk setup`."""
        shutil.copytree(self.clone / "cluster" / machine.name, machine.path(f"/srv/{machine.name}"),
                        dirs_exist_ok=True)

    def close(self):
        for machine in self.machines:
            machine.close()
        call("ip", "link", "delete", "switch")
        if self.keep:
            print(f"the machines' files are in {self.folder}")
        else:
            shutil.rmtree(self.folder)
