"""What a bid says about its limits. No figure checks these sentences, so the bidder compares them with the answers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from wizard.model.labels.names import join_texts
from wizard.model.sales.offer import Offer
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text


def describe_limits(offer: Offer) -> Iterator[Text]:
    """Yield the checklist's lines on the design's limits, accepted or not, and on the response times."""
    findings = (*offer.findings, *(acceptance.finding for acceptance in offer.accepted))
    limits = [finding.text for finding in findings if finding.role == "limit" or finding.level is Level.WARNING]
    for text in dict.fromkeys((*offer.design.missed_requirements, *limits, *_response_times(offer))):
        yield Text("Compare with your answers: {text}", text=text)


def _response_times(offer: Offer) -> Iterator[Text]:
    items = defaultdict[Text, list[Text]](list)
    for line in offer.lines:
        if line.counted and line.article.response and line.article.promise is not None:
            items[line.article.promise].append(line.text)
    for promise, names in items.items():
        yield Text("{promise} ({items}).", promise=promise, items=join_texts(dict.fromkeys(names), "; "))
