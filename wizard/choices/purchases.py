"""A purchase: new answers, and the hardware that they add to the offered design."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from wizard.choices.configurator.keeping import changed_parts, with_fix_recorded, with_hardware
from wizard.choices.configurator.pin_scope import PinScope
from wizard.engine.hardware_changes.additions import Addition
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import revision_to_start_from
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange, feasible_design
from wizard.model.results.design import Design
from wizard.model.results.pools import lowers_storage
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, with_kept_hardware

_MAIN_PARTS = ("chassis", "cpus", "memory", "drives", "gpus", "switches", "device")
"""The fields of a configuration whose parts the customer would miss."""


@dataclass(frozen=True, slots=True)
class Purchase:
    """Something that the customer can order beyond the offered design, or in its place."""

    key: str
    title: Text
    effect: Text
    """The benefit, in one sentence without technical terms."""
    answers: Callable[[Project, Design], AnswerChanges | None]
    """Returns the answers that ask for it; None if it does not apply to the design."""
    addition: Addition | None = None
    """What it adds to the offered hardware. Without one, it needs another design."""
    accepts: Callable[[Design, Design], bool] | None = None
    """Whether the design that the answers alone give may follow the offered one, so that no hardware must be kept."""
    may_redesign: bool = False
    """Whether a new search may find an alternative if nothing can be added."""
    has_answer: bool = True
    """Whether the answers ask for all of it. Otherwise it fixes its servers, like a change by hand."""
    keeps_capacity: bool = False
    """Whether it is only worth buying if no capacity falls."""
    keeps_sent_hardware: bool = False
    """Whether a revision gets it on top of its hardware, even if the answers alone would replace some parts."""

    def change(self, pricer: ChangePricer, design: Design) -> Change | None:
        """Return the change that buys this for a design of the pricer's project; None if it does not apply."""
        answers = self.answers(pricer.project, design)
        if answers is None:
            return None
        asking = Change.of_answers(self.key, self.title, answers)
        return Change(self.key, self.title, partial(self._bought, asking, design, pricer), self.effect)

    def _bought(self, asking: Change, design: Design, pricer: ChangePricer, project: Project) -> Project:
        """Return the project with the answers and, if they alone would not give it, with the hardware.

        If that cannot be built, only the answers change, and the design says what it lacks.
        """
        asked = asking.apply(project)
        if self.accepts is not None:
            searched = feasible_design(pricer.sized(asked))
            if searched is not None and self._may_follow(project, design, searched):
                return asked
        bought = self._added(asked, design, pricer)
        results = [bought]
        if bought is None or replaces_hardware(design, bought):  # What is replaced anyway may be sized again.
            results.append(self._redesigned(asking, project, design, pricer))
        bought = self._cheapest(design, [result for result in results if result is not None])
        if bought is None and self.accepts is not None:
            return asked
        if bought is None:
            raise InputFault(Text("This cannot be added to the offered hardware."))
        before = offered_hardware(design)
        after = offered_hardware(bought)
        fixed = []
        if not self.has_answer:
            fixed = [part for part in changed_parts(before, after) if part.kind == "servers"]
            asked = with_fix_recorded(asked, before, after, {part.at(asked.main_cluster) for part in fixed})
        return with_hardware(asked, before, after, PinScope.of(bought), budget_trade_offs_of(design), fixed)

    def _may_follow(self, project: Project, design: Design, searched: Design) -> bool:
        """Return whether the design that the answers alone give may take the place of the offered one."""
        if self.accepts is None or not self.accepts(design, searched):
            return False
        must_keep = self.keeps_sent_hardware and revision_to_start_from(project) is not None
        return not (must_keep and replaces_hardware(design, searched))

    def _cheapest(self, design: Design, results: list[Design]) -> Design | None:
        """Return the cheapest result that lowers no capacity; without one, the first that may be bought anyway."""
        sufficient = [result for result in results if not lowers_capacity(design, result)]
        if sufficient:
            return min(sufficient, key=lambda result: result.price.total_net)
        return None if self.keeps_capacity else next(iter(results), None)

    def _added(self, asked: Project, design: Design, pricer: ChangePricer) -> Design | None:
        if self.addition is None:
            return None
        kept = with_kept_hardware(asked, offered_hardware(design), budget_trade_offs_of(design))
        try:
            return feasible_design(pricer.size(kept, pricer.on, adding=self.addition))
        except InputFault:
            return None

    def _redesigned(self, asking: Change, project: Project, design: Design, pricer: ChangePricer) -> Design | None:
        if not self.may_redesign or project.has_fixed_servers:
            return None
        kept = with_kept_hardware(project, offered_hardware(design), budget_trade_offs_of(design))
        return feasible_design(pricer.sized(asking.apply(kept)))


def lowers_capacity(before: Design, after: Design) -> bool:
    """Return whether a design has fewer installed cores, less installed memory or less usable storage."""
    old_cores, old_memory = _installed(before)
    cores, memory = _installed(after)
    return cores < old_cores or memory < old_memory or lowers_storage(before.storage, after.storage)


def _installed(design: Design) -> tuple[int, int]:
    """Return the cores and the memory of all nodes."""
    node_sets = [nodes for nodes in design.nodes if nodes.role == "compute"]
    cores = sum(nodes.count * nodes.cores for nodes in node_sets)
    return cores, sum(nodes.count * nodes.memory_bytes for nodes in node_sets)


def replaces_hardware(before: Design, after: Design) -> bool:
    """Return whether a design does without some of another's main parts. Cards, cables and the like may follow."""
    return bool(_main_parts(before) - _main_parts(after))


def _main_parts(design: Design) -> Counter[str]:
    counts = Counter[str]()
    for line in design.bill:
        if any(source.path[-1] in _MAIN_PARTS for source in line.sources):
            counts[line.part] += line.quantity
    return counts


def keeps_nodes(before: Design, after: Design) -> bool:
    """Return whether a design has every node of another, each with its processors, memory and drives."""
    later = {cluster.key: cluster for cluster in after.configuration.clusters}
    for cluster in before.configuration.clusters:
        groups = later[cluster.key].groups if cluster.key in later else ()
        for group in cluster.groups:
            parts = _node_parts(group)
            equal_or_larger = sum(other.count for other in groups if parts <= _node_parts(other))
            if equal_or_larger < group.count:
                return False
    return True


def _node_parts(group: NodeGroup) -> Counter[str]:
    """Return the parts of one machine that give it its capacity."""
    drives = (drives for pool in group.pools for drives in pool.components)
    counts = Counter[str]()
    for component in (group.chassis, group.cpus, *group.memory, *drives, *group.gpus):
        if component is not None:
            counts[component.part.id] += component.count
    return counts


def price_purchase(purchase: Purchase, pricer: ChangePricer) -> PricedChange:
    """Price a purchase for the offered design. One that does not apply changes nothing."""
    design = pricer.assessment.chosen
    change = None if design is None else purchase.change(pricer, design)
    return pricer.price(change or Change.to(pricer.project, purchase.key, purchase.title))
