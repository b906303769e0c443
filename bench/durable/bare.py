# What the disk gives to processes that do nothing but write and sync.
import concurrent.futures
import os
import statistics
import tempfile
import time

FILE_BYTES = 64 << 20


def fill(path: str, size: int) -> None:
    """So that no measured sync has to make the file longer."""
    block = os.urandom(size)
    with open(path, "wb", buffering=0) as file:
        for _ in range(FILE_BYTES // size):
            file.write(block)
        os.fsync(file.fileno())


def overwrite(path: str, size: int, begin: float, seconds: float) -> list[float]:
    """Returns the duration of each write with its sync."""
    block, took = os.urandom(size), list[float]()
    with open(path, "r+b", buffering=0) as file:
        time.sleep(max(0.0, begin - time.monotonic()))
        while (now := time.monotonic()) < begin + seconds:
            os.pwrite(file.fileno(), block, len(took) * size % FILE_BYTES)
            os.fdatasync(file.fileno())
            took.append(time.monotonic() - now)
    return took


def measure(folder: str, writers: int, size: int, seconds: float) -> dict[str, float]:
    with tempfile.TemporaryDirectory(prefix="hauberk-bare-", dir=folder) as own:
        paths = [f"{own}/{number}" for number in range(writers)]
        with concurrent.futures.ProcessPoolExecutor(writers) as pool:
            list(pool.map(fill, paths, [size] * writers))
            begin = time.monotonic() + 0.2
            started = [pool.submit(overwrite, path, size, begin, seconds) for path in paths]
            took = [one.result() for one in started]
    return {"mib_per_second": statistics.mean(len(one) * size / sum(one) for one in took) / 2**20,
            "p50_us": 1e6 * statistics.median(each for one in took for each in one)}
