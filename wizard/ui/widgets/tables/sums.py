"""A list of totals, with names on the left and right-aligned amounts."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from wizard.ui.widgets.base import clear_layout, create_label


@dataclass(frozen=True)
class TotalLine:
    """One named amount; ``emphasised`` marks the main total."""

    key: str
    name: str
    amount: str
    emphasised: bool = False


class TotalsList(QWidget):
    """Displays total lines. Each amount's object name combines the list's name and the line's key."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self._name = name
        self._line_keys: list[tuple[str, bool]] = []
        self._labels: list[tuple[QLabel, QLabel]] = []
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 2, 0, 2)
        self._grid.setVerticalSpacing(9)
        self._grid.setHorizontalSpacing(8)
        self._grid.setColumnStretch(0, 1)

    def show_totals(self, totals: Iterable[TotalLine]) -> None:
        """Show the totals, reusing the labels if the set of lines is unchanged."""
        lines = tuple(totals)
        if [(line.key, line.emphasised) for line in lines] != self._line_keys:
            self._line_keys = [(line.key, line.emphasised) for line in lines]
            clear_layout(self._grid)
            self._labels = [self._add_line(row, line) for row, line in enumerate(lines)]
        for line, (name_label, amount_label) in zip(lines, self._labels, strict=True):
            name_label.setText(line.name)
            amount_label.setText(line.amount)
            amount_label.setAccessibleName(f"{line.name}: {line.amount}")

    def _add_line(self, row: int, line: TotalLine) -> tuple[QLabel, QLabel]:
        amount_label = create_label("", "figure" if line.emphasised else "")
        amount_label.setObjectName(f"{self._name}-{line.key}")
        name_label = create_label("", "heading" if line.emphasised else "", wrap=True)
        self._grid.addWidget(name_label, row, 0)
        self._grid.addWidget(amount_label, row, 1, Qt.AlignmentFlag.AlignRight)
        return name_label, amount_label
