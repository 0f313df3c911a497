"""Read the currency, the tax and the last day of the prices in a price list, a quote or a returned request.

They come from the headings, the text around the table and the number formats of the price cells.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from datetime import date, timedelta

from wizard.importers.columns.amounts import CURRENCY, named_currency, without_currency
from wizard.importers.columns.headings import QUOTE_PATTERNS, split_words
from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.price_mapping import MONEY_FIELDS, PriceField, PriceMapping
from wizard.model.parts.stated_terms import StatedTerms
from wizard.model.values.days import parse_dates
from wizard.model.values.exchange import OTHER_DOLLARS
from wizard.model.values.text import Text

_AMOUNT_FIELDS: tuple[PriceField, ...] = (*MONEY_FIELDS, "extended")
_MAX_LINE_LENGTH = 2_000
_MAX_EXCERPT_LENGTH = 80
_DATE = r"\b(\d{1,4}[./-]\d\d?[./-]\d{1,4}|\d\d?[. -]+[^\W\d]{3,9}[. -]+\d{4}|[^\W\d]{3,9}\.? \d\d?\w{0,2},? \d{4})"
"""“31.01.2027”, “31-Jan-2027” or “January 31st, 2027”."""
_PERIOD = r"\b(\d{1,3}) (?:calendar |kalender)?(?:days|tage)"
_VALID = QUOTE_PATTERNS["validity"].pattern
_UNTIL = r"(?:to|until|through|bis(?: zum| einschließlich)?)"
_LAST_DAY_FORMS = (
    # “valid from 2027-01-01 to 2027-03-31”
    re.compile(rf"(?:valid|gültig)[^\d.]{{0,30}}?{_DATE}[ ,]*(?:{_UNTIL}:?|[-–]) *{_DATE}", re.IGNORECASE),
    # “valid until 2027-03-31”
    re.compile(rf"{_VALID}[^\d.]{{0,30}}?{_DATE}", re.IGNORECASE),
    # “bis 31.03.2027 gültig”
    re.compile(rf"\b{_UNTIL} {_DATE} {_VALID}", re.IGNORECASE),
)
"""The last group of each is the last day."""
_PERIOD_FORMS = (
    re.compile(rf"{_VALID}[^\d.]{{0,30}}?{_PERIOD}", re.IGNORECASE),
    re.compile(rf"{_PERIOD} {_VALID}", re.IGNORECASE),
)
_IN_CURRENCY = re.compile(rf"\bin (?:us[- ])?{CURRENCY.pattern}", re.IGNORECASE)
_FORMAT_SIGN = re.compile(r"\[\$([^\]-]+)")
"""The currency in the number format ``[$£-809]#,##0.00``; ``[$-809]`` only names a language."""
_FORMAT_LAYOUT = re.compile(r'\[[^\]]*\]|[_*].|["\\]')
"""Colours, quoting and padding. The format ``0.00 _€`` leaves a gap as wide as the sign, and does not show it."""


def read_terms(table: PriceTable, mapping: PriceMapping, notes: Iterable[str], on: date | None = None) -> StatedTerms:
    """Return what a file states about the prices in the mapped columns.

    Parameters
    ----------
    table, mapping
        The file and its columns.
    notes
        The text in the table that belongs to no item. The text outside it is always read.
    on
        The day from which a period such as “valid for 14 days” counts if the file has no date.
    """
    texts = (*map(" ".join, table.surroundings), *notes)
    lines = list(dict.fromkeys(" ".join(text[:_MAX_LINE_LENGTH].split()) for text in texts))
    headings = {field: mapping.columns[field] for field in _AMOUNT_FIELDS if field in mapping.columns}
    gross, gross_fields = _find_gross_prices(headings, lines)
    return StatedTerms(
        currencies=_find_currencies(table, list(headings.values()), lines, mapping.currency),
        last_days=find_last_days([*lines, *table.headings], on),
        gross=gross,
        gross_fields=gross_fields,
    )


def states_terms(line: str) -> bool:
    """Return whether a line of text states a currency or a last day for prices, or that they include tax."""
    line = line[:_MAX_LINE_LENGTH]
    validity = _first_form((*_LAST_DAY_FORMS, *_PERIOD_FORMS), line)
    return bool(validity or _marks_in_sentence(line) or suggests_gross_prices(line))


def in_heading(heading: str) -> Text:
    """Name a heading as the place of a statement."""
    return Text("the heading “{heading}”", heading=_excerpt(heading))


def in_text(line: str) -> Text:
    """Name a line of text as the place of a statement."""
    return Text("the text “{line}”", line=_excerpt(line))


def _excerpt(text: str) -> str:
    text = " ".join(text.split()).removesuffix(".")
    return text if len(text) <= _MAX_EXCERPT_LENGTH else f"{text[:_MAX_EXCERPT_LENGTH]} …"


# --- currency --------------------------------------------------------------------------------------------------------


def _find_currencies(
    table: PriceTable, headings: Sequence[str], lines: Sequence[str], entered: str | None
) -> dict[str, Text]:
    marks = [(mark, in_heading(heading)) for heading in headings for mark in _marks_in(heading.replace("_", " "))]
    marks += [(mark, in_text(line)) for line in lines for mark in _marks_in_sentence(line)]
    for heading in headings:
        place = Text("the number format of the column “{heading}”", heading=_excerpt(heading))
        marks += [(mark, place) for code in table.number_formats.get(heading, ()) for mark in _marks_in_format(code)]
    if table.remembered_currency is not None:
        marks.append((table.remembered_currency, Text("the last file with these headings")))

    # The dollar sign agrees with any dollar that is named.
    dollar = next((mark for mark in (*dict(marks), entered) if mark in OTHER_DOLLARS), None)
    currencies: dict[str, Text] = {}
    for mark, place in marks:
        currencies.setdefault(named_currency(mark, dollar) or mark, place)
    return currencies


def note_on_own_currencies(terms: StatedTerms, of_rows: Set[str | None]) -> tuple[Text, ...]:
    """Return a note if all rows name their currency, and the file states another one elsewhere."""
    others = {code: place for code, place in terms.currencies.items() if code not in of_rows}
    if not others:
        return ()
    text = Text("The currency in each row applies, and not {statements}.")
    return (text.filled(statements=StatedTerms(currencies=others).describe_currencies()),)


def _marks_in(text: str) -> list[str]:
    """Return the signs, codes and names of currencies as they are written."""
    return list(filter(named_currency, CURRENCY.findall(text)))


def _marks_in_sentence(line: str) -> list[str]:
    if not QUOTE_PATTERNS["currency"].search(line) and without_currency(line).strip("() "):
        return []
    # “Prices in EUR, based on 1.10 USD” names two currencies, but states one.
    if stated := _marks_in(" ".join(_IN_CURRENCY.findall(line))):
        return stated
    return [] if QUOTE_PATTERNS["exchange"].search(line) else _marks_in(line)


def _marks_in_format(code: str) -> list[str]:
    """Return the currencies that a number format shows.

    Examples
    --------
    >>> [_marks_in_format(code) for code in ("[$£-809]#,##0.00", '0.00 "CHF"', "0.00 _€", "[$-409]0.00;[Red]0.00")]
    [['£'], ['CHF'], [], []]
    """
    return _FORMAT_SIGN.findall(code) or _marks_in(re.sub("[0#]", " ", _FORMAT_LAYOUT.sub("", code)))


# --- tax -------------------------------------------------------------------------------------------------------------


def suggests_gross_prices(text: str) -> bool:
    """Return whether a heading or a sentence says that prices are gross, which may also mean “before discount”."""
    if QUOTE_PATTERNS["gross_prices"].search(text):
        return True
    if QUOTE_PATTERNS["without_tax"].search(text) or QUOTE_PATTERNS["aside"].search(text):
        return False
    if QUOTE_PATTERNS["with_tax"].search(text):
        return True
    is_about_prices = len(text.split()) <= 2 or QUOTE_PATTERNS["price"].search(text)
    return bool(is_about_prices and QUOTE_PATTERNS["gross"].search(text))


def _find_gross_prices(
    headings: Mapping[PriceField, str], lines: Sequence[str]
) -> tuple[Text | None, tuple[PriceField, ...]]:
    words = {field: " ".join(split_words(heading)) for field, heading in headings.items()}
    if gross := tuple(field for field in headings if suggests_gross_prices(words[field])):
        return in_heading(headings[gross[0]]), gross
    line = next(filter(suggests_gross_prices, lines), None)
    if line is None:
        # A PDF may break the sentence.
        wrapped = QUOTE_PATTERNS["gross_prices"].search("\n".join(lines))
        if wrapped is None:
            return None, ()
        line = wrapped[0]
    unmarked = tuple(field for field in headings if not _says_net(words[field]))
    return in_text(line), unmarked or tuple(headings)


def _says_net(heading: str) -> bool:
    return bool(QUOTE_PATTERNS["net"].search(heading) or QUOTE_PATTERNS["before_tax"].search(heading))


# --- last day --------------------------------------------------------------------------------------------------------


def find_last_days(lines: Sequence[str], on: date | None) -> dict[date, Text]:
    """Return each last day that some lines state, with its place."""
    written = {line: _first_form(_LAST_DAY_FORMS, line) for line in lines}
    issued = next(_other_dates(written), None)
    start = issued or on
    days: dict[date, Text] = {}
    for line, last_days in written.items():
        for text in last_days:
            for day in _readings(text, issued):
                days.setdefault(day, in_text(line))
        if last_days or start is None:
            continue
        for period in map(int, _first_form(_PERIOD_FORMS, line)):
            if (date.max - start).days > period:
                place = Text("{place} (counted from {day})", place=in_text(line), day=start)
                days.setdefault(start + timedelta(days=period), place)
    return days


def _first_form(forms: Sequence[re.Pattern[str]], line: str) -> list[str]:
    """Return the values in the first of some forms that a line has."""
    for form in forms:
        if values := [match.groups()[-1] for match in form.finditer(line)]:
            return values
    return []


def _other_dates(last_days_by_line: Mapping[str, Sequence[str]]) -> Iterator[date]:
    """Yield the dates that are no last day. The first of them is taken for the file's own."""
    for line, last_days in last_days_by_line.items():
        for text in re.findall(_DATE, line):
            if text not in last_days:
                yield from sorted(parse_dates(text))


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
