"""Find the last day of a supplier's prices in lines of text: a date, or a period from the file's own date."""

from __future__ import annotations

import re
from calendar import monthrange
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date, timedelta
from itertools import chain, filterfalse
from typing import Final

from wizard.model.parts.stated_terms import in_text
from wizard.model.values.days import parse_dates
from wizard.model.values.text import Text
from wizard.tables.columns.headings import QUOTE_PATTERNS, TERM_PATTERNS

_DATE = (
    r"\b(\d{1,4}[./-]\d\d?[./-]\d{1,4}|\d\d?(?:st|nd|rd|th)?[. -]+[^\W\d]{3,9}[., -]+\d{4}"
    r"|[^\W\d]{3,9}\.? \d\d?\w{0,2},? \d{4})"
)
"""“31.01.2027”, “31-Jan-2027” or “January 31st, 2027”."""
_NUMBER_WORDS: Final = {
    1: "a|one|eine[nm]?|ein",
    2: "two|zwei",
    3: "three|drei",
    4: "four|vier",
    5: "five|fünf",
    6: "six|sechs",
    7: "seven|sieben",
    8: "eight|acht",
    10: "ten|zehn",
    14: "fourteen|vierzehn",
    30: "thirty|dreißig",
}
_COUNT = rf"\d{{1,3}}|{'|'.join(_NUMBER_WORDS.values())}"
_PERIOD = rf"\b((?:{_COUNT})\)? (?:calendar |kalender)?(?:day|tag|week|woche|month|monat))(?:s|e|en|n)?\b"
"""“14 days”, “thirty (30) calendar days” or “zwei Wochen”."""
_VALID = QUOTE_PATTERNS["validity"].pattern
_UNTIL = r"(?:to|until|through|bis(?: zum| einschließlich)?)"
_LAST_DAY_FORMS = (
    # “valid from 2027-01-01 to 2027-03-31”
    re.compile(rf"(?:valid|gültig|gilt|gelten)[^\d.]{{0,30}}?{_DATE}[ ,]*(?:{_UNTIL}:?|[-–]) *{_DATE}", re.IGNORECASE),
    # “valid until 2027-03-31”, but not “valid for two weeks from 2027-01-04”
    re.compile(rf"{_VALID}(?:(?!{_PERIOD})[^\d.]){{0,30}}?{_DATE}", re.IGNORECASE),
    # “bis 31.03.2027 gültig”
    re.compile(rf"\b{_UNTIL} {_DATE} {_VALID}", re.IGNORECASE),
)
"""The last group of each is the last day."""
_PERIOD_FORMS = (
    re.compile(rf"{_VALID}[^\d.]{{0,30}}?{_PERIOD}", re.IGNORECASE),
    re.compile(rf"{_PERIOD} {_VALID}", re.IGNORECASE),
    # “Die Preise gelten für 2 Wochen”
    re.compile(rf"\b(?:gilt|gelten) (?:nur )?(?:für )?{_PERIOD}", re.IGNORECASE),
)
_CLAUSE_END = re.compile(r"[;,|.] ")
_SUBJECT_END = re.compile(r"[;,|] (?!\d)|(?<=[a-z]{5})\. ")
"""Neither the comma in “January 31, 2027” nor the full stop of an abbreviation."""
_FULL_STOP = re.compile(r"[.!?] (?=[A-ZÄÖÜ])")
_DAY_OF_MONTH = re.compile(r"\d\d?")
_FIRST_DAY = re.compile(rf"\b(?:valid|effective|gültig|gilt|gelten):? (?:from|as of|ab):? {_DATE}", re.IGNORECASE)


def split_sentences(line: str) -> list[str]:
    """Return the sentences of a line.

    Examples
    --------
    >>> split_sentences("Preise inkl. MwSt. bis 25. Januar. Zahlbar bis 28.02.27. Danke")
    ['Preise inkl. MwSt. bis 25. Januar.', 'Zahlbar bis 28.02.27.', 'Danke']
    """
    sentences = []
    start = 0
    for stop in _FULL_STOP.finditer(line):
        word = line[start : stop.start()].rpartition(" ")[2]
        if not _DAY_OF_MONTH.fullmatch(word) and not TERM_PATTERNS["abbreviation"].search(word):
            sentences.append(line[start : stop.start() + 1])
            start = stop.end()
    return [*sentences, line[start:]]


def without_times(text: str) -> str:
    """Return a text without its dates and periods."""
    return re.sub(f"{_DATE}|{_PERIOD}", "", text, flags=re.IGNORECASE)


def find_issue_days(lines: Sequence[str]) -> list[date]:
    """Return the days that may be the file's own: those labelled as such, or else those that date nothing else."""
    labelled: list[date] = []
    unlabelled: list[date] = []
    for line in lines:
        for label, text in _labelled_dates(line):
            if TERM_PATTERNS["other_date"].search(label):
                continue
            found = labelled if TERM_PATTERNS["own_date"].search(label) else unlabelled
            found += parse_dates(text)
    return sorted(set(labelled or unlabelled))


def find_last_days(lines: Sequence[str], on: date | None, issued: Sequence[date] | None = None) -> dict[date, Text]:
    """Return each last day that some lines state, with its place.

    A period counts from each day that may be the file's own, so that the user is asked if there are several.
    ``issued`` has those days if the lines are not the whole text. Without any, the period counts from ``on``.
    """
    if issued is None:
        issued = find_issue_days(lines)
    starts = list(issued)
    if on is not None:
        # A file that is read on 4 January and dated “04/01/2027” is not from April.
        starts = [day for day in issued if day <= on] or starts or [on]
    days: dict[date, Text] = {}
    for line in chain.from_iterable(map(split_sentences, lines)):
        written = _first_form(_LAST_DAY_FORMS, line)
        # A day before the stated first day ends an earlier list.
        first_day = min(chain.from_iterable(map(parse_dates, _FIRST_DAY.findall(line))), default=date.min)
        for text in written:
            for day in _readings(text, min(issued, default=None)):
                if day >= first_day:
                    days.setdefault(day, in_text(line))
        if written:
            continue
        for period in _first_form(_PERIOD_FORMS, line):
            for start in starts:
                place = Text("{place} (counted from {day})", place=in_text(line), day=start)
                with suppress(OverflowError, ValueError):  # the period ends after the year 9999
                    days.setdefault(_end_of_period(start, period), place)
    return days


def may_state_last_day(line: str) -> bool:
    """Return whether a line speaks of validity, or has a date or a period that belongs to nothing else."""
    line = ", ".join(filterfalse(_is_about_other, _SUBJECT_END.split(line)))
    if TERM_PATTERNS["time_limit"].search(re.sub(_DATE, "", line)) or re.search(_PERIOD, line, re.IGNORECASE):
        return True
    labels = (label for label, _ in _labelled_dates(line))
    return any(label.strip() and not TERM_PATTERNS["own_date"].search(label) for label in labels)


def mentions_time(sentence: str) -> bool:
    """Return whether a sentence has any date, week or period but the file's own date and those of other matters."""
    for clause in _SUBJECT_END.split(sentence):
        if TERM_PATTERNS["other_date"].search(clause) and not TERM_PATTERNS["offer"].search(clause):
            continue
        rest = re.sub(_DATE, "", clause)
        if TERM_PATTERNS["calendar"].search(rest) or TERM_PATTERNS["time_limit"].search(rest):
            return True
        # A letterhead has its date alone, or after the name of a town.
        is_sentence = len(rest.split()) > 1
        if is_sentence and any(not _dates_other(label) for label, _ in _labelled_dates(clause)):
            return True
    return False


def _dates_other(label: str) -> bool:
    return bool(TERM_PATTERNS["own_date"].search(label) or TERM_PATTERNS["other_date"].search(label))


def _is_about_other(clause: str) -> bool:
    has_other = TERM_PATTERNS["other_date"].search(clause) or TERM_PATTERNS["other_validity"].search(clause)
    return bool(has_other) and not TERM_PATTERNS["offer"].search(clause)


def _labelled_dates(line: str) -> Iterator[tuple[str, str]]:
    """Yield each date that is no last day, after the words that lead up to it."""
    last_days = [match.groups()[-1] for match in _first_matches(_LAST_DAY_FORMS, line)]
    start = 0
    for match in re.finditer(_DATE, line):
        if match[0] not in last_days:
            yield line[start : match.start()], match[0]
        start = match.end()


def _first_matches(forms: Sequence[re.Pattern[str]], line: str) -> list[re.Match[str]]:
    for form in forms:
        if matches := list(form.finditer(line)):
            return matches
    return []


def _first_form(forms: Sequence[re.Pattern[str]], line: str) -> list[str]:
    """Return the values in the first of some forms that a line has, as far as they concern the prices."""
    return [match.groups()[-1] for match in _first_matches(forms, line) if not _concerns_other(match)]


def _concerns_other(match: re.Match[str]) -> bool:
    """Return whether what is valid is a warranty or an earlier list: the last subject before the value decides."""
    clause = _CLAUSE_END.split(match.string[: match.start()])[-1] + match[0]
    if TERM_PATTERNS["former"].search(clause):
        return True
    after_offer = TERM_PATTERNS["offer"].split(clause)[-1]
    return bool(TERM_PATTERNS["other_validity"].search(after_offer))


def _end_of_period(start: date, period: str) -> date:
    """Return the day on which a period ends.

    Examples
    --------
    >>> [str(_end_of_period(date(2027, 1, 31), period)) for period in ("14 day", "zwei Woche", "1 month")]
    ['2027-02-14', '2027-02-14', '2027-02-28']
    """
    written = period.lower().split()[0].removesuffix(")")
    spelled = (number for number, words in _NUMBER_WORDS.items() if re.fullmatch(words, written))
    count = next(spelled, None) or int(written)
    if period.lower().endswith(("week", "woche")):
        return start + timedelta(weeks=count)
    if period.lower().endswith(("day", "tag")):
        return start + timedelta(days=count)
    year, months = divmod(start.year * 12 + start.month - 1 + count, 12)
    _, length = monthrange(year, months + 1)
    return date(year, months + 1, min(start.day, length))


def _readings(text: str, issued: date | None) -> Sequence[date]:
    """Return the days that a date can mean. In a dated file, it is the earliest that is not before the file's own.

    Examples
    --------
    >>> [str(day) for day in _readings("02/01/2027", date(2027, 1, 4))]
    ['2027-02-01']
    """
    days = sorted(parse_dates(text))
    if issued is None:
        return days
    later = [day for day in days if day >= issued]
    return (later or days)[:1]
