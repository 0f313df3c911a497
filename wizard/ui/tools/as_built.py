"""Compare the finished cluster with the sold design and show the acceptance protocol."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout, QVBoxLayout, QWidget

from wizard.flow.handover.as_built import compare
from wizard.model.as_built import HEALTH, OSDS, POOLS, RESOURCES, RESULTS, STATUS, Point, Protocol
from wizard.model.text import Text
from wizard.ui.models.records import Field
from wizard.ui.text.i18n import shown, tr
from wizard.ui.tools.tool import Tool
from wizard.ui.widgets.base import Combo, button, label, set_property
from wizard.ui.widgets.inventory.drop_hint import Invitation
from wizard.ui.widgets.scroll import ScrollArea
from wizard.ui.widgets.tables.records import RecordsTable

_SIGNS: Final = {"differs": "✕", "unseen": "?", "agrees": "✓"}
_FIELDS: Final[tuple[Field[Point], ...]] = (
    Field(Text("Result"), lambda one: f"{_SIGNS[one.result]} {shown(RESULTS[one.result])}", 150),
    Field(Text("Check item"), lambda one: shown(one.title), 290),
    Field(Text("As sold"), lambda one: shown(one.sold), 230),
    Field(Text("As built"), lambda one: shown(one.found)),
)
_COMMANDS: Final = {RESOURCES: "resources", STATUS: "NAME", OSDS: "osds", POOLS: "pools", HEALTH: "ceph"}


class AsBuilt(QWidget):
    """The as-built comparison. New files add to earlier ones; each site of a fleet has its own files."""

    changed = Signal()

    def __init__(self, tool: Tool) -> None:
        super().__init__()
        self._tool, self._job = tool, tool.job()
        self._compared: dict[str, tuple[list[Path], Protocol]] = {}
        self._awaited: list[Path] = []
        self.invitation = Invitation(
            tr("Drop the files from the installed cluster here, or open them."),
            tr("Run these on a node: the second once per node, the last three only with Ceph."),
        )
        self.commands = label("\n".join(f"{command} > {name}.json" for command, name in _COMMANDS.items()))
        self.commands.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        self.invitation.add(self.commands)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(self._head())
        column.addWidget(self.invitation, 1)
        column.addWidget(self._results(), 1)
        self._show()

    def _head(self) -> QHBoxLayout:
        self.site = Combo()
        self.site.setMinimumWidth(200)
        self.site.setAccessibleName(tr("Site"))
        self.site.activated.connect(self._on_site)
        self.summary = label("", "label", wrap=True)
        self.forget_button = button(tr("Remove files"), name="forget-built")
        self.forget_button.clicked.connect(self.forget)
        self.open_button = button(tr("Open cluster files …"), name="open-built")
        self.open_button.clicked.connect(lambda: self.take(self._tool.dialogs.inventories(self)))
        row = QHBoxLayout()
        for part in (self.site, self.summary, self.forget_button, self.open_button):
            row.addWidget(part, int(part is self.summary))
        return row

    def _results(self) -> QWidget:
        self.table = RecordsTable[Point](tr("As-built versus as-sold"), _FIELDS, stretch=3, most_rows=400, wrap=True)
        self.notes, self.small_print = label("", wrap=True), label("", "caption", wrap=True)
        self.notes.setProperty("level", "warning")
        inner = QWidget()
        inner.setObjectName("page")
        column = QVBoxLayout(inner)
        column.setContentsMargins(0, 0, 0, 0)
        for part in (self.notes, self.table, self.small_print):
            column.addWidget(part)
        column.addStretch(1)
        self._scroll = ScrollArea()
        self._scroll.setWidgetResizable(True)
        self._scroll.setFrameShape(QFrame.Shape.NoFrame)
        self._scroll.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._scroll.setWidget(inner)
        return self._scroll

    @property
    def protocol(self) -> Protocol | None:
        """The protocol of the selected site, if there is one."""
        return self._compared.get(self.site.currentText(), ([], None))[1]

    def begin(self, sites: Sequence[str]) -> None:
        """Clear all files and list the sites of the sold design."""
        self._compared.clear()
        self.site.clear()
        self.site.addItems(sites)
        self._on_site()

    def take(self, paths: list[Path]) -> None:
        """Add files to the comparison; if one cannot be read, the current result stays."""
        if not paths:
            return
        session, site = self._tool.session, self.site.currentText()
        before = self._awaited if self._job.busy else self._compared.get(site, ([], None))[0]
        self._awaited = files = [*(one for one in before if one not in paths and one.exists()), *paths]
        project, services = session.project, session.services
        self._job.run(
            tr("Reading …"),
            tr("The files cannot be compared."),
            lambda: compare(project, files, services.sizer(), services.today(), site),
            partial(self._on_compared, site, files),
        )

    def forget(self) -> None:
        """Remove the files of the selected site."""
        self._compared.pop(self.site.currentText(), None)
        self._on_site()

    def _on_site(self) -> None:
        self._job.cancel()
        self._show()

    def _on_compared(self, site: str, files: list[Path], protocol: Protocol) -> None:
        self._compared[site] = files, protocol
        self._show()

    def _show(self) -> None:
        protocol = self.protocol
        self.site.setVisible(self.site.count() > 0)
        self.invitation.setVisible(protocol is None)
        for part in (self._scroll, self.forget_button):
            part.setVisible(protocol is not None)
        self.summary.setText("" if protocol is None else shown(protocol.summary))
        if protocol is not None:
            set_property(self.summary, "level", "blocker" if protocol.differences else "")
            self.table.show_records(protocol.points)
            self.table.clearSelection()  # a green selection would make the first difference look fine
            self.notes.setText("\n".join(map(shown, protocol.notes)))
            self.notes.setVisible(bool(protocol.notes))
            names = ", ".join(name for name, _ in protocol.files)
            self.small_print.setText(f"{tr('Files compared')}: {names}\n{shown(protocol.tolerances)}")
        self.changed.emit()
