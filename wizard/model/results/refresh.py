"""What staying on today's platform buys: one hardware refresh, sized from today's estate alone."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal

from wizard.model.inputs.licence_moves import LicensedHosts
from wizard.model.parts.configuration import NO_HARDWARE, Configuration
from wizard.model.results.current_clusters import CurrentCluster
from wizard.model.values.money import ZERO


@dataclass(frozen=True, slots=True)
class ClusterRefresh:
    """The successor of one cluster, for all its identical branches."""

    today: CurrentCluster
    hosts: tuple[LicensedHosts, ...] = ()
    hosts_net: Decimal = ZERO
    storage_net: Decimal = ZERO
    """Data drives, storage system and switches."""


@dataclass(frozen=True, slots=True)
class Refresh:
    """All amounts are catalogue prices in the catalogue's currency."""

    clusters: tuple[ClusterRefresh, ...]
    is_sized: bool = False
    """False if the catalogue has no hardware for today's VMs, so that the amounts are missing."""
    shared_net: Decimal = ZERO
    """The backup hardware, and whatever else the clusters share."""
    watts: int = 0
    hardware: Configuration = NO_HARDWARE
    subscriptions_per_year_net: Decimal = ZERO
    """What Proxmox subscriptions for it cost."""
    licences_once_net: Decimal = ZERO
    licences_per_year_net: Decimal = ZERO
    """The Microsoft licences that do not move."""
    growth_net: Decimal | None = ZERO
    """What the hardware for the VMs at the end of the period costs more; None if there is none."""
    added_cores: int = 0
    outgrows_hosts: bool = False
    """Whether today's hosts are too small by then, or are not known."""

    @classmethod
    def unsized(cls, clusters: Iterable[CurrentCluster]) -> Refresh:
        """Return a refresh whose amounts are missing."""
        return cls(tuple(map(ClusterRefresh, clusters)))

    @property
    def total_net(self) -> Decimal:
        return self.shared_net + sum((one.hosts_net + one.storage_net for one in self.clusters), ZERO)

    @property
    def current(self) -> tuple[CurrentCluster, ...]:
        return tuple(one.today for one in self.clusters)
