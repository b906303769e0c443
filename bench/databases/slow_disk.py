# Gives the servers of a cluster a disk whose syncs take longer.
import pathlib
import subprocess
from typing import Any


def delay_syncs(cluster: Any, microseconds: int) -> None:
    """Before its servers start."""
    library = cluster.folder / "slow_sync.so"
    source = pathlib.Path(__file__).with_name("slow_sync.c")
    subprocess.run(["cc", "-shared", "-fPIC", f"-DDELAY_US={microseconds}", "-o", library, source],
                   check=True)
    cluster.environment["LD_PRELOAD"] = str(library)
