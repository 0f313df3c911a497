"""The prices of a sent revision, which replace those that today's catalogue and terms would give."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.model.inputs.offer_terms import SentPosition, SentTerms
from wizard.model.inputs.project import Revision
from wizard.model.sales.offer import OfferLine
from wizard.offer.items.lines import PricedLine


def sent_terms(line: OfferLine) -> SentTerms:
    """Return what an offer states beside a position's price."""
    return SentTerms(**{name: getattr(line, name) for name in SentTerms.model_fields})


def with_sent_prices(lines: Sequence[PricedLine], revision: Revision) -> tuple[PricedLine, ...]:
    """Return the positions of an unchanged project with the quantities, prices and terms that were sent."""
    positions = {position.key: position for position in revision.positions}
    sent_lines = []
    for priced in lines:
        sent = positions.get(priced.line.key)
        if sent is not None and not priced.line.dropped:
            priced = _as_sent(priced, sent)
        sent_lines.append(priced)
    return tuple(sent_lines)


def _as_sent(priced: PricedLine, sent: SentPosition) -> PricedLine:
    line = priced.line
    if sent.terms is not None:
        line = replace(line, **dict(sent.terms))
    elif line.unit_net != sent.unit_net:  # today's list price and discount do not belong to the sent price
        line = replace(line, list_net=None, discount_percent=None, on_request=False)
    line = replace(line, quantity=sent.quantity, unit_net=sent.unit_net, net=sent.net)
    unit_net = priced.unit_net if sent.kind == "lump-sum" else sent.unit_net
    return replace(priced, line=line, unit_net=unit_net, at_cost=False)
