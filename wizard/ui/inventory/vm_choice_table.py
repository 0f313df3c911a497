"""The table in which VMs are ticked for the standby site or the backup."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QStyledItemDelegate

from wizard.choices.sites.vm_choice_price import VM_CHOICE_TITLES
from wizard.inventory.vm_choice import TickList, VmEntry
from wizard.model.labels.names import site_label
from wizard.model.values.text import Text
from wizard.ui.models.records import CHECK_COLUMN, CheckableRecordsModel, RecordColumn
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.tables.records import RecordsTable


def _format_count(entry: VmEntry) -> str:
    return site_label(tr("{n:number}", n=entry.vms_each), entry.branches)


def _columns(entries: Sequence[VmEntry]) -> list[RecordColumn[VmEntry]]:
    language = i18n.current_language()
    columns: list[RecordColumn[VmEntry]] = [
        RecordColumn(Text("Name"), lambda entry: entry.name or tr("unnamed VMs")),
        RecordColumn(Text("VMs"), _format_count, 80, numeric=True),
        RecordColumn(Text("vCPU"), lambda entry: str(entry.group.vcpus), 62, numeric=True),
        RecordColumn(Text("Memory / VM"), lambda entry: language.size(entry.group.memory), 116, numeric=True),
        RecordColumn(Text("Disk / VM"), lambda entry: language.size(entry.disk), 104, numeric=True),
    ]
    if len({entry.site for entry in entries}) > 1:
        columns.insert(1, RecordColumn(Text("Site"), lambda entry: entry.site, 130))
    return columns


class VmChoiceModel(CheckableRecordsModel[VmEntry]):
    """Holds the ticks of all entries, including those that the filter hides."""

    def __init__(self, vms: TickList) -> None:
        super().__init__(_columns(vms.entries))
        self.left_out = vms.left_out

    def is_checked(self, row: VmEntry) -> bool:
        """Return whether an entry's VMs are covered."""
        return row.key not in self.left_out

    def toggle(self, row: VmEntry) -> None:
        """Tick or untick one entry."""
        self.set_checked([row], is_checked=not self.is_checked(row))

    def set_checked(self, entries: Iterable[VmEntry], *, is_checked: bool) -> None:
        """Tick or untick several entries at once."""
        keys = {entry.key for entry in entries}
        if is_checked:
            self.left_out -= keys
        else:
            self.left_out |= keys
        self._on_checks_changed()


class VmChoiceTable(RecordsTable[VmEntry]):
    """Shows each check box in the cell of its name, so that screen readers announce them together."""

    def __init__(self, vms: TickList) -> None:
        ticks = VmChoiceModel(vms)
        super().__init__(localise(VM_CHOICE_TITLES[vms.field]), ticks.columns, model=ticks)
        self.setObjectName(f"{vms.field}-vms")
        self.ticks = ticks
        self.setItemDelegateForColumn(CHECK_COLUMN, QStyledItemDelegate(self))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Toggle the selected rows with the space bar, in any column."""
        current = self.ticks.record(self.currentIndex().row())
        if event.key() != Qt.Key.Key_Space or current is None:
            super().keyPressEvent(event)
            return
        shown = self.ticks.all_records()
        selected = [shown[row] for row in self.selected_rows()] or [current]
        self.ticks.set_checked(selected, is_checked=not all(map(self.ticks.is_checked, selected)))
