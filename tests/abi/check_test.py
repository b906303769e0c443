#!/usr/bin/env python3
# The check of the binary interface sees what breaks, and lets growth pass.
#
#   tests/abi/check_test.py LIBRARY
import pathlib
import re
import shutil
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
import check  # noqa: E402
import probe  # noqa: E402


def grown(name, member="char more[8];"):
    """A pattern for a struct of the headers, and what it becomes."""
    return rf"(?s)(struct {name} \{{.*?\n)\}}", rf"\1  {member}\n}}"


class Check(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.library = probe.Library.of(LIBRARY, check.HEADERS)
        # These would get another name when a test reorders the events.
        cls.library.symbols = {name: version for name, version
                               in cls.library.symbols.items()
                               if "St7variant" not in name}
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = pathlib.Path(folder.name)
        cls.before = {face: probe.describe(cls.library, face, cls.folder)
                      for face in probe.COMPILERS}

    def changed(self, *changes, symbols=None):
        headers = self.folder / "include"
        shutil.copytree(check.HEADERS, headers, dirs_exist_ok=True)
        for pattern, becomes in changes:
            path = next(one for one in sorted(headers.glob("hauberk/*"))
                        if re.search(pattern, one.read_text()))
            path.write_text(re.sub(pattern, becomes, path.read_text(), 1))
        return probe.Library(headers, symbols or self.library.symbols)

    def found(self, face, *changes, **how):
        now = probe.describe(self.changed(*changes, **how), face, self.folder)
        return check.breaks(self.before[face], now, face, self.folder)

    def test_cxx_structs_that_only_templates_name(self):
        for name in ("farewell",             # by std::variant
                     "peer",                 # by std::function
                     "recovered_position",   # by std::optional
                     "log_field"):           # by std::span
            with self.subTest(name):
                self.assertIn(f"hauberk::{name}",
                              self.found("cxx", grown(name)))

    def test_cxx_changes_that_keep_each_size(self):
        for change in (
                grown("fragment", "bool in_padding;"),
                ("std::variant<view, policy,", "std::variant<policy, view,"),
                ("vector<std::string> banned", "vector<int> banned"),
                (r"result<void> wait_primary", "result<int> wait_primary"),
                (r"wait \{ read, write,", "wait { write, read,"),
                (r"std::variant<Value, hauberk::error> state_",
                 "std::variant<Value, hauberk::error, int> state_")):
            with self.subTest(change[1]):
                self.assertTrue(self.found("cxx", change))

    def test_cxx_symbol_that_is_gone(self):
        fewer = {name: version for name, version
                 in self.library.symbols.items() if "parse_uuid" not in name}
        self.assertIn("parse_uuid", self.found("cxx", symbols=fewer))

    def test_cxx_growth(self):
        self.assertEqual("", self.found(
            "cxx", ("struct farewell", "struct added { int a; };\n\\g<0>"),
            (r"(enum class outcome_kind \{[^}]*)", r"\1, added ")))

    def test_c_growth(self):
        self.assertEqual("", self.found(
            "c", grown("hauberk_event"), grown("hauberk_host"),
            ("HAUBERK_EVENT_VIEW = 1,", r"HAUBERK_EVENT_ADDED = 99, \g<0>"),
            ("#define HAUBERK_FOREVER", r"int hauberk_added(void);\n\g<0>"),
            symbols=self.library.symbols | {"hauberk_added": "HAUBERK_1.99"}))

    def test_c_changes(self):
        for changes in (
                [grown("hauberk_bytes")],
                [("  int32_t kind;", r"\g<0> int32_t in_padding;")],
                [("  size_t donors_count;", "")],
                [grown("hauberk_host"), ("int64_t needs_copy",
                                         "double needs_copy")],
                [(r"\(\*thread_ends\)\(", r"\g<0>int first, ")],
                [("HAUBERK_REFUSED = 11", "HAUBERK_REFUSED = 111")],
                [("uint16_t\\* port", "uint32_t* port")]):
            with self.subTest(changes[-1][1]):
                self.assertTrue(self.found("c", *changes))

    def test_c_symbol_in_another_version(self):
        moved = self.library.symbols | {"hauberk_join": "HAUBERK_1.1"}
        self.assertIn("hauberk_join", self.found("c", symbols=moved))

    def test_renewing(self):
        baselines = self.folder / "baselines"
        baselines.mkdir()

        def files():
            return {one.name: one.read_text() for one in baselines.iterdir()}

        def run(library, **how):
            return check.run(library, baselines, self.folder, **how)

        self.assertEqual([], run(self.library, renew=True))
        first = files()
        self.assertNotIn("/", re.sub(r"</|/>", "", "".join(first.values())))
        self.assertTrue(run(self.changed(grown("hauberk_bytes")), renew=True,
                            unreleased=True))
        other = self.changed(grown("view"))
        self.assertTrue(run(other, renew=True))
        self.assertEqual(first, files())
        self.assertEqual([], run(other, renew=True, unreleased=True))
        self.assertNotEqual(first, files())
        later = probe.Library(check.HEADERS, {
            name: re.sub("CXX_.*", "CXX_9.9", version)
            for name, version in self.library.symbols.items()})
        self.assertTrue(run(later))
        self.assertEqual([], run(later, renew=True))
        self.assertEqual({"c.xml", "cxx-9.9.xml"}, set(files()))


if __name__ == "__main__":
    check.skip_unless_comparable()
    LIBRARY = sys.argv.pop(1)
    unittest.main()
