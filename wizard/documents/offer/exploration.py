"""The what-if chapter: variants, relaxed requirements and price sensitivities."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal

from wizard.documents.blocks import Block, Column, Fact, Facts, Figure, Heading, Note, Paragraph, Row, Table
from wizard.documents.drawings.charts import Swing, change_words, swing_scene
from wizard.documents.offer.source import Source
from wizard.model.exploration import Exploration, Relaxation, Sensitivity, Variant
from wizard.model.names import TOPOLOGIES
from wizard.model.text import Text

MOST_ROWS = 20


def exploration_chapter(source: Source) -> Iterable[Block]:
    """Yield the what-if chapter, if an exploration was run."""
    found, say = source.offer.assessment.exploration, source.voice.say
    if found is None:
        return
    yield Heading(1, say(Text("Impact of different answers")), "exploration")
    words = Text(
        "Each amount is the difference between two complete sizings, at the prices in this offer and over the same "
        "term."
    )
    yield Paragraph(say(words))
    if found.variants:
        yield Heading(2, say(Text("Variants")), "variants")
        for variant in found.variants:
            yield from _variant(variant, source)
    yield from _relaxations(found, source)
    yield from _sensitivities(found, source)


def _variant(variant: Variant, source: Source) -> Iterable[Block]:
    voice, say = source.voice, source.voice.say
    figures = variant.figures
    here = None if variant.difference is None else source.link(variant.difference.total_net)
    sizes = f"{voice.number(figures.cores)}, {voice.size(figures.memory_bytes)}, {voice.size(figures.usable_bytes)}"
    facts = [
        Fact(say(Text("Topology")), voice.name(TOPOLOGIES, figures.topology)),
        Fact(say(Text("Nodes")), voice.number(figures.nodes)),
        Fact(say(Text("Cores, memory, usable storage")), sizes),
        Fact(say(Text("Full-term price, net")), _with_change(figures.total_net, variant, source), here),
    ]
    if variant.lasts_until is not None:
        facts.append(Fact(say(Text("Sufficient until")), source.day(variant.lasts_until)))
    if variant.given_up:
        facts.append(Fact(say(Text("Trade-off")), "; ".join(source.sentence(text) for text in variant.given_up)))
    if variant.gained:
        facts.append(Fact(say(Text("Benefit")), "; ".join(source.sentence(text) for text in variant.gained)))
    yield Paragraph(source.sentence(variant.title), "strong")
    yield Facts(tuple(facts))


def _with_change(total: Decimal, variant: Variant, source: Source) -> str:
    words = source.voice.money(total)
    if variant.difference is None:
        return words
    return f"{words} ({change_words(variant.difference.total_net, source.voice)})"


def _relaxations(found: Exploration, source: Source) -> Iterable[Block]:
    say = source.voice.say
    if not found.relaxations:
        return
    yield Heading(2, say(Text("Relaxing one requirement")), "relaxations")
    if found.relaxation is not None and found.relaxation.figures is not None:
        price = source.voice.money(found.relaxation.figures.total_net)
        words = Text("{text}: this makes a design possible, at {price}.", text=found.relaxation.text, price=price)
        yield Note("advice", say(Text("Smallest change that makes a design possible")), source.sentence(words))
    columns = (
        Column(say(Text("Relaxed requirement")), weight=3),
        Column(say(Text("New design")), weight=1.4),
        Column(say(Text("Change, net ({currency})", currency=source.offer.assessment.currency)), "money"),
    )
    rows = tuple(_relaxation(one, source) for one in found.relaxations[:MOST_ROWS])
    yield Table(columns, rows, caption=say(Text("Each requirement is relaxed separately, smallest concession first.")))


def _relaxation(one: Relaxation, source: Source) -> Row:
    worse = "; ".join(source.sentence(text) for text in one.consequences)
    words = source.sentence(one.text)
    name = "–" if one.figures is None else source.voice.name(TOPOLOGIES, one.figures.topology)
    cells = (f"{words} ({worse})" if worse else words, name, source.amount(one.difference_net))
    return Row(cells, links=(None, None, source.link(one.difference_net)))


def _sensitivities(found: Exploration, source: Source) -> Iterable[Block]:
    say, voice = source.voice.say, source.voice
    moving = found.moving[:MOST_ROWS]
    swings = [Swing(source.sentence(one.title), one.less_net, one.more_net) for one in moving]
    if not swings:
        return
    yield Heading(2, say(Text("Price drivers")), "sensitivities")
    said = "; ".join(
        say(
            Text(
                "{name}: {less} if lower, {more} if higher",
                name=one.name,
                less=_change(one.less, source),
                more=_change(one.more, source),
            )
        )
        for one in swings
    )
    yield Figure(
        swing_scene(swings, voice, source.measure),
        say(Text("Change in the full-term price if one input is {share:percent} lower or higher", share=found.share)),
        say(
            Text(
                "Bars on either side of the recommended price, cheaper to the left, longest first. {swings}.",
                swings=said,
            )
        ),
    )
    others = " ".join(_other_topologies(moving, found, source))
    if others:
        yield Paragraph(others, "small")


def _other_topologies(moving: Sequence[Sensitivity], found: Exploration, source: Source) -> Iterable[str]:
    """Yield a sentence for each input change that would lead to a different recommended topology."""
    own = None if found.recommended is None else found.recommended.topology
    for one in moving:
        for topology, words in (
            (
                one.less_topology,
                Text(
                    "A lower value for “{name}” would lead to a different topology: {topology}.",
                    name=one.title,
                    topology=TOPOLOGIES.get(one.less_topology or "", ""),
                ),
            ),
            (
                one.more_topology,
                Text(
                    "A higher value for “{name}” would lead to a different topology: {topology}.",
                    name=one.title,
                    topology=TOPOLOGIES.get(one.more_topology or "", ""),
                ),
            ),
        ):
            if topology is not None and topology is not own:
                yield source.sentence(words)


def _change(amount: Decimal | None, source: Source) -> str:
    return source.voice.say(Text("no design")) if amount is None else change_words(amount, source.voice)
