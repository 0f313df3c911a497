"""The Checklist page: what blocks the bid, what to compare and to price, its terms and its files."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QBoxLayout, QCheckBox, QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.wording.formatting import truncate_line
from wizard.flow.steps import StepId
from wizard.model.inputs.tender import Answer, Requirement
from wizard.model.labels.names import name_requirements
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.checks.bid_terms import BID_TERMS, check_binding_date
from wizard.offer.checks.open_points import COMPLETE_ITEMS, open_points
from wizard.offer.editing.confirmation import price_questions
from wizard.tender.answering.answers import NO_BACKUP_SERVER
from wizard.tender.answering.citing import short_facts
from wizard.tender.answering.row_states import row_state
from wizard.tender.bid.products import ProductName, propose_products
from wizard.tender.bid.tasks import BidTask, TaskPlace
from wizard.tender.schedule.checks import schedule_blockers
from wizard.ui.offer.documents.answers import price_answers
from wizard.ui.state.session import Session
from wizard.ui.tender.action_row import Action
from wizard.ui.tender.design import DesignAdvisor
from wizard.ui.tender.facts import SIDE_WIDTH, describe_fact
from wizard.ui.tender.line_card import CheckLine, LineCard
from wizard.ui.tender.products import ProductForm
from wizard.ui.tender.shown_bid import ShownBid
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_label, set_style_property
from wizard.ui.widgets.fields.project_fields import create_field
from wizard.ui.widgets.scroll import ScrollPage

_PLACES: Final[dict[TaskPlace, tuple[Text, StepId]]] = {
    "support": (Text("Change level"), StepId.BUDGET),
    "backup": (Text("Change backup"), StepId.AVAILABILITY),
    "design": (Text("Open Design"), StepId.DESIGN),
    "prices": (Text("Open Prices"), StepId.OFFER),
}
_VENDOR_PATH: Final = "offer.vendor"
_TERM_PATHS: Final = {"warranty": "offer.warranty", "subscription": "budget.subscription_years"}
_MAX_MISSED_LINES: Final = 30
_MAX_SCHEDULE_REASONS: Final = 5


class BidChecklist(ScrollPage):
    """Each line leads to the place where it is settled."""

    row_requested = Signal(object)
    step_requested = Signal(object)
    documents_requested = Signal()
    columns_requested = Signal()
    confirmation_requested = Signal()
    schedule_requested = Signal()

    def __init__(self, session: Session, advisor: DesignAdvisor) -> None:
        super().__init__()
        self._session = session
        self._advisor = advisor
        self.setAccessibleName(tr("Bid checklist"))
        self.blockers = self._build_blockers()
        self.compare = LineCard(tr("Compare with your answers"), tr("not checked against your answers"))
        self.price = LineCard(tr("Check your price"), tr("only you see this; a yes adds no item"))
        self.schedule = LineCard(tr("Price schedule"))
        self.files = LineCard(tr("Files to upload"), tr("without your own terms"))
        self.annex = QCheckBox(tr("With technical annex"))
        self.annex.setObjectName("with-annex")
        self.annex.setAccessibleName(self.annex.text())
        self.annex.setChecked(session.tender.bid is not None and session.tender.bid.with_annex)
        self.files.add(self.annex)
        self.enclosed = LineCard(tr("Usually enclosed"), tr("you add these"))
        self._enclosures = create_label("", wrap=True)
        self.enclosed.add(self._enclosures)
        self._side = _stacked(self._build_terms(), self.files, self.enclosed)
        content = QWidget()
        self._columns = QHBoxLayout(content)
        self._columns.setContentsMargins(0, 0, 0, 0)
        self._columns.setSpacing(10)
        self._columns.addWidget(_stacked(self.blockers, self.compare, self.price, self.schedule), 1)
        self._columns.addWidget(self._side)
        self.setWidget(content)

    def _build_blockers(self) -> LineCard:
        card = LineCard("", has_blockers=True)
        self.products = ProductForm(self._session)
        card.add(self.products)
        return card

    def _build_terms(self) -> LineCard:
        card = LineCard(tr("Terms"))
        self.fields = {path: create_field(self._session, path) for path in (_VENDOR_PATH, *BID_TERMS)}
        for field in self.fields.values():
            card.add(field)
        return card

    def set_narrow(self, *, is_narrow: bool) -> None:
        """Put the right column below the left one, or beside it."""
        self._columns.setDirection(QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight)
        self._side.setMinimumWidth(SIDE_WIDTH)
        self._side.setMaximumWidth(self.maximumWidth() if is_narrow else SIDE_WIDTH)

    def show_bid(self, bid: ShownBid) -> None:
        """Show the blockers at once, and the rest when the documents are built."""
        for field in self.fields.values():
            field.refresh()
        self._show_blockers(bid)
        tasks = () if bid.bundle is None else bid.bundle.tasks
        for card, key in ((self.compare, "compare"), (self.price, "price"), (self.schedule, "schedule")):
            card.show_lines([self._task_line(task) for task in tasks if task.card == key])
            card.setVisible(bool(card.lines))
        notes = [self._task_line(task) for task in tasks if task.card == "files"]
        self.files.show_lines([*_file_lines(bid), *notes])
        self._enclosures.setText("\n".join(f"•  {localise(task.text)}" for task in tasks if task.card == "enclosed"))
        self.enclosed.setVisible(bool(self._enclosures.text()))

    def _show_blockers(self, bid: ShownBid) -> None:
        offer = None if bid.draft is None else bid.draft.internal
        lines = list(self._answer_blockers(bid.answers))
        if bid.schedule is not None and (reasons := list(map(localise, schedule_blockers(bid.schedule)))):
            action = Action(tr("Open price schedule"), "show-schedule", self.schedule_requested.emit)
            lines.append(
                CheckLine(tr("Complete the price schedule"), " ".join(reasons[:_MAX_SCHEDULE_REASONS]), [action])
            )
        products: Sequence[ProductName] = ()
        if offer is None:
            action = Action(tr("Open Workload"), "open-workload", partial(self.step_requested.emit, StepId.WORKLOAD))
            lines.append(CheckLine(tr("The bid has no design yet."), "", [action]))
        else:
            products = propose_products(offer, self._session.services.language(offer.project.customer.language))
            lines += self._offer_blockers(offer)
            lines += self._price_lines(offer, is_outdated=bid.is_outdated)
        if products:
            title = tr("{n:part has|parts have} no product name or part number.", n=len(products))
            hint = tr("These are the catalogue’s examples. Correct them to what you will deliver.")
            action = Action(tr("Offer these products"), "offer-products", self.products.offer_products)
            lines.append(CheckLine(title, hint, [action]))
        self.blockers.show_lines(lines)
        self.products.show_products(products)
        count = len(lines)
        heading = tr("{n:thing blocks|things block} the bid", n=count) if count else tr("✓ Nothing blocks the bid")
        self.blockers.heading.setText(heading)
        set_style_property(self.blockers.heading, "level", "" if count else "good")

    def _answer_blockers(self, answers: Sequence[Answer]) -> Iterator[CheckLine]:
        blocking = [answer for answer in answers if answer.blocks or answer.is_contradicted]
        missed = [answer for answer in blocking if row_state(answer) == "missed"]
        yield from map(self._missed_line, missed[:_MAX_MISSED_LINES])
        others = [answer for answer in blocking if row_state(answer) != "missed"]
        still_open = [answer for answer in others if answer.status is None]
        refused = [answer for answer in others if answer.status is not None]
        unconfirmed = [answer for answer in answers if answer.is_unconfirmed]
        unclear = [answer for answer in answers if answer.requirement.klass == "unknown"]
        confirm = Action(tr("Confirm all …"), "confirm-answers", self.confirmation_requested.emit)
        classify = Action(tr("Columns and marks …"), "classify", self.columns_requested.emit)
        for rows, title, actions in (
            (missed[_MAX_MISSED_LINES:], Text("and {n:more row|more rows}"), ()),
            (still_open, Text("{n:must row is|must rows are} still open."), ()),
            (refused, Text("{n:must row has|must rows have} no yes, so the buyer would exclude the bid."), ()),
            (unconfirmed, Text("{n:answer was|answers were} given for another design."), (confirm,)),
            (unclear, Text("It is unclear whether {n:row is|rows are} a must."), (classify,)),
        ):
            if rows:
                names = tr("{text:title}", text=name_requirements([row.requirement.name for row in rows]))
                show = self._show_row(rows[0].requirement)
                yield CheckLine(localise(title.filled(n=len(rows))), names, (show, *actions))

    def _missed_line(self, answer: Answer) -> CheckLine:
        row = answer.requirement
        fix = self._advisor.fix_for(answer)
        title = tr("Requirement {name} is not met: {text}", name=row.name, text=truncate_line(row.full_text, 140))
        reasons = [describe_fact(fact).removesuffix(".") for fact in short_facts(answer)]
        if answer.lacks_backup:
            reasons.append(localise(NO_BACKUP_SERVER))
        text = ". ".join((*reasons, fix.text))
        action = self._open("backup" if any(fact.subject == "kept" for fact in short_facts(answer)) else "design")
        if answer.lacking:
            action = self._open("prices")
        for fact in short_facts(answer):
            if fact.key in _TERM_PATHS:
                action = Action(tr("Go to the field"), "enter-term", self.fields[_TERM_PATHS[fact.key]].setFocus)
        if answer.opposed:  # Only the row itself can mend this.
            return CheckLine(title, text, (self._show_row(row),))
        return CheckLine(title, text, (self._show_row(row), *(fix.actions or [action])), fix.amount)

    def _offer_blockers(self, offer: Offer) -> Iterator[CheckLine]:
        date_reasons = tuple(check_binding_date(offer))
        # The form for the products and the question on prices stand for their own remarks.
        remarks = (remark for remark in offer.remarks if remark.kind != "generic-product")
        others = tuple(remark for remark in remarks if not remark.asks_confirmation)
        for point in open_points(replace(offer, remarks=others)):
            path = {"seller": _VENDOR_PATH, "warranty": "offer.warranty"}.get(point.subject)
            if date_reasons and point.reasons == date_reasons:
                path = "offer.binding_until"
            action = Action(tr("Open Documents"), "open-documents", self.documents_requested.emit)
            if path is not None:
                action = Action(tr("Go to the field"), f"enter-{point.subject}", self.fields[path].setFocus)
            elif point.subject == "prices" or point.action == COMPLETE_ITEMS:
                action = self._open("prices")
            elif point.subject == "design":
                action = self._open("design")
            yield CheckLine(localise(point.action), " ".join(map(localise, point.reasons)), [action])

    def _price_lines(self, offer: Offer, *, is_outdated: bool) -> Iterator[CheckLine]:
        for question in price_questions(offer).values():
            answers = [] if is_outdated else price_answers(self._session, offer, question)
            actions = [Action(localise(answer.text), answer.name, answer.apply) for answer in answers]
            yield CheckLine(localise(question.text), "\n".join(map(localise, question.details)), actions)

    def _task_line(self, task: BidTask) -> CheckLine:
        actions = [] if task.place is None else [self._open(task.place)]
        if task.row is not None:
            actions.append(self._show_row(task.row))
        return CheckLine(localise(task.title), localise(task.text), actions)

    def _show_row(self, requirement: Requirement) -> Action:
        return Action(tr("Show row"), "show-row", partial(self.row_requested.emit, requirement))

    def _open(self, place: TaskPlace) -> Action:
        text, step = _PLACES[place]
        return Action(localise(text), f"open-{place}", partial(self.step_requested.emit, step))


def _file_lines(bid: ShownBid) -> Iterator[CheckLine]:
    if bid.bundle is None:
        return
    for file in bid.bundle.files:
        if file.title is not None:
            yield CheckLine("", localise(file.title), amount=file.name.rpartition(".")[2].upper())


def _stacked(*cards: QWidget) -> QWidget:
    box = QWidget()
    column = QVBoxLayout(box)
    column.setContentsMargins(0, 0, 0, 0)
    column.setSpacing(10)
    for card in cards:
        column.addWidget(card)
    column.addStretch(1)
    return box
