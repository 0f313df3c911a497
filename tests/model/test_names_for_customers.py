"""A sentence calls a part by its model or its kind, never by the catalogue's name with its description."""

import re

import pytest

from tests.support.deals import SIZER, deal_of
from wizard.model.labels.part_kinds import name_for_customers

CATALOGUE = SIZER.catalogue
DESCRIPTION = re.compile(r"\d+x |\bclass\b|\(")


@pytest.mark.parametrize(
    ("part_id", "name"),
    [("sw-crs326", "MikroTik CRS326-24S+2Q+RM"), ("sw-s5224f", "Dell PowerSwitch S5224F-ON or equal")],
)
def test_a_part_is_named_by_its_manufacturer_and_model(part_id, name):
    assert str(name_for_customers(CATALOGUE.parts[part_id])) == name


def test_no_name_of_a_server_or_switch_has_the_catalogues_description():
    names = [str(name_for_customers(part)) for part in (*CATALOGUE.platforms, *CATALOGUE.switches)]
    assert not [name for name in names if DESCRIPTION.search(name)]


@pytest.mark.slow
@pytest.mark.parametrize("switch", ["sw-crs326", "sw-crs518"])
def test_no_trade_off_or_finding_for_the_customer_has_a_raw_catalogue_name(switch):
    design = deal_of(60, preferences__topology="hci-ceph").set("switch", switch).design
    sentences = [str(deviation.text) for deviation in design.deviations]
    sentences += [str(finding.text) for finding in design.findings if not finding.seller_only]
    text = " ".join(sentences)
    named = [part for part in design.configuration.parts().values() if str(name_for_customers(part)) in text]
    assert named
    raw_names = [part.name for part in design.configuration.parts().values() if DESCRIPTION.search(part.name)]
    assert not [name for name in raw_names if name in text]
