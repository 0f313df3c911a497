"""A collapsible section whose content is shown on demand."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.ui.widgets.base import create_button, is_explicitly_hidden
from wizard.ui.widgets.scroll import lay_out_now, scroll_into_view


class CollapsibleSection(QWidget):
    """A link-style title that expands or collapses the content below it."""

    toggled = Signal(bool)
    scrolls_into_view = True
    """Whether the page scrolls to the content when the user opens it."""

    def __init__(self, title: str, *, name: str = "") -> None:
        super().__init__()
        self.button = create_button("", "link", name=name)
        self.button.setCheckable(True)
        self.button.toggled.connect(self._on_toggled)
        self.button.clicked.connect(self._reveal_content)
        self.column = QVBoxLayout(self)
        self.column.setContentsMargins(0, 0, 0, 0)
        self.column.setSpacing(8)
        self.title_row = row = QHBoxLayout()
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

    def _reveal_content(self) -> None:
        if self.scrolls_into_view and self.content.isVisible():
            scroll_into_view(self.content, self.button)

    def _on_toggled(self, expanded: bool) -> None:
        self.content.setVisible(expanded)
        self.set_title(self._title)
        self.toggled.emit(expanded)


class LinkedSection(CollapsibleSection):
    """A section whose link stands elsewhere: its owner adds ``button`` to another layout."""

    def __init__(self, title: str, *, name: str, has_arrow: bool = False) -> None:
        self._has_arrow = has_arrow
        super().__init__(title, name=name)
        self.title_row.removeWidget(self.button)
        self.column.setSpacing(0)

    def set_title(self, title: str) -> None:
        super().set_title(title)
        if not self._has_arrow:
            self.button.setText(title)


def closed_sections_around(widget: QWidget) -> list[CollapsibleSection] | None:
    """Return the sections to open so that a widget shows, outermost first; None if it is hidden for another reason."""
    sections: list[CollapsibleSection] = []
    while not widget.isVisible():
        parent = widget.parentWidget()
        if isinstance(parent, CollapsibleSection) and widget is parent.content:
            sections += () if parent.is_open else (parent,)
        elif parent is None or is_explicitly_hidden(widget):
            return None
        widget = parent
    return sections[::-1]


def unfold(widget: QWidget) -> None:
    """Open the sections around a widget."""
    if sections := closed_sections_around(widget):
        for section in sections:
            section.button.setChecked(True)
        lay_out_now(widget)
