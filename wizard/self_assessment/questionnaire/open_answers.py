"""What a partner should still ask a customer who has answered alone, and what else that customer has said."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.choices.availability.failure_levels import asked_failure_level
from wizard.documents.wording.formatting import truncate_line
from wizard.flow.steps import StepId, StepProblem
from wizard.model.inputs.answers import get_answer
from wizard.model.inputs.customer_answers import DoubtfulAnswer
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.project.from_totals import count_vms_of_assumed_size
from wizard.project.site_layout import main_layout
from wizard.self_assessment import wording
from wizard.self_assessment.questionnaire.doubt_texts import (
    describe_assumption,
    describe_doubt,
    describe_lacking_answer,
    doubt_title,
    question_title,
    quote_answer,
)
from wizard.self_assessment.questionnaire.form import survey_questions
from wizard.self_assessment.questions import is_applicable, open_questions, survey_answers

_SETTLED: Final = "checked"
_INFORMATIVE: Final = ("not-used", "overruled")
_UNASKED: Final = ("growth", "site-line", "site-data-loss")
"""The questions that change a design, and stay open if a customer has not answered them."""
_PLACES: Final[dict[str, tuple[StepId, tuple[str, ...]]]] = {
    "company": (StepId.OFFER, ("customer.name",)),
    "contact": (StepId.OFFER, ("customer.contact",)),
    "staff": (StepId.WORKLOAD, ("workload.groups",)),
    "guests": (StepId.WORKLOAD, ("workload.groups",)),
    "disk": (StepId.WORKLOAD, ("workload.groups",)),
    "list": (StepId.WORKLOAD, ("workload.groups",)),
    "list-vcpus": (StepId.WORKLOAD, ("workload.groups",)),
    "list-memory": (StepId.WORKLOAD, ("workload.groups",)),
    "list-disk": (StepId.WORKLOAD, ("workload.groups",)),
    "layout": (StepId.SITES, ("availability.survive_site_loss", "sites")),
    "branches": (StepId.SITES, ("sites",)),
    "branch-guests": (StepId.SITES, ("workload.groups",)),
    "branch-size": (StepId.SITES, ("workload.groups",)),
    "branch-failure": (StepId.SITES, ("sites",)),
    "failure": (StepId.AVAILABILITY, ("availability.ha", "availability.rpo_minutes")),
    "backups": (StepId.AVAILABILITY, ("backup.target", "backup.offsite")),
    "budget": (StepId.BUDGET, ("budget.net",)),
}
"""The step of each main question, and the fields that hold its answer."""


class AnswerNote(NamedTuple):
    """A question, and what the customer has said or what is assumed."""

    question: Text
    note: Text
    step: StepId | None = None
    """Where it is answered."""
    field: str = ""
    """The path of the field that takes the answer."""


def answer_state(project: Project, doubt: DoubtfulAnswer) -> str:
    """Return a digest of the project's answer to a doubt's question."""
    question_id = doubt.reading if doubt.kind == "lacks-answer" else doubt.question
    survey = survey_questions().get(question_id)
    _, paths = _PLACES.get(question_id, (None, ()))
    if survey is not None and is_applicable(survey, project):
        paths = tuple(survey.options[0].assignments)
    values = [_comparable(get_answer(project, path)) for path in paths]
    layout = main_layout(project) if doubt.kind == "conflict" else ""
    return hashlib.sha256(repr((values, project.survey.get(question_id), layout)).encode()).hexdigest()[:16]


def _comparable(value: object) -> object:
    """Return a value in a form that saving the project, or a later version's new fields, do not change."""
    if isinstance(value, tuple):
        names = ("role", "count", "ha", "vcpus", "memory", "disk")
        return [[getattr(member, name, None) for name in names] for member in value]
    return f"{value.normalize():f}" if isinstance(value, Decimal) else str(value)


def describe_origin(project: Project) -> Text | None:
    """Return where a project's answers come from, if a customer gave them."""
    origin = project.customer_answers
    if origin is None:
        return None
    if origin.source == "self-assessment":
        return Text("From a customer’s self-assessment, which asks only four questions.")
    name = truncate_line(project.customer.name, 80)
    text = (
        Text("From the questionnaire of {name}.", name=name.removesuffix("."))
        if name
        else Text("From a customer’s questionnaire.")
    )
    return Text("{text} {n:answer was|answers were} read.", text=text, n=origin.count)


def _is_open(project: Project, doubt: DoubtfulAnswer) -> bool:
    return doubt.kind not in _INFORMATIVE and doubt.state == answer_state(project, doubt)


def _doubts(project: Project) -> tuple[DoubtfulAnswer, ...]:
    return () if project.customer_answers is None else project.customer_answers.doubts


def has_open_doubts(project: Project) -> bool:
    return any(_is_open(project, doubt) for doubt in _doubts(project))


def with_doubts_checked(project: Project) -> Project:
    """Return the project in which the doubtful answers are no longer open. They stay among the other answers."""
    if project.customer_answers is None:
        return project
    doubts = tuple(doubt.model_copy(update={"state": _SETTLED}) for doubt in _doubts(project))
    return project.model_copy(
        update={"customer_answers": project.customer_answers.model_copy(update={"doubts": doubts})}
    )


def open_notes(project: Project, design: Design | None = None) -> list[AnswerNote]:
    """Return the open questions. ``design`` tells which protection is assumed."""
    notes = []
    if assumed := count_vms_of_assumed_size(project):
        notes.append(AnswerNote(Text("How large are the VMs?"), Text("sizes assumed for {n:VM|VMs}", n=assumed)))
    for question, option in open_questions(project):
        notes.append(
            AnswerNote(
                question.text, Text("unknown; assumed: {option}", option=option.text), question.step, question.key
            )
        )
    return [*_customer_notes(project, design), *notes]


def _customer_notes(project: Project, design: Design | None) -> Iterator[AnswerNote]:
    if project.customer_answers is None:
        return
    doubts = [doubt for doubt in _doubts(project) if _is_open(project, doubt)]
    doubts.sort(key=lambda doubt: doubt.kind != "conflict")
    if missing := [question_title(doubt.question) for doubt in doubts if doubt.kind == "not-found"]:
        note = Text("The form was changed, so these were not read: {questions}", questions=join_texts(missing, " · "))
        yield AnswerNote(Text("Missing questions"), note)
    if not project.workload.groups:
        yield AnswerNote(wording.WORKLOAD_QUESTION, Text("no VMs could be read"), StepId.WORKLOAD)
    if project.inventory is not None and project.uses_inventory and project.inventory.points_to_check:
        note = Text("{n:point|points} to check in the list below", n=project.inventory.points_to_check)
        yield AnswerNote(question_title("list"), note)
    dependent = [doubt for doubt in doubts if doubt.kind == "lacks-answer"]
    for lacking in dict.fromkeys(doubt.reading for doubt in dependent):
        waiting = [doubt for doubt in dependent if doubt.reading == lacking]
        yield _open_note(lacking, describe_lacking_answer(lacking, waiting))
    for doubt in doubts:
        if doubt.kind not in ("not-found", "lacks-answer"):
            note = describe_doubt(project, doubt, design)
            yield _open_note(doubt.question, note)._replace(question=doubt_title(doubt))
    quoted = {doubt.question for doubt in doubts if doubt.kind != "not-found"}
    for question_id in _unanswered(project):
        if question_id not in quoted:
            note = Text("unknown; assumed: {option}", option=describe_assumption(project, question_id, design))
            yield _open_note(question_id, note)


def _unanswered(project: Project) -> Iterator[str]:
    for question in (survey_questions()[question_id] for question_id in _UNASKED):
        is_asked = question.depends_on is None or (
            main_layout(project) != "single" and is_applicable(question, project)
        )
        if is_asked and question.key not in project.unknown and get_answer(project, question.key) is None:
            yield question.id
    if asked_failure_level(project, None)[1] and get_answer(project, "availability.ha") is None:
        yield "failure"


def customer_problems(project: Project, step: StepId) -> list[StepProblem]:
    """Return a step's questions that a customer has left open or in doubt, as problems that block nothing."""
    notes = (note for note in _customer_notes(project, None) if note.step is step)
    return [StepProblem(note.field, Text("Open: {question}", question=note.question)) for note in notes]


def other_notes(project: Project) -> list[AnswerNote]:
    """Return what the customer has said that the sizing does not use."""
    notes = []
    if project.customer_answers is not None and project.customer_answers.remarks:
        notes.append(AnswerNote(Text("Anything else"), Text("“{words}”", words=project.customer_answers.remarks)))
    notes += (AnswerNote(question, answer) for question, answer in survey_answers(project))
    for doubt in _doubts(project):
        if doubt.kind in _INFORMATIVE:
            notes.append(AnswerNote(question_title(doubt.question), describe_doubt(project, doubt, None)))
        elif doubt.words and not _is_open(project, doubt):
            notes.append(AnswerNote(doubt_title(doubt), quote_answer(doubt)))
    return notes


def _open_note(question_id: str, note: Text) -> AnswerNote:
    """Return a note that leads to the field for its answer, if the project has one."""
    survey = survey_questions().get(question_id)
    if survey is not None and survey.options[0].assignments:
        return AnswerNote(question_title(question_id), note, survey.step, survey.key)
    if question_id not in _PLACES:
        return AnswerNote(question_title(question_id), note)
    step, paths = _PLACES[question_id]
    return AnswerNote(question_title(question_id), note, step, paths[0])
