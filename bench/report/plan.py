# What is run for the report: each run has a name, by which figures ask for its values, and a command.
import os
import shutil
from dataclasses import dataclass


@dataclass(frozen=True)
class Cipher:
    name: str  # in names of runs, as link_bench writes it
    words: str  # for people
    suite: str  # TLS 1.3
    old: str  # TLS 1.2


CIPHERS = [  # in the order of Hauberk's default list: the first of equals is the choice
    Cipher("AES-128-GCM", "AES-128-GCM", "TLS_AES_128_GCM_SHA256", "ECDHE-ECDSA-AES128-GCM-SHA256"),
    Cipher("AES-256-GCM", "AES-256-GCM", "TLS_AES_256_GCM_SHA384", "ECDHE-ECDSA-AES256-GCM-SHA384"),
    Cipher("CHACHA20", "ChaCha20", "TLS_CHACHA20_POLY1305_SHA256", "ECDHE-ECDSA-CHACHA20-POLY1305"),
]
FIRST = CIPHERS[0]

# Small messages are gathered into writes of 64 KiB, as a busy node has them.
LINK_SIZES = ["128B", "1KiB", "16KiB", "64KiB", "1MiB"]
GROUP_SIZES = ["128B", "1KiB", "16KiB"]
GROUP_NODES = [3, 5, 7, 9]
GALERA = "/usr/lib/galera/libgalera_smm.so"
PROVIDER = "build/release/libhauberk_wsrep.so"
BYTES = {"128B": 128, "1KiB": 1024, "16KiB": 16384, "64KiB": 65536, "1MiB": 1048576}


@dataclass(frozen=True)
class Effort:
    rounds: int
    link_seconds: float
    warm_up: float
    seconds: float
    latency_seconds: float


FULL = Effort(rounds=5, link_seconds=0.2, warm_up=0.3, seconds=1.2, latency_seconds=0.8)
QUICK = Effort(rounds=2, link_seconds=0.02, warm_up=0.1, seconds=0.4, latency_seconds=0.2)


def link(who, size):
    """The name of a run of link_bench: who = tcp/none, ours/AES-128-GCM, ours+lz4-text/AES-128-GCM, …"""
    return f"link/{who}/{size}" + ("" if BYTES[size] >= 65536 else "/gathered")


def handshake(who):
    return f"handshake/{who}"


def group(what, size="1KiB", nodes=3):
    """The name of a run of group_bench: what = none, AES-128-GCM, TLS1.2-CHACHA20, AES-128-GCM+lz4-text, …"""
    return f"group/{what}/{size}" + ("" if nodes == 3 else f"/{nodes}")


def in_plaintext(run):
    """The run of group_bench that differs from this one by having no TLS."""
    return "/".join(["group", "none", *run.split("/")[2:]])


def peer(who, work):
    """The name of a run that needs another product: who = corosync, galera, or hauberk for our provider."""
    return f"peer/{who}/{work}"


def old(cipher):
    return f"TLS1.2-{cipher.name}"


def link_names():
    names = []
    for size in LINK_SIZES:
        names += [link("tcp/none", size), link("ours/none", size)]
        for cipher in CIPHERS:
            names += [link(f"{who}/{cipher.name}", size) for who in ("openssl", "asio", "ours")]
    for cipher in CIPHERS:
        names.append(link(f"ours/{old(cipher)}", "64KiB"))
        for version in (cipher.name, old(cipher)):
            names += [handshake(f"{who}/{version}") for who in ("openssl", "ours")]
    for how in ("lz4-text", "lz4-random", "zstd-text", "zstd-random"):
        names.append(link(f"ours+{how}/{FIRST.name}", "64KiB"))
    return names


def group_options():
    """Name and options of each run; those with latency measure it in a second pass."""
    runs = {}
    for cipher in CIPHERS:
        runs[group(cipher.name)] = (["--cipher", cipher.suite], True)
        runs[group(old(cipher))] = (["--cipher", cipher.old], True)
    runs[group("none")] = (["--plain"], True)
    for what, options in [(c.name, ["--cipher", c.suite]) for c in CIPHERS] + [("none", ["--plain"])]:
        for size in GROUP_SIZES:
            runs.setdefault(group(what, size), ([*options, "--size", str(BYTES[size])], False))
        for nodes in GROUP_NODES:
            runs.setdefault(group(what, nodes=nodes), ([*options, "--nodes", str(nodes)], False))
    for how in ("none", "lz4", "zstd"):
        runs[group(f"{FIRST.name}+{how}-text")] = (["--cipher", FIRST.suite, "--text", "--compression", how], False)
    return runs


def installed_peers():
    has_corosync = os.geteuid() == 0 and shutil.which("corosync") and os.path.exists("/usr/include/corosync/cpg.h")
    return ["corosync"] * bool(has_corosync) + ["galera"] * os.path.exists(GALERA)


def peer_commands(effort, peers):
    runs, seconds = {}, ["--seconds", str(effort.seconds)]
    if "corosync" in peers:
        for work, in_flight in (("load", "1000"), ("latency", "1")):
            runs[peer("corosync", work)] = ["bench/peers/compare.py", "--corosync", "1024", in_flight, *seconds]
    if "galera" in peers:
        for who, provider in (("hauberk", PROVIDER), ("galera", GALERA)):
            for work, clients in (("load", "16"), ("latency", "1")):
                once = ["--json", "--rounds", "1", *seconds]
                runs[peer(who, work)] = ["provider_bench", provider, "--clients", clients, *once]
    return runs


def commands(effort, peers=()):
    """{name: argv} of everything that one round runs, from the top of the working copy; the built programs without
    their folder."""
    runs = peer_commands(effort, peers)
    for name in link_names():
        pattern = "^" + name.replace("+", "[+]").replace(".", "[.]") + "/real_time$"
        runs[name] = [
            "link_bench",
            "--json",
            f"--benchmark_min_time={effort.link_seconds}",
            f"--benchmark_filter={pattern}",
        ]
    for name, (options, has_latency) in group_options().items():
        latency = effort.latency_seconds if has_latency else 0
        nodes = int(options[options.index("--nodes") + 1]) if "--nodes" in options else 3
        runs[name] = [
            "group_bench",
            "--json",
            "--senders",
            "1",
            "--warm-up",
            f"{effort.warm_up * (nodes - 2):.1f}",  # until the windows are full
            "--seconds",
            str(effort.seconds),
            "--latency-seconds",
            str(latency),
            *options,
        ]
    return runs
