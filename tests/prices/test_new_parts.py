"""A row that describes a server part becomes a part, also without a twin among the examples."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.prices.partner_files import OWN_PARTS, SLOTS, partner_project, write_own_parts
from wizard.choices.design.price_gaps import find_price_gap
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.units import TB
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue, write_catalogue
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.reading.price_list import open_price_list

pytestmark = pytest.mark.slow
ANSWERED = PriceMapping(markup_percent=18, part_data=SLOTS)


def imported(tmp_path, rows=OWN_PARTS, mapping=ANSWERED, *, accept=True, catalogue=None):
    path = write_own_parts(tmp_path / "list.csv", rows)
    catalogue, report, _ = import_price_list(path, catalogue or bundled_catalogue(), DAY, (), mapping, accept=accept)
    return catalogue, report


def by_number(catalogue):
    return {part.number: part for part in catalogue.parts.values() if part.number}


@pytest.mark.parametrize(
    ("text", "price", "expected"),
    [
        ("26TB SAS 3.5in 7.2k Enterprise HDD", 700, {"bytes": 26 * TB, "sas": True, "kind": "hdd"}),
        ("Enterprise 7.68TB NVMe E3.S SSD read intensive", 3500, {"form": "e3.s", "kind": "nvme"}),
        ("7450 MAX 12.8TB U.3 NVMe SSD", 7000, {"bytes": 12_800 * 10**9}),
        ("DAC cable SFP28 25G 2.5 m", 35, {"metres": 2.5, "gbps": 25}),
        ("EPYC 9634 84C/168T 2.25GHz 290W SP5 tray", 4500, {"cores": 84, "tdp_watts": 290}),
    ],
)
def test_a_row_becomes_a_part_only_when_it_is_accepted(tmp_path, text, price, expected):
    assert by_number(imported(tmp_path, [("Z-1", text, price)], accept=False)[0]) == {}
    part = by_number(imported(tmp_path, [("Z-1", text, price)])[0])["Z-1"]
    assert {name: getattr(part, name) for name in expected} == expected
    assert (part.price.purchase_net, part.price.net) == (price, price * Decimal("1.18"))


def test_missing_data_is_asked_only_of_parts_that_a_design_could_use(tmp_path):
    rows = (*OWN_PARTS, ("Z-1", "Xeon E5-2680 v4", 90), ("Z-2", "Toner black", 50))
    catalogue, report = imported(tmp_path, rows, PriceMapping())
    assert [question.row.part for question in report.questions] == list(SLOTS)
    assert all("pcie_slots" in question.fields and "ocp_slots" not in question.fields for question in report.questions)
    assert by_number(catalogue).keys() == {number for number, _, _ in OWN_PARTS} - SLOTS.keys()


def test_a_wrong_ean_of_an_incomplete_part_is_asked_for(tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("Art.-Nr.;EAN;Bezeichnung;HEK\nZ-1;4006381333932;HPE 64GB 2Rx4 DDR5;1.500,00\n", encoding="utf-8")
    _, report, _ = import_price_list(path, bundled_catalogue(), DAY, (), PriceMapping())
    assert "ean" in report.questions[0].fields
    assert "to be entered: EAN" in str(report.problems[0].text)


def test_both_types_of_offer_use_the_same_own_parts(tmp_path):
    sizer = Sizer(imported(tmp_path)[0], bundled_rulebook())
    quote, binding = (
        sizer.size(partner_project(mode=mode), DAY, depth="offered").chosen for mode in ("indication", "binding")
    )
    assert quote.configuration == binding.configuration
    assert quote.configuration.clusters[0].groups[0].chassis.part.number == "X-1"


def test_a_colleague_gets_the_markup_and_the_parts_with_the_catalogue(tmp_path):
    write_catalogue(imported(tmp_path)[0], tmp_path / "shared.json")
    shared = read_catalogue(tmp_path / "shared.json")
    dearer = [(number, text, price + 1) for number, text, price in OWN_PARTS]
    updated, report = imported(tmp_path, dearer, PriceMapping(supplier="list"), accept=False, catalogue=shared)
    assert (report.taken, updated.parts.keys()) == (len(OWN_PARTS), shared.parts.keys())
    assert by_number(updated)["X-1"].price.net == 3001 * Decimal("1.18")


def test_a_missing_part_that_makes_the_design_dearer_is_named_with_its_saving(tmp_path):
    sizer = Sizer(imported(tmp_path, [row for row in OWN_PARTS if row[0] != "H-18"])[0], bundled_rulebook())
    project = with_answer(partner_project(mode="binding"), "preferences.only_own_parts", True)
    offer = make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY)
    gap = find_price_gap(project, offer, sizer.size)
    cheaper = gap.applied_to(project)
    assert (
        make_offer(cheaper, sizer.size(cheaper, DAY, depth="offered"), on=DAY).total_net
        == offer.total_net - gap.saving_net
    )
    assert gap.saving_net > offer.total_net / 50
    assert str(gap.text).startswith("Your price list lacks parts")
    assert ". Backup server: " in str(gap.text)


@pytest.mark.slow
def test_the_notice_on_missing_parts_leads_with_a_changed_number_of_nodes(tmp_path):
    deal = deal_of(400, sizer=Sizer(imported(tmp_path)[0], bundled_rulebook()), preferences__only_own_parts=True)
    gap = find_price_gap(deal.project, deal.offer, deal.sizer.size)
    nodes = f"{deal.design.node_count} nodes instead of {gap.cheaper.chosen.node_count}"
    assert str(gap.text).startswith(f"With your parts, the design has {nodes}.")


def test_a_column_called_article_holds_the_part_numbers(tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("Article;Description;Net price\nC-1;AMD EPYC 9124;800,00\n", encoding="utf-8")
    assert open_price_list(path).proposed.columns["part"] == "Article"


def test_example_prices_alone_have_no_gap():
    sizer = Sizer(bundled_catalogue(), bundled_rulebook())
    offer = make_offer(partner_project(), sizer.size(partner_project(), DAY, depth="offered"), on=DAY)
    assert find_price_gap(partner_project(), offer, sizer.size) is None


def test_each_group_of_bays_keeps_its_own_interfaces(tmp_path):
    bays = by_number(imported(tmp_path)[0])["X-2"].bays
    assert [(bay.count, bay.form, bay.interfaces) for bay in bays] == [
        (12, "3.5in", ("sata", "sas")),
        (2, "2.5in", ("nvme",)),
    ]


def test_a_drive_for_a_boot_device_is_no_mirror(tmp_path):
    catalogue, _ = imported(tmp_path, [("Z-1", "480GB NVMe M.2 2280 SSD (NS204i-u)", 250)])
    assert "Z-1" not in by_number(catalogue)
