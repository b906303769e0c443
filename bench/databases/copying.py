# How long a new server takes until it is a member, with a copy of so much data: on our provider and on Galera's in turns.
import statistics, time

from cluster import Cluster

PART = 4 << 20  # of a transaction


def filled(provider, gib, uses_stunnel):
    """A group of one with so much data."""
    cluster = Cluster(provider, count=2, config="innodb_buffer_pool_size=256M\nmax_allowed_packet=64M")
    for one in cluster.servers if uses_stunnel else []:
        own = cluster.folder / "certificates" / one.name
        one.config += f"\n[sst]\nssl-mode=VERIFY_CA\ntcert={own}.pem\ntkey={own}-key.pem\ntca={own.parent}/ca.pem\n"
    cluster.start(1)
    first = cluster.servers[0]
    first.query("CREATE DATABASE big")
    first.query("CREATE TABLE big.parts (id INT PRIMARY KEY, data LONGBLOB)")
    for number in range(round(gib * (1 << 30) / PART)):
        first.query(f"INSERT INTO big.parts VALUES ({number}, REPEAT(RANDOM_BYTES(1024), {PART // 1024}))")
    return cluster


def copy_once(cluster):
    """In seconds."""
    joiner = cluster.servers[1]
    began = time.monotonic()
    joiner.start()
    joiner.wait_synced(2, 600)
    took = time.monotonic() - began
    joiner.stop()
    joiner.wipe()
    return took


def compare(clusters, rounds):
    times = {name: [] for name in clusters}
    for number in range(rounds):
        names = list(clusters)
        for name in names[number % len(names):] + names[:number % len(names)]: times[name].append(copy_once(clusters[name]))
    for name, taken in times.items(): print(f"{name:10} median {statistics.median(taken):6.1f} s   {'  '.join(f'{one:.1f}' for one in taken)}")
    for name, how in (("galera", "in clear"), ("stunnel", "through stunnel")):
        ratio = statistics.median(ours / theirs for ours, theirs in zip(times["hauberk"], times[name]))
        print(f"{ratio:.2f} times as long as with Galera's provider {how}")
    return times
