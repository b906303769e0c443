# Sums up the JSON lines of gcov for coverage.sh. gcovr cannot follow the build's shortened paths.
import collections
import json
import re
import sys

MEASURED = re.compile(r"(startup/|history/|engine/(history_file/|state_file/|start\.|founding\.)"
                      r"|api/entering\.|machine/(runner|snapshot)"
                      r"|wsrep/(folder/|core/stays\.|provider_start\.)).*")
LEAST_PERCENT = 90

runs = collections.defaultdict(collections.Counter)  # by file and line
for unit in map(json.loads, sys.stdin):
    for file in unit["files"]:
        if found := MEASURED.fullmatch(re.sub(r"^.*?(src|rooms/\w+)/", "", file["file"])):
            for line in file["lines"]:
                runs[found[0]][line["line_number"]] += line["count"]

total = reached = 0
for name, lines in sorted(runs.items()):
    missed = sorted(number for number, count in lines.items() if count == 0)
    total += len(lines)
    reached += len(lines) - len(missed)
    if missed:
        print(f"{name}: {len(missed)} of {len(lines)} missed:", *missed)
print(f"{reached} of {total} lines, {100 * reached / total:.1f}%")
sys.exit(100 * reached < LEAST_PERCENT * total)
