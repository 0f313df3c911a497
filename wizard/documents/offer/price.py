"""Price chapters: totals, VAT, validity, price marks and changes since the previous revision."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from decimal import Decimal

from wizard.documents.blocks import (
    Block,
    Column,
    Heading,
    Paragraph,
    Row,
    Table,
    cut,
    group_anchor,
)
from wizard.documents.offer.bill import bill_table, discount_words, group_title, open_words, options
from wizard.documents.offer.source import ESTIMATED, STALE, Source
from wizard.model.text import Text

SUMS = "sums"
"""Anchor of the price summary."""
_TEXT = 400


def price_chapters(source: Source) -> Iterable[Block]:
    """Yield the bill of materials, the options and the price summary."""
    say = source.voice.say
    yield Heading(1, say(Text("Bill of materials")), "bill")
    words = (
        say(Text("All prices in {currency}, net of VAT.", currency=source.offer.currency)),
        *counting_words(source),
        *mark_words(source),
        *open_words(source),
    )
    yield Paragraph(" ".join(words), "small")
    yield bill_table(source)
    yield from options(source)
    yield Heading(1, say(Text("Price summary")), SUMS)
    yield sums_table(source, short=False)
    words = (*validity_words(source), *indicative_words(source), *tax_words(source))
    yield Paragraph(" ".join(words), "small")


def counting_words(source: Source, *, columns: bool = False) -> Iterable[str]:
    """Yield notes on package pricing, lines excluded from the totals and the default VAT rate.

    With ``columns``, the VAT rate is omitted because it has its own column.
    """
    if source.offer.packaged:
        yield source.voice.say(Text("The items are sold together at a package price."))
    if any(line.priced and not line.counted for line in source.offer.lines):
        yield source.voice.say(
            Text(
                "Totals include standard items and lump sums. Options, alternatives and on-demand items are excluded; "
                "they are listed separately with their prices."
            )
        )
    usual = source.usual_rate
    if source.several_rates and usual is not None and not columns:
        yield source.voice.say(Text("Unless an item states otherwise, VAT is {percent:number} %.", percent=usual))


def sums_table(source: Source, *, short: bool) -> Table:
    """Return the one-off, yearly, term, VAT and gross totals; ``short`` omits details for the cover."""
    offer, say = source.offer, source.voice.say
    rows = [] if short or offer.packaged else list(_heading_sums(source))
    rows += [
        Row((say(Text("One-off, net")), offer.once_net), "body" if short else "subtotal"),
        Row((say(Text("Per year, net")), offer.per_year_net), "body" if short else "subtotal"),
        Row((say(Text("Total over {years:year|years}, net", years=offer.years)), offer.total_net), "total"),
        *(Row((words, amount)) for words, amount in vat_rows(source)),
        Row((say(Text("Total over {years:year|years}, gross", years=offer.years)), offer.vat.gross), "total"),
    ]
    if short:
        rows = [replace(row, links=(None, SUMS)) for row in rows]
    if not short and (offer.optional_once_net or offer.optional_per_year_net):
        rows += [Row((words, amount)) for words, amount in option_rows(source)]
    columns = (
        Column(say(Text("Total")), weight=3),
        Column(say(Text("Amount ({currency})", currency=offer.currency)), "money"),
    )
    return Table(columns, tuple(rows), keep=True)


def _heading_sums(source: Source) -> Iterator[Row]:
    say = source.voice.say
    # The short edition shows group subtotals just above; repeat them only to explain a discount.
    for group in source.offer.groups if source.edition != "short" or source.offer.discounts else ():
        title, here = group_title(source, group), (None, group_anchor(group.key))
        if group.once_net:
            yield Row((say(Text("{group}, one-off", group=title)), group.once_net), links=here)
        if group.per_year_net:
            yield Row((say(Text("{group}, per year", group=title)), group.per_year_net), links=here)
    for one in source.offer.discounts:
        for amount, per in ((one.once_net, "once"), (one.per_year_net, "year")):
            if amount:
                yield Row((discount_words(source, one, per), -amount))


def option_rows(source: Source) -> Iterator[tuple[str, Decimal]]:
    """Yield the cost of the options and the total including all of them."""
    offer, say = source.offer, source.voice.say
    if offer.optional_once_net:
        yield say(Text("Options, one-off, net")), offer.optional_once_net
    if offer.optional_per_year_net:
        yield say(Text("Options, per year, net")), offer.optional_per_year_net
    yield say(Text("Total over {years:year|years} with all options, net", years=offer.years)), offer.with_options_net


def vat_rows(source: Source) -> Iterator[tuple[str, Decimal]]:
    """Yield the label and VAT amount for each rate."""
    offer, say = source.offer, source.voice.say
    for vat in offer.vat_lines:
        words = Text("VAT {percent} % ({country})", percent=vat.percent, country=vat.country)
        if len(offer.vat_lines) > 1:
            words = Text(
                "VAT {percent} % on {net:money} ({country})", percent=vat.percent, net=vat.net, country=vat.country
            )
        yield say(words), vat.vat


def tax_words(source: Source) -> Iterable[str]:
    """Yield notes on reverse charge and on the exchange rate used."""
    offer, say = source.offer, source.voice.say
    if offer.reverse_charge:
        yield say(Text("The recipient of the supply is liable for VAT (reverse charge)."))
    if offer.exchange is not None:
        rate = source.voice.language.number(offer.exchange.rate, 8)
        day = source.day(offer.exchange.date)
        text = Text("Prices were converted at {rate} {currency} on {day}.", rate=rate, currency=offer.currency, day=day)
        yield say(text)


def changes_chapter(source: Source) -> Iterable[Block]:
    """Yield the changes since the previous revision, by cause."""
    offer, say = source.offer, source.voice.say
    if not offer.changes_since:
        return
    yield Heading(1, say(Text("Changes since revision {label}", label=offer.changes_since)), "changes")
    if not offer.changes:
        yield Paragraph(say(Text("Scope and price are unchanged.")))
        return
    money = source.voice.language.money
    rows = [
        Row((_begun(source.sentence(one.cause)), source.sentence(one.effect), money(one.net, signed=True)))
        for one in offer.changes
    ]
    change = sum((one.net for one in offer.changes), Decimal(0))
    before = Text("Total for revision {label}", label=offer.changes_since)
    rows.insert(0, Row((say(before), "", source.voice.language.money(offer.total_net - change)), "subtotal"))
    total = Text("Total for revision {label}", label=offer.revision)
    rows.append(Row((say(total), "", source.voice.language.money(offer.total_net)), "total"))
    columns = (
        Column(say(Text("Cause")), weight=1.5),
        Column(say(Text("Effect")), weight=1.5),
        Column(say(Text("Total over {years:year|years}, net", years=offer.years)), "money"),
    )
    yield Table(columns, tuple(rows))


def _begun(sentence: str) -> str:
    return sentence[:1].upper() + sentence[1:]


def validity_words(source: Source) -> Iterable[str]:
    """Yield notes on the validity period, the price that limits it and whether the document is binding."""
    offer, say = source.offer, source.voice.say
    if offer.check_only:
        yield say(Text("Nothing needs to be ordered."))
        return
    if offer.caveat is not None:
        yield say(offer.caveat)
    yield say(Text("Valid until {day}.", day=source.day(offer.valid_until)))
    limit = offer.validity_limited_by
    if limit is not None:
        line = next((line for line in offer.lines if limit in (line.part, line.key)), None)
        name = cut(limit if line is None else source.sentence(line.text), 120)
        if offer.stale:
            yield say(Text("Prices that have already expired are marked {mark} in the bill of materials.", mark=STALE))
            yield say(Text("The next price to expire is for: {part}.", part=name))
        else:
            yield say(Text("On that date, the price expires for: {part}.", part=name))
    if offer.self_assessment:
        yield say(Text("This is a self-assessment: it has not been reviewed by a vendor and is not binding."))
    elif offer.mode == "indication":
        yield say(Text("This is a budgetary quote: it gives an approximate price and is not an offer."))


def indicative_words(source: Source) -> Iterable[str]:
    """Yield the origin of indicative prices; the catalogue's usage label is for the internal view only."""
    offer, say = source.offer, source.voice.say
    if not offer.indicative:
        return
    whole = offer.assessment.catalogue_indicative
    if source.internal:
        label = cut(source.voice.language.translate(offer.assessment.catalogue_label), _TEXT)
        text = Text("Indicative prices. {label}", label=label)
        yield say(text if whole else Text("Some prices are indicative. {label}", label=label))
        return
    text = Text(
        "Indicative prices from a sample catalogue: most are estimates, and none is based on a supplier’s quote."
    )
    yield say(text if whole else Text("Some of these prices are indicative: they are approximate and not binding."))


def mark_words(source: Source) -> Iterable[str]:
    """Yield the legend for the price marks used in the bill."""
    offer, say = source.offer, source.voice.say
    if offer.estimated:
        yield say(Text("{mark} estimated: no supplier has confirmed this price yet.", mark=ESTIMATED))
    if offer.stale:
        yield say(Text("{mark} expired: this price was no longer valid on the offer date.", mark=STALE))
