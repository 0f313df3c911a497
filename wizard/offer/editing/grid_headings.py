"""The headings, sums and discounts between the rows of the grid, as the printed bill has them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Literal

from wizard.documents.offer.phrases.bill_titles import BillTitles
from wizard.model.sales.bill_sections import BillBlock, own_headings, spanning_headings
from wizard.model.sales.offer import BillGroup, Offer, OfferLine
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.editing.grid import GridRow, all_rows
from wizard.offer.items.subscription_list import bundled_subscription_prices
from wizard.offer.items.totals import NetSums
from wizard.offer.scope.services import proposed_day_rate

HeadingKind = Literal["location", "heading", "discount", "no-services", "removed"]


@dataclass(frozen=True, slots=True)
class HeadingRow:
    """A row that sells nothing itself."""

    key: str
    kind: HeadingKind
    title: str
    group: str = ""
    once_net: Decimal | None = None
    per_year_net: Decimal | None = None
    detail: Text | None = None
    parts: tuple[GridRow, ...] = ()
    """The rows that it opens into, as a server does."""


def with_headings(rows: Sequence[GridRow], titles: BillTitles) -> Iterator[GridRow | HeadingRow]:
    """Yield the top rows of an offer below their headings. A server with its parts is its own heading.

    The items that a revision has removed share the last row.
    """
    offer = titles.offer
    by_line = {row.line.key: row for row in rows}
    sections = titles.sections
    for section in sections:
        if section.heading is None and not _are_all_removed(section.lines):
            yield _with_sums(
                HeadingRow(f"location:{section.number}", "location", titles.section(section)), section.lines
            )
        for block in section.blocks:
            if _are_all_removed(block.lines):
                continue
            items = [by_line[line.key] for line in block.lines if line.key in by_line]
            if not items[0].parts:
                detail = _describe_block(block, offer)
                heading = HeadingRow(
                    f"heading:{items[0].key}", "heading", titles.block(block), block.heading, detail=detail
                )
                yield _with_sums(heading, block.lines)
            yield from (item for item in items if item.parts or not item.line.dropped)
        yield from _discounts(own_headings(section, offer), titles)
    yield from _discounts(spanning_headings(sections, offer), titles)
    if rows and not offer.is_renewal_only and all(line.group != "services" or line.dropped for line in offer.lines):
        yield HeadingRow("heading:services", "no-services", titles.default_heading("services"))
    removed = [replace(row, is_part=True) for row in all_rows(rows) if row.line.dropped and not row.parts]
    if removed:
        title = titles.formatter.render(Text("{n:removed item|removed items}", n=len(removed)))
        yield HeadingRow("heading:removed", "removed", title, parts=tuple(removed))


def _are_all_removed(lines: Iterable[OfferLine]) -> bool:
    return all(line.dropped for line in lines)


def _with_sums(heading: HeadingRow, lines: Sequence[OfferLine]) -> HeadingRow:
    def net(per: str) -> Decimal | None:
        return sum((line.net for line in lines if line.counted and line.per == per), ZERO) or None

    return replace(heading, once_net=net("once"), per_year_net=net("year"))


def _describe_block(block: BillBlock, offer: Offer) -> Text | None:
    if block.heading == "subscriptions" and (prices := bundled_subscription_prices(offer)):
        text = Text("list prices, {day:month}")
        if offer.example_items.has_own_subscriptions:
            text = Text("partly list prices, {day:month}")
        return text.filled(day=min(price.date for price in prices))
    if block.heading == "services" and proposed_day_rate(offer.project) is not None:
        return Text("check our estimate of the days")
    return None


def _discounts(groups: Iterable[BillGroup], titles: BillTitles) -> Iterator[HeadingRow]:
    for group in groups:
        if group.discounts:
            once = sum((discount.once_net for discount in group.discounts), ZERO)
            yearly = sum((discount.per_year_net for discount in group.discounts), ZERO)
            title = f"{titles.heading(group.key)} · {titles.formatter.render(group.discounts[0].label)}"
            yield HeadingRow(f"discount:{group.key}", "discount", title, group.key, -once or None, -yearly or None)


def sum_of_items(offer: Offer) -> NetSums:
    """Return the sums before the discount on the whole offer."""
    return sum((NetSums(group.once_net, group.per_year_net) for group in offer.groups), NetSums())
