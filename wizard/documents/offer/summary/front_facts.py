"""The key facts that page 1 has room for, and the sentences that the chapter on the sizing prints instead."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.documents.offer.summary.key_facts import KeyFact, key_facts
from wizard.documents.offer.summary.limits import has_failure_table
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text

_MAX_FACTS: Final = 4
_YIELDING_KINDS: Final = ("plain", "qualified", "count", "servers", "own-backup")
"""In the order in which they leave page 1. The picture and the introduction say much the same."""
_FAILURE_SUBJECTS: Final = ("node", "site")
_FAILOVER_KINDS: Final = ("restart", "critical", "manual", "failover", "repair", "rooms", "automatic", "offsite")


def front_facts(offer: Offer) -> list[KeyFact]:
    """Return at most four facts. Those that warn of a gap leave last."""
    facts = key_facts(offer)
    yielding = [fact for kind in _YIELDING_KINDS for fact in facts if fact.kind == kind]
    yielding += (fact for fact in reversed(facts) if fact.kind in _FAILOVER_KINDS)
    leaving = yielding[: max(0, len(facts) - _MAX_FACTS)]
    return [fact for fact in facts if fact not in leaving][:_MAX_FACTS]


def describe_further_facts(offer: Offer) -> Iterator[Text]:
    """Yield what page 1 leaves out, unless the table of failures or that of the capacity has it."""
    shown = front_facts(offer)
    for fact in key_facts(offer):
        is_in_failure_table = fact.subject in _FAILURE_SUBJECTS and has_failure_table(offer)
        if is_in_failure_table or fact.kind == "plain":
            continue
        printed = (fact.brief or fact.details) if fact in shown else ()
        if fact not in shown:
            yield Text("{label}: {value}.", label=fact.label, value=fact.value)
        yield from (sentence for sentence in fact.details if sentence not in printed)
