"""The terms for all items under one heading of the offer."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final, get_args

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.inputs.offer_terms import OfferGroup
from wizard.model.inputs.project import Project
from wizard.model.labels.names import BILL_GROUP_LABELS
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import change_group, group_terms
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import DecimalCodec, FieldCodec, TextCodec
from wizard.ui.widgets.base import clear_layout, create_label
from wizard.ui.widgets.fields.form import LineField, ValueAccessor

_FIELDS: Final[tuple[tuple[str, Text, FieldCodec], ...]] = (
    ("title", Text("Custom title"), TextCodec(optional=True)),
    ("discount_percent", Text("Discount %"), DecimalCodec()),
    ("margin_percent", Text("Margin %"), DecimalCodec()),
    ("markup_percent", Text("Markup %"), DecimalCodec()),
    ("support", Text("Support for all"), TextCodec(optional=True)),
    ("vat_percent", Text("Tax %"), DecimalCodec()),
)
_EXCLUDED_BY: Final = {"markup_percent": "margin_percent", "margin_percent": "markup_percent"}


class HeadingDetails(QWidget):
    """Hidden unless the current row is a heading, a server or a training item."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._shown: object = None
        self._fields: list[LineField] = []
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 12)
        self.hide()

    def show_heading(self, key: str) -> None:
        """Show the terms of a heading; nothing for one that has none."""
        group: OfferGroup | None = next((group for group in get_args(OfferGroup) if group == key), None)
        self.setVisible(group is not None)
        if group is None:
            return
        if (group, self._session.shows_costs) != self._shown:
            self._shown = (group, self._session.shows_costs)
            clear_layout(self._column)
            title = tr("All items under “{heading}”", heading=BILL_GROUP_LABELS[group])
            self._column.addWidget(create_label(title, "heading", wrap=True))
            self._fields = list(self._create_fields(group))
            for field in self._fields:
                self._column.addWidget(field)
        for field in self._fields:
            field.refresh()

    def _create_fields(self, group: OfferGroup) -> Iterator[LineField]:
        for name, title, codec in _FIELDS:
            if self._session.shows_costs or name not in _EXCLUDED_BY:
                accessor = ValueAccessor(partial(_term, group, name), partial(_with_term, group, name))
                yield LineField(self._session, f"offer.position.{group}.{name}", title, codec, accessor=accessor)


def _term(group: OfferGroup, name: str, project: Project) -> object:
    value = getattr(group_terms(project, group), name)
    return None if value == "" else value


def _with_term(group: OfferGroup, name: str, project: Project, value: object) -> Project:
    changes = {name: value}
    if name in _EXCLUDED_BY and value is not None:
        changes[_EXCLUDED_BY[name]] = None
    return change_group(project, group, **changes)
