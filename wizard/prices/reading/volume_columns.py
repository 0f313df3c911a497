"""Of several columns with the prices for different order quantities, find the one for a single piece."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.model.parts.price_mapping import MONEY_FIELDS, PriceField
from wizard.model.values.text import Text
from wizard.prices.reading.price_validity import without_times
from wizard.tables.columns.amounts import parse_amount, without_currency
from wizard.tables.columns.headings import (
    PRICE_HEADINGS,
    TERM_PATTERNS,
    currency_in_heading,
    match_headings,
    split_unit,
    split_words,
)
from wizard.tables.files import limits
from wizard.tables.files.tables import RawTable

_SAMPLE_ROWS: Final = 200
_NUMBER: Final = re.compile(r"(?<![\d.,])(?!20[2-9]\d)\d+(?:[.,'’]\d{3})*(?![\d.,]*\s?%|[.,]?\d)")
"""A whole number that is neither a year nor a percentage."""
_SIGN_OF_QUANTITY: Final = re.compile(r"\d\s?(?:\+|[-–]\s?\d)|[<>≤≥]")
_LETTER_OF_TIER: Final = re.compile(r" [A-F]$")


class _Tier(NamedTuple):
    heading: str
    name: str
    """The heading without its quantity."""
    quantity: int | None
    """The smallest order quantity. It is unknown for a heading such as “Price 2”."""


def with_single_piece_columns(
    table: RawTable, columns: Mapping[PriceField, str], chosen: Container[PriceField]
) -> dict[PriceField, str]:
    """Return the columns with the prices of a single piece, except for the fields that the user has ``chosen``."""
    found = dict(columns)
    for field in MONEY_FIELDS:
        if field in columns and field not in chosen:
            found[field] = _best_tier(table, _find_tiers(table, columns, field)).heading
    return found


def tier_headings(table: RawTable, columns: Mapping[PriceField, str]) -> set[str]:
    """Return the headings of the mapped prices, and of the same prices for other quantities."""
    return {tier.heading for field in MONEY_FIELDS if field in columns for tier in _find_tiers(table, columns, field)}


def describe_volume_columns(table: RawTable, columns: Mapping[PriceField, str]) -> Iterator[Text]:
    """Say why one of several price columns is used, or warn that it may hold volume prices."""
    for field in MONEY_FIELDS:
        if field not in columns:
            continue
        tiers = _find_tiers(table, columns, field)
        used = tiers[0]
        best = _best_tier(table, tiers)
        if best != used:
            text = Text("Warning: “{heading}” may hold volume prices. For small quantities, use the column “{other}”.")
            yield text.filled(heading=used.heading, other=best.heading)
        elif (used.quantity or 1) > 1:
            text = Text("Warning: the prices in the column “{heading}” apply only from {n:piece|pieces}.")
            yield text.filled(heading=used.heading, n=used.quantity)
        elif len(tiers) > 1:
            text = Text("Of several price columns, “{heading}” is used, because it is for the smallest order quantity.")
            if any(tier.quantity is None for tier in tiers):
                text = Text("Of several price columns, the dearest, “{heading}”, is used. Others may be volume prices.")
            yield text.filled(heading=used.heading)


def _read_tier(heading: str) -> _Tier:
    """Divide a heading into its name and its order quantity.

    Examples
    --------
    >>> [_read_tier(text).quantity for text in ("Price 10+", "EK ab 1.000 Stk.", "Price <10", "Price 2", "Price 2027")]
    [10, 1000, 1, None, 1]
    """
    text = heading[: limits.HEADING_CHARACTERS].replace("_", " ").strip()
    if without_times(text) != text:  # “Price 36 months” and “EK ab 2027-02-01” name no quantity
        return _Tier(heading, heading.strip(), 1)
    name = _LETTER_OF_TIER.sub("", _NUMBER.sub(" ", text))
    name = TERM_PATTERNS["tier"].sub(" ", TERM_PATTERNS["pieces"].sub(" ", name))
    number = _NUMBER.search(text)
    if number is None:
        is_tier = _LETTER_OF_TIER.search(text) or TERM_PATTERNS["tier"].search(text)
        return _Tier(heading, name, None if is_tier else 1)
    if TERM_PATTERNS["up_to"].search(text[: number.start()]):
        return _Tier(heading, name, 1)
    if _SIGN_OF_QUANTITY.search(text) or TERM_PATTERNS["pieces"].search(_NUMBER.sub(" ", text)):
        return _Tier(heading, name, int(re.sub(r"\D", "", number[0])))
    return _Tier(heading, name, None)


def _find_tiers(table: RawTable, columns: Mapping[PriceField, str], field: PriceField) -> list[_Tier]:
    """Return a field's column, followed by the free columns that have the same price for other quantities."""
    used = _read_tier(columns[field])
    tiers = [used]
    for heading in dict.fromkeys(table.header):
        if heading in columns.values() or not heading.strip():
            continue
        tier = _read_tier(heading)
        if _is_same_price(used, tier, field) and _amounts(table, heading):
            tiers.append(tier)
    return tiers


def _is_same_price(used: _Tier, other: _Tier, field: PriceField) -> bool:
    if used.name == used.heading.strip() and other.name == other.heading.strip():
        return False
    if len(_currencies(used.heading) | _currencies(other.heading)) > 1:
        return False
    stem = split_unit(other.name).stem
    if stem and stem == split_unit(used.name).stem:
        return True
    if other.quantity is None or not _NUMBER.search(other.heading):
        return False
    (meaning,) = match_headings([other.name], PRICE_HEADINGS)
    return not stem or (meaning is not None and meaning.field == field)


def _currencies(heading: str) -> set[str]:
    return set(filter(None, map(currency_in_heading, split_words(heading))))


def _best_tier(table: RawTable, tiers: list[_Tier]) -> _Tier:
    if all(tier.quantity for tier in tiers):
        return min(tiers, key=lambda tier: tier.quantity or 1)
    # Only some products have volume prices, so columns are compared in the rows that they share.
    dearest = tiers[0]
    for tier in tiers[1:]:
        ours = _amounts(table, dearest.heading)
        theirs = _amounts(table, tier.heading)
        if sum(theirs[row] - ours[row] for row in ours.keys() & theirs.keys()) > 0:
            dearest = tier
    return dearest


def _amounts(table: RawTable, heading: str) -> dict[int, Decimal]:
    """Return the amounts in the first rows of a column, by the position of their row."""
    if heading not in table.header:
        return {}
    column = table.header.index(heading)
    amounts = {}
    for position, (_, cells) in enumerate(table.rows[:_SAMPLE_ROWS]):
        cell = cells[column] if column < len(cells) else ""
        if amount := parse_amount(without_currency(cell) if isinstance(cell, str) else cell):
            amounts[position] = amount
    return amounts
