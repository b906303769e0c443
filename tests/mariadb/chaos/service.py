# A member's machine, with a service manager that keeps its program up.
import contextlib
import os
import pathlib
import signal
import subprocess
import threading
import time
from collections.abc import Callable, Sequence

from .disk import Disk
from .network import address_of
from .system import inside, is_stopped, processes_in

RESTART_DELAY = 1.0


class Halted(Exception):
    """The program is no longer wanted, so its start goes no further."""


class Service:
    disk: Disk

    def __init__(self, name: str, number: int, folder: pathlib.Path,
                 note: Callable[[str], None]) -> None:
        self.name, self.number, self.folder = name, number, folder
        self.host = address_of(number)
        self.note = note
        self.process: subprocess.Popen | None = None
        self.manager: threading.Thread | None = None
        self.lock = threading.Lock()  # no process begins after `halt`
        self.halted = threading.Event()
        self.own_exits: list[int] = []  # as `Popen.returncode`
        self.is_frozen = False
        self.launched = 0.0  # when its program last began, after a recovery

    def launch(self, *arguments: str) -> subprocess.Popen:
        """Starts the program, each process of it by `begin`."""
        raise NotImplementedError

    def begin(self, spawn: Callable[[], subprocess.Popen]) -> subprocess.Popen:
        with self.lock:
            if self.halted.is_set():
                raise Halted
            with inside(self.name):
                self.process = spawn()
            return self.process

    def manage(self, arguments: tuple[str, ...]) -> None:
        with contextlib.suppress(Halted):
            while True:
                process = self.launch(*arguments)
                self.launched = time.monotonic()
                code = process.wait()
                if self.halted.is_set():
                    return
                self.own_exits.append(code)
                self.note(f"{self.name} has ended by itself with {code}")
                self.kill_all()
                self.halted.wait(RESTART_DELAY)
                arguments = ()

    def is_up(self) -> bool:
        return self.manager is not None

    def bring_up(self, *arguments: str) -> None:
        """Returns at once. The arguments are for the first start only."""
        if not self.is_up():
            self.halted.clear()
            self.manager = threading.Thread(
                target=self.manage, args=(arguments,), daemon=True)
            self.manager.start()

    def halt(self, how: signal.Signals) -> None:
        """Sends the program a signal, and does not start it again."""
        with self.lock:
            self.halted.set()
            if self.process:
                self.process.send_signal(how)

    def has_ended(self, patience: float) -> bool:
        """After `halt`."""
        if self.manager:
            self.manager.join(patience)
        return not (self.manager and self.manager.is_alive())

    def clear_away(self) -> None:
        """Ends what is left, copying scripts too: it can be started again."""
        self.halt(signal.SIGKILL)
        self.kill_all()
        if self.manager:
            self.manager.join()
        self.manager, self.is_frozen = None, False
        self.disk.power_on()

    def freeze(self) -> None:
        self.is_frozen = True
        self.signal_all(signal.SIGSTOP)

    def wait_frozen(self) -> None:
        """Until one thread has taken the signal, the others run on."""
        while self.process and self.process.poll() is None:
            if is_stopped(self.process.pid):
                return
            time.sleep(0.001)

    def thaw(self) -> None:
        if self.is_frozen:
            self.is_frozen = False
            self.signal_all(signal.SIGCONT)

    def signal_all(self, how: signal.Signals) -> bool:
        """To each process of this machine; whether there was one."""
        pids = processes_in(self.name)
        for pid in set(pids) - {os.getpid()}:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, how)
        return bool(pids)

    def kill_all(self) -> None:
        while self.signal_all(signal.SIGKILL):
            time.sleep(0.02)

    def log_size(self) -> int:
        path = self.folder / "error.log"
        return path.stat().st_size if path.exists() else 0

    def log_from(self, offset: int) -> str:
        with contextlib.suppress(FileNotFoundError), \
                open(self.folder / "error.log", "rb") as log:
            log.seek(offset)
            return log.read().decode(errors="replace")
        return ""


def names(members: Sequence[Service]) -> str:
    return "+".join(one.name for one in members)
