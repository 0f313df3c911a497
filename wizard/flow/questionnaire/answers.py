"""Apply a returned questionnaire to a project as the self-assessment would, and note each answer that is in doubt."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal
from typing import Final, TypeVar

from pydantic import ValidationError

from wizard.flow.guided.questions import answer_question, is_applicable
from wizard.flow.project.budget import budget_answers
from wizard.flow.project.from_totals import WorkloadTotals, sized_totals, with_totals
from wizard.flow.project.site_layout import (
    main_layout,
    main_site_name,
    site_layouts,
    with_main_layout,
    with_site_guest_count,
    with_site_layout,
)
from wizard.flow.questionnaire.form import form_questions, survey_questions
from wizard.flow.questionnaire.open_answers import answer_state
from wizard.flow.questionnaire.readings import (
    Reading,
    read_amount,
    read_choice,
    read_count,
    read_figure,
    read_growth,
    read_size,
)
from wizard.flow.questionnaire.returned import ReturnedForm
from wizard.flow.scenarios.backup_choices import BACKUP_PLACES
from wizard.flow.scenarios.failure_levels import LEVEL_ANSWERS
from wizard.flow.self_assessment.workload import with_staff_size
from wizard.importers.columns.remarks import is_blank
from wizard.importers.files.tables import Cell
from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.customer_answers import MAX_QUOTE_LENGTH, CustomerAnswers, DoubtfulAnswer, DoubtKind
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.persistence.languages import language

_Value = TypeVar("_Value")
_MAX_UNKNOWN_QUESTIONS: Final = 50
_AGAINST_CLOSE_SITES: Final = {"failure": ("basic",), "site-line": ("100", "1000"), "distance": ("far",)}
"""The answers that rule out one cluster over two sites."""


def with_form_language(project: Project, form: ReturnedForm) -> Project:
    """Return the new project into which a form's list is imported."""
    return (
        project
        if project.customer.language == form.language
        else with_answer(project, "customer.language", form.language)
    )


def with_form_answers(project: Project, form: ReturnedForm) -> Project:
    """Return a project with a form's answers. If the form has a list, the project must already have its VMs."""
    return _FormReader(with_form_language(project, form), form).read()


class _FormReader:
    def __init__(self, project: Project, form: ReturnedForm) -> None:
        self._project = project
        self._form = form
        self._language = language(form.language)
        self._doubts: dict[tuple[str, DoubtKind], DoubtfulAnswer] = {}
        self._chosen: dict[str, str] = {}
        self._has_counted_branch_guests = False

    def read(self) -> Project:
        for question, path in (("company", "customer.name"), ("contact", "customer.contact")):
            if words := self._words(question):
                self._project = with_answer(self._project, path, " ".join(words.split()))
        # The sites and the protection depend on the VMs, and the further questions on the sites.
        self._read_workload()
        self._read_sites()
        self._read_protection()
        self._read_budget()
        for question in survey_questions():
            self._read_survey(question)
        self._note_conflicts()
        self._note_branch_assumptions()
        self._note_changed_form()
        doubts = tuple(
            doubt.model_copy(update={"state": answer_state(self._project, doubt)}) for doubt in self._doubts.values()
        )
        count = sum(bool(self._words(question)) for question in form_questions()) + self._form.has_list
        origin = CustomerAnswers(source="questionnaire", count=count, doubts=doubts, remarks=self._words("remarks"))
        return self._project.model_copy(update={"customer_answers": origin})

    def _words(self, question: str) -> str:
        cell = self._form.cells.get(question, "")
        return "" if is_blank(cell) else cell_as_text(cell).strip()[:MAX_QUOTE_LENGTH]

    def _doubt(self, question: str, kind: DoubtKind, reading: object = "") -> None:
        """Note a doubt. It replaces an earlier note on how the same answer was read."""
        if kind != "conflict":
            self._doubts.pop((question, "read-as"), None)
            self._doubts.pop((question, "not-understood"), None)
        doubt = DoubtfulAnswer(question=question, kind=kind, words=self._words(question), reading=str(reading))
        self._doubts[question, kind] = doubt

    def _value(self, question: str, read: Callable[[Cell], Reading[_Value]]) -> _Value | None:
        if not self._words(question):
            return None
        value, is_plain = read(self._form.cells[question])
        if value is None:
            self._doubt(question, "not-understood")
        elif not is_plain:
            self._doubt(question, "read-as", value)
        return value

    def _choice(self, question: str) -> str | None:
        def read(cell: Cell) -> Reading[str]:
            reading = read_choice(cell, form_questions()[question], self._form.options.get(question, {}))
            if reading.value is None and question in survey_questions():
                return read_figure(cell, survey_questions()[question])
            return reading

        chosen = self._value(question, read)
        if chosen is not None:
            self._chosen[question] = chosen
        return chosen

    def _apply(self, question: str, change: Callable[[Project], Project]) -> bool:
        """Apply an answer, unless its value is beyond what a project can hold."""
        try:
            self._project = change(self._project)
        except (InputFault, ValidationError):
            self._doubt(question, "not-understood")
            return False
        return True

    def _note_unused(self, kind: DoubtKind, *questions: str) -> None:
        for question in filter(self._words, questions):
            self._doubt(question, kind)

    def _read_workload(self) -> None:
        guests = self._value("guests", read_count)
        if self._project.workload.groups:
            listed = sized_totals(self._project).guests
            if self._words("guests") and guests != listed:
                self._doubt("guests", "conflict", listed)
            self._doubts.pop(("guests", "read-as"), None)
            self._doubts.pop(("guests", "not-understood"), None)
            self._note_unused("overruled", "staff", "disk")
            return
        disk = self._value("disk", read_size)
        size = self._choice("staff")
        if guests == 0:
            self._doubt("guests", "not-understood")
        if guests and self._apply(
            "guests", lambda project: with_totals(project, WorkloadTotals(guests), self._language)
        ):
            self._note_unused("overruled", "staff")
        else:
            guests = None
            if size is not None:
                self._project = with_staff_size(self._project, size, self._language)
        if disk is not None and not self._project.workload.groups:
            self._doubt("disk", "not-used")
        elif disk is not None:
            self._apply("disk", lambda project: with_totals(project, WorkloadTotals(guests, disk=disk), self._language))

    def _read_sites(self) -> None:
        layout = self._choice("layout")
        for known in ("single", "rooms", "standby"):
            if layout == known:
                self._project = with_main_layout(self._project, known, self._language)
        branches = self._value("branches", read_count)
        guests = self._value("branch-guests", read_count)
        if not branches:
            if guests:
                self._doubt("branch-guests", "not-used")
        elif not self._project.workload.groups or "branches" in site_layouts(self._project):
            self._note_unused("not-used", "branches", "branch-guests")
        elif self._apply("branches", lambda project: self._with_branches(project, branches)):
            if guests:
                self._has_counted_branch_guests = self._apply(
                    "branch-guests",
                    lambda project: with_site_guest_count(project, _branch_row(project), guests, self._language),
                )
            elif not self._words("branch-guests") or guests == 0:
                self._doubt("branch-guests", "not-understood")
        else:
            self._note_unused("not-used", "branch-guests")

    def _with_branches(self, project: Project, count: int) -> Project:
        project = with_site_layout(project, "branches", self._language)
        return project if count == 1 else with_answer(project, f"sites.{_branch_row(project)}.count", count)

    def _read_protection(self) -> None:
        level = self._choice("failure")
        for known, answers in LEVEL_ANSWERS.items():
            if level == known:
                self._project = with_answers(self._project, answers(self._project, None))
        if main_layout(self._project) != "single":
            self._note_unused("not-used", "backups")
            return
        key = self._choice("backups")
        for place in BACKUP_PLACES:
            if place.key == key:
                self._project = with_answers(self._project, place.answers(self._project, None) or {})

    def _read_budget(self) -> None:
        amount: Decimal | None = self._value("budget", lambda cell: read_amount(cell, self._form.currency))
        if amount is not None:
            self._apply(
                "budget", lambda project: with_answers(project, budget_answers(project, amount, self._form.currency))
            )

    def _read_survey(self, question_id: str) -> None:
        question = survey_questions()[question_id]
        needs_two_sites = question.depends_on is not None and main_layout(self._project) == "single"
        if needs_two_sites or not is_applicable(question, self._project):
            self._note_unused("not-used", question_id)
        elif (key := self._choice(question_id)) is not None:
            self._project = answer_question(self._project, question, question.option_by_id(key))
        elif question_id == "growth" and (percent := self._value(question_id, read_growth)) is not None:
            self._apply(question_id, lambda project: with_answer(project, question.key, percent))

    def _note_conflicts(self) -> None:
        """Both answers stay: the sizing reports the missed requirement, and this names the pair."""
        if main_layout(self._project) != "rooms":
            return
        for question, keys in _AGAINST_CLOSE_SITES.items():
            if self._chosen.get(question) in keys:
                self._doubt(question, "conflict", self._chosen[question])

    def _note_branch_assumptions(self) -> None:
        """The form only counts the VMs of a branch. Their size and their protection are our assumptions."""
        if not self._has_counted_branch_guests:
            return
        self._doubt("branch-size", "not-asked")
        if self._chosen.get("failure") != "basic":
            self._doubt("branch-failure", "not-asked")

    def _note_changed_form(self) -> None:
        for question in form_questions():
            if question not in self._form.cells:
                self._doubt(question, "not-found")
        unknown = [question for question in self._form.cells if question not in form_questions()]
        self._note_unused("unknown-question", *unknown[:_MAX_UNKNOWN_QUESTIONS])


def _branch_row(project: Project) -> int:
    main = main_site_name(project)
    return next(row for row, site in enumerate(project.sites) if site.role == "branch" and site.name != main)
