"""Apply a returned questionnaire to a project as the self-assessment would, and note each answer that is in doubt."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from fractions import Fraction
from typing import Final

from wizard.choices.availability.backup_choices import BACKUP_PLACES
from wizard.choices.availability.failure_levels import LEVEL_ANSWERS
from wizard.model.inputs.answers import get_answer, with_answer, with_answers
from wizard.model.inputs.customer_answers import MAX_QUOTE_LENGTH, CustomerAnswers, DoubtfulAnswer
from wizard.model.inputs.project import Project
from wizard.model.values.text import Language
from wizard.project.budget import budget_answers
from wizard.project.site_layout import (
    main_layout,
    main_site_name,
    sends_backups_to_provider,
    site_layouts,
    with_main_layout,
    with_site_guest_count,
    with_site_layout,
)
from wizard.self_assessment.questionnaire.form import form_questions, survey_questions
from wizard.self_assessment.questionnaire.form_reading import FormReading
from wizard.self_assessment.questionnaire.open_answers import answer_state
from wizard.self_assessment.questionnaire.readings import read_amount, read_count
from wizard.self_assessment.questionnaire.returned import ReturnedForm
from wizard.self_assessment.questionnaire.typed_figures import figure_answers, option_for, read_figure
from wizard.self_assessment.questionnaire.workload_answers import read_workload
from wizard.self_assessment.questions import SurveyQuestion, answer_question, is_applicable

_MAX_UNKNOWN_QUESTIONS: Final = 50
_MAX_FURTHER_SHEETS: Final = 10
_AGAINST_CLOSE_SITES: Final = {"failure": "basic", "distance": "far"}
"""The answers that rule out one cluster over two sites."""
_SLOWEST_LINK_OF_CLOSE_SITES: Final = "10000"


def with_form_language(project: Project, form: ReturnedForm) -> Project:
    """Return the new project into which a form's list is imported."""
    return (
        project
        if project.customer.language == form.language
        else with_answer(project, "customer.language", form.language)
    )


def with_form_answers(project: Project, form: ReturnedForm) -> Project:
    """Return a project with a form's answers. If the form has a list, the project must already have its VMs."""
    reading = FormReading(with_form_language(project, form), form)
    for question, path in (("company", "customer.name"), ("contact", "customer.contact")):
        if words := reading.words(question):
            reading.project = with_answer(reading.project, path, " ".join(words.split()))
    # The sites and the protection depend on the VMs, and the further questions on the sites.
    read_workload(reading)
    _read_layout(reading)
    has_branch_guests = _read_branches(reading)
    _read_protection(reading)
    _read_budget(reading)
    for survey in survey_questions().values():
        _read_survey(reading, survey)
    _note_conflicts(reading)
    if has_branch_guests:
        _note_branch_assumptions(reading)
    _note_changed_form(reading)
    found = (*_doubts_about_sheets(form), *reading.doubts.values())
    doubts = tuple(doubt.model_copy(update={"state": answer_state(reading.project, doubt)}) for doubt in found)
    count = sum(bool(reading.words(question)) for question in form_questions()) + form.has_list
    origin = CustomerAnswers(source="questionnaire", count=count, doubts=doubts, remarks=reading.words("remarks"))
    return reading.project.model_copy(update={"customer_answers": origin})


def _read_layout(reading: FormReading) -> None:
    layout = reading.choice("layout")
    for known in ("single", "rooms", "standby"):
        if layout == known:
            reading.project = with_main_layout(reading.project, known, reading.language)


def _read_branches(reading: FormReading) -> bool:
    """Add the branches, and return whether they have got VMs."""
    branches = reading.value("branches", read_count)
    guests = reading.value("branch-guests", read_count)
    if not branches:
        if guests:
            reading.doubt("branch-guests", "lacks-answer", "branches")
        return False
    if not reading.project.workload.groups:
        reading.doubt_answered("lacks-answer", "branches", "branch-guests", reading="guests")
        return False
    if "branches" in site_layouts(reading.project):
        reading.doubt_answered("not-used", "branches", "branch-guests")
        return False
    if not reading.apply("branches", lambda project: _with_branches(project, branches, reading.language)):
        reading.doubt_answered("lacks-answer", "branch-guests", reading="branches")
        return False
    reading.doubt_if_unusual("branches", branches)
    if not guests:
        reading.doubt("branch-guests", "not-understood")
        return False
    reading.doubt_if_unusual("branch-guests", guests)
    return reading.apply(
        "branch-guests", lambda project: with_site_guest_count(project, _branch_row(project), guests, reading.language)
    )


def _with_branches(project: Project, count: int, language: Language) -> Project:
    project = with_site_layout(project, "branches", language)
    return project if count == 1 else with_answer(project, f"sites.{_branch_row(project)}.count", count)


def _branch_row(project: Project) -> int:
    main = main_site_name(project)
    return next(row for row, site in enumerate(project.sites) if site.role == "branch" and site.name != main)


def _read_protection(reading: FormReading) -> None:
    level = reading.choice("failure")
    for known, answers in LEVEL_ANSWERS.items():
        if level == known:
            reading.project = with_answers(reading.project, answers(reading.project, None))
    if main_layout(reading.project) != "single":
        reading.doubt_answered("not-used", "backups")
        return
    key = reading.choice("backups")
    for place in BACKUP_PLACES:
        if place.key == key:
            reading.project = with_answers(reading.project, place.answers(reading.project, None) or {})


def _read_budget(reading: FormReading) -> None:
    currency = reading.form.currency
    amount: Decimal | None = reading.value("budget", lambda cell: read_amount(cell, currency))
    if amount is not None:
        reading.doubt_if_unusual("budget", int(amount))
        reading.apply("budget", lambda project: with_answers(project, budget_answers(project, amount, currency)))


def _read_survey(reading: FormReading, question: SurveyQuestion) -> None:
    project = reading.project
    if question.depends_on is not None and main_layout(project) == "single":
        _note_second_site(reading, question)
    elif not is_applicable(question, project) or (question.id == "line" and not _uploads_backups(project)):
        reading.doubt_answered("not-used", question.id)
    elif (key := reading.choice(question.id)) is not None:
        reading.project = answer_question(project, question, question.option_by_id(key))
    elif (figure := read_figure(reading.words(question.id), question)) is not None:
        _apply_figure(reading, question, figure)


def _note_second_site(reading: FormReading, question: SurveyQuestion) -> None:
    """An answer about a second site contradicts a single one, but a word such as “none” does not."""
    is_answer = reading.choice(question.id) is not None or read_figure(reading.words(question.id), question)
    if is_answer:
        reading.doubt(question.id, "lacks-answer", "layout")
    else:
        reading.doubt_answered("not-used", question.id)


def _uploads_backups(project: Project) -> bool:
    """Whether a copy of the backups would go over the Internet link. Between sites, it takes their own links."""
    return site_layouts(project) == {"single"} or sends_backups_to_provider(project)


def _apply_figure(reading: FormReading, question: SurveyQuestion, figure: Decimal) -> None:
    option = option_for(figure, question)
    if option is None:
        reading.doubt(question.id, "read-as", f"{figure:f} {question.unit}")
        reading.apply(question.id, lambda project: with_answers(project, figure_answers(figure, question)))
        return
    reading.doubt(question.id, "read-as", option.id)
    reading.chosen[question.id] = option.id
    reading.project = answer_question(reading.project, question, option)


def _note_conflicts(reading: FormReading) -> None:
    """Both answers stay: the sizing reports the missed requirement, and this names the pair."""
    if main_layout(reading.project) != "rooms":
        return
    for question, key in _AGAINST_CLOSE_SITES.items():
        if reading.chosen.get(question) == key:
            reading.doubt(question, "conflict", key)
    link = survey_questions()["site-line"]
    gbps = get_answer(reading.project, link.key)
    slowest = Fraction(link.option_by_id(_SLOWEST_LINK_OF_CLOSE_SITES).assignments[link.key])
    if gbps is not None and gbps < slowest:
        reading.doubt(link.id, "conflict", reading.chosen.get(link.id) or reading.doubts[link.id, "read-as"].reading)


def _note_branch_assumptions(reading: FormReading) -> None:
    """The form only counts the VMs of a branch. Their size and their protection are our assumptions."""
    reading.doubt("branch-size", "not-asked")
    if reading.chosen.get("failure") != "basic":
        reading.doubt("branch-failure", "not-asked")


def _note_changed_form(reading: FormReading) -> None:
    for question in form_questions():
        if question not in reading.form.cells:
            reading.doubt(question, "not-found")
    unknown = [question for question in reading.form.cells if question not in form_questions()]
    reading.doubt_answered("unknown-question", *unknown[:_MAX_UNKNOWN_QUESTIONS])


def _doubts_about_sheets(form: ReturnedForm) -> Iterator[DoubtfulAnswer]:
    if form.list_fault:
        yield DoubtfulAnswer(question="list", kind="unread-list", reading=form.list_fault[:MAX_QUOTE_LENGTH])
    names = list(form.further_sheets)
    for name in names[:_MAX_FURTHER_SHEETS]:
        words = form.further_sheets[name][:MAX_QUOTE_LENGTH]
        yield DoubtfulAnswer(question="sheet", kind="further-sheet", words=words, reading=name)
    if unquoted := names[_MAX_FURTHER_SHEETS:]:
        yield DoubtfulAnswer(question="sheet", kind="further-sheet", reading=", ".join(unquoted)[:MAX_QUOTE_LENGTH])
