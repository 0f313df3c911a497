"""Assess modified projects and compare them with the original."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Any

from wizard.engine.assess import assess
from wizard.engine.choice.ranking import Total, parts_alone
from wizard.engine.demand.answers import Answers
from wizard.model.assessment import Design, JudgedTopology
from wizard.model.calculation import known, plain
from wizard.model.catalogue import Catalogue
from wizard.model.exploration import Asks, Difference, Figures
from wizard.model.project import Availability, Backup, Project, Topology
from wizard.model.rulebook import Rulebook

COMPUTE = "compute"


@dataclass(frozen=True, slots=True)
class Trials:
    """The shared inputs and helpers for assessing modified projects.

    Parameters
    ----------
    project, answers
        The original project, and its answers with defaults applied.
    catalogue, rulebook, on
        As for the assessment.
    rules
        The rulebook with the project's overrides.
    best
        The topology recommended for the original project.
    tell
        Progress callback, called before every trial.
    total
        Returns the offer price of a design, including discounts and custom items.
    """

    project: Project
    answers: Answers
    catalogue: Catalogue
    rules: Rulebook
    rulebook: Rulebook
    on: date
    best: JudgedTopology | None
    tell: Callable[[], None] = lambda: None
    total: Total = parts_alone
    at_cost: list[Topology] = field(default_factory=list)
    """Recommended topologies that contain a part without a selling price."""

    def of(self, project: Project) -> JudgedTopology | None:
        """Return the topology recommended for a modified project, or None if none can be sized."""
        self.tell()
        best = assess(project, self.catalogue, self.rulebook, self.on, self.total).best
        if best is not None and best.design is not None and any(line.at_cost for line in best.design.bill):
            self.at_cost.append(best.id)
        return best

    def asks(self, project: Project) -> Asks:
        """Return the top-level sections in which a project differs from the original."""
        named = ((name, getattr(project, name)) for name in type(project).model_fields)
        return tuple((name, part) for name, part in named if part is not getattr(self.project, name))

    def backup(self, **values: Any) -> Project:
        """Return the project with the given backup fields changed, creating the section if necessary."""
        old = self.project.backup or Backup()
        return self.project.model_copy(update={"backup": old.model_copy(update=values)})

    @property
    def price(self) -> Decimal | None:
        """Price of the recommended design."""
        return None if self.best is None or self.best.design is None else self.total(self.best.design)

    def difference(self, found: Figures, key: str) -> Difference | None:
        """Return the difference from the recommended design; ``key`` identifies the price's calculation."""
        own = figures(self.best, self.total)
        if own is None or self.best is None or self.best.design is None:
            return None
        return Difference(
            found.nodes - own.nodes,
            found.cores - own.cores,
            found.memory_bytes - own.memory_bytes,
            found.usable_bytes - own.usable_bytes,
            known(found.total_net - own.total_net, self.best.design.price.currency, key),
        )

    def missing(self, total: Decimal) -> Decimal | None:
        """Return the amount by which a price exceeds the budget, or None if the budget suffices."""
        budget = self.answers.budget_net
        return None if budget is None or total <= budget else total - budget

    def lasts(self, found: Figures, growth: Fraction, sized_years: int) -> int | None:
        """Return the years until growing demand reaches a design's capacity, at least ``sized_years``.

        Only totals are compared, so placement of the individual guests is not checked. The result is capped at the age
        at which servers are replaced anyway.
        """
        if not growth:
            return None
        years, grown = sized_years, Fraction(1)
        most = max(sized_years, self.rules.whole("choice.life_years"))
        while years < most and grown * (1 + growth) <= 1 + found.spare:
            years, grown = years + 1, grown * (1 + growth)
        return years

    def until(self, years: int | None) -> date | None:
        """Return the date ``years`` from now; 29 February becomes 28 February where necessary."""
        if years is None:
            return None
        try:
            return self.on.replace(year=self.on.year + years)
        except ValueError:
            return self.on.replace(year=self.on.year + years, day=self.on.day - 1)


def changed(project: Project, part: str, **values: Any) -> Project:
    """Return the project with fields of one section changed; a missing availability section uses defaults."""
    old = getattr(project, part) or Availability()
    return project.model_copy(update={part: old.model_copy(update=values)})


def figures(judged: JudgedTopology | None, total: Total = parts_alone) -> Figures | None:
    """Return the key figures of a sized topology, or None if it has no design."""
    if judged is None or judged.design is None:
        return None
    design = judged.design
    nodes = [one for one in design.nodes if one.role == COMPUTE]
    return Figures(
        topology=judged.id,
        nodes=sum(one.count for one in nodes),
        cores=sum(one.count * one.cores for one in nodes),
        memory_bytes=sum(one.count * one.memory_bytes for one in nodes),
        usable_bytes=design.storage.usable_bytes,
        total_net=plain(total(design)),  # without provenance: several designs share this calculation key
        spare=spare(design),
    )


def spare(design: Design) -> Fraction:
    """Return the share by which demand can grow before total cores, memory or storage run out.

    For a fleet, this is the smallest headroom of any site.
    """
    if design.per_site:
        return min(spare(one.design) for one in design.per_site)
    compute, storage = design.compute, design.storage
    pairs = (
        (compute.cores_available, compute.cores_needed),
        (compute.cores_after_failure, compute.cores_needed_after_failure),
        (compute.memory_available_bytes, compute.memory_needed_bytes),
        (compute.memory_after_failure_bytes, compute.memory_needed_after_failure_bytes),
        (storage.usable_bytes, storage.needed_bytes),
    )
    return min(Fraction(there, needed) for there, needed in pairs if needed) - 1
