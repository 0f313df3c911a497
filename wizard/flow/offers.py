"""Build an offer from an assessment: the single record that the screen, PDF, workbook and JSON all show."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from functools import cache

from wizard import __version__
from wizard.assets import Assets, folder
from wizard.engine.demand.remembered import Remembered
from wizard.flow.offer.accepted_warnings import accepted
from wizard.flow.offer.customer_view import (
    at_offer_prices,
    customer_assessment,
    customer_line,
    customer_project,
    left_out,
)
from wizard.flow.offer.hardware_edits import check_hardware_edits
from wizard.flow.offer.lines import Priced, Setting, priced_lines
from wizard.flow.offer.missing_glyphs import check_glyphs
from wizard.flow.offer.offer_number import automatic_number
from wizard.flow.offer.options import Choices
from wizard.flow.offer.remarks import (
    Validity,
    cost_remarks,
    customer_remarks,
    in_silence,
    paper_remarks,
    sizing_remarks,
    validity,
)
from wizard.flow.offer.remedy_options import option_remarks
from wizard.flow.offer.revision_labels import revision_of, was_sent
from wizard.flow.offer.sums import (
    costing,
    discounts_on,
    groups_of,
    less,
    sums_by_rate,
    vat_lines,
    vat_together,
)
from wizard.flow.offer.survey_remarks import survey_remarks
from wizard.flow.offer.yearly_costs import yearly_costs
from wizard.model.assessment import Assessment, Design
from wizard.model.commercial import UNSAID, OfferTerms, Particulars
from wizard.model.existing import Extension
from wizard.model.faults import InputFault
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import EXTENSION, Offer, Solution, View, sized_as, usual_solution
from wizard.model.project import Project, Topology
from wizard.model.selling import line_keys
from wizard.model.text import Text


@cache
def offer_defaults() -> Mapping[str, object]:
    """Return the default offer terms and VAT rates."""
    terms = tomllib.loads((folder(Assets.TEMPLATES) / "offer" / "terms.toml").read_text(encoding="utf-8"))
    rates = tomllib.loads((folder(Assets.RESOURCES) / "vat.toml").read_text(encoding="utf-8"))
    return {**terms, "vat_percent": rates}


def make_offer(
    project: Project,
    assessment: Assessment,
    *,
    on: date,
    view: View = "customer",
    topology: Topology | None = None,
    usual: Particulars = UNSAID,
    words: tuple[str, ...] = (),
) -> Offer:
    """Build an offer for the chosen extension, else the recommended topology, or for another sized topology.

    Parameters
    ----------
    project, assessment
        The requirements and their assessment.
    on
        Date of the offer.
    view
        ``customer`` or ``internal``. The customer view contains no purchase prices, margins or price sources.
    topology
        A topology to offer instead, as an entirely new system.
    usual
        The branding's vendor details and conditions, used where the project specifies none.
    words
        The branding texts printed in this offer's documents.

    Raises
    ------
    InputFault
        If there is nothing to offer, or a tender bid is requested for an extension.
    """
    # Cached, because every tab and view requests the offer again.
    return _OFFERS.answer(
        (project, assessment, on, view, topology, usual, words),
        lambda: _made(project, assessment, on, view, topology, usual, words),
    )


_OFFERS = Remembered[tuple[Project, Assessment, date, View, Topology | None, Particulars, tuple[str, ...]], Offer](
    maxsize=16
)


def _made(
    project: Project,
    assessment: Assessment,
    on: date,
    view: View,
    topology: Topology | None,
    usual: Particulars,
    words: tuple[str, ...],
) -> Offer:
    assessment = at_offer_prices(assessment, project.offer)
    plain = _plain(project, assessment, topology, on)
    country, vat = _country(project)
    setting = Setting(project.offer, vat, on)
    lines = priced_lines(project, plain.sized.bill, setting)
    offer = _summed(plain, lines, country, setting)
    offer = replace(offer, revision=revision_of(project, offer))
    sent = project.revisions[-1].particulars if was_sent(project, offer) else None
    offer = made_by(offer, sent or usual)
    offer = replace(offer, number=offer.number or automatic_number(offer))
    terms = project.offer.model_copy(update=dict(offer.particulars))
    offer = replace(offer, costs=yearly_costs(offer, terms.costs, running_defaults()))
    holds = validity(terms, lines, _wanted(terms, on))
    costs = costing(lines, offer.total_net, offer.years, terms)
    ours = (*cost_remarks(terms, lines, costs, holds), *left_out(assessment, plain.sized))
    at_cost = any(one.at_cost and one.line.priced for one in lines)
    keys = line_keys(plain.sized.bill)
    conflicts = tuple(check_hardware_edits(plain.sized.bill, terms))
    theirs = (
        *conflicts,
        *paper_remarks(terms, lines, words),
        *customer_remarks(terms, assessment, lines, holds),
        *sizing_remarks(terms, keys, lines),
        *option_remarks(offer),
        *check_glyphs(offer),
        *survey_remarks(project, plain.licensable_cores, lines),
    )
    offer = replace(
        offer,
        valid_until=holds.until,
        validity_limited_by=_limit(holds),
        remarks=(*theirs, *ours),
        sendable=all(remark.level != "blocker" for remark in (*theirs, *ours)),
        at_cost=at_cost,
        matches_design=not conflicts,
    )
    if view == "internal":
        return replace(offer, view=view, costing=costs)
    return _for_customer(replace(offer, remarks=(*theirs, *in_silence(ours, at_cost=at_cost))), lines)


def made_by(offer: Offer, usual: Particulars) -> Offer:
    """Return the offer with the partner's details filled in where its project has none."""
    said = offer.project.offer.over(usual)
    return replace(offer, vendor=said.vendor, contact=said.contact, particulars=said)


def offered_total(project: Project, on: date, design: Design | Extension) -> Decimal:
    """Return the net total of a design's offer over its term, with custom positions and after all discounts."""
    setting = Setting(project.offer, _country(project, known=False)[1], on)
    lines = [one.line for one in priced_lines(project, design.bill, setting)]
    sums = sums_by_rate(groups_of(lines, project.offer))
    sums = less(sums, discounts_on(sums, project.offer.discount_percent))
    return sum((once + design.price.years * year for once, year in sums.values()), ZERO)


def vat_countries() -> tuple[str, ...]:
    """Return the countries whose standard VAT rate is known."""
    rates = offer_defaults()["vat_percent"]
    assert isinstance(rates, dict)
    return tuple(rates)


def usual_country() -> str:
    """Return the default country, used when the project specifies none."""
    return str(offer_defaults()["default_country"])


def running_defaults() -> Mapping[str, object]:
    """Return the default parameters for running costs."""
    running = offer_defaults()["running"]
    assert isinstance(running, dict)
    return running


def _solution(
    terms: OfferTerms, assessment: Assessment, topology: Topology | None
) -> tuple[Solution, Design | Extension]:
    solution = topology or usual_solution(assessment)
    sized = None if solution is None else sized_as(assessment, solution)
    if solution is None or sized is None:
        raise InputFault(Text("there is no design to offer: {reason}", reason=assessment.recommendation))
    if solution == EXTENSION and terms.mode == "tender":
        raise InputFault(
            Text(
                "A tender bid guarantees the figures for a complete design, which is not possible for the customer’s "
                "own servers. Offer all-new hardware, or issue the extension as a binding offer."
            )
        )
    return solution, sized


def _plain(project: Project, assessment: Assessment, topology: Topology | None, on: date) -> Offer:
    """Return an offer without positions or sums."""
    terms = project.offer
    solution, sized = _solution(terms, assessment, topology)
    return Offer(
        number=terms.number or "",
        vendor="",
        project=project,
        # Variants apply only to a new design.
        assessment=replace(assessment, exploration=None) if solution == EXTENSION else assessment,
        topology=solution,
        sized=sized,
        view="customer",
        date=on,
        valid_until=on,
        validity_limited_by=None,
        groups=(),
        once_net=ZERO,
        per_year_net=ZERO,
        years=sized.price.years,
        total_net=ZERO,
        vat=vat_together((), "", ZERO),
        stale=False,
        estimated=False,
        program_version=__version__,
        currency=assessment.currency,
        exchange=terms.currency,
        mode=terms.mode,
        revision="",
        self_assessment=terms.self_assessment,
        reverse_charge=terms.reverse_charge,
        accepted=accepted(terms, sized.findings),
    )


def _summed(offer: Offer, lines: Sequence[Priced], country: str, setting: Setting) -> Offer:
    choices = Choices([one.line for one in lines], setting.terms)
    plain = [choices.shown(one.line, offer.years) for one in lines]
    groups = groups_of(plain, setting.terms)
    sums = sums_by_rate(groups)
    discounts = discounts_on(sums, setting.terms.discount_percent)
    sums = less(sums, discounts)
    once = sum((pair[0] for pair in sums.values()), ZERO)
    year = sum((pair[1] for pair in sums.values()), ZERO)
    taxed = vat_lines(sums, offer.years, country)
    usual = ZERO if setting.terms.reverse_charge else _usual(setting)
    options = choices.options()
    priced = [line for line in plain if line.priced]
    return replace(
        offer,
        groups=groups,
        once_net=to_cents(once),
        per_year_net=to_cents(year),
        total_net=to_cents(once + offer.years * year),
        vat=vat_together(taxed, country, usual),
        vat_lines=taxed,
        as_sized=(to_cents(once), to_cents(year)) == (offer.sized.price.once_net, offer.sized.price.per_year_net),
        discounts=discounts,
        optional_once_net=options[0],
        optional_per_year_net=options[1],
        stale=any(line.price_stale for line in priced),
        estimated=any(line.price_estimated for line in priced),
    )


def _usual(setting: Setting) -> Decimal:
    own = setting.terms.vat_percent
    return setting.vat_percent if own is None else own


def _for_customer(offer: Offer, lines: Sequence[Priced]) -> Offer:
    """Return the offer without any vendor-only data."""
    terms = offer.project.offer
    budget = terms.mode != "tender" and (terms.show_budget or terms.self_assessment)
    assessment = customer_assessment(offer.assessment, offer.topology, budget=budget)
    return replace(
        offer,
        project=customer_project(offer.project, lines),
        assessment=assessment,
        sized=sized_as(assessment, offer.topology) or offer.sized,
        groups=tuple(
            replace(group, lines=tuple(customer_line(line) for line in group.lines)) for group in offer.groups
        ),
    )


def _wanted(terms: OfferTerms, on: date) -> date:
    if terms.mode == "tender" and terms.binding_until is not None:
        return max(terms.binding_until, on)
    return on + timedelta(days=terms.valid_days or int(str(offer_defaults()["valid_days"])))


def _limit(holds: Validity) -> str | None:
    if holds.first is None or holds.until == holds.wanted:
        return None
    return holds.first.line.part or holds.first.line.key


def _country(project: Project, *, known: bool = True) -> tuple[str, Decimal]:
    """Return the customer's country and its standard VAT rate, which is optional if the offer sets its own.

    Net sums need no rate; pass ``require_rate=False`` to accept an unknown one.
    """
    rates, terms = offer_defaults()["vat_percent"], project.offer
    country = project.customer.country or usual_country()
    assert isinstance(rates, dict)
    if country in rates:
        return country, Decimal(str(rates[country]))
    if known and terms.vat_percent is None and not terms.reverse_charge:
        raise InputFault(
            Text(
                "customer.country: no VAT rate is known for {country}; enter it under “Other VAT rate”",
                country=country,
            )
        )
    return country, terms.vat_percent or ZERO
