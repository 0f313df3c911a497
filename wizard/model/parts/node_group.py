"""Identical machines and their parts. A part is stored with its specification, but without a price."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from operator import not_
from typing import Annotated, Any, Generic, Literal, Self, TypeVar

from pydantic import Field, field_validator, model_validator

from wizard.model.parts.catalogue import (
    NO_PRICE,
    Adapter,
    ArrayDrive,
    BootDevice,
    Cable,
    ConfiguredPlatform,
    Connector,
    Controller,
    Cpu,
    Drive,
    ExpansionCard,
    Gpu,
    MemoryModule,
    Part,
    Platform,
    Subscription,
)
from wizard.model.parts.port_types import OnboardPorts, PortType, lacking_links, onboard_links, onboard_ports_of
from wizard.model.parts.servers import Server
from wizard.model.values.faults import FieldFault
from wizard.model.values.input_model import InputModel, Name
from wizard.model.values.text import Text
from wizard.model.values.units import floor_exact

StorageMedium = Literal["flash", "disk"]
STORAGE_MEDIA: tuple[StorageMedium, ...] = ("flash", "disk")
NetworkName = Literal["production", "corosync", "ceph", "replication", "storage", "backup", "management"]

MAX_MACHINES = 1000
MAX_POOL_DRIVES = 500
MAX_COMPONENTS = 100_000

MIN_GROUP_WIDTH = {"raidz1": 2, "raidz2": 3, "raidz3": 4, "raid1": 2, "raid6": 4, "raid10": 4, "raid60": 4}
"""The fewest drives with which a group of each layout can be created."""

_DIVISORS = ("sockets", "cores", "threads", "size", "bytes", "channels_per_socket", "mb_s", "gbps")


# A type parameter cannot be declared covariant, and mypy infers that the field of a model is invariant.
PartT_co = TypeVar("PartT_co", bound=Part, covariant=True)


class Component(InputModel, Generic[PartT_co]):  # noqa: UP046
    """A quantity of one part. In a node group, the quantity is per machine."""

    part: PartT_co
    """The part's specification, in the form of a catalogue entry. Its price is looked up by ``id``, else by number."""
    count: Annotated[int, Field(ge=1, le=MAX_COMPONENTS)] = 1
    """Quantity."""
    owned: bool = False
    """Whether the customer already has these parts, so that they are not in the bill."""

    @field_validator("part")
    @classmethod
    def _keep_specification(cls, part: Part) -> Part:
        for name in _DIVISORS:
            if part.__dict__.get(name, 1) <= 0:
                raise FieldFault(name, Text("must be greater than 0"))
        return part if part.price is NO_PRICE and not part.note and part.available else part.specification

    def changed(self, **fields: Any) -> Self:
        """Return a copy with other values for some fields."""
        return self.model_copy(update=fields)


class Chassis(Component[ConfiguredPlatform | Platform]):
    """The server platform of a machine."""


class Cpus(Component[Cpu]):
    """Identical processors."""


class Modules(Component[MemoryModule]):
    """Identical memory modules."""


class Drives(Component[ArrayDrive | Drive]):
    """Identical drives."""


class BootDevices(Component[BootDevice]):
    """Identical boot devices."""


class Controllers(Component[Controller]):
    """Identical storage controllers."""


class Adapters(Component[Adapter]):
    """Identical adapters."""


class Gpus(Component[Gpu]):
    """Identical graphics cards."""


class Cables(Component[Cable]):
    """Identical cables."""


class Subscriptions(Component[Subscription]):
    """A subscription."""


class Cards(Adapters):
    """Identical network cards of a machine."""

    network: NetworkName | None = None
    """The network that the cards are reserved for, if any."""


def total_count(components: Iterable[Component[Part]]) -> int:
    """Return the number of parts."""
    return sum(component.count for component in components)


def with_added[ComponentT: Component[Part]](components: Sequence[ComponentT], added: int) -> tuple[ComponentT, ...]:
    """Return components with ``added`` more of the last one's part, which are bought."""
    if not added:
        return tuple(components)
    *others, last = components
    if last.owned:
        return (*components, last.changed(count=added, owned=False))
    return (*others, last.changed(count=last.count + added))


def with_total[ComponentT: Component[Part]](components: Sequence[ComponentT], total: int) -> tuple[ComponentT, ...]:
    """Return the owned components of one part, and as many bought ones as are missing from ``total``."""
    owned = tuple(component for component in components if component.owned)
    missing = total - total_count(owned)
    return (*owned, components[-1].changed(count=missing, owned=False)) if missing > 0 else owned


class PoolLayout(InputModel):
    """The drives that one machine or storage system contributes to a pool."""

    medium: StorageMedium = "flash"
    """The data that the pool is for: ``flash`` takes any, ``disk`` only data that hard disks can serve."""
    layout: Literal["osd", "mirror", "raidz1", "raidz2", "raidz3", "raid1", "raid6", "raid10", "raid60", "lvm-thin"]
    """``osd`` for Ceph, a ZFS vdev type, a RAID level, or ``lvm-thin`` for a single drive without ZFS."""
    width: Annotated[int, Field(ge=1, le=MAX_POOL_DRIVES)] = 1
    """Drives per vdev or RAID group; for Ceph, the hard disks that share one database drive."""
    drives: Annotated[tuple[Drives, ...], Field(min_length=1)]
    """The data drives."""
    special: tuple[Drives, ...] = ()
    """Flash drives for the metadata of hard disks: a ZFS special mirror, or Ceph's database drives."""
    spares: tuple[Drives, ...] = ()
    """Hot spares."""

    @model_validator(mode="after")
    def _validate_size(self) -> Self:
        if self.width < (least := MIN_GROUP_WIDTH.get(self.layout, 1)):
            raise FieldFault("width", Text("{layout} needs at least {n:drive|drives}", layout=self.layout, n=least))
        if total_count(self.components) > MAX_POOL_DRIVES:
            raise FieldFault("drives", Text("a pool can have at most {n:drive|drives} per machine", n=MAX_POOL_DRIVES))
        return self

    @property
    def components(self) -> tuple[Drives, ...]:
        """All drives that occupy a bay."""
        return (*self.drives, *self.special, *self.spares)

    @property
    def has_owned_drives(self) -> bool:
        """Whether the customer already has any of the data drives."""
        return any(drives.owned for drives in self.drives)

    @property
    def drive_count(self) -> int:
        """Number of data drives."""
        return total_count(self.drives)

    @property
    def groups(self) -> int:
        """Number of complete groups of ``width`` drives."""
        return self.drive_count // self.width

    @property
    def sizes(self) -> tuple[int, ...]:
        """The size of each data drive, largest first [bytes]."""
        return tuple(sorted((drives.part.bytes for drives in self.drives for _ in range(drives.count)), reverse=True))

    @property
    def raw_bytes(self) -> int:
        """Total size of the data drives."""
        return sum(drives.count * drives.part.bytes for drives in self.drives)


class Connection(InputModel):
    """The ports of one machine in one network."""

    network: NetworkName
    """The network."""
    count: Annotated[int, Field(ge=1, le=64)]
    """Number of ports."""
    gbps: Annotated[int, Field(ge=1, le=10_000)]
    """Speed of one port in Gbit/s."""
    connector: Connector | None = None
    """Connector type. Unset for ports of an existing server that are already cabled."""


class NodeGroup(InputModel):
    """Identical machines: either a chassis with its parts, or an existing server with the parts added to it."""

    count: Annotated[int, Field(ge=1, le=MAX_MACHINES)] = 1
    """Number of machines."""
    site: Name | None = None
    """Name of their site, if the cluster spans two."""
    server: Server | None = None
    """One existing server that is not built from catalogue parts. Its drives are listed in ``pools``."""
    chassis: Chassis | None = None
    """The server platform."""
    cpus: Cpus | None = None
    """The processors."""
    memory: Annotated[tuple[Modules, ...], Field(max_length=20)] = ()
    """The memory modules."""
    replaced_modules: Annotated[int, Field(ge=0, le=1000)] = 0
    """Number of an existing server's own modules, if ``memory`` replaces them all instead of adding to them."""
    pools: Annotated[tuple[PoolLayout, ...], Field(max_length=2)] = ()
    """The drives for VM data or backups: at most one pool for each medium."""
    controller: Controllers | None = None
    """The HBA or RAID controller."""
    boot: BootDevices | None = None
    """The boot devices."""
    cards: Annotated[tuple[Cards, ...], Field(max_length=20)] = ()
    """The network cards."""
    gpus: Annotated[tuple[Gpus, ...], Field(max_length=10, exclude_if=not_)] = ()
    """The graphics cards, which are the same in every node of a cluster."""
    connections: Annotated[tuple[Connection, ...], Field(max_length=20)] = ()
    """The ports in each network."""
    cables: Annotated[tuple[Cables, ...], Field(max_length=20)] = ()
    """The cables of a backup server or tie-breaker. Those of the nodes belong to the cluster."""
    subscription: Subscriptions | None = None
    """The Proxmox subscription."""

    @model_validator(mode="after")
    def _validate_parts(self) -> Self:
        if self.server is not None and (self.chassis is not None or self.cpus is not None):
            raise FieldFault("server", Text("an existing server cannot also have a chassis or processors"))
        if len({pool.medium for pool in self.pools}) < len(self.pools):
            raise FieldFault("pools", Text("two pools have the same medium"))
        return self

    def changed(self, **fields: Any) -> Self:
        """Return a copy with other values for some fields."""
        return self.model_copy(update=fields)

    @property
    def owned(self) -> bool:
        """Whether the customer already has the machines, whatever is added to them."""
        return self.server is not None or (self.chassis is not None and self.chassis.owned)

    @property
    def model(self) -> Platform | Server | None:
        """The server that the parts go into; None until one is chosen."""
        return self.chassis.part if self.chassis else self.server

    @property
    def chassis_id(self) -> str | None:
        """The catalogue id of the server model, if it has one."""
        return self.chassis.part.id if self.chassis else None

    @property
    def sockets(self) -> int | None:
        """Number of processors, if known."""
        if self.server:
            return self.server.sockets
        return self.cpus.count if self.cpus else 0

    @property
    def cores(self) -> int:
        """Physical cores of one machine."""
        if self.server:
            return self.server.cores
        return self.cpus.count * self.cpus.part.cores if self.cpus else 0

    @property
    def threads(self) -> int:
        """Hardware threads of one machine; one per core if unspecified."""
        if self.server is not None:
            return max(self.server.threads or 0, self.server.cores)
        return self.cpus.count * self.cpus.part.threads if self.cpus else 0

    @property
    def core_share(self) -> int | Fraction:
        """Throughput of one core relative to a core with two threads."""
        if self.server:
            return self.server.core_share or 1
        return self.cpus.part.core_share if self.cpus else 1

    @property
    def cpu_name(self) -> str:
        """The processor model; empty if unknown."""
        if self.server:
            return self.server.cpu or ""
        return self.cpus.part.name if self.cpus else ""

    @property
    def memory_bytes(self) -> int:
        """Memory of one machine."""
        modules = sum(modules.count * modules.part.size for modules in self.memory)
        return modules + (self.server.memory if self.server and not (self.replaced_modules and modules) else 0)

    @property
    def replaces_memory(self) -> bool:
        """Whether bought modules take the place of all that an existing server has."""
        return bool(self.replaced_modules and self.memory) and not any(modules.owned for modules in self.memory)

    def included_parts(self) -> Counter[str]:
        """Return how many of each part the price of a configured server covers, by part id."""
        included = Counter[str]()
        if self.chassis is not None and isinstance(self.chassis.part, ConfiguredPlatform):
            for row in self.chassis.part.contents:
                if row.part:
                    included[row.part] += row.count * row.pieces
        return +included

    def pool(self, medium: StorageMedium) -> PoolLayout | None:
        """Return the machine's drives in the pool of a medium."""
        return next((pool for pool in self.pools if pool.medium == medium), None)

    @property
    def adapters(self) -> tuple[Adapter, ...]:
        """Each network card of one machine, in the order of the cabling plan."""
        return tuple(cards.part for cards in self.cards for _ in range(cards.count))

    @property
    def links(self) -> Counter[PortType]:
        """The links of one machine in all networks, by type."""
        links = Counter[PortType]()
        for connection in self.connections:
            links[connection.gbps, connection.connector] += connection.count
        return links

    @property
    def onboard_ports(self) -> OnboardPorts:
        """The Ethernet ports that the chassis has without a card."""
        return onboard_ports_of(self.chassis.part) if self.chassis else ()

    def onboard_links(self) -> dict[int, PortType]:
        """Return the links on the onboard ports by port number: those for which the cards have no port."""
        if not (onboard := self.onboard_ports):
            return {}
        return onboard_links(onboard, lacking_links(self.adapters, self.links))

    def connections_on_cards(self) -> tuple[Connection, ...]:
        """Return the connections without those that are entirely on the board. The earlier ones get the cards."""
        onboard = Counter(self.onboard_links().values())
        on_cards = []
        for connection in reversed(self.connections):
            link = (connection.gbps, connection.connector)
            if onboard[link] < connection.count:
                on_cards.append(connection)
            onboard[link] -= connection.count
        return tuple(reversed(on_cards))

    def with_ports_of(self, other: NodeGroup) -> Self:
        """Return the machines with the network cards, connections and cables of others."""
        if is_quoted(other) and other.chassis_id != self.chassis_id:
            return self  # quoted cards leave with their server
        if other.onboard_ports != self.onboard_ports and other.onboard_links():
            return self  # so do onboard ports
        return self.changed(cards=other.cards, connections=other.connections, cables=other.cables)

    def own_port_speeds(self) -> list[int]:
        """Return the speed of each of an existing server's own ports, in ascending order."""
        if self.server is None:
            return []
        speeds: list[int] = []
        for ports in self.server.ports:
            speeds += [floor_exact(ports.gbps)] * ports.count
        return sorted(speeds)

    def connections_to(self, network: str) -> tuple[Connection, ...]:
        """Return the machine's ports in a network."""
        return tuple(connection for connection in self.connections if connection.network == network)

    @property
    def expansion_cards(self) -> tuple[Component[ExpansionCard], ...]:
        """Everything in one machine that takes a slot."""
        return (*filter(None, (self.controller,)), *self.cards, *self.gpus)

    @property
    def cards_in_slots(self) -> tuple[Component[ExpansionCard], ...]:
        """The cards that share the PCIe and OCP slots: all but a controller that has a slot of its own."""
        if self.chassis is not None and self.chassis.part.controller_slot:
            return (*self.cards, *self.gpus)
        return self.expansion_cards

    def components(self) -> Iterator[Component[Part]]:
        """Yield all components of one machine."""
        yield from filter(None, (self.chassis, self.cpus, *self.memory))
        for pool in self.pools:
            yield from pool.components
        yield from filter(None, (self.controller, self.boot, *self.cards, *self.gpus, *self.cables, self.subscription))


def existing_servers_of(groups: Iterable[NodeGroup | None]) -> Iterator[Server]:
    """Yield the existing servers among some machines, with their number and without the parts added to them."""
    return (group.server.model_copy(update={"count": group.count}) for group in groups if group and group.server)


def replaced_module_count(groups: Iterable[NodeGroup]) -> int:
    """Return how many working memory modules are taken out of existing servers."""
    return sum(group.count * group.replaced_modules for group in groups)


def is_quoted(nodes: NodeGroup) -> bool:
    """Return whether servers are bought as a supplier has configured them."""
    return not nodes.owned and nodes.chassis is not None and isinstance(nodes.chassis.part, ConfiguredPlatform)
