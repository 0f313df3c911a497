"""The translatable content of the main window, rebuilt when the language or mode changes."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QStackedWidget, QToolButton, QVBoxLayout, QWidget

from wizard.persistence.home import lost_catalogue
from wizard.ui.pages.start import StartPage
from wizard.ui.runtime.guarding import guarded
from wizard.ui.runtime.scheduler import Steps, discard
from wizard.ui.shell.actions import Actions
from wizard.ui.shell.topbar import TopBar
from wizard.ui.text.i18n import tr
from wizard.ui.theme import Mode, dress
from wizard.ui.widgets.base import there
from wizard.ui.widgets.busy import BusyBar

if TYPE_CHECKING:
    from wizard.ui.shell.find import FindBar
    from wizard.ui.shell.project_view import ProjectView
    from wizard.ui.shell.workbench import Workbench
    from wizard.ui.state.services import Outset
    from wizard.ui.state.session import Session


class Content(QWidget):
    """The top bar, the start page or project view, and the busy bar."""

    start_made = Signal(object)

    def __init__(
        self,
        outset: Outset,
        bench: Callable[[], Workbench],
        actions: Actions,
        mode: Mode,
        index: int,
        parent: QWidget,
    ) -> None:
        super().__init__(parent)
        self._outset, self._bench, self._actions = outset, bench, actions
        self._session: Session | None = None
        self._index = index
        self._view: ProjectView | None = None
        self._start: StartPage | None = None
        self._find: FindBar | None = None
        self.top, self.front, self.busy = TopBar(outset, actions, mode), QStackedWidget(), BusyBar()
        self.front.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        # A stacked widget shows its first page immediately: add an empty one, so that no half-built page appears.
        self.front.addWidget(QWidget())
        self._column = column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        for widget, stretch in ((self.top, 0), (self.front, 1), (self.busy, 0)):
            column.addWidget(widget, stretch)
        for part in (self.top, self.busy):
            dress(part)
        if (lost := lost_catalogue()) is not None:
            column.insertWidget(1, self._lost_notice(lost))

    def attach(self, session: Session) -> None:
        """Connect to a session, enabling the features that need more than the start-up services."""
        self._session = session
        self.top.attach(session)
        if self._start is not None:
            self._start.attach(session.services)

    def _lost_notice(self, path: Path) -> QWidget:
        """Build the permanent warning that the chosen catalogue is missing."""
        from wizard.ui.widgets.notice import Notice

        heading = tr("Your catalogue was not found: {path}", path=str(path))
        notice = Notice(
            "warning", heading, tr("Until it is available again, the bundled example parts and prices are used.")
        )
        choose = QToolButton()
        choose.setDefaultAction(self._actions["prices"])
        notice.body.addWidget(choose, 0, Qt.AlignmentFlag.AlignLeft)
        dress(notice)
        return notice

    # --- start page and project --------------------------------------------------------------------------------------

    @property
    def view(self) -> ProjectView:
        """The project view with its current page, created on first access."""
        view = self.made_view()
        if not view.begun:
            view.show_step(view.index)
        return view

    def made_view(self) -> ProjectView:
        """Return the project view, creating it without any pages if necessary."""
        if self._view is None:
            self._bare_view().fit(self.width())
        return self._bare_view()

    def _bare_view(self) -> ProjectView:
        """Return the project view, creating it without pages or side panel if necessary."""
        if self._view is None:
            # The pages are more than half of the program: import them only after the start page is shown.
            from wizard.ui.shell.project_view import ProjectView

            bench = self._bench()
            self._view = ProjectView(bench.session, bench.files, bench.exports, self._actions, self._index)
            self.front.addWidget(self._view)
        return self._view

    @property
    def start(self) -> StartPage:
        """The start page, created on first access."""
        if self._start is None:
            self._start = StartPage(self._outset.recent)
            if self._session is not None:
                self._start.attach(self._session.services)
            self.start_made.emit(self._start)
            self.front.addWidget(self._start)
            dress(self._start)
        return self._start

    @property
    def at_start(self) -> bool:
        """Whether the start page is shown."""
        return self._start is not None and self.front.currentWidget() is self._start

    @property
    def index(self) -> int:
        """The index of the current or last shown step."""
        return self._index if self._view is None else self._view.index

    def search(self) -> None:
        """Start a search in the current page."""
        if self._find is None:
            # Rarely used, so created on demand.
            from wizard.ui.shell.find import FindBar

            self._find = FindBar()
            self._column.addWidget(self._find)
            dress(self._find)
        page = self.front.currentWidget() if self.at_start else self.view.stack.currentWidget()
        self._find.search_in(there(page))

    def say(self, words: str) -> None:
        """Show a message in the status line below the pages."""
        if self._view is not None:
            self._view.say(words)

    def show_saved(self, words: str) -> None:
        """Show when the project was last autosaved."""
        if self._view is not None:
            self._view.rail.show_saved(words)

    def finish(self) -> None:
        """Wait for the start page's background work, before this widget is deleted."""
        if self._start is not None:
            self._start.finish()

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Hide the side panel if there is no room for it."""
        super().resizeEvent(event)
        if self._view is not None:
            self._view.fit(self.width())

    # --- rebuilding -------------------------------------------------------------------------------------------------

    def stands_for(self, other: Content) -> bool:
        """Return whether the page that ``other`` shows is ready here too."""
        if other.at_start:
            return self._start is not None
        return self._view is not None and self._view.index == other.index and self._view.prepared(other.index)

    def let_go(self) -> Steps:
        """Delete the pages one per step: deleting all at once takes as long as building the largest."""
        if self._view is not None:
            for page in self._view.pages.values():
                discard(page)
                yield

    def follow(self, other: Content) -> Steps:
        """Build and show the page that ``other`` shows."""
        if other.at_start:
            start = self.start
            yield
            self.front.setCurrentWidget(start)
        else:
            view = self._bare_view()
            yield
            yield from view.beside(self.width())
            yield
            self.front.setCurrentWidget(view)
            yield
            yield from view.prepare(other.index)
            view.show_step(other.index)
        yield
