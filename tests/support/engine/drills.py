"""Projects of every topology with their failure drills."""

from functools import cache

import pytest

from tests.support.engine.designs import design_for
from tests.support.engine.projects import group, make_project
from wizard.flow.drill import build_drill


def with_groups(*groups):
    return {"workload": {"groups": list(groups), "years": 0}}


def with_storage(kind, **overrides):
    return {"existing": {"storage": [{"kind": kind, "usable": "40 TiB", "redundant": True, **overrides}]}}


def with_node_count(number):
    return {"preferences": {"nodes_per_site": number}}


NO_HA = {"availability": {"ha": False}}
BACKUP = {"backup": {"wanted": True}}
TWO_FAILURES = {"availability": {"node_failures": 2, "rpo_minutes": 15}}
RPO_15_MINUTES = {"availability": {"rpo_minutes": 15}}
TWO_POOLS = with_groups(group(), group(name="archive", count=2, disk="40 TiB", storage="disk"))
SITES = [{"name": "A", "role": "data"}, {"name": "B", "role": "data"}]
STRETCH = {"sites": [*SITES, {"name": "C", "role": "witness"}], "availability": {"survive_site_loss": True}}
FLEET = {"sites": SITES, **with_groups(group(site="A"), group(name="till", site="B")), **BACKUP}
CASES = {
    "disk": ("single-disk", {"availability": {"ha": False, "disk_failures": 0}, **BACKUP}),
    "raid": ("single-raid", NO_HA),
    "zfs pools": ("single-zfs", NO_HA | TWO_POOLS | BACKUP),
    "nfs": ("single-external", NO_HA | with_storage("nfs")),
    "pair": ("two-node-replicated", RPO_15_MINUTES | {"existing": {}}),
    "vote on backup": ("two-node-replicated", RPO_15_MINUTES | {"backup": {"wanted": True, "qdevice": True}}),
    "array": ("two-node-shared", {"preferences": {"array": "sas"}}),
    "large array": ("cluster-shared", with_node_count(9) | TWO_POOLS),
    "iscsi": ("cluster-shared", with_storage("iscsi")),
    "foreign ceph": ("cluster-shared", with_storage("ceph")),
    "replicas": ("cluster-replicated", RPO_15_MINUTES | with_node_count(4)),
    "two replicas": ("cluster-replicated", TWO_FAILURES),
    "ceph": ("hci-ceph", with_node_count(3) | {"backup": {"wanted": True, "own_network": True}}),
    "ceph pools": ("hci-ceph", TWO_POOLS | with_node_count(5)),
    "four copies": ("hci-ceph", TWO_FAILURES),
    "no ha": ("hci-ceph", NO_HA),
    "racks": ("hci-ceph", {"availability": {"survive_rack_loss": True}} | with_node_count(6)),
    "mesh": ("hci-ceph-mesh", with_node_count(3)),
    "mixed": ("hci-ceph-mesh", with_groups(group(name="db", count=2, memory="200 GiB", apart="db"), group(ha=False))),
    "stretch": ("stretch-ceph", STRETCH | BACKUP),
    "far": ("stretch-ceph", STRETCH | with_node_count(3) | {"site_links": [{"between": ["A", "C"], "rtt_ms": 40}]}),
    "wide": ("stretch-ceph", STRETCH | with_node_count(5)),
    "fleet": ("fleet", FLEET | RPO_15_MINUTES | {"preferences": {"max_nodes_per_site": 2}}),
    "standby": ("fleet", {"sites": SITES, "availability": {"survive_site_loss": True}, **BACKUP}),
}
every_case = pytest.mark.parametrize("name", CASES)


@cache
def design_and_drill(name):
    topology, parts = CASES[name]
    return design_for(topology, parts), build_drill(make_project(**parts), design_for(topology, parts))


def simulate_failure(name, keys):
    return design_and_drill(name)[1].simulate(keys.split())


def find_scenario(drill, title):
    return next(scenario for scenario in drill.scenarios if str(scenario.title) == title)
