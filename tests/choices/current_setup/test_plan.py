"""Each source cluster gets a target and a way, and the contract avoided is the same for every offer."""

import random
import re
from collections import Counter
from dataclasses import replace
from functools import cache
from typing import get_args

import pytest

from tests.support.answer_flags import with_flags
from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of, own_price_sizer
from tests.support.estates import LEFTOVERS, estate_of_clusters, example_estate, hosts
from tests.support.estates import vm as example_vm
from tests.support.features import FEATURES, project_with
from tests.support.inventory.imported_projects import draft_project
from tests.support.property_runs import example_count
from wizard.choices.current_setup.choices import with_basis
from wizard.choices.current_setup.hardware_ways import planned_clusters, with_way, with_ways
from wizard.choices.current_setup.plan import (
    current_targets,
    with_first_plan,
    with_proposals_followed,
    with_proposed_targets,
    with_proposed_ways,
    with_purchase_year,
    with_targets,
)
from wizard.choices.current_setup.way_facts import unlisted_datastores
from wizard.choices.current_setup.way_prices import find_cheaper_ways, price_way
from wizard.choices.current_setup.way_proposals import propose_ways
from wizard.cli.field_values import set_flags
from wizard.inventory.places import MAIN_PLACE, Place
from wizard.inventory.regrouping import with_choices
from wizard.model.imported.source_clusters import propose_targets
from wizard.model.imported.vm_proposals import describe_planned_vms
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import PROJECT_FORMAT, ExternalStorage, Project
from wizard.model.inputs.stored_inventory import ClusterTarget, Location
from wizard.model.parts.servers import ServerDrives
from wizard.model.results.current_clusters import current_clusters, plan_changes
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import TIB
from wizard.persistence.projects import project_text

EMPTY = Project(format=PROJECT_FORMAT)
PROD = Location("HQ", "Prod")
TEST = Location("HQ", "Test")
DMZ = Location("HQ", "DMZ")
RECOVERY = Location("Riverside", "Recovery")
LINE = Location("Plant", "Line")
CONFIRMED = {"offer.costs.confirmed": True}


@cache
def planned(year=None):
    return with_proposed_ways(with_proposed_targets(draft_project(estate_of_clusters(year)), ENGLISH), SIZER.size, DAY)


def single(year, count=4):
    """Return the estate with one cluster, whose array holds its VMs."""
    project = draft_project(example_estate(hosts(count=count).model_copy(update={"year": year})))
    return with_choices(project, ENGLISH, storage="used", powered_off="exclude")


def ways(project):
    return {cluster.name: cluster.way for cluster in planned_clusters(project)}


def changes(project):
    design = SIZER.size(project, DAY, depth="design").chosen
    return [str(text) for text in plan_changes(current_clusters(project), design).describe()]


def test_each_source_cluster_gets_a_target_with_a_reason():
    proposals = {one.cluster.location: one for one in propose_targets(planned().inventory)}
    expected = {PROD: "main", TEST: "main", DMZ: "own", RECOVERY: "standby", LINE: "branch"}
    assert {location: one.target for location, one in proposals.items()} == expected
    assert current_targets(planned().inventory) == expected
    assert str(proposals[RECOVERY].reason) == "10 of its 10 VMs are replicas."
    assert [(site.name, site.role, site.ha) for site in planned().sites] == [
        ("HQ", "data", None),
        ("Riverside", "standby", None),
        ("Plant", "branch", False),
    ]
    assert not propose_targets(single(2024).inventory)


@pytest.mark.slow
def test_the_offer_names_what_is_merged_given_up_or_left_out():
    assert changes(planned()) == ["The clusters Prod and Test become one."]
    reduced = with_targets(planned(), {RECOVERY: "main", DMZ: "exclude"}, ENGLISH)
    assert changes(reduced)[1:] == [
        "The site Riverside is given up.",
        "Today’s disaster recovery is not replaced.",
        "Not part of this offer: DMZ.",
    ]


def test_the_main_cluster_cannot_be_emptied():
    with pytest.raises(InputFault, match="main cluster"):
        with_targets(planned(), {PROD: "own", TEST: "exclude"}, ENGLISH)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(example_count(12)))
def test_every_vm_is_in_exactly_one_target_or_left_out(seed):
    dice = random.Random(seed)
    project = planned(dice.choice([None, 2025]))
    for _ in range(4):
        source = dice.choice([TEST, DMZ, RECOVERY, LINE])
        project = with_targets(project, {source: dice.choice(get_args(ClusterTarget))}, ENGLISH)
        project = Project.model_validate_json(project_text(project))
        targets = current_targets(project.inventory)
        roles = {site.name: site.role for site in project.sites}
        placed = [(name, group) for group in project.workload.groups for name in group.members]
        moving = [vm for vm in project.inventory.vms if targets[vm.location] != "exclude" and not vm.looks_like]
        assert Counter(name for name, _ in placed) == Counter(vm.name for vm in moving)
        for vm, group in ((vm, dict(placed)[vm.name]) for vm in moving):
            found = "own" if group.cluster else {"data": "main"}.get(role := roles.get(group.site, "data"), role)
            assert found == targets[vm.location]
        kept = sum(one.server.count for one in project.inventory.hosts if targets[one.location] != "exclude")
        assert sum(server.count for server in project.existing.servers) == kept


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("year", "count", "way"),
    [(2021, 4, "keep"), (2020, 4, "new"), (2019, 4, "new"), (None, 4, "new"), (2025, 3, "keep")],
)
def test_the_way_is_proposed_by_age_and_verdict(year, count, way):
    project = single(year, count)
    assert propose_ways(project, SIZER.size, DAY)[MAIN_PLACE].way == way


def test_a_datastore_is_owned_storage_only_while_it_is_kept():
    project = single(2024)
    assert (project.existing.storage, [place for _, place in unlisted_datastores(project)]) == ((), [MAIN_PLACE])
    kept = with_way(project, MAIN_PLACE, "keep")
    assert (len(kept.existing.storage), kept.existing.keep_nodes, kept.asks_for_backup) == (1, True, True)
    assert not list(unlisted_datastores(kept))
    assert with_way(kept, MAIN_PLACE, "new").existing == project.existing


def test_a_typed_array_outlasts_the_choice_of_new_hardware():
    array = ExternalStorage(kind="nfs", usable=40 * TIB, redundant=True)
    project = with_way(with_answers(single(2024), {"existing.storage": (array,)}), MAIN_PLACE, "new")
    assert not SIZER.size(project, DAY, depth="design").chosen.storage.existing
    assert with_way(project, MAIN_PLACE, "new-servers").existing.storage == (array,)


def test_the_first_plan_leaves_the_users_answers_alone():
    before = with_answers(EMPTY, {"preferences.topology": "hci-ceph"})
    assert ways(with_first_plan(single(2024), before, ENGLISH, SIZER.size, DAY)) == {"main": "new"}
    assert ways(with_first_plan(single(2024), EMPTY, ENGLISH, SIZER.size, DAY)) == {"main": "keep"}


@pytest.mark.slow
def test_the_purchase_year_moves_only_a_way_that_was_proposed():
    def dated(project):
        return with_proposals_followed(with_purchase_year(project, DMZ, 2025, ENGLISH), project, SIZER.size, DAY)

    assert (ways(dated(planned()))["DMZ"], ways(dated(planned()))["main"]) == ("keep", "new")
    assert ways(dated(with_way(planned(), Place(None, "DMZ"), "new-servers")))["DMZ"] == "new-servers"


@pytest.mark.slow
def test_a_cluster_takes_its_way_to_a_new_target():
    merged = with_targets(planned(2025), {DMZ: "main"}, ENGLISH)
    assert [one.usable / TIB for one in merged.existing.storage if one.site is None] == [34]
    assert ways(with_targets(merged, {DMZ: "own"}, ENGLISH)) == ways(planned(2025))


@pytest.mark.slow
@pytest.mark.parametrize("offsite", ["none", "one-way"])
def test_each_way_includes_backup_and_a_cheaper_one_is_named(offsite):
    project = with_answers(single(2024), {"backup.offsite": offsite})
    [cluster] = planned_clusters(project)
    prices = [price_way(project, cluster, way, SIZER.size, DAY) for way in cluster.ways]
    assert prices[0].total_net < prices[1].total_net < prices[2].total_net
    assert all(price.design.backup for price in prices)
    [hint] = find_cheaper_ways(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, DAY)
    assert "“Keep servers and array” would cost" in str(hint.title)
    kept = hint.apply(project)
    assert with_flags(project, set_flags(project, kept)) == kept


@pytest.mark.slow
def test_clusters_can_go_different_ways():
    project = with_way(planned(), Place(None, "DMZ"), "keep")
    design = SIZER.size(project, DAY, depth="offered").chosen
    assert [one.key for one in design.clusters if one.design.keeps_servers] == ["HQ / DMZ"]


def renewal_row(costs):
    return next(row for row in costs.today if row.key == "renewal")


OFFER_CHANGES = [
    lambda deal: deal.answer({"preferences.standard": "economy"}),
    lambda deal: deal.answer({"preferences.standard": "performance"}),
    lambda deal: deal.answer({"backup.wanted": False}),
    lambda deal: deal.answer({"preferences.ups": True, "preferences.subscription": "premium"}),
    lambda deal: deal.answer({"licences.in_offer": True}),
    lambda deal: deal.terms(discount_percent=12),
    lambda deal: deal.apply(with_basis(deal.project, ENGLISH, "measured")),
    lambda deal: deal.apply(with_way(deal.project, MAIN_PLACE, "keep")),
    lambda deal: deal.apply(with_way(deal.project, MAIN_PLACE, "new-servers")),
    lambda deal: deal.apply(with_targets(deal.project, {LINE: "main", DMZ: "main"}, ENGLISH)),
    lambda deal: deal.apply(with_choices(deal.project, ENGLISH, storage="used")),
]


@pytest.mark.slow
@pytest.mark.thinned(first=1)
@pytest.mark.parametrize("seed", range(example_count(3)))
def test_the_contract_avoided_differs_between_offers_only_by_their_cores(seed):
    dice = random.Random(seed)
    deal = Deal(with_answers(planned(dice.choice([None, 2022, 2025])), CONFIRMED))

    def cores(deal):
        return [(nodes.count, nodes.sockets, nodes.cores) for site in deal.design.clusters for nodes in site.nodes]

    avoided = renewal_row(deal.offer.costs)
    first_cores = cores(deal)
    for change in dice.sample(OFFER_CHANGES, 3):
        row = renewal_row(change(deal).offer.costs)
        whole, *deductions = row.payments
        assert whole == avoided.payments[0]
        assert all(deduction.values[0] < 0 for deduction in deductions)
        if cores(deal) == first_cores:
            assert row.amounts == avoided.amounts


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(example_count(4)))
def test_a_dearer_offer_saves_less_and_a_further_backup_copy_costs_only_its_work(seed):
    dice = random.Random(seed)
    deal = Deal(
        with_answers(single(dice.choice([None, 2019, 2022, 2025])), CONFIRMED | {"existing.hypervisor": "vmware"})
    )
    deal.terms(discount_percent=dice.choice([0, 7]))
    if seed % 2:
        deal.propose_services()

    def saving_before_work(costs):
        return costs.case.saving + sum(row.total for row in costs.rows if row.key in ("services", "migration"))

    saving = saving_before_work(deal.offer.costs)
    copy = dice.choice([{"backup.offsite": "one-way"}, {"backup.tape": True}, {"backup.removable": True}])
    total = deal.total
    assert saving_before_work(deal.answer(copy).offer.costs) == pytest.approx(saving, abs=1)
    assert deal.total > total
    cheap, dear = (
        deal.type_server_price(net).offer.costs.case.saving for net in (20_000, dice.randint(20_001, 90_000))
    )
    assert dear <= cheap


@pytest.mark.slow
def test_what_stays_or_is_given_up_saves_nothing():
    def costs(changed):
        return Deal(with_answers(with_targets(planned(), changed, ENGLISH), CONFIRMED)).offer.costs

    whole, left, given_up = costs({}), costs({DMZ: "exclude"}), costs({RECOVERY: "main"})
    assert renewal_row(left).total < renewal_row(whole).total
    assert renewal_row(whole).payments[0] == renewal_row(given_up).payments[0]
    assert "DMZ" in str(left.case.exclusions[0])
    assert next(row.total for row in given_up.rows if row.key == "unreplaced") > 0


@pytest.mark.slow
def test_a_gap_in_the_price_list_does_not_discard_the_kept_array():
    own = own_price_sizer(1).catalogue
    example_adapters = [SIZER.catalogue.parts[one.id] if one.ports.connector == "FC" else one for one in own.adapters]
    sizer = replace(SIZER, catalogue=own.model_copy(update={"adapters": tuple(example_adapters)}))
    project = with_answers(single(2021), {"existing.storage": (ExternalStorage(kind="fc", usable=40 * TIB),)})
    assessment = sizer.size(project, DAY, depth="offered")
    assert (assessment.chosen.storage.existing, tuple(assessment.unpriced_parts)) == (True, ("adapters",))


@pytest.mark.slow
@pytest.mark.parametrize("feature", FEATURES)
def test_the_chosen_way_of_each_cluster_has_the_price_of_the_offer(feature):
    project = project_with("vmware", feature) if feature != "vmware" else project_with(feature)
    deal = Deal(with_answers(project, {"existing.keep_nodes": None}))
    for cluster in planned_clusters(deal.project) if deal.design and not deal.design.blockers else ():
        price = price_way(deal.project, cluster, cluster.way, SIZER.size, DAY)
        assert price.total_net == deal.total or (cluster.way == "new-servers" and price.obstacle)


def first_plan(inventory, before=EMPTY):
    return with_first_plan(draft_project(inventory), before, ENGLISH, SIZER.size, DAY)


def test_an_import_with_used_space_and_host_load_starts_as_used():
    project = first_plan(example_estate(extra=LEFTOVERS))
    assert (project.workload.size_by, project.workload.shrink_memory) == ("measured", False)
    assert project.inventory.choices.powered_off == "disks-only"
    assert project.inventory.count_left_out(project.workload.groups) == 0
    assert first_plan(example_estate(), before=deal_of(3).project).workload.size_by == "allocated"
    assert first_plan(example_estate(hosts().model_copy(update={"load": None}))).workload.size_by == "allocated"


@pytest.mark.slow
def test_no_replica_is_left_out_without_a_click():
    project = first_plan(estate_of_clusters())
    assert (current_targets(project.inventory)[RECOVERY], project.inventory.choices.replicas) == ("standby", None)
    assert any("replica VMs" in str(remark.text) for remark in Deal(project).offer.remarks)


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(example_count(6)))
def test_every_vm_is_sized_or_counted_as_left_out(seed):
    dice = random.Random(seed)
    project = draft_project(example_estate(extra=(*LEFTOVERS, example_vm("veeam01"))))
    subjects = ("powered_off", "replicas", "appliances", "backup_servers")
    project = with_choices(project, ENGLISH, **{name: dice.choice(["disks-only", "exclude"]) for name in subjects})
    project = with_answers(project, {"workload.groups": project.workload.groups[dice.randint(0, 1) :]})
    sentence = str(describe_planned_vms(Deal(project).offer.project))
    total, *parts = map(int, re.findall(r"\d+", sentence))
    assert total == sum(parts) == len(project.inventory.vms)


@pytest.mark.slow
def test_every_merged_cluster_is_named():
    merged = with_targets(planned(), {DMZ: "main"}, ENGLISH)
    assert changes(merged)[0] == "The clusters Prod, Test and DMZ become one."


def test_entered_drives_stay_with_their_cluster_when_a_year_is_chosen():
    project = with_answers(planned(), {"existing.servers.0.drives": (ServerDrives(count=4, size=TIB),)})
    dated = with_purchase_year(project, DMZ, 2024, ENGLISH)
    assert [server.drives for server in dated.existing.servers] == [
        server.drives for server in project.existing.servers
    ]


@pytest.mark.parametrize(("source", "place"), [(DMZ, Place("HQ", "DMZ")), (LINE, Place("Plant"))])
def test_a_typed_row_moves_with_its_cluster_unless_that_is_left_out(source, place):
    project = with_proposed_targets(draft_project(estate_of_clusters()), ENGLISH)
    typed = {"name": "Typed", "count": 5, "vcpus": 2, "memory": "4 GiB", "disk": "50 GiB", **place._asdict()}
    project = with_answers(project, {"workload.groups": [typed, *project.workload.groups]})
    for target, expected in (("main", Place("HQ")), ("exclude", place)):
        row = with_targets(project, {source: target}, ENGLISH).workload.groups[0]
        assert (row.name, row.count, Place(row.site, row.cluster)) == ("Typed", 5, expected)


@pytest.mark.slow
def test_two_kept_standby_hosts_are_not_rebuilt_with_ceph_for_a_rule_of_the_standard():
    project = draft_project(estate_of_clusters(2025))
    project = with_targets(project, {RECOVERY: "standby", **dict.fromkeys((TEST, DMZ, LINE), "exclude")}, ENGLISH)
    project = with_ways(project, {cluster.place: "keep" for cluster in planned_clusters(project)})
    vms = {"name": "Linux", "count": 64, "vcpus": 2, "memory": "14 GiB", "disk": "100 GiB"}
    project = with_answers(project, {"workload.groups": [vms]})
    assert set(ways(project).values()) == {"keep"}
    totals = []
    for standard in ("economy", "standard", "performance"):
        design = SIZER.size(with_answers(project, {"preferences.standard": standard}), DAY, depth="design").chosen
        assert all(cluster.design.storage.existing for cluster in design.clusters)
        totals.append(design.price.total_net)
    assert totals == sorted(totals)
    reinstalled = [str(finding.text) for finding in design.findings if finding.rule == "existing.reinstallation"]
    assert {text.partition(":")[0] for text in reinstalled} == {"HQ"}
