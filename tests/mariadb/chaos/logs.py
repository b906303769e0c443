# What the members' logs tell about a round.
import re

from .checker import Finding
from .service import Service

COPY_BEGINS = re.compile(  # as MariaDB 10.11 and 11.8 say it
    r"(?:Running:|on DONOR side) .*--role 'donor'(?!.*--bypass)")
# A server whose data differ may notice that itself and take a copy, which
# would leave nothing for the comparison to find.
SIGNS = {
    "apply-failed": re.compile(r".*Could not execute \w+ event.*"),
    "crash": re.compile(r".*(got signal \d+ ;|Assertion.* fail).*"),
}


class Logs:
    """From now on."""

    def __init__(self, members: list[Service]) -> None:
        self.known = {one: one.log_size() for one in members}

    def texts(self) -> dict[Service, str]:
        return {one: one.log_from(at) for one, at in self.known.items()}

    def donors(self) -> list[Service]:
        """One for each full copy that has begun."""
        return [one for one, text in self.texts().items()
                for _ in COPY_BEGINS.findall(text)]

    def joiners(self) -> list[Service]:
        """Those that have asked for a copy."""
        return [one for one, text in self.texts().items()
                if "--role 'joiner'" in text]

    def positions(self, pattern: str) -> set[tuple[Service, str]]:
        """Who has named which, in the pattern's group."""
        return {(one, position) for one, text in self.texts().items()
                for position in re.findall(pattern, text)}

    def count(self, words: str) -> int:
        return sum(text.count(words) for text in self.texts().values())

    def exit_reasons(self) -> list[str]:
        """The first replication error of each member that has ended by itself."""
        return [f"{one.name} ended by itself ("
                + next(iter(re.findall(r"\[ERROR\] WSREP\w*: (.*)", text)), "no error") + ")"
                for one, text in self.texts().items() if one.own_exits]

    def findings(self, signs: dict[str, re.Pattern] = SIGNS) -> list[Finding]:
        return [Finding(kind, f"{one.name}: {match[0]}")
                for one, text in self.texts().items()
                for kind, sign in signs.items()
                if (match := next(filter(None, map(
                    sign.match, text.splitlines())), None))]
