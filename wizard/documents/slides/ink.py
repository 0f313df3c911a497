"""Text and fills in the theme's colours, so that pasted slides take on the colours of another template."""

from __future__ import annotations

from typing import Any, Literal, NamedTuple

from pptx.oxml import parse_xml
from pptx.oxml.ns import nsdecls
from pptx.util import Pt

from wizard.documents.xml_characters import sanitise_xml_text

Ink = Literal["text", "quiet", "line", "paper", "accent", "pale", "soft", "warning", "blocker"]
_THEME_COLOURS: dict[Ink, tuple[str, int]] = {
    "text": ("tx1", 100),
    "quiet": ("tx2", 100),
    "line": ("bg2", 100),
    "paper": ("bg1", 100),
    "accent": ("accent1", 100),
    "pale": ("accent1", 45),
    "soft": ("accent1", 11),
    "warning": ("accent3", 12),
    "blocker": ("accent4", 12),
}
"""The colour of the theme, and its opacity in per cent."""


class Run(NamedTuple):
    """A paragraph in one style."""

    text: str
    size: int
    ink: Ink = "text"
    is_bold: bool = False


def fill_xml(ink: Ink) -> str:
    """Return a solid fill in DrawingML."""
    colour, opacity = _THEME_COLOURS[ink]
    alpha = f'<a:alpha val="{opacity * 1000}"/>' if opacity < 100 else ""
    return f'<a:solidFill {nsdecls("a")}><a:schemeClr val="{colour}">{alpha}</a:schemeClr></a:solidFill>'


def set_fill(fill: Any, ink: Ink) -> None:
    """Give a shape, a cell, a bar or a font a solid fill."""
    fill.solid()
    solid = fill._fill._solidFill
    solid[:] = list(parse_xml(fill_xml(ink)))


def plain_text(text: str) -> str:
    """Return a text as one line without the characters that XML forbids."""
    return " ".join(sanitise_xml_text(text).splitlines())


def write_runs(frame: Any, runs: list[Run]) -> None:
    """Write a paragraph for each run."""
    for index, run in enumerate(runs):
        paragraph = frame.add_paragraph() if index else frame.paragraphs[0]
        if not run.text:  # An empty cell would otherwise be as tall as the default size.
            paragraph._p.get_or_add_endParaRPr().set("sz", str(run.size * 100))
            continue
        written = paragraph.add_run()
        written.text = plain_text(run.text)
        written.font.size = Pt(run.size)
        written.font.bold = run.is_bold
        set_fill(written.font.fill, run.ink)
