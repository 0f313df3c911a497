"""The offer's terms: its kind, validity, discounts, VAT and currency."""

from __future__ import annotations

from collections.abc import Iterator
from operator import attrgetter

from PySide6.QtWidgets import QWidget

from wizard.flow.offer.remarks import EXPIRED_PRICES
from wizard.flow.offers import offer_defaults
from wizard.model.names import OFFER_MODE_LABELS
from wizard.model.text import Text
from wizard.ui.offer.currency import CurrencyField
from wizard.ui.offer.section_terms import SectionTermsPanel
from wizard.ui.offer.tab import DisplayedOffer, OfferTab
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.runtime.worker import run_and_wait
from wizard.ui.state.services import error_lines
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import DateCodec, DecimalCodec, NumberCodec, TextCodec
from wizard.ui.text.screen_reader import announce
from wizard.ui.text.vendor_labels import ADDRESS_LABEL, CONDITION_LABELS, CONTACT_LABELS, TAX_NUMBER_LABEL
from wizard.ui.widgets.base import Card, create_button, create_label, set_style_property
from wizard.ui.widgets.fields.address import AddressField
from wizard.ui.widgets.fields.form import CheckField, ChoiceField, FieldGrid, LineField, create_language_field
from wizard.ui.widgets.fields.search import create_country_field


class TermsTab(OfferTab):
    """The terms that the customer may see. Internal pricing is on another tab."""

    title = Text("Terms")
    usable_without_offer = True

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the cards for the cover, conditions, validity, discounts and VAT."""
        yield self._build_cover_card()
        yield self._build_vendor_details_card()
        yield self._build_validity_card()
        self.discount_card = self._build_discount_card()
        yield self.discount_card
        yield self._build_tax_card()

    def _build_cover_card(self) -> Card:
        card, grid, session = Card(tr("Cover")), FieldGrid(), self.session
        self.add_field(grid, ChoiceField(session, "offer.mode", Text("Offer type"), tuple(OFFER_MODE_LABELS.items())))
        self.add_field(grid, create_language_field(session))
        number = LineField(
            session,
            "offer.number",
            Text("Offer number"),
            TextCodec(optional=True),
            placeholder=tr("assigned automatically"),
        )
        self.add_field(grid, number)
        self.self_assessment = CheckField(
            session,
            "offer.self_assessment",
            Text("Customer self-assessment"),
            Text("Only a budgetary quote is possible. Untick this to make it your own offer."),
        )
        self.add_field(grid, self.self_assessment, span=2)
        budget = CheckField(
            session,
            "offer.show_budget",
            Text("Mention the customer’s budget"),
            Text("The offer then states the budget and any shortfall. A bid never does."),
        )
        self.add_field(grid, budget, span=2)
        vm_list = CheckField(
            session,
            "offer.attach_vm_list",
            Text("Attach the imported VM list"),
            Text(
                "The customer’s files then name the imported VMs, and the project inside the PDF has all their details."
            ),
        )
        self.add_field(grid, vm_list, span=2)
        card.add(grid)
        return card

    def _build_vendor_details_card(self) -> Card:
        hint = tr("Entries here apply to this offer. Grey text comes from “Branding” in the Tools menu.")
        card, grid, session = Card(tr("Address and terms"), hint), FieldGrid(), self.session
        self._remember_button = create_button(tr("Remember for next projects"), name="remember-vendor")
        self._remember_button.clicked.connect(self._on_remember)
        card.header.addWidget(self._remember_button)
        self._remember_status = create_label("", "caption", wrap=True)
        self._remember_status.hide()
        card.add(self._remember_status)
        session.project_changed.connect(self._remember_status.hide)
        self._vendor_fields: list[LineField | AddressField] = [
            LineField(session, "offer.vendor", Text("Your company"), TextCodec()),
            *(LineField(session, f"offer.contact.{part}", name, TextCodec()) for part, name in CONTACT_LABELS.items()),
            AddressField(session, "offer.address", ADDRESS_LABEL),
            LineField(session, "offer.tax_number", TAX_NUMBER_LABEL, TextCodec()),
            *(
                LineField(session, f"offer.{key}", name, TextCodec(), hint=hint)
                for key, (name, hint) in CONDITION_LABELS.items()
            ),
        ]
        for field in self._vendor_fields:
            self.add_field(grid, field)
        card.add(grid)
        return card

    def _on_remember(self) -> None:
        services, project = self.session.services, self.session.project
        result = run_and_wait(
            lambda: services.load_branding().remember_particulars(project.offer, project.customer.language),
            services.faults,
        )
        if result.bug_trace is not None:
            self.session.bug_found.emit(result.bug_trace)
            return
        message = tr("Saved in your branding. New projects start with these details.")
        if result.fault is not None:
            message = "\n".join(error_lines(result.fault, i18n.current_language()))
        self._remember_status.setText(message)
        set_style_property(self._remember_status, "role", "caption" if result.fault is None else "error")
        self._remember_status.show()
        announce(message)
        self._update_remember_button()

    def _update_remember_button(self) -> None:
        project = self.session.project
        defaults = self.session.services.vendor_details(project.customer.language)
        self._remember_button.setEnabled(project.offer.over(defaults).model_dump() != defaults.model_dump())

    def _build_validity_card(self) -> Card:
        card, grid, session = Card(tr("Validity")), FieldGrid(), self.session
        valid_days = LineField(
            session,
            "offer.valid_days",
            Text("Valid for"),
            NumberCodec(whole=True),
            unit=tr("days"),
            placeholder=tr("default: {answer}", answer=offer_defaults()["valid_days"]),
            hint=Text("Limited by the first price to expire, unless you give a reason."),
        )
        self.add_field(grid, valid_days)
        self.binding_field = LineField(
            session,
            "offer.binding_until",
            Text("Bid valid until"),
            DateCodec(),
            hint=Text("For tenders: overrides the number of days."),
        )
        self.add_field(grid, self.binding_field)
        reason = LineField(
            session,
            "offer.validity_reason",
            Text("Reason for longer validity"),
            TextCodec(),
            hint=Text("Internal only; the customer does not see it."),
        )
        self.add_field(grid, reason, span=2)
        card.add(grid)
        self.valid_until_label = create_label("", "caption", wrap=True)
        self.valid_until_label.setObjectName("valid-until")
        card.add(self.valid_until_label)
        return card

    def _build_discount_card(self) -> Card:
        card, grid, session = Card(tr("Discounts")), FieldGrid(), self.session
        self.add_field(
            grid, LineField(session, "offer.discount_percent", Text("Overall discount"), DecimalCodec(), unit="%")
        )
        show_discounts_title = Text("Show list price and discount per line")
        self.add_field(grid, CheckField(session, "offer.show_discounts", show_discounts_title), span=2)
        package_hint = Text("The customer sees only totals, not item prices.")
        self.add_field(grid, CheckField(session, "offer.package_price", Text("Package price"), package_hint), span=2)
        card.add(grid)
        self.section_terms = SectionTermsPanel(
            session, tr("By section: title, support, VAT and discount"), "customer", name="headings"
        )
        card.add(self.section_terms)
        return card

    def _build_tax_card(self) -> Card:
        card, grid, session = Card(tr("VAT and currency")), FieldGrid(), self.session
        self.add_field(grid, create_country_field(session, Text("Sets the VAT rate and the legal notes.")))
        self.vat = LineField(
            session,
            "offer.vat_percent",
            Text("Other VAT rate"),
            DecimalCodec(),
            unit="%",
            placeholder=tr("country’s rate"),
        )
        self.add_field(grid, self.vat)
        reverse_charge_title = Text("The recipient is liable for VAT (reverse charge)")
        self.add_field(grid, CheckField(session, "offer.reverse_charge", reverse_charge_title), span=2)
        self.add_field(grid, CurrencyField(session), span=2)
        card.add(grid)
        rounding = tr("Prices, line totals, discounts and VAT per rate are each rounded half up to the nearest cent.")
        card.add(create_label(rounding, "caption", wrap=True))
        return card

    def refresh_in_steps(self, displayed: DisplayedOffer | None) -> WorkSteps:
        """Refresh the terms, hiding the fields that do not apply."""
        yield from super().refresh_in_steps(displayed)
        terms = self.session.project.offer
        defaults = self.session.services.vendor_details(self.session.project.customer.language)
        printed = terms.over(defaults) if displayed is None else displayed.offer.particulars
        for field in self._vendor_fields:
            field.edit.setPlaceholderText(attrgetter(field.path.removeprefix("offer."))(printed))
        self._update_remember_button()
        self.binding_field.setVisible(terms.mode == "tender" or terms.binding_until is not None)
        self.self_assessment.setVisible(terms.self_assessment)
        self.section_terms.table.setVisible(displayed is not None)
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
        if expired := sum(line.priced and line.price_stale for line in offer.lines):
            text = f"{text} {localise(EXPIRED_PRICES.filled(n=expired))}"
        elif line := next((line for line in offer.lines if limit is not None and limit in (line.part, line.key)), None):
            text = tr("Valid until {day}, when the price of {part} expires.", day=until, part=line.text)
        self.valid_until_label.setText(text)
        self.section_terms.show_offer(displayed)
