"""Column mapping of an imported table: each column's field and the reason for it, above the first raw rows."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, Final

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QFont, QFontMetrics
from PySide6.QtWidgets import QFrame, QGridLayout, QLabel, QVBoxLayout, QWidget

from wizard.flow.inventory.machine_lists import is_guessed
from wizard.model.text import Text
from wizard.model.understood import ColumnMeaning, Understood
from wizard.ui import theme
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.screen_reader import describe
from wizard.ui.widgets.base import Combo, clear, label, rule, set_property
from wizard.ui.widgets.scroll import ScrollArea


@dataclass(frozen=True)
class Meanings:
    """The fields that the columns of one kind of table can be mapped to."""

    names: Mapping[Any, Text]
    figures: Collection[str]
    """Fields whose cells are right-aligned."""
    offered: Sequence[str] = ()
    """Fields the user can select; empty means all of them."""


_MACHINES: Final = {
    "name": Text("Name"),
    "vcpus": Text("vCPU"),
    "memory": Text("Memory"),
    "disk": Text("Disk"),
    "used": Text("Used space"),
    "power": Text("Power state"),
    "count": Text("Number of VMs"),
    "os": Text("Operating system"),
    "cluster": Text("Cluster"),
    "site": Text("Site"),
    "host": Text("Host"),
    "template": Text("Template"),
    "identity": Text("Identifier"),
    "iops": Text("IOPS"),
    "sockets": Text("Sockets"),
    "cores_per_socket": Text("Cores per socket"),
    "memory_used": Text("Used memory"),
    "write_percent": Text("Writes, %"),
    "kind": Text("Kind"),
    "ha": Text("HA"),
    "apart": Text("Anti-affinity"),
    "migratable": Text("Migratable"),
}
_UNITS: Final = {"memory": ("GB", "MB"), "disk": ("GB", "TB", "MB"), "used": ("GB", "TB", "MB")}
MACHINES: Final = Meanings(
    _MACHINES,
    figures=("vcpus", "memory", "disk", "used", "count", "sockets", "cores_per_socket", "iops"),
    offered=("name", "vcpus", "memory", "disk", "used", "power", "count", "os", "sockets", "cores_per_socket"),
)
_LONGEST: Final = 28
_WIDTH: Final = 112
_ARROW: Final = 56
"""Width that a combo box needs in addition to its text."""
_MOST: Final = 120
"""Beyond this many columns only mapped ones are shown, because each takes time to build."""
Asked = Callable[[ColumnMeaning], bool]
"""Predicate for whether an open question concerns a column."""


class ReadTables(ScrollArea):
    """Stacks the tables of an imported file. ``column_mapped`` emits a heading with its new field and unit."""

    meant = Signal(str, str, str)

    def __init__(self, meanings: Meanings) -> None:
        super().__init__()
        self._meanings = meanings
        self.setWidgetResizable(True)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._card = QFrame()
        self._card.setProperty("role", "card")
        self._column = QVBoxLayout(self._card)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setAlignment(Qt.AlignmentFlag.AlignTop)
        self._shown: list[ReadColumns] = []
        self.setWidget(self._card)

    def sizeHint(self) -> QSize:
        """Return the size of all columns and rows plus the horizontal scroll bar."""
        return self._card.sizeHint() + QSize(2, 2 + self.horizontalScrollBar().sizeHint().height())

    def show_tables(self, found: Sequence[Understood], asked: Asked = lambda column: False) -> None:
        """Show the tables; if only the mappings changed, the widgets and the focus are kept."""
        tables = [table for table in found if table.columns]
        if [one.content for one in self._shown] != list(map(_content, tables)):
            self._make(tables)
        for made, table in zip(self._shown, tables, strict=True):
            made.show_meanings(table, asked)
        self.updateGeometry()

    def _make(self, tables: Sequence[Understood]) -> None:
        at = next((combo.objectName() for one in self._shown for combo in one.combos if combo.hasFocus()), None)
        clear(self._column)
        self._shown = [ReadColumns(table, self._meanings) for table in tables]
        for made, table in zip(self._shown, tables, strict=True):
            if len(tables) > 1:
                self._column.addWidget(label(table.name, "heading"))
            made.meant.connect(self.meant)
            self._column.addWidget(made)
            made.show()
        combos = [combo for one in self._shown for combo in one.combos]
        # Widgets created later would come last in the tab order, and Qt only orders focusable widgets.
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        for before, combo in zip([self, *combos], combos, strict=False):
            QWidget.setTabOrder(before, combo)
            if combo.objectName() == at:
                combo.setFocus(Qt.FocusReason.OtherFocusReason)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)


class ReadColumns(QWidget):
    """One table's mapping and sample rows. ``column_mapped`` emits a heading with its new field and unit."""

    meant = Signal(str, str, str)

    def __init__(self, table: Understood, meanings: Meanings) -> None:
        super().__init__()
        self._table, self._meanings, self.content = table, meanings, _content(table)
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(12, 12, 12, 6)
        self._grid.setHorizontalSpacing(16)
        self._grid.setVerticalSpacing(7)
        self.combos: list[Combo] = []
        self._reasons: list[QLabel] = []
        self._places = places = _places(table)
        self._cells: list[tuple[int, QLabel]] = []
        rows = [tuple(one.heading for one in table.columns), *table.first_rows]
        for place, at in enumerate(places):
            self._add_column(place, at)
        for number, cells in enumerate(rows):
            self._add_row(2 + 2 * number, cells, "caption" if number == 0 else "")
        line, more = 2 + 2 * len(rows), table.machines - len(table.first_rows)
        if more > 0:
            self._grid.addWidget(rule(), line, 0, 1, len(places))
            words = label(tr("{n:more VM|more VMs}", n=more), "caption")
            words.setContentsMargins(10, 0, 10, 0)
            self._grid.addWidget(words, line + 1, 0, 1, len(places))
        if table.sum_row:
            self._add_row(line + 2, table.sum_row, "quiet")

    def show_meanings(self, table: Understood, asked: Asked) -> None:
        """Show the field that each column is mapped to, and the reason."""
        self._table = table
        for at, combo, why in zip(self._places, self.combos, self._reasons, strict=True):
            column = table.columns[at]
            uncertain = asked(column)
            self._show_choices(combo, column, is_open=uncertain and not column.field)
            set_property(combo, "uncertain", uncertain or is_guessed(column))
            why.setText(tr("see the question below") if uncertain else _reason(column))
            set_property(why, "level", "warning" if uncertain or is_guessed(column) else "")
            examples = ", ".join(cells[at][:_LONGEST] for cells in table.first_rows[:3] if at < len(cells))
            describe(combo, f"{combo.accessibleName()}: {why.text()}. {examples}")
        for at, cell in self._cells:
            figure = table.columns[at].field in self._meanings.figures
            side = Qt.AlignmentFlag.AlignRight if figure else Qt.AlignmentFlag.AlignLeft
            cell.setAlignment(side | Qt.AlignmentFlag.AlignVCenter)

    def _show_choices(self, combo: Combo, column: ColumnMeaning, *, is_open: bool) -> None:
        words = self._words(column.field, column.unit)
        if combo.findText(words) < 0:
            combo.insertItem(0, words, (column.field, column.unit))
        combo.setCurrentIndex(-1 if is_open else combo.findText(words))
        set_property(combo, "role", "meaning" if column.field or is_open else "left-out")
        written = QFontMetrics(theme.font(theme.BASE_PIXELS, QFont.Weight.DemiBold))
        combo.setMinimumWidth(max(_WIDTH, written.horizontalAdvance(combo.currentText()) + _ARROW))

    def _words(self, name: str, unit: str) -> str:
        words = shown(self._meanings.names.get(name, Text("{name}", name=name))) if name else tr("Ignored")
        return f"{words}, {unit}" if unit else words

    def _add_column(self, place: int, at: int) -> None:
        heading = self._table.columns[at].heading
        combo, why = Combo(), label("", "caption")
        combo.setObjectName(f"meaning-{heading}")
        for name in (*(self._meanings.offered or self._meanings.names), ""):
            for unit in _UNITS.get(name, ("",)):
                combo.addItem(self._words(name, unit), (name, unit))
        combo.setPlaceholderText(tr("Not assigned yet"))
        # Mappings are keyed by heading, so a column without one cannot be mapped.
        combo.setEnabled(bool(heading))
        combo.activated.connect(partial(self._on_chosen, combo, heading))
        combo.setAccessibleName(tr("Meaning of the column “{heading}”", heading=heading))
        why.setContentsMargins(10, 0, 10, 0)
        self._grid.addWidget(combo, 0, place)
        self._grid.addWidget(why, 1, place)
        self._grid.setColumnStretch(place, 1)
        self.combos.append(combo)
        self._reasons.append(why)

    def _add_row(self, line: int, texts: Sequence[str], role: str) -> None:
        self._grid.addWidget(rule(), line, 0, 1, len(self._places))
        for place, at in enumerate(self._places):
            text = " ".join(texts[at].split()) if at < len(texts) else ""
            cell = label(text if len(text) <= _LONGEST else f"{text[: _LONGEST - 1]}…", role)
            if len(text) > _LONGEST:
                cell.setToolTip(text[:500])
            cell.setContentsMargins(10, 0, 10, 0)
            self._grid.addWidget(cell, line + 1, place)
            self._cells.append((at, cell))

    def _on_chosen(self, combo: Combo, heading: str, _index: int) -> None:
        self.meant.emit(heading, *combo.currentData())


def _places(table: Understood) -> list[int]:
    """Return the indices of the columns to show; one with only a heading may be the column for the answers."""
    return [
        at
        for at, one in enumerate(table.columns)
        if one.field or (at < _MOST and (one.heading or _says_something(table, at)))
    ]


def _says_something(table: Understood, at: int) -> bool:
    return any(at < len(cells) and cells[at].strip() for cells in table.first_rows)


def _content(table: Understood) -> object:
    """Return all displayed data of a table except its mappings, for detecting changes."""
    headings = [(at, table.columns[at].heading) for at in _places(table)]
    return table.name, headings, table.first_rows, table.sum_row, table.machines


def _reason(column: ColumnMeaning) -> str:
    return shown(column.reason) if column.reason is not None else tr("not needed")
