"""Assess modified projects and compare them with the original."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Any

from wizard.engine.assess import assess
from wizard.engine.choice.ranking import TotalPriceFunction, design_net_total
from wizard.engine.demand.answers import Answers
from wizard.model.assessment import Design, JudgedTopology
from wizard.model.calculation import with_provenance, without_provenance
from wizard.model.catalogue import Catalogue
from wizard.model.exploration import DesignSummary, Difference, ProjectChanges
from wizard.model.pools import pool_changes, pool_sizes, stated_pools
from wizard.model.project import Availability, Backup, Project, Topology
from wizard.model.rulebook import Rulebook

COMPUTE_ROLE = "compute"


@dataclass(frozen=True, slots=True)
class TrialRunner:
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
    on_trial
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
    on_trial: Callable[[], None] = lambda: None
    total: TotalPriceFunction = design_net_total
    topologies_at_cost: list[Topology] = field(default_factory=list)
    """Recommended topologies that contain a part without a selling price."""

    def recommend_for(self, project: Project) -> JudgedTopology | None:
        """Return the topology recommended for a modified project, or None if none can be sized."""
        self.on_trial()
        best = assess(project, self.catalogue, self.rulebook, self.on, self.total).best
        if best is not None and best.design is not None and any(line.at_cost for line in best.design.bill):
            self.topologies_at_cost.append(best.id)
        return best

    def changed_sections(self, project: Project) -> ProjectChanges:
        """Return the top-level sections in which a project differs from the original."""
        sections = ((name, getattr(project, name)) for name in type(project).model_fields)
        return tuple((name, section) for name, section in sections if section is not getattr(self.project, name))

    def with_backup_changes(self, **values: Any) -> Project:
        """Return the project with the given backup fields changed, creating the section if necessary."""
        old = self.project.backup or Backup()
        return self.project.model_copy(update={"backup": old.model_copy(update=values)})

    @property
    def baseline_price(self) -> Decimal | None:
        """Price of the recommended design."""
        return None if self.best is None or self.best.design is None else self.total(self.best.design)

    def difference_from_baseline(self, summary: DesignSummary, key: str) -> Difference | None:
        """Return the difference from the recommended design; ``key`` identifies the price's calculation."""
        baseline = summarise_design(self.best, self.total)
        if baseline is None or self.best is None or self.best.design is None:
            return None
        return Difference(
            summary.nodes - baseline.nodes,
            summary.cores - baseline.cores,
            summary.memory_bytes - baseline.memory_bytes,
            summary.usable_bytes - baseline.usable_bytes,
            with_provenance(summary.total_net - baseline.total_net, self.best.design.price.currency, key),
            pool_changes(baseline.pools, summary.pools),
        )

    def budget_shortfall(self, total: Decimal) -> Decimal | None:
        """Return the amount by which a price exceeds the budget, or None if the budget suffices."""
        budget = self.answers.budget_net
        return None if budget is None or total <= budget else total - budget

    def runway_years(self, summary: DesignSummary, growth: Fraction, sized_years: int) -> int | None:
        """Return the years until growing demand reaches a design's capacity, at least ``sized_years``.

        Only totals are compared, so placement of the individual guests is not checked. The result is capped at the age
        at which servers are replaced anyway.
        """
        if not growth:
            return None
        years, factor = sized_years, Fraction(1)
        max_years = max(sized_years, self.rules.whole("choice.life_years"))
        while years < max_years and factor * (1 + growth) <= 1 + summary.spare:
            years, factor = years + 1, factor * (1 + growth)
        return years

    def date_after_years(self, years: int | None) -> date | None:
        """Return the date ``years`` after that of the workload figures; 29 February may become 28 February."""
        if years is None:
            return None
        start = self.answers.as_of or self.on
        try:
            return start.replace(year=start.year + years)
        except ValueError:
            return start.replace(year=start.year + years, day=start.day - 1)


def with_section_changes(project: Project, section: str, **values: Any) -> Project:
    """Return the project with fields of one section changed; a missing availability section uses defaults."""
    old = getattr(project, section) or Availability()
    return project.model_copy(update={section: old.model_copy(update=values)})


def summarise_design(
    judged: JudgedTopology | None, total: TotalPriceFunction = design_net_total
) -> DesignSummary | None:
    """Return the key figures of a sized topology, or None if it has no design."""
    if judged is None or judged.design is None:
        return None
    design = judged.design
    nodes = [node_set for node_set in design.nodes if node_set.role == COMPUTE_ROLE]
    return DesignSummary(
        topology=judged.id,
        nodes=sum(node_set.count for node_set in nodes),
        cores=sum(node_set.count * node_set.cores for node_set in nodes),
        memory_bytes=sum(node_set.count * node_set.memory_bytes for node_set in nodes),
        usable_bytes=design.storage.usable_bytes,
        total_net=without_provenance(total(design)),  # without provenance: several designs share this calculation key
        spare=growth_headroom(design),
        pools=pool_sizes(design.storage),
    )


def growth_headroom(design: Design) -> Fraction:
    """Return the share by which demand can grow before total cores, memory or a storage pool run out.

    For a fleet, this is the smallest headroom of any site.
    """
    if design.per_site:
        return min(growth_headroom(site.design) for site in design.per_site)
    compute, storage = design.compute, design.storage
    pairs = (
        (compute.cores_available, compute.cores_needed),
        (compute.cores_after_failure, compute.cores_needed_after_failure),
        (compute.memory_available_bytes, compute.memory_needed_bytes),
        (compute.memory_after_failure_bytes, compute.memory_needed_after_failure_bytes),
        *((pool.usable_bytes, pool.needed_bytes) for pool in stated_pools(storage)),
    )
    return min(Fraction(available, needed) for available, needed in pairs if needed) - 1
