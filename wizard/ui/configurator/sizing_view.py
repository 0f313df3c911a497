"""The table from installed to required, beside the ports per node."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QVBoxLayout, QWidget

from wizard.documents.formatting import Formatter
from wizard.flow.configurator.rows import shown_site
from wizard.model.labels.names import NETWORK_LABELS
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.ports import node_ports
from wizard.model.results.sizing_basis import BASIS_TITLE, BasisFact, sizing_basis
from wizard.model.results.sizing_steps import sizing_tables
from wizard.model.results.sizing_table import SIZING_LEGEND, SIZING_TITLE, SizingTable
from wizard.ui.configurator.details import DetailView
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.base import clear_layout, create_label, create_separator
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MIN_COLUMN_WIDTH: Final = 420
_OPERATION_GAP: Final = 14
_RIGHT: Final = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter


class SizingTableView(QWidget):
    """Shows tables from installed to required, each operation before its result."""

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(10)
        self._grid.setVerticalSpacing(3)
        self._grid.setColumnStretch(0, 1)
        self._shown: Sequence[SizingTable] = ()

    def show_tables(self, tables: Sequence[SizingTable]) -> None:
        """Show the tables below each other."""
        if tables == self._shown:
            return
        self._shown = tables
        clear_layout(self._grid)
        line = 0
        for table in tables:
            line = self._add_table(table, line)

    def _add_table(self, table: SizingTable, line: int) -> int:
        """Add a table from a line of the grid on, and return the next free line."""
        grid = self._grid
        for number, column in enumerate(table.columns):
            grid.addWidget(create_label(localise(column.title), "quiet"), line, 2 * number + 1, 1, 2, _RIGHT)
        line += 1
        for row in table.rows:
            if row.is_result or row.key == "today":
                grid.addWidget(create_separator(), line, 0, 1, 2 * len(table.columns) + 1)
                line += 1
            name, *cells = table.format_row(row, current_language())
            label = create_label(name, "heading" if row.is_result else "")
            grid.addWidget(label, line, 0)
            value_role = "amount" if row.is_result else ""
            for position, text in enumerate(cells, start=1):
                is_operation = position % 2 == 1
                cell = create_label(text, "caption" if is_operation else value_role)
                cell.setContentsMargins(_OPERATION_GAP if is_operation else 0, 0, 0, 0)
                cell.setBuddy(self)  # Screen readers read the row as the first label's name.
                grid.addWidget(cell, line, position, _RIGHT)
            pairs = zip(table.columns, cells[::2], cells[1::2], strict=True)
            spoken = (f"{localise(column.title)} {operation} = {value}" for column, operation, value in pairs if value)
            label.setAccessibleName(f"{name}: {'; '.join(spoken)}")
            line += 1
        return line


class SizingView(DetailView):
    """How the cluster that the hardware rows describe gets from installed to required, and on which basis."""

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self.title = create_label("", "heading")
        self.table = SizingTableView()
        self._facts = QGridLayout()
        self._facts.setColumnStretch(1, 1)
        self._facts.setVerticalSpacing(3)
        self._facts.setHorizontalSpacing(14)
        columns = ResponsiveColumns(2, _MIN_COLUMN_WIDTH, gaps=(32, 12), weights=(13, 10))
        left = QWidget()
        right = QWidget()
        tables = QVBoxLayout(left)
        for widget in (self.title, self.table, create_label(localise(SIZING_LEGEND), "caption", wrap=True)):
            tables.addWidget(widget)
        facts = QVBoxLayout(right)
        facts.addLayout(self._facts)
        for side, layout in ((left, tables), (right, facts)):
            layout.setContentsMargins(0, 0, 0, 0)
            layout.addStretch(1)
            columns.add(side)
        self.add(columns)

    def refresh_in_steps(self, assessment: Assessment, formatter: Formatter) -> WorkSteps:
        """Show the chosen design."""
        if (design := assessment.chosen) is None:
            return
        name, cluster = shown_site(design, self.session.pin_scope)
        self.title.setText(" · ".join(filter(None, (localise(SIZING_TITLE), name))))
        self.table.show_tables(sizing_tables(cluster, assessment))
        yield
        project = self.session.assessed_project or self.session.project
        self._show_facts(cluster, sizing_basis(project, assessment, design))

    def _show_facts(self, cluster: Design, basis: Sequence[BasisFact]) -> None:
        clear_layout(self._facts)
        networks = dict.fromkeys(ports for kind in node_ports(cluster) for ports in kind.networks)
        ports = [
            (localise(NETWORK_LABELS[link.network]), f"{localise(link.text)}. {localise(link.explanation)}".strip())
            for link in networks
        ]
        facts = [(localise(fact.label), localise(fact.text)) for fact in basis]
        line = 0
        for title, rows in ((tr("Ports per node"), ports), (localise(BASIS_TITLE), facts)):
            heading = create_label(title, "heading")
            heading.setContentsMargins(0, 10 if line else 0, 0, 0)
            self._facts.addWidget(heading, line, 0, 1, 2)
            line += 1
            for label, text in rows:
                self._facts.addWidget(create_label(label, "quiet"), line, 0, Qt.AlignmentFlag.AlignTop)
                self._facts.addWidget(create_label(text, wrap=True), line, 1)
                line += 1
