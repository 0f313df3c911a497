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

from wizard.engine.capacity.bounds import exact_bound
from wizard.engine.capacity.ceph_terms import heal_osd_rule
from wizard.engine.demand.formula import Amount, Formula
from wizard.engine.drill.plant import Keys, Plant
from wizard.engine.storage.rebuild import DRIVES, LINKS, NETWORK
from wizard.model.units import BITS_PER_BYTE, GB, SECONDS_PER_MINUTE, whole

_FILL = Formula("data / ((1 - reserve) * balance * space)")
_FILL_AS_BEFORE = Formula("data / space")
_REFILL = Formula(f"ceil((waits + lost * max(data / ({DRIVES.text}), everything / ({LINKS.text}))) / minute)")


class Held(NamedTuple):
    """The state of one pool after a failure."""

    pool: int
    copies: int
    min_size: int
    dead: Keys
    """Nodes, or the storage system, whose local pool has lost too many drives."""
    osds: tuple[tuple[int, ...], ...] = ()
    """Number of surviving OSDs, by failure domain (site or rack) and host."""
    site_missing: bool = False
    """Whether stretch mode requires a copy at each site and some data have none at one of them."""

    @property
    def active(self) -> bool:
        """Whether all data can be read and written."""
        return self.copies >= self.min_size and not self.site_missing


def held(plant: Plant, failed: Keys, there: Keys) -> list[Held]:
    """Return the state of each pool, given the failed drives and the available nodes or storage system."""
    if not plant.design.drive_groups:
        return [Held(0, len(there), 1, frozenset())]
    lost: list[dict[str, set[int]]] = [{} for _ in plant.design.drive_groups]
    for holder, pool, place in (plant.drives[key] for key in failed if key in plant.drives):
        lost[pool].setdefault(holder, set()).add(place)
    return [(_ceph if plant.ceph else _local)(plant, pool, places, there) for pool, places in enumerate(lost)]


def _local(plant: Plant, pool: int, lost: dict[str, set[int]], there: Keys) -> Held:
    drives = plant.design.drive_groups[pool]

    def dies(places: set[int]) -> bool:
        groups = Counter(min(place // drives.width, drives.groups) for place in places)
        behind = groups.pop(drives.groups, 0)
        return 0 < drives.specials == behind or max(groups.values(), default=0) > drives.tolerated

    dead = frozenset(holder for holder, places in lost.items() if dies(places))
    missing = (1 if plant.store else len(plant.nodes)) - len(there - dead)
    return Held(pool, max(0, plant.design.storage.copies - missing), 1, dead)


def _ceph(plant: Plant, pool: int, lost: dict[str, set[int]], there: Keys) -> Held:
    drives, kept = plant.design.drive_groups[pool], _kept(plant)
    every = drives.groups * drives.width

    def left(node: str) -> int:
        if node not in lost:
            return every
        # An OSD also fails when the flash drive that holds its database fails.
        return sum(not {place, every + place // drives.width} & lost[node] for place in range(every))

    osds = tuple(tuple(left(node) if node in there else 0 for node in domain) for domain in plant.domains)
    copies = [max(0, kept - sum(host < every for host in domain)) for domain in osds]
    stretched = len(plant.sites) > 1
    if stretched and any(there.isdisjoint(domain) for domain in plant.domains):  # degraded stretch mode
        return Held(pool, sum(copies), 1, frozenset(), osds)
    return Held(pool, sum(copies), plant.design.storage.min_size or 1, frozenset(), osds, stretched and not all(copies))


def _kept(plant: Plant) -> int:
    return plant.design.storage.copies // len(plant.domains)


def _each(plant: Plant, one: Held) -> int:
    drives = plant.design.drive_groups[one.pool]
    return drives.groups * drives.width


def placeable(plant: Plant, one: Held) -> int:
    """Return the number of copies that the surviving hosts can hold."""
    return sum(min(_kept(plant), sum(map(bool, domain))) for domain in one.osds)


def reactivates(plant: Plant, one: Held) -> bool:
    """Return whether Ceph rebuilds enough copies by itself for an inactive pool to become active."""
    if one.site_missing and not all(map(any, one.osds)):
        return False
    return placeable(plant, one) >= one.min_size and refill(plant, one) is not None


def fill(plant: Plant, one: Held) -> Amount:
    """Return a surviving pool's fill at the planning horizon; for Ceph, the fullest OSD's after recovery."""
    storage = (plant.design.storage.pools or (plant.design.storage,))[one.pool]
    data = {"data": (int(storage.needed_bytes), "bytes")}
    if not plant.ceph:
        return Amount(_FILL_AS_BEFORE, data | {"space": (int(storage.nominal_bytes), "bytes")})
    kept, size = _kept(plant), plant.design.drive_groups[one.pool].bytes
    hosts = [[host * size for host in domain if host] for domain in one.osds if any(domain)]
    bound = min(exact_bound(domain, min(kept, len(domain))) for domain in hosts)
    shares = []
    if any(0 < host < _each(plant, one) for domain in one.osds for host in domain):
        shares.append(heal_osd_rule(len(one.osds[0]) == kept, True))
    if any(any(domain) and not all(domain) and len(domain) > kept for domain in one.osds):
        shares.append("ceph.heal.host_equal")
    balance = min(shares, key=plant.rules, default="ceph.balance.equal")
    given = data | {"space": (whole(bound), "bytes")}
    return Amount(_FILL, given, reserve="ceph.capacity.bluestore_reserve", balance=balance)


def refill(plant: Plant, one: Held) -> Amount | None:
    """Return Ceph's automatic recovery time [minutes], or None if it cannot rebuild any copy."""
    rules = plant.rules
    if not 0 < one.copies < placeable(plant, one):
        return None
    # Ceph checks the ratio before marking each OSD out, so the last OSD may take it below the limit.
    staying = Fraction(sum(map(sum, one.osds)) + 1, _each(plant, one) * len(plant.nodes))
    if staying < rules("ceph.heal.min_in_ratio") or fill(plant, one).value(rules) > rules("ceph.full.backfillfull"):
        return None
    return max((_refill(plant, one, domain) for domain in one.osds if any(domain)), key=lambda time: time.value(rules))


def _refill(plant: Plant, one: Held, domain: tuple[int, ...]) -> Amount:
    design, each = plant.design, _each(plant, one)
    hosts = [host for host in domain if host]
    lost, receivers, osds = each * len(domain) - sum(hosts), len(hosts), max(hosts)
    if len(domain) == _kept(plant):  # without a spare host, a drive's copies are rebuilt on the same host
        lost, receivers, osds = each - min(hosts), 1, min(hosts)
    given = {
        "lost": (Fraction(lost * design.storage.copies, each * len(plant.nodes)), "share"),
        "data": (int(design.storage.pools[one.pool].needed_bytes), "bytes"),
        "everything": (int(design.storage.needed_bytes), "bytes"),
        "receivers": (receivers, "nodes"),
        "osds": (osds, "drives"),
        "gbps": (next(network.gbps for network in design.networks if network.name == NETWORK), "gbps"),
        "gb": (GB, ""),
        "bits": (BITS_PER_BYTE, ""),
        "minute": (SECONDS_PER_MINUTE, "s"),
    }
    return Amount(
        _REFILL,
        given,
        waits="ceph.recovery_out_s",
        rate=f"ceph.recovery_rate_{design.drive_groups[one.pool].kind}",
        link_share="ceph.recovery_link_share",
        client_share="ceph.recovery_client_share",
    )
