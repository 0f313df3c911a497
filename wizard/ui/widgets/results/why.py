"""Explanation of a figure (formula, inputs, rules and sources), as a popup or embedded in a page."""

from __future__ import annotations

import re
from typing import Final

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, Signal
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

from wizard.documents.words import Voice
from wizard.flow.results.explaining import Explanation, Step
from wizard.model.calculation import Calculation
from wizard.ui.runtime.scheduler import Steps, Turns
from wizard.ui.text.i18n import shown, tr
from wizard.ui.theme import dress
from wizard.ui.widgets.base import button, clear, label, rule, there
from wizard.ui.widgets.origin import Origin
from wizard.ui.widgets.scroll import ScrollArea
from wizard.ui.widgets.terms import TermButton

_WIDTH: Final = 440
_EDGE: Final = 12
_LEAST_HEIGHT: Final = 120
_SIGN: Final = re.compile(r"\s*(\*\*|//|[*/+])\s*")


class Derivation(QWidget):
    """One calculation: its title, result and formula, and each input with its source."""

    def __init__(self, step: Step, voice: Voice) -> None:
        super().__init__()
        calculation = step.calculation
        result = voice.figure(calculation.result, calculation.unit)
        self.setAccessibleName(f"{shown(calculation.title)}: {result}")
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(4)
        head = QHBoxLayout()
        title, amount = label(shown(calculation.title), "label", wrap=True), label(result, "amount")
        _say_as_one(title, amount, self)
        head.addWidget(title, 1)
        head.addWidget(amount, 0, Qt.AlignmentFlag.AlignTop)
        column.addLayout(head)
        if calculation.inputs:
            column.addWidget(label(f"= {_spaced(calculation.formula)}", "formula", wrap=True))
            column.addLayout(self._inputs(calculation, voice))
        if step.rules:
            origin = Origin()
            column.addWidget(origin)
            origin.tell(*step.rules)

    def _inputs(self, calculation: Calculation, voice: Voice) -> QGridLayout:
        grid = QGridLayout()
        grid.setContentsMargins(8, 2, 0, 2)
        grid.setHorizontalSpacing(16)
        grid.setVerticalSpacing(2)
        grid.setColumnStretch(1, 1)
        for row, (name, value) in enumerate(voice.inputs(calculation)):
            named, figure = label(name, "caption"), label(value, "small", wrap=True)
            _say_as_one(named, figure, self)
            grid.addWidget(named, row, 0, Qt.AlignmentFlag.AlignTop)
            grid.addWidget(figure, row, 1)
        return grid


def _say_as_one(name: QLabel, figure: QLabel, part: QWidget) -> None:
    """Make screen readers announce a value with its name, because they skip labels as short as a number."""
    name.setAccessibleName(f"{name.text()} = {figure.text()}")
    figure.setBuddy(part)


def _spaced(formula: str) -> str:
    """Add spaces around a formula's operators so that a long formula can wrap."""
    return _SIGN.sub(lambda found: " × " if found[1] == "*" else f" {found[1]} ", formula)


class WhyCard(QFrame):
    """A popup beside the figure it explains. Escape, the Close button or a click elsewhere closes it."""

    closed = Signal()

    def __init__(self, over: QWidget) -> None:
        super().__init__(over)
        dress(self)
        self._over = over
        self.setObjectName("why")
        self.setProperty("role", "popup")
        self._from: QWidget | None = None
        self._turns = Turns(self)
        self._column = column = QVBoxLayout(self)
        column.setContentsMargins(16, 12, 4, 14)
        head = QHBoxLayout()
        self._title = label("", "heading", wrap=True)
        self.close_button = button(tr("Close"), "link", name="close-why")
        self.close_button.clicked.connect(self.dismiss)
        self.about = TermButton()
        head.addWidget(self._title, 1)
        head.addWidget(self.about)
        head.addWidget(self.close_button)
        head.setContentsMargins(0, 0, 10, 0)
        column.addLayout(head)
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

    def show_explanation(self, title: str, found: Explanation, voice: Voice) -> None:
        """Show how a figure was calculated, building the content in event-loop steps."""
        self._title.setText(title)
        self.about.tell(found.sentence, *(step.calculation.title for step in found.steps))
        self.setAccessibleName(tr("Why? {figure}", figure=title))
        self._scroll.setAccessibleName(self.accessibleName())
        self._turns.run(self._filling(found, voice))

    def _filling(self, found: Explanation, voice: Voice) -> Steps:
        """Add one calculation per event-loop step, deferring painting until all are laid out."""
        self.setUpdatesEnabled(False)
        try:
            clear(self._body)
            yield
            if found.sentence is not None and shown(found.sentence):
                self._body.addWidget(label(shown(found.sentence), "quiet", wrap=True))
            for number, step in enumerate(found.steps):
                if number or found.sentence is not None:
                    self._body.addWidget(rule())
                self._body.addWidget(Derivation(step, voice))
                yield
            if not found.steps and found.sentence is None:
                self._body.addWidget(label(tr("This figure is counted, not calculated."), "quiet", wrap=True))
            self._body.addStretch(1)
            self._place()
        finally:
            if isValid(self):
                self.setUpdatesEnabled(True)

    def open_beside(self, widget: QWidget) -> None:
        """Open to the left of ``widget`` and take the focus."""
        self._from = widget
        self._place()
        self.show()
        self.raise_()
        self._scroll.setFocus(Qt.FocusReason.PopupFocusReason)
        application = QApplication.instance()
        if application is not None:
            application.installEventFilter(self)

    def dismiss(self) -> None:
        """Close the popup and return the focus to the figure."""
        if not self.isVisible():
            return
        inside = self.isAncestorOf(QApplication.focusWidget() or self)
        self._hide()
        if inside and self._from is not None:
            self._from.setFocus(Qt.FocusReason.PopupFocusReason)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close with Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.dismiss()
        else:
            super().keyPressEvent(event)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Close when another widget is clicked or receives the focus."""
        if (
            event.type() in (QEvent.Type.MouseButtonPress, QEvent.Type.FocusIn)
            and isinstance(watched, QWidget)
            and not self._holds(watched)
        ):
            self._hide()
        return False

    def _holds(self, widget: QWidget) -> bool:
        """Return whether a widget is part of the popup or is its anchor, whose own click closes the popup."""
        return widget is self or widget is self._from or self.isAncestorOf(widget)

    def _hide(self) -> None:
        application = QApplication.instance()
        if application is not None:
            application.removeEventFilter(self)
        self._turns.stop()
        self.hide()
        self.closed.emit()

    def _place(self) -> None:
        """Place the popup left of its anchor, as tall as its content but within the window."""
        parent = self._over
        if self._from is None:
            return
        at = self._from.mapTo(parent, QPoint(0, 0))
        width = min(_WIDTH, parent.width() - 2 * _EDGE)
        self.resize(width, 200)
        self._column.activate()
        inner = there(self._scroll.widget())
        room = self._scroll.viewport().width()
        wanted = inner.heightForWidth(room) if inner.hasHeightForWidth() else inner.sizeHint().height()
        height = min(max(wanted + 62, _LEAST_HEIGHT), parent.height() - 2 * _EDGE)
        x = max(_EDGE, at.x() - width - 6)
        y = min(max(_EDGE, at.y() - 20), parent.height() - height - _EDGE)
        self.setGeometry(x, y, width, height)
