"""Give a saved draft the hardware that it showed, as the window does, and ask about a new design."""

from __future__ import annotations

import argparse
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from wizard.cli.arguments import given_answer_flags
from wizard.cli.terminal import print_warnings
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import NO_REQUIREMENTS
from wizard.model.inputs.shown_design import ProjectFile, ShownDesign
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text

if TYPE_CHECKING:
    from wizard.flow.drafts.continuation import HardwareQuestion
    from wizard.flow.sizing import Sizer


class Draft(NamedTuple):
    """The project to size, and the record that its file must keep."""

    project: Project
    shown: ShownDesign | None = None
    question: HardwareQuestion | None = None
    unanswered: Project | None = None
    """The project without the kept parts that give the earlier hardware, while the question is open."""

    def file_with(self, edited: Project) -> ProjectFile:
        """Return what to save after an edit that keeps the hardware. It leaves the question open."""
        from wizard.project.stored_hardware import with_hardware_of

        project = edited if self.unanswered is None else with_hardware_of(self.unanswered, edited)
        return ProjectFile(project, self.shown)

    def report_question(self, options: argparse.Namespace, language: Language) -> None:
        """Print the open question, if there is one."""
        if self.question is not None:
            print_warnings([f"{options.project}: {_ask(self.question).render(language)}"])

    def require_answer(self, options: argparse.Namespace, *, is_final: bool) -> None:
        """Raise InputFault if final files are to be written while the question is open."""
        if is_final and self.question is not None:
            raise InputFault(_ask(self.question), source=str(options.project))


def edited_draft(stored: ProjectFile, project: Project, sizer: Sizer, options: argparse.Namespace) -> Draft:
    """Return the draft for a file with the answer flags. As in the window, they edit the design that it showed."""
    from wizard.cli.project_input import with_answer_flags

    flags = given_answer_flags(options)
    if not flags:
        return continued_draft(stored, project, sizer, options)
    opened = Draft(project, stored.shown)
    if not options.follow_up:  # That starts from the sold revision, whatever the draft shows.
        with suppress(InputFault):  # A flag may correct this. If none does, the sizing reports the fault.
            opened = continued_draft(stored, project, sizer, options)
    edited = with_answer_flags(opened.project, options, sizer)
    sections = {path.partition(".")[0] for path in options.set or {}}
    asks_for_hardware = flags != ["--set"] or not sections <= NO_REQUIREMENTS
    if asks_for_hardware and edited != opened.project:
        return continued_draft(ProjectFile(edited), edited, sizer, options)
    saved = opened.file_with(edited)
    return continued_draft(saved, saved.project, sizer, options)


def continued_draft(stored: ProjectFile, project: Project, sizer: Sizer, options: argparse.Namespace) -> Draft:
    """Return the draft for a file. ``project`` may start its next revision, which ends the record."""
    from wizard.flow.drafts.files import continue_stored_draft, with_sized_parts_fixed
    from wizard.flow.drafts.record import has_recorded_hardware, keeps_record

    if stored.shown is None or not keeps_record(stored.project, project):
        return Draft(with_sized_parts_fixed(project, sizer, options.on))
    draft = continue_stored_draft(project, stored.shown, sizer, options.on, options.keeps_hardware)
    if draft.question is not None:
        return Draft(draft.project, stored.shown, draft.question, project)
    is_as_shown = has_recorded_hardware(draft.assessment, stored.shown)
    return Draft(draft.project, stored.shown if is_as_shown else draft.record)


def _ask(question: HardwareQuestion) -> Text:
    keeping = question.keeping
    if keeping.total_net is None or keeping.total_before is None or keeping.assessment is None:
        return Text("{question} Answer with --new-design.", question=question.describe())
    amount = Text("{total:estimate} {currency}")
    currency = keeping.assessment.currency
    return Text(
        "{question} Answer with --keep-hardware ({kept}) or --new-design ({new}).",
        question=question.describe(),
        kept=amount.filled(total=keeping.total_net, currency=currency),
        new=amount.filled(total=keeping.total_before, currency=currency),
    )
