"""The design that an exploration starts from, and the key figures by which designs are compared."""

from __future__ import annotations

from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction

from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.defaults import resolve_answers
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import NOTHING_LOWERED
from wizard.model.results.assessment import Assessment, is_closest_match
from wizard.model.results.design import Design
from wizard.model.results.exploration import DesignSummary, Difference, ProjectChanges
from wizard.model.results.pools import pool_changes, pool_sizes, stated_pools
from wizard.model.results.runway import months_until_full
from wizard.model.results.scenario import ScenarioRunner
from wizard.model.values.calculation import with_provenance, without_provenance
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import MONTHS_PER_YEAR

COMPUTE_ROLE = "compute"


@dataclass(frozen=True, slots=True)
class Baseline:
    """The unchanged project and its design, with which scenarios are compared."""

    runner: ScenarioRunner
    answers: Answers
    """The project's answers with defaults applied."""
    rules: Rulebook
    """The rulebook with the project's overrides."""
    summary: DesignSummary | None
    """Key figures of the chosen design."""
    closest_match: bool = False
    """Whether that design misses a requirement; see :func:`is_closest_match`."""

    @property
    def project(self) -> Project:
        """The unchanged project."""
        return self.runner.project

    def changed_sections(self, project: Project) -> ProjectChanges:
        """Return the top-level sections in which a project differs from the original."""
        return tuple((name, section) for name, section in project if section != getattr(self.project, name))

    def difference(self, summary: DesignSummary, key: str) -> Difference | None:
        """Return how a design differs from the baseline; ``key`` identifies the price's calculation."""
        if self.summary is None or self.runner.baseline is None:
            return None
        return Difference(
            summary.nodes - self.summary.nodes,
            summary.cores - self.summary.cores,
            summary.memory_bytes - self.summary.memory_bytes,
            summary.usable_bytes - self.summary.usable_bytes,
            with_provenance(summary.total_net - self.summary.total_net, self.runner.baseline.price.currency, key),
            pool_changes(self.summary.pools, summary.pools),
        )

    def budget_shortfall(self, total: Decimal) -> Decimal | None:
        """Return the amount by which a price exceeds the budget, or None if the budget suffices."""
        budget = self.answers.budget_net
        return None if budget is None or total <= budget else total - budget

    def runway_years(self, design: Design | None, sized_years: int) -> int | None:
        """Return the whole years until a design is full, up to the hardware's life; None without growth."""
        if design is None or all(runway.today == runway.needed and runway.months is None for runway in design.runway):
            return None
        months = months_until_full(design.runway)
        life = max(sized_years, self.rules.whole("choice.life_years"))
        return life if months is None else max(sized_years, min(life, months // MONTHS_PER_YEAR))


def build_baseline(runner: ScenarioRunner, rulebook: Rulebook, assessment: Assessment) -> Baseline:
    """Return the baseline for the runner's project and design, which ``assessment`` has chosen."""
    rules = rulebook.with_changes(runner.project.rules)
    relaxed_rules = assessment.budget_relaxation.lowered if assessment.budget_relaxation else NOTHING_LOWERED
    answers = replace(resolve_answers(runner.project, rules, relaxed_rules), budget_net=assessment.budget_net)
    summary = summarise_design(runner.baseline, runner.baseline_total)
    return Baseline(runner, answers, rules, summary, is_closest_match(assessment))


def summarise_design(design: Design | None, total: Decimal | None) -> DesignSummary | None:
    """Return the key figures of a design with its offer's total, if there is one."""
    if design is None or total is None:
        return None
    nodes = [node_set for node_set in design.nodes if node_set.role == COMPUTE_ROLE]
    return DesignSummary(
        topology=design.topology,
        nodes=sum(node_set.count for node_set in nodes),
        cores=sum(node_set.count * node_set.cores for node_set in nodes),
        memory_bytes=sum(node_set.count * node_set.memory_bytes for node_set in nodes),
        usable_bytes=design.storage.usable_bytes,
        total_net=without_provenance(total),  # without provenance: several designs share this calculation key
        spare=growth_headroom(design),
        pools=pool_sizes(design.storage),
        lasts_until=design.lasts_until,
    )


def growth_headroom(design: Design) -> Fraction:
    """Return the share by which demand can grow before total cores, memory or a storage pool run out.

    For a fleet, this is the smallest headroom of any site.
    """
    if design.per_site:
        return min(growth_headroom(site.design) for site in design.per_site)
    compute = design.compute
    storage = design.storage
    pairs = (
        (compute.cores_available, compute.cores_needed),
        (compute.cores_after_failure, compute.cores_needed_after_failure),
        (compute.memory_available_bytes, compute.memory_needed_bytes),
        (compute.memory_after_failure_bytes, compute.memory_needed_after_failure_bytes),
        *((pool.usable_bytes, pool.needed_bytes) for pool in stated_pools(storage)),
    )
    return min((Fraction(available, needed) - 1 for available, needed in pairs if needed), default=Fraction(0))
