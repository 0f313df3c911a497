"""Status of each wizard step: its problems, and whether they block the sizing."""

from __future__ import annotations

from typing import Final

from wizard.flow.steps import (
    WIZARD_STEPS,
    StepId,
    StepProblem,
    WizardStep,
    is_step_used,
    shown_step,
    shown_steps,
    step_for_field,
    step_title,
)
from wizard.model.values.text import Text
from wizard.self_assessment.questionnaire.open_answers import customer_problems
from wizard.self_assessment.questions import open_question_problems
from wizard.ui.state.session import Session
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text import i18n
from wizard.ui.text.field_paths import describe_field_error

_COST_PATHS: Final = ("offer.position", "offer.margin", "offer.markup", "offer.usual_margin")
"""How the paths begin whose invalid input can be a cost or a margin."""


def step_problems(session: Session, step: WizardStep) -> list[StepProblem]:
    """Return a step's problems: invalid input, sizing errors and open questions."""
    if not is_step_used(session.project, step.id):
        return []
    result = [
        StepProblem(path, _describe_rejected(path, rejected), blocking=True)
        for path, rejected in session.rejected_inputs.items()
        if _is_shown_at(session, path, step) and not rejected.is_being_typed
    ]
    from_step = step.problems(session.project, session.assessment)
    result += from_step
    if not session.plain and not session.project.existing.renewal_only:
        result += open_question_problems(session.project, step.id)
        result += customer_problems(session.project, step.id)
    # An unreadable catalogue is no fault of any step, and has its own warning above them.
    if not any(problem.blocking for problem in from_step) and not session.services.own_files.lacks_prices:
        result += [
            StepProblem(
                line.split(":")[0],
                Text("{line}", line=describe_field_error(line, i18n.current_language())),
                blocking=True,
            )
            for line in session.sizing.faults
            if _is_shown_at(session, line, step) and not _has_blocking_step(session)
            if not session.sizing.lacks_rate or line.startswith("budget.")
        ]
    return result


def first_blocked_step(session: Session) -> WizardStep | None:
    """Return the first step with a blocking problem."""
    steps = shown_steps(plain=session.plain)
    return next((step for step in steps if any(problem.blocking for problem in step_problems(session, step))), None)


def blocking_problems(session: Session) -> tuple[Text, ...]:
    """Return the problems that must be fixed before sending, each prefixed with its step."""
    return tuple(
        Text("{step}: {problem}", step=step_title(session.project, step), problem=problem.text)
        for step in shown_steps(plain=session.plain)
        for problem in step_problems(session, step)
        if problem.blocking
    )


def invalid_entries(session: Session) -> list[Text]:
    """Return each invalid entry with its step and its error."""
    entries = []
    for path, rejected in session.rejected_inputs.items():
        if rejected.message:  # of a field with several parts, only the faulty ones have a message
            step = shown_step(step_for_field(path), plain=session.plain)
            problem = _describe_rejected(path, rejected)
            entries.append(Text("{step}: {problem}", step=step.title, problem=problem))
    return entries


def _describe_rejected(path: str, rejected: RejectedInput) -> Text:
    if path.startswith(_COST_PATHS):
        # The message quotes the input, and a customer may see the rail and Documents.
        return Text("{name}: invalid entry", name=rejected.name)
    return Text("{name}: {message}", name=rejected.name, message=rejected.message)


def _is_shown_at(session: Session, path: str, step: WizardStep) -> bool:
    owner = step_for_field(path)
    if not is_step_used(session.project, owner) and path not in session.rejected_inputs:
        owner = StepId.EXISTING  # A fault that prevents a renewal must show on one of its steps.
    return shown_step(owner, plain=session.plain).id is step.id


def _has_blocking_step(session: Session) -> bool:
    """Return whether a step's own checks already explain why the project cannot be sized."""
    return any(problem.blocking for step in WIZARD_STEPS for problem in step.problems(session.project, None))
