"""Add what can be known only when the offered design is: its checks, its first limit and the cited rules."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from wizard.engine.evaluation.deviations import subscription_level
from wizard.engine.pipeline.existing_servers import (
    with_retained_servers_checked,
)
from wizard.engine.pipeline.reasons import with_offered_reasons
from wizard.engine.requirements.context import Context
from wizard.engine.search.first_limit import with_first_limit
from wizard.engine.storage.findings import ASSUMED_LOSS_KEY
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment, Assumption
from wizard.model.results.design import Design
from wizard.model.results.existing import ExistingAssessment
from wizard.model.values.calculation import Calculation
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

if TYPE_CHECKING:
    from wizard.model.inputs.known_hardware import Hardware


def complete_assessment(
    assessment: Assessment, project: Project, hardware: Hardware | None, context: Context
) -> Assessment:
    """Return the assessment as it is shown. No step changes hardware or a price."""
    assessment = with_retained_servers_checked(assessment, project, hardware, context)
    assessment = with_offered_reasons(assessment, context)
    assessment = _with_first_limits(assessment, context)
    assessment = _without_unused_subscription_level(assessment)
    assessment = _with_yielded_rpo(assessment, context.rules)
    return replace(assessment, rule_sources=_collect_rule_sources(assessment, context.rules))


def _with_first_limits(assessment: Assessment, context: Context) -> Assessment:
    """Complete the runway of the chosen design, and of the new hardware that extensions are compared with."""
    assessment = _with_first_limit_of(assessment.chosen, assessment, context)
    replacement = assessment.best.design if assessment.existing and assessment.best else None
    return assessment if replacement is assessment.chosen else _with_first_limit_of(replacement, assessment, context)


def _with_first_limit_of(shown: Design | None, assessment: Assessment, context: Context) -> Assessment:
    if shown is None or (limited := with_first_limit(shown, context)) is shown:
        return assessment
    return assessment.with_designs(lambda design: limited if design is shown else design)


def _without_unused_subscription_level(assessment: Assessment) -> Assessment:
    """Drop the assumed subscription level if fixed hardware has another one."""
    level = assessment.configured and subscription_level(assessment.configured.configuration)
    used = (item for item in assessment.assumptions if item.key != "preferences.subscription" or item.value == level)
    return replace(assessment, assumptions=tuple(used)) if level else assessment


def _with_yielded_rpo(assessment: Assessment, rules: Rulebook) -> Assessment:
    """State the RPO that is assumed for replication, if the offered design replicates although 0 was assumed."""
    findings = assessment.chosen.findings if assessment.chosen else ()
    if not any(cause.key == ASSUMED_LOSS_KEY for finding in findings for cause in finding.causes):
        return assessment
    minutes = rules("replication.interval_default")
    text = Text("Acceptable data loss not specified: with replication, {minutes:minutes} are assumed.", minutes=minutes)
    yielded = Assumption("availability.rpo_minutes", str(minutes), text)
    assumptions = (yielded if item.key == yielded.key else item for item in assessment.assumptions)
    return replace(assessment, assumptions=tuple(assumptions))


def _existing_calculations(existing: ExistingAssessment | None) -> list[Calculation]:
    if existing is None:
        return []
    return [*existing.calculations, *(calculation for option in existing.ways for calculation in option.calculations)]


def _collect_rule_sources(assessment: Assessment, rules: Rulebook) -> dict[str, str]:
    judged = assessment.topologies
    calculations = (*assessment.calculations, *_existing_calculations(assessment.existing))
    used = {id for calculation in calculations for id in calculation.rules}
    used |= {reason.rule for topology in judged for reason in topology.reasons}
    for design in filter(None, (assessment.configured, *(topology.design for topology in judged))):
        used |= {id for calculation in design.calculations for id in calculation.rules}
        used |= {finding.rule for finding in design.findings}
    return {id: rules[id].source for id in sorted(used) if id in rules}
