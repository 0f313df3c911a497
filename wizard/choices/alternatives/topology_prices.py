"""What the offer costs in each topology."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import date

from wizard.choices.availability.failure_levels import achieved_failure_level, describe_outage
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import WHOLE_PROJECT, PinScope
from wizard.choices.configurator.tabs import keeping_own_design
from wizard.choices.fixes.remedies import find_remedies
from wizard.choices.fixes.remedy_table import ALTERNATIVE_RULES
from wizard.choices.fixes.upgrades import SWITCHES
from wizard.choices.purchases import price_purchase
from wizard.choices.results.design_limits import rebuilds_copies
from wizard.engine.search.recommendation import describe_drawback
from wizard.flow.outcome import main_site_design
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.model.labels.names import TOPOLOGY_LABELS, join_texts
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange, feasible_design
from wizard.model.results.design import Design
from wizard.model.results.findings import ASSUMED_LOSS_REASON
from wizard.model.sales.offer import default_solution
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


def topology_prices(pricer: ChangePricer, sizer: Sizer) -> Iterator[PricedChange]:
    """Yield each topology that can be chosen, best first, with the total that the offer has once it is chosen."""
    design = pricer.assessment.chosen
    if design is not None and design.keeps_servers:
        return
    sized = [judged for judged in pricer.assessment.topologies if judged.design is not None]
    for judged in sorted(sized, key=lambda judged: judged.rank or 0):
        yield price_topology(judged.id, sizer, pricer)
    for judged in pricer.assessment.topologies:
        if [reason.text.template for reason in judged.reasons] == [ASSUMED_LOSS_REASON.template]:
            priced = price_topology(judged.id, sizer, pricer)
            if priced.design is not None and not priced.design.blockers:
                yield priced


def price_topology(topology: Topology, sizer: Sizer, pricer: ChangePricer) -> PricedChange:
    """Return the total that the offer has once a topology is chosen, with what that very design gains and loses."""
    offered = pricer.assessment.chosen
    priced = _price_added_switches(topology, pricer)
    if priced is None:
        priced = pricer.price(topology_change(topology, offered, sizer, pricer.on))
    if priced.design is None:
        return replace(priced, details=priced.obstacle)
    offered = offered or priced.design
    texts = [*describe_trade_offs_of_topology(priced.design, offered), describe_drawback(priced.design, offered)]
    if priced.design.storage_system is not None and offered.storage_system is None:
        texts += _describe_avoided_array(topology, pricer.assessment)
    return replace(priced, details=join_texts(dict.fromkeys(filter(None, texts)), " ") if any(texts) else None)


def _price_added_switches(topology: Topology, pricer: ChangePricer) -> PricedChange | None:
    """Return the upgrade, if the topology is the offered mesh with switches. So it has one price in every view."""
    offered = feasible_design(pricer.assessment)
    if offered is None or offered.keeps_servers:
        return None
    if (offered.topology, topology) != (Topology.HCI_CEPH_MESH, Topology.HCI_CEPH):
        return None
    priced = price_purchase(SWITCHES, pricer)
    if priced.design is None or priced.design.topology is not topology:
        return None
    return replace(priced, key=str(topology), title=TOPOLOGY_LABELS[topology])


def server_alternatives(pricer: ChangePricer) -> Iterator[PricedChange]:
    """Yield the designs that remove a limit of the offered one with other servers, such as four smaller nodes."""
    offered = feasible_design(pricer.assessment)
    solution = default_solution(pricer.assessment)
    if offered is None or solution is None:
        return
    with suppress(InputFault):
        for trial in find_remedies(pricer.project, solution, pricer.size, pricer.on, ALTERNATIVE_RULES):
            if trial.remedy.is_alternative:
                yield replace(trial.change, total_before=pricer.assessment.offer_total_net, basis=pricer)


def _describe_avoided_array(topology: Topology, assessment: Assessment) -> Iterator[Text]:
    """Yield why the search avoids a new storage system. Choosing one waives that rule for the priced design."""
    for judged in assessment.topologies:
        if judged.id is topology and judged.design is not None:
            yield from (deviation.text for deviation in judged.design.deviations if deviation.rule == "array")


def describe_trade_offs_of_topology(design: Design, offered: Design) -> Iterator[Text]:
    """Yield what the customer gains or loses with a design in place of the offered one."""
    if not (design.has_nodes and offered.has_nodes) or design.configuration == offered.configuration:
        return
    new = main_site_design(design)
    old = main_site_design(offered)
    if achieved_failure_level(design) != achieved_failure_level(offered):
        yield Text("If a node fails: {outage}", outage=describe_outage(design))
    if design.recovery.site_loss_survived != offered.recovery.site_loss_survived:
        gained = Text("The VMs restart automatically if a site is lost.")
        yield gained if design.recovery.site_loss_survived else Text("No site takes over automatically.")
    is_external = new.storage.kind == "external"
    if is_external != (old.storage.kind == "external"):
        lost = Text("All VMs depend on one storage system, which cannot grow with further nodes.")
        yield lost if is_external else Text("No storage system is needed: the data is in the nodes.")
    if new.storage.is_single_drive and not old.storage.is_single_drive:
        yield Text("If its only drive fails, everything must be restored.")
    if new.topology is Topology.SINGLE_RAID and old.topology is Topology.SINGLE_ZFS:
        yield Text("It has no checksums, and cannot replicate to a later second node.")
    if new.storage.is_ceph and old.storage.is_ceph:
        yield from _describe_ceph_trade_offs(new, old)


def _describe_ceph_trade_offs(new: Design, old: Design) -> Iterator[Text]:
    if new.topology is Topology.HCI_CEPH_MESH and old.topology is not Topology.HCI_CEPH_MESH:
        yield Text("Ceph needs no switches, but a further node needs new cabling.")
    elif old.topology is Topology.HCI_CEPH_MESH and new.topology is not Topology.HCI_CEPH_MESH:
        yield Text("More nodes can join without recabling.")
    if rebuilds_copies(new) != rebuilds_copies(old):
        lost = Text("Ceph runs with reduced redundancy until a failed node is repaired.")
        yield (
            Text("Ceph restores full redundancy automatically after a node failure.") if rebuilds_copies(new) else lost
        )


def topology_change(topology: Topology, design: Design | None, sizer: Sizer, on: date) -> Change:
    """Return the change that offers a topology in place of a design. Fixed hardware is kept for later."""

    def choose(project: Project) -> Project:
        if design is not None and design.topology is topology and not design.keeps_servers:
            return project
        if design is not None and project.fixed_parts:
            with suppress(InputFault):  # with too many earlier designs, undo still leads back
                project = keeping_own_design(project, sizer.size(project, on, depth="design"))
        scope = WHOLE_PROJECT if design is None else PinScope.of(design)
        return HardwareEditor(project, design, scope, sizer, on).choose_topology(topology).project

    return Change(str(topology), TOPOLOGY_LABELS[topology], choose)
