"""A list of totals, with names on the left and right-aligned amounts."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from wizard.ui.widgets.base import clear, label


@dataclass(frozen=True)
class Sum:
    """One named amount; ``emphasised`` marks the main total."""

    key: str
    name: str
    amount: str
    chief: bool = False


class Sums(QWidget):
    """Displays total lines. Each amount's object name combines the list's name and the line's key."""

    def __init__(self, name: str, *, left: bool = False) -> None:
        """Place the names next to the amounts, or at the left edge with ``align_left``."""
        super().__init__()
        self._name, self._left = name, left
        self._kept: list[tuple[str, bool]] = []
        self._labels: list[tuple[QLabel, QLabel]] = []
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 4, 0, 0)
        self._grid.setVerticalSpacing(4)
        self._grid.setHorizontalSpacing(20)
        self._grid.setColumnStretch(0, 1)

    def show_sums(self, sums: Iterable[Sum]) -> None:
        """Show the totals, reusing the labels if the set of lines is unchanged."""
        lines = tuple(sums)
        if [(one.key, one.chief) for one in lines] != self._kept:
            self._kept = [(one.key, one.chief) for one in lines]
            clear(self._grid)
            self._labels = [self._line(row, one) for row, one in enumerate(lines)]
        for one, (name, figure) in zip(lines, self._labels, strict=True):
            name.setText(one.name)
            figure.setText(one.amount)
            figure.setAccessibleName(f"{one.name}: {one.amount}")

    def _line(self, row: int, one: Sum) -> tuple[QLabel, QLabel]:
        figure = label("", "figure" if one.chief else "amount")
        figure.setObjectName(f"{self._name}-{one.key}")
        # Align the text, not the label: a layout gives an aligned widget the height of only one line.
        name = label("", "quiet", wrap=True)
        name.setAlignment(Qt.AlignmentFlag.AlignLeft if self._left else Qt.AlignmentFlag.AlignRight)
        self._grid.addWidget(name, row, 0)
        self._grid.addWidget(figure, row, 1, Qt.AlignmentFlag.AlignRight)
        return name, figure
