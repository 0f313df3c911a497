"""Open a project file with the design that the window would show for it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from pathlib import Path

from wizard.flow.drafts.continuation import ContinuedDraft, continue_draft
from wizard.flow.opening import open_project_file
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.model.inputs.shown_design import ShownDesign
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import Text
from wizard.project.stored_hardware import with_released_parts_fixed


@dataclass(frozen=True, slots=True)
class SizedDraft:
    """The project of a file with its assessment, ready for :func:`wizard.flow.offers.make_offer`."""

    project: Project
    assessment: Assessment
    question: Text | None
    """Why there is a new design to choose; None if there is none, or if the question is answered."""


def size_draft(path: Path | str, sizer: Sizer, on: date, *, keep_hardware: bool | None = None) -> SizedDraft:
    """Size a project file as the window does: a draft keeps the hardware that it showed when it was saved.

    If there is a reason for a new design, the result has a ``question``, which ``keep_hardware`` answers. Until then,
    it has the earlier hardware, unless that has a blocker. The file is not changed.

    Raises
    ------
    FileFault
        If the file cannot be used.
    InputFault
        If the project cannot be sized.
    """
    project, shown = open_project_file(Path(path))
    question = None
    if shown is None:
        project = with_sized_parts_fixed(project, sizer, on)
    else:
        draft = continue_stored_draft(project, shown, sizer, on, keep_hardware)
        project = draft.project
        question = None if draft.question is None else draft.question.describe()
    return SizedDraft(project, sizer.size(project, on), question)


def with_sized_parts_fixed(project: Project, sizer: Sizer, on: date) -> Project:
    """Return a draft without a record, whose released parts are fixed as they are sized today."""
    if not project.released_parts:
        return project
    return with_released_parts_fixed(project, sizer.size(project, on, depth="design").chosen)


def continue_stored_draft(
    project: Project, shown: ShownDesign, sizer: Sizer, on: date, keep_hardware: bool | None
) -> ContinuedDraft:
    """Return the draft of a file, with its question answered unless ``keep_hardware`` is None."""
    sized = ChangePricer(project, sizer.size(project, on, depth="design"), sizer.size, on)
    draft = continue_draft(sized, shown)
    return draft if keep_hardware is None else draft.answered(keeps_hardware=keep_hardware)
