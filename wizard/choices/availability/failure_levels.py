"""What happens if a server fails: the three answers that a user chooses from, and which of them differ in effect."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Final, Literal

from wizard.choices.configurator.pin_scope import PinScope, chosen_pins, is_users_choice, with_part_reset
from wizard.choices.purchases import Purchase, price_purchase
from wizard.documents.offer.phrases.loss_words import describe_local_loss
from wizard.engine.hardware_changes.additions import with_failover_nodes
from wizard.engine.search.ranking import unexplained_deviations
from wizard.flow.outcome import main_site_design
from wizard.model.inputs.answers import AnswerChanges, get_answer, validated_copy, with_answers
from wizard.model.inputs.design_parts import DesignPart
from wizard.model.inputs.project import Availability, Project
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.parts.configuration import allows_node_count
from wizard.model.parts.topology import REPLICATED_TOPOLOGIES
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.deal_facts import design_facts
from wizard.model.results.design import Design
from wizard.model.results.server_failure import ServerFailure
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text
from wizard.project.hand_changes import without_hand_changes
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import release_parts

FailureLevel = Literal["basic", "takeover", "lossless"]

LEVEL_TITLES: Final[Mapping[FailureLevel, Text]] = {
    "basic": Text("No automatic restart"),
    "takeover": Text("Automatic restart, some data loss"),
    "lossless": Text("Automatic restart, no data loss"),
}
"""From the lowest level."""


def _repair_answers(project: Project, _design: Design | None) -> AnswerChanges:
    stated = project.availability or Availability()
    if stated.ha is False:
        return {}
    # These figures were meant for a restart, and would each ask for a second server.
    for_restart = dict.fromkeys(f"availability.{name}" for name in ("rpo_minutes", "rto_minutes", "node_failures"))
    return {"availability.ha": False, **for_restart}


def _takeover_answers(project: Project, _design: Design | None) -> AnswerChanges:
    stated = project.availability or Availability()
    minutes = project_rules(project)("replication.interval_default")
    if stated.rpo_minutes and stated.ha is not False:
        minutes = stated.rpo_minutes
    return _keep_last_pins(project, {**_restart_answers(project), "availability.rpo_minutes": minutes})


def _lossless_answers(project: Project, _design: Design | None) -> AnswerChanges:
    answers = {**_restart_answers(project), "availability.rpo_minutes": 0}
    if project.preferences.topology in REPLICATED_TOPOLOGIES:
        answers["preferences.topology"] = None
    return _keep_last_pins(project, answers)


def _keep_last_pins(project: Project, answers: AnswerChanges) -> AnswerChanges:
    """Return the answers without their changes to the pins, if those would leave nothing to size."""
    if project.workload.groups or not project.can_be_sized or with_answers(project, answers).can_be_sized:
        return answers
    return {path: value for path, value in answers.items() if not path.startswith("preferences.")}


def _restart_answers(project: Project) -> dict[str, object]:
    """Return the answer for HA, without the earlier ones that rule it out."""
    answers: dict[str, object] = {"availability.ha": True}
    preferences = project.preferences
    groups = project.workload.groups
    if get_answer(project, "availability.node_failures") == 0:
        answers["availability.node_failures"] = None
    if preferences.topology is not None and allows_node_count(preferences.topology, 1):
        answers["preferences.topology"] = None
    for limit in ("nodes_per_site", "max_nodes_per_site"):
        if getattr(preferences, limit) == 1:
            answers[f"preferences.{limit}"] = None
    if groups and all(group.ha is False for group in groups):
        answers["workload.groups"] = tuple(validated_copy(group, ha=None) for group in groups)
    return answers


def _any_design(_before: Design, _after: Design) -> bool:
    return True


_RESTARTS: Final = Text("If a server fails, your applications restart automatically on another one.")
LEVEL_ANSWERS: Final[Mapping[FailureLevel, Callable[[Project, Design | None], AnswerChanges]]] = {
    "basic": _repair_answers,
    "takeover": _takeover_answers,
    "lossless": _lossless_answers,
}
LEVEL_PURCHASES: Final[Mapping[FailureLevel, Purchase]] = {
    "basic": Purchase(
        "basic", LEVEL_TITLES["basic"], Text("Work stops until the repair."), _repair_answers, accepts=_any_design
    ),
    "takeover": Purchase(
        "takeover", LEVEL_TITLES["takeover"], _RESTARTS, _takeover_answers, with_failover_nodes, _any_design
    ),
    "lossless": Purchase(
        "lossless", LEVEL_TITLES["lossless"], _RESTARTS, _lossless_answers, with_failover_nodes, _any_design
    ),
}


def price_level(level: FailureLevel, pricer: ChangePricer) -> PricedChange:
    """Price the change that asks for a level.

    Servers that the user chose get the further nodes that a higher level needs. A lower one resets them, since it
    would otherwise save nothing. Without VMs they stay, because nothing else describes the hardware.
    """
    project = pricer.project
    design = pricer.assessment.chosen
    title = LEVEL_TITLES[level]
    if design is None:
        return pricer.price(Change.of_answers(level, title, LEVEL_ANSWERS[level](project, None)))
    if not design.has_nodes or _rank(level) >= _rank(achieved_failure_level(design)):
        priced = replace(price_purchase(LEVEL_PURCHASES[level], pricer), details=None)
        asked = priced.project
    else:
        change = _change_to_lower_level(level, design, project)
        priced = pricer.price(change)
        asked = change.apply(project)  # The priced project has fixed its servers, which no other topology would change.
    if level == "takeover" and priced.design is not None and _provided_level(level, priced) == "lossless":
        return _price_replication(priced, asked, pricer)
    return priced


def _change_to_lower_level(level: FailureLevel, design: Design, project: Project) -> Change:
    scope = PinScope.of(design)
    remark = None
    if project.workload.groups and is_users_choice(project, "servers", scope):
        servers = [DesignPart("servers", scope.cluster)]
        released = release_parts(project, servers)
        if _has_pinned_servers(released, scope):
            remark = Text("This resets your choice of servers.")
        # The level decides the number of nodes and their storage, but not what is in each of them.
        remaining = without_hand_changes(released, servers, ("nodes", "topology", "storage")).hand_changes
        project = with_answers(with_part_reset(project, "servers", scope), {"hand_changes": remaining})
    asked = with_answers(project, LEVEL_ANSWERS[level](project, None))
    return Change.to(asked, level, LEVEL_TITLES[level], remark)


def _has_pinned_servers(project: Project, scope: PinScope) -> bool:
    """Return whether the user pinned more than replication, which the level with some data loss pins by itself."""
    if project.preferences.topology in REPLICATED_TOPOLOGIES:
        project = with_answers(project, {"preferences.topology": None})
    return bool(chosen_pins(project, "servers", scope))


def _price_replication(lossless: PricedChange, asked: Project, pricer: ChangePricer) -> PricedChange:
    """Return the cheapest replicating design, for which the standard's recommendation has to be overruled."""
    options = []
    for topology in REPLICATED_TOPOLOGIES:
        pinned = with_answers(asked, {"preferences.topology": topology})
        priced = pricer.price(Change.to(pinned, lossless.key, lossless.title, lossless.details))
        is_replicated = _provided_level("lossless", priced) == "takeover"
        if priced.design is not None and is_replicated and not priced.design.missed_requirements:
            options.append(priced)
    return min(options, key=lambda option: option.total_net or 0, default=lossless)


def _rank(level: FailureLevel) -> int:
    return list(LEVEL_TITLES).index(level)


def achieved_failure_level(design: Design) -> FailureLevel:
    """Return the level that a design provides."""
    main = main_site_design(design)
    if not main.compute.plans_failure or main.recovery.manual_restart:
        return "basic"
    if main.recovery.rpo_minutes == 0 and _local_budget_loss(design) is None:
        return "lossless"
    return "takeover"


def is_cluster_without_restart(design: Design) -> bool:
    """Return whether a design is one cluster without HA, to which the automatic restart may add little."""
    return not design.is_fleet and design.node_count > 1 and achieved_failure_level(design) == "basic"


def _local_budget_loss(design: Design) -> Text | None:
    """Return the data loss that the budget causes at some sites. A site's own setting does not affect the level."""
    return describe_local_loss(design_facts(design)) if design.replicates_for_budget else None


def asked_failure_level(project: Project, design: Design | None) -> tuple[FailureLevel, bool]:
    """Return the level that a project asks for, and whether it is only assumed."""
    stated = project.availability or Availability()
    if stated.ha is False:
        return "basic", False
    if stated.rpo_minutes is not None:
        return "takeover" if stated.rpo_minutes else "lossless", False
    if design is None or not design.has_nodes:
        return "lossless", True
    return achieved_failure_level(design), True


@dataclass(frozen=True, slots=True)
class FailureChoices:
    """The distinct designs that the levels lead to, each under the level that it provides."""

    cards: Mapping[FailureLevel, PricedChange]
    current: FailureLevel
    """The card of the offered design."""
    remarks: tuple[Text, ...] = ()
    is_complete: bool = True


def price_failure_levels(pricer: ChangePricer) -> FailureChoices:
    """Price each level. One that saves too little beside a safer one has no card, unless it is the offered one."""
    *_, choices = failure_level_prices(pricer)
    return choices


def failure_level_prices(pricer: ChangePricer) -> Iterator[FailureChoices]:
    """Yield the choices after each price."""
    offered = pricer.assessment.chosen
    asked, is_assumed = asked_failure_level(pricer.project, offered)
    unchanged = pricer.price(Change.to(pricer.project, asked, LEVEL_TITLES[asked]))
    current = _provided_level(asked, unchanged)
    cards = {current: replace(unchanged, key=current, title=LEVEL_TITLES[current])}
    remarks: tuple[Text, ...] = ()
    if current != asked and not is_assumed:
        remarks = (Text("The design provides more protection than required."),)
    for level in reversed(list(LEVEL_TITLES)):
        if level == current:
            continue
        yield FailureChoices(dict(cards), current, remarks, is_complete=False)
        change = price_level(level, pricer)
        if _provided_level(level, change) == level and not _is_outdone(level, change, cards):
            cards[level] = change
    yield FailureChoices(cards, current, remarks)


def _provided_level(asked: FailureLevel, change: PricedChange) -> FailureLevel:
    design = change.design
    return asked if design is None or not design.has_nodes else achieved_failure_level(design)


def _is_outdone(level: FailureLevel, change: PricedChange, cards: Mapping[FailureLevel, PricedChange]) -> bool:
    """Return whether a safer card costs no more, or so little more that it is not worth the loss of data."""
    if change.design is None:
        return False
    least = project_rules(change.project)("choice.suggestion_saving") if level == "takeover" else Fraction(0)
    safer = [card for other, card in cards.items() if _rank(other) > _rank(level) and card.design]
    return not all(replace(change, total_before=card.total_net).saves(least) for card in safer)


def describe_failure(design: Design) -> Text:
    """Return the main cluster's nodes, and the outage and data loss if one of them fails."""
    main = main_site_design(design)
    nodes = Text("{n:node|nodes} with Ceph") if main.storage.is_ceph else Text("{n:node|nodes}")
    if main.topology in REPLICATED_TOPOLOGIES:
        nodes = Text("{n:node|nodes} with replication")
    nodes = nodes.filled(n=main.node_count)
    standby = sum(node_set.count for node_set in design.standby_nodes)
    if standby:
        nodes = join_with_and([nodes, Text("{n:standby node|standby nodes}", n=standby)])
    return Text("{nodes}. {outage}", nodes=nodes, outage=describe_outage(design))


def describe_card(change: PricedChange, *, is_plain: bool = False) -> Text | None:
    """Return what a level's design does in a failure, and what else choosing it changes."""
    design = change.design
    if design is None or not design.has_nodes:
        return change.obstacle
    if is_plain:
        failure = ServerFailure.of(design)
        lines = (
            failure.work_stops,
            _local_budget_loss(design) or failure.data_loss,
            change.details,
            change.describe_side_changes(shows_topology=True),
        )
        return join_texts(filter(None, lines), "\n")
    sentences = [describe_failure(design), *design.missed_requirements[:1], change.details]
    sentences.append(change.describe_side_changes(shows_topology=True))
    if change.key == "takeover" and unexplained_deviations(design):
        sentences.append(Text("We recommend a more robust design."))
    return join_texts(filter(None, sentences), " ")


def describe_outage(design: Design) -> Text:
    """Return the outage and data loss if a node of the main cluster fails."""
    main = main_site_design(design)
    failure = ServerFailure.of(design, [main])
    failures = main.compute.failures_tolerated
    outage = Text("The outage lasts until the server is repaired.")
    if failure.outage_minutes is not None and failures > 1:
        # The time is that of the planned failure. The picture shows a shorter one for a single node.
        outage = Text("The outage lasts up to {time:minutes}, even if {n:node fails|nodes fail} at once.")
        if main.recovery.site_loss_survived:  # Any other nodes of that number may hold the quorum.
            outage = Text("The outage lasts up to {time:minutes}, even if a whole site fails.")
        outage = outage.filled(time=failure.outage_minutes, n=failures)
    elif failure.outage_minutes is not None:
        outage = Text("The outage lasts {time}.", time=approximate_duration(failure.outage_minutes))
    loss = _local_budget_loss(design) or failure.data_loss
    return join_texts((outage, loss), " ")
