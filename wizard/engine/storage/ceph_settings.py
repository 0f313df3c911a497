"""The settings of Ceph that the usable capacity assumes: placement groups, pool shares, balancer and alert."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from fractions import Fraction

from wizard.engine.calculation.formula import Formula
from wizard.engine.calculation.ledger import Ledger
from wizard.model.results.pools import Storage, stated_medium, with_pool_name
from wizard.model.values.text import Text
from wizard.model.values.units import percent_to_share

_PLACEMENT_GROUPS = Formula(
    "2 ** ceil(ln(max(fewest_groups, osds, osds * groups_per_osd * share * tolerance / copies)) / ln(2))"
)
_ALERT = Formula("min(nearfull, ceil(raw_used / raw / balance / percent) * percent)")


def with_ceph_settings(storage: Storage, osds: Mapping[str, int], ledger: Ledger, *, is_uniform: bool) -> Storage:
    """Return Ceph's figures with the settings that they assume.

    Parameters
    ----------
    storage
        The totals with their pools.
    osds
        The number of OSDs of each medium.
    ledger
        Records the calculations.
    is_uniform
        Whether all nodes have the same drives, which the balancer can fill evenly.

    References
    ----------
    Ceph documentation, Placement Groups and PG Calc: about 100 groups per OSD, divided among the pools by their share
    of the data and rounded to a power of two.
    """
    if not storage.pools or not all(pool.nominal_bytes for pool in storage.pools):
        return storage
    by_medium: dict[str, list[Storage]] = {}
    for pool in storage.pools:
        by_medium.setdefault(pool.medium, []).append(pool)
    pools = tuple(
        _with_placement_groups(pool, number, by_medium[pool.medium], osds[pool.medium], len(storage.pools), ledger)
        for number, pool in enumerate(storage.pools, start=1)
    )
    # The ratio applies to all OSDs, so the drives that must stay emptiest set it.
    emptiest = min(by_medium.values(), key=lambda same_medium: _filled_bytes(same_medium) / _raw_bytes(same_medium))
    alert = ledger.record_fraction(
        "storage.nearfull_ratio",
        Text("Fill level of the fullest OSD at the usable capacity"),
        _ALERT,
        "share",
        {
            "raw_used": (int(_filled_bytes(emptiest)), "bytes"),
            "raw": (_raw_bytes(emptiest), "bytes"),
            "percent": (percent_to_share(Fraction(1)), "share"),
        },
        nearfull="ceph.full.nearfull",
        balance="ceph.balance.equal" if is_uniform else "ceph.balance.unequal",
    )
    title = Text("Deviation that the balancer allows")
    deviation = ledger.record_figure(
        "storage.upmap_max_deviation", title, "deviation", "", deviation="ceph.crush.deviation"
    )
    return replace(storage, pools=pools, nearfull_ratio=alert, upmap_max_deviation=deviation)


def _raw_bytes(pools: Sequence[Storage]) -> int:
    return sum(pool.raw_bytes for pool in pools)


def _filled_bytes(pools: Sequence[Storage]) -> Fraction:
    """Return the raw space that some pools take at their usable capacity."""
    return sum((Fraction(pool.raw_bytes * pool.usable_bytes, pool.nominal_bytes) for pool in pools), Fraction(0))


def _with_placement_groups(
    pool: Storage, number: int, on_same_drives: Sequence[Storage], osds: int, pool_count: int, ledger: Ledger
) -> Storage:
    share = Fraction(1)
    if len(on_same_drives) > 1:
        share = _filled_bytes([pool]) / (_filled_bytes(on_same_drives) or 1)
    one_percent = percent_to_share(Fraction(1))
    share = max(round(share, 2), one_percent)
    groups = ledger.record_figure(
        f"storage.placement_groups.{number}",
        with_pool_name(stated_medium(pool) if pool_count > 1 else "", Text("Placement groups")),
        _PLACEMENT_GROUPS,
        "",
        {"osds": (osds, "drives"), "share": (share, "share"), "copies": (pool.copies, "copies")},
        fewest_groups="ceph.crush.placement_groups_fewest",
        groups_per_osd="ceph.crush.placement_groups_per_osd",
        tolerance="ceph.crush.placement_groups_tolerance",
    )
    return replace(pool, placement_groups=groups, drive_share=share)
