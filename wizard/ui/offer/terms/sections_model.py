"""Editable table model of an offer's sections: custom title, discount and pricing method."""

from __future__ import annotations

from typing import Any, get_args

from wizard.documents.formatting import Formatter
from wizard.flow.offer.position_edits import change_group, group_terms
from wizard.model.inputs.offer_terms import OfferGroup
from wizard.model.inputs.project import Project
from wizard.model.labels.names import BILL_GROUP_LABELS
from wizard.model.sales.offer import BillGroup, OfferView
from wizard.model.values.text import Text
from wizard.ui.models.columns import EditableColumn
from wizard.ui.models.editable_records import EditableRecordsModel
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.parsers import DecimalCodec, FieldCodec, TextCodec

_READ_ONLY_KEYS = ("heading", "net")
_EDITABLE_GROUPS: tuple[OfferGroup, ...] = get_args(OfferGroup)
_EXCLUSIVE_FIELD = {"markup_percent": "margin_percent", "margin_percent": "markup_percent"}


def _section_columns(view: OfferView) -> tuple[EditableColumn, ...]:
    def create_column(key: str, title: Text, entry: FieldCodec, width: int, *, numeric: bool = True) -> EditableColumn:
        return EditableColumn(key, title, entry, width, numeric=numeric)

    title_column = create_column("title", Text("Custom title"), TextCodec(optional=True), 112, numeric=False)
    customer_columns = (
        create_column("heading", Text("Section"), TextCodec(), 104, numeric=False),
        title_column,
        create_column("support", Text("Support for all"), TextCodec(optional=True), 114, numeric=False),
        create_column("vat_percent", Text("Tax %"), DecimalCodec(), 74),
        create_column("discount_percent", Text("Discount %"), DecimalCodec(), 94),
        create_column("net", Text("Net sum"), TextCodec(), 136),
    )
    internal_columns = (
        create_column("heading", Text("Section"), TextCodec(), 104, numeric=False),
        create_column("markup_percent", Text("Markup %"), DecimalCodec(), 104),
        create_column("margin_percent", Text("Margin %"), DecimalCodec(), 90),
        create_column("net", Text("Net sum"), TextCodec(), 136),
    )
    return internal_columns if view == "internal" else customer_columns


class OfferSectionsModel(EditableRecordsModel[BillGroup]):
    """One row per section of the offer. The internal view shows the markup and margin."""

    def __init__(self, session: Session, view: OfferView) -> None:
        super().__init__(session, f"offer.heading-{view}", _section_columns(view))
        self._formatter = Formatter(i18n.current_language(), "EUR")

    def set_formatter(self, formatter: Formatter) -> None:
        """Set the formatter used for amounts and section names."""
        self._formatter = formatter

    def record_key(self, record: BillGroup) -> str:
        """Return the section's key."""
        return record.key

    def undo_label(self, record: BillGroup, column: EditableColumn) -> Text:
        """Return the column title and the section name."""
        heading = BILL_GROUP_LABELS.get(record.key) or Text("{name}", name=record.key)
        return Text("{column}, {heading}", column=column.title, heading=heading)

    def apply_edit(self, record: BillGroup, column: EditableColumn, value: Any) -> Project:
        """Change a section's terms; setting the markup clears the margin and vice versa."""
        changes = {column.key: value}
        if column.key in _EXCLUSIVE_FIELD and value is not None:
            changes[_EXCLUSIVE_FIELD[column.key]] = None
        return change_group(self.session.project, _offer_group(record), **changes)

    def is_editable(self, record: BillGroup, column: EditableColumn) -> bool:
        """Return whether the cell holds a user-specified term of an editable section."""
        return column.key not in _READ_ONLY_KEYS and record.key in _EDITABLE_GROUPS

    def edit_text(self, record: BillGroup, column: EditableColumn) -> str:
        """Return the initial text of the cell's editor."""
        if record.key not in _EDITABLE_GROUPS or column.key in _READ_ONLY_KEYS:
            return ""
        value = getattr(group_terms(self.session.project, _offer_group(record)), column.key)
        return column.entry.to_text(value, i18n.current_language())

    def display_text(self, record: BillGroup, column: EditableColumn) -> str:
        """Return the text displayed in a cell."""
        if column.key == "heading":
            return self._formatter.label_for(BILL_GROUP_LABELS, record.key)
        if column.key == "net":
            amounts = [record.once_net] if record.once_net or not record.per_year_net else []
            lines = [self._formatter.language.money(amount) for amount in amounts]
            if record.per_year_net:
                # Put "per year" on its own line so that the amounts stay aligned with those above.
                lines += [self._formatter.language.money(record.per_year_net), self._formatter.render(Text("per year"))]
            return "\n".join(lines)
        return self.edit_text(record, column)


def _offer_group(record: BillGroup) -> OfferGroup:
    return next(group for group in _EDITABLE_GROUPS if group == record.key)
