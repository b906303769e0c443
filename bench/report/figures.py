# The plots of the page: what each shows, of which runs, and in which words.
import re
from dataclasses import dataclass, field, replace

import plan
from plan import CIPHERS, FIRST, GROUP_NODES, GROUP_SIZES, LINK_SIZES, group, handshake, link, old, peer

GREY = 4  # what is not encrypted


@dataclass(frozen=True)
class Figure:
    key: str
    title: str
    unit: str
    figure: str  # the key of the values
    rows: list = field(default_factory=list)  # bars: (label, colour, run)
    series: list = field(default_factory=list)  # lines: (label, colour, [a run for each place])
    places: list = field(default_factory=list)


@dataclass(frozen=True)
class Section:
    title: str
    words: str
    figures: list


RATE = ("throughput", "Throughput", "MiB/s of payload, more is better", "mib_per_second")
NODES_CPU = ("cpu", "CPU time", "seconds per GiB, all nodes, less is better", "cpu_seconds_per_gib")
ENDS_CPU = ("cpu", "CPU time", "seconds per GiB, both ends, less is better", "cpu_seconds_per_gib")
COST = ("cost", "What TLS costs", "times the CPU time without TLS, less is better", "cpu_times_plaintext")
SETS = ("sets", "Throughput", "write sets a second, more is better", "per_second")
SET_CPU = ("cpu", "CPU time", "µs for a write set, all nodes, less is better", "cpu_us")
P50 = ("p50", "Commit latency, p50", "µs, less is better", "p50_us")
P99 = ("p99", "Commit latency, p99", "µs, less is better", "p99_us")


def bars(begin, kinds, rows, suffix=""):
    return [Figure(f"{begin}-{key}", title + suffix, unit, figure, rows=rows) for key, title, unit, figure in kinds]


def lines(begin, kinds, series, places, suffix=""):
    places = [re.sub(r"(\d)([A-Z])", r"\1 \2", place) for place in places]
    return [
        Figure(f"{begin}-{key}", title + suffix, unit, figure, series=series, places=places)
        for key, title, unit, figure in kinds
    ]


def versions(run):
    """A row for each cipher in each version; `run` makes the name of the run."""
    return [(c.words, i, run(c.name)) for i, c in enumerate(CIPHERS, 1)] + [
        (f"TLS 1.2 {c.words}", i, run(old(c))) for i, c in enumerate(CIPHERS, 1)
    ]


def contenders():
    rows = [("plain TCP", GREY, link("tcp/none", "64KiB")), ("Hauberk, no TLS", GREY, link("ours/none", "64KiB"))]
    for cipher in CIPHERS:
        for label, colour, who in (("Hauberk", 1, "ours"), ("OpenSSL", 2, "openssl"), ("asio", 3, "asio")):
            rows.append((f"{label} {cipher.words}", colour, link(f"{who}/{cipher.name}", "64KiB")))
    return rows


def by_size(names, sizes, run):
    return [(label, colour, [run(name, size) for size in sizes]) for label, colour, name in names]


def encrypted_groups(begin, steps, places, run, suffix):
    """Each cipher and plaintext at each of `steps`, and each cipher as a multiple of plaintext."""
    ciphers = by_size([(c.words, i, c.name) for i, c in enumerate(CIPHERS, 1)], steps, run)
    plain = by_size([("no TLS", GREY, "none")], steps, run)
    costs = lines(begin, (COST,), ciphers, places, suffix)
    return costs + lines(begin, (RATE, NODES_CPU), ciphers + plain, places, suffix)


def compressed_links():
    rows = [("as it is", GREY, link(f"ours/{FIRST.name}", "64KiB"))]
    for how in ("lz4", "zstd"):
        for content in ("text", "random"):
            rows.append(
                (
                    f"{how}, {content}",
                    1 if content == "text" else 2,
                    link(f"ours+{how}-{content}/{FIRST.name}", "64KiB"),
                )
            )
    return rows


SECTIONS = [
    Section(
        "Ciphers in a group of three",
        "Three processes on the loopback interface, all links encrypted; one broadcasts 1 KiB messages as fast as the "
        "group takes them, and for the latency one at a time. TLS 1.3 where nothing else is said.",
        bars("cipher", (RATE, NODES_CPU, P50, P99), versions(group) + [("no TLS", GREY, group("none"))]),
    ),
    Section(
        "What encryption costs a group",
        "With each cipher and in plaintext (socket.ssl=no): three nodes by message size, then 1 KiB messages by the "
        "number of nodes. One node sends, and all share this machine's cores.",
        encrypted_groups("onoff", GROUP_SIZES, GROUP_SIZES, group, ", by size")
        + encrypted_groups(
            "nodes",
            GROUP_NODES,
            [f"{nodes} nodes" for nodes in GROUP_NODES],
            lambda what, nodes: group(what, nodes=nodes),
            ", by nodes",
        ),
    ),
    Section(
        "Beside Corosync",
        "Three nodes, one sends 1 KiB messages. Corosync has a closed process group over knet with aes128 and sha256, "
        f"Hauberk {FIRST.words}.",
        bars(
            "corosync",
            (RATE, NODES_CPU),
            [("Hauberk", 1, group(FIRST.name)), ("Corosync", 2, peer("corosync", "load"))],
        )
        + bars("corosync", (P50,), [("Hauberk", 1, group(FIRST.name)), ("Corosync", 2, peer("corosync", "latency"))]),
    ),
    Section(
        "Beside Galera",
        "Both providers with TLS, three nodes, without a database: 16 clients at one node, and one for the latency.",
        bars("galera", (SETS, SET_CPU), [("Hauberk", 1, peer("hauberk", "load")), ("Galera", 2, peer("galera", "load"))])
        + bars("galera", (P50,), [("Hauberk", 1, peer("hauberk", "latency")), ("Galera", 2, peer("galera", "latency"))]),
    ),
    Section(
        "One link, and what a program would use instead",
        "One direction of one connection, writes of 64 KiB, a thread at each end. OpenSSL is a bare SSL_write and "
        "SSL_read loop on the socket, asio is asio::ssl::stream; neither frames anything, Hauberk's figures include "
        "its frames.",
        bars("link", (RATE, ENDS_CPU), contenders()),
    ),
    Section(
        "Message size",
        "One link; messages below 64 KiB are gathered into writes of 64 KiB, as a busy node has them. First beside "
        f"the others, with {FIRST.words}, then Hauberk with each cipher.",
        lines(
            "size",
            (RATE, ENDS_CPU),
            by_size(
                [
                    ("Hauberk", 1, f"ours/{FIRST.name}"),
                    ("OpenSSL loop", 2, f"openssl/{FIRST.name}"),
                    ("asio::ssl::stream", 3, f"asio/{FIRST.name}"),
                    ("plain TCP", GREY, "tcp/none"),
                ],
                LINK_SIZES,
                link,
            ),
            LINK_SIZES,
            ", beside others",
        )
        + lines(
            "size-cipher",
            (RATE, ENDS_CPU),
            by_size(
                [(c.words, i, f"ours/{c.name}") for i, c in enumerate(CIPHERS, 1)] + [("no TLS", GREY, "ours/none")],
                LINK_SIZES,
                link,
            ),
            LINK_SIZES,
            ", by cipher",
        ),
    ),
    Section(
        "TLS version",
        "One link of Hauberk with TLS 1.3 and 1.2, writes of 64 KiB; and full handshakes with certificates of both "
        "ends (EC P-256), on one thread, TCP connect included.",
        bars("version", (RATE, ENDS_CPU), versions(lambda name: link(f"ours/{name}", "64KiB")))
        + bars(
            "handshake",
            [("ours", "Handshakes, Hauberk", "a second, more is better", "per_second")],
            versions(lambda name: handshake(f"ours/{name}")),
        )
        + bars(
            "handshake",
            [("openssl", "Handshakes, OpenSSL", "a second, more is better", "per_second")],
            versions(lambda name: handshake(f"openssl/{name}")),
        ),
    ),
    Section(
        "Compression",
        f"Before encryption with {FIRST.words}. Text is made-up SQL, random bytes cannot be compressed. The loopback "
        "interface is faster than any network: on a slow one compression pays where it does not here.",
        bars(
            "compressed-group",
            (RATE, NODES_CPU),
            [
                (label, colour, group(f"{FIRST.name}+{how}-text"))
                for label, colour, how in (("as it is", GREY, "none"), ("lz4", 1, "lz4"), ("zstd", 2, "zstd"))
            ],
            ", group, text of 1 KiB",
        )
        + bars("compressed-link", (RATE, ENDS_CPU), compressed_links(), ", link, 64 KiB"),
    ),
]


LAYOUTS = {
    "zones": "Three zones, 1 ms apart, with one member in each.",
    "far": "n1 and n2 are at one site, and n3 is 80 ms away.",
    "cities": "Three cities: 30 ms from n1 to n2, 60 ms from n1 to n3, and 80 ms from n2 to n3.",
    "centres": "n1 to n3 and n4 to n6 are in two data centres, 20 ms apart, with an arbitrator 30 ms from both. "
    "Each line carries 100 Mbit/s.",
}


def at_a_distance(rows):
    """From the rows of bench/distance.sh: a section for each layout, and a figure for each kind of work."""
    layouts = {}
    for index, row in enumerate(rows):
        new = Figure(f"distance-{index}", row["work"], row["unit"], "distance")
        figure = layouts.setdefault(row["layout"], {}).setdefault(row["work"], new)
        for name in row["values"]:
            label = f"{name}, {row['place']} ({row['round_trip_ms']:.1f} ms)"
            figure.rows.append((label, {"Hauberk": 1, "Galera": 2}.get(name, GREY), (index, name)))
    source = "Measured by bench/distance.sh; the measured round trip is in parentheses."
    return [
        Section(f"At a distance: {name}", f"{LAYOUTS[name]} {source}", list(works.values()))
        for name, works in layouts.items()
    ]


def sections(results):
    """Those of which something was measured, with the figures and lines that were measured whole."""
    found = []
    for section in SECTIONS:
        shown = []
        for figure in section.figures:
            series = [one for one in figure.series if all(map(results.has, one[2]))]
            if series or (figure.rows and all(results.has(run) for _, _, run in figure.rows)):
                shown.append(replace(figure, series=series))
        if shown:
            found.append(replace(section, figures=shown))
    return found + at_a_distance(results.raw.get("distance", []))


def every(results):
    return [figure for section in sections(results) for figure in section.figures]


def table(results, figure):
    """(label, Values) of everything that a figure shows, in its order."""
    rows = [(label, run) for label, _, run in figure.rows]
    for label, _, runs in figure.series:
        rows += [(f"{label}, {place}", run) for place, run in zip(figure.places, runs)]
    return [(label, results.values(run, figure.figure)) for label, run in rows]
