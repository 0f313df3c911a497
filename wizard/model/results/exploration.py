"""What ``--explore`` adds to an assessment: the window's Alternatives and open assumptions, with their prices."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Annotated, Literal

from pydantic import Field

from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.pools import PoolSize, pool_changes
from wizard.model.values.calculation import Calculation
from wizard.model.values.money import Money
from wizard.model.values.text import Text
from wizard.model.values.units import Exact

PRICE_NOTE = Text("Net changes in price over the term, including Microsoft licences beside the total.")


@dataclass(frozen=True, slots=True)
class DesignSummary:
    """Key figures of a design: its compute nodes, their cores and memory, and the price."""

    topology: Topology | None
    """Null if the design has only a backup server."""
    nodes: int
    cores: int
    memory_bytes: int
    usable_bytes: int
    total_net: Money
    spare: Exact
    """Share by which demand can grow before total cores, memory or storage run out."""
    pools: tuple[PoolSize, ...] = ()
    """The pools that ``usable_bytes`` is the total of."""
    lasts_until: Annotated[date | None, Field(exclude=True)] = None

    @property
    def label(self) -> Text:
        """The display name of the topology."""
        return Text("Backup server") if self.topology is None else TOPOLOGY_LABELS[self.topology]

    @property
    def stated_pools(self) -> tuple[PoolSize, ...]:
        """Each of several pools, or the total without a medium."""
        return self.pools if len(self.pools) > 1 else (PoolSize("", self.usable_bytes, 0),)


@dataclass(frozen=True, slots=True)
class Difference:
    """Difference from the offered design; a negative value means less."""

    nodes: int
    cores: int
    memory_bytes: int
    usable_bytes: int
    total_net: Money
    pools: tuple[PoolSize, ...] = ()
    """The difference in each pool, if either design has several."""

    @classmethod
    def between(cls, before: DesignSummary, after: DesignSummary, total_net: Decimal) -> Difference:
        """Return how one design differs from another. ``total_net`` carries the calculation of the price difference."""
        return cls(
            nodes=after.nodes - before.nodes,
            cores=after.cores - before.cores,
            memory_bytes=after.memory_bytes - before.memory_bytes,
            usable_bytes=after.usable_bytes - before.usable_bytes,
            total_net=total_net,
            pools=pool_changes(before.pools, after.pools),
        )

    @property
    def stated_pools(self) -> tuple[PoolSize, ...]:
        """The difference in each of several pools, or in the total without a medium."""
        return self.pools or (PoolSize("", self.usable_bytes, 0),)


def difference_key(variant_key: str) -> str:
    """Return the key of the calculation of a variant's price difference."""
    return f"exploration.variant.{variant_key}"


@dataclass(frozen=True, slots=True)
class Variant:
    """A design that can take the offered one's place: a column under Alternatives."""

    kind: str
    """Where it comes from: standard, recommended, topology, servers, option or earlier."""
    title: Text
    given_up: tuple[Text, ...]
    """What speaks against it."""
    figures: DesignSummary | None
    """Null if there is no design for the current requirements."""
    difference: Difference | None
    """Difference from the offered design; null unless both exist."""
    missing_net: Money | None
    """Amount by which the price exceeds the budget."""
    lasts_until: date | None
    gained: Annotated[tuple[Text, ...], Field(exclude=True)] = ()
    """The benefits that a revision of 0.12.0 or an earlier release states."""
    key: str = ""
    """Identifies it in the list, such as the standard ``economy`` or the topology ``hci-ceph``."""

    def describe_price(self, currency: str) -> Text:
        """Return the total, with its difference from the offered design."""
        if self.figures is None:
            return Text("no design")
        price = Text("{total:estimate} {currency}", total=self.figures.total_net, currency=currency)
        if self.difference is not None and self.difference.total_net:
            price = Text("{price} ({difference:+estimate})", price=price, difference=self.difference.total_net)
        if self.missing_net is not None:
            price = Text("{price}, over budget", price=price)
        return price


@dataclass(frozen=True, slots=True)
class PricedAnswer:
    """An answer to an open assumption."""

    key: str
    text: Text
    """The answer with its price."""
    extra_net: Money | None
    """What it adds to the total and to the licences beside it; null if it gives no design."""


@dataclass(frozen=True, slots=True)
class PricedQuestion:
    """An open assumption. Its first answer confirms what the offer assumes."""

    question: Text
    answers: tuple[PricedAnswer, ...]


SizingBasis = Literal["allocated", "measured"]
BASIS_LABELS = {"allocated": Text("As allocated"), "measured": Text("As used")}


@dataclass(frozen=True, slots=True)
class BasisOption:
    """Today's demand on one sizing basis, before growth, overhead and failover, and the design for it."""

    basis: SizingBasis
    cores: int
    cores_reason: Text
    memory_bytes: int
    memory_reason: Text
    disk_bytes: int
    disk_reason: Text
    risk: Literal["low", "medium"]
    risk_reason: Text
    figures: DesignSummary | None = None
    licence_cost_net: Money | None = None
    """The cost of the Microsoft licences that the price does not include."""

    def rows(self, currency: str) -> list[tuple[Text, Text, Text]]:
        """Return the label, figure and reason of each row."""
        rows = [
            (Text("Cores"), Text("{n:number}", n=self.cores), self.cores_reason),
            (Text("Memory"), Text("{size:size}", size=self.memory_bytes), self.memory_reason),
            (Text("Storage"), Text("{size:size}", size=self.disk_bytes), self.disk_reason),
            (Text("Risk"), Text("low") if self.risk == "low" else Text("medium"), self.risk_reason),
        ]
        if self.licence_cost_net:
            licences = Text("{amount:+estimate} {currency}", amount=self.licence_cost_net, currency=currency)
            rows.append((Text("Licences"), licences, Text("Microsoft, not in the price")))
        return rows


@dataclass(frozen=True, slots=True)
class Exploration:
    """What other designs and other answers would cost."""

    recommended: DesignSummary | None
    """The offered design, to which every difference refers."""
    lasts_until: date | None
    variants: tuple[Variant, ...]
    assumptions: tuple[PricedQuestion, ...] = ()
    calculations: tuple[Calculation, ...] = ()
    """Calculations of the variants' price differences."""
    at_cost: bool = False
    """Whether any of these designs has a part with only a purchase price. If so, not for the customer."""
    bases: tuple[BasisOption, ...] = ()
    """The project as allocated and as used; empty if nothing was measured."""
    sensitivities: Annotated[tuple[PricedQuestion, ...], Field(exclude=True)] = ()
    """The price drivers of a revision that 0.12.0 or an earlier release has sent."""
