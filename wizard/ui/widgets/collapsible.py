"""A collapsible section whose content is shown on demand."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.ui.widgets.base import create_button


class CollapsibleSection(QWidget):
    """A link-style title that expands or collapses the content below it."""

    toggled = Signal(bool)

    def __init__(self, title: str, *, name: str = "") -> None:
        super().__init__()
        self.button = create_button("", "link", name=name)
        self.button.setCheckable(True)
        self.button.toggled.connect(self._on_toggled)
        self.column = QVBoxLayout(self)
        self.column.setContentsMargins(0, 0, 0, 0)
        self.column.setSpacing(8)
        row = QHBoxLayout()
        row.addWidget(self.button)
        row.addStretch(1)
        self.column.addLayout(row)
        self.content = QWidget()
        self.body = QVBoxLayout(self.content)
        self.body.setContentsMargins(0, 0, 0, 0)
        self.body.setSpacing(10)
        self.content.hide()
        self.column.addWidget(self.content)
        self._title = ""
        self.set_title(title)

    @property
    def is_open(self) -> bool:
        """Whether the section is expanded."""
        return self.button.isChecked()

    def set_title(self, title: str) -> None:
        self._title = title
        self.button.setText(f"{'▾' if self.is_open else '▸'} {title}")
        self.button.setAccessibleName(title)

    def _on_toggled(self, expanded: bool) -> None:
        self.content.setVisible(expanded)
        self.set_title(self._title)
        self.toggled.emit(expanded)
