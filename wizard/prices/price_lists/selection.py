"""Which rows of a long price list are worth parsing, and which prices the user must confirm."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container
from decimal import Decimal
from fractions import Fraction

from wizard.model.imported.price_list import PriceRow
from wizard.model.parts.catalogue import Adapter, Catalogue, Drive, MemoryModule, Part, ServerAccessory
from wizard.model.values.money import to_cents
from wizard.model.values.text import Text
from wizard.prices.currencies import comparison_factor
from wizard.prices.parts.articles import normalise_name
from wizard.prices.parts.new_parts import NEW_PART, is_single_part
from wizard.prices.parts.products import ClassMatcher
from wizard.prices.reading.licences_and_ups import describe_licence, describe_ups
from wizard.prices.reading.part_descriptions import describe_part, is_discontinued, may_be_server_part
from wizard.prices.reading.used_stock import without_used_words

MAX_UNMATCHED_ROWS = 2_000
"""Rows that are kept for assignment by hand."""
MAX_NEW_PARTS = 2_000
"""Rows without a class that are proposed as new parts."""
MAX_PROPOSALS = 10_000
MIN_PROPOSALS_PER_CLASS = 20
"""Rows of one class or kind and one server maker that are proposed even beyond these limits."""
_DOUBTFUL_FACTOR = 3
"""From this many times above or below the price so far, a price is imported with a doubt."""
_IMPLAUSIBLE_FACTOR = 5
"""Beyond this factor, a price is imported only once it is confirmed.

A slipped digit is a factor of 10 from the true price, which may itself be half or twice the price so far.
"""


class RowSelection:
    """Selects every row that names a part, and the first rows of each other sort up to its limit."""

    def __init__(self, catalogue: Catalogue, known_names: Container[str]) -> None:
        self._known = known_names
        self._matcher = ClassMatcher(catalogue)
        self._counts = Counter[object]()
        self._proposals = 0
        self.skipped_proposals = 0
        """Number of rows that describe a part, but were beyond the limit."""

    def is_wanted(self, numbers: tuple[str, ...], text: str) -> bool:
        """Return whether to parse a row with these part numbers and this description."""
        # A spreadsheet drops the leading zeros of an EAN.
        if any(normalise_name(name) in self._known for name in (*numbers, text, numbers[-1].zfill(13)) if name):
            return True
        supplier_number, maker_number, _ = numbers
        if self._matcher.is_model_name(maker_number or supplier_number):
            return True
        if describe_licence(text) or describe_ups(text):
            self._counts["licence or UPS"] += 1
            is_wanted = self._counts["licence or UPS"] <= MAX_NEW_PARTS
            self.skipped_proposals += not is_wanted
            return is_wanted
        described = describe_part(text) if may_be_server_part(text) else None
        if described is not None and described.unsuitable == "used":
            described = describe_part(without_used_words(text))
        if described is not None and (part := self._matcher.class_of(described)) is not None:
            self._proposals += 1
            self._counts[sort := (part.id, described.server_maker)] += 1
            is_wanted = self._proposals <= MAX_PROPOSALS or self._counts[sort] <= MIN_PROPOSALS_PER_CLASS
            self.skipped_proposals += not is_wanted
            return is_wanted
        if described is not None and is_single_part(described):
            self._counts[NEW_PART] += 1
            self._counts[sort := (str(described.kind), described.server_maker)] += 1
            is_wanted = self._counts[NEW_PART] <= MAX_NEW_PARTS or self._counts[sort] <= MIN_PROPOSALS_PER_CLASS
            self.skipped_proposals += not is_wanted
            return is_wanted
        self._counts[None] += 1
        return self._counts[None] <= MAX_UNMATCHED_ROWS


def query_price(part: Part, row: PriceRow, net: Decimal, catalogue: Catalogue) -> Text | None:
    """Return why a row's price for a part must be confirmed, if it must."""
    if row.used_mark:
        return Text("not new: “{mark}”; if it is imported, its name says so", mark=row.used_mark)
    if row.pack_remark:
        return Text("“{remark}”: this may be the price of several pieces", remark=row.pack_remark)
    if isinstance(part, MemoryModule | Drive | Adapter) and (pieces := describe_part(row.text).pieces) > 1:
        return Text("the row is a kit of {n}, the part a single piece", n=pieces)
    if is_discontinued(f"{row.status} {row.text}"):
        return Text("the product is marked as end of life, at a price of {price:money}", price=net)
    if isinstance(part, ServerAccessory) and _may_be_server(row):
        return Text("this may be a whole server; check what the row is taken for")
    if (remark := _describe_implausible(part, row, net, catalogue)) is not None:
        return remark
    # The digit may have slipped in the cost alone.
    cost = row.purchase_net
    if cost and cost != net and not _is_plausible(cost, price_so_far(part, row, catalogue)):
        return _describe_implausible(part, row, cost, catalogue) or compare_with_price_so_far(part, row, catalogue)
    return None


def _may_be_server(row: PriceRow) -> bool:
    return describe_part(row.text, row.maker).may_be_server


def _is_plausible(amount: Decimal, usual: Decimal) -> bool:
    return not usual or usual / _IMPLAUSIBLE_FACTOR <= amount <= usual * _IMPLAUSIBLE_FACTOR


def _describe_implausible(part: Part, row: PriceRow, net: Decimal, catalogue: Catalogue) -> Text | None:
    """Return a remark if a row's price is far from the part's price so far, which may be in another currency."""
    before = part.price.net
    theirs = row.currency or catalogue.currency
    ours = catalogue.currency_of(part.price)
    usual = before if theirs == ours else to_cents(Fraction(before) * comparison_factor(catalogue, ours, theirs))
    if _is_plausible(net, usual):
        return None
    text = Text("{price:money} is implausible for a part that costs {before:money}")
    if theirs != ours:
        text = Text("{price:money} {theirs} is implausible for a part that costs {before:money} {ours}")
        text = text.filled(theirs=theirs, ours=ours)
    return text.filled(price=net, before=before)


def listed_price(row: PriceRow) -> Decimal | None:
    """Return the price that a row asks of the vendor, or else the one it states for the customer."""
    return row.purchase_net or row.selling_net or row.list_net


def price_so_far(part: Part, row: PriceRow, catalogue: Catalogue) -> Decimal:
    """Return the part's price that a row's own is compared with: in the row's currency, and a cost beside a cost."""
    before = part.price.net
    if row.purchase_net and part.price.purchase_net:
        before = part.price.purchase_net
    theirs = row.currency or catalogue.currency
    ours = catalogue.currency_of(part.price)
    return before if theirs == ours else to_cents(Fraction(before) * comparison_factor(catalogue, ours, theirs))


def doubt_about_price(part: Part, row: PriceRow, catalogue: Catalogue) -> Text | None:
    """Return why a row's price needs a look, whether or not it is imported without one."""
    price = listed_price(row)
    if not price:
        return None
    if (query := query_price(part, row, price, catalogue)) is not None:
        return query
    return compare_with_price_so_far(part, row, catalogue)


def compare_with_price_so_far(part: Part, row: PriceRow, catalogue: Catalogue) -> Text | None:
    """Return a doubt if a row's price is several times the price so far, or a fraction of it."""
    price = listed_price(row)
    before = price_so_far(part, row, catalogue)
    if not price or not before:
        return None
    if price >= before * _DOUBTFUL_FACTOR:
        return Text("{n:number} times the previous price of {before:money}", n=round(price / before, 1), before=before)
    if price * _DOUBTFUL_FACTOR <= before:
        text = Text("only {share:percent} of the previous price of {before:money}")
        return text.filled(share=round(Fraction(price / before), 3), before=before)
    return None
