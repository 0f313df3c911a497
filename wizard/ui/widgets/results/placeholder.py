"""Placeholder for a result that is not available yet, with the reason and a link to the incomplete step."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout

from wizard.ui.state import step_status
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Card, button, label


def first_is_awaited(session: Session) -> bool:
    """Return whether the project has a workload and its first assessment is still being computed."""
    return session.assessment is None and session.busy and not session.faults and bool(session.project.workload.groups)


def why_none(session: Session, otherwise: str) -> str:
    """Return why there is no result: an error, a running computation, or else ``fallback``."""
    return session.why_not() or (tr("Calculating …") if first_is_awaited(session) else otherwise)


class Missing(Card):
    """A message and a button that leads to the first step blocking the sizing."""

    step_chosen = Signal(object)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._words = label("", "quiet", wrap=True)
        self.button = button("", name="to-missing")
        self.button.clicked.connect(self._on_clicked)
        self.add(self._words)
        row = QHBoxLayout()
        row.addWidget(self.button)
        row.addStretch(1)
        self.body.addLayout(row)

    def tell(self, words: str) -> None:
        """Show why there is no result."""
        self._words.setText(words)
        blocked = step_status.first_blocked(self._session)
        self.button.setVisible(blocked is not None)
        if blocked is not None:
            title = blocked.plain if self._session.plain else blocked.title
            self.button.setText(tr("Go to “{step}”", step=shown(title)))

    def _on_clicked(self) -> None:
        blocked = step_status.first_blocked(self._session)
        if blocked is not None:
            self.step_chosen.emit(blocked.id)
