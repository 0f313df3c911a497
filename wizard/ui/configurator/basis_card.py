"""What the design was sized for. Each answer leads to the step that asks for it."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QSizePolicy

from wizard.flow.steps import step_for_field
from wizard.model.results.sizing_basis import BASIS_TITLE, BasisFact
from wizard.ui.configurator.capacity_card import ALIGN_RIGHT, ROW_PADDING, SizingCard
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout
from wizard.ui.widgets.results.figure_button import FigureButton


class BasisButton(FigureButton):
    """A fact on one line; its key is the path of the answer."""

    def __init__(self, fact: BasisFact) -> None:
        super().__init__(fact.path, localise(fact.label), "label")
        value = localise(fact.value).replace("; ", ";\n")  # A long value wraps between its parts.
        self.value.setText(f"{value}\u00a0*" if fact.is_assumed else value)
        row = QHBoxLayout(self)
        row.setContentsMargins(ROW_PADDING, 2, ROW_PADDING, 2)
        for label in (self.name, self.value):
            label.setWordWrap(True)
            # Each gets its share of the width, so that neither wraps while both fit on one line.
            row.addWidget(label, label.fontMetrics().size(0, label.text()).width())
        self.setAccessibleName(f"{localise(fact.label)}: {localise(fact.text)}")
        self.setAccessibleDescription(tr("Opens the step that asks for it"))
        self.setToolTip(self.accessibleDescription())

    def arrange_labels(self) -> None:
        """Style the value as a link; the labels are placed once they have their text."""
        self.name.setProperty("role", "quiet")
        self.value.setProperty("level", "good")
        self.value.setAlignment(ALIGN_RIGHT)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)


class BasisCard(SizingCard):
    """Lists the sizing basis."""

    step_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__(localise(BASIS_TITLE))
        self._shown: Sequence[BasisFact] = ()
        self.rows: list[BasisButton] = []

    def show_facts(self, facts: Sequence[BasisFact]) -> None:
        """Show the facts, and mark those that nobody stated."""
        if facts == self._shown:
            return
        self._shown = facts
        self.caption.setText(tr("* assumed") if any(fact.is_assumed for fact in facts) else "")
        clear_layout(self.lines)
        self.rows = [BasisButton(fact) for fact in facts]
        for row in self.rows:
            row.clicked.connect(self._on_clicked)
            self.lines.addWidget(row)

    def _on_clicked(self) -> None:
        row = self.sender()
        assert isinstance(row, BasisButton)
        self.step_chosen.emit(step_for_field(row.key))
