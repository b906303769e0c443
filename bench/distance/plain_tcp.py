# The throughput of one plain TCP connection between two sites, with the kernel's default settings.
import contextlib
import socket
import threading
import time

from .line import Line

MIB = 1 << 20


def send_until_closed(sender: socket.socket) -> None:
    block = bytes(MIB)
    with sender, contextlib.suppress(OSError):
        while True:
            sender.sendall(block)


def receive_for(receiver: socket.socket, seconds: float) -> float:
    buffer, count, began = bytearray(MIB), 0, time.monotonic()
    while (elapsed := time.monotonic() - began) < seconds:
        count += receiver.recv_into(buffer)
    return count / MIB / elapsed


def mib_per_second(line: Line, warm_up: float, seconds: float) -> float:
    with line.inside(1), socket.create_server((line.hosts[1], 0)) as listener, line.inside(0):
        sender = socket.create_connection(listener.getsockname(), timeout=10)
        receiver, _ = listener.accept()
    sending = threading.Thread(target=send_until_closed, args=(sender,), daemon=True)
    sending.start()
    with receiver:
        receiver.settimeout(10)
        receive_for(receiver, warm_up)
        rate = receive_for(receiver, seconds)
    sending.join()
    return rate
