"""Compare the finished cluster with the sold design and show the acceptance protocol."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout, QVBoxLayout, QWidget

from wizard.handover.as_built import compare_as_built
from wizard.model.delivery.as_built import (
    HEALTH_COMMAND,
    OSDS_COMMAND,
    POOLS_COMMAND,
    RESOURCES_COMMAND,
    RESULT_LABELS,
    STATUS_COMMAND,
    AsBuiltReport,
    ComparisonPoint,
)
from wizard.model.values.text import Text
from wizard.paths import check_path
from wizard.ui.inventory.drop_hint import DropHint
from wizard.ui.models.records import RecordColumn
from wizard.ui.text.i18n import localise, tr
from wizard.ui.tools.tool import ToolDialog
from wizard.ui.widgets.base import ComboBox, create_button, create_label, set_style_property
from wizard.ui.widgets.scroll import ScrollArea
from wizard.ui.widgets.tables.records import RecordsTable

_RESULT_SYMBOLS: Final = {"differs": "✕", "unseen": "?", "agrees": "✓"}
_FIELDS: Final[tuple[RecordColumn[ComparisonPoint], ...]] = (
    RecordColumn(
        Text("Result"), lambda point: f"{_RESULT_SYMBOLS[point.result]} {localise(RESULT_LABELS[point.result])}", 150
    ),
    RecordColumn(Text("Check item"), lambda point: localise(point.title), 290),
    RecordColumn(Text("As sold"), lambda point: localise(point.sold), 230),
    RecordColumn(Text("As built"), lambda point: localise(point.found)),
)
_COMMANDS: Final = {
    RESOURCES_COMMAND: "resources",
    STATUS_COMMAND: "NAME",
    OSDS_COMMAND: "osds",
    POOLS_COMMAND: "pools",
    HEALTH_COMMAND: "ceph",
}


class AsBuiltPage(QWidget):
    """The as-built comparison. New files add to earlier ones; each site of a fleet has its own files."""

    changed = Signal()

    def __init__(self, tool: ToolDialog) -> None:
        super().__init__()
        self._tool = tool
        self._job = tool.create_job()
        self._results_by_site: dict[str, tuple[list[Path], AsBuiltReport]] = {}
        self._pending_files: list[Path] = []
        self.invitation = DropHint(
            tr("Drop the files from the installed cluster here, or open them."),
            tr("Run these on a node: the second once per node, the last three only with Ceph."),
        )
        self.commands = create_label("\n".join(f"{command} > {name}.json" for command, name in _COMMANDS.items()))
        self.commands.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        self.invitation.add(self.commands)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(self._build_header())
        column.addWidget(self.invitation, 1)
        column.addWidget(self._build_results(), 1)
        self._show_protocol()

    def _build_header(self) -> QHBoxLayout:
        self.site_combo = ComboBox()
        self.site_combo.setMinimumWidth(200)
        self.site_combo.setAccessibleName(tr("Site"))
        self.site_combo.activated.connect(self._on_site_changed)
        self.summary = create_label("", "label", wrap=True)
        self.clear_button = create_button(tr("Remove files"), name="forget-built")
        self.clear_button.clicked.connect(self.clear_files)
        self.open_button = create_button(tr("Open cluster files …"), name="open-built")
        self.open_button.clicked.connect(lambda: self.add_files(self._tool.dialogs.ask_inventory_files(self)))
        row = QHBoxLayout()
        for widget in (self.site_combo, self.summary, self.clear_button, self.open_button):
            row.addWidget(widget, int(widget is self.summary))
        return row

    def _build_results(self) -> QWidget:
        self.table = RecordsTable[ComparisonPoint](
            tr("As-built versus as-sold"), _FIELDS, stretch=3, max_rows=400, wrap=True
        )
        self.notes = create_label("", wrap=True)
        self.small_print = create_label("", "caption", wrap=True)
        self.notes.setProperty("level", "warning")
        inner = QWidget()
        inner.setObjectName("page")
        column = QVBoxLayout(inner)
        column.setContentsMargins(0, 0, 0, 0)
        for widget in (self.notes, self.table, self.small_print):
            column.addWidget(widget)
        column.addStretch(1)
        self._scroll = ScrollArea()
        self._scroll.setWidgetResizable(True)
        self._scroll.setFrameShape(QFrame.Shape.NoFrame)
        self._scroll.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._scroll.setWidget(inner)
        return self._scroll

    @property
    def protocol(self) -> AsBuiltReport | None:
        """The protocol of the selected site, if there is one."""
        return self._results_by_site.get(self.site_combo.currentText(), ([], None))[1]

    def reset_sites(self, sites: Sequence[str]) -> None:
        """Clear all files and list the sites of the sold design."""
        self._results_by_site.clear()
        self.site_combo.clear()
        self.site_combo.addItems(sites)
        self._on_site_changed()

    def add_files(self, paths: list[Path]) -> None:
        """Add files to the comparison; if one cannot be read, the current result stays."""
        if not paths:
            return
        session = self._tool.session
        site = self.site_combo.currentText()
        earlier = self._pending_files if self._job.busy else self._results_by_site.get(site, ([], None))[0]
        remaining = [path for path in earlier if path not in paths and check_path(path).is_present]
        self._pending_files = files = [*remaining, *paths]
        project = session.project
        services = session.services
        self._job.run(
            tr("Reading …"),
            tr("The files cannot be compared."),
            lambda: compare_as_built(project, files, services.sizer(), services.today(), site),
            partial(self._on_compared, site, files),
        )

    def clear_files(self) -> None:
        """Remove the files of the selected site."""
        self._results_by_site.pop(self.site_combo.currentText(), None)
        self._on_site_changed()

    def _on_site_changed(self) -> None:
        self._job.cancel()
        self._show_protocol()

    def _on_compared(self, site: str, files: list[Path], protocol: AsBuiltReport) -> None:
        self._results_by_site[site] = files, protocol
        self._show_protocol()

    def _show_protocol(self) -> None:
        protocol = self.protocol
        self.site_combo.setVisible(self.site_combo.count() > 0)
        self.invitation.setVisible(protocol is None)
        for widget in (self._scroll, self.clear_button):
            widget.setVisible(protocol is not None)
        self.summary.setText("" if protocol is None else localise(protocol.summary))
        if protocol is not None:
            set_style_property(self.summary, "level", "blocker" if protocol.differences else "")
            self.table.show_records(protocol.points)
            self.table.clearSelection()  # a green selection would make the first difference look fine
            self.notes.setText("\n".join(map(localise, protocol.notes)))
            self.notes.setVisible(bool(protocol.notes))
            names = ", ".join(name for name, _ in protocol.files)
            self.small_print.setText(f"{tr('Files compared')}: {names}\n{localise(protocol.tolerances)}")
        self.changed.emit()
