"""The dialog that chooses the VMs for the standby site or the backup, and shows what the choice costs."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QDialog, QHBoxLayout, QPushButton, QVBoxLayout, QWidget

from wizard.choices.sites.vm_choice_price import VM_CHOICE_TITLES, VmChoicePrice, price_vm_choice
from wizard.inventory.vm_choice import TickField, TickList, VmKey, count_vms, with_vms_left_out
from wizard.model.inputs.project import Project
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import Language, Text
from wizard.ui.inventory.regroup import apply_regrouping
from wizard.ui.inventory.vm_choice_table import VmChoiceTable
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text import i18n, screen_reader
from wizard.ui.text.i18n import localise, tr
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import create_button, create_label, show_text
from wizard.ui.widgets.text_edits import LineEdit

_QUESTIONS: Final = {
    "standby": Text("Which VMs does the standby site take over?"),
    "backup": Text("Which VMs are backed up?"),
}
_WIDTH: Final = 760
_FILTER_WIDTH: Final = 240
_KEYS_TO_TABLE: Final = (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Down)


def _price(
    pricer: ChangePricer, left_out: frozenset[VmKey], language: Language, field: TickField
) -> Iterator[VmChoicePrice]:
    yield price_vm_choice(pricer, left_out, language, field)


class VmChoiceDialog(QDialog):
    """Leaves the project unchanged until Apply, which is one undo step."""

    def __init__(self, session: Session, parent: QWidget, field: TickField = "standby") -> None:
        super().__init__(parent)
        apply_style_sheet(self)
        self.setWindowTitle(localise(VM_CHOICE_TITLES[field]))
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self._session = session
        self._vms = TickList(session.project, field)
        self.table = VmChoiceTable(self._vms)
        self.table.ticks.checks_changed.connect(self._on_ticked)
        self.pricer: BackgroundPricer[VmChoicePrice | None] = BackgroundPricer(session, self._calculation, None, self)
        self.pricer.priced.connect(self._on_priced)
        session.project_changed.connect(self._on_project_changed)
        session.assessed.connect(self._show_result)
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(24, 20, 24, 20)
        self._column.setSpacing(8)
        self._column.addWidget(create_label(localise(_QUESTIONS[field]), "heading"))
        self._add_filter()
        self._column.addWidget(self.table)
        for note in self._vms.notes():
            self._column.addWidget(create_label(localise(note), "caption", wrap=True))
        self._column.addStretch(1)
        self._add_result()
        self._add_remarks()
        self.setMinimumWidth(_WIDTH)
        self.resize(_WIDTH, 0)
        self.ensurePolished()
        self._apply_filter()
        self._show_result()

    def _add_filter(self) -> None:
        self.filter_edit = LineEdit()
        self.filter_edit.setPlaceholderText(tr("Filter"))
        self.filter_edit.setAccessibleName(tr("Filter"))
        self.filter_edit.setFixedWidth(_FILTER_WIDTH)
        self.filter_edit.textChanged.connect(self._apply_filter)
        self.shown_label = create_label("", "caption")
        self.tick_all = create_button(tr("Tick all"), "link", name="vms-tick-all")
        self.untick_all = create_button(tr("Untick all"), "link", name="vms-untick-all")
        row = QHBoxLayout()
        row.addWidget(self.filter_edit)
        row.addWidget(self.shown_label, 1)
        for button in (self.tick_all, self.untick_all):
            button.clicked.connect(self._on_all_clicked)
            row.addWidget(button)
        self._column.addLayout(row)

    def _add_result(self) -> None:
        self.summary = create_label(wrap=True)
        self.total = create_label("", "strong")
        figures = QVBoxLayout()
        figures.setSpacing(2)
        figures.addWidget(self.summary)
        figures.addWidget(self.total)
        cancel = create_button(tr("Cancel"), name="vms-cancel")
        cancel.clicked.connect(self.reject)
        self.apply_button = create_button(tr("Apply"), "primary", name="vms-apply")
        self.apply_button.clicked.connect(self._apply)
        row = QHBoxLayout()
        row.addLayout(figures, 1)
        row.addWidget(cancel)
        row.addWidget(self.apply_button)
        self._column.addLayout(row)

    def _add_remarks(self) -> None:
        self.obstacle = create_label(wrap=True)
        self.obstacle.setProperty("level", "blocker")
        self.warnings = create_label(wrap=True)
        self.warnings.setProperty("level", "warning")
        self.other_changes = create_label("", "caption", wrap=True)
        for label in (self.obstacle, self.warnings, self.other_changes):
            self._column.insertWidget(self._column.count() - 1, label)

    def _apply_filter(self) -> None:
        text = self.filter_edit.text().strip()
        entries = self._vms.find(text)
        self.table.show_records(entries)
        shown = tr("Showing {n:number} of {total:VM|VMs}.", n=count_vms(entries), total=count_vms(self._vms.entries))
        self.shown_label.setText(shown if text else "")
        screen_reader.announce(self.shown_label.text(), "vms-filter")

    def _on_all_clicked(self) -> None:
        ticks = self.table.ticks
        ticks.set_checked(ticks.all_records(), is_checked=self.sender() is self.tick_all)

    def _has_ticks(self) -> bool:
        return len(self.table.ticks.left_out) < len(self._vms.entries)

    def _calculation(self, pricer: ChangePricer) -> Iterator[VmChoicePrice]:
        if not self._has_ticks():
            return iter(())
        return _price(pricer, self.table.ticks.left_out, i18n.current_language(), self._vms.field)

    def _current_price(self) -> VmChoicePrice | None:
        price = self.pricer.prices
        return price if price is not None and price.left_out == self.table.ticks.left_out else None

    def _on_ticked(self) -> None:
        self.pricer.discard()
        self.pricer.update()
        self._show_result()
        screen_reader.announce(self.summary.text(), "vms-price")

    def _on_priced(self) -> None:
        self._show_result()
        labels = (self.summary, self.total, self.obstacle, self.warnings, self.other_changes)
        screen_reader.announce(" ".join(label.text() for label in labels if label.text()), "vms-price")

    def _show_result(self) -> None:
        self.apply_button.setEnabled(self._has_ticks())
        self.summary.setText(localise(self._vms.describe_ticks(self.table.ticks.left_out)))
        price = self._current_price()
        if price is None:
            self._show_pending()
        else:
            self._show_price(price)
        # A dialog does not grow with wrapped text by itself.
        self._column.invalidate()
        self.setMinimumHeight(max(self.minimumHeight(), self._column.totalHeightForWidth(self.width())))

    def _show_pending(self) -> None:
        error = self._session.sizing.error_text()
        self.total.setText("…" if self._has_ticks() and not error else "")
        show_text(self.obstacle, error)
        show_text(self.warnings, "")
        show_text(self.other_changes, "")

    def _show_price(self, price: VmChoicePrice) -> None:
        if price.recovery is not None:
            self.summary.setText(f"{self.summary.text()} {localise(price.recovery)}")
        self.total.setText(localise(price.total))
        show_text(self.obstacle, localise(price.obstacle))
        show_text(self.warnings, " ".join(map(localise, price.warnings)))
        show_text(self.other_changes, localise(price.other_changes))

    def _on_project_changed(self) -> None:
        """Close if an import has finished in the background, because the ticks refer to the earlier rows."""
        project = self._session.project
        listed = self._vms.project
        if project.workload.groups != listed.workload.groups or project.sites != listed.sites:
            self.reject()

    def _apply(self) -> None:
        self._session.project_changed.disconnect(self._on_project_changed)
        self._session.end_edit()
        apply_regrouping(self._session, self._with_choice, VM_CHOICE_TITLES[self._vms.field])
        self.accept()

    def _with_choice(self, project: Project, *, language: Language) -> Project:
        left_out = self.table.ticks.left_out
        price = self._current_price()
        # The priced project also stores the budget's trade-offs, which would turn an unchanged choice into an edit.
        if price is None or left_out == self._vms.left_out:
            return with_vms_left_out(project, left_out, language, self._vms.field)
        return price.change.project

    @guard_exceptions
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Go from the filter to the rows with Enter or Down. Enter applies only if Apply has the focus."""
        focused = self.focusWidget()
        if focused is self.filter_edit and event.key() in _KEYS_TO_TABLE:
            self.table.setFocus()
        elif isinstance(focused, QPushButton) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            focused.click()
        else:
            super().keyPressEvent(event)
