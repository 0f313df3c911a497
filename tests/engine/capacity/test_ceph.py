"""Ceph capacity: published examples, measured placements and invariants of every layout."""

import itertools
from collections.abc import Sequence
from fractions import Fraction
from math import floor
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.engine.capacity_layouts import RULES, TIB, ceph_layout, evaluate_formula, row_layout
from tests.support.measured import load_measurements
from tests.support.property_runs import example_count
from wizard.engine.capacity import ceph, crush
from wizard.engine.capacity.ceph_failure_bounds import CopyPlacement, exact_capacity_bound
from wizard.model.values.judgement import Level
from wizard.model.values.units import floor_exact

TB = 10**12
SIZES = st.sampled_from([2 * TB, 4 * TB, 8 * TB])


def capacity_figures(layout: Any) -> tuple[int, ...]:
    capacity = ceph.ceph_capacity(layout, RULES)
    return (
        capacity.raw_bytes,
        capacity.nominal_bytes,
        capacity.ideal_bytes,
        capacity.balanced_bytes,
        capacity.nearfull_bytes,
        capacity.usable_bytes,
    )


# --- the bound ------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("capacities", "copies", "expected"),
    [
        ([4, 4, 8], 3, 4),
        ([10, 10, 10, 20], 3, 15),
        ([4, 4, 4, 4, 40], 3, 8),
        ([8, 8, 8, 8, 32, 32], 3, 32),
        ([10, 20, 30], 2, 30),
        ([16, 16], 3, 0),
    ],
)
def test_bound_of_published_shapes(capacities: list[int], copies: int, expected: int) -> None:
    assert ceph.replicated_bound(capacities, copies) == expected


def brute_force_max_blocks(capacities: tuple[int, ...], copies: int) -> int:
    """Return the most blocks that fit, by trying every choice of hosts for each block."""
    free = list(capacities)
    best = 0

    def place_blocks(placed: int, first: int, choices: list[tuple[int, ...]]) -> None:
        nonlocal best
        best = max(best, placed)
        for index in range(first, len(choices)):
            if all(free[host] for host in choices[index]):
                for host in choices[index]:
                    free[host] -= 1
                place_blocks(placed + 1, index, choices)
                for host in choices[index]:
                    free[host] += 1

    place_blocks(0, 0, list(itertools.combinations(range(len(capacities)), copies)))
    return best


@pytest.mark.slow
@settings(max_examples=example_count(150), deadline=None)
@given(st.lists(st.integers(0, 4), min_size=1, max_size=4).map(tuple), st.integers(1, 3))
def test_bound_matches_brute_force_placement(capacities: tuple[int, ...], copies: int) -> None:
    assert ceph.replicated_bound(capacities, copies) == brute_force_max_blocks(capacities, copies)


def erasure_coded_bound(hosts: Sequence[Sequence[int]], data: int, coding: int, chunks_per_host: int = 1) -> int:
    """Return the most data that an erasure-coded pool could hold.

    Parameters
    ----------
    hosts
        OSD sizes of each host, shape (hosts, OSDs of the host) [bytes].
    data, coding
        Chunks of a block [count].
    chunks_per_host
        Chunks per host, each on a different OSD [count]; one unless the CRUSH rule specifies otherwise.
    """
    if chunks_per_host == 1:
        return floor_exact(data * exact_capacity_bound([sum(host) for host in hosts], data + coding))
    host_bounds = [exact_capacity_bound(host, chunks_per_host) for host in hosts]
    return floor_exact(data * exact_capacity_bound(host_bounds, (data + coding) // chunks_per_host))


def test_bound_of_erasure_code() -> None:
    assert erasure_coded_bound([[4] * 4] * 6, 4, 2) == 64
    assert erasure_coded_bound([[4] * 4] * 3, 4, 2, chunks_per_host=2) == 32


# --- CRUSH ----------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("hosts", "copies", "expected"),
    [((10, 10, 10, 20), 3, 14.29), ((8, 8, 8, 8, 32, 32), 3, 23.6), ((10, 20, 30), 2, 24)],
)
def test_expected_capacity_of_plain_crush(hosts: tuple[int, ...], copies: int, expected: float) -> None:
    site = tuple((host,) for host in hosts)
    assert float(crush.expected_crush_capacity((site,), CopyPlacement(copies, copies), RULES)) == pytest.approx(
        expected, rel=2e-3
    )


def test_approximate_inclusion_probabilities_are_close_to_exact() -> None:
    weights = [float(weight) for weight in (4, 5, 6, 7, 8, 9, 10, 12)]
    exact = crush.inclusion_probabilities(weights, 3, 10**6)
    assert sum(exact) == pytest.approx(3)
    assert crush.inclusion_probabilities(weights, 3, 1) == pytest.approx(exact, rel=0.04)


def measured_rows() -> list[dict[str, Any]]:
    return [row for row in load_measurements("ceph-placements") if "chunks_per_host" not in row["pool"]]


def has_unequal_hosts(row: dict[str, Any]) -> bool:
    sites: dict[Any, list[float]] = {}
    for osds, site in zip(row["hosts"], row["sites"] or [None] * len(row["hosts"]), strict=True):
        sites.setdefault(site, []).append(round(sum(osds), 6))
    return len({size for hosts in sites.values() for size in hosts}) > 1 or len({len(h) for h in sites.values()}) > 1


def test_ideal_and_usable_capacity_agree_with_measurements() -> None:
    for row in measured_rows():
        capacity = ceph.ceph_capacity(row_layout(row), RULES)
        assert capacity.ideal_bytes / TIB == pytest.approx(row["ideal"], abs=1e-3), row["name"]
        assert capacity.raw_bytes / TIB == pytest.approx(row["raw"]), row["name"]
        assert capacity.usable_bytes <= 0.85 * row["balanced"] * TIB, row["name"]
        assert capacity.usable_bytes <= capacity.nearfull_bytes <= capacity.balanced_bytes
        assert all(evaluate_formula(step) == step.result for step in capacity.calculations), row["name"]


def test_balanced_capacity_agrees_with_measurements() -> None:
    missed = []
    for row in measured_rows():
        capacity = ceph.ceph_capacity(row_layout(row), RULES)
        error = abs(capacity.balanced_bytes / TIB / row["balanced"] - 1)
        if has_unequal_hosts(row):
            missed += [row["name"]] if error > 0.08 else []
        else:
            assert error <= (0.06 if row["lost"] else 0.03), (row["name"], error)
    assert len(missed) <= len([row for row in measured_rows() if has_unequal_hosts(row)]) // 10, missed


def test_chunks_in_one_host_agree_with_the_measured_row() -> None:
    (row,) = (row for row in load_measurements("ceph-placements") if "chunks_per_host" in row["pool"])
    assert erasure_coded_bound(row["hosts"], **row["pool"]) == row["ideal"]


# --- usable capacity -------------------------------------------------------------------------------------------------


def usable_share(hosts: int, osds: int, copies: int, data: int = 1) -> float:
    layout = (
        ceph_layout([[4 * TB] * osds] * hosts, copies=copies)
        if data == 1
        else ceph_layout([[4 * TB] * osds] * hosts, data=data, coding=copies - data)
    )
    capacity = ceph.ceph_capacity(layout, RULES)
    return float(capacity.usable_bytes / capacity.nominal_bytes / (1 - RULES("ceph.capacity.bluestore_reserve")))


@pytest.mark.parametrize(("osds", "share"), [(2, 0.396), (3, 0.528), (4, 0.594), (6, 0.66), (8, 0.693), (12, 0.726)])
def test_three_hosts_are_limited_by_a_drive(osds: int, share: float) -> None:
    assert usable_share(3, osds, 3) == pytest.approx(share, abs=0.005)


@pytest.mark.parametrize(("hosts", "share"), [(4, 0.57), (5, 0.61), (6, 0.64), (8, 0.67), (10, 0.69)])
def test_more_hosts_are_limited_by_a_host(hosts: int, share: float) -> None:
    assert usable_share(hosts, 4, 3) == pytest.approx(share, abs=0.005)


def test_erasure_code_with_a_spare_host() -> None:
    assert usable_share(7, 4, 6, data=4) == pytest.approx(0.66, abs=0.005)


def test_limit_of_three_hosts_is_named_with_figures() -> None:
    text = str(ceph.ceph_capacity(ceph_layout([[4 * TIB] * 4] * 3), RULES).limited_by)
    assert "drive" in text
    assert "12 TiB" in text
    assert "not rebuilt" in text
    assert "host" in str(ceph.ceph_capacity(ceph_layout([[4 * TIB] * 4] * 4), RULES).limited_by)


def test_usable_bytes_are_exact() -> None:
    capacity = ceph.ceph_capacity(ceph_layout([[4 * TB] * 4] * 4), RULES)
    assert capacity.usable_bytes == floor(Fraction(99, 100) * Fraction(90, 100) * Fraction(85, 100) * 16 * TB)


@pytest.mark.slow
@settings(max_examples=example_count(120), deadline=None)
@given(st.integers(1, 12), st.integers(1, 24), st.integers(1, 30 * TB), st.integers(1, 5), st.sampled_from([1, 2]))
def test_fast_path_equals_the_general_one(hosts: int, osds: int, size: int, copies: int, sites: int) -> None:
    total_hosts = hosts * sites
    replicas = copies if sites == 1 else 4
    fast = ceph.homogeneous_usable_bytes(total_hosts, osds, size, replicas, sites, RULES)
    pool: dict[str, Any] = {"copies": replicas}
    if sites == 2:
        pool |= {"copies_per_site": 2, "sites": ["A", "B"] * hosts}
    general = ceph.ceph_capacity(ceph_layout([[size] * osds] * total_hosts, **pool), RULES).usable_bytes
    assert fast == general


@pytest.mark.slow
@settings(max_examples=example_count(150), deadline=None)
@given(
    st.integers(1, 12),
    st.integers(1, 24),
    st.integers(1, 30 * TB),
    st.integers(1, 5),
    st.sampled_from([1, 2]),
    st.integers(0, 4),
)
def test_usable_bytes_never_exceed_max_usable_share(
    hosts: int, osds: int, size: int, copies: int, sites: int, failures: int
) -> None:
    total_hosts = hosts * sites
    replicas = copies if sites == 1 else 4
    share = ceph.max_usable_share(total_hosts, replicas, sites, RULES, failures)
    assert (
        ceph.homogeneous_usable_bytes(total_hosts, osds, size, replicas, sites, RULES, failures)
        <= share * total_hosts * osds * size
    )


LAYOUTS = st.lists(st.lists(SIZES, min_size=1, max_size=6), min_size=3, max_size=7)


@pytest.mark.slow
@settings(max_examples=example_count(150), deadline=None)
@given(LAYOUTS, st.data())
def test_extra_drive_never_lowers_the_bound(hosts: list[list[int]], data: st.DataObject) -> None:
    """Usable capacity may fall: the balancer cannot fill a larger host and then does worse on all hosts."""
    before = ceph.ceph_capacity(ceph_layout(hosts), RULES)
    host_index = data.draw(st.integers(0, len(hosts) - 1))
    extended = [[*osds, data.draw(SIZES)] if number == host_index else osds for number, osds in enumerate(hosts)]
    assert ceph.ceph_capacity(ceph_layout(extended), RULES).ideal_bytes >= before.ideal_bytes


@pytest.mark.slow
@settings(max_examples=example_count(150), deadline=None)
@given(st.integers(3, 8), st.integers(1, 12), SIZES)
def test_extra_drive_in_every_host_never_lowers_usable_bytes(hosts: int, osds: int, size: int) -> None:
    before, after = (ceph.ceph_capacity(ceph_layout([[size] * number] * hosts), RULES) for number in (osds, osds + 1))
    assert after.usable_bytes >= before.usable_bytes


@pytest.mark.slow
@settings(max_examples=example_count(100), deadline=None)
@given(LAYOUTS, st.sampled_from([{"copies": 3}, {"copies": 2}, {"data": 2, "coding": 1}, {"data": 4, "coding": 2}]))
def test_every_figure_follows_from_its_formula(hosts: list[list[int]], pool: dict[str, int]) -> None:
    capacity = ceph.ceph_capacity(ceph_layout(hosts, **pool), RULES)
    results = {step.key: step.result for step in capacity.calculations}
    assert all(evaluate_formula(step) == step.result for step in capacity.calculations)
    assert all(rule in RULES for step in capacity.calculations for rule in step.rules)
    assert results["storage.usable"] == capacity.usable_bytes
    assert results["storage.balanced"] == capacity.balanced_bytes
    assert capacity.usable_bytes <= capacity.nearfull_bytes
    assert capacity.balanced_bytes <= capacity.ideal_bytes or not capacity.ideal_bytes


def test_sites_are_counted_site_by_site() -> None:
    layout = ceph_layout([[TB] * 4] * 6, copies=4, copies_per_site=2, sites=["A", "A", "A", "B", "B", "B"])
    capacity = ceph.ceph_capacity(layout, RULES)
    assert capacity.ideal_bytes == 6 * TB
    assert all(evaluate_formula(step) == step.result for step in capacity.calculations)


# --- findings -------------------------------------------------------------------------------------------------------


def finding_levels_by_rule(layout: Any) -> dict[str, Level]:
    capacity = ceph.ceph_capacity(layout, RULES)
    for finding in capacity.findings:
        assert finding.source == RULES[finding.rule].source
        assert str(finding.text)
    return {finding.rule: finding.level for finding in capacity.findings}


def test_too_few_hosts_hold_nothing() -> None:
    layout = ceph_layout([[TB] * 4] * 2)
    capacity = ceph.ceph_capacity(layout, RULES)
    assert (capacity.ideal_bytes, capacity.usable_bytes) == (0, 0)
    assert finding_levels_by_rule(layout)["ceph.capacity.spare_hosts"] is Level.BLOCKER


@pytest.mark.parametrize(
    ("hosts", "pool", "rule", "level"),
    [
        ([[TB] * 4] * 4, {"copies": 2}, "ceph.capacity.min_copies", Level.BLOCKER),
        ([[TB] * 4] * 4, {"min_size": 1}, "ceph.capacity.min_min_size", Level.BLOCKER),
        ([[TB] * 4] * 4, {"copies": 3, "min_size": 4}, "ceph.capacity.min_min_size", Level.BLOCKER),
        ([[TB] * 4] * 4, {"data": 2, "coding": 1}, "ceph.capacity.min_coding", Level.BLOCKER),
        ([[TB] * 4] * 3, {}, "ceph.capacity.spare_hosts", Level.ADVICE),
        ([[TB] * 4] * 3 + [[TB] * 5], {}, "ceph.balance.unequal_hosts", Level.WARNING),
        ([[TB] * 3] * 4, {}, "ceph.capacity.osd_share_of_host", Level.WARNING),
        ([[TB] * 6 + [3 * TB]] * 4, {}, "ceph.capacity.osd_size_ratio", Level.WARNING),
        (
            [[TB] * 4] * 5,
            {"copies": 4, "copies_per_site": 2, "sites": ["A", "A", "B", "B", "B"]},
            "ceph.balance.unequal",
            Level.WARNING,
        ),
    ],
)
def test_findings(hosts: list[list[int]], pool: dict[str, Any], rule: str, level: Level) -> None:
    assert finding_levels_by_rule(ceph_layout(hosts, **pool))[rule] is level


def test_only_writable_capacity_counts_after_host_loss() -> None:
    two_left = ceph.ceph_capacity(ceph_layout([[TB] * 4] * 3, lost={"hosts": ["h0"]}), RULES)
    assert two_left.ideal_bytes == two_left.usable_bytes == 0 < two_left.balanced_bytes
    one_left = ceph.ceph_capacity(ceph_layout([[TB] * 4] * 3, lost={"hosts": ["h0", "h1"]}), RULES)
    assert one_left.balanced_bytes == 0
    none_left = ceph.ceph_capacity(ceph_layout([[TB]] * 3, lost={"hosts": ["h0", "h1", "h2"]}), RULES)
    assert (none_left.raw_bytes, none_left.balanced_bytes) == (3 * TB, 0)


def test_hosts_without_drives_do_not_count() -> None:
    assert ceph.ceph_capacity(ceph_layout([[TB] * 4, [TB] * 4, []]), RULES).ideal_bytes == 0
    assert ceph.ceph_capacity(ceph_layout([[]]), RULES).raw_bytes == 0


def test_host_order_does_not_affect_capacity() -> None:
    hosts = [[2 * TB] * 4, [4 * TB] * 3, [8 * TB] * 4, [4 * TB] * 6]
    assert capacity_figures(ceph_layout(hosts)) == capacity_figures(ceph_layout(hosts[::-1]))


def test_a_sound_cluster_has_no_finding() -> None:
    assert finding_levels_by_rule(ceph_layout([[TB] * 6] * 5)) == {}


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"lost": {"hosts": ["nobody"]}}, "lost.hosts.0"),
        ({"lost": {"osds": [("h0", 9)]}}, "lost.osds.0"),
        ({"lost": {"osds": [("nobody", 0)]}}, "lost.osds.0"),
        ({"copies": 3, "copies_per_site": 2, "sites": ["A", "A", "B"]}, "pool.copies_per_site"),
        ({"copies": 4, "copies_per_site": 2, "sites": ["A", None, "B"]}, "hosts.1.site"),
    ],
)
def test_contradictions_name_their_field(change: dict[str, Any], message: str) -> None:
    with pytest.raises(ValueError, match=message):
        ceph.ceph_capacity(ceph_layout([[TB] * 2] * 3, **change), RULES)


@settings(max_examples=example_count(60), deadline=None)
@given(st.integers(3, 12), st.integers(1, 8), st.integers(1, 4), st.integers(1, 5))
def test_usable_capacity_survives_planned_host_failures(hosts: int, osds: int, copies: int, failures: int) -> None:
    """Lost hosts are healed while one host per copy remains; the fast path agrees, and capacity never rises."""
    if copies > hosts:
        return
    layouts = [ceph_layout([[4 * TB] * osds] * hosts, copies=copies) for _ in range(2)]
    planned = layouts[0].model_copy(update={"host_failures": failures})
    capacity = ceph.ceph_capacity(planned, RULES)
    assert capacity.usable_bytes <= ceph.ceph_capacity(layouts[1], RULES).usable_bytes
    assert capacity.usable_bytes == ceph.homogeneous_usable_bytes(hosts, osds, 4 * TB, copies, 1, RULES, failures)
    healed_hosts = min(failures, hosts - copies)
    if healed_hosts:
        remaining = Fraction((hosts - healed_hosts) * osds * 4 * TB, copies)
        backfill, heal, reserve = (
            RULES(f"ceph.{name}") for name in ("full.backfillfull", "heal.host_equal", "capacity.bluestore_reserve")
        )
        assert capacity.usable_bytes <= floor((1 - reserve) * backfill * heal * remaining)


def test_the_only_drive_of_a_host_is_lost_with_it():
    # Two hosts and two copies: no other host could take the lost data. 1 TB × 90 % × 92 %, less 1 % for BlueStore
    assert ceph.homogeneous_usable_bytes(2, 1, 10**12, 2, 1, RULES) == 819_720_000_000
    # With a third host the data moves there: 2 TB remain for two copies, filled to 90 % × 85 %
    assert ceph.homogeneous_usable_bytes(3, 1, 10**12, 2, 1, RULES) == 757_350_000_000
