"""The growth chapter: projected demand against capacity, and the runway."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction

from wizard.documents.blocks import Block, Column, Figure, Heading, Paragraph, Row, Table
from wizard.documents.drawings.charts import Growth, growth_scene, growth_title, growth_words
from wizard.documents.offer.source import Source
from wizard.model.loads import growth_of, loads
from wizard.model.running import Expansion, Runway
from wizard.model.text import Text

_AFTER = 2
"""Years shown beyond the horizon."""
_LONGEST = 12


def growth_chapter(source: Source) -> Iterable[Block]:
    """Yield the growth chapter, if demand grows."""
    say = source.voice.say
    rate, horizon = growth_of(source.offer.assessment)
    lines = growth_lines(source, rate, horizon)
    if not rate or not lines:
        return
    yield Heading(1, say(Text("Growth and capacity outlook")), "growth")
    words = Text("Demand grows by {rate:percent} a year; the design is sized for {n:year|years}.", rate=rate, n=horizon)
    sites = (
        Text("Sites do not share resources, so the site with the highest utilisation is shown for each resource."),
    )
    beside = (say(each) for each in (sites if source.offer.design.per_site else ()))
    yield Paragraph(" ".join((say(words), *_lasting(source), *beside)))
    yield Figure(
        growth_scene(lines, horizon, source.voice, source.measure),
        say(growth_title(source.plans_failure)),
        growth_words(lines, horizon, source.plans_failure, source.voice),
    )
    if source.offer.expansion is not None:
        yield _runways(source, source.offer.expansion)
    if room := [say(one.text) for one in source.offer.design.findings if one.rule == "expansion.room_share"]:
        yield Paragraph(" ".join(room))


def _lasting(source: Source) -> Iterable[str]:
    """State which resource runs out first and when, or why there is no forecast."""
    found, say = source.offer.expansion, source.voice.say
    if found is None:
        return
    if found.first is not None and found.until is not None:
        words = Text(
            "First to run out: {what}, in {month}.", what=found.first.text, month=source.voice.month(found.until)
        )
        yield say(words)
    if not found.parts:
        yield say(found.text)


def _runways(source: Source, found: Expansion) -> Table:
    say = source.voice.say
    columns = (
        Column(say(Text("Resource")), weight=2),
        Column(say(Text("Required at the end of the planning period")), "number"),
        Column(say(Text("Available")), "number"),
        Column(say(Text("Sufficient for")), weight=1.4),
    )
    return Table(columns, tuple(_runway(source, one) for one in found.runways))


def _runway(source: Source, one: Runway) -> Row:
    voice, say = source.voice, source.voice.say
    lasts = say(Text("more than 20 years")) if one.months is None else _duration(source, one.months)

    def size(value: int) -> str:
        return voice.number(value) if one.key == "cores" else voice.size(value)

    load = loads(source.offer.design)[one.key]
    months = None if one.calculation is None else one.calculation.figure
    links = (None, source.link(load.needed), source.link(load.there), source.link(months))
    return Row((say(one.text), size(one.needed), size(one.available), lasts), links=links)


def _duration(source: Source, months: int) -> str:
    """Format a month count as years and months, omitting a part that is zero."""
    voice = source.voice
    years, rest = divmod(months, 12)
    parts = [voice.counted(years, "years")] if years else []
    if rest or not years:
        parts.append(voice.counted(rest, "months"))
    return parts[0] if len(parts) == 1 else voice.say(Text("{years} and {months}", years=parts[0], months=parts[1]))


def growth_lines(source: Source, rate: Fraction, horizon: int) -> list[Growth]:
    """Return the yearly utilisation of cores, memory and storage, starting today."""
    found, say = loads(source.offer.design), source.voice.say
    last = min(horizon + _AFTER, _LONGEST)
    lines = []
    for name, load in (
        (Text("Cores"), found["cores"]),
        (Text("Memory"), found["memory"]),
        (Text("Storage"), found["storage"]),
    ):
        if load.there:
            today = Fraction(load.needed, load.there)
            shares = (today * (1 + rate) ** (year - horizon) for year in range(last + 1))
            lines.append(Growth(say(name), tuple(shares)))
    return lines
