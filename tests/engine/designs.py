"""Designs of single topologies, for tests that look at one and not at all of them."""

from __future__ import annotations

from functools import cache
from typing import Any

from tests.engine.choice.choices import KINDS
from tests.engine.conftest import make_context, make_project
from wizard.engine.backup.extras import plan_backup
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.fleet.sites import size_fleet
from wizard.engine.sizing import size_topology
from wizard.model.assessment import Design, JudgedTopology
from wizard.model.catalogue import Catalogue
from wizard.model.project import Project, Topology
from wizard.persistence.catalogues import bundled_catalogue


def judged(topology: str, parts: dict[str, Any] | None = None) -> JudgedTopology:
    """Return what is said of a topology for the small project of the tests, with any part of it replaced."""
    return _remembered(Topology(topology), make_project(**(parts or {})).model_dump_json())


def design(topology: str, parts: dict[str, Any] | None = None) -> Design:
    """Return the design of a topology that such a project can have."""
    return _designed(judged(topology, parts))


def made_of(catalogue: Catalogue, topology: Topology, project: Project) -> Design:
    """Return the design of a topology that is made of the parts of one catalogue."""
    return _designed(judge(catalogue, topology, project))


@cache
def _remembered(topology: Topology, project: str) -> JudgedTopology:
    return judge(bundled_catalogue(), topology, Project.model_validate_json(project))


def judge(catalogue: Catalogue, topology: Topology, project: Project) -> JudgedTopology:
    """Return what is said of a topology with the parts of one catalogue."""
    workshop = SearchCache(make_context(project, catalogue))
    backup = plan_backup(workshop)
    if topology is Topology.FLEET:
        return size_fleet(workshop.context, backup)
    return size_topology(KINDS[topology], workshop, backup)


def _designed(found: JudgedTopology) -> Design:
    assert found.design is not None, [str(one.text) for one in found.reasons]
    return found.design
