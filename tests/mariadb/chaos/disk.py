# A member's data folder: ext4 on a loop device that can lose its power.
import contextlib
import fcntl
import os
import pathlib
import shutil
import struct
import time

import record

from .system import Broken, call

SIZE, PAGE = 1 << 30, 4096
HISTORY = "hauberk.galera.cache"
SHUT_DOWN, WITHOUT_FLUSH = 0x8004587D, 2  # EXT4_IOC_SHUTDOWN, and its flag


class Disk:
    def __init__(self, image: pathlib.Path, folder: pathlib.Path) -> None:
        self.image, self.folder = image, folder
        self.backup = image.with_suffix(".backup")
        self.has_power = True
        owner = folder.stat()
        with image.open("wb") as file:
            file.truncate(SIZE)
        call("mkfs.ext4", "-q", "-b", 4096, "-N", 8192, "-J", "size=16",
             "-E", f"root_owner={owner.st_uid}:{owner.st_gid}", image)
        self.mount()
        self.wipe()

    def mount(self) -> None:
        """The image is in RAM, and stands for a real disk. So the loop device
        gets a name that is gone before a server can report a RAM disk."""
        name = self.image.with_suffix(".attached")
        os.link(self.image, name)
        try:
            call("mount", "-o", "loop,noinit_itable", name, self.folder)
        finally:
            name.unlink()

    def unmount(self) -> None:
        """The kernel may hold files of a killed process for a moment."""
        for attempts_left in reversed(range(100)):
            try:
                call("umount", self.folder)
                return
            except Broken:
                if not attempts_left:
                    raise
                time.sleep(0.1)

    def cut_power(self) -> None:
        """What has not been synced by now never reaches the device.

        MariaDB renames the files of tables without a sync, so even a single
        server can come back with half a RENAME. Our provider syncs them
        afterwards. Before that, and with Galera's, their names are kept here.
        """
        with contextlib.suppress(FileNotFoundError):  # it has no tables yet
            saved = (self.folder / "grastate.dat").read_text()
            if "Hauberk" not in saved or record.is_in_doubt(self.folder):
                handle = os.open(self.folder / "chaos", os.O_RDONLY)
                os.fsync(handle)
                os.close(handle)
        handle = os.open(self.folder, os.O_RDONLY)
        try:
            fcntl.ioctl(handle, SHUT_DOWN, struct.pack("I", WITHOUT_FLUSH))
        finally:
            os.close(handle)
        self.has_power = False

    def open_change(self) -> str:
        """What the record says of non-blocking DDL, and whether the data are in doubt besides. Or nothing."""
        saved = record.Record(self.folder)
        if not saved.has(record.OPEN):
            return ""
        return f"{saved.fields[record.OPEN]!r} {'doubted' if saved.has(record.IS_IN_DOUBT) else 'sound'}."

    def has_table_in_work(self) -> bool:
        return any(self.folder.glob("chaos/#sql-alter*.frm"))

    def power_on(self) -> None:
        if not self.has_power:
            self.unmount()
            self.mount()
            self.has_power = True

    def sync(self) -> None:
        call("sync", "--file-system", self.folder)

    def wipe(self) -> None:
        call("find", self.folder, "-mindepth", 1, "-delete")
        self.sync()

    def history(self) -> list[bytes]:
        """The pages of the history file."""
        with contextlib.suppress(FileNotFoundError), \
                open(self.folder / HISTORY, "rb") as file:
            return list(iter(lambda: file.read(PAGE), b""))
        return []

    def put_page(self, number: int, content: bytes) -> None:
        with open(self.folder / HISTORY, "r+b") as file:
            file.seek(number * PAGE)
            file.write(content)
        self.sync()

    def copy_to(self, target: pathlib.Path) -> None:
        shutil.rmtree(target, ignore_errors=True)
        call("cp", "-a", "--sparse=always", self.folder, target)

    def back_up(self) -> None:
        self.copy_to(self.backup)

    def restore(self) -> None:
        self.wipe()
        call("cp", "-a", f"{self.backup}/.", self.folder)
        self.sync()

    def keep_small_files(self, target: pathlib.Path) -> None:
        """The providers' state files, as they are now."""
        target.mkdir(exist_ok=True)
        for path in [*self.folder.glob("*.dat"), *self.folder.glob("*.state")]:
            with contextlib.suppress(FileNotFoundError):  # being replaced
                shutil.copy(path, target)
