"""A change by hand survives every other choice, or is named before the click.

The laws, on seeded deals:

1. A change by hand and a choice give the same design in either order.
2. A choice and its reverse restore the total.
3. Every announced amount comes true, and each change that rests was named beforehand.
4. A saved project gives the window's total, also in the terminal.
"""

import json
import random
from dataclasses import replace

import pytest
from pydantic import ValidationError

from tests.support.answer_flags import with_flags
from tests.support.changing_prices import sizer_of, with_prices
from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of, deal_with_replicating_branches, own_price_sizer
from tests.support.estates import example_estate, inventory_of
from tests.support.inventory.imported_projects import draft_project
from tests.support.property_runs import example_count
from wizard.api import change_project
from wizard.choices.alternatives.topology_prices import topology_change
from wizard.choices.availability.failure_levels import achieved_failure_level, price_level
from wizard.choices.configurator.manufacturer import PricedManufacturer
from wizard.choices.configurator.pin_scope import PinScope, with_part_reset
from wizard.choices.configurator.tabs import design_tabs
from wizard.choices.current_setup.hardware_ways import reusable_clusters
from wizard.choices.current_setup.switches import SwitchPorts, price_speed
from wizard.choices.current_setup.way_facts import describe_way
from wizard.choices.current_setup.way_prices import price_way, way_change
from wizard.choices.fixes.upgrades import EQUAL_NODE
from wizard.choices.purchases import price_purchase
from wizard.choices.results.options import keep_option, select_option
from wizard.choices.sites.site_choices import price_row_click
from wizard.cli import main
from wizard.flow.outcome import count_new_switches
from wizard.model.inputs.hand_changes import HandChange
from wizard.model.inputs.project import Project
from wizard.model.parts.configuration import storage_family
from wizard.model.parts.new_servers import new_servers
from wizard.model.parts.topology import Topology
from wizard.model.results.hand_changes import is_met, name_changes, resting_changes, subject_values
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.persistence.projects import project_text
from wizard.project.answers import remove_sites
from wizard.project.stored_names import rename_stored_hardware
from wizard.sending.changes.revision_changes import with_changes_since_revision

slow = pytest.mark.slow
MAKERS = ("Dell", "HPE", "Lenovo")
AMOUNT_ROWS = ("nodes_per_site", "memory_per_node", "drives_per_node")


def values(deal, site=None):
    return subject_values(deal.hardware.clusters[PinScope.of(deal.design, site).index_in(deal.hardware)])


def has_nodes_from(deal, maker):
    return all(servers.model.is_made_by(maker) for servers in new_servers(deal.hardware) if servers.cluster)


def imported(step, sizer=SIZER):
    return Deal(draft_project(inventory_of(example_estate().guests[::step])), sizer)


def seeded_deal(seed, dice):
    sizer = own_price_sizer(1) if seed // 2 % 2 else SIZER
    return imported(dice.randint(2, 4), sizer) if seed % 2 else deal_of(dice.randint(20, 70), sizer=sizer)


def with_node_and_memory(deal):
    return deal.plus("nodes_per_site").plus("memory_per_node")


def reset(deal):
    return deal.apply(with_part_reset(deal.project, "servers", PinScope.of(deal.design)))


@slow
@pytest.mark.parametrize("seed", range(example_count(8)))
def test_the_laws_hold_for_another_manufacturer(seed):
    dice = random.Random(seed)
    deal = seeded_deal(seed, dice)
    start = deal.project
    rows = [row for row in dice.sample(AMOUNT_ROWS, dice.randint(1, 3)) if row in values(deal)]
    for row in rows:
        deal.plus(row)
    total = deal.total
    asked = values(deal)
    maker = dice.choice([maker for maker in MAKERS if not has_nodes_from(deal, maker)])
    change = deal.price_manufacturer(maker)
    deal.choose(change)
    assert has_nodes_from(deal, maker)
    for resting in resting_changes(deal.project, deal.hardware):
        assert str(name_changes([resting], {})) in str(change.describe_side_changes())
    assert Deal(Project.model_validate_json(project_text(deal.project)), deal.sizer).total == deal.total

    other_order = Deal(start, deal.sizer).choose_manufacturer(maker)
    # A manufacturer that is chosen first may get another kind of storage, on which these clicks mean something else.
    if values(other_order)["storage"] == values(deal)["storage"]:
        for row in rows:
            subject = {"nodes_per_site": "nodes", "drives_per_node": "capacity"}.get(row, row)
            subject = subject if subject in asked else "array_capacity"
            while values(other_order)[subject] < asked[subject]:
                other_order.plus(row)
        assert (other_order.parts(), other_order.total) == (deal.parts(), deal.total)
    assert deal.choose_manufacturer(None).total == total


def test_dell_costs_the_same_first_or_last():
    last = with_node_and_memory(deal_of(40))
    asked = values(last)
    last.choose_manufacturer("Dell")
    assert has_nodes_from(last, "Dell")
    assert values(last)["nodes"] == asked["nodes"]
    assert values(last)["memory_per_node"] >= asked["memory_per_node"]
    first = deal_of(40).choose_manufacturer("Dell").plus("nodes_per_site")
    assert first.set("memory_per_node", values(last)["memory_per_node"]).total == last.total


@slow
def test_the_terminal_gives_the_windows_total(tmp_path, capsys):
    deal = with_node_and_memory(deal_of(40)).choose_manufacturer("Dell")
    path = tmp_path / "deal.rackwright"
    path.write_text(project_text(deal.project), encoding="utf-8")
    assert main(["size", str(path), "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["chosen"]["price"]["total_net"] == str(deal.total)


@slow
def test_fewer_nodes_stay_fewer_and_keep_their_kind_of_storage():
    deal = deal_of(120)
    nodes = values(deal)["nodes"] - 1
    assert storage_family(values(deal)["storage"]) == "ceph"
    deal.set("nodes_per_site", nodes)
    assert deal.design.blockers
    deal.choose_manufacturer("HPE")
    assert (values(deal)["nodes"], storage_family(values(deal)["storage"])) == (nodes, "ceph")
    assert not deal.design.blockers


@slow
def test_the_kind_of_storage_stays_where_the_search_prefers_another():
    deal = deal_of(30, preferences__topology="cluster-shared").plus("nodes_per_site")
    deal.answer({"preferences.topology": None}).choose_manufacturer("HPE")
    assert values(deal)["topology"] is Topology.CLUSTER_SHARED
    assert values(reset(deal))["topology"] is not Topology.CLUSTER_SHARED


@slow
def test_a_processor_of_another_make_carries_over_as_its_cores():
    deal = deal_of(30, preferences__cpu_vendor="AMD")
    cpu = next(cpu for cpu in SIZER.catalogue.cpus if cpu.vendor == "AMD" and cpu.cores == 64)
    deal.set("cpu", cpu.id).answer({"preferences.cpu_vendor": "Intel"})
    change = deal.price_manufacturer("HPE")
    assert "EPYC" in str(change.effect_on_hand_changes)
    deal.choose(change)
    assert SIZER.catalogue.parts[values(deal)["cpu"]].vendor == "Intel"
    assert values(deal)["cores"] >= 64


@slow
def test_drives_carry_over_as_capacity_and_ports_as_their_speed():
    deal = deal_of(60, preferences__topology="hci-ceph").plus("drives_per_node").set("vm_gbps", 100)
    capacity = values(deal)["capacity"]
    deal.answer({"workload.groups.0.count": 20}).choose_manufacturer("HPE")
    assert values(deal)["capacity"] >= capacity
    assert values(deal)["vm_gbps"] == 100


@slow
def test_an_upgrade_is_a_change_by_hand():
    deal = deal_of(30)
    deal.choose(price_purchase(EQUAL_NODE, deal.pricer))
    asked = values(deal)
    deal.choose_manufacturer("HPE")
    assert {change.subject for change in deal.project.hand_changes} <= {"nodes", "topology", "storage"}
    assert (values(deal)["nodes"], values(deal)["topology"]) == (asked["nodes"], asked["topology"])


@slow
def test_a_fix_is_a_change_by_hand():
    deal = deal_of(120)
    deal.set("nodes_per_site", values(deal)["nodes"] - 1).include("hardware-0")
    assert "memory_per_node" in {change.subject for change in deal.project.hand_changes}


@slow
def test_each_cluster_keeps_its_own_changes_under_any_name():
    deal = deal_with_replicating_branches().answer({"budget.net": None})
    main_memory = values(Deal(deal.project).choose_manufacturer("HPE"))["memory_per_node"]
    deal.plus("memory_per_node", "Shop").plus("memory_per_node", "Shop").plus("memory_per_node", "Shop")
    memory = values(deal, "Shop")["memory_per_node"]
    deal.choose_manufacturer("HPE")
    assert has_nodes_from(deal, "HPE")
    assert values(deal, "Shop")["memory_per_node"] >= memory
    assert values(deal)["memory_per_node"] == main_memory
    renamed = rename_stored_hardware(deal.project, lambda _, name: name.replace("Shop", "Store"))
    assert [change.site for change in renamed.hand_changes] == ["Store"]
    assert not remove_sites(deal.project, {1}).hand_changes


@slow
def test_a_further_cluster_keeps_its_changes_when_its_site_gets_a_name():
    deal = deal_of(30)
    dmz = deal.project.workload.groups[0].model_copy(update={"name": "DMZ", "cluster": "DMZ", "count": 20})
    deal.answer({"workload.groups": (*deal.project.workload.groups, dmz)}).plus("nodes_per_site", "DMZ")
    nodes = values(deal, "DMZ")["nodes"]
    deal.choose_manufacturer("HPE").answer({"sites": [{"name": "Cork"}]})
    assert [cluster.nodes for cluster in deal.hardware.clusters] == [3, nodes]


def test_the_sellers_product_meets_a_change_to_the_example_part_that_it_stands_for():
    (cluster,) = deal_of(30).hardware.clusters
    (nodes,) = cluster.groups
    example = nodes.cpus.part
    product = nodes.cpus.changed(part=example.model_copy(update={"id": "own", "class_id": example.id}))
    with_product = cluster.changed(groups=(nodes.changed(cpus=product),))
    assert is_met(HandChange(subject="cpu", value=example.id), with_product)
    assert not is_met(HandChange(subject="cpu", value="another"), with_product)


@slow
def test_reused_servers_name_what_they_cannot_take_and_new_ones_get_it_back():
    deal = imported(1).plus("drives_per_node")
    total = deal.total
    (cluster,) = reusable_clusters(deal.project)
    price = price_way(deal.project, cluster, "keep", SIZER.size, DAY)
    assert "This cannot keep your choice of" in str(describe_way(cluster, "keep", price))
    assert deal.apply(way_change(cluster, "keep").apply(deal.project)).total == price.total_net
    assert "raw capacity" in str(deal.assessment.resting_changes)
    (kept,) = reusable_clusters(deal.project)
    assert deal.apply(way_change(kept, cluster.way).apply(deal.project)).total == total
    assert deal.assessment.resting_changes is None


@slow
def test_a_chosen_topology_outranks_the_number_of_nodes():
    deal = with_node_and_memory(deal_of(8, availability__ha=False, preferences__topology="hci-ceph"))
    change = deal.pricer.price(topology_change(Topology.SINGLE_ZFS, deal.design, SIZER, DAY))
    assert "This cannot keep your choice of 4 nodes." in str(change.describe_side_changes())
    assert values(deal.choose(change))["nodes"] == 1


@slow
def test_a_standard_names_the_changes_that_it_forgets_and_the_own_design_has_them():
    deal = deal_of(30).plus("nodes_per_site").choose_manufacturer("Dell")
    total = deal.total
    tabs = {tab.key: tab for tab in design_tabs(deal.project, deal.assessment)}
    change = deal.pricer.price(tabs["standard"].change)
    assert "This discards your changes by hand: 4 nodes." in str(change.describe_side_changes())
    assert values(deal.choose(change))["nodes"] == 3
    *_, own = design_tabs(deal.project, deal.assessment)
    assert deal.apply(own.select(deal.project)).total == total


@slow
def test_an_option_has_its_own_changes():
    deal = deal_of(30).plus("nodes_per_site")
    recorded = deal.project.hand_changes
    reset(deal.apply(keep_option(deal.project, deal.design, "Four"))).plus("memory_per_node")
    assert select_option(deal.project, deal.project.options[0]).hand_changes == recorded


@slow
def test_a_change_that_is_taken_back_asks_for_nothing():
    deal = with_node_and_memory(deal_of(30)).set("nodes_per_site", 3).answer({"workload.groups.0.count": 120})
    assert values(deal.choose_manufacturer("HPE"))["nodes"] > 3
    assert deal.assessment.resting_changes is None


@slow
def test_servers_that_have_become_too_large_can_be_sized_again():
    deal = deal_of(60).plus("nodes_per_site")
    nodes = values(deal)["nodes"]
    assert deal.redesign() is None
    change = deal.answer({"workload.groups.0.count": 30}).redesign()
    assert str(change.title) == "Size again"
    assert change.difference_net < 0
    assert values(deal.choose(change))["nodes"] == nodes


@slow
def test_size_again_names_a_rule_that_the_smaller_servers_miss():
    deal = deal_of(150).plus("drives_per_node")
    change = deal.answer({"workload.groups.0.count": 20}).redesign()
    earlier = {deviation.rule for deviation in deal.design.deviations}
    missed = [deviation for deviation in change.design.deviations if deviation.rule not in earlier]
    assert missed
    assert all(str(deviation.text) in str(change.details) for deviation in missed)


@slow
def test_fixed_servers_without_a_record_keep_their_size():
    deal = with_node_and_memory(deal_of(30))
    asked = values(deal)
    stored = Deal(deal.project.model_copy(update={"hand_changes": ()}))
    assert (stored.total, stored.project.hand_changes) == (deal.total, ())
    # A further change must not pass for the only one.
    assert values(Deal(stored.project).plus("drives_per_node").choose_manufacturer("HPE"))["nodes"] == 4
    change = stored.price_manufacturer("HPE")
    assert "These minimums stay as your changes by hand: 4 nodes, " in str(change.describe_side_changes())
    stored.choose(change)
    assert has_nodes_from(stored, "HPE")
    assert all(values(stored)[name] >= asked[name] for name in ("nodes", "cores", "memory_per_node", "capacity"))


@slow
def test_a_model_that_has_left_the_catalogue_is_named_and_rests_once_it_is_sized_again():
    deal = deal_of(30).set("platform", "dl380-g12").plus("nodes_per_site").choose_manufacturer(None)
    deal.choose_manufacturer("Dell").choose_manufacturer(None)
    assert values(deal)["platform"] == "dl380-g12"
    others = tuple(platform for platform in SIZER.catalogue.platforms if platform.id != "dl380-g12")
    deal.use_prices(replace(SIZER, catalogue=SIZER.catalogue.model_copy(update={"platforms": others})))
    assert values(deal)["platform"] == "dl380-g12"
    change = deal.redesign()
    assert str(change.title) == "Size again"
    assert str(change.details).startswith("No longer in the catalogue, and so without a price in the total: HPE")
    deal.choose(change)
    assert deal.redesign() is None
    assert values(deal)["nodes"] == 4
    assert "lacks your choice of dl380-g12" in str(deal.assessment.resting_changes)


@slow
def test_sent_servers_stay_until_they_are_sized_again_and_the_revision_names_only_the_difference():
    deal = with_node_and_memory(deal_of(40, preferences__vendor="Lenovo"))
    before_sending = deal.price_manufacturer("Dell").total_net
    deal.send()
    change = deal.price_manufacturer("Dell")
    assert str(PricedManufacturer(change, lacks_model=False).remark) == "The nodes remain from Lenovo instead of Dell."
    deal.choose(change).choose(deal.buttons()["size-again"])
    assert deal.total == before_sending
    summary = with_changes_since_revision(deal.offer, deal.project).revision_changes.summary
    (nodes,) = (row for row in summary if str(row.label) == "Nodes")
    assert (str(nodes.before)[:3], str(nodes.after)[:3]) == ("4 ×", "4 ×")
    assert values(reset(deal.send()))["nodes"] == 3


@pytest.mark.parametrize(
    ("subject", "value"), [("nodes", "many"), ("cpu", 3), ("storage", "cloud"), ("drive_kind", "tape"), ("cores", 0)]
)
def test_a_file_with_an_impossible_change_is_refused(subject, value):
    with pytest.raises((ValidationError, InputFault)):
        HandChange(subject=subject, value=value)


def with_old_servers(guests):
    servers = [{"count": 4, "sockets": 2, "cores": 32, "memory": "256 GiB"}]
    return deal_of(guests, existing__servers=servers, existing__hypervisor="vmware")


def choose_way(deal, way):
    return deal.choose(deal.pricer.price(way_change(reusable_clusters(deal.project)[0], way)))


@slow
def test_servers_stay_for_other_vms_after_a_choice_and_its_reverse():
    deal = with_node_and_memory(with_old_servers(60))
    nodes = deal.hardware.clusters[0].groups
    choose_way(choose_way(deal, "keep"), "new")
    assert deal.answer({"workload.groups.0.count": 20}).hardware.clusters[0].groups == nodes


@pytest.mark.parametrize(
    ("path", "value", "is_too_small"),
    [
        ("workload.groups.0.count", 61, True),
        ("workload.growth_percent_per_year", 15, True),
        pytest.param("workload.groups.0.count", 15, False, marks=slow),
        pytest.param("availability.node_failures", 2, True, marks=slow),
    ],
)
def test_servers_stay_after_a_choice_whoever_edits_the_project(path, value, is_too_small):
    deal = deal_of(40).plus("memory_per_node").choose_manufacturer("Dell")
    assert deal.total == 144_212
    for edited in (with_flags(deal.project, f"--set {path}={value}"), change_project(deal.project, {path: value})):
        after = Deal(edited)
        assert (after.servers, bool(after.design.blockers)) == (deal.servers, is_too_small)


@slow
@pytest.mark.parametrize("choice", ["topology", "row", "level", "switches", "reuse", "size again"])
def test_every_choice_that_sizes_changed_servers_again_fixes_them(choice):
    deal = with_old_servers(60).plus("memory_per_node")
    if choice == "topology":
        deal.choose(deal.pricer.price(topology_change(Topology.CLUSTER_SHARED, deal.design, SIZER, DAY)))
    elif choice == "row":
        deal.apply(deal.editor().choose_topology(Topology.CLUSTER_SHARED).project)
    elif choice == "level":
        deal.choose(price_level("takeover", deal.pricer))
        assert achieved_failure_level(deal.design) == "takeover"
    elif choice == "switches":
        deal.choose(price_speed(deal.pricer, SwitchPorts(1)))
    elif choice == "reuse":
        choose_way(deal, "keep")
    else:
        deal.choose(deal.answer({"workload.groups.0.count": 20}).redesign())
    assert deal.project.hand_changes
    assert deal.assessment.part_states["servers"] == "fixed"


@slow
def test_a_chosen_switch_is_fixed_again_too():
    deal = deal_of(60, preferences__topology="hci-ceph")
    current = deal.sizer.catalogue.parts[values(deal)["switch"]]
    others = (model for model in deal.sizer.catalogue.switches if model.id != current.id and model.role == "ethernet")
    other = next(model for model in others if model.ports[0].gbps == current.ports[0].gbps)
    deal.set("switch", other.id)
    deal.choose(deal.pricer.price(topology_change(Topology.CLUSTER_SHARED, deal.design, SIZER, DAY)))
    assert (values(deal)["switch"], deal.assessment.part_states["switches"]) == (other.id, "fixed")


@slow
def test_the_terminal_adapts_changed_servers_to_two_sites_as_the_row_does():
    deal = deal_of(30).plus("memory_per_node").choose_manufacturer("Dell")
    flagged = Deal(with_flags(deal.project, "--sites 2"))
    deal.choose(price_row_click(deal.pricer, "rooms", ENGLISH))
    assert (flagged.parts(), flagged.total, flagged.design.blockers) == (deal.parts(), deal.total, ())


@slow
def test_keeping_servers_says_that_they_lack_the_changes():
    deal = with_old_servers(60).answer({"existing.retire": 2}).plus("memory_per_node")
    priced = deal.pricer.price(way_change(reusable_clusters(deal.project)[0], "keep"))
    assert "The customer’s servers may have less than your choice of" in str(priced.effect_on_hand_changes)


@slow
def test_much_memory_gets_the_server_that_needs_no_far_dearer_modules():
    memory = HandChange(subject="memory_per_node", value=1024 * GIB, sized=512 * GIB)
    project = deal_of(70).project.model_copy(update={"hand_changes": (memory,)})
    dear = {"ram-rdimm-96": 200, "ram-rdimm-128": 200}
    sizer = sizer_of(with_prices(SIZER.catalogue, dear))
    unguarded = replace(sizer, rulebook=sizer.rulebook.with_changes({"kept.hand_surcharge": 1}))
    deal = Deal(project, sizer)
    assert values(deal)["memory_per_node"] == 1024 * GIB
    assert deal.total < Deal(project, unguarded).total


@pytest.mark.slow
def test_slow_switches_cost_the_same_before_and_after_a_change_by_hand():
    slow = SwitchPorts(1)
    first = deal_of(60)
    assert first.design.topology == "hci-ceph-mesh"
    first.apply(price_speed(first.pricer, slow).project).plus("memory_per_node")
    last = deal_of(60).plus("memory_per_node")
    last.apply(price_speed(last.pricer, slow).project)
    assert count_new_switches(last.design) == count_new_switches(first.design) > 0


def test_smaller_drives_come_in_the_number_that_the_data_needs():
    deal = deal_of(60)
    (pool,) = deal.hardware.clusters[0].groups[0].pools
    drive = pool.drives[0].part
    smaller = max(
        (
            other
            for other in deal.sizer.catalogue.drives
            if other.kind == drive.kind and 2 * other.bytes <= 1.01 * drive.bytes
        ),
        key=lambda other: other.bytes,
    )
    (changed,) = deal.set("drive", smaller.id).hardware.clusters[0].groups[0].pools
    assert (changed.drives[0].part.id, deal.design.blockers) == (smaller.id, ())
    assert pool.drive_count < changed.drive_count <= 2 * pool.drive_count


@pytest.mark.slow
def test_a_cheaper_design_is_offered_beside_a_blocker():
    deal = deal_of(60).plus("drives_per_node")
    deal.answer({"workload.groups.0.count": 4, "workload.groups.0.disk": "4 TiB", "workload.groups.0.storage": "flash"})
    assert deal.design.blockers
    total = deal.total
    deal.choose(deal.redesign())
    assert (deal.design.blockers, deal.total < total) == ((), True)
