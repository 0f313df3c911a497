"""How a hand-kept list was read: its switch and headings above the table, and the rows left out below it."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout, QPushButton, QVBoxLayout, QWidget

from wizard.model.imported.column_meanings import KEEP_ROWS, ColumnMeaning
from wizard.model.inputs.stored_inventory import ImportNote
from wizard.ui.state.inventory_imports import last_import
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, tr
from wizard.ui.widgets.base import clear_layout, create_button, create_label, set_checked_silently
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.tables.table import RowsTable

if TYPE_CHECKING:
    from wizard.inventory.machine_lists import MachineList

_MAX_UNFOLDED_ROWS: Final = 3
_MAX_HEADINGS: Final = 3
_MAX_NAME_CHARS: Final = 24


def latest_list(session: Session, note: ImportNote | None = None) -> MachineList | None:
    """Return the hand-kept list that can be read again; with a note, only if the note is about that list."""
    imported = last_import(session.imports, session.project)
    inventory = session.project.inventory
    if imported is None or inventory is None or not imported.machines.hand_kept_tables:
        return None
    positions = list(map(id, inventory.file_notes))
    if note is not None and id(note) not in positions[positions.index(id(imported.first_note)) :]:
        return None
    return imported.machines


def quoted(text: str) -> str:
    """Return a text of the list in the language's quotation marks."""
    return tr("“{text}”", text=" ".join(text.split()))


def _shortened(text: str) -> str:
    return text if len(text) <= _MAX_NAME_CHARS else f"{text[: _MAX_NAME_CHARS - 1]}…"


class ListSource(QWidget):
    """Names the list and its unused columns, and switches between sizes for each VM and for all of a row."""

    columns_requested = Signal()
    reread_requested = Signal(object)

    def __init__(self, session: Session, table: RowsTable) -> None:
        super().__init__()
        self._session = session
        self._table = table
        self._name = create_label("", "label")
        self._switch = QFrame()
        self._switch.setProperty("role", "segments")
        segments = QHBoxLayout(self._switch)
        segments.setContentsMargins(0, 0, 0, 0)
        segments.setSpacing(0)
        self._buttons: dict[str, QPushButton] = {}
        for answer, text in (("each", tr("For each VM")), ("together", tr("For all together"))):
            button = create_button(text, "segment", name=f"sizes-{answer}")
            button.setCheckable(True)
            button.toggled.connect(partial(self._on_switched, answer))
            segments.addWidget(button)
            self._buttons[answer] = button
        self._unused = create_label("", "quiet", wrap=True)
        self._unused.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self._unused.setMinimumWidth(1)
        self._name.setMinimumWidth(1)
        mapping = create_button(tr("Column mapping …"), "link", name="show-columns")
        mapping.clicked.connect(self.columns_requested)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(10)
        row.addWidget(self._name)
        row.addWidget(self._switch, 0, Qt.AlignmentFlag.AlignVCenter)
        row.addWidget(self._unused, 1)
        row.addWidget(mapping)
        self.hide()

    def refresh(self) -> None:
        """Show how the latest list was read."""
        machines = latest_list(self._session)
        self.setVisible(machines is not None)
        tables = machines.hand_kept_tables if machines else []
        columns = [column for table in tables for column in table.columns if column.heading]
        self._show_headings(columns)
        if machines is None:
            return
        readings = {table.row_figures for table in tables if table.row_figures}
        self._switch.setVisible(bool(readings))
        for answer, button in self._buttons.items():
            set_checked_silently(button, readings == {answer})
        name = _shortened(machines.name)
        self._name.setText(tr("Sizes in {file}", file=name) if readings else name)
        unused = list(dict.fromkeys(quoted(_shortened(column.heading)) for column in columns if not column.field))
        self._unused.setToolTip(escape_tooltip(", ".join(unused)))
        if len(unused) > _MAX_HEADINGS:
            unused[_MAX_HEADINGS:] = ["…"]
        self._unused.setText(tr("Not used: {headings}", headings=", ".join(unused)) if unused else "")

    def _show_headings(self, sources: list[ColumnMeaning]) -> None:
        model = self._table.model
        header = self._table.view.horizontalHeader()
        subtitles = {}
        for column in model.columns:
            field = "os" if column.key == "software" else column.key
            headings = dict.fromkeys(source.heading for source in sources if source.field == field)
            if headings:
                text = header.fontMetrics().elidedText(" + ".join(headings), Qt.TextElideMode.ElideRight, column.width)
                subtitles[column.key] = quoted(text)
        if subtitles != model.subtitles:
            model.subtitles = subtitles
            model.headerDataChanged.emit(Qt.Orientation.Horizontal, 0, len(model.columns) - 1)
            self._table.view.updateGeometries()

    def _on_switched(self, answer: str, _is_checked: bool) -> None:
        self.refresh()  # the switch moves once the list has been read
        if machines := latest_list(self._session):
            self.reread_requested.emit(machines.choose_row_figures(answer))


class LeftOutRows(QFrame):
    """The rows of a list that are no VMs, each with its reason."""

    reread_requested = Signal(object)

    def __init__(self, session: Session, table: RowsTable) -> None:
        super().__init__()
        self._session = session
        self._table = table
        self._notes: list[ImportNote] = []
        self._machines: MachineList | None = None
        self.setObjectName("left-out-rows")
        self._first_rows = QVBoxLayout()
        self._more = CollapsibleSection("", name="more-left-out")
        self._more.body.setSpacing(0)
        self._more.toggled.connect(self._show_rows)
        column = QVBoxLayout(self)
        column.setContentsMargins(30, 2, 6, 2)
        column.setSpacing(0)
        column.addLayout(self._first_rows)
        column.addWidget(self._more)
        table.add_below_rows(self)
        self.hide()

    def refresh(self) -> None:
        """Show the rows that the project's lists leave out."""
        inventory = self._session.project.inventory
        file_notes = inventory.file_notes if inventory else ()
        notes = [note for note in file_notes if note.mark and note.mark.field is None]
        machines = latest_list(self._session)
        self.setVisible(bool(notes))
        if notes != self._notes or machines is not self._machines:
            self._notes = notes
            self._machines = machines
            self._show_rows()

    def _show_rows(self) -> None:
        rest = self._notes[_MAX_UNFOLDED_ROWS:]
        self._more.setVisible(bool(rest))
        self._more.set_title(tr("and {n} more", n=len(rest)))
        unfolded = rest if self._more.is_open else []
        for layout, notes in ((self._first_rows, self._notes[:_MAX_UNFOLDED_ROWS]), (self._more.body, unfolded)):
            clear_layout(layout)
            for note in notes:
                layout.addLayout(self._build_row(note))

    def _build_row(self, note: ImportNote) -> QHBoxLayout:
        text = tr("Left out: “{cells}”, {reason}", cells=note.mark.cell if note.mark else "", reason=note.statement())
        label = create_label(text, "quiet", wrap=True)
        label.setContentsMargins(0, 4, 0, 4)
        row = QHBoxLayout()
        row.addWidget(label, 1)
        if machines := latest_list(self._session, note):
            button = create_button(tr("Restore"), "link", name="restore-row")
            button.setAccessibleDescription(text)
            button.clicked.connect(partial(self._on_restore, machines, note))
            row.addWidget(button)
        return row

    def _on_restore(self, machines: MachineList, note: ImportNote) -> None:
        self._table.view.setFocus(Qt.FocusReason.OtherFocusReason)  # the button disappears
        self.reread_requested.emit(machines.choose_row(note, KEEP_ROWS))
