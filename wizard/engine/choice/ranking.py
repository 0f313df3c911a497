"""Verdicts and ranking of sized topologies; the cheapest within the design standard wins."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

from wizard.engine.choice.pins import PIN_RULE
from wizard.engine.demand.answers import Answers
from wizard.engine.topologies.requirements import UNUSED_STORAGE_KEY
from wizard.model.inputs.pins import HARDWARE_PINS
from wizard.model.inputs.standard import STANDARD_RULE_LABELS, STANDARD_RULES, StandardRule
from wizard.model.labels.names import TOPOLOGY_LABELS, join_labels, join_texts
from wizard.model.parts.standby import REPLICATION_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.design import Design
from wizard.model.results.findings import Reason
from wizard.model.values.judgement import Level, Verdict
from wizard.model.values.text import Text


def judge_topology(topology: Topology, design: Design, candidates: int) -> JudgedTopology:
    """Return the verdict on a sized topology, ignoring the budget; a blocker excludes the design."""
    blockers = [finding for finding in design.findings if finding.level is Level.BLOCKER]
    if blockers:
        reasons = tuple(Reason(finding.rule, finding.text, finding.source) for finding in blockers)
        return JudgedTopology(topology, Verdict.EXCLUDED, reasons, None, candidates=candidates)
    return JudgedTopology(topology, Verdict.FITS, (), design, candidates=candidates)


_CLOSEST_MATCH = Text("This design comes closest, but misses a requirement for the loss of a site.")
_PINS_BESIDES_TOPOLOGY = tuple(pin for pin in HARDWARE_PINS if pin != "topology")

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


def unexplained_deviations(design: Design) -> set[StandardRule]:
    """Return the rules that a design misses although neither a waiver nor the budget has lowered them."""
    return {deviation.rule for deviation in design.deviations if deviation.cause is None}


def rank_designs(judged: Iterable[JudgedTopology], near_tie: Fraction) -> tuple[JudgedTopology, ...]:
    """Assign ranks to the sized topologies, keeping the order of the list.

    Designs that miss no rules of the standard, or less important ones, come first, then cheaper ones. Among those
    within the share ``near_tie`` of the first, the one with the fewest warnings takes its place. The customer's storage
    comes first if it costs no more.
    """
    judged = tuple(judged)
    sized = sorted((topology for topology in judged if topology.design is not None), key=rank_key)
    if sized:
        best = _first_choice(sized, near_tie)
        sized.sort(key=lambda topology: topology is not best)
    ranks = {topology.id: number for number, topology in enumerate(sized, start=1)}
    return tuple(
        topology if topology.design is None else replace(topology, rank=ranks[topology.id]) for topology in judged
    )


def _first_choice(by_rank: Sequence[JudgedTopology], near_tie: Fraction) -> JudgedTopology:
    """Return the best design on the customer's storage or the best without it, whichever costs less."""

    def best_of(judged: Sequence[JudgedTopology]) -> JudgedTopology:
        return _with_fewest_warnings(judged[0], _equally_compliant(judged[0], judged), near_tie)

    with_owned = [topology for topology in by_rank if _design_of(topology).uses_owned_storage]
    without = [topology for topology in by_rank if not _design_of(topology).uses_owned_storage]
    if not with_owned or not without:
        return best_of(by_rank)
    owned = best_of(with_owned)
    new = best_of(without)
    if len(_design_of(owned).missed_requirements) > len(_design_of(new).missed_requirements):
        return best_of(by_rank)
    return owned if _total_net(owned) <= _total_net(new) else new


def explain_unused_storage(
    judged: Sequence[JudgedTopology], recommended: Topology | None, answers: Answers
) -> Text | None:
    """Return why the recommendation leaves the customer's storage unused; None if it is used or there is none."""
    best = next((topology for topology in judged if topology.id is recommended), None)
    if not answers.storage or best is None or best.design is None or best.design.uses_owned_storage:
        return None
    if answers.pinned not in (None, Topology.FLEET):
        return Text("The specified topology does not use the existing storage.")
    if with_owned := [one for one in judged if one.design is not None and one.design.uses_owned_storage]:
        extra = min(map(_total_net, with_owned)) - _total_net(best)
        if extra > 0 and not any(line.at_cost for one in with_owned for line in _design_of(one).bill):
            text = Text("The existing storage is not used: a design with it costs {amount:number} {currency} more.")
            return text.filled(amount=round(extra), currency=best.design.price.currency)
    unusable = (
        cause for finding in best.design.warnings for cause in finding.causes if cause.key == UNUSED_STORAGE_KEY
    )
    if (finding := next(unusable, None)) is not None:
        return finding.text
    shared = next((one for one in judged if one.id is Topology.CLUSTER_SHARED and one.reasons), None)
    if shared is None or best.design.is_fleet:
        return Text("The existing storage is not used: it does not make this design cheaper.")
    return Text("The existing storage is not used. {why}", why=shared.reasons[0].text)


def _with_fewest_warnings(
    first: JudgedTopology, by_price: Sequence[JudgedTopology], near_tie: Fraction
) -> JudgedTopology:
    """Move on to the near tie with the fewest warnings, until no near tie has fewer."""
    max_price = Fraction(_ranking_net(first)) * (1 + near_tie)
    ties = (other for other in by_price if Fraction(_ranking_net(other)) <= max_price)
    best = min(ties, key=_warning_count)
    return first if best is first else _with_fewest_warnings(best, by_price, near_tie)


def explain_ranking(judged: Iterable[JudgedTopology], answers: Answers) -> tuple[JudgedTopology, ...]:
    """Add to each ranked topology how it compares with the first."""
    judged = tuple(judged)
    first = next((topology for topology in judged if topology.rank == 1), None)
    return tuple(
        topology
        if first is None or topology.design is None
        else replace(topology, ranking=_describe_rank(topology, first, judged, answers))
        for topology in judged
    )


def _design_of(topology: JudgedTopology) -> Design:
    if topology.design is None:
        raise ValueError(f"{topology.id} has no design to rank")
    return topology.design


def _warning_count(topology: JudgedTopology) -> int:
    """Return the number of warnings, without the one that another topology is pinned."""
    return sum(finding.rule != PIN_RULE for finding in _design_of(topology).warnings)


def _missed_weight(topology: JudgedTopology) -> int:
    return design_rank(_design_of(topology))[0]


def _equally_compliant(first: JudgedTopology, judged: Iterable[JudgedTopology]) -> list[JudgedTopology]:
    return [other for other in judged if other.design is not None and _missed_weight(other) == _missed_weight(first)]


def _wins_near_tie(first: JudgedTopology, judged: Iterable[JudgedTopology]) -> bool:
    cheapest = min(_equally_compliant(first, judged), key=rank_key)
    return _warning_count(first) < _warning_count(cheapest)


def _total_net(topology: JudgedTopology) -> Decimal:
    return _design_of(topology).comparison_net


def _ranking_net(topology: JudgedTopology) -> Decimal:
    return _design_of(topology).ranking_net


def rank_key(topology: JudgedTopology) -> tuple[int, Decimal, int]:
    """Return the sort key of a sized topology: the rules of the standard that it misses, then its price."""
    return *design_rank(_design_of(topology)), list(Topology).index(topology.id)


def design_rank(design: Design) -> tuple[int, Decimal]:
    """Return the weight of what a design misses, and its price.

    Each rule outweighs all less important ones, and a restart that fails outweighs all rules.
    """
    weight = sum(1 << STANDARD_RULES.index(rule) for rule in unexplained_deviations(design))
    if design.recovery.shortfall is not None:
        weight += 1 << len(STANDARD_RULES)
    return weight, design.ranking_net


def _needs_manual_site_recovery(topology: JudgedTopology, answers: Answers) -> bool:
    """Return whether a required site loss is survived only by restoring the guests at another site."""
    return answers.survive_site_loss and topology.design is not None and not topology.design.recovery.site_loss_survived


def _describe_rank(
    topology: JudgedTopology, first: JudgedTopology, judged: Sequence[JudgedTopology], answers: Answers
) -> Text:
    design = _design_of(topology)
    difference = _total_net(topology) - _total_net(first)
    if topology is first and _needs_manual_site_recovery(topology, answers):
        return Text("Closest match: if a site is lost, its VMs are started manually at another site.")
    if topology is first:
        return _describe_first(first, judged, answers)
    amount = {"amount": round(abs(difference)), "currency": design.price.currency}
    if difference >= 0:
        return Text("{amount:number} {currency} more than the first choice.", **amount)
    if design.recovery.shortfall is not None and _design_of(first).recovery.shortfall is None:
        return Text("{amount:number} {currency} less, but not every VM can restart after a failure.", **amount)
    if missed := unexplained_deviations(design) - unexplained_deviations(_design_of(first)):
        labels = join_labels(STANDARD_RULE_LABELS, *(rule for rule in STANDARD_RULES if rule in missed))
        return Text(
            "{amount:number} {currency} less, but outside the design standard: {rules}.", rules=labels, **amount
        )
    if _ranking_net(topology) >= _ranking_net(first) and design.ups_net < _design_of(first).ups_net:
        return Text("{amount:number} {currency} less, but not if the UPS is left out of the comparison.", **amount)
    if _ranking_net(topology) >= _ranking_net(first):
        text = Text("{amount:number} {currency} less, but more expensive with {what}.", **amount)
        return text.filled(what=join_texts(design.unbilled_needs))
    if _warning_count(topology) > _warning_count(first):
        return Text("{amount:number} {currency} less, but with more warnings.", **amount)
    return Text("{amount:number} {currency} less than the first choice.", **amount)  # prices were edited manually


def _describe_first(first: JudgedTopology, judged: Sequence[JudgedTopology], answers: Answers) -> Text:
    """Return why a design ranks first."""
    if _design_of(first).missed_requirements:
        return _CLOSEST_MATCH
    if _design_of(first).uses_owned_storage and _total_net(first) <= min(
        map(_total_net, _equally_compliant(first, judged))
    ):
        return Text("It uses the existing storage, meets every technical requirement and costs least.")
    if _wins_near_tie(first, judged):
        return Text(
            "It meets every technical requirement, has fewer warnings than the cheapest design and costs little more."
        )
    if _ranking_net(first) > min(map(_ranking_net, _equally_compliant(first, judged))):  # prices were edited manually
        return Text("It meets every technical requirement.")
    if _total_net(first) > min(map(_total_net, _equally_compliant(first, judged))):
        if _design_of(first).ups_net:
            return Text(
                "It meets every technical requirement and costs least with switches and support, before the UPS."
            )
        return Text("It meets every technical requirement and costs least once switches and support are counted.")
    if answers.has_pins(_PINS_BESIDES_TOPOLOGY):
        return Text("The best match for the requirements and the design standard with the specified hardware.")
    if _missed_weight(first):
        return Text(
            "The cheapest design that meets every technical requirement and comes closest to the design standard."
        )
    if _design_of(first).deviations:
        return Text(
            "The cheapest design that meets every technical requirement and the remaining rules of the design standard."
        )
    return Text("The cheapest design that meets every technical requirement and the design standard.")


def recommend_topology(judged: tuple[JudgedTopology, ...], answers: Answers) -> tuple[Topology | None, Text]:
    """Return the recommended topology and the reason.

    In order of preference: the pinned topology, if it can be sized; the first by rank, with its shortfall; None.
    """
    sized = sorted(
        (topology for topology in judged if topology.design is not None), key=lambda topology: topology.rank or 0
    )
    pinned = next((topology for topology in sized if topology.id is answers.pinned), None)
    if pinned is not None and pinned.missing_net is None and _needs_manual_site_recovery(pinned, answers):
        return pinned.id, Text(
            "The project specifies this topology, which does not survive the loss of a site automatically: the VMs "
            "are started manually at another site."
        )
    if pinned is not None and pinned.missing_net is None:
        return pinned.id, Text("This topology is specified in the project.")
    if pinned is not None:
        return pinned.id, Text(
            "This topology is specified in the project; it is {missing:estimate} {currency} over budget.",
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
    first = sized[0]
    fitting = [topology for topology in sized if topology.verdict is Verdict.FITS]
    if first.missing_net is None and _needs_manual_site_recovery(first, answers):
        return first.id, Text(
            "No topology survives the loss of a site automatically. This one comes closest: the VMs are started "
            "manually at another site. The reasons for excluding a stretch cluster show what is missing."
        )
    if first not in fitting:
        return first.id, _describe_over_budget(first, fitting, answers)
    if first.design is not None and first.design.standby is not None and not first.design.missed_requirements:
        text = Text("{method} is the cheapest way to meet the requirements for the loss of a site.")
        return first.id, text.filled(method=REPLICATION_LABELS[first.design.standby.method])
    if len(sized) == 1 and not _design_of(first).missed_requirements:
        return first.id, Text("The only topology that meets every technical requirement.")
    return first.id, _describe_first(first, sized, answers)


def _describe_over_budget(first: JudgedTopology, fitting: list[JudgedTopology], answers: Answers) -> Text:
    shortfall = {"missing": first.missing_net, "currency": answers.currency}
    if _design_of(first).missed_requirements and not _needs_manual_site_recovery(first, answers):
        return Text("{why} It is {missing:estimate} {currency} over budget.", why=_CLOSEST_MATCH, **shortfall)
    if fitting and not _design_of(first).missed_requirements:
        return Text(
            "It meets every technical requirement but is {missing:estimate} {currency} over budget.", **shortfall
        )
    if _needs_manual_site_recovery(first, answers):
        return Text(
            "No topology survives the loss of a site automatically, and no design is within budget. This one comes "
            "closest: the VMs are started manually at another site, and it is {missing:estimate} {currency} over "
            "budget.",
            **shortfall,
        )
    return Text(
        "No design is within budget. This one meets every technical requirement and is {missing:estimate} "
        "{currency} over budget.",
        **shortfall,
    )
