"""Size the servers for a topology that the user chooses."""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from wizard.choices.configurator.pin_scope import PinScope, with_pins
from wizard.model.inputs.answers import AnswerChanges, get_answer, with_answer, with_answers
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart, cluster_parts, parts_of
from wizard.model.inputs.project import Project
from wizard.model.parts.configuration import NO_HARDWARE, allows_node_count
from wizard.model.parts.topology import REPLICATED_TOPOLOGIES, Topology
from wizard.model.results.assessment import is_closest_match
from wizard.model.results.change_pricing import SizeFunction, feasible_design
from wizard.model.results.design import Design
from wizard.project.hand_changes import without_hand_changes
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, release_parts, with_kept_hardware


class SizedTopology(NamedTuple):
    """A design with the chosen topology, and the project that offers it."""

    project: Project
    design: Design


def size_for_topology(
    project: Project, topology: Topology, scope: PinScope, size: SizeFunction, on: date
) -> SizedTopology | None:
    """Return the project with servers that are sized for a topology; None if no such servers exist.

    An assumed answer yields to the choice. A stated one stays: the servers are then fixed, and the design says which
    answer it misses.
    """
    if not project.workload.groups:
        return None
    chosen = _with_topology_pinned(project, topology, scope)
    if (design := _design_with(chosen, topology, scope, size, on)) is not None:
        return SizedTopology(chosen, design)
    answers = _answers_that_allow(topology, project, scope)
    if not answers:
        return None
    yielded = with_answers(chosen, answers)
    if (design := _design_with(yielded, topology, scope, size, on)) is None:
        return None
    if all(get_answer(project, path) is None for path in answers) and scope.role == "main":
        return SizedTopology(yielded, design)
    servers = DesignPart("servers", scope.cluster)
    fixed = with_kept_hardware(chosen, offered_hardware(design), budget_trade_offs_of(design), [servers])
    return SizedTopology(fixed, design)


def _with_topology_pinned(project: Project, topology: Topology, scope: PinScope) -> Project:
    parts = [part for part in parts_of(project.configuration or NO_HARDWARE) if part != BACKUP_PART]
    if scope.cluster is None:  # another topology needs other switches too
        project = with_answer(release_parts(project, parts), "existing.keep_nodes", None)
    else:
        project = release_parts(project, cluster_parts(scope.cluster))
    project = without_hand_changes(project, cluster_parts(scope.cluster), ("topology", "storage"))
    return with_pins(project, {"topology": topology}, scope)


def _design_with(project: Project, topology: Topology, scope: PinScope, size: SizeFunction, on: date) -> Design | None:
    assessment = size(project, on, depth="design")
    design = feasible_design(assessment)
    if design is None or is_closest_match(assessment):
        return None
    cluster = None if scope.cluster is None else scope.cluster_of(design)
    found = design.topology if cluster is None else cluster.design.topology
    return design if found is topology else None


def _answers_that_allow(topology: Topology, project: Project, scope: PinScope) -> AnswerChanges:
    """Return the answers on failures that a single node or replication needs."""
    path = "availability"
    if scope.role == "branch":
        path = (scope.own_path(project) or "").removesuffix(".preferences")
    elif scope.role != "main":
        return {}
    if topology in REPLICATED_TOPOLOGIES:
        return {f"{path}.rpo_minutes": project_rules(project)("replication.interval_default")}
    if not allows_node_count(topology, 1):
        return {}
    for_restart = ("rpo_minutes", "rto_minutes", "node_failures") if scope.role == "main" else ("rpo_minutes",)
    return {f"{path}.ha": False, **dict.fromkeys(f"{path}.{name}" for name in for_restart)}
