"""Explanation of a figure (result, inputs, sources and formula), as a popup or embedded in a page."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import (
    QApplication,
    QFrame,
    QGridLayout,
    QHBoxLayout,
    QLabel,
    QVBoxLayout,
    QWidget,
)
from shiboken6 import isValid

from wizard.choices.results.explaining import ExplanationStep, FigureExplanation
from wizard.documents.wording.formatting import Formatter, LabelledInput
from wizard.ui.runtime.scheduler import StepScheduler, WorkSteps
from wizard.ui.text.i18n import localise, tr
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import clear_layout, create_button, create_label, create_separator, not_none
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.glossary import GlossaryButton
from wizard.ui.widgets.popup import OutsideWatcher
from wizard.ui.widgets.scroll import ScrollArea
from wizard.ui.widgets.source_label import SourceLabel

_POPUP_WIDTH: Final = 440
_WINDOW_MARGIN: Final = 12
_MIN_HEIGHT: Final = 120
_OPERATOR_PATTERN: Final = re.compile(r"\s*(\*\*|//|[*/+])\s*")


class CalculationView(QWidget):
    """One calculation: its result, its labelled inputs, their sources and, folded, the formula."""

    def __init__(self, step: ExplanationStep, formatter: Formatter) -> None:
        super().__init__()
        calculation = step.calculation
        result = formatter.value_with_unit(calculation.result, calculation.unit)
        self.setAccessibleName(f"{localise(calculation.title)}: {result}")
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(4)
        header = QHBoxLayout()
        title = create_label(localise(calculation.title), "label", wrap=True)
        amount = create_label(result, "amount")
        _combine_accessible_labels(title, amount, self)
        header.addWidget(title, 1)
        header.addWidget(amount, 0, Qt.AlignmentFlag.AlignTop)
        column.addLayout(header)
        inputs = list(formatter.labelled_inputs(calculation, step.titles))
        column.addLayout(self._build_inputs_grid(inputs))
        if step.rules:
            source_label = SourceLabel()
            column.addWidget(source_label)
            source_label.show_sources(*dict.fromkeys(("", source) for _, source in step.rules))
        if len(calculation.inputs) > 1 or step.rules:
            column.addWidget(_build_formula_section(step, inputs, formatter))

    def _build_inputs_grid(self, inputs: Sequence[LabelledInput]) -> QGridLayout:
        grid = QGridLayout()
        grid.setContentsMargins(8, 2, 0, 2)
        grid.setHorizontalSpacing(16)
        grid.setVerticalSpacing(2)
        grid.setColumnStretch(0, 2)
        grid.setColumnStretch(1, 1)
        for row, entry in enumerate(inputs):
            name_label = create_label(entry.label, "small", wrap=True)
            value_label = create_label(entry.value, "small", wrap=True)
            name_label.setAlignment(Qt.AlignmentFlag.AlignTop)
            value_label.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop)
            _combine_accessible_labels(name_label, value_label, self)
            grid.addWidget(name_label, row, 0)
            grid.addWidget(value_label, row, 1)
        return grid


def _build_formula_section(step: ExplanationStep, inputs: Sequence[LabelledInput], formatter: Formatter) -> QWidget:
    """Build the folded formula, with the meaning of each variable and the ids of the rules."""
    calculation = step.calculation
    meanings = dict(formatter.calculation_inputs(calculation)) | {entry.name: entry.label for entry in inputs}
    lines = [f"{name} = {meaning}" for name, meaning in meanings.items()]
    if step.rules:
        lines.append(tr("Rules: {ids}", ids=", ".join(rule for rule, _ in step.rules)))
    section = CollapsibleSection(tr("Formula"), name="formula")
    section.button.setAccessibleDescription(localise(calculation.title))
    section.body.addWidget(create_label(f"= {_format_formula(calculation.formula)}", "formula", wrap=True))
    section.body.addWidget(create_label("\n".join(lines), "caption", wrap=True))
    return section


def _combine_accessible_labels(name_label: QLabel, value_label: QLabel, owner: QWidget) -> None:
    """Make screen readers announce a value with its name, because they skip labels as short as a number."""
    name_label.setAccessibleName(f"{name_label.text()} = {value_label.text()}")
    value_label.setBuddy(owner)


def _format_formula(formula: str) -> str:
    """Add spaces around a formula's operators so that a long formula can wrap."""
    return _OPERATOR_PATTERN.sub(lambda match: " × " if match[1] == "*" else f" {match[1]} ", formula)


class ExplanationPopup(QFrame):
    """A popup beside the figure it explains. Escape, the Close button or a click elsewhere closes it."""

    closed = Signal()

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        apply_style_sheet(self)
        self._host = parent
        self.setObjectName("why")
        self.setProperty("role", "popup")
        self._anchor: QWidget | None = None
        self._scheduler = StepScheduler(self)
        self._watcher = OutsideWatcher(self)
        self._watcher.left.connect(self._close_popup)
        self._column = column = QVBoxLayout(self)
        column.setContentsMargins(16, 12, 4, 14)
        header = QHBoxLayout()
        self._title = create_label("", "heading", wrap=True)
        self.close_button = create_button(tr("Close"), "link", name="close-why")
        self.close_button.clicked.connect(self.dismiss)
        self.glossary_button = GlossaryButton()
        header.addWidget(self._title, 1)
        header.addWidget(self.glossary_button)
        header.addWidget(self.close_button)
        header.setContentsMargins(0, 0, 10, 0)
        column.addLayout(header)
        self._scroll = ScrollArea()
        self._scroll.setWidgetResizable(True)
        self._scroll.setFrameShape(QFrame.Shape.NoFrame)
        self._scroll.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._scroll.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        inner = QWidget()
        inner.setObjectName("why-inner")
        self._body = QVBoxLayout(inner)
        self._body.setContentsMargins(0, 0, 12, 0)
        self._body.setSpacing(10)
        self._scroll.setWidget(inner)
        column.addWidget(self._scroll)
        self.hide()

    def show_explanation(self, title: str, explanation: FigureExplanation, formatter: Formatter) -> None:
        """Show how a figure was calculated, building the content in event-loop steps."""
        self._title.setText(title)
        self.glossary_button.set_texts(explanation.sentence, *(step.calculation.title for step in explanation.steps))
        self.setAccessibleName(tr("Why? {figure}", figure=title))
        self._scroll.setAccessibleName(self.accessibleName())
        self._scheduler.run(self._fill_in_steps(explanation, formatter))

    def _fill_in_steps(self, explanation: FigureExplanation, formatter: Formatter) -> WorkSteps:
        """Add one calculation per event-loop step, deferring painting until all are laid out."""
        self.setUpdatesEnabled(False)
        try:
            clear_layout(self._body)
            yield
            if explanation.sentence is not None and localise(explanation.sentence):
                self._body.addWidget(create_label(localise(explanation.sentence), "quiet", wrap=True))
            for number, step in enumerate(explanation.steps):
                if number or explanation.sentence is not None:
                    self._body.addWidget(create_separator())
                self._body.addWidget(CalculationView(step, formatter))
                yield
            if not explanation.steps and explanation.sentence is None:
                self._body.addWidget(create_label(tr("This figure is counted, not calculated."), "quiet", wrap=True))
            self._body.addStretch(1)
            self._position_popup()
        finally:
            if isValid(self):
                self.setUpdatesEnabled(True)

    def open_beside(self, widget: QWidget) -> None:
        """Open beside ``widget`` and take the focus."""
        self._anchor = widget
        self._position_popup()
        self.show()
        self.raise_()
        self._scroll.setFocus(Qt.FocusReason.PopupFocusReason)
        self._watcher.start(widget)

    def dismiss(self) -> None:
        """Close the popup and return the focus to the figure."""
        if not self.isVisible():
            return
        had_focus = self.isAncestorOf(QApplication.focusWidget() or self)
        self._close_popup()
        if had_focus and self._anchor is not None:
            self._anchor.setFocus(Qt.FocusReason.PopupFocusReason)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close with Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.dismiss()
        else:
            super().keyPressEvent(event)

    def _close_popup(self) -> None:
        self._watcher.stop()
        self._scheduler.stop()
        self.hide()
        self.closed.emit()

    def _position_popup(self) -> None:
        """Place the popup beside its anchor, as tall as its content but within the window."""
        parent = self._host
        if self._anchor is None:
            return
        anchor_position = self._anchor.mapTo(parent, QPoint(0, 0))
        width = min(_POPUP_WIDTH, parent.width() - 2 * _WINDOW_MARGIN)
        self.resize(width, 200)
        self._column.activate()
        inner = not_none(self._scroll.widget())
        available_width = self._scroll.viewport().width()
        content_height = (
            inner.heightForWidth(available_width) if inner.hasHeightForWidth() else inner.sizeHint().height()
        )
        height = min(max(content_height + 62, _MIN_HEIGHT), parent.height() - 2 * _WINDOW_MARGIN)
        x = anchor_position.x() - width - 6
        if x < _WINDOW_MARGIN:  # There is no room on the left, where it would cover the figure's name.
            x = min(anchor_position.x() + self._anchor.width() + 6, parent.width() - width - _WINDOW_MARGIN)
        y = min(max(_WINDOW_MARGIN, anchor_position.y() - 20), parent.height() - height - _WINDOW_MARGIN)
        self.setGeometry(x, y, width, height)
