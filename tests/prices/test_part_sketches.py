"""New parts from descriptions, and the checks of technical data."""

import json

import pytest

from tests.support.days import DAY
from wizard.cli.schemas import schema_text
from wizard.model.parts.catalogue import Part
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.catalogue.part_edits import change_part
from wizard.prices.parts.described_parts import sketch_part
from wizard.prices.parts.field_labels import FIELD_LABELS, field_label
from wizard.prices.parts.part_sketches import PART_MODELS, sketch_of

CATALOGUE = bundled_catalogue()


def test_every_bundled_part_survives_the_form():
    for group, parts in CATALOGUE.groups.items():
        assert PART_MODELS[group].model_fields.keys() - Part.model_fields.keys() - {"label"} <= FIELD_LABELS.keys()
        for part in parts:
            draft = sketch_of(part, group).with_values({"price": part.price})
            assert (draft.errors(), draft.build(part.id)) == ({}, part)


def test_a_message_can_name_every_field_of_a_part():
    labels = {name: str(field_label(name, model)) for model in PART_MODELS.values() for name in model.model_fields}
    assert (labels["sold_as"], labels["class_id"]) == ("Actual product", "“class_id”")


@pytest.mark.parametrize(
    ("text", "values", "missing"),
    [
        ("AMD EPYC 9254 24C 200W 2.9GHz", {"name": "EPYC 9254", "threads": 48, "family": "SP5-9004"}, set()),
        (
            "Intel Xeon Gold 6526Y 16C 195W 2.8GHz",
            {"vendor": "Intel", "name": "Xeon Gold 6526Y", "threads": 32, "family": "LGA4677-5th"},
            set(),
        ),
        ("24GB RDIMM 5600MT/s", {"type": "DDR5 RDIMM", "mts": 5600}, set()),
        ("2.4TB 10K SAS HDD 2.5in", {"kind": "hdd", "bytes": 2400 * 10**9}, set()),
        ("2TB NVMe U.2 SSD", {"kind": "nvme"}, {"power_loss_protection"}),
        (
            "Example Barebone, 1U, 1x SP5, 10x 2.5in",
            {"sockets": 1, "rack_units": 1, "memory_type": "DDR5 RDIMM"},
            {"dimm_slots", "bays", "pcie_slots", "ocp_slots", "cpu_families"},
        ),
    ],
)
def test_only_missing_facts_are_asked(text, values, missing):
    draft = sketch_part(text, CATALOGUE)
    assert {name: draft.values[name] for name in values} == values
    assert set(draft.missing) == missing


@pytest.mark.parametrize(
    ("part", "group", "values", "message"),
    [
        ("sr645-v3", "platforms", {"sockets": 0}, "more than 0"),
        ("sr645-v3", "platforms", {"dimm_slots": 23}, "same number of memory slots"),
        ("sr645-v3", "platforms", {"bays": ()}, "at least one entry"),
        ("sr645-v3", "platforms", {"vendor": " "}, "a value is required"),
        ("epyc-9255", "cpus", {"threads": 12}, "one thread per core"),
        ("nic-1g-4", "adapters", {"ports": {"count": 2, "gbps": None, "connector": "RJ45"}}, "a value is required"),
    ],
)
def test_errors_name_their_field(part, group, values, message):
    errors = sketch_of(CATALOGUE.parts[part], group).with_values(values).errors()
    assert errors.keys() == values.keys()
    assert message in str(*errors.values())


def test_catalogue_schema():
    assert "sockets" in json.loads(schema_text("catalogue"))["$defs"]["Platform"]["required"]


def test_a_server_value_that_the_seller_enters_or_unticks_is_no_longer_estimated():
    server = CATALOGUE.parts["dl145-g11"]
    assert server.estimated == ("bays", "nvme_bays", "slots")
    draft = sketch_of(server, "platforms").with_values({"pcie_slots": 2, "estimated": ("bays", "slots")})
    assert change_part(CATALOGUE, server.id, draft, DAY, ENGLISH).parts[server.id].estimated == ("bays",)
