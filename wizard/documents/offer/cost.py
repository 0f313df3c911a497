"""The cost breakdown chart, and the price range of a self-assessment."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal

from wizard.documents.blocks import Block, Figure, Heading, KeyFigure, KeyFigures, Paragraph
from wizard.documents.drawings.charts import cost_scene, cost_words
from wizard.documents.offer.everyday import band_percent, price_band
from wizard.documents.offer.source import Source
from wizard.model.text import Text


def cost_chapter(source: Source) -> Iterable[Block]:
    """Yield the chart of the total cost by bill group."""
    offer, say = source.offer, source.voice.say
    once, yearly = offer.shared("once"), offer.shared("year")
    sums = [(source.group_title(key), once[key] + offer.years * yearly[key]) for key in once]
    parts = [(title, amount) for title, amount in sums if amount > 0]
    if not parts or offer.packaged:
        return
    yield Figure(
        cost_scene(parts, source.voice, source.measure),
        say(Text("Net total over {years:year|years} by offer section", years=offer.years)),
        cost_words(parts, source.voice),
    )


def band_chapter(source: Source) -> Iterable[Block]:
    """Yield a self-assessment's price range and its caveats."""
    say = source.voice.say
    yield Heading(1, say(Text("Estimated price")), "sums")
    yield Paragraph(
        say(
            Text(
                "This is only a rough price: list prices change, and the answers have not yet been checked. The range "
                "is the calculated total plus or minus {percent} %.",
                percent=band_percent(),
            )
        )
    )
    yield KeyFigures(band_figures(source))
    if source.offer.caveat is not None:
        yield Paragraph(say(source.offer.caveat), "strong")
    yield from cost_chapter(source)


def band_figures(source: Source) -> tuple[KeyFigure, ...]:
    """Return the totals as ranges."""
    offer, say = source.offer, source.voice.say
    return (
        KeyFigure(say(Text("One-off, net")), _band(offer.once_net, source)),
        KeyFigure(say(Text("Per year, net")), _band(offer.per_year_net, source)),
        KeyFigure(say(Text("Total over {years:year|years}, net", years=offer.years)), _band(offer.total_net, source)),
    )


def _band(amount: Decimal, source: Source) -> str:
    band, number = price_band(amount), source.voice.number
    return source.voice.with_currency(f"{number(band.low)}\u2013{number(band.high)}")
