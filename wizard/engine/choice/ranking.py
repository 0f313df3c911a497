"""Verdicts and ranking of sized topologies; the cheapest that meets all requirements and the budget wins."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from decimal import Decimal

from wizard.engine.demand.answers import Answers
from wizard.model.assessment import Design, JudgedTopology, Level, Reason, Verdict
from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.project import Topology
from wizard.model.text import Text


def judge_topology(topology: Topology, design: Design, candidates: int) -> JudgedTopology:
    """Return the verdict on a sized topology, ignoring the budget; a blocker excludes the design."""
    blockers = [finding for finding in design.findings if finding.level is Level.BLOCKER]
    if blockers:
        reasons = tuple(Reason(finding.rule, finding.text, finding.source) for finding in blockers)
        return JudgedTopology(topology, Verdict.EXCLUDED, reasons, None, candidates=candidates)
    return JudgedTopology(topology, Verdict.FITS, (), design, candidates=candidates)


TotalPriceFunction = Callable[[Design], Decimal]
"""Returns the total price of a design."""


def design_net_total(design: Design) -> Decimal:
    """Return the net price of a design without any other offer positions."""
    return design.price.total_net


def apply_budget(
    judged: JudgedTopology, budget: Decimal | None, total_price: TotalPriceFunction = design_net_total
) -> JudgedTopology:
    """Return the verdict under a budget, with the shortfall if the design exceeds it."""
    if judged.design is None or budget is None:
        return judged
    shortfall = total_price(judged.design) - budget
    if shortfall <= 0:
        return judged
    verdict = Verdict.OVER_BUDGET if judged.verdict is Verdict.FITS else judged.verdict
    return replace(judged, verdict=verdict, missing_net=shortfall)


def rank_by_price(judged: Iterable[JudgedTopology]) -> tuple[JudgedTopology, ...]:
    """Assign ranks to the sized topologies by price, keeping the order of the list."""
    judged = tuple(judged)
    sized = sorted((topology for topology in judged if topology.design is not None), key=_price_key)
    ranks = {topology.id: number for number, topology in enumerate(sized, start=1)}
    return tuple(
        topology if topology.design is None else replace(topology, rank=ranks[topology.id]) for topology in judged
    )


def explain_ranking(judged: Iterable[JudgedTopology], answers: Answers) -> tuple[JudgedTopology, ...]:
    """Add to each ranked topology how much more it costs than the cheapest."""
    judged = tuple(judged)
    lowest_price = min((_total_net(topology) for topology in judged if topology.design is not None), default=Decimal(0))
    return tuple(
        topology
        if topology.design is None
        else replace(topology, ranking=_describe_rank(topology, lowest_price, answers))
        for topology in judged
    )


def _total_net(topology: JudgedTopology) -> Decimal:
    if topology.design is None:
        raise ValueError(f"{topology.id} has no design to rank")
    return topology.design.comparison_net


def _price_key(topology: JudgedTopology) -> tuple[Decimal, int]:
    return _total_net(topology), list(Topology).index(topology.id)


def _needs_manual_site_recovery(topology: JudgedTopology, answers: Answers) -> bool:
    """Return whether a required site loss is survived only by restoring the guests at another site."""
    return answers.survive_site_loss and topology.design is not None and not topology.design.recovery.site_loss_survived


def _describe_rank(topology: JudgedTopology, lowest_price: Decimal, answers: Answers) -> Text:
    difference = _total_net(topology) - lowest_price
    if topology.rank == 1 and _needs_manual_site_recovery(topology, answers):
        return Text("Closest match: if a site is lost, its VMs are restored manually at another site.")
    if not difference:
        return Text("Cheapest design that meets every requirement.")
    return Text(
        "{more:money} {currency} more than the cheapest design that meets every requirement.",
        more=difference,
        currency=topology.design.price.currency if topology.design else "",
    )


def recommend_topology(judged: tuple[JudgedTopology, ...], answers: Answers) -> tuple[Topology | None, Text]:
    """Return the recommended topology and the reason.

    In order of preference: the pinned topology, if it can be sized; the cheapest within the budget; the cheapest that
    meets the requirements, with its shortfall; None.
    """
    sized = sorted(
        (topology for topology in judged if topology.design is not None), key=lambda topology: topology.rank or 0
    )
    pinned = next((topology for topology in sized if topology.id is answers.pinned), None)
    if pinned is not None and pinned.missing_net is None and _needs_manual_site_recovery(pinned, answers):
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
    excluded = answers.pinned
    if excluded is not None:
        chosen, reason = _recommend_cheapest(sized, answers)
        return chosen, Text(
            "The project specifies {topology}, which is excluded. {why}", topology=TOPOLOGY_LABELS[excluded], why=reason
        )
    return _recommend_cheapest(sized, answers)


def _recommend_cheapest(sized: list[JudgedTopology], answers: Answers) -> tuple[Topology | None, Text]:
    """Return the top-ranked topology, or None if there is none, and the reason."""
    if not sized:
        return None, Text("No topology meets every requirement; the reasons show which requirement each one fails.")
    first, fitting = sized[0], [topology for topology in sized if topology.verdict is Verdict.FITS]
    if first.missing_net is None and _needs_manual_site_recovery(first, answers):
        return first.id, Text(
            "No topology survives the loss of a site automatically. This one comes closest: the VMs are restored "
            "manually at another site. The reasons for excluding a stretch cluster show what is missing."
        )
    return first.id, _describe_cheapest(first, fitting, answers) if first in fitting else _describe_over_budget(
        first, fitting, answers
    )


def _describe_cheapest(first: JudgedTopology, fitting: list[JudgedTopology], answers: Answers) -> Text:
    if len(fitting) == 1:
        if answers.budget_net is None:
            return Text("The only topology that meets every requirement.")
        return Text("The only topology that meets every requirement within budget.")
    if _total_net(first) > min(map(_total_net, fitting)):  # position prices were overridden manually
        return Text("One of {n} topologies that meet every requirement.", n=len(fitting))
    if answers.budget_net is None:
        return Text("The cheapest of {n} topologies that meet every requirement.", n=len(fitting))
    return Text(
        "The cheapest of {n} topologies that meet every requirement within budget.",
        n=len(fitting),
    )


def _describe_over_budget(first: JudgedTopology, fitting: list[JudgedTopology], answers: Answers) -> Text:
    shortfall = {"missing": first.missing_net, "currency": answers.currency}
    if fitting:
        return Text("It meets every requirement but is {missing:money} {currency} over budget.", **shortfall)
    if _needs_manual_site_recovery(first, answers):
        return Text(
            "No topology survives the loss of a site automatically, and no design is within budget. This one comes "
            "closest: the VMs are restored manually at another site, and it is {missing:money} {currency} over budget.",
            **shortfall,
        )
    return Text(
        "No design is within budget. This is the cheapest that meets the requirements; it is {missing:money} "
        "{currency} over budget.",
        **shortfall,
    )
