"""The questions of the questionnaire, in the self-assessment's wording."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import Final

from wizard.choices.availability.backup_choices import BACKUP_PLACES
from wizard.choices.availability.failure_levels import LEVEL_TITLES
from wizard.model.labels.form_layout import FormQuestion, FormSection
from wizard.model.values.text import Text
from wizard.project.applications import staff_limits
from wizard.self_assessment import wording
from wizard.self_assessment.questions import SurveyQuestion, load_questionnaire

_TWO_SITES_ONLY: Final = Text("Only for two sites.")
_SURVEY_HINTS: Final = {
    "distance": _TWO_SITES_ONLY,
    "site-line": _TWO_SITES_ONLY,
    "site-data-loss": Text("Only for standby."),
    "line": Text("Only for one site, if backups go to a provider."),
    "years": Text("The subscriptions run as long, but at most five years."),
}


@cache
def survey_questions() -> Mapping[str, SurveyQuestion]:
    """Return the questions of ``questions.toml`` that the form asks, by ID."""
    return {question.id: question for question in load_questionnaire().questions if question.is_in_form}


def _survey(*ids: str) -> tuple[FormQuestion, ...]:
    questions = []
    for question in (survey_questions()[question_id] for question_id in ids):
        options = {option.id: option.text for option in question.visible_options}
        questions.append(FormQuestion(question.id, question.text, _SURVEY_HINTS.get(question.id), options=options))
    return tuple(questions)


CUSTOMER_QUESTIONS: Final = (
    FormQuestion("company", Text("Your company"), kind="text"),
    FormQuestion("contact", Text("Your name, and how we can reach you"), kind="text"),
)


def form_sections(currency: str) -> tuple[FormSection, ...]:
    """Return the numbered sections of the form."""
    sizes = {size: wording.STAFF_OPTION.filled(n=staff) for size, staff in staff_limits().items()}
    list_hint = Text("This is best. You can also send an export, such as from RVTools.")
    workload = (
        FormQuestion("staff", wording.STAFF_QUESTION, wording.STAFF_HINT, options=sizes),
        FormQuestion("guests", wording.COUNT_QUESTION, wording.COUNT_HINT, "count"),
        FormQuestion("disk", Text("… and their data in total, in TB"), kind="number"),
        FormQuestion("", wording.LIST_QUESTION, list_hint, "list"),
    )
    sites = (
        FormQuestion(
            "layout", wording.SITES_QUESTION, options=wording.PLAIN_LAYOUT_TITLES, explanations=wording.LAYOUT_EFFECTS
        ),
        *_survey("distance", "site-line", "site-data-loss"),
        FormQuestion("branches", Text("How many branches have their own servers?"), kind="count"),
        FormQuestion(
            "branch-guests", Text("… and how many virtual servers run in each?"), Text("Leave them out above."), "count"
        ),
        *_survey("network"),
    )
    levels = {str(level): title for level, title in LEVEL_TITLES.items()}
    places = {place.key: place.title for place in BACKUP_PLACES}
    backup_hint = Text("Only for one site. Backups on site do not survive a fire.")
    protection = (
        FormQuestion(
            "failure",
            wording.FAILURE_QUESTION,
            wording.FAILURE_HINT,
            options=levels,
            explanations=wording.LEVEL_EFFECTS,
        ),
        FormQuestion("backups", wording.BACKUP_QUESTION, backup_hint, options=places),
        *_survey("retention", "line"),
    )
    budget_hint = Text(
        "In {currency}, with subscriptions. Without tax, installation and Windows licences.", currency=currency
    )
    remarks_hint = Text("For example, equipment or licences that you want to keep.")
    plans = (
        *_survey("growth", "years", "when", "help"),
        FormQuestion("remarks", Text("Is there anything else that we should know?"), remarks_hint, "remarks"),
    )
    return (
        FormSection(workload, wording.WORKLOAD_QUESTION, Text("Answer in one of three ways.")),
        FormSection(sites),
        FormSection(protection),
        FormSection((FormQuestion("budget", wording.BUDGET_QUESTION, budget_hint, "money"),)),
        FormSection(plans, Text("Your plans"), Text("These answers make the offer more exact.")),
    )


@cache
def form_questions() -> Mapping[str, FormQuestion]:
    """Return the questions that have a field, by ID."""
    questions = (*CUSTOMER_QUESTIONS, *(question for section in form_sections("") for question in section.questions))
    return {question.id: question for question in questions if question.id}
