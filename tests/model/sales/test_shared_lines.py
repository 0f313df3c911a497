"""An edit of a part that is sold at several sites, or in several types of server at one site."""

import pytest

from tests.support.prices.small_bills import NODES, bill_line, server_lines, terms_of
from wizard.model.sales.selling_price import (
    NO_EDIT,
    line_edits,
    missing_subscriptions,
    quantity_edits,
    sold_quantities,
    sold_quantity,
    surplus_quantity,
)

DRIVE = "nodes/drive"
CORK = f"{DRIVE}@Cork"
LINZ = f"{DRIVE}@Linz"
BILL = [
    bill_line("drive", 4, 1000, location="Cork", key=f"{CORK}#1"),
    bill_line("drive", 2, 1000, location="Cork", key=f"{CORK}#2"),
    bill_line("drive", 3, 1000, location="Linz", key=LINZ),
]
"""Cork has two types of server with the same drive."""


def edits_of(*edits, bill=BILL):
    found = line_edits(bill, terms_of(*edits))
    return [found.get(line.key, NO_EDIT) for line in bill]


@pytest.mark.parametrize(
    ("quantities", "sold"),
    [
        ({DRIVE: 7}, [4, 2, 1]),
        ({DRIVE: 11}, [6, 2, 3]),
        ({CORK: 5}, [4, 1, 3]),
        ({f"{CORK}#2": 1}, [4, 1, 3]),
        ({DRIVE: 5, LINZ: 2}, [4, 1, 2]),
        ({DRIVE: 2, CORK: 5}, [4, 1, 2]),
        ({CORK: 3, f"{CORK}#1": 2}, [2, 3, 3]),
        ({DRIVE: 9, CORK: 5, LINZ: 1}, [4, 1, 1]),
    ],
)
def test_a_total_is_divided_among_the_lines_without_a_quantity_of_their_own(quantities, sold):
    edits = edits_of(*({"key": key, "quantity": quantity} for key, quantity in quantities.items()))
    assert list(map(sold_quantity, BILL, edits, strict=True)) == sold


@pytest.mark.parametrize(
    ("spares", "expected"), [({DRIVE: 2}, [2, None, None]), ({DRIVE: 2, CORK: 1}, [1, None, None])]
)
def test_spares_for_several_lines_are_sold_once(spares, expected):
    edits = edits_of(*({"key": key, "spares": count} for key, count in spares.items()))
    assert [edit.spares for edit in edits] == expected


def test_a_line_without_a_site_shares_its_price_but_not_its_quantity():
    bill = [bill_line("drive", 2, 1000, key=DRIVE), BILL[2]]
    edits = edits_of({"key": DRIVE, "quantity": 1, "unit_net": 900}, bill=bill)
    assert [(edit.quantity, edit.unit_net) for edit in edits] == [(1, 900), (None, 900)]
    assert [edit.removed for edit in edits_of({"key": DRIVE, "removed": True}, bill=bill)] == [True, False]


def test_a_total_that_was_made_optional_is_divided_as_the_design_needed_it():
    """Cork's drives have left the design with the edit, so its line remembers the four that were sized."""
    bill = [bill_line("drive", 1, 1000, location="Cork", key=CORK, sized_quantity=4), BILL[2]]
    edits = edits_of({"key": DRIVE, "quantity": 6, "kind": "optional"}, bill=bill)
    assert [edit.quantity for edit in edits] == [4, 2]


def test_a_sites_price_leaves_its_share_of_the_total():
    edits = edits_of({"key": DRIVE, "quantity": 7}, {"key": CORK, "unit_net": 900}, {"key": LINZ, "unit_net": 800})
    assert [(edit.quantity, edit.unit_net) for edit in edits] == [(4, 900), (2, 900), (1, 800)]


def test_a_sites_own_terms_replace_those_for_all_sites():
    common = {"key": DRIVE, "markup_percent": 10, "selling_discount_percent": 5}
    cork, _, linz = edits_of(common, {"key": CORK, "margin_percent": 20}, {"key": LINZ, "unit_net": 900})
    assert (cork.markup_percent, cork.margin_percent, cork.selling_discount_percent) == (None, 20, 5)
    assert (linz.unit_net, linz.selling_discount_percent) == (900, None)


@pytest.mark.parametrize(
    ("edits", "sold"),
    [
        ([{"key": DRIVE, "quantity": 7}], [(DRIVE, 9, 7)]),
        ([{"key": CORK, "quantity": 5}], [(CORK, 6, 5)]),
        ([{"key": DRIVE, "quantity": 5}, {"key": LINZ, "quantity": 2}], [(DRIVE, 6, 5), (LINZ, 3, 2)]),
        ([{"key": DRIVE, "quantity": 7}, {"key": LINZ, "unit_net": 900}], [(DRIVE, 9, 7)]),
        ([{"key": DRIVE, "quantity": 7}, {"key": LINZ, "kind": "normal"}], [(DRIVE, 6, 6), (LINZ, 3, 1)]),
        ([{"key": f"{CORK}#2", "quantity": 1}], [(f"{CORK}#2", 2, 1)]),
        ([{"key": LINZ, "unit_net": 900}], [(LINZ, 3, 3)]),
        ([{"key": LINZ, "kind": "optional"}], [(LINZ, 3, 0)]),
    ],
)
def test_lines_with_one_quantity_are_compared_with_the_design_together(edits, sold):
    """Each result is a key with the quantities that are sized and sold."""
    assert [(key, line.quantity, count) for key, line, count in sold_quantities(BILL, terms_of(*edits))] == sold


def test_only_a_quantity_or_a_removal_changes_what_is_sold():
    edits = [{"key": CORK, "quantity": 5}, {"key": LINZ, "removed": True}, {"key": DRIVE, "unit_net": 900}]
    assert quantity_edits(terms_of(*edits)) == {CORK: 5, LINZ: 0}


def test_only_hardware_beyond_the_design_is_spare():
    fewer, more = terms_of({"key": "fewer", "quantity": 2}, {"key": "more", "quantity": 5}).edits
    drives = bill_line("drive", 3, 1000)
    subscriptions = bill_line("key", 3, 370, per="year")
    assert [surplus_quantity(drives, fewer), surplus_quantity(drives, more)] == [0, 2]
    assert surplus_quantity(subscriptions, more) == 0


@pytest.mark.parametrize(
    ("key", "sold", "is_missing"),
    [
        ("subscriptions/pve-basic", 2, True),
        ("subscriptions/pve-basic", 3, False),
        ("subscriptions/nvidia-vgpu-vpc", 2, False),
        ("nodes/drive", 2, False),
    ],
)
def test_a_server_without_its_proxmox_subscription_is_named(key, sold, is_missing):
    group, part = key.split("/")
    bill = [bill_line(part, 3, 370, group=group)]
    assert bool(missing_subscriptions(bill, terms_of({"key": key, "quantity": sold}))) == is_missing


def test_a_servers_margin_and_discount_reach_its_own_parts_that_have_none():
    support = bill_line("support", 3, 100, per="year", server=NODES)
    bill = [*server_lines(), support, *server_lines(group="backup")]
    terms = terms_of(
        {"key": "nodes/chassis", "for_whole_server": True, "margin_percent": 20, "selling_discount_percent": 5},
        {"key": "nodes/drive", "margin_percent": 30, "selling_discount_percent": 10},
        {"key": "backup/chassis", "margin_percent": 40},
    )
    edits = line_edits(bill, terms)
    assert {key: (edit.margin_percent, edit.selling_discount_percent) for key, edit in edits.items()} == {
        "nodes/chassis": (20, 5),
        "nodes/module": (20, 5),
        "nodes/drive": (30, 10),
        "backup/chassis": (40, None),
    }
