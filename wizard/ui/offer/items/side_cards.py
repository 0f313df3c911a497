"""What the cards beside the grid share."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.model.labels.field_table import FIELDS
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import DecimalCodec
from wizard.ui.widgets.base import Card, create_button, create_label
from wizard.ui.widgets.collapsible import LinkedSection
from wizard.ui.widgets.fields.form import LineField, ValueAccessor

_PERCENT_WIDTH: Final = 52


class SideCard(Card):
    """A narrow card with closely set rows."""

    def __init__(self, title: str) -> None:
        super().__init__(title)
        self.body.setContentsMargins(14, 10, 11, 12)
        self.body.setSpacing(6)

    def add_row(self, title: str, *widgets: QWidget) -> None:
        """Add a label with its controls."""
        label = create_label(title)
        label.setMinimumWidth(74)
        row = QHBoxLayout()
        row.setSpacing(4)
        row.addWidget(label)
        for widget in widgets:
            row.addWidget(widget, 1 if widget is widgets[-1] else 0)
        self.body.addLayout(row)


class SidePanel(LinkedSection):
    """Further fields, which take the place of both cards until they are closed."""

    def __init__(self, link: str, title: str, name: str, *widgets: QWidget) -> None:
        super().__init__(link, name=name)
        self.button.setAccessibleDescription(title)
        self.close_button = create_button(tr("Close"), "link", name=f"close-{name}")
        self.close_button.clicked.connect(self.button.toggle)
        card = SideCard(title)
        card.header.addWidget(self.close_button)
        for widget in widgets:
            card.add(widget)
        self.body.addWidget(card)


class PercentField(LineField):
    """A short field in a row that has its own label."""

    is_compact = True

    def __init__(self, session: Session, path: str, accessor: ValueAccessor) -> None:
        super().__init__(session, path, FIELDS[path].label, DecimalCodec(), accessor=accessor)
        self.setFixedWidth(_PERCENT_WIDTH)
        self.edit.setAlignment(Qt.AlignmentFlag.AlignRight)
