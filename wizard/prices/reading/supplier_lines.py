"""Sort a supplier's own words for display, and mark those that may state a term but were not understood.

No list of wordings is complete, so the user sees the text beside the terms that were read from it.
"""

from __future__ import annotations

import textwrap
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Final

from wizard.checkpoint import with_checkpoints
from wizard.model.parts.stated_terms import StatedTerms, SupplierLine, Term
from wizard.prices.reading.price_terms import (
    currencies_in,
    may_state_tax,
    may_state_term,
    says_net,
    suggests_gross_prices,
)
from wizard.prices.reading.price_validity import (
    find_issue_days,
    find_last_days,
    may_state_last_day,
    mentions_time,
    split_sentences,
)
from wizard.tables.columns.headings import QUOTE_PATTERNS, TERM_PATTERNS

_MAX_LINE_LENGTH: Final = 300
_MAX_OTHER_LINES: Final = 200


def with_supplier_lines(
    terms: StatedTerms,
    texts: Iterable[str],
    further: Iterable[SupplierLine] = (),
    on: date | None = None,
    sums: Container[str] = (),
) -> StatedTerms:
    """Return the terms with the file's text. Only lines that say nothing about prices are ever left out.

    Parameters
    ----------
    terms, on
        What was read from the file, and the day from which a period counted if the file has no date.
    texts, further
        The text that stands with the table, and that from elsewhere in the file.
    sums
        The texts that were understood as the sums of a quote.
    """
    beside = list(_sentences(map(SupplierLine, texts), sums))
    issued = find_issue_days([line.text for line in beside])
    lines: dict[str, SupplierLine] = {}
    for line in (*beside, *_sentences(further, sums)):
        suggests_other_dollar = bool(TERM_PATTERNS["other_dollar"].search(line.text))
        lines.setdefault(line.text, line._replace(suggests_other_dollar=suggests_other_dollar))
    on_terms = []
    on_prices = []
    others = []
    for line in with_checkpoints(list(lines.values())):
        if line.text in sums:
            on_prices.append(line._replace(is_about_prices=True))
        elif may_state_term(line.text) or _may_limit_time(line.text, terms):
            unread = tuple(_unread_terms(line.text, terms, on, issued))
            on_terms.append(line._replace(is_about_prices=True, unread=unread, currencies=currencies_in(line.text)))
        elif TERM_PATTERNS["offer"].search(line.text) or QUOTE_PATTERNS["price"].search(line.text):
            on_prices.append(line._replace(is_about_prices=True))
        else:
            others.append(line)
    shown = (*on_terms, *on_prices, *others[:_MAX_OTHER_LINES])
    return replace(terms, lines=shown, omitted_lines=len(lines) - len(shown))


def _may_limit_time(sentence: str, terms: StatedTerms) -> bool:
    """While no last day is known, any mention of time may be the one that was missed."""
    return may_state_last_day(sentence) or (not terms.last_days and mentions_time(sentence))


def _sentences(lines: Iterable[SupplierLine], sums: Container[str]) -> Iterator[SupplierLine]:
    """Divide the lines, so that a sentence about prices is not excused or buried by its neighbours."""
    for line in lines:
        text = " ".join(line.text.split())
        if not any(map(str.isalnum, text)) and not currencies_in(text):
            continue
        if text in sums:
            yield line._replace(text=text)
            continue
        yield from (line._replace(text=part) for part in sentences_of(text))


def sentences_of(text: str) -> list[str]:
    """Return the sentences of a text, and a very long one in parts."""
    return [part for sentence in split_sentences(text) for part in textwrap.wrap(sentence, _MAX_LINE_LENGTH)]


def _unread_terms(line: str, terms: StatedTerms, on: date | None, issued: Sequence[date]) -> Iterator[Term]:
    """Yield each term on which a line may say something other than what was read."""
    if not terms.currencies.keys() >= set(currencies_in(line)):
        yield "currency"
    if may_state_tax(line):
        is_understood = terms.gross is not None if suggests_gross_prices(line) else says_net(line)
        if not is_understood:
            yield "tax_percent"
    if _may_limit_time(line, terms):
        days = find_last_days([line], on, issued)
        if not days or not days.keys() <= terms.last_days.keys():
            yield "valid_until"
