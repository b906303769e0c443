# Copies of all data, for a backup or a server that joins: who gives them goes on, and nobody else can read them.
import contextlib, ctypes, os, pathlib, re, signal, socket, subprocess, time

from asker import Asker
from faults import AT_ONCE, bound, fault, gap_below, load
from faults.lag import tool
from steps import demand, step, wait

MARKER = "a-marker-that-only-members-may-read"


def fill(server, megabytes):
    server.query("CREATE TABLE IF NOT EXISTS hauberk.ballast (id INT AUTO_INCREMENT PRIMARY KEY, content LONGTEXT)")
    with server.connect(timeout=300) as client:
        for _ in range(megabytes):
            client.query(f"INSERT INTO hauberk.ballast (content) SELECT CONCAT('{MARKER}', REPEAT(CHAR(65 + seq), 65500))"
                         " FROM hauberk.seq_1_to_16")


def overwrite_history(servers, megabytes):
    """Until none of them can offer what follows now. Their history files are written behind the commits."""
    missed = int(servers[0].status()["last_committed"]) + 1
    fill(servers[0], megabytes)
    for one in servers:
        wait(f"{one.name} has overwritten it", lambda: int(one.status()["local_cached_downto"]) > missed)


@contextlib.contextmanager
def served(donor):
    """Who is copied answers its clients all the time."""
    with Asker(donor) as reader:
        yield
        with step(f"{donor.name} answered all the time") as now:
            slowest, _ = reader.end()
            now.note(f"{len(reader.answers)} reads, the slowest in {1000 * slowest:.0f} ms")
            bound(slowest, AT_ONCE, f"{donor.name} is read", now)


# Commits at the very server that mariadb-backup copies stand still for 1 s, also where there is no replication.
@fault("backup", "mariadb-backup runs at another server: commits go on within 200 ms, and that server answers")
def backup(cluster, given):
    first, second, _ = cluster.servers
    with step("there is some data"): fill(first, given.megabytes or 100)
    with load(cluster, first) as rows, served(second), gap_below(AT_ONCE, rows, "n2 is copied") as now:
        target = cluster.folder / "backup"
        done = subprocess.run(["mariadb-backup", f"--defaults-file={second.folder}/my.cnf", "--backup", "--galera-info",
                               "--user=root", f"--socket={second.folder}/sock", f"--target-dir={target}"],
                              capture_output=True, text=True, stdin=subprocess.DEVNULL, env=cluster.environment)
        demand(f"mariadb-backup works:\n{done.stderr[-2000:]}", done.returncode == 0)
        position = next(target.glob("*_galera_info")).read_text().strip()
        now.note(f"at {position}")
        demand("the backup says its position", position.startswith(second.status()["local_state_uuid"] + ":"))


@fault("joining", "a server joins by a full copy, which mariadb-backup makes at another one: commits go on within 200 ms, and the donor"
       " answers", method="mariabackup")
def joining(cluster, given):
    first, second, third = cluster.servers
    with step("there is some data"): fill(first, given.megabytes or 100)
    with load(cluster, first) as rows, served(second), gap_below(AT_ONCE, rows, "n3 gets all from n2"):
        copies = cluster.full_copies()
        third.stop()
        third.wipe()
        third.config = "wsrep_sst_donor=n2"
        third.start()
        cluster.wait_synced()
        demand("it was a full copy", cluster.full_copies() == copies + 1)


@fault("long-on-disk", "the same as long-absence, where the history is in files and not in memory", options="gcache.mem_size=256K")
@fault("long-absence", "two servers are away until 90 % of the kept history is written: one gets what it missed and no full copy, and"
       " then gives the same to the other")
def long_absence(cluster, given):
    first, second, third = cluster.servers
    copies = cluster.full_copies()

    def catch_up(server, donor):
        demand(f"only {donor.name} runs, so no other server can give it", cluster.running() == [donor])
        known = len(server.log())
        server.restart()
        cluster.wait_synced()
        demand("no full copy was made", cluster.full_copies() == copies)
        if "gcache.mem_size" in cluster.options:
            demand(f"it came from the file of {donor.name}", f"from the history file of {donor.name}" in server.log()[known:])
        demand(f"{server.name} has the 57 MB", server.value("SELECT COUNT(*) FROM hauberk.ballast", sync=True) == str(57 * 16))
    with load(cluster, first):
        with step("n2 and n3 miss 57 MB of 64"):
            for one in (second, third): one.stop()
            fill(first, 57)
        with step("n3 gets them from n1"): catch_up(third, first)
        with step("n1 is stopped, and n2 gets them from n3"):
            first.stop()
            catch_up(second, third)
        first.restart()


def command_line(pid):
    """Empty if that process has ended."""
    try:
        return pathlib.Path(f"/proc/{pid}/cmdline").read_text(errors="replace")
    except (FileNotFoundError, ProcessLookupError):
        return ""


@fault("broken-copy", "who takes a full copy is killed in the middle, then who gives one: no other server ends, and the copy is made anew")
def broken_copy(cluster, given):
    third = cluster.servers[2]

    def begin_copy():
        third.wipe()
        before = donations(cluster)
        third.start()
        return wait("a donor sends a copy", lambda: donations(cluster, before))[0][0]
    third.stop()
    with step("n3 is killed while it takes a copy"):
        begin_copy()
        third.kill()
        cluster.wait_synced()
    with step("the donor is killed while n3 takes a copy") as now:
        known = len(third.log())
        donor = begin_copy()
        donor.kill()
        now.note(donor.name)
        wait("n3 says why it is not in the group", lambda: "The copy of the state broke off" in third.log()[known:], 30)
        third.wait_end()
        demand(f"n3 ends so that systemd starts it again, not with {third.process.returncode}",
               third.process.returncode == -signal.SIGABRT)
        demand("it reports no crash", "got signal" not in third.log()[known:])
    with step("both are back"):
        donor.restart()
        cluster.wait_synced()
        wait("n3's old script has ended",
             lambda: not any(str(third.folder) in command_line(pid) for pid in cluster.own_processes()))
        third.wipe()
        # Where no service manager ends it, the killed donor's old script keeps a new one waiting.
        third.config = "wsrep_sst_donor=" + next(one.name for one in cluster.servers[:2] if one is not donor)
        third.start()
        cluster.wait_synced()


def connections(of, to):
    """The two addresses of each connection between these servers' processes, whichever of them opened it."""
    listed = subprocess.run(["ss", "-Htnp", "state", "established"], capture_output=True, text=True, check=True).stdout.splitlines()
    def ends(server): return {tuple(line.split()[2:4]) for line in listed if f"pid={server.process.pid}," in line}
    return ends(of) & {(far, near) for near, far in ends(to)}


def cut_connections(of, to):
    """All of them, as a firewall that restarts does."""
    before = connections(of, to)
    demand("the copy has a connection beside the link", len(before) >= 2)
    said = [subprocess.run(["ss", "-HtK", f"src {near} and dst {far}"], capture_output=True, text=True).stderr for near, far in before]
    left = before & connections(of, to)  # ss ends with 0 also where it could not cut
    demand(f"all connections are cut, which takes root and CONFIG_INET_DIAG_DESTROY; left: {left} {''.join(said)}", not left)
    return len(before)


@fault("cut-copy", "the connections with the donor are cut twice in a slow copy of at least 180 s (--seconds): it goes on, and tells"
       " its progress every 10 s", method="mariabackup")
def cut_copy(cluster, given):
    first, second, third = cluster.servers
    seconds = given.seconds or 180
    demand("--seconds is at least 40, for three lines of progress", seconds >= 40)
    with step("there is some data, and n2 sends it slowly"):
        fill(first, given.megabytes or 130)
        second.stop()
        size = sum(one.stat().st_size for pattern in ("*/*", "ibdata*") for one in (second.folder / "data").glob(pattern))
        second.config = f"[sst]\nrlimit={size // seconds}"
        second.restart()
        cluster.wait_synced()
    third.stop()
    third.wipe()
    third.config = "wsrep_sst_donor=n2"
    copies, known = cluster.full_copies(), len(third.log())

    def told():
        """For each line about the copy: the second of its time stamp, and the MiB so far."""
        lines = re.findall(r"^(\S+ +\S+) .*takes a copy of the state from n2(?:: (\S+) MiB)?", third.log()[known:], re.MULTILINE)
        return [(second_of(stamp), float(size or 0)) for stamp, size in lines]
    with load(cluster, first) as rows:
        third.start()
        wait("the log says that data has come", lambda: any(size for _, size in told()))
        for _ in range(2):
            with step("n3 is cut off from n2") as now:
                time.sleep(seconds / 5)
                now.note(f"{cut_connections(third, second)} connections")
        cut_at = time.time()
        rows.stop()  # each row makes the copy longer
        with step("n3 gets the rest of the same copy") as now:
            cluster.wait_synced(2 * seconds + 60)
            demand("it was one copy", cluster.full_copies() == copies + 1)
            times, sizes = zip(*told())
            end = second_of(re.search(r"^(\S+ +\S+) .*WSREP: SST (received|succeeded)", third.log()[known:], re.MULTILINE)[1])
            now.note(f"{end - times[0]:.0f} s, {len(times) - 1} lines of progress, up to {sizes[-1]} MiB")
            demand(f"the copy takes at least {seconds} s", end - times[0] >= seconds)
            pauses = [after - before for before, after in zip(times, [*times[1:], end])]
            demand(f"a line comes every 10 s, by time stamps of whole seconds: {pauses}", max(pauses) <= 11)
            later = [size for when, size in told() if when > cut_at]
            demand(f"the lines show that data came after the last cut: {later}", len(set(later)) > 1)


def second_of(stamp): return time.mktime(time.strptime(" ".join(stamp.split()), "%Y-%m-%d %H:%M:%S"))


@fault("password", "root's password is changed, and wsrep_sst_auth is not set: a server joins by a copy that mariadb-backup makes, with"
       " the account `mysql` that Debian's packages create", method="mariabackup")
def password(cluster, given):
    first, _, third = cluster.servers
    with step("the password is changed, and no server has wsrep_sst_auth"):
        # mariadb-backup then logs in under the name of the system's user. The test's installation has no such account.
        account = f"'{(first.folder / 'pid').owner()}'@localhost"
        first.query(f"GRANT RELOAD, PROCESS, LOCK TABLES, BINLOG MONITOR ON *.* TO {account} IDENTIFIED VIA unix_socket")
        first.query("ALTER USER root@localhost IDENTIFIED BY 'changed'")
        cluster.password = "changed"
        for one in cluster.servers:
            one.stop()
            one.config = "wsrep_sst_auth="
            one.restart()
            cluster.wait_synced()
    with load(cluster, first), step("n3 joins with nothing"):
        copies = cluster.full_copies()
        third.stop()
        third.wipe()
        third.start()
        third.wait_synced(3)
        demand("it was a full copy", cluster.full_copies() == copies + 1)


@fault("open-port", "the script of mariabackup listens on all addresses, whatever its own is: log and status name the setting against that, and"
       " a copy works with it", method="mariabackup")
def open_port(cluster, _):
    third = cluster.servers[2]

    def remarks(): return re.findall(r"WSREP: the script that takes the copy listens at \*:(\d+), .*sockopt=bind=127.0.0.1", third.log())
    with step("n3 has said so once"): demand(f"of its port, in {remarks()}", remarks() == [str(third.ports.copy)])
    def open_servers(): return sorted(re.findall(r"(n\d) is a member, but reports a problem\n.*sockopt=bind=127.0.0.1", tool(cluster, "status")[1]))
    with step("the status gives the line for each server"):
        wait("it names all", lambda: open_servers() == ["n1", "n2", "n3"], 10)
    with step("with the setting it takes a copy, whichever address it has, and says nothing"):
        third.stop()
        third.wipe()
        third.config = f"wsrep_sst_receive_address=127.0.0.3:{third.ports.copy}\n[sst]\nsockopt=bind=127.0.0.1"
        third.start()
        cluster.wait_synced(120)
        demand("no second time", len(remarks()) == 1)
        wait("the status names only the others", lambda: open_servers() == ["n1", "n2"], 10)
        demand("n3 has no problem", "n3 is a member, but" not in tool(cluster, "status")[1])
        cluster.check_equal()


@fault("client-tls", "the servers have certificates for their clients: with the [sst] of `hauberk setup`"
       " an SST needs no stunnel, and without that section it passes through stunnel")
def client_tls(cluster, _):
    first, third = cluster.servers[0], cluster.servers[2]
    folder = cluster.folder / "certificates"
    subprocess.run([cluster.tool, "setup", "db1", "--dir", cluster.folder / "setup"], check=True,
                   stdout=subprocess.DEVNULL)
    of_setup = "[sst]" + (cluster.folder / "setup/db1/90-hauberk.cnf").read_text().partition("[sst]")[2]

    def uses_stunnel(method, section):
        for one in reversed(cluster.running()):
            one.stop()
        for one in (first, third):
            one.config = (f"ssl-ca={folder}/ca.pem\nssl-cert={folder}/{one.name}.pem\n"
                          f"ssl-key={folder}/{one.name}-key.pem\nwsrep_sst_method={method}\n{section}")
        first.start("--wsrep-new-cluster")
        first.wait_synced(1)
        copies, uses = cluster.full_copies(), third.log().count("Using stunnel")
        third.wipe()
        third.start()
        cluster.wait_synced(120)
        demand("it was a full copy", cluster.full_copies() == copies + 1)
        cluster.check_equal()
        return third.log().count("Using stunnel") > uses
    for method in ("rsync", "mariabackup"):
        with step(f"n3 joins by {method}, with the section of setup"):
            demand("it needs no stunnel", not uses_stunnel(method, of_setup))
    with step("n3 joins by rsync, without that section"):
        demand("it uses stunnel", uses_stunnel("rsync", ""))


@fault("ip6-copy", "mariabackup's script is set to use IPv6: a copy works. Where the donor's script fails, the joiner's does not"
       " outlive its server", method="mariabackup")
def ip6_copy(cluster, _):
    first, second, third = cluster.servers

    def restart_first(sockopt):
        first.stop()
        first.config = f"[sst]\nsockopt={sockopt}"
        first.start("--wsrep-new-cluster")
        first.wait_synced(1)

    def is_port_taken():
        with socket.socket(socket.AF_INET6) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("::1", third.ports.copy))
            except OSError:
                return True
        return False
    for one in (third, second): one.stop()
    third.wipe()
    third.config = f"wsrep_sst_receive_address=[::1]:{third.ports.copy}\n[sst]\nsockopt=,pf=ip6"
    with step("the donor's script cannot connect: n3 ends, and its port is free"):
        restart_first(",nonsense")
        third.start()
        wait("n3 ends", lambda: third.process.poll() is not None, 60)
        wait("the port is free", lambda: not is_port_taken(), 10)
    with step("n3 takes a copy over IPv6"):
        restart_first(",pf=ip6")
        third.start()
        third.wait_synced(2, 120)
        second.start()
        cluster.wait_synced()
        cluster.check_equal()


@fault("open-address", "wsrep_sst_receive_address is not on loopback: rsync listens there all the same, and of mariabackup one warning"
       " names the setting")
def open_address(cluster, given):
    first, second, third = cluster.servers
    address = "198.51.100.1"

    def warnings(): return re.findall(r"\[Warning\] WSREP: the script that takes the copy (.*)", third.log())

    def take_copy(method):
        """Returns the addresses at which the script has listened."""
        third.wipe()
        third.config = f"wsrep_sst_method={method}\nwsrep_sst_receive_address={address}:{third.ports.copy}"
        third.start()
        listened = set()

        def is_done():
            sockets = subprocess.run(["ss", "-Hltn", f"sport = :{third.ports.copy}"], stdout=subprocess.PIPE, text=True, check=True)
            listened.update(line.split()[3] for line in sockets.stdout.splitlines())
            return third.is_synced(2)
        wait("n3 is synced", is_done, 120)
        cluster.check_equal()
        demand("it shows its own setting", third.value("SELECT @@wsrep_sst_receive_address") == f"{address}:{third.ports.copy}")
        third.stop()
        return listened
    for one in (third, second, first): one.stop()
    with own_network(address):
        first.start("--wsrep-new-cluster")
        first.wait_synced(1)
        with step("rsync listens on loopback alone, without a warning"):
            listened = take_copy("rsync")
            demand(f"it has listened at {listened}", listened == {f"127.0.0.1:{third.ports.copy}"})
            demand(f"n3 does not warn: {warnings()}", not warnings())
        with step(f"mariabackup takes a copy at {address}, and n3 warns") as now:
            take_copy("mariabackup")
            demand(f"there is one warning: {warnings()}", len(warnings()) == 1)
            now.note(line := warnings()[0])
            demand("it names the address", f"listens at {address}:{third.ports.copy}," in line)
            demand("it names the setting", f"wsrep_sst_receive_address=127.0.0.1:{third.ports.copy}" in line)


@contextlib.contextmanager
def own_network(address):
    """What starts meanwhile is in a new network namespace with this address, which no other machine reaches. Needs root."""
    libc, clone_newnet = ctypes.CDLL(None), 0x40000000
    with open("/proc/thread-self/ns/net") as former:
        demand("a network namespace can be made, which takes root", libc.unshare(clone_newnet) == 0)
        try:
            subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
            subprocess.run(["ip", "address", "add", f"{address}/32", "dev", "lo"], check=True)
            yield
        finally:
            demand("the test is back in its former network", libc.setns(former.fileno(), clone_newnet) == 0)


@fault("eavesdropper", "a server joins by a full copy while all that goes between servers is listened to: not a word of the data is"
       " in clear")
def eavesdropper(cluster, given):
    first, _, third = cluster.servers
    with step("there is some data"): fill(first, 4)
    with step("n3 joins by a full copy, no word of which is in clear") as now:
        third.stop()
        third.wipe()
        before = donations(cluster)
        with captured(cluster) as capture:
            third.start()
            donor, port = wait("a donor sends a copy", lambda: donations(cluster, before))[0]
            is_relayed = listens(donor, port)
            cluster.wait_synced()
        if is_relayed:  # to the donor's own server: then n3's port for copies is reached by n3's server alone
            now.note("the servers pass it on themselves")
            between = capture.with_suffix(".between")
            subprocess.run(["tcpdump", "-r", str(capture), "-w", str(between), f"not port {third.ports.copy}"], check=True,
                           stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            capture = between
        heard = capture.read_bytes()
        now.note(f"{len(heard) >> 20} MB were heard")
        demand("the copy was heard", len(heard) > 4 << 20)
        demand(f"no word is in clear, but {heard.count(MARKER.encode())} times it is", MARKER.encode() not in heard)


def donations(cluster, known=()):
    """Which server's script was told to send a copy, and to which port. Without those that are `known`."""
    found = [(one, int(port)) for one in cluster.servers
             for port in re.findall(r"--role 'donor' --address '[^']*?:(\d+)", one.log())]
    return [one for one in found if one not in known]


def listens(server, port):
    """Whether the server's own process does, and not a script or another server."""
    lines = [line.split() for line in open("/proc/net/tcp").readlines()[1:]]
    sockets = {f"socket:[{words[9]}]" for words in lines if words[3] == "0A" and int(words[1].split(":")[1], 16) == port}
    for one in os.scandir(f"/proc/{server.process.pid}/fd"):
        with contextlib.suppress(FileNotFoundError):  # closed meanwhile
            if os.readlink(one.path) in sockets: return True
    return False


@contextlib.contextmanager
def captured(cluster):
    """What goes over the cluster's own ports on loopback, but for those of clients, who ask for no encryption."""
    path = cluster.folder / "capture"
    ports = " or ".join(f"port {port}" for one in cluster.servers for port in one.ports[1:])
    tcpdump = subprocess.Popen(["tcpdump", "-i", "lo", "-s", "0", "-B", "65536", "-U", "-w", str(path), ports],
                               stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, env=cluster.environment)
    try:
        demand("tcpdump listens", any(b"listening on" in line for line in tcpdump.stderr))
        yield path
        last = os.urandom(16)
        with socket.socket(type=socket.SOCK_DGRAM) as sender:
            sender.sendto(last, ("127.0.0.1", cluster.servers[0].ports.group))
        wait("tcpdump has written all", lambda: last in path.read_bytes(), every=0.2)
    finally:
        tcpdump.terminate()
        tcpdump.wait()
