"""Defaults for unanswered fields, taken from the sizing itself so that the forms always agree with it."""

from __future__ import annotations

from collections.abc import Mapping

from wizard.engine.demand.defaults import resolve
from wizard.engine.demand.remembered import Remembered
from wizard.model.project import Availability, Backup, GuestGroup, Keep, Measured, Project, Workload
from wizard.model.rulebook import Rulebook
from wizard.model.units import GIB

_ANY = Workload(groups=(GuestGroup(vcpus=1, memory=GIB, disk=GIB, measured=Measured(memory=GIB)),), size_by="measured")
_KEEP = "backup.keep."
_REMEMBERED = Remembered[tuple[Project, Rulebook], Mapping[str, str]](maxsize=2)


def defaults(project: Project, rules: Rulebook) -> Mapping[str, str]:
    """Return the value that sizing assumes for each unanswered field, by path; other fields need none.

    Parameters
    ----------
    project
        The project, whose answers and rule overrides can affect the defaults.
    rules
        The bundled rulebook.
    """
    given, backup = project.availability or Availability(), project.backup or Backup()
    # Enable every kind of backup copy so that each one's defaults are included.
    open_answers = Project(
        format="rackwright-project/1",
        workload=_ANY,
        air_gapped=project.air_gapped,
        availability=Availability(ha=given.ha),
        backup=Backup(keep=backup.keep, tape=True, removable=True, s3=True),
    )
    changed = rules.with_changes(project.rules)
    return _REMEMBERED.answer((open_answers, changed), lambda: _assumed(open_answers, changed))


def _assumed(project: Project, rules: Rulebook) -> Mapping[str, str]:
    answers = resolve(project, rules)
    kept = {f"{_KEEP}{period}": str(getattr(answers.keep, period)) for period in Keep.model_fields}
    return {one.key: one.value for one in answers.assumptions} | kept
