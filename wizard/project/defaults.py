"""Defaults for unanswered fields, taken from the sizing itself so that the forms always agree with it."""

from __future__ import annotations

from collections.abc import Mapping

from wizard.engine.requirements.defaults import resolve_answers
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.project import Availability, Backup, Keep, Project
from wizard.model.inputs.workload import GuestGroup, Measured, Workload
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import GIB

_PLACEHOLDER_WORKLOAD = Workload(
    groups=(GuestGroup(vcpus=1, memory=GIB, disk=GIB, measured=Measured(memory=GIB)),), size_by="measured"
)
RETENTION_PREFIX = "backup.keep."
_DEFAULTS_CACHE = EqualityCache[tuple[Project, Rulebook], Mapping[str, str]](maxsize=2)


def default_answers(project: Project, rules: Rulebook) -> Mapping[str, str]:
    """Return the value that sizing assumes for each unanswered field, by path; other fields need none.

    Parameters
    ----------
    project
        The project, whose answers and rule overrides can affect the defaults.
    rules
        The bundled rulebook.
    """
    availability = project.availability or Availability()
    backup = project.backup or Backup()
    # Enable every kind of backup copy so that each one's defaults are included.
    blank_project = Project(
        format="rackwright-project/1",
        workload=_PLACEHOLDER_WORKLOAD,
        air_gapped=project.air_gapped,
        availability=Availability(ha=availability.ha),
        backup=Backup(keep=backup.keep, tape=True, removable=True, s3=True),
    )
    project_rules = rules.with_changes(project.rules)
    return _DEFAULTS_CACHE.get_or_compute(
        (blank_project, project_rules), lambda: _collect_assumptions(blank_project, project_rules)
    )


def add_assumed_retention(project: Project, rules: Rulebook, changes: AnswerChanges) -> AnswerChanges:
    """Return changes to the retention together with the assumed periods, which a first answer would drop."""
    if project.backup is not None and project.backup.keep is not None:
        return changes
    defaults = default_answers(project, rules)
    assumed = {path: int(count) for path, count in defaults.items() if path.startswith(RETENTION_PREFIX)}
    return {path: count for path, count in assumed.items() if count} | dict(changes)


def _collect_assumptions(project: Project, rules: Rulebook) -> Mapping[str, str]:
    answers = resolve_answers(project, rules)
    retention = {f"{RETENTION_PREFIX}{period}": str(getattr(answers.keep, period)) for period in Keep.model_fields}
    return {assumption.key: assumption.value for assumption in answers.assumptions} | retention
