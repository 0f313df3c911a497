"""Find the missing prices that make a design from the vendor's own parts clearly dearer."""

from __future__ import annotations

from collections.abc import Container
from dataclasses import dataclass
from decimal import Decimal

from wizard.engine.search.missing_parts import describe_requirement
from wizard.flow.configurator.keeping import keeping_design
from wizard.flow.offer.defaults import offer_defaults
from wizard.flow.offers import offered_total
from wizard.flow.project.stored_hardware import without_stored_hardware
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import revision_with_kept_hardware
from wizard.model.labels.names import join_texts
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.scenario import SizeFunction
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

_MINOR_SHARE = Decimal("0.2")
"""A part that brings less than this share of the possible saving is not worth naming."""


@dataclass(frozen=True, slots=True)
class PriceGap:
    """The parts that the vendor has no price for, and what they would save at their example prices."""

    text: Text
    saving_net: Decimal
    cheaper: Assessment

    def applied_to(self, project: Project) -> Project:
        """Return the project that keeps the cheaper hardware, so that its prices can be typed."""
        return keeping_design(without_stored_hardware(project), self.cheaper)


class _EveryPart:
    def __contains__(self, part: object) -> bool:
        return True


def find_price_gap(project: Project, offer: Offer, size: SizeFunction) -> PriceGap | None:
    """Return the fewest example parts that make the offer clearly cheaper; None if the user chose its hardware."""
    has_own_prices = any(line.goods and not (line.own or offer.has_example_price(line)) for line in offer.lines)
    is_chosen = project.fixed_parts or revision_with_kept_hardware(project) is not None
    if is_chosen or not (has_own_prices and offer.draft):
        return None
    automatic = without_stored_hardware(project)

    def sized(admitted: Container[str]) -> tuple[Decimal, Assessment]:
        assessment = size(automatic, offer.date, design_only=True, admitted=admitted)
        if (design := assessment.chosen) is None or design.blockers:
            return offer.total_net, assessment
        return offered_total(project, offer.date, design), assessment

    try:
        before = min(sized(())[0], offer.total_net)
        clearly = before * Decimal(str(offer_defaults()["price_gap_percent"])) / 100
        total, cheaper = sized(_EveryPart())
        if before - total < clearly:
            return None
        needed = _missing_parts(cheaper, offer)
        minor = max(clearly, (before - total) * _MINOR_SHARE)
        for part in tuple(needed):
            without, assessment = sized(others := [other for other in needed if other != part])
            if without - total < minor and before - without >= clearly:
                total, cheaper, needed = without, assessment, others
    except InputFault:  # the example parts may lack an exchange rate
        return None
    assert cheaper.chosen is not None
    if not (needed := [part for part in _missing_parts(cheaper, offer) if part in needed]):
        return None
    saving = offer.total_net - total
    return PriceGap(_describe(needed, cheaper.chosen, saving, offer), saving, cheaper)


def _missing_parts(cheaper: Assessment, offer: Offer) -> list[str]:
    """Return the example parts of a design that the offer does not have."""
    offered = {line.part for line in offer.lines}
    typed = {edit.key for edit in offer.project.offer.edits if edit.has_price}
    assert cheaper.chosen is not None
    hardware = cheaper.chosen.configuration.parts()
    parts = (
        line.part
        for line in cheaper.chosen.bill
        if (cheaper.catalogue_indicative or line.price_indicative or line.price_estimated)
        and line.part in hardware.keys() - offered
        and line.group != "subscriptions"
        and f"{line.group}/{line.part}" not in typed
    )
    return list(dict.fromkeys(parts))


def _describe(parts: list[str], design: Design, saving: Decimal, offer: Offer) -> Text:
    hardware = design.configuration
    names = (describe_requirement(hardware.parts()[part], hardware, names_server=False) for part in parts)
    return Text(
        "Price these parts to save about {saving:number} {currency}, at their example prices: {parts}.",
        saving=round(saving),
        currency=offer.currency,
        parts=join_texts(names, "; "),
    )
