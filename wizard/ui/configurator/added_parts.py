"""The rows for the parts that go into existing servers."""

from __future__ import annotations

from collections.abc import Iterable

from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from wizard.choices.configurator.added_parts import AddedParts
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_label


class AddedPartsRows(QWidget):
    """A heading for each group of existing servers, and below it a row for each kind of part."""

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(tr("Parts for the existing servers"))
        self.labels: list[QLabel] = []
        self._shown: tuple[AddedParts, ...] = ()
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 4, 0, 0)
        self._grid.setSpacing(4)
        self._grid.setColumnStretch(1, 1)
        self.hide()

    def show_parts(self, groups: Iterable[AddedParts], label_width: int) -> None:
        """Show these parts; without any, the widget takes no space."""
        self._grid.setColumnMinimumWidth(0, label_width)
        groups = tuple(groups)
        if groups == self._shown:
            return
        self._shown = groups
        for label in self.labels:
            self._grid.removeWidget(label)
            label.hide()
            label.deleteLater()
        self.labels = []
        line = 0
        for group in groups:
            self._add(create_label(localise(group.heading), "caption"), line, column=0, span=2)
            line += 1
            for row in group.rows:
                self._add(create_label(localise(row.label), "quiet"), line, column=0)
                parts = create_label(localise(row.parts))
                parts.setWordWrap(True)
                self._add(parts, line, column=1)
                line += 1
        self.setVisible(bool(groups))

    def _add(self, label: QLabel, line: int, *, column: int, span: int = 1) -> None:
        self.labels.append(label)
        self._grid.addWidget(label, line, column, 1, span)
