"""The planning rules that a project can override, with the values in force."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction
from typing import Final

from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import DEFAULT_STANDARD, DESIGN_STANDARDS, STANDARD_LABELS, DesignStandard
from wizard.model.values.rulebook import Rule, Rulebook, RuleKind
from wizard.model.values.text import Text
from wizard.persistence.rulebook import bundled_rulebook
from wizard.project.answers import with_answer

_AREAS: Final[Mapping[tuple[str, ...], Text]] = {
    ("standard",): Text("Design limits"),
    ("default", "workload", "measured"): Text("Defaults"),
    ("host", "built", "placement", "mirror", "mail", "gpu"): Text("Nodes"),
    ("cluster", "recovery", "downtime"): Text("Availability"),
    ("ceph",): Text("Ceph"),
    ("storage", "zfs", "replication", "lvm", "local", "raid", "array", "external"): Text("Storage"),
    ("network",): Text("Network"),
    ("standby",): Text("Standby site"),
    ("backup", "offsite", "tape"): Text("Backup"),
    ("power", "ups"): Text("Power"),
    ("existing", "expansion"): Text("Expansion"),
    ("windows", "sql", "licence"): Text("Licences"),
    ("estimate", "staying"): Text("Estimates"),
    ("services", "moving", "schedule"): Text("Services"),
    ("choice", "budget", "kept", "meeting", "question", "revision", "subscription"): Text("Recommendation"),
}
"""The area for the first part of a rule's id, in display order."""
_AREA_LABELS: Final = {prefix: label for prefixes, label in _AREAS.items() for prefix in prefixes}
_AREA_ORDER: Final = {prefix: number for number, prefix in enumerate(_AREA_LABELS)}


def rule_area(rule: Rule) -> Text:
    """Return the area of a rule, with the design standard if it applies to only one."""
    area = _AREA_LABELS.get(_prefix(rule), Text("Other"))
    standard = _standard_of(rule)
    return area if standard is None else Text("{area}: {standard}", area=area, standard=STANDARD_LABELS[standard])


def project_rules(project: Project) -> Rulebook:
    """Return the rulebook with those of the project's overrides that are valid; the sizing reports the others."""
    rules = bundled_rulebook()
    return rules.with_changes({id: value for id, value in project.rules.items() if not rules.override_error(id, value)})


def planning_rules(project: Project, rulebook: Rulebook) -> list[Rule]:
    """Return the rules that the project can override, by area and with its overrides applied.

    Of the design standards, this lists the project's, economy's if a rule is waived, and whatever is overridden.
    """
    standards = {None, project.preferences.standard or DEFAULT_STANDARD}
    if project.preferences.waived:
        standards.add("economy")
    in_force = rulebook.with_changes(
        {id: value for id, value in project.rules.items() if rulebook.override_error(id, value) is None}
    )
    rules = (
        rule
        for rule in in_force.values()
        if rule.kind is RuleKind.PRACTICE and (_standard_of(rule) in standards or rule.changed_from is not None)
    )
    return sorted(rules, key=lambda rule: _AREA_ORDER.get(_prefix(rule), len(_AREA_ORDER)))


def with_rule_value(project: Project, rule: Rule, value: Fraction | None) -> Project:
    """Return the project with a rule overridden; None or the default value removes the override."""
    overrides = {id: stored for id, stored in project.rules.items() if id != rule.id}
    if value is not None and value != (rule.value if rule.changed_from is None else rule.changed_from):
        overrides[rule.id] = int(value) if value.denominator == 1 else float(value)
    return with_answer(project, "rules", overrides or None)


def _prefix(rule: Rule) -> str:
    return rule.id.partition(".")[0]


def _standard_of(rule: Rule) -> DesignStandard | None:
    return next((standard for standard in DESIGN_STANDARDS if rule.id.endswith(f".{standard}")), None)
