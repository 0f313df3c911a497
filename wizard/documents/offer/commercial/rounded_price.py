"""The rounded price of a self-assessment."""

from __future__ import annotations

from dataclasses import replace

from wizard.documents.blocks import PriceBox
from wizard.documents.offer.commercial.price import price_box
from wizard.documents.offer.source import DocumentSource
from wizard.model.sales.self_assessment import PriceEstimate
from wizard.model.values.text import Text


def estimated_price_box(source: DocumentSource) -> PriceBox:
    """Return the price box of an offer with rounded amounts, and without tax."""
    offer = source.offer
    render = source.formatter.render
    exact = price_box(source, with_parts=True)
    estimate = offer.price_estimate
    amounts = ((Text("Once"), offer.once_net), (Text("Each year"), offer.per_year_net))
    parts = tuple(
        replace(part, label=render(label), value=render(PriceEstimate(net, offer.currency).price))
        for part, (label, net) in zip(exact.parts, amounts, strict=False)
    )
    term = Text("{text:title}", text=estimate.describe_term(offer.years))
    return PriceBox(replace(exact.total, label=render(term), value=render(estimate.price_range)), parts)
