"""Converts document blocks into reportlab flowables and the PDF structure tree.

A heading is never left alone at the bottom of a page.
"""

from __future__ import annotations

from collections.abc import Sequence

from reportlab.platypus import CondPageBreak, Flowable, Spacer
from reportlab.platypus import PageBreak as NewPage

from wizard.documents import fonts
from wizard.documents.blocks import (
    Block,
    Code,
    Contents,
    Cover,
    Derivation,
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
    cut,
    rule_anchor,
)
from wizard.documents.drawings.scene import Role
from wizard.documents.look import PAD, TEXT_HEIGHT, TEXT_WIDTH, Look
from wizard.documents.pdf.contents import ContentsLine, spread
from wizard.documents.pdf.facts import facts
from wizard.documents.pdf.fitting import fit_front
from wizard.documents.pdf.front import Front
from wizard.documents.pdf.keeping import closes, heads, room_below
from wizard.documents.pdf.rows import Cell, RowOfCells, Rows, Rule
from wizard.documents.pdf.scene import SceneFigure
from wizard.documents.pdf.tables import Links, table
from wizard.documents.pdf.tags import Element
from wizard.documents.pdf.words import Words, words
from wizard.documents.progress import Progress, quiet
from wizard.model.text import Language

_TONES: dict[str, tuple[Role, Role]] = {
    "plain": ("surface", "slate"),
    "advice": ("accent-soft", "accent"),
    "warning": ("amber-soft", "amber"),
    "blocker": ("amber-soft", "red"),
}
_COMPOSING = 0.1
"""Share of the total time spent on building the flowables."""
_HARDLY_BEGUN = TEXT_HEIGHT * 0.6
"""A soft page break is skipped if at least this much of the page is free."""
_LONG_TITLE = 60
_LONGEST = 4_000
_RESULT = 170.0
"""Width of a calculation's result column."""


class HeadingText(Flowable):
    """A heading that is entered in the table of contents and the PDF outline."""

    def __init__(self, heading: Heading, text: Words) -> None:
        super().__init__()
        self.heading, self.words = heading, text
        self.spaceBefore, self.spaceAfter = text.style.spaceBefore, text.style.spaceAfter

    def wrap(self, width: float, height: float) -> tuple[float, float]:
        """Return the size of the heading's paragraph."""
        self.width, self.height = self.words.wrap(width, height)
        return self.width, self.height

    def draw(self) -> None:
        """Draw the heading's paragraph."""
        self.words.drawOn(self.canv, 0, 0)


class Composer:
    """Builds a document's flowables and, under ``root``, its structure tree in reading order."""

    def __init__(self, language: Language, look: Look, progress: Progress | None = None) -> None:
        self.language, self.look = language, look
        self.progress = progress or quiet()
        self.root = Element("Document")
        self.letterhead = self.root.add("Sect")
        """The sender's element: drawn with the first page's header and read out first."""
        self._chapter = self._place = self.root
        self._links = Links()
        self.lines: list[ContentsLine] = []
        """The table of contents' lines, whose page numbers are known only after layout."""

    def story(self, blocks: Sequence[Block], first_page: float = TEXT_HEIGHT) -> list[Flowable]:
        """Return the flowables for the blocks, given the height available on the first page."""
        headings = [block for block in blocks if isinstance(block, Heading) and not block.front]
        self._links = Links(blocks)
        self.progress.stage(_COMPOSING, sum(_steps(block) for block in blocks))
        made: list[list[Flowable]] = []
        for index, block in enumerate(blocks):
            made.append(self._flowables(block, headings))
            if closes(blocks, made, index):
                made[-2][0].close(made[-1].pop())  # type: ignore[attr-defined]  # Rows, then a paragraph
            self.progress.step(_steps(block))
        for figure in fit_front(blocks, made, first_page):
            self.root.remove(figure.element)
        flow: list[Flowable] = []
        for index, block in enumerate(blocks):
            if heads(block) is not None:
                flow.append(CondPageBreak(room_below(blocks[index:], made[index:])))
            flow += made[index]
        return flow

    def _words(self, content: str, style: str, width: float, element: Element, role: Role | None = None) -> Words:
        colour = None if role is None else self.look.colour(role)
        return words(content, self.look.style(style), width, element=element, colour=colour)

    def _flowables(self, block: Block, headings: Sequence[Heading]) -> list[Flowable]:
        place = self._place
        match block:
            case Heading():
                return [self._heading(block)]
            case Paragraph(content, style):
                return [self._words(cut(content, _LONGEST), style, TEXT_WIDTH, place.add("P"))]
            case Opening() | Lists() | Signature() | Table() | Code():
                return self._rows(block)
            case Figure():
                return [self._figure(block)]
            case KeyFigures():
                return [self._key_figures(block)]
            case Facts():
                return [facts(block, self.look, place, self._links)] if block.facts else []
            case Note():
                return [self._note(block)]
            case Derivation():
                return [self._derivation(block)]
            case Contents():
                return [*self._contents(block, headings), NewPage()]
            case PageBreak(soft):
                return [CondPageBreak(_HARDLY_BEGUN) if soft else NewPage()]
            case Cover():
                return self._cover(block)

    def _rows(self, block: Opening | Lists | Signature | Table | Code) -> list[Flowable]:
        front = Front(self.look, self.language, self._links, self._place)
        match block:
            case Opening():
                return [front.opening(block)]
            case Lists():
                return [front.lists(block)]
            case Signature():
                return [front.signature(block)]
            case Table():
                return [front.table(block)] if block.plain else self._table(block)
            case Code():
                return [self._code(block)]

    def _code(self, block: Code) -> Flowable:
        """Build a command block, kept on one page with its host label if it fits."""
        inner, place, fill = TEXT_WIDTH - 2 * PAD, self._place.add("Div"), self.look.colour("surface")
        label = self._words(cut(block.label, _LONGEST), "note-label", inner, place.add("P"), "slate")
        rows = [RowOfCells([Cell(PAD, inner, (label,))], 4, 2, fill)]
        for number, line in enumerate(block.lines, 1):
            indent = 12 * line.startswith(" ")
            text = self._words(line.strip(), "cell", inner - indent, place.add("P"))
            below = 5 if number == len(block.lines) else 1
            rows.append(
                RowOfCells(
                    [Cell(PAD + indent, inner - indent, (text,))], 0, below, fill, glued=number == 1 or indent > 0
                )
            )
        return Rows(rows, TEXT_WIDTH, whole=True, page_height=TEXT_HEIGHT, before=0, after=5)

    def _heading(self, block: Heading) -> Flowable:
        """Build a heading and open a structure section: top-level for a chapter, nested otherwise."""
        if block.level == 1:
            self._chapter = self._place = self.root.add("Sect")
        else:
            self._place = self._chapter.add("Sect")
        element = self._place.add(f"H{block.level}")
        style = f"front-{block.level}" if block.front else f"h{block.level}"
        if block.front and len(block.text) > _LONG_TITLE:
            style = "front-long"
        return HeadingText(block, self._words(cut(block.text, 240), style, TEXT_WIDTH, element))

    def _table(self, block: Table) -> list[Flowable]:
        if not block.rows:
            return []
        element = self._place.add("Table")
        flow: list[Flowable] = [table(block, self.language, self.look, element, self._links)]
        if block.caption:
            flow.append(self._words(block.caption, "caption", TEXT_WIDTH, element.add("Caption")))
        return flow

    def _figure(self, block: Figure) -> Flowable:
        place = self._place.add("Div") if block.caption else self._place
        figure = place.add("Figure", alternative=block.alternative)
        caption = self._words(block.caption, "caption", TEXT_WIDTH, place.add("Caption")) if block.caption else None
        return SceneFigure(block.scene, self.look, figure, caption)

    def _key_figures(self, block: KeyFigures) -> Flowable:
        each = TEXT_WIDTH / max(len(block.figures), 1)
        width = each - 18
        place = self._place.add("L")
        cells = []
        for number, figure in enumerate(block.figures):
            item = place.add("LI")
            label, body = item.add("Lbl"), item.add("LBody")
            value = body.add("P")
            style = self.look.style(self._key_style(figure.value, width))
            parts = [
                self._words(figure.label, "key-label", width, label),
                words(figure.value, style, width, element=value, link=self._links.known(figure.link)),
            ]
            if figure.note:
                parts.append(self._words(figure.note, "key-note", width, body.add("P")))
            cells.append(Cell(number * each + 10, width, parts))
        labels = [cell.words[0].wrap(width, TEXT_HEIGHT)[1] for cell in cells]
        for cell, height in zip(cells, labels, strict=True):
            cell.down = max(labels) - height  # Align the values on one line.
        edges = [Rule("left", self.look.colour("accent-mid"), 1.6, n * each + 0.8) for n in range(len(block.figures))]
        return Rows([RowOfCells(cells, 2, 2, rules=edges)], TEXT_WIDTH, before=4, after=10)

    def _key_style(self, value: str, width: float) -> str:
        """Return the larger style if the figure fits on one line in it."""
        style = self.look.style("key-value")
        return "key-value" if fonts.width(value, style.fontName, style.fontSize) <= width else "key-value-small"

    def _note(self, block: Note) -> Flowable:
        fill, edge = _TONES[block.tone]
        inner = TEXT_WIDTH - 24
        place = self._place.add("Div")
        parts = [self._words(block.label, "note-label", inner, place.add("P"), edge)]
        if block.text:
            parts.append(self._words(cut(block.text, _LONGEST // 2), "cell", inner, place.add("P")))
        if block.source:
            parts.append(self._words(cut(block.source, 300), "key-note", inner, place.add("P")))
        ground = self.look.colour(fill)
        rules = (Rule("left", self.look.colour(edge), 2.2, 1.1),)
        return Rows([RowOfCells([Cell(12, inner, parts)], 5, 6, fill=ground, rules=rules)], TEXT_WIDTH, after=6)

    def _derivation(self, block: Derivation) -> Flowable:
        """Build a calculation: title and result, then formula, inputs and the linked rules."""
        left, right = TEXT_WIDTH - _RESULT - 2 * PAD, _RESULT - 2 * PAD
        place = self._place.add("Div")
        title = self._words(cut(block.title, 200), "cell-strong", left, place.add("P"))
        result = self._words(cut(block.result, 160), "figure-strong", right, place.add("P"))
        how = [self._words(cut(block.formula, 500), "formula", left, place.add("P"))]
        inputs = ";  ".join(f"{name} = {value}" for name, value in block.inputs)
        if inputs:
            how.append(self._words(cut(inputs, 1_200), "key-note", left, place.add("P")))
        style = self.look.style("note-right")
        rules = [
            words(cut(rule, 120), style, right, element=place.add("P"), link=self._links.known(rule_anchor(rule)))
            for rule in block.rules[:12]
        ]
        line = Rule("below", self.look.colour("line"), 0.35)
        at = TEXT_WIDTH - right - PAD
        rows = [
            RowOfCells([Cell(PAD, left, (title,), block.anchor), Cell(at, right, (result,))], 1.5, 0.5),
            RowOfCells([Cell(PAD, left, how), Cell(at, right, rules)], 1.5, 5, rules=(line,)),
        ]
        return Rows(rows, TEXT_WIDTH, whole=True, page_height=TEXT_HEIGHT, before=0, after=3)

    def _contents(self, block: Contents, headings: Sequence[Heading]) -> list[Flowable]:
        place = self.root.add("Sect")
        title = self._words(block.title, "contents-title", TEXT_WIDTH, place.add("H1"))
        contents = place.add("TOC")
        self.lines = [ContentsLine(heading, self.look, contents.add("TOCI")) for heading in headings]
        spread(self.lines, TEXT_HEIGHT - title.wrap(TEXT_WIDTH, TEXT_HEIGHT)[1] - title.getSpaceAfter() - 1)
        return [title, *self.lines]

    def _cover(self, cover: Cover) -> list[Flowable]:
        self._chapter = self._place = self.root.add("Sect")
        place = self._place
        flow: list[Flowable] = [
            Spacer(1, 30),
            self._words(cut(cover.eyebrow, 120), "eyebrow", TEXT_WIDTH, place.add("P")),
            self._words(cut(cover.title, 110), "cover-title", TEXT_WIDTH, place.add("H1")),
            self._words(cut(cover.customer, 160), "cover-customer", TEXT_WIDTH, place.add("P")),
            Spacer(1, 24),
        ]
        if cover.label:
            flow += [self._note(Note("warning", cover.label, "")), Spacer(1, 8)]
        if cover.figures:
            flow += [self._key_figures(KeyFigures(cover.figures)), Spacer(1, 14)]
        flow.append(facts(Facts(cover.facts), self.look, place, self._links))
        flow += [Spacer(1, 12), *self._table(cover.sums), Spacer(1, 4)]
        flow += [self._words(line, "small", TEXT_WIDTH, place.add("P")) for line in cover.small_print]
        return [*flow, NewPage()]


def _steps(block: Block) -> int:
    """Return a block's number of progress steps: one, plus one per table row."""
    return len(block.rows) + 1 if isinstance(block, Table) else 1
