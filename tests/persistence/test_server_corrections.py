"""A seller's catalogue gets the corrections of the bundled servers, and keeps the seller's own values."""

import json

import pytest

from tests.support.days import DAY
from tests.support.offers.sent_examples import RELEASES
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue, catalogue_of, read_catalogue, write_catalogue
from wizard.persistence.server_corrections import Correction, bundled_corrections, with_corrections
from wizard.prices.catalogue.part_edits import change_part, remove_part
from wizard.prices.parts.part_sketches import sketch_of

LAST = RELEASES / "f94c7046" / "catalogue.json"
"""The last catalogue without a version."""
VERSION_1 = RELEASES / "ca9aae99" / "catalogue.json"
VERSION_2 = RELEASES / "e61b7aa7" / "catalogue.json"
DATA = (
    "bays",
    "boot",
    "pcie_slots",
    "ocp_slots",
    "sata_ports",
    "maximum_cpu_watts",
    "onboard_ports",
    "module_sizes",
    "gpu_limits",
    "edge",
    "estimated",
)
TEN_BAYS = [{"form": "2.5in", "count": 10, "interfaces": ["nvme", "sata", "sas"]}]
every_release = pytest.mark.parametrize(
    "path", sorted(RELEASES.glob("*/catalogue.json")), ids=lambda path: path.parent.name
)


def with_edited_server(source, path, server_id, **values):
    stored = json.loads(source.read_bytes())
    next(server for server in stored["platforms"] if server["id"] == server_id).update(values)
    path.write_text(json.dumps(stored), encoding="utf-8")
    return path


@every_release
def test_every_earlier_catalogue_gets_todays_data_and_keeps_its_prices(path):
    bundled = bundled_catalogue().parts
    opened = catalogue_of(path).parts
    for stored in read_catalogue(path).platforms:
        assert opened[stored.id].price == stored.price
        if stored.id in bundled:
            for field in DATA:
                assert getattr(opened[stored.id], field) == getattr(bundled[stored.id], field), (stored.id, field)


def test_an_edited_value_stays_and_is_no_estimate(tmp_path):
    bays = [{"form": "2.5in", "count": 4, "interfaces": ["sata"]}]
    path = with_edited_server(LAST, tmp_path / "own.json", "dl145-g11", bays=bays)
    server = catalogue_of(path).parts["dl145-g11"]
    assert (server.bay_count, server.boot, server.estimated) == (4, "none", ("slots",))
    assert "2 NVMe" not in server.short_name


def test_an_earlier_value_that_is_entered_after_the_correction_stays(tmp_path):
    path = tmp_path / "own.json"
    write_catalogue(catalogue_of(LAST), path)
    assert catalogue_of(path).parts["sr250-v3"].pcie_slots == 1
    with_edited_server(path, path, "sr250-v3", pcie_slots=2)
    assert catalogue_of(path).parts["sr250-v3"].pcie_slots == 2


def after_next_version(catalogue, server_id, **values):
    """Return a catalogue as a future release reads it, which has changed some values of a bundled server."""
    bundled = bundled_catalogue()
    before = bundled.parts[server_id]
    earlier = {name: [value] for name, value in before.model_dump(mode="json", include=set(values)).items()}
    correction = Correction(bundled.server_data_version + 1, {server_id: earlier})
    servers = tuple(server.model_copy(update=values) if server is before else server for server in bundled.platforms)
    future = bundled.replaced({"platforms": servers}, server_data_version=correction.version)
    return with_corrections(catalogue, future, (*bundled_corrections(), correction))


def test_each_version_has_its_record():
    versions = [correction.version for correction in bundled_corrections()]
    assert versions == list(range(1, bundled_catalogue().server_data_version + 1))


@pytest.mark.parametrize("source", [VERSION_1, VERSION_2], ids=["1", "2"])
def test_a_correction_is_not_repeated_over_what_the_seller_has_checked(source, tmp_path):
    path = with_edited_server(source, tmp_path / "own.json", "sr630-v4", bays=TEN_BAYS)
    with_edited_server(path, path, "sr635-v3", pcie_slots=5, gpu_limits=[])
    with_edited_server(path, path, "r360", onboard_ports=[])
    with_edited_server(path, path, "r770", estimated=[])
    parts = catalogue_of(path).parts
    assert parts["sr630-v4"].bay_count == 10
    assert (parts["sr635-v3"].pcie_slots, parts["sr635-v3"].gpu_limits) == (5, ())
    assert parts["r360"].onboard_ports == ()
    assert parts["r770"].estimated == ()
    assert parts["am5-1u"].onboard_ports, "version 2 has added them"


@every_release
def test_edits_after_an_update_outlast_the_next_version(path, tmp_path):
    own = tmp_path / "own.json"
    write_catalogue(remove_part(catalogue_of(path), "dl20-g11"), own)
    stored = json.loads(own.read_bytes())
    for server in stored["platforms"]:
        server.update(bays=TEN_BAYS, pcie_slots=5, estimated=[], onboard_ports=[], gpu_limits=[], module_sizes=[])
    for subscription in stored["subscriptions"]:
        subscription["tickets"] = ""
    own.write_text(json.dumps(stored), encoding="utf-8")
    saved = read_catalogue(own)
    assert catalogue_of(own).parts == saved.parts
    updated = after_next_version(saved, "r360", rack_units=2)
    assert updated.parts == saved.parts | {"r360": saved.parts["r360"].model_copy(update={"rack_units": 2})}
    assert updated.server_data_version == saved.server_data_version + 1


@pytest.mark.parametrize(("estimated", "slots"), [(["slots"], 1), ([], None)], ids=["estimated", "unticked"])
def test_a_later_correction_changes_an_estimate_but_no_checked_value(estimated, slots, tmp_path):
    saved = read_catalogue(with_edited_server(VERSION_1, tmp_path / "own.json", "r7715", estimated=estimated))
    server = after_next_version(saved, "r7715", pcie_slots=1).parts["r7715"]
    assert server.pcie_slots == (slots or saved.parts["r7715"].pcie_slots)
    assert server.estimated == tuple(estimated)


def test_a_later_version_changes_only_the_estimates_that_it_adds_or_confirms(tmp_path):
    saved = read_catalogue(with_edited_server(VERSION_2, tmp_path / "own.json", "r7715", estimated=["boot", "slots"]))
    server = after_next_version(saved, "r7715", estimated=("bays", "slots", "memory")).parts["r7715"]
    assert server.estimated == ("slots", "memory")


def test_the_form_records_an_unticked_estimate_as_entered():
    bundled = bundled_catalogue()
    sketch = sketch_of(bundled.parts["r770"], "platforms").with_values({"estimated": ("bays", "nvme_bays")})
    assert change_part(bundled, "r770", sketch, DAY, ENGLISH).parts["r770"].entered == ("boot",)
