"""Additions the customer can choose: remedies, options and alternatives, each with its surcharge."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from wizard.documents.blocks import CHECKBOX, UNKNOWN_MARK, Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.commercial.bill import MAX_CHOICES, example_mark, line_location
from wizard.documents.offer.phrases.everyday_words import in_everyday_words
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, NBSP, round_to_two_digits, truncate_line
from wizard.model.sales.offer import OfferLine
from wizard.model.sales.remedy import Remedy
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text

CHOICES_ANCHOR = "choices"


@dataclass(frozen=True, slots=True)
class OfferChoice:
    """An optional addition, formatted for the reader. An amount that does not apply is an empty string."""

    title: str
    note: str
    once: str
    per_year: str
    orderable: bool = True
    """Whether it can be ordered with this offer."""
    is_alternative: bool = False
    """Whether it takes the place of something that is offered."""
    is_free: bool = False
    """Whether it is known to leave the total as it is."""


def list_choices(source: DocumentSource) -> list[OfferChoice]:
    """Return all possible additions, remedies first."""
    offer = source.offer
    choices = []
    remedy_positions: set[str] = set()
    for remedy in offer.remedies:
        choices.append(_remedy_choice(source, remedy))
        remedy_positions.update(remedy.positions, remedy.repeated_positions)
    for line in offer.lines:
        is_option = line.priced and line.kind in ("optional", "alternative")
        if is_option and line.position not in remedy_positions:
            choices.append(_option_choice(source, line))
    return choices


def _remedy_choice(source: DocumentSource, remedy: Remedy) -> OfferChoice:
    formatter = source.formatter
    if source.is_self_assessment:
        remedy = replace(remedy, title=in_everyday_words(remedy.title), effect=in_everyday_words(remedy.effect))

    def format_amount(amount: Decimal) -> str:
        if not amount:
            return ""
        if remedy.estimated and not remedy.positions:
            rounded = formatter.with_currency(
                formatter.render(Text("{amount:+number}", amount=round_to_two_digits(amount)))
            )
            return f"≈{NBSP}{rounded}"
        lines = (line for line in source.offer.lines if line.position in remedy.positions)
        return formatter.estimate(amount, signed=True) + example_mark(source, lines)

    return OfferChoice(
        title=formatter.render(remedy.title),
        note=formatter.render(remedy.effect),
        once=format_amount(remedy.once_net),
        per_year=format_amount(remedy.per_year_net),
        orderable=bool(remedy.positions),
        is_alternative=remedy.is_alternative,
        is_free=not (remedy.once_net or remedy.per_year_net),
    )


def _option_choice(source: DocumentSource, line: OfferLine) -> OfferChoice:
    """Return the choice for an optional or alternative line, priced as its effect after all discounts."""
    offer = source.offer
    formatter = source.formatter
    render = source.formatter.render
    base = next((other for other in offer.lines if other.position == line.base), None)

    item_number = render(Text("Item {number}", number=line.position))
    notes = [", ".join(filter(None, (item_number, line_location(source, line))))]
    if base is None:
        notes.append(truncate_line(line.note, MAX_NAME_LENGTH))
    else:
        base_name = truncate_line(source.format_sentence(base.text), MAX_NAME_LENGTH)
        notes.append(render(Text("instead of: {item}", item=base_name)))

    change = line.difference_net or ZERO
    is_one_off = line.per == "once"
    if line.on_request:
        amount = render(Text("on request"))
    elif base is not None and base.per != line.per:
        # One of the two is one-off and the other yearly, so the difference fits neither column.
        amount = ""
        notes.append(f"{render(Text('Change in total'))} {formatter.estimate(change, signed=True)}")
    else:
        change_per_period = change if is_one_off else to_cents(change / offer.years)
        amount = formatter.estimate(change_per_period, signed=True) + example_mark(source, [line])
    return OfferChoice(
        title=truncate_line(source.format_sentence(line.text), MAX_NAME_LENGTH),
        note=" · ".join(filter(None, notes)),
        once=amount if is_one_off else "",
        per_year="" if is_one_off else amount,
        orderable=not line.on_request,
        is_alternative=base is not None,
    )


def choice_blocks(source: DocumentSource, choices: Sequence[OfferChoice]) -> Iterator[Block]:
    """Yield the additions, then the alternatives, with what each changes in the price."""
    render = source.formatter.render
    additions = [choice for choice in choices[:MAX_CHOICES] if not choice.is_alternative]
    alternatives = [choice for choice in choices[:MAX_CHOICES] if choice.is_alternative]
    sections = (
        (Text("Optional additions"), CHOICES_ANCHOR, additions),
        (Text("Alternative configurations"), "alternative-choices" if additions else CHOICES_ANCHOR, alternatives),
    )
    for title, anchor, listed in sections:
        if listed:
            yield Heading(2, render(title), anchor, front_matter=True, aside=render(Text("Change in price, net")))
            yield _choice_table(source, listed)
    omitted = len(choices) - MAX_CHOICES
    if omitted > 0:
        text = Text("The bill of materials has {n:more optional item|more optional items}.", n=omitted)
        yield Paragraph(render(text), "small")


def _choice_table(source: DocumentSource, choices: Sequence[OfferChoice]) -> Table:
    """Return a row for each choice. An offer that is signed has a tick box for those that it sells."""
    render = source.formatter.render
    has_tick_boxes = source.offer.mode == "binding" and not source.is_self_assessment
    columns = [
        Column("", weight=124, strong=True),
        Column("", weight=260),
        Column("", "money", weight=115),
    ]
    if has_tick_boxes:
        columns.append(Column("", weight=18))
    rows = []
    for choice in choices:
        yearly = choice.per_year and render(Text("{amount} a year", amount=choice.per_year))
        # A line may break only between the two amounts.
        price = ", ".join(amount.replace(" ", NBSP) for amount in (choice.once, yearly) if amount) or UNKNOWN_MARK
        if choice.is_free:
            price = render(Text("at no extra cost"))
        cells = (choice.title, choice.note, price, CHECKBOX if choice.orderable else "")
        rows.append(Row(cells[: len(columns)], links=(None, None, "bill" if choice.orderable else "findings")))
    return Table(tuple(columns), tuple(rows), keep_together=True, heading_column=0, plain=True)
