# Where tables are encrypted, no history file has their rows in clear.
import secrets
import signal
import subprocess

from faults import fault
from faults.exports import without
from faults.lag import tool
from steps import demand, step, wait

SECRET = "a-row-that-no-file-may-show"


@fault("encrypted-tables", "neither a server with encrypted tables nor its arbitrator runs without a key"
       " for its history file, and with one no file has a row in clear", options="pc.durable=yes")
def encrypted_tables(cluster, given):
    first, second, third = cluster.servers
    table_keys, history_key = cluster.folder / "table.keys", cluster.folder / "history.key"
    table_keys.write_text(f"1;{secrets.token_hex(32)}\n")
    history_key.write_text(secrets.token_hex(32))
    history_key.chmod(0o600)
    cluster.give(history_key)
    with_key = f"gcache.encryption_key_file={history_key}"
    for one in (first, second):
        one.config = (f"plugin_load_add=file_key_management\nfile_key_management_filename={table_keys}\n"
                      "innodb_encrypt_tables=ON\ninnodb_encrypt_log=ON")
    with step("without a key n2 does not start"):
        second.stop()
        second.restart()
        second.wait_end()
        demand("it asks for one", any("[ERROR]" in line and "gcache.encryption_key_file" in line
                                      for line in second.log().splitlines()))
    with step("if the provider cannot read the options, the status asks for the key"):
        stock, cluster.program = cluster.program, without(cluster, cluster.program, "load_default_groups")
        second.restart()
        cluster.wait_synced()
        wait("it does", lambda: "encrypts its tables, and has no key" in tool(cluster, "status")[1], 30, 0.2)
        cluster.program = stock
    for one, options in ((second, "gcache.encryption=no"), (second, with_key), (first, with_key)):
        with step(f"{one.name} starts with {options.partition('=')[0]}"):
            if one.runs():
                one.stop()
            one.options = options
            one.restart()
            cluster.wait_synced()
    third.stop()
    third.wipe()
    folder = third.folder / "data"

    def arbitrator(options):
        return subprocess.Popen([cluster.tool, "arbitrator", "--config", third.folder / "my.cnf", "--options",
                                 f"node.state_dir={folder};{options}"], env=cluster.environment,
                                stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)

    def files_with_row():
        return [path for path in cluster.folder.glob("n?/data/**/*")
                if path.is_file() and SECRET.encode() in path.read_bytes()]
    first.query("CREATE TABLE hauberk.vault (id INT AUTO_INCREMENT PRIMARY KEY, note TEXT)")
    first.query(f"INSERT INTO hauberk.vault (note) VALUES ('{SECRET}')")
    with step("without a key an arbitrator in the place of n3 ends, and leaves no history file"):
        refused = arbitrator("")
        said = refused.communicate(timeout=60)[1]
        demand(f"it asks for one:\n{said}", refused.returncode == 2 and "gcache.encryption_key_file" in said)
        demand("there is none", not (folder / "hauberk.galera.cache").exists())
    with step("with a key it votes, and no file has the rows"):
        running = arbitrator(with_key)
        wait("it is a keeper", lambda: first.status()["hauberk_keepers_present"] == "3")
        first.query(f"INSERT INTO hauberk.vault (note) VALUES ('{SECRET}')")
        running.send_signal(signal.SIGTERM)
        running.communicate(timeout=60)
        demand("it has a history file", (folder / "hauberk.galera.cache").exists())
        second.stop()
        first.stop()
        demand(f"none has: {files_with_row()}", not files_with_row())
