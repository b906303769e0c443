# The page in Chromium, while a real group suffers. run.sh gives this test a network of its own to cut.
import signal
import subprocess

from browser import Browser
from group import GroupTest, eventually, kinds

MARKUP = '<img src=x onerror="document.title=1"><b>'
IMPORT = """
openssl pkcs12 -export -in web/alice.pem -inkey web/alice-key.pem -out alice.p12 -passout pass:secret
mkdir -p .pki/nssdb
certutil -d sql:.pki/nssdb -N --empty-password
certutil -d sql:.pki/nssdb -A -n monitor-ca -t C,, -i web/ca.pem
pk12util -d sql:.pki/nssdb -i alice.p12 -W secret
"""


class Page(GroupTest):
    def cut(self, *pairs):
        """Drops all packets between these pairs of nodes, and no others."""
        rules = "".join(f"ip saddr 127.0.0.{11 + a} ip daddr 127.0.0.{11 + b} drop;"
                        for pair in pairs for a, b in (pair, pair[::-1]))
        subprocess.run(["nft", "-f", "-"], check=True, text=True, input=(
            "table ip monitor_test\ndelete table ip monitor_test\n"
            f"table ip monitor_test {{ chain input {{ type filter hook input priority 0; {rules} }}; }}\n"))

    def watch(self, *arguments):
        monitor = self.monitor(*arguments, interval=1)
        self.browser = Browser(self)
        self.browser.open(monitor.url)
        return monitor

    def look(self, name):
        """On a screen and on a phone, nothing sticks out of the page or its card, and nothing has failed."""
        browser = self.browser
        for width, scheme in ((360, "dark"), (1280, "light")):
            browser.resize(width, scheme)
            sticking_out = ("[...document.querySelectorAll('html, .card, .finding, .scroll')]"
                            f".filter((each) => each.scrollWidth > Math.min(each.clientWidth + 1, {width}))"
                            ".map((each) => each.id || each.tagName)")
            eventually(lambda: not browser.evaluate(sticking_out), lambda: browser.evaluate(sticking_out))
            text = browser.evaluate("document.body.innerText")
            self.assertNotRegex(text, r"\b(null|undefined|NaN|false)\b")
            browser.screenshot(f"{name}-{width}")
        self.assertEqual(browser.errors(), [])

    def test_three_segments(self):
        self.configure(("db1", "db2", "db3", "db4", "arb"))
        self.start(0, "--bootstrap", "--options=gmcast.segment=1", rate=500)
        for i, options in enumerate(("1", "2", "2", "3; pc.arbitrator=yes"), 1):
            self.start(i, f"--options=gmcast.segment={options}")
        self.watch().wait_well(5)
        self.browser.wait_for("#segments", "segment 2 – segment 3")
        self.browser.wait_for("#members", "segment 3")
        self.look("segments")

    def test_a_bad_day(self):
        self.configure()
        self.start_all(rate=300)
        monitor = self.watch("--members", "3")
        browser = self.browser
        browser.wait_for("#verdict", "Running, all well")
        browser.wait_for("#figures", "3 of 3")
        browser.wait_for("#figures", "LinksEncrypted")
        self.assertNotIn("view", "".join(browser.texts("#figures")))
        browser.evaluate("document.querySelector('#words summary').click()")
        self.assertIn("Keeper", browser.texts("#words dt"))
        browser.wait_for("#figures", "median; 99% within")
        browser.wait_for("#picture", "AES_128_GCM")
        browser.wait_for("#picture", "µs")
        self.assertEqual(browser.texts("#members .name"), ["db1", "db2", "db3"])
        self.look("well")
        loaded = browser.evaluate("performance.getEntriesByType('resource').map((each) => each.name)")
        self.assertEqual({url[:len(monitor.url)] for url in loaded}, {monitor.url})
        checked = subprocess.run(["promtool", "check", "metrics"], input=monitor.request("/metrics").text,
                                 text=True, capture_output=True)
        self.assertEqual((checked.returncode, checked.stdout + checked.stderr), (0, ""))

        self.nodes[2].kill()
        browser.wait_for("#findings", "db3 is missing")
        browser.wait_for("#changes", "Its connection ended")
        self.look("killed")

        self.tool("certs", "renew", "db3", "--days", "20")
        self.start(2)
        browser.wait_for("#findings", "The certificate of db3 expires in")
        monitor.wait(lambda now: kinds(now) == {("certificate", "db3")})

        self.addCleanup(self.cut)
        self.cut((1, 2))
        browser.wait_for("#findings", "db2 and db3 have no link")
        self.assertEqual(browser.texts("#picture .edge-label.critical"), ["down"])
        self.look("link")

        self.cut((1, 2), (0, 2))
        browser.wait_for("#findings", "db3 is cut off from the primary")
        eventually(lambda: [side.partition(" of ")[0] for side in browser.texts(".side")]
                   == ["has the quorumdb1, db22", "no quorumdb31"], lambda: browser.texts(".side"))
        self.assertEqual(browser.texts("#links .badge.well"), ["up"])
        browser.wait_for("#figures", "2 of 3")
        self.look("partition")

        self.cut((1, 2), (0, 2), (0, 1))
        browser.wait_for("#verdict", "No quorum: writes are stopped")
        eventually(lambda: browser.texts(".side .badge") == ["no quorum"] * 3, lambda: browser.texts(".side"))
        browser.wait_for("#figures", "the monitor reaches 3 of 3")
        browser.wait_for("#figures", "LinksEncrypted")
        self.look("no-quorum")

        self.cut()
        monitor.wait(lambda now: kinds(now) == {("certificate", "db3")})
        self.tool("certs", "renew", "db3")
        self.tool("rotate", "--config", "0.cnf", "--leaves")
        browser.wait_for("#verdict", "Running, all well")

        for node in self.nodes.values():
            node.kill()
        browser.wait_for("#verdict", "No member answers")
        browser.wait_for("#findings", "The last answer came at")
        self.assertEqual(browser.texts("#members td:nth-child(2)"), ["unreachable"] * 3)
        self.look("gone")

        monitor.process.send_signal(signal.SIGSTOP)
        browser.wait_for("#verdict", "Out of date")
        monitor.process.send_signal(signal.SIGCONT)
        eventually(lambda: not browser.texts("#stale"))
        monitor.process.kill()
        browser.wait_for("#stale", "The monitor does not answer. This page shows the group as it was at")
        browser.screenshot("stale")

    def test_long_names_stay_distinct(self):
        self.configure([f"mariadb-production-{i}.database.svc" for i in range(3)])
        self.start_all()
        self.watch().wait_well(3)
        eventually(lambda: len(set(self.browser.texts("#picture .name"))) == 3)
        self.assertEqual(self.browser.texts("#picture .name")[1], "…n-1.databa…")
        self.look("long-names")

    def test_markup_stays_text(self):
        self.configure(("db1", MARKUP, "db3", "db4", "a-very-long-name" * 8), encrypted=False)
        self.start_all()
        self.watch().wait_well(5)
        self.tool("member", "evict", "db3", "<script>document.title=2</script>", "--config", "0.cnf")
        self.browser.wait_for("#findings", "<script>document.title=2</script>")
        self.browser.wait_for("#changes", "<script>document.title=2</script>")
        self.assertIn(MARKUP, self.browser.texts("#members .name"))
        self.assertEqual(self.browser.evaluate("document.querySelectorAll('img, body script').length"), 0)
        self.assertIn("ledger", self.browser.evaluate("document.title"))
        self.look("markup")

    def test_a_browser_with_a_client_certificate(self):
        self.configure(("db1", "db2", "db3", "db4"))
        self.start_all()
        self.tool("certs", "--ca", "--ca-name=monitor-ca", "--node", "site,127.0.0.1", "alice", "--dir=web")
        subprocess.run(["sh", "-ec", IMPORT], cwd=self.folder, check=True, stdout=subprocess.DEVNULL)
        self.watch("--tls-cert=web/site.pem", "--tls-key=web/site-key.pem", "--tls-ca=web/ca.pem")
        self.browser.wait_for("#figures", "4 of 4")
        self.look("tls")
