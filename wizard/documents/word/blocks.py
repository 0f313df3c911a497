"""Converts each kind of block into Word paragraphs and tables."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from itertools import groupby
from typing import Any, assert_never

from docx.shared import Pt

from wizard.documents.blocks import (
    Block,
    Code,
    Contents,
    Cover,
    Derivation,
    Document,
    Facts,
    Figure,
    Heading,
    KeyFigures,
    Lists,
    Note,
    Opening,
    PageBreak,
    Paragraph,
    Signature,
    Table,
)
from wizard.documents.drawings.scene import Role
from wizard.documents.drawings.scenes import PAGE
from wizard.documents.look import TEXT_WIDTH, Look
from wizard.documents.word.pictures import add_picture, drawn
from wizard.documents.word.styles import OPEN, element, write
from wizard.documents.word.tables import Lines, add_row, grid, table

_PARAGRAPHS = {
    "strong": "Lead In",
    "lead": "Subtitle",
    "opening": "Subtitle",
    "small": "Small Print",
    "eyebrow": "Eyebrow",
}
_TONES: Mapping[str, Role] = {"plain": "surface", "advice": "accent-soft"}
_PEN = 36


@dataclass
class Writer:
    """Adds a document's blocks to a Word file."""

    file: Any
    document: Document
    look: Look
    _new_page: bool = False
    _marks: int = 0

    def write(self) -> None:
        """Add all blocks; consecutive calculations share one table."""
        for kind, blocks in groupby(self.document.blocks, type):
            shared = grid(self.file, (2, 1)) if kind is Derivation else None
            for block in blocks:
                self._add(block, shared)

    def _add(self, block: Block, shared: Any = None) -> None:  # noqa: C901 - one case for each kind
        match block:
            case Heading():
                self._heading(block)
            case Paragraph(text, style):
                self._say(text, _PARAGRAPHS.get(style, "Body Text"))
            case Table():
                table(self.file, block, self.document.language, self.look.palette["surface"])
            case Figure():
                self._figure(block)
            case KeyFigures(figures):
                self._beside(
                    *([(f.label, "Cell Quiet"), (f.value, "Key Figure"), (f.note, "Cell Quiet")] for f in figures)
                )
            case Facts():
                self._facts(block)
            case Note(tone, label, text, source):
                lines = ((label, "Cell Strong"), (text, "Cell"), (source, "Cell Quiet"))
                self._beside(lines, fill=self.look.palette[_TONES.get(tone, "amber-soft")])
            case Derivation():
                add_row(shared, *_derivation(block))
            case Code():
                self._beside([(block.label, "Cell Strong"), *((line, "Cell") for line in block.lines)])
            case Contents(title):
                self._contents(title)
            case PageBreak():
                self._new_page = True
            case Cover():
                self._cover(block)
            case Opening():
                self._opening(block)
            case Lists(lists):
                self._beside(*([(title, "Section"), *((one, "List Bullet") for one in said)] for title, said in lists))
            case Signature():
                self._signature(block)
            case _:
                assert_never(block)

    def _say(self, text: str, style: str) -> Any:
        paragraph = write(self.file.add_paragraph(), text, style)
        if self._new_page:
            paragraph.paragraph_format.page_break_before, self._new_page = True, False
        return paragraph

    def _grid(self, *shares: float) -> Any:
        if self._new_page:
            self._say("", "Normal")
        return grid(self.file, shares, OPEN)

    def _beside(self, *cells: Lines, fill: str = "") -> None:
        if any(cells):
            add_row(self._grid(*[1] * len(cells)), *cells, fill=fill)

    def _heading(self, block: Heading) -> None:
        if block.front:
            self._say(block.text, "Title" if block.level == 1 else "Section")
            return
        made = self._say(block.text, f"Heading {block.level}")._p
        self._marks += 1
        made.insert(1, element("bookmarkStart", id=self._marks, name=f"_Toc{self._marks}"))
        made.append(element("bookmarkEnd", id=self._marks))

    def _contents(self, title: str) -> None:
        """Add the headings as links in a TOC field; Word adds the page numbers when the field is updated."""
        self._say(title, "Title")
        headings = (one for one in self.document.blocks if isinstance(one, Heading) and not one.front)
        lines = [self._say(one.text, f"toc {one.level}")._p for one in headings]
        for number, line in enumerate(lines, start=1):
            line.append(element("hyperlink", *line.r_lst, anchor=f"_Toc{number}"))
        if lines:
            order = element("instrText")
            order.text = r'TOC \o "1-2" \h'
            begin, middle, end = (
                element("r", element("fldChar", fldCharType=at)) for at in ("begin", "separate", "end")
            )
            lines[0][1:1] = [begin, element("r", order), middle]
            lines[-1].append(end)
        self._new_page = True

    def _figure(self, block: Figure) -> None:
        paragraph = self._say("", "Normal")
        room = min(TEXT_WIDTH, block.scene.width), PAGE
        add_picture(paragraph, drawn(block.scene, self.look), room, block.alternative)
        if block.caption:
            paragraph.paragraph_format.keep_with_next = True
            self._say(block.caption, "Caption")

    def _facts(self, block: Facts) -> None:
        made = grid(self.file, (2, 3)) if block.facts else None
        for fact in block.facts:
            add_row(made, [(fact.label, "Cell Quiet")], [(fact.value, "Cell")])

    def _cover(self, cover: Cover) -> None:
        for text, style in ((cover.eyebrow, "Eyebrow"), (cover.title, "Title"), (cover.customer, "Subtitle")):
            self._say(text, style)
        if cover.label:
            self._add(Note("warning", cover.label, ""))
        for block in (KeyFigures(cover.figures), Facts(cover.facts), cover.sums):
            self._add(block)
        for line in cover.small_print:
            self._say(line, "Small Print")
        self._new_page = True

    def _opening(self, block: Opening) -> None:
        self._beside(_address(block.sender), [(line, "Amount") for line in block.contact])
        self._beside(_address(block.recipient), [(f"{one.label}: {one.value}", "Amount") for one in block.facts])

    def _signature(self, block: Signature) -> None:
        self._say(block.words, "Body Text").paragraph_format.keep_with_next = True
        made = grid(self.file, [1] * len(block.labels))
        add_row(made, *[()] * len(block.labels), fill=self.look.palette["surface"], keep=True).height = Pt(_PEN)
        add_row(made, *([(label, "Cell Quiet")] for label in block.labels))
        self._say(block.small_print, "Small Print")


def _address(lines: tuple[str, ...]) -> Lines:
    return [(line, "Cell" if number else "Cell Strong") for number, line in enumerate(lines)]


def _derivation(block: Derivation) -> tuple[Lines, Lines]:
    inputs = "; ".join(f"{name} = {value}" for name, value in block.inputs)
    return (
        ((block.title, "Cell Strong"), (block.formula, "Cell"), (inputs, "Cell Quiet")),
        ((block.result, "Amount Strong"), *((rule, "Amount") for rule in block.rules)),
    )
