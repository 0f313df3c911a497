"""Read a figure that a customer has typed instead of an option, such as “50 Mbit/s” or “10 years”."""

from __future__ import annotations

import re
from decimal import Decimal
from fractions import Fraction
from typing import Final

from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.values.numerals import parse_numbers, parse_quantities
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_exact
from wizard.self_assessment.questionnaire.readings import MAX_FIELD_LENGTH
from wizard.self_assessment.questions import AnswerOption, SurveyQuestion
from wizard.tables.files.tables import Cell

_FIGURE: Final = re.compile(r"(?P<before>\D*?)(?P<number>\d+(?:[.,]\d+)*)\s*(?P<unit>%|[^\W\d][\w/]*)?(?P<after>\D*)")
"""One figure among words, as in “about 15 % a year”."""
_OTHER_MEANING: Final = re.compile(r"[-−]\s*$|declin|shrink|schrumpf|rückgang|down", re.IGNORECASE)
"""A decline, or the speed of a download."""
_MONTHLY: Final = re.compile(r"mon(?:th|at)", re.IGNORECASE)
_NEEDS_UNIT: Final = ("min", "days")
"""A bare figure for a period could be minutes, days or years."""
_MAX_HEDGE_WORDS: Final = 2
"""A figure without a unit counts after “about” or “at least”, but not at the end of a sentence."""
_PERCENT: Final = 100
_MEGABITS_PER_GIGABIT: Final = 1000
_MONTHS_PER_YEAR: Final = 12
_DAYS_PER_MONTH: Final = Fraction(365, _MONTHS_PER_YEAR)
_DECIMALS: Final = 3
_FIGURE_TEXTS: Final = {
    "%": Text("{n:number} % a year"),
    "years": Text("{n:year|years}"),
    "Gbit/s": Text("{n:number} Gbit/s"),
    "Mbit/s": Text("{n:number} Mbit/s"),
    "min": Text("{n:minutes}"),
    "days": Text("{n:day|days}"),
}


def read_figure(cell: Cell, question: SurveyQuestion) -> Decimal | None:
    """Return the one figure of a field in the question's unit. Periods are rounded up to whole years or days."""
    match = _FIGURE.fullmatch(cell_as_text(cell).strip()[:MAX_FIELD_LENGTH])
    if match is None or question.unit is None:
        return None
    if _OTHER_MEANING.search(match["before"]) or _OTHER_MEANING.search(match["after"]):
        return None
    if question.unit == "%" and _MONTHLY.search(match[0]):
        return None
    if match["unit"]:
        figures = parse_quantities(f"{match['number']} {match['unit']}", question.unit)
    elif question.unit in _NEEDS_UNIT or len(match["before"].split()) > _MAX_HEDGE_WORDS:
        return None
    else:
        figures = tuple(_bare_figure(number, question) for number in parse_numbers(match["number"]))
    # Such a figure is probably in kbit/s, as in “DSL 16000”.
    is_too_fast = bool(figures) and question.unit == "Mbit/s" and figures[0] > _largest(question, question.key)
    if not figures or (is_too_fast and not match["unit"]):
        return None
    figure = figures[0]
    if question.unit in ("years", "days"):
        return Decimal(ceil_exact(figure)) if figure else None
    return round(Decimal(figure.numerator) / figure.denominator, _DECIMALS).normalize() + 0


def _bare_figure(number: Fraction, question: SurveyQuestion) -> Fraction:
    if question.unit == "%" and number < 1:  # A spreadsheet stores 10 % as 0.1.
        return number * _PERCENT
    # Beyond the fastest option, the slower unit is both the likely one and the safe one.
    if question.unit == "Gbit/s" and number > _largest(question, question.key):
        return number / _MEGABITS_PER_GIGABIT
    return number


def _largest(question: SurveyQuestion, path: str) -> Fraction:
    return max(Fraction(option.assignments[path]) for option in question.visible_options)


def option_for(figure: Decimal, question: SurveyQuestion) -> AnswerOption | None:
    """Return the option that covers or equals a figure; None if the figure itself is the answer."""
    limits = {option.id: option.up_to for option in question.options if option.up_to is not None}
    if limits:
        covering = [key for key, limit in limits.items() if figure <= limit]
        return question.option_by_id(min(covering, key=limits.__getitem__))
    if question.unit == "days":  # Its options combine daily and monthly backups.
        return None
    equal = (option for option in question.visible_options if Fraction(option.assignments[question.key]) == figure)
    return next(equal, None)


def figure_answers(figure: Decimal, question: SurveyQuestion) -> AnswerChanges:
    """Return what a figure writes to the project, in the way that the question's options do."""
    if question.unit == "days":
        daily = min(int(figure), int(_largest(question, question.key)))
        return {question.key: daily, "backup.keep.monthly": _months(figure) if figure > daily else None}
    if question.unit == "years":
        term = min(int(figure), int(_largest(question, "budget.subscription_years")))
        return {question.key: int(figure), "budget.subscription_years": term}
    return {question.key: figure}


def _months(days: Decimal) -> int:
    # The days were rounded up, which must not add a month.
    return ceil_exact((Fraction(days) - 1) / _DAYS_PER_MONTH)


def describe_figure(figure: Decimal, question: SurveyQuestion) -> Text:
    """Return a figure with its unit."""
    if question.unit == "days" and figure > _largest(question, question.key):
        years, months = divmod(_months(figure), _MONTHS_PER_YEAR)
        return Text("{n:month|months}", n=_months(figure)) if months else Text("{n:year|years}", n=years)
    if question.unit == "Gbit/s" and figure < 1:
        return _FIGURE_TEXTS["Mbit/s"].filled(n=figure * _MEGABITS_PER_GIGABIT)
    text = _FIGURE_TEXTS.get(question.unit or "", Text("{n:number}"))
    return text.filled(n=int(figure) if figure == int(figure) else figure)
