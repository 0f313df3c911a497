"""The link that keeps the seller's details and terms for the next offers."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS, Particulars
from wizard.offer.editing.usual_terms import details_to_remember
from wizard.ui.runtime.worker import run_and_wait
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_button, create_label, set_style_property


class RememberDetails(QWidget):
    """Saves details of the offer in the branding, and shows the outcome until the project changes."""

    saved = Signal()

    def __init__(self, session: Session, name: str) -> None:
        super().__init__()
        self._session = session
        self._details: Callable[[], Particulars] = lambda: EMPTY_PARTICULARS
        self.button = create_button(tr("Save for new projects"), "link", name=name)
        self.button.clicked.connect(self._save)
        self._status = create_label("", "caption", wrap=True)
        self._status.hide()
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.button, 0, Qt.AlignmentFlag.AlignLeft)
        column.addWidget(self._status)
        session.project_changed.connect(self._status.hide)

    def _report(self, message: str, role: str = "caption") -> None:
        self._status.setText(message)
        set_style_property(self._status, "role", role)
        self._status.show()
        announce(message)

    def offer_details(self, names: set[str]) -> None:
        """Offer to save these fields, if that changes the branding."""
        self._details = lambda: details_to_remember(self._session.project.offer, names)
        self._show_button()

    def offer_particulars(self, details: Particulars) -> None:
        """Offer to save details that are no fields of the offer, if that changes the branding."""
        self._details = lambda: details
        self._show_button()

    def _show_button(self) -> None:
        usual = self._session.services.vendor_details(self._session.project.customer.language)
        self.button.setVisible(self._details().over(usual).model_dump() != usual.model_dump())

    def _save(self) -> None:
        services = self._session.services
        project = self._session.project
        details = self._details()
        result = run_and_wait(
            lambda: services.load_branding().remember_particulars(details, project.customer.language), services.faults
        )
        if result.bug_trace is not None:
            self._session.bug_found.emit(result.bug_trace)
        elif result.fault is not None:
            self._report("\n".join(error_lines(result.fault, i18n.current_language())), "error")
        else:
            self._report(tr("Saved in your branding. New projects start with these details."))
            self._show_button()
            self.saved.emit()
