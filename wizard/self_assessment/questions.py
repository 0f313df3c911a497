"""Self-assessment questions in plain language, loaded from ``resources/questions.toml``.

Answers are written directly to project fields, so the expert pages show them at once and nothing is stored twice. "I
don't know" leaves a field unset, like an unanswered question, so sizing uses the same default for both.
``Project.unknown`` lists the field until it is answered.
"""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from fractions import Fraction
from functools import cache
from typing import Any

from wizard.assets import AssetKind, asset_folder
from wizard.flow.steps import StepId, StepProblem, step_for_field
from wizard.model.inputs.answers import AnswerChanges, get_answer, is_answered, validated_copy, with_answers
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.project.site_layout import site_layout

_UNSET = ""
_SURVEY_PREFIX = "survey."
_LAYOUT_PREFIX = "layout."
_ID_SEPARATOR = ","
"""Separates the option ids of a multiple-choice answer in the project's survey."""


@dataclass(frozen=True, slots=True)
class AnswerOption:
    """A possible answer: its label, and the values it writes to the project, by field path."""

    id: str
    text: Text
    assignments: Mapping[str, Any] = field(default_factory=dict)
    hidden: bool = False
    """Whether the option is only used as an assumption and cannot be selected."""
    exclusive: bool = False
    """Whether selecting it excludes all other options."""
    up_to: float | None = None
    """The largest typed figure that selects it."""


@dataclass(frozen=True, slots=True)
class SurveyQuestion:
    """A question with its rationale, its options, and the option assumed for "I don't know"."""

    id: str
    step: StepId
    text: Text
    rationale: Text | None
    options: tuple[AnswerOption, ...]
    assumed_id: str
    depends_on: str | None = None
    multiple: bool = False
    """Whether several options may be selected; such answers are stored only in the survey."""
    is_main: bool = False
    """Whether it is always asked. The others appear only in a project that has an answer to them."""
    tile_options: tuple[str, ...] = ()
    """The options that a tile for a server's failure writes."""
    is_in_form: bool = False
    """Whether the questionnaire asks it."""
    unit: str | None = None
    """The unit of a figure that a customer types instead of an option."""

    @property
    def key(self) -> str:
        """The question's field path: the first one its options write, or else its entry in the survey."""
        return next(iter(self.options[0].assignments), f"{_SURVEY_PREFIX}{self.id}")

    @property
    def visible_options(self) -> tuple[AnswerOption, ...]:
        """The selectable options."""
        return tuple(option for option in self.options if not option.hidden)

    @property
    def assumed_option(self) -> AnswerOption:
        """The option that is assumed for "I don't know"."""
        return self.option_by_id(self.assumed_id)

    def option_by_id(self, option_id: str) -> AnswerOption:
        return next(option for option in self.options if option.id == option_id)


@dataclass(frozen=True, slots=True)
class Questionnaire:
    """All plain-language questions."""

    questions: tuple[SurveyQuestion, ...]


@cache
def load_questionnaire() -> Questionnaire:
    """Load the questionnaire; the result is cached."""
    data = tomllib.loads((asset_folder(AssetKind.RESOURCES) / "questions.toml").read_text(encoding="utf-8"))
    questions = tuple(
        SurveyQuestion(
            id=entry["id"],
            step=StepId(entry["step"]),
            text=Text.of(entry["text"]),
            rationale=Text.of(entry["why"]) if "why" in entry else None,
            options=tuple(_parse_option(option) for option in entry["option"]),
            assumed_id=entry["unknown"],
            depends_on=entry.get("needs"),
            multiple=entry.get("several", False),
            is_main=entry.get("main", False),
            tile_options=tuple(entry.get("tiles", ())),
            is_in_form=entry.get("form", False),
            unit=entry.get("unit"),
        )
        for entry in data["question"]
    )
    return Questionnaire(questions)


def _parse_option(entry: Mapping[str, Any]) -> AnswerOption:
    hidden = entry.get("hidden", False)
    exclusive = entry.get("alone", False)
    return AnswerOption(
        entry["id"], Text.of(entry["text"]), entry.get("set", {}), hidden, exclusive, entry.get("up_to")
    )


# --- answering --------------------------------------------------------------------------------------------------------


def is_applicable(question: SurveyQuestion, project: Project) -> bool:
    """Return whether a question applies; some depend on the answer to another question."""
    if question.key.startswith("backup.") and project.backup_product:
        return False
    if question.depends_on is None:
        return True
    if question.depends_on.startswith(_LAYOUT_PREFIX):
        return site_layout(project) == question.depends_on.removeprefix(_LAYOUT_PREFIX)
    if question.depends_on.startswith(_SURVEY_PREFIX):
        prerequisite = next(
            candidate for candidate in load_questionnaire().questions if candidate.key == question.depends_on
        )
        return any(not option.exclusive for option in selected_options(prerequisite, project))
    try:
        return get_answer(project, question.depends_on) is not None
    except IndexError:
        return False


def is_marked_unknown(question: SurveyQuestion, project: Project) -> bool:
    """Return whether the customer answered "I don't know"."""
    return question.key in project.unknown


def selected_option(question: SurveyQuestion, project: Project) -> AnswerOption | None:
    """Return the option that matches the project, or None if it is unanswered or has a custom value.

    For "I don't know" this is the assumed option; an older file may still hold an earlier assumption.
    """
    if not is_applicable(question, project):
        return None
    if question.key.startswith(_SURVEY_PREFIX):
        return next(iter(selected_options(question, project)), None)
    specified = any(is_answered(project, path) for path in question.options[0].assignments)
    fallback = question.assumed_option if is_marked_unknown(question, project) else None
    if not specified and fallback is None:
        return None
    return next((option for option in question.options if _matches_project(option, project)), fallback)


def selected_options(question: SurveyQuestion, project: Project) -> tuple[AnswerOption, ...]:
    """Return all selected options of a question that is stored in the survey."""
    ids = project.survey.get(question.id, "").split(_ID_SEPARATOR)
    return tuple(option for option in question.options if option.id in ids)


def has_custom_answer(question: SurveyQuestion, project: Project) -> bool:
    """Return whether the expert pages hold a value that matches none of the options."""
    if question.key.startswith(_SURVEY_PREFIX) or not is_applicable(question, project):
        return False
    if selected_option(question, project) is not None:
        return False
    return is_answered(project, question.key)


def further_answered_questions(project: Project) -> list[SurveyQuestion]:
    """Return the questions that are open, or whose answer the tiles and fields of the four questions do not show."""
    further = []
    for question in load_questionnaire().questions:
        option = selected_option(question, project)
        is_unshown = has_custom_answer(question, project) if option is None else option.id not in question.tile_options
        if not question.tile_options:
            is_unshown = option is not None
        if not question.is_main and (is_unshown or is_marked_unknown(question, project)):
            further.append(question)
    return further


def answer_question(project: Project, question: SurveyQuestion, option: AnswerOption, *, known: bool = True) -> Project:
    """Return the project with an answer; ``known`` is False for "I don't know"."""
    if question.key.startswith(_SURVEY_PREFIX):
        result = validated_copy(project, survey={**project.survey, question.id: option.id})
    else:
        result = with_answers(project, option_changes(option, known=known))
    others = tuple(path for path in result.unknown if path != question.key)
    return validated_copy(result, unknown=others if known else (*others, question.key))


def option_changes(option: AnswerOption, *, known: bool = True) -> AnswerChanges:
    """Return the answers that an option writes."""
    return {path: None if value == _UNSET or not known else value for path, value in option.assignments.items()}


def toggle_option(project: Project, question: SurveyQuestion, option: AnswerOption, *, selected: bool) -> Project:
    """Select or deselect one multiple-choice option; an empty selection leaves the question unanswered."""
    selection = () if is_marked_unknown(question, project) else selected_options(question, project)
    if selected:
        selection = (option,) if option.exclusive else (*(other for other in selection if not other.exclusive), option)
    ids = [other.id for other in question.options if other in selection and (selected or other is not option)]
    answers = {question_id: value for question_id, value in project.survey.items() if question_id != question.id}
    if ids:
        answers[question.id] = _ID_SEPARATOR.join(ids)
    unknown = tuple(path for path in project.unknown if path != question.key)
    return validated_copy(project, survey=answers, unknown=unknown)


def _matches_project(option: AnswerOption, project: Project) -> bool:
    for path, value in option.assignments.items():
        # Files omit default values, so a field may match even though it is not explicitly set.
        current = get_answer(project, path)
        if value == _UNSET:
            if current not in (None, 0):
                return False
        elif current is None or current != (Fraction(value) if isinstance(current, Decimal | Fraction) else value):
            return False
    return True


# --- open questions -----------------------------------------------------------------------------------------------


def open_questions(project: Project) -> list[tuple[SurveyQuestion, AnswerOption]]:
    """Return the questions answered with "I don't know", each with its assumed option."""
    if not project.unknown:  # the common case; called on every keystroke
        return []
    unknown = (
        question
        for question in load_questionnaire().questions
        if is_marked_unknown(question, project) and is_applicable(question, project)
    )
    return [(question, selected_option(question, project) or question.assumed_option) for question in unknown]


def open_question_problems(project: Project, step: StepId) -> list[StepProblem]:
    """Return a step's open questions as non-blocking problems."""
    problems = [
        StepProblem(
            question.key, Text("Open: {question} Assumed: {option}", question=question.text, option=option.text)
        )
        for question, option in open_questions(project)
        if question.step is step
    ]
    if "workload.groups" in project.unknown and step is step_for_field("workload.groups"):
        problems.append(StepProblem("workload.groups", Text("Open: which applications do you run? We assume some")))
    return problems


def survey_answers(project: Project) -> list[tuple[Text, Text]]:
    """Return the question and answer texts that do not affect sizing, for the partner to read."""
    pairs = []
    for question in load_questionnaire().questions:
        answers = selected_options(question, project) if question.key.startswith(_SURVEY_PREFIX) else ()
        if answers and is_applicable(question, project) and not is_marked_unknown(question, project):
            pairs.append((question.text, join_texts(option.text for option in answers)))
    return pairs
