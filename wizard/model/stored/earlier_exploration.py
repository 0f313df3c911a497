"""The what-if analysis in a revision that 0.12.0 or an earlier release has sent, and its conversion."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.exploration import (
    BasisOption,
    DesignSummary,
    Difference,
    Exploration,
    PricedAnswer,
    PricedQuestion,
    Variant,
)
from wizard.model.values.calculation import Calculation
from wizard.model.values.money import Money
from wizard.model.values.text import Text
from wizard.model.values.units import Exact


@dataclass(frozen=True, slots=True)
class Relaxation:
    """The design with one requirement relaxed."""

    requirement: str
    text: Text
    figures: DesignSummary | None
    difference_net: Money | None
    missing_net: Money | None
    consequences: tuple[Text, ...] = ()


@dataclass(frozen=True, slots=True)
class Sensitivity:
    """The change in price with a lower and a higher input; None if no design is possible."""

    input: str
    title: Text
    less_net: Money | None
    more_net: Money | None
    less_topology: Topology | None
    more_topology: Topology | None


@dataclass(frozen=True, slots=True)
class EarlierExploration:
    """The stored fields that a document has shown."""

    recommended: DesignSummary | None
    lasts_until: date | None
    variants: tuple[Variant, ...]
    relaxations: tuple[Relaxation, ...]
    share: Exact
    sensitivities: tuple[Sensitivity, ...]
    calculations: tuple[Calculation, ...] = ()
    at_cost: bool = False
    bases: tuple[BasisOption, ...] = ()

    def converted(self) -> Exploration:
        """Return today's record, in which a relaxed requirement is a further variant."""
        relaxed = (self._as_variant(relaxation) for relaxation in self.relaxations if relaxation.difference_net != 0)
        moving = [driver for driver in self.sensitivities if driver.less_net != 0 or driver.more_net != 0]
        if self.recommended is None:
            moving = []
        return Exploration(
            recommended=self.recommended,
            lasts_until=self.lasts_until,
            variants=(*map(_without_budget_in_title, self.variants), *relaxed),
            calculations=self.calculations,
            at_cost=self.at_cost,
            bases=self.bases,
            sensitivities=tuple(map(self._as_question, moving)),
        )

    def _as_variant(self, relaxation: Relaxation) -> Variant:
        before = self.recommended
        after = relaxation.figures
        difference = None
        if before is not None and after is not None and relaxation.difference_net is not None:
            difference = Difference.between(before, after, relaxation.difference_net)
        return Variant(
            kind="relaxation",
            key=relaxation.requirement,
            title=relaxation.text,
            given_up=relaxation.consequences,
            figures=after,
            difference=difference,
            missing_net=relaxation.missing_net,
            lasts_until=None,
        )

    def _as_question(self, driver: Sensitivity) -> PricedQuestion:
        lower = self._as_answer("less", Text("{share:percent} lower"), driver.less_net, driver.less_topology)
        higher = self._as_answer("more", Text("{share:percent} higher"), driver.more_net, driver.more_topology)
        return PricedQuestion(driver.title, (lower, higher))

    def _as_answer(self, key: str, words: Text, net: Decimal | None, topology: Topology | None) -> PricedAnswer:
        price = Text("no design") if net is None else Text("{amount:+estimate}", amount=net)
        if net == 0:
            price = Text("same price")
        is_other_topology = self.recommended is not None and topology is not self.recommended.topology
        if topology is not None and is_other_topology:
            price = Text("{price}, {topology}", price=price, topology=TOPOLOGY_LABELS[topology])
        text = Text("{answer} ({price})", answer=words.filled(share=self.share), price=price)
        return PricedAnswer(key, text, net)


def _without_budget_in_title(variant: Variant) -> Variant:
    """Return a variant under the title that the customer's files had. The seller's title could mention the budget."""
    if variant.kind != "economy":
        return variant
    return replace(variant, title=Text("Economy: the cheapest design with one requirement relaxed"))


def earlier_class(path: str, stored_names: Sequence[str]) -> type | None:
    """Return the class for a stored record that today's exploration no longer has; None for any other record."""
    if path == "results.exploration.Exploration" and "relaxations" in stored_names:
        return EarlierExploration
    return {"results.exploration.Relaxation": Relaxation, "results.exploration.Sensitivity": Sensitivity}.get(path)
