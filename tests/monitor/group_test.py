# What the monitor reports about a real group, as JSON and as metrics.
import json
import os
import re
import signal
import subprocess
import time

from group import SOURCE, TOOL, GroupTest, eventually, kinds, standings


class Reports(GroupTest):
    def test_a_healthy_group_under_load(self):
        self.configure()
        self.start_all(rate=500)
        monitor = self.monitor("--members", "3")
        status = monitor.wait_well()
        self.assertEqual([member["address"] for member in status["members"]], self.addresses)
        self.assertEqual(sorted(each["role"] for each in status["members"]), ["follower"] * 2 + ["leader"])
        self.assertEqual({change["member"] for change in status["changes"]}, set(self.names))
        status = monitor.wait(lambda now: now["health"] == "well"
                              and all(member["answers"] for member in now["members"]))
        for link in status["links"]:
            self.assertEqual((link["state"], link["version"]), ("up", "TLSv1.3"))
            self.assertTrue(0 < link["round_trip_seconds"] < 1, link)
        monitor.wait(lambda now: 400 < (now["samples"][-1]["commits_per_second"] or 0) < 600
                     and now["samples"][-1]["latency_median_seconds"])

        logs = [(self.folder / f"{i}.log").read_text() for i in range(3)]
        before = monitor.status()
        after = monitor.wait(lambda now: len(now["samples"]) > len(before["samples"]) + 5)
        self.assertEqual([(self.folder / f"{i}.log").read_text() for i in range(3)], logs)
        self.assertEqual(after["sides"][0]["view"], before["sides"][0]["view"])

        metrics = monitor.metrics()
        self.assertEqual(metrics['hauberk_group_members{group="ledger"}'], 3)
        self.assertGreater(metrics['hauberk_member_commit_seconds_count{group="ledger",member="db1"}'], 0)
        self.assertEqual(metrics['hauberk_member_commit_seconds_count{group="ledger",member="db2"}'], 0)
        self.check_documents(monitor.request("/metrics").text)

    def check_documents(self, text):
        served = re.findall(r"^# HELP (\w+) (.*)\n# TYPE \w+ (\w+)", text, re.M)
        page = (SOURCE / "docs/reference/metrics.md").read_text().partition("## The monitor")[2]
        listed = re.findall(r"^\| `(\w+)` \|.*\| (\w+) \| (.*) \|$", page, re.M)
        self.assertEqual([(name, meaning.replace("`", ""), kind) for name, kind, meaning in listed], served)
        in_rules = set(re.findall(r"hauberk_\w+", (SOURCE / "src/tool/monitor/alerts.yml").read_text()))
        self.assertEqual(in_rules - {name for name, _, _ in served}, set())

    def test_the_keepers_of_a_durable_group(self):
        self.configure(more="pc.durable=yes")
        self.start_all()
        monitor = self.monitor()
        eventually(lambda: monitor.wait_well()["durable"] and self.ask_keepers() == [True] * 3)
        self.assertEqual(monitor.metrics()['hauberk_group_durable{group="ledger"}'], 1)
        self.nodes[2].kill()
        status = monitor.wait(lambda now: kinds(now) == {("member_missing", "db3")})
        self.assertIn("one of the keepers", status["findings"][0]["detail"])
        self.assertIn("\ndb3 is missing\n", self.tool("status", "--config=0.cnf", code=8))

    def test_a_keeper_that_is_evicted_while_it_is_away(self):
        self.configure(more="pc.durable=yes")
        self.start_all()
        monitor = self.monitor()
        eventually(lambda: monitor.wait_well()["durable"] and self.ask_keepers() == [True] * 3)
        self.nodes[2].kill()
        monitor.wait(lambda now: kinds(now) == {("member_missing", "db3")})
        self.tool("member", "evict", "db3", "its disk fails", "--config=0.cnf")
        monitor.wait(lambda now: now["changes"][0]["kind"] == "evicted")
        told = " ".join(self.tool("status", "--config=0.cnf", "--members=3", code=8).split())
        self.assertIn("evicted by db1: its disk fails", told)
        self.assertIn("lift the ban", told)

    def ask_keepers(self):
        done = subprocess.run([TOOL, "status", "--config=0.cnf", "--json"], cwd=self.folder,
                              capture_output=True, text=True, check=False)
        return [each["present"] for each in json.loads(done.stdout.splitlines()[-1])["keepers"]]

    def test_members_die_one_after_the_other(self):
        self.configure()
        self.start_all()
        monitor = self.monitor()
        monitor.wait_well()
        self.nodes[0].kill()  # the node whose options the monitor has
        status = monitor.wait(lambda now: kinds(now) == {("member_missing", "db1")})
        self.assertEqual((status["size"], status["changes"][0]["kind"]), (2, "lost"))
        self.assertIn("connection ended", status["findings"][0]["detail"])
        self.assertEqual(monitor.metrics()['hauberk_member_primary{group="ledger",member="db1"}'], 0)
        self.monitor().wait(lambda now: kinds(now) == {("member_missing", "db1")})
        self.monitor("--members", "2").wait(lambda now: now["health"] == "well" and len(now["members"]) == 2)

        self.nodes[1].kill()  # db3 is not among the peers, so the monitor has learned its address
        status = monitor.wait(lambda now: standings(now) == ["unreachable", "unreachable", "no_quorum"])
        self.assertEqual(kinds(status), {("no_quorum", None)})
        self.assertEqual(monitor.metrics()['hauberk_group_primaries{group="ledger"}'], 0)

        self.nodes[2].kill()
        status = monitor.wait(lambda now: kinds(now) == {("no_answer", None)})
        self.assertEqual((status["primary"], status["members"][2]["weight"]), (None, None))
        self.assertNotIn('hauberk_group_primaries{group="ledger"}', monitor.metrics())
        monitor.process.terminate()
        self.assertEqual(monitor.process.wait(), 0)

    def test_a_waiting_member_says_why(self):
        self.configure(more="pc.bootstrap_expect=db1,db2,db3\n")
        self.start(0)
        self.start(1)
        self.monitor().wait(lambda now: any("waits for db3" in one["detail"] for one in now["findings"]))

    def test_a_frozen_member_is_reported_and_comes_back(self):
        self.configure()
        self.start_all()
        monitor = self.monitor()
        monitor.wait_well()
        self.nodes[2].send_signal(signal.SIGSTOP)
        monitor.wait(lambda now: kinds(now) & {("member_silent", "db3"), ("member_missing", "db3")})
        self.nodes[2].send_signal(signal.SIGCONT)
        monitor.wait_well()

    def test_an_application_that_stops_receiving(self):
        self.configure(("db1", "db2"))
        unread, output = os.pipe()
        for descriptor in (unread, output):
            self.addCleanup(os.close, descriptor)
        self.start(1, "--bootstrap", output=output)  # nobody waits for a joiner that has not caught up
        self.start(0, "--size=100000", rate=400)
        monitor = self.monitor()
        status = monitor.wait(lambda now: kinds(now) == {
            ("member_slow", "db2"), ("member_lagging", "db2"), ("throttled", None),
            ("commits_stalled", "db1"), ("commits_stalled", "db2")})
        self.assertGreater(monitor.metrics()['hauberk_member_lag_seconds{group="ledger",member="db2"}'], 3)
        self.assertGreater(status["members"][1]["backlog_bytes"], 0)
        self.assertEqual(monitor.metrics()['hauberk_member_slow{group="ledger",member="db2"}'], 1)

    def test_two_primaries(self):
        self.configure(("db1", "db2"))
        for i in range(2):
            self.start(i, "--bootstrap", "--options", f"gmcast.peers={self.addresses[i]}")
        monitor = self.monitor()
        status = monitor.wait(lambda now: kinds(now) == {("split_brain", None)})
        self.assertEqual(sorted(side["members"] for side in status["sides"]), [["db1"], ["db2"]])
        self.assertEqual(monitor.metrics()['hauberk_group_primaries{group="ledger"}'], 2)

    def test_names_stay_text(self):
        self.configure(("db1", '<b>"x"\\'), encrypted=False)
        self.start_all()
        monitor = self.monitor()
        self.assertEqual(monitor.wait_well(2)["members"][0]["name"], '<b>"x"\\')
        self.assertIn(r'hauberk_member_up{group="ledger",member="<b>\"x\"\\"}', monitor.metrics())

    def test_a_refused_monitor_pauses_and_takes_new_files(self):
        self.configure(("db1",))
        self.start_all()
        self.tool("certs", "--ca", "--node", "watcher", "--dir", "foreign")
        self.tool("certs", "--node", "watcher", "--days", "3")
        own = self.folder / "foreign"
        (own / "ca.pem").write_text((own / "ca.pem").read_text() + (self.folder / "ca.pem").read_text())
        eventually(lambda: "view 1" in (self.folder / "0.log").read_text())
        monitor = self.monitor("--options",
                               "node.name=watcher; node.state_dir=; socket.ssl_ca=foreign/ca.pem;"
                               "socket.ssl_cert=foreign/watcher.pem; socket.ssl_key=foreign/watcher-key.pem")
        monitor.wait(lambda now: kinds(now) == {("no_answer", None)})
        monitor.wait(lambda now: now["findings"][0]["title"] == "The members refuse this monitor")
        began = time.monotonic()
        monitor.wait(lambda now: len(now["samples"]) >= 10)
        refusals = (self.folder / "0.log").read_text().count("refused a ")
        self.assertTrue(1 <= refusals <= 2 + time.monotonic() - began, refusals)

        (self.folder / "watcher.pem").replace(own / "watcher.pem")
        monitor.wait(lambda now: ("monitor_files", None) in kinds(now))  # the key does not fit yet
        (self.folder / "watcher-key.pem").replace(own / "watcher-key.pem")
        monitor.wait(lambda now: now["primary"] and kinds(now) == {("monitor_certificate", "node")})
