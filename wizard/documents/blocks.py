"""A format-neutral document: immutable blocks in reading order, rendered by each file format.

Text in blocks is already translated; numbers stay typed until a renderer formats or stores them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Literal

from wizard.documents.drawings.scene import Scene
from wizard.model.values.calculation import TracedNumber
from wizard.model.values.country import PaperSize
from wizard.model.values.text import Language

ColumnKind = Literal["text", "number", "size", "money", "share", "bar"]
"""A ``share`` is a percentage beside a small bar; a ``bar`` is a wide one, without a figure."""
NoteTone = Literal["plain", "step", "advice", "warning", "blocker"]
Cell = str | int | Fraction | Decimal | None
MAX_DESIGN_ROWS = 60
"""The most servers, sites or links that a table lists."""
UNKNOWN_MARK = "–"
CHECKBOX = "□"
"""An empty checkbox."""


@dataclass(frozen=True, slots=True)
class Heading:
    """A heading of level 1 (chapter) or 2. ``anchor`` is the target for links and bookmarks."""

    level: Literal[1, 2]
    text: str
    anchor: str
    front_matter: bool = False
    """Whether it is on the opening decision pages: unnumbered and omitted from the contents."""
    kept_blocks: int = 0
    """Number of following blocks that share its page, if they fit on one."""
    is_numbered: bool = True
    aside: str = ""
    """Quiet text at the right end of its line."""


@dataclass(frozen=True, slots=True)
class Paragraph:
    """A paragraph of body text."""

    text: str
    style: Literal["body", "strong", "lead", "small", "note", "eyebrow"] = "body"
    emphasis: str = ""
    """A part of the text that is bold."""

    @property
    def is_lead_in(self) -> bool:
        """Whether it only introduces what follows."""
        return self.text.endswith(":")


@dataclass(frozen=True, slots=True)
class KeyFigure:
    """A highlighted figure with its label."""

    label: str
    value: str
    note: str = ""
    link: str | None = None
    """The anchor of its calculation."""


@dataclass(frozen=True, slots=True)
class KeyFigures:
    """Key figures side by side."""

    figures: tuple[KeyFigure, ...]
    are_statements: bool = False
    """Whether the values are words, whose notes are body text."""


@dataclass(frozen=True, slots=True)
class Fact:
    """A label and its value. ``link`` is the anchor of the calculation, ``figure`` the underlying number."""

    label: str
    value: str
    link: str | None = None
    figure: TracedNumber | None = None
    is_detail: bool = False
    """Whether a brief document leaves it out."""


@dataclass(frozen=True, slots=True)
class PriceBox:
    """The total in large type, with the amounts that it consists of, and the tax below it."""

    total: KeyFigure
    parts: tuple[KeyFigure, ...] = ()
    taxes: tuple[Fact, ...] = ()


@dataclass(frozen=True, slots=True)
class FactList:
    """A vertical list of labels and values."""

    facts: tuple[Fact, ...]


@dataclass(frozen=True, slots=True)
class Column:
    """A table column. ``weight`` is its share of the width available to text columns."""

    title: str
    kind: ColumnKind = "text"
    weight: float = 1.0
    muted: bool = False
    strong: bool = False
    is_framed: bool = False
    """Whether it is the chosen one of the columns that a table compares."""
    is_tinted: bool = False
    """Whether it has the new values of a comparison. The rows' ``emphasis`` applies to it."""
    gutter: float = 0.0
    """Free space at its right edge in the PDF, which keeps two columns of sentences apart [pt]."""


@dataclass(frozen=True, slots=True)
class Row:
    """A table row. The title of a ``group`` or ``subgroup`` spans the empty cells after it."""

    cells: tuple[Cell, ...]
    role: Literal["body", "group", "subgroup", "subtotal", "total"] = "body"
    anchor: str | None = None
    links: tuple[str | None, ...] = ()
    """The link target of each cell, such as the calculation of a figure."""
    note: str = ""
    """A second, quiet line in one cell."""
    second_note: str = field(default="", kw_only=True)
    """A further quiet line below the note."""
    emphasis: tuple[str, ...] = field(default=(), kw_only=True)
    """The parts of the tinted column's text that are bold, in their order."""
    keep_with_previous: bool = False
    """Whether no page may begin with this row. That always holds for a sum, and after a heading."""

    @property
    def is_heading(self) -> bool:
        """Whether the row is the title of those that follow."""
        return self.role in ("group", "subgroup")

    def stays_with(self, previous: Row) -> bool:
        """Return whether the row must be on the page of the row before it."""
        return self.keep_with_previous or self.role in ("subtotal", "total") or previous.is_heading


@dataclass(frozen=True, slots=True)
class Table:
    """Rows under typed columns. ``keep_together`` keeps the table on one page if possible."""

    columns: tuple[Column, ...]
    rows: tuple[Row, ...]
    keep_together: bool = False
    heading_column: int | None = None
    """The row header column; by default the first wide text column."""
    caption: str = ""
    plain: bool = False
    """Take the widths of all columns from their weights, so that stacked tables share one grid."""
    dense: bool = False
    """Use less space between the rows, and wrap the titles of narrow columns."""
    is_ruled: bool = True

    @property
    def row_header_column(self) -> int:
        """The index of the row header column."""
        if self.heading_column is not None:
            return self.heading_column
        for index, column in enumerate(self.columns):
            if column.kind == "text" and column.weight > 1:
                return index
        return 0

    @property
    def note_column(self) -> int:
        """The column that shows row notes: the row header column, or a plain table's last text column."""
        if not self.plain:
            return self.row_header_column
        return max(index for index, column in enumerate(self.columns) if column.kind == "text")


@dataclass(frozen=True, slots=True)
class Figure:
    """A drawing with its caption and alternative text for screen readers."""

    scene: Scene
    caption: str
    alternative: str


@dataclass(frozen=True, slots=True)
class NoteBlock:
    """A callout with its tone, a label for the tone, its text and its source."""

    tone: NoteTone
    label: str
    text: str
    source: str = ""


@dataclass(frozen=True, slots=True)
class Derivation:
    """The derivation of a figure: formula, inputs, result, and the ids of the rules used."""

    title: str
    formula: str
    inputs: tuple[tuple[str, str], ...]
    result: str
    rules: tuple[str, ...]
    anchor: str | None = None


@dataclass(frozen=True, slots=True)
class CodeBlock:
    """Command lines, under a label that states where to run them."""

    label: str
    lines: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ContentsBlock:
    """The table of contents."""

    title: str


@dataclass(frozen=True, slots=True)
class PageBreak:
    """A page break. A ``soft`` one is skipped if the current page is nearly empty."""

    soft: bool = False


@dataclass(frozen=True, slots=True)
class LetterOpening:
    """The head of a business letter. Sender, contact and recipient are lines, starting with the name."""

    sender: tuple[str, ...]
    contact: tuple[str, ...]
    recipient: tuple[str, ...]
    facts: tuple[Fact, ...]


@dataclass(frozen=True, slots=True)
class Panel:
    """Short statements below a title."""

    title: str
    items: tuple[str, ...]
    labels: tuple[str, ...] = ()
    """What stands before each item, if anything."""
    weight: float = 1.0


@dataclass(frozen=True, slots=True)
class SideBySide:
    """Panels that share the width of the page. They are read one after the other."""

    panels: tuple[Panel, ...]


@dataclass(frozen=True, slots=True)
class SignatureBlock:
    """A declaration with a signature line for each label."""

    declaration: str
    labels: tuple[str, ...]
    small_print: str


@dataclass(frozen=True, slots=True)
class CoverBlock:
    """The cover page of a document that is not used for ordering: a report, an annex or a bid."""

    eyebrow: str
    title: str
    customer: str
    vendor: str
    label: str
    facts: tuple[Fact, ...]
    figures: tuple[KeyFigure, ...]
    price: PriceBox | None
    small_print: tuple[str, ...]


Block = (
    Heading
    | Paragraph
    | KeyFigures
    | PriceBox
    | FactList
    | Table
    | Figure
    | NoteBlock
    | Derivation
    | CodeBlock
    | ContentsBlock
    | PageBreak
    | CoverBlock
    | LetterOpening
    | SideBySide
    | SignatureBlock
)


@dataclass(frozen=True, slots=True)
class Document:
    """The blocks of a document, with its page headers and footers and its file properties."""

    title: str
    author: str
    subject: str
    footer: str
    page_template: str
    """``Page {page} of {pages}`` in the reader's language."""
    date: date
    language: Language
    blocks: tuple[Block, ...]
    stamp: str = ""
    """A warning at the top of every page, such as “Draft”."""
    paper_size: PaperSize = "a4"


def emphasised_runs(text: str, parts: Iterable[str]) -> Iterator[tuple[str, bool]]:
    """Split a text at some of its parts, which come in their order, and say of each run whether it is one of them."""
    for part in parts:
        before, found, after = text.partition(part) if part else (text, "", "")
        if found:
            yield from ((before, False), (found, True))
            text = after
    yield text, False


def labelled_table(rows: Iterable[Row], title: str = "") -> Table:
    """Return rows of a bold label and a statement. Stacked tables of this kind share one grid."""
    columns = (Column(title, weight=124, strong=True), Column("", weight=375))
    return Table(columns, tuple(rows), heading_column=0, plain=True)


def format_cell(cell: Cell, kind: ColumnKind, language: Language) -> str:
    """Format a cell in the reader's language. An unknown value is a dash, never zero."""
    if cell is None:
        return UNKNOWN_MARK
    if isinstance(cell, str):
        return cell
    match kind:
        case "size":
            return language.size(int(cell))
        case "bar":
            return ""
        case "share":
            return f"{language.number(cell * 100, 0)} %"
        case "money":
            if isinstance(cell, Decimal | int):
                return language.money(cell)
            return language.money(Decimal(cell.numerator) / cell.denominator)
    return language.number(cell)


def plain_widths(table: Table, width: float, word_width: Callable[[int], float]) -> list[float]:
    """Divide a width by the columns' weights. The widest text column yields to figures and bold words that would break.

    ``word_width`` returns what the longest word or figure of a column needs.
    """
    total_weight = sum(column.weight for column in table.columns)
    widths = [width * column.weight / total_weight for column in table.columns]
    text_columns = [index for index, column in enumerate(table.columns) if column.kind == "text"]
    for index, column in enumerate(table.columns):
        if text_columns and (column.strong or column.kind in ("money", "number")):
            widest = max(text_columns, key=lambda other: widths[other])
            missing = max(word_width(index) - widths[index], 0.0)
            if column.kind == "text":  # a name can have any length
                missing = min(missing, widths[widest] / 4)
            widths[widest] -= missing
            widths[index] += missing
    return widths


def group_anchor(key: str) -> str:
    """Return the anchor at the start of a bill group."""
    return f"bill-{key}"


def price_anchor(position: str) -> str:
    """Return the anchor of the entry with a price's date and validity."""
    return f"price-{position}"


def rule_anchor(rule: str) -> str:
    """Return the anchor of a rule's explanation."""
    return f"rule-{rule}"


def calculation_anchor(key: str) -> str:
    """Return the anchor of a calculation."""
    return f"calculation-{key}"
