"""What the offer costs in each topology."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import date

from wizard.engine.search.recommendation import describe_drawback
from wizard.flow.configurator.editor import HardwareEditor
from wizard.flow.configurator.pin_scope import WHOLE_PROJECT, PinScope
from wizard.flow.configurator.tabs import keeping_own_design
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.values.faults import InputFault


def topology_prices(pricer: ChangePricer, sizer: Sizer) -> Iterator[PricedChange]:
    """Yield each topology that has a design, best first, with the total that the offer has once it is chosen."""
    design = pricer.assessment.chosen
    if design is not None and design.keeps_servers:
        return
    sized = [judged for judged in pricer.assessment.topologies if judged.design is not None]
    for judged in sorted(sized, key=lambda judged: judged.rank or 0):
        yield price_topology(judged.id, sizer, pricer)


def price_topology(topology: Topology, sizer: Sizer, pricer: ChangePricer) -> PricedChange:
    """Return the total that the offer has once a topology is chosen, with the drawback of that very design."""
    offered = pricer.assessment.chosen
    priced = pricer.price(topology_change(topology, offered, sizer, pricer.on))
    if priced.design is None:
        return replace(priced, details=priced.obstacle)
    return replace(priced, details=describe_drawback(priced.design, offered or priced.design))


def topology_change(topology: Topology, design: Design | None, sizer: Sizer, on: date) -> Change:
    """Return the change that offers a topology in place of a design. Fixed hardware is kept for later."""

    def choose(project: Project) -> Project:
        if design is not None and design.topology is topology and not design.keeps_servers:
            return project
        if design is not None and project.fixed_parts:
            with suppress(InputFault):  # with too many earlier designs, undo still leads back
                project = keeping_own_design(project, sizer.size(project, on, design_only=True))
        scope = WHOLE_PROJECT if design is None else PinScope.of(design)
        return HardwareEditor(project, design, scope, sizer, on).choose_topology(topology).project

    return Change(str(topology), TOPOLOGY_LABELS[topology], choose)
