"""The rows for the contracts of earlier sales, below those of the subscriptions."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.current_setup.subscriptions import CONTRACTS_PATH, with_contract_due, with_contract_renewed
from wizard.model.inputs.held_subscriptions import HeldContract
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.ui.current_setup.equipment_row import DATE_WIDTH, FIELD_GAP, REMOVE_WIDTH, TICK_WIDTH, create_amount_label
from wizard.ui.current_setup.subscription_kind import DueDateCodec
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, tr
from wizard.ui.widgets.base import clear_layout, create_label, set_style_property
from wizard.ui.widgets.fields.form import CheckField, LineField, ValueAccessor


class ContractRow(QWidget):
    """What was sold, with its due date and its tick."""

    def __init__(self, session: Session, number: int) -> None:
        super().__init__()
        self._session = session
        self._number = number
        today = session.services.today
        path = f"{CONTRACTS_PATH}.{number}"
        self.name = create_label("", wrap=True)
        due = ValueAccessor(
            lambda project: self._contract(project).due,
            lambda project, day: with_contract_due(project, day, number, today()),
        )
        self.due = LineField(session, f"{path}.due", Text("Due on"), DueDateCodec(today), accessor=due).without_label()
        self.due.setFixedWidth(DATE_WIDTH)
        tick = ValueAccessor(
            lambda project: self._contract(project).is_renewed,
            lambda project, is_ticked: with_contract_renewed(project, bool(is_ticked), number),
        )
        self.renew = CheckField(session, f"{path}.renew", Text("Renew"), accessor=tick)
        self.renew.setFixedWidth(TICK_WIDTH)
        self.amount = create_amount_label()
        row = QHBoxLayout()
        row.setSpacing(FIELD_GAP)
        row.addWidget(self.renew)
        row.addWidget(self.name, 1)
        row.addWidget(self.due, 0, Qt.AlignmentFlag.AlignVCenter)
        row.addWidget(self.amount)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, REMOVE_WIDTH + FIELD_GAP, 0)
        column.setSpacing(0)
        column.addLayout(row)
        column.addWidget(self.renew.leave_only_box())

    def _contract(self, project: Project) -> HeldContract:
        return project.existing.contracts[self._number]

    def refresh(self) -> None:
        """Show the project's contract."""
        contract = self._contract(self._session.project)
        text = tr("{n:number} × {name}", n=contract.quantity, name=contract.text)
        if contract.per == "month":
            text = tr("{amount}, billed monthly", amount=text)
        self.name.setText(text)
        self.renew.show_error("")
        for field in (self.due, self.renew):
            field.refresh()
        self.due.edit.setAccessibleName(f"{contract.text}: {tr('Due on')}")
        self.renew.checkbox.setAccessibleDescription(text)
        self.renew.checkbox.setVisible(contract.due is not None)
        doubt = tr("This due date is assumed. Enter the real one if you know it.") if contract.assumed else ""
        self.due.edit.setToolTip(escape_tooltip(doubt) if doubt else "")
        set_style_property(self.due.edit, "unanswered", contract.assumed)


class ContractRows(QWidget):
    """Hidden unless the project is a follow-up with contracts."""

    rearranged = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.rows: list[ContractRow] = []
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(6)

    def refresh(self) -> None:
        """Show a row for each contract."""
        count = len(self._session.project.existing.contracts)
        if count != len(self.rows):
            clear_layout(self._column)
            self.rows = [ContractRow(self._session, number) for number in range(count)]
            for row in self.rows:
                self._column.addWidget(row)
            self.rearranged.emit()
        for row in self.rows:
            row.refresh()
        self.setVisible(bool(self.rows))
