"""Price chapters: totals, VAT, validity, the reliability of prices and changes since the previous revision."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from wizard.documents.blocks import Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.formatting import NBSP, truncate_line
from wizard.documents.offer.bill import (
    EXAMPLE_MARK,
    discount_label,
    grouped_branches_notice,
    items_table,
    open_items_notice,
    options_section,
)
from wizard.documents.offer.bill_overview import overview_table
from wizard.documents.offer.licences import licence_table
from wizard.documents.offer.scope import excluded_items
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.tax import net_prices_note, tax_notes, vat_rows
from wizard.model.results.licence_notes import licence_note
from wizard.model.sales.offer import PACKAGE_HEADING, Discount, OfferLine
from wizard.model.values.text import TAX, Text

SUMS_ANCHOR = "sums"
"""Anchor of the price summary."""
_MAX_LABEL_LENGTH = 400
_MAX_NAMED_ITEMS = 6
"""The most items that the note on prices names."""


def price_chapters(source: DocumentSource) -> Iterable[Block]:
    """Yield the bill of materials as a chapter of the offer."""
    yield Heading(1, source.formatter.render(Text("Bill of materials")), "bill")
    yield from overview_blocks(source)
    yield from item_blocks(source)


def overview_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the machines, the totals, and what a reader must know about them."""
    render = source.formatter.render
    yield overview_table(source)
    yield totals_table(source, anchor=SUMS_ANCHOR)
    if source.offer.caveat is not None:
        yield Paragraph(render(source.offer.caveat), "strong")
    facts = (
        (Text("Validity"), " ".join(validity_notes(source, with_caveat=False))),
        (Text("Not included"), "; ".join(map(render, excluded_items(source))) + "."),
        (Text("Prices"), " ".join(_price_notes(source))),
        (Text("Budget"), " ".join(_budget_notes(source))),
    )
    rows = tuple(Row((render(label), text)) for label, text in facts if text)
    yield Table((Column("", strong=True), Column("", weight=6)), rows, heading_column=0, dense=True)


def item_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield every item, those outside the totals, and the licences that the price omits."""
    render = source.formatter.render
    yield Heading(2, render(Text("Parts and services")), "items", is_numbered=not source.is_bill)
    yield items_table(source)
    notes = list(grouped_branches_notice(source))
    if source.marks_examples:
        notes.insert(0, render(Text("{mark} Example price.", mark=EXAMPLE_MARK)))
    if notes:
        yield Paragraph(" ".join(notes), "small")
    yield from options_section(source)
    yield from licence_table(source)
    if licences := " ".join(licence_notes(source)):
        yield Paragraph(licences, "small")


def _price_notes(source: DocumentSource) -> Iterator[str]:
    render = source.formatter.render
    yield render(net_prices_note(source.offer))
    yield from tax_notes(source)
    yield from totals_scope_notes(source)
    yield from price_reliability_notes(source)
    if source.marks_examples:
        yield render(Text("Example prices are marked {mark}.", mark=EXAMPLE_MARK))
    yield from open_items_notice(source)


def _budget_notes(source: DocumentSource) -> Iterator[str]:
    """Yield the budget, which a customer's offer has only if the vendor shows it."""
    budget = source.offer.assessment.budget_net
    if budget is None:
        return
    formatter = source.formatter
    excess = source.offer.total_net - budget
    text = Text("The total is within the budget of {budget}.")
    if excess > 0:
        text = Text("The total is {over} over the budget of {budget}.", over=formatter.estimate(excess))
    yield formatter.render(text.filled(budget=formatter.exact_money(budget)))


def licence_notes(source: DocumentSource) -> Iterator[str]:
    """Yield the note on Microsoft licences. A bid states no amount beside its price."""
    note = licence_note(source.offer.sized, source.formatter.rough, with_methods=not source.is_bid)
    if source.is_bid and source.offer.sized.separate_licences:
        return
    if note is not None:
        yield source.formatter.render(note)


def totals_scope_notes(source: DocumentSource, *, columns: bool = False) -> Iterable[str]:
    """Yield notes on package pricing, lines excluded from the totals and the default VAT rate.

    With ``columns``, the VAT rate is omitted because it has its own column.
    """
    if source.offer.packaged:
        yield source.formatter.render(Text("The items are sold together at a package price."))
    if any(line.priced and not line.counted for line in source.offer.lines):
        yield source.formatter.render(Text("The totals exclude options, alternatives and on-demand items."))
    default_rate = source.default_vat_rate
    if source.has_mixed_vat_rates and default_rate is not None and not columns:
        yield source.formatter.render(
            Text("Unless an item states otherwise, {tax} is {percent:number} %.", tax=TAX, percent=default_rate)
        )


def totals_table(source: DocumentSource, anchor: str | None = None) -> Table:
    """Return the one-off, yearly and term totals, with the discounts before them and the tax after them."""
    offer = source.offer
    render = source.formatter.render
    title = Text("Total, net ({currency})", currency=offer.currency)
    rows = list(_discount_rows(source))
    rows.append(Row((render(title), offer.once_net, offer.per_year_net, offer.total_net), "total"))
    if offer.states_tax:
        rows += (Row((label, "", "", amount)) for label, amount in vat_rows(source))
        rows.append(Row((render(Text("Total, gross")), "", "", offer.vat.gross), "subtotal"))
    if offer.optional_once_net or offer.optional_per_year_net:
        optional_once = offer.optional_once_net or ""
        optional_yearly = offer.optional_per_year_net or ""
        rows.append(Row((render(Text("Optional items, net")), optional_once, optional_yearly, "")))
        rows.append(Row((render(Text("Total with all optional items, net")), "", "", offer.with_options_net)))
    rows[0] = replace(rows[0], anchor=anchor)
    columns = (
        Column("", weight=3),
        Column(render(Text("One-off")), "money"),
        Column(render(Text("Per year")), "money"),
        Column(render(Text("{n:year|years}", n=offer.years)).replace(" ", NBSP), "money"),
    )
    return Table(columns, tuple(rows), keep_together=True, heading_column=0, dense=True)


def _discount_rows(source: DocumentSource) -> Iterator[Row]:
    """Yield the sum of the items and each discount on a sum, if there is one."""
    offer = source.offer
    discounts: list[tuple[str, Discount]] = []
    for group in offer.groups:
        heading = source.bill_titles.heading(group.key)
        discounts += ((heading, discount) for discount in group.discounts)
    discounts += (("", discount) for discount in offer.discounts)
    if not discounts:
        return
    once = offer.once_net + sum(discount.once_net for _, discount in discounts)
    yearly = offer.per_year_net + sum(discount.per_year_net for _, discount in discounts)
    yield Row((source.formatter.render(Text("Sum of the items")), once, yearly, ""))
    for heading, discount in discounts:
        label = " · ".join(filter(None, (heading, discount_label(source, discount, per=""))))
        yield Row((label, -discount.once_net or "", -discount.per_year_net or "", ""))


def validity_notes(source: DocumentSource, *, with_caveat: bool = True) -> Iterable[str]:
    """Yield notes on the validity period, the price that limits it and whether the document is binding."""
    offer = source.offer
    render = source.formatter.render
    if offer.check_only:
        yield render(Text("Nothing needs to be ordered."))
        return
    if offer.caveat is not None and with_caveat:
        yield render(offer.caveat)
    yield render(Text("Valid until {day}.", day=source.format_date(offer.valid_until)))
    limit = offer.validity_limited_by
    if limit is not None:
        line = next((line for line in offer.lines if limit in (line.part, line.key)), None)
        name = truncate_line(limit if line is None else source.format_sentence(line.text), 120)
        if offer.expired_lines:
            yield render(Text("The next price to expire is for: {part}.", part=name))
        else:
            yield render(Text("On that date, the price expires for: {part}.", part=name))
    if offer.self_assessment:
        yield render(Text("This is a self-assessment: it has not been reviewed by a vendor and is not binding."))
    elif offer.mode == "indication":
        yield render(Text("This is a budgetary quote: it gives an approximate price and is not binding."))


def example_price_notes(source: DocumentSource) -> Iterator[str]:
    """Yield which prices are examples; the catalogue's usage label is for the internal view only."""
    offer = source.offer
    if offer.example_price_note is None:
        return
    yield source.formatter.render(offer.example_price_note)
    if source.is_internal:
        yield truncate_line(source.formatter.language.translate(offer.assessment.catalogue_label), _MAX_LABEL_LENGTH)


def price_reliability_notes(source: DocumentSource) -> Iterator[str]:
    """Yield which prices are examples, estimated or expired. Items are named only if they are the exception."""
    offer = source.offer
    render = source.formatter.render
    lines = [line for line in offer.lines if line.quoted and not line.is_estimate and line.group != PACKAGE_HEADING]
    others = [line for line in lines if not offer.has_example_price(line)]
    if offer.example_price_note is not None:
        yield render(offer.example_price_note)
    estimated = [line for line in others if line.price_estimated]
    if estimated:
        prices = _name_prices(estimated, lines)
        yield render(Text("Estimated, and not yet confirmed by a supplier: {prices}.", prices=prices))
    expired = [line for line in others if line.price_stale]
    if expired:
        yield render(Text("No longer valid on the offer date: {prices}.", prices=_name_prices(expired, lines)))


def _name_prices(marked: Sequence[OfferLine], lines: Sequence[OfferLine]) -> Text:
    """Return which of all prices are meant, by the items on the side that is the exception."""
    marked_positions = dict.fromkeys(line.position for line in marked)
    other_positions = [line.position for line in lines if line.position not in marked_positions]
    if not other_positions:
        return Text("all prices")
    if min(len(marked_positions), len(other_positions)) > _MAX_NAMED_ITEMS:
        return Text("{n} of {total:price|prices}", n=len(marked_positions), total=len(lines))
    if len(marked_positions) <= len(other_positions):
        return Text("the prices under {items}", items=", ".join(marked_positions))
    return Text("all prices except those under {items}", items=", ".join(other_positions))
