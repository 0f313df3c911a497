"""Placeholder for a result that is not available yet, with the reason and a link to the incomplete step."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout

from wizard.ui.state import step_status
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, create_button, create_label


def is_first_result_pending(session: Session) -> bool:
    """Return whether the project can be sized and its first assessment is still being computed."""
    return session.assessment is None and session.busy and not session.sizing.faults and session.project.can_be_sized


def explain_missing_result(session: Session, fallback: str) -> str:
    """Return why there is no result: an error, a running computation, or else ``fallback``."""
    return session.sizing.error_text() or (tr("Calculating …") if is_first_result_pending(session) else fallback)


class MissingResultCard(Card):
    """A message and a button that leads to the first step blocking the sizing."""

    step_chosen = Signal(object)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._reason_label = create_label("", "quiet", wrap=True)
        self.button = create_button("", name="to-missing")
        self.button.clicked.connect(self._on_clicked)
        self.add(self._reason_label)
        row = QHBoxLayout()
        self.rate_button = create_button(tr("Enter the exchange rate …"), name="missing-rate")
        self.rate_button.clicked.connect(session.navigation.prices_requested)
        row.addWidget(self.button)
        row.addWidget(self.rate_button)
        row.addStretch(1)
        self.body.addLayout(row)

    def show_reason(self, reason: str) -> None:
        """Show why there is no result."""
        self._reason_label.setText(reason)
        self.rate_button.setVisible(self._session.sizing.lacks_rate)
        blocked = step_status.first_blocked_step(self._session)
        self.button.setVisible(blocked is not None)
        if blocked is not None:
            self.button.setText(tr("Go to “{step}”", step=localise(blocked.title)))

    def _on_clicked(self) -> None:
        blocked = step_status.first_blocked_step(self._session)
        if blocked is not None:
            self.step_chosen.emit(blocked.id)
