"""The rack space, power, ports and links that each location provides."""

from __future__ import annotations

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.documents.wording.formatting import Formatter
from wizard.documents.wording.locations import (
    LAN_PORTS_TITLE,
    POWER_TITLE,
    SPACE_TITLE,
    describe_links,
    describe_needs,
    equal_locations_title,
)
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_label


class LocationList(QWidget):
    """A paragraph for each location."""

    def __init__(self) -> None:
        super().__init__()
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)

    def show_design(self, design: Design, formatter: Formatter) -> None:
        """Show the locations of a design."""
        clear_layout(self._column)
        hint = tr("What the customer provides. A price changed in the bill of materials applies at every location.")
        self._column.addWidget(create_label(hint, "caption", wrap=True))
        titles = (SPACE_TITLE, POWER_TITLE, LAN_PORTS_TITLE, Text("Links"))
        for location in design.locations:
            values = (*describe_needs(location, formatter), describe_links(location, formatter))
            lines = [f"{localise(title)}: {value}" for title, value in zip(titles, values, strict=True) if value]
            self._column.addWidget(
                create_label(equal_locations_title([location], design, formatter), "label", wrap=True)
            )
            self._column.addWidget(create_label("\n".join(lines), "small", wrap=True))
