"""The rounded price of a self-assessment."""

from __future__ import annotations

from dataclasses import replace

from wizard.documents.blocks import PriceBox
from wizard.documents.offer.price import price_box
from wizard.documents.offer.source import DocumentSource
from wizard.model.labels.names import join_texts
from wizard.model.sales.self_assessment import PriceEstimate
from wizard.model.values.text import Text


def price_estimate(source: DocumentSource) -> PriceEstimate:
    """Return the offer's total, compared with the budget that the customer stated."""
    offer = source.offer
    stated = source.offer.project.budget
    if offer.assessed_choices is not None:
        return offer.assessed_choices.selected.estimate
    budget = stated.net if stated.currency == offer.currency else offer.assessment.budget_net
    return PriceEstimate(offer.total_net, offer.currency, budget)


def estimated_price_box(source: DocumentSource) -> PriceBox:
    """Return the price box of an offer with rounded amounts, and without tax."""
    offer = source.offer
    render = source.formatter.render
    exact = price_box(source, with_parts=True)
    estimate = price_estimate(source)
    amounts = ((Text("Once"), offer.once_net), (Text("Each year"), offer.per_year_net))
    parts = tuple(
        replace(part, label=render(label), value=render(PriceEstimate(net, offer.currency).price))
        for part, (label, net) in zip(exact.parts, amounts, strict=False)
    )
    term = join_texts(filter(None, (Text("Over {n:year|years}", n=offer.years), estimate.budget_note)))
    return PriceBox(replace(exact.total, label=render(term), value=render(estimate.price)), parts)
