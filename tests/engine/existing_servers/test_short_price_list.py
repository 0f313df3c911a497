"""Servers that the user keeps stay, also if the seller's price list has nothing to upgrade them with."""

import pytest

from tests.support.changing_prices import BUNDLED, sizer_of, with_own_prices
from tests.support.deals import deal_of
from tests.support.features import HOST

pytestmark = pytest.mark.slow


def sizer_without_parts_for_old_servers():
    """Return a sizer whose DDR4 modules and Intel processors have only example prices."""
    return sizer_of(with_own_prices(BUNDLED, lambda part: None if "ddr4" in part.id or "xeon" in part.id else 100))


def test_example_modules_complete_the_upgrade_and_block_a_binding_offer():
    hosts = [{**HOST, "count": 3, "memory": "256 GiB", "memory_modules": 8}]
    existing = {"existing__servers": hosts, "existing__keep_nodes": True, "existing__hypervisor": "vmware"}
    deal = deal_of(50, sizer=sizer_without_parts_for_old_servers(), **existing)
    assert (deal.design.retained_nodes, deal.design.node_count) == (3, 3)
    offer = deal.terms(mode="binding").offer
    without_price = [line.part for line in offer.lines if line.counted and offer.has_example_price(line)]
    assert any("ddr4" in part for part in without_price)
    assert not offer.sendable
