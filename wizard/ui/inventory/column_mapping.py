"""Column mapping of an imported table: each column's field and the reason for it, above the first raw rows."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, Final

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QFont, QFontMetrics
from PySide6.QtWidgets import QFrame, QGridLayout, QLabel, QVBoxLayout, QWidget

from wizard.inventory.machine_lists import is_guessed_column
from wizard.model.imported.column_meanings import ColumnMeaning, TableInterpretation
from wizard.model.values.data_rates import COMMON_RATE_UNITS
from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import set_accessible_description
from wizard.ui.widgets.base import ComboBox, clear_layout, create_label, create_separator, set_style_property
from wizard.ui.widgets.scroll import ScrollArea


@dataclass(frozen=True)
class MappableFields:
    """The fields that the columns of one kind of table can be mapped to."""

    names: Mapping[Any, Text]
    numeric: Collection[str]
    """Fields whose cells are right-aligned."""
    selectable: Sequence[str] = ()
    """Fields the user can select; empty means all of them."""


_VM_FIELD_NAMES: Final = {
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
    "read_iops": Text("Read IOPS"),
    "write_iops": Text("Write IOPS"),
    "network_mbps": Text("Traffic"),
    "sockets": Text("Sockets"),
    "cores_per_socket": Text("Cores per socket"),
    "cores_per_vcpu": Text("Cores per vCPU"),
    "networks": Text("Networks"),
    "firmware": Text("Firmware"),
    "replication": Text("Replication"),
    "provisioned": Text("Provisioned space"),
    "most_memory": Text("Maximum memory"),
    "assigned_memory": Text("Assigned memory"),
    "dynamic": Text("Dynamic memory"),
    "cpu_use": Text("CPU usage"),
    "memory_use": Text("Memory usage"),
    "ballooned": Text("Ballooned memory"),
    "swapped": Text("Swapped memory"),
    "description": Text("Description"),
    "control_domain": Text("Control domain"),
    "snapshot": Text("Snapshot"),
    "cores": Text("Cores"),
    "threads": Text("Threads"),
    "cpu": Text("Processor"),
    "model": Text("Model"),
    "memory_used": Text("Used memory"),
    "write_percent": Text("Writes, %"),
    "kind": Text("Kind"),
    "ha": Text("HA"),
    "scope": Text("In scope"),
    "apart": Text("Anti-affinity"),
    "migratable": Text("Migratable"),
}
_FIELD_UNITS: Final = {
    "memory": ("GB", "MB"),
    "disk": ("GB", "TB", "MB"),
    "used": ("GB", "TB", "MB"),
    "network_mbps": COMMON_RATE_UNITS,
}
VM_MAPPABLE_FIELDS: Final = MappableFields(
    _VM_FIELD_NAMES,
    numeric=(
        "vcpus",
        "memory",
        "disk",
        "used",
        "count",
        "sockets",
        "cores_per_socket",
        "iops",
        "network_mbps",
        "read_iops",
        "write_iops",
        "provisioned",
        "cores_per_vcpu",
        "cores",
        "threads",
        "cpu_use",
        "memory_use",
    ),
    selectable=(
        "name",
        "vcpus",
        "memory",
        "disk",
        "used",
        "power",
        "count",
        "ha",
        "os",
        "site",
        "cluster",
        "host",
        "networks",
        "firmware",
        "sockets",
        "cores_per_socket",
        "cores_per_vcpu",
        "iops",
        "network_mbps",
        "cpu_use",
        "memory_use",
        "description",
    ),
)
_MAX_CELL_CHARS: Final = 28
_MIN_COMBO_WIDTH: Final = 112
_COMBO_PADDING: Final = 56
"""Width that a combo box needs in addition to its text."""
_MAX_COLUMNS: Final = 120
"""Beyond this many columns only mapped ones are shown, because each takes time to build."""
HasOpenQuestion = Callable[[ColumnMeaning], bool]
"""Predicate for whether an open question concerns a column."""


class ColumnMappingView(ScrollArea):
    """Stacks the tables of an imported file. ``column_mapped`` emits a heading with its new field and unit."""

    column_mapped = Signal(str, str, str)

    def __init__(self, fields: MappableFields) -> None:
        super().__init__()
        self._fields = fields
        self.setWidgetResizable(True)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._card = QFrame()
        self._card.setProperty("role", "card")
        self._column = QVBoxLayout(self._card)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setAlignment(Qt.AlignmentFlag.AlignTop)
        self._table_widgets: list[ColumnMappingTable] = []
        self.setWidget(self._card)

    def sizeHint(self) -> QSize:
        """Return the size of all columns and rows plus the horizontal scroll bar."""
        return self._card.sizeHint() + QSize(2, 2 + self.horizontalScrollBar().sizeHint().height())

    def show_tables(
        self, detected: Sequence[TableInterpretation], has_question: HasOpenQuestion = lambda column: False
    ) -> None:
        """Show the tables; if only the mappings changed, the widgets and the focus are kept."""
        tables = [table for table in detected if table.columns]
        if [widget.content_key for widget in self._table_widgets] != list(map(_content_key, tables)):
            self._rebuild_tables(tables)
        for widget, table in zip(self._table_widgets, tables, strict=True):
            widget.show_mappings(table, has_question)
        self.updateGeometry()

    def _rebuild_tables(self, tables: Sequence[TableInterpretation]) -> None:
        focused_name = next(
            (combo.objectName() for widget in self._table_widgets for combo in widget.combos if combo.hasFocus()), None
        )
        clear_layout(self._column)
        self._table_widgets = [ColumnMappingTable(table, self._fields) for table in tables]
        for widget, table in zip(self._table_widgets, tables, strict=True):
            if len(tables) > 1:
                self._column.addWidget(create_label(table.name, "heading"))
            widget.column_mapped.connect(self.column_mapped)
            self._column.addWidget(widget)
            widget.show()
        combos = [combo for widget in self._table_widgets for combo in widget.combos]
        # Widgets created later would come last in the tab order, and Qt only orders focusable widgets.
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        for previous, combo in zip([self, *combos], combos, strict=False):
            QWidget.setTabOrder(previous, combo)
            if combo.objectName() == focused_name:
                combo.setFocus(Qt.FocusReason.OtherFocusReason)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)


class ColumnMappingTable(QWidget):
    """One table's mapping and sample rows. ``column_mapped`` emits a heading with its new field and unit."""

    column_mapped = Signal(str, str, str)

    def __init__(self, table: TableInterpretation, fields: MappableFields) -> None:
        super().__init__()
        self._table = table
        self._fields = fields
        self.content_key = _content_key(table)
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(12, 12, 12, 6)
        self._grid.setHorizontalSpacing(16)
        self._grid.setVerticalSpacing(7)
        self.combos: list[ComboBox] = []
        self._reason_labels: list[QLabel] = []
        self._column_indices = indices = _visible_column_indices(table)
        self._cells: list[tuple[int, QLabel]] = []
        rows = [tuple(column.heading for column in table.columns), *table.first_rows]
        for grid_column, index in enumerate(indices):
            self._add_column(grid_column, index)
        for number, cells in enumerate(rows):
            self._add_row(2 + 2 * number, cells, "caption" if number == 0 else "")
        grid_row = 2 + 2 * len(rows)
        if table.sum_row:
            self._add_row(grid_row, table.sum_row, "quiet")

    def show_mappings(self, table: TableInterpretation, has_question: HasOpenQuestion) -> None:
        """Show the field that each column is mapped to, and the reason."""
        self._table = table
        for index, combo, reason_label in zip(self._column_indices, self.combos, self._reason_labels, strict=True):
            column = table.columns[index]
            uncertain = has_question(column)
            self._select_mapping(combo, column, is_unresolved=uncertain and not column.field)
            set_style_property(combo, "uncertain", uncertain or is_guessed_column(column))
            reason_label.setText(tr("see the question below") if uncertain else _mapping_reason(column))
            set_style_property(reason_label, "level", "warning" if uncertain or is_guessed_column(column) else "")
            examples = ", ".join(cells[index][:_MAX_CELL_CHARS] for cells in table.first_rows[:3] if index < len(cells))
            set_accessible_description(combo, f"{combo.accessibleName()}: {reason_label.text()}. {examples}")
        for index, cell in self._cells:
            is_numeric = table.columns[index].field in self._fields.numeric
            alignment = Qt.AlignmentFlag.AlignRight if is_numeric else Qt.AlignmentFlag.AlignLeft
            cell.setAlignment(alignment | Qt.AlignmentFlag.AlignVCenter)

    def _select_mapping(self, combo: ComboBox, column: ColumnMeaning, *, is_unresolved: bool) -> None:
        text = self._mapping_label(column.field, column.unit)
        if combo.findText(text) < 0:
            combo.insertItem(0, text, (column.field, column.unit))
        combo.setCurrentIndex(-1 if is_unresolved else combo.findText(text))
        set_style_property(combo, "role", "meaning" if column.field or is_unresolved else "left-out")
        metrics = QFontMetrics(theme.font(theme.BASE_PIXELS, QFont.Weight.DemiBold))
        combo.setMinimumWidth(max(_MIN_COMBO_WIDTH, metrics.horizontalAdvance(combo.currentText()) + _COMBO_PADDING))

    def _mapping_label(self, name: str, unit: str) -> str:
        text = localise(self._fields.names.get(name, Text("{name}", name=name))) if name else tr("Ignored")
        return f"{text}, {unit}" if unit else text

    def _add_column(self, grid_column: int, index: int) -> None:
        heading = self._table.columns[index].heading
        combo = ComboBox()
        reason_label = create_label("", "caption")
        combo.setObjectName(f"meaning-{heading}")
        for name in (*(self._fields.selectable or self._fields.names), ""):
            for unit in _FIELD_UNITS.get(name, ("",)):
                combo.addItem(self._mapping_label(name, unit), (name, unit))
        combo.setPlaceholderText(tr("Not assigned yet"))
        # Mappings are keyed by heading, so a column without one cannot be mapped.
        combo.setEnabled(bool(heading))
        combo.activated.connect(partial(self._on_mapping_chosen, combo, heading))
        combo.setAccessibleName(tr("Meaning of the column “{heading}”", heading=heading))
        reason_label.setContentsMargins(10, 0, 10, 0)
        self._grid.addWidget(combo, 0, grid_column)
        self._grid.addWidget(reason_label, 1, grid_column)
        self._grid.setColumnStretch(grid_column, 1)
        self.combos.append(combo)
        self._reason_labels.append(reason_label)

    def _add_row(self, grid_row: int, texts: Sequence[str], role: str) -> None:
        self._grid.addWidget(create_separator(), grid_row, 0, 1, len(self._column_indices))
        for grid_column, index in enumerate(self._column_indices):
            text = " ".join(texts[index].split()) if index < len(texts) else ""
            cell = create_label(text if len(text) <= _MAX_CELL_CHARS else f"{text[: _MAX_CELL_CHARS - 1]}…", role)
            if len(text) > _MAX_CELL_CHARS:
                cell.setToolTip(text[:500])
            cell.setContentsMargins(10, 0, 10, 0)
            self._grid.addWidget(cell, grid_row + 1, grid_column)
            self._cells.append((index, cell))

    def _on_mapping_chosen(self, combo: ComboBox, heading: str, _index: int) -> None:
        self.column_mapped.emit(heading, *combo.currentData())


def _visible_column_indices(table: TableInterpretation) -> list[int]:
    """Return the indices of the columns to show; one with only a heading may be the column for the answers."""
    return [
        index
        for index, column in enumerate(table.columns)
        if column.field or (index < _MAX_COLUMNS and (column.heading or _has_sample_values(table, index)))
    ]


def _has_sample_values(table: TableInterpretation, index: int) -> bool:
    return any(index < len(cells) and cells[index].strip() for cells in table.first_rows)


def _content_key(table: TableInterpretation) -> object:
    """Return all displayed data of a table except its mappings, for detecting changes."""
    headings = [(index, table.columns[index].heading) for index in _visible_column_indices(table)]
    return table.name, headings, table.first_rows, table.sum_row


def _mapping_reason(column: ColumnMeaning) -> str:
    return localise(column.reason) if column.reason is not None else tr("not used")
