"""The user's exceptions for single imported VMs."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import partial
from typing import Any, Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMenu, QPushButton, QVBoxLayout, QWidget

from wizard.inventory.regrouping import with_vm_choices
from wizard.inventory.vm_search import ListedVm, VmSearch
from wizard.model.imported.vm_proposals import PLAN_LABELS
from wizard.model.values.text import Text
from wizard.ui.inventory.regroup import apply_regrouping
from wizard.ui.models.records import RecordColumn
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.licences import software_label
from wizard.ui.widgets.tables.records import RecordsTable

_EXCEPTIONS: Final[Mapping[str, tuple[Text, Mapping[str, Any]]]] = {
    "size": (PLAN_LABELS["size"], {"excluded": False, "plan": "size"}),
    "disks-only": (PLAN_LABELS["disks-only"], {"excluded": False, "plan": "disks-only"}),
    "exclude": (PLAN_LABELS["exclude"], {"excluded": True}),
    "standard": (Text("{name}", name="SQL Server Standard"), {"sql_server": "standard"}),
    "enterprise": (Text("{name}", name="SQL Server Enterprise"), {"sql_server": "enterprise"}),
    "no-sql": (Text("No SQL Server licence"), {"sql_server": "none"}),
    "keep-memory": (Text("Never reduce the memory"), {"keeps_memory": True}),
    "shrink": (Text("Allow less memory"), {"keeps_memory": False}),
    "follow": (Text("Follow the general answers"), {"excluded": False, "plan": None, "sql_server": None}),
}


class ExceptionButton(QPushButton):
    """A menu of the choices for the VMs that are selected in a table."""

    def __init__(self, session: Session, table: RecordsTable[ListedVm]) -> None:
        super().__init__(tr("Change selected"))
        self._session = session
        self._table = table
        self.setAccessibleName(self.text())
        self.setProperty("role", "menu")
        menu = QMenu(self)
        for key, (label, _) in _EXCEPTIONS.items():
            if key in ("standard", "keep-memory", "follow"):
                menu.addSeparator()
            action = menu.addAction(localise(label))
            action.setObjectName(f"vms-{key}")
            action.triggered.connect(self._on_chosen)
        self.setMenu(menu)

    def _on_chosen(self) -> None:
        label, fields = _EXCEPTIONS[self.sender().objectName().removeprefix("vms-")]
        records = self._table.records.all_records()
        if names := {records[row].vm.name for row in self._table.selected_rows()}:
            apply_regrouping(self._session, partial(with_vm_choices, names=names, **fields), label)


class VmExceptions(QWidget):
    """Some VMs with how each is planned, and the menu that changes it."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._search = VmSearch()
        self._smaller: Mapping[str, int] = {}
        self._project = session.project
        columns = (
            RecordColumn[ListedVm](Text("VM"), lambda row: row.vm.name),
            RecordColumn[ListedVm](Text("vCPU"), lambda row: str(row.vm.vcpus or "–"), 64, numeric=True),
            RecordColumn[ListedVm](Text("Memory"), self._describe_memory, 150, numeric=True),
            RecordColumn[ListedVm](Text("Planned"), self._describe_plan, 320),
        )
        self.table: RecordsTable[ListedVm] = RecordsTable(tr("Imported VMs"), columns, max_rows=6)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.table)
        column.addWidget(ExceptionButton(session, self.table), 0, Qt.AlignmentFlag.AlignRight)
        self.hide()

    def show_vms(self, names: Collection[str], smaller: Mapping[str, int] | None = None) -> None:
        """List these VMs, with the memory that they could shrink to; hide if there are none."""
        self._smaller, self._project = smaller or {}, self._session.project
        listed = self._search.find(self._project, (), ()) if names else ()
        self.table.show_records([row for row in listed if row.vm.name in names])
        self.setVisible(bool(names))

    def _describe_memory(self, row: ListedVm) -> str:
        sizes = filter(None, (row.vm.memory, self._smaller.get(row.vm.name)))
        return " → ".join(map(current_language().size, sizes)) or "–"

    def _describe_plan(self, row: ListedVm) -> str:
        group = None if row.row is None else self._project.workload.groups[row.row]
        if group is None or group.disks_only:
            return localise(PLAN_LABELS["disks-only" if group else "exclude"])
        parts = [localise(PLAN_LABELS["size"])]
        if group.apart:
            parts.append(group.apart)
        parts += (rule.name for rule in row.vm.rules if rule.kind == "apart")
        if group.software:
            parts.append(software_label(group.software))
        return " · ".join(parts)
