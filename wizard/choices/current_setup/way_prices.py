"""The price of each way of reusing a cluster's hardware."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import partial

from wizard.choices.configurator.keeping import pricer_of
from wizard.choices.current_setup.hardware_ways import (
    WAYS_WITH_REUSED_SERVERS,
    PlannedCluster,
    reusable_clusters,
    with_way,
)
from wizard.engine.existing_servers.verdict import NO_UPGRADE_KEY
from wizard.engine.topologies.preconditions import UNUSED_STORAGE_KEY
from wizard.flow.outcome import offered_headline
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import default_site_name
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import (
    Change,
    PricedChange,
    SizeFunction,
    feasible_design,
)
from wizard.model.results.design import Design
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class WayPrice:
    """The whole offer if one cluster goes a way."""

    total_net: Decimal | None = None
    """None if the way has no design."""
    design: Design | None = None
    """That of the one cluster."""
    obstacle: Text | None = None
    is_alternative: bool = False
    """Whether a design on the array is possible, but loses to a cheaper one."""
    loses_on_price: bool = False
    """Whether the offer replaces what the way would keep, because that costs less."""
    effect_on_hand_changes: Text | None = None
    headline: Text | None = None
    """The whole offer, as a seller would name it."""


def price_way(project: Project, cluster: PlannedCluster, way: HardwareWay, size: SizeFunction, on: date) -> WayPrice:
    """Return the price of a way."""
    pricer = pricer_of(project, size(project, on, depth="design"), size, on)
    return judge_way(pricer.price(way_change(cluster, way)), cluster, way, size, on)


def judge_way(
    priced: PricedChange, cluster: PlannedCluster, way: HardwareWay, size: SizeFunction, on: date
) -> WayPrice:
    """Return what a change to a way gives. If the sizing falls back on new hardware, that is no price of this way."""
    project = priced.project
    assessment = priced.assessment
    if assessment is None:
        return WayPrice(obstacle=priced.fault.faults[0] if priced.fault else None)
    design = priced.design
    own = None if design is None else design_of(cluster, design, project)
    if design is None or own is None or (way in WAYS_WITH_REUSED_SERVERS and not own.keeps_servers):
        return WayPrice(obstacle=_obstacle(assessment, way), loses_on_price=_is_upgrade_dearer(assessment))
    if way == "new-servers" and not own.storage.existing:
        if _can_use_array(project, cluster, size, on):
            text = Text("New storage costs less in this design standard, so the offer does not use the array.")
            return WayPrice(obstacle=text, is_alternative=True, loses_on_price=True)
        reasons = (finding.text for finding in own.findings if finding.key == UNUSED_STORAGE_KEY)
        # Of several clusters, only the chosen topologies are known.
        text = Text("The design does not use the array.") if design.per_site else Text("No design can use the array.")
        return WayPrice(obstacle=next(reasons, text))
    effect = None
    if priced.basis is not None and priced.basis.project.chosen_parts:
        effect = priced.effect_on_hand_changes
    return WayPrice(priced.total_net, own, effect_on_hand_changes=effect, headline=offered_headline(assessment))


def _can_use_array(project: Project, cluster: PlannedCluster, size: SizeFunction, on: date) -> bool:
    """Return whether a topology keeps the array, and loses only on its price."""
    assessment = size(project, on)
    offered = assessment.chosen
    for topology in assessment.topologies:
        design = topology.design
        if design is None or offered is None or design.blockers or design.comparison_net < offered.comparison_net:
            continue
        own = design_of(cluster, design, project)
        if own is not None and own.storage.existing:
            return True
    return False


def way_change(cluster: PlannedCluster, way: HardwareWay) -> Change:
    """Return the change by which a cluster goes a way."""
    if way == cluster.way:
        return Change(way, cluster.title(way), lambda project: project)
    return Change(way, cluster.title(way), partial(with_way, place=cluster.place, way=way))


def design_of(cluster: PlannedCluster, design: Design, project: Project) -> Design | None:
    """Return the part of a design that is a planned cluster."""
    site, name = cluster.place
    named = [other for other in design.clusters if other.cluster == name]
    if site is not None:
        return next((other.design for other in named if site in (other.site, *other.rooms)), None)
    elsewhere = {other.name for other in project.sites} - {default_site_name(project)}
    return next((other.design for other in named if other.site not in elsewhere or other.role == "main"), None)


def _obstacle(assessment: Assessment, way: HardwareWay) -> Text:
    if assessment.chosen is not None and assessment.chosen.blockers:
        return assessment.chosen.blockers[0].text
    existing = assessment.existing
    if way not in WAYS_WITH_REUSED_SERVERS:
        return assessment.recommendation
    if existing is None:
        return assessment.recommendation if assessment.chosen is None else Text("The design replaces these servers.")
    if _is_upgrade_dearer(assessment):
        return Text("These servers need an upgrade, and new ones cost less. The offer replaces them.")
    return existing.because


def _is_upgrade_dearer(assessment: Assessment) -> bool:
    if assessment.existing is None or feasible_design(assessment) is None:
        return False
    return any(finding.key == NO_UPGRADE_KEY for finding in assessment.existing.findings)


def find_cheaper_ways(project: Project, assessment: Assessment, size: SizeFunction, on: date) -> Iterator[Change]:
    """Yield for each cluster the cheapest way that keeps more than the chosen one, if it lowers the price."""
    total = assessment.offer_total_net
    if total is None or feasible_design(assessment) is None or project.has_fixed_servers:
        return
    clusters = reusable_clusters(project)
    for cluster in clusters:
        others = cluster.ways[: cluster.ways.index(cluster.way)]
        prices = {way: price_way(project, cluster, way, size, on) for way in others}
        totals = ((priced.total_net, way) for way, priced in prices.items())
        cheaper = [(price, way) for price, way in totals if price is not None and price < total]
        if cheaper:
            price, way = min(cheaper)
            title = cluster.title(way)
            if len(clusters) > 1:
                title = Text("{location}: {text}", location=cluster.label, text=title)
            text = Text("Cheaper, but not chosen: “{way}” would cost {amount:estimate} {currency}.")
            design = prices[way].design
            if design is not None and not design.storage.specified:
                text = Text(
                    "Cheaper, but not chosen: “{way}” would cost {amount:estimate} {currency}, on today’s storage."
                )
            elif design is not None and design.array_expansion_bytes:
                text = Text(
                    "Cheaper, but not chosen: “{way}” would cost {amount:estimate} {currency}, without the capacity "
                    "that the array lacks."
                )
            hint = text.filled(way=title, amount=price, currency=assessment.currency)
            yield replace(way_change(cluster, way), title=hint)
