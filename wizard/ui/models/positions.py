"""Editable table model of an offer's items. Edits do not affect the sizing."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from PySide6.QtCore import QObject

from wizard.documents.words import Voice
from wizard.flow.offer.positions import change_position
from wizard.model.offer import OfferLine
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui.models.columns import Column, Option
from wizard.ui.models.edited import EditedModel
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import MoneyEntry, NumberEntry, TextEntry

KINDS: Final = {
    "normal": Text("yes"),
    "optional": Text("optional"),
    "alternative": Text("alternative"),
    "on-demand": Text("on demand"),
    "lump-sum": Text("lump sum"),
    "text": Text("text only"),
    "subtotal": Text("subtotal"),
}
EDITED: Final = ("text", "quantity", "unit_net", "discount_percent", "kind")


def _kinds(project: Project) -> list[Option]:
    return [(kind, shown(words)) for kind, words in KINDS.items()]


def columns() -> tuple[Column, ...]:
    """Return the table's columns, some of which are read-only."""
    return (
        Column("position", Text("Item"), TextEntry(), 72),
        Column("text", Text("Description"), TextEntry(optional=True), 116),
        Column("quantity", Text("Quantity"), NumberEntry(), 68, numeric=True),
        Column("unit_net", Text("Net unit price"), MoneyEntry(), 98, numeric=True),
        Column("net", Text("Net sum"), MoneyEntry(), 98, numeric=True),
        Column("discount_percent", Text("Discount %"), NumberEntry("%"), 86, numeric=True),
        Column("kind", Text("Item type"), TextEntry(), 80, options=_kinds),
    )


class PositionsModel(EditedModel[OfferLine]):
    """One row per offer line."""

    def __init__(self, session: Session, parent: QObject | None = None) -> None:
        super().__init__(session, "offer.position", columns(), parent)
        self._voice = Voice(i18n.current(), "EUR")

    def show_lines(self, lines: Sequence[OfferLine], voice: Voice) -> None:
        """Replace the displayed lines and the formatter."""
        self._voice = voice
        self.show(lines)

    def key(self, record: OfferLine) -> str:
        """Return the item's key, which unlike its number is stable."""
        return record.key

    def name(self, record: OfferLine, column: Column) -> Text:
        """Return the column title and the item number."""
        return Text("{column}, item {n}", column=column.title, n=record.position)

    def changed(self, record: OfferLine, column: Column, value: Any) -> Project:
        """Apply an edit to an offer item."""
        return change_position(self.session.project, record, **{column.key: value})

    def editable(self, record: OfferLine, column: Column) -> bool:
        """Return whether the vendor may edit the cell; items no longer offered are read-only."""
        return not record.dropped and column.key in EDITED

    def typed(self, record: OfferLine, column: Column) -> str:
        """Return the initial text of the cell's editor."""
        return shown(record.text) if column.key == "text" else super().typed(record, column)

    def hint(self, record: OfferLine, column: Column) -> str:
        """Return the tooltip; for the description, this is the reason why the sizing included the item."""
        return shown(record.because) if column.key == "text" else self.write(record, column)

    def ink(self, record: OfferLine, column: Column) -> str | None:
        """Mute items that are excluded from the total; the last column also states this in text."""
        return None if record.counted else "quiet"

    def write(self, record: OfferLine, column: Column) -> str:
        """Return the text displayed in a cell."""
        key, voice = column.key, self._voice
        match key:
            case "position":
                return record.position
            case "text":
                yearly = tr("per year") if record.per == "year" and record.priced else ""
                gone = shown(record.because) if record.dropped else ""
                beside = (record.article.number or record.article.ean, record.note, _base(record, voice), yearly, gone)
                return "\n".join(part for part in (shown(record.text), *beside) if part)
            case "quantity":
                return voice.number(record.quantity) if record.priced else ""
            case "unit_net" | "net":
                if record.on_request:
                    return tr("on request")
                # The currency is shown below, with the totals.
                known = record.priced or (record.kind == "subtotal" and key == "net")
                return voice.language.money(getattr(record, key)) if known else ""
            case "discount_percent":
                return "" if record.discount_percent is None else voice.number(record.discount_percent)
            case "kind":
                return tr("no") if record.dropped else shown(KINDS[record.kind])
        return ""


def _base(line: OfferLine, voice: Voice) -> str:
    """Describe which item an alternative replaces, and the price difference."""
    if line.kind != "alternative" or line.base is None:
        return ""
    if line.difference_net is None:
        return tr("instead of {position}", position=line.base)
    more = voice.language.money(line.difference_net, signed=True)
    return tr("instead of {position}: {more}", position=line.base, more=more)
