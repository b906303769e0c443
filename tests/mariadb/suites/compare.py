# compare.py REFERENCE DIFFERS LOG TEST…: what a run of MariaDB's suites passed, beside what the reference provider passes. DIFFERS
# has the tests that cannot pass, with the reason and a pattern for their failure: they count as not passed, and fail the run only
# if they fail in another way. REFERENCE is a table (.tsv), or the log of a run with the reference provider.
import re, sys
from itertools import takewhile


def result_in(line):
    told = re.match(r"(\S+)(?: '([^']*)')?\s+(?:w\d+ )?\[ (pass|fail|skipped|disabled)[^\]]*\]", line)
    return told and (told[1] + (f"@{told[2]}" if told[2] else ""), told[3])


def results_of(lines):
    return dict(filter(None, map(result_in, lines)))


def failure_of(test, lines):
    """What the log says about it, up to the remarks on the servers' shutdown. Empty if it has not failed."""
    at = next((i for i, line in enumerate(lines) if result_in(line) == (test, "fail")), len(lines))
    rest = takewhile(lambda line: not result_in(line) and not line.startswith((" - skipping", " - saving")), lines[at + 1:])
    return lines[at:at + 1] + list(rest)


def is_as_expected(failure, pattern):
    """A test that has failed only for lines in the servers' logs must have no other such lines."""
    if failure and "Found warnings/errors" in failure[0]:
        logged = [line for line in failure if re.match(r"\d{4}-\d\d-\d\d ", line)]
        return bool(logged) and all(re.search(pattern, line) for line in logged)
    return any(re.search(pattern, line) for line in failure)


def pairs_in(path):
    with open(path) as file: return dict(line.rstrip("\n").split("\t")[:2] for line in file if "\t" in line)


def reference_in(path):
    if path.endswith(".tsv"): return pairs_in(path)
    with open(path, errors="replace") as log: return results_of(log)


def main(reference_path, differs_path, log_path, *tests):
    with open(log_path, errors="replace") as log: lines = log.readlines()
    with open(differs_path) as file: differs = {test: rest for test, *rest in (line.rstrip("\n").split("\t") for line in file)}
    reference = reference_in(reference_path)
    mine = results_of(lines)
    suites = [suite for test in tests if test.startswith("--suite=") for suite in test[8:].split(",")]
    expected = {test for test, result in reference.items()
                if result == "pass" and (test.split(".")[0] in suites or test.split("@")[0] in tests)}
    worse = sorted(test for test in expected if mine.get(test) != "pass")  # skipped or not run is not passed
    excused = {test for test in worse if test in differs and is_as_expected(failure_of(test, lines), differs[test][1])}
    for test in worse:
        if test in excused:
            print(f"differs: {test}: {differs[test][0]}")
            continue
        print(f"only with the reference: {test} ({mine.get(test, 'not run')})")
        print("".join("    " + line for line in failure_of(test, lines)[1:25] if line.strip()), end="")
    for test in sorted(mine):
        if mine[test] == "pass" and reference.get(test) != "pass": print("only here:", test)
    print(f"{len(expected) - len(worse)} of {len(expected)} tests pass that pass with the reference")
    if not (expected and mine): print("\n".join(line.rstrip() for line in lines[-20:]))
    for test in sorted(differs.keys() & expected - set(worse)): print("passes, and stands among those that differ:", test)
    return bool(set(worse) - excused) or not expected


if __name__ == "__main__": sys.exit(main(*sys.argv[1:]))
