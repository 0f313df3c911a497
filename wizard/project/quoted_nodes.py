"""Store a supplier's configured servers as the fixed nodes of the main cluster."""

from __future__ import annotations

from typing import NamedTuple

from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.quoted_nodes import designed_topology, possible_topologies, with_quoted_nodes
from wizard.engine.requirements.context import Context
from wizard.model.inputs.design_parts import cluster_parts
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import NO_TRADE_OFFS
from wizard.model.parts.configuration import NO_HARDWARE, ClusterConfiguration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.topology import SHARED_FAMILY, Topology
from wizard.model.results.change_pricing import SizeFunction
from wizard.model.results.design import Design
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, with_kept_hardware


class QuotedProject(NamedTuple):
    """A project with quoted nodes, and its design."""

    project: Project
    design: Design


def offer_quoted_nodes(
    project: Project, servers: NodeGroup, topology: Topology | None, size: SizeFunction, context: Context
) -> QuotedProject:
    """Return the project in which these servers replace the main cluster's new nodes, even if they are too small.

    Without a topology, the designed one stays. If there is no design, they get the one with the fewest blockers.

    Raises
    ------
    InputFault
        If the servers cannot form the topology.
    """
    before = size(project, context.on, depth="design").chosen if project.can_be_sized else None
    trade_offs = NO_TRADE_OFFS if before is None else budget_trade_offs_of(before)
    edit = _main_cluster(before, servers, context)
    nodes, switches = cluster_parts(edit.cluster.key)
    keeps_switches = bool(edit.cluster.switch_sets) and switches.at(project.main_cluster) in project.fixed_parts

    def offer_as(topology: Topology) -> QuotedProject:
        hardware = with_quoted_nodes(edit, servers, topology, keeps_switches=keeps_switches).configuration
        quoted = with_kept_hardware(project, hardware, trade_offs, [nodes])
        design = size(quoted, context.on, depth="design").chosen
        assert design is not None  # fixed servers are always evaluated
        return QuotedProject(quoted, design)

    if topology is not None:
        return offer_as(topology)
    if before is not None and before.has_nodes:
        return offer_as(designed_topology(edit, servers))
    possible = possible_topologies(edit, servers)
    # A storage system would leave the quoted drives unused.
    local = [topology for topology in possible if topology not in SHARED_FAMILY]
    return min(map(offer_as, local or possible), key=lambda quoted: len(quoted.design.blockers))


def _main_cluster(design: Design | None, servers: NodeGroup, context: Context) -> ClusterEdit:
    """Return the main cluster of a design; if there is none, a placeholder for it."""
    hardware = NO_HARDWARE if design is None else offered_hardware(design)
    if design is None or not hardware.clusters:
        placeholder = ClusterConfiguration.model_construct(topology=Topology.SINGLE_DISK, groups=(servers,))
        return ClusterEdit.of(hardware.changed(clusters=(placeholder,)), 0, context)
    return ClusterEdit.of(hardware, design.main_index, context)
