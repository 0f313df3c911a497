"""The buttons that keep the seller's details and margin for the next offers."""

from __future__ import annotations

from decimal import Decimal

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.flow.offer.usual_terms import USUAL_MARGIN_SETTING, details_to_remember, read_usual_margin
from wizard.ui.runtime.worker import run_and_wait
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_button, create_label, set_style_property


class _RememberButton(QWidget):
    """A button, and its outcome until the project changes."""

    def __init__(self, session: Session, text: str, name: str) -> None:
        super().__init__()
        self._session = session
        self.button = create_button(text, name=name)
        self._status = create_label("", "caption", wrap=True)
        self._status.hide()
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.button, 0, Qt.AlignmentFlag.AlignLeft)
        column.addWidget(self._status)
        session.project_changed.connect(self._status.hide)

    def show_button(self, *, is_shown: bool) -> None:
        """Show or hide the button. An outcome stays in view."""
        self.button.setVisible(is_shown)
        self.setVisible(is_shown or not self._status.isHidden())

    def _report(self, message: str, role: str = "caption") -> None:
        self._status.setText(message)
        set_style_property(self._status, "role", role)
        self._status.show()
        announce(message)


class RememberDetails(_RememberButton):
    """Saves details of the offer in the branding."""

    saved = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Remember for next projects"), "remember-vendor")
        self._names: set[str] = set()
        self.button.clicked.connect(self._save)

    def offer_details(self, names: set[str]) -> None:
        """Offer to save these fields, if that changes the branding."""
        self._names = names
        project = self._session.project
        usual = self._session.services.vendor_details(project.customer.language)
        self.button.setEnabled(details_to_remember(project.offer, names).over(usual).model_dump() != usual.model_dump())

    def _save(self) -> None:
        services = self._session.services
        project = self._session.project
        details = details_to_remember(project.offer, self._names)
        result = run_and_wait(
            lambda: services.load_branding().remember_particulars(details, project.customer.language), services.faults
        )
        if result.bug_trace is not None:
            self._session.bug_found.emit(result.bug_trace)
        elif result.fault is not None:
            self._report("\n".join(error_lines(result.fault, i18n.current_language())), "error")
        else:
            self._report(tr("Saved in your branding. New projects start with these details."))
            self.offer_details(self._names)
            self.saved.emit()


class RememberMargin(_RememberButton):
    """Saves the offer's margin as the usual one, or forgets that."""

    def __init__(self, session: Session, *, only_first: bool = False) -> None:
        """With ``only_first``, the button shows only while no margin is saved, and not for a bid."""
        super().__init__(session, tr("Usual margin"), "remember-margin")
        self._only_first = only_first
        self._new_margin: Decimal | None = None
        self.button.clicked.connect(self._save)

    def refresh(self) -> None:
        """Offer what would change the saved margin."""
        terms = self._session.project.offer
        saved = read_usual_margin(self._session.services.preferences.get(USUAL_MARGIN_SETTING))
        margin = terms.usual_margin_percent if terms.margin_percent is None else terms.margin_percent
        self._new_margin = None if margin == saved else margin
        text = tr("Forget the usual margin")
        if self._new_margin is not None:
            text = tr("Remember {percent:number} % as the usual margin", percent=self._new_margin)
        self.button.setText(text)
        self.button.setAccessibleName(text)
        has_choice = margin is not None or saved is not None
        if self._only_first:
            has_choice = margin is not None and saved is None and terms.mode != "tender"
        self.show_button(is_shown=has_choice and self._session.shows_costs)

    def _save(self) -> None:
        preferences = self._session.services.preferences
        if self._new_margin is None:
            preferences.set(USUAL_MARGIN_SETTING, "")
            self._report(tr("New projects start without a margin."))
        else:
            preferences.set(USUAL_MARGIN_SETTING, f"{self._new_margin:f}")
            self._report(tr("New projects start with this margin."))
        self.refresh()
