"""Helpers that size a single topology, for tests that do not need a full assessment."""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from typing import Any

from tests.support.engine.projects import make_context, make_project, without_standard
from tests.support.solver.choices import SPECS_BY_TOPOLOGY
from wizard.engine.backup.planning import plan_backup
from wizard.engine.evaluation.omissions import block_omissions
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.search.topologies import size_fleet, size_topology
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.design import Design
from wizard.persistence.catalogues import bundled_catalogue


def topology_result(topology: str, parts: dict[str, Any] | None = None) -> JudgedTopology:
    """Return a topology's result for the default test project; `parts` replace its top-level fields."""
    return _judge_cached(Topology(topology), make_project(**(parts or {})).model_dump_json())


def design_for(topology: str, parts: dict[str, Any] | None = None) -> Design:
    """Return a topology's design for the default test project; fail if the topology is excluded."""
    return _require_design(topology_result(topology, parts))


def design_from_catalogue(catalogue: Catalogue, topology: Topology, project: Project) -> Design:
    """Return a topology's design built from the parts of `catalogue`."""
    return _require_design(judge_with_catalogue(catalogue, topology, project))


def design_without_standard(topology: str, parts: dict[str, Any]) -> Design:
    """Return a topology's cheapest design for the requirements alone."""
    cache = SearchCache(without_standard(make_context(make_project(**parts))))
    return _require_design(size_topology(SPECS_BY_TOPOLOGY[Topology(topology)], cache, plan_backup(cache)))


@cache
def _judge_cached(topology: Topology, project_json: str) -> JudgedTopology:
    return judge_with_catalogue(bundled_catalogue(), topology, Project.model_validate_json(project_json))


def judge_with_catalogue(catalogue: Catalogue, topology: Topology, project: Project) -> JudgedTopology:
    """Return a topology's result using the parts of `catalogue`."""
    cache = SearchCache(make_context(project, catalogue))
    backup = plan_backup(cache)
    if topology is Topology.FLEET:
        has_stretch = size_topology(SPECS_BY_TOPOLOGY[Topology.STRETCH_CEPH], cache, backup).design is not None
        result = size_fleet(cache, backup, has_failover=has_stretch)
    else:
        result = size_topology(SPECS_BY_TOPOLOGY[topology], cache, backup)
    return replace(result, design=result.design and block_omissions(result.design, backup, cache))


def _require_design(result: JudgedTopology) -> Design:
    assert result.design is not None, [str(reason.text) for reason in result.reasons]
    return result.design
