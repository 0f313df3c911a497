"""What a revision promised that was sent before items had marks: the names of its items decided.

These words are frozen, so that such a revision reads the same when it is printed again. No draft uses them.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from wizard.model.results.deal_facts import DealFacts, Service
from wizard.model.sales.offer import Offer, OfferLine

_SERVICE_WORDS: Final[dict[Service, re.Pattern[str]]] = {
    "installation": re.compile("install|inbetrieb|commission", re.IGNORECASE),
    "migration": re.compile("migra|umzug", re.IGNORECASE),
    "training": re.compile("training|schulung", re.IGNORECASE),
}
_PREPARATION_WORDS: Final = re.compile(
    "design|project management|konzept|projektleitung|acceptance|abnahme", re.IGNORECASE
)
_RACK_WORDS: Final = re.compile(r"rack|cabinet|schrank|pdu|\bups\b|usv", re.IGNORECASE)
_HEADINGS: Final = ("services", "training", "support")


def with_services_as_sent(facts: DealFacts, offer: Offer) -> DealFacts:
    """Return the facts with the services that the names of the items stood for."""
    work = [line for line in offer.lines if line.priced and line.per == "once" and line.group in _HEADINGS]
    return replace(
        facts,
        services=_services_named(line for line in work if line.counted),
        optional_services=_services_named(line for line in work if not line.counted),
        has_unnamed_work=any(map(_is_unnamed_work, work)),
    )


def _services_named(lines: Iterable[OfferLine]) -> frozenset[Service]:
    names = [f"{line.key} {line.text}" for line in lines]
    return frozenset(service for service, words in _SERVICE_WORDS.items() if any(map(words.search, names)))


def _is_unnamed_work(line: OfferLine) -> bool:
    is_known = _services_named([line]) or _PREPARATION_WORDS.search(f"{line.key} {line.text}")
    return line.counted and line.group == "services" and not is_known


def was_sent_with_training(offer: Offer) -> bool:
    """Return whether a revision left out the exclusion of training, as it did for any item under that heading."""
    return offer.is_sent_without_marks and any(line.counted and line.group == "training" for line in offer.lines)


def was_sent_with_rack(offer: Offer) -> bool:
    """Return whether a revision left out the exclusion of the rack, because an item named a part of it."""
    others = (line for line in offer.lines if line.own and line.counted and line.group == "other")
    return offer.is_sent_without_marks and any(_RACK_WORDS.search(str(line.text)) for line in others)
