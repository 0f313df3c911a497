"""Add what can be known only when the offered design is: its checks, its first limit and the cited rules."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from wizard.engine.pipeline.existing_servers import (
    with_retained_servers_checked,
)
from wizard.engine.pipeline.hard_disk_saving import MEDIUM_KEY
from wizard.engine.pipeline.reasons import with_offered_reasons
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import subscription_level
from wizard.engine.search.first_limit import with_first_limit
from wizard.engine.storage.findings import ASSUMED_LOSS_KEY
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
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
    assessment = _with_assumed_backup_copy(assessment)
    assessment = _with_reason_for_flash(assessment)
    return replace(assessment, rule_sources=_collect_rule_sources(assessment, context.rules))


def _with_first_limits(assessment: Assessment, context: Context) -> Assessment:
    """Complete the runway of the chosen design, and of the new hardware that extensions are compared with."""
    assessment = _with_first_limit_of(assessment.chosen, assessment, context)
    replacement = assessment.best.design if assessment.existing and assessment.best else None
    if replacement is assessment.chosen:
        return assessment
    return _with_first_limit_of(replacement, assessment, context)


def _with_first_limit_of(shown: Design | None, assessment: Assessment, context: Context) -> Assessment:
    if shown is None:
        return assessment
    limited = with_first_limit(shown, context)
    if limited is shown:
        return assessment
    return assessment.with_designs(lambda design: limited if design is shown else design)


def _without_unused_subscription_level(assessment: Assessment) -> Assessment:
    """Drop the assumed subscription level if fixed hardware has another one."""
    if assessment.configured is None:
        return assessment
    level = subscription_level(assessment.configured.configuration)
    if not level:
        return assessment
    used = tuple(
        assumption
        for assumption in assessment.assumptions
        if assumption.key != "preferences.subscription" or assumption.value == level
    )
    return replace(assessment, assumptions=used)


def _with_yielded_rpo(assessment: Assessment, rules: Rulebook) -> Assessment:
    """State the RPO that is assumed for replication, if the offered design replicates although 0 was assumed."""
    if assessment.chosen is None or not _has_assumed_data_loss(assessment.chosen):
        return assessment
    minutes = rules("replication.interval_default")
    text = Text("With replication, a data loss of {minutes:minutes} is assumed to be acceptable.", minutes=minutes)
    yielded = Assumption("availability.rpo_minutes", str(minutes), text)
    assumptions = (yielded if assumption.key == yielded.key else assumption for assumption in assessment.assumptions)
    return replace(assessment, assumptions=tuple(assumptions))


def _with_assumed_backup_copy(assessment: Assessment) -> Assessment:
    if assessment.chosen is None or assessment.chosen.backup_copy != "assumed":
        return assessment
    text = Text("A backup server at the second site keeps an off-site copy.")
    return replace(assessment, assumptions=(*assessment.assumptions, Assumption("backup.offsite", "one-way", text)))


def _with_reason_for_flash(assessment: Assessment) -> Assessment:
    """Add to the assumption that hard disks are fast enough why the offered design uses flash nevertheless."""
    if assessment.chosen is None:
        return assessment
    reasons: list[Text] = []
    for cluster in assessment.chosen.clusters:
        reasons += (reason.text for reason in cluster.design.reasons if reason.subject == "storage")
    if not reasons:
        return assessment
    assumptions = list(assessment.assumptions)
    for index, assumption in enumerate(assumptions):
        if assumption.key == MEDIUM_KEY and assumption.value == "disk":
            text = join_texts((assumption.text, *dict.fromkeys(reasons)), " ")
            assumptions[index] = replace(assumption, text=text)
    return replace(assessment, assumptions=tuple(assumptions))


def _has_assumed_data_loss(design: Design) -> bool:
    return any(cause.key == ASSUMED_LOSS_KEY for finding in design.findings for cause in finding.causes)


def _existing_calculations(existing: ExistingAssessment | None) -> list[Calculation]:
    if existing is None:
        return []
    calculations = list(existing.calculations)
    for extension in existing.ways:
        calculations.extend(extension.calculations)
    return calculations


def _collect_rule_sources(assessment: Assessment, rules: Rulebook) -> dict[str, str]:
    """Return the source of each rule that a calculation, a reason or a finding cites."""
    calculations = [*assessment.calculations, *_existing_calculations(assessment.existing)]
    designs = [assessment.configured]
    cited: set[str] = set()
    for topology in assessment.topologies:
        cited.update(reason.rule for reason in topology.reasons)
        designs.append(topology.design)
    for design in filter(None, designs):
        calculations.extend(design.calculations)
        cited.update(finding.rule for finding in design.findings)
    for calculation in calculations:
        cited.update(calculation.rules)
    return {rule_id: rules[rule_id].source for rule_id in sorted(cited) if rule_id in rules}
