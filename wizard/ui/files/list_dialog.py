"""Review dialog for a VM list before import: its column mapping and open questions."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final, cast

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QDialog, QFrame, QHBoxLayout, QPushButton, QVBoxLayout, QWidget

from wizard.flow.inventory.machine_lists import MachineList
from wizard.model.understood import SumCompared, Understood
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.screen_reader import say
from wizard.ui.theme import dress
from wizard.ui.widgets.base import button, clear, label, set_property
from wizard.ui.widgets.inventory.read_columns import MACHINES, ReadTables

_LEAST: Final = 720
_IN_A_ROW: Final = 3
"""Up to this many answers fit next to their question; more go below it."""


class ListDialog(QDialog):
    """Asks a list's open questions, and whether to add to or replace the existing guests.

    It does not block the event loop. ``answers_changed`` carries all answers about the columns; the receiver re-reads
    the list and shows the result.
    """

    said = Signal(object)

    def __init__(self, found: MachineList, there: int, parent: QWidget, *, again: bool = False) -> None:
        super().__init__(parent)
        dress(self)
        self.found, self._there, self._again = found, there, again
        self.replaces: bool | None = None if there else False
        """Whether the list replaces the existing guests; None until the user has chosen."""
        self._reading = self._pressed = False
        self._with_columns = again or not found.is_certain
        self.setObjectName("list-dialog")
        column = QVBoxLayout(self)
        column.setContentsMargins(28, 24, 28, 24)
        column.setSpacing(14)
        title = tr("Has your list been read correctly?") if self._with_columns else tr("Add or replace?")
        self.setWindowTitle(title)
        column.addWidget(label(title, "title", wrap=True))
        column.addWidget(label(found.name[:200] or tr("From the clipboard"), "lead", wrap=True))
        self._tables = ReadTables(MACHINES)
        self._tables.meant.connect(self._on_meant)
        column.addWidget(self._tables, 1)
        column.addStretch()
        self._questions = QVBoxLayout()
        self._questions.setSpacing(8)
        column.addLayout(self._questions)
        column.addLayout(self._foot())
        self._first: QPushButton | None = None
        self.show_found(found)
        self.resize(self.sizeHint().expandedTo(QSize(_LEAST, 0)).boundedTo(parent.size()))

    def _foot(self) -> QHBoxLayout:
        row = QHBoxLayout()
        row.setSpacing(24)
        self._totals = QHBoxLayout()
        self._totals.setSpacing(24)
        self._proof = label("", "quiet", wrap=True)
        self._proof.setObjectName("list-proof")
        cancel = button(tr("Cancel"), name="list-cancel")
        cancel.clicked.connect(self.reject)
        self.take_button = button("", "primary", name="list-take")
        self.take_button.clicked.connect(self._on_take)
        self.take_button.setDefault(True)
        row.addLayout(self._totals)
        row.addWidget(self._proof, 1)
        buttons = QHBoxLayout()
        buttons.setSpacing(8)
        for made in (cancel, self.take_button):
            buttons.addWidget(made)
        row.addLayout(buttons)
        return row

    # --- display ----------------------------------------------------------------------------------------------------

    def show_found(self, found: MachineList) -> None:
        """Show the re-read list; the focus stays in place or moves to the next open question."""
        at = cast("QWidget | None", self.focusWidget())
        name = at.objectName() if at is not None else ""
        self.found, self._reading = found, False
        self._tables.setVisible(self._with_columns and any(table.columns for table in found.tables))
        if self._with_columns:
            self._tables.show_tables(found.tables, found.asks_about)
            self._tables.setMaximumHeight(self._tables.sizeHint().height())
        self._show_questions()
        self._show_totals()
        if not name.startswith("meaning-"):
            # Initially no answer has the focus, which would make it look selected.
            ((self._first if name else None) or self.take_button).setFocus(Qt.FocusReason.OtherFocusReason)
        if self._pressed:
            self._on_take()

    def refuse(self, words: str) -> None:
        """Report that the list cannot be read with the new answers, and restore the previous state."""
        self._pressed = False
        self.show_found(self.found)
        self._proof.setText(words)
        set_property(self._proof, "level", "blocker")
        say(words)

    def _show_questions(self) -> None:
        clear(self._questions)
        self._first = None
        for number, question in enumerate(self.found.questions):
            answers: list[tuple[str, Callable[[], None]]] = [
                (shown(choice.text), partial(self._read_anew, self.found.answered(question, choice)))
                for choice in question.choices
            ]
            words = shown(question.text)
            self._ask(f"question-{number}", words[:1].upper() + words[1:], answers)
        if self._there:
            words = tr("The project already has {n:VM|VMs}. What do you want to do with them?", n=self._there)
            answers = [(tr("Add to them"), self._on_add), (tr("Replace them"), self._on_replace)]
            made = self._ask("question-guests", words, answers, open_yet=self.replaces is None)
            for one, means in zip(made, (False, True), strict=True):
                one.setCheckable(True)
                one.setChecked(self.replaces is means)

    def _ask(
        self, name: str, words: str, answers: Sequence[tuple[str, Callable[[], None]]], *, open_yet: bool = True
    ) -> list[QPushButton]:
        band = QFrame()
        band.setObjectName(name)
        band.setProperty("role", "notice")
        band.setProperty("level", "" if open_yet else "advice")
        column = QVBoxLayout(band)
        column.setContentsMargins(14, 10, 14, 10)
        row = QHBoxLayout()
        row.addWidget(label(words, "label", wrap=True), 1)
        column.addLayout(row)
        made = []
        for number, (text, then) in enumerate(answers):
            if len(answers) > _IN_A_ROW and number % _IN_A_ROW == 0:
                row = QHBoxLayout()
                column.addLayout(row)
            one = button(text, name=f"{name}-{number}")
            one.setAccessibleDescription(words)
            one.clicked.connect(then)
            row.addWidget(one)
            made.append(one)
        self._questions.addWidget(band)
        if open_yet and self._first is None:
            self._first = made[0]
            say(words, "list")
        return made

    def _show_totals(self) -> None:
        clear(self._totals)
        for value, words in self._figures():
            column = QVBoxLayout()
            column.setSpacing(0)
            column.addWidget(label(value, "price"))
            column.addWidget(label(words, "small"))
            self._totals.addLayout(column)
        # Skip the sum check while questions are open: they may concern the summed column.
        tables = () if self.found.inventory is None else self.found.tables
        compared = [(table, one) for table in tables for one in table.sums]
        wrong = [_difference(table, one) for table, one in compared if not one.fits]
        self._proof.setText(
            "\n".join(wrong[:3]) or (tr("This matches the totals row in your list.") if compared else "")
        )
        set_property(self._proof, "level", "warning" if wrong else "")
        machines = self.found.machines
        if self._again:
            words = tr("Import as shown")
        elif not machines:
            words = tr("Add VMs")
        elif self.replaces:
            words = tr("Replace {there:number} with {n:VM|VMs}", there=self._there, n=machines)
        else:
            words = tr("Add {n:VM|VMs}", n=machines)
        self.take_button.setText(words)
        self.take_button.setAccessibleName(words)

    def _figures(self) -> Iterator[tuple[str, str]]:
        language, inventory = i18n.current(), self.found.inventory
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

    def _on_meant(self, heading: str, name: str, unit: str) -> None:
        self._read_anew(self.found.meaning(heading, name, unit))

    def _read_anew(self, said: object) -> None:
        self._reading = True
        self.said.emit(said)

    def _on_add(self) -> None:
        self._join(replaces=False)

    def _on_replace(self) -> None:
        self._join(replaces=True)

    def _join(self, *, replaces: bool) -> None:
        self.replaces = replaces
        self._show_questions()
        self._show_totals()
        (self._first or self.take_button).setFocus(Qt.FocusReason.OtherFocusReason)

    def _on_take(self) -> None:
        """Accept the dialog, or focus the first open question."""
        self._pressed = self._reading
        if self._reading:
            return
        if self._first is not None:
            self._first.setFocus(Qt.FocusReason.OtherFocusReason)
            return
        self.accept()


def _difference(table: Understood, one: SumCompared) -> str:
    """Describe the mismatch between a sum row and the total of its rows."""
    language = i18n.current()
    field = next((column.field for column in table.columns if column.heading == one.heading), "")
    write = language.number if field == "vcpus" else language.size
    stated, counted = write(one.stated), write(one.counted)
    return tr(
        "“{heading}”: the totals row shows {stated}, but the rows add up to {counted}.",
        heading=one.heading,
        stated=stated,
        counted=counted,
    )
