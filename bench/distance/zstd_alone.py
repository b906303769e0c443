# How far zstd alone shortens the write sets of sysbench's `write_only`, taken from a server's history file.
import ctypes
import pathlib
import re

LEVEL = 3  # of socket.ssl_compression=zstd
SAMPLE = 500
FIRST_STATEMENT = re.compile(rb"(?=UPDATE sbtest\d+ SET k=k\+1)")  # MariaDB puts its text before the rows


def ratio(pieces: list[bytes]) -> float:
    compress = ctypes.CDLL("libzstd.so.1").ZSTD_compress
    compress.argtypes = [ctypes.c_char_p, ctypes.c_size_t, ctypes.c_char_p, ctypes.c_size_t, ctypes.c_int]
    compress.restype = ctypes.c_size_t
    output = ctypes.create_string_buffer(2 * max(map(len, pieces)) + 1024)
    compressed: int = sum(compress(output, len(output), piece, len(piece), LEVEL) for piece in pieces)
    return compressed / sum(map(len, pieces))


def ratios(history: pathlib.Path) -> dict[str, list[float]]:
    """With each write set on its own, and with all as one stream."""
    pieces = FIRST_STATEMENT.split(history.read_bytes())[1:-1]
    if not pieces:
        raise RuntimeError(f"{history} has no write set of sysbench")
    usual = sorted(map(len, pieces))[len(pieces) // 2]
    write_sets = [piece for piece in pieces if len(piece) < 2 * usual][-SAMPLE:]  # without other work
    return {"zstd, each": [ratio(write_sets)], "zstd, stream": [ratio([b"".join(write_sets)])]}
