"""The offer of a project that is unchanged since it was sent: as stored, or rebuilt from the items of its revision."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date

from wizard.engine.revisions.positions import sized_positions
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.line_keys import line_keys
from wizard.model.sales.offer import (
    Offer,
    OfferView,
    default_solution,
    sizing_result_for,
)
from wizard.model.sales.selling_price import line_edits
from wizard.model.stored.sent_result import stored_offer
from wizard.model.values.money import ZERO
from wizard.offer.building import OfferRequest, checked_offer, made_by, offer_skeleton, summed_offer, to_customer_view
from wizard.offer.customer_view import (
    at_offer_prices,
)
from wizard.offer.items.lines import PricedLine, PricingContext, price_lines
from wizard.offer.items.sent_prices import with_sent_prices
from wizard.offer.items.totals import (
    calculate_costing,
)
from wizard.offer.items.vat_rates import country_and_vat
from wizard.offer.revision_labels import with_next_revision

_Size = Callable[[Project, date], Assessment]


def offer_as_sent(project: Project, assessment: Assessment, request: OfferRequest, size: _Size | None) -> Offer | None:
    """Return the last revision; None if the project has changed since, or another offer is requested."""
    if request.renew:
        return None
    stored = stored_offer(project)
    if stored is not None:
        return _in_view(stored, request.view) if request.topology in (None, stored.topology) else None
    if not is_unchanged_since_sent(project):
        return None
    sent = project.revisions[-1]
    if size is not None and assessment.priced_on != sent.date:
        assessment = replace(size(project, sent.date), exploration=assessment.exploration)
    if not _has_sent_positions(project, assessment, request.topology):
        return None
    return _rebuilt_offer(project, assessment, request, sent)


def next_revision_assessment(
    project: Project, assessment: Assessment, request: OfferRequest, size: _Size | None
) -> Assessment:
    """Return the assessment for a new offer. That of a sent revision is replaced by one at today's prices."""
    is_stored = stored_offer(project) is not None
    if size is None or not (request.renew or is_stored):
        return assessment
    current = size(with_next_revision(project, "same-hardware"), request.on)
    return current if is_stored else replace(current, exploration=assessment.exploration)


def _rebuilt_offer(project: Project, assessment: Assessment, request: OfferRequest, sent: Revision) -> Offer:
    """Return a revision without a stored result, as of the day on which it was sent."""
    assessment = at_offer_prices(assessment, project.offer)
    if sent.indicative is not None:
        assessment = replace(assessment, catalogue_indicative=sent.indicative, fingerprint=sent.fingerprint)
    offer = offer_skeleton(project, assessment, request.topology, sent.date)
    country, vat = country_and_vat(project)
    pricing = PricingContext(project.offer, vat, sent.date, frozenset(position.key for position in sent.positions))
    lines = with_sent_prices(price_lines(project, offer.sized.bill, pricing), sent)
    offer = replace(
        summed_offer(offer, lines, country, pricing),
        once_net=sent.once_net,
        per_year_net=sent.per_year_net,
        total_net=sent.total_net,
        revision=sent.label,
        currency=sent.currency,
        draft=False,
    )
    return checked_offer(
        made_by(offer, sent.particulars or request.usual), lines, request, valid_until=sent.valid_until
    )


def _in_view(stored: Offer, view: OfferView) -> Offer:
    """Return a stored offer for the vendor, with the costing of its stored prices, or for the customer."""
    project = stored.project
    lines = sent_lines(stored, project.revisions[-1])
    if view == "customer":
        return to_customer_view(replace(stored, view=view), lines)
    return replace(stored, view=view, costing=calculate_costing(lines, stored.total_net, stored.years, project.offer))


def sent_lines(stored: Offer, sent: Revision) -> Sequence[PricedLine]:
    """Return the positions of a stored offer with their costs."""
    project = stored.project
    keys = frozenset(position.key for position in sent.positions)
    return price_lines(project, stored.sized.bill, PricingContext(project.offer, ZERO, sent.date, keys))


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
