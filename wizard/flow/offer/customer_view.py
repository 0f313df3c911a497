"""Build the customer view by removing all vendor-only data from projects, offers and assessments."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace

from wizard.engine.choice.ranking import paid_from
from wizard.engine.pricing import OfferPrices
from wizard.flow.offer.lines import Priced
from wizard.model.assessment import Assessment, BillLine, Design, Verdict
from wizard.model.commercial import OfferTerms, Pricing, SentPosition, SizedEdit
from wizard.model.existing import Extension, Standing
from wizard.model.exploration import Exploration
from wizard.model.offer import EXTENSION, OfferLine, Remark, Solution
from wizard.model.project import Project, Revision
from wizard.model.text import Text

LineChange = Callable[[BillLine], BillLine]
_OF_THE_VENDOR = {"purchase_net": None, "markup_percent": None, "margin_percent": None, "price_source": ""}
_WORDS_OF_THE_VENDOR: dict[str, object] = {"margin_floor_percent": None, "margin_reason": "", "validity_reason": ""}
VENDOR_FIELDS = frozenset((*_OF_THE_VENDOR, *_WORDS_OF_THE_VENDOR, "show_discounts", "show_budget"))
"""Fields never shown to the customer: how a price is derived, and why."""


def answers_alone(project: Project) -> Project:
    """Return the project's requirements only, without pricing terms, tender answers or sent revisions."""
    said = project.offer
    terms = OfferTerms(vendor=said.vendor, contact=said.contact, self_assessment=said.self_assessment)
    return project.model_copy(update={"offer": terms, "tender": (), "handover": {}, "revisions": ()})


def customer_project(project: Project, lines: Sequence[Priced] = ()) -> Project:
    """Return a project that is safe to share: no purchase prices, margins, price sources or reasons.

    Prices in ``lines`` that were derived from the removed data become fixed prices, so the offer is unchanged.
    """
    revisions = tuple(_customer_revision(revision) for revision in project.revisions)
    offer = _customer_terms(_with_prices(project.offer, lines))
    return project.model_copy(update={"offer": offer, "revisions": revisions, "handover": {}})


def _customer_revision(revision: Revision) -> Revision:
    """Return a sent revision without vendor-only figures; prices derived from them are fixed as sent."""
    terms = revision.asked.offer
    made = any(
        each.markup_percent is not None or each.margin_percent is not None
        for each in (terms, *terms.groups, *terms.edits, *terms.positions)
    )
    hides = made or not terms.show_discounts
    prices = {sent.key: _as_sent(sent) for sent in revision.positions if hides}
    fixed = revision.asked.model_copy(update={"offer": _set_prices(terms, prices)})
    # The sent files stay with the vendor.
    return revision.model_copy(update={"asked": customer_project(fixed), "files": ()})


def _as_sent(sent: SentPosition) -> dict[str, object]:
    price: dict[str, object] = {"unit_net": sent.unit_net, "list_net": None, "discount_percent": None}
    return price | {"quantity": sent.quantity} if sent.kind == "lump-sum" else price


def _with_prices(terms: OfferTerms, lines: Sequence[Priced]) -> OfferTerms:
    hides = not terms.show_discounts
    prices: dict[str, dict[str, object]] = {
        one.line.key: {"unit_net": one.unit_net, "list_net": None, "discount_percent": None}
        for one in lines
        if one.from_purchase or (hides and one.edit.discount_percent is not None)
    }
    return _set_prices(terms, prices)


def _set_prices(terms: OfferTerms, prices: Mapping[str, dict[str, object]]) -> OfferTerms:
    """Set fixed prices on positions, regardless of how they were derived."""
    edits = {edit.key: edit for edit in terms.edits}
    own = {position.id for position in terms.positions}
    for key in prices:
        if key not in own:
            edits.setdefault(key, SizedEdit(key=key))
    return terms.model_copy(
        update={
            "edits": tuple(edit.model_copy(update=prices.get(key, {})) for key, edit in edits.items()),
            "positions": tuple(one.model_copy(update=prices.get(one.id, {})) for one in terms.positions),
        }
    )


def _customer_terms(terms: OfferTerms) -> OfferTerms:
    def hidden(each: Pricing) -> dict[str, object]:
        return {name: value for name, value in _OF_THE_VENDOR.items() if name in type(each).model_fields}

    return terms.model_copy(
        update={
            **hidden(terms),
            **_WORDS_OF_THE_VENDOR,
            "groups": tuple(group.model_copy(update=hidden(group)) for group in terms.groups),
            "edits": tuple(edit.model_copy(update=hidden(edit)) for edit in terms.edits),
            "positions": tuple(own.model_copy(update=hidden(own)) for own in terms.positions),
        }
    )


def customer_line(line: OfferLine) -> OfferLine:
    """Return a position without its price source."""
    return replace(line, price_source="") if line.price_source else line


def customer_assessment(assessment: Assessment, solution: Solution, *, budget: bool) -> Assessment:
    """Return an assessment without vendor-only figures; ``show_budget`` keeps the customer's budget in it.

    Totals that include a part without a selling price are omitted, so that only the offered design is priced.
    """
    seen = assessment if budget else _without_budget(assessment)
    unsaid = {one.id for one in seen.topologies if one.design is not None and _at_cost(one.design)}
    if unsaid or (seen.exploration is not None and seen.exploration.at_cost):
        seen = replace(seen, exploration=None)
    if unsaid:
        others = unsaid - {solution}
        left = (replace(one, ranking=None, design=None if one.id in others else one.design) for one in seen.topologies)
        seen = replace(seen, topologies=tuple(left))
    asked = tuple(replace(one, saves=None) if one.saves is not None else one for one in seen.assumptions)
    if seen.existing is not None:
        seen = replace(seen, existing=_customer_standing(seen.existing, solution))
    # A price list's label often names the supplier.
    return _with_bills(replace(seen, catalogue_label="", assumptions=asked), _customer_bill_line)


def _at_cost(sized: Design | Extension) -> bool:
    return any(line.at_cost for line in sized.bill)


def _customer_standing(standing: Standing, solution: Solution) -> Standing:
    """Return the existing-system assessment without vendor-only figures or alternatives priced at cost."""
    ways = [
        replace(way, bill=tuple(map(_customer_bill_line, way.bill)))
        for way in standing.ways
        if (way.chosen and solution == EXTENSION) or not _at_cost(way)
    ]
    return replace(standing, extension=next(iter(ways), None), others=tuple(ways[1:]))


def left_out(assessment: Assessment, offered: Design | Extension) -> Iterator[Remark]:
    """Yield a note if the customer's files omit comparisons because only purchase prices are known."""
    compared: list[Design | Extension] = [one.design for one in assessment.topologies if one.design is not None]
    if assessment.existing is not None and isinstance(offered, Extension):
        compared += assessment.existing.ways
    if any(map(_at_cost, compared)) and not _at_cost(offered):
        yield Remark(
            "note",
            Text(
                "The customer’s files omit comparisons, variants and expansion because only the purchase price is "
                "known for some parts. Enter a markup or a margin for the whole offer."
            ),
        )


def _without_budget(assessment: Assessment) -> Assessment:
    """Return the assessment as if no budget were set; the cheapest design does not depend on it."""
    return replace(
        assessment,
        budget_net=None,
        recommendation=assessment.choice or assessment.recommendation,
        topologies=tuple(
            replace(one, missing_net=None, verdict=Verdict.FITS) if one.verdict is Verdict.OVER_BUDGET else one
            for one in assessment.topologies
        ),
        assumptions=tuple(
            replace(one, key=one.key.removeprefix("budget."))
            for one in assessment.assumptions
            if one.key != "budget.net"
        ),
        exploration=None if assessment.exploration is None else _unpaid(assessment.exploration),
    )


def _unpaid(found: Exploration) -> Exploration:
    from wizard.engine.explore.variants import unpaid  # imported lazily: few offers include an exploration

    return unpaid(found)


def at_offer_prices(assessment: Assessment, terms: OfferTerms) -> Assessment:
    """Return an assessment repriced with an offer's terms, or unchanged if it already has those prices.

    Results that would need another sizing are dropped: the ranking of topologies and the exploration.
    """
    prices = OfferPrices(terms, assessment.currency)
    topologies = tuple(prices.judged(one) for one in assessment.topologies)
    existing = None if assessment.existing is None else prices.standing(assessment.existing)
    if existing == assessment.existing and all(
        new is old for new, old in zip(topologies, assessment.topologies, strict=True)
    ):
        return assessment
    budget = prices.converted(assessment.budget_net)
    return replace(
        assessment,
        currency=prices.code,
        budget_net=budget,
        existing=existing,
        exploration=None,
        topologies=tuple(paid_from(replace(one, ranking=None), budget) for one in topologies),
    )


def _customer_bill_line(line: BillLine) -> BillLine:
    return replace(line, price_source="", list_net=None, purchase_net=None, catalogue_net=None, at_cost=False)


def _with_bills(assessment: Assessment, change: LineChange) -> Assessment:
    return replace(
        assessment,
        topologies=tuple(
            each if each.design is None else replace(each, design=_design(each.design, change))
            for each in assessment.topologies
        ),
    )


def _design(design: Design, change: LineChange) -> Design:
    return replace(
        design,
        bill=tuple(change(line) for line in design.bill),
        per_site=tuple(replace(site, design=_design(site.design, change)) for site in design.per_site),
    )
