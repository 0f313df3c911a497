"""The chapter with the window's Alternatives and open assumptions."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from wizard.documents.blocks import Block, Fact, FactList, Heading, Paragraph
from wizard.documents.offer.source import DocumentSource
from wizard.model.results.exploration import PRICE_NOTE, PricedQuestion, Variant
from wizard.model.results.pools import describe_pools
from wizard.model.values.text import Text


def exploration_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield what other designs and other answers would cost, if the order asks for it."""
    offer = source.offer
    exploration = offer.assessment.exploration
    render = source.formatter.render
    if exploration is None or not (exploration.variants or exploration.assumptions or exploration.sensitivities):
        return
    compared = exploration.recommended
    is_other_design = compared is not None and compared.total_net != offer.total_net
    if is_other_design and offer.is_configured:
        return  # Such a revision was sent without this chapter, whose figures were those of other hardware.
    yield Heading(1, render(Text("Impact of different requirements")), "exploration")
    intro = Text(
        "Each amount is the difference between two complete sizings, at the prices in this offer and over the same "
        "term."
    )
    yield Paragraph(render(intro))
    if is_other_design:
        yield Paragraph(render(Text("These figures are for the recommended new hardware, not for the offered design.")))
    if exploration.variants:
        yield Heading(2, render(Text("Alternatives")), "variants")
        yield Paragraph(render(Text("The drawbacks listed are those that the offered design does not have.")))
        for variant in exploration.variants:
            yield from _variant_blocks(variant, source)
    if exploration.assumptions:
        yield Heading(2, render(Text("Open assumptions")), "open-assumptions")
        yield Paragraph(render(Text("This offer assumes the first answer to each question.")))
        yield _question_list(exploration.assumptions, source)
        yield Paragraph(render(PRICE_NOTE), "small")
    if exploration.sensitivities:
        yield Heading(2, render(Text("Price drivers")), "sensitivities")
        yield _question_list(exploration.sensitivities, source)


def _variant_blocks(variant: Variant, source: DocumentSource) -> Iterable[Block]:
    formatter = source.formatter
    render = source.formatter.render
    figures = variant.figures
    facts = []
    if figures is not None:
        usable = describe_pools(figures.stated_pools, Text("{size:size}"))
        sizes = f"{formatter.number(figures.cores)}, {formatter.size(figures.memory_bytes)}, {render(usable)}"
        facts += [
            Fact(render(Text("Topology")), render(figures.label)),
            Fact(render(Text("Nodes")), formatter.number(figures.nodes)),
            Fact(render(Text("Cores, memory, usable storage")), sizes),
        ]
    price_link = None if variant.difference is None else source.link_to(variant.difference.total_net)
    facts.append(Fact(render(Text("Full-term price, net")), _format_price(variant, source), price_link))
    if variant.lasts_until is not None:
        facts.append(Fact(render(Text("Sufficient until")), source.format_date(variant.lasts_until)))
    for label, texts in ((Text("Drawback"), variant.given_up), (Text("Benefit"), variant.gained)):
        if texts:
            facts.append(Fact(render(label), " ".join(_as_sentence(text, source) for text in texts)))
    yield Paragraph(source.format_sentence(variant.title), "strong")
    yield FactList(tuple(facts))


def _as_sentence(text: Text, source: DocumentSource) -> str:
    return source.format_sentence(text).removesuffix(".") + "."


def _format_price(variant: Variant, source: DocumentSource) -> str:
    formatter = source.formatter
    if variant.figures is None:
        return formatter.render(Text("no design"))
    total = formatter.estimate(variant.figures.total_net)
    if variant.difference is None or not variant.difference.total_net:
        return total
    return f"{total} ({formatter.estimate(variant.difference.total_net, signed=True)})"


def _question_list(questions: Sequence[PricedQuestion], source: DocumentSource) -> FactList:
    render = source.formatter.render
    facts = []
    for question in questions:
        answers = "; ".join(render(answer.text) for answer in question.answers)
        facts.append(Fact(source.format_sentence(question.question), answers))
    return FactList(tuple(facts))
