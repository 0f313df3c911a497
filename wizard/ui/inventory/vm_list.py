"""The individual VMs behind the rows of the workload table."""

from __future__ import annotations

from functools import partial

from PySide6.QtWidgets import QHBoxLayout

from wizard.inventory.regrouping import with_own_rows
from wizard.inventory.vm_search import ListedVm, VmSearch
from wizard.model.imported.source_clusters import source_label
from wizard.model.inputs.stored_inventory import POWER_LABELS, Location
from wizard.model.values.text import Text
from wizard.ui.inventory.regroup import apply_regrouping
from wizard.ui.inventory.vm_exceptions import ExceptionButton
from wizard.ui.models.records import RecordColumn
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.tables.records import RecordsTable
from wizard.ui.widgets.tables.table import RowsTable


def _describe_source(row: ListedVm) -> str:
    return "–" if row.vm.location == Location("", "") else localise(source_label(row.vm.location))


def _columns() -> tuple[RecordColumn[ListedVm], ...]:
    return (
        RecordColumn(Text("VM"), lambda row: row.vm.name),
        RecordColumn(Text("Row"), lambda row: tr("left out") if row.row is None else str(row.row + 1), 96),
        RecordColumn(Text("State"), lambda row: localise(POWER_LABELS[row.vm.power]) if row.vm.power else "–", 116),
        RecordColumn(Text("System"), lambda row: row.vm.system or "–", 220),
        RecordColumn(Text("Site / cluster"), _describe_source, 150),
        RecordColumn(Text("Networks"), lambda row: ", ".join(row.vm.networks) or "–", 130),
        RecordColumn(Text("Firmware"), lambda row: (row.vm.firmware or "–").upper(), 84),
    )


class VmList(CollapsibleSection):
    """Lists the VMs that match the table's filter, or else those of its selected rows, or else all."""

    def __init__(self, session: Session, rows: RowsTable, search: VmSearch) -> None:
        super().__init__("", name="show-vms")
        self._session = session
        self._rows = rows
        self._search = search
        self._shows_details = False
        self.table: RecordsTable[ListedVm] = RecordsTable(
            tr("Imported VMs"), _columns(), max_rows=8, min_stretch_width=170
        )
        self._caption = create_label("", "caption")
        self.all_button = create_button(tr("Show all"), "link", name="vms-all")
        self.all_button.clicked.connect(rows.view.clearSelection)
        self.own_row_button = create_button(
            tr("Move to own row"), name="vms-own-row", hint=tr("To give the selected VMs settings of their own")
        )
        self.own_row_button.clicked.connect(self._on_own_row)
        footer = QHBoxLayout()
        for widget in (self._caption, self.all_button):
            footer.addWidget(widget)
        footer.addStretch(1)
        for widget in (self.own_row_button, ExceptionButton(session, self.table)):
            footer.addWidget(widget)
        self.body.addWidget(self.table)
        self.body.addLayout(footer)
        self.hide()
        self.toggled.connect(self.refresh)
        self.table.selectionModel().selectionChanged.connect(self._show_actions)
        rows.view.selectionModel().selectionChanged.connect(self.refresh)
        rows.filter_edit.textChanged.connect(self._on_filtered)

    def refresh(self) -> None:
        """Show the number of imported VMs, and the list if it is expanded."""
        project = self._session.project
        total = len(project.inventory.vms) if project.inventory else 0
        self.setVisible(bool(total) and (self.is_open or self._shows_details or not self._table_shows_all()))
        self.set_title(tr("{n:imported VM|imported VMs}", n=total))
        if not total or not self.is_open:
            return
        words = self._rows.filter_edit.text().casefold().split()
        selected = set() if words else set(self._rows.selected_rows())
        listed = self._search.find(project, words, selected)
        if tuple(listed) != self.table.records.all_records():
            self.table.show_records(listed)
        self._caption.setText(tr("{n:number} of {all:VM|VMs}", n=len(listed), all=total))
        self.all_button.setVisible(bool(selected))
        self._show_actions()

    def show_details(self, shows_details: bool) -> None:
        """Offer the list even if it only repeats the rows of the table."""
        self._shows_details = shows_details
        self.refresh()

    def _table_shows_all(self) -> bool:
        project = self._session.project
        if project.inventory is None or not all(vm.list_row for vm in project.inventory.vms):
            return False
        return not project.inventory.count_left_out(project.workload.groups)

    def _on_filtered(self, text: str) -> None:
        if text and not self.is_open and self._search.find(self._session.project, text.casefold().split(), ()):
            self.button.setChecked(True)
        self.refresh()

    def _selection(self) -> list[ListedVm]:
        records = self.table.records.all_records()
        return [records[row] for row in self.table.selected_rows()]

    def _show_actions(self) -> None:
        selected = self._selection()
        groups = self._session.project.workload.groups
        shared = (row.row is not None and row.row < len(groups) and groups[row.row].count > 1 for row in selected)
        self.own_row_button.setEnabled(any(shared))

    def _on_own_row(self) -> None:
        names = {row.vm.name for row in self._selection()}
        self.table.setFocus()  # the button will be disabled
        apply_regrouping(self._session, partial(with_own_rows, names=names), Text("Move to own row"))
