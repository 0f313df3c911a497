"""Report of an inventory import: rows read, rows excluded and why, and the counting options."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QVBoxLayout, QWidget

from wizard.flow.inventory.importing import BASES
from wizard.flow.inventory.migration_obstacles import remarks
from wizard.model.inventory import Inventory
from wizard.model.text import Text
from wizard.ui.state.session import Imported, Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Combo, button, clear, label
from wizard.ui.widgets.notice import Notice

_MOST_REMARKS: Final = 6
_LEVELS: Final = {"error": "blocker", "warning": "warning"}


class ImportReport(QWidget):
    """Shown as long as the project's guests are those of the import."""

    reading_chosen = Signal(object, object)
    columns_requested = Signal(object)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._shown: Imported | None = None
        self._all = False
        self.setObjectName("import-report")
        self.hide()
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(8)

    def refresh(self) -> None:
        """Show the report of the import that produced the project's guests, if any."""
        imported = self._session.imported()
        if imported is self._shown:
            return
        self._shown, self._all = imported, False
        self._build()

    def _build(self) -> None:
        clear(self._column)
        imported = self._shown
        self.setVisible(imported is not None)
        if imported is None:
            return
        inventory = imported.inventory
        names = ", ".join(file.name for file in inventory.files)
        self._column.addWidget(Notice("advice", tr("Imported: {names}", names=names), "\n".join(_read(inventory))))
        if any(table.columns for table in inventory.tables):
            columns = button(tr("Column mapping"), "link", name="show-columns")
            columns.clicked.connect(partial(self.columns_requested.emit, imported))
            self._column.addWidget(columns, 0, Qt.AlignmentFlag.AlignLeft)
        self._column.addWidget(self._switches(imported))
        remarks = imported.audit
        for entry in remarks if self._all else remarks[:_MOST_REMARKS]:
            line = label(f"{entry.text} ({entry.where})" if entry.where else entry.text, wrap=True)
            line.setProperty("level", _LEVELS.get(entry.level, "advice"))
            self._column.addWidget(line)
        if len(remarks) > _MOST_REMARKS and not self._all:
            more = button(tr("{n:more note|more notes}", n=len(remarks) - _MOST_REMARKS), "link", name="more-remarks")
            more.clicked.connect(self._on_more)
            row = QHBoxLayout()
            row.addWidget(more)
            row.addStretch(1)
            self._column.addLayout(row)

    def _switches(self, imported: Imported) -> QWidget:
        box = QWidget()
        row = QHBoxLayout(box)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(12)
        totals, reading = imported.inventory.totals, imported.reading
        off = (totals.powered_off or 0) + (totals.suspended or 0)
        self.off = QCheckBox(
            tr("Include the powered-off VM")
            if off == 1
            else tr("Include the {n:powered-off VM|powered-off VMs}", n=off)
        )
        if not off:
            self.off.hide()
        self.off.setAccessibleName(self.off.text())
        self.off.setObjectName("include-off")
        self.off.setChecked(reading.include_powered_off)
        self.off.toggled.connect(self._on_switched)
        self.basis = Combo()
        self.basis.setObjectName("storage-basis")
        self.basis.setAccessibleName(tr("Storage is based on"))
        for basis, words in BASES.items():
            self.basis.addItem(shown(words), basis)
        self.basis.setCurrentIndex(self.basis.findData(reading.basis))
        self.basis.activated.connect(self._on_switched)
        head = label(tr("Storage is based on"))
        head.setBuddy(self.basis)
        row.addWidget(self.off)
        row.addStretch(1)
        row.addWidget(head)
        row.addWidget(self.basis)
        self.basis.setMinimumWidth(170)
        return box

    def _on_switched(self) -> None:
        if self._shown is not None:
            counted = {"basis": self.basis.currentData(), "include_powered_off": self.off.isChecked()}
            reading = replace(self._shown.reading, **counted)
            self.reading_chosen.emit(self._shown, reading)

    def _on_more(self) -> None:
        self._all = True
        self._build()


def _read(inventory: Inventory) -> list[str]:
    """Return the import totals, followed by the excluded rows with their reasons."""
    totals, out = inventory.totals, inventory.excluded
    lines = [tr("{rows:row|rows} read, {guests:VM|VMs} included.", rows=totals.rows, guests=totals.guests)]
    sizes = [
        tr("{n:number} vCPU", n=totals.vcpus) if totals.vcpus is not None else "",
        *(_sum(totals.memory_bytes, lambda size: Text("{size:size} memory", size=size))),
        *(_sum(totals.provisioned_bytes, lambda size: Text("{size:size} provisioned", size=size))),
        *(_sum(totals.used_bytes, lambda size: Text("{size:size} in use", size=size))),
    ]
    lines.append(", ".join(size for size in sizes if size))
    if totals.measured is not None:
        lines.append(shown(totals.measured.text))
    lines += [shown(text) for text in remarks(inventory)]
    left_out = [
        (out.template, Text("{n:template: it never runs|templates: they never run}", n=out.template)),
        (
            out.placeholder,
            Text(
                "{n:recovery site placeholder: it runs|recovery site placeholders: they run} elsewhere",
                n=out.placeholder,
            ),
        ),
        (out.vcls, Text("{n:vSphere service VM|vSphere service VMs} (vCLS): Proxmox has none", n=out.vcls)),
        (
            out.ft_secondary,
            Text(
                "{n:Fault Tolerance secondary: it is not a separate VM|Fault Tolerance secondaries: they are not "
                "separate VMs}",
                n=out.ft_secondary,
            ),
        ),
        (out.unnamed, Text("{n:row|rows} without a name", n=out.unnamed)),
    ]
    lines += [tr("Excluded: {reason}.", reason=words) for count, words in left_out if count]
    return [line for line in lines if line]


def _sum(size: int | None, words: Callable[[int], Text]) -> list[str]:
    return [] if size is None else [words(size).render(i18n.current())]
