"""The VMs of a project, grouped by size, and their expected growth."""

from __future__ import annotations

from datetime import date
from operator import not_
from typing import Annotated, Literal, Self

from pydantic import Field, field_validator, model_validator

from wizard.model.inputs.licences import Software
from wizard.model.parts.servers import Statistic
from wizard.model.values.faults import FieldFault, InputFault
from wizard.model.values.input_model import InputModel, Name
from wizard.model.values.text import Text
from wizard.model.values.units import CapacitySize, Exact

_FIRST_YEAR = 2000
_LAST_YEAR = 2999

Percent = Annotated[Exact, Field(ge=0, le=1000)]
Count = Annotated[int, Field(ge=0, le=10_000_000)]
MAX_NETWORK_MBPS = 1_000_000
NetworkMbps = Annotated[Exact, Field(ge=0, le=MAX_NETWORK_MBPS)]


class Measured(InputModel):
    """Measured usage per VM, averaged over the group."""

    cpu_percent: Annotated[Exact, Field(ge=0, le=100)] | None = None
    """Utilisation of the VM's vCPUs, in percent."""
    memory: Annotated[CapacitySize, Field(gt=0)] | None = None
    """Memory in use per VM."""
    days: Annotated[int, Field(ge=0, le=10_000)] | None = None
    """Length of the measurement in days; 0 means a single sample.

    Rule ``measured.days`` sets the recommended minimum.
    """
    statistic: Statistic | None = None
    """What ``cpu_percent`` is. If unset, it counts as the load to plan for, and only with ``size_by: measured``."""
    core_points: Annotated[Exact, Field(gt=0, le=1000)] | None = None
    """Throughput of one core of the measured hosts; see rule ``measured.core_points``. Default: core for core."""
    from_hosts: bool = Field(default=False, exclude_if=not_)
    """Whether ``cpu_percent`` is a share of the hosts' load, and so follows it."""
    own_percent: Annotated[Exact, Field(ge=0, le=100)] | None = Field(
        default=None, exclude_if=lambda percent: percent is None
    )
    """The imported VM's own sample, in proportion to which it shares the hosts' load."""


ObstacleKind = Literal[
    "raw-mapping", "shared-disk", "snapshot", "old-system", "passed-through", "large-disks", "suspended"
]


class Obstacle(InputModel):
    """An obstacle to migrating VMs unchanged."""

    kind: ObstacleKind
    """The type of obstacle."""
    guests: Annotated[tuple[Name, ...], Field(min_length=1, max_length=100_000)]
    """Names of the affected VMs."""


class GpuNeed(InputModel):
    """What each VM of a group needs of a graphics card: a share of its memory, or whole cards."""

    cards: Annotated[int, Field(ge=1, le=100)] | None = None
    """Number of whole cards that are passed through to the VM."""
    memory: Annotated[CapacitySize, Field(gt=0)] | None = None
    """Graphics memory of the VM's share (vGPU), or the least of each whole card; see rule ``gpu.card_memory``."""

    @model_validator(mode="after")
    def _validate_need(self) -> Self:
        if self.cards is None and self.memory is None:
            raise FieldFault("memory", Text("specify the graphics memory of a share, or a number of whole cards"))
        return self


class GuestGroup(InputModel):
    """VMs or containers of the same size."""

    name: Name = ""
    """Name of the VM or group."""
    count: Annotated[int, Field(ge=1, le=1_000_000)] = 1
    """Number of VMs in the group."""
    vcpus: Annotated[int, Field(ge=1, le=100_000)]
    """vCPUs per VM."""
    vcpus_per_core: Annotated[Exact, Field(gt=0, le=100)] | None = None
    """vCPUs per physical core for this group; databases often need 1. Default: ``workload.vcpus_per_core``."""
    memory: Annotated[CapacitySize, Field(gt=0)]
    """Memory per VM."""
    disk: CapacitySize
    """Total size of the virtual disks per VM."""
    disk_used: CapacitySize | None = None
    """Space in use per VM. It sizes the backup and, if ``workload.size_by`` is ``measured``, the storage."""
    iops: Count | None = None
    """I/O operations per second per VM. Default: rule ``default.iops`` for VMs on flash."""
    write_percent: Annotated[Exact, Field(ge=0, le=100)] | None = None
    """Share of ``iops`` that are writes, in percent. Default: rule ``default.write_percent``."""
    network_mbps: NetworkMbps | None = Field(default=None, exclude_if=lambda mbps: mbps is None)
    """Network traffic per VM in a busy hour, in Mbit/s, in the busier direction. If unset, none is assumed."""
    storage: Literal["flash", "disk"] | None = None
    """``flash``, or ``disk`` if hard disks are fast enough.

    Default: ``flash``, but ``disk`` for a VM that reaches rule ``storage.disk_from`` and stays within rule
    ``storage.disk_iops``.
    """
    protection: Literal["replicas", "erasure"] = "replicas"
    """``erasure`` puts the disks on an erasure-coded Ceph pool, which needs less raw space but is slower."""
    kind: Literal["vm", "container"] = "vm"
    """Whether these are virtual machines or containers."""
    ha: bool | None = None
    """Whether the VMs restart on another node after a node failure. Default: ``availability.ha``."""
    site: Name | None = None
    """Name of the entry in ``sites`` where the VMs run. Default: the first data site."""
    cluster: Annotated[Name, Field(min_length=1)] | None = Field(default=None, exclude_if=not_)
    """Name of a further cluster at that site, such as ``DMZ``. Default: the site's main cluster.

    If all VMs of a site name a cluster, the first one is its main cluster.
    """
    standby: bool = True
    """False if the VMs are not replicated to the standby site and do not run there after the loss of their own."""
    backup: bool = Field(default=True, exclude_if=bool)
    """False if the VMs are left out of the backup. A standby site that restores from backups cannot take them over."""
    apart: Annotated[Name, Field(min_length=1)] | None = None
    """Anti-affinity label: VMs with the same label never share a node."""
    migratable: bool = True
    """False if passthrough or another local resource ties the VMs to their node.

    They are then not restarted elsewhere unless ``ha`` is true.
    """
    measured: Measured | None = None
    """Measured usage, which applies if ``workload.size_by`` is ``measured``."""
    keeps_memory: bool = False
    """Whether sizing by usage leaves these VMs their memory, as it does for those with SQL Server."""
    software: Annotated[tuple[Software, ...], Field(max_length=10)] = ()
    """Software that is licensed per core; see ``licences``."""
    gpu: GpuNeed | None = Field(default=None, exclude_if=not_)
    """The GPU of each VM. Such VMs keep their allocated memory, and restart instead of migrating live."""
    disks_only: bool = False
    """Whether the VMs stay powered off: their disks and backups are planned, but no cores, memory or licences."""
    stopped: bool = False
    """Whether the VMs are powered off today. This explains a result, but does not change it."""
    members: Annotated[tuple[Name, ...], Field(max_length=1_000_000)] = ()
    """Names of the group's VMs, as in ``inventory.vms``. Only the first ``count`` of them are planned."""


class ResizedGroup(GuestGroup):
    """A group with the memory and disk space that its measured use needs. It is never part of a project."""

    allocated_disk: int
    allocated_memory: int = 0


class Workload(InputModel):
    """The VMs that must run today, and their expected growth."""

    groups: tuple[GuestGroup, ...] = Field(default=(), max_length=100_000)
    """The VMs, grouped by size. May be empty if pins or ``configuration`` describe the hardware."""
    obstacles: Annotated[tuple[Obstacle, ...], Field(max_length=100)] = ()
    """Obstacles to migration, usually found by an import."""
    vcpus_per_core: Annotated[Exact, Field(gt=0, le=100)] | None = None
    """vCPUs per physical core. Default: rule ``default.vcpus_per_core``."""
    growth_percent_per_year: Percent | None = None
    """Yearly growth of the workload, in percent. Default: rule ``default.growth_percent``."""
    data_growth_percent_per_year: Percent | None = Field(default=None, exclude_if=lambda rate: rate is None)
    """Yearly growth of the disk space alone, in percent. Default: ``growth_percent_per_year``."""
    years: Annotated[int, Field(ge=0, le=30)] | None = None
    """Planning period in years. Default: rule ``default.years``."""
    as_of: date | None = None
    """Date of the figures, from which growth is counted. It affects neither the sizing nor the prices.

    Default: the date of the first sent revision, else today.
    """
    size_by: Literal["allocated", "measured"] = "allocated"
    """Whether VMs are sized by their allocated resources, or by measured usage plus ``reserve_percent``."""
    reserve_percent: Percent | None = None
    """Headroom on top of measured usage, in percent. Default: rule ``default.reserve_percent``.

    For a CPU load that may miss the peaks, the default is rule ``measured.weak_reserve_percent``.
    """
    measured_days: Annotated[int, Field(ge=1, le=10_000)] | None = Field(default=None, exclude_if=not_)
    """The period of percentiles and peaks whose file states none, in days."""
    shrink_memory: bool | None = None
    """Whether sizing by usage gives VMs less memory: their usage plus the headroom, rounded up to whole GiB.

    Databases always keep their memory. If unset, the other measured VMs shrink, and nothing is rounded.
    """

    @field_validator("as_of")
    @classmethod
    def _validate_as_of(cls, day: date | None) -> date | None:
        if day is not None and not _FIRST_YEAR <= day.year <= _LAST_YEAR:
            raise InputFault(
                Text("the year must be from {first} to {last}", first=str(_FIRST_YEAR), last=str(_LAST_YEAR))
            )
        return day
