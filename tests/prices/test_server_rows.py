"""What a row is taken for, and how a later import corrects it. The stored catalogue was written by release 0.12.0."""

from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.prices.generated_rows import Row, write_rows
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue, write_catalogue
from wizard.prices.catalogue.part_edits import change_part, edit_part
from wizard.prices.parts.part_sketches import sketch_of
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.price_lists.report import price_report_lines
from wizard.prices.reading.part_descriptions import describe_part

FOLDER = Path("tests/data/misread_servers")
SAS_SERVER = "ThinkSystem SR645 V3 Server, 1U, 10x 2.5in SAS/SATA"


def by_number(catalogue):
    return {part.number: part for part in catalogue.parts.values() if part.number}


def printed(report):
    return "\n".join(price_report_lines(report, ENGLISH))


def load_row(tmp_path, text, price, catalogue=None, **mapping):
    path = write_rows(tmp_path / "list.csv", [Row("", text, price, "", {})])
    return import_price_list(
        path, catalogue or bundled_catalogue(), DAY, (), PriceMapping(supplier="list", **mapping), accept=True
    )


def test_the_next_import_corrects_misread_servers_and_says_so():
    stored = read_catalogue(FOLDER / "catalogue.json")
    before = by_number(stored)
    assert (before["S-ROLE"].roles, before["S-RAILS"].kind) == (("backup",), "rails")
    assert "nvme" in before["S-BAYS"].bays[0].interfaces
    corrected, report, _ = import_price_list(FOLDER / "list.csv", stored, DAY, mapping=PriceMapping(supplier="list"))
    after = by_number(corrected)
    assert after["S-ROLE"].roles == ("compute", "backup")
    assert after["S-RAILS"].bay_count == 8
    assert after["S-BAYS"].bays[0].interfaces == ("sata", "sas")
    assert after["S-EDITED"].bays == before["S-EDITED"].bays
    assert [part.number for part in corrected.accessories] == ["A-RAILS"]
    kinds = {problem.part: problem.kind for problem in report.problems}
    assert kinds == {**dict.fromkeys(("S-ROLE", "S-RAILS", "S-BAYS"), "corrected"), "S-EDITED": "contradiction"}
    assert "corrected from “Backup server, 16 NVMe bays” to “Node or backup server, 16 NVMe bays”" in printed(report)
    again, report, _ = import_price_list(FOLDER / "list.csv", corrected, DAY, mapping=PriceMapping(supplier="list"))
    assert by_number(again) == after
    assert "corrected" not in printed(report)


def test_what_the_seller_sets_stays_even_if_it_is_the_value_of_the_example(tmp_path):
    catalogue = import_price_list(
        FOLDER / "list.csv", read_catalogue(FOLDER / "catalogue.json"), DAY, mapping=PriceMapping(supplier="list")
    ).catalogue
    example_bays = tuple(map(dict, bundled_catalogue().parts["sr645-v3"].bays))
    edits = {"S-ROLE": {"roles": ("backup",)}, "S-BAYS": {"bays": example_bays}}
    for number, values in edits.items():
        part = by_number(catalogue)[number]
        catalogue = change_part(catalogue, part.id, sketch_of(part, "platforms").with_values(values), DAY, ENGLISH)
    catalogue = edit_part(catalogue, by_number(catalogue)["S-RAILS"].id, "includes", (), DAY, ENGLISH)
    write_catalogue(catalogue, tmp_path / "own.json")
    again = import_price_list(
        FOLDER / "list.csv", read_catalogue(tmp_path / "own.json"), DAY, mapping=PriceMapping(supplier="list")
    ).catalogue
    assert by_number(again) == by_number(catalogue)


def test_a_role_that_is_entered_for_a_row_outlasts_the_next_list(tmp_path):
    catalogue, report, _ = load_row(tmp_path, SAS_SERVER, 5900, part_data={"GEN-0": {"roles": "compute"}})
    assert "taken for “Node, 10 SAS/SATA bays”" in printed(report)
    assert by_number(load_row(tmp_path, SAS_SERVER, 6000, catalogue).catalogue)["GEN-0"].roles == ("compute",)


def test_bays_without_an_interface_are_assumed(tmp_path):
    report = load_row(tmp_path, "ThinkSystem SR645 V3 Server, 1U, 10x 2.5in", 5900).report
    assert "10 NVMe/SAS/SATA bays (assumed)" in printed(report)


def test_a_slipped_digit_is_imported_only_once_it_is_confirmed(tmp_path):
    assert load_row(tmp_path, SAS_SERVER, 590).report.taken == 0
    assert load_row(tmp_path, SAS_SERVER, 590, confirmed=("GEN-0",)).report.taken == 1


def test_an_accessory_that_may_be_a_server_starts_unticked(tmp_path):
    report = load_row(tmp_path, "PowerEdge R760 2U, rails", 4200).report
    assert report.taken == 0
    assert "this may be a whole server" in printed(report)


@pytest.mark.parametrize(
    "text", ["UCS C240 M7 Rack w/o CPU, 2U", "Supermicro Hyper SYS-121H-TNR (NVMe)", "SYS-621BT 2U"]
)
def test_a_model_without_bays_is_a_server(text):
    assert describe_part(text).kind == "server"


def test_a_product_without_a_manufacturer_number_is_sold_under_its_own_name(tmp_path):
    catalogue = bundled_catalogue()
    for maker, name in (("Kioxia", "CD8-R"), ("Solidigm", "D7-P5520")):
        path = tmp_path / f"{maker}.csv"
        row = f"{maker[0]}-1;{name} 3.84 TB NVMe U.2 SSD;{maker};{len(maker) * 300}"
        path.write_text(f"Article;Description;Manufacturer;Selling price\n{row}\n", encoding="utf-8")
        catalogue = import_price_list(path, catalogue, DAY, accept=True).catalogue
    own = {drive.full_name: drive.price.net for drive in catalogue.drives if drive.price.is_own}
    assert own == {"Kioxia CD8-R 3.84 TB NVMe U.2 SSD": 1800, "Solidigm D7-P5520 3.84 TB NVMe U.2 SSD": 2400}
