# A network namespace for each member, and a router that can drop packets.
import pathlib
from collections.abc import Iterable

from .system import call


def address_of(number: int) -> str:
    return f"198.18.{number}.2"


class Network:
    """The router is the namespace of this process."""

    def __init__(self) -> None:
        self.names: list[str] = []
        self.cuts: set[tuple[str, str]] = set()
        pathlib.Path("/proc/sys/net/ipv4/ip_forward").write_text("1")

    def add(self, name: str, number: int) -> None:
        """No default route: rsync would wait for a name server."""
        router = f"198.18.{number}.1"
        call("ip", "netns", "add", name)
        self.names.append(name)
        call("ip", "-batch", "-", text=f"""
            link add {name} type veth peer name wire netns {name}
            address add {router}/24 dev {name}
            link set {name} up\n""")
        call("ip", "-netns", name, "-batch", "-", text=f"""
            link set lo up
            address add {address_of(number)}/24 dev wire
            link set wire up
            route add 198.18.0.0/16 via {router}\n""")

    def cut(self, ways: Iterable[tuple[str, str]]) -> None:
        """Also drops, in silence, what goes from each first to its second."""
        self.cuts.update(ways)
        self.write_rules()

    def unplug(self, name: str) -> None:
        self.cut(way for other in self.names
                 for way in ((name, other), (other, name)))

    def heal(self) -> None:
        if self.cuts:
            self.cuts.clear()
            self.write_rules()

    def write_rules(self) -> None:
        drops = "".join(f'iifname "{source}" oifname "{target}" drop\n'
                        for source, target in self.cuts)
        call("nft", "-f", "-", text=f"""
            table ip chaos
            delete table ip chaos
            table ip chaos {{
                chain between {{
                    type filter hook forward priority filter
                    {drops}
                }}
            }}\n""")

    def close(self) -> None:
        self.heal()
        for name in self.names:
            call("ip", "link", "delete", name)
            call("ip", "netns", "delete", name)
