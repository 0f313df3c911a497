"""Additions the customer can choose: remedies, options and alternatives, each with a letter and a price."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from string import ascii_uppercase

from wizard.documents.blocks import BOX, UNKNOWN, Block, Column, Heading, Paragraph, Row, Table, cut
from wizard.documents.offer.source import Source
from wizard.documents.words import NAME, coarse
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import OfferLine
from wizard.model.remedy import Remedy
from wizard.model.text import Text

CHOICES = "choices"
_MOST = 8
"""Number of choices that fit on the page; enough for all remedies."""


@dataclass(frozen=True, slots=True)
class Choice:
    """An optional addition, formatted for the reader. An amount that does not apply is an empty string."""

    title: str
    note: str
    once: str
    per_year: str
    offered: bool = True
    """Whether it can be ordered with this offer."""
    remedy: Remedy | None = None


def choices(source: Source) -> list[Choice]:
    """Return all possible additions, remedies first."""
    offer = source.offer
    taken = {position for one in offer.remedies for position in one.positions}
    lines = [line for line in offer.lines if line.priced and line.kind in ("optional", "alternative")]
    return [
        *(_remedy(source, one) for one in offer.remedies),
        *(_option(source, line) for line in lines if line.position not in taken),
    ]


def lettered(every: Sequence[Choice]) -> Iterator[tuple[str, Choice]]:
    """Pair the choices shown on the second page with their letters."""
    return zip(ascii_uppercase[:_MOST], every, strict=False)


def _remedy(source: Source, remedy: Remedy) -> Choice:
    voice = source.voice

    def written(amount: Decimal) -> str:
        if remedy.estimated and not remedy.positions:
            return voice.say(Text("about {amount}", amount=voice.with_currency(voice.number(coarse(amount)))))
        return voice.money(amount)

    once, yearly = (written(amount) if amount else "" for amount in (remedy.once_net, remedy.per_year_net))
    return Choice(voice.say(remedy.title), voice.say(remedy.effect), once, yearly, bool(remedy.positions), remedy)


def _option(source: Source, line: OfferLine) -> Choice:
    """Return the choice for an optional or alternative line, priced as its effect after all discounts."""
    offer, voice, say = source.offer, source.voice, source.voice.say
    title, change = cut(source.sentence(line.text), NAME), line.difference_net or ZERO
    base = next((one for one in offer.lines if one.position == line.base), None)
    notes = [say(Text("Item {number}", number=line.position)), cut(line.note, NAME)]
    if base is not None:
        notes[1] = say(Text("instead of: {item}", item=cut(source.sentence(base.text), NAME)))
    if line.on_request:
        amount = say(Text("on request"))
    elif base is not None and base.per != line.per:
        amount = ""
        notes.append(f"{say(Text('Change in total'))} {voice.money(change, signed=True)}")
    else:
        amount = voice.money(change if line.per == "once" else to_cents(change / offer.years), signed=base is not None)
    amounts = (amount, "") if line.per == "once" else ("", amount)
    return Choice(title, " · ".join(filter(None, notes)), *amounts, offered=not line.on_request)


def remedy_words(source: Source, letter: str, choice: Choice) -> str:
    """Return a remedy's letter and price as a label."""
    say = source.voice.say
    yearly = choice.per_year and say(Text("{amount} a year", amount=choice.per_year))
    price = " + ".join(filter(None, (choice.once, yearly))) or source.voice.money(ZERO)
    return say(Text("Option {letter}: {price}", letter=letter, price=price))


def choice_blocks(source: Source, every: Sequence[Choice]) -> Iterator[Block]:
    """Yield the table of choices with tick boxes."""
    if not every:
        return
    say = source.voice.say
    yield Heading(2, say(Text("Optional extras")), CHOICES, front=True)
    first = 0 if any(one.offered for one in every[:_MOST]) else 1
    columns = (
        Column("", weight=20),
        Column("", weight=18, quiet=True),
        Column("", weight=272, strong=True),
        Column(say(Text("one-off")), "money", 94),
        Column(say(Text("per year")), "money", 86),
    )
    rows = tuple(
        Row(
            (BOX if one.offered else "", letter, one.title, one.once or UNKNOWN, one.per_year or UNKNOWN)[first:],
            note=one.note,
            links=(None, None, None, *["bill" if one.offered else "findings"] * 2)[first:],
        )
        for letter, one in lettered(every)
    )
    yield Table(columns[first:], rows, heading_column=2 - first, plain=True)
    yield Paragraph(" ".join(map(say, _small_print(every))), "small")


def _small_print(every: Sequence[Choice]) -> Iterator[Text]:
    yield Text("Prices exclude VAT, include all discounts and are each calculated separately.")
    if not all(one.offered for one in every):
        if any(one.offered for one in every):
            yield Text("Items without a tick box can be added to the offer on request.")
        else:
            yield Text("We can add these to the offer on request.")
    if len(every) > _MOST:
        yield Text("The bill of materials has {n:more option|more options}.", n=len(every) - _MOST)
