"""The question how often an article is charged, if its description leaves that open."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QHBoxLayout, QPushButton, QWidget

from wizard.model.inputs.offer_terms import Billing
from wizard.model.labels.names import BILLING_LABELS
from wizard.model.values.text import Text
from wizard.ui.text.i18n import localise
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_button, create_label

_STEPS: Final = {Qt.Key.Key_Tab: 1, Qt.Key.Key_Right: 1, Qt.Key.Key_Backtab: -1, Qt.Key.Key_Left: -1}


class BillingQuestion(QWidget):
    """One sentence, and a button for each kind of billing."""

    answered = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self.label = create_label("", "label", wrap=True)
        self.installEventFilter(self)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self.label, 1)
        self.buttons: dict[Billing, QPushButton] = {}
        for billing, title in BILLING_LABELS.items():
            button = create_button(localise(title), name=f"billing-{billing}")
            button.clicked.connect(partial(self._answer, billing))
            button.installEventFilter(self)
            row.addWidget(button)
            self.buttons[billing] = button

    def ask(self, question: Text) -> None:
        """Show a question. It takes the focus itself, so that a second Enter does not answer it."""
        self.label.setText(localise(question))
        self.show()
        self.setFocus()
        announce(self.label.text())

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Move between the answers and choose one. The menu would otherwise take these keys for its entries."""
        if event.type() is not QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            if isinstance(watched, QPushButton):
                watched.click()
            return True
        step = _STEPS.get(Qt.Key(event.key()))
        if step is None:
            return False
        buttons = list(self.buttons.values())
        position = buttons.index(watched) + step if isinstance(watched, QPushButton) else 0
        buttons[position % len(buttons)].setFocus()
        return True

    def _answer(self, billing: Billing, _is_checked: bool = False) -> None:
        self.answered.emit(billing)
