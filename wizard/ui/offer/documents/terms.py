"""The rows for delivery, payment, validity and warranty."""

from __future__ import annotations

from decimal import Decimal

from PySide6.QtCore import Qt

from wizard.choices.design.warranty_price import price_warranty
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.brand import COMMERCIAL_TERM_KINDS, USUAL_TERMS
from wizard.model.inputs.offer_terms import OPTIONAL_TERMS
from wizard.model.labels.field_table import FIELDS
from wizard.model.sales.offer import Offer
from wizard.offer.defaults import offer_defaults
from wizard.offer.editing.usual_terms import lacking_details
from wizard.ui.offer.documents.parties import UsualDetailsRow
from wizard.ui.offer.documents.remember import RememberDetails
from wizard.ui.offer.documents.row import RowState, SubjectRow
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.base import create_label, show_text
from wizard.ui.widgets.fields.form import ChoiceField
from wizard.ui.widgets.fields.project_fields import create_field, create_line_field


class WarrantyRow(SubjectRow):
    """The warranty that the offer promises."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Warranty"), "warranty")
        self._field = create_line_field(session, "offer.warranty").without_label()
        self._remember = RememberDetails(session, "remember-warranty")
        self.amount = create_label("", "caption", wrap=True)
        self.amount.hide()
        self.body.setContentsMargins(0, 3, 0, 3)
        self.body.addWidget(self._field)
        self.body.addWidget(self.amount)
        self.body.addWidget(self._remember)
        self.pricer: BackgroundPricer[Decimal | None] = BackgroundPricer(session, price_warranty, None, self)
        self.pricer.priced.connect(self._show_amount)
        session.replaced.connect(self.amount.hide)

    def _show_amount(self) -> None:
        net = self.pricer.prices
        assessment = self.session.assessment
        if net is None:  # The line stays meanwhile, so that the rows below it do not jump with each key.
            self.amount.setText(tr("Calculating …"))
        elif net and assessment is not None:
            amount = Formatter(current_language(), assessment.currency).money(net, signed=True)
            show_text(self.amount, tr("This warranty changes the total by {amount}.", amount=amount))
        else:
            self.amount.hide()

    def show_state(self, state: RowState) -> None:
        super().show_state(state)
        offer = state.offer
        stated = "" if offer is None else offer.particulars.warranty
        self.setVisible(state.is_offer)
        self._field.set_placeholder(stated or localise(FIELDS["offer.warranty"].hint))
        self._field.refresh()
        self.pricer.update()
        self._show_amount()
        self._remember.offer_details({"warranty"} if stated else set())

    def is_settled(self, state: RowState) -> bool:
        return state.offer is not None and bool(state.offer.particulars.warranty)


class TermsRow(UsualDetailsRow):
    """The commercial terms in one line. A bid has the buyer's date and term instead of a validity."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Terms"), "terms")
        usual = [create_line_field(session, f"offer.{name}") for name in COMMERCIAL_TERM_KINDS if name != "warranty"]
        valid_days = create_line_field(session, "offer.valid_days")
        valid_days.set_placeholder(str(offer_defaults()["valid_days"]))
        paths = ("offer.binding_until", "budget.subscription_years", "offer.validity_reason")
        self._optional = {
            name: ChoiceField(session, f"offer.{name}", FIELDS[f"offer.{name}"].label, ()) for name in OPTIONAL_TERMS
        }
        others = [*self._optional.values(), valid_days, *(create_field(session, path) for path in paths)]
        self._by_path = {field.path: field for field in (*usual, *others)}
        self.add_fields(usual, *others)
        self._asked: set[str] = set()
        session.replaced.connect(self._forget_questions)

    def _forget_questions(self) -> None:
        self._asked = set()

    def _ask_for(self, state: RowState, missing: set[str]) -> None:
        """Open the row when the offer starts to lack a term, and never by typing."""
        is_draft = state.is_offer and (state.offer is None or state.offer.draft)
        if not is_draft and self._asked:
            self._forget_questions()
            self.close_folds()
        if is_draft and missing - self._asked:
            self._asked |= missing
            self.open_unasked(self.fold)

    def show_state(self, state: RowState) -> None:
        super().show_state(state)
        self.setVisible(state.is_offer)
        terms = self.session.project.offer
        details = self.details(state)
        is_bid = terms.mode == "tender"
        is_shortened = state.internal is not None and state.internal.validity_limited_by is not None
        asks_for_longer = terms.valid_days is not None or terms.binding_until is not None or bool(self.points)
        shown = {
            "offer.valid_days": not is_bid,
            "offer.binding_until": is_bid or terms.binding_until is not None,
            "budget.subscription_years": is_bid,
            "offer.validity_reason": (is_shortened and asks_for_longer) or bool(terms.validity_reason),
        }
        for path, is_shown in shown.items():
            field = self._by_path[path]
            field.setVisible(is_shown or field.hasFocus() or path in self.session.rejected_inputs)
        self._show_optional_terms()
        self.show_details(state)
        self._ask_for(state, self._missing(state) | {point.action.template for point in self.points})
        parts = [details.delivery, details.payment]
        if state.internal is not None:
            parts.append(_describe_validity(state.internal))
        self.show_summary(" · ".join(filter(None, parts)), tr("Delivery, payment and validity"))
        self.remember.offer_details(set(USUAL_TERMS))

    def _show_optional_terms(self) -> None:
        """List each term's choices. The first leaves the term to the branding, so it names what applies then."""
        project = self.session.project
        usual = self.session.services.vendor_details(project.customer.language)
        for name, field in self._optional.items():
            spec = FIELDS[field.path]
            choices = spec.choices or {}
            unset = localise(spec.empty)
            if getattr(usual, name) is not None and project.offer.mode != "tender":
                unset = tr("as in your branding: {term}", term=choices[getattr(usual, name)])
            field.set_options([(None, unset), *((value, localise(label)) for value, label in choices.items())])

    def _missing(self, state: RowState) -> set[str]:
        if self.session.project.offer.mode != "binding":
            return set()
        return {"delivery", "payment"} & lacking_details(self.details(state))

    def is_settled(self, state: RowState) -> bool:
        return not self._missing(state)

    def go_to_point(self) -> None:
        self.fold.button.setChecked(True)
        super().go_to_point()
        for path in ("offer.binding_until", "offer.validity_reason"):
            if self._by_path[path].isVisible():
                self._by_path[path].setFocus(Qt.FocusReason.TabFocusReason)


def _describe_validity(offer: Offer) -> str:
    if offer.stated_validity is None:
        return ""
    limit = offer.validity_limited_by
    for line in offer.lines:
        if limit is not None and limit in (line.part, line.key):
            return tr(
                "valid until {day}, when the price of {part} expires",
                day=offer.valid_until,
                part=line.article.shorten(line.text),
            )
    if offer.draft and offer.mode != "tender":
        return tr("valid {n:day|days}", n=(offer.valid_until - offer.date).days)
    return tr("valid until {day}", day=offer.valid_until)
