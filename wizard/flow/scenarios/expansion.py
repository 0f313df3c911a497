"""Forecast when a design runs out of capacity under the specified growth, and price the next expansion."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Literal

from wizard.engine.demand.horizon import MONTHS_LEFT
from wizard.engine.demand.ledger import calculated
from wizard.engine.stages import RULES, SECOND_YEARS, becomes
from wizard.model.assessment import Assessment, BillLine, Design, JudgedTopology
from wizard.model.calculation import Calculation
from wizard.model.loads import Resource, growth_of, loads
from wizard.model.names import TOPOLOGIES, joined
from wizard.model.offer import Offer
from wizard.model.project import Project, Topology
from wizard.model.rulebook import rule_value
from wizard.model.running import Expansion, ExpansionPart, Runway
from wizard.model.text import Text
from wizard.model.units import count

_MONTHS = 12
_FARTHEST = 20


def expansion(
    project: Project, offer: Offer, size: Callable[[Project, date], Assessment], assessed: Assessment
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
    assessed
        The assessment of the project.
    """
    growth, years = growth_of(assessed)
    design = next(one.design for one in assessed.topologies if one.id is offer.topology)
    assert design is not None
    found = _lasting(design, growth, years)
    if not growth:
        return replace(found, text=Text("Without growth, the capacity does not run out."))
    months = None if found.first is None else found.first.months
    if months is None:
        return replace(found, text=Text("The capacity is sufficient for at least {n:year|years}.", n=_FARTHEST))
    found = replace(found, until=_later(offer.date, months))
    # If the cost comparison outlasts the capacity, size the step to the end of the comparison.
    compared = project.offer.costs.years
    nearest = max(months // _MONTHS, years) + 1
    short: tuple[Text, ...] = ()
    for horizon in range(max(nearest, compared), nearest - 1, -1):
        later = size(_expanded(project, offer, horizon, horizon - years), offer.date)
        ways = [later.judged(one) for one in becomes(Topology(offer.topology))]
        steps = [_step(found, design, way, horizon, offer) for way in ways if way.design is not None]
        if steps:
            paid = design.price.years
            best = min(steps, key=lambda one: (not one.parts, one.sum("once") + paid * one.sum("year")))
            return replace(best, short=short)
        words = Text(
            "Adding parts will not make it last {years:year|years}; that requires a new design, which is not priced "
            "here. {why}"
        )
        short = (words.filled(years=horizon, why=_why_not(ways)),)
    return replace(found, text=short[0])


def _lasting(design: Design, growth: Fraction, years: int) -> Expansion:
    """Return how long each resource lasts, without an expansion step."""
    runways = tuple(_followed(one, growth, years) if growth else one for one in _runways(design))
    ending = [one for one in runways if one.months is not None]
    first = min(ending, key=lambda one: one.months or 0, default=None)
    percent = Decimal(growth.numerator) * 100 / growth.denominator
    return Expansion(percent, runways, first, None, (), Text(""))


def _followed(runway: Runway, growth: Fraction, years: int) -> Runway:
    """Return the runway with its length in months, if that is within the forecast range."""
    made = _months(runway, growth, years)
    assert isinstance(made.result, int)
    return replace(runway, calculation=made, months=None if made.result > _FARTHEST * _MONTHS else made.result)


def _runways(design: Design) -> Iterator[Runway]:
    found = loads(design)
    texts: dict[Resource, Text] = {
        "cores": Text("Cores after a failure") if found["cores"].after_failure else Text("Cores for VMs"),
        "memory": Text("Memory after a failure") if found["memory"].after_failure else Text("Memory for VMs"),
        "storage": Text("Usable storage"),
    }
    for key, text in texts.items():
        if found[key].needed and found[key].there:
            yield Runway(key, text, found[key].needed, found[key].there, None)


def _months(runway: Runway, growth: Fraction, years: int) -> Calculation:
    """Calculate the whole months from today that a resource lasts; ``needed`` is the demand at the horizon."""
    unit = "cores" if runway.key == "cores" else "bytes"
    inputs = {
        "months": (_MONTHS, "months"),
        "years": (years, "years"),
        "available": (runway.available, unit),
        "needed": (runway.needed, unit),
        "growth": (growth, "share"),
    }
    title = Text("Months until exhausted: {resource}", resource=runway.text)
    return calculated(f"expansion.{runway.key}_months", title, MONTHS_LEFT, "months", inputs)


def _later(day: date, months: int) -> date:
    year, month = divmod(day.month - 1 + months, _MONTHS)
    return date(day.year + year, month + 1, 1)


def _expanded(project: Project, offer: Offer, horizon: int, more: int) -> Project:
    """Return a project that requests the offered design plus parts for ``extra_years`` more years."""
    changed = {
        "workload": project.workload.model_copy(update={"years": horizon}),
        "preferences": project.preferences.model_copy(update={"topology": offer.topology}),
        "budget": project.budget.model_copy(update={"net": None}),
        "revisions": (),
    }
    # The project's existing expansion stages apply only to the topology it pins.
    rules = dict(project.rules)
    if project.preferences.topology is not offer.topology:
        rules = {name: value for name, value in rules.items() if name not in RULES}
    rules[SECOND_YEARS] = more + max(0, count(rule_value(rules.get(SECOND_YEARS, 0))))
    return project.model_copy(update={**changed, "rules": rules})


def _why_not(ways: list[JudgedTopology]) -> Text:
    """Explain why neither the topology nor its larger successor can be reached by adding parts."""
    own, larger = ways[0].reasons[0].text, ways[-1].reasons[0].text
    if own == larger:
        return own
    return Text("{own} {topology}: {larger}", own=own, topology=TOPOLOGIES[ways[-1].id], larger=larger)


def _step(found: Expansion, sold: Design, way: JudgedTopology, horizon: int, offer: Offer) -> Expansion:
    """Return the expansion that turns the sold design into the candidate's design."""
    grown = way.design
    assert grown is not None
    if offer.view == "customer" and any(line.at_cost for line in grown.bill):
        return replace(found, text=Text("Some parts for the next step are not priced yet."))
    words = Text(
        "For the design to last {years:year|years}, the following parts are added, at current prices:", years=horizon
    )
    remarks = []
    before, after = (sum(one.count for one in each.nodes if one.role == "compute") for each in (sold, grown))
    if after > before:
        remarks.append(Text("The expansion takes it from {before} to {after:node|nodes}.", before=before, after=after))
    if sold.backup and grown.backup and (more := grown.backup.servers - sold.backup.servers) > 0:
        remarks.append(
            Text("Backups also grow: the parts include {n:additional backup server|additional backup servers}.", n=more)
        )
    if way.id is not offer.topology:
        remarks.append(Text("It is then recabled as: {topology}.", topology=TOPOLOGIES[way.id]))
    if spare := [Text("{n} × {part}", n=one.quantity, part=one.text) for one in _more(sold.bill, grown.bill)]:
        remarks.append(Text("Left as spares after the expansion: {parts}.", parts=joined(spare)))
    else:
        remarks.append(Text("Everything purchased now remains in use."))
    return replace(found, parts=tuple(_more(grown.bill, sold.bill)), text=words, remarks=tuple(remarks))


def _more(these: tuple[BillLine, ...], those: tuple[BillLine, ...]) -> Iterator[ExpansionPart]:
    """Yield the parts in ``bill`` beyond those in ``baseline``, merging equal parts at the same price."""
    there: Counter[tuple[str, str]] = Counter()
    for line in those:
        there[line.group, line.part] += line.quantity
    more: Counter[tuple[Text, Decimal, Literal["once", "year"]]] = Counter()
    for line in these:
        used = min(line.quantity, there[line.group, line.part])
        there[line.group, line.part] -= used
        more[line.text, line.unit_net, line.per] += line.quantity - used
    for (text, unit, per), number in (+more).items():
        yield ExpansionPart(text, number, unit, number * unit, per)
