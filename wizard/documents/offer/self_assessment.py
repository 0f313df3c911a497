"""The parts that only a self-assessment has: the verdict on the budget, the rounded price and the choices."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from wizard.documents.blocks import (
    UNKNOWN_MARK,
    Block,
    Column,
    Figure,
    Heading,
    NoteBlock,
    PriceBox,
    Row,
    Table,
)
from wizard.documents.drawings.scene import scaled_scene
from wizard.documents.drawings.system.choices import choices_scene
from wizard.documents.offer.price import price_box
from wizard.documents.offer.source import DocumentSource
from wizard.documents.page_theme import TEXT_WIDTH
from wizard.model.sales.self_assessment import Concession, DesignChoice, PriceEstimate, SelfAssessment
from wizard.model.values.text import Text


def price_estimate(source: DocumentSource) -> PriceEstimate:
    """Return the offer's total, compared with the budget that the customer stated."""
    offer = source.offer
    stated = source.offer.project.budget
    if offer.assessed_choices is not None:
        return offer.assessed_choices.selected.estimate
    budget = stated.net if stated.currency == offer.currency else offer.assessment.budget_net
    return PriceEstimate(offer.total_net, offer.currency, budget)


def budget_verdict_notes(source: DocumentSource) -> Iterator[NoteBlock]:
    """Yield whether the budget is enough, if the document is the customer's own."""
    estimate = price_estimate(source)
    result = source.offer.assessed_choices
    render = source.formatter.render
    if source.is_self_assessment and estimate.budget_net is not None:
        explanation = Text("Estimated price: {price}.", price=estimate.price) if result is None else result.explanation
        verdict = estimate.verdict if result is None else result.verdict
        yield NoteBlock("plain" if estimate.fits else "warning", render(verdict), render(explanation))


def estimated_price_box(source: DocumentSource) -> PriceBox:
    """Return the price box of an offer with rounded amounts, and without tax."""
    offer = source.offer
    exact = price_box(source, with_parts=True)
    approximately = source.formatter.approximately
    amounts = (PriceEstimate(net, offer.currency).rounded for net in (offer.once_net, offer.per_year_net))
    parts = tuple(replace(part, value=approximately(net)) for part, net in zip(exact.parts, amounts, strict=False))
    return PriceBox(replace(exact.total, value=approximately(price_estimate(source).rounded)), parts)


def design_choice_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the choices side by side, and the concessions if the budget is too low."""
    result = source.offer.assessed_choices
    render = source.formatter.render
    if result is None:
        return
    if len(result.choices) > 1:
        alternative = ". ".join(f"{render(choice.title)}: {render(choice.machine_list)}" for choice in result.choices)
        yield Heading(2, render(Text("Your choices")), "design-choices", front_matter=True, kept_blocks=2)
        scene = choices_scene(result.choices, result.selected, source.formatter, source.measure)
        yield Figure(scaled_scene(scene, TEXT_WIDTH / scene.width), caption="", alternative=alternative)
        yield _choice_table(source, result)
    if result.concessions:
        yield Heading(2, render(Text("What would lower the price")), "concessions", front_matter=True)
        rows = tuple(
            Row((_describe_concession(source, concession), _describe_price(source, concession.estimate)))
            for concession in result.concessions
        )
        yield Table((Column("", weight=230), Column("", weight=260)), rows, heading_column=0, plain=True)


def _describe_concession(source: DocumentSource, concession: Concession) -> str:
    texts = filter(None, (concession.text, concession.consequence))
    return ". ".join(map(source.formatter.render, texts))


def _describe_price(source: DocumentSource, estimate: PriceEstimate) -> str:
    return ", ".join(source.formatter.render(text) for text in (estimate.price, estimate.budget_note) if text)


def _choice_table(source: DocumentSource, result: SelfAssessment) -> Table:
    render = source.formatter.render
    choices = result.choices

    def title(choice: DesignChoice) -> str:
        return render(Text("{title} (selected)", title=choice.title) if choice is result.selected else choice.title)

    prices = [_describe_price(source, choice.estimate) for choice in choices]
    notes = [render(choice.note) if choice.note else UNKNOWN_MARK for choice in choices]
    rows = [Row((render(Text("Price")), *prices))]
    if any(choice.note for choice in choices):
        rows.append(Row((render(Text("Note")), *notes)))
    rows += _failure_rows(source, choices)
    columns = (Column("", weight=0.6, strong=True), *(Column(title(choice)) for choice in choices))
    return Table(columns, tuple(rows), keep_together=True, heading_column=0)


def _failure_rows(source: DocumentSource, choices: Sequence[DesignChoice]) -> Iterator[Row]:
    """Yield a row for each kind of failure; its cells name the events if these differ."""
    render = source.formatter.render
    for kind, kind_label in (("server", Text("A server fails")), ("site", Text("A whole site fails"))):
        failures_by_choice = []
        events: set[str] = set()
        for choice in choices:
            failures = [failure for failure in choice.failures if failure.kind == kind]
            failures_by_choice.append(failures)
            events.update(render(failure.event) for failure in failures)
        if not events:
            continue
        if len(events) == 1:
            label = events.pop()
            sentence = Text("{consequence}")
        else:
            label = render(kind_label)
            sentence = Text("{event}: {consequence}")
        cells = [label]
        for failures in failures_by_choice:
            sentences = [sentence.filled(event=failure.event, consequence=failure.consequence) for failure in failures]
            cells.append(" ".join(map(render, sentences)) or UNKNOWN_MARK)
        yield Row(tuple(cells))
