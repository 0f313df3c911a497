"""Our standard and an assumed RPO yield to owned hardware, pins and the budget. Stated requirements never do."""

import random
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.engine.equal_vms import size_every_topology
from wizard.choices.fixes.remedies import find_remedies
from wizard.flow.offers import make_offer
from wizard.flow.outcome import main_savings
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.results.sizing_steps import sizing_tables
from wizard.model.values.units import GIB, TIB

SIZER = bundled_sizer()
TILLS = {"name": "tills", "count": 3, "vcpus": 2, "memory": "4 GiB", "disk": "80 GiB", "site": "Shop"}


def project(vms, *more, workload=(), **fields):
    group = {"name": "servers", "count": vms, "vcpus": 4, "memory": "12 GiB", "disk": "150 GiB"}
    groups = {"groups": [group, *more], **dict(workload)}
    return Project.model_validate({"format": "rackwright-project/1", "workload": groups, **fields})


def size(vms, *more, **fields):
    return SIZER.size(project(vms, *more, **fields), DAY, depth="offered")


def price(vms, **fields):
    return SIZER.size(project(vms, **fields), DAY, depth="design").chosen.price.total_net


def san(size, **fields):
    return {"existing": {"storage": [{"kind": "iscsi", "usable": size, "redundant": True, **fields}]}}


def keys(assessment):
    return {cause.key for finding in assessment.chosen.warnings for cause in finding.causes}


def assumed_rpo(assessment):
    return next((one.value for one in assessment.assumptions if one.key == "availability.rpo_minutes"), None)


def nodes_by_site(assessment):
    return {cluster.site: cluster.nodes for cluster in assessment.chosen.configuration.clusters}


# --- owned storage


@pytest.mark.sweep
@pytest.mark.parametrize(("gib", "is_tight"), [(12288, False), (11250, False), (11249, True), (9000, True)])
def test_a_san_that_holds_the_data_is_used(gib, is_tight):
    """60 VMs have 9,000 GiB, which is 80 % of 11,250."""
    assessment = size(60, **san(f"{gib} GiB"))
    assert assessment.chosen.uses_owned_storage
    assert assessment.chosen.storage.usable_bytes == gib * GIB
    assert not assessment.chosen.deviations
    assert ("lvm.external.fill_limit/exceeded" in keys(assessment)) == is_tight
    assert str(assessment.choice).startswith("The VMs use your storage system")


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        (san("8999 GiB"), "The existing storage is not used. External storage is required for 8.78"),
        (san("20 TiB", redundant=False), "The existing storage is not used. HA needs storage that survives"),
        ({**san("20 TiB"), "preferences": {"topology": "hci-ceph"}}, "The specified topology does not use the"),
    ],
)
def test_the_recommendation_says_why_a_san_is_not_used(fields, reason):
    assessment = size(60, **fields)
    assert not assessment.chosen.uses_owned_storage
    assert reason in str(assessment.recommendation)
    assert any("existing storage" in str(finding.text) for finding in assessment.chosen.findings)


def test_a_reserve_on_measured_disks_is_counted_once():
    measured = {"name": "used", "count": 20, "vcpus": 2, "memory": "8 GiB", "disk": "1000 GiB", "disk_used": "400 GiB"}
    assessment = size(1, measured, workload={"size_by": "measured"}, **san("11000 GiB"))
    assert assessment.demand.disk_bytes == (150 + 20 * 520) * GIB
    assert assessment.max_storage_fill == 1
    assert assessment.chosen.uses_owned_storage
    assert "lvm.external.fill_limit/exceeded" in keys(assessment), "the load is shown as 96 %"


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_declaring_owned_storage_never_raises_the_price(seed):
    rng = random.Random(seed)
    vms = rng.choice((3, 8, 16, 25, 40, 70, 130))
    owned = san(f"{round(vms * 150 * rng.uniform(0.8, 2))} GiB", kind=rng.choice(("nfs", "iscsi", "fc")))
    asked = rng.choice(({}, {"availability": {"ha": False}}, {"availability": {"rpo_minutes": 15}}))
    assert price(vms, **asked, **owned) <= price(vms, **asked)


# --- the assumed RPO


@pytest.mark.slow
@pytest.mark.parametrize(
    "fields",
    [
        {"preferences": {"topology": "two-node-replicated"}},
        {"preferences": {"max_nodes_per_site": 2}},
        {"budget": {"net": "30000"}},
    ],
)
def test_the_assumed_rpo_yields_and_says_so(fields):
    assessment = size(5, **fields)
    assert (assessment.chosen.topology, assumed_rpo(assessment)) == (Topology.TWO_NODE_REPLICATED, "15")
    assert 0 < assessment.chosen.recovery.rpo_minutes <= 15
    assert not assessment.chosen.deviations
    assert "replication.interval_minimum/assumed" in keys(assessment)


@pytest.mark.slow
@pytest.mark.parametrize("fields", [{"preferences": {"max_nodes_per_site": 2}}, {"budget": {"net": "30000"}}])
def test_a_stated_rpo_never_yields(fields):
    assert size(5, availability={"rpo_minutes": 0}, **fields).chosen.recovery.rpo_minutes == 0


def test_without_a_reason_no_data_is_lost():
    for fields in ({}, {"budget": {"net": "40000"}}):
        assessment = size(5, **fields)
        assert (assessment.chosen.recovery.rpo_minutes, assumed_rpo(assessment)) == (0, "0")


def test_the_customer_learns_of_the_data_loss_but_not_of_the_budget():
    asked = project(5, budget={"net": "30000"})
    offer = make_offer(asked, SIZER.size(asked, DAY), on=DAY)
    texts = [str(one.text) for one in (*offer.findings, *offer.assessment.assumptions)]
    assert any("up to 15 min of changes may be lost" in text for text in texts)
    assert "budget" not in " ".join((*texts, str(offer.assessment.recommendation))).lower()


@pytest.mark.parametrize("vms", [5, 60])
def test_a_budget_out_of_reach_leaves_the_design_as_it_is_without_one(vms):
    design = size(vms, budget={"net": "5000"}).chosen
    assert design.configuration == size(vms).chosen.configuration


# --- branches


def shops(**shop):
    return {"sites": [{"name": "HQ"}, {"name": "Shop", "role": "branch", "count": 10, "ha": True, **shop}]}


@pytest.mark.slow
def test_a_branch_has_its_own_rpo_and_a_stored_one_names_the_saving():
    stored = SIZER.size(project(60, TILLS, **shops()), DAY)
    own = size(60, TILLS, **shops(rpo_minutes=15))
    assert (nodes_by_site(stored)["Shop"], nodes_by_site(own)["Shop"]) == (3, 2)
    assert own.chosen.configuration.clusters[0] == stored.chosen.configuration.clusters[0]
    saving = stored.chosen.price.total_net - own.chosen.price.total_net
    assert [str(text) for text in main_savings(stored)] == [
        f"Acceptable data loss at the branches was not specified: allowing 15 minutes there saves {saving:,.0f} EUR."
    ]


def test_the_rpo_of_the_only_site_overrides_that_of_the_project():
    for shared, own, topology in ((0, 15, Topology.TWO_NODE_REPLICATED), (15, 0, Topology.HCI_CEPH_MESH)):
        sites = [{"name": "Only", "rpo_minutes": own}]
        assert size(5, sites=sites, availability={"rpo_minutes": shared}).chosen.topology is topology


@pytest.mark.slow
def test_a_standby_site_enlarges_a_branch_only_for_a_stated_target():
    sites = [*shops(ha=False)["sites"], {"name": "Standby", "role": "standby"}]
    assert nodes_by_site(size(45, TILLS, sites=sites))["Shop"] == 1
    strict = SIZER.size(project(45, TILLS, sites=sites, availability={"site_rpo_minutes": 60}), DAY)
    assert nodes_by_site(strict)["Shop"] == 3
    assert any(str(text).startswith("Replicating the branches to the standby") for text in main_savings(strict))


# --- steps in the price


@pytest.mark.slow
@pytest.mark.parametrize("vms", [*random.Random(60).sample(range(10, 468), 10), 15, 20, 43, 50, 65, 80, 100, 150])
def test_seven_percent_more_vms_never_cost_a_quarter_more(vms):
    assert price(vms * 107 // 100) < price(vms) * Decimal("1.25")


@pytest.mark.slow
def test_the_step_to_nvme_is_the_exception_and_costs_less_than_a_third():
    """Above 30 VMs the standard asks for NVMe, and at 32 three nodes need more of it."""
    assert price(32) < price(30) * 4 / 3


@pytest.mark.slow
def test_standard_buys_an_entry_array_only_on_request():
    unasked = size_every_topology(project(20))
    assert unasked.chosen.configuration.clusters[0].array is None
    assert [missed.rule for missed in unasked.judged(Topology.CLUSTER_SHARED).design.deviations] == ["array"]
    assert (
        not size_every_topology(project(20, preferences={"array": "nfs"}))
        .judged(Topology.CLUSTER_SHARED)
        .design.deviations
    )


@pytest.mark.slow
def test_nvme_and_the_fourth_node_are_priced_below_their_thresholds():
    asked = project(25)
    trials = {one.remedy.key: one for one in find_remedies(asked, Topology.HCI_CEPH, SIZER.size, DAY)}
    assert trials["healing"].after.design.configuration.clusters[0].nodes == 4
    (nodes,) = trials["nvme"].after.design.configuration.clusters[0].groups
    assert {drives.part.kind for drives in nodes.pools[0].drives} == {"nvme"}
    assert trials["nvme"].remedy.is_alternative


# --- growth of the data


def test_data_grows_at_its_own_rate():
    assessment = size(32, workload={"data_growth_percent_per_year": 100, "years": 2})
    demand = assessment.demand
    assert (demand.vcpus, demand.memory_bytes, demand.disk_bytes) == (128, 384 * GIB, 4 * 4800 * GIB)
    runways = {runway.resource: runway for runway in assessment.chosen.runway}
    assert (runways["storage"].today, runways["memory"].months) == (4800 * GIB, None)
    assert 24 <= runways["storage"].months < 36
    assert runways["backup"].months is not None
    (table,) = sizing_tables(assessment.chosen, assessment)
    steps = {step.key: step.value for step in table.columns[-1].steps}
    assert (steps["today"], steps["data growth"]) == (4800 * GIB, Fraction(75, 4) * TIB)
