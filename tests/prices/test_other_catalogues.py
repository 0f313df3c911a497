"""A draft keeps its prices with a catalogue in which its parts have other IDs."""

from dataclasses import replace

import pytest

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of
from wizard.model.labels.names import short_name
from wizard.model.parts.configuration import map_components
from wizard.model.parts.counterparts import listed_part
from wizard.model.parts.price_mapping import PriceMapping
from wizard.persistence.projects import write_project
from wizard.prices.price_lists.price_list_import import import_price_list

DISK = "Exempla Enterprise X18 18TB SATA 3.5in 7200 HDD"
REORDERED = "Exempla Enterprise X18 HDD 18 TB SATA 3.5in 7200"
REWORDED = "Enterprise hard disk 18TB SATA 3.5in 7200rpm"


@pytest.fixture
def catalogue_of(tmp_path):
    def imported(*rows, heading="Part number"):
        lines = [f"{heading},Description,Purchase price", *(",".join(map(str, row)) for row in rows)]
        path = tmp_path / "prices.csv"
        path.write_text("\n".join(lines), encoding="utf-8")
        catalogue, *_ = import_price_list(path, SIZER.catalogue, DAY, (), PriceMapping(markup_percent=15), accept=True)
        return catalogue

    return imported


def own_disk(catalogue):
    return next(drive for drive in catalogue.drives if drive.id not in SIZER.catalogue.parts)


def without_number(part):
    return part.specification.model_copy(update={"supplier_digest": ""})


@pytest.mark.parametrize("heading", ["Part number", "Manufacturer part number"])
def test_the_part_number_finds_a_reworded_row(catalogue_of, heading):
    stored = own_disk(catalogue_of(("EX18-A1", DISK, 390), heading=heading)).specification
    other = catalogue_of(("EX18-B2", REORDERED, 300), ("ex18-a1", REWORDED, 410), heading=heading)
    assert listed_part(other, stored).price.purchase_net == 410


def test_a_suppliers_number_is_not_stored_in_the_clear_and_needs_the_same_data(catalogue_of):
    stored = own_disk(catalogue_of(("SUP-4711", DISK, 390))).specification
    assert "4711" not in stored.model_dump_json()
    assert listed_part(catalogue_of(("SUP-4711", REWORDED.replace("18TB", "22TB"), 410)), stored) is None


def test_a_stored_part_without_a_number_needs_one_part_with_its_words_or_its_number(catalogue_of):
    stored = without_number(own_disk(catalogue_of(("EX18-A1", DISK, 390))))
    assert listed_part(catalogue_of(("EX18-A1", REORDERED, 410)), stored).price.purchase_net == 410
    assert listed_part(catalogue_of(("EX18-A1", REWORDED, 410)), stored) is None
    twin = "Exempla HDD Enterprise X18 18TB SATA 3.5in 7200"
    assert listed_part(catalogue_of(("EX18-A1", REORDERED, 410), ("EX18-A2", twin, 420)), stored) is None
    numbered = without_number(own_disk(catalogue_of(("X", f"{DISK} (EX18-A1)", 390))))
    assert listed_part(catalogue_of(("EX18-A1", REWORDED, 410)), numbered).price.purchase_net == 410


def test_the_same_words_do_not_outrank_another_manufacturers_number(catalogue_of):
    heading = "Manufacturer part number"
    stored = own_disk(catalogue_of(("EX18-A1", DISK, 390), heading=heading)).specification
    assert listed_part(catalogue_of(("EX18-SED", REORDERED, 410), heading=heading), stored) is None


@pytest.mark.slow
def test_a_draft_is_priced_with_its_margin_and_the_terminal_names_what_is_not(catalogue_of, tmp_path):
    january = catalogue_of(("EX18-A1", DISK, 390))
    disk = own_disk(january)
    deal = deal_of(30, sizer=replace(SIZER, catalogue=january)).fix_backup().terms(margin_percent=20)

    def with_disk(component):
        is_disk = getattr(component.part, "kind", "") == "hdd"
        return component.changed(part=disk.specification) if is_disk else component

    deal.apply(deal.project.model_copy(update={"configuration": map_components(deal.hardware, with_disk)}))
    deal.use_prices(replace(SIZER, catalogue=catalogue_of(("EX18-A1", REWORDED, 400))))
    assert {line.unit_net for line in deal.offer.lines if line.part == disk.id} == {500}
    assert deal.assessment.offer_total_net == deal.total

    path = tmp_path / "draft.rackwright"
    write_project(deal.project, path)
    assert f"Not in the total: {DISK}" in run_command("quote", path, "--out", tmp_path, "--formats", "csv").stderr
    assert f"priced on request: {short_name(DISK)}" in " ".join(run_command("size", path).stdout.split())
