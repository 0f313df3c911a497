"""The rows for delivery, payment, validity and warranty."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Final

from PySide6.QtCore import Qt

from wizard.choices.design.warranty_price import price_warranty
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.brand import COMMERCIAL_TERM_KINDS, USUAL_TERMS
from wizard.model.inputs.offer_terms import OPTIONAL_TERMS
from wizard.model.labels.field_table import FIELDS
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.checks.open_points import blockers_about
from wizard.offer.checks.send_checks import group_remarks_by_reason
from wizard.offer.defaults import offer_defaults
from wizard.offer.editing.usual_terms import lacking_details
from wizard.ui.offer.documents.parties import UsualDetailsRow
from wizard.ui.offer.documents.questions import RowQuestion
from wizard.ui.offer.documents.remember import RememberDetails
from wizard.ui.offer.documents.row import RowState, SubjectRow
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.fields.form import ChoiceField
from wizard.ui.widgets.fields.project_fields import create_field, create_line_field

_INLINE_FIELD_WIDTH: Final = 250


class WarrantyRow(SubjectRow):
    """The warranty that the offer promises. While it is missing, the row itself has a field for it."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Promised warranty"), "warranty", "warranty")
        self._field = create_line_field(session, "offer.warranty").without_label()
        self._inline_field = create_line_field(session, "offer.warranty").without_label()
        self._inline_field.setFixedSize(_INLINE_FIELD_WIDTH, 32)
        # Both wait for the end of the key press, which would otherwise also press the row.
        self._inline_field.edit.returnPressed.connect(self.form.button.setFocus, Qt.ConnectionType.QueuedConnection)
        self._inline_field.edit.editingFinished.connect(self.show_answers, Qt.ConnectionType.QueuedConnection)
        self.head.addWidget(self._inline_field, 0, Qt.AlignmentFlag.AlignVCenter)
        self._remember = RememberDetails(session, "remember-warranty")
        self.form.fields.insertWidget(0, self._field)
        self.form.add(self._remember)
        self.pricer: BackgroundPricer[Decimal | None] = BackgroundPricer(session, price_warranty, None, self)
        self.pricer.priced.connect(self.show_again)

    def refresh_form(self, state: RowState) -> None:
        stated = _stated_warranty(state)
        for field in (self._field, self._inline_field):
            field.set_placeholder(stated or tr("e.g. 3 years, next business day"))
            field.refresh()
        self.pricer.update()
        self._remember.offer_details({"warranty"} if stated else set())

    def find_questions(self, state: RowState) -> Iterator[RowQuestion]:
        if state.draft is None or not self.points:
            return
        if _stated_warranty(state):
            text, *details = group_remarks_by_reason(blockers_about("warranty", state.draft))
            yield RowQuestion(text, details)
        else:
            yield RowQuestion(Text("What do you promise?"), is_asked_by_field=True)

    def show_answers(self) -> None:
        super().show_answers()
        is_asked = any(question.is_asked_by_field for question in self.questions)
        has_field = (is_asked or self._inline_field.edit.hasFocus()) and not self.form.is_open
        self._inline_field.setVisible(has_field)
        self.arrow.setVisible(not has_field)

    def describe(self, state: RowState) -> str:
        stated = _stated_warranty(state)
        net = self.pricer.prices
        if not (net and stated) or state.offer is None:
            return stated or tr("Not stated")
        amount = Formatter(current_language(), state.offer.currency).money(net, signed=True)
        return tr("{warranty} · changes the total by {amount}", warranty=stated, amount=amount)

    def is_settled(self, state: RowState) -> bool:
        return bool(_stated_warranty(state))


def _stated_warranty(state: RowState) -> str:
    return "" if state.offer is None else state.offer.particulars.warranty


class TermsRow(UsualDetailsRow):
    """The commercial terms in one line. A bid has the buyer's date and term instead of a validity."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Terms"), "terms", "terms")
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

    def refresh_form(self, state: RowState) -> None:
        terms = self.session.project.offer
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
        self.remember.offer_details(set(USUAL_TERMS))

    def describe(self, state: RowState) -> str:
        details = self.details(state)
        parts = ["" if state.internal is None else _describe_validity(state.internal)]
        missing = self._missing(state)
        if missing == {"delivery", "payment"}:
            parts.append(tr("Delivery and payment are not stated"))
        elif missing:
            parts.append(tr("Delivery is not stated") if "delivery" in missing else tr("Payment is not stated"))
        return " · ".join(filter(None, (*parts, details.delivery, details.payment))) or tr("Not stated")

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
        return state.internal is not None and not self._missing(state)


def _describe_validity(offer: Offer) -> str:
    if offer.stated_validity is None:
        return ""
    limit = offer.validity_limited_by
    for line in offer.lines:
        if limit is not None and limit in (line.part, line.key):
            return tr(
                "Valid until {day}, when the price of {part} expires",
                day=offer.valid_until,
                part=line.article.shorten(line.text),
            )
    if offer.draft and offer.mode != "tender":
        return tr("Valid for {n:day|days}", n=(offer.valid_until - offer.date).days)
    return tr("Valid until {day}", day=offer.valid_until)
