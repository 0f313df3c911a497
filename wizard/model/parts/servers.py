"""A customer's existing servers, as an inventory or the user describes them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from datetime import date
from operator import not_
from typing import Annotated, Literal, Protocol

from pydantic import Field

from wizard.model.values.input_model import InputModel, Name
from wizard.model.values.text import Text
from wizard.model.values.units import CapacitySize, Exact

Statistic = Literal["snapshot", "average", "p95", "peak"]
"""What a measured load is: one sample, or the average, 95th percentile or peak of a period."""

ArrayAccess = Literal["nfs", "iscsi", "fc", "sas"]

ASSUMED_SOCKETS = 2
"""The processors of a server whose number is not known; see ``Server.sockets``."""


class ServerDrives(InputModel):
    """Identical drives of a server."""

    count: Annotated[int, Field(ge=1, le=1000)]
    """Number of these drives per server."""
    size: Annotated[CapacitySize, Field(gt=0)]
    """Capacity of one drive."""
    kind: Literal["flash", "disk"] | None = None
    """``flash`` for SSDs, ``disk`` for hard disks. Default: ``flash``."""
    nvme: bool = Field(default=False, exclude_if=not_)
    """Whether flash drives are known to be NVMe. Otherwise they count as SATA."""
    assumed: bool = False
    """Whether an import derived these drives from the size of a storage."""


class ServerPorts(InputModel):
    """Identical network ports of a server."""

    count: Annotated[int, Field(ge=1, le=1000)]
    """Number of these ports per server."""
    gbps: Annotated[Exact, Field(gt=0)]
    """Speed of one port in Gbit/s."""


class HostLoad(InputModel):
    """The measured load of identical hosts, averaged over them."""

    cpu_percent: Annotated[Exact, Field(ge=0, le=100)] | None = None
    """Utilisation of the physical cores, in percent."""
    memory_percent: Annotated[Exact, Field(ge=0, le=100)] | None = None
    """Share of the memory that is in use, in percent."""
    statistic: Statistic = "snapshot"
    """What the percentages are: one sample, or the average, 95th percentile or peak of a period."""
    days: Annotated[int, Field(ge=0, le=10_000)] | None = None
    """Length of that period in days."""


class Datastore(InputModel):
    """Storage of one kind that holds the VMs today."""

    kind: Literal["shared", "local", "hyper-converged"]
    """An array or NAS, the drives of single hosts, or software on the hosts such as vSAN."""
    capacity: Annotated[CapacitySize, Field(gt=0)]
    """Capacity, as the old platform reports it."""
    used: CapacitySize | None = None
    """Space in use."""
    site: Name | None = None
    """Name of the entry in ``sites`` where the storage is located."""
    cluster: Name | None = Field(default=None, exclude_if=not_)
    """Name of the further cluster there that may reuse it. Default: the site's main cluster."""
    access: ArrayAccess | None = Field(default=None, exclude_if=not_)
    """How the hosts reach a ``shared`` one, if that is known."""
    other_clusters: Annotated[tuple[Name, ...], Field(max_length=10_000)] = Field(default=(), exclude_if=not_)
    """The other clusters at that site that mount a ``shared`` one; an empty name is the main cluster."""
    vms: Annotated[int, Field(ge=0)] | None = Field(default=None, exclude_if=not_)
    """Number of VMs on a ``shared`` one, if that is known."""

    @property
    def is_file_storage(self) -> bool:
        """Whether it is a share, and not on LUNs."""
        return self.access == "nfs"


class Server(InputModel):
    """Identical existing servers. Cores, threads and memory are totals for one server."""

    name: Name = ""
    """Host name or server model. A known model supplies defaults for other fields."""
    count: Annotated[int, Field(ge=1, le=100_000)]
    """Number of identical servers."""
    site: Name | None = None
    """Name of the entry in ``sites`` where the servers are located."""
    cluster: Name | None = Field(default=None, exclude_if=not_)
    """Name of the further cluster there that may reuse them. Default: the site's main cluster."""
    reusable: bool = Field(default=True, exclude_if=bool)
    """False if they are replaced although ``keep_nodes`` keeps the servers of other clusters."""
    cpu: Name | None = None
    """Processor model, such as ``Xeon Gold 6230``."""
    sockets: Annotated[int, Field(ge=1, le=64)] | None = None
    """Number of installed processors per server. Default: inferred from ``name`` and ``cpu`` if possible, else 2."""
    cores: Annotated[int, Field(ge=1, le=100_000)]
    """Physical cores per server, over all processors."""
    threads: Annotated[int, Field(ge=1, le=100_000)] | None = None
    """Hardware threads per server. Default: inferred from ``cpu`` if possible, else one per core."""
    core_share: Annotated[Exact, Field(gt=0, le=1)] | None = None
    """Throughput of one core relative to a core with two threads. If unset, it is looked up from ``cpu``."""
    memory: Annotated[CapacitySize, Field(gt=0)]
    """Installed memory per server."""
    memory_type: Name | None = None
    """Type of the memory modules. Default: inferred from ``name`` and ``cpu`` if possible, else ``DDR4 RDIMM``."""
    memory_modules: Annotated[int, Field(ge=1, le=1000)] | None = None
    """Fitted memory modules per server. Default: inferred from the model, else from rule ``existing.fitted_module``."""
    free_memory_slots: Annotated[int, Field(ge=0, le=1000)] | None = None
    """Free memory slots per server. Default: inferred from the model, else rule ``existing.free_memory_slots``."""
    drives: Annotated[tuple[ServerDrives, ...], Field(max_length=100)] = ()
    """The drives of each server."""
    free_bays: Annotated[int, Field(ge=0, le=1000)] | None = None
    """Free drive bays per server. Default: rule ``existing.free_bays``."""
    free_pcie_slots: Annotated[int, Field(ge=0, le=1000)] | None = None
    """Free PCIe slots per server. Default: inferred from the model, else rule ``existing.free_pcie_slots``."""
    ports: Annotated[tuple[ServerPorts, ...], Field(max_length=100)] = ()
    """The network ports of each server; empty if unknown."""
    typical_watts: Annotated[int, Field(ge=0, le=1_000_000)] | None = None
    """Typical power draw per server in watts, for the energy costs."""
    year: Annotated[int, Field(ge=1990, le=2100)] | None = None
    """Year of manufacture. Default: inferred from ``name`` and ``cpu`` if possible."""
    support_until: date | None = None
    """Last day of the manufacturer's support."""
    load: HostLoad | None = None
    """The measured load. It sizes the cores of their VMs, unless those have a better measurement of their own."""

    def without_load(self) -> Server:
        """Return the hardware alone, which is the same in every export."""
        return self.model_copy(update={"load": None})


class Placed(Protocol):
    """Servers, storage or VMs that name their site and their further cluster."""

    @property
    def site(self) -> str | None: ...

    @property
    def cluster(self) -> str | None: ...


def server_label(server: Server) -> Text:
    """Return what to call one of some identical servers. An import of Proxmox VE lists their names, not a model."""
    if ", " in server.name:
        return Text("Server ({names})", names=server.name)
    return Text("{name}", name=server.name) if server.name else Text("Server")


def describe_servers(server: Server) -> Text:
    """Return the number, name and size of identical servers."""
    name = server_label(server)
    return Text(
        "{count} × {name}, {n:core|cores}, {size:size}",
        count=server.count,
        name=name,
        n=server.cores,
        size=server.memory,
    )


def without_servers(servers: Iterable[Server], removed: Iterable[Server]) -> tuple[Server, ...]:
    """Return the servers that are left without others, which may have further properties filled in."""
    counts = Counter[object]()
    for server in removed:
        counts[server.name, server.cores, server.memory] += server.count
    left = []
    for server in servers:
        key = server.name, server.cores, server.memory
        taken = min(server.count, counts[key])
        counts[key] -= taken
        if taken < server.count:
            left.append(server.model_copy(update={"count": server.count - taken}))
    return tuple(left)


def server_model(server: Server) -> tuple[object, ...]:
    """Return what tells imported hosts apart, whichever details the user adds to them."""
    return server.name, server.cpu, server.cores, server.memory
