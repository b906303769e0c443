# The commands that the manual shows.
import pathlib
import re

from steps import demand

ROOT = pathlib.Path(__file__).resolve().parents[3]


def blocks(page, heading, count):
    section = (ROOT / page).read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]
    found = re.findall(r"^ *```sh\n(.*?)^ *```", section, re.M | re.S)
    demand(f"'{heading}' in {page} has the {count} steps that this test knows", len(found) == count)
    return found


def readme():
    return blocks("README.md", "MariaDB", 5)


def installing(heading, count):
    return blocks("docs/installing.md", heading, count)
