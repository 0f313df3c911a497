"""The cost breakdown chart, and the price range of a self-assessment."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal

from wizard.documents.blocks import Block, Figure, Heading, KeyFigure, KeyFigures, Paragraph
from wizard.documents.drawings.charts import cost_breakdown_alt_text, cost_breakdown_scene
from wizard.documents.offer.plain_language import price_range, price_range_percent
from wizard.documents.offer.price import licence_notes
from wizard.documents.offer.source import DocumentSource
from wizard.model.text import Text


def cost_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chart of the total cost by bill group."""
    offer, render = source.offer, source.formatter.render
    once, yearly = offer.shared("once"), offer.shared("year")
    sums = [(source.group_title(key), once[key] + offer.years * yearly[key]) for key in once]
    parts = [(title, amount) for title, amount in sums if amount > 0]
    if not parts or offer.packaged:
        return
    yield Figure(
        cost_breakdown_scene(parts, source.formatter, source.measure),
        render(Text("Net total over {years:year|years} by offer section", years=offer.years)),
        cost_breakdown_alt_text(parts, source.formatter),
    )


def price_range_section(source: DocumentSource) -> Iterable[Block]:
    """Yield a self-assessment's price range and its caveats, for the first page."""
    render = source.formatter.render
    yield Heading(2, render(Text("Estimated price")), "sums", front_matter=True)
    yield KeyFigures(price_range_figures(source))
    caveat = Text(
        "This is only a rough price: list prices change, and the answers have not yet been checked. The range "
        "is the calculated total plus or minus {percent} %.",
        percent=price_range_percent(),
    )
    yield Paragraph(" ".join((render(caveat), *licence_notes(source))), "small")
    if source.offer.caveat is not None:
        yield Paragraph(render(source.offer.caveat), "strong")


def price_range_figures(source: DocumentSource) -> tuple[KeyFigure, ...]:
    """Return the totals as ranges."""
    offer, render = source.offer, source.formatter.render
    return (
        KeyFigure(render(Text("One-off, net")), _format_price_range(offer.once_net, source)),
        KeyFigure(render(Text("Per year, net")), _format_price_range(offer.per_year_net, source)),
        KeyFigure(
            render(Text("Total over {years:year|years}, net", years=offer.years)),
            _format_price_range(offer.total_net, source),
        ),
    )


def _format_price_range(amount: Decimal, source: DocumentSource) -> str:
    band, number = price_range(amount), source.formatter.number
    return source.formatter.with_currency(f"{number(band.low)}\u2013{number(band.high)}")
