"""The total of an offer, without building the offer."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from wizard.model.inputs.project import Project
from wizard.model.results.design import Design
from wizard.model.values.money import ZERO
from wizard.offer.items.lines import PricingContext, price_lines
from wizard.offer.items.totals import NetSums, build_bill_groups, offer_discounts, subtract_discounts, sums_by_rate
from wizard.offer.items.vat_rates import country_and_vat
from wizard.offer.scope.services import with_current_services


def offered_total(project: Project, on: date, design: Design) -> Decimal:
    """Return the net total of a design's offer over its term, with custom positions and after all discounts."""
    project = with_current_services(project, design.configuration)
    _, vat_percent = country_and_vat(project, require_rate=False)
    pricing = PricingContext(project.offer, vat_percent, on)
    lines = [priced.line for priced in price_lines(project, design.bill, pricing)]
    sums = sums_by_rate(build_bill_groups(lines, project.offer))
    sums = subtract_discounts(sums, offer_discounts(sums, project.offer))
    return sum(sums.values(), NetSums()).total(design.price.years)


def services_total(project: Project, on: date, design: Design) -> Decimal:
    """Return what the proposed services cost for a design, before the discounts on totals."""
    project = with_current_services(project, design.configuration)
    proposed = {position.id for position in project.offer.positions if position.proposed}
    if not proposed:
        return ZERO
    _, vat_percent = country_and_vat(project, require_rate=False)
    pricing = PricingContext(project.offer, vat_percent, on)
    lines = (priced.line for priced in price_lines(project, (), pricing))
    return sum((line.net for line in lines if line.counted and line.key in proposed), ZERO)
