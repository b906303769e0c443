#!/usr/bin/env python3
# Hauberk beside Corosync's closed process groups (knet, aes128 and sha256): the same work, on the same loopback
# interface, in turns. Needs root, and on Debian 12: apt-get install corosync libcpg-dev
#
#   bench/peers/compare.py [--rounds N] [--seconds S] [--json FILE]
import argparse
import json
import os
import signal
import statistics
import subprocess
import sys
import tempfile
import time

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
MEMBERS = 3
# (what, bytes of a message, messages in flight); each side in the way that suits it: Corosync has no window of its own,
# ours is in bytes and is left as it is.
WORKS = [("128 B", 128, 2000), ("1 KiB", 1024, 1000), ("16 KiB", 16384, 100), ("1 KiB, one in flight", 1024, 1)]

CONFIG = """
totem {{
  version: 2
  cluster_name: bench
  transport: knet
  crypto_cipher: aes128
  crypto_hash: sha256
  keyfile: {folder}/key
}}
nodelist {{
{nodes}
}}
system {{
  state_dir: {folder}/state{number}
}}
logging {{
  to_stderr: yes
  to_syslog: no
}}
"""
NODE = "  node {{\n    ring0_addr: 127.0.0.{0}\n    nodeid: {0}\n    name: n{0}\n  }}"

# Each daemon believes that it is alone on its machine: it has its own /run, and /tmp, where its sockets are, and finds
# itself among the nodes by its host's name.
INSIDE = """
set -e
hostname n{number}
mount --bind {folder}/etc /etc
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /tmp
corosync -f -c {folder}/conf{number} > {folder}/log{number} 2>&1 &
daemon=$!
trap 'kill $daemon; wait $daemon || true' EXIT
for _ in $(seq 100); do corosync-cpgtool > /dev/null 2>&1 && break; sleep 0.1; done
{folder}/cpg_member {members} {size} {window} {seconds} {sends} $daemon
"""


def prepare(folder):
    source = os.path.join(TOP, "bench/peers/cpg_member.cpp")
    subprocess.run(["c++", "-O2", "-std=c++20", source, "-lcpg", "-o", f"{folder}/cpg_member"], check=True)
    subprocess.run(["cp", "-a", "/etc", f"{folder}/etc"], check=True)
    os.makedirs(f"{folder}/etc/libqb", exist_ok=True)
    open(f"{folder}/etc/libqb/force-filesystem-sockets", "w", encoding="ascii").close()
    with open(f"{folder}/key", "wb") as key:
        key.write(os.urandom(256))
    nodes = "\n".join(NODE.format(number) for number in range(1, MEMBERS + 1))
    for number in range(1, MEMBERS + 1):
        os.mkdir(f"{folder}/state{number}")
        with open(f"{folder}/conf{number}", "w", encoding="ascii") as config:
            config.write(CONFIG.format(folder=folder, nodes=nodes, number=number))


def run_corosync(folder, size, window, seconds):
    members = []
    for number in range(1, MEMBERS + 1):
        script = INSIDE.format(folder=folder, number=number, members=MEMBERS, size=size, window=window, seconds=seconds,
                               sends=int(number == 1))
        members.append(subprocess.Popen(["unshare", "--mount", "--uts", "sh", "-c", script], stdout=subprocess.PIPE, text=True,
                                        start_new_session=True))
    try:
        said = [json.loads(one.communicate(timeout=60 + seconds)[0]) for one in members]
    except (subprocess.TimeoutExpired, ValueError):
        logs = "".join(open(f"{folder}/log{number}", encoding="utf-8").read()[-600:] for number in range(1, MEMBERS + 1))
        sys.exit("corosync did not get through; its logs end:\n" + logs)
    finally:
        for one in members:
            if one.poll() is None:
                os.killpg(one.pid, signal.SIGKILL)
    rate = min(one["messages"] / one["seconds"] for one in said)
    cpu = sum(one["cpu_seconds"] for one in said)
    return {"messages_per_second": rate, "cpu_us": 1e6 * cpu / said[0]["messages"], "p50_us": said[0]["p50_us"],
            "p99_us": said[0]["p99_us"]}


def run_ours(program, size, window, seconds):
    argv = [program, "--json", "--size", str(size), "--seconds", str(seconds), "--latency-seconds", "0"]
    said = json.loads(subprocess.run(argv + (["--in-flight", "1"] if window == 1 else []), check=True,
                                     capture_output=True, text=True).stdout)
    return {"messages_per_second": said["messages_per_second"],
            "cpu_us": 1e6 * said["cpu_seconds_per_gib"] * size / 2**30,
            "p50_us": said["latency_us"]["p50"], "p99_us": said["latency_us"]["p99"]}


def show(work, runs):
    for who, values in runs.items():
        middle = {key: statistics.median(one[key] for one in values) for key in values[0]}
        line = f"{work:<22}{who:<10}{middle['messages_per_second']:>10,.0f} msg/s"
        line += f" {middle['cpu_us']:>8.1f} µs of CPU a message"
        if "one" in work:
            line += f"   p50 {middle['p50_us']:.0f} µs, p99 {middle['p99_us']:.0f} µs"
        print(line, flush=True)


def main():
    asked = argparse.ArgumentParser(description="Hauberk beside Corosync: the same work, in turns. Needs root.")
    asked.add_argument("--rounds", type=int, default=3)
    asked.add_argument("--seconds", type=float, default=3)
    asked.add_argument("--json", help="every figure of every run into this file")
    asked.add_argument("--program", default=os.path.join(TOP, "build/release/bench/group_bench"))
    asked.add_argument("--corosync", type=int, nargs=2, metavar=("BYTES", "IN_FLIGHT"),
                       help="one run of Corosync alone, printed as JSON")
    how = asked.parse_args()
    if os.geteuid() != 0:
        sys.exit("compare.py: Corosync's daemons need root")
    kept = {}
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        prepare(folder)
        if how.corosync:
            print(json.dumps(run_corosync(folder, *how.corosync, how.seconds)))
            return
        for work, size, window in WORKS:
            runs = kept[work] = {"corosync": [], "hauberk": []}
            for _ in range(how.rounds):
                runs["corosync"].append(run_corosync(folder, size, window, how.seconds))
                runs["hauberk"].append(run_ours(how.program, size, window, how.seconds))
            show(work, runs)
    if how.json:
        with open(how.json, "w", encoding="utf-8") as file:
            json.dump(kept, file, indent=1)


if __name__ == "__main__":
    main()
