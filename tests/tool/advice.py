#!/usr/bin/env python3
# Provokes findings of `status`, `monitor` and `doctor` at real nodes, runs the commands that their advice
# quotes, and expects each finding to go away. A run of all cases also fails if the sources advise a command
# that no case has run.
#   HAUBERK=TOOL tests/tool/advice.py [CLASS[.CASE]…]
import concurrent.futures
import json
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "monitor"))
from group import PATIENCE, SOURCE, TOOL, GroupTest, eventually  # noqa: E402

FINDINGS = SOURCE / "src/tool/monitor/model/findings.cpp"
DOCTOR = sorted([*SOURCE.glob("src/tool/doctor/*.cpp"), *SOURCE.glob("src/inspection/*.cpp")])
NEEDS_MARIADB = ("hauberk position",)
CONFIG = "--config=0.cnf"
PAIR = ("db1", "db2")

carried_out = set()  # pairs of an advice and a command that it quotes


def quoted(text, start):
    """The back-quoted parts of the text that begin with `start`."""
    return [each for each in re.findall(r"`([^`]+)`", text) if each.startswith(start)]


def advice_in(summary, kind):
    return next((each["advice"] for each in summary["findings"] if each["kind"] == kind), None)


def strings_of(path):
    """The string constants of a C++ file. Adjacent literals are one."""
    literal = r'"((?:[^"\\\n]|\\.)*)"'
    tokens = re.finditer(rf"//.*|'(?:[^'\\\n]|\\.)'|(?P<strings>(?:{literal}\s*)+)", path.read_text())
    return ["".join(re.findall(literal, each["strings"])) for each in tokens if each["strings"]]


def fits(template, text):
    """Whether the text contains the template, in which {} stands for any value."""
    return re.search(".*".join(map(re.escape, re.split(r"\{\d*\}", template))), text)


def not_carried_out():
    """A command that several findings advise has to be run for each of their texts."""
    advised = [(path, string, command) for path in (FINDINGS, *DOCTOR) for string in strings_of(path)
               for command in quoted(string, "hauberk ") if not command.startswith(NEEDS_MARIADB)]
    assert any(path == FINDINGS for path, _, _ in advised), f"{FINDINGS} has no advice any more"
    return [f"{path.name}: no case runs `{command}` of: {string}" for path, string, command in advised
            if not any(fits(string, advice) and fits(command, run) for advice, run in carried_out)]


class Case(GroupTest):
    def attempt(self, *arguments):
        done = subprocess.run([TOOL, *arguments], cwd=self.folder, capture_output=True, text=True,
                              timeout=PATIENCE)
        self.last_output = done.stdout + done.stderr
        return done

    def objects(self, *arguments):
        return [json.loads(line) for line in self.attempt(*arguments, "--json").stdout.splitlines()]

    def wait(self, probe):
        return eventually(probe, lambda: self.last_output)

    def wait_status(self, condition, *arguments):
        """The first summary of `hauberk status` that meets the condition."""
        def probe():
            objects = self.objects("status", CONFIG, *arguments)
            return objects and "findings" in objects[-1] and condition(objects[-1]) and objects[-1]
        return self.wait(probe)

    def advice_of(self, kind, *arguments):
        summary = self.wait_status(lambda now: advice_in(now, kind), *arguments)
        return advice_in(summary, kind)

    def wait_gone(self, *kinds, arguments=()):
        self.wait_status(lambda now: now["well"] and not any(advice_in(now, kind) for kind in kinds),
                         *arguments)

    def run_group(self):
        self.start_all()
        self.wait_status(lambda now: now["well"] and len(now["keepers"]) in (0, len(self.names)),
                         f"--members={len(self.names)}")

    def command_in(self, advice, start):
        commands = quoted(advice, start)
        self.assertTrue(commands, f"no `{start}` in: {advice}")
        carried_out.add((advice, commands[0]))
        return shlex.split(commands[0])

    def follow(self, advice, start, *more, codes=(0,)):
        """Runs the quoted command with those of `more` that it lacks. They replace words such as NAME."""
        words = [word for word in self.command_in(advice, start)[1:] if not re.fullmatch("[A-Z=.…]+", word)]
        done = self.attempt(*words, *(word for word in more if word not in words))
        self.assertIn(done.returncode, codes, f"{advice}\n{self.last_output}")
        return self.last_output

    def next_step(self, output, start):
        """Each step of `hauberk certs rotate-ca` prints the commands of the next."""
        return self.tool(*shlex.split(re.search(rf"hauberk ({start}[^,;\n]*)", output)[1]))

    def add_options(self, i, *lines):
        with open(self.folder / f"{i}.cnf", "a") as file:
            print(*lines, sep="\n", file=file)

    def name_certificates(self, *more):
        for i, name in enumerate(self.names):
            self.add_options(i, f"socket.ssl_cert={name}.pem", f"socket.ssl_key={name}-key.pem",
                             "socket.ssl_ca=ca.pem", *more)

    def load_certificates(self, advice):
        """In a plaintext group. A dry run succeeds once every node has handled the signal."""
        self.assertIn("HUP", advice)
        for node in self.nodes.values():
            node.send_signal(signal.SIGHUP)
        self.wait(lambda: self.attempt("rotate", "--dry-run", "socket.ssl=yes", CONFIG,
                                       "--options=socket.ssl=no").returncode == 0)


class Status(Case):
    def test_a_lost_keeper_is_evicted(self):
        self.configure(more="pc.durable=yes")
        self.run_group()
        self.nodes[2].kill()
        self.follow(self.advice_of("member_missing"), "hauberk member evict", "db3", CONFIG)
        self.wait_gone("member_missing")

    def test_an_evicted_member_is_allowed_again(self):
        self.configure(more="pc.durable=yes")
        self.run_group()
        self.tool("member", "evict", "db3", CONFIG)
        self.nodes[2].wait(PATIENCE)
        self.follow(self.advice_of("member_missing", "--members=3"), "hauberk member allow", "db3", CONFIG)
        self.start(2)
        self.wait_gone("member_missing", arguments=["--members=3"])

    def test_a_lost_member_is_no_longer_expected(self):
        self.configure()
        self.run_group()
        self.nodes[2].kill()
        self.wait_status(lambda now: now["well"], "--members=2")
        flag = self.command_in(self.advice_of("member_missing", "--members=3"), "--members")
        self.wait_gone("member_missing", "too_few_members", arguments=flag)

    def test_the_last_member_is_forced(self):
        self.configure(more="pc.durable=yes")
        self.run_group()
        for i in (1, 2):
            self.nodes[i].send_signal(signal.SIGSTOP)  # so that no view of two forms in between
        for i in (1, 2):
            self.nodes[i].kill()
        self.advice_of("keeper_away")
        advice = self.advice_of("no_quorum")
        self.command_in(advice, "hauberk node")
        self.nodes[0].send_signal(signal.Signals["SIG" + re.search(r"USR\d", advice)[0]])
        self.wait_gone("no_quorum", "keeper_away", arguments=["--members=1"])

    def test_a_majority_of_the_view_says_that_it_lacks_keepers(self):
        self.configure(more="pc.durable=yes")
        self.run_group()
        self.nodes[2].send_signal(signal.SIGSTOP)
        self.nodes[1].terminate()
        self.nodes[1].wait()
        words = "only 1 of the 3 keepers"
        self.wait_status(lambda now: any(words in one["detail"] for one in now["findings"]))
        self.nodes[2].kill()

    def test_plaintext_links_are_encrypted(self):
        self.configure(PAIR, encrypted=False)
        self.run_group()
        advice = self.advice_of("plaintext")
        self.tool("certs", "--ca", "--node", *self.names)
        self.name_certificates()
        self.load_certificates(advice)
        self.follow(advice, "hauberk rotate", CONFIG)
        self.wait_gone("plaintext")

    def test_the_links_are_shown(self):
        # The two ends of a link disagree only for a moment, so this advice comes from the source.
        self.configure(PAIR)
        self.run_group()
        self.wait_gone("link_down", "link_disputed")
        for advice in strings_of(FINDINGS):
            if quoted(advice, "hauberk links"):
                self.assertIn("db2", self.follow(advice, "hauberk links", CONFIG))

    def test_a_certificate_is_renewed(self):
        self.configure(PAIR)
        self.tool("certs", "renew", "db2", "--days=3")
        self.run_group()
        advice = self.advice_of("certificate")
        self.follow(advice, "hauberk certs renew", "db2")
        self.follow(advice, "hauberk rotate", CONFIG)
        self.wait_gone("certificate")

    def test_the_ca_is_replaced(self):
        self.configure(PAIR, encrypted=False)
        self.tool("certs", "--ca", "--node", *self.names, "--days=3")
        shutil.copy(self.folder / "ca.pem", self.folder / "trusted.pem")
        self.name_certificates("socket.ssl=yes", "socket.ssl_ca=trusted.pem")
        self.run_group()

        def trust_bundle():
            shutil.copy(self.folder / "ca-bundle.pem", self.folder / "trusted.pem")
            self.tool("rotate", "--ca", CONFIG)

        begun = self.follow(self.advice_of("ca_certificate"), "hauberk certs rotate-ca")
        trust_bundle()
        switched = self.next_step(begun, "certs rotate-ca")
        self.next_step(switched, "certs renew")
        self.tool("rotate", "--leaves", CONFIG)
        self.next_step(switched, "certs rotate-ca")
        trust_bundle()
        self.wait_gone("ca_certificate", "certificate")


class Monitor(Case):
    def watch(self, group):
        """Starts a monitor with an option file of its own, as on a machine without a member."""
        (self.folder / "watcher.cnf").write_text(
            f"group.name={group}\nnode.name=watcher\ngmcast.peers={self.addresses[0]}\n"
            "socket.ssl_cert=watcher.pem\nsocket.ssl_key=watcher-key.pem\nsocket.ssl_ca=ca.pem\n")
        return self.monitor(config="watcher.cnf")

    def advice_of_monitor(self, monitor, kind):
        return advice_in(monitor.wait(lambda now: quoted(advice_in(now, kind) or "", "hauberk ")), kind)

    def test_its_certificate_is_renewed(self):
        self.configure(("db1",))
        self.run_group()
        self.tool("certs", "--node", "watcher", "--days=3")
        monitor = self.watch("ledger")
        self.follow(self.advice_of_monitor(monitor, "monitor_certificate"), "hauberk certs renew", "watcher")
        monitor.wait_well(1)

    def test_the_doctor_says_why_it_is_refused(self):
        self.configure(("db1",))
        self.run_group()
        self.tool("certs", "--node", "watcher")
        advice = self.advice_of_monitor(self.watch("other"), "no_answer")
        report = self.follow(advice, "hauberk doctor", "--config=watcher.cnf", codes=(3, 5))
        self.assertRegex(report, r"(?m)^bad .*group\.name.*ledger")
        self.watch("ledger").wait_well(1)


class Doctor(Case):
    def complaints(self, check):
        objects = self.objects("doctor", CONFIG)
        self.assertEqual(objects[-1]["event"], "summary", self.last_output)
        return [each for each in objects if each.get("check") == check and each["grade"] != "good"]

    def complaint(self, check):
        return self.wait(lambda: self.complaints(check))[0]

    def wait_good(self, *checks):
        for check in checks:
            self.wait(lambda: not self.complaints(check))
        self.tool("doctor", CONFIG)

    def test_plaintext_links_are_encrypted(self):
        self.configure(PAIR, encrypted=False)
        self.run_group()
        self.follow(self.complaint("encryption")["change"], "hauberk certs", *self.names)
        self.name_certificates("socket.ssl=yes")
        advice = self.complaint("socket.ssl")["change"]
        self.load_certificates(advice)
        self.follow(advice, "hauberk rotate", CONFIG)
        self.wait_good("encryption", "socket.ssl")

    def test_the_policy_follows_the_options(self):
        self.configure(PAIR)
        self.run_group()
        self.add_options(0, "socket.ssl_cipher=TLS_AES_256_GCM_SHA384")
        found = self.complaint("socket.ssl_cipher")
        self.follow(found["change"], "hauberk rotate", f"{found['check']}={found['expected']}", CONFIG)
        self.wait_good("socket.ssl_cipher")

    def test_timeouts_are_fitted(self):
        self.configure(PAIR, more="evs.keepalive_period=PT1S\nevs.suspect_timeout=PT3S")
        self.run_group()
        self.follow(self.complaint("timeouts")["change"], "hauberk rotate", CONFIG)
        self.wait_good("timeouts")

    def test_a_new_certificate_is_loaded(self):
        self.configure(PAIR)
        self.run_group()
        self.tool("certs", "renew", "db1")
        self.assertIn("HUP", self.complaint("certificate")["change"])
        self.nodes[0].send_signal(signal.SIGHUP)
        self.wait_good("certificate")

    def openssl(self, arguments):
        done = subprocess.run(["openssl", *arguments.split()], cwd=self.folder, capture_output=True,
                              text=True)
        self.assertEqual(done.returncode, 0, done.stderr)

    def openssl_ca(self, arguments, serial="5EED" * 8, extension=""):
        (self.folder / "index").write_text("")
        (self.folder / "serial").write_text(serial)
        (self.folder / "ca.cnf").write_text(
            "[own]\ndatabase=index\nserial=serial\nnew_certs_dir=.\ndefault_md=sha256\npolicy=policy\n"
            f"x509_extensions=extensions\n[policy]\ncommonName=supplied\n[extensions]\n{extension}\n")
        self.openssl(f"ca -batch -config ca.cnf -name own -cert ca.pem -keyfile ca-key.pem {arguments}")

    def issue(self, name="db1", days_left=365, flags="", extension="", **serial):
        """Replaces a certificate with one that `hauberk certs` would not make. It is a year old."""
        start, end = (time.strftime("%Y%m%d%H%M%SZ", time.gmtime(time.time() + days * 86400))
                      for days in (-365, days_left))
        subject = "hauberk-ca" if name == "ca" else name
        self.openssl(f"req -new -key {name}-key.pem -subj /CN={subject} -out request.pem")
        self.openssl_ca(f"-in request.pem -notext -out issued.pem -startdate {start} -enddate {end} {flags}",
                        extension=f"subjectAltName=DNS:{subject}\n{extension}", **serial)
        (self.folder / "issued.pem").replace(self.folder / f"{name}.pem")

    def test_a_shared_serial_number_is_replaced(self):
        self.configure(PAIR)
        for name in self.names:
            self.issue(name, serial="01")
        self.run_group()
        for found in self.complaints("serial"):
            self.follow(found["change"], "hauberk certs renew", *self.names)
        self.tool("rotate", "--leaves", CONFIG)
        self.wait_good("serial")

    def test_an_old_certificate_is_renewed(self):
        self.configure(("db1",))
        for days_left in (-1, 1, 20):
            self.issue(days_left=days_left)
            self.follow(self.complaint("dates")["change"], "hauberk certs renew", "db1")
            self.wait_good("dates")

    def test_a_weak_certificate_is_replaced(self):
        self.configure(("db1",))
        self.issue(flags="-md sha1")
        self.follow(self.complaint("strength")["change"], "hauberk certs", "db1")
        self.wait_good("strength")

    def test_a_certificate_of_a_ca_is_replaced(self):
        self.configure(("db1",))
        self.issue(extension="basicConstraints=CA:TRUE")
        advice = self.complaint("usage")["change"]
        for name in ("db1.pem", "db1-key.pem"):  # `hauberk certs --node` overwrites nothing
            (self.folder / name).unlink()
        self.follow(advice, "hauberk certs", "db1")
        self.wait_good("usage")

    def test_a_revoked_certificate_is_replaced(self):
        self.configure(("db1",), more="socket.ssl_crl=crl.pem")
        self.tool("certs", "revoke", "db1")
        self.follow(self.complaint("crl")["change"], "hauberk certs renew", "db1")
        self.wait_good("crl")

    def test_an_expired_crl_is_issued_again(self):
        self.configure(("db1",), more="socket.ssl_crl=crl.pem")
        self.openssl_ca("-gencrl -out crl.pem -crl_lastupdate 200101000000Z -crl_nextupdate 200201000000Z")
        self.follow(self.complaint("crl")["change"], "hauberk certs revoke")
        self.wait_good("crl")

    def test_the_ca_is_replaced(self):
        self.configure(("db1",))
        self.issue("ca", days_left=3, flags="-selfsign", extension="basicConstraints=critical,CA:TRUE")
        advice = self.complaint("dates")["change"]
        switched = self.next_step(self.follow(advice, "hauberk certs rotate-ca"), "certs rotate-ca")
        self.next_step(switched, "certs renew")
        self.next_step(switched, "certs rotate-ca")
        self.wait_good("dates")


def main(names):
    loader, module = unittest.defaultTestLoader, sys.modules[__name__]
    suites = loader.loadTestsFromNames(names, module) if names else loader.loadTestsFromModule(module)
    cases = [case for suite in suites for case in suite]
    problems = []
    with concurrent.futures.ThreadPoolExecutor(3) as pool:  # a case mostly waits for its nodes
        for case, result in zip(cases, pool.map(lambda each: each.run(), cases)):
            print("ok    " if result.wasSuccessful() else "FAILED", case.id().partition(".")[2], flush=True)
            problems += [trace for _, trace in result.errors + result.failures]
    if not problems and not names:
        problems = not_carried_out()
    return "\n".join(problems) or 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
