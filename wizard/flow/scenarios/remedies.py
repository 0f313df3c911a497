"""Price a remedy as the difference between the offers with and without it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from decimal import Decimal

from wizard.flow.offer.remedy_options import Mending, added, option_lines, without_option
from wizard.flow.offers import make_offer
from wizard.flow.project.answers import answered
from wizard.flow.scenarios.remedy_table import CURES, Asked, Cure
from wizard.model.assessment import Assessment
from wizard.model.faults import InputFault
from wizard.model.judgement import Level
from wizard.model.money import ZERO, to_cents
from wizard.model.names import joined
from wizard.model.offer import EXTENSION, Offer, Solution, usual_solution
from wizard.model.project import Project, Topology
from wizard.model.remedy import Remedy
from wizard.model.selling import line_keys
from wizard.model.text import Text
from wizard.model.units import count

Size = Callable[[Project, date], Assessment]


def with_remedies(offer: Offer, record: Project, size: Size) -> Offer:
    """Add remedies to an offer in either view; ``full_project`` is the vendor's project. Bids get none."""
    if offer.mode == "tender":
        return offer
    return replace(offer, remedies=tuple(one.remedy for one in mendings(record, offer.topology, size, offer.date)))


def mendings(project: Project, solution: Solution, size: Size, on: date) -> tuple[Mending, ...]:
    """Return the cheapest remedy for each warning that a purchase can resolve; each takes one or two sizings.

    Raises
    ------
    InputFault
        If the solution itself cannot be offered.
    """
    assessment = size(project, on)
    topology = None if solution in (EXTENSION, usual_solution(assessment)) else Topology(solution)
    offer = make_offer(project, assessment, on=on, view="internal", topology=topology)
    kept: Asked = {} if topology is None else {"preferences.topology": topology, "existing.keep_nodes": None}
    found = (
        min(_tried(cure, offer, kept, size), key=_rank, default=None)
        for cure in CURES
        if not offer.at_cost and not any(line.counted for line in option_lines(offer, cure.key))
    )
    return tuple(one for one in found if one is not None)


def _rank(one: Mending) -> tuple[bool, Decimal]:
    """Sort by price; for a binding offer, remedies with firm prices come first."""
    return one.remedy.estimated and one.before.mode != "indication", one.after.total_net


def _tried(cure: Cure, offer: Offer, kept: Asked, size: Size) -> Iterator[Mending]:
    findings = offer.sized.findings if option_lines(offer, cure.key) else offer.findings
    # For an extension, a backup is only advice, because the customer may already have one.
    grave = [one for one in findings if one.level is Level.WARNING or cure.key == "backup"]
    cause = next((one for rule in cure.rules for one in grave if one.rule == rule), None)
    if cause is None:
        return
    for asked in cure.ways(offer):
        project = without_option(offer.project, cure.key)
        for path, value in {**kept, **asked}.items():
            project = answered(project, path, value)
        after = _offer(project, size, offer.date)
        if after is None or not _comparable(offer, after):
            continue
        left = {(one.rule, one.level) for one in after.sized.findings}
        ended = [one for one in grave if (one.rule, one.level) not in left]
        if cause in ended and after.topology == (asked.get("preferences.topology") or after.topology):
            remedy = replace(_remedy(cure, offer, after), mends=tuple(ended))
            yield Mending(_as_offered(remedy, offer), offer, after, project)


def _offer(project: Project, size: Size, on: date) -> Offer | None:
    """Build a binding offer, so that its remarks show which lines cannot be ordered."""
    firm = project.model_copy(update={"offer": project.offer.model_copy(update={"mode": "binding"})})
    try:
        return make_offer(firm, size(firm, on), on=on, view="internal")
    except InputFault:
        return None


def _comparable(before: Offer, after: Offer) -> bool:
    """Return whether the price difference covers everything the sizing adds and reveals no purchase price."""
    old, new = (
        dict(zip(line_keys(bill), (line.quantity for line in bill), strict=True))
        for bill in (before.sized.bill, after.sized.bill)
    )
    counted = {line.key for line in after.lines if line.counted and not line.on_request}
    follows = counted - {edit.key for edit in after.project.offer.edits if edit.quantity is not None}
    return (
        not after.at_cost
        and (before.extension is None) == (after.extension is None)
        and all(key in follows for key, quantity in new.items() if quantity > old.get(key, 0))
    )


def _remedy(cure: Cure, before: Offer, after: Offer) -> Remedy:
    return Remedy(
        key=cure.key,
        title=cure.title,
        effect=_effect(cure, after),
        mends=(),
        once_net=after.once_net - before.once_net,
        per_year_net=after.per_year_net - before.per_year_net,
        parts=_parts(before, after),
        estimated=any(one.price_stale or one.price_estimated or one.price_indicative for one in added(before, after)),
    )


def _effect(cure: Cure, after: Offer) -> Text:
    """Describe a remedy's effect and any caveat."""
    backup = after.sized.backup
    if cure.key == "offsite" and backup is not None and (copy := backup.offsite_copy) is not None:
        text = Text("{effect} You provide a location for a second backup server and a link of {mbps} Mbit/s.")
        if copy.mode == "hosted":
            text = Text("{effect} A provider stores the copy; you need a link of {mbps} Mbit/s.")
        return text.filled(effect=cure.effect, mbps=copy.mbps_needed)
    if cure.key == "restore" and backup is not None:
        text = Text("{effect} A full restore then takes {time:minutes}.")
        return text.filled(effect=cure.effect, time=backup.restore_all_minutes)
    if cure.key == "failover" and after.extension is None and (lost := after.design.recovery.rpo_minutes):
        return Text("{effect} Up to {n:minute|minutes} of work may be lost.", effect=cure.effect, n=count(lost))
    return cure.effect


def _parts(before: Offer, after: Offer) -> Text:
    change: defaultdict[Text, Decimal] = defaultdict(Decimal)
    for sign, offer in ((1, after), (-1, before)):
        for line in offer.lines:
            if line.counted and line.quoted:
                number = line.article.number
                name = Text("{text} ({number})", text=line.text, number=number) if number else line.text
                change[name] += sign * line.quantity
    said = []
    for sign, text in ((1, Text("Added: {parts}.")), (-1, Text("No longer needed: {parts}."))):
        if parts := [Text("{n:number} × {part}", n=abs(n), part=part) for part, n in change.items() if sign * n > 0]:
            said.append(text.filled(parts=joined(parts, "; ")))
    return joined(said, " ") if said else Text("No additional parts are required.")


def _as_offered(remedy: Remedy, offer: Offer) -> Remedy:
    """Return the remedy at the price of its option, if it has one; the vendor may have changed that price."""
    lines = [line for line in option_lines(offer, remedy.key) if line.kind == "optional"]
    if not lines:
        return remedy
    net = {line.per: line.difference_net or ZERO for line in lines}
    return replace(
        remedy,
        once_net=net.get("once", ZERO),
        per_year_net=to_cents(net.get("year", ZERO) / offer.years),
        positions=tuple(line.position for line in lines),
    )
