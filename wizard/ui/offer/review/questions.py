"""What must be settled before an offer is sent, each with the input or button that settles it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import Signal
from PySide6.QtGui import QHideEvent
from PySide6.QtWidgets import QGridLayout, QVBoxLayout, QWidget

from wizard.flow.offer.bid_terms import BID_TERMS, asked_bid_terms
from wizard.flow.offer.grid import all_rows, grid_rows, server_builds
from wizard.flow.offer.open_questions import with_licence_answer
from wizard.flow.offer.order_checks import is_at_list_price
from wizard.flow.offer.position_edits import change_terms
from wizard.flow.offer.server_prices import confirm_server_prices
from wizard.flow.offer.tax_question import check_tax, tax_choices
from wizard.flow.prices.part_edits import extend_prices
from wizard.flow.today.plan import with_open_proposals_accepted
from wizard.model.imported.vm_proposals import open_proposal_count
from wizard.model.inputs.licence_moves import open_licence_questions
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import DEFAULT_PRICE_VALID_DAYS
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.ui.inventory.regroup import apply_regrouping
from wizard.ui.offer.catalogue_change import save_catalogue_change
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_button, create_label
from wizard.ui.widgets.fields.project_fields import create_field

_ASKED_FIELDS: Final = ("customer.name", *BID_TERMS, "offer.validity_reason", "offer.margin_reason")


class _Answer(NamedTuple):
    name: str
    text: Text
    apply: Callable[[], object]


class MissingFields(QWidget):
    """The offer type, and the fields that the offer lacks. A field stays while it is being filled in."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._asked = {"offer.mode"}
        self._fields = {path: create_field(session, path) for path in ("offer.mode", *_ASKED_FIELDS)}
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        for field in self._fields.values():
            column.addWidget(field)
        self.setFocusProxy(self._fields["offer.mode"])

    def show_offer(self, offer: Offer) -> None:
        """Ask for what the offer lacks."""
        self._asked.update(self._missing_paths(offer), asked_bid_terms(offer))
        if offer.mode != "tender":
            self._asked.discard("offer.warranty")  # It is then among the seller's details.
        for path, field in self._fields.items():
            is_secret = path == "offer.margin_reason" and offer.costing is None
            field.setVisible(path in self._asked and not is_secret)
            field.refresh()
        for path in self.missing_names(offer):
            if path in self._fields and path not in self._session.drafts:
                self._fields[path].show_error(tr("Needed for the offer."))

    def missing_names(self, offer: Offer) -> Iterator[str]:
        """Yield the paths of the names without which the offer cannot be sent."""
        if offer.draft and not self._session.project.customer.name.strip():
            yield "customer.name"
        if not offer.vendor.strip() and not offer.self_assessment:
            yield "offer.vendor"

    def _missing_paths(self, offer: Offer) -> Iterator[str]:
        yield from self.missing_names(offer)
        if offer.mode == "indication":
            return
        if any(remark.subject == "margin" for remark in offer.remarks):
            yield "offer.margin_reason"

    @guard_exceptions
    def hideEvent(self, event: QHideEvent) -> None:
        """Forget the fields that have been filled in."""
        super().hideEvent(event)
        self._asked = {"offer.mode"}


class QuickAnswers(QWidget):
    """A button for each question that one click answers."""

    prices_requested = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._answers: dict[str, _Answer] = {}
        self._buttons = QGridLayout()
        self._error = create_label("", "error", wrap=True)
        self._error.hide()
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(self._buttons)
        column.addWidget(self._error)

    def show_offer(self, internal: Offer) -> None:
        """Show the answers that apply to an offer."""
        answers = {answer.name: answer for answer in self._find_answers(internal)} if internal.draft else {}
        if [answer.text for answer in answers.values()] != [answer.text for answer in self._answers.values()]:
            clear_layout(self._buttons)
            for number, answer in enumerate(answers.values()):
                button = create_button(localise(answer.text), name=answer.name)
                button.clicked.connect(partial(self._apply, answer.name))
                self._buttons.addWidget(button, *divmod(number, 2))
        self._answers = answers
        self.setVisible(bool(answers))

    def _apply(self, name: str) -> None:
        self._answers[name].apply()

    def _find_answers(self, offer: Offer) -> Iterator[_Answer]:
        today = self._session.services.today()
        if offer.mode != "indication":
            rows = grid_rows(offer)
            examples = [row for row in all_rows(rows) if row.is_example and not row.parts]
            if servers := [row.key for row in examples if row.line.is_whole_server]:
                confirm_servers = partial(confirm_server_prices, builds=server_builds(rows), keys=servers, on=today)
                yield self._edit("confirm-servers", Text("Confirm server prices"), confirm_servers)
            lines = (row.line for row in examples if row.key not in servers)
            if not all(line.is_estimate or is_at_list_price(line, offer) for line in lines):
                yield _Answer("enter-prices", Text("Enter the missing prices"), self.prices_requested.emit)
        if any(not (line.own or line.price_entered) for line in offer.expired_lines):
            text = Text("Extend prices by {n:day|days}", n=DEFAULT_PRICE_VALID_DAYS)
            yield _Answer("extend-prices", text, partial(self._extend_prices, text))
        if count := open_proposal_count(self._session.project):
            text = Text("Accept {n:proposal|proposals}", n=count)
            yield _Answer(
                "accept-open-proposals",
                text,
                partial(apply_regrouping, self._session, with_open_proposals_accepted, text),
            )
        if open_licence_questions(self._session.project):
            yield self._edit("licences-move", Text("Microsoft licences move"), partial(with_licence_answer, moves=True))
            yield self._edit(
                "licences-new", Text("Buy all Microsoft licences"), partial(with_licence_answer, moves=False)
            )
        if any(check_tax(offer)):
            for number, (text, terms) in enumerate(tax_choices(offer)):
                yield self._edit(f"tax-{number}", text, partial(change_terms, **terms))

    def _edit(self, name: str, text: Text, change: Callable[[Project], Project]) -> _Answer:
        return _Answer(name, text, lambda: self._session.apply_change(change(self._session.project), text))

    def _extend_prices(self, name: Text) -> None:
        error = save_catalogue_change(self._session, partial(extend_prices, on=self._session.services.today()), name)
        self._error.setText(error)
        self._error.setVisible(bool(error))
