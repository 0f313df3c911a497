"""Verdicts and ranking of sized topologies; the cheapest that meets all requirements and the budget wins."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from decimal import Decimal

from wizard.engine.demand.answers import Answers
from wizard.model.assessment import Design, JudgedTopology, Level, Reason, Verdict
from wizard.model.names import TOPOLOGIES
from wizard.model.project import Topology
from wizard.model.text import Text


def judge(topology: Topology, design: Design, candidates: int) -> JudgedTopology:
    """Return the verdict on a sized topology, ignoring the budget; a blocker excludes the design."""
    blockers = [finding for finding in design.findings if finding.level is Level.BLOCKER]
    if blockers:
        reasons = tuple(Reason(finding.rule, finding.text, finding.source) for finding in blockers)
        return JudgedTopology(topology, Verdict.EXCLUDED, reasons, None, candidates=candidates)
    return JudgedTopology(topology, Verdict.FITS, (), design, candidates=candidates)


Total = Callable[[Design], Decimal]
"""Returns the total price of a design."""


def parts_alone(design: Design) -> Decimal:
    """Return the net price of a design without any other offer positions."""
    return design.price.total_net


def paid_from(judged: JudgedTopology, budget: Decimal | None, total: Total = parts_alone) -> JudgedTopology:
    """Return the verdict under a budget, with the shortfall if the design exceeds it."""
    if judged.design is None or budget is None:
        return judged
    missing = total(judged.design) - budget
    if missing <= 0:
        return judged
    verdict = Verdict.OVER_BUDGET if judged.verdict is Verdict.FITS else judged.verdict
    return replace(judged, verdict=verdict, missing_net=missing)


def rank(judged: Iterable[JudgedTopology]) -> tuple[JudgedTopology, ...]:
    """Assign ranks to the sized topologies by price, keeping the order of the list."""
    judged = tuple(judged)
    sized = sorted((one for one in judged if one.design is not None), key=_price)
    place = {one.id: number for number, one in enumerate(sized, start=1)}
    return tuple(one if one.design is None else replace(one, rank=place[one.id]) for one in judged)


def explained(judged: Iterable[JudgedTopology], answers: Answers) -> tuple[JudgedTopology, ...]:
    """Add to each ranked topology how much more it costs than the cheapest."""
    judged = tuple(judged)
    least = min((_price(one)[0] for one in judged if one.design is not None), default=Decimal(0))
    return tuple(one if one.design is None else replace(one, ranking=_why(one, least, answers)) for one in judged)


def _price(one: JudgedTopology) -> tuple[Decimal, int]:
    if one.design is None:
        raise ValueError(f"{one.id} has no design to rank")
    return one.design.price.total_net, list(Topology).index(one.id)


def _by_hand(one: JudgedTopology, answers: Answers) -> bool:
    """Return whether a required site loss is survived only by restoring the guests at another site."""
    return answers.survive_site_loss and one.design is not None and not one.design.recovery.site_loss_survived


def _why(one: JudgedTopology, least: Decimal, answers: Answers) -> Text:
    more = _price(one)[0] - least
    if one.rank == 1 and _by_hand(one, answers):
        return Text("Closest match: if a site is lost, its VMs are restored manually at another site.")
    if not more:
        return Text("Cheapest design that meets every requirement.")
    return Text(
        "{more:money} {currency} more than the cheapest design that meets every requirement.",
        more=more,
        currency=one.design.price.currency if one.design else "",
    )


def recommend(judged: tuple[JudgedTopology, ...], answers: Answers) -> tuple[Topology | None, Text]:
    """Return the recommended topology and the reason.

    In order of preference: the pinned topology, if it can be sized; the cheapest within the budget; the cheapest that
    meets the requirements, with its shortfall; None.
    """
    sized = sorted((one for one in judged if one.design is not None), key=lambda one: one.rank or 0)
    pinned = next((one for one in sized if one.id is answers.pinned), None)
    if pinned is not None and pinned.missing_net is None and _by_hand(pinned, answers):
        return pinned.id, Text(
            "The project specifies this topology, which does not survive the loss of a site automatically: the VMs "
            "are restored manually at another site."
        )
    if pinned is not None and pinned.missing_net is None:
        return pinned.id, Text("This topology is specified in the project.")
    if pinned is not None:
        return pinned.id, Text(
            "This topology is specified in the project; it is {missing:money} {currency} over budget.",
            missing=pinned.missing_net,
            currency=answers.currency,
        )
    refused = answers.pinned
    if refused is not None:
        chosen, why = _cheapest(sized, answers)
        return chosen, Text(
            "The project specifies {topology}, which is excluded. {why}", topology=TOPOLOGIES[refused], why=why
        )
    return _cheapest(sized, answers)


def _cheapest(sized: list[JudgedTopology], answers: Answers) -> tuple[Topology | None, Text]:
    """Return the top-ranked topology, or None if there is none, and the reason."""
    if not sized:
        return None, Text("No topology meets every requirement; the reasons show which requirement each one fails.")
    first, fitting = sized[0], [one for one in sized if one.verdict is Verdict.FITS]
    if first.missing_net is None and _by_hand(first, answers):
        return first.id, Text(
            "No topology survives the loss of a site automatically. This one comes closest: the VMs are restored "
            "manually at another site. The reasons for excluding a stretch cluster show what is missing."
        )
    return first.id, _for_first(first, fitting, answers) if first in fitting else _too_dear(first, fitting, answers)


def _for_first(first: JudgedTopology, fitting: list[JudgedTopology], answers: Answers) -> Text:
    if len(fitting) == 1:
        if answers.budget_net is None:
            return Text("The only topology that meets every requirement.")
        return Text("The only topology that meets every requirement within budget.")
    if _price(first)[0] > min(_price(one)[0] for one in fitting):  # position prices were overridden manually
        return Text("One of {n} topologies that meet every requirement.", n=len(fitting))
    if answers.budget_net is None:
        return Text("The cheapest of {n} topologies that meet every requirement.", n=len(fitting))
    return Text(
        "The cheapest of {n} topologies that meet every requirement within budget.",
        n=len(fitting),
    )


def _too_dear(first: JudgedTopology, fitting: list[JudgedTopology], answers: Answers) -> Text:
    missing = {"missing": first.missing_net, "currency": answers.currency}
    if fitting:
        return Text("It meets every requirement but is {missing:money} {currency} over budget.", **missing)
    if _by_hand(first, answers):
        return Text(
            "No topology survives the loss of a site automatically, and no design is within budget. This one comes "
            "closest: the VMs are restored manually at another site, and it is {missing:money} {currency} over budget.",
            **missing,
        )
    return Text(
        "No design is within budget. This is the cheapest that meets the requirements; it is {missing:money} "
        "{currency} over budget.",
        **missing,
    )
