# Three processes of a service that answers each line of its input with one line, as the examples do.
import contextlib
import pathlib
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator

NAMES = ("a", "b", "c")


class Members:
    def __init__(self, tool: str, folder: pathlib.Path) -> None:
        self.tool, self.folder, self.more_options = tool, folder, ""
        self.running: dict[str, subprocess.Popen[str]] = {}
        # A socket that is bound and does not listen keeps the port for the node, also while that is down.
        self.ports = {name: socket.socket() for name in NAMES}
        for name, port in self.ports.items():
            (folder / name).mkdir()
            port.bind(("127.0.0.1", 0))
            port.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        subprocess.run([tool, "certs", "--ca", "--node", *NAMES, "--dir", folder / "certs"],
                       check=True, capture_output=True)

    def options(self, name: str) -> str:
        addresses = {one: f"127.0.0.1:{port.getsockname()[1]}" for one, port in self.ports.items()}
        certs = self.folder / "certs"
        return f"""group.name=g; node.name={name}; node.state_dir={self.folder / name}; gcache.size=16M
            pc.bootstrap_expect={','.join(NAMES)}; gmcast.listen_addr={addresses[name]}
            gmcast.peers={','.join(addresses.values())}; socket.ssl_ca={certs}/ca.pem
            socket.ssl_cert={certs}/{name}.pem; socket.ssl_key={certs}/{name}-key.pem; {self.more_options}"""

    def start(self, name: str, program: str, more: str = "") -> None:
        with open(self.folder / f"{name}.log", "a") as log:
            self.running[name] = subprocess.Popen([program, f"{self.options(name)}\n{more}"], text=True,
                                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)

    def ask(self, name: str, line: str) -> str:
        """Empty if the process has ended."""
        process = self.running[name]
        assert process.stdin and process.stdout
        try:
            print(line, file=process.stdin, flush=True)
        except BrokenPipeError:
            return ""
        return process.stdout.readline().rstrip("\n")

    def stop(self, name: str) -> None:
        self.running[name].communicate(timeout=60)
        assert self.running[name].returncode == 0, f"{name} has failed"

    def kill(self, name: str) -> None:
        self.running[name].kill()
        self.running[name].wait()

    def run_tool(self, name: str, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.tool, *words, "--options", self.options(name)],
                              capture_output=True, text=True)

    def await_all_well(self) -> None:
        deadline = time.monotonic() + 90
        for name in NAMES:
            while (said := self.run_tool(name, "status", "--members", "3")).returncode != 0:
                assert time.monotonic() < deadline, said.stdout + said.stderr
                time.sleep(0.1)

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text()


@contextlib.contextmanager
def three_members(tool: str) -> Iterator[Members]:
    with tempfile.TemporaryDirectory() as folder:
        members = Members(tool, pathlib.Path(folder))
        try:
            yield members
        except Exception:
            for name in members.running:
                print(f"--- {name}\n{members.log(name)[-4000:]}")
            raise
        finally:
            for name in members.running:
                members.kill(name)
