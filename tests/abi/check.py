#!/usr/bin/env python3
# Fails if programs that were built before could not run with this library.
#
#   tests/abi/check.py LIBRARY                compares it with the baselines
#   tests/abi/check.py LIBRARY --renew        makes it the baseline
#   tests/abi/check.py LIBRARY --renew --unreleased
#
# Within a version the C++ face may gain functions, types and last enumerators.
# The C face may gain functions, constants, structs and last members of
# structs, and changes in no other way, whatever the version.
import argparse
import copy
import pathlib
import platform
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET

sys.dont_write_bytecode = True
import probe  # noqa: E402

HERE = pathlib.Path(__file__).resolve().parent
HEADERS = HERE.parents[1] / "include"
SKIPPED = 77
# Programs make room for these, or step through arrays of them.
NEVER_GROW = {"hauberk_error", "hauberk_bytes", "hauberk_position",
              "hauberk_histogram", "hauberk_log_field"}


def without_growth(old, new, face):
    """`new` without what it may have appended. The suppressions of abidiff
    would also hide other changes of the same type."""
    kind, part = {"c": ("class-decl", "data-member"),
                  "cxx": ("enum-decl", "enumerator")}[face]
    before = {one.get("name"): one for one in old.iter(kind)
              if one.find(part) is not None}
    new = copy.deepcopy(new)
    for one in new.iter(kind):
        was = before.get(one.get("name"))
        if was is None or one.get("name") in NEVER_GROW:
            continue
        for added in one.findall(part)[len(was.findall(part)):]:
            one.remove(added)
            if face == "c":
                one.set("size-in-bits", was.get("size-in-bits"))
    return new


def write(root, path):
    ET.indent(root, " ")
    path.write_text(ET.tostring(root, encoding="unicode")
                    .replace('"', "'") + "\n")


def breaks(old, new, face, folder):
    """What abidiff has against `new`; empty if old programs run with it."""
    write(old, folder / "old.xml")
    write(without_growth(old, new, face), folder / "new.xml")
    done = subprocess.run(
        ["abidiff", "--no-default-suppression", "--harmless",
         "--no-added-syms", "old.xml", "new.xml"],
        cwd=folder, capture_output=True, text=True)
    if done.returncode < 0 or done.returncode & 3:
        sys.exit(f"abi: abidiff has failed, {done.returncode}: {done.stderr}")
    return done.stdout if done.returncode else ""


def run(library, baselines, folder, renew=False, unreleased=False):
    """What is wrong. Nothing is renewed unless that is nothing."""
    version = library.cxx_version()
    paths = {"c": baselines / "c.xml", "cxx": baselines / f"cxx-{version}.xml"}
    advice = {
        "c": "the C face has changed in another way than by growing",
        "cxx": f"the C++ face has changed, and is still that of {version}. "
               "Raise the version in CMakeLists.txt and use --renew; or, if "
               f"{version} was never released, --renew --unreleased"}
    wrong, now = [], {}
    for face, path in paths.items():
        now[face] = probe.describe(library, face, folder)
        if not path.exists():
            if not renew:
                wrong.append(f"there is no {path.name} yet: use --renew")
        elif not (face == "cxx" and unreleased):
            found = breaks(ET.parse(path).getroot(), now[face], face, folder)
            if found:
                wrong.append(f"{found}abi: {advice[face]}")
    if renew and not wrong:
        for older in baselines.glob("cxx-*.xml"):
            older.unlink()
        for face, path in paths.items():
            write(now[face], path)
    return wrong


def skip_unless_comparable():
    if not shutil.which("abidiff"):
        sys.exit("abi: no abidiff here: run cmake/install-deps.sh")
    if platform.machine() != "x86_64" or not all(
            map(shutil.which, probe.COMPILERS.values())):
        print("abi: the baselines are of GCC 12 on x86-64, not checked")
        sys.exit(SKIPPED)


def main():
    parser = argparse.ArgumentParser(
        description="Compares the binary interface with its baselines.")
    parser.add_argument("library", help="libhauberk.so of these headers")
    parser.add_argument("--renew", action="store_true",
                        help="make it the baseline, if it is compatible")
    parser.add_argument("--unreleased", action="store_true",
                        help="nobody has built with this version's C++ face")
    given = parser.parse_args()
    if given.unreleased and not given.renew:
        parser.error("--unreleased goes with --renew")
    skip_unless_comparable()
    library = probe.Library.of(given.library, HEADERS)
    with tempfile.TemporaryDirectory() as folder:
        wrong = run(library, HERE, pathlib.Path(folder), given.renew,
                    given.unreleased)
    print("\n".join(wrong) or f"abi: C, and C++ of {library.cxx_version()}: "
          + ("renewed" if given.renew else "compatible with the baselines"))
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
