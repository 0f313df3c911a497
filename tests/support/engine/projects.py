"""Small projects and catalogues."""

from dataclasses import replace
from functools import cache
from unittest.mock import patch

from tests.support.days import DAY
from wizard.engine.assess import ProjectSizing, assess
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.requirements.grown_demand import project_demand
from wizard.engine.search.ranking import design_net_total
from wizard.engine.topologies.quorum import calculate_quorum
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook


def make_project(**parts) -> Project:
    """Return a project of ten medium-sized guests; `parts` replace its top-level fields."""
    defaults = {
        "format": "rackwright-project/1",
        "title": "Beispiel",
        "workload": {"groups": [group()], "years": 0},
        "existing": {"quorum_host": True, "switch_gbps": 10},
        "backup": {"wanted": False},
    }
    return Project.model_validate({**defaults, **parts})


def assess_offered(project, catalogue, rules, on):
    """Return what the window shows first: no losing topologies and no saving hints, at a fraction of the work."""
    return ProjectSizing(project, catalogue, rules, on, design_net_total, None).assess("offered")


def assess_topologies(project, catalogue, rules, on):
    """Return every topology's design without the saving hints, each of which sizes the project again."""
    with patch("wizard.engine.assess.with_saving_hints", lambda pricer, rules: pricer.assessment):
        return assess(project, catalogue, rules, on)


def group(**parts) -> dict:
    return {"name": "application", "count": 10, "vcpus": 4, "memory": "16 GiB", "disk": "100 GiB", **parts}


def make_context(project: Project, catalogue=None, rules=None) -> Context:
    rules = (rules or bundled_rulebook()).with_changes(project.rules)
    answers = resolve_answers(project, rules)
    return Context(answers, project_demand(answers, Ledger(rules)), catalogue or bundled_catalogue(), rules, DAY)


def without_standard(context: Context) -> Context:
    """Return a context that sizes for the requirements alone."""
    return replace(context, answers=replace(context.answers, standard=None))


@cache  # the engine keeps its searches by the identity of the catalogue
def small_catalogue():
    """Return a catalogue subset with every kind of part, small enough to size thousands of projects in minutes."""
    full = bundled_catalogue()
    return full.model_copy(
        update={
            "platforms": tuple(
                platform
                for platform in full.platforms
                if platform.id
                in ("am5-1u", "sp6-1u-10n", "sp5-2u-24n", "sr665-v3", "backup-2u-12lff", "backup-4u-36lff")
            ),
            "cpus": tuple(cpu for cpu in full.cpus if cpu.family.startswith(("SP", "AM5")))[::3],
            "drives": full.drives[1:5] + full.drives[12:15] + full.drives[-1:],
        }
    )


def quorum_for_nodes(rules, nodes, qdevice=False, tie_breaker=False, failures=1):
    """Return the quorum figures for a cluster of `nodes` nodes."""
    shape = Shape(
        Topology.HCI_CEPH, nodes, 1, failures, StorageKind.CEPH, 3, (), qdevice=qdevice, tie_breaker=tie_breaker
    )
    return calculate_quorum(shape, Ledger(rules))
