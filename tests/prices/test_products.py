"""Each accepted row of a price list is a part of its own."""

import json

import pytest

from tests.support.days import DAY
from tests.support.prices.makers import import_rows, rows_of
from wizard.model.parts.server_options import is_option_for, options_for
from wizard.model.parts.servers import Server
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue, with_price_levels, write_catalogue
from wizard.prices.catalogue.part_edits import change_part
from wizard.prices.parts.described_parts import sketch_part
from wizard.prices.parts.part_sketches import sketch_of
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.price_lists.report import price_report_lines

BUNDLED = bundled_catalogue()
MODULES = [
    ("Dell", "D-1", "64GB RDIMM, 6400MT/s, Dual Rank", 2200),
    ("HPE", "H-1", "HPE 64GB DDR5-6400 2Rx4 RDIMM", 2000),
    ("HPE", "H-2", "HPE 64GB DDR5-4800 2Rx4 RDIMM", 1800),
    ("Micron", "M-1", "64GB DDR5 ECC Reg DIMM", 1900),
]


def by_number(catalogue):
    return {part.number: part for part in catalogue.parts.values() if part.number}


def test_each_row_keeps_its_maker_and_speed():
    parts = by_number(import_rows(MODULES).catalogue)
    found = {number: (part.server_maker, part.mts, "mts" in part.assumed) for number, part in parts.items()}
    assert found == {
        "D-1": ("Dell", 6400, False),
        "H-1": ("HPE", 6400, False),
        "H-2": ("HPE", 4800, False),
        "M-1": ("", 5600, True),
    }
    assert parts["D-1"].price.net == 2750


def test_only_a_row_with_all_data_of_its_class_takes_the_class_id():
    assert import_rows(MODULES).catalogue.parts["ram-rdimm-64"].number == "M-1"
    assert import_rows(MODULES[:3]).catalogue.parts["ram-rdimm-64"].is_example


@pytest.mark.parametrize(
    ("text", "slots", "is_assumed"),
    [
        ("BCM57414 2-port 25GbE SFP28 OCP3 adapter", ("ocp",), False),
        ("BCM57414 2-port 25GbE SFP28 PCIe adapter", ("pcie",), False),
        ("BCM57414 2-port 25GbE SFP28 adapter", ("pcie",), True),
        ("BCM5719 4-port 1GBASE-T PCIe adapter", ("pcie",), False),
    ],
)
def test_a_card_fits_one_kind_of_slot(text, slots, is_assumed):
    catalogue, report, _ = import_rows([("Broadcom", "B-1", text, 300)])
    card = by_number(catalogue)["B-1"]
    assert (card.slots, "slots" in card.assumed) == (slots, is_assumed)
    assert any("assumed: slot" in line for line in price_report_lines(report, ENGLISH)) == is_assumed


def test_a_card_of_another_chip_is_sold_under_its_own_name():
    card = by_number(import_rows([("Marvell", "Q-1", "QL41232 2-port 25GbE SFP28 PCIe adapter", 300)]).catalogue)["Q-1"]
    assert card.full_name == card.name == "Marvell QL41232 2-port 25GbE SFP28 PCIe adapter"


def test_rows_with_the_same_description_are_told_apart_by_maker():
    rows = [(maker, f"{maker}-1", "AMD EPYC 9355", 3000) for maker in ("Dell", "HPE")]
    parts = by_number(import_rows(rows).catalogue)
    assert {number: part.server_maker for number, part in parts.items()} == {"Dell-1": "Dell", "HPE-1": "HPE"}


@pytest.mark.parametrize("way", ["id", "alias"])
def test_an_id_or_alias_prices_that_part_with_the_stated_data(way):
    row = ("HPE", "ram-rdimm-64" if way == "id" else "H-2", *MODULES[2][2:])
    catalogue = import_rows([row], aliases={"H-2": "ram-rdimm-64"}).catalogue
    part = catalogue.parts["ram-rdimm-64"]
    assert (part.price.net, part.server_maker, part.mts) == (2250, "HPE", 4800)
    assert catalogue.parts.keys() == BUNDLED.parts.keys()


def test_the_next_list_changes_prices_and_keeps_corrections():
    first, _, mapping = import_rows(MODULES)
    module = by_number(first)["H-2"]
    corrected = sketch_of(module, "memory").with_values({"mts": 5200, "maximum_watts": 9})
    first = change_part(first, module.id, corrected, DAY, ENGLISH)
    assert first.parts[module.id].assumed == ("typical_watts",)
    dearer = [(*row[:3], row[3] + 100) for row in MODULES]
    second, report, _ = import_rows(dearer, first, aliases=mapping.aliases, accepted=mapping.accepted)
    assert (second.parts.keys(), report.changed) == (first.parts.keys(), 4)
    assert (second.parts[module.id].mts, second.parts[module.id].price.net) == (5200, 2375)


def test_the_order_of_the_rows_changes_no_part():
    assert import_rows(MODULES).catalogue.parts == import_rows(MODULES[::-1]).catalogue.parts


def test_numbers_that_differ_only_in_punctuation_are_two_parts():
    rows = [("Dell", number, MODULES[0][2], 2000) for number in ("370-AB", "370/AB")]
    assert by_number(import_rows(rows).catalogue).keys() == {"370-AB", "370/AB"}


def test_products_are_saved_and_other_catalogues_get_no_new_field(tmp_path):
    catalogue = import_rows([*MODULES, *rows_of("HPE", [("1000W Titanium power supply kit", 400)])]).catalogue
    write_catalogue(catalogue, tmp_path / "own.json")
    assert read_catalogue(tmp_path / "own.json") == with_price_levels(catalogue)
    assert not any(name in json.dumps(BUNDLED.model_dump(mode="json")) for name in ("class_id", '"accessories"'))


@pytest.mark.parametrize(
    ("row", "fitting"),
    [
        (("Samsung", "64GB DDR5-6400 RDIMM"), {"r7715", "dl380-g12", "sr650-v4", "sr630-v4", "am5-1u"}),
        (("Hewlett Packard Enterprise", "64GB DDR5-6400 RDIMM"), {"dl380-g12"}),
        (("Kingston", "64GB DDR5-6400 RDIMM for Dell"), {"r7715"}),
        (("Lenovo", "Intel Xeon 6530P 32C processor kit"), {"sr650-v4", "sr630-v4"}),
        (("Lenovo", "ThinkSystem SR630 V4 Intel Xeon 6530P 32C Processor Option Kit"), {"sr630-v4"}),
        (("HPE", "ProLiant DL380 Gen11 8SFF U.3 drive cage kit"), set()),
    ],
)
def test_the_servers_that_take_an_option(row, fitting):
    part = by_number(import_rows([(row[0], "X-1", row[1], 2000)]).catalogue)["X-1"]
    servers = ("r7715", "dl380-g12", "sr650-v4", "sr630-v4", "am5-1u")
    assert {id for id in servers if is_option_for(part, BUNDLED.parts[id])} == fitting


@pytest.mark.parametrize(
    ("name", "numbers"),
    [("PowerEdge R740", {"D-1", "M-1"}), ("HP DL360 G10", {"H-1", "H-2", "M-1"}), ("esx01", {"M-1"})],
)
def test_an_existing_server_takes_the_options_of_the_maker_in_its_name(name, numbers):
    server = Server(name=name, count=1, cores=8, memory=2**36)
    assert by_number(options_for(import_rows(MODULES).catalogue, server)).keys() == numbers


def test_a_new_part_from_a_description_has_its_server_maker_and_slot():
    values = sketch_part("BCM57414 2-port 25GbE SFP28 OCP3 adapter", BUNDLED, "Dell").values
    assert (values["server_maker"], values["slots"]) == ("Dell", ("ocp",))


@pytest.mark.parametrize(
    "text", ["1600W -48VDC Hot Plug Power Supply Kit", "1 Year Post Warranty Tech Care DL380 Gen10"]
)
def test_no_accessory_is_proposed_that_a_new_server_in_a_usual_rack_cannot_use(text):
    assert import_rows([("HPE", "X-1", text, 500)]).catalogue.accessories == ()


def test_a_suppliers_own_number_is_no_part_of_an_id(tmp_path):
    path = tmp_path / "list.csv"
    path.write_text(f"Article no.;Description;Purchase price\nSECRET-7;{MODULES[1][2]};2000\n", encoding="utf-8")
    catalogue, report, mapping = import_price_list(path, BUNDLED, DAY, accept=True)
    assert report.prices[0].is_new
    assert "secret" not in report.prices[0].id
    assert import_price_list(path, catalogue, DAY, [mapping]).catalogue.parts.keys() == catalogue.parts.keys()


def test_a_row_with_an_unusual_price_stays_a_question_beside_a_usual_one():
    catalogue, report, _ = import_rows([MODULES[0], ("Dell", "D-9", MODULES[0][2], 60)])
    assert by_number(catalogue).keys() == {"D-1"}
    assert [proposal.is_best for proposal in report.proposals] == [False]
