"""The findings that the configurator shows: every blocker, and the warnings by severity."""

from __future__ import annotations

from typing import Final

from wizard.choices.fixes.remedy_table import REMEDY_RULES
from wizard.choices.results.pins import pin_conflicts
from wizard.engine.evaluation.manufacturer import OTHER_MANUFACTURER_KEY
from wizard.engine.requirements.size_doubts import SIZE_DOUBT_RULES
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.offer.checks.accepted_warnings import unaccepted_findings

_MAX_DEVIATIONS: Final = 2
_SEVERITY: Final = {rule: rank for rank, remedy in reversed(list(enumerate(REMEDY_RULES))) for rule in remedy.rules}


def open_findings(project: Project, assessment: Assessment) -> list[Finding]:
    """Return the unaccepted findings of the offered design and of the servers that it keeps, most severe first."""
    design = assessment.chosen
    existing = assessment.existing
    kept = existing.findings if existing is not None and design is not None and design.keeps_servers else ()
    if design is not None and not design.per_site and not all(nodes.owned for nodes in design.cluster_nodes):
        # Further nodes outdate what was said about the cluster as it is, but not about the servers themselves.
        kept = tuple(finding for finding in kept if finding.rule.startswith(("existing.", "meeting.")))
    findings = dict.fromkeys((*(design.findings if design else ()), *kept))
    return sorted(unaccepted_findings(project.offer, findings), key=_severity)


def _severity(finding: Finding) -> tuple[int, int]:
    rank = min(_SEVERITY.get(cause.rule, len(REMEDY_RULES)) for cause in finding.causes)
    if finding.key == OTHER_MANUFACTURER_KEY:  # the list above the notices says otherwise
        rank = -1
    if finding.rule in SIZE_DOUBT_RULES:  # all other findings rest on these figures
        rank = -2
    return list(Level).index(finding.level), rank


def open_warnings_and_blockers(project: Project, assessment: Assessment) -> list[Finding]:
    """Return every blocker, also of pins that nothing fits, and then the warnings from the most severe."""
    findings = open_findings(project, assessment)
    blockers = [finding for finding in findings if finding.level is Level.BLOCKER]
    conflicts = () if blockers else pin_conflicts(project, assessment)
    blockers += (Finding(Level.BLOCKER, reason.rule, reason.text, reason.source) for reason in conflicts)
    warnings = [finding for finding in findings if finding.level is Level.WARNING]
    return [*blockers, *warnings]


def is_mended_on_availability(finding: Finding, design: Design) -> bool:
    """Return whether a choice of the Availability step resolves a finding."""
    causes = {cause.rule for cause in finding.causes}
    return any(rule.is_chosen_on_availability(design) and not causes.isdisjoint(rule.rules) for rule in REMEDY_RULES)


def summarise_deviations(assessment: Assessment) -> Text | None:
    """Return the most important deviations from the standard, except those for the budget."""
    design = assessment.chosen
    if design is None:
        return None
    warned = [finding.text for finding in design.findings if finding.level is Level.WARNING]
    texts = [deviation.text for deviation in reversed(design.deviations) if deviation.cause != "budget"]
    texts = [text for text in texts if text not in warned]
    if further := texts[_MAX_DEVIATIONS:]:
        texts[_MAX_DEVIATIONS:] = [
            Text("The bill of materials names {n:more deviation|more deviations}.", n=len(further))
        ]
    return join_texts(texts, " ") if texts else None
