"""Which document is selected, and the files of each one but the offer, whose order the session has."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Any, Final, get_args

from wizard.documents.offer.editions import DocumentKind
from wizard.flow.document_defaults import save_chosen_chapters
from wizard.flow.export_options import Order, order_for_document
from wizard.model.inputs.offer_terms import OfferMode
from wizard.model.values.faults import Fault
from wizard.ui.state.services import Services

_SETTING: Final = "export_document"


class DocumentSelection:
    """The formats outlast a project; the selection and the chapters do not."""

    def __init__(self, services: Services) -> None:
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

    def change_order(self, mode: OfferMode, **changes: Any) -> None:
        """Change the files of the current document."""
        order = replace(self.order_of(self.current), **changes)
        self._orders[self.current] = order
        if "chapters" in changes:
            with suppress(Fault):  # if the settings cannot be saved, the choice still applies to this project
                save_chosen_chapters(order, mode)

    def start_project(self) -> None:
        """Forget the selection. The next annex has the saved chapters, or else those of a bid."""
        self.is_chosen = False
        self._orders = {document: replace(order, chapters=None) for document, order in self._orders.items()}
