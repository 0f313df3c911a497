"""Pool state after a failure: remaining copies versus min_size, and Ceph's fill and recovery time.

CRUSH spreads every guest disk over all OSDs, so the worst-affected placement group determines the result for all
guests. An erasure-coded block counts as one copy while it has its data chunks, and as one more for each further chunk.

References
----------
Ceph documentation: Pools (min_size); Stretch Clusters (Stretch Peering Rule; min_size 1 while a site is lost);
Monitor/OSD Interaction.
"""

from __future__ import annotations

from collections import Counter
from fractions import Fraction
from typing import NamedTuple

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.capacity.ceph_failure_bounds import exact_capacity_bound
from wizard.engine.capacity.ceph_usable import osd_recovery_rule_id
from wizard.engine.drill.cluster_model import ClusterModel, DeviceKeys
from wizard.engine.network.port_speeds import CEPH_NETWORK
from wizard.engine.storage.ceph_rebuild import DRIVE_RATE_FORMULA, LINK_RATE_FORMULA, SITE_RATE_FORMULA
from wizard.model.parts.erasure import chunks_of
from wizard.model.results.failures import DriveGroups
from wizard.model.results.pools import Storage
from wizard.model.values.units import BITS_PER_BYTE, GB, SECONDS_PER_MINUTE, floor_exact

_FILL_AFTER_RECOVERY = Formula("data / ((1 - reserve) * balance * space)")
_FILL_OF_SHARED_DRIVES = Formula("(data / space + coded / coded_space) / ((1 - reserve) * balance)")
_FILL_UNCHANGED = Formula("data / space")
_LOCAL_SECONDS = f"data / ({DRIVE_RATE_FORMULA.text}), everything / ({LINK_RATE_FORMULA.text})"
_RECOVERY_MINUTES = Formula(f"ceil((waits + lost * max({_LOCAL_SECONDS})) / minute)")
_RECOVERY_MINUTES_ACROSS_SITES = Formula(
    f"ceil((waits + lost * max({_LOCAL_SECONDS}, everything / ({SITE_RATE_FORMULA.text}))) / minute)"
)


class OsdHost(NamedTuple):
    """The OSDs of one host in a pool."""

    installed: int
    surviving: int
    osd_bytes: int

    @property
    def installed_bytes(self) -> int:
        return self.installed * self.osd_bytes

    @property
    def lost_bytes(self) -> int:
        return (self.installed - self.surviving) * self.osd_bytes


class PoolState(NamedTuple):
    """The state of one pool after a failure."""

    pool: int
    copies: int
    min_size: int
    failed_hosts: DeviceKeys
    """Nodes, or the storage system, whose local pool has lost too many drives."""
    domains: tuple[tuple[OsdHost, ...], ...] = ()
    """The hosts with OSDs, by failure domain (site or rack)."""
    site_missing: bool = False
    """Whether stretch mode requires a copy at each site and some data have none at one of them."""

    @property
    def active(self) -> bool:
        """Whether all data can be read and written."""
        return self.copies >= self.min_size and not self.site_missing

    @property
    def hosts(self) -> list[OsdHost]:
        return [host for domain in self.domains for host in domain]

    @property
    def surviving_domains(self) -> list[tuple[OsdHost, ...]]:
        return [domain for domain in self.domains if any(host.surviving for host in domain)]


def pool_states(model: ClusterModel, failed: DeviceKeys, available: DeviceKeys) -> list[PoolState]:
    """Return the state of each pool, given the failed drives and the available nodes or storage system."""
    if model.external_storage and not model.pool_drives:
        return [PoolState(0, len(available), 1, frozenset())]
    lost: list[dict[str, set[int]]] = [{} for _ in model.pool_nodes]
    for host, pool, slot in (model.drives[key] for key in failed if key in model.drives):
        lost[pool].setdefault(host, set()).add(slot)
    return [
        (_ceph_pool_state if model.uses_ceph else _local_pool_state)(model, pool, lost_slots, available)
        for pool, lost_slots in enumerate(lost)
    ]


def _local_pool_state(model: ClusterModel, pool: int, lost: dict[str, set[int]], available: DeviceKeys) -> PoolState:
    def pool_fails(drives: DriveGroups, slots: set[int]) -> bool:
        lost_per_group = Counter(min(slot // drives.width, drives.groups) for slot in slots)
        lost_specials = lost_per_group.pop(drives.groups, 0)
        return 0 < drives.specials == lost_specials or max(lost_per_group.values(), default=0) > drives.tolerated

    failed_hosts = frozenset(host for host, slots in lost.items() if pool_fails(model.pool_drives[pool][host], slots))
    hosts = {model.external_storage} if model.external_storage else model.pool_nodes[pool]
    missing = len(hosts - (available - failed_hosts))
    return PoolState(pool, max(0, min(model.copies, len(hosts)) - missing), 1, failed_hosts)


def _ceph_pool_state(model: ClusterModel, pool: int, lost: dict[str, set[int]], available: DeviceKeys) -> PoolState:
    def osd_host(node: str) -> OsdHost:
        if not model.pool_drives:  # the drives are unknown, so each node counts as one OSD
            return OsdHost(1, int(node in available), 0)
        drives = model.pool_drives[pool][node]
        surviving = installed = drives.groups * drives.width
        if node in lost:  # an OSD also fails when the flash drive that holds its database fails
            surviving = sum(not {slot, installed + slot // drives.width} & lost[node] for slot in range(installed))
        return OsdHost(installed, surviving if node in available else 0, drives.bytes)

    hosts = model.pool_drives[pool] if model.pool_drives else model.nodes
    osds = tuple(tuple(osd_host(node) for node in domain if node in hosts) for domain in model.failure_domains)
    copies = [
        max(0, min(_copies_per_domain(model), len(domain)) - sum(host.surviving < host.installed for host in domain))
        for domain in osds
    ]
    if (chunks := model.erasure_on(pool)) is not None:
        whole = sum(host.surviving == host.installed for host in osds[0])
        left = min(chunks.total, len(osds[0])) - (len(osds[0]) - whole) - chunks.data + 1
        copies = [max(0, left if model.pools_on(pool)[0].erasure else min(left, *copies))]
    stretched = model.is_stretch
    if stretched and any(available.isdisjoint(domain) for domain in model.failure_domains):  # degraded stretch mode
        return PoolState(pool, sum(copies), 1, frozenset(), osds)
    return PoolState(
        pool, sum(copies), model.design.storage.min_size or 1, frozenset(), osds, stretched and not all(copies)
    )


def _copies_per_domain(model: ClusterModel) -> int:
    return model.copies // len(model.failure_domains)


def placeable_copies(model: ClusterModel, state: PoolState) -> int:
    """Return the number of copies that the surviving hosts can hold."""
    surviving = [sum(host.surviving > 0 for host in domain) for domain in state.domains]
    if state.domains and (chunks := model.erasure_on(state.pool)) is not None:
        return max(0, min(model.copies, min(chunks.total, surviving[0]) - chunks.data + 1))
    return sum(min(_copies_per_domain(model), hosts) for hosts in surviving)


def recovers_automatically(model: ClusterModel, state: PoolState) -> bool:
    """Return whether Ceph rebuilds enough copies by itself for an inactive pool to become active."""
    if state.site_missing and len(state.surviving_domains) < len(state.domains):
        return False
    return placeable_copies(model, state) >= state.min_size and recovery_time(model, state) is not None


def pool_fill(model: ClusterModel, state: PoolState) -> BoundFormula | None:
    """Return a pool's fill at the planning horizon; for Ceph, the fullest OSD's after recovery.

    The result is None if the pool is lost or its size is unknown.
    """
    if not state.copies or model.storage_is_unspecified:
        return None
    all_pools = model.design.storage.pools or (model.design.storage,)
    storage = all_pools[state.pool]
    data = {"data": (int(storage.needed_bytes), "bytes")}
    if not model.uses_ceph:
        space = int(storage.nominal_bytes)
        return BoundFormula(_FILL_UNCHANGED, data | {"space": (space, "bytes")}) if space else None
    sizes_by_domain = []
    for hosts in state.surviving_domains:
        sizes_by_domain.append([host.surviving * host.osd_bytes for host in hosts if host.surviving])
    pools = model.pools_on(state.pool)
    spaces = []
    for pool in pools:
        smallest_domain = min(_space_on(sizes, pool, model) for sizes in sizes_by_domain)
        spaces.append(floor_exact(smallest_domain))
    if not all(spaces):
        return None
    inputs = data | {"space": (spaces[0], "bytes")}
    formula = _FILL_AFTER_RECOVERY
    if len(pools) > 1:
        formula = _FILL_OF_SHARED_DRIVES
        inputs |= {"coded": (int(pools[1].needed_bytes), "bytes"), "coded_space": (spaces[1], "bytes")}
    return BoundFormula(
        formula,
        inputs,
        reserve="ceph.capacity.bluestore_reserve",
        balance=_balance_rule_id(model, state),
    )


def _space_on(hosts: list[int], pool: Storage, model: ClusterModel) -> Fraction:
    """Return the most data that a pool could keep on these hosts, with as many copies or chunks as they allow."""
    if pool.erasure is None:
        return exact_capacity_bound(hosts, min(_copies_per_domain(model), len(hosts)))
    chunks = chunks_of(pool.erasure)
    return chunks.data * exact_capacity_bound(hosts, min(chunks.total, len(hosts)))


def _balance_rule_id(model: ClusterModel, state: PoolState) -> str:
    """Return the rule for the share of the upper bound that Ceph reaches after recovery."""
    hosts = state.hosts
    domain_copies = _copies_per_domain(model)
    sizes = [host.installed_bytes for host in hosts]
    equal_hosts = max(sizes) <= min(sizes) * model.rules("ceph.balance.unequal_hosts")
    rule_ids = [] if equal_hosts else ["ceph.balance.unequal"]
    if any(0 < host.surviving < host.installed for host in hosts):
        equal_osds = len({host.osd_bytes for host in hosts}) == 1
        copies_equal_hosts = len(state.domains[0]) == domain_copies
        rule_ids.append(osd_recovery_rule_id(domain_copies, copies_equal_hosts, equal_osds, model.rules))
    if any(
        len(domain) > domain_copies and not all(host.surviving for host in domain) for domain in state.surviving_domains
    ):
        rule_ids.append("ceph.heal.host_equal" if equal_hosts else "ceph.heal.host_unequal")
    return min(rule_ids, key=model.rules, default="ceph.balance.equal")


def recovery_time(model: ClusterModel, state: PoolState) -> BoundFormula | None:
    """Return Ceph's automatic recovery time [minutes], or None if it cannot rebuild any copy or the size is unknown."""
    rules = model.rules
    hosts = state.hosts
    if not 0 < state.copies < placeable_copies(model, state) or (fill := pool_fill(model, state)) is None:
        return None
    # Ceph checks the ratio before marking each OSD out, so the last OSD may take it below the limit.
    in_ratio = Fraction(sum(host.surviving for host in hosts) + 1, sum(host.installed for host in hosts))
    if in_ratio < rules("ceph.heal.min_in_ratio") or fill.value(rules) > rules("ceph.full.backfillfull"):
        return None
    return max(
        (_domain_recovery_time(model, state, domain) for domain in state.surviving_domains),
        key=lambda time: time.value(rules),
    )


def _domain_recovery_time(model: ClusterModel, state: PoolState, domain: tuple[OsdHost, ...]) -> BoundFormula:
    design = model.design
    hosts = [host for host in domain if host.surviving]
    lost = sum(host.lost_bytes for host in domain)
    receivers = len(hosts)
    osds = min(max(host.surviving for host in hosts), sum(host.installed for host in hosts) // receivers)
    if len(domain) <= _copies_per_domain(model):  # without a spare host, a drive's copies are rebuilt on the same host
        slowest = max(hosts, key=lambda host: Fraction(host.lost_bytes, host.surviving))
        lost = slowest.lost_bytes
        receivers = 1
        osds = slowest.surviving
    speeds = (network.gbps for network in design.networks if network.name == CEPH_NETWORK and network.gbps)
    rate_rules = (f"ceph.recovery_rate_{drives.kind}" for drives in model.pool_drives[state.pool].values())
    pools = model.pools_on(state.pool)
    data = sum(int(pool.needed_bytes) for pool in pools)
    # A lost chunk is computed from as many others as there are data chunks, so it costs as much as a whole copy.
    copies = Fraction(sum(pool.copies * pool.needed_bytes for pool in pools), data) if data else model.copies
    inputs = {
        "lost": (Fraction(lost * copies, sum(host.installed_bytes for host in state.hosts)), "share"),
        "data": (data, "bytes"),
        "everything": (int(design.storage.needed_bytes), "bytes"),
        "receivers": (receivers, "nodes"),
        "osds": (osds, "drives"),
        "gbps": (next(speeds, model.rules.whole("network.ceph_gbps_minimum")), "gbps"),
        "gb": (GB, ""),
        "bits": (BITS_PER_BYTE, ""),
        "minute": (SECONDS_PER_MINUTE, "s"),
    }
    formula = _RECOVERY_MINUTES
    site_gbps = design.traffic.rebuild_site_gbps if design.traffic else None
    if site_gbps and len(state.surviving_domains) > 1:
        formula = _RECOVERY_MINUTES_ACROSS_SITES
        inputs |= {"sites": (len(state.surviving_domains), "sites"), "line": (site_gbps, "gbps")}
    return BoundFormula(
        formula,
        inputs,
        waits="ceph.recovery_out_s",
        rate=min(rate_rules, key=model.rules),
        link_share="ceph.recovery_link_share",
        client_share="ceph.recovery_client_share",
    )
