"""Edits of single items: quantities, spares, dates and accessories, at one site and at several."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.offers.tiny_deals import (
    BOOT_DRIVES,
    CABLES,
    CHASSIS,
    DRIVES,
    ESTIMATE,
    MEMORY,
    OFFICE,
    PROCESSOR,
    SERVER,
    SIZER,
    SUBSCRIPTION,
    TILLS,
    VMS,
    after_days,
    changed,
    entered,
    line_of,
    offer_of,
    priced_server,
    sent,
    tiny_project,
)
from wizard.model.inputs.answers import with_answers
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.replaced_parts import describe_replaced_parts
from wizard.offer.items.position_edits import (
    add_accessory,
    add_position,
    add_position_after,
    add_spare,
    change_edit,
    change_group,
    change_local_price,
    change_terms,
    edit_to_reset,
    remove_position,
    reset_position,
)
from wizard.project.answers import rename_site

AT_OFFICE = f"{BOOT_DRIVES}@Office"
AT_SHOPS = f"{BOOT_DRIVES}@Shop"
SPARE_MEMORY = f"{MEMORY}#spares"
ROOM_CHASSIS = "nodes/sp6-1u-10n"


def quantities(project, key):
    """Return the quantities of an item at each location and of its spares, by the rest of their keys."""
    return {line.key.removeprefix(key): line.quantity for line in offer_of(project).lines if line.key.startswith(key)}


def added_net(project, before):
    return offer_of(project).total_net - offer_of(before).total_net


def test_a_removed_item_leaves_the_total_until_it_is_reset():
    project = priced_server()
    removed = remove_position(project, line_of(project, SUBSCRIPTION))
    assert offer_of(removed).per_year_net == 0
    assert offer_of(reset_position(removed, SUBSCRIPTION)).total_net == offer_of(project).total_net


def test_removing_a_custom_item_leaves_the_others():
    project = add_position(add_position(priced_server(), "Rack", unit_net=500), "Freight", unit_net=90)
    assert added_net(remove_position(project, line_of(project, "own-1")), priced_server()) == 90


def test_an_optional_part_is_offered_in_the_quantity_of_the_design():
    project = changed(priced_server(), BOOT_DRIVES, kind="optional")
    assert added_net(project, priced_server()) == -200
    assert (line_of(project, BOOT_DRIVES).quantity, line_of(project, BOOT_DRIVES).difference_net) == (2, 200)


def test_spares_add_up_at_the_price_of_the_installed_parts():
    project = priced_server()
    for _ in range(2):
        project = add_spare(project, line_of(project, MEMORY))
    assert (quantities(project, MEMORY), added_net(project, priced_server())) == ({"": 2, "#spares": 2}, 2000)
    assert added_net(entered(project, SPARE_MEMORY, unit_net=700), priced_server()) == 1400
    assert str(line_of(changed(project, SPARE_MEMORY, text="For the shelf"), SPARE_MEMORY).text) == "For the shelf"
    assert remove_position(project, line_of(project, SPARE_MEMORY)) == priced_server()


def test_a_quantity_above_the_design_becomes_spares_which_can_then_be_changed_alone():
    project = entered(priced_server(), PROCESSOR, quantity=4)
    assert quantities(project, PROCESSOR) == {"": 1, "#spares": 3}
    assert quantities(add_spare(project, line_of(project, PROCESSOR)), PROCESSOR) == {"": 1, "#spares": 4}
    fewer = entered(project, f"{PROCESSOR}#spares", quantity=1)
    assert quantities(fewer, PROCESSOR) == {"": 1, "#spares": 1}
    assert entered(fewer, f"{PROCESSOR}#spares", quantity=0) == priced_server()


def test_a_quantity_for_all_sites_is_divided_when_one_site_gets_its_own():
    # The office and the shops need six boot drives each, so three are spares.
    project = change_edit(tiny_project("branches"), BOOT_DRIVES, quantity=Decimal(15))
    before = quantities(project, BOOT_DRIVES)
    assert before == {"@Office": 6, "@Office#spares": 3, "@Shop": 6}
    assert quantities(add_spare(project, line_of(project, AT_SHOPS)), BOOT_DRIVES) == before | {"@Shop#spares": 1}
    assert quantities(entered(project, AT_SHOPS, quantity=3), BOOT_DRIVES) == before | {"@Shop": 3}
    assert quantities(entered(project, f"{AT_OFFICE}#spares", quantity=1), BOOT_DRIVES) == before | {
        "@Office#spares": 1
    }
    assert quantities(entered(project, AT_SHOPS, quantity=None), BOOT_DRIVES) == {"@Office": 6, "@Shop": 6}


def test_spares_for_all_sites_stay_at_the_first_one():
    project = change_edit(tiny_project("branches"), BOOT_DRIVES, spares=Decimal(2))
    assert quantities(add_spare(project, line_of(project, AT_OFFICE)), BOOT_DRIVES)["@Office#spares"] == 3
    at_both = quantities(add_spare(project, line_of(project, AT_SHOPS)), BOOT_DRIVES)
    assert (at_both["@Office#spares"], at_both["@Shop#spares"]) == (2, 1)


def test_a_part_has_one_price_at_all_sites_even_if_it_serves_another_purpose():
    project = entered(tiny_project("branches"), CABLES, unit_net=333)
    assert line_of(project, f"{CABLES}#2").unit_net == 333
    assert line_of(project, "backup/cable-cat6a-10g-3m").unit_net != 333


def test_a_site_with_a_price_of_its_own_keeps_its_terms_apart_until_they_are_reset():
    def prices(project):
        return line_of(project, AT_OFFICE).unit_net, line_of(project, AT_SHOPS).unit_net

    project = entered(tiny_project("branches"), AT_OFFICE, unit_net=200)
    project = change_local_price(project, line_of(project, AT_SHOPS), Decimal(150))
    assert prices(entered(project, AT_SHOPS, unit_net=160)) == (200, 160)
    assert prices(entered(project, AT_SHOPS, selling_discount_percent=10)) == (200, 135)
    assert line_of(changed(project, AT_SHOPS, lead_weeks=3), AT_OFFICE).lead_weeks == 3
    assert edit_to_reset(project, line_of(project, AT_OFFICE)) == BOOT_DRIVES
    assert prices(reset_position(project, edit_to_reset(project, line_of(project, AT_SHOPS)))) == (200, 200)


def test_the_spares_of_a_part_have_one_price_at_all_sites_which_is_not_that_of_the_installed_ones():
    project = entered(tiny_project("branches"), AT_OFFICE, unit_net=200)
    for key in (AT_OFFICE, AT_SHOPS):
        project = add_spare(project, line_of(project, key))
    project = entered(project, f"{AT_OFFICE}#spares", unit_net=120)
    assert (line_of(project, f"{AT_SHOPS}#spares").unit_net, line_of(project, AT_SHOPS).unit_net) == (120, 200)


def test_of_two_terms_that_exclude_each_other_the_later_one_holds():
    project = changed(priced_server(with_costs=True), MEMORY, unit_net=None, markup_percent=50, discount_percent=5)
    project = changed(project, MEMORY, margin_percent=50, selling_discount_percent=10)
    assert line_of(project, MEMORY).unit_net == 1440
    listed = changed(priced_server(), MEMORY, discount_percent=5)
    assert line_of(entered(listed, MEMORY, selling_discount_percent=None), MEMORY).unit_net == 1000
    assert line_of(entered(listed, MEMORY, unit_net=2000), MEMORY).unit_net == 1900


def test_a_credit_takes_no_discount_and_retained_equipment_no_price():
    project = add_position(priced_server(), "Trade-in", group="other", unit_net=Decimal("-0.50"))
    with pytest.raises(InputFault, match="credit"):
        entered(project, "own-1", selling_discount_percent=10)
    assert line_of(entered(project, "own-1", selling_discount_percent=None, quantity=2), "own-1").net == -1
    project = tiny_project("more memory")
    with pytest.raises(InputFault, match="Retained equipment is not sold"):
        changed(project, "kept/kept-1", unit_net=5)
    assert line_of(changed(project, "kept/kept-1", note="In rack 2", unit_net=None), "kept/kept-1").note == "In rack 2"
    in_file = change_edit(project, "kept/kept-1", unit_net=Decimal(500))
    assert added_net(in_file, project) == 0
    with_item = add_position_after(project, line_of(project, "kept/kept-1"), "normal", ENGLISH)
    assert line_of(with_item, "own-1").group == "support"


@pytest.mark.parametrize(
    ("with_costs", "field", "is_new"),
    [(True, "unit_net", False), (True, "purchase_net", True), (False, "unit_net", True)],
)
def test_a_new_price_does_not_make_an_old_cost_look_new(with_costs, field, is_new):
    project = entered(priced_server(with_costs=with_costs), MEMORY, on=after_days(9), **{field: 900})
    assert line_of(project, MEMORY, on=after_days(20)).price_date == (after_days(9) if is_new else DAY)


def test_an_items_support_and_tax_override_those_of_its_heading():
    project = change_group(priced_server(), "nodes", support="Next day", support_years=3, vat_percent=7)
    project = changed(project, MEMORY, support="Same day", support_years=5, vat_percent=0)
    terms = {line.key: (line.support, line.support_years, line.vat_percent) for line in offer_of(project).lines}
    assert [terms[key] for key in (MEMORY, DRIVES, CABLES)] == [("Same day", 5, 0), ("Next day", 3, 7), ("", None, 19)]
    assert offer_of(change_terms(project, reverse_charge=True)).vat.vat == 0


def test_an_alternative_replaces_its_base_at_every_site_and_its_price_is_the_difference():
    project = entered(tiny_project("branches"), AT_OFFICE, unit_net=200)
    terms = {"group": "nodes", "kind": "alternative", "quantity": 12, "unit_net": 250}
    assert line_of(add_position(project, "Larger drives", base=BOOT_DRIVES, **terms), "own-1").difference_net == 600
    assert line_of(add_position(project, "Larger drives", base=AT_SHOPS, **terms), "own-1").difference_net == 1800
    assert line_of(add_position(project, "Larger drives", base="nodes/gone", **terms), "own-1").difference_net is None


def test_an_option_costs_what_the_discounts_leave_and_counts_in_no_sum():
    project = change_group(priced_server(with_costs=True, discount_percent=10), "other", discount_percent=20)
    project = add_position(project, "Rack", group="other", unit_net=100)
    offer = offer_of(
        add_position(project, "Monitoring", group="other", kind="optional", per="year", unit_net=1000, purchase_net=5)
    )
    assert [line.difference_net for line in offer.lines if line.own] == [None, 3 * 720]
    assert (offer.optional_once_net, offer.optional_per_year_net) == (0, 720)
    assert (offer.groups[-1].once_net, offer.groups[-1].per_year_net) == (80, 0)
    assert (offer.costing.cost_net, offer.costing.margin_net) == (5600, 6300 - 5600)


def test_an_alternative_to_an_optional_item_is_compared_with_that_item():
    project = add_position(priced_server(discount_percent=10), "Rack", group="other", kind="optional", unit_net=500)
    project = add_position(project, "Tall rack", group="other", kind="alternative", base="own-1", unit_net=700)
    assert line_of(project, "own-2").difference_net == 180


def test_a_servers_accessories_are_settled_by_a_price_for_them():
    assert line_of(priced_server(), CHASSIS).article.lacks == ()
    without_item = changed(priced_server(), ESTIMATE, kind="optional")
    assert "cords" in line_of(without_item, CHASSIS).article.lacks
    article = line_of(changed(without_item, CHASSIS, includes=("cords",)), CHASSIS).article
    assert ("cords" in article.lacks, "supplies" in article.lacks) == (False, True)


def test_an_accessory_is_added_for_the_servers_of_all_rooms():
    def lacks_rails(project):
        return ["rails" in line_of(project, f"{ROOM_CHASSIS}@{room}").article.lacks for room in ("Office", "Annex")]

    project = tiny_project("rooms")
    assert lacks_rails(project) == [True, True]
    project = add_accessory(
        project, line_of(project, f"{ROOM_CHASSIS}@Office"), "rails", ENGLISH, offer_of(project).lines
    )
    assert (line_of(project, "own-1").quantity, lacks_rails(project)) == (4, [False, False])
    assert lacks_rails(entered(project, "own-1", quantity=3)) == [True, True]
    assert lacks_rails(changed(project, "own-1", kind="text")) == [True, True]


def numbers(project):
    return {line.key: line.position for line in offer_of(project).lines}


def test_sent_numbers_stay_and_that_of_a_removed_item_is_not_given_again():
    project = sent(add_position(add_position(priced_server(), "Rack", unit_net=500), "Freight", unit_net=90))
    before = numbers(project)
    project = remove_position(project, line_of(project, "own-1"))
    assert (line_of(project, "own-1").quantity, line_of(project, "own-1").net) == (0, 0)
    project = add_position(add_position(project, "Disposal", unit_net=70), "Bezel", group="nodes", after=CHASSIS)
    project = add_position(project, "Witness", group="quorum")
    assert numbers(project) == before | {"own-3": "04.0030", "own-4": "01.0015", "own-5": "05.0010"}


def test_sent_numbers_follow_a_renamed_site_and_a_new_site_gets_a_section_of_its_own():
    project = sent(tiny_project("branches"))
    before = numbers(project)
    assert (before[AT_OFFICE][:2], before[AT_SHOPS][:2]) == ("01", "02")
    renamed = rename_site(project, 1, "Store")
    assert numbers(renamed) == {key.replace("@Shop", "@Store"): number for key, number in before.items()}
    kiosk = {"name": "Kiosk", "role": "branch", "ha": False}
    sites = [OFFICE, kiosk, project.sites[1]]
    larger = with_answers(
        project, {"sites": sites, "workload.groups": [VMS, TILLS, {**TILLS, "name": "Till", "site": "Kiosk"}]}
    )
    sections = {(line.location, line.section) for line in offer_of(larger).lines}
    assert sections == {("Office", "01"), ("Shop", "02"), ("Kiosk", "03")}
    assert numbers(larger)[AT_SHOPS] == before[AT_SHOPS]


def test_priced_parts_that_a_change_has_replaced_are_named_with_their_amounts():
    def replaced(project, **options):
        text = describe_replaced_parts(project.offer, offer_of(project).design, SIZER.catalogue.parts, **options)
        return text and str(text)

    project = priced_server(with_costs=True)
    assert replaced(project, shows_costs=True) is None
    other_drives = with_answers(project, {"preferences.drive": "ssd-sata-ri-3.84tb"})
    assert replaced(other_drives, shows_costs=True).endswith("(your cost: 400 each).")
    assert replaced(other_drives, shows_costs=False).endswith("(your price: 500 each).")
    assert replaced(entered(other_drives, "nodes/ssd-sata-ri-3.84tb", unit_net=900), shows_costs=True) is None
    assert replaced(entered(other_drives, SERVER, unit_net=9000), shows_costs=True) is None
    other_server = with_answers(other_drives, {"preferences.platform": "am5-1u"})
    assert replaced(other_server, shows_costs=False).endswith("and 1 more.")
