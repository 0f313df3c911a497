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
from functools import cache
from typing import Any

from wizard.assets import Assets, folder
from wizard.flow.guided.steps import Problem, StepId, step_of
from wizard.flow.project.answers import answer, answered, changed, is_answered
from wizard.model.names import joined
from wizard.model.project import Project
from wizard.model.text import ENGLISH, Language, Text

_UNSET = ""
_SURVEY = "survey."
_BETWEEN = ","
"""Separates the option ids of a multiple-choice answer in the project's survey."""
SIZES = ("small", "medium", "large")
"""The sizes an application can have."""


@dataclass(frozen=True, slots=True)
class Option:
    """A possible answer: its label, and the values it writes to the project, by field path."""

    id: str
    text: Text
    set: Mapping[str, Any] = field(default_factory=dict)
    hidden: bool = False
    """Whether the option is only used as an assumption and cannot be selected."""
    alone: bool = False
    """Whether selecting it excludes all other options."""


@dataclass(frozen=True, slots=True)
class Question:
    """A question with its rationale, its options, and the option assumed for "I don't know"."""

    id: str
    step: StepId
    text: Text
    why: Text
    options: tuple[Option, ...]
    unknown: str
    needs: str | None = None
    several: bool = False
    """Whether several options may be selected; such answers are stored only in the survey."""
    wish: bool = False
    """Whether it is a requirement that could be relaxed, rather than a fact."""

    @property
    def key(self) -> str:
        """The question's field path: the first one its options write, or else its entry in the survey."""
        return next((path for path in self.options[0].set if not path.endswith("?")), f"{_SURVEY}{self.id}")

    @property
    def answers(self) -> tuple[Option, ...]:
        """The selectable options."""
        return tuple(option for option in self.options if not option.hidden)

    @property
    def assumed(self) -> Option:
        """The option that is assumed for "I don't know"."""
        return self.option(self.unknown)

    def option(self, name: str) -> Option:
        return next(option for option in self.options if option.id == name)


@dataclass(frozen=True, slots=True)
class Program:
    """An application that a non-expert would recognise, in three sizes."""

    id: str
    text: Text
    assumed: bool
    """Whether nearly every organisation runs it."""
    usual_for: tuple[str, ...]
    """Organisation types that typically run it, as option ids of the organisation question."""
    sizes: Mapping[str, tuple[Text, Mapping[str, Any]]]


@dataclass(frozen=True, slots=True)
class Survey:
    """All plain-language questions, the applications, and the defaults for workload totals."""

    questions: tuple[Question, ...]
    programs: tuple[Program, ...]
    totals: Mapping[str, Any]

    def of(self, step: StepId) -> tuple[Question, ...]:
        """Return the questions of a wizard step."""
        return tuple(question for question in self.questions if question.step is step)


@cache
def survey() -> Survey:
    """Load the questionnaire; the result is cached."""
    data = tomllib.loads((folder(Assets.RESOURCES) / "questions.toml").read_text(encoding="utf-8"))
    questions = tuple(
        Question(
            id=one["id"],
            step=StepId(one["step"]),
            text=Text.of(one["text"]),
            why=Text.of(one["why"]),
            options=tuple(_option(each) for each in one["option"]),
            unknown=one["unknown"],
            needs=one.get("needs"),
            several=one.get("several", False),
            wish=one.get("wish", False),
        )
        for one in data["question"]
    )
    programs = tuple(
        Program(
            one["id"],
            Text.of(one["text"]),
            one.get("assumed", False),
            tuple(one.get("usual_for", ())),
            {size: (Text.of(one[size]["text"]), _without_text(one[size])) for size in SIZES},
        )
        for one in data["program"]
    )
    return Survey(questions, programs, data["totals"])


def _option(entry: Mapping[str, Any]) -> Option:
    hidden, alone = entry.get("hidden", False), entry.get("alone", False)
    return Option(entry["id"], Text.of(entry["text"]), entry.get("set", {}), hidden, alone)


def _without_text(entry: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in entry.items() if name != "text"}


# --- answering --------------------------------------------------------------------------------------------------------


def is_asked(question: Question, project: Project) -> bool:
    """Return whether a question applies; some depend on the answer to another question."""
    if question.needs is None:
        return True
    if question.needs.startswith(_SURVEY):
        other = next(one for one in survey().questions if one.key == question.needs)
        return any(not option.alone for option in chosen_all(other, project))
    try:
        return answer(project, question.needs) is not None
    except IndexError:
        return False


def is_unknown(question: Question, project: Project) -> bool:
    """Return whether the customer answered "I don't know"."""
    return question.key in project.unknown


def chosen(question: Question, project: Project) -> Option | None:
    """Return the option that matches the project, or None if it is unanswered or has a custom value.

    For "I don't know" this is the assumed option; an older file may still hold an earlier assumption.
    """
    if not is_asked(question, project):
        return None
    if question.key.startswith(_SURVEY):
        return next(iter(chosen_all(question, project)), None)
    stated = any(is_answered(project, path) for path in _paths(question.options[0]))
    supposed = question.assumed if is_unknown(question, project) else None
    if not stated and supposed is None:
        return None
    return next((option for option in question.options if _agrees(option, project)), supposed)


def chosen_all(question: Question, project: Project) -> tuple[Option, ...]:
    """Return all selected options of a question that is stored in the survey."""
    names = project.survey.get(question.id, "").split(_BETWEEN)
    return tuple(option for option in question.options if option.id in names)


def own_answer(question: Question, project: Project) -> bool:
    """Return whether the expert pages hold a value that matches none of the options."""
    if question.key.startswith(_SURVEY) or not is_asked(question, project):
        return False
    if chosen(question, project) is not None:
        return False
    return is_answered(project, question.key)


def is_passed_over(question: Question, project: Project) -> bool:
    """Return whether an applicable question has no answer at all, not even "I don't know"."""
    if not is_asked(question, project) or is_unknown(question, project):
        return False
    return chosen(question, project) is None and not own_answer(question, project)


def reply(
    project: Project, question: Question, option: Option, *, known: bool = True, words: Language = ENGLISH
) -> Project:
    """Return the project with an answer; ``known`` is False for "I don't know"."""
    if question.key.startswith(_SURVEY):
        result = changed(project, survey={**project.survey, question.id: option.id})
    else:
        result = project
        for path, value in option.set.items():
            if not path.endswith("?"):
                result = answered(result, path, None if value == _UNSET or not known else value)
            elif not is_answered(result, path[:-1]):
                result = answered(result, path[:-1], _rows(value, words))
    others = tuple(path for path in result.unknown if path != question.key)
    return changed(result, unknown=others if known else (*others, question.key))


def with_answer(project: Project, question: Question, option: Option, *, true: bool) -> Project:
    """Select or deselect one multiple-choice option; an empty selection leaves the question unanswered."""
    kept = () if is_unknown(question, project) else chosen_all(question, project)
    if true:
        kept = (option,) if option.alone else (*(one for one in kept if not one.alone), option)
    names = [one.id for one in question.options if one in kept and (true or one is not option)]
    answers = {id: said for id, said in project.survey.items() if id != question.id}
    if names:
        answers[question.id] = _BETWEEN.join(names)
    unknown = tuple(path for path in project.unknown if path != question.key)
    return changed(project, survey=answers, unknown=unknown)


def _rows(value: list[dict[str, Any]], words: Language) -> tuple[dict[str, Any], ...]:
    """Return the rows to add, with their names translated."""

    def said(key: str, entry: Any) -> Any:
        if key == "name":
            return words.translate(entry)
        return tuple(words.translate(name) for name in entry) if key == "between" else entry

    return tuple({key: said(key, entry) for key, entry in row.items()} for row in value)


def _paths(option: Option) -> list[str]:
    return [path for path in option.set if not path.endswith("?")]


def _agrees(option: Option, project: Project) -> bool:
    for path in _paths(option):
        value = option.set[path]
        # Files omit default values, so a field may match even though it is not explicitly set.
        held = answer(project, path)
        if value == _UNSET:
            if held not in (None, 0):
                return False
        elif held is None or held != (Decimal(value) if isinstance(held, Decimal) else value):
            return False
    return True


# --- open questions -----------------------------------------------------------------------------------------------


def open_questions(project: Project) -> list[tuple[Question, Option]]:
    """Return the questions answered with "I don't know", each with its assumed option."""
    if not project.unknown:  # the common case; called on every keystroke
        return []
    unknown = (one for one in survey().questions if is_unknown(one, project) and is_asked(one, project))
    return [(one, chosen(one, project) or one.assumed) for one in unknown]


def passed_over(project: Project) -> list[Question]:
    """Return the unanswered questions; defaults are assumed for these too."""
    return [one for one in survey().questions if is_passed_over(one, project)]


def is_begun(project: Project, step: StepId) -> bool:
    """Return whether any question of a step is answered; an answer may also write another step's fields."""
    return any(is_asked(one, project) and not is_passed_over(one, project) for one in survey().of(step))


def open_problems(project: Project, step: StepId) -> list[Problem]:
    """Return a step's open questions as non-blocking problems."""
    found = [
        Problem(one.key, Text("Open: {question} Assumed: {option}", question=one.text, option=option.text))
        for one, option in open_questions(project)
        if one.step is step
    ]
    if "workload.groups" in project.unknown and step is step_of("workload.groups"):
        found.append(Problem("workload.groups", Text("Open: which applications do you run? Typical ones are assumed")))
    return found


def said(project: Project) -> list[tuple[Text, Text]]:
    """Return the question and answer texts that do not affect sizing, for the partner to read."""
    found = []
    for one in survey().questions:
        answers = chosen_all(one, project) if one.key.startswith(_SURVEY) else ()
        if answers and is_asked(one, project) and not is_unknown(one, project):
            found.append((one.text, joined(option.text for option in answers)))
    return found
