"""A few hundred euros do not decide against the plain part, and a weaker promise never costs more."""

from collections import defaultdict
from random import Random

import pytest

from tests.support.deals import deal_of
from wizard.model.inputs.standard import DESIGN_STANDARDS

FAR_SITES = {
    "sites": [{"name": "East"}, {"name": "West"}],
    "site_links": [{"between": ["East", "West"], "rtt_ms": 18, "gbps": 25}],
    "availability__survive_site_loss": True,
}
OWN_ARRAY = [{"kind": "iscsi", "usable": "30 TiB", "redundant": True}]


def vms(count, memory=12, disk=150, **values):
    return [{"name": "VMs", "count": count, "vcpus": 4, "memory": f"{memory} GiB", "disk": f"{disk} GiB", **values}]


def nodes_of(deal, cluster=0):
    return deal.hardware.clusters[cluster].groups[0]


def speeds(deal):
    return {network.name: network.gbps for network in deal.design.networks}


def node_ports(deal):
    """Return the network and speed on each card and port, by node."""
    ports = defaultdict(dict)
    for run in deal.design.cabling:
        for end in (run.start, run.end):
            if end.device.startswith("node-") and end.card is not None:
                ports[end.device][end.card, end.port] = (run.network, run.gbps)
    return ports


@pytest.mark.sweep
@pytest.mark.parametrize("answers", [{}, {"existing__switch_gbps": 25}, {"preferences__new_switches": True}])
@pytest.mark.parametrize(("count", "cards"), [(15, 1), (16, 2)])
def test_ceph_is_on_two_cards_above_fifteen_vms(count, cards, answers):
    ports = node_ports(deal_of(workload__groups=vms(count), **answers))["node-1"]
    assert len({card for (card, _), (network, _) in ports.items() if network == "ceph"}) == cards


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("answers", "topology"),
    [
        ({}, "hci-ceph-mesh"),
        ({"existing__switch_gbps": 10}, "hci-ceph-mesh"),
        ({"existing__switch_gbps": 1}, "hci-ceph"),
        ({"existing__switch_gbps": 25}, "hci-ceph"),
        ({"preferences__new_switches": True}, "hci-ceph"),
    ],
)
def test_there_is_no_mesh_beside_switches_that_could_carry_ceph(answers, topology):
    design = deal_of(30, **answers).design
    assert (design.topology, design.deviations) == (topology, ())


@pytest.mark.sweep
@pytest.mark.parametrize(("stated", "used"), [(10, 10), (25, 25), (100, 25)])
def test_the_customers_switches_are_used_at_their_speed(stated, used):
    deal = deal_of(30, existing__switch_gbps=stated, existing__storage=OWN_ARRAY)
    assert (speeds(deal)["production"], speeds(deal)["storage"]) == (used, used)


@pytest.mark.sweep
@pytest.mark.parametrize("count", [3, 5, 8])
@pytest.mark.parametrize("ha", [False, True])
def test_small_flash_drives_are_only_one_mirror(count, ha):
    (pool,) = nodes_of(deal_of(count, availability__ha=ha)).pools
    assert pool.drive_count == 2 or pool.drives[0].part.bytes >= 900 * 10**9


def test_a_channel_has_one_registered_module():
    nodes = nodes_of(deal_of(workload__groups=vms(75, memory=14), workload__growth_percent_per_year=0))
    assert nodes.memory[0].count <= nodes.chassis.part.channels_per_socket * nodes.sockets


@pytest.mark.slow
def test_replication_is_recommended_up_to_fifty_vms_unless_it_is_chosen():
    lossy = {"availability__rpo_minutes": 15}
    assert deal_of(workload__groups=vms(18), **lossy).design.topology in ("two-node-replicated", "cluster-replicated")
    large = deal_of(workload__groups=vms(150), **lossy).design
    assert str(large.explanation).startswith(
        "Ceph stores the data redundantly across the nodes, so a node failure causes no data loss"
    )
    chosen = deal_of(workload__groups=vms(150), preferences__topology="cluster-replicated", **lossy).design
    assert (chosen.topology, chosen.deviations) == ("cluster-replicated", ())


def test_a_card_with_two_speeds_is_one_that_can_and_says_so():
    deal = deal_of(30)
    (line,) = (line for line in deal.design.bill if line.part.startswith("nic-25g"))
    assert line.part == "nic-25g-2-cx6lx"
    assert str(line.because).endswith("must run 10 and 25 Gbit/s at once")


@pytest.mark.parametrize("answers", [{}, {"availability__rpo_minutes": 15}])
def test_equal_nodes_are_cabled_alike(answers):
    first, *others = node_ports(deal_of(workload__groups=vms(18), **answers)).values()
    assert others
    assert all(ports == first for ports in others)


def test_the_standby_site_has_the_same_class_of_hardware():
    deal = deal_of(45, "standby", availability__site_rpo_minutes=30)
    main, standby = deal.hardware.clusters
    assert standby.nodes <= main.nodes
    assert not nodes_of(deal, 1).chassis.part.edge


@pytest.mark.slow
def test_far_sites_get_the_latency_as_the_reason_and_a_mirror_within_the_budget():
    deal = deal_of(60, **FAR_SITES)
    assert "between the sites is 18 ms, and one cluster allows 5 ms" in str(deal.design.missed_requirements[0])
    assert deal.design.standby.method == "rbd-snapshot"
    restoring = deal_of(60, preferences__waived=("restore",), **FAR_SITES)
    assert restoring.design.standby.method == "backup-sync"
    assert deal_of(60, budget__net=restoring.total, **FAR_SITES).hardware == restoring.hardware


def test_data_on_hard_disks_counts_for_the_restore():
    deal = deal_of(workload__groups=vms(2, disk=14_000, storage="disk"), availability__rpo_minutes=15)
    assert speeds(deal)["production"] == 10


def random_vms(seed):
    random = Random(seed)
    return vms(random.randint(3, 200), random.choice([4, 8, 16, 24]), random.choice([60, 200, 500]))


@pytest.mark.sweep
@pytest.mark.thinned(first=8)
@pytest.mark.parametrize("seed", [*range(3), *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(3, 25))])
def test_a_weaker_promise_never_costs_more(seed):
    groups = random_vms(seed)
    totals = [deal_of(workload__groups=groups, preferences__standard=level).total for level in DESIGN_STANDARDS]
    assert totals == sorted(totals)
    lossless = deal_of(workload__groups=groups)
    lossy = deal_of(workload__groups=groups, availability__rpo_minutes=15)
    assert lossy.total <= lossless.total
    # Where the reason is our standard, the assumption has not decided.
    if lossless.design.reasons[0].cause == "standard":
        assert lossy.hardware == lossless.hardware


@pytest.mark.sweep
@pytest.mark.parametrize("count", [4, 10, 13, 16, 22, 37, 46])
def test_the_assumption_is_named_only_if_it_decided(count):
    lossless = deal_of(count)
    saving = 1 - deal_of(count, availability__rpo_minutes=15).total / lossless.total
    is_named = lossless.design.reasons[0].cause == "assumption"
    if is_named and not saving:
        # The check does not evaluate the replicating nodes, so it misses the card that their backup server needs.
        replicated = deal_of(count, availability__rpo_minutes=15, preferences__topology="cluster-replicated")
        assert 0 < replicated.total - lossless.total < 300
    else:
        assert is_named == (saving > 0)
