"""Step 7: the offer, with its items, terms and business case, and the review before it is sent."""

from __future__ import annotations

from collections.abc import Generator, Iterator
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton, QWidget

from wizard.documents.formatting import Formatter
from wizard.flow.export.status import OFFER_STATE_LABELS, offer_state
from wizard.model.sales.offer import Offer, default_solution
from wizard.model.values.text import Text
from wizard.ui.offer.business_case.tab import RunningCostsTab
from wizard.ui.offer.footer import OfferFooter
from wizard.ui.offer.items.tab import ItemsTab
from wizard.ui.offer.review.tab import ReviewTab
from wizard.ui.offer.tab import DisplayedOffer, OfferTab
from wizard.ui.offer.terms.tab import TermsTab
from wizard.ui.pages.page import PAGE_MARGIN, Page
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.scheduler import WorkSteps, build_in_background, discard_widget
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.theme import SCROLL_BAR_WIDTH
from wizard.ui.widgets.base import create_button, create_label, set_checked_silently
from wizard.ui.widgets.results.placeholder import MissingResultCard, explain_missing_result
from wizard.ui.widgets.tab_order import set_visual_tab_order

OFFER_TABS: Final[dict[str, type[OfferTab]]] = {"items": ItemsTab, "terms": TermsTab, "running": RunningCostsTab}
REVIEW: Final = "review"
_FILLING_STRETCH: Final = 1_000


class OfferPage(Page):
    """Displays the offer, which is computed once per refresh and passed to the current tab and the footer."""

    shows_assessment = True
    review_built = Signal(object)
    tab_changed = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__(session, Text("Offer"), Text("{nothing}", nothing=""))
        self.column.setContentsMargins(PAGE_MARGIN, 14, PAGE_MARGIN - SCROLL_BAR_WIDTH, 8)
        self.column.setSpacing(10)
        self.footer = OfferFooter(session)
        """Placed by the project view, below the page."""
        self.footer.setParent(self)
        self.footer.hide()
        self._displayed: DisplayedOffer | None = None
        self._wants_example_price = False
        self.tabs: dict[str, OfferTab] = {}
        self.dim_while_outdated(self.footer.total_label)
        self.dim_while_outdated(self.footer.margin_label)
        session.order_changed.connect(self._on_changed)
        session.costs_toggled.connect(self._on_changed)

    def create_cards(self) -> Iterator[QWidget]:
        """Fill the title row and yield the placeholder; the tabs themselves are built on first use."""
        self.title.setWordWrap(False)
        self.title_row.setStretch(0, 0)
        self.title_row.setSpacing(2)
        self.title_row.addSpacing(16)
        self.tab_buttons: dict[str, QPushButton] = {}
        for key, tab_class in OFFER_TABS.items():
            button = self.tab_buttons[key] = create_button(localise(tab_class.title), "tab", name=f"tab-{key}")
            button.setCheckable(True)
            button.setProperty("key", key)
            button.toggled.connect(self._on_tab_toggled)
            self.title_row.addWidget(button)
        self.title_row.addStretch(1)
        self.state_label = create_label("", "caption")
        self.state_label.setObjectName("offer-state")
        self.title_row.addWidget(self.state_label)
        self.title_row.addSpacing(12)
        self.costs_switch = QCheckBox(tr("Show costs"))
        self.costs_switch.setObjectName("show-costs")
        self.costs_switch.setAccessibleName(self.costs_switch.text())
        self.costs_switch.setToolTip(tr("Untick this while the customer is watching. Export never writes costs."))
        self.costs_switch.toggled.connect(self.session.set_shows_costs)
        self.title_row.addWidget(self.costs_switch)
        self._placeholder = MissingResultCard(self.session)
        self._placeholder.step_chosen.connect(self.step_requested)
        yield self._placeholder

    @property
    def initial_focus(self) -> QWidget | None:
        """The grid or the customer's name if one is shown, or else the way to the missing answers."""
        items = self.tabs.get("items")
        if isinstance(items, ItemsTab) and items.isVisible():
            return items.grid
        if (terms := self.tabs.get("terms")) is not None and terms.isVisible():
            return terms.findChild(QLineEdit)
        return self._placeholder.button if self._placeholder.button.isVisible() else None

    # --- tabs -------------------------------------------------------------------------------------------------------

    def show_tab(self, key: str) -> None:
        """Switch to a tab or to the review, building it on first use."""
        self.session.offer_tab = key
        self.verticalScrollBar().setValue(0)
        self.refresh()
        self.tab_changed.emit()

    def _show_example_price(self) -> None:
        self._wants_example_price = True
        self.show_tab("items")

    def _ensure_current_tab(self) -> Generator[None, None, OfferTab]:
        """Return the current tab, building it in steps if needed; an interrupted build restarts next time."""
        key = self.session.offer_tab
        if key in self.tabs:
            return self.tabs[key]
        tab = OFFER_TABS.get(key, ReviewTab)(self.session)
        tab.setParent(self.widget())
        yield from build_in_background(tab, self.column.contentsRect(), tab.build_in_steps())
        if key in self.tabs:  # a rebuild of the window and a new result refresh the page at the same time
            discard_widget(tab)
            return self.tabs[key]
        self.tabs[key] = tab
        tab.hide()
        self.column.insertWidget(self.column.count() - 1, tab, _FILLING_STRETCH if tab.fills_page else 0)
        tab.setUpdatesEnabled(True)
        self.dim_while_outdated(tab.figures_widget())
        if isinstance(tab, ReviewTab):
            tab.sending.answers.prices_requested.connect(self._show_example_price)
            tab.warnings.section.toggled.connect(self._on_changed)
            self._fit_review()
            self.review_built.emit(tab)
        set_visual_tab_order(self)
        return tab

    def _on_tab_toggled(self) -> None:
        self.show_tab(str(self.sender().property("key")))

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the preview to the new width."""
        super().resizeEvent(event)
        self._fit_review()

    def _fit_review(self) -> None:
        if isinstance(review := self.tabs.get(REVIEW), ReviewTab):
            review.fit_to_width(self.width() - 2 * PAGE_MARGIN)

    # --- display ------------------------------------------------------------------------------------------------------

    def refresh_in_steps(self) -> WorkSteps:
        """Show the offer for the latest assessment."""
        yield from super().refresh_in_steps()
        set_checked_silently(self.costs_switch, self.session.shows_costs)
        yield
        displayed, reason = self._build_offer()
        self._displayed = displayed
        self._placeholder.setVisible(displayed is None)
        self._placeholder.show_reason(reason)
        is_check = displayed is not None and displayed.offer.check_only
        self.set_lead(tr("There is nothing to order: the document is a server check.") if is_check else "")
        self.footer.show_offer(displayed)
        self._show_state(None if displayed is None else displayed.offer)
        yield
        current = yield from self._ensure_current_tab()
        yield
        for key, button in self.tab_buttons.items():
            set_checked_silently(button, self.tabs.get(key) is current)
        is_opened = current.isHidden()
        for tab in sorted(self.tabs.values(), key=lambda tab: tab is current):
            tab.setVisible(tab is current and (displayed is not None or tab.usable_without_offer))
        yield from current.refresh_in_steps(displayed)
        if isinstance(current, ItemsTab) and self._wants_example_price:
            self._wants_example_price = False
            current.grid.go_to_example_price()
        elif isinstance(current, ReviewTab) and is_opened and self.isVisible():
            # Not on Send: a second key press meant for the footer's button must not send the offer.
            current.sending.fields.setFocus(Qt.FocusReason.OtherFocusReason)

    def _show_state(self, offer: Offer | None) -> None:
        """Name the revision once one has been sent."""
        if offer is None or not offer.project.revisions:
            self.state_label.clear()
            return
        state = OFFER_STATE_LABELS[offer_state(offer, self.session.services.today())]
        self.state_label.setText(tr("Revision {label} ({state})", label=offer.revision, state=state))

    def _build_offer(self) -> tuple[DisplayedOffer | None, str]:
        """Return the offer for the latest assessment, or None and the reason."""
        session = self.session
        assessment = session.assessment
        if assessment is None:
            return None, explain_missing_result(session, tr("No offer yet: enter VMs or import a VM list."))
        if default_solution(assessment) is None:
            return None, localise(assessment.recommendation)
        try:
            internal = session.make_offer("internal")
            offer = internal if session.shows_costs else session.make_offer()
        except session.services.faults as fault:
            return None, "\n".join(error_lines(fault, i18n.current_language()))
        if offer is None or internal is None:
            return None, ""
        return DisplayedOffer(offer, Formatter(i18n.current_language(), offer.currency), internal), ""

    def show_busy(self, status: str) -> None:
        """Open the review for a running export, because it has the progress bar and its Cancel button."""
        if status and self.isVisible() and self._displayed is not None:
            self.show_tab(REVIEW)
