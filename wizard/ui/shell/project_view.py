"""The project view: step rail, current page, sizing panel and navigation footer."""

from __future__ import annotations

from collections.abc import Callable, Generator
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QToolButton, QVBoxLayout, QWidget

from wizard.flow.guided.steps import STEPS, StepId
from wizard.ui.files.commands import Files
from wizard.ui.files.exports import Exports
from wizard.ui.pages.availability import AvailabilityPage
from wizard.ui.pages.backup import BackupPage
from wizard.ui.pages.budget import BudgetPage
from wizard.ui.pages.customer import CustomerPage
from wizard.ui.pages.hand_over import HandOverPage
from wizard.ui.pages.offer import OfferPage
from wizard.ui.pages.page import READABLE, SIDE, Page
from wizard.ui.pages.plain import PLAIN_PAGES, PlainPage
from wizard.ui.pages.plain_result import PlainResultPage
from wizard.ui.pages.recommendation import RecommendationPage
from wizard.ui.pages.sites import SitesPage
from wizard.ui.pages.storage import StoragePage
from wizard.ui.pages.workload import WorkloadPage
from wizard.ui.runtime.scheduler import Steps, Turns
from wizard.ui.shell.actions import Actions
from wizard.ui.shell.change_summary import Changing
from wizard.ui.shell.panel import Panel
from wizard.ui.shell.price_line import SoFar, Total
from wizard.ui.shell.rail import Rail
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tip
from wizard.ui.text.screen_reader import say
from wizard.ui.theme import dress
from wizard.ui.widgets.base import FirstUse, label
from wizard.ui.widgets.results.figure import Cut
from wizard.ui.widgets.stack import PageStack
from wizard.ui.widgets.tab_order import put_in_order

_PAGES: Final[dict[StepId, Callable[[Session], Page]]] = {
    StepId.CUSTOMER: CustomerPage,
    StepId.WORKLOAD: WorkloadPage,
    StepId.SITES: SitesPage,
    StepId.AVAILABILITY: AvailabilityPage,
    StepId.STORAGE: StoragePage,
    StepId.BACKUP: BackupPage,
    StepId.BUDGET: BudgetPage,
    StepId.RECOMMENDATION: RecommendationPage,
    StepId.OFFER: OfferPage,
}
_PLAIN: Final[dict[StepId, Callable[[Session], Page]]] = {
    **PLAIN_PAGES,
    StepId.RECOMMENDATION: PlainResultPage,
    StepId.OFFER: HandOverPage,
}
_NARROW: Final = 1080
"""Below this window width the sizing panel is hidden."""
_ROOMY: Final = 1340
"""From this window width on, the PDF preview is shown next to the offer."""
_BESIDE: Final = {"term", "link"}
"""Roles of buttons that never get a page's initial focus."""


class ProjectView(QWidget):
    """The nine wizard steps of one project. Rebuilt when the language or mode changes."""

    def __init__(self, session: Session, files: Files, exports: Exports, actions: Actions, index: int) -> None:
        super().__init__()
        self._session, self._files, self._exports, self._actions = session, files, exports, actions
        self._index = index
        self.turns = Turns(self)
        self._room = 0
        self._panel: Panel | None = None
        self._changing = Changing(session, self)
        self.rail = Rail(session)
        self.pages: dict[StepId, Page] = {}
        self.stack = PageStack()
        middle = QVBoxLayout()
        middle.setSpacing(0)
        middle.addWidget(self.stack, 1)
        footer = self._footer()
        middle.addWidget(footer)
        self._body = body = QHBoxLayout(self)
        body.setContentsMargins(0, 0, 0, 0)
        body.setSpacing(0)
        body.addWidget(self.rail)
        body.addLayout(middle, 1)
        for part in (self.rail, footer):
            dress(part)
        self.rail.chosen.connect(self.go_to)

    @property
    def panel(self) -> Panel:
        """The sizing panel, created when first needed."""
        return self._panel or self._place(Panel(self._session, self._changing))

    def beside(self, width: int) -> Steps:
        """Build the sizing panel if a window of this width has room for it."""
        if self._panel is None and self._has_room(width):
            made = Panel(self._session, self._changing)
            yield
            if self._panel is None:
                self._place(made)
                yield
        self.fit(width)

    def _place(self, made: Panel) -> Panel:
        self._panel = made
        made.fit(self._room)
        made.hide()
        # The offer preview may be further to the right.
        self._body.insertWidget(2, made)
        dress(made)
        made.findings_requested.connect(self._on_findings)
        return made

    def _footer(self) -> QWidget:
        footer = QWidget()
        footer.setObjectName("footer")
        footer.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        # Align with the page above, whose width is limited in plain mode.
        line = QWidget()
        if self._session.plain:
            line.setMaximumWidth(READABLE)
        whole = QHBoxLayout(footer)
        whole.setContentsMargins(0, 0, 0, 0)
        whole.addWidget(line)
        row = QHBoxLayout(line)
        row.setContentsMargins(SIDE, 8, SIDE, 8)
        self.back_button, self.next_button = QToolButton(), QToolButton()
        for made, name in ((self.back_button, "back"), (self.next_button, "next")):
            made.setDefaultAction(self._actions[name])
            made.setAccessibleName(self._actions[name].text())
            made.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.next_button.setProperty("role", "primary")
        row.addWidget(self.back_button)
        row.addWidget(self._words(), 1)
        row.addWidget(self.next_button)
        return footer

    def _words(self) -> QWidget:
        """Build the labels between the buttons: the price, and below it the status message."""
        words = QWidget()
        lines = QVBoxLayout(words)
        lines.setContentsMargins(0, 0, 0, 0)
        lines.setSpacing(0)
        self.so_far = SoFar(self._session) if self._session.plain else None
        self.total = None if self._session.plain else Total(self._session)
        for line in (self.so_far, self.total):
            if line is not None:
                lines.addWidget(line)
        # Without the estimate label there is room to wrap onto a second line.
        self.status = label("", "caption", wrap=True) if self.so_far is None else label("", "caption", made=Cut())
        self.status.setAlignment(Qt.AlignmentFlag.AlignCenter)
        lines.addWidget(self.status)
        self.say("")
        self._session.project_changed.connect(self._on_project)
        return words

    # --- pages -------------------------------------------------------------------------------------------------------

    def _make(self, step: StepId) -> Generator[None, None, Page]:
        """Build the page of a step; if building is interrupted, it starts again when the page is next needed."""
        page = (_PLAIN if self._session.plain else _PAGES)[step](self._session)
        yield from self.stack.making(page, page.build())
        if not self._session.plain:
            page.explain(step)
        self.pages[step] = page
        self._connect(page)
        return page

    def _connect(self, page: Page) -> None:
        files = self._files
        page.step_requested.connect(self.go_to_step)
        if isinstance(page, HandOverPage):
            self._connect_hand_over(page)
        if isinstance(page, PlainPage | WorkloadPage):
            page.import_requested.connect(files.import_inventory)
        if isinstance(page, WorkloadPage):
            page.reading_chosen.connect(files.read_again)
            page.columns_requested.connect(files.show_columns)
            page.list_asked.connect(files.show_pasted)
        if isinstance(page, OfferPage):
            self._connect_offer(page)

    def _connect_hand_over(self, page: HandOverPage) -> None:
        files, exports = self._files, self._exports
        page.save_requested.connect(exports.save_answers)
        page.report_requested.connect(exports.export)
        page.offer_requested.connect(self._actions["plain"].trigger)
        page.folder_requested.connect(exports.show_folder)
        files.busy_changed.connect(page.show_busy)
        exports.exported.connect(page.show_written)
        exports.answers_saved.connect(page.show_answers)

    def _connect_offer(self, page: OfferPage) -> None:
        files, exports = self._files, self._exports
        page.export_requested.connect(exports.export)
        page.send_requested.connect(exports.send)
        page.again_requested.connect(exports.write_again)
        page.cancel_requested.connect(exports.cancel)
        page.folder_requested.connect(exports.show_folder)
        page.file_requested.connect(exports.pick)
        exports.progress_changed.connect(page.show_progress)
        files.busy_changed.connect(page.show_busy)
        exports.exported.connect(page.show_written)
        page.show_written(exports.written)
        # The preview is created with the offer page.
        page.preview.hide()
        self._body.addWidget(page.preview)
        dress(page.preview)

    # --- steps -------------------------------------------------------------------------------------------------------

    @property
    def index(self) -> int:
        """The zero-based index of the current step."""
        return self._index

    @property
    def step(self) -> StepId:
        """The step that is shown."""
        return STEPS[self._index].id

    @property
    def begun(self) -> bool:
        """Whether a page exists or is being built."""
        return bool(self.pages) or self.turns.busy

    def go_to(self, index: int) -> None:
        """Show a step and put the focus on its first control."""
        self._begin(index)
        self.turns.run(self._arrive(index, focus=True))
        if self.turns.busy:
            self.stack.await_page(shown(STEPS[index].title))

    def go_to_step(self, step: StepId) -> None:
        """Show a step by its id."""
        self.go_to([known.id for known in STEPS].index(step))

    def go_on(self) -> None:
        """Show the next step."""
        self.go_to(min(self._index + 1, len(STEPS) - 1))

    def go_back(self) -> None:
        """Show the step before."""
        self.go_to(max(self._index - 1, 0))

    def show_step(self, index: int) -> None:
        """Show a step and leave the focus where it is."""
        self._begin(index)
        self.turns.run(self._arrive(index, focus=False))

    def _begin(self, index: int) -> None:
        """Mark a step as current immediately, before its page is ready."""
        if self.stack.typed:
            # Keys are buffered for the page still being built: finish it first, so that it receives them.
            self.turns.finish()
        self._index = index
        self._session.visited.add(STEPS[index].id)
        self.rail.show_current(index)
        if self.so_far is not None:
            # The last two pages ask no questions, and the first of them shows the estimate in full.
            self.so_far.setVisible(STEPS[index].id in PLAIN_PAGES)
        self._actions["back"].setEnabled(index > 0)
        self._actions["next"].setEnabled(index < len(STEPS) - 1)

    def prepared(self, index: int) -> bool:
        """Return whether a step's page is built and up to date."""
        page = self.pages.get(STEPS[index].id)
        return page is not None and not page.stale

    def prepare(self, index: int) -> Steps:
        """Build a step's page if necessary and bring it up to date."""
        step = STEPS[index].id
        page = self.pages.get(step)
        if page is None:
            page = yield from self._make(step)
            yield
        try:
            while page.stale:
                yield from page.catch_up()
                yield
        except BaseException:
            if page is not self.stack.currentWidget():
                page.hide()
            raise

    def _arrive(self, index: int, *, focus: bool) -> Steps:
        """Show a step's page once it is ready; the previous page stays until then."""
        yield from self.prepare(index)
        page = self.pages[STEPS[index].id]
        page.verticalScrollBar().setValue(0)
        self.stack.show_page(page)
        put_in_order(page)
        self._share()
        if focus:
            if not _focus_first(page):
                # Newly created controls become visible in the next event-loop iteration.
                yield
                _focus_first(page)
            self.stack.hand_on()

    def _on_project(self) -> None:
        # The last status message is now out of date.
        self.say("")

    def _on_findings(self) -> None:
        self.go_to_step(StepId.RECOMMENDATION)

    # --- layout -----------------------------------------------------------------------------------------------------

    def fit(self, width: int) -> None:
        """Distribute the window width among page, panel and preview."""
        self._room = width
        self._share()
        if self._panel is not None:
            self._panel.fit(width)

    def _share(self) -> None:
        # Plain mode has no panel: a self-assessment gives a price range and no node details. On the offer page the
        # preview replaces the panel.
        offer = self.pages.get(StepId.OFFER)
        preview = isinstance(offer, OfferPage) and self.step is StepId.OFFER and self._room >= _ROOMY
        if isinstance(offer, OfferPage):
            offer.preview.fit(self._room)
            offer.preview.setVisible(preview)
        beside = self._has_room(self._room) and not preview
        if self.total is not None:
            # One price is always visible: in the panel, or in this label.
            self.total.setVisible(not beside)
        if beside or self._panel is not None:
            self.panel.setVisible(beside)

    def _has_room(self, width: int) -> bool:
        """Return whether the sizing panel is shown in a window of this width."""
        return width >= _NARROW and not self._session.plain

    def say(self, words: str) -> None:
        """Show a message in the status line and announce it."""
        self.status.setText(words)
        self.status.setToolTip(tip(words))
        self.status.setVisible(bool(words))
        say(words)


def _focus_first(page: QWidget) -> bool:
    """Focus the first control of a page; return whether there is one."""
    first = page.nextInFocusChain()
    while first is not None and page.isAncestorOf(first):
        reached = first.isVisible() and first.isEnabled() and first.focusPolicy() & Qt.FocusPolicy.TabFocus
        # Prefer an input over the help and links next to it.
        if reached and first.property("role") not in _BESIDE and not isinstance(first.parentWidget(), FirstUse):
            first.setFocus(Qt.FocusReason.TabFocusReason)
            return True
        first = first.nextInFocusChain()
    return False
