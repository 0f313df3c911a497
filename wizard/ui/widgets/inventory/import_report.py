"""Report of an inventory import: rows read, rows excluded and why, and the counting options."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QVBoxLayout, QWidget

from wizard.flow.inventory.importing import DISK_BASIS_LABELS
from wizard.flow.inventory.migration_obstacles import migration_summary
from wizard.model.inventory import Inventory
from wizard.model.text import Text
from wizard.ui.state.session import InventoryImport, Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import ComboBox, clear_layout, create_button, create_label
from wizard.ui.widgets.notice import Notice

_MAX_REMARKS: Final = 6
_STYLE_LEVELS: Final = {"error": "blocker", "warning": "warning"}


class ImportReport(QWidget):
    """Shown as long as the project's guests are those of the import."""

    import_options_changed = Signal(object, object)
    columns_requested = Signal(object)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._imported: InventoryImport | None = None
        self._show_all_remarks = False
        self.setObjectName("import-report")
        self.hide()
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(8)

    def refresh(self) -> None:
        """Show the report of the import that produced the project's guests, if any."""
        imported = self._session.current_import()
        if imported is self._imported:
            return
        self._imported, self._show_all_remarks = imported, False
        self._rebuild()

    def _rebuild(self) -> None:
        clear_layout(self._column)
        imported = self._imported
        self.setVisible(imported is not None)
        if imported is None:
            return
        inventory = imported.inventory
        names = ", ".join(file.name for file in inventory.files)
        self._column.addWidget(
            Notice("advice", tr("Imported: {names}", names=names), "\n".join(_summary_lines(inventory)))
        )
        if any(table.columns for table in inventory.tables):
            columns_button = create_button(tr("Column mapping"), "link", name="show-columns")
            columns_button.clicked.connect(partial(self.columns_requested.emit, imported))
            self._column.addWidget(columns_button, 0, Qt.AlignmentFlag.AlignLeft)
        self._column.addWidget(self._build_options_row(imported))
        remarks = imported.audit
        for entry in remarks if self._show_all_remarks else remarks[:_MAX_REMARKS]:
            line = create_label(f"{entry.text} ({entry.where})" if entry.where else entry.text, wrap=True)
            line.setProperty("level", _STYLE_LEVELS.get(entry.level, "advice"))
            self._column.addWidget(line)
        if len(remarks) > _MAX_REMARKS and not self._show_all_remarks:
            more_button = create_button(
                tr("{n:more note|more notes}", n=len(remarks) - _MAX_REMARKS), "link", name="more-remarks"
            )
            more_button.clicked.connect(self._on_show_more)
            row = QHBoxLayout()
            row.addWidget(more_button)
            row.addStretch(1)
            self._column.addLayout(row)

    def _build_options_row(self, imported: InventoryImport) -> QWidget:
        box = QWidget()
        row = QHBoxLayout(box)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(12)
        totals, options = imported.inventory.totals, imported.options
        powered_off = (totals.powered_off or 0) + (totals.suspended or 0)
        self.powered_off_checkbox = QCheckBox(
            tr("Include the powered-off VM")
            if powered_off == 1
            else tr("Include the {n:powered-off VM|powered-off VMs}", n=powered_off)
        )
        if not powered_off:
            self.powered_off_checkbox.hide()
        self.powered_off_checkbox.setAccessibleName(self.powered_off_checkbox.text())
        self.powered_off_checkbox.setObjectName("include-off")
        self.powered_off_checkbox.setChecked(options.include_powered_off)
        self.powered_off_checkbox.toggled.connect(self._on_options_changed)
        self.basis_combo = ComboBox()
        self.basis_combo.setObjectName("storage-basis")
        self.basis_combo.setAccessibleName(tr("Storage is based on"))
        for basis, text in DISK_BASIS_LABELS.items():
            self.basis_combo.addItem(localise(text), basis)
        self.basis_combo.setCurrentIndex(self.basis_combo.findData(options.basis))
        self.basis_combo.activated.connect(self._on_options_changed)
        basis_label = create_label(tr("Storage is based on"))
        basis_label.setBuddy(self.basis_combo)
        row.addWidget(self.powered_off_checkbox)
        row.addStretch(1)
        row.addWidget(basis_label)
        row.addWidget(self.basis_combo)
        self.basis_combo.setMinimumWidth(170)
        return box

    def _on_options_changed(self) -> None:
        if self._imported is not None:
            changes = {
                "basis": self.basis_combo.currentData(),
                "include_powered_off": self.powered_off_checkbox.isChecked(),
            }
            options = replace(self._imported.options, **changes)
            self.import_options_changed.emit(self._imported, options)

    def _on_show_more(self) -> None:
        self._show_all_remarks = True
        self._rebuild()


def _summary_lines(inventory: Inventory) -> list[str]:
    """Return the import totals, followed by the excluded rows with their reasons."""
    totals, excluded = inventory.totals, inventory.excluded
    lines = [tr("{rows:row|rows} read, {guests:VM|VMs} included.", rows=totals.rows, guests=totals.guests)]
    sizes = [
        tr("{n:number} vCPU", n=totals.vcpus) if totals.vcpus is not None else "",
        *(_format_optional_size(totals.memory_bytes, lambda size: Text("{size:size} memory", size=size))),
        *(_format_optional_size(totals.provisioned_bytes, lambda size: Text("{size:size} provisioned", size=size))),
        *(_format_optional_size(totals.used_bytes, lambda size: Text("{size:size} in use", size=size))),
    ]
    lines.append(", ".join(size for size in sizes if size))
    if totals.measured is not None:
        lines.append(localise(totals.measured.text))
    lines += [localise(text) for text in migration_summary(inventory)]
    exclusions = [
        (excluded.template, Text("{n:template: it never runs|templates: they never run}", n=excluded.template)),
        (
            excluded.placeholder,
            Text(
                "{n:recovery site placeholder: it runs|recovery site placeholders: they run} elsewhere",
                n=excluded.placeholder,
            ),
        ),
        (excluded.vcls, Text("{n:vSphere service VM|vSphere service VMs} (vCLS): Proxmox has none", n=excluded.vcls)),
        (
            excluded.ft_secondary,
            Text(
                "{n:Fault Tolerance secondary: it is not a separate VM|Fault Tolerance secondaries: they are not "
                "separate VMs}",
                n=excluded.ft_secondary,
            ),
        ),
        (excluded.unnamed, Text("{n:row|rows} without a name", n=excluded.unnamed)),
    ]
    lines += [tr("Excluded: {reason}.", reason=reason) for count, reason in exclusions if count]
    return [line for line in lines if line]


def _format_optional_size(size: int | None, to_text: Callable[[int], Text]) -> list[str]:
    return [] if size is None else [to_text(size).render(i18n.current_language())]
