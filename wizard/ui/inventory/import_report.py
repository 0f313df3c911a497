"""The report of a project's import: what is doubtful, and what was left out."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.inventory.marks import with_notes_settled
from wizard.inventory.migration_obstacles import migration_summary
from wizard.model.inputs.stored_inventory import ImportNote, StoredInventory
from wizard.model.values.text import Text
from wizard.ui.state.inventory_imports import last_import
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_button, create_label
from wizard.ui.widgets.collapsible import CollapsibleSection

_MAX_DOUBTS: Final = 3
"""Further doubts are listed with the notes."""
_MAX_NOTES: Final = 100


def _folded_title(notes: Sequence[ImportNote]) -> str:
    """Count the folded doubts apart from the notes, so that they add up to the number that the step shows."""
    doubts = sum(note.is_doubt for note in notes)
    counts = []
    if doubts:
        counts.append(tr("{n:more point|more points} to check", n=doubts))
    if len(notes) > doubts:
        counts.append(tr("{n:note|notes}", n=len(notes) - doubts))
    return ", ".join(counts)


class ImportReport(QWidget):
    """Shown as long as the project has imported VMs."""

    columns_requested = Signal()
    path = "inventory"
    """Problems with this field lead here."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.body = QVBoxLayout(self)
        self.body.setContentsMargins(0, 0, 0, 0)
        self._session = session
        self._shown: StoredInventory | None = None
        self.setObjectName("import-report")
        self.hide()
        self.columns_button = create_button(tr("Column mapping"), "link", name="show-columns")
        self.columns_button.clicked.connect(self.columns_requested)
        self._summary = create_label("", "quiet", wrap=True)
        header = QHBoxLayout()
        header.addWidget(self._summary, 1)
        header.addWidget(self.columns_button)
        self.body.addLayout(header)
        self._doubts = QVBoxLayout()
        self.body.addLayout(self._doubts)
        self.notes = CollapsibleSection("", name="more-remarks")
        self.notes.toggled.connect(self._show_notes)
        self.body.addWidget(self.notes)

    def refresh(self) -> None:
        """Show the project's import, if it has one."""
        project = self._session.project
        inventory = project.inventory if project.inventory and project.inventory.files else None
        self.setVisible(inventory is not None)
        if inventory is None or inventory is self._shown:
            return
        self._shown, last = inventory, last_import(self._session.imports, self._session.project)
        self.columns_button.setVisible(last is not None and any(table.columns for table in last.machines.tables))
        counts = tr("{n:VM|VMs} from {files}", n=len(inventory.vms), files=", ".join(inventory.files)[:200])
        self._summary.setText(" · ".join((counts, *map(localise, migration_summary(inventory.vms)))))
        self._show_notes()

    def _show_notes(self) -> None:
        inventory = self._shown or StoredInventory()
        notes = sorted((*inventory.file_notes, *inventory.choice_notes), key=lambda note: not note.is_doubt)
        # The Current setup step asks about the sites, and the list shows its marks.
        notes = [note for note in notes if not (note.is_site_question or note.mark)]
        first = min(_MAX_DOUBTS, sum(note.is_doubt for note in notes))
        rest = notes[first:]
        self.notes.set_title(_folded_title(rest))
        self.notes.setVisible(bool(rest))
        unfolded = rest[:_MAX_NOTES] if self.notes.is_open else []
        for layout, shown in ((self._doubts, notes[:first]), (self.notes.body, unfolded)):
            clear_layout(layout)
            for note in shown:
                layout.addLayout(self._build_note(note))

    def _build_note(self, note: ImportNote) -> QHBoxLayout:
        text = localise(note.message(with_names=True))
        files = self._shown.files if self._shown else ()
        place = note.where.removeprefix(files[0]).removeprefix(", ") if len(files) == 1 else note.where
        sentence = text[:1].upper() + text[1:]
        if place:
            sentence += f" ({place})"
        label = create_label(sentence, wrap=True)
        label.setProperty("level", "warning" if note.is_doubt else "advice")
        row = QHBoxLayout()
        row.addWidget(label, 1)
        if note.is_doubt:
            button = create_button(tr("Checked"), "link", name="settle-doubt")
            button.setAccessibleDescription(tr("Removes this doubt from the assumptions: {text}", text=text))
            button.clicked.connect(partial(self._on_settled, note))
            row.addWidget(button, 0, Qt.AlignmentFlag.AlignTop)
        return row

    def _on_settled(self, note: ImportNote) -> None:
        self.notes.button.setFocus(Qt.FocusReason.OtherFocusReason)  # the button disappears
        self._session.apply_change(with_notes_settled(self._session.project, [note]), Text("Import note checked"))
