"""The offer's terms: its kind, validity, discounts, VAT and currency."""

from __future__ import annotations

from collections.abc import Iterator
from operator import attrgetter

from PySide6.QtWidgets import QWidget

from wizard.flow.offers import offer_defaults
from wizard.model.names import OFFER_MODES
from wizard.model.text import Text
from wizard.ui.offering.by_heading import ByHeading
from wizard.ui.offering.currency import CurrencyField
from wizard.ui.offering.tab import Shown, Tab
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import DateEntry, DecimalEntry, NumberEntry, TextEntry
from wizard.ui.text.particulars import ADDRESS, CONDITIONS, CONTACT, TAX_NUMBER
from wizard.ui.widgets.base import Card, label
from wizard.ui.widgets.fields.address import AddressField
from wizard.ui.widgets.fields.form import CheckField, ChoiceField, Grid, LineField, language_field
from wizard.ui.widgets.fields.search import country_field


class TermsTab(Tab):
    """The terms that the customer may see. Internal pricing is on another tab."""

    title = Text("Terms")
    works_alone = True

    def cards(self) -> Iterator[QWidget]:
        """Yield the cards for the cover, conditions, validity, discounts and VAT."""
        yield self._cover_card()
        yield self._particulars_card()
        yield self._validity_card()
        self.discounts = self._discount_card()
        yield self.discounts
        yield self._tax_card()

    def _cover_card(self) -> Card:
        card, grid, session = Card(tr("Cover")), Grid(), self.session
        self.field(grid, ChoiceField(session, "offer.mode", Text("Offer type"), tuple(OFFER_MODES.items())))
        self.field(grid, language_field(session))
        number = LineField(
            session, "offer.number", Text("Offer number"), TextEntry(optional=True), empty=tr("assigned automatically")
        )
        self.field(grid, number)
        self.self_assessment = CheckField(
            session,
            "offer.self_assessment",
            Text("Customer self-assessment"),
            Text("Only a budgetary quote is possible. Untick this to make it your own offer."),
        )
        self.field(grid, self.self_assessment, span=2)
        budget = CheckField(
            session,
            "offer.show_budget",
            Text("Mention the customer’s budget"),
            Text("The offer then states the budget and any shortfall. A bid never does."),
        )
        self.field(grid, budget, span=2)
        card.add(grid)
        return card

    def _particulars_card(self) -> Card:
        hint = tr("Enter these once under “Branding” in the Tools menu. Entries here apply to this offer only.")
        card, grid, session = Card(tr("Address and terms"), hint), Grid(), self.session
        self._particulars: list[LineField | AddressField] = [
            LineField(session, "offer.vendor", Text("Your company"), TextEntry()),
            *(LineField(session, f"offer.contact.{part}", name, TextEntry()) for part, name in CONTACT.items()),
            AddressField(session, "offer.address", ADDRESS),
            LineField(session, "offer.tax_number", TAX_NUMBER, TextEntry()),
            *(
                LineField(session, f"offer.{key}", name, TextEntry(), hint=hint)
                for key, (name, hint) in CONDITIONS.items()
            ),
        ]
        for field in self._particulars:
            self.field(grid, field)
        card.add(grid)
        return card

    def _validity_card(self) -> Card:
        card, grid, session = Card(tr("Validity")), Grid(), self.session
        valid = LineField(
            session,
            "offer.valid_days",
            Text("Valid for"),
            NumberEntry(whole=True),
            unit=tr("days"),
            empty=tr("default: {answer}", answer=offer_defaults()["valid_days"]),
            hint=Text("Limited by the first price to expire, unless you give a reason."),
        )
        self.field(grid, valid)
        self.binding = LineField(
            session,
            "offer.binding_until",
            Text("Bid valid until"),
            DateEntry(),
            hint=Text("For tenders: overrides the number of days."),
        )
        self.field(grid, self.binding)
        reason = LineField(
            session,
            "offer.validity_reason",
            Text("Reason for longer validity"),
            TextEntry(),
            hint=Text("Internal only; the customer does not see it."),
        )
        self.field(grid, reason, span=2)
        card.add(grid)
        self.until = label("", "caption", wrap=True)
        self.until.setObjectName("valid-until")
        card.add(self.until)
        return card

    def _discount_card(self) -> Card:
        card, grid, session = Card(tr("Discounts")), Grid(), self.session
        self.field(
            grid, LineField(session, "offer.discount_percent", Text("Overall discount"), DecimalEntry(), unit="%")
        )
        shows = Text("Show list price and discount per line")
        self.field(grid, CheckField(session, "offer.show_discounts", shows), span=2)
        package = Text("The customer sees only totals, not item prices.")
        self.field(grid, CheckField(session, "offer.package_price", Text("Package price"), package), span=2)
        card.add(grid)
        self.headings = ByHeading(
            session, tr("By section: title, support, VAT and discount"), "customer", name="headings"
        )
        card.add(self.headings)
        return card

    def _tax_card(self) -> Card:
        card, grid, session = Card(tr("VAT and currency")), Grid(), self.session
        self.field(grid, country_field(session, Text("Sets the VAT rate and the legal notes.")))
        self.vat = LineField(
            session,
            "offer.vat_percent",
            Text("Other VAT rate"),
            DecimalEntry(),
            unit="%",
            empty=tr("country’s rate"),
        )
        self.field(grid, self.vat)
        owed = Text("The recipient is liable for VAT (reverse charge)")
        self.field(grid, CheckField(session, "offer.reverse_charge", owed), span=2)
        self.field(grid, CurrencyField(session), span=2)
        card.add(grid)
        rounding = tr("Prices, line totals, discounts and VAT per rate are each rounded half up to the nearest cent.")
        card.add(label(rounding, "caption", wrap=True))
        return card

    def showing(self, shown: Shown | None) -> Steps:
        """Refresh the terms, hiding the fields that do not apply."""
        yield from super().showing(shown)
        terms = self.session.project.offer
        usual = self.session.services.particulars(self.session.project.customer.language)
        printed = terms.over(usual) if shown is None else shown.offer.particulars
        for field in self._particulars:
            field.edit.setPlaceholderText(attrgetter(field.path.removeprefix("offer."))(printed))
        self.binding.setVisible(terms.mode == "tender" or terms.binding_until is not None)
        self.self_assessment.setVisible(terms.self_assessment)
        self.headings.table.setVisible(shown is not None)
        self.until.setVisible(shown is not None)

    def show_offer(self, shown: Shown) -> None:
        """Show the validity date and the sections."""
        offer = shown.offer
        until = i18n.day(offer.valid_until)
        words = tr("Valid until {day}.", day=until)
        if offer.validity_limited_by is not None:
            first = next((one for one in offer.lines if offer.validity_limited_by in (one.part, one.key)), None)
            place = "" if first is None else first.position
            words = tr("Valid until {day}, when the price of item {n} expires.", day=until, n=place)
        self.until.setText(words)
        self.headings.show_offer(shown)
