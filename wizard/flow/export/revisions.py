"""Offer revisions: a sent offer is frozen, and the next revision lists its changes by cause.

Changes are derived from assessments. The sent project is reassessed at today's prices, then the changed answers are
applied one at a time. Each step is priced by a full assessment, so the amounts add up to the difference between the two
offers to the cent.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import date
from decimal import Decimal
from typing import Any

from pydantic import BaseModel

from wizard.flow.offer.customer_view import VENDOR_FIELDS
from wizard.flow.offer.remarks import by_reason
from wizard.flow.offer.revision_labels import was_sent, without_revisions
from wizard.flow.offers import make_offer
from wizard.flow.project.answer_names import NAMES
from wizard.flow.project.answers import changed
from wizard.model.assessment import Assessment, Design
from wizard.model.commercial import OfferTerms, SentPosition
from wizard.model.existing import Extension
from wizard.model.faults import InputFault
from wizard.model.names import SOLUTIONS, joined
from wizard.model.offer import EXTENSION, Offer, OfferChange, View, usual_solution
from wizard.model.project import Project, Revision, Topology
from wizard.model.text import Language, Text

Assess = Callable[[Project, date], Assessment]


def send(project: Project, offer: Offer, language: Language) -> Project:
    """Return the project with this offer frozen as a revision.

    Raises
    ------
    InputFault
        If a blocker prevents sending, or the offer is unchanged since it was last sent.
    """
    if not offer.sendable:
        against = by_reason(remark for remark in offer.remarks if remark.level == "blocker")
        raise InputFault(*(Text("offer: {reason}", reason=text) for text in against))
    if was_sent(project, offer):
        raise InputFault(Text("revisions: nothing has changed since the last one was sent"))
    number = project.offer.number or offer.number
    project = project.model_copy(update={"offer": changed(project.offer, number=number)})
    sent = Revision(
        label=offer.revision,
        date=offer.date,
        number=number,
        mode=offer.mode,
        topology=offer.topology,
        currency=offer.currency,
        years=offer.years,
        once_net=offer.once_net,
        per_year_net=offer.per_year_net,
        total_net=offer.total_net,
        valid_until=offer.valid_until,
        fingerprint=offer.assessment.fingerprint,
        particulars=offer.particulars,
        asked=without_revisions(project),
        positions=tuple(_positions(offer, language)),
    )
    return project.model_copy(update={"revisions": (*project.revisions, sent)})


def _positions(offer: Offer, language: Language) -> Iterator[SentPosition]:
    for line in offer.lines:
        if not line.dropped:
            yield SentPosition(
                number=line.position,
                key=line.key,
                kind=line.kind,
                text=line.text.render(language),
                quantity=line.quantity,
                unit=line.unit,
                per=line.per,
                unit_net=line.unit_net,
                net=line.net,
                counted=line.counted,
            )


def changes_since(
    project: Project, assess: Assess, on: date, topology: Topology | None = None, view: View = "internal"
) -> tuple[OfferChange, ...]:
    """Return the changes since the last sent revision, by cause; their amounts add up to the difference.

    Parameters
    ----------
    project
        The current project. Without a revision there are no changes.
    assess
        Assesses a project as of a date; called once for each changed answer.
    on
        Date of the new offer.
    topology
        The topology now offered, if it is not the recommended one.
    view
        The audience. The customer view does not reveal markups or margins.

    Raises
    ------
    InputFault
        If the sent project can no longer be offered.
    """
    if not project.revisions:
        return ()
    last = project.revisions[-1]
    if last.currency != (project.offer.currency.code if project.offer.currency else assess(project, on).currency):
        raise InputFault(Text("revisions: the last one was in another currency, so the amounts cannot be compared"))
    walk = _Walk(assess, on, project.revisions)
    sent = None if last.topology == EXTENSION else Topology(last.topology)
    walk.at(last.topology, last.total_net)
    found = [walk.step(last.asked, sent, Text("catalogue prices"))]
    # A manually chosen topology stays in effect until the last step.
    keeps = walk.kept_topology(last.asked, sent)
    current = last.asked
    for part, cause in _differences(last.asked, without_revisions(project), view):
        current = current.model_copy(update=part)
        found.append(walk.step(current, keeps, cause))
    rest = Text("other changes") if topology is None else Text("offered topology")
    found.append(walk.step(project, topology, rest))
    return tuple(one for one in found if one is not None)


class _Walk:
    """Tracks the difference in price and hardware at each step from one offer to the next."""

    def __init__(self, assess: Assess, on: date, revisions: tuple[Revision, ...]) -> None:
        self._assess, self._on, self._revisions = assess, on, revisions
        self._total = Decimal(0)
        self._design: Design | Extension | None = None
        self._solution: str | None = None

    def at(self, solution: str, total: Decimal) -> None:
        """Start from the solution and total of a sent offer."""
        self._total, self._solution = total, solution

    def kept_topology(self, project: Project, sent: Topology | None) -> Topology | None:
        """Return the manually chosen topology, or None if the recommended one was sent."""
        return None if usual_solution(self._assess(without_revisions(project), self._on)) is sent else sent

    def step(self, project: Project, topology: Topology | None, cause: Text) -> OfferChange | None:
        """Assess the next step and return its change, or None if the offer is unaffected."""
        try:
            assessment = self._assess(without_revisions(project), self._on)
            whole = project.model_copy(update={"revisions": self._revisions})
            offer = make_offer(whole, assessment, on=self._on, topology=topology)
        except InputFault:
            return None  # no design at this step; the next step absorbs the difference
        before, self._total = self._total, offer.total_net
        effect = _effect(self._design, self._solution, offer)
        silent = self._design is not None and effect is None
        self._design, self._solution = offer.sized, offer.topology
        if before == offer.total_net and (silent or effect is None):
            return None
        return OfferChange(cause, effect or Text("hardware unchanged"), offer.total_net - before)


def _effect(before: Design | Extension | None, solution: str | None, offer: Offer) -> Text | None:
    """Describe how a step changed the hardware, or return None if it did not."""
    if solution is not None and offer.topology != solution:
        return Text("{topology} instead of {before}", topology=SOLUTIONS[offer.topology], before=SOLUTIONS[solution])
    if before is None:
        return None
    if isinstance(before, Extension):
        return _other_parts(before, offer)
    old, new = _figures(before), _figures(offer.design)
    by = {name: _signed(new[name] - old[name], size=name in ("memory", "usable")) for name in new}
    words = {
        "nodes": Text("nodes {change}", change=by["nodes"]),
        "cores": Text("cores {change}", change=by["cores"]),
        "memory": Text("memory {change}", change=by["memory"]),
        "usable": Text("usable storage {change}", change=by["usable"]),
    }
    parts = [text for name, text in words.items() if old[name] != new[name]]
    return joined(parts) if parts else None


def _other_parts(before: Extension, offer: Offer) -> Text | None:
    if before.title != offer.title:
        return Text("“{now}” instead of “{before}”", now=offer.title, before=before.title)
    old, new = (
        [(one.part, one.quantity) for one in bill if one.per == "once"] for bill in (before.bill, offer.sized.bill)
    )
    return None if old == new else Text("different parts or quantities")


def _signed(change: int, *, size: bool) -> Text:
    return Text("{n:+size}", n=change) if size else Text("{n:+number}", n=change)


def _figures(design: Design) -> dict[str, int]:
    nodes = [each for each in design.nodes if each.role == "compute"]
    return {
        "nodes": sum(each.count for each in nodes),
        "cores": sum(each.count * each.cores for each in nodes),
        "memory": sum(each.count * each.memory_bytes for each in nodes),
        "usable": design.storage.usable_bytes,
    }


_FIELD_BY_FIELD = ("workload", "availability", "existing", "backup", "budget", "preferences", "offer")
_QUIET = {"title", "format", "revisions"}


def causes(before: Project, after: Project) -> tuple[Text, ...]:
    """Return a sentence for each answer that differs between two versions of a project."""
    return tuple(cause for _, cause in _differences(before, after, "internal"))


def _differences(before: Project, after: Project, view: View) -> Iterator[tuple[dict[str, Any], Text]]:
    """Yield a project update and a description for each changed answer.

    In the customer view, vendor-only fields come last, combined under one description.
    """
    for name in Project.model_fields:
        old, new = getattr(before, name), getattr(after, name)
        if name in _QUIET or old == new:
            continue
        if name not in _FIELD_BY_FIELD or old is None or new is None:
            yield {name: new}, _cause(name, old, new)
            continue
        part = old
        found = [field for field in type(new).model_fields if getattr(old, field) != getattr(new, field)]
        hidden = [field for field in found if view == "customer" and field in VENDOR_FIELDS]
        for field in (field for field in found if field not in hidden):
            was, now = getattr(old, field), getattr(new, field)
            part = part.model_copy(update={field: now})
            yield {name: part}, _cause(f"{name}.{field}" if f"{name}.{field}" in NAMES else field, was, now)
        if hidden:
            yield {name: new}, Text("prices in this offer")


def _cause(field: str, was: Any, now: Any) -> Text:
    name = NAMES.get(field, Text("{field}", field=field.replace("_", " ")))
    if any(isinstance(value, BaseModel | tuple | dict | OfferTerms) for value in (was, now)):
        return Text("{name} changed", name=name)
    percent = "percent" in field
    return Text("{name} from {was} to {now}", name=name, was=_value(was, percent), now=_value(now, percent))


def _value(value: Any, percent: bool) -> Text:
    if value is None:
        return Text("the default")
    if isinstance(value, bool):
        return Text("yes") if value else Text("no")
    if isinstance(value, str):
        return Text("{value}", value=value)
    return Text("{value:number} %", value=value) if percent else Text("{value:number}", value=value)
