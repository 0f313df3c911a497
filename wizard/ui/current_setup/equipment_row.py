"""One row of existing servers, storage or subscriptions, and the captions above the rows."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout, QLabel, QSizePolicy, QVBoxLayout, QWidget

from wizard.model.inputs.project import Project
from wizard.ui.current_setup.equipment_kinds import EquipmentKind, RowTick
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, not_none, set_style_property, show_text
from wizard.ui.widgets.collapsible import LinkedSection
from wizard.ui.widgets.fields.form import CheckField, ValueAccessor
from wizard.ui.widgets.fields.record_fields import PartLine, RecordFields

_BUTTONS_WIDTH: Final = 100
REMOVE_WIDTH: Final = 30
FIELD_GAP: Final = 7
_TICK_SHARE: Final = 130
TICK_WIDTH: Final = 24
DATE_WIDTH: Final = 104
AMOUNT_WIDTH: Final = 92
_MIN_WIDTHS: Final = {
    "count": 46,
    "kind": 136,
    "memory": 92,
    "year": 112,
    "redundant": 112,
    "site": 100,
    "tick": 96,
}
"""These cells do not give way in a narrow window, or their text would be cut off."""


def buttons_width(kind: EquipmentKind) -> int:
    """Return the width of the buttons at the end of a row."""
    return _BUTTONS_WIDTH if kind.details else REMOVE_WIDTH


def _line_up(kind: EquipmentKind, cells: Mapping[str, QWidget], buttons: QWidget) -> QHBoxLayout:
    """Give each cell its column's share of the width, whatever it holds, so that all rows line up."""
    shares = {column.key: column.width for column in kind.columns} | {"tick": _TICK_SHARE}
    line = QHBoxLayout()
    line.setContentsMargins(0, 0, 0, 0)
    line.setSpacing(FIELD_GAP)
    fixed_widths = {"tick": TICK_WIDTH, "due": DATE_WIDTH, "amount": AMOUNT_WIDTH} if kind.is_priced else {}
    if kind.is_priced:
        cells = {"tick": cells["tick"], **cells}
    for key, cell in cells.items():
        if key in fixed_widths:
            cell.setFixedWidth(fixed_widths[key])
            line.addWidget(cell)
            continue
        policy = cell.sizePolicy()
        policy.setHorizontalPolicy(QSizePolicy.Policy.Ignored)
        cell.setSizePolicy(policy)
        cell.setMinimumWidth(_MIN_WIDTHS.get(key, 0))
        line.addWidget(cell, shares[key])
    buttons.setFixedWidth(buttons_width(kind))
    line.addWidget(buttons)
    return line


def create_amount_label(role: str = "label") -> QLabel:
    """Create the cell for the amount of a priced row."""
    label = create_label("", role, wrap=True)
    label.setFixedWidth(AMOUNT_WIDTH)
    label.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
    return label


def _slot_for(widget: QWidget) -> QWidget:
    """Return a cell that keeps its width while the widget in it is hidden."""
    slot = QWidget()
    layout = QHBoxLayout(slot)
    layout.setContentsMargins(0, 0, 0, 0)
    layout.addWidget(widget, 1, Qt.AlignmentFlag.AlignVCenter)
    return slot


class EquipmentCaptions(QWidget):
    """The name of each column."""

    def __init__(self, kind: EquipmentKind) -> None:
        super().__init__()
        self._kind = kind
        self._labels = {column.key: create_label("", "caption", wrap=True) for column in kind.columns}
        for label in self._labels.values():
            label.setAlignment(Qt.AlignmentFlag.AlignBottom)
        cells: dict[str, QWidget] = dict(self._labels)
        if kind.tick is not None:
            cells["tick"] = QWidget()
        self.amount = create_amount_label("caption")
        if kind.is_priced:
            cells["amount"] = self.amount
        self.setLayout(_line_up(kind, cells, QWidget()))

    def show_columns(self, project: Project, rows: Iterable[EquipmentRow]) -> None:
        """Name the columns that some row has."""
        records = [row.record.stored for row in rows]
        for column in self._kind.columns:
            label = self._labels[column.key]
            label.setVisible(column.applies_to(project))
            is_asked = any(self._kind.asks(column.key, project, record) for record in records)
            label.setText(localise(column.title) if is_asked else "")


class EquipmentRow(QFrame):
    """The row at one position. It becomes a stored row without being replaced, so that typing can go on."""

    removal_requested = Signal(int)
    details_toggled = Signal(int, bool)

    def __init__(self, session: Session, kind: EquipmentKind, row: int) -> None:
        super().__init__()
        self._session = session
        self._kind = kind
        self._row = row
        path = f"{kind.path}.{row}"
        self.setAccessibleName(tr("{column}, row {row}", column=kind.title, row=row + 1))
        self.record = RecordFields(session, path, kind.form(row), self, kind.new_path)
        self.record.takes_tables = True
        self.record.shown.connect(self._show_state)
        self._describe_lines()
        self._cells = {key: _slot_for(field) for key, field in self.record.fields.items()}
        self.tick: CheckField | None = None
        if kind.tick is not None:
            self.tick = self._create_tick(kind.tick, path)
            self._cells["tick"] = _slot_for(self.tick)
        self.amount = create_amount_label()
        if kind.is_priced:
            self._cells["amount"] = self.amount
        self.details = LinkedSection(tr("Details"), name=f"details-{path}", has_arrow=True)
        self.details.body.setContentsMargins(0, 6, 0, 2)
        self.details.toggled.connect(self._on_details_toggled)
        self.remove = create_button("✕", "link", name=f"remove-{path}")
        self.message = create_label("", "caption", wrap=True)
        self.message.setContentsMargins(0, 6, 0, 0)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        column.addLayout(_line_up(kind, self._cells, self._create_buttons()))
        column.addWidget(self.message)
        if self.tick is not None and kind.is_priced:
            column.addWidget(self.tick.leave_only_box())
        column.addWidget(self.details)

    def _create_tick(self, tick: RowTick, path: str) -> CheckField:
        accessor = None
        if (store := tick.store) is not None:
            accessor = ValueAccessor(
                lambda project: getattr(self._kind.read(project, self._row), tick.key, None),
                lambda project, is_ticked: store(project, is_ticked, self._row),
            )
        return CheckField(self._session, f"{path}.{tick.key}", tick.title, accessor=accessor)

    def _describe_lines(self) -> None:
        for column in self._kind.columns:
            field = self.record.fields[column.key]
            if isinstance(field, PartLine):
                field.set_placeholder(localise(self._kind.placeholders.get(column.key)))
                field.edit.setToolTip(localise(self._kind.tooltips.get(column.key)))
                if column.numeric:
                    field.edit.setAlignment(Qt.AlignmentFlag.AlignRight)

    def _create_buttons(self) -> QWidget:
        self.remove.setProperty("level", "quiet")
        self.remove.setAccessibleName(tr("Remove this row"))
        self.remove.setToolTip(self.remove.accessibleName())
        self.remove.clicked.connect(self._on_remove)
        buttons = QWidget()
        line = QHBoxLayout(buttons)
        line.setContentsMargins(0, 0, 0, 0)
        line.setSpacing(0)
        line.addWidget(self.details.button)
        line.addStretch(1)
        line.addWidget(self.remove)
        return buttons

    def focus_first_field(self) -> None:
        next(iter(self.record.fields.values())).setFocus(Qt.FocusReason.TabFocusReason)

    def show_row(self) -> None:
        """Show the stored row or its rejected input."""
        project = self._session.project
        stored = self.record.stored
        self.record.refresh()
        for column in self._kind.columns:
            self._cells[column.key].setVisible(column.applies_to(project))
        for key in self._kind.asked_if:
            self.record.fields[key].setVisible(self._kind.asks(key, project, stored))
        if self.tick is not None:
            self.tick.setVisible(stored is not None and not_none(self._kind.tick).is_asked(project, stored))
            self.tick.show_error("")
            if stored is not None:
                self.tick.refresh()

    def _mark_doubts(self) -> None:
        """Frame the assumed values of a stored row in amber."""
        for key, describe in self._kind.doubts.items():
            if (doubt := describe(self.record.stored)) is not None:
                control = not_none(self.record.fields[key].focusProxy())
                set_style_property(control, "unanswered", True)
                control.setAccessibleDescription(localise(doubt))

    def _show_state(self) -> None:
        record = self.record
        is_stored = record.stored is not None
        self.details.button.setVisible(is_stored and bool(self._kind.details))
        self.remove.setVisible(is_stored or record.rejected is not None or self._row > 0)
        message = record.problem.message
        if record.problem.is_incomplete and is_stored:
            message = tr("This row is incomplete, so its last values still apply. Fill in the marked fields.")
        elif record.problem.is_incomplete:
            message = tr("This row is incomplete, so it is not used yet. Fill in the marked fields, or remove the row.")
        elif is_stored and record.rejected is None:
            self._mark_doubts()
        is_invalid = bool(record.problem.message) and not record.problem.is_incomplete
        set_style_property(self.message, "level", "blocker" if is_invalid else "warning")
        show_text(self.message, message)

    def _on_remove(self) -> None:
        self.removal_requested.emit(self._row)

    def _on_details_toggled(self, is_open: bool) -> None:
        self.details_toggled.emit(self._row, is_open)
