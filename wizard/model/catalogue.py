"""The catalogue of purchasable parts and their compatibility data: ``rackwright-catalogue/1``.

Compatibility is defined by data: a processor has a family and a platform lists the families it accepts; memory has a
type, drives a form factor and interface, adapters a slot and lanes, and ports a speed and connector.
"""

from __future__ import annotations

import datetime
import re
from collections.abc import Mapping
from decimal import Decimal
from fractions import Fraction
from functools import cached_property
from typing import Annotated, Any, Literal, Self

from pydantic import BaseModel, ConfigDict, Field

from wizard.model.article import ACCESSORIES, EAN_PATTERN, Accessory, Article
from wizard.model.money import Money, TwoPlaceDecimal, integer_cents
from wizard.model.units import Exact, Size

CATALOGUE_FORMAT = "rackwright-catalogue/1"
PRODUCT_CLASS_PATTERN = re.compile(r"\bclass\b")

Connector = Literal["RJ45", "SFP+", "SFP28", "QSFP28", "FC", "SAS"]
Interface = Literal["nvme", "sata", "sas"]
Medium = Literal["ethernet", "fc", "sas"]
DriveForm = Literal["2.5in", "3.5in"]
ArrayProtocol = Literal["iscsi", "fc", "sas", "nfs"]
Slot = Literal["pcie", "ocp"]
Confidence = Literal["A", "B", "C"]


class _FrozenModel(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


class Price(_FrozenModel):
    """A net unit price and its source. Confidence: A seen at a seller, B secondary source, C estimate.

    ``net`` is the default selling price and the basis for choosing a design. List price and purchase price are stored
    separately; the purchase price is the list price less ``discount_percent`` if both are known.
    """

    net: Annotated[Money, Field(ge=Decimal(0))]
    source: str
    date: datetime.date
    valid_until: datetime.date
    confidence: Confidence
    list_net: Annotated[Money, Field(ge=Decimal(0))] | None = None
    discount_percent: Annotated[TwoPlaceDecimal, Field(ge=0, le=100)] | None = None
    """The supplier's discount on the list price."""
    purchase_net: Annotated[Money, Field(ge=Decimal(0))] | None = None
    indicative: bool = False
    """Whether the price was taken from an indicative catalogue into one that also holds the vendor's prices."""

    @property
    def at_cost(self) -> bool:
        """Whether no selling price has been set, so that ``net`` is the purchase price."""
        return self.list_net is None and self.net == self.purchase_net

    @property
    def estimated(self) -> bool:
        """Whether the price is an estimate rather than a quoted price."""
        return self.confidence == "C"

    def stale(self, on: datetime.date) -> bool:
        """Return whether the price has expired by the given date."""
        return on > self.valid_until


class Part(_FrozenModel):
    """Fields common to all parts. Power is in watts, measured at the wall only if a platform states so."""

    id: str
    vendor: str
    name: str
    price: Price
    typical_watts: Exact = Fraction(0)
    maximum_watts: Exact = Fraction(0)
    rack_units: int = 0
    note: str = ""
    number: str = ""
    """Manufacturer part number."""
    ean: Annotated[str, Field(pattern=f"^({EAN_PATTERN})?$")] = ""
    sold_as: str = ""
    """Manufacturer and name of the actual product, if ``name`` denotes a product class."""
    includes: tuple[Accessory, ...] = ()
    """Accessories included in the price."""
    warranty: str = ""
    """Warranty period and response time, as printed in the offer."""
    available: bool = True
    """Whether the part can be ordered. Unavailable parts stay in the catalogue but are not used in designs."""

    @property
    def full_name(self) -> str:
        """The name prefixed with the vendor, unless the part is generic or the name already includes it."""
        omit_vendor = self.vendor == "generic" or self.name.split()[0] == self.vendor.split()[0]
        return self.sold_as or (self.name if omit_vendor else f"{self.vendor} {self.name}")

    @property
    def generic(self) -> bool:
        """Whether the name describes a class of products rather than a specific one."""
        return self.vendor == "generic" or "/" in self.vendor or bool(PRODUCT_CLASS_PATTERN.search(self.name))

    @property
    def needs(self) -> tuple[Accessory, ...]:
        """The accessories that a standalone device needs to operate; empty for components."""
        server = isinstance(self, Platform)
        mounted = self.form == "rack" if isinstance(self, Platform) else bool(self.rack_units)
        tape = isinstance(self, TapeDrive)
        if not (server or mounted or tape or isinstance(self, Switch | QuorumHost | Array)):
            return ()
        applies = {"rails": mounted, "heat-sinks": server, "management": server, "sas-cable": tape}
        return tuple(accessory for accessory in ACCESSORIES if applies.get(accessory, True))

    @property
    def article(self) -> Article:
        """The part's ordering data. A generic name, such as a cable's, is made specific by a part number."""
        is_specific = (
            self.sold_as
            or not self.generic
            or ((self.number or self.ean) and not PRODUCT_CLASS_PATTERN.search(self.name))
        )
        lacks = tuple(accessory for accessory in self.needs if accessory not in self.includes)
        response = self.response if isinstance(self, Subscription) else ""
        return Article(
            self.number, self.ean, not is_specific, self.includes, lacks, bool(self.needs), self.warranty, response
        )

    @cached_property
    def cents(self) -> int:
        """The net unit price in cents."""
        return integer_cents(self.price.net)

    def at(self, net: Decimal) -> Self:
        """Return a copy of the part with another net price."""
        repriced = self.model_copy(update={"price": self.price.model_copy(update={"net": net})})
        repriced.__dict__.pop("cents", None)  # model_copy also copies cached properties
        return repriced


class Bay(_FrozenModel):
    """Drive bays of one form factor, and the interfaces they accept."""

    form: DriveForm
    count: int
    interfaces: tuple[Interface, ...]


class Ports(_FrozenModel):
    """Identical ports of a card or a switch."""

    count: int
    gbps: int
    connector: Connector

    @property
    def medium(self) -> Medium:
        """The transport that the ports carry: Ethernet, Fibre Channel or SAS."""
        match self.connector:
            case "FC":
                return "fc"
            case "SAS":
                return "sas"
        return "ethernet"


class Platform(Part):
    """A server without processors, memory and drives."""

    sockets: int
    cpu_families: tuple[str, ...]
    memory_type: str
    dimm_slots: int
    """Memory slots of the whole server with all sockets populated."""
    channels_per_socket: int
    maximum_memory: Size
    bays: tuple[Bay, ...]
    nvme_lanes: int
    """PCIe lanes available for NVMe drives and adapters with all sockets populated."""
    pcie_slots: int
    """PCIe slots with all sockets populated; the same applies to ``ocp_slots``."""
    ocp_slots: int
    board_watts: Exact
    pcie_slots_one_cpu: int | None = None
    """PCIe slots usable with one of two processors, if known; the others are wired to the second socket."""
    ocp_slots_one_cpu: int | None = None
    maximum_cpu_watts: int | None = None
    """Highest processor TDP that the chassis is known to cool."""
    sata_ports: Annotated[int, Field(ge=0)] = 0
    """Number of SATA drives that the board is known to connect without a controller card."""
    supply_watts: tuple[Annotated[int, Field(gt=0)], ...] = ()
    """Wattages of the available power supplies, if known."""
    form: Literal["rack", "tower"] = "rack"
    boot: Literal["m.2", "none"] = "m.2"
    roles: tuple[Literal["compute", "backup"], ...] = ("compute", "backup")


class Cpu(Part):
    """A processor."""

    family: str
    cores: int
    threads: int
    base_ghz: Exact
    maximum_sockets: int
    """Largest number of these processors in one machine."""
    memory_channels: int
    maximum_memory: Size
    """Maximum memory per socket."""
    tdp_watts: int
    core_share: Annotated[Exact, Field(gt=0, le=1)] = Fraction(1)
    """Throughput of one core relative to a core with two threads, based on published figures."""

    @property
    def full_cores(self) -> int | Fraction:
        """The number of cores, weighted by ``core_share``."""
        return self.cores if self.core_share == 1 else self.cores * self.core_share


class MemoryModule(Part):
    """A memory module. As usual for memory, a size sold as GB is counted as GiB."""

    type: str
    size: Size
    mts: int


class Drive(Part):
    """A drive. ``bytes`` is derived from the labelled capacity with the IDEMA formula."""

    kind: Literal["nvme", "sata-ssd", "hdd"]
    form: DriveForm
    bytes: Size
    label: str
    dwpd: Exact | None = None
    power_loss_protection: bool = False
    read_iops: int | None = None
    write_iops: int | None = None
    read_mb_s: int | None = None
    write_mb_s: int | None = None

    @property
    def interface(self) -> Interface:
        """The bay interface that the drive needs."""
        return "nvme" if self.kind == "nvme" else "sata"


class Array(Part):
    """A storage system with two controllers, without drives. ``ports`` are those of each controller."""

    protocol: ArrayProtocol
    ports: Ports
    family: str
    """Family of the drives that the storage system accepts."""
    form: DriveForm
    bays: Annotated[int, Field(gt=0)]
    iops: Annotated[int, Field(gt=0)]
    """Planned I/O operations per second with only one controller running."""


class ArrayDrive(Drive):
    """A dual-port drive sold for a family of storage systems. SAS flash has the kind ``sata-ssd``."""

    family: str


class HostedBackup(Part):
    """Storage space on a provider's Proxmox Backup Server, priced per month."""

    bytes: Annotated[Size, Field(gt=0)]


class BootDevice(Part):
    """A device for the operating system, separate from the guest drives."""

    bytes: Size
    mirrored: bool
    """Whether one unit already contains two drives."""


class Adapter(Part):
    """A network card, or a Fibre Channel or SAS adapter with external ports."""

    ports: Ports
    slots: tuple[Slot, ...]
    lanes: int


class Controller(Part):
    """A storage controller: ``hba`` passes drives through, ``raid`` has a protected write cache."""

    mode: Literal["hba", "raid"]
    drives: int
    interfaces: tuple[Interface, ...]
    slots: tuple[Slot, ...] = ("pcie",)
    lanes: int = 8


class Switch(Part):
    """A switch. ``mlag`` indicates whether two switches can act as one partner of a bond."""

    ports: tuple[Ports, ...]
    mlag: bool
    role: Literal["ethernet", "fc"] = "ethernet"


class Cable(Part):
    """A cable including both connectors. Fibre Channel cables have the connector ``FC``."""

    connector: Connector
    gbps: int
    metres: int


class QuorumHost(Part):
    """A small machine outside the cluster that runs corosync-qnetd."""


class TapeDrive(Part):
    """A tape drive, or a library with its drives. ``slots`` is the number of cartridges loaded automatically."""

    generation: str
    drives: int
    slots: int
    mb_s: int
    """Native data rate of each drive in MB/s."""
    mount: Literal["internal", "desktop", "rack"]


class TapeMedia(Part):
    """A cartridge with its native capacity. A cleaning cartridge has no capacity and fits every generation."""

    generation: str
    native_bytes: Size
    use: Literal["data", "cleaning"] = "data"


class Subscription(Part):
    """A vendor subscription for one year."""

    product: Literal["pve", "pbs", "pmg"]
    level: Literal["community", "basic", "standard", "premium"]
    per: Literal["socket", "server", "host"]
    sockets: int = 1
    response: str = ""


class Catalogue(_FrozenModel):
    """A labelled list of parts. The bundled catalogue is indicative, which every output states."""

    format: Literal["rackwright-catalogue/1"]
    title: str
    label: str
    """Notice on the nature and limits of the prices, printed with every price."""
    indicative: bool
    currency: str
    platforms: tuple[Platform, ...]
    cpus: tuple[Cpu, ...]
    memory: tuple[MemoryModule, ...]
    drives: tuple[Drive, ...]
    boot_devices: tuple[BootDevice, ...]
    adapters: tuple[Adapter, ...]
    controllers: tuple[Controller, ...]
    switches: tuple[Switch, ...]
    cables: tuple[Cable, ...]
    quorum_hosts: tuple[QuorumHost, ...]
    subscriptions: tuple[Subscription, ...]
    tape_drives: tuple[TapeDrive, ...] = ()
    tape_media: tuple[TapeMedia, ...] = ()
    arrays: tuple[Array, ...] = ()
    array_drives: tuple[ArrayDrive, ...] = ()
    hosted_backups: tuple[HostedBackup, ...] = ()

    @cached_property
    def groups(self) -> Mapping[str, tuple[Part, ...]]:
        """The parts, grouped by the name of their list."""
        return {name: parts for name in type(self).model_fields if isinstance(parts := getattr(self, name), tuple)}

    @cached_property
    def parts(self) -> Mapping[str, Part]:
        """Every part by its id."""
        return {part.id: part for group in self.groups.values() for part in group}

    def model_copy(self, *, update: Mapping[str, Any] | None = None, deep: bool = False) -> Self:
        """Return a copy without the cached properties derived from the old parts."""
        copy = super().model_copy(update=update, deep=deep)
        for name in ("groups", "parts", "on_sale"):
            copy.__dict__.pop(name, None)
        return copy

    def replaced(self, groups: Mapping[str, tuple[Part, ...]], **words: object) -> Catalogue:
        """Return a revalidated catalogue with the given part lists and other fields replaced."""
        fields = {name: getattr(self, name) for name in type(self).model_fields}
        return type(self).model_validate({**fields, **groups, **words})

    @cached_property
    def on_sale(self) -> Catalogue:
        """The catalogue without unavailable parts."""
        groups = {name: tuple(part for part in parts if part.available) for name, parts in self.groups.items()}
        changed = any(len(groups[name]) < len(parts) for name, parts in self.groups.items())
        return self.replaced(groups) if changed else self
