"""The blocks of a bid: what each contains, how many it counts, and what one unit of it costs as an option."""

from decimal import Decimal

import pytest

from tests.support.offers.tiny_deals import SUBSCRIPTION, changed, entered, line_of, offer_of, tiny_project
from tests.support.tender.schedules import priced, read_form, write_town_form
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.offer.items.bid_blocks import bid_blocks
from wizard.offer.items.position_edits import add_accessory, add_position, add_spare, change_terms

BACKUP = {"backup-server": 1, "pbs": 1}


def blocks_of(project):
    return {block.key: block for block in bid_blocks(offer_of(project))}


@pytest.mark.parametrize(
    ("name", "counts", "lump_sums"),
    [
        ("switches", {"nodes": 3, "switches": 2, "pve": 3, **BACKUP}, set()),
        ("tape", {"nodes": 3, "tape": 1, "pve": 3, **BACKUP}, {"backup-parts"}),
        ("array", {"nodes": 3, "storage": 1, "pve": 3, **BACKUP}, {"support-parts"}),
        ("two nodes", {"nodes": 2, "witness": 1, "pve": 2, **BACKUP}, set()),
        ("provider", {"nodes": 1, "pve": 1}, {"backup-parts"}),
        ("branches", {"nodes@Office": 3, "nodes@Shop": 3, "pve": 6, "backup-server@Office": 1, "pbs": 1}, set()),
        ("more memory", {"nodes-upgrade": 3}, set()),
    ],
    ids=str,
)
def test_the_blocks_count_devices_and_add_up_to_the_total(name, counts, lump_sums):
    project = change_terms(tiny_project(name), discount_percent=7)
    blocks = blocks_of(project)
    offer = offer_of(project)
    assert sum(block.total(offer.years) for block in blocks.values()) == offer.total_net
    blocks.pop("cables", None)
    assert {key: block.count for key, block in blocks.items() if block.unit == "piece"} == counts
    assert {key for key, block in blocks.items() if block.unit == "lump"} == lump_sums


@pytest.mark.parametrize("backup", [{"target": "hosted"}, {"target": "existing", "offsite": "hosted"}], ids=str)
def test_a_providers_storage_without_a_backup_server_goes_into_the_buyers_position_for_it(backup, tmp_path):
    positions = [["1", "Server", 3, "Stück"], ["2", "Cloud-Backup", 36, "Monat"]]
    form = read_form(write_town_form(tmp_path / "form.xlsx", positions))
    _, cloud, *_ = priced(form, tiny_project(backup=backup)).rows
    # Stored projects have this key.
    assert [(block.key, str(block.label)) for block in cloud.blocks] == [("backup-parts", "Hosted backup")]


def test_added_and_optional_items_are_blocks_of_their_own():
    project = changed(tiny_project(), "subscriptions/pbs-basic", kind="optional")
    project = add_accessory(project, line_of(project, "nodes/am5-1u"), "rails", ENGLISH)
    project = add_position(project, "Audit", kind="lump-sum", quantity=3, unit="day", unit_net=900, after="own-1")
    project = add_position(project, "Support", per="year", unit_net=600)
    project = add_position(project, "Remark", kind="text")
    project = add_position(project, "Longer audit", kind="alternative", base="own-2", unit_net=4000)
    items = {key: block for key, block in blocks_of(project).items() if block.kind == "item"}
    assert {
        key: (block.is_option, block.is_only_yearly, block.follows, block.unit) for key, block in items.items()
    } == {
        "subscriptions/pbs-basic": (True, False, None, "piece"),
        "own-1": (False, False, "nodes", "piece"),
        "own-2": (False, False, None, "lump"),
        "own-3": (False, True, None, "piece"),
    }


def two_socket_cluster():
    """Return three nodes at 9,000 each with a spare card, and a subscription of 720 a year for each node."""
    project = tiny_project(preferences={"sockets": 2})
    chassis, *_ = offer_of(project).lines
    project = entered(project, f"server:{chassis.key}", unit_net=9000)
    project = entered(project, "subscriptions/pve-basic-2", unit_net=720)
    return change_terms(add_spare(project, line_of(project, "nodes/nic-1g-4")), discount_percent=10)


@pytest.mark.parametrize(
    ("key", "unit", "price"),
    [
        ("nodes", "piece", 9000),
        ("nodes", "year", 9000),
        ("pve", "piece", 3 * 720),
        ("pve", "year", 3 * 720),
        ("pve", "month", 180),
        ("pve", "node-year", 720),
        ("pve", "node-month", 60),
    ],
)
def test_one_unit_of_a_block_is_priced_without_spares_and_before_the_offers_discount(key, unit, price):
    assert blocks_of(two_socket_cluster())[key].unit_price(unit, 3) == price


def test_a_subscription_per_node_is_divided_among_the_nodes_of_all_sites_but_not_the_witness():
    project = entered(tiny_project("rooms"), f"{SUBSCRIPTION}@Office", unit_net=480)
    project = entered(project, "subscriptions/pbs-basic@Office", unit_net=1200)
    blocks = blocks_of(project)
    assert blocks["pve"].unit_price("node-year", 3) == 5 * 480 / 4
    assert blocks["pbs"].unit_price("node-month", 3) == 100
    assert blocks["pbs"].divided(3).undiscounted("year") == 800


@pytest.mark.parametrize(
    ("entry", "item", "price"),
    [
        ({"unit": "node-month"}, {"unit_net": 1400}, 40),
        ({"unit": "piece", "unit_months": 24}, {}, 960),
        # An entry of release 0.10.0 has no unit. That of its item counts, or else the one that its price is closest to.
        ({}, {"unit": "month", "unit_net": 40}, 120),
        ({}, {"unit_net": 31}, 40),
        ({}, {"unit_net": 200}, 480),
        ({}, {"unit_net": 1110}, 1440),
        ({"unit_of": "tape"}, {"unit_net": 77}, 77),
    ],
    ids=str,
)
def test_an_option_of_a_price_schedule_follows_the_price_of_its_block(entry, item, price):
    project = add_position(entered(tiny_project(), SUBSCRIPTION, unit_net=480), "One more", kind="optional", **item)
    entry = {"row": 5, "text": "One more", "blocks": ["own-1"], "unit_of": "pve", **entry}
    project = with_answers(project, {"tender_schedule.entries": [entry]})
    assert line_of(project, "own-1").unit_net == Decimal(price)
