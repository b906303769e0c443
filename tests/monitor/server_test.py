# Whom the monitor's web server answers, and its limits. No group runs.
import http.client
import socket
import ssl
import time

from group import PATIENCE, GroupTest, eventually

TLS = ("--tls-cert", "web/site.pem", "--tls-key", "web/site-key.pem", "--tls-ca", "web/ca.pem")


class Server(GroupTest):
    def setUp(self):
        super().setUp()
        self.configure(("db1",))

    def connect(self, monitor):
        return self.enterContext(socket.create_connection(("127.0.0.1", monitor.port), timeout=PATIENCE))

    def test_wrong_starts(self):
        start = ("monitor", "--config", "0.cnf")
        for address in ("0.0.0.0:0", "[::]:0"):
            self.assertIn("needs TLS and client certificates", self.tool(*start, "--listen", address, code=2))
        self.assertIn("--tls-ca", self.tool(*start, *TLS[:4], code=2))
        self.assertIn("--tls-cert: web/site.pem", self.tool(*start, *TLS, code=3))
        self.assertIn("expected host:port", self.tool(*start, "--listen", "9568", code=2))
        self.assertIn("--interval", self.tool(*start, "--interval", "nan", code=2))
        self.assertIn("in use", self.tool(*start, "--listen", f"127.0.0.1:{self.monitor().port}", code=4))

    def test_requests_without_tls(self):
        monitor = self.monitor()
        page = monitor.request("/")
        self.assertIn("<title>Hauberk monitor</title>", page.text)
        self.assertIn("default-src 'none'; script-src 'self';", page.headers["Content-Security-Policy"])
        self.assertEqual(monitor.request("/", headers={"Range": "bytes=0-,0-"}).text, page.text)
        for host, status in (("localhost:8000", 200), ("[::1]", 200), ("example.org", 403),
                             ("127.0.0.1.example.org", 403), ("", 403)):
            self.assertEqual(monitor.request("/metrics", headers={"Host": host}).status, status, host)
        self.assertEqual(monitor.request("/", "POST").status, 405)
        self.assertEqual(monitor.request("/../0.cnf").status, 404)
        self.assertEqual(monitor.request("/", headers={"Cookie": "c" * 20000}).status, 431)
        nonsense = self.connect(monitor)
        nonsense.sendall(b"hello\r\n\r\n")
        self.assertIn(b" 400 ", nonsense.recv(100))

    def test_a_slow_request_is_cut_off(self):
        monitor = self.monitor()
        slow, began = self.connect(monitor), time.monotonic()
        slow.sendall(b"GET / HTTP/1.1\r\n")
        with self.assertRaises(ConnectionError):
            while time.monotonic() < began + PATIENCE:
                slow.sendall(b"A: b\r\n")
                self.assertEqual(monitor.request("/").status, 200)
                time.sleep(0.1)
        self.assertGreater(time.monotonic() - began, 4)

    def client(self, files=None):
        context = ssl.create_default_context(cafile=self.folder / "web/ca.pem")
        if files:
            context.load_cert_chain(self.folder / f"{files}.pem", self.folder / f"{files}-key.pem")
        return context

    def test_messages_speak_of_the_web(self):
        self.tool("certs", "--ca", "--ca-name", "web-ca", "--node", "site,127.0.0.1", "bob", "--dir", "web")
        self.assertIn("--tls-crl", self.tool("certs", "revoke", "bob", "--dir", "web"))
        for context, words in ((self.client(), "has no client certificate"), (None, "use https://"),
                               (ssl.create_default_context(), "does not accept the certificate"),
                               (self.client("db1"), "is not in --tls-ca\n"),
                               (self.client("web/bob"), "revoked")):
            monitor = self.monitor(*TLS, "--tls-crl", "web/crl.pem", "--listen", "0.0.0.0:0")
            self.assertEqual(monitor.url, f"https://site:{monitor.port}/")
            with self.assertRaises((OSError, http.client.HTTPException)):
                monitor.request("/", tls=context)
            eventually(lambda: words in monitor.log.read_text(), monitor.log.read_text)
            self.assertNotIn("socket.ssl", monitor.log.read_text())

    def test_tls_needs_a_valid_client_certificate(self):
        self.tool("certs", "--ca", "--node", "site,127.0.0.1", "alice", "bob", "--dir", "web")
        self.tool("certs", "revoke", "--dir", "web")
        monitor = self.monitor(*TLS, "--tls-crl", "web/crl.pem")

        def is_served(context):
            try:
                return monitor.request("/metrics", tls=context).status == 200
            except (OSError, http.client.HTTPException):
                return False

        alice, bob = self.client("web/alice"), self.client("web/bob")
        self.assertEqual([is_served(each) for each in (alice, bob, self.client(), self.client("db1"), None)],
                         [True, True, False, False, False])
        self.assertIn("refused a web client", monitor.log.read_text())
        self.tool("certs", "revoke", "bob", "--dir", "web")
        eventually(lambda: not is_served(bob))
        self.assertTrue(is_served(alice))

        def serial():
            with alice.wrap_socket(self.connect(monitor), server_hostname="site") as secured:
                return secured.getpeercert()["serialNumber"]

        first = serial()
        self.tool("certs", "renew", "site", "--dir", "web")
        eventually(lambda: serial() != first)

        idle = [self.connect(monitor) for _ in range(20)]

        def is_crowded_out():
            # A connection from above may keep its place until the last idle one has been turned away.
            idle.append(self.connect(monitor))
            return not is_served(alice)

        eventually(is_crowded_out)
        for connection in idle:
            connection.close()
        eventually(lambda: is_served(alice))
