"""Read from an article's description whether its price is for a month or a year."""

from __future__ import annotations

from typing import Final

from wizard.model.inputs.offer_terms import Billing
from wizard.tables.columns.headings import TERM_PATTERNS

_RECURRING: Final[dict[str, Billing]] = {"monthly": "month", "yearly": "year"}
_ONE_PERIOD: Final[dict[str, Billing]] = {"one_month": "month", "one_year": "year"}


def find_period(description: str) -> str | None:
    """Return the words that suggest a monthly or yearly price, if there are any."""
    matches = (TERM_PATTERNS[name].search(description) for name in (*_RECURRING, *_ONE_PERIOD))
    if period := next((match[0] for match in matches if match), None):
        return period
    # The price of a “subscription, 3 years” is for all of them, but that of a bare one may be for any period.
    recurring = TERM_PATTERNS["recurring"].search(description)
    if recurring is None or TERM_PATTERNS["period"].search(description):
        return None
    return recurring[0]


def billing_of(description: str) -> Billing | None:
    """Return the billing that a description states; None if it seems to recur but leaves a doubt.

    Examples
    --------
    >>> [billing_of(text) for text in ("Monitoring, monthly", "Licence, 1 year", "Rack")]
    ['month', 'year', 'once']
    >>> billing_of("Firewall with 1 year licence") is None
    True
    """
    if find_period(description) is None:
        return "once"
    if TERM_PATTERNS["comes_with"].search(description):
        return None
    patterns = _RECURRING
    if TERM_PATTERNS["renewed"].search(description):
        patterns = _RECURRING | _ONE_PERIOD
    stated = set[Billing]()
    rest = description
    for name, billing in patterns.items():
        rest, count = TERM_PATTERNS[name].subn("", rest)
        if count:
            stated.add(billing)
    # With two periods, as in “3 years, billed monthly”, the price may be that of either.
    if len(stated) != 1 or TERM_PATTERNS["period"].search(rest):
        return None
    return stated.pop()
