"""The rows of existing servers, storage or subscriptions, with an empty one to begin with."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.values.text import Text
from wizard.ui.current_setup.equipment_details import EquipmentDetails
from wizard.ui.current_setup.equipment_kinds import EquipmentKind
from wizard.ui.current_setup.equipment_row import FIELD_GAP, EquipmentCaptions, EquipmentRow, buttons_width
from wizard.ui.models.clipboard import parse_clipboard_table
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, set_button_text, show_immediately, show_text

_FIRST_ROWS: Final = 8
_ROWS_AT_ONCE: Final = 100
"""More rows than this would block the window while they are shown or pasted."""
_FOOT_HEIGHT: Final = 30
"""That of a list, so that nothing moves when the first row is complete."""


class EquipmentList(QWidget):
    """At most one row is not stored yet; it is the last."""

    rearranged = Signal()
    """Controls were added or moved, so the page must set the tab order again."""

    def __init__(self, session: Session, kind: EquipmentKind) -> None:
        super().__init__()
        self._session = session
        self._kind = kind
        self.rows: dict[int, EquipmentRow] = {}
        self.starts_with_empty_row = True
        """False while the owner describes the equipment in another way."""
        self._limit = _FIRST_ROWS
        self._added: int | None = None
        """The position of the empty row that the user asked for."""
        self._open: int | None = None
        self._details = EquipmentDetails(session, kind)
        self._details.setParent(self)
        self._details.hide()
        self.captions = EquipmentCaptions(kind)
        self._rows_layout = QVBoxLayout()
        self._rows_layout.setSpacing(6)
        self.paste_error = create_label("", "error", wrap=True)
        self.column = QVBoxLayout(self)
        self.column.setContentsMargins(0, 0, 0, 0)
        self.column.setSpacing(5)
        self.heading = create_label(localise(kind.title), "heading")
        self.column.addWidget(self.heading)
        self.column.addWidget(self.captions)
        self.column.addLayout(self._rows_layout)
        self.column.addWidget(self.paste_error)
        self._add_foot()
        session.replaced.connect(self._on_replaced)

    def _add_foot(self) -> None:
        self._hint = create_label(localise(self._kind.hint), "caption", wrap=True)
        self.add_button = create_button(tr("Add a row"), "link", name=f"add-{self._kind.path}")
        self.add_button.setAccessibleDescription(localise(self._kind.title))
        self.add_button.clicked.connect(self.add_row)
        self.show_all = create_button("", "link", name=f"all-{self._kind.path}")
        self.show_all.clicked.connect(self._on_show_all)
        self.foot = QHBoxLayout()
        self.foot.setContentsMargins(0, 0, buttons_width(self._kind) + FIELD_GAP, 0)
        self.foot.addStrut(_FOOT_HEIGHT)
        self.foot.addWidget(self._hint, 1)
        self.foot.addWidget(self.add_button)
        self.foot.addWidget(self.show_all)
        self.foot.addStretch(0)
        self.column.addLayout(self.foot)

    def _count(self) -> int:
        return len(self._kind.rows(self._session.project))

    def refresh(self) -> None:
        """Show the first rows, those with invalid input, and the one that is being entered."""
        project = self._session.project
        count = self._count()
        self._drop_orphaned_inputs(count)
        if self._open is not None and self._open >= count:
            self.rows[self._open].details.button.setChecked(False)
        self._place_rows(self._wanted_rows(count))
        for row in self.rows.values():
            row.show_row()
        if self._open is None:
            self._open_faulty_details()
        else:
            self._details.show_row(self._open)
        self.captions.show_columns(project, self.rows.values())
        self.captions.setVisible(bool(self.rows))
        self._show_foot(count)

    def _rejected_by_row(self) -> list[tuple[int, str]]:
        """Return the position and the field of each rejected input; the field is empty for the row as a whole."""
        rejected_inputs = []
        for path in self._session.rejected_inputs:
            row, _, key = path.removeprefix(f"{self._kind.path}.").partition(".")
            if row.isdigit():
                rejected_inputs.append((int(row), key))
        return rejected_inputs

    def _drop_orphaned_inputs(self, count: int) -> None:
        orphans = [row for row, _ in self._rejected_by_row() if row >= count]
        if orphans:
            self._session.rejected_inputs.move_rows(self._kind.path, dict.fromkeys(orphans))
            self._session.state_changed.emit()

    def _wanted_rows(self, count: int) -> set[int]:
        wanted = set(range(min(count, self._limit)))
        wanted.update(row for row in self.rows if row < count)
        wanted.update(row for row, _ in self._rejected_by_row())
        is_first = count == 0 and self.starts_with_empty_row
        if is_first or count == self._added or self._kind.new_path in self._session.rejected_inputs:
            wanted.add(count)
        return wanted

    def _place_rows(self, wanted: set[int]) -> None:
        if wanted == self.rows.keys():
            return
        for number in self.rows.keys() - wanted:
            row = self.rows.pop(number)
            self._rows_layout.removeWidget(row)
            row.hide()
            row.deleteLater()
        for position, number in enumerate(sorted(wanted)):
            if number not in self.rows:
                row = EquipmentRow(self._session, self._kind, number)
                row.removal_requested.connect(self._remove)
                row.details_toggled.connect(self._on_details_toggled)
                row.record.table_pasted.connect(self._paste)
                self.rows[number] = row
                self._rows_layout.insertWidget(position, row)
                show_immediately(row)
        self.rearranged.emit()

    def _show_foot(self, count: int) -> None:
        self.paste_error.hide()
        self._hint.setVisible(count == 0 and bool(self.rows))
        self.add_button.setVisible(count > 0)
        hidden = count - sum(row < count for row in self.rows)
        self.show_all.setVisible(hidden > 0)
        text = tr("Show all {n:row|rows}", n=count)
        if count > self._limit + _ROWS_AT_ONCE:
            text = tr("Show {n:more row|more rows}", n=_ROWS_AT_ONCE)
        set_button_text(self.show_all, text)

    def _open_faulty_details(self) -> None:
        keys = {column.key for column in self._kind.details}
        faulty = [row for row, key in self._rejected_by_row() if key in keys and row in self.rows]
        if faulty:
            self.rows[faulty[0]].details.button.setChecked(True)

    def show_problem(self) -> bool:
        """Open the details that have invalid input. Return whether an unfinished row has taken the focus."""
        self._open_faulty_details()
        return any(row.record.focus_problem() for row in self.rows.values())

    def _on_details_toggled(self, number: int, is_open: bool) -> None:
        if not is_open:
            self._open = None
            self._details.setParent(self)  # The row may be deleted.
            self._details.hide()
            return
        self._close_details()
        self._open = number
        self.rows[number].details.body.addWidget(self._details)
        self._details.show_row(number)
        self._details.show()
        self.rearranged.emit()

    def _close_details(self) -> None:
        if self._open is not None:
            self.rows[self._open].details.button.setChecked(False)

    def add_row(self) -> None:
        """Put the focus into an empty row at the end."""
        self._added = self._count()
        self.refresh()
        self.rows[self._added].focus_first_field()

    def _on_show_all(self) -> None:
        first_hidden = self._limit
        self._limit += _ROWS_AT_ONCE
        self.refresh()
        self.rows[first_hidden].focus_first_field()

    def _remove(self, number: int) -> None:
        session = self._session
        kind = self._kind
        count = self._count()
        self._added = None
        self._close_details()
        self.rows[max((row for row in self.rows if row < number), default=number)].focus_first_field()
        if number == count:
            session.rejected_inputs.drop(kind.new_path)
        else:
            session.rejected_inputs.move_rows(
                kind.path, {number: None} | {row: row - 1 for row in range(number + 1, count)}
            )
            title = Text("{table}: row removed", table=kind.title)
            session.apply_change(kind.remove(session.project, number), title)
        self.refresh()

    def _paste(self, first_key: str, text: str) -> None:
        """Append the rows of a spreadsheet, whose cells are in the order of the fields. One fault refuses all."""
        kind = self._kind
        project = self._session.project
        keys = [column.key for column in kind.columns if column.applies_to(project)]
        keys = keys[keys.index(first_key) :]
        lines = parse_clipboard_table(text)
        if len(lines) > _ROWS_AT_ONCE or any(any(cells[len(keys) :]) for cells in lines):
            message = tr(
                "Paste up to {n:row|rows}, with the columns in this order and without headings.", n=_ROWS_AT_ONCE
            )
            show_text(self.paste_error, message)
            return
        for number, cells in enumerate(lines):
            attempt = kind.form(self._count() + number).attempt(project, dict(zip(keys, cells, strict=False)))
            if attempt.project is None:
                message = tr("Nothing was pasted because of line {n}. {reason}", n=number + 1, reason=attempt.message)
                show_text(self.paste_error, message)
                return
            project = attempt.project
        self._session.apply_change(project, Text("{table}: pasted", table=kind.title))

    def _on_replaced(self) -> None:
        self._close_details()
        self._limit = _FIRST_ROWS
        self._added = None
        self._place_rows(set())
