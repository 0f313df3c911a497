"""Base class of the offer's tabs: a column of cards whose fields display the project."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.documents.words import Voice
from wizard.model.offer import Offer
from wizard.model.text import Text
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.theme import dress
from wizard.ui.widgets.base import GAP
from wizard.ui.widgets.fields.form import Field, Grid


@dataclass(frozen=True)
class Shown:
    """The offer on screen and the formatter for its figures."""

    offer: Offer
    voice: Voice


class Tab(QWidget):
    """One tab of the offer page. It is built in steps on first use and refreshed only by the page."""

    title: Text
    works_alone = False
    """Whether the tab is shown before an offer exists."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.session = session
        self._fields: list[Field] = []
        self.column = QVBoxLayout(self)
        self.column.setContentsMargins(0, 0, 0, 0)
        self.column.setSpacing(GAP)

    def cards(self) -> Iterator[QWidget]:
        """Yield the tab's cards from top to bottom."""
        raise NotImplementedError

    def build(self) -> Steps:
        """Add the cards to the tab, one per event-loop step."""
        for card in self.cards():
            self.column.addWidget(card)
            dress(card)
            yield

    def field(self, grid: Grid, field: Field, span: int = 1) -> None:
        """Add a field to a grid and refresh it with the tab."""
        grid.add(field, span)
        self._fields.append(field)

    def showing(self, shown: Shown | None) -> Steps:
        """Display the project and the offer, if any, in event-loop steps."""
        for field in self._fields:
            field.refresh()
        yield
        if shown is not None:
            self.show_offer(shown)

    def show_offer(self, shown: Shown) -> None:
        """Display the latest offer."""
