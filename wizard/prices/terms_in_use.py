"""The currency, the tax and the last day that an import will use, beside the supplier's own words."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import Final

from wizard.model.imported.price_list import PriceList
from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import DEFAULT_PRICE_VALID_DAYS
from wizard.model.parts.server_quote import ServerQuote
from wizard.model.parts.stated_terms import StatedTerms, SupplierLine, Term, TermInUse, TermsInUse
from wizard.model.values.text import Text

TERM_LABELS: Final[dict[Term, Text]] = {
    "currency": Text("Currency"),
    "tax_percent": Text("Tax in the prices"),
    "valid_until": Text("Valid until"),
}
_ASSUMED: Final = Text("assumed")
_ENTERED: Final = Text("as you entered")
_IN_ROWS: Final = Text("according to the rows")
_NO_LAST_DAY: Final = Text("no last day")
_NET: Final = Text("none (net prices)")
_MAX_PRINTED_OTHER_LINES: Final = 20
_MAX_LISTED_CURRENCIES: Final = 5


def list_terms(prices: PriceList, own_currency: str, on: date) -> TermsInUse:
    """Return the terms of a price list; ``own_currency`` is that of the rows for which none is known."""
    mapping = prices.mapping
    stated = prices.terms
    rows = [row for row in prices.rows if row.has_price]
    currencies = {row.currency for row in rows} or {prices.currency}
    currency = _currency(stated, mapping.currency, currencies, own_currency)
    last_day = _last_day(stated, mapping.valid_until)
    if last_day is None:
        days = mapping.valid_days or DEFAULT_PRICE_VALID_DAYS
        origin = Text("{n:day|days}, {origin}", n=days, origin=_ENTERED if mapping.valid_days else _ASSUMED)
        starts = {max(row.date or on, on) for row in rows if row.valid_until is None} or {on}
        last_day = TermInUse("valid_until", _day_range({day + timedelta(days=days) for day in starts}), origin)
        if not mapping.valid_days:
            last_day = last_day._replace(certainty="assumed")
    if in_rows := {row.valid_until for row in rows if row.valid_until}:
        of_rows = TermInUse("valid_until", _day_range(in_rows), _IN_ROWS)
        last_day = of_rows if all(row.valid_until for row in rows) else _with_other_rows(of_rows, last_day)
    used = {code or own_currency for code in currencies}
    return _with_lines((currency, _tax(stated, mapping.tax_percent), last_day), stated, used)


def _with_other_rows(of_rows: TermInUse, of_others: TermInUse) -> TermInUse:
    """Return the last day of a list in which only some rows have their own."""
    text = Text("according to the rows; for the other rows {day}, {origin}")
    term = of_rows._replace(origin=text.filled(day=of_others.value, origin=of_others.origin))
    return term if of_others.certainty == "stated" else term._replace(certainty="partly-assumed")


def quote_terms(
    stated: StatedTerms,
    quotes: Sequence[ServerQuote],
    own_currency: str,
    *,
    currency: str | None = None,
    tax_percent: Decimal | None = None,
    valid_until: date | None = None,
) -> TermsInUse:
    """Return the terms of a quote or a returned request. The keywords are what the user has entered."""
    currencies = {currency or quote.currency for quote in quotes if quote.unit_net} or {currency or stated.currency}
    not_stated = TermInUse("valid_until", _NO_LAST_DAY, _ASSUMED, "assumed")
    terms = (
        _currency(stated, currency, currencies, own_currency),
        _tax(stated, tax_percent),
        _last_day(stated, valid_until) or not_stated,
    )
    return _with_lines(terms, stated, {code or own_currency for code in currencies})


def _with_lines(terms: Sequence[TermInUse], stated: StatedTerms, currencies: set[str]) -> TermsInUse:
    """Add the file's text. A line needs no check for a term that the user has entered, or that agrees with it."""
    entered = {term.term for term in terms if term.origin == _ENTERED}
    lines = []
    for line in stated.lines:
        settled = entered | {"currency"} if currencies.issuperset(line.currencies) else entered
        unread = [term for term in line.unread if term not in settled]
        if line.suggests_other_dollar and "USD" in currencies and "currency" not in (*entered, *unread):
            unread.insert(0, "currency")
        lines.append(line._replace(unread=tuple(unread), is_about_prices=line.is_about_prices or bool(unread)))
    # The card may show only one line, and a missed last day cannot be seen from the amounts.
    lines.sort(key=lambda line: ("valid_until" not in line.unread, not line.unread))
    return TermsInUse(tuple(terms), tuple(lines), stated.omitted_lines)


def _unclear(term: Term) -> TermInUse:
    return TermInUse(term, Text("unclear"), Text("to be entered"), "unclear")


def _according_to(place: Text) -> Text:
    return Text("according to {place}", place=place)


def _currency(stated: StatedTerms, entered: str | None, of_rows: Collection[str | None], own: str) -> TermInUse:
    if entered is None and stated.currencies and stated.currency is None:
        return _unclear("currency")
    codes = sorted({code or own for code in of_rows})
    value = Text("{words}", words=", ".join(code[:20] for code in codes[:_MAX_LISTED_CURRENCIES]))
    if codes == [entered]:
        origin = _ENTERED
    elif codes == [stated.currency]:
        origin = _according_to(stated.currencies[codes[0]])
    elif None not in of_rows:
        origin = _IN_ROWS
    elif len(of_rows) > 1:
        origin = Text("according to the rows; {code} is assumed for the other rows", code=own)
        return TermInUse("currency", value, origin, "partly-assumed")
    else:
        return TermInUse("currency", value, _ASSUMED, "assumed")
    return TermInUse("currency", value, origin)


def _tax(stated: StatedTerms, entered: Decimal | None) -> TermInUse:
    if entered:
        return TermInUse("tax_percent", Text("{percent:number} %, which is taken off", percent=entered), _ENTERED)
    if entered is not None:
        return TermInUse("tax_percent", _NET, _ENTERED)
    if stated.gross is not None:
        return _unclear("tax_percent")
    if stated.net is None:
        return TermInUse("tax_percent", _NET, _ASSUMED, "assumed")
    return TermInUse("tax_percent", _NET, _according_to(stated.net))


def _last_day(stated: StatedTerms, entered: date | None) -> TermInUse | None:
    if entered is not None:
        return TermInUse("valid_until", _day_range([entered]), _ENTERED)
    if len(stated.last_days) > 1:
        return _unclear("valid_until")
    if stated.last_day is None:
        return None
    return TermInUse("valid_until", _day_range(stated.last_days), _according_to(stated.last_days[stated.last_day]))


def _day_range(days: Collection[date]) -> Text:
    if len(days) == 1:
        return Text("{day}", day=min(days))
    return Text("between {first} and {last}", first=min(days), last=max(days))


def describe_term(term: TermInUse) -> Text:
    """Return a term for the line of terms, which says so if it is assumed."""
    text = Text("{label}: {text}", label=TERM_LABELS[term.term], text=term.value)
    if term.value is _NET:
        text = Text("net")
    elif term.value is _NO_LAST_DAY:
        text = term.value
    elif term.term == "valid_until" and term.certainty != "unclear":
        text = Text("valid until {day}", day=term.value)
    elif term.term == "currency" and term.certainty != "unclear":
        text = term.value
    if term.certainty == "assumed":
        return Text("{term} (assumed)", term=text)
    if term.certainty == "partly-assumed":
        return Text("{term} (assumed for some rows)", term=text)
    return text


def describe_line(line: SupplierLine) -> Text:
    """Quote a line, with its sheet if it is not that of the prices."""
    if line.sheet:
        return Text("“{line}” (sheet “{sheet}”)", line=line.text, sheet=line.sheet)
    return Text("“{line}”", line=line.text)


def describe_omitted_lines(count: int) -> Text:
    return Text("… and {n:more line|more lines} without a word about prices", n=count)


def term_lines(terms: TermsInUse) -> Iterator[Text]:
    """Yield the terms and the supplier's words for a terminal."""
    for term in terms.terms:
        yield Text("{label}: {value}, {origin}", label=TERM_LABELS[term.term], value=term.value, origin=term.origin)
    count = sum(line.is_about_prices for line in terms.lines) + _MAX_PRINTED_OTHER_LINES
    if terms.lines:
        yield Text("The supplier writes:")
    for line in terms.lines[:count]:
        yield Text("  {words}", words=describe_line(line))
    if omitted := terms.omitted_lines + len(terms.lines[count:]):
        yield Text("  {words}", words=describe_omitted_lines(omitted))


def term_warnings(terms: TermsInUse) -> Iterator[Text]:
    """Yield a warning for a terminal on each line that may state a term, but was not understood."""
    checks: dict[Term, Text] = {
        "currency": Text("the currency (--currency)"),
        "tax_percent": Text("the tax (--included-tax)"),
        "valid_until": Text("the last day (--valid-until)"),
    }
    text = Text("Warning: the supplier writes {line}. Check whether this changes {terms}.")
    for line in terms.lines:
        if line.unread:
            yield text.filled(line=describe_line(line), terms=join_texts(checks[term] for term in line.unread))
