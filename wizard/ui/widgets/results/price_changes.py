"""What changes of hardware have done to the prices that the seller entered."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import Part
from wizard.model.results.design import Design
from wizard.model.sales.lost_prices import has_entered_prices
from wizard.model.sales.server_price_changes import describe_changed_price
from wizard.model.values.text import Text
from wizard.offer.editing.replaced_parts import describe_replaced_parts
from wizard.ui.state.session import Session


def describe_price_changes(session: Session, design: Design, lost: Sequence[Part] = ()) -> Text | None:
    """Name the priced parts that were replaced, and the servers whose price has moved or ended."""
    terms = session.project.offer
    replaced = None
    if has_entered_prices(terms):
        with suppress(*session.services.faults):  # The next sizing reports a catalogue that cannot be read.
            parts = session.services.sizer().catalogue.parts
            shows_costs = session.shows_costs and not session.plain
            replaced = describe_replaced_parts(terms, design, parts, shows_costs=shows_costs, lost=lost)
    sentences = list(filter(None, (replaced, describe_changed_price(terms, design.bill))))
    return join_texts(sentences, " ") if sentences else None
