"""A specific storage layout and its capacity: input and output of ``rackwright capacity``."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import BaseModel, ConfigDict, Field, TypeAdapter

from wizard.model.assessment import Finding
from wizard.model.calculation import Calculation
from wizard.model.input_model import InputModel
from wizard.model.text import Text
from wizard.model.units import CapacitySize, Size

LAYOUT_FORMAT = "rackwright-layout/1"


class _FrozenModel(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


class CephHost(InputModel):
    """One host with its site and the sizes of its OSDs, in order."""

    name: str
    site: str | None = None
    osds: tuple[Annotated[CapacitySize, Field(gt=0)], ...] = Field(max_length=1000)


class ReplicatedPool(InputModel):
    """A pool that stores full copies."""

    kind: Literal["replicated"] = "replicated"
    copies: Annotated[int, Field(ge=1, le=7)] = 3
    min_size: Annotated[int, Field(ge=1, le=7)] = 2
    copies_per_site: Annotated[int, Field(ge=1, le=7)] | None = None


class ErasurePool(InputModel):
    """An erasure-coded pool with ``data`` + ``coding`` chunks."""

    kind: Literal["erasure"]
    data: Annotated[int, Field(ge=2, le=32)]
    coding: Annotated[int, Field(ge=1, le=32)]


class FailedDevices(InputModel):
    """The failed devices: hosts by name, OSDs as (host name, position in the host's list)."""

    hosts: tuple[str, ...] = ()
    osds: tuple[tuple[str, int], ...] = ()


class CephLayout(InputModel):
    """A Ceph cluster with one pool."""

    format: Literal["rackwright-layout/1"]
    storage: Literal["ceph"]
    hosts: tuple[CephHost, ...] = Field(min_length=1, max_length=2000)
    pool: Annotated[ReplicatedPool | ErasurePool, Field(discriminator="kind")] = ReplicatedPool()
    lost: FailedDevices = FailedDevices()
    host_failures: Annotated[int, Field(ge=1, le=100)] = 1
    """Host failures to plan for: the usable capacity still holds after Ceph has recovered as far as it can."""


class ZfsLayout(InputModel):
    """A ZFS pool of identical vdevs."""

    format: Literal["rackwright-layout/1"]
    storage: Literal["zfs"]
    layout: str
    disks: Annotated[int, Field(ge=1, le=255)]
    vdevs: Annotated[int, Field(ge=1, le=255)] = 1
    disk: Annotated[CapacitySize, Field(gt=0)]
    volblocksize_kib: Literal[4, 8, 16, 32, 64, 128] = 16
    boot_reserve: Size = 0


StorageLayout = Annotated[CephLayout | ZfsLayout, Field(discriminator="storage")]
LAYOUT_ADAPTER: TypeAdapter[CephLayout | ZfsLayout] = TypeAdapter(StorageLayout)


class CephCapacity(_FrozenModel):
    """The capacity of a Ceph layout, in bytes of guest data except for ``raw_bytes``."""

    format: Literal["rackwright-capacity/1"] = "rackwright-capacity/1"
    raw_bytes: int
    nominal_bytes: int
    ideal_bytes: int
    balanced_bytes: int
    nearfull_bytes: int
    usable_bytes: int
    limited_by: Text
    findings: tuple[Finding, ...] = ()
    calculations: tuple[Calculation, ...] = ()


class ZfsCapacity(_FrozenModel):
    """The capacity of a ZFS pool, in bytes."""

    format: Literal["rackwright-capacity/1"] = "rackwright-capacity/1"
    raw_bytes: int
    pool_bytes: int
    zvol_bytes: int
    usable_bytes: int
    limited_by: Text
    findings: tuple[Finding, ...] = ()
    calculations: tuple[Calculation, ...] = ()


Lost = FailedDevices  # the name in 0.1.0
