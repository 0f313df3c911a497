"""Pool state after a failure: remaining copies versus min_size, and Ceph's fill and recovery time.

CRUSH spreads every guest disk over all OSDs, so the worst-affected placement group determines the result for all
guests.

References
----------
Ceph documentation: Pools (min_size); Stretch Clusters (Stretch Peering Rule; min_size 1 while a site is lost);
Monitor/OSD Interaction.
"""

from __future__ import annotations

from collections import Counter
from fractions import Fraction
from typing import NamedTuple

from wizard.engine.capacity.bounds import exact_capacity_bound
from wizard.engine.capacity.ceph_terms import osd_recovery_rule_id
from wizard.engine.demand.formula import BoundFormula, Formula
from wizard.engine.drill.cluster_model import ClusterModel, DeviceKeys
from wizard.engine.storage.rebuild import CEPH_NETWORK, DRIVE_RATE_FORMULA, LINK_RATE_FORMULA
from wizard.model.units import BITS_PER_BYTE, GB, SECONDS_PER_MINUTE, floor_exact

_FILL_AFTER_RECOVERY = Formula("data / ((1 - reserve) * balance * space)")
_FILL_UNCHANGED = Formula("data / space")
_RECOVERY_MINUTES = Formula(
    f"ceil((waits + lost * max(data / ({DRIVE_RATE_FORMULA.text}), everything / ({LINK_RATE_FORMULA.text}))) / minute)"
)


class PoolState(NamedTuple):
    """The state of one pool after a failure."""

    pool: int
    copies: int
    min_size: int
    failed_hosts: DeviceKeys
    """Nodes, or the storage system, whose local pool has lost too many drives."""
    osds: tuple[tuple[int, ...], ...] = ()
    """Number of surviving OSDs, by failure domain (site or rack) and host."""
    site_missing: bool = False
    """Whether stretch mode requires a copy at each site and some data have none at one of them."""

    @property
    def active(self) -> bool:
        """Whether all data can be read and written."""
        return self.copies >= self.min_size and not self.site_missing


def pool_states(model: ClusterModel, failed: DeviceKeys, available: DeviceKeys) -> list[PoolState]:
    """Return the state of each pool, given the failed drives and the available nodes or storage system."""
    if not model.design.drive_groups:
        return [PoolState(0, len(available), 1, frozenset())]
    lost: list[dict[str, set[int]]] = [{} for _ in model.design.drive_groups]
    for host, pool, slot in (model.drives[key] for key in failed if key in model.drives):
        lost[pool].setdefault(host, set()).add(slot)
    return [
        (_ceph_pool_state if model.uses_ceph else _local_pool_state)(model, pool, lost_slots, available)
        for pool, lost_slots in enumerate(lost)
    ]


def _local_pool_state(model: ClusterModel, pool: int, lost: dict[str, set[int]], available: DeviceKeys) -> PoolState:
    drives = model.design.drive_groups[pool]

    def pool_fails(slots: set[int]) -> bool:
        lost_per_group = Counter(min(slot // drives.width, drives.groups) for slot in slots)
        lost_specials = lost_per_group.pop(drives.groups, 0)
        return 0 < drives.specials == lost_specials or max(lost_per_group.values(), default=0) > drives.tolerated

    failed_hosts = frozenset(host for host, slots in lost.items() if pool_fails(slots))
    missing = (1 if model.external_storage else len(model.nodes)) - len(available - failed_hosts)
    return PoolState(pool, max(0, model.design.storage.copies - missing), 1, failed_hosts)


def _ceph_pool_state(model: ClusterModel, pool: int, lost: dict[str, set[int]], available: DeviceKeys) -> PoolState:
    drives, domain_copies = model.design.drive_groups[pool], _copies_per_domain(model)
    osds_per_node = drives.groups * drives.width

    def surviving_osds(node: str) -> int:
        if node not in lost:
            return osds_per_node
        # An OSD also fails when the flash drive that holds its database fails.
        return sum(not {slot, osds_per_node + slot // drives.width} & lost[node] for slot in range(osds_per_node))

    osds = tuple(
        tuple(surviving_osds(node) if node in available else 0 for node in domain) for domain in model.failure_domains
    )
    copies = [max(0, domain_copies - sum(host_osds < osds_per_node for host_osds in domain)) for domain in osds]
    stretched = len(model.sites) > 1
    if stretched and any(available.isdisjoint(domain) for domain in model.failure_domains):  # degraded stretch mode
        return PoolState(pool, sum(copies), 1, frozenset(), osds)
    return PoolState(
        pool, sum(copies), model.design.storage.min_size or 1, frozenset(), osds, stretched and not all(copies)
    )


def _copies_per_domain(model: ClusterModel) -> int:
    return model.design.storage.copies // len(model.failure_domains)


def _osds_per_node(model: ClusterModel, state: PoolState) -> int:
    drives = model.design.drive_groups[state.pool]
    return drives.groups * drives.width


def placeable_copies(model: ClusterModel, state: PoolState) -> int:
    """Return the number of copies that the surviving hosts can hold."""
    return sum(min(_copies_per_domain(model), sum(map(bool, domain))) for domain in state.osds)


def recovers_automatically(model: ClusterModel, state: PoolState) -> bool:
    """Return whether Ceph rebuilds enough copies by itself for an inactive pool to become active."""
    if state.site_missing and not all(map(any, state.osds)):
        return False
    return placeable_copies(model, state) >= state.min_size and recovery_time(model, state) is not None


def pool_fill(model: ClusterModel, state: PoolState) -> BoundFormula:
    """Return a surviving pool's fill at the planning horizon; for Ceph, the fullest OSD's after recovery."""
    storage = (model.design.storage.pools or (model.design.storage,))[state.pool]
    data = {"data": (int(storage.needed_bytes), "bytes")}
    if not model.uses_ceph:
        return BoundFormula(_FILL_UNCHANGED, data | {"space": (int(storage.nominal_bytes), "bytes")})
    domain_copies, osd_bytes = _copies_per_domain(model), model.design.drive_groups[state.pool].bytes
    hosts = [[host * osd_bytes for host in domain if host] for domain in state.osds if any(domain)]
    bound = min(exact_capacity_bound(domain, min(domain_copies, len(domain))) for domain in hosts)
    balance_rules = []
    if any(0 < host < _osds_per_node(model, state) for domain in state.osds for host in domain):
        balance_rules.append(osd_recovery_rule_id(len(state.osds[0]) == domain_copies, True))
    if any(any(domain) and not all(domain) and len(domain) > domain_copies for domain in state.osds):
        balance_rules.append("ceph.heal.host_equal")
    balance = min(balance_rules, key=model.rules, default="ceph.balance.equal")
    inputs = data | {"space": (floor_exact(bound), "bytes")}
    return BoundFormula(_FILL_AFTER_RECOVERY, inputs, reserve="ceph.capacity.bluestore_reserve", balance=balance)


def recovery_time(model: ClusterModel, state: PoolState) -> BoundFormula | None:
    """Return Ceph's automatic recovery time [minutes], or None if it cannot rebuild any copy."""
    rules = model.rules
    if not 0 < state.copies < placeable_copies(model, state):
        return None
    # Ceph checks the ratio before marking each OSD out, so the last OSD may take it below the limit.
    in_ratio = Fraction(sum(map(sum, state.osds)) + 1, _osds_per_node(model, state) * len(model.nodes))
    if in_ratio < rules("ceph.heal.min_in_ratio") or pool_fill(model, state).value(rules) > rules(
        "ceph.full.backfillfull"
    ):
        return None
    return max(
        (_domain_recovery_time(model, state, domain) for domain in state.osds if any(domain)),
        key=lambda time: time.value(rules),
    )


def _domain_recovery_time(model: ClusterModel, state: PoolState, domain: tuple[int, ...]) -> BoundFormula:
    design, osds_per_node = model.design, _osds_per_node(model, state)
    hosts = [host for host in domain if host]
    lost, receivers, osds = osds_per_node * len(domain) - sum(hosts), len(hosts), max(hosts)
    if len(domain) == _copies_per_domain(model):  # without a spare host, a drive's copies are rebuilt on the same host
        lost, receivers, osds = osds_per_node - min(hosts), 1, min(hosts)
    inputs = {
        "lost": (Fraction(lost * design.storage.copies, osds_per_node * len(model.nodes)), "share"),
        "data": (int(design.storage.pools[state.pool].needed_bytes), "bytes"),
        "everything": (int(design.storage.needed_bytes), "bytes"),
        "receivers": (receivers, "nodes"),
        "osds": (osds, "drives"),
        "gbps": (next(network.gbps for network in design.networks if network.name == CEPH_NETWORK), "gbps"),
        "gb": (GB, ""),
        "bits": (BITS_PER_BYTE, ""),
        "minute": (SECONDS_PER_MINUTE, "s"),
    }
    return BoundFormula(
        _RECOVERY_MINUTES,
        inputs,
        waits="ceph.recovery_out_s",
        rate=f"ceph.recovery_rate_{design.drive_groups[state.pool].kind}",
        link_share="ceph.recovery_link_share",
        client_share="ceph.recovery_client_share",
    )
