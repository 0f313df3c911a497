"""Sections of which one is shown at a time, chosen by a row of tabs."""

from __future__ import annotations

from PySide6.QtWidgets import QButtonGroup, QHBoxLayout, QVBoxLayout, QWidget

from wizard.ui.widgets.base import set_style_property
from wizard.ui.widgets.fields.project_fields import FoldedSection


class TabSection(FoldedSection):
    """A section whose button is a tab, so that finding or correcting one of its fields selects it."""

    scrolls_into_view = False

    def set_title(self, title: str) -> None:
        self._title = title
        self.button.setText(title)
        self.button.setAccessibleName(title)


class ExclusiveSections(QWidget):
    """A row of tabs above the open section. Further controls go into ``row``."""

    def __init__(self, *sections: TabSection) -> None:
        super().__init__()
        self._sections = sections
        self._group = QButtonGroup(self)
        self.row = QHBoxLayout()
        self.row.setSpacing(4)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        column.addLayout(self.row)
        column.addSpacing(10)
        for section in sections:
            section.summary.hide()
            section.column.setSpacing(0)
            set_style_property(section.button, "role", "tab")
            self._group.addButton(section.button)
            self.row.addWidget(section.button)
            column.addWidget(section)
        self.row.addStretch(1)
        sections[0].button.setChecked(True)

    def refresh(self) -> None:
        """Show the project's values."""
        for section in self._sections:
            section.refresh()
