"""The designs that the configurator switches between: the standards, and the user's own ones."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial

from wizard.choices.results.options import (
    keep_unnamed,
    select_standard,
    select_unnamed,
    selected_option,
    without_own_hardware,
)
from wizard.flow.outcome import main_site_design
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import DESIGN_STANDARDS, STANDARD_LABELS, STANDARD_SUMMARIES, DesignStandard
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, PricedChange, ProjectChange
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.offer.revision_labels import with_next_revision

OWN_DESIGN = Text("Your choice")


@dataclass(frozen=True, slots=True)
class DesignTab:
    """A design that one click offers."""

    key: str
    title: Text
    hint: Text | None
    select: ProjectChange
    """May raise InputFault."""
    is_offered: bool

    @property
    def change(self) -> Change:
        return Change(self.key, self.title, self.select, self.hint)


def is_own_design(project: Project) -> bool:
    """Return whether the user has chosen any hardware; a manufacturer alone does not count."""
    return bool(project.chosen_parts or project.pinned)


def with_automatic_design(project: Project) -> Project:
    """Return the project with the search's design; a pinned manufacturer is kept."""
    project = without_own_hardware(project)
    return with_next_revision(project, "size-again") if project.revisions else project


def design_tabs(project: Project, assessment: Assessment) -> list[DesignTab]:
    """Return the tabs, of which exactly one is offered. Selecting another one keeps an unnamed design for later."""
    tabs = list(_other_tabs(project, assessment))
    if assessment.chosen is None or any(tab.is_offered for tab in tabs):
        return tabs
    keep = partial(keep_unnamed, design=assessment.chosen)
    tabs = [replace(tab, select=partial(_in_turn, keep, tab.select)) for tab in tabs]
    return [*tabs, DesignTab("current", OWN_DESIGN, None, lambda unchanged: unchanged, True)]


def keeping_own_design(project: Project, assessment: Assessment | None) -> Project:
    """Return the project with the offered design kept for later, if no other tab leads back to it."""
    if assessment is None or assessment.chosen is None:
        return project
    offered = next(tab.key for tab in design_tabs(project, assessment) if tab.is_offered)
    # Without VMs, a standard's tab does not describe the hardware, so it would not bring it back.
    is_specified = offered in DESIGN_STANDARDS and not project.workload.groups
    return keep_unnamed(project, assessment.chosen) if offered == "current" or is_specified else project


def _in_turn(first: ProjectChange, second: ProjectChange, project: Project) -> Project:
    return second(first(project))


def _other_tabs(project: Project, assessment: Assessment) -> Iterator[DesignTab]:
    option = selected_option(project, assessment.chosen)
    standards = list(_standard_tabs(project, assessment, option is None))
    yield from standards
    if option is not None:
        yield DesignTab("option", Text("{name}", name=option.name), None, lambda unchanged: unchanged, True)
    # There is one button beside the standards. Alternatives has all earlier designs.
    if project.unnamed_designs and project.workload.groups and any(tab.is_offered for tab in standards):
        last = len(project.unnamed_designs) - 1
        select = partial(select_unnamed, design=project.unnamed_designs[last])
        yield DesignTab(f"unnamed-{last}", OWN_DESIGN, None, select, False)


def _standard_tabs(project: Project, assessment: Assessment, can_be_offered: bool) -> Iterator[DesignTab]:
    """Yield the automatic design of each standard. Which servers are kept stays as it is."""
    if not project.workload.groups:
        if can_be_offered and assessment.chosen is not None and assessment.chosen.has_nodes:
            yield from _standards_without_vms(project)
        return
    is_automatic = not is_own_design(project)
    for standard in DESIGN_STANDARDS:
        is_offered = can_be_offered and is_automatic and standard == assessment.standard
        select = partial(with_automatic_standard, standard)
        yield DesignTab(standard, STANDARD_LABELS[standard], STANDARD_SUMMARIES[standard], select, is_offered)


def _standards_without_vms(project: Project) -> Iterator[DesignTab]:
    """Yield the standards for the parts that were not specified. Without a stated one, they are the cheapest."""
    stated = project.preferences.standard or "economy"
    hint = Text("This sets the class of servers and network. Pins and parts that you changed by hand stay as they are.")
    for standard in DESIGN_STANDARDS:
        select = partial(select_standard, standard=standard)
        yield DesignTab(standard, STANDARD_LABELS[standard], hint, select, standard == stated)


def with_automatic_standard(standard: DesignStandard, project: Project) -> Project:
    """Return the project with the design that the search finds for a standard."""
    return select_standard(with_automatic_design(project), standard)


def repeated_standards(assessment: Assessment, prices: Mapping[str, PricedChange]) -> set[str]:
    """Return the standards that give the hardware of another, as under a budget."""
    if not assessment.demand.guests:
        return set()  # The standard still decides the warnings, and what later changes and a tender's fixes buy.
    seen = []
    repeated: set[str] = set()
    for standard in sorted(DESIGN_STANDARDS, key=lambda standard: standard != assessment.standard):
        # The offered standard is the only one that is not priced.
        design = prices[standard].design if standard in prices else assessment.chosen
        if design is None:
            continue
        if design.configuration in seen:
            repeated.add(standard)
        seen.append(design.configuration)
    return repeated


def name_other_topology(design: Design | None, offered: Design | None) -> Text | None:
    """Name the kind of storage of a design, if the offered one has another."""
    if design is None or offered is None or not (design.has_nodes and offered.has_nodes):
        return None
    name = _storage_name(main_site_design(design))
    return None if name == _storage_name(main_site_design(offered)) else name


def _storage_name(cluster: Design) -> Text:
    storage = cluster.storage
    if storage.is_ceph:
        return Text("Ceph")
    if storage.existing:
        return Text("your storage system")
    if storage.kind == "external":
        return Text("storage system")
    if cluster.node_count > 1:
        return Text("ZFS replication")
    return Text("one server, RAID") if cluster.topology is Topology.SINGLE_RAID else Text("one server")
