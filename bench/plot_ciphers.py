#!/usr/bin/env python3
# Draws docs/ciphers.svg from the tables in docs/ciphers.md, so that the figures stand in one place. Each
# table whose first heading is an option gets one panel of bars for each column of numbers.
#   bench/plot_ciphers.py
import html
import pathlib
import re
import sys
from collections.abc import Iterator
from typing import NamedTuple

PAGE = pathlib.Path(__file__).resolve().parents[1] / "docs" / "ciphers.md"
WIDTH, BARS_LEFT, BAR_LENGTH_MAX, ROW_HEIGHT = 720, 290, 370, 24
COLOURS = ("#1f63c6", "#17803d")  # the tables use them in turn


class Panel(NamedTuple):
    title: str
    colour: str
    bars: list[tuple[str, str]]  # the label, and the figure as the page writes it


def read_panels(page: str) -> Iterator[Panel]:
    for number, table in enumerate(re.findall(r"^\| `socket\..*\n(?:\|.*\n)+", page, re.M)):
        headings, _, *rows = ([cell.strip(" `") for cell in line.strip("|").split("|")]
                              for line in table.splitlines())
        for column, heading in enumerate(headings):
            if all(re.fullmatch(r"\d+(\.\d+)?", row[column]) for row in rows):
                bars = [(row[0], row[column]) for row in rows]
                yield Panel(f"{headings[0]}: {heading}", COLOURS[number % len(COLOURS)], bars)


def text(x: float, y: int, words: str, attributes: str = "") -> str:
    return f'<text x="{x:.0f}" y="{y}"{attributes}>{html.escape(words)}</text>'


def draw(panels: list[Panel]) -> str:
    shapes, y = [], 0
    for panel in panels:
        y += ROW_HEIGHT + 8
        shapes.append(text(16, y, panel.title, ' font-weight="bold"'))
        # The panels of one table share a scale.
        largest = max(float(figure) for other in panels if other.colour == panel.colour
                      for _, figure in other.bars)
        for label, figure in panel.bars:
            y += ROW_HEIGHT
            length = BAR_LENGTH_MAX * float(figure) / largest
            shapes += [
                text(BARS_LEFT - 8, y, label, ' text-anchor="end"'),
                f'<rect x="{BARS_LEFT}" y="{y - 13}" width="{length:.0f}" height="17" '
                f'fill="{panel.colour}"/>',
                text(BARS_LEFT + length + 6, y, figure),
            ]
        y += 8
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{y + 12}" '
        f'viewBox="0 0 {WIDTH} {y + 12}" font-family="sans-serif" font-size="13" fill="#1b2230">',
        '<rect width="100%" height="100%" fill="white"/>',
        *shapes,
        "</svg>\n",
    ])


def main() -> None:
    panels = list(read_panels(PAGE.read_text(encoding="utf-8")))
    if not panels:
        sys.exit(f"{PAGE} has no table of an option with a column of numbers")
    PAGE.with_suffix(".svg").write_text(draw(panels), encoding="utf-8")


if __name__ == "__main__":
    main()
