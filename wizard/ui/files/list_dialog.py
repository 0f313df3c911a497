"""Review dialog for a VM list before import: its column mapping and open questions."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final, cast

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QDialog, QFrame, QHBoxLayout, QPushButton, QVBoxLayout, QWidget

from wizard.inventory.importing import store_inventory
from wizard.inventory.machine_lists import MachineList
from wizard.inventory.updating import compare_inventories
from wizard.model.imported.column_meanings import SumCompared, TableInterpretation
from wizard.model.inputs.stored_inventory import StoredInventory
from wizard.ui.inventory.column_mapping import VM_MAPPABLE_FIELDS, ColumnMappingView
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import clear_layout, create_button, create_label, set_style_property

_MIN_WIDTH: Final = 720
_MAX_ANSWER_WIDTH = 240
_BUTTONS_PER_ROW: Final = 3
"""Up to this many answers fit next to their question; more go below it."""


class ImportReviewDialog(QDialog):
    """Asks a list's open questions, and whether to add to or replace the existing guests.

    It does not block the event loop. ``answers_changed`` carries all answers about the columns; the receiver re-reads
    the list and shows the result.
    """

    answers_changed = Signal(object)

    def __init__(
        self,
        machines: MachineList,
        existing_guests: int,
        parent: QWidget,
        *,
        is_review: bool = False,
        imported: StoredInventory | None = None,
        opens_in_table: bool = False,
    ) -> None:
        """With ``opens_in_table``, the table of VMs shows what the import can go on without."""
        super().__init__(parent)
        apply_style_sheet(self)
        self.machines = machines
        self._existing_guests = existing_guests
        self._is_review = is_review
        self.replaces: bool | None = None if existing_guests else False
        """Whether the list replaces the existing guests; None until the user has chosen."""
        self.updates = False
        """Whether the list is a newer state of the imported VMs."""
        self._imported = imported if imported is not None and imported.vms else None
        if existing_guests and self._is_newer_state():
            self.replaces = False
            self.updates = True
        self._rereading = self._accept_pending = False
        self._opens_in_table = opens_in_table
        needs_preview = not opens_in_table and (machines.is_plain_list or not machines.is_certain)
        self.shows_columns = is_review or machines.inventory is None or needs_preview
        self.setObjectName("list-dialog")
        column = QVBoxLayout(self)
        column.setContentsMargins(28, 24, 28, 24)
        column.setSpacing(14)
        title = self._title()
        self.setWindowTitle(title)
        column.addWidget(create_label(title, "title", wrap=True))
        column.addWidget(create_label(machines.name[:200] or tr("From the clipboard"), "lead", wrap=True))
        self._tables = ColumnMappingView(VM_MAPPABLE_FIELDS)
        self._tables.column_mapped.connect(self._on_column_mapped)
        column.addWidget(self._tables, 1)
        column.addStretch()
        self._questions = QVBoxLayout()
        self._questions.setSpacing(8)
        column.addLayout(self._questions)
        column.addLayout(self._build_footer())
        self._first_open_answer: QPushButton | None = None
        self.show_machines(machines)
        self.resize(self.sizeHint().expandedTo(QSize(_MIN_WIDTH, 0)).boundedTo(parent.size()))

    def _title(self) -> str:
        if self.shows_columns:
            return tr("Has your list been read correctly?")
        if self._imported is not None:
            return tr("Update, add or replace?")
        return tr("Add or replace?")

    def _build_footer(self) -> QHBoxLayout:
        row = QHBoxLayout()
        row.setSpacing(24)
        self._totals = QHBoxLayout()
        self._totals.setSpacing(24)
        self._sum_check = create_label("", "quiet", wrap=True)
        self._sum_check.setObjectName("list-proof")
        cancel = create_button(tr("Cancel"), name="list-cancel")
        cancel.clicked.connect(self.reject)
        self.import_button = create_button("", "primary", name="list-take")
        self.import_button.clicked.connect(self._on_import)
        self.import_button.setDefault(True)
        row.addLayout(self._totals)
        row.addWidget(self._sum_check, 1)
        buttons = QHBoxLayout()
        buttons.setSpacing(8)
        self._reset_button = create_button(
            tr("Reset answers"), "link", name="list-reset", hint=tr("Forget your mapping, and ask the questions again")
        )
        self._reset_button.clicked.connect(self._on_reset)
        for widget in (self._reset_button, cancel, self.import_button):
            buttons.addWidget(widget)
        row.addLayout(buttons)
        return row

    # --- display ----------------------------------------------------------------------------------------------------

    def show_machines(self, machines: MachineList) -> None:
        """Show the re-read list; the focus stays in place or moves to the next open question."""
        focused = cast("QWidget | None", self.focusWidget())
        focused_name = focused.objectName() if focused is not None else ""
        self.machines = machines
        self._rereading = False
        self._tables.setVisible(self.shows_columns and any(table.columns for table in machines.tables))
        if self.shows_columns:
            self._tables.show_tables(machines.tables, machines.has_question_about)
            self._tables.setMaximumHeight(self._tables.sizeHint().height())
        self._reset_button.setVisible(self.shows_columns and bool(machines.column_answers))
        self._show_questions()
        self._show_totals()
        if not focused_name.startswith("meaning-"):
            # Initially no answer has the focus, which would make it look selected.
            ((self._first_open_answer if focused_name else None) or self.import_button).setFocus(
                Qt.FocusReason.OtherFocusReason
            )
        if self._accept_pending:
            self._on_import()

    def show_error(self, message: str) -> None:
        """Report that the list cannot be read with the new answers, and restore the previous state."""
        self._accept_pending = False
        self.show_machines(self.machines)
        self._sum_check.setText(message)
        set_style_property(self._sum_check, "level", "blocker")
        announce(message)

    def _show_questions(self) -> None:
        clear_layout(self._questions)
        self._first_open_answer = None
        for number, question in enumerate(self.machines.open_questions if self.shows_columns else ()):
            answers: list[tuple[str, Callable[[], None]]] = [
                (localise(choice.text), partial(self._request_reread, self.machines.choose_answer(question, choice)))
                for choice in question.choices
            ]
            text = localise(question.text)
            is_required = question.is_blocking or not self._opens_in_table
            self._add_question(f"question-{number}", text[:1].upper() + text[1:], answers, unanswered=is_required)
        if self._existing_guests:
            text = tr("The project already has {n:VM|VMs}. What do you want to do with them?", n=self._existing_guests)
            answers = [(tr("Add to them"), self._on_add), (tr("Replace them"), self._on_replace)]
            chosen = [self.replaces is False and not self.updates, self.replaces is True]
            if self.updates:  # The main button does that.
                text = tr("This list updates the project’s {n:VM|VMs}. Instead, you can:", n=self._existing_guests)
            elif self._imported is not None:
                answers.append((tr("Update them"), self._on_update))
                chosen.append(False)
            buttons = self._add_question("question-guests", text, answers, unanswered=self.replaces is None)
            for answer_button, is_chosen in zip(buttons, chosen, strict=True):
                answer_button.setCheckable(True)
                answer_button.setChecked(is_chosen)

    def _is_newer_state(self) -> bool:
        """Return whether most of the imported VMs are in this list too."""
        if self._imported is None or self.machines.inventory is None:
            return False
        names = {guest.name for guest in self.machines.inventory.guests}
        return 2 * sum(vm.name in names for vm in self._imported.vms) > len(self._imported.vms)

    def _add_question(
        self, name: str, question: str, answers: Sequence[tuple[str, Callable[[], None]]], *, unanswered: bool = True
    ) -> list[QPushButton]:
        band = QFrame()
        band.setObjectName(name)
        band.setProperty("role", "notice")
        band.setProperty("level", "" if unanswered else "advice")
        column = QVBoxLayout(band)
        column.setContentsMargins(14, 10, 14, 10)
        row = QHBoxLayout()
        row.addWidget(create_label(question, "label", wrap=True), 1)
        column.addLayout(row)
        buttons = []
        for number, (text, on_click) in enumerate(answers):
            if len(answers) > _BUTTONS_PER_ROW and number % _BUTTONS_PER_ROW == 0:
                row = QHBoxLayout()
                column.addLayout(row)
            answer_button = create_button(text, name=f"{name}-{number}")
            answer_button.setText(self.fontMetrics().elidedText(text, Qt.TextElideMode.ElideMiddle, _MAX_ANSWER_WIDTH))
            if answer_button.text() != text:
                answer_button.setToolTip(escape_tooltip(text))
            answer_button.setAccessibleDescription(question)
            answer_button.clicked.connect(on_click)
            row.addWidget(answer_button)
            buttons.append(answer_button)
        self._questions.addWidget(band)
        if unanswered and self._first_open_answer is None:
            self._first_open_answer = buttons[0]
            announce(question, "list")
        return buttons

    def _show_totals(self) -> None:
        clear_layout(self._totals)
        for value, text in self._total_figures():
            column = QVBoxLayout()
            column.setSpacing(0)
            column.addWidget(create_label(value, "price"))
            column.addWidget(create_label(text, "small"))
            self._totals.addLayout(column)
        # Skip the sum check while questions are open: they may concern the summed column.
        tables = () if self.machines.inventory is None else self.machines.tables
        compared = [(table, comparison) for table in tables for comparison in table.sums]
        mismatches = [
            _describe_sum_mismatch(table, comparison) for table, comparison in compared if not comparison.fits
        ]
        self._sum_check.setText(
            "\n".join(mismatches[:3]) or (tr("This matches the totals row in your list.") if compared else "")
        )
        set_style_property(self._sum_check, "level", "warning" if mismatches else "")
        machines = self.machines.machine_count
        if self._is_review:
            text = tr("Import as shown")
        elif not machines:
            text = tr("Add VMs")
        elif self.updates and self._imported is not None and self.machines.inventory is not None:
            changes = compare_inventories(self._imported, store_inventory(self.machines.inventory))
            text = tr("Update: {changes}", changes=changes.describe())
        elif self.replaces:
            text = tr("Replace {there:number} with {n:VM|VMs}", there=self._existing_guests, n=machines)
        else:
            text = tr("Add {n:VM|VMs}", n=machines)
        self.import_button.setText(text)
        self.import_button.setAccessibleName(text)

    def _total_figures(self) -> Iterator[tuple[str, str]]:
        language = i18n.current_language()
        inventory = self.machines.inventory
        if inventory is None:
            return
        totals = inventory.totals
        yield language.number(totals.guests), tr("VM") if totals.guests == 1 else tr("VMs")
        if totals.vcpus is not None:
            yield language.number(totals.vcpus), tr("vCPU")
        if totals.memory_bytes is not None:
            yield language.size(totals.memory_bytes), tr("memory")
        if (disks := totals.provisioned_bytes or totals.used_bytes) is not None:
            yield language.size(disks), tr("disks")

    # --- user input -------------------------------------------------------------------------------------------------

    def _on_column_mapped(self, heading: str, name: str, unit: str) -> None:
        self._request_reread(self.machines.assign_column(heading, name, unit))

    def _request_reread(self, answers: object) -> None:
        self._rereading = True
        self.answers_changed.emit(answers)

    def _on_reset(self) -> None:
        self._request_reread({})

    def _on_add(self) -> None:
        self._set_replace_mode(replaces=False)

    def _on_replace(self) -> None:
        self._set_replace_mode(replaces=True)

    def _on_update(self) -> None:
        self._set_replace_mode(replaces=False, updates=True)

    def _set_replace_mode(self, *, replaces: bool, updates: bool = False) -> None:
        self.replaces = replaces
        self.updates = updates
        self._show_questions()
        self._show_totals()
        (self._first_open_answer or self.import_button).setFocus(Qt.FocusReason.OtherFocusReason)

    def _on_import(self) -> None:
        """Accept the dialog, or focus the first open question."""
        self._accept_pending = self._rereading
        if self._rereading:
            return
        if self._first_open_answer is not None:
            self._first_open_answer.setFocus(Qt.FocusReason.OtherFocusReason)
            return
        self.accept()


def _describe_sum_mismatch(table: TableInterpretation, comparison: SumCompared) -> str:
    """Describe the mismatch between a sum row and the total of its rows."""
    field = next((column.field for column in table.columns if column.heading == comparison.heading), "")
    return localise(comparison.describe(is_size=field != "vcpus")) + "."
