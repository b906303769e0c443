# compare.py REFERENCE DIFFERS LOG TEST…: what a run of MariaDB's suites passed, beside what the reference provider passes. DIFFERS
# has the tests that cannot pass, with the reason: they count as not passed, and do not fail the run. REFERENCE is a
# table (.tsv), or the log of a run with the reference provider.
import re, sys


def results_of(lines):
    found = {}
    for line in lines:
        told = re.match(r"(\S+)(?: '([^']*)')?\s+(?:w\d+ )?\[ (pass|fail|skipped|disabled)[^\]]*\]", line)
        if told: found[told[1] + (f"@{told[2]}" if told[2] else "")] = told[3]
    return found


def pairs_in(path):
    with open(path) as file: return dict(line.rstrip("\n").split("\t")[:2] for line in file if "\t" in line)


def reference_in(path):
    if path.endswith(".tsv"): return pairs_in(path)
    with open(path, errors="replace") as log: return results_of(log)


def main(reference_path, differs_path, log_path, *tests):
    with open(log_path, errors="replace") as log: lines = log.readlines()
    reference, differs = reference_in(reference_path), pairs_in(differs_path)
    mine = results_of(lines)
    suites = [suite for test in tests if test.startswith("--suite=") for suite in test[8:].split(",")]
    expected = {test for test, result in reference.items()
                if result == "pass" and (test.split(".")[0] in suites or test.split("@")[0] in tests)}
    worse = sorted(test for test in expected if mine.get(test) != "pass")  # skipped or not run is not passed
    for test in worse:
        if test in differs:
            print(f"differs: {test}: {differs[test]}")
            continue
        print(f"only with the reference: {test} ({mine.get(test, 'not run')})")
        name = test.split("@")[0]
        at = next((i for i, line in enumerate(lines) if line.startswith(f"{name} ") and "[ fail" in line), None)
        if at is not None: print("".join("    " + line for line in lines[at + 1:at + 25] if line.strip()), end="")
    for test in sorted(mine):
        if mine[test] == "pass" and reference.get(test) != "pass": print("only here:", test)
    print(f"{len(expected) - len(worse)} of {len(expected)} tests pass that pass with the reference")
    if not expected: print("\n".join(line.rstrip() for line in lines[-20:]))
    for test in sorted(differs.keys() & expected - set(worse)): print("passes, and stands among those that differ:", test)
    return bool(set(worse) - differs.keys()) or not expected


if __name__ == "__main__": sys.exit(main(*sys.argv[1:]))
