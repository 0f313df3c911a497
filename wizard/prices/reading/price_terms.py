"""Read the currency, the tax and the last day of the prices in a price list, a quote or a returned request.

They come from the headings, the text around the table and the number formats of the price cells. A buyer's price
schedule is read with the same functions.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence, Set
from datetime import date

from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.price_mapping import MONEY_FIELDS, PriceField, PriceMapping
from wizard.model.parts.stated_terms import StatedTerms, in_heading, in_number_format, in_text, on_sheet
from wizard.model.values.exchange import OTHER_DOLLARS
from wizard.model.values.text import Text
from wizard.prices.reading.price_validity import find_last_days, may_state_last_day, split_sentences
from wizard.tables.columns.amounts import CURRENCY, named_currency, without_currency
from wizard.tables.columns.headings import CURRENCY_NAMES, QUOTE_PATTERNS, TERM_PATTERNS, split_words

_AMOUNT_FIELDS: tuple[PriceField, ...] = (*MONEY_FIELDS, "extended")
_MAX_LINE_LENGTH = 2_000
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
    texts = (*map(" ".join, table.surroundings), *notes, *table.margins)
    lines = list(dict.fromkeys(" ".join(text[:_MAX_LINE_LENGTH].split()) for text in texts))
    headings = {field: mapping.columns[field] for field in _AMOUNT_FIELDS if field in mapping.columns}
    gross, gross_fields = _find_gross_prices(headings, lines)
    net = _find_net_prices(headings, lines)
    for line in table.sheet_terms:
        text = line.text[:_MAX_LINE_LENGTH]
        if gross is None and suggests_gross_prices(text):
            gross = on_sheet(in_text(text), line.sheet)
            _, gross_fields = _find_gross_prices(headings, [text])
        if net is None and _find_net_prices({}, [text]) is not None:
            net = on_sheet(in_text(text), line.sheet)
    for line in table.sheet_headings:
        if gross is None and is_gross_heading(line.text):
            gross = on_sheet(in_heading(line.text), line.sheet)
    return StatedTerms(
        currencies=_find_currencies(table, list(headings.values()), lines, mapping.currency),
        last_days=find_last_days([*lines, *table.headings], on),
        gross=gross,
        gross_fields=gross_fields,
        net=net,
    )


def may_state_term(line: str) -> bool:
    """Return whether a line may say something about the currency, the tax or the last day, in whatever words."""
    line = line[:_MAX_LINE_LENGTH]
    return bool(currencies_in(line)) or may_state_tax(line) or any(map(may_state_last_day, split_sentences(line)))


# --- currency --------------------------------------------------------------------------------------------------------


def _find_currencies(
    table: PriceTable, headings: Sequence[str], lines: Sequence[str], entered: str | None
) -> dict[str, Text]:
    marks = [(mark, in_heading(heading)) for heading in headings for mark in marks_in(heading.replace("_", " "))]
    marks += [(mark, in_text(line)) for line in lines for mark in marks_in_sentence(line)]
    for heading in headings:
        place = in_number_format(heading)
        marks += [(mark, place) for code in table.number_formats.get(heading, ()) for mark in marks_in_format(code)]
    for line in table.sheet_terms:
        place = on_sheet(in_text(line.text), line.sheet)
        marks += [(mark, place) for mark in marks_in_sentence(line.text[:_MAX_LINE_LENGTH])]
    # Another sheet's heading can contradict these statements, but says nothing about the prices of this one.
    if marks:
        for line in table.sheet_headings:
            place = on_sheet(in_heading(line.text), line.sheet)
            marks += [(mark, place) for mark in marks_in(line.text.replace("_", " "))]
    if table.remembered_currency is not None:
        marks.append((table.remembered_currency, Text("this supplier’s last list")))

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


def currencies_in(line: str) -> tuple[str, ...]:
    """Return the currencies that a line mentions: their codes, or else the words that hint at one."""
    line = _with_currency_codes(line)
    codes = tuple(named_currency(mark) or mark for mark in marks_in(line))
    return codes or tuple(TERM_PATTERNS["currency"].findall(line))


def _with_currency_codes(text: str) -> str:
    for code, name in CURRENCY_NAMES.items():
        text = name.sub(code, text)
    return text


def marks_in(text: str) -> list[str]:
    """Return the signs, codes and names of currencies as they are written."""
    return list(filter(named_currency, CURRENCY.findall(_with_currency_codes(text))))


def marks_in_sentence(line: str) -> list[str]:
    """Return the currencies that a sentence states for the prices."""
    line = _with_currency_codes(line)
    if not QUOTE_PATTERNS["currency"].search(line) and without_currency(line).strip("() "):
        return []
    # “Prices in EUR, based on 1.10 USD” names two currencies, but states one.
    if stated := marks_in(" ".join(_IN_CURRENCY.findall(line))):
        return stated
    return [] if QUOTE_PATTERNS["exchange"].search(line) else marks_in(line)


def marks_in_format(code: str) -> list[str]:
    """Return the currencies that a number format shows.

    Examples
    --------
    >>> [marks_in_format(code) for code in ("[$£-809]#,##0.00", '0.00 "CHF"', "0.00 _€", "[$-409]0.00;[Red]0.00")]
    [['£'], ['CHF'], [], []]
    """
    return _FORMAT_SIGN.findall(code) or marks_in(shown_by_format(code))


def shown_by_format(code: str) -> str:
    """Return the words and signs that a number format adds to a number."""
    return re.sub("[0#][0#.,]*", " ", _FORMAT_LAYOUT.sub("", code))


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


def may_state_tax(line: str) -> bool:
    """Return whether a line mentions tax, other than in a tax number."""
    return bool(TERM_PATTERNS["tax"].search(TERM_PATTERNS["tax_number"].sub("", line)))


def says_net(text: str) -> bool:
    """Return whether a heading or a sentence says that prices are without tax."""
    if QUOTE_PATTERNS["without_tax"].search(text):
        return True
    # “Net” beside a word for tax may mean “after discount”.
    return _says_net(text) and not QUOTE_PATTERNS["tax"].search(text) and not QUOTE_PATTERNS["gross"].search(text)


def _find_net_prices(headings: Mapping[PriceField, str], lines: Sequence[str]) -> Text | None:
    places = [in_heading(heading) for heading in headings.values() if says_net(heading)]
    # “30 days net” is a term of payment.
    places += [in_text(line) for line in lines if says_net(line) and not TERM_PATTERNS["other_date"].search(line)]
    return next(iter(places), None)


def is_gross_heading(heading: str) -> bool:
    """Return whether a heading says that its prices include tax."""
    # Splitting camel case finds the words of “PriceInclVAT”, but would break “MwSt” apart.
    spellings = (heading.replace("_", " "), " ".join(split_words(heading.replace("MwSt", "Mwst"))))
    return any(map(suggests_gross_prices, spellings))


def _find_gross_prices(
    headings: Mapping[PriceField, str], lines: Sequence[str]
) -> tuple[Text | None, tuple[PriceField, ...]]:
    words = {field: " ".join(split_words(heading)) for field, heading in headings.items()}
    if gross := tuple(field for field in headings if is_gross_heading(headings[field])):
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
