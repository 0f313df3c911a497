"""The tab for the customer and the offer's terms: its kind, validity, discounts, pricing, tax and currency."""

from __future__ import annotations

from collections.abc import Iterator
from operator import attrgetter

from PySide6.QtWidgets import QWidget

from wizard.flow.offer.defaults import offer_defaults
from wizard.flow.offer.validity import describe_expired_prices
from wizard.model.inputs.offer_terms import Particulars
from wizard.model.values.text import Text
from wizard.ui.offer.remember import RememberDetails
from wizard.ui.offer.tab import DisplayedOffer, OfferTab
from wizard.ui.offer.terms.currency import CurrencyField
from wizard.ui.offer.terms.pricing import PricingCard
from wizard.ui.offer.terms.section_terms import SectionTermsPanel
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import TextCodec
from wizard.ui.text.vendor_labels import CONDITION_LABELS, CONTACT_LABELS
from wizard.ui.widgets.base import Card, create_label
from wizard.ui.widgets.fields.address import AddressField
from wizard.ui.widgets.fields.form import FieldGrid, LineField, create_language_field
from wizard.ui.widgets.fields.project_fields import FoldedSection, ProjectFields, create_field, create_line_field
from wizard.ui.widgets.fields.search import create_country_field


class TermsTab(OfferTab):
    """Customer, title and type, and a fold with a card for each further subject."""

    title = Text("Customer and terms")
    usable_without_offer = True

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the main fields and the empty fold."""
        card = Card(tr("Who is it for?"))
        fields = ProjectFields(self.session, "customer.name", "title", "offer.mode", columns=3)
        self.register_refreshable(fields)
        card.add(fields)
        yield card
        title = tr("Addresses, terms, tax and language")
        self.fold = FoldedSection(title, "more-terms", other_answers=self._section_answers)
        yield self.fold

    def build_in_steps(self) -> WorkSteps:
        """Fill the fold too, one card per event-loop step."""
        yield from super().build_in_steps()
        for card in self._create_folded_cards():
            self.fold.body.addWidget(card)
            yield
        self.register_refreshable(self.fold)

    def _section_answers(self) -> Iterator[Text]:
        if self.session.project.offer.groups:
            yield Text("Offer sections")

    def _create_folded_cards(self) -> Iterator[QWidget]:
        yield self._build_customer_card()
        yield self._build_cover_card()
        yield self._build_vendor_details_card()
        yield self._build_validity_card()
        self.discount_card = self._build_discount_card()
        yield self.discount_card
        self.pricing = PricingCard(self.session)
        self.register_refreshable(self.pricing)
        yield self.pricing
        yield self._build_tax_card()

    def _build_customer_card(self) -> Card:
        session = self.session
        fields = ProjectFields(
            session,
            "customer.contact",
            create_country_field(session),
            create_language_field(session),
            "customer.number",
            "customer.reference",
            "customer.tax_number",
            AddressField(session, "customer.address"),
            AddressField(session, "customer.delivery_address"),
            columns=3,
        )
        self.register_refreshable(fields)
        card = Card(tr("Customer"))
        card.add(fields)
        return card

    def _build_cover_card(self) -> Card:
        card = Card(tr("Cover"))
        grid = FieldGrid()
        session = self.session
        for path in ("offer.goal", "offer.number"):
            self.add_field(grid, create_field(session, path))
        self.self_assessment = create_field(session, "offer.self_assessment")
        self.add_field(grid, self.self_assessment, span=2)
        for path in ("offer.show_budget", "offer.attach_vm_list"):
            self.add_field(grid, create_field(session, path), span=2)
        card.add(grid)
        return card

    def _build_vendor_details_card(self) -> Card:
        hint = tr("Entries here apply to this offer. Grey text comes from “Branding” in the Tools menu.")
        card = Card(tr("Your company and terms"), hint)
        grid = FieldGrid()
        session = self.session
        self._vendor_fields: list[LineField | AddressField] = [
            create_line_field(session, "offer.vendor"),
            *(LineField(session, f"offer.contact.{part}", name, TextCodec()) for part, name in CONTACT_LABELS.items()),
            AddressField(session, "offer.address"),
            *(create_line_field(session, f"offer.{key}") for key in ("tax_number", *CONDITION_LABELS, "number_prefix")),
        ]
        for field in self._vendor_fields:
            self.add_field(grid, field)
        card.add(grid)
        self._remember = RememberDetails(session)
        card.add(self._remember)
        return card

    def _build_validity_card(self) -> Card:
        card = Card(tr("Validity"))
        grid = FieldGrid()
        session = self.session
        valid_days = create_line_field(session, "offer.valid_days")
        valid_days.set_placeholder(str(offer_defaults()["valid_days"]))
        self.add_field(grid, valid_days)
        self.binding_field = create_line_field(session, "offer.binding_until")
        self.add_field(grid, self.binding_field)
        self.add_field(grid, create_field(session, "offer.validity_reason"), span=2)
        card.add(grid)
        self.valid_until_label = create_label("", "caption", wrap=True)
        self.valid_until_label.setObjectName("valid-until")
        card.add(self.valid_until_label)
        return card

    def _build_discount_card(self) -> Card:
        card = Card(tr("Discounts"))
        grid = FieldGrid()
        session = self.session
        for path in ("offer.show_discounts", "offer.package_price"):
            self.add_field(grid, create_field(session, path), span=2)
        card.add(grid)
        self.section_terms = SectionTermsPanel(session, tr("By section: title, support, tax and discount"), "customer")
        card.add(self.section_terms)
        return card

    def _build_tax_card(self) -> Card:
        card = Card(tr("Tax, paper and currency"))
        grid = FieldGrid()
        session = self.session
        self.vat = create_line_field(session, "offer.vat_percent")
        self.add_field(grid, self.vat)
        self._tax_name = create_line_field(session, "offer.tax_name")
        self.add_field(grid, self._tax_name)
        self.add_field(grid, create_field(session, "offer.paper_size"))
        self.add_field(grid, create_field(session, "offer.reverse_charge"), span=2)
        self.add_field(grid, CurrencyField(session), span=2)
        card.add(grid)
        return card

    def refresh_in_steps(self, displayed: DisplayedOffer | None) -> WorkSteps:
        """Refresh the terms, hiding the fields that do not apply."""
        yield from super().refresh_in_steps(displayed)
        terms = self.session.project.offer
        defaults = self.session.services.vendor_details(self.session.project.customer.language)
        printed = terms.over(defaults) if displayed is None else displayed.offer.particulars
        for field in self._vendor_fields:
            field.edit.setPlaceholderText(attrgetter(field.path.removeprefix("offer."))(printed))
        self._remember.offer_details(set(Particulars.model_fields))
        self.binding_field.setVisible(terms.mode == "tender" or terms.binding_until is not None)
        self.self_assessment.setVisible(terms.self_assessment)
        self.section_terms.setVisible(displayed is not None)
        self.valid_until_label.setVisible(displayed is not None)

    def figures_widget(self) -> QWidget:
        """Return the sections with their sums; the other terms do not depend on the sizing."""
        return self.section_terms

    def show_offer(self, displayed: DisplayedOffer) -> None:
        """Show the validity date and the sections."""
        offer = displayed.offer
        until = i18n.format_date(offer.valid_until)
        text = tr("Valid until {day}.", day=until)
        limit = offer.validity_limited_by
        if expired := describe_expired_prices(offer):
            text = f"{text} {localise(expired)}"
        elif line := next((line for line in offer.lines if limit is not None and limit in (line.part, line.key)), None):
            text = tr("Valid until {day}, when the price of {part} expires.", day=until, part=line.text)
        self.valid_until_label.setText(text if offer.stated_validity else localise(expired))
        self._tax_name.set_placeholder(localise(offer.tax_name or Text("VAT")))
        self.section_terms.show_offer(displayed)
        self.pricing.section_terms.show_offer(displayed)
