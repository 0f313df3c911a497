"""Tell a quote's sums and taxes from its items, and find its net total among them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from decimal import Decimal
from typing import Literal, NamedTuple

from wizard.tables.columns.amounts import is_money, parse_amount, without_currency
from wizard.tables.columns.headings import QUOTE_PATTERNS
from wizard.tables.files.tables import Cell

SumKind = Literal["sum", "net", "gross", "tax", "included tax", "aside"]
"""A plain ``sum`` is net before a tax and gross after it. An ``aside``, such as a carried-over sum, says nothing."""
_WORD = re.compile(r"[^\W\d]{3}")
_TAX_REMARK = re.compile(r"\(?\b(?:net|netto|(?:ex|in|zzgl|plus)\w*\W+(?:vat|tax|mwst|ust))\W*$", re.IGNORECASE)
"""What may follow a total, such as “net” or “(excl. VAT)”."""
_MAX_LABEL_WORDS = 12


class LabelledAmount(NamedTuple):
    """The last amount of a row with the words before it. Without a ``kind`` it may be freight or a discount."""

    label: str
    amount: Decimal
    kind: SumKind | None
    is_money: bool
    """Whether the amount is written with cents or a currency."""


def labelled_amount(cells: Sequence[Cell]) -> LabelledAmount | None:
    """Return the amount in which a row ends. Sums keep to no columns, and may share a cell with their label."""
    phrases: list[Cell] = []
    for cell in cells:
        phrases += cell.split("\t") if isinstance(cell, str) else [cell]
    filled = [phrase for phrase in phrases if without_currency(str(phrase))]
    if not filled:
        return None
    last = filled.pop()
    remark = _TAX_REMARK.search(str(last))
    if remark:
        last = str(last).removesuffix(remark[0])
        if not last and filled:
            last = filled.pop()
    if parse_amount(last) is None:
        words = str(last).split()[-_MAX_LABEL_WORDS:]
        start = next((index for index in range(len(words)) if is_money(" ".join(words[index:]))), len(words))
        filled.append(" ".join(words[:start]))
        last = " ".join(words[start:])
    if (amount := parse_amount(last)) is None:
        return None
    labels = [str(cell) for cell in filled if _WORD.search(without_currency(str(cell)))]
    label = " ".join(labels[-1].split()) if labels else ""
    kind = _kind_of(label)
    if remark:
        if not is_money(str(last)):
            return None
        kind = _kind_of(f"{label} total {remark[0]}")
    return LabelledAmount(label, amount, kind, is_money(str(last)))


def _kind_of(label: str) -> SumKind | None:
    found = {name for name, pattern in QUOTE_PATTERNS.items() if pattern.search(label)}
    if "aside" in found or {"sum", "optional"} <= found:
        return "aside"
    if "charge" in found or "discount" in found:
        # “Total after discount” is a sum, but neither “Total discount” nor “Freight, net”.
        is_sum = "sum" in found or "net" in found
        if "tax" not in found and not (is_sum and "after" in found):
            return None
    if "before_tax" in found:
        return "net"
    if "with_tax" in found:
        return "gross" if "sum" in found else "included tax"
    kinds: tuple[SumKind, ...] = ("tax", "gross", "net", "sum")
    return next((kind for kind in kinds if kind in found), None)


def net_total(sums: Iterable[LabelledAmount]) -> Decimal | None:
    """Return the last net sum. The gross total less its tax is one too, and covers freight below the subtotal."""
    net: Decimal | None = None
    gross: Decimal | None = None
    tax: Decimal | None = None
    is_named_net = False
    for _, amount, kind, _ in sums:
        if kind == "tax":
            # A summary may repeat the tax.
            tax = amount if tax in (None, amount) else tax + amount
        elif kind == "included tax" and not is_named_net:
            total = gross or net
            net = total and total - amount
        elif kind == "gross" or (kind == "sum" and tax is not None):
            if tax is not None and gross is None:
                net = _less_tax(amount, tax, net)
            gross = amount
        elif kind in ("net", "sum"):
            net = amount
            is_named_net = kind == "net"
            gross = tax = None
    return net


def _less_tax(gross: Decimal, tax: Decimal, stated: Decimal | None) -> Decimal:
    is_only_rounded = stated is not None and abs(gross - tax - stated) < 1
    return stated if stated and is_only_rounded else gross - tax
