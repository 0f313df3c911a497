"""Projects of different topologies for comparing the search with the solver on the full catalogue.

In each project the guests can be placed whenever the totals fit, so the solver's optimum, which considers totals only,
is the true optimum. The placement tests cover the placement of individual guests.
"""

from tests.support.engine.projects import group, make_context, make_project
from wizard.engine.backup.planning import plan_backup, with_separate_networks
from wizard.engine.part_search.cheapest import find_cheapest_design
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.part_search.tie_breaker import cheapest_tie_breaker
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.model.parts.topology import Topology

SPECS_BY_TOPOLOGY = {spec.id: spec for spec in TOPOLOGY_SPECS}
TWO_SITES = [{"name": "A"}, {"name": "B"}, {"name": "C", "role": "witness"}]
EXISTING_STORAGE = {"quorum_host": False, "storage": [{"kind": "iscsi", "usable": "120 TiB", "redundant": True}]}


def growing_workload(*groups, **overrides):
    return {"groups": list(groups), "growth_percent_per_year": 8, "years": 4, **overrides}


SEARCH_CASES = {
    "Ceph with switches": (
        Topology.HCI_CEPH,
        {
            "workload": growing_workload(group(count=180, vcpus=4, memory="12 GiB", disk="150 GiB", iops=90)),
            "preferences": {"max_nodes_per_site": 12},
        },
    ),
    "large Ceph": (
        Topology.HCI_CEPH,
        {
            "workload": growing_workload(
                group(count=690, vcpus=4, memory="16 GiB", disk="90 GiB"), group(count=200, vcpus=2)
            ),
            "availability": {"node_failures": 2},
            "preferences": {"max_nodes_per_site": 14, "cpu_vendor": "Intel"},
        },
    ),
    "Ceph as full mesh": (
        Topology.HCI_CEPH_MESH,
        {"workload": growing_workload(group(count=60, vcpus=6, memory="24 GiB", disk="400 GiB", iops=200))},
    ),
    "cluster on existing storage": (
        Topology.CLUSTER_SHARED,
        {
            "workload": growing_workload(group(count=150, vcpus=4, memory="16 GiB", disk="250 GiB")),
            "existing": EXISTING_STORAGE,
            "preferences": {"max_nodes_per_site": 16},
        },
    ),
    "two nodes on existing storage": (
        Topology.TWO_NODE_SHARED,
        {
            "workload": growing_workload(group(count=35, vcpus=2, memory="8 GiB", disk="80 GiB")),
            "existing": EXISTING_STORAGE,
        },
    ),
    "two replicated nodes": (
        Topology.TWO_NODE_REPLICATED,
        {
            "workload": growing_workload(group(count=30, vcpus=2, memory="10 GiB", disk="200 GiB", iops=60)),
            "availability": {"rpo_minutes": 15},
            "existing": {"quorum_host": False},
        },
    ),
    "replicated cluster": (
        Topology.CLUSTER_REPLICATED,
        {
            "workload": growing_workload(group(count=70, vcpus=3, memory="12 GiB", disk="120 GiB")),
            "availability": {"rpo_minutes": 30},
        },
    ),
    "networks for backup and management": (
        Topology.TWO_NODE_REPLICATED,
        {
            "workload": growing_workload(group(count=20, vcpus=2, memory="8 GiB", disk="200 GiB")),
            "availability": {"rpo_minutes": 15},
            "backup": {"own_network": True},
            "preferences": {"management_network": True},
        },
    ),
    "one node with ZFS": (
        Topology.SINGLE_ZFS,
        {
            "workload": growing_workload(group(count=14, vcpus=4, memory="12 GiB", disk="500 GiB")),
            "availability": {"ha": False, "disk_failures": 2},
        },
    ),
    "Windows Datacenter": (
        Topology.CLUSTER_SHARED,
        {
            "workload": growing_workload(group(count=150, memory="12 GiB", software=["windows-server"])),
            "existing": EXISTING_STORAGE,
            "preferences": {"max_nodes_per_site": 12},
        },
    ),
    "Windows Standard, partly owned": (
        Topology.HCI_CEPH,
        {
            "workload": growing_workload(group(count=5, software=["windows-server"]), group(count=57, vcpus=2)),
            "licences": {"windows": "per-host", "owned": {"windows_standard": 101, "windows_datacenter": 16}},
            "preferences": {"max_nodes_per_site": 7},
        },
    ),
    "Windows near the break-even of the methods": (
        Topology.HCI_CEPH,
        {
            "workload": growing_workload(group(count=35, software=["windows-server"]), group(count=30, vcpus=2)),
            "preferences": {"max_nodes_per_site": 5},
        },
    ),
    "Windows per VM and SQL Server per host": (
        Topology.CLUSTER_SHARED,
        {
            "workload": growing_workload(
                group(count=21, vcpus=5, memory="8 GiB", software=["windows-server", "sql-server-enterprise"]),
                group(count=3, vcpus=2, software=["sql-server-standard"]),
            ),
            "licences": {"windows": "per-vm", "sql_enterprise": "per-host"},
            "existing": EXISTING_STORAGE,
            "preferences": {"max_nodes_per_site": 8},
        },
    ),
    "one wide VM": (
        Topology.HCI_CEPH_MESH,
        {"workload": growing_workload(group(count=8, vcpus=2), group(count=1, vcpus=32))},
    ),
    "stretched over two sites": (
        Topology.STRETCH_CEPH,
        {
            "workload": growing_workload(group(count=90, vcpus=4, memory="16 GiB", disk="180 GiB")),
            "sites": TWO_SITES,
            "availability": {"survive_site_loss": True},
            "preferences": {"max_nodes_per_site": 6},
        },
    ),
}


def prepare_search(name, standard=None):
    """Return a case's context, its shapes and the fixed cost of a tie-breaker in cents."""
    topology, parts = SEARCH_CASES[name]
    preferences = {**parts.get("preferences", {}), "standard": standard}
    context = make_context(make_project(**{**parts, "preferences": preferences}))
    spec = SPECS_BY_TOPOLOGY[topology]
    assert spec.exclusion_reasons(context) == ()
    shapes = with_separate_networks(list(spec.shapes(context)), plan_backup(SearchCache(context)), context)
    fixed_cents = cheapest_tie_breaker(SearchCache(context)).cents if any(shape.tie_breaker for shape in shapes) else 0
    return context, shapes, fixed_cents


def search_price_cents(context, shapes, fixed_cents):
    """Return the price of the cheapest design, searching with an empty cache."""
    return find_cheapest_design(shapes, SearchCache(context), fixed_cents).candidate.cents
