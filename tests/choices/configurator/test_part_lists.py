"""The lists of parts have the seller's own and a few others, and every price that a row announces comes true."""

from functools import cache

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.changing_prices import sizer_with_own
from tests.support.days import DAY
from tests.support.deals import Deal, deal_of, own_price_sizer, with_budget
from tests.support.engine.chosen_designs import project_of
from wizard.choices.configurator.part_lists import PartList
from wizard.choices.configurator.row_prices import price_parts, price_steps
from wizard.choices.configurator.rows import design_values
from wizard.engine.hardware_changes.change import changed_cluster, stepped_cluster
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.model.results.capacity_summary import backup_row
from wizard.model.values.faults import InputFault

DEALS = {
    "changed by hand": lambda: deal_of(55, preferences__vendor="Dell").plus("memory_per_node"),
    "discount and budget": lambda: with_budget(deal_of(30).terms(discount_percent=7), 85),
    "sent": lambda: deal_of(30).send(),
}


def cluster_of(deal):
    return ClusterEdit.of(deal.hardware, 0, deal.sizer.change_context(deal.project, DAY))


def part_list(deal, kind):
    parts = deal.sizer.offered(deal.project, kind)
    cluster = cluster_of(deal) if deal.design.has_nodes else None
    return PartList(parts, cluster, deal.sizer.catalogue, deal.project.preferences.vendor)


def shortlist(deal, kind):
    offered = design_values(deal.design)[kind]
    if kind == "backup_platform":
        return part_list(deal, kind).backup_shortlist(offered, deal.hardware)
    return part_list(deal, kind).shortlist(offered)


def listed_ids(deal, kind):
    return [part.id for part in shortlist(deal, kind)]


def backup_price(deal, server_id):
    (price,) = price_parts(deal.pricer, deal.editor(), "backup_platform", [server_id])
    return price


def total_after(deal, edit):
    return deal.sizer.size(deal.edited(edit.project), DAY, depth="design").offer_total_net


@pytest.mark.slow
@pytest.mark.parametrize("name", DEALS)
def test_every_announced_change_comes_true(name):
    deal = DEALS[name]()
    for kind in ("cpu", "platform", "drive", "backup_platform"):
        ids = listed_ids(deal, kind)
        assert 3 <= len(ids) <= 8
        assert design_values(deal.design)[kind] in ids
        for price in price_parts(deal.pricer, deal.editor(), kind, ids):
            total = total_after(deal, deal.editor().set(kind, price.change.key))
            assert price.change.difference_net == total - deal.total
    *_, steps = price_steps(deal.pricer, deal.editor(), ("nodes_per_site", "memory_per_node"))
    possible = {step: price for step, price in steps.items() if price.design is not None}
    assert possible
    for step, price in possible.items():
        assert price.change.difference_net == total_after(deal, deal.editor().step(*step)) - deal.total


def test_a_processor_of_another_make_names_its_server_and_a_small_one_its_blocker():
    deal = deal_of(55, preferences__vendor="Dell")
    smaller, *_, other_make = shortlist(deal, "cpu")
    small, other = price_parts(deal.pricer, deal.editor(), "cpu", (smaller.id, other_make.id))
    assert other_make.vendor != smaller.vendor
    assert str(other.describe_effects()).startswith("Needs the PowerEdge")
    resource, share = small.utilisation()
    assert (resource, share > 1) == ("cores", True)
    assert str(small.describe_effects()).startswith("Short of")


@pytest.mark.slow
def test_the_chosen_manufacturer_and_own_parts_come_first():
    deal = deal_of(30, sizer=sizer_with_own("r770", "epyc-9655p"), preferences__vendor="Dell")
    for servers in (shortlist(deal, "platform"), part_list(deal, "platform").ranked()):
        assert servers[0].id == "r770"
        are_dell = [server.is_made_by("Dell") for server in servers]
        assert are_dell == sorted(are_dell, reverse=True)
    assert part_list(deal, "cpu").ranked()[0].id == "epyc-9655p"


def can_be_built(cluster, pin, part):
    try:
        changed_cluster(cluster, pin, part.id)
    except InputFault:
        return False
    return True


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["platform", "cpu"])
def test_every_own_part_that_can_be_built_is_listed(kind):
    deal = deal_of(30, sizer=own_price_sizer(1))
    cluster = cluster_of(deal)
    parts = deal.sizer.offered(deal.project, kind)
    buildable = {part.id for part in parts if can_be_built(cluster, kind, part)}
    assert len(buildable) > 10
    assert buildable <= set(listed_ids(deal, kind))


def test_own_processors_of_another_make_precede_the_examples():
    own = ("xeon-4514y", "epyc-9124", "epyc-9655p")
    deal = deal_of(30, sizer=sizer_with_own(*own), preferences__cpu="epyc-9354p")
    listed = listed_ids(deal, "cpu")
    assert listed[:3] == ["epyc-9124", "epyc-9655p", "xeon-4514y"]
    assert "epyc-9354p" in listed


def test_own_parts_are_left_out_if_bays_or_sockets_rule_them_out():
    sizer = sizer_with_own("sr635-v3", "sr665-v3", "dl145-g11", "xeon-4514y", "epyc-9124")
    deal = deal_of(30, sizer=sizer, preferences__platform="sr635-v3", preferences__drives_per_node=4)
    assert listed_ids(deal, "platform")[:2] == ["sr635-v3", "sr665-v3"]
    assert "dl145-g11" not in listed_ids(deal, "platform"), "it has two bays"
    assert "xeon-4514y" not in listed_ids(deal, "cpu"), "the project prescribes a server for AMD"


def test_the_backup_list_has_the_own_servers_that_may_hold_backups_and_three_examples():
    own = {"r760xd2", "alletra-4120", "sr665-v3"}
    deal = deal_of(30, sizer=sizer_with_own(*own, "r770"))
    listed = listed_ids(deal, "backup_platform")
    assert set(listed[:3]) == own
    assert "r770" not in listed, "it is only for nodes"
    assert {"backup-2u-8lff", "backup-2u-12lff", "backup-4u-36lff"} <= set(listed)


def test_the_backup_list_has_all_own_servers_and_the_examples_of_the_named_manufacturer():
    deal = deal_of(30, sizer=sizer_with_own("r760xd2", "alletra-4120"), preferences__vendor="Dell")
    servers = shortlist(deal, "backup_platform")
    assert servers[0].id == "r760xd2"
    assert [server.id for server in servers if not server.is_made_by("Dell")] == ["alletra-4120"]


def test_the_list_of_servers_has_the_own_ones_of_another_manufacturer_but_no_third_ones_examples():
    deal = deal_of(30, sizer=sizer_with_own("sr635-v3"), preferences__vendor="Dell")
    servers = shortlist(deal, "platform")
    assert "sr635-v3" in [server.id for server in servers]
    assert {maker for server in servers for maker in server.makers} == {"Dell", "Lenovo"}


@pytest.mark.slow
def test_a_row_names_other_modules_and_only_my_parts_keeps_to_the_own_ones():
    sizer = sizer_with_own("r7715", "r770", "ram-rdimm-64", "ram-rdimm-32", "epyc-9355", "xeon-6530p")
    for only_own, has_examples in ((False, True), (True, False)):
        deal = deal_of(30, sizer=sizer, preferences__vendor="Dell", preferences__only_own_parts=only_own)
        deal.set("memory_per_node", 768 * 2**30)
        (price,) = price_parts(deal.pricer, deal.editor(), "platform", ["r770"])
        (modules,) = price.design.configuration.clusters[0].groups[0].memory
        assert (modules.part.id not in ("ram-rdimm-64", "ram-rdimm-32")) == has_examples
        assert ("GiB at example prices" in str(price.describe_effects())) == has_examples


def test_a_backup_server_gets_other_drives_before_it_is_bought_twice():
    deal = deal_of(30, preferences__backup_drive="ssd-nvme-ri-1.92tb")
    prescribed = backup_price(deal, "backup-2u-12lff")
    assert str(prescribed.describe_effects()).startswith("Needs 2 servers instead of 1.")
    deal = deal_of(30).set("backup_drive", "ssd-nvme-ri-1.92tb").plus("memory_per_node")
    price = backup_price(deal, "backup-2u-12lff")
    assert price.design.backup.servers == 1
    assert str(price.describe_effects()).startswith("Comes with 2 × 8 TB HDD")


def test_a_backup_server_without_nodes_has_a_priced_list():
    deal = Deal(project_of("backup-only"))
    assert not deal.design.has_nodes
    price = backup_price(deal, listed_ids(deal, "backup_platform")[-1])
    total = deal.total
    deal.set("backup_platform", price.change.key)
    assert price.change.difference_net == deal.total - total != 0
    assert price.utilisation() == ("backup", backup_row(deal.design).load)


def test_a_backup_server_without_vms_states_its_capacity_instead_of_a_utilisation():
    answers = {"workload__groups": [], "preferences__nodes_per_site": 3, "backup__min_capacity": "60 TB"}
    price = backup_price(deal_of(**answers), "backup-4u-36lff")
    assert price.utilisation() is None
    assert f"Holds {price.design.backup.usable_bytes / 2**40:.0f}" in str(price.describe_effects())


@cache
def sized_cluster(standard, own_modules):
    answers = {"preferences__platform": "r7715", "preferences__standard": standard, "backup__wanted": False}
    return cluster_of(deal_of(20, sizer=sizer_with_own(*own_modules), **answers))


def sizes_up_to_limit(edit, direction):
    sizes = [edit.nodes.memory_bytes]
    while True:
        try:
            edit = stepped_cluster(edit, "memory_per_node", direction)
        except InputFault:
            return edit, sizes
        sizes.append(edit.nodes.memory_bytes)


@pytest.mark.slow
@settings(max_examples=6, deadline=None)
@given(
    st.sampled_from(("economy", "standard", "performance")),
    st.frozensets(st.sampled_from(("ram-rdimm-32", "ram-rdimm-64", "ram-rdimm-96")), max_size=2),
)
def test_memory_plus_and_minus_pass_through_the_same_sizes(standard, own_modules):
    smallest, _ = sizes_up_to_limit(sized_cluster(standard, own_modules), -1)
    largest, upwards = sizes_up_to_limit(smallest, 1)
    _, downwards = sizes_up_to_limit(largest, -1)
    assert len(upwards) > 3
    assert upwards == downwards[::-1]
