# Drives headless Chromium through ChromeDriver, which speaks the W3C's WebDriver protocol.
import base64
import json
import os
import pathlib
import shutil
import socket
import urllib.error
import urllib.request

from group import eventually

FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
         "--disable-component-update", "--disable-sync", "--hide-scrollbars"]


class Browser:
    def __init__(self, test):
        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        self.url = f"http://127.0.0.1:{port}"
        test.spawn("chromedriver.log", "env", f"HOME={test.folder}", "chromedriver", f"--port={port}")
        eventually(self.is_ready)
        flags = FLAGS + [f"--user-data-dir={test.folder}/profile"] + ["--no-sandbox"] * (os.geteuid() == 0)
        without_asking = {"https://127.0.0.1:*,*": {"setting": {"filters": [{}]}}}
        settings = {"profile.content_settings.exceptions.auto_select_certificate": without_asking}
        options = {"binary": shutil.which("chromium"), "args": flags, "prefs": settings}
        wishes = {"alwaysMatch": {"goog:chromeOptions": options, "goog:loggingPrefs": {"browser": "ALL"}}}
        self.url += "/session/" + self.call("/session", {"capabilities": wishes})["sessionId"]
        test.addCleanup(self.call, "", method="DELETE")
        self.resize(1280)

    def is_ready(self):
        try:
            return self.call("/status")["ready"]
        except OSError:
            return False

    def call(self, path, body=None, method=None):
        data = None if body is None else json.dumps(body).encode()
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        request = urllib.request.Request(self.url + path, data, method=method)
        try:
            with opener.open(request, timeout=90) as reply:
                return json.load(reply)["value"]
        except urllib.error.HTTPError as problem:
            raise AssertionError(problem.read().decode()) from None

    def devtools(self, command, **parameters):
        return self.call("/goog/cdp/execute", {"cmd": command, "params": parameters})

    def open(self, url):
        self.call("/url", {"url": url})

    def evaluate(self, expression):
        return self.call("/execute/sync", {"script": f"return {expression}", "args": []})

    def texts(self, selector):
        """Of the matching elements that are visible."""
        return self.evaluate(f"[...document.querySelectorAll({json.dumps(selector)})]"
                             ".filter((each) => each.checkVisibility()).map((each) => each.textContent)")

    def wait_for(self, selector, text):
        eventually(lambda: any(text in each for each in self.texts(selector)),
                   lambda: f"'{text}' in {selector}; the page has {self.evaluate('document.body.innerText')}")

    def resize(self, width, scheme="light"):
        self.width = width
        self.devtools("Emulation.setDeviceMetricsOverride", width=width, height=800, deviceScaleFactor=1,
                      mobile=width < 600)
        self.devtools("Emulation.setEmulatedMedia",
                      features=[{"name": "prefers-color-scheme", "value": scheme}])

    def errors(self):
        """Since the last call: exceptions, violations of the content policy, and failed requests."""
        entries = self.call("/se/log", {"type": "browser"})
        return [entry["message"] for entry in entries if entry["level"] == "SEVERE"]

    def screenshot(self, name):
        """Goes to the folder in SCREENSHOTS, if that is set."""
        if folder := os.environ.get("SCREENSHOTS"):
            height = self.evaluate("document.body.offsetHeight")
            shot = self.devtools("Page.captureScreenshot", captureBeyondViewport=True,
                                 clip={"x": 0, "y": 0, "width": self.width, "height": height, "scale": 1})
            pathlib.Path(folder, f"{name}.png").write_bytes(base64.b64decode(shot["data"]))
