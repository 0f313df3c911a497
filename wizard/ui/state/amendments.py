"""What the window records in a project by itself. It is no edit, so undo does not remove it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from wizard.model.inputs.revisions import is_unchanged_since_sent

if TYPE_CHECKING:
    from wizard.model.inputs.project import Project
    from wizard.model.inputs.tender import Requirement
    from wizard.ui.state.open_project import OpenProject


def store_offer_number(session: OpenProject, number: str) -> None:
    """Store the number under which a draft was exported."""
    from wizard.offer.offer_number import stated_offer_number, with_draft_number

    if not stated_offer_number(session.project):
        session.amend(lambda project: with_draft_number(project, number))


def store_workload_date(session: OpenProject) -> None:
    """Date the workload figures today, unless they or a sent revision have a date."""
    if session.project.workload_date is None:
        today = session.services.today()
        session.amend(lambda project: project.with_workload_date(project.workload_date or today))


def store_answer_hardware(session: OpenProject, hardware: str, requirements: Sequence[Requirement] = ()) -> None:
    """Record the hardware of the manual tender answers that have none. A sent revision stays as it is."""
    from wizard.tender.answering.confirmation import record_hardware

    def record(project: Project) -> Project:
        return project if is_unchanged_since_sent(project) else record_hardware(project, hardware, requirements)

    if record(session.project) is not session.project:
        session.amend(record)
