"""Power is stated per site, because sites do not share it."""

import pytest

from tests.support.documents.blocks import prerequisites
from tests.support.examples import example_offer
from tests.support.offers.configurator import example, size
from wizard.model.inputs.answers import with_answer

pytestmark = pytest.mark.slow


def test_each_site_of_a_stretch_cluster_supplies_its_own_power():
    offer = example_offer("two-sites")
    power = offer.design.power
    rows = prerequisites(offer)
    first, second, witness = power.sites
    assert first.maximum_watts >= second.maximum_watts > witness.maximum_watts > 0
    # Each site is rounded up.
    assert 0 <= sum(site.maximum_watts for site in power.sites) - power.maximum_watts < len(power.sites)
    for site in power.sites:
        cells = next(cells for names, cells in rows.items() if site.site in names)
        assert any(f"{site.maximum_watts:,} W" in cell for cell in cells)
    assert "Power and cooling, all sites" not in rows


def test_one_site_has_only_the_total():
    assert size(example()).chosen.power.sites == ()


def test_an_off_site_backup_server_draws_its_power_at_the_second_site():
    design = size(with_answer(example("two-sites"), "preferences.topology", "hci-ceph")).chosen
    first, *_, last = design.power.sites
    assert first.maximum_watts > last.maximum_watts > 0
    assert 0 <= sum(site.maximum_watts for site in design.power.sites) - design.power.maximum_watts <= 2
