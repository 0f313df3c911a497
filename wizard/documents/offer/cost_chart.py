"""The cost breakdown chart."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.documents.blocks import Block, Figure
from wizard.documents.drawings.charts import cost_breakdown_alt_text, cost_breakdown_scene
from wizard.documents.offer.source import DocumentSource
from wizard.model.values.text import Text


def cost_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chart of the total cost by bill group."""
    offer = source.offer
    render = source.formatter.render
    once = offer.shared("once")
    yearly = offer.shared("year")
    sums = [(source.group_title(key), once[key] + offer.years * yearly[key]) for key in once]
    parts = [(title, amount) for title, amount in sums if amount > 0]
    if not parts or offer.packaged:
        return
    yield Figure(
        cost_breakdown_scene(parts, source.formatter, source.measure),
        render(Text("Net total over {years:year|years} by offer section", years=offer.years)),
        cost_breakdown_alt_text(parts, source.formatter),
    )
