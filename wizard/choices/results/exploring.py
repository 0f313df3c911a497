"""Format the Alternatives and the open assumptions as lines for a terminal."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.model.results.assessment import Assessment
from wizard.model.results.exploration import BASIS_LABELS, PRICE_NOTE, BasisOption, DesignSummary, Variant
from wizard.model.results.pools import describe_pools
from wizard.model.values.text import Language, Text


def exploration_lines(assessment: Assessment, language: Language) -> Iterator[str]:
    """Yield the sizing bases, the Alternatives and the open assumptions, if the assessment includes them."""
    exploration = assessment.exploration
    if exploration is None:
        return
    for option in exploration.bases:
        yield from ("", *_basis_lines(option, assessment.currency, language))
    if exploration.variants:
        yield from ("", Text("Alternatives:").render(language))
    for variant in exploration.variants:
        yield f"  {variant.title.render(language)}: {variant.describe_price(assessment.currency).render(language)}"
        yield from (f"    {text.render(language)}" for text in _variant_notes(variant))
    if not exploration.assumptions:
        return
    yield from ("", Text("Open assumptions, each with the assumed answer first:").render(language))
    for assumption in exploration.assumptions:
        yield f"  {assumption.question.render(language)}"
        yield from (f"    {answer.text.render(language)}" for answer in assumption.answers)
    yield f"  {PRICE_NOTE.render(language)}"


def _variant_notes(variant: Variant) -> Iterator[Text]:
    if variant.figures is not None:
        figures = variant.figures
        yield Text(
            "{topology}: {nodes:node|nodes}, {cores:core|cores}, {memory:size} memory, {usable} usable",
            topology=figures.label,
            nodes=figures.nodes,
            cores=figures.cores,
            memory=figures.memory_bytes,
            usable=describe_pools(figures.stated_pools, Text("{size:size}")),
        )
    yield from variant.given_up


def _basis_lines(option: BasisOption, currency: str, language: Language) -> Iterator[str]:
    price = _format_price(option.figures, currency).render(language)
    nodes = f", {Text('{n:node|nodes}', n=option.figures.nodes).render(language)}" if option.figures else ""
    yield f"{BASIS_LABELS[option.basis].render(language)}: {price}{nodes}"
    for label, *values in option.rows(currency):
        yield f"  {label.render(language)}: {'. '.join(value.render(language) for value in values)}"


def _format_price(figures: DesignSummary | None, currency: str) -> Text:
    if figures is None:
        return Text("no design")
    return Text(
        "{topology}, {total:estimate} {currency}",
        topology=figures.label if figures.topology is None else str(figures.topology),
        total=figures.total_net,
        currency=currency,
    )
