"""Build an offer from an assessment: the single record that the screen, PDF, workbook and JSON all show."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from functools import partial

from wizard import __version__
from wizard.engine.revisions.positions import sized_positions
from wizard.flow.costs.yearly_costs import calculate_yearly_costs
from wizard.flow.offer.accepted_warnings import accepted_warnings
from wizard.flow.offer.currency import at_prices_of, describe_conversion
from wizard.flow.offer.customer_view import (
    at_offer_prices,
    check_omitted_comparisons,
    customer_assessment,
    customer_line,
    customer_project,
    without_seller_waivers,
)
from wizard.flow.offer.defaults import offer_defaults, running_defaults
from wizard.flow.offer.defaults import usual_country as usual_country
from wizard.flow.offer.defaults import vat_countries as vat_countries
from wizard.flow.offer.lines import PricedLine, PricingContext, price_lines
from wizard.flow.offer.missing_glyphs import check_glyphs
from wizard.flow.offer.offer_number import automatic_offer_number
from wizard.flow.offer.open_questions import check_open_questions
from wizard.flow.offer.option_prices import OptionCalculator
from wizard.flow.offer.remedy_options import check_remedy_options
from wizard.flow.offer.revision_labels import is_renewable, revision_letter, with_next_revision
from wizard.flow.offer.send_checks import (
    check_costs,
    check_customer_prices,
    check_edits_against_sizing,
    check_vendor_and_terms,
    redact_cost_blockers,
)
from wizard.flow.offer.sent_prices import with_sent_prices
from wizard.flow.offer.services import with_current_services
from wizard.flow.offer.survey_remarks import check_survey_answers
from wizard.flow.offer.tax_question import check_tax
from wizard.flow.offer.totals import (
    NetSums,
    build_bill_groups,
    build_vat_lines,
    calculate_costing,
    offer_discounts,
    subtract_discounts,
    sums_by_rate,
    total_vat,
)
from wizard.flow.offer.validity import OfferValidity, offer_validity
from wizard.flow.offer.vat_rates import country_and_vat, offer_vat_rate
from wizard.flow.project.stored_hardware import offered_hardware
from wizard.flow.server_decision import describe_server_decision
from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS, OfferTerms, Particulars
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.line_keys import line_keys
from wizard.model.sales.offer import (
    EXTENSION_SOLUTION,
    Offer,
    OfferView,
    Remark,
    Solution,
    default_solution,
    sizing_result_for,
)
from wizard.model.sales.selling_price import line_edits
from wizard.model.stored.sent_result import describe_damaged_result, stored_offer
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text


def make_offer(
    project: Project,
    assessment: Assessment,
    *,
    on: date,
    view: OfferView = "customer",
    topology: Topology | None = None,
    usual: Particulars = EMPTY_PARTICULARS,
    words: tuple[str, ...] = (),
    size: Callable[[Project, date], Assessment] | None = None,
    renew: bool = False,
) -> Offer:
    """Build an offer for the chosen extension, else the recommended topology, or for another sized topology.

    Parameters
    ----------
    project, assessment
        The requirements and their assessment.
    on
        Date of a new offer. The unchanged last sent revision is returned as it was sent.
    view
        ``customer`` or ``internal``. The customer view contains no purchase prices, margins or price sources.
    topology
        A topology to offer instead, as an entirely new system.
    usual
        The branding's vendor details and conditions, used where the project specifies none.
    words
        The branding texts printed in this offer's documents.
    size
        Assesses a project as of a date, so that a sent revision shows prices and findings as of its own date.
    renew
        If the last revision has expired without an outcome, build the next one: its hardware at today's prices.

    Raises
    ------
    InputFault
        If there is nothing to offer, or a tender bid is requested for an extension.
    """
    renew = renew and is_renewable(project, on)

    def build() -> Offer:
        stored = None if renew else stored_offer(project)
        if stored is not None and topology in (None, stored.topology):
            return _in_view(stored, view)
        build_from = partial(_build_offer, project, view=view, topology=topology, defaults=usual, brand_texts=words)
        if is_unchanged_since_sent(project) and not renew and stored is None:
            # Without a stored result, the revision is rebuilt as of the day on which it was sent.
            sent = project.revisions[-1]
            as_sent = assessment
            if size is not None and assessment.priced_on != sent.date:
                as_sent = replace(size(project, sent.date), exploration=assessment.exploration)
            if _has_sent_positions(project, as_sent, topology):
                return build_from(as_sent, on=sent.date, sent=sent)
        current = assessment
        if size is not None and (renew or stored is not None):
            current = size(with_next_revision(project, "same-hardware"), on)
            if not stored_offer(project):
                current = replace(current, exploration=assessment.exploration)
        if size is not None and topology is not None:
            current = _with_all_limits(current, topology, project, size)
        return build_from(current, on=on, sent=None)

    # Cached, because every tab and view requests the offer again.
    key = (project, assessment, on, view, topology, usual, words, size is None, renew)
    return _OFFER_CACHE.get_or_compute(key, build)


_OFFER_CACHE = EqualityCache[
    tuple[Project, Assessment, date, OfferView, Topology | None, Particulars, tuple[str, ...], bool, bool], Offer
](maxsize=16)


def _with_all_limits(
    assessment: Assessment, topology: Topology, project: Project, size: Callable[[Project, date], Assessment]
) -> Assessment:
    """Return the assessment with the complete runway of a topology's design; it has that only for the chosen one."""
    design = sizing_result_for(assessment, topology)
    if design is None or design is assessment.chosen or design.lasts_until is None:
        return assessment
    hardware = {"configuration": offered_hardware(design), "automatic": None, "revisions": (), "next_revision": None}
    fixed = size(project.model_copy(update=hardware), assessment.priced_on).chosen or design
    return assessment.with_designs(lambda other: replace(other, runway=fixed.runway) if other is design else other)


def _in_view(stored: Offer, view: OfferView) -> Offer:
    """Return a stored offer for the vendor, with the costing of its stored prices, or for the customer."""
    project = stored.project
    sent = stored.project.revisions[-1]
    keys = frozenset(position.key for position in sent.positions)
    lines = price_lines(project, stored.sized.bill, PricingContext(project.offer, ZERO, sent.date, keys))
    if view == "customer":
        return _to_customer_view(replace(stored, view=view), lines)
    return replace(stored, view=view, costing=calculate_costing(lines, stored.total_net, stored.years, project.offer))


def _has_sent_positions(project: Project, assessment: Assessment, topology: Topology | None) -> bool:
    """Return whether the design to be offered is that of the last revision, and not of another topology."""
    sent = project.revisions[-1]
    solution = topology or default_solution(assessment)
    if solution is None or topology not in (None, sent.topology):
        return False
    design = sizing_result_for(assessment, solution)
    if design is None:
        return False
    removed = {key for key, edit in line_edits(design.bill, project.offer).items() if edit.removed}
    offered_keys = set(line_keys(design.bill)) - removed
    sent_keys = {position.key for position in sized_positions(sent)}
    return offered_keys == sent_keys


def _build_offer(
    project: Project,
    assessment: Assessment,
    on: date,
    view: OfferView,
    topology: Topology | None,
    defaults: Particulars,
    brand_texts: tuple[str, ...],
    sent: Revision | None,
) -> Offer:
    conversion = None
    if sent is None:
        converted = at_prices_of(project, assessment)
        if converted is not project:
            conversion = describe_conversion(project, assessment.catalogue_currency, assessment.known_rates)
            project = converted
    assessment = at_offer_prices(assessment, project.offer)
    if sent is not None and sent.indicative is not None:
        assessment = replace(assessment, catalogue_indicative=sent.indicative, fingerprint=sent.fingerprint)

    skeleton = _offer_skeleton(project, assessment, topology, on)
    if sent is None:
        project = with_current_services(project, skeleton.sized.configuration)
        skeleton = replace(skeleton, project=project)
    country, vat = country_and_vat(project)
    sent_keys = None if sent is None else frozenset(position.key for position in sent.positions)
    pricing = PricingContext(project.offer, vat, on, sent_keys)
    lines = price_lines(project, skeleton.sized.bill, pricing)
    if sent is not None:
        lines = with_sent_prices(lines, sent)
    offer = _with_totals(skeleton, lines, country, pricing)
    if sent is not None:
        offer = replace(offer, once_net=sent.once_net, per_year_net=sent.per_year_net, total_net=sent.total_net)
        offer = replace(offer, revision=sent.label, currency=sent.currency, draft=False)
        defaults = sent.particulars or defaults

    offer = made_by(offer, defaults)
    offer = replace(offer, number=offer.number or automatic_offer_number(offer))
    offer = replace(offer, is_tax_open=offer.draft and any(check_tax(offer)))
    terms = project.offer.model_copy(update=dict(offer.particulars))
    offer = replace(offer, costs=calculate_yearly_costs(offer, terms.costs, running_defaults()))
    validity = offer_validity(offer, lines, _requested_valid_until(terms, on))
    valid_until = validity.until if sent is None else sent.valid_until
    costing = calculate_costing(lines, offer.total_net, offer.years, terms)

    internal_remarks = (
        *check_costs(terms, lines, costing, validity),
        *check_omitted_comparisons(assessment, skeleton.sized),
    )
    at_cost = any(priced.at_cost and priced.line.priced for priced in lines)
    missing_prices = assessment.missing_prices if offer.indicative else None
    notes = (conversion, describe_damaged_result(project), missing_prices)
    public_remarks = (
        *(Remark("blocker", finding.text) for finding in skeleton.sized.blockers),
        *check_vendor_and_terms(terms, lines, brand_texts),
        *check_customer_prices(offer, lines, validity),
        *check_edits_against_sizing(terms, skeleton.sized.bill, lines),
        *check_tax(offer),
        *check_open_questions(offer),
        *check_remedy_options(offer),
        *check_glyphs(offer),
        *(Remark("note", text) for text in notes if text),
        *check_survey_answers(project, skeleton.licensable_cores, lines),
    )
    remarks = (*public_remarks, *internal_remarks)

    offer = replace(
        offer,
        valid_until=valid_until,
        validity_limited_by=_limiting_part(validity) if valid_until == validity.until else None,
        remarks=remarks,
        sendable=all(remark.level != "blocker" for remark in remarks),
        at_cost=at_cost,
    )
    if view == "internal":
        return replace(offer, view=view, costing=costing)
    customer_remarks = (*public_remarks, *redact_cost_blockers(internal_remarks, at_cost=at_cost))
    return _to_customer_view(replace(offer, remarks=customer_remarks), lines)


def made_by(offer: Offer, usual: Particulars) -> Offer:
    """Return the offer with the partner's details filled in where its project has none."""
    particulars = offer.project.offer.over(usual)
    return replace(offer, vendor=particulars.vendor, contact=particulars.contact, particulars=particulars)


def offered_total(project: Project, on: date, design: Design) -> Decimal:
    """Return the net total of a design's offer over its term, with custom positions and after all discounts."""
    project = with_current_services(project, design.configuration)
    _, vat_percent = country_and_vat(project, require_rate=False)
    pricing = PricingContext(project.offer, vat_percent, on)
    lines = [priced.line for priced in price_lines(project, design.bill, pricing)]
    sums = sums_by_rate(build_bill_groups(lines, project.offer))
    sums = subtract_discounts(sums, offer_discounts(sums, project.offer))
    return sum(sums.values(), NetSums()).total(design.price.years)


def _select_solution(assessment: Assessment, topology: Topology | None) -> tuple[Solution, Design]:
    solution = topology or default_solution(assessment)
    sized = None if solution is None else sizing_result_for(assessment, solution)
    if solution is None or sized is None:
        raise InputFault(Text("there is no design to offer: {reason}", reason=assessment.recommendation))
    return solution, sized


def _offer_skeleton(project: Project, assessment: Assessment, topology: Topology | None, on: date) -> Offer:
    """Return an offer without positions or sums."""
    terms = project.offer
    solution, sized = _select_solution(assessment, topology)
    return Offer(
        number=terms.number or "",
        vendor="",
        project=project,
        # Variants apply only to a new design.
        assessment=replace(assessment, exploration=None) if solution == EXTENSION_SOLUTION else assessment,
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
        vat=total_vat((), "", ZERO),
        stale=False,
        estimated=False,
        program_version=__version__,
        currency=assessment.currency,
        exchange=None if assessment.currency == assessment.catalogue_currency else terms.currency,
        mode=terms.mode,
        revision=revision_letter(len(project.revisions)),
        self_assessment=terms.self_assessment,
        reverse_charge=terms.reverse_charge,
        accepted=accepted_warnings(terms, sized.findings),
        server_decision=describe_server_decision(project, assessment.existing, sized, on),
    )


def _with_totals(offer: Offer, lines: Sequence[PricedLine], country: str, pricing: PricingContext) -> Offer:
    calculator = OptionCalculator([priced.line for priced in lines], pricing.terms)
    offer_lines = [calculator.with_difference(priced.line, offer.years) for priced in lines]
    groups = build_bill_groups(offer_lines, pricing.terms)
    sums = sums_by_rate(groups)
    discounts = offer_discounts(sums, pricing.terms)
    sums = subtract_discounts(sums, discounts)
    net = sum(sums.values(), NetSums())
    once = to_cents(net.once)
    yearly = to_cents(net.yearly)
    vat_by_rate = build_vat_lines(sums, offer.years, country)
    default_vat = offer_vat_rate(pricing.terms, pricing.vat_percent)
    options = calculator.all_options_difference()
    priced = [line for line in offer_lines if line.priced]
    return replace(
        offer,
        groups=groups,
        once_net=once,
        per_year_net=yearly,
        total_net=to_cents(net.total(offer.years)),
        vat=total_vat(vat_by_rate, country, default_vat),
        vat_lines=vat_by_rate,
        as_sized=(once, yearly) == (offer.sized.price.once_net, offer.sized.price.per_year_net),
        discounts=discounts,
        optional_once_net=options.once,
        optional_per_year_net=options.yearly,
        stale=any(line.price_stale for line in priced),
        estimated=any(line.price_estimated for line in priced),
    )


def _to_customer_view(offer: Offer, lines: Sequence[PricedLine]) -> Offer:
    """Return the offer without any vendor-only data."""
    terms = offer.project.offer
    show_budget = terms.mode != "tender" and (terms.show_budget or terms.self_assessment)
    assessment = customer_assessment(offer.assessment, offer.topology, show_budget=show_budget)
    project = without_seller_waivers(customer_project(offer.project, lines), offer.sized.findings)
    groups = []
    for group in offer.groups:
        customer_lines = tuple(customer_line(line, offer.mode) for line in group.lines)
        groups.append(replace(group, lines=customer_lines))
    return replace(
        offer,
        project=project,
        validity_limited_by=None if offer.mode == "tender" else offer.validity_limited_by,
        assessment=assessment,
        sized=sizing_result_for(assessment, offer.topology) or offer.sized,
        groups=tuple(groups),
    )


def _requested_valid_until(terms: OfferTerms, on: date) -> date:
    if terms.mode == "tender" and terms.binding_until is not None:
        return max(terms.binding_until, on)
    valid_days = terms.valid_days or int(str(offer_defaults()["valid_days"]))
    return on + timedelta(days=valid_days)


def _limiting_part(valid: OfferValidity) -> str | None:
    if valid.first_expiring is None or valid.until == valid.requested:
        return None
    return valid.first_expiring.line.part or valid.first_expiring.line.key
