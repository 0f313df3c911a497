"""Projects of equal VMs, sized with the bundled catalogue."""

from tests.support.days import DAY
from tests.support.engine.projects import assess_offered, make_project
from wizard.engine.assess import assess
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook


def plain_project(count, *, vm=None, workload=None, existing=None, budget=None, parts=None, **preferences):
    """Return a project of `count` VM equivalents with backup and unknown switches."""
    guests = {"name": "vm", "count": count, "vcpus": 4, "memory": "12 GiB", "disk": "150 GiB", **(vm or {})}
    return make_project(
        workload={"groups": [guests], **(workload or {})},
        existing=existing or {},
        backup={},
        budget={"net": None if budget is None else str(budget)},
        preferences=preferences,
        **(parts or {}),
    )


def size(project, catalogue=None):
    return assess_offered(project, catalogue or bundled_catalogue(), bundled_rulebook(), DAY)


def size_every_topology(project):
    return assess(project, bundled_catalogue(), bundled_rulebook(), DAY)


def missed(design):
    """Return the cause of each missed rule."""
    return {deviation.rule: deviation.cause for deviation in design.deviations}


def speeds(design):
    return {network.name: network.gbps for network in design.networks}


def switch_pairs(design):
    """Return the new switches by the networks that they carry."""
    return {sets.networks: sets.model for sets in design.configuration.clusters[0].switch_sets}
