"""Forecast when a design runs out of capacity under the specified growth, and price the next expansion."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Literal

from wizard.engine.demand.horizon import MONTHS_LEFT_FORMULA
from wizard.engine.demand.ledger import build_calculation
from wizard.engine.stages import EXPANSION_RULES, SECOND_YEARS, expansion_topologies
from wizard.model.assessment import Assessment, BillLine, Design, JudgedTopology
from wizard.model.calculation import Calculation
from wizard.model.loads import Resource, growth_parameters, resource_loads
from wizard.model.names import POOL_LABELS, TOPOLOGY_LABELS, join_texts
from wizard.model.offer import Offer
from wizard.model.project import Project, Topology
from wizard.model.rulebook import parse_rule_value
from wizard.model.running import Expansion, ExpansionPart, Runway
from wizard.model.text import Text
from wizard.model.units import ceil_exact

_MONTHS_PER_YEAR = 12
_MAX_FORECAST_YEARS = 20


def plan_expansion(
    project: Project, offer: Offer, size: Callable[[Project, date], Assessment], assessment: Assessment
) -> Expansion:
    """Return when cores, memory and storage run out, and the next expansion step.

    The next step is the cheapest set of additional parts that carries the offered design to the first horizon at which
    it would fall short. Sold parts are never replaced; if adding parts is not enough, the text explains why.

    Parameters
    ----------
    project
        The requirements.
    offer
        The offer to expand.
    size
        Assesses a project as of a date.
    assessment
        The assessment of the project.
    """
    growth, years = growth_parameters(assessment)
    design = next(judged.design for judged in assessment.topologies if judged.id is offer.topology)
    assert design is not None
    forecast = _forecast_runways(design, growth, years)
    if not growth:
        return replace(forecast, text=Text("Without growth, the capacity does not run out."))
    months = None if forecast.first is None else forecast.first.months
    if months is None:
        return replace(
            forecast, text=Text("The capacity is sufficient for at least {n:year|years}.", n=_MAX_FORECAST_YEARS)
        )
    forecast = replace(forecast, until=_add_months(assessment.growth_start, months))
    # If the cost comparison outlasts the capacity, size the step to the end of the comparison.
    comparison_years = project.offer.costs.years
    nearest = max(months // _MONTHS_PER_YEAR, years) + 1
    shortfall: tuple[Text, ...] = ()
    for horizon in range(max(nearest, comparison_years), nearest - 1, -1):
        later = size(_expansion_project(project, offer, horizon, horizon - years), offer.date)
        candidates = [later.judged(topology) for topology in expansion_topologies(Topology(offer.topology))]
        steps = [
            _expansion_step(forecast, design, candidate, horizon, offer)
            for candidate in candidates
            if candidate.design is not None
        ]
        if steps:
            term_years = design.price.years
            best = min(steps, key=lambda step: (not step.parts, step.sum("once") + term_years * step.sum("year")))
            return replace(best, short=shortfall)
        template = Text(
            "Adding parts will not make it last {years:year|years}; that requires a new design, which is not priced "
            "here. {why}"
        )
        shortfall = (template.filled(years=horizon, why=_describe_obstacles(candidates)),)
    return replace(forecast, text=shortfall[0])


def _forecast_runways(design: Design, growth: Fraction, years: int) -> Expansion:
    """Return how long each resource lasts, without an expansion step."""
    runways = tuple(_with_months(runway, growth, years) if growth else runway for runway in _resource_runways(design))
    finite = [runway for runway in runways if runway.months is not None]
    first = min(finite, key=lambda runway: runway.months or 0, default=None)
    percent = Decimal(growth.numerator) * 100 / growth.denominator
    return Expansion(percent, runways, first, None, (), Text(""))


def _with_months(runway: Runway, growth: Fraction, years: int) -> Runway:
    """Return the runway with its length in months, if that is within the forecast range."""
    calculation = _calculate_months(runway, growth, years)
    assert isinstance(calculation.result, int)
    return replace(
        runway,
        calculation=calculation,
        months=None if calculation.result > _MAX_FORECAST_YEARS * _MONTHS_PER_YEAR else calculation.result,
    )


def _resource_runways(design: Design) -> Iterator[Runway]:
    usage = resource_loads(design)
    texts: dict[Resource, Text] = {
        "cores": Text("Cores after a failure") if usage["cores"].after_failure else Text("Cores for VMs"),
        "memory": Text("Memory after a failure") if usage["memory"].after_failure else Text("Memory for VMs"),
        "storage": Text("Usable storage"),
    }
    if medium := usage["storage"].medium:
        texts["storage"] = Text("Usable storage ({pool})", pool=POOL_LABELS[medium])
    for key, text in texts.items():
        if usage[key].needed and usage[key].there:
            yield Runway(key, text, usage[key].needed, usage[key].there, None)


def _calculate_months(runway: Runway, growth: Fraction, years: int) -> Calculation:
    """Calculate the whole months that a resource lasts; ``needed`` is the demand at the horizon."""
    unit = "cores" if runway.key == "cores" else "bytes"
    inputs = {
        "months": (_MONTHS_PER_YEAR, "months"),
        "years": (years, "years"),
        "available": (runway.available, unit),
        "needed": (runway.needed, unit),
        "growth": (growth, "share"),
    }
    title = Text("Months until exhausted: {resource}", resource=runway.text)
    return build_calculation(f"expansion.{runway.key}_months", title, MONTHS_LEFT_FORMULA, "months", inputs)


def _add_months(day: date, months: int) -> date:
    year, month = divmod(day.month - 1 + months, _MONTHS_PER_YEAR)
    return date(day.year + year, month + 1, 1)


def _expansion_project(project: Project, offer: Offer, horizon: int, extra_years: int) -> Project:
    """Return a project that requests the offered design plus parts for ``extra_years`` more years."""
    updates = {
        "workload": project.workload.model_copy(update={"years": horizon}),
        "preferences": project.preferences.model_copy(update={"topology": offer.topology}),
        "budget": project.budget.model_copy(update={"net": None}),
        "revisions": (),
    }
    # The project's existing expansion stages apply only to the topology it pins.
    rules = dict(project.rules)
    if project.preferences.topology is not offer.topology:
        rules = {name: value for name, value in rules.items() if name not in EXPANSION_RULES}
    rules[SECOND_YEARS] = extra_years + max(0, ceil_exact(parse_rule_value(rules.get(SECOND_YEARS, 0))))
    return project.model_copy(update={**updates, "rules": rules})


def _describe_obstacles(candidates: list[JudgedTopology]) -> Text:
    """Explain why neither the topology nor its larger successor can be reached by adding parts."""
    same, larger = candidates[0].reasons[0].text, candidates[-1].reasons[0].text
    if same == larger:
        return same
    return Text("{own} {topology}: {larger}", own=same, topology=TOPOLOGY_LABELS[candidates[-1].id], larger=larger)


def _expansion_step(
    forecast: Expansion, sold: Design, candidate: JudgedTopology, horizon: int, offer: Offer
) -> Expansion:
    """Return the expansion that turns the sold design into the candidate's design."""
    grown = candidate.design
    assert grown is not None
    if offer.view == "customer" and any(line.at_cost for line in grown.bill):
        return replace(forecast, text=Text("Some parts for the next step are not priced yet."))
    text = Text(
        "For the design to last {years:year|years}, the following parts are added, at current prices:", years=horizon
    )
    remarks = []
    before, after = (
        sum(node_set.count for node_set in design.nodes if node_set.role == "compute") for design in (sold, grown)
    )
    if after > before:
        remarks.append(Text("The expansion takes it from {before} to {after:node|nodes}.", before=before, after=after))
    if sold.backup and grown.backup and (extra := grown.backup.servers - sold.backup.servers) > 0:
        remarks.append(
            Text(
                "Backups also grow: the parts include {n:additional backup server|additional backup servers}.", n=extra
            )
        )
    if candidate.id is not offer.topology:
        remarks.append(Text("It is then recabled as: {topology}.", topology=TOPOLOGY_LABELS[candidate.id]))
    if spare := [Text("{n} × {part}", n=part.quantity, part=part.text) for part in _extra_parts(sold.bill, grown.bill)]:
        remarks.append(Text("Left as spares after the expansion: {parts}.", parts=join_texts(spare)))
    else:
        remarks.append(Text("Everything purchased now remains in use."))
    return replace(forecast, parts=tuple(_extra_parts(grown.bill, sold.bill)), text=text, remarks=tuple(remarks))


def _extra_parts(bill: tuple[BillLine, ...], baseline: tuple[BillLine, ...]) -> Iterator[ExpansionPart]:
    """Yield the parts in ``bill`` beyond those in ``baseline``, merging equal parts at the same price."""
    stock: Counter[tuple[str, str]] = Counter()
    for line in baseline:
        stock[line.group, line.part] += line.quantity
    extra: Counter[tuple[Text, Decimal, Literal["once", "year"]]] = Counter()
    for line in bill:
        used = min(line.quantity, stock[line.group, line.part])
        stock[line.group, line.part] -= used
        extra[line.text, line.unit_net, line.per] += line.quantity - used
    for (text, unit, per), quantity in (+extra).items():
        yield ExpansionPart(text, quantity, unit, quantity * unit, per)
