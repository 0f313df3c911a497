"""The offered design beside an earlier one: that of a reopened draft, or the one before the last edit."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QDialog, QDialogButtonBox, QVBoxLayout, QWidget

from wizard.choices.alternatives.designs import Alternative
from wizard.model.values.text import Text
from wizard.ui.configurator.design_columns import DesignColumns
from wizard.ui.text.i18n import localise, tr
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import Card, create_label
from wizard.ui.widgets.column_table import create_shared_rows
from wizard.ui.widgets.scroll import ScrollPage


class EarlierDesignDialog(QDialog):
    """It only compares. The notice behind it has the buttons that decide."""

    def __init__(self, title: str, designs: Sequence[Alternative], parent: QWidget, changes: str = "") -> None:
        super().__init__(parent)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setWindowTitle(title)
        card = Card()
        if changes:
            card.add(create_label(changes, wrap=True))
        self.table = DesignColumns(designs, len(designs), card)
        for _ in self.table.add_summary(lambda _design, label: label, _describe_problem):
            pass
        card.add(self.table)
        card.add(create_shared_rows(self.table.shared))
        card.body.addStretch(1)
        area = ScrollPage()
        area.setWidget(card)
        buttons = QDialogButtonBox()
        buttons.addButton(tr("Close"), QDialogButtonBox.ButtonRole.RejectRole)
        buttons.rejected.connect(self.reject)
        column = QVBoxLayout(self)
        column.addWidget(area, 1)
        column.addWidget(buttons)
        apply_style_sheet(self)
        self.resize(880, min(560, parent.height()))


def _describe_problem(design: Alternative) -> QWidget:
    """Say what stands against a design's total: a blocker, or prices that are only examples."""
    problem = design.change.obstacle
    if problem is None and design.offer is not None and design.offer.example_items.hardware:
        examples = sum(amount for _, amount in design.offer.example_items.hardware)
        problem = Text("{amount:estimate} {currency} of this total are only example prices.")
        problem = problem.filled(amount=examples, currency=design.offer.currency)
    label = create_label(localise(problem), "caption", wrap=True)
    label.setProperty("level", "warning")
    return label
