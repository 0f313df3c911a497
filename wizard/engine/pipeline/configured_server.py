"""Design the rest of a project around servers that their vendor has configured."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.pipeline.existing_servers import (
    assess_existing_servers,
    existing_inputs,
    has_existing_nodes,
)
from wizard.engine.pipeline.new_hardware import propose_new_hardware
from wizard.engine.search.given_hardware import pinned_layouts, size_around
from wizard.engine.search.project_search import ProjectSearch
from wizard.engine.search.proposal import Proposer
from wizard.engine.search.topologies import has_site_failover
from wizard.model.inputs.project import Project
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design

if TYPE_CHECKING:
    from wizard.model.inputs.known_hardware import Hardware


def design_around(
    project: Project,
    servers: NodeGroup,
    topology: Topology | None,
    proposer: Proposer,
    hardware: Hardware | None = None,
) -> Design:
    """Return the design in which the main cluster has these configured servers; see :func:`proposer_for`.

    They join the existing servers if the project offers an extension of these. Without a topology, they get the one
    with the fewest blockers, and of equally suitable ones the one that the project would get without them.

    Raises
    ------
    InputFault
        If the servers cannot form the wanted topology.
    """
    project = project.model_copy(update={"configuration": None, "revisions": (), "next_revision": None})
    proposal = propose_new_hardware(project, proposer, hardware).proposal
    sized = proposal.sized
    existing = assess_existing_servers(project, hardware, proposer, proposal)
    search = ProjectSearch(
        SearchCache(sized.context), sized.backup, replace(sized.context, catalogue=proposer.catalogue)
    )
    layouts = pinned_layouts(search)
    if existing is not None and has_existing_nodes(project) and any(way.chosen for way in existing.ways):
        from wizard.engine.existing.owned import owned_layouts, search_with_owned

        inputs = existing_inputs(project, hardware)
        search = search_with_owned(inputs, sized.context, proposer.catalogue, sized.backup)
        layouts = owned_layouts(inputs, search, has_failover=has_site_failover(sized.judged))
    ranked = sorted((one for one in proposal.judged if one.rank), key=lambda one: (one is not proposal.best, one.rank))
    return size_around(servers, topology, layouts, search, tuple(one.id for one in ranked))
