"""Purchased hardware: machines, their power draw, the bill and its totals."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from fractions import Fraction
from typing import Annotated, Literal

from pydantic import Field, computed_field

from wizard.model.parts.article import NO_ARTICLE, Accessory, Article
from wizard.model.parts.catalogue import Confidence, KeptServerPrice
from wizard.model.results.failures import DriveGroups
from wizard.model.results.renewal import Renewal
from wizard.model.values.money import Money
from wizard.model.values.text import Text
from wizard.model.values.units import Exact, IntOrUnknown


@dataclass(frozen=True, slots=True)
class DriveSet:
    """Identical drives in one node. ``use``: boot, osd, zfs, raid, single, special, backup."""

    part: str
    text: str
    use: str
    count: int
    bytes: int


@dataclass(frozen=True, slots=True)
class PortSet:
    """Identical network ports of one node."""

    network: str
    count: int
    gbps: int
    connector: str


@dataclass(frozen=True, slots=True)
class NodeSet:
    """Identical nodes at one site. Roles: compute, tie-breaker, backup, qdevice."""

    site: str | None
    """The name of one of the design's ``locations``."""
    role: Literal["compute", "tie-breaker", "backup", "qdevice"]
    count: int
    platform: str
    platform_text: str
    cpu: str | None
    cpu_text: str
    sockets: int
    cores: int
    """Physical cores of one node."""
    memory_bytes: int
    """Memory of one node."""
    memory_modules: str
    drives: tuple[DriveSet, ...]
    ports: tuple[PortSet, ...]
    guest_cores: int = 0
    """Cores of one node that are available to VMs."""
    guest_memory_bytes: int = 0
    """Memory of one node that is available to VMs."""
    drive_groups: tuple[DriveGroups, ...] = ()
    """The node's drives in each pool of ``storage.pools``; a pool that it takes no part in has no groups."""
    owned: bool = False
    """Whether the customer already has these machines."""
    reserved_memory_bytes: int = 0
    """Memory of one node that is reserved for the host's services and its ZFS cache or OSDs."""
    threads: int = 0
    """Hardware threads of one node; 0 in a revision that was sent without them."""
    short_platform_text: Annotated[str, Field(exclude=True)] = field(default="", compare=False)
    """Empty for a server without a chassis, and in the revisions that earlier releases sent."""

    @property
    def platform_name(self) -> str:
        """What a sentence calls the servers' model."""
        return self.short_platform_text or self.platform_text


@dataclass(frozen=True, slots=True)
class SitePower:
    """Power at the wall and heat output of the purchased equipment at one site."""

    site: str | None
    typical_watts: int
    maximum_watts: int
    heat_btu_per_hour: int


@dataclass(frozen=True, slots=True)
class Power:
    """Power at the wall, heat output and rack height of everything in the bill."""

    typical_watts: IntOrUnknown
    maximum_watts: IntOrUnknown
    heat_btu_per_hour: IntOrUnknown
    rack_units: IntOrUnknown
    sites: tuple[SitePower, ...] = ()
    """What each site supplies, if one cluster has machines at several. The design's ``locations`` say more."""


@dataclass(frozen=True, slots=True)
class DesignPrice:
    """Net totals of the bill: ``total_net`` = once + years × per year."""

    currency: str
    once_net: Money
    per_year_net: Money
    years: int
    total_net: Money


ConfigurationPath = tuple[str | int, ...]
"""Field names and list indexes. A pool is named by its medium, and a switch set by its first network."""


@dataclass(frozen=True, slots=True)
class PartSource:
    """A bought component: the field that holds it, the number of machines, and its count in each."""

    path: ConfigurationPath
    machines: int
    count: int
    sites: int = 1
    """Number of identical branches over which ``machines`` are divided."""

    @property
    def is_pooled(self) -> bool:
        """Whether the field counts the parts of all rooms of a cluster together, as it does switches and cables."""
        return self.path[0] == "clusters" and self.path[2] in ("switch_sets", "cables", "dedicated_gpus")


ServerRole = Literal["compute", "tie-breaker", "backup", "qdevice", "storage"]
UNNAMED_SERVER = Text("Server")
_SERVER_ROLES: dict[ServerRole, Text] = {
    "compute": Text("node"),
    "tie-breaker": Text("witness server"),
    "backup": Text("backup server"),
    "qdevice": Text("witness server"),
    "storage": Text("storage system"),
}
SERVER_COUNTS: dict[ServerRole, Text] = {
    "compute": Text("{n:node|nodes}"),
    "tie-breaker": Text("{n:witness|witnesses}"),
    "backup": Text("{n:backup server|backup servers}"),
    "qdevice": Text("{n:witness|witnesses}"),
    "storage": Text("{n:storage system|storage systems}"),
}


@dataclass(frozen=True, slots=True)
class ServerType:
    """Identical machines at one location, which the bill lists as one block."""

    role: ServerRole
    count: int
    """Number of machines, at all identical branches together."""
    name: Text
    """The model, or what the customer calls existing servers."""
    is_existing: bool = False
    """Whether the customer has the machines, so that the block lists only what is added to them."""
    index: int = 0
    """Tells apart the types at one location that are otherwise equal."""
    cluster: str | None = None
    """The further cluster that they form."""

    @property
    def label(self) -> Text:
        """The number of machines and their name."""
        if self.name == UNNAMED_SERVER:
            return Text("{n:server|servers}", n=self.count)
        return Text("{n} × {part}", n=self.count, part=self.name)

    @property
    def role_name(self) -> Text:
        """What one of the machines is for."""
        role = _SERVER_ROLES[self.role]
        return role if self.cluster is None else Text("{role} ({cluster})", role=role, cluster=self.cluster)

    @property
    def title(self) -> Text:
        """The number of the machines and what they are for."""
        if self.is_existing and (self.role, self.count, self.name) == ("backup", 1, UNNAMED_SERVER):
            return Text("For the existing backup server")
        if self.is_existing:
            return Text("For the existing {servers}", servers=self.label)
        text = SERVER_COUNTS[self.role].filled(n=self.count)
        return text if self.cluster is None else Text("{role} ({cluster})", role=text, cluster=self.cluster)


ESTIMATE_PREFIX = "estimate-for-"
"""Precedes the part id of a server in that of the line with its estimates."""


@dataclass(frozen=True, slots=True)
class ServerEstimate:
    """The estimated price of something that one server needs, but its article does not include."""

    subject: Accessory | Literal["warranty"]
    net: Money
    converted_from: str = ""
    lacks_rate: bool = False


@dataclass(frozen=True, slots=True)
class Purchase:
    """Where an article is ordered, and what one unit costs there. Not for the customer."""

    supplier: str
    """Empty if none is known."""
    number: str
    """The supplier's article number."""
    cost: Money | None
    currency: str
    """The currency in which the supplier has stated the cost."""


@dataclass(frozen=True, slots=True)
class BillLine:
    """One bill position: part, quantity, purpose, price and the reliability of that price."""

    position: str
    part: str
    text: Text
    quantity: int
    unit_net: Money
    net: Money
    per: Literal["once", "year"]
    because: Text
    group: str
    """Heading: nodes, network, quorum, backup, subscriptions, licences, or ``kept`` for retained servers."""
    price_date: date
    price_valid_until: date
    price_source: str
    price_confidence: Confidence
    price_stale: bool
    price_estimated: bool
    price_indicative: bool = False
    """Whether the price comes from an indicative catalogue while other prices do not."""
    list_net: Money | None = None
    purchase_net: Money | None = None
    """Unit purchase price. Not for the customer."""
    rack_units: int = 0
    """Rack height of one unit; 0 for parts that are not mounted separately."""
    catalogue_net: Money | None = None
    """Unit catalogue price, if the offer's selling price differs. Not for the customer."""
    at_cost: bool = False
    """Whether no selling price has been set, so that the price is the purchase price."""
    on_request: bool = False
    """Whether no catalogue has a price for the part. If so, its amounts are zero and the totals exclude it."""
    article: Article = NO_ARTICLE
    as_sent: Annotated[bool, Field(exclude=True)] = False
    """Whether the price is that of a sent revision, which no catalogue or term changes."""
    sources: Annotated[tuple[PartSource, ...], Field(exclude=True)] = ()
    """The components of the design's configuration that the line sells."""
    key: Annotated[str, Field(exclude=True)] = ""
    """The key that edits refer to, if it does not follow from the order of the lines."""
    sized_quantity: Annotated[int | None, Field(exclude=True)] = None
    """The quantity before the offer's edits reduced the hardware, if they did."""
    location: str | None = None
    """The name of one of the design's ``locations``; null if it has only one, or the item stands nowhere."""
    location_count: Annotated[int, Field(exclude=True)] = 1
    """Number of identical branches over which ``quantity`` is divided."""
    is_upgrade: Annotated[bool, Field(exclude=True)] = False
    """Whether the parts go into machines that the customer has, which ``because`` names."""
    server: Annotated[ServerType | None, Field(exclude=True)] = None
    """The machines that the line is or goes into."""
    estimates: Annotated[tuple[ServerEstimate, ...], Field(exclude=True)] = ()
    """For a new server, what a budgetary quote adds to it."""
    converted_from: Annotated[str, Field(exclude=True)] = ""
    """The currency that the price was given in, if that is not the catalogue's."""
    lacks_rate: Annotated[bool, Field(exclude=True)] = False
    """Whether no rate converts that currency, so that the amounts may rank designs but must not be shown."""
    price_end_assumed: Annotated[bool, Field(exclude=True)] = False
    """Whether nobody stated ``price_valid_until``."""
    kept_server_price: Annotated[KeptServerPrice | None, Field(exclude=True)] = None
    """For a chassis, the catalogue's price of the whole server, in the currency of the bill. Not for the customer."""
    listed_as: Annotated[str | None, Field(exclude=True)] = None
    """The ID under which the catalogue prices the part, if that is not ``part``."""
    is_example: Annotated[bool, Field(exclude=True)] = False
    """Whether the catalogue's price is an example."""
    support_share: Annotated[Exact, Field(exclude=True)] = Fraction(0)
    """For a new storage system, the yearly estimate for its support as a share of its price with drives."""
    supported_array: Annotated[ConfigurationPath, Field(exclude=True)] = ()
    """For the line of that support, where the storage system is in the configuration."""
    renewal: Annotated[Renewal | None, Field(exclude=True)] = None
    """The keys and their period, if the line renews subscriptions."""
    purchase: Annotated[Purchase | None, Field(exclude=True)] = None
    """The row of a supplier's list that priced the part."""

    @computed_field  # type: ignore[prop-decorator]
    @property
    def per_server(self) -> int | None:
        """The quantity in each server; null if the line belongs to none, or does not divide among them."""
        return None if self.server is None or self.quantity % self.server.count else self.quantity // self.server.count

    @property
    def is_estimate(self) -> bool:
        """Whether the line stands in for a server's accessories and warranty, or for a storage system's support."""
        return self.part.startswith(ESTIMATE_PREFIX)

    @property
    def usual_net(self) -> Money:
        """The unit price that applies unless the offer overrides it."""
        return self.unit_net if self.catalogue_net is None else self.catalogue_net
