"""The offer's totals by section, term and tax rate, with notes on how reliable the prices are."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.formatting import Formatter
from wizard.documents.offer.bill_titles import BillTitles
from wizard.documents.offer.tax import tax_rate_label
from wizard.flow.offer.validity import describe_expired_prices
from wizard.model.labels.names import SHORT_POSITION_KIND_LABELS
from wizard.model.sales.bill_sections import bill_sections, section_net, spanning_headings
from wizard.model.sales.offer import Costing, Offer
from wizard.model.values.money import ZERO
from wizard.ui.offer.items.locations import LocationsCard
from wizard.ui.offer.tab import DisplayedOffer
from wizard.ui.text.i18n import current_language, tr
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.tables.sums import TotalLine, TotalsList

_TOTALS_SPACING: Final = 32


def _offer_totals(offer: Offer, formatter: Formatter) -> Iterator[TotalLine]:
    """Yield the total lines shown below the bill."""
    for number, discount in enumerate(offer.discounts):
        amount = discount.once_net + offer.years * discount.per_year_net
        text = tr("Overall discount of {percent:number} %, full term", percent=discount.percent)
        if discount.rest_net:
            text = tr("Overall discount, full term")
        yield TotalLine(f"discount-{number}", text, formatter.money(-amount))
    yield TotalLine("0", tr("One-off, net"), formatter.money(offer.once_net))
    yield TotalLine("1", tr("Per year, net"), formatter.money(offer.per_year_net))
    yield TotalLine("2", _term_total_label(offer.years), formatter.money(offer.total_net), emphasised=True)
    if len(offer.vat_lines) > 1:
        for number, rate in enumerate(offer.vat_lines):
            text = tr("{rate} on {net}", rate=_tax_label(offer, rate.percent), net=formatter.money(rate.net))
            yield TotalLine(f"rate-{number}", text, formatter.money(rate.vat))
    if offer.states_tax:
        yield TotalLine("3", _total_tax_label(offer), formatter.money(offer.vat.vat))
        yield TotalLine("4", tr("Total, gross"), formatter.money(offer.vat.gross))
    else:
        yield TotalLine("3", _tax_label(offer, None), tr("added on the invoice"))
    if offer.optional_once_net or offer.optional_per_year_net:
        yield TotalLine("options", tr("With all optional items, net"), formatter.money(offer.with_options_net))


def _tax_label(offer: Offer, percent: Decimal | None) -> str:
    return tax_rate_label(percent).render(replace(current_language(), tax_name=offer.tax_name))


def _total_tax_label(offer: Offer) -> str:
    if offer.reverse_charge:
        return tr("{tax}: reverse charge", tax=_tax_label(offer, None))
    return tr("{label} ({country})", label=_tax_label(offer, offer.vat.percent), country=offer.vat.country)


def _term_total_label(years: int) -> str:
    return tr("Over {n:year|years}, net", n=years)


def _section_totals(offer: Offer, formatter: Formatter) -> Iterator[TotalLine]:
    """Yield the subtotal of each section, then the discounts of the headings that have no section."""

    def amounts(once: Decimal, yearly: Decimal) -> str:
        texts = [formatter.money(once)] if once or not yearly else []
        return " + ".join((*texts, *([tr("{net} per year", net=formatter.money(yearly))] if yearly else ())))

    titles = BillTitles(offer, formatter)
    sections = bill_sections(offer)
    for section in sections:
        text = amounts(section_net(section, offer, "once"), section_net(section, offer, "year"))
        priced = [line for line in section.lines if line.priced]
        if priced and not any(line.counted for line in priced):
            text = formatter.label_for(SHORT_POSITION_KIND_LABELS, priced[0].kind)
        yield TotalLine(section.heading or section.number, titles.section(section), text)
    for group in (group for group in spanning_headings(sections, offer) if group.discounts):
        once = sum((discount.once_net for discount in group.discounts), ZERO)
        yearly = sum((discount.per_year_net for discount in group.discounts), ZERO)
        name = (
            f"{titles.heading(group.key)} · {tr('Discount of {percent:number} %', percent=group.discounts[0].percent)}"
        )
        yield TotalLine(f"discount-{group.key}", name, amounts(-once, -yearly))


def _costing_totals(costing: Costing, formatter: Formatter) -> Iterator[TotalLine]:
    """Yield the cost and revenue of the items whose cost is known, over the term and after all discounts."""
    yield TotalLine("cost", tr("Cost, net"), formatter.money(costing.cost_net))
    yield TotalLine("sold", tr("Revenue, net"), formatter.money(costing.net))
    yield TotalLine("margin", tr("Margin, net"), formatter.money(costing.margin_net), emphasised=True)
    yield TotalLine("unknown", tr("Items without a known purchase price"), str(costing.unknown))


class OfferTotals(QWidget):
    """The sums of the sections, the customer's totals, the vendor's costing, and the locations."""

    def __init__(self) -> None:
        super().__init__()
        self.section_totals = TotalsList("offer-group", align_left=True)
        self.totals = TotalsList("offer-total")
        self.costing = TotalsList("costing")
        self.remarks = create_label("", "caption", wrap=True)
        self.locations = LocationsCard()
        row = QHBoxLayout()
        row.setSpacing(_TOTALS_SPACING)
        for totals_list in (self.section_totals, self.costing, self.totals):
            row.addWidget(totals_list, 1, Qt.AlignmentFlag.AlignTop)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(row)
        column.addWidget(self.remarks)
        column.addWidget(self.locations)

    def show_offer(self, displayed: DisplayedOffer) -> None:
        """Show the totals."""
        offer = displayed.offer
        formatter = displayed.formatter
        self.locations.show_design(offer.design, formatter)
        self.section_totals.show_totals(_section_totals(offer, formatter))
        self.totals.show_totals(_offer_totals(offer, formatter))
        self.costing.show_totals(() if offer.costing is None else _costing_totals(offer.costing, formatter))
        self.costing.setVisible(offer.costing is not None)
        notes = (offer.lacking, offer.example_price_note, describe_expired_prices(offer))
        remarks = [formatter.render(note) for note in notes if note]
        if offer.project.offer.package_price:
            remarks.append(tr("The customer’s files show a package price instead of these prices."))
        if offer.estimated:
            remarks.append(tr("At least one price is estimated."))
        remarks += [formatter.render(rate.describe()) for rate in offer.exchange_rates]
        self.remarks.setText(" ".join(remarks))
        self.remarks.setVisible(bool(remarks))
