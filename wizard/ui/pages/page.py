"""Base class of all pages: a title and a scrolling column of cards that display the project."""

from __future__ import annotations

from collections.abc import Iterator
from time import perf_counter
from typing import Final, Protocol

from PySide6.QtCore import Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.flow.guided.hints import HINTS, unseen, with_seen
from wizard.model.text import Text
from wizard.ui.runtime.guarding import guarded
from wizard.ui.runtime.scheduler import Steps, Turns
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown
from wizard.ui.theme import SCROLL_BAR, dress
from wizard.ui.widgets.base import GAP, FirstUse, label, show_now
from wizard.ui.widgets.fields.form import Field, Grid
from wizard.ui.widgets.scroll import ScrollPage

READABLE: Final = 960
"""Maximum width of plain-language pages; any wider and the answers would be too far apart."""
SIDE: Final = 24
"""Horizontal margin of a page's content, including the scroll bar."""

_SLICE_SECONDS: Final = 0.01
"""Time budget of one refresh step; a widget that has started refreshing always finishes."""


class Part(Protocol):
    """A widget on a page that displays part of the project."""

    def refresh(self) -> None:
        """Display the current state of the project."""


class Page(ScrollPage):
    """The page of one wizard step. It builds and refreshes in event-loop steps, and only while visible."""

    shows_assessment = False
    step_requested = Signal(object)
    """Emitted with the id of the step that the user wants to open."""

    def __init__(self, session: Session, title: Text, lead: Text) -> None:
        super().__init__()
        self.session = session
        self._parts: list[Part] = []
        self.stale = True
        self.made = False
        self.turns = Turns(self)
        inner = QWidget()
        inner.setObjectName("page")
        self.column = QVBoxLayout(inner)
        self.column.setContentsMargins(SIDE, 20, SIDE - SCROLL_BAR, 24)
        self.column.setSpacing(GAP)
        self.title = label(shown(title), "title", wrap=True)
        self.lead = label(shown(lead), "lead", wrap=True)
        self.head = head = QWidget()
        lines = QVBoxLayout(head)
        lines.setContentsMargins(0, 0, 0, 0)
        lines.setSpacing(4)
        self.title_row = QHBoxLayout()
        self.title_row.addWidget(self.title, 1)
        lines.addLayout(self.title_row)
        lines.addWidget(self.lead)
        self.setWidget(inner)
        self.add(head)
        dress(self.verticalScrollBar())
        self.setAccessibleName(shown(title))
        session.project_changed.connect(self._on_changed)
        if self.shows_assessment:
            session.assessed.connect(self._on_changed)

    def cards(self) -> Iterator[QWidget]:
        """Yield the page's cards from top to bottom."""
        raise NotImplementedError

    def build(self) -> Steps:
        """Add the cards to the page, one per event-loop step."""
        for card in self.cards():
            self.add(card)
            yield
        self.column.addStretch(1)
        self.made = True

    def explain(self, step: str) -> None:
        """Show the step's introductory hint, unless the user has already dismissed it."""
        choices = self.session.services.choices
        if step in HINTS and unseen(choices.get("seen"), step):
            hint = FirstUse(HINTS[step])
            hint.read.connect(lambda: choices.set("seen", with_seen(choices.get("seen"), step)))
            self.column.insertWidget(self.column.indexOf(self.head) + 1, hint)
            dress(hint)

    def add(self, widget: QWidget, stretch: int = 0) -> None:
        """Append a card to the page."""
        self.column.addWidget(widget, stretch)
        dress(widget)
        show_now(widget)

    def follow(self, part: Part) -> None:
        """Refresh ``widget`` whenever the page refreshes."""
        self._parts.append(part)

    def field(self, grid: Grid, field: Field, span: int = 1) -> None:
        """Add a field to a grid and refresh it with the page."""
        grid.add(field, span)
        self.follow(field)

    def say_lead(self, words: str) -> None:
        """Set the introductory text below the title; empty text hides it."""
        self.lead.setText(words)
        self.lead.setVisible(bool(words))

    def keep_readable(self) -> None:
        """Limit the content to a readable width and centre it in wide windows."""
        self.keep_narrow(READABLE - SCROLL_BAR)

    def showing(self) -> Steps:
        """Display the current project, yielding to the event loop whenever the time budget is used up."""
        began = perf_counter()
        for part in self._parts:
            part.refresh()
            if perf_counter() - began > _SLICE_SECONDS:
                yield
                began = perf_counter()

    def catch_up(self) -> Steps:
        """Run the refresh steps; if they are interrupted, mark the page stale so that it refreshes when next shown."""
        self.stale = False
        try:
            yield from self.showing()
        except BaseException:
            self.stale = True
            raise

    def refresh(self) -> None:
        """Start a refresh; its first step runs immediately."""
        self.turns.run(self.catch_up())

    @property
    def live(self) -> bool:
        """Whether the page is built and visible, or about to become visible."""
        return self.made and self.isVisible()

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        """Refresh if the project changed while the page was hidden."""
        if self.stale and self.made:
            self.refresh()
        super().showEvent(event)

    def _on_changed(self) -> None:
        if self.live:
            self.refresh()
        else:
            self.stale = True
