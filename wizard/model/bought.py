"""What is bought: the machines, their power, the bill and its sums."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Annotated, Literal

from pydantic import Field

from wizard.model.article import NO_ARTICLE, Article
from wizard.model.catalogue import Confidence
from wizard.model.money import Money
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class DriveSet:
    """Equal drives of one node. ``use``: boot, osd, zfs, raid, single, special, backup."""

    part: str
    text: str
    use: str
    count: int
    bytes: int


@dataclass(frozen=True, slots=True)
class PortSet:
    """Equal network ports of one node."""

    network: str
    count: int
    gbps: int
    connector: str


@dataclass(frozen=True, slots=True)
class NodeSet:
    """Equal nodes of one site. Roles: compute, tie-breaker, backup, qdevice."""

    site: str | None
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


@dataclass(frozen=True, slots=True)
class Power:
    """Power at the wall, heat and height of everything in the bill."""

    typical_watts: int
    maximum_watts: int
    heat_btu_per_hour: int
    rack_units: int


@dataclass(frozen=True, slots=True)
class DesignPrice:
    """Net sums of the bill: ``total_net`` = once + years × per year."""

    currency: str
    once_net: Money
    per_year_net: Money
    years: int
    total_net: Money


@dataclass(frozen=True, slots=True)
class BillLine:
    """One position: what, how many, what for, and how good its price is."""

    position: str
    part: str
    text: Text
    quantity: int
    unit_net: Money
    net: Money
    per: Literal["once", "year"]
    because: Text
    group: str
    """Heading that the line stands under: nodes, network, quorum, backup, subscriptions; ``kept`` for what stays."""
    price_date: date
    price_valid_until: date
    price_source: str
    price_confidence: Confidence
    price_stale: bool
    price_estimated: bool
    price_indicative: bool = False
    """Whether the price is of an indicative catalogue, among others that are not."""
    list_net: Money | None = None
    purchase_net: Money | None = None
    """What one costs the vendor; not for the customer."""
    rack_units: int = 0
    """Height of one in the rack; 0 for what is not mounted by itself."""
    catalogue_net: Money | None = None
    """What the catalogue asks for one, where the project's offer asks something else; not for the customer."""
    at_cost: bool = False
    """Whether nobody has said what it is sold for: the price is what it costs the vendor."""
    on_request: bool = False
    """Whether no catalogue has a price for it: it then stands at nothing, and the sums lack it."""
    article: Article = NO_ARTICLE
    surplus_limit: Annotated[int | None, Field(exclude=True)] = None
    """How many more may be sold without describing different machines; None is unlimited."""

    @property
    def usual_net(self) -> Money:
        """What is asked for one where an offer says nothing."""
        return self.unit_net if self.catalogue_net is None else self.catalogue_net
