"""Forecast when an offered design is full, and price the next expansion: it is assessed as existing hardware."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from typing import Literal

from wizard.engine.violations.capacity import describe_shortfall
from wizard.model.inputs.project import Project
from wizard.model.labels.names import POOL_LABELS, TOPOLOGY_LABELS, join_texts
from wizard.model.results.change_pricing import Change, SizeFunction, price_change
from wizard.model.results.design import Design
from wizard.model.results.loads import fastest_growth, growth_parameters
from wizard.model.results.runway import RESOURCE_LABELS, ResourceRunway
from wizard.model.sales.offer import Offer
from wizard.model.sales.running_costs import Expansion, ExpansionPart, Runway
from wizard.model.sales.survey_answers import cores_to_license
from wizard.model.values.exchange import MissingRateFault
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.persistence.rulebook import bundled_rulebook


def forecast_runway(offer: Offer) -> Expansion:
    """Return when each resource runs out, without a next step."""
    growth = fastest_growth(offer.assessment)
    runways = tuple(_tightest_runways(offer.sized))
    first = min(
        (runway for runway in runways if runway.months is not None), key=lambda runway: runway.months or 0, default=None
    )
    percent = Decimal(growth.numerator) * 100 / growth.denominator
    forecast = Expansion(percent, runways, first, offer.lasts_until, (), Text(""))
    if offer.sized.blockers:
        text = Text("No expansion is planned, as the hardware has blockers.")
        return replace(forecast, first=None, until=None, text=text)
    if not growth:
        return replace(forecast, text=Text("Without growth, the capacity does not run out."))
    if first is None:
        followed = bundled_rulebook().with_changes(offer.project.rules).whole("existing.years_followed")
        return replace(forecast, text=Text("The capacity is sufficient for at least {n:year|years}.", n=followed))
    return forecast


def plan_expansion(project: Project, offer: Offer, size: SizeFunction) -> Expansion:
    """Return when each resource runs out, and the next expansion step.

    The next step is the cheapest set of additional parts that carries the offered design to the first horizon at which
    it would fall short. Sold parts are never replaced; if adding parts is not enough, the text explains why.
    """
    forecast = forecast_runway(offer)
    (_, years) = growth_parameters(offer.assessment)
    if (first := forecast.first) is None or first.months is None:
        return forecast
    draft = project.model_copy(update={"revisions": ()})
    # If the cost comparison outlasts the capacity, size the step to the end of the comparison.
    nearest = max(first.months // MONTHS_PER_YEAR, years) + 1
    shortfall: tuple[Text, ...] = ()
    for horizon in range(max(nearest, project.offer.costs.years), nearest - 1, -1):
        delivered = _delivered(offer.sized, project, horizon)
        result = price_change(draft, delivered, lambda changed: size(changed, offer.date, depth="offered"))
        if isinstance(result.fault, MissingRateFault):
            return replace(forecast, text=Text("The next expansion is not priced here."))
        later = result.assessment
        existing = later.existing if later else None
        grown = existing.extension.design if existing and existing.extension else None
        if grown is not None and not grown.blockers:
            return replace(_expansion_step(forecast, grown, horizon, offer), short=shortfall)
        template = Text(
            "Adding parts will not make it last {years:year|years} for less than new servers cost; a new design is not "
            "priced here. {why}"
        )
        missing = [amount for _, amount in describe_shortfall(existing.missing)] if existing else []
        why = Text("By then, it would be short of {what}.", what=join_texts(missing)) if missing else Text("")
        shortfall = (template.filled(years=horizon, why=why),)
    return replace(forecast, text=shortfall[0])


def _delivered(design: Design, project: Project, years: int) -> Change:
    """Return the change after which the customer owns a design and plans for ``years``; manual edits do not apply."""
    changes = {
        "kept_for": None,
        "hand_changes": None,
        "automatic": None,
        "configuration": None,
        "next_revision": "size-again",
        "existing.configuration": design.configuration,
        "existing.servers": (),
        "existing.retire": 0,
        "offer.edits": tuple(edit.model_copy(update=_PRICES_ONLY) for edit in project.offer.edits),
        "preferences.ups": False,
        "workload.years": years,
        "budget.net": None,
    }
    return Change.of_answers("expansion", Text("Expansion for growth"), changes)


_PRICES_ONLY = {"quantity": None, "sized_quantity": None, "removed": False, "kind": None, "base": None}


def _tightest_runways(design: Design) -> Iterator[Runway]:
    """Yield for each resource the case, and the pool, that is fullest."""
    for resource in RESOURCE_LABELS:
        cases = [
            pool
            for runway in design.runway
            for pool in runway.stated_pools
            if runway.resource == resource and pool.needed and pool.available
        ]
        if cases:
            worst = next((runway for runway in cases if runway.cause), None) or max(
                cases, key=lambda runway: (Fraction(runway.needed, runway.available), runway.failures)
            )
            yield Runway(resource, _runway_title(worst), worst.needed, worst.available, worst.months)


def _runway_title(runway: ResourceRunway) -> Text:
    if runway.medium:
        return Text("Usable storage ({pool})", pool=POOL_LABELS[runway.medium])
    if runway.resource in ("gpu", "storage", "backup") or not runway.failures:
        return RESOURCE_LABELS[runway.resource]
    return Text("Cores after a failure") if runway.resource == "cores" else Text("Memory after a failure")


def _expansion_step(forecast: Expansion, grown: Design, horizon: int, offer: Offer) -> Expansion:
    """Return the expansion that turns the offered design into ``grown``, whose bill has only the additions."""
    if any(line.on_request or (line.at_cost and offer.view == "customer") for line in grown.bill):
        return replace(forecast, text=Text("Some parts for the next step are not priced yet."))
    text = Text(
        "For the design to last {years:year|years}, the following parts are added, at current prices:", years=horizon
    )
    remarks = []
    before = sum(cluster.nodes for cluster in offer.sized.configuration.clusters)
    after = sum(cluster.nodes for cluster in grown.configuration.clusters)
    if after > before:
        remarks.append(Text("The expansion takes it from {before} to {after:node|nodes}.", before=before, after=after))
    if after > before and grown.licence_cost_net > offer.sized.licence_cost_net:
        remarks.append(Text("Microsoft licences for the added nodes are extra."))
    backup = grown.configuration.backup
    added = 0 if backup is None else sum(build.added_servers for build in backup.builds)
    if added:
        remark = Text("Backups also grow: the parts include {n:additional backup server|additional backup servers}.")
        remarks.append(remark.filled(n=added))
    if grown.topology is not None and grown.topology is not offer.sized.topology:
        remarks.append(Text("It is then recabled as: {topology}.", topology=TOPOLOGY_LABELS[grown.topology]))
    remarks.append(Text("Everything purchased now remains in use."))
    cores = max(cores_to_license(grown) - offer.licensable_cores, 0)
    return replace(forecast, parts=tuple(_added_parts(grown)), text=text, remarks=tuple(remarks), added_cores=cores)


def _added_parts(grown: Design) -> Iterator[ExpansionPart]:
    """Yield the parts of the configuration that are bought, merging equal parts at the same price."""
    hardware = grown.configuration.parts()
    quantities: Counter[tuple[Text, Decimal, Literal["once", "year"]]] = Counter()
    for line in grown.bill:
        if line.part in hardware or line.is_estimate or line.article.provides:
            quantities[line.text, line.unit_net, line.per] += line.quantity
    for (text, unit, per), quantity in quantities.items():
        yield ExpansionPart(text, quantity, unit, quantity * unit, per)
