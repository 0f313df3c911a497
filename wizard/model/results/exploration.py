"""Results of the what-if analysis: variants, relaxed requirements and price sensitivities.

Every amount is the price from a full assessment, or the difference between two such prices.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Annotated, Any, Literal

from pydantic import Field

from wizard.model.inputs.standard import DesignStandard, StandardRule
from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.pools import PoolSize
from wizard.model.values.calculation import Calculation
from wizard.model.values.money import Money
from wizard.model.values.text import Text
from wizard.model.values.units import Exact

FOR_NEW_HARDWARE = Text("These figures are for the recommended new hardware, not for the offered design.")

ProjectChanges = Annotated[tuple[tuple[str, Any], ...], Field(exclude=True)]
"""The changed project sections, by name, that lead to this design. They are not written to any file."""


@dataclass(frozen=True, slots=True)
class DesignSummary:
    """Key figures of a recommended design: its compute nodes, their cores and memory, and the price."""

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
    """Difference from the recommended design; a negative value means less."""

    nodes: int
    cores: int
    memory_bytes: int
    usable_bytes: int
    total_net: Money
    pools: tuple[PoolSize, ...] = ()
    """The difference in each pool, if either design has several."""

    @property
    def stated_pools(self) -> tuple[PoolSize, ...]:
        """The difference in each of several pools, or in the total without a medium."""
        return self.pools or (PoolSize("", self.usable_bytes, 0),)


@dataclass(frozen=True, slots=True)
class Variant:
    """An alternative to the recommended design."""

    kind: Literal["economy", "growth"]
    title: Text
    given_up: tuple[Text, ...]
    gained: tuple[Text, ...]
    figures: DesignSummary
    difference: Difference | None
    """Difference from the recommended design; null if no design is recommended."""
    missing_net: Money | None
    """Amount by which the price exceeds the budget."""
    lasts_years: int | None
    """Years until growing demand reaches the design's capacity; null if demand does not grow."""
    lasts_until: date | None
    asks: ProjectChanges = ()


@dataclass(frozen=True, slots=True)
class StandardOption:
    """The recommendation for one design standard, which the budget may lower."""

    standard: DesignStandard
    figures: DesignSummary
    difference: Difference | None
    missing_net: Money | None


@dataclass(frozen=True, slots=True)
class RuleCost:
    """The amount by which one rule of the project's standard raises the price, compared with economy's limit."""

    rule: StandardRule
    waived: bool
    cost_net: Money


@dataclass(frozen=True, slots=True)
class Relaxation:
    """The result of relaxing a single requirement. ``figures`` is null if there is still no design."""

    requirement: str
    """Path of the project field, such as ``availability.node_failures``."""
    text: Text
    figures: DesignSummary | None
    difference_net: Money | None
    missing_net: Money | None
    lasts_years: int | None
    consequences: tuple[Text, ...] = ()
    """Other properties that are worse than in the recommended design: RPO, RTO or surviving a site loss."""
    asks: ProjectChanges = ()


@dataclass(frozen=True, slots=True)
class Sensitivity:
    """The effect of one input on the price. Null means that no design is possible with the changed input."""

    input: str
    title: Text
    less_net: Money | None
    """Change in price when the input is reduced."""
    more_net: Money | None
    less_topology: Topology | None
    """Topology recommended when the input is reduced; documents mention it if it differs."""
    more_topology: Topology | None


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
    """The what-if analysis of the recommended design."""

    recommended: DesignSummary | None
    lasts_years: int | None
    """Years for which the recommended design's total capacity suffices; at least the planning period."""
    lasts_until: date | None
    variants: tuple[Variant, ...]
    relaxation: Relaxation | None
    """The smallest relaxation that meets the budget or makes a design possible; null if none is needed."""
    relaxations: tuple[Relaxation, ...]
    """Each requirement relaxed on its own, smallest loss first."""
    share: Exact
    """Share by which the inputs of ``sensitivities`` were changed."""
    sensitivities: tuple[Sensitivity, ...]
    """Price sensitivities, largest effect first."""
    calculations: tuple[Calculation, ...] = ()
    """Calculations of the price differences of variants and relaxations from the recommended design."""
    at_cost: bool = False
    """Whether any of these designs has a part with only a purchase price. If so, not for the customer."""
    standards: tuple[StandardOption, ...] = ()
    rule_costs: tuple[RuleCost, ...] = ()
    bases: tuple[BasisOption, ...] = ()
    """The project as allocated and as used; empty if nothing was measured."""

    @property
    def effective_relaxations(self) -> tuple[Relaxation, ...]:
        """The relaxations other than those that leave the price as it is."""
        return tuple(relaxation for relaxation in self.relaxations if relaxation.difference_net != 0)

    @property
    def moving(self) -> tuple[Sensitivity, ...]:
        """The inputs that change the price or make a design impossible; empty without a recommended design."""
        candidates = self.sensitivities if self.recommended is not None else ()
        return tuple(
            sensitivity for sensitivity in candidates if sensitivity.less_net != 0 or sensitivity.more_net != 0
        )
