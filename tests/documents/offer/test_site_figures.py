"""Capacity and power are stated per site, because sites share neither."""

from dataclasses import replace

import pytest

from tests.support.documents.blocks import prerequisites
from tests.support.examples import example_offer
from tests.support.flow.configurator import example, size
from wizard.documents.offer.site_figures import describe_site_capacity, sites_by_capacity
from wizard.model.inputs.answers import with_answer
from wizard.model.results.pools import describe_room

pytestmark = pytest.mark.slow


def test_a_fleet_states_its_smallest_and_largest_site_instead_of_the_sum():
    offer = example_offer("fleet")
    smallest, *_, largest = sites_by_capacity(offer.design)
    text = str(describe_site_capacity(offer.design))
    assert f"{describe_room(smallest.design.storage)} ({smallest.site})" in text
    assert f"{describe_room(largest.design.storage)} (Headquarters)" in text
    assert str(describe_room(offer.design.storage)) not in text


def test_equal_sites_state_one_capacity():
    design = example_offer("fleet").design
    site = design.per_site[-1]
    text = describe_site_capacity(replace(design, per_site=(site, replace(site, site="Other"))))
    assert str(text) == f"Each site has its own storage, with room for about {describe_room(site.design.storage)}."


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
