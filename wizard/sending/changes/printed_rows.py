"""An offer reduced to rows of cells, so that two revisions are compared by what they print, not by their answers."""

from __future__ import annotations

from collections.abc import Hashable
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Final, Literal, NamedTuple

from wizard.documents.wording.formatting import truncate_line
from wizard.model.labels.names import join_texts
from wizard.model.sales.revision_changes import ChangedRow, RowKind
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

NOT_INCLUDED: Final = Text("Not included")
_NEW_ITEM: Final = Text("New item")
_REMOVED_ITEM: Final = Text("Item removed")
REPRICED: Final = Text("The same, at a new price")
Weight = Literal["main", "context", "detail", "minor"]
"""A ``main`` cell is a row's headline, and a ``context`` one accompanies it. A ``detail`` is shown only if it differs.
A ``minor`` cell is context, but its difference alone is no change."""


class Cell(NamedTuple):
    """One statement of a row."""

    text: Text
    weight: Weight = "main"
    follows: str = ""
    """The cell whose difference already explains that of this one."""
    figure: Hashable = None
    """What is compared in place of the words, if these depend on more than the figure."""


def typed(words: str) -> Text | None:
    """Return the seller's words on one line; None if there are none."""
    return Text("{text}", text=" ".join(words.split())) if words.strip() else None


class RowGroup(NamedTuple):
    """The rows that share one amount on page 1."""

    key: Hashable
    label: Text
    is_at_main_site: bool = False


@dataclass(slots=True)
class PrintedRow:
    """One fact, term, kind of server or other item of an offer."""

    kind: RowKind
    label: Text
    cells: dict[str, Cell] = field(default_factory=dict)
    net: Decimal = ZERO
    """Over the whole term; zero if the total does not include it."""
    section: Text | None = None
    group: RowGroup | None = None
    brief: Text | None = None
    """What it sells in a few words, such as “3 nodes”."""
    if_missing: Text = NOT_INCLUDED
    """What the other revision reads if it lacks this row."""
    are_sentences: bool = False
    optional_net: Decimal = ZERO
    """The price of an item outside the total. It is compared, but not shown."""
    days: Decimal = ZERO
    """The days of a service."""
    servers: int = 0
    """The number of new servers."""
    subject: Hashable = None
    """What the total pays for with this row, such as nodes. Other rows may pay for the same."""


PrintedRows = dict[Hashable, PrintedRow]


class RowPair(NamedTuple):
    """A row in the sent revision and in the draft. One of the two may be missing."""

    old: PrintedRow | None
    new: PrintedRow | None

    @property
    def row(self) -> PrintedRow:
        """The draft's row, unless it has gone."""
        row = self.new or self.old
        assert row is not None
        return row

    @property
    def net(self) -> Decimal:
        """The change in the total."""
        old_net = ZERO if self.old is None else self.old.net
        new_net = ZERO if self.new is None else self.new.net
        return new_net - old_net

    @property
    def old_cells(self) -> dict[str, Cell]:
        """The cells of the sent revision; none if it lacks the row."""
        return {} if self.old is None else self.old.cells

    @property
    def new_cells(self) -> dict[str, Cell]:
        """The cells of the draft; none if it lacks the row."""
        return {} if self.new is None else self.new.cells

    @property
    def is_repriced(self) -> bool:
        """Whether both revisions have the row, at different prices."""
        if self.old is None or self.new is None:
            return False
        return (self.old.net, self.old.optional_net) != (self.new.net, self.new.optional_net)

    def differing_cells(self) -> dict[str, Cell]:
        """Return the cells that differ, by name. It is empty if only minor ones do."""
        old = self.old_cells
        new = self.new_cells
        names = [name for name in new | old if name not in old or name not in new or _differ(old[name], new[name])]
        cells = {name: cell for name, cell in (old | new).items() if name in names and cell.follows not in names}
        return cells if any(cell.weight != "minor" for cell in cells.values()) else {}

    def headline_cells(self) -> list[str]:
        """Return the names of the differing cells that page 1 shows."""
        differing = self.differing_cells()
        main = [name for name, cell in differing.items() if cell.weight == "main"]
        return main or list(differing)

    def shortened(self, length: int) -> RowPair:
        """Return both rows with at most ``length`` characters of the seller's words, from near their difference."""
        old_words = _typed_words(self.old)
        new_words = _typed_words(self.new)
        if max(len(old_words), len(new_words)) <= length:
            return self
        difference = _first_difference(old_words, new_words)
        # Some of the shared words stay, so that the reader can place the difference.
        start = old_words.rfind(" ", 0, max(0, difference - length // 3)) + 1
        return RowPair(_with_excerpt(self.old, start, length), _with_excerpt(self.new, start, length))

    def in_full(self) -> ChangedRow:
        """Return both rows with their main and context cells, and the details that differ."""
        cells = self.old_cells | self.new_cells
        has_both = self.old is not None and self.new is not None
        differing = self.differing_cells() if has_both else {}
        return self.with_cells([name for name, cell in cells.items() if cell.weight != "detail" or name in differing])

    def in_brief(self) -> ChangedRow:
        """Return both rows with only what differs."""
        sides = [row for row in self if row is not None]
        names = self.headline_cells()
        if not all(row.cells.keys() & names for row in sides):
            # A side with none of these cells would seem to have nothing at all.
            main = [name for row in sides for name, cell in row.cells.items() if cell.weight == "main"]
            names = [*names, *main] if names else main[:1]
        return self.with_cells(names)

    def with_cells(self, names: list[str]) -> ChangedRow:
        """Return both rows with some of their cells."""
        row = self.row
        differing = self.differing_cells()
        before = _join_cells(self.old, names) or row.if_missing
        after = _join_cells(self.new, names) or row.if_missing
        news: tuple[Text, ...] = (after,)
        if self.old is not None and self.new is not None:
            news = tuple(text for name, text in _shown_texts(self.new, names).items() if name in differing)
            if not differing and row.kind == "item" and row.group is not None and row.group.key != "discount":
                after = REPRICED
                news = (after,)
        return ChangedRow(row.kind, row.label, before, after, news, self.net, row.section)


def _typed_words(row: PrintedRow | None) -> str:
    """Return a row's value if the seller has typed it. The program's own sentences are short, and are translated."""
    if row is None or "value" not in row.cells:
        return ""
    text = row.cells["value"].text
    words = dict(text.values).get("text")
    return " ".join(words.split()) if text.template == "{text}" and isinstance(words, str) else ""


def _first_difference(old: str, new: str) -> int:
    for index, (old_letter, new_letter) in enumerate(zip(old, new, strict=False)):
        if old_letter != new_letter:
            return index
    return min(len(old), len(new))


def _with_excerpt(row: PrintedRow | None, start: int, length: int) -> PrintedRow | None:
    words = _typed_words(row)
    if row is None or not words:
        return row
    excerpt = f"… {words[start:]}" if start else words
    cell = Cell(Text("{text}", text=truncate_line(excerpt, length)), figure=words)
    return replace(row, cells=row.cells | {"value": cell})


def _differ(old: Cell, new: Cell) -> bool:
    if old.figure is not None and new.figure is not None:
        return old.figure != new.figure
    # A stored text and a new one are different objects, even if they read the same.
    return str(old.text) != str(new.text)


def _shown_texts(row: PrintedRow, names: list[str]) -> dict[str, Text]:
    """Return the texts of some cells. Those of a fact start with a capital letter, whichever comes first."""
    texts = {name: cell.text for name, cell in row.cells.items() if name in names}
    if texts and row.kind == "fact":
        first = next(iter(texts))
        texts[first] = Text("{text:title}", text=texts[first])
    return texts


def _join_cells(row: PrintedRow | None, names: list[str]) -> Text | None:
    if row is None:
        return None
    texts = list(_shown_texts(row, names).values())
    if not texts:
        return Text("None")
    if row.kind in ("item", "scope"):  # The names of parts and the exclusions have commas of their own.
        return join_texts(texts, " · ")
    if not row.are_sentences:
        return join_texts(texts)
    if len(texts) > 1 and "value" in names:
        texts[0] = Text("{text}.", text=texts[0])
    return join_texts(texts, " ")


def paired_rows(before: PrintedRows, after: PrintedRows) -> list[RowPair]:
    """Return each row of either offer with its counterpart, in the draft's order."""
    old_subjects = {row.subject for row in before.values()} - {None}
    new_subjects = {row.subject for row in after.values()} - {None}
    pairs = []
    for key in after | before:
        old = before.get(key)
        new = after.get(key)
        # “Not included” would be false of an offer that sells the same thing in another row.
        if old is None and new is not None and new.subject in old_subjects:
            new = replace(new, if_missing=_NEW_ITEM)
        if new is None and old is not None and old.subject in new_subjects:
            old = replace(old, if_missing=_REMOVED_ITEM)
        pairs.append(RowPair(old, new))
    return pairs
