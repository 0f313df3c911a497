"""Pins: choices that fix the hardware of a cluster."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from operator import not_
from typing import Annotated, Final, Literal, Self

from pydantic import Field

from wizard.model.parts.erasure import ErasureProfile
from wizard.model.parts.topology import ClusterRole, Topology
from wizard.model.values.input_model import InputModel, Name
from wizard.model.values.units import ModuleMemorySize

NODE_PINS: Final = (
    "topology",
    "nodes_per_site",
    "platform",
    "cpu",
    "sockets",
    "memory_per_node",
    "gpu",
    "drive",
    "drive_kind",
    "drives_per_node",
    "copies",
    "erasure",
    "vm_gbps",
    "storage_gbps",
    "switch",
    "single_drive",
)
SIZE_PINS: Final = tuple(name for name in NODE_PINS if name not in ("topology", "single_drive"))
"""The pins that can make a cluster too small."""
PORT_PINS: Final = ("vm_gbps", "storage_gbps", "switch")
BACKUP_PINS: Final = ("backup_platform", "backup_drive")
HARDWARE_PINS: Final = (*NODE_PINS, *BACKUP_PINS)
"""The fields of a project's preferences that fix hardware."""
SEARCH_LIMITS: Final = ("vendor", "cpu_vendor", "max_nodes_per_site", "array")
"""The pins that only narrow the search and describe no hardware."""
CLUSTER_PINS: Final = (*NODE_PINS, *SEARCH_LIMITS)
_STANDBY_PINS: Final = ("vendor", "cpu_vendor", "max_nodes_per_site")


class Pins(InputModel):
    """Choices that fix the hardware of a cluster. An unset field leaves the choice to the sizing."""

    topology: Topology | None = None
    """The topology to use instead of the recommended one. In a project's preferences, it applies to the main site."""
    cpu_vendor: Literal["AMD", "Intel"] | None = None
    """Processor manufacturer."""
    max_nodes_per_site: Annotated[int, Field(ge=1, le=1000)] | None = None
    """Maximum number of nodes per site. Default and upper limit: rule ``cluster.nodes_reported``."""
    platform: Name | None = None
    """Catalogue ID of the server platform."""
    nodes_per_site: Annotated[int, Field(ge=1, le=1000)] | None = None
    """Exact number of nodes per site."""
    cpu: Name | None = None
    """Catalogue ID of the processor."""
    gpu: Name | None = Field(default=None, exclude_if=not_)
    """Catalogue ID of the graphics card, for the clusters whose VMs need one."""
    drive: Name | None = None
    """Catalogue ID of the drive for VM storage."""
    copies: Annotated[int, Field(ge=1, le=100)] | None = None
    """Number of replicas of the VM data."""
    sockets: Annotated[int, Field(ge=1, le=8)] | None = None
    """Exact number of processors per node."""
    memory_per_node: Annotated[ModuleMemorySize, Field(gt=0)] | None = None
    """Exact memory per node; a multiple of a module size in the catalogue. Here, GB means GiB."""
    drives_per_node: Annotated[int, Field(ge=1, le=200)] | None = None
    """Exact number of data drives per node in the first pool, which is the flash pool if there are two."""
    drive_kind: Literal["nvme", "sata-ssd", "hdd"] | None = None
    """Type of the nodes' drives for VM storage."""
    vm_gbps: Annotated[int, Field(ge=1, le=10_000)] | None = None
    """Exact port speed of the VM network in Gbit/s. Switches are added if the existing ones are slower."""
    storage_gbps: Annotated[int, Field(ge=1, le=10_000)] | None = None
    """Exact port speed in Gbit/s of the Ceph, replication or storage network, if the topology has one."""
    switch: Name | None = None
    """Catalogue ID of the switches for the storage and VM networks."""
    vendor: Name | None = None
    """Manufacturer of all new servers, in any letter case. It describes no hardware, so it needs VMs or other pins."""
    array: Literal["iscsi", "fc", "sas", "nfs", "none"] | None = None
    """The protocol of a new storage system, or ``none`` to rule out buying one."""
    single_drive: Literal["zfs", "lvm-thin"] | None = None
    """The storage type of a node with the topology ``single-disk``. Default: ``zfs``."""
    erasure: ErasureProfile | Literal["none"] | None = None
    """The profile of Ceph's erasure-coded pool, such as ``4+2``.

    It holds the groups with that ``protection`` or, if there is none, the large and quiet VMs. ``none`` leaves the
    latter replicated.
    """

    def pinned(self, names: tuple[str, ...] | None = None) -> tuple[str, ...]:
        """Return the names of the pins that are set; by default of those that fix hardware."""
        if names is None:
            names = HARDWARE_PINS
        return tuple(name for name in names if getattr(self, name, None) is not None)

    def only(self, names: Iterable[str]) -> Pins:
        """Return these pins alone."""
        return Pins.model_construct(**{name: getattr(self, name) for name in self.pinned(tuple(names))})

    def changed(self, **pins: object) -> Self:
        """Return a copy with other values; None releases a pin."""
        return self.model_copy(update=pins)

    def inherited_by(self, role: ClusterRole) -> Self:
        """Return those of a project's pins that apply to a cluster of a fleet with this role."""
        if role == "standby":
            return self.changed(**{name: None for name in CLUSTER_PINS if name not in _STANDBY_PINS})
        return self if role == "main" else self.changed(topology=None)

    def overridden_by(self, other: Pins) -> Self:
        """Return these pins with the set ones of ``other``, less those that they could contradict."""
        values = {name: getattr(other, name) for name in other.pinned(CLUSTER_PINS)}
        return self.changed(**with_contradicted_released(values)) if values else self


NO_PINS: Final = Pins()
_CONTRADICTED: Final = {"platform": "vendor", "vendor": "platform", "drive": "drive_kind", "drive_kind": "drive"}


def with_contradicted_released(values: Mapping[str, object]) -> dict[str, object]:
    """Return new values for pins, with None for each other pin that they could contradict."""
    released = (_CONTRADICTED[name] for name, value in values.items() if value and name in _CONTRADICTED)
    return dict.fromkeys(released) | dict(values)
