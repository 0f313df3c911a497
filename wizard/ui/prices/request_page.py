"""The page of the quote tool that shows a returned request with all its amounts before it is used."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.imported.price_list import PriceTable
from wizard.model.inputs.project import Project
from wizard.model.parts.stated_terms import TermsInUse
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language
from wizard.prices.quotes.supplier_quote import with_offer_margin
from wizard.prices.requests.request_outcome import RequestOutcome, RequestPricer
from wizard.prices.requests.request_review import RequestReview, review_request
from wizard.prices.requests.returned_request import RequestChoices, read_answer
from wizard.prices.terms_in_use import quote_terms
from wizard.ui.prices.request_cards import CostCard, OfferCard
from wizard.ui.prices.request_table import RequestTable
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.services import Services
from wizard.ui.text.i18n import current_language, tr
from wizard.ui.text.parsers import DateCodec, DecimalCodec, describe_input_error
from wizard.ui.text.screen_reader import announce
from wizard.ui.tools.tool import BackgroundJob
from wizard.ui.widgets.base import set_style_property
from wizard.ui.widgets.scroll import ScrollColumn

_CARDS_WIDTH: Final = 270
_MIN_TABLE_WIDTH: Final = 900


class LoadedRequest(NamedTuple):
    """All that the page shows at first."""

    pricer: RequestPricer
    outcome: RequestOutcome
    review: RequestReview


def load_request(services: Services, project: Project, table: PriceTable, language: Language) -> LoadedRequest:
    """Match and price a returned request. This sizes the project, so it belongs on a worker."""
    today = services.today()
    size = partial(services.size, depth="offered")

    def internal_offer(changed: Project) -> Offer:
        return services.make_offer(changed, size(changed, today), on=today, view="internal")

    assessment = size(project, today)
    answer = read_answer(project, services.make_offer(project, assessment, on=today, view="internal"), table)
    pricer = RequestPricer(answer, assessment, internal_offer, services.sizer().catalogue, today)
    outcome = pricer.outcome(answer.first_choices)
    return LoadedRequest(pricer, outcome, review_request(answer, outcome.offer, language))


class RequestPage(QWidget):
    """The table and its two cards, for one file. The page changes nothing itself."""

    problem_changed = Signal(str)
    accepted = Signal(object)
    """Carries the project with the prices."""

    def __init__(self, loaded: LoadedRequest, job: BackgroundJob) -> None:
        super().__init__()
        self._pricer = loaded.pricer
        self._review = loaded.review
        self._job = job
        answer = loaded.pricer.answer
        self.table = RequestTable(loaded.review, answer.offer, loaded.outcome.steps.supplier_sum)
        self._cost_card = CostCard(answer.request.stated, loaded.pricer.on)
        self.last_day = self._cost_card.last_day
        self._offer_card = OfferCard(answer.offer.total_net, answer.first_choices.margin_percent)
        self.margin = self._offer_card.margin
        cards = QWidget()
        self._cards = QVBoxLayout(cards)
        self._cards.setContentsMargins(0, 0, 0, 0)
        self._cards.setSpacing(12)
        self._cards.addWidget(self._cost_card)
        self._cards.addWidget(self._offer_card)
        self._cards.addStretch()
        side = ScrollColumn(_CARDS_WIDTH)
        side.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        side.setAccessibleName(tr("Total"))
        side.setWidget(cards)
        self._layout = QHBoxLayout(self)
        self._layout.setContentsMargins(0, 0, 0, 0)
        self._layout.setSpacing(12)
        self._layout.addWidget(self.table, 3)
        self._layout.addWidget(side)
        self._show_outcome(loaded.outcome)
        self.table.roles_changed.connect(self._on_choices_changed)
        self.margin.textChanged.connect(self._on_choices_changed)
        self.last_day.textChanged.connect(self._on_choices_changed)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Put the cards below the table if the window is too narrow for both."""
        super().resizeEvent(event)
        is_narrow = self.width() < _MIN_TABLE_WIDTH + _CARDS_WIDTH
        across = QBoxLayout.Direction.LeftToRight
        down = QBoxLayout.Direction.TopToBottom
        self._layout.setDirection(down if is_narrow else across)
        self._layout.setStretch(1, 2 if is_narrow else 0)
        self._cards.setDirection(across if is_narrow else down)
        for card in (self._cost_card, self._offer_card):
            self._cards.setStretchFactor(card, 1 if is_narrow else 0)

    def fill(self) -> WorkSteps:
        """Add the rows. The page must stay disabled until all of them have their roles."""
        return self.table.fill(self._pricer.answer.first_choices.offered)

    def summary(self) -> str:
        """Return the file's name, and how much of the request it answers."""
        items = self._review.items
        priced = sum(not item.lacks_price for item in items)
        added = len(self._review.added)
        if added:
            counts = tr(
                "The supplier priced {n} of {all:item|items} and added {added}.", n=priced, all=len(items), added=added
            )
        else:
            counts = tr("The supplier priced {n} of {all:item|items}.", n=priced, all=len(items))
        file = self._pricer.answer.request.terms.source[:80]
        return f"{file} · {counts} {tr('Your hardware stays as it is.')}"

    def terms(self) -> TermsInUse | None:
        """Return the terms beside the supplier's text. Without any text, the request's own terms apply."""
        answer = self._pricer.answer
        # A request with gross prices is refused, so a mention of tax belongs to its sums.
        stated = replace(answer.request.stated, gross=None)
        if not stated.lines:
            return None
        day = None
        with suppress(InputFault):
            day = DateCodec().parse(self.last_day.text(), current_language())
        if day in stated.last_days:
            return quote_terms(replace(stated, last_days={day: stated.last_days[day]}), (), answer.offer.currency)
        return quote_terms(replace(stated, last_days={}), (), answer.offer.currency, valid_until=day)

    def use_prices(self) -> None:
        """Accept the prices with the present choices, or go to the field that is invalid."""
        if not self._price_choices(tr("Checking the quote …"), self._accept):
            invalid = self.last_day if self.last_day.property("invalid") else self.margin
            invalid.setFocus()

    def _on_choices_changed(self) -> None:
        # The busy bar would move the page with each keystroke.
        self._price_choices("", self._show_outcome)

    def _price_choices(self, busy_text: str, on_priced: Callable[[RequestOutcome], None]) -> bool:
        """Price the choices in the background; return whether they are valid."""
        try:
            last_day = DateCodec().parse(self.last_day.text(), current_language())
        except InputFault as error:
            self._job.cancel()
            self._cost_card.last_day_field.show_error(describe_input_error(error))
            return False
        self._cost_card.show_last_day(last_day)
        try:
            margin = DecimalCodec().parse(self.margin.text(), current_language())
            with_offer_margin(self._pricer.answer.project, margin)
        except InputFault:
            self._job.cancel()
            self._offer_card.show_no_total()
            self._show_problem(tr("Enter the margin as a percentage below 100, such as 18."))
            return False
        self._show_problem("")
        price = partial(self._pricer.outcome, RequestChoices(self.table.offered, margin, last_day))
        self._job.run(busy_text, tr("The quote cannot be used."), price, on_priced, self._offer_card.show_no_total)
        return True

    def _show_outcome(self, outcome: RequestOutcome) -> None:
        self._cost_card.show_outcome(outcome)
        self._offer_card.show_outcome(outcome)
        if not outcome.needs_margin:
            announce(f"{tr('New total')}: {current_language().money(outcome.offer.total_net)}", "request")

    def _accept(self, outcome: RequestOutcome) -> None:
        self._show_outcome(outcome)
        if outcome.needs_margin:
            self.margin.setFocus()
            self._show_problem(tr("Enter a margin: the offer has none, and your selling prices follow from it."))
        else:
            self.accepted.emit(outcome.project)

    def _show_problem(self, problem: str) -> None:
        set_style_property(self.margin, "invalid", bool(problem))
        self.problem_changed.emit(problem)
        announce(problem, "request")
