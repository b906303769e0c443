# Lines of wsrep_provider_options at a real server: it starts with each good one, and refuses each bad one in plain words.
# A list has a row for each: `take` or `refuse`, words that the refusal has to contain or `-`, and the line, with tabs between.
import collections, pathlib, re, shutil

from client import Lost, SqlError
from server import CONFIG
from steps import Failed, demand, step, wait

OWN_LIST = pathlib.Path(__file__).with_name("option_lines.tsv")
Row = collections.namedtuple("Row", "number verdict words line")


def check_options(cluster, path):
    server, = cluster.servers
    rows, empty = read_rows(path), cluster.folder / "empty"
    cluster.install(server)
    shutil.copytree(server.folder / "data", empty)
    wrong = []
    for row in rows:
        begin_anew(server, empty)
        try:
            with step(f"line {row.number}: {row.verdict} {row.line[:70]}") as now:
                start_with(server, row.line)
                if row.verdict == "take": check_taken(server)
                else: now.note(check_refused(server, row))
        except (Failed, Lost, SqlError) as error:
            wrong.append("\n    ".join([f"line {row.number}: {error}", *complaints(server, "ERROR|Warning")]))
        if server.runs(): server.kill()
    begin_anew(server, empty)  # the last line's log would explain nothing
    demand("\n".join([f"all {len(rows)} lines are taken or refused as they should be", *wrong]), not wrong)


def read_rows(path):
    demand(f"{path} is there", path.is_file())
    rows = []
    for number, text in enumerate(path.read_text().splitlines(), 1):
        if not text or text.startswith("#"): continue
        fields = text.split("\t")
        demand(f"{path}:{number} has take or refuse, words, and options", len(fields) == 3 and fields[0] in ("take", "refuse"))
        rows.append(Row(number, *fields))
    demand(f"{path} has a line", rows)
    return rows


def begin_anew(server, empty):
    """Nothing is left of the line before: a server remembers some options."""
    server.wipe()
    shutil.copytree(empty, server.folder / "data", dirs_exist_ok=True)
    for one in (server.folder / "data").rglob("*"): server.cluster.give(one)
    (server.folder / "error.log").unlink(missing_ok=True)
    server.process = None


def start_with(server, line):
    """The line comes after the test's own options. `\\n` is a line break in my.cnf, too."""
    server.config = ""
    own = re.search(r'^wsrep_provider_options="(.*)"', server.cluster.configure(server, CONFIG), re.M)[1]
    server.config = f'wsrep_provider_options="{own};{in_own_places(server, line)}"'
    server.start("--wsrep-new-cluster")


def in_own_places(server, line):
    """Real lines name a machine's folders, addresses and ports: the test's own take their places."""
    certificates = server.cluster.folder / "certificates"
    line = line.replace("CERTS/db1", f"CERTS/{server.name}").replace("CERTS", str(certificates))

    def own(found):
        key, value = found[2], found[3]
        if key.endswith("dir"): return f"{found[1]}{server.folder}/data/"
        port = server.ports.transfer if key.startswith("ist.") else server.ports.group
        if key != "base_port":
            value = re.sub(r"^(\w+://)?(\[[^]]*\]|[\w.-]+)", lambda at: (at[1] or "") + ("[::1]" if "[" in at[2] else "127.0.0.1"), value)
        return found[1] + re.sub(r"(^|(?<=:))\d+$", lambda at: str(port) if int(at[0]) < 65536 else at[0], value)
    return re.sub(r"((base_(?:dir|host|port)|gcache\.dir|gmcast\.(?:listen|mcast)_addr|ist\.recv_(?:addr|bind)) *= *)([^; ]+)", own, line)


def check_taken(server):
    server.wait_synced(1)
    server.query("CREATE DATABASE shop")
    server.query("CREATE TABLE shop.item (id INT PRIMARY KEY)")
    server.query("INSERT INTO shop.item VALUES (1)")
    server.stop()
    demand("its log has no error", not complaints(server))


def check_refused(server, row):
    """What its log says."""
    def has_ended():
        demand("the server refuses to start", not server.is_synced())
        return not server.runs()
    wait("the server has ended its start", has_ended, 30)
    code = server.process.returncode
    demand(f"the server ends with an error code, not with {code}", 0 < code < 128)
    demand("the server has not crashed", not re.search(r"got signal|terminate called|Assertion", server.log()))
    options = [one for one in row.line.replace("\\n", "").split(";") if one.strip()]
    keys = [one.split("=")[0].strip() for one in [one for one in options if row.words in one] or options]
    said = [one for one in complaints(server) if any(key in one for key in keys)]
    demand(f"one error in the log names {' or '.join(keys)}, not {len(said)}", len(said) == 1)
    demand(f"that line says '{row.words}'", row.words == "-" or row.words in said[0])
    text = said[0].partition("WSREP:")[2].strip()
    demand("that line gives a reason", sum(word.isalpha() and word not in row.line for word in text.split()) >= 3)
    return text


def complaints(server, levels="ERROR"):
    return [line for line in server.log().splitlines() if re.search(rf"\[({levels})\]", line)]
