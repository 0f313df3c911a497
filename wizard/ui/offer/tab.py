"""Base class of the offer's tabs: a column of cards whose fields display the project."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.documents.wording.formatting import Formatter
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import CARD_GAP, Refreshable, show_immediately
from wizard.ui.widgets.fields.form import FieldGrid, FormField


@dataclass(frozen=True)
class DisplayedOffer:
    """The offer on screen and the formatter for its figures."""

    offer: Offer
    """The internal view while costs are shown, else the customer's."""
    formatter: Formatter
    internal: Offer


class OfferTab(QWidget):
    """One tab of the offer page. It is built in steps on first use and refreshed only by the page."""

    title: Text
    usable_without_offer = False
    """Whether the tab is shown before an offer exists."""
    fills_page = False
    """Whether the tab is as high as the page, and scrolls its own content."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.session = session
        self._fields: list[Refreshable] = []
        self.column = QVBoxLayout(self)
        self.column.setContentsMargins(0, 0, 0, 0)
        self.column.setSpacing(CARD_GAP)

    def fit_to_window(self, *, is_narrow: bool) -> None:
        """Put the right column below the left one if the window is narrow."""

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the tab's cards from top to bottom."""
        raise NotImplementedError

    def figures_widget(self) -> QWidget:
        """Return the part of the built tab that shows sizing figures."""
        return self

    def build_in_steps(self) -> WorkSteps:
        """Add the cards to the tab, one per event-loop step."""
        for card in self.create_cards():
            self.column.addWidget(card)
            apply_style_sheet(card)
            show_immediately(card)
            yield

    def add_field(self, grid: FieldGrid, add_field: FormField, span: int = 1) -> None:
        """Add a field to a grid and refresh it with the tab."""
        grid.add(add_field, span)
        self.register_refreshable(add_field)

    def register_refreshable(self, widget: Refreshable) -> None:
        """Refresh ``widget`` whenever the tab refreshes."""
        self._fields.append(widget)

    def refresh_in_steps(self, displayed: DisplayedOffer | None) -> WorkSteps:
        """Display the project and the offer, if any, in event-loop steps."""
        for field in self._fields:
            field.refresh()
        yield
        if displayed is not None:
            self.show_offer(displayed)

    def show_offer(self, displayed: DisplayedOffer) -> None:
        """Display the latest offer."""

    def show_task(self, status: str) -> None:
        """Follow a file operation; an empty status means that it has ended."""
