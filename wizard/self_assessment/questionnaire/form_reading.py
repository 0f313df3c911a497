"""The project while a returned questionnaire is applied to it, with a note on each answer that is in doubt."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from pydantic import ValidationError

from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.inputs.customer_answers import MAX_QUOTE_LENGTH, DoubtfulAnswer, DoubtKind
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.persistence.languages import language
from wizard.project.presets import load_presets
from wizard.self_assessment.questionnaire.form import form_questions
from wizard.self_assessment.questionnaire.readings import Reading, is_date, read_choice
from wizard.self_assessment.questionnaire.returned import ReturnedForm
from wizard.tables.columns.remarks import is_blank
from wizard.tables.files.tables import Cell

_DEADLINE: Final = "when"
"""The only question to which a date is an answer."""


class FormReading:
    """Reads the fields of a form, and changes ``project`` with them."""

    def __init__(self, project: Project, form: ReturnedForm) -> None:
        self.project = project
        self.form = form
        self.language = language(form.language)
        self.doubts: dict[tuple[str, DoubtKind], DoubtfulAnswer] = {}
        self.chosen: dict[str, str] = {}
        """The option of each question that has one."""

    def words(self, question: str) -> str:
        """Return what the customer has written in a field."""
        cell = self.form.cells.get(question, "")
        return "" if is_blank(cell) else cell_as_text(cell).strip()[:MAX_QUOTE_LENGTH]

    def doubt(self, question: str, kind: DoubtKind, reading: object = "") -> None:
        """Note a doubt. It replaces the earlier notes on the same answer."""
        self.settle(question)
        if kind == "not-understood" and is_date(self.words(question)) and question != _DEADLINE:
            kind = "date"
        doubt = DoubtfulAnswer(question=question, kind=kind, words=self.words(question), reading=str(reading))
        self.doubts[question, kind] = doubt

    def settle(self, question: str) -> None:
        """Drop the notes on an answer."""
        self.doubts = {key: doubt for key, doubt in self.doubts.items() if doubt.question != question}

    def doubt_answered(self, kind: DoubtKind, *questions: str, reading: str = "") -> None:
        """Note a doubt about each of some questions that has an answer."""
        for question in filter(self.words, questions):
            self.doubt(question, kind, reading)

    def doubt_if_unusual(self, question: str, figure: int) -> None:
        """Ask about a figure that is used although few customers would have it."""
        unusual = load_presets().unusual
        if figure < unusual["least"].get(question, figure) or figure > unusual["most"].get(question, figure):
            self.doubt(question, "unusual", figure)

    def value[Value](self, question: str, read: Callable[[Cell], Reading[Value]]) -> Value | None:
        """Return the value of a field, and note a doubt unless the field says exactly that."""
        if not self.words(question):
            return None
        value, is_plain = read(self.form.cells[question])
        if value is None:
            self.doubt(question, "not-understood")
        elif not is_plain:
            self.doubt(question, "read-as", value)
        return value

    def choice(self, question: str) -> str | None:
        """Return the ID of the chosen option."""
        listed = self.form.options.get(question, {})
        chosen = self.value(question, lambda cell: read_choice(cell, form_questions()[question], listed))
        if chosen is not None:
            self.chosen[question] = chosen
        return chosen

    def apply(self, question: str, change: Callable[[Project], Project]) -> bool:
        """Apply an answer, unless its value is beyond what a project can hold."""
        try:
            self.project = change(self.project)
        except InputFault, ValidationError:
            self.doubt(question, "not-understood")
            return False
        return True
