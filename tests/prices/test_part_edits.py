"""Manual catalogue edits: consistent amounts, updated sources, and an untouched bundled catalogue."""

from datetime import date
from decimal import Decimal

import pytest
from pydantic import ValidationError

from tests.support.days import DAY
from wizard.flow.sizing import bundled_sizer, own_sizer
from wizard.model.labels.names import PART_GROUP_LABELS
from wizard.model.parts.catalogue import Catalogue
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.persistence import files
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue, with_price_levels
from wizard.persistence.faults import FileFault, SaveFault
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project
from wizard.persistence.settings import FOLDER_VARIABLE, read_settings
from wizard.prices.catalogue.part_edits import copy_part, edit_part, part_group_name, remove_part
from wizard.prices.catalogue.service import CatalogueService
from wizard.prices.price_lists.price_list_import import apply_price_list

BUNDLED = bundled_catalogue()
PART = "epyc-4245p"
D = Decimal


@pytest.fixture(autouse=True)
def _own_settings(monkeypatch, tmp_path):
    monkeypatch.setenv(FOLDER_VARIABLE, str(tmp_path / "settings"))


def edit_field(catalogue: Catalogue, field: str, value: object, part_id: str = PART) -> Catalogue:
    return edit_part(catalogue, part_id, field, value, DAY, ENGLISH)


def test_entered_price_is_marked_manual_and_the_rest_stay_indicative():
    catalogue = edit_field(BUNDLED, "net", D("321.00"))
    price = catalogue.parts[PART].price
    assert (price.net, price.source, price.date, price.confidence) == (D("321.00"), "entered manually", DAY, "A")
    assert not price.indicative
    assert not catalogue.indicative
    assert catalogue.label == "Custom prices as of 22 November 2026"
    others = [part for part in catalogue.parts.values() if part.id != PART]
    assert all(part.price.indicative for part in others)
    assert edit_part(BUNDLED, PART, "net", D(1), DAY, language("de")).parts[PART].price.source == "manuell eingetragen"


def test_list_price_discount_and_purchase_price_stay_consistent():
    catalogue = edit_field(edit_field(BUNDLED, "list_net", D("1000.00")), "discount_percent", D("20"))
    price = catalogue.parts[PART].price
    assert (price.list_net, price.discount_percent, price.purchase_net) == (D("1000.00"), D("20"), D("800.00"))
    assert price.net == BUNDLED.parts[PART].price.net, "what is asked for the part is another matter"
    assert edit_field(catalogue, "list_net", D("500.00")).parts[PART].price.purchase_net == D("400.00")
    other = edit_field(catalogue, "purchase_net", D("750.00")).parts[PART].price
    assert (other.purchase_net, other.discount_percent) == (D("750.00"), None)


@pytest.mark.parametrize(
    ("field", "value", "words"),
    [
        ("net", D(10) ** 9, "too high for a price"),
        ("valid_until", date(2020, 1, 1), "cannot expire before its start date"),
        ("source", "  ", "must have a source"),
        ("name", "", "must have a name"),
    ],
)
def test_a_contradiction_is_refused(field, value, words):
    with pytest.raises(InputFault, match=words):
        edit_field(BUNDLED, field, value)


@pytest.mark.parametrize(("field", "value"), [("net", None), ("net", D(-1)), ("discount_percent", D(101))])
def test_invalid_values_raise_a_validation_error(field, value):
    with pytest.raises(ValidationError):
        edit_field(BUNDLED, field, value)


def test_entering_an_amount_renews_an_expired_price():
    old = edit_field(BUNDLED, "date", date(2020, 1, 1))
    old = edit_field(old, "valid_until", date(2020, 2, 1))
    assert edit_field(old, "net", D(5)).parts[PART].price.valid_until == date(2026, 12, 22)


@pytest.mark.parametrize("name", ["<b>&=\u202e🚀", "x" * 10_000, "=cmd()"])
def test_arbitrary_part_name_survives_saving(name, tmp_path):
    catalogue, copy_id = copy_part(edit_field(BUNDLED, "name", name), PART, DAY, ENGLISH)
    path = CatalogueService().save_as(catalogue, tmp_path / "own.json").path
    assert read_catalogue(path) == catalogue
    assert catalogue.parts[copy_id].name == f"{name} (copy)"


def test_copy_is_inserted_after_its_part_and_can_be_removed():
    catalogue, copy_id = copy_part(BUNDLED, PART, DAY, ENGLISH)
    ids = [part.id for part in catalogue.cpus]
    assert ids[ids.index(PART) + 1] == copy_id == f"{PART}-own"
    assert copy_part(catalogue, PART, DAY, ENGLISH)[1] == f"{PART}-own-2"
    assert part_group_name(catalogue, copy_id) == "cpus"
    assert set(remove_part(catalogue, copy_id).parts) == set(BUNDLED.parts)


def test_an_unavailable_part_is_not_used_in_the_design(tmp_path):
    project = read_project(files.Path("tests/data/deals/branch-shop.json"))
    assessment = bundled_sizer().size(project, DAY, depth="offered")
    used = next(line.part for line in assessment.best.design.bill if line.part in {cpu.id for cpu in BUNDLED.cpus})
    catalogue = edit_field(BUNDLED, "available", False, used)
    path = CatalogueService().save_edits(catalogue, None).path
    resized = own_sizer().size(project, DAY, depth="offered")
    assert used not in {line.part for line in resized.best.design.bill}
    assert used in read_catalogue(path).parts, "it keeps its place in the list"


def test_every_part_group_has_a_label():
    assert set(PART_GROUP_LABELS) == set(BUNDLED.groups)


def test_service_switches_between_the_saved_and_the_bundled_catalogue(tmp_path):
    calls = []
    service = CatalogueService(lambda: calls.append(1))
    assert (service.active_path, service.read_active()[0]) == (None, BUNDLED)
    catalogue = with_price_levels(edit_field(BUNDLED, "net", D("321.00")))
    assert service.save_edits(catalogue, None).path == service.default_path == tmp_path / "settings" / "catalogue.json"
    assert own_sizer().catalogue == catalogue == service.read_active()[0]
    assert service.activate_catalogue(None) == (BUNDLED, None)
    assert own_sizer().catalogue == BUNDLED
    assert service.activate_catalogue(service.default_path)[0] == catalogue, "the own one was not lost"
    assert len(calls) == 3


def test_a_change_to_the_bundled_catalogue_never_replaces_one_that_was_turned_off():
    service = CatalogueService()
    own = edit_field(BUNDLED, "net", D("321.00"))
    first = service.save_edits(own, None).path
    service.activate_catalogue(None)
    paths = {service.change_active(lambda read, net=net: edit_field(read, "net", D(net))).path.name for net in (1, 2)}
    assert paths == {"catalogue1.json"}
    assert read_catalogue(first) == with_price_levels(own)


def test_a_full_disk_leaves_the_active_catalogue_unchanged(monkeypatch):
    service = CatalogueService()
    first = edit_field(BUNDLED, "net", D("321.00"))
    origin = service.save_edits(first, None)

    def raise_disk_full(*_):
        raise OSError(28, "No space left on device")

    with monkeypatch.context() as patch:
        patch.setattr(files.os, "fsync", raise_disk_full)
        with pytest.raises(SaveFault, match="No space left"):
            service.save_edits(edit_field(first, "net", D("1.00")), origin)
    assert service.read_active()[0] == with_price_levels(first)


def test_a_catalogue_that_cannot_be_read_is_not_used(tmp_path):
    broken = tmp_path / "broken.json"
    broken.write_text('{"format": "rackwright-catalogue/1"}', encoding="utf-8")
    service = CatalogueService()
    with pytest.raises(FileFault):
        service.activate_catalogue(broken)
    assert read_settings().catalogue is None


def test_price_list_is_previewed_and_its_mapping_is_saved(tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("SKU;Dealer price;UVP;Farbe\nepyc-4245p;100;150;rot\nam5-1u;1200;1800;blau\n", encoding="utf-8")
    service = CatalogueService()
    price_list = service.open_list(path, BUNDLED)
    assert price_list.headings == ("SKU", "Dealer price", "UVP", "Farbe")
    assert price_list.proposed.columns == {"part": "SKU", "list": "UVP", "purchase": "Dealer price"}
    assert not price_list.remembered
    chosen = price_list.proposed.model_copy(update={"columns": {"part": "SKU", "purchase": "Dealer price"}})
    catalogue, report = apply_price_list(BUNDLED, service.read_list(price_list, chosen, BUNDLED, DAY), DAY)
    assert catalogue.parts[PART].price.list_net is None
    assert [(price.row, price.id) for price in report.prices] == [(2, PART), (3, "am5-1u")]
    service.save_mapping(chosen)
    reopened = service.open_list(path, BUNDLED)
    assert reopened.remembered
    assert reopened.proposed.columns == chosen.columns, "a column that was left out stays out"
    with pytest.raises(FileFault, match="no part number column was found: assign one"):
        service.read_list(price_list, chosen.model_copy(update={"columns": {"purchase": "Dealer price"}}), BUNDLED, DAY)
