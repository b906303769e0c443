# Backups that are asked for during a long ALTER. They have to wait for its END.
import shutil
import subprocess

from client import Lost, SqlError

from .aim import Aim
from .checker import Finding
from .members import Database
from .stage import Stage


def busy_server(stage: Stage) -> Database:
    server = stage.dice.choice(stage.site.servers)
    stage.is_aimed = True
    if Aim(server, stage.load, stage.counts).await_passing():
        stage.counts["backups-in-alter"] += 1
    return server


def read_lock(stage: Stage) -> None:
    server = busy_server(stage)
    stage.tell(f"read lock {server.name}")
    try:
        with server.connect(timeout=stage.patience) as client:
            client.query("FLUSH TABLES WITH READ LOCK")
            if line := server.disk.open_change():
                stage.findings.append(Finding("bad-backup", f"{server.name} is locked with '{line}'"))
    except (Lost, SqlError) as error:
        stage.findings.append(Finding("bad-backup", f"{server.name} gives no lock: {error}"))


def backup(stage: Stage) -> None:
    server, target = busy_server(stage), stage.site.folder / "backup"
    stage.tell(f"backup {server.name}")
    shutil.rmtree(target, ignore_errors=True)
    for how in ([f"--defaults-file={server.folder}/my.cnf", f"--socket={server.folder}/sock",
                 "--backup", "--galera-info", "--user=root"],
                ["--no-defaults", "--prepare"]):
        try:
            subprocess.run(["mariadb-backup", *how, f"--target-dir={target}"], check=True,
                           stdin=subprocess.DEVNULL, capture_output=True, timeout=stage.patience)
        except subprocess.SubprocessError as error:
            stage.findings.append(Finding("bad-backup", f"{(error.stderr or b'')[-400:]}: {error}"))
            return
    if halves := [path.name for path in target.glob("chaos/#sql-alter*")]:
        stage.findings.append(Finding("bad-backup", f"that of {server.name} has {halves}"))
