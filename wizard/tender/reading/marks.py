"""The marks in a buyer's class column that only the bidder can interpret, such as D.

Until the bidder does, a mandatory sentence with such a mark counts as an exclusion criterion.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import MarkClass, Requirement
from wizard.model.labels.names import abbreviate_names
from wizard.model.values.text import Text


def normalise_mark(text: str) -> str:
    """Return the spelling under which a mark is stored."""
    return " ".join(text.upper().split())


def mark_questions(requirements: Iterable[Requirement]) -> dict[str, Text]:
    """Return the question about each unknown mark, in the order of the list."""
    rows: dict[str, list[str]] = {}
    for requirement in requirements:
        if requirement.unknown_mark:
            rows.setdefault(requirement.unknown_mark, []).append(requirement.name)
    question = Text("What does the mark “{mark}” mean (requirement {names})?")
    return {mark: question.filled(mark=mark, names=abbreviate_names(names)) for mark, names in rows.items()}


def open_mark_questions(requirements: Iterable[Requirement], project: Project) -> dict[str, Text]:
    """Return the questions that the bidder has not answered."""
    return mark_questions(row for row in requirements if row.unknown_mark not in project.tender_marks)


def choose_mark_class(project: Project, mark: str, klass: MarkClass) -> Project:
    """Store what a mark means."""
    return project.model_copy(update={"tender_marks": project.tender_marks | {mark: klass}})


def with_chosen_class(requirement: Requirement, project: Project) -> Requirement:
    """Return a requirement with the class that the bidder has chosen for its mark."""
    if requirement.unknown_mark and requirement.unknown_mark in project.tender_marks:
        return replace(requirement, klass=project.tender_marks[requirement.unknown_mark])
    return requirement
