# A client of the MySQL protocol over a server's Unix socket, or to (host, port): text queries, one at a time, one connection an object.
import hashlib, socket, struct

DEADLOCK, LOCK_WAIT, INTERRUPTED, NOT_READY, KILLED, COMMIT_FAILED = 1213, 1205, 1317, 1047, 1927, 1180
ROLLED_BACK = {DEADLOCK, LOCK_WAIT, INTERRUPTED}  # the same transaction may be sent again

# Long password, with a database, 4.1, transactions, secure connection, multiple results, plugins of authentication.
CAPABILITIES = 1 | 1 << 3 | 1 << 9 | 1 << 13 | 1 << 15 | 1 << 17 | 1 << 19
MORE_RESULTS = 8
UTF8MB4 = 45


class SqlError(Exception):
    """The server refused a statement."""

    def __init__(self, code, text):
        super().__init__(f"error {code}: {text}")
        self.code = code


class Lost(Exception):
    """The connection is gone: whether the last statement took effect is unknown."""


class Client:
    def __init__(self, path, user="root", password="", database="", timeout=60):
        self.buffer, self.sequence = b"", 0
        is_tcp = isinstance(path, tuple)
        self.socket = socket.socket(socket.AF_INET if is_tcp else socket.AF_UNIX)
        self.socket.settimeout(timeout)
        try:
            self.socket.connect(path if is_tcp else str(path))
            self.log_in(user, password, database)
        except OSError as error:
            self.socket.close()
            raise Lost(f"{path}: {error}") from None
        except BaseException:
            self.socket.close()
            raise

    def __enter__(self): return self

    def __exit__(self, *_): self.close()

    def close(self):
        """Says goodbye, or the server logs an aborted connection."""
        try:
            self.socket.sendall(b"\x01\0\0\0\x01")
        except OSError:
            pass
        self.socket.close()

    def query(self, text):
        """The rows of its first result, tuples of str or None; of a statement without one, how many rows it changed."""
        self.sequence = 0
        self.send(b"\x03" + text.encode())
        first, status = self.result()
        while status & MORE_RESULTS: _, status = self.result()
        return first

    def value(self, text):
        return self.query(text)[0][0]

    # --- the protocol

    def send(self, payload):
        try:
            self.socket.sendall(struct.pack("<I", len(payload) | self.sequence << 24) + payload)
        except OSError as error:
            raise Lost(str(error)) from None

    def packet(self):
        """The next packet's payload; one of 16 MiB goes on in the next."""
        payload = b""
        while True:
            head = struct.unpack("<I", self.take(4))[0]
            length, self.sequence = head & 0xFFFFFF, (head >> 24) + 1 & 0xFF
            payload += self.take(length)
            if length < 0xFFFFFF: return payload

    def take(self, count):
        while len(self.buffer) < count:
            try:
                more = self.socket.recv(65536)
            except OSError as error:
                raise Lost(str(error) or type(error).__name__) from None
            if not more: raise Lost("the server closed the connection")
            self.buffer += more
        taken, self.buffer = self.buffer[:count], self.buffer[count:]
        return taken

    def log_in(self, user, password, database):
        greeting = self.checked(self.packet())
        rest = greeting.index(b"\0", 1) + 5  # after the version's text and the thread's number
        self.thread = struct.unpack("<I", greeting[rest - 4:rest])[0]
        salt = greeting[rest:rest + 8] + greeting[rest + 27:rest + 39]
        answer = scramble(password, salt)
        self.send(struct.pack("<IIB23x", CAPABILITIES, 1 << 24, UTF8MB4) + user.encode() + b"\0" + bytes([len(answer)]) + answer
                  + database.encode() + b"\0mysql_native_password\0")
        reply = self.checked(self.packet())
        if reply[0] == 0xFE:  # another way to log in, or the same with another salt
            name, salt = reply[1:].split(b"\0", 1)
            if name != b"mysql_native_password": raise SqlError(2059, f"no way to log in by {name.decode()}")
            self.send(scramble(password, salt[:20]))
            self.checked(self.packet())

    def checked(self, packet):
        if packet[:1] != b"\xff": return packet
        code = struct.unpack("<H", packet[1:3])[0]
        raise SqlError(code, packet[9 if packet[3:4] == b"#" else 3:].decode(errors="replace"))

    def result(self):
        """One result and the status after it."""
        head = self.checked(self.packet())
        if head[0] == 0:
            changed, at = number(head, 1)
            _, at = number(head, at)
            return changed, struct.unpack("<H", head[at:at + 2])[0]
        for _ in range(number(head, 0)[0] + 1): self.packet()  # the columns, and what ends them
        rows = []
        while True:
            row = self.checked(self.packet())
            if row[0] == 0xFE and len(row) < 9: return rows, struct.unpack("<H", row[3:5])[0]
            rows.append(fields(row))


def scramble(password, salt):
    if not password: return b""
    once = hashlib.sha1(password.encode()).digest()
    mask = hashlib.sha1(salt + hashlib.sha1(once).digest()).digest()
    return bytes(a ^ b for a, b in zip(once, mask))


def number(data, at):
    """A length-coded integer, and where it ends."""
    first = data[at]
    if first < 0xFB: return first, at + 1
    size = {0xFC: 2, 0xFD: 3, 0xFE: 8}[first]
    return int.from_bytes(data[at + 1:at + 1 + size], "little"), at + 1 + size


def fields(row):
    values, at = [], 0
    while at < len(row):
        if row[at] == 0xFB:
            values.append(None)
            at += 1
        else:
            size, at = number(row, at)
            values.append(row[at:at + size].decode(errors="replace"))
            at += size
    return tuple(values)
