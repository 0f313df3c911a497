"""Entry point of the engine: assess a project."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction
from typing import TYPE_CHECKING

from pydantic import TypeAdapter

from wizard.checkpoint import some_at_once
from wizard.engine.backup.extras import backup_plan
from wizard.engine.choice.pins import refuse_unknown
from wizard.engine.choice.ranking import Total, explained, paid_from, parts_alone, rank, recommend
from wizard.engine.choice.stock import Stock, stock_of
from wizard.engine.choice.workshop import Workshop
from wizard.engine.default_savings import Milder, decisive, milder
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context
from wizard.engine.demand.defaults import resolve
from wizard.engine.demand.horizon import demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.demand.remembered import Remembered
from wizard.engine.fleet.sites import size_fleet
from wizard.engine.pricing import OfferPrices, compared
from wizard.engine.sizing import size
from wizard.engine.topologies import ALL
from wizard.engine.witness_hint import third_place, with_witness
from wizard.model.assessment import Assessment, Assumption, DemandSummary, JudgedTopology
from wizard.model.calculation import Calculation
from wizard.model.catalogue import Catalogue
from wizard.model.existing import Standing
from wizard.model.faults import InputFault
from wizard.model.money import cents
from wizard.model.project import GuestGroup, Project
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text

if TYPE_CHECKING:
    from wizard.model.hardware import Hardware


def assess(
    project: Project,
    catalogue: Catalogue,
    rulebook: Rulebook,
    on: date,
    total: Total = parts_alone,
    hardware: Hardware | None = None,
) -> Assessment:
    """Size, price and rank every topology for a project.

    Parameters
    ----------
    project
        The requirements, with at least one guest group.
    catalogue
        Parts and prices.
    rulebook
        Thresholds and factors; the project may override those of kind ``practice``.
    on
        Date on which the validity of prices is checked; nothing else depends on it.
    total
        Returns the amount of a design that counts against the budget: its parts alone, or a complete offer.
    hardware
        Reference data on older servers, looked up by model name.

    Returns
    -------
    Assessment
        The same inputs always give the same assessment.

    Raises
    ------
    InputFault
        If there is nothing to size, the budget is in a currency that no price has, a changed rule does not exist or is
        not of kind ``practice``, or a pinned part is not in the catalogue. The message begins with the field's path.
    """
    rules = rulebook.with_changes(project.rules)
    prices = OfferPrices(project.offer, catalogue.currency, catalogue)
    _refuse(project, (catalogue.currency, prices.code))
    refuse_unknown(project.preferences, catalogue)
    answers = resolve(project, rules)
    priced = compared(stock_of(catalogue, rules), project.offer)
    chosen = frozenset(one for one in (answers.platform, answers.cpu, answers.drive) if one is not None)
    sized = _sized(answers, stock_of(priced, rules).useful(chosen), rules, on)
    # Manual edits to a bill line change the totals but never the design.
    usual = rank(map(replace(prices, by_hand=False).judged, sized.judged))
    ranked = explained(map(prices.judged, usual), answers)
    judged = tuple(paid_from(one, answers.budget_net, total) for one in ranked)
    recommended, why = recommend(judged, answers)
    choice = recommend(ranked, replace(answers, budget_net=None))[1]
    why, choice = (third_place(one, sized.with_witness, prices) for one in (why, choice))
    existing = None
    if project.existing.servers or project.existing.keep_nodes:
        existing = _existing(project, hardware, sized, priced, prices)
        if not project.existing.servers:
            recommended, why, choice = None, existing.because, existing.because
    best = next((one for one in judged if one.id is recommended), None)
    return Assessment(
        recommended=recommended,
        recommendation=why,
        choice=choice,
        assumptions=(*decisive(answers.assumptions, sized.milder, best, prices, rules), *_standing(answers)),
        demand=sized.demand,
        topologies=judged,
        calculations=sized.calculations,
        currency=prices.code,
        budget_net=answers.budget_net,
        priced_on=on,
        catalogue_label=catalogue.label,
        catalogue_indicative=catalogue.indicative,
        rule_sources=_sources(judged, (*sized.calculations, *_calculations(existing)), rules),
        existing=existing,
        rules_changed=tuple(_changed(rules)),
        fingerprint=fingerprint(project, catalogue, rules),
    )


def _refuse(project: Project, currencies: tuple[str, str]) -> None:
    """Raise InputFault if the project cannot be sized; ``currencies`` are the catalogue's and the offer's."""
    if not project.workload.groups:
        raise InputFault(Text("workload.groups: there are no VMs to size"))
    if project.budget.currency not in currencies:
        raise InputFault(
            Text(
                "budget.currency: the budget is in {budget}, but catalogue prices are in {prices}",
                budget=project.budget.currency,
                prices=currencies[0],
            )
        )
    witnesses = {site.name for site in project.sites if site.role == "witness"}
    for number, group in enumerate(project.workload.groups if witnesses else ()):
        if group.site in witnesses:
            raise InputFault(
                Text(
                    "{place}: a witness site only provides a vote; no VMs run there",
                    place=f"workload.groups.{number}.site",
                )
            )


@dataclass(frozen=True, slots=True)
class _Sized:
    """Sizing results that depend neither on the budget nor on display-only input."""

    context: Context
    judged: tuple[JudgedTopology, ...]
    demand: DemandSummary
    calculations: tuple[Calculation, ...]
    milder: tuple[Milder, ...]
    with_witness: JudgedTopology | None
    """The stretch cluster that would be feasible if the two sites had a witness site."""


_REMEMBERED = Remembered[tuple[Answers, Stock, date], _Sized](maxsize=16)


def _sized(answers: Answers, catalogue: Catalogue, rules: Rulebook, on: date) -> _Sized:
    """Size every topology. Cached, so that editing a name or an amount, or undoing, responds at once."""
    asked = replace(answers, budget_net=None, currency="", assumptions=())

    def work_out() -> _Sized:
        ledger = Ledger(rules)
        context = Context(asked, demand(asked, ledger), catalogue, rules, on)
        workshop = Workshop(context)
        backup = backup_plan(workshop)
        judged = (*(size(kind, workshop, backup) for kind in ALL), size_fleet(context, backup))
        return _Sized(
            context,
            judged,
            context.demand.summary,
            tuple(ledger.calculations),
            milder(context, backup),
            with_witness(context, backup),
        )

    return _REMEMBERED.answer((asked, stock_of(catalogue, rules), on), work_out)


_JUDGED = Remembered[tuple[object, ...], Standing](maxsize=16)


def _existing(
    project: Project, hardware: Hardware | None, sized: _Sized, parts: Catalogue, prices: OfferPrices
) -> Standing:
    """Assess the existing servers. Cached, so that selecting another extension option responds at once."""
    from wizard.engine.existing.verdict import Owned, decided, standing
    from wizard.model.hardware import Hardware

    context, usual = sized.context, replace(prices, by_hand=False)
    stated = project.existing.model_copy(update={"keep_nodes": False, "way": None})
    backup = project.backup is not None and bool(project.backup.wanted)
    owned = Owned(stated, hardware or Hardware(), backup, project.preferences.subscription)
    fitting = (
        one.design
        for one in sized.judged
        if one.design and not one.reasons and context.answers.pinned in (None, one.id)
    )
    new = min(fitting, key=lambda design: design.price.total_net, default=None)
    found = _JUDGED.answer(
        (owned, context.answers, stock_of(parts, context.rules), context.on),
        lambda: standing(owned, context, parts, cents(new.price.total_net) if new else None),
    )
    # Manual edits to a bill line change the totals but never the verdict.
    found = decided(
        usual.standing(found), project.existing, usual.design(new).price.total_net if new else None, context.rules
    )
    return replace(prices, currency=prices.code, catalogue=None).standing(found)


def _calculations(existing: Standing | None) -> list[Calculation]:
    return (
        []
        if existing is None
        else [*existing.calculations, *(one for way in existing.ways for one in way.calculations)]
    )


def _standing(answers: Answers) -> Iterable[Assumption]:
    """Yield the assumptions that apply however complete the project's input is."""
    yield Assumption(
        "existing.switch_gbps",
        str(answers.switch_gbps),
        Text(
            "The existing switches have enough free {gbps} Gbit/s ports and operate as a pair.",
            gbps=answers.switch_gbps,
        ),
    )
    if answers.storage:
        yield Assumption("existing.storage", "", Text("The existing storage fabric has free ports for the new nodes."))
    if len(answers.sites) > 1 or answers.witnesses:
        yield Assumption(
            "site_links", "", Text("The inter-site links already exist and are not in the bill of materials.")
        )
    if answers.growth and answers.years and any(group.apart for group in answers.groups):
        yield Assumption(
            "workload.groups.apart",
            "",
            Text("Growth adds no VMs that must be kept apart; new VMs can run on any node."),
        )
    yield Assumption(
        "workload.memory", "1:1", Text("Memory is not overcommitted; ballooning and KSM do not count as capacity.")
    )


def _sources(
    judged: tuple[JudgedTopology, ...], calculations: tuple[Calculation, ...], rules: Rulebook
) -> dict[str, str]:
    used = {id for one in calculations for id in one.rules}
    for topology in judged:
        used |= {reason.rule for reason in topology.reasons}
        if topology.design is not None:
            used |= {id for one in topology.design.calculations for id in one.rules}
            used |= {finding.rule for finding in topology.design.findings}
    return {id: rules[id].source for id in sorted(used) if id in rules}


def _changed(rules: Rulebook) -> Iterable[Assumption]:
    for rule in rules.changed:
        yield Assumption(
            rule.id,
            str(rule.value),
            Text(
                "{text} Changed for this project from {before} to {now} ({unit}).",
                text=Text.of(rule.text),
                before=_amount(rule.changed_from, rule.unit),
                now=_amount(rule.value, rule.unit),
                unit=rule.unit,
            ),
        )


def _amount(value: Fraction | None, unit: str) -> Text:
    return Text("{value:size}", value=value) if unit == "bytes" else Text("{value:number}", value=value)


_WRITTEN = Remembered[tuple[GuestGroup, ...], bytes](maxsize=64)
"""JSON of the guest groups, cached in chunks so that a keystroke re-serialises only one chunk."""


def fingerprint(project: Project, catalogue: Catalogue, rules: Rulebook) -> str:
    """Return a digest of the customer-visible inputs of an assessment, excluding the date.

    Offer terms and purchase prices are left out, because guesses could be tested against the digest.
    """
    parts, values = stock_of(catalogue, rules).texts
    workload = project.workload
    rest = project.model_copy(update={"workload": workload.model_copy(update={"groups": ()})})
    # User text cannot match this marker, because JSON escapes its quotation marks.
    before, place, after = rest.model_dump_json(exclude={"offer", "revisions", "tender", "handover"}).partition(
        '"groups":[]'
    )
    digest = hashlib.sha256(f'{{"catalogue":{parts},"project":{before}{place[:-1]}'.encode())
    for number, some in enumerate(some_at_once(workload.groups)):
        digest.update(b"," * (number > 0) + _listed(some))
    digest.update(f']{after},"rules":{values}}}'.encode())
    return digest.hexdigest()


_GROUPS = TypeAdapter(tuple[GuestGroup, ...])


def _listed(groups: tuple[GuestGroup, ...]) -> bytes:
    """Return the JSON of guest groups as it appears in the project, without the enclosing brackets."""
    return _WRITTEN.answer(groups, lambda: _GROUPS.dump_json(groups)[1:-1])
