"""A seller's catalogue gets the corrections of the bundled servers, and keeps the seller's own values."""

import json

import pytest

from tests.support.offers.sent_examples import RELEASES
from wizard.persistence.catalogues import bundled_catalogue, catalogue_of, read_catalogue, write_catalogue

LAST = RELEASES / "f94c7046" / "catalogue.json"
DATA = ("bays", "boot", "pcie_slots", "ocp_slots", "sata_ports", "maximum_cpu_watts", "onboard_ports", "estimated")


def with_edited_server(source, path, server_id, **values):
    stored = json.loads(source.read_bytes())
    next(server for server in stored["platforms"] if server["id"] == server_id).update(values)
    path.write_text(json.dumps(stored), encoding="utf-8")
    return path


@pytest.mark.parametrize("path", sorted(RELEASES.glob("*/catalogue.json")), ids=lambda path: path.parent.name)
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
