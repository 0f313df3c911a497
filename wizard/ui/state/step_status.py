"""Status of each wizard step: its problems, and whether they block the sizing."""

from __future__ import annotations

from dataclasses import replace

from wizard.flow.guided.questions import is_begun, open_problems
from wizard.flow.guided.steps import STEPS, Problem, Step, StepId, step_of
from wizard.flow.project.field_paths import spoken
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text import i18n


def problems(session: Session, step: Step) -> list[Problem]:
    """Return a step's problems: invalid input, sizing errors and open questions."""
    found = [
        Problem(path, Text("{name}: {message}", name=draft.name, message=draft.message), blocking=True)
        for path, draft in session.drafts.items()
        if step_of(path) is step.id
    ]
    own = step.problems(session.project, session.assessment)
    if session.services.particulars(session.project.customer.language).vendor:
        own = [problem for problem in own if problem.field != "offer.vendor"]
    if session.plain:
        own = [replace(problem, text=problem.plain or problem.text) for problem in own]
    if session.plain and step.id is StepId.OFFER:
        # Handing over the answers needs no vendor.
        own = []
    if session.plain and step.id is StepId.RECOMMENDATION and own:
        # Plain mode shows a price range, not exact amounts.
        own = [Problem(own[0].field, Text("Some requirements not met"))]
    found += own if session.plain else own + open_problems(session.project, step.id)
    if not any(problem.blocking for problem in own):
        found += [
            Problem(line.split(":")[0], Text("{line}", line=spoken(line, i18n.current())), blocking=True)
            for line in session.faults
            if step_of(line) is step.id and not _explained(session)
        ]
    return found


def first_blocked(session: Session) -> Step | None:
    """Return the first step with a blocking problem."""
    return next((step for step in STEPS if any(problem.blocking for problem in problems(session, step))), None)


def blocking(session: Session) -> tuple[Text, ...]:
    """Return the problems that must be fixed before sending, each prefixed with its step."""
    return tuple(
        Text("{step}: {problem}", step=step.plain if session.plain else step.title, problem=problem.text)
        for step in STEPS
        for problem in problems(session, step)
        if problem.blocking
    )


def touched(session: Session, step: Step) -> bool:
    """Return whether a step was answered or visited; a result step counts once there is a result."""
    if session.plain:
        return step.id in session.visited or is_begun(session.project, step.id)
    if not step.parts:
        return session.assessment is not None
    return step.id in session.visited or not session.project.model_fields_set.isdisjoint(step.parts)


def _explained(session: Session) -> bool:
    """Return whether a step's own checks already explain why the project cannot be sized."""
    return any(problem.blocking for step in STEPS for problem in step.problems(session.project, None))
