# The provider's record in a data directory: the message `Record` of proto/wsrep.proto.
import pathlib

NAME = "hauberk.record.gvwstate.dat"
IS_IN_DOUBT, OPEN, ABORTED, WHOLE, HAS_LONE_COMMITS = 6, 13, 15, 18, 19
MASK = (1 << 64) - 1


def take_number(data: bytearray) -> int:
    byte = data.pop(0)
    return byte if byte < 0x80 else byte & 0x7f | take_number(data) << 7


def number_bytes(number: int) -> bytes:
    return bytes([number]) if number < 0x80 else bytes([number & 0x7f | 0x80]) + number_bytes(number >> 7)


def field_bytes(field: int, content: bytes) -> bytes:
    return number_bytes(field << 3 | 2) + number_bytes(len(content)) + content


def mixed(value: int) -> int:
    value = (value ^ value >> 30) * 0xbf58476d1ce4e5b9 & MASK
    value = (value ^ value >> 27) * 0x94d049bb133111eb & MASK
    return value ^ value >> 31


def checksum(content: bytes) -> int:
    """As `hash_part` of the provider."""
    value = mixed(0x9e3779b97f4a7c15 + len(content))
    for at in range(0, len(content), 8):
        value = mixed(value ^ int.from_bytes(content[at:at + 8], "little"))
    return value


class Record:
    """As it is on the disk now. Without the file it has no field."""

    def __init__(self, data: pathlib.Path) -> None:
        self.path = data / NAME
        self.message = self.read()
        self.fields: dict[int, int | bytes] = {}
        rest = bytearray(self.message)
        while rest:
            field, kind = divmod(take_number(rest), 8)
            if kind == 0:
                self.fields[field] = take_number(rest)
                continue
            size = 8 if kind == 1 else take_number(rest)
            self.fields[field] = bytes(rest[:size])
            del rest[:size]

    def read(self) -> bytes:
        """A read beside a write can be torn."""
        for _ in range(100):
            try:
                head, _, content = self.path.read_bytes().partition(b"\n")
            except FileNotFoundError:
                break
            if head.endswith(b"%016x" % checksum(content)):
                return content[:content.rindex(b".")]
        return b""

    def has(self, field: int) -> bool:
        return field in self.fields

    def add_aborted_stream(self, server: str, transaction: int) -> None:
        """As if the server had crashed just after DDL that aborted this transaction."""
        stream = field_bytes(1, server.encode()) + number_bytes(2 << 3) + number_bytes(transaction)
        content = self.message + number_bytes(IS_IN_DOUBT << 3) + b"\1" + field_bytes(ABORTED, stream) + b"."
        self.path.write_bytes(b"hauberk record 1 %016x\n" % checksum(content) + content)


def is_in_doubt(data: pathlib.Path) -> bool:
    """As during DDL."""
    return Record(data).has(IS_IN_DOUBT)
