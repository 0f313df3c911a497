"""The amber row of a self-assessment whose budget is too low, or allows better equipment."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout, QVBoxLayout

from wizard.flow.self_assessment.result import SelectableResult
from wizard.model.values.text import Text
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, set_button_text, show_text


class BudgetRow(QFrame):
    """The gap, with a button that closes it and one for the first saving that is not a column."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("role", "notice")
        self.verdict = create_label("", "label", wrap=True)
        self.verdict.setObjectName("budget-verdict")
        self.raise_button = create_button(tr("Raise the budget"), name="choose-cheapest")
        self.raise_button.clicked.connect(lambda: self.chosen.emit("cheapest"))
        self._way_key = ""
        self.way_button = create_button("", name="choose-way")
        self.way_button.clicked.connect(lambda: self.chosen.emit(self._way_key))
        self.details = create_label("", "small", wrap=True)
        row = QHBoxLayout()
        row.addWidget(self.verdict, 1)
        row.addWidget(self.raise_button)
        row.addWidget(self.way_button)
        column = QVBoxLayout(self)
        column.setContentsMargins(16, 6, 8, 6)
        column.addLayout(row)
        column.addWidget(self.details)
        self.verdict.setMinimumHeight(32)  # as high as the buttons, which arrive later

    def show_result(self, shown: SelectableResult) -> None:
        """Show the gap if there is one, and the buttons that have a design."""
        result = shown.result
        verdict = result.shortfall or result.upgrade_note
        self.setVisible(verdict is not None)
        self.verdict.setText(localise(verdict))
        can_fit = result.selected.can_fit_budget
        set_button_text(self.raise_button, tr("Fit to budget") if can_fit else tr("Raise the budget"))
        self.raise_button.setVisible("cheapest" in shown.projects)
        self.way_button.setVisible(bool(result.concessions or result.upgrade))
        show_text(self.details, "")
        if result.upgrade is not None:
            self._way_key = result.upgrade.key
            set_button_text(self.way_button, localise(result.upgrade.text))
        for way in result.concessions:
            self._way_key = way.key
            set_button_text(self.way_button, localise(way.text))
            fits = Text("“{title}” fits your budget.", title=way.text)
            show_text(self.details, " ".join(map(localise, filter(None, (fits, way.consequence)))))
