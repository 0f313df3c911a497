"""What the warranty that the seller has entered adds to the offer's total."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from wizard.choices.configurator.keeping import keeping_design
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.results.change_pricing import Change, ChangePricer
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.project.answers import with_answer


def price_warranty(pricer: ChangePricer) -> Iterator[Decimal]:
    """Yield by how much the total exceeds that of the same hardware without the entry."""
    project = pricer.project
    # Without the entry, a sent revision would become a draft with today's prices.
    if not project.offer.warranty or is_unchanged_since_sent(project):
        yield ZERO
        return
    without = keeping_design(with_answer(project, "offer.warranty", ""), pricer.assessment)
    priced = pricer.price(Change.to(without, "warranty", Text("Warranty")))
    yield -(priced.difference_net or ZERO)
