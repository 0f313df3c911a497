"""What other offers print and a bid does not, because a buyer could read it as a reservation."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.offer.document import offer_source
from wizard.documents.offer.scope import excluded_items
from wizard.documents.offer.server_contents import shorter_warranties
from wizard.flow.offer.send_checks import describe_binding_examples
from wizard.model.labels.names import join_texts
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Language, Text


def describe_unprinted(offer: Offer, language: Language) -> Iterator[Text]:
    """Yield the lines for the bidder's checklist."""
    excluded = join_texts(excluded_items(offer_source(offer, language)), "; ")
    yield Text("The bid has no item for these; add what you promise: {items}.", items=excluded)
    for line in offer.lines:
        for row in shorter_warranties(line, offer):
            text = Text("{item}: your supplier quotes “{stated}”. Check that your price covers the promised warranty.")
            yield text.filled(item=line.text, stated=row)
    yield from describe_binding_examples(offer)
    for deviation in offer.sized.deviations:
        yield Text("Deviation: {text}", text=deviation.text)
    changes = [*offer.changed_answers]
    changes += (Text("{label}: {text}", label=change.cause, text=change.effect) for change in offer.changes)
    if changes:
        label = Text("Changes since revision {label}", label=offer.changes_since)
        yield Text("{label}: {text}", label=label, text=join_texts(changes, "; "))
