"""How long a design's resources last at the project's growth rate."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import date
from math import inf
from typing import Literal

from wizard.model.labels.names import POOL_LABELS
from wizard.model.values.calculation import rename_provenance
from wizard.model.values.text import Text

Resource = Literal["cores", "memory", "gpu", "storage", "backup"]

DATA_RESOURCES: tuple[Resource, ...] = ("storage", "backup")
"""The resources whose demand follows the growth of the data."""

RESOURCE_LABELS: dict[Resource, Text] = {
    "cores": Text("Cores"),
    "memory": Text("Memory"),
    "gpu": Text("GPU memory"),
    "storage": Text("Storage"),
    "backup": Text("Backup capacity"),
}
CAPACITY_LABELS: dict[Resource, Text] = RESOURCE_LABELS | {
    "cores": Text("Cores for VMs"),
    "memory": Text("Memory for VMs"),
    "storage": Text("Usable storage"),
}
"""The labels of what is left of each resource after the reserves."""


@dataclass(frozen=True, slots=True)
class ResourceRunway:
    """How long one resource suffices while ``failures`` nodes are down. Amounts are in cores or bytes."""

    resource: Resource
    failures: int
    today: int
    needed: int
    """Amount needed at the end of the planning period."""
    available: int
    months: int | None
    """Months from the date of the workload figures; null if the resource is already short or does not run out."""
    until: date | None
    medium: Literal["", "flash", "disk"] = ""
    """The medium, if this is one of several storage pools."""
    pools: tuple[ResourceRunway, ...] = ()
    """One record for each pool, if the VMs use both flash and hard disks."""
    cause: Text | None = None
    """What ends the runway before the total is used up, such as a VM that fits on no node."""

    def renamed(self, rename: Callable[[str], str]) -> ResourceRunway:
        """Return the runway with the calculation keys of its figures renamed."""
        figures = {name: rename_provenance(getattr(self, name), rename) for name in ("needed", "available", "months")}
        return replace(self, **figures, pools=tuple(pool.renamed(rename) for pool in self.pools))

    @property
    def stated_pools(self) -> tuple[ResourceRunway, ...]:
        """The records to state capacity from: each of several pools, or this one."""
        return self.pools or (self,)

    @property
    def short_today(self) -> bool:
        """Whether today's demand already exceeds the capacity."""
        return self.today > self.available


def resource_title(runway: ResourceRunway) -> Text:
    """Return the name of a resource, with the number of servers that are down."""
    label = CAPACITY_LABELS[runway.resource]
    return Text("{figure} with {n:server|servers} down", figure=label, n=runway.failures) if runway.failures else label


def runway_label(runway: ResourceRunway) -> Text:
    """Return the name of a runway's resource or storage pool."""
    return POOL_LABELS.get(runway.medium, RESOURCE_LABELS[runway.resource])


def months_until_full(runways: Iterable[ResourceRunway]) -> int | None:
    """Return the months until the first resource runs out: -1 if one is short today, None if none runs out."""
    months = (-1 if runway.short_today else runway.months for runway in runways)
    return min((number for number in months if number is not None), default=None)


def first_limit(runways: Iterable[ResourceRunway]) -> ResourceRunway | None:
    """Return the runway that ends first; among those already short, the one with the largest shortfall."""

    def sort_key(runway: ResourceRunway) -> tuple[float, float]:
        months = inf if runway.months is None else runway.months
        if runway.short_today:
            months = -1
        return months, runway.available / max(runway.today, 1)

    return min(runways, key=sort_key, default=None)


def describe_end(runways: Iterable[ResourceRunway]) -> Text:
    """Return the month in which the first resource runs out, or why there is none."""
    first = first_limit(runways)
    if first is not None and first.short_today:
        return Text("already insufficient")
    if first is None or first.until is None:
        return Text("no limit reached")
    return Text("{day:month}", day=first.until)
