"""Assessment of existing servers: whether they suffice, for how long, and how to extend them."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Literal

from wizard.model.backup import BackupDesign
from wizard.model.bought import BillLine, DesignPrice, NodeSet, Power
from wizard.model.calculation import Calculation
from wizard.model.findings import Finding, Reason
from wizard.model.money import Money
from wizard.model.project import ExtensionKind, Server, Topology
from wizard.model.text import Text

Resource = Literal["cores", "memory", "storage"]


@dataclass(frozen=True, slots=True)
class Shortfall:
    """The resources lacking at the end of the planning period, after the planned failure."""

    cores: int = 0
    memory_bytes: int = 0
    usable_bytes: int = 0


def has_ended(until: date | None, on: date) -> bool:
    """Return whether a runway's last month is before the month of ``on``."""
    return until is not None and (until.year, until.month) < (on.year, on.month)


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

    @property
    def stated_pools(self) -> tuple[ResourceRunway, ...]:
        """The records to state capacity from: each of several pools, or this one."""
        return self.pools or (self,)

    @property
    def short_today(self) -> bool:
        """Whether today's demand already exceeds the capacity."""
        return self.today > self.available


@dataclass(frozen=True, slots=True)
class Extension:
    """One option for reaching the end of the planning period. It may add nothing.

    Fields shared with a design have the same meaning.
    """

    way: ExtensionKind
    title: Text
    work: Text
    """The work required, and whether VMs must be stopped for it."""
    topology: Topology | None
    once_net: Money
    per_year_net: Money
    price: DesignPrice
    lasts_until: date | None
    """Date until which the capacity suffices; null if it does not run out."""
    bill: tuple[BillLine, ...]
    kept: tuple[Server, ...]
    """The retained servers, including the added parts."""
    added: tuple[Server, ...]
    """The new nodes in the same format. Together with ``kept``, they form the extended cluster."""
    nodes: tuple[NodeSet, ...]
    """All purchased machines."""
    backup: BackupDesign | None
    power: Power
    """Power of the purchased parts only. For retained servers, see their ``typical_watts``."""
    lasting: tuple[ResourceRunway, ...]
    findings: tuple[Finding, ...]
    calculations: tuple[Calculation, ...]
    chosen: bool = False
    """Whether this is the extension that is offered."""


@dataclass(frozen=True, slots=True)
class TopologyTrial:
    """A topology assessed on the unchanged servers. It is sufficient if ``reasons`` is empty."""

    id: Topology
    reasons: tuple[Reason, ...]


@dataclass(frozen=True, slots=True)
class ExistingAssessment:
    """The verdict on the existing servers. ``topology`` is null if no servers are listed or none fits them."""

    verdict: Literal["enough", "extend", "replace"]
    answer: Text
    """Short answer to the question “Are the servers enough?”."""
    because: Text
    topology: Topology | None
    failures_tolerated: int | None
    lasts_until: date | None
    """Date until which the servers suffice; null if they are short today or, with ``enough``, never run out."""
    missing: Shortfall
    lasting: tuple[ResourceRunway, ...]
    extension: Extension | None
    """The cheapest extension; null if the verdict is ``replace``."""
    others: tuple[Extension, ...]
    tried: tuple[TopologyTrial, ...]
    findings: tuple[Finding, ...]
    calculations: tuple[Calculation, ...]

    @property
    def ways(self) -> tuple[Extension, ...]:
        """All extensions, cheapest first."""
        return () if self.extension is None else (self.extension, *self.others)


Missing = Shortfall  # the name in 0.1.0

Lasting = ResourceRunway  # the name in 0.1.0

Tried = TopologyTrial  # the name in 0.1.0

Standing = ExistingAssessment  # the name in 0.1.0
