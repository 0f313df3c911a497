"""The amber row of a self-assessment whose budget is too low, or allows better equipment."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout

from wizard.self_assessment.result import SelectableResult
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, set_button_text


class BudgetRow(QFrame):
    """The gap, with the button that closes it."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("role", "notice")
        self.verdict = create_label("", "label", wrap=True)
        self.verdict.setObjectName("budget-verdict")
        self._key = ""
        self.button = create_button("")
        self.button.clicked.connect(lambda: self.chosen.emit(self._key))
        row = QHBoxLayout(self)
        row.setContentsMargins(16, 6, 8, 6)
        row.addWidget(self.verdict, 1)
        row.addWidget(self.button)
        self.verdict.setMinimumHeight(32)  # as high as the button, which arrives later

    def show_result(self, shown: SelectableResult) -> None:
        """Show the gap if there is one, and the button once it has a design."""
        result = shown.result
        verdict = result.shortfall or result.upgrade_note
        self.setVisible(verdict is not None)
        self.verdict.setText(localise(verdict))
        self._key = "cheapest"
        action = tr("Fit to budget") if result.selected.can_fit_budget else tr("Raise the budget")
        if result.upgrade is not None:
            self._key = result.upgrade.key
            action = localise(result.upgrade.text)
        set_button_text(self.button, action)
        self.button.setObjectName(f"choose-{self._key}")
        self.button.setVisible(self._key in shown.projects)
