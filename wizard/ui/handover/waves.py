"""The handover's VM list, in which the migration wave of each VM can be changed."""

from __future__ import annotations

from typing import Any, Final

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.handover.documents.guest_list import GUEST_COLUMNS, copy_time_note
from wizard.handover.installation.plan import with_handover_override
from wizard.inventory.vm_search import VmSearch
from wizard.model.delivery.handover import Guest, HandoverPlan
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.values.faults import sanitise_line
from wizard.model.values.text import Text
from wizard.ui.models.columns import EditableColumn
from wizard.ui.models.editable_records import EditableRecordsModel
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import TextCodec
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.tables.editable_records import EditableRecordsView, RejectedInputNotice
from wizard.ui.widgets.text_edits import LineEdit

_WIDTHS: Final = {"id": 64, "name": 170, "wave": 72, "node": 96, "power": 116, "copy": 200, "obstacles": 190}
_NUMERIC: Final = ("id", "wave", "copy")
_NAME_COLUMN = list(_WIDTHS).index("name")
WAVE_COLUMN = list(_WIDTHS).index("wave")
_OBSTACLES_COLUMN = list(_WIDTHS).index("obstacles")


class WavesModel(EditableRecordsModel[Guest]):
    """One row for each guest of ``plan``."""

    def __init__(self, session: Session) -> None:
        columns = [
            EditableColumn(key, GUEST_COLUMNS[key].title, TextCodec(optional=True), width, numeric=key in _NUMERIC)
            for key, width in _WIDTHS.items()
        ]
        super().__init__(session, "handover.waves", columns)
        self.plan: HandoverPlan | None = None

    def record_key(self, record: Guest) -> str:
        """Return the VM's unique name."""
        return record.name

    def undo_label(self, record: Guest, column: EditableColumn) -> Text:
        """Return the VM and its setting."""
        return join_texts((Text("{text}", text=sanitise_line(record.name, 80)), column.title))

    def apply_edit(self, record: Guest, column: EditableColumn, value: Any) -> Project:
        """Return the project with the wave overridden; an empty value restores the proposal."""
        assert self.plan is not None
        return with_handover_override(self.session.project, self.plan, record.wave_key, value or "")

    def is_editable(self, record: Guest, column: EditableColumn) -> bool:
        """Only waves can be edited."""
        return column.key == "wave"

    def edit_text(self, record: Guest, column: EditableColumn) -> str:
        """Return the editor's initial text."""
        return self.display_text(record, column)

    def display_text(self, record: Guest, column: EditableColumn) -> str:
        """Return a cell's display text; an invalid stored wave is shown as it is."""
        if column.key == "wave" and self.plan is not None and (entry := self.plan.waves.get(record.wave_key)):
            return entry.value
        value = GUEST_COLUMNS[column.key].value(record)
        return localise(value) if isinstance(value, Text) else sanitise_line(str(value))

    def tooltip_text(self, record: Guest, column: EditableColumn) -> str:
        """Return the cell's text, or the proposal for a changed wave."""
        entry = self.plan.waves.get(record.wave_key) if self.plan and column.key == "wave" else None
        if entry is not None and entry.own:
            return tr("changed; suggested: {value}", value=entry.proposed)
        return self.display_text(record, column)

    def text_colour_role(self, record: Guest, column: EditableColumn) -> str | None:
        """Return the colour role that marks an invalid or changed wave."""
        if column.key != "wave":
            return "quiet"
        entry = self.plan.waves.get(record.wave_key) if self.plan else None
        if entry is None or not entry.own:
            return None
        return "red" if entry.fault else "accent"


class WavesPage(QWidget):
    """The VM list with a filter."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.model = WavesModel(session)
        self._vm_search = VmSearch()
        self.view = EditableRecordsView(
            session,
            tr("Migration waves"),
            self.model,
            stretch=WAVE_COLUMN,
            share=(_NAME_COLUMN, _OBSTACLES_COLUMN),
            full_height=False,
        )
        self.hint = create_label("", "quiet", wrap=True)
        self.search = LineEdit()
        self.search.setPlaceholderText(tr("Filter by name, node, network or source cluster …"))
        self.search.setAccessibleName(tr("Filter"))
        self.search.setClearButtonEnabled(True)
        self.search.textChanged.connect(self._show_matching_guests)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        for widget in (self.hint, self.search, self.view, RejectedInputNotice(session, self.model.path)):
            column.addWidget(widget, int(widget is self.view))
        column.addStretch()

    def show_plan(self, plan: HandoverPlan | None) -> None:
        """Show the guests of a plan."""
        self.model.plan = plan
        self._show_matching_guests()
        for widget in (self.search, self.view):
            widget.setVisible(bool(plan and plan.guests))
        if plan is None or not plan.guests:
            self.hint.setText(tr("There is no VM list: only new clusters with VMs get one."))
            return
        self.hint.setText(
            tr(
                "Wave 1 is a pilot, and VMs that are off come last. Overwrite a wave; clear it to restore the "
                "suggestion. {told}",
                told=copy_time_note(plan),
            )
        )

    def _show_matching_guests(self) -> None:
        words = self.search.text().casefold().split()
        guests = self.model.plan.guests if self.model.plan else ()
        found = {row.vm.name for row in self._vm_search.find(self.model.session.project, words, ())} if words else ()

        def matches(guest: Guest) -> bool:
            text = f"{guest.name} {guest.nodes[0].name}".casefold()
            return guest.name in found or all(word in text for word in words)

        self.view.show_records(list(filter(matches, guests)))
