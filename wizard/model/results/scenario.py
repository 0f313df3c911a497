"""Analyse a design: change some answers and compare the result with a baseline, if need be without the budget."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from math import ceil

from wizard.model.inputs.answers import AnswerChanges, get_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import REPLICATED_TOPOLOGIES
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, SizeFunction, feasible_design, price_change
from wizard.model.results.design import Design
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


def design_sizer(size: SizeFunction, on: date) -> Callable[[Project], Assessment]:
    """Return the sizing for scenarios, which compare only the chosen designs."""
    return lambda project: size(project, on, design_only=True)


@dataclass(frozen=True, slots=True)
class Scenario:
    """A named set of changed answers."""

    key: str
    title: Text
    changes: AnswerChanges

    @property
    def change(self) -> Change:
        """The change that sets these answers."""
        return Change.of_answers(self.key, self.title, self.changes)


@dataclass(frozen=True, slots=True)
class Comparison:
    """The result of a scenario."""

    scenario: Scenario
    project: Project
    """The changed project, or the original one if a new answer is invalid."""
    assessment: Assessment | None = None
    """None if the project cannot be sized; see ``fault``."""
    design: Design | None = None
    """The chosen design; None if there is none or it has a blocker."""
    price_difference: Decimal | None = None
    """The price less that of the baseline; None unless both have a design."""
    fault: InputFault | None = None
    total_net: Decimal | None = None
    """The offer's total with the design."""


@dataclass(frozen=True, slots=True)
class ScenarioRunner:
    """Runs scenarios on one project."""

    project: Project
    size: Callable[[Project], Assessment]
    baseline: Design | None = None
    """The design that prices are compared with."""
    total: Callable[[Design], Decimal] = lambda design: design.price.total_net
    """Returns the price by which designs are compared if there is no ``baseline_total``."""
    keeps_budget: bool = False
    """Whether the budget steers each result, which is then what applying the scenario gives."""
    baseline_total: Decimal | None = None
    """The offer's total with the baseline."""

    @classmethod
    def against(cls, project: Project, assessment: Assessment, size: Callable[[Project], Assessment]) -> ScenarioRunner:
        """Return the runner that compares with the design of the project's assessment, unless that has a blocker."""
        design = feasible_design(assessment)
        return cls(project, size, design, baseline_total=None if design is None else assessment.offer_total_net)

    def run(self, scenario: Scenario) -> Comparison:
        """Apply a scenario and size the project. Invalid input is reported in the result, not raised."""
        priced = price_change(self.project, scenario.change, self._size)
        design = priced.design
        total = None if design is None else priced.total_net
        difference = None
        if total is not None and self.baseline_total is not None:
            difference = total - self.baseline_total
        elif design is not None and self.baseline is not None:
            difference = self.total(design) - self.total(self.baseline)
        return Comparison(scenario, priced.project, priced.assessment, design, difference, priced.fault, total)

    def _size(self, project: Project) -> Assessment:
        return self.size(project if self.keeps_budget else without_budget_relaxation(project, self.baseline))


def without_budget_relaxation(project: Project, baseline: Design | None) -> Project:
    """Return the project with the rules lowered that the budget relaxed for the baseline, and with no budget.

    Otherwise the budget would offset a scenario's cost by relaxing further rules.
    """
    if project.budget.net is None:
        return project
    changes: dict[str, object] = {"budget.net": None}
    deviations = baseline.deviations if baseline else ()
    for name, level in (("waived", "economy"), ("reduced", "standard")):
        relaxed = (missed.rule for missed in deviations if missed.lowered_to == level)
        changes[f"preferences.{name}"] = tuple(dict.fromkeys((*getattr(project.preferences, name), *relaxed)))
    if baseline is not None and baseline.backup_copy == "dropped" and get_answer(project, "backup.offsite") is None:
        changes["backup.offsite"] = "none"
    clusters = baseline.clusters if baseline else ()
    replicated = (cluster.design for cluster in clusters if cluster.topology in REPLICATED_TOPOLOGIES)
    loss = max((design.recovery.rpo_minutes or 0 for design in replicated), default=0)
    has_site_rpo = any(site.rpo_minutes is not None for site in project.sites)
    if loss and not has_site_rpo and get_answer(project, "availability.rpo_minutes") is None:
        changes["availability.rpo_minutes"] = ceil(loss)
    return with_answers(project, changes)


def apply_scenario(project: Project, scenario: Scenario) -> Project:
    """Return the project to size for a scenario.

    Raises
    ------
    InputFault
        If a new answer is invalid.
    """
    return scenario.change.apply(project)
