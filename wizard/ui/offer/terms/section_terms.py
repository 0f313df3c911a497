"""Terms for individual sections of the offer, in a table below the offer-wide terms."""

from __future__ import annotations

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.inputs.offer_terms import KEPT_HEADING
from wizard.model.sales.offer import OfferView
from wizard.ui.offer.tab import DisplayedOffer
from wizard.ui.offer.terms.sections_model import OfferSectionsModel
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.tables.editable_records import EditableRecordsView, RejectedInputNotice


class SectionTermsPanel(QWidget):
    """The table of sections, with its rejected input listed below."""

    def __init__(self, session: Session, title: str, view: OfferView) -> None:
        super().__init__()
        self._model = OfferSectionsModel(session, view)
        self.table = EditableRecordsView(session, tr("Offer sections"), self._model, stretch=0)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(create_label(title, "label"))
        column.addWidget(self.table)
        column.addWidget(RejectedInputNotice(session, self._model.path))

    def show_offer(self, displayed: DisplayedOffer) -> None:
        """Show the sections of an offer."""
        self._model.set_formatter(displayed.formatter)
        self.table.show_records(tuple(group for group in displayed.offer.groups if group.key != KEPT_HEADING))
