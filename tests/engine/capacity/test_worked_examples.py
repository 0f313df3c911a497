"""The source's four worked clusters: usable capacity equals its safe data less the metadata reserve."""

import pytest

from tests.support.drives import drive_bytes
from wizard.engine.capacity.ceph_failure_bounds import CopyPlacement, bound_after_host_loss
from wizard.engine.capacity.layout import calculate_layout_capacity
from wizard.model.results.layout import LAYOUT_ADAPTER
from wizard.model.values.units import TIB, parse_size
from wizard.persistence.rulebook import bundled_rulebook

FOUR_TIB = parse_size("4 TiB")
CLUSTERS = {
    # The source tried one drive of three hosts (0.92); the worst of all drives leaves 0.88.
    "A: 3 x 4 x 3.84 TB": ([[drive_bytes("3.84")] * 4] * 3, {"kind": "replicated"}, 8.7 * 0.88 / 0.92),
    "B: 10/10/10/20": ([[parse_size("5 TiB")] * number for number in (2, 2, 2, 4)], {"kind": "replicated"}, 6.9),
    "C: 6 x 4 x 4, 4+2": ([[FOUR_TIB] * 4] * 6, {"kind": "erasure", "data": 4, "coding": 2}, 39.7),
    "D: 4 x 4 x 4": ([[FOUR_TIB] * 4] * 4, {"kind": "replicated"}, 12.2),
}


def cluster_capacity(hosts, pool):
    layout = LAYOUT_ADAPTER.validate_python(
        {
            "format": "rackwright-layout/1",
            "storage": "ceph",
            "pool": pool,
            "hosts": [{"name": str(number), "osds": osds} for number, osds in enumerate(hosts)],
        }
    )
    return calculate_layout_capacity(layout, bundled_rulebook())


@pytest.mark.parametrize("name", CLUSTERS)
def test_usable_capacity_matches_published_safe_data(name):
    hosts, pool, safe = CLUSTERS[name]
    reserve = 1 - float(bundled_rulebook()("ceph.capacity.bluestore_reserve"))
    assert cluster_capacity(hosts, pool).usable_bytes / TIB == pytest.approx(safe * reserve, abs=0.06)


LIMITS = [
    ([[FOUR_TIB] * 4] * 2, 3, "too few hosts: a block needs 3 at 1 site, one per replica; 2 remain"),
    # With one host per copy, the other drive in the same host takes all the data
    (
        [[FOUR_TIB] * 2] * 5,
        5,
        "when a drive fails, its data must fit on the other drives in the same host (at most 4 TiB). A failed host’s "
        "replicas are not rebuilt until it is repaired or replaced",
    ),
    # After losing a 4 TiB drive, 16 TiB remain for three copies
    ([[FOUR_TIB, TIB]] * 4, 3, "the loss of a drive, whose data must fit on the others (at most 5.33 TiB)"),
    # 19 hosts of 40 TiB
    ([[FOUR_TIB] * 10] * 20, 3, "the loss of a host, whose data must fit on the others (at most 253.33 TiB)"),
]


@pytest.mark.parametrize(("hosts", "copies", "limit"), LIMITS)
def test_limiting_factor_is_named(hosts, copies, limit):
    assert str(cluster_capacity(hosts, {"kind": "replicated", "copies": copies}).limited_by) == limit


def test_the_reserve_is_for_the_largest_host():
    """Without one 32 TB host, 80 TB remain. The other large host holds one copy, and 48 TB the other two."""
    small, large = (16 * 10**12,), (32 * 10**12,)
    hosts = (small, large, small, large, small)
    assert bound_after_host_loss([hosts], CopyPlacement(copies=3, per_site=3), failures=1) == 24 * 10**12
