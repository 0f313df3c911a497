"""Give the changes by hand to the servers that a sizing has searched."""

from __future__ import annotations

from dataclasses import replace
from math import inf

from wizard.engine.assess import ProjectSizing
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.hand_changes import with_hand_changes
from wizard.engine.pipeline.inputs import change_context
from wizard.model.inputs.design_parts import DesignPart, cluster_parts, with_its_servers
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import is_unchanged_since_sent, revision_with_same_hardware
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Depth
from wizard.model.results.hand_changes import describe_resting
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, with_kept_hardware


def assess_with_hand_changes(sizing: ProjectSizing, depth: Depth) -> Assessment:
    """Return the assessment whose searched servers have each change by hand that they can take. It names the others."""
    project = sizing.project
    assessment = _assess_and_change(sizing, depth) if _may_get_other_servers(project) else sizing.assess(depth)
    if assessment.chosen is None or is_unchanged_since_sent(project):
        return assessment
    return replace(assessment, resting_changes=describe_resting(project, assessment.chosen, sizing.catalogue.parts))


def _may_get_other_servers(project: Project) -> bool:
    """Return whether a cluster with changes by hand may be searched. Fixed and sent servers have them already."""
    servers = {with_its_servers(change.part(project.main_cluster)) for change in project.hand_changes}
    return not servers <= project.fixed_parts and revision_with_same_hardware(project) is None


def _assess_and_change(sizing: ProjectSizing, depth: Depth) -> Assessment:
    # The topologies that lose and the saving hints are sized only once.
    first_depth = "design" if depth == "complete" else depth
    searched = sizing.assess(first_depth)
    changed = _with_changed_servers(sizing, searched)
    if changed is not None:
        assessment = replace(sizing, project=changed).assess(depth)
        if _count_blockers(assessment) <= _count_blockers(searched):
            # The project itself has fixed nothing, so these parts still follow its answers.
            return replace(assessment, part_states=searched.part_states)
    return searched if depth == first_depth else sizing.assess(depth)


def _count_blockers(assessment: Assessment) -> float:
    return inf if assessment.chosen is None else len(assessment.chosen.blockers)


def _with_changed_servers(sizing: ProjectSizing, searched: Assessment) -> Project | None:
    """Return the project as if the changes had just been made on the searched servers; None if they change nothing."""
    design = searched.chosen
    if design is None:
        return None
    project = sizing.project
    main = project.main_cluster
    hardware = offered_hardware(design)
    fixed: list[DesignPart] = []
    for index, cluster in enumerate(hardware.clusters):
        servers, switches = cluster_parts(cluster.key)
        changes = [change for change in project.hand_changes if change.part(main).cluster == servers.at(main).cluster]
        if not changes or searched.part_states.get(servers.name) != "automatic":
            continue
        context = change_context(project, sizing.catalogue, sizing.rulebook, sizing.on)
        changed = with_hand_changes(ClusterEdit.of(hardware, index, context), changes)
        if changed.configuration == hardware:
            continue
        hardware = changed.configuration
        fixed.append(servers)
        if any(change.subject == "switch" for change in changes):
            fixed.append(switches)
    if not fixed:
        return None
    return with_kept_hardware(project, hardware, budget_trade_offs_of(design), fixed)
