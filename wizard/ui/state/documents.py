"""Which document is selected, and the files of each one."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final, get_args

from PySide6.QtCore import QObject, Signal

from wizard.documents.offer.editions import DocumentKind
from wizard.flow.document_defaults import save_chosen_chapters, save_column_layout
from wizard.flow.export_options import (
    DEFAULT_ORDER,
    Order,
    describe_unfit_for_renewal,
    order_for_bid,
    order_for_document,
)
from wizard.model.inputs.offer_terms import OfferMode
from wizard.model.values.faults import Fault
from wizard.ui.state.services import Services
from wizard.ui.state.tender_files import TenderFiles

if TYPE_CHECKING:
    from wizard.tender.service import PreparedBid

_SETTING: Final = "export_document"


def _without_pictures(order: Order) -> Order:
    return replace(order, kinds=tuple(kind for kind in order.kinds if not describe_unfit_for_renewal(None, (kind,))))


class DocumentSelection(QObject):
    """The formats outlast a project; the selection and the chapters do not."""

    order_changed = Signal()

    def __init__(
        self, services: Services, tender: TenderFiles, offer_mode: Callable[[], OfferMode], parent: QObject
    ) -> None:
        super().__init__(parent)
        self._tender = tender
        self._offer_mode = offer_mode
        self.order = DEFAULT_ORDER
        """The options of the offer's files. Each other document has an order of its own."""
        self._preferences = services.preferences
        self.current: DocumentKind = "bill"
        self.is_chosen = False
        """Whether the user chose or worked on it in this project."""
        self._orders: dict[DocumentKind, Order] = {}

    def choose(self, document: DocumentKind) -> None:
        """Select a document for the rest of this project."""
        self.current = document
        self.is_chosen = True

    @property
    def last_saved(self) -> DocumentKind:
        """The document that was saved last, in any project."""
        documents: tuple[DocumentKind, ...] = get_args(DocumentKind)
        return next((document for document in documents if document == self._preferences.get(_SETTING)), "bill")

    def remember(self, document: DocumentKind) -> None:
        """Record that a document has been saved."""
        self._preferences.set(_SETTING, document)

    def order_of(self, document: DocumentKind) -> Order:
        """Return the files of a document. The saved ERP columns belong to the offer."""
        return self._orders.get(document) or order_for_document(Order(columns=""), document)

    @property
    def bid_to_send(self) -> PreparedBid | None:
        """The answered requirement list that goes out with the offer, as long as that is a bid."""
        return self._tender.bid if self._offer_mode() == "tender" else None

    @property
    def offer_order(self) -> Order:
        """The files of the offer, as they are previewed and finalised."""
        return self.order if self.bid_to_send is None else order_for_bid(self.order)

    @property
    def selected_order(self) -> Order:
        """The files of the selected document."""
        return self.offer_order if self.current == "offer" else self.order_of(self.current)

    def set_order(self, **changes: Any) -> None:
        """Change the options of the offer's files. Chapters and columns are saved for later offers."""
        self.order = replace(self.order, **changes)
        with suppress(Fault):  # if the settings cannot be saved, the choice still applies to this offer
            if "chapters" in changes:
                save_chosen_chapters(self.order, self._offer_mode())
            if "columns" in changes:
                save_column_layout(changes["columns"])
        self.order_changed.emit()

    def change_selected_order(self, **changes: Any) -> None:
        """Change the files of the selected document, and of no other."""
        self.is_chosen = True
        if self.current == "offer":
            self.set_order(**changes)
            return
        order = replace(self.order_of(self.current), **changes)
        self._orders[self.current] = order
        if "chapters" in changes:
            with suppress(Fault):  # if the settings cannot be saved, the choice still applies to this project
                save_chosen_chapters(order, self._offer_mode())
        self.order_changed.emit()

    def limit_to_renewal(self) -> None:
        """Deselect the documents and formats that an offer without a design does not have."""
        if describe_unfit_for_renewal(self.current, ()) is not None:
            self.current = "offer"
        self.order = _without_pictures(self.order)
        self._orders = {document: _without_pictures(order) for document, order in self._orders.items()}

    def start_project(self) -> None:
        """Forget the selection. The next document has the saved chapters, or else those of a bid or a revision."""
        self.is_chosen = False
        self.order = replace(self.order, chapters=None)
        self._orders = {document: replace(order, chapters=None) for document, order in self._orders.items()}
