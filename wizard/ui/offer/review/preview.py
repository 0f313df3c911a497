"""The preview of the customer's PDF."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from wizard.flow.offer.revision_labels import is_renewable
from wizard.ui.files.ordered_offer import build_ordered_offer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.graphics.preview import PdfPreview
from wizard.ui.widgets.results.dimmer import UPDATING


class OfferPreview(PdfPreview):
    """Shows the offer that finalising writes, and so never a cost."""

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self._key: object = None
        session.result_outdated.connect(self._clear_outdated)
        session.replaced.connect(self._clear)

    def show_offer(self) -> None:
        """Render the pages again if the offer, its language or the export options have changed."""
        session = self._session
        services = session.services
        today = services.today()
        is_renewal = is_renewable(session.project, today)
        offer = None
        with suppress(*services.faults):
            offer = session.make_offer(renew=is_renewal)
        if session.is_result_outdated:
            self._clear_outdated()
            return
        if offer is None:
            self._clear()
            return
        language = services.language(session.project.customer.language)
        order = session.offer_order
        project = session.assessed_project or session.project
        saved_at = session.path

        def generate_pdf() -> bytes:
            from wizard.flow.export.sending import with_sent_files

            # The preview is a PDF, whichever formats are ticked.
            pdf_order = replace(order, kinds=("pdf",))
            complete = build_ordered_offer(services, project, today, pdf_order, "customer", renew=is_renewal)
            return services.write_pdf(complete, language, with_sent_files(order, offer, project, saved_at))

        if (key := (offer, language.code, order)) != self._key:
            self._key = key
            self.show_document(generate_pdf)

    def _clear_outdated(self) -> None:
        """Remove the pages instead of dimming them: their small print would be unreadable."""
        self._key = None
        self.clear_pages(localise(UPDATING))

    def _clear(self) -> None:
        self._key = None
        self.show_document(None)
