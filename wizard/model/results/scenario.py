"""What-if scenarios: change some answers, size the project again and compare the result with a baseline."""

from __future__ import annotations

from collections.abc import Callable, Container
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from math import ceil
from typing import Any, Protocol

from pydantic import ValidationError

from wizard.model.inputs.answers import AnswerChanges, get_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import REPLICATED_TOPOLOGIES
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


class SizeFunction(Protocol):
    """Assesses a project as of a date."""

    def __call__(
        self,
        project: Project,
        on: date,
        /,
        *,
        design_only: bool = False,
        with_refresh: bool = False,
        adding: Any = None,
        admitted: Container[str] = (),
    ) -> Assessment:
        """With ``design_only``, skip whatever cannot change the chosen design; ``adding`` changes its hardware.

        ``admitted`` are example parts to search as if they were the vendor's own. ``with_refresh`` also sizes the
        hardware of staying when the offer shows no business case.
        """


def design_sizer(size: SizeFunction, on: date) -> Callable[[Project], Assessment]:
    """Return the sizing for scenarios, which compare only the chosen designs."""
    return lambda project: size(project, on, design_only=True)


@dataclass(frozen=True, slots=True)
class Scenario:
    """A named set of changed answers."""

    key: str
    title: Text
    changes: AnswerChanges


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
    """The design's price less that of the baseline; None unless both exist."""
    fault: InputFault | None = None


@dataclass(frozen=True, slots=True)
class ScenarioRunner:
    """Runs scenarios on one project."""

    project: Project
    size: Callable[[Project], Assessment]
    baseline: Design | None = None
    """The design that prices are compared with."""
    total: Callable[[Design], Decimal] = lambda design: design.price.total_net
    """Returns the price of a design."""
    keeps_budget: bool = False
    """Whether the budget steers each result, which is then what applying the scenario gives."""

    def run(self, scenario: Scenario) -> Comparison:
        """Apply a scenario and size the project. Invalid input is reported in the result, not raised."""
        project = self.project
        try:
            project = apply_scenario(project, scenario)
            assessment = self.size(project if self.keeps_budget else _without_budget_relaxation(project, self.baseline))
        except InputFault as fault:
            return Comparison(scenario, project, fault=fault)
        design = feasible_design(assessment)
        difference = None if design is None or self.baseline is None else self.total(design) - self.total(self.baseline)
        return Comparison(scenario, project, assessment, design, difference)


def _without_budget_relaxation(project: Project, baseline: Design | None) -> Project:
    """Return the project with the rules lowered that the budget relaxed for the baseline, and with no budget.

    Otherwise the budget would offset a scenario's cost by relaxing further rules.
    """
    if project.budget.net is None:
        return project
    changes: dict[str, object] = {"budget.net": None}
    for name, level in (("waived", "economy"), ("reduced", "standard")):
        relaxed = (missed.rule for missed in (baseline.deviations if baseline else ()) if missed.lowered_to == level)
        changes[f"preferences.{name}"] = tuple(dict.fromkeys((*getattr(project.preferences, name), *relaxed)))
    replicated = (
        one.design for one in (baseline.clusters if baseline else ()) if one.topology in REPLICATED_TOPOLOGIES
    )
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
    try:
        return with_answers(project, scenario.changes)
    except ValidationError as error:
        raise InputFault(Text("{words}", words=error.errors()[0]["msg"]), source=scenario.key) from error


def feasible_design(assessment: Assessment) -> Design | None:
    """Return the chosen design, unless it has a blocker."""
    design = assessment.chosen
    return None if design is None or design.blockers else design


def with_recommendation_chosen(assessment: Assessment) -> Assessment:
    """Return the assessment with the recommended new design chosen, rather than an extension or fixed hardware."""
    return replace(assessment, existing=None, configured=None)
