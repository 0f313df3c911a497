"""A 25 Gbit/s port also runs a 10 Gbit/s link, unless its card has one speed and needs the other."""

from collections import Counter

import pytest

from wizard.model.parts.port_types import lacking_links, running_types
from wizard.persistence.catalogues import bundled_catalogue

PARTS = bundled_catalogue().parts
TEN, ONE_SPEED, FLEXIBLE = (PARTS[name] for name in ("nic-10g-2-sfp", "nic-25g-2-bcm", "nic-25g-2-cx6lx"))


@pytest.mark.parametrize(
    ("cards", "slow", "fast", "speeds", "lacking"),
    [
        ([TEN, FLEXIBLE], 2, 2, [[10, 10], [25, 25]], 0),
        ([FLEXIBLE] * 2, 2, 2, [[10, 25], [10, 25]], 0),
        ([ONE_SPEED] * 2, 2, 2, [[25, 25], [10, 10]], 0),
        ([ONE_SPEED] * 3, 2, 2, [[25, 25], [25, 25], [10, 10]], 0),
        ([ONE_SPEED] * 4, 2, 2, [[25, 25], [25, 25], [10, 10], [10, 10]], 0),
        ([ONE_SPEED] * 2, 2, 0, [[10, 10], [10, 10]], 0),
        ([ONE_SPEED, FLEXIBLE], 3, 1, [[10, 10], [10, 25]], 0),
        ([ONE_SPEED], 1, 1, [[25, 25]], 1),
        ([TEN], 0, 2, [[10, 10]], 2),
    ],
)
def test_the_speed_of_each_port(cards, slow, fast, speeds, lacking):
    links = Counter({(10, "SFP+"): slow, (25, "SFP28"): fast})
    assert [[gbps for gbps, _ in ports] for ports in running_types(cards, links)] == speeds
    assert lacking_links(cards, links).total() == lacking
