"""Fields for the totals of all VMs, for users who have no list."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.flow.inventory.from_totals import guests_assumed, totals_of, with_totals
from wizard.model.faults import InputFault
from wizard.model.project import GuestGroup
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.state.undoing import Draft
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import GUEST_SIZE, Entry, NumberEntry, refusal
from wizard.ui.widgets.base import label, set_property
from wizard.ui.widgets.fields.form import Line

TOTALS_PATH: Final = "workload.totals"
"""Key of the drafts and of the undo step; the project stores the totals as a group of VMs."""


class TotalsEntry(QWidget):
    """Applies the totals while they are typed. Text that cannot be applied is kept as a draft."""

    def __init__(self, session: Session, names: dict[str, Text] | None = None) -> None:
        super().__init__()
        self._session = session
        self._names = names or {
            "guests": Text("VMs"),
            "vcpus": Text("vCPU"),
            "memory": Text("Memory"),
            "disk": Text("Disk"),
        }
        whole: Entry = NumberEntry(whole=True)
        self._entries = {key: GUEST_SIZE if key in ("memory", "disk") else whole for key in self._names}
        self._displayed: tuple[tuple[GuestGroup, ...], dict[str, Draft]] | None = None
        self.lines: dict[str, Line] = {}
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setHorizontalSpacing(16)
        for column, (key, name) in enumerate(self._names.items()):
            line = self.lines[key] = Line()
            line.setObjectName(f"sum-{key}")
            line.setAccessibleName(shown(name))
            line.setPlaceholderText("16 GiB" if key == "memory" else "2 TB" if key == "disk" else "")
            line.textEdited.connect(lambda _text, key=key: self._apply(key))
            line.editingFinished.connect(session.seal)
            head = label(shown(name), "label")
            head.setBuddy(line)
            grid.addWidget(head, 0, column)
            grid.addWidget(line, 1, column)
            grid.setColumnStretch(column, 1)
        self.message = label("", "error", wrap=True)
        self.message.hide()
        grid.addWidget(self.message, 2, 0, 1, len(self._names))

    def refresh(self) -> None:
        """Show the project's totals, unless they are the ones just typed."""
        project, drafts = self._session.project, self._drafts()
        if self._displayed != (project.workload.groups, drafts):
            self._displayed, totals = (project.workload.groups, drafts), totals_of(project)
            for key, line in self.lines.items():
                stored = self._entries[key].write(getattr(totals, key), i18n.current())
                line.setText(drafts[key].text if key in drafts else stored)
        for key, line in self.lines.items():
            set_property(line, "invalid", key in drafts)
        self.message.setText(next((draft.message for draft in reversed(drafts.values())), ""))
        self.message.setVisible(bool(drafts))
        assumed = guests_assumed(project)
        self.lines["guests"].setPlaceholderText("" if assumed is None else tr("assumed: {n}", n=assumed))

    def _drafts(self) -> dict[str, Draft]:
        prefix = f"{TOTALS_PATH}."
        return {
            key.removeprefix(prefix): draft for key, draft in self._session.drafts.items() if key.startswith(prefix)
        }

    def _apply(self, edited: str) -> None:
        session, project = self._session, self._session.project
        try:
            typed = {key: self._entries[key].parse(line.text(), i18n.current()) for key, line in self.lines.items()}
            # Plain mode has no fields for vCPUs and memory: totals from expert mode stay.
            project = with_totals(project, replace(totals_of(project), **typed), i18n.current())
        except InputFault as error:
            draft = Draft(self.lines[edited].text(), refusal(error), self._names[edited])
            session.keep_draft(f"{TOTALS_PATH}.{edited}", draft)
        else:
            for key in self._drafts():
                session.drop_draft(f"{TOTALS_PATH}.{key}")
        self._displayed = project.workload.groups, self._drafts()
        session.change(project, Text("Totals applied"), TOTALS_PATH)
        self.refresh()
