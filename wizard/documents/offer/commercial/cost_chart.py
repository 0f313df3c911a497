"""The cost breakdown chart."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from decimal import Decimal

from wizard.documents.blocks import Block, Figure
from wizard.documents.drawings.charts import cost_breakdown_alt_text, cost_breakdown_scene
from wizard.documents.offer.source import DocumentSource
from wizard.model.values.text import Text


def cost_breakdown(source: DocumentSource) -> list[tuple[str, Decimal]]:
    """Return each bill group's share of the total over the term. A package price has no shares."""
    offer = source.offer
    if offer.packaged:
        return []
    once = offer.shared("once")
    yearly = offer.shared("year")
    shares = defaultdict[str, Decimal](Decimal)
    for key, amount in once.items():
        shares[source.bill_titles.summed_heading(key)] += amount + offer.years * yearly[key]
    return list(shares.items())


def cost_breakdown_title(source: DocumentSource) -> Text:
    """Return what the shares are of."""
    if not source.offer.per_year_net:
        if source.offer.discounts:
            return Text("Net total by section, after the discount")
        return Text("Net total by offer section")
    text = Text("Net total over {years:year|years} by offer section")
    if source.offer.discounts:
        text = Text("Net total over {years:year|years} by section, after the discount")
    return text.filled(years=source.offer.years)


def cost_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chart of the total cost by bill group."""
    parts = [(title, amount) for title, amount in cost_breakdown(source) if amount > 0]
    if parts:
        yield Figure(
            cost_breakdown_scene(parts, source.formatter, source.measure),
            source.formatter.render(cost_breakdown_title(source)),
            cost_breakdown_alt_text(parts, source.formatter),
        )
