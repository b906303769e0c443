# Security that changes under load: from plaintext to TLS, to certificates with names, to another CA. Each test does
# what the log or docs/mariadb.md says.
import pathlib
import re
import shutil
import subprocess
import tempfile
import textwrap

from client import SqlError
from faults import AT_ONCE, fault, gap_below, load
from faults.copying import donations
from server import ACCOUNT, CONFIG
from steps import demand, step, wait


def set_options(server, text): server.query(f"SET GLOBAL wsrep_provider_options='{text}'")


def is_refused(server, text):
    try:
        set_options(server, text)
    except SqlError:
        return True
    return False


def in_force(server):
    set_options(server, "gmcast.isolate=0")  # the server asks its provider only after a SET
    return server.value("SELECT @@wsrep_provider_options")


def views(cluster): return [one.status()["cluster_conf_id"] for one in cluster.servers]


def files(cluster, name):
    folder = cluster.folder / "certificates"
    return f"socket.ssl_cert={folder}/{name}.pem;socket.ssl_key={folder}/{name}-key.pem;socket.ssl_ca={folder}/ca.pem"


def wait_encrypted(cluster):
    wait("three links have TLS", lambda: cluster.servers[0].status()["hauberk_links"].count("TLS_") == 3)


def lines_with(server, words): return [line for line in server.log().splitlines() if words in line]


@fault("to-tls", "a plaintext cluster changes to TLS under load, with certificates that name no server, and then to names;"
       " no view changes, and a new server joins", tls=False)
def to_tls(cluster, _):
    first, second, third = cluster.servers
    configure = cluster.configure
    cluster.configure = lambda *given: configure(*given).replace(";socket.ssl=no", "")
    with step("all start again without a word about TLS, and each log names the way to it"):
        for one in cluster.servers:
            one.stop()
            one.restart()
            cluster.wait_synced()
            demand(f"{one.name} says it once for each start", len(lines_with(one, "are not encrypted")) == 2)
    cluster.make_certificates([f"machine-{one.number}" for one in cluster.servers])
    with load(cluster, first) as rows:
        wait("all have their votes", lambda: first.status()["cluster_weight"] == "3")
        before = views(cluster)
        with gap_below(AT_ONCE, rows, "TLS is refused while one server has no certificate"):
            for one in (first, second): set_options(one, files(cluster, f"machine-{one.number}"))
            demand("it is refused", is_refused(first, "socket.ssl=yes;evs.inactive_timeout=PT20S"))
            demand("the log names that server", any(third.name in line for line in lines_with(first, "is aborted")))
            demand("the other option of that line has not changed", "evs.inactive_timeout = PT7.5S;" in in_force(first))
        with gap_below(AT_ONCE, rows, "all change to TLS"):
            set_options(third, files(cluster, "machine-3") + ";socket.ssl=yes")
            wait_encrypted(cluster)
        demand("no view has changed", views(cluster) == before)
        with step("one starts again with the files in its configuration, and an empty one joins"):
            for one in cluster.servers: one.options = files(cluster, f"machine-{one.number}")
            second.stop()
            second.restart()
            cluster.wait_synced()
            third.stop()
            third.wipe()
            third.start()
            cluster.wait_synced(120)
            wait_encrypted(cluster)
            demand("its log recommends names", len(lines_with(third, "socket.ssl_identity=name")) == 1)
        with gap_below(AT_ONCE, rows, "names are checked once every certificate has one"):
            demand("not before", is_refused(first, "socket.ssl_identity=name"))
            for one in cluster.servers:
                cluster.make_certificate(one.name)
                set_options(one, files(cluster, one.name) + ";socket.ssl_reload=1")
            set_options(first, "socket.ssl_identity=name")
            wait("all go by names", lambda: all("socket.ssl_identity = name;" in in_force(one) for one in cluster.servers))


@fault("new-ca", "the CA is replaced under load by FLUSH SSL; no view changes, and a server with a certificate of the old CA"
       " reads why it is refused")
def new_ca(cluster, _):
    first, second, third = cluster.servers
    folder = cluster.folder / "certificates"
    cluster.make_authority("next")
    old, new = (folder / "ca.pem").read_text(), (folder / "next.pem").read_text()
    old_pair = {one: one.read_text() for one in (folder / "n3.pem", folder / "n3-key.pem")}

    def trust(text):
        changes = len(lines_with(third, "is in force from position"))
        (folder / "ca.pem").write_text(text)
        first.query("FLUSH SSL")
        wait("the group has agreed", lambda: len(lines_with(third, "is in force from position")) > changes)

    with load(cluster, first) as rows:
        wait("all have their votes", lambda: first.status()["cluster_weight"] == "3")
        before = views(cluster)
        with gap_below(AT_ONCE, rows, "all trust both CAs"): trust(old + new)
        with gap_below(AT_ONCE, rows, "each gets a certificate of the new one"):
            for one in cluster.servers:
                cluster.make_certificate(one.name, "next")
                one.query("FLUSH LOCAL SSL")
        with gap_below(AT_ONCE, rows, "all trust the new one alone"): trust(new)
        demand("no view has changed", views(cluster) == before)
        with step("a server with a certificate of the old CA is refused") as now:
            third.stop()
            new_pair = {one: one.read_text() for one in old_pair}
            for path, text in old_pair.items(): path.write_text(text)
            said = len(third.log())
            third.restart()
            third.wait_end()
            why = [line for line in third.log()[said:].splitlines() if "[ERROR]" in line and "n3.pem" in line]
            demand("a line of its log names the certificate", why)
            now.note(why[0].partition("WSREP: ")[2])
        with step("and joins with its new one"):
            for path, text in new_pair.items(): path.write_text(text)
            third.restart()
            cluster.wait_synced()


def doctor(cluster, server):
    return subprocess.run([cluster.tool, "doctor", "--config", server.folder / "my.cnf"], capture_output=True, text=True,
                          timeout=90).stdout


def revoking_steps():
    """The blocks of that section of the manual, and the option that it adds."""
    page = (pathlib.Path(__file__).parents[3] / "docs/certificates.md").read_text()
    section = page.partition("## Revoke a certificate\n")[2].partition("\n## ")[0]
    blocks = re.findall(r"```\w+\n(.*?) *```", section, re.S)
    return [textwrap.dedent(one).strip() for one in blocks], re.findall(r"Add `(.*?)`", section)[0]


@fault("revoke", "a certificate is revoked with the commands of docs/certificates.md: doctor names the CRL until it is in force,"
       " and the server stays out after all have restarted")
def revoke(cluster, _):
    first, second, third = cluster.servers
    folder = cluster.folder / "certificates"
    (make, install, load_it, check), option = revoking_steps()

    def here(text):
        for theirs, ours in (("/etc/mysql/hauberk", first.folder), ("/etc/mysql", first.folder), ("sudo ", ""), ("db3", "n3"),
                             ("hauberk doctor", f"hauberk doctor --config {first.folder}/my.cnf"),
                             ("--dir certs", f"--dir {folder}"), ("hauberk ", f"{cluster.tool} ")):
            text = text.replace(theirs, str(ours))
        return text

    def run(text):  # doctor objects to the revoked peer, so its exit code does not count
        return subprocess.run(here(text), shell=True, cwd=folder, check=text != check, capture_output=True, text=True).stdout

    def is_in_force(said): return re.search(r"^good +running: in force", said, re.M)

    with step("doctor finds that the configuration is in force"):
        demand(f"it says so:\n{(said := run(check))}", is_in_force(said))
    with step("the CRL is only in the configuration, and doctor says that FLUSH SSL has not loaded it"):
        run(make)
        run(install)
        first.options = here(option)
        (first.folder / "my.cnf").write_text(cluster.configure(first, CONFIG))
        first.query("FLUSH SSL")
        said = run(check)
        demand(f"it names the CRL:\n{said}", re.search(r"^warning +running: crl: ", said, re.M) and not is_in_force(said))
    with step("the statement shuts the server out"):
        first.query(here(load_it))
        for one in (first, second): one.wait_synced(2)
        wait("it has no quorum", lambda: third.status().get("cluster_status") != "Primary")
        demand(f"doctor is content:\n{(said := run(check))}", is_in_force(said))
    with step("a server whose configuration names no CRL refuses it after all were killed"):
        for one in cluster.servers: one.kill()
        second.restart()
        wait("it names the revocation", lambda: re.search(r"^bad.* acceptance: .*revoked", doctor(cluster, third), re.M))
    with step("the two go on"):
        first.restart()
        cluster.wait_synced()
        demand(f"doctor is content:\n{(said := run(check))}", is_in_force(said))


@fault("ram-disk", "a server does not start with only its history file on a RAM disk; the log and doctor name tables there")
def ram_disk(cluster, _):
    _, second, third = cluster.servers
    ram = pathlib.Path(tempfile.mkdtemp(prefix="hauberk-", dir="/dev/shm"))
    try:
        with step("one has its history file there"):
            cluster.give(ram)
            second.stop()
            second.options = f"gcache.dir={ram}"
            second.restart()
            second.wait_end()
            words = f"the history file {ram}/hauberk.galera.cache is on a RAM disk"
            demand("it says why it ends", any("[ERROR]" in line for line in lines_with(second, words)))
            demand(f"so does doctor:\n{(said := doctor(cluster, second))}", "this node does not start" in said)
            second.options = ""
            second.restart()
            cluster.wait_synced()
        with step("one has its tables there"):
            third.stop()
            subprocess.run(["cp", "-a", third.folder / "data", ram], check=True)
            third.config = f"datadir={ram}/data\nwsrep_data_home_dir={third.folder}/data"
            third.restart()
            cluster.wait_synced()
            words = f"the data folder {ram}/data"
            demand("it warns", any("[Warning]" in line for line in lines_with(third, words)))
            demand(f"so does doctor:\n{(said := doctor(cluster, third))}", f"warning  disk: {words}" in said)
    finally:
        for one in cluster.running(): one.kill()
        shutil.rmtree(ram)


@fault("other-account", "while a copy is made, the donor's port for it leads to the joiner for the server's own account, and for no"
       " other")
def other_account(cluster, _):
    demand("the test runs as root, which can be other accounts", ACCOUNT)
    third = cluster.servers[2]
    third.stop()
    third.wipe()
    before = donations(cluster)
    third.start()
    _, port = wait("a donor sends a copy", lambda: donations(cluster, before), every=0.01)[0]

    def answer_to(account):
        talk = f"exec 3<>/dev/tcp/127.0.0.1/{port} && echo connected && echo '@RSYNCD: 31.0' >&3; head -c 7 <&3"
        return subprocess.run(["bash", "-c", talk], user=account, capture_output=True, text=True, timeout=10).stdout
    with step("another account is turned away"):
        for _ in range(2): demand("it hears nothing of the joiner's rsync", answer_to("nobody") == "connected\n")
    with step("the server's account is not"):
        demand("it is greeted by the joiner's rsync", answer_to(ACCOUNT) == "connected\n@RSYNCD")
    with step("the copy is made"):
        cluster.wait_synced()
        cluster.check_equal()


@fault("encrypted-history", "the history files are encrypted server by server, get other keys and are decrypted: no row is in"
       " them, they still serve an IST, and a wrong key stops the start")
def encrypted_history(cluster, given):
    first, second, third = cluster.servers
    keys = [cluster.folder / "certificates" / f"history-{number}.key" for number in range(3)]
    for key, notation in zip(keys, (["-hex"], ["-base64"], [])):
        cluster.openssl("rand", *notation, "-out", key.name, "32")
        key.chmod(0o600)

    def path(server): return server.folder / "data/hauberk.galera.cache"
    def has_secret(server): return b"top secret" in path(server).read_bytes()
    def add_secret(): second.query("INSERT INTO vault.notes (note) VALUES ('top secret')")

    def restart(server, options):
        server.stop()
        add_secret()
        server.options = options
        server.restart()
        cluster.wait_synced()

    second.query("CREATE DATABASE vault")
    second.query("CREATE TABLE vault.notes (id INT AUTO_INCREMENT PRIMARY KEY, note TEXT)")
    add_secret()
    wait("the row is in the files", lambda: has_secret(first) and has_secret(third))
    copies = cluster.full_copies()
    with load(cluster, second):
        with step("without a key it is a warning"):
            restart(first, "gcache.encryption=ON")
            demand("it warns", lines_with(first, "gives no protection") and "encryption" not in in_force(first))
        with step("with a key no row is in the file, old or new"):
            for one in (first, third):
                restart(one, f"gcache.encryption=ON;allocator.disk_pages_encryption=ON;gcache.encryption_key_file={keys[0]}")
                demand(f"{one.name} has no row in clear", not has_secret(one) and "gcache.encryption = ON" in in_force(one))
        with step("the key is changed while the server runs, and outlasts a new connection"):
            set_options(first, f"gcache.encryption_key_file={keys[1]}")
            demand("it cannot be turned off", is_refused(first, "gcache.encryption=OFF"))
            first.query("SET GLOBAL wsrep_cluster_address=@@wsrep_cluster_address")
            cluster.wait_synced()
        with step("the former key stops the start, and destroys nothing"):
            first.kill()
            before = path(first).read_bytes()
            first.restart()
            first.wait_end()
            demand("it names the key", lines_with(first, f"{keys[0]}: the history file") and path(first).read_bytes() == before)
        with step("the key is changed at a start"):
            first.options = f"gcache.encryption_key_file={keys[2]};gcache.encryption_old_key_file={keys[1]}"
            first.restart()
            cluster.wait_synced()
            demand("no row is in clear", not has_secret(first))
        with step("it is turned off"):
            restart(third, f"gcache.encryption=OFF;gcache.encryption_key_file={keys[0]}")
            demand("the rows are there", has_secret(third))
    with step("encrypted files serve an IST"):
        restart(third, f"gcache.encryption_key_file={keys[0]}")
        second.stop()
        for one in (first, third):  # so that their memory no longer has what the second one misses
            first.query("INSERT INTO vault.notes (note) VALUES ('top secret')")
            one.stop()
            one.restart()
            cluster.wait_synced()
        second.restart()
        cluster.wait_synced()
        cluster.check_equal()
        demand("nobody has needed a copy", cluster.full_copies() == copies)
