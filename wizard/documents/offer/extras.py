"""Additions the customer can choose: remedies, options and alternatives, each with a letter and a price."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from string import ascii_uppercase

from wizard.documents.blocks import CHECKBOX, UNKNOWN_MARK, Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.formatting import MAX_NAME_LENGTH, round_to_two_digits, truncate_line
from wizard.documents.offer.bill import MAX_CHOICES, line_location
from wizard.documents.offer.source import DocumentSource
from wizard.model.sales.offer import OfferLine
from wizard.model.sales.remedy import Remedy
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import TAX, Text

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
    remedy: Remedy | None = None


def list_choices(source: DocumentSource) -> list[OfferChoice]:
    """Return all possible additions, remedies first."""
    offer = source.offer
    choices = []
    remedy_positions: set[str] = set()
    for remedy in offer.remedies:
        choices.append(_remedy_choice(source, remedy))
        remedy_positions.update(remedy.positions)
    for line in offer.lines:
        is_option = line.priced and line.kind in ("optional", "alternative")
        if is_option and line.position not in remedy_positions:
            choices.append(_option_choice(source, line))
    return choices


def assign_letters(choices: Sequence[OfferChoice]) -> Iterator[tuple[str, OfferChoice]]:
    """Pair the choices shown on the second page with their letters."""
    return zip(ascii_uppercase[:MAX_CHOICES], choices, strict=False)


def _remedy_choice(source: DocumentSource, remedy: Remedy) -> OfferChoice:
    formatter = source.formatter

    def format_amount(amount: Decimal) -> str:
        if not amount:
            return ""
        if remedy.estimated and not remedy.positions:
            rounded = formatter.with_currency(formatter.number(round_to_two_digits(amount)))
            return formatter.render(Text("about {amount}", amount=rounded))
        return formatter.estimate(amount)

    return OfferChoice(
        title=formatter.render(remedy.title),
        note=formatter.render(remedy.effect),
        once=format_amount(remedy.once_net),
        per_year=format_amount(remedy.per_year_net),
        orderable=bool(remedy.positions),
        remedy=remedy,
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
        amount = formatter.estimate(change_per_period, signed=base is not None)
    return OfferChoice(
        title=truncate_line(source.format_sentence(line.text), MAX_NAME_LENGTH),
        note=" · ".join(filter(None, notes)),
        once=amount if is_one_off else "",
        per_year="" if is_one_off else amount,
        orderable=not line.on_request,
    )


def remedy_label(source: DocumentSource, letter: str, choice: OfferChoice) -> str:
    """Return a remedy's letter and price as a label."""
    render = source.formatter.render
    amounts = []
    if choice.once:
        amounts.append(choice.once)
    if choice.per_year:
        amounts.append(render(Text("{amount} a year", amount=choice.per_year)))
    price = " + ".join(amounts) if amounts else source.formatter.estimate(ZERO)
    return render(Text("Option {letter}: {price}", letter=letter, price=price))


def choice_blocks(source: DocumentSource, choices: Sequence[OfferChoice]) -> Iterator[Block]:
    """Yield the table of choices with tick boxes."""
    if not choices:
        return
    render = source.formatter.render
    yield Heading(2, render(Text("Optional extras")), CHOICES_ANCHOR, front_matter=True)
    has_tick_boxes = any(choice.orderable for choice in choices[:MAX_CHOICES]) and not source.is_self_assessment
    first_column = 0 if has_tick_boxes else 1
    columns = (
        Column("", weight=18),
        Column("", weight=16, muted=True),
        Column("", weight=284, strong=True),
        Column(render(Text("one-off")), "money", weight=88),
        Column(render(Text("per year")), "money", weight=84),
    )
    rows = []
    for letter, choice in assign_letters(choices):
        tick_box = CHECKBOX if choice.orderable else ""
        cells = (tick_box, letter, choice.title, choice.once or UNKNOWN_MARK, choice.per_year or UNKNOWN_MARK)
        price_link = "bill" if choice.orderable else "findings"
        links = (None, None, None, price_link, price_link)
        rows.append(Row(cells[first_column:], note=choice.note, links=links[first_column:]))
    yield Table(columns[first_column:], tuple(rows), heading_column=2 - first_column, plain=True)
    if not source.is_self_assessment:
        yield Paragraph(" ".join(map(render, _small_print(choices))), "small")


def _small_print(choices: Sequence[OfferChoice]) -> Iterator[Text]:
    yield Text("Prices exclude {tax}, include all discounts and are each calculated separately.", tax=TAX)
    if not all(choice.orderable for choice in choices):
        if any(choice.orderable for choice in choices):
            yield Text("Items without a tick box can be added to the offer on request.")
        else:
            yield Text("We can add these to the offer on request.")
    omitted = len(choices) - MAX_CHOICES
    if omitted > 0:
        yield Text("The bill of materials has {n:more optional item|more optional items}.", n=omitted)
