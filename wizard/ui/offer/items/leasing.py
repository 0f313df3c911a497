"""The panel for a lessor's factor and term."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.sales.leasing import lease_of
from wizard.model.sales.offer import Offer
from wizard.offer.checks.recurring import describe_leasing_doubt
from wizard.offer.editing.usual_terms import USUAL_LEASING_SETTING, leasing_setting
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_button, create_label, show_text
from wizard.ui.widgets.fields.project_fields import ProjectFields


class LeasingFields(QWidget):
    """The two fields, the rate that they give, and the links that remember them."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._fields = ProjectFields(session, "offer.leasing_factor_percent", "offer.leasing_months", columns=1)
        self._doubt = create_label("", "small", wrap=True)
        self._doubt.setProperty("level", "warning")
        self._result = create_label("", "caption", wrap=True)
        self._remember = create_button(tr("Remember for new projects"), "link", name="remember-leasing")
        self._remember.clicked.connect(self._remember_terms)
        self._forget = create_button(tr("Forget the remembered terms"), "link", name="forget-leasing")
        self._forget.clicked.connect(self._forget_terms)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        for widget in (self._fields, self._doubt, self._result):
            column.addWidget(widget)
        for button in (self._remember, self._forget):
            column.addWidget(button, 0, Qt.AlignmentFlag.AlignLeft)

    def show_offer(self, offer: Offer | None) -> None:
        """Show the terms, and what page 1 says with them."""
        self._fields.refresh()
        lease = None if offer is None else lease_of(offer)
        result = ""
        if offer is not None and lease is not None:
            result = localise(lease.describe(lambda net: f"{current_language().money(net)} {offer.currency}"))
        elif self._session.project.offer.mode == "tender":
            result = tr("A bid shows no leasing rate.")
        show_text(self._result, result)
        show_text(self._doubt, "" if offer is None else localise(describe_leasing_doubt(offer)))
        self._show_links()

    def _show_links(self) -> None:
        saved = self._session.services.preferences.get(USUAL_LEASING_SETTING)
        self._remember.setVisible(leasing_setting(self._session.project.offer) not in ("", saved))
        self._forget.setVisible(bool(saved))

    def _remember_terms(self) -> None:
        self._save(leasing_setting(self._session.project.offer), tr("New projects start with these leasing terms."))

    def _forget_terms(self) -> None:
        self._save("", tr("New projects start without leasing."))

    def _save(self, setting: str, message: str) -> None:
        self._session.services.preferences.set(USUAL_LEASING_SETTING, setting)
        self.focusPreviousChild()  # The clicked link disappears.
        self._show_links()
        announce(message)
