"""Article data from a price list: part numbers, and the real product sold for a generic part."""

from __future__ import annotations

from typing import Final

from wizard.model.imported.price_list import PriceRow
from wizard.model.parts.catalogue import PRODUCT_CLASS_PATTERN, Part, Subscription
from wizard.model.parts.counterparts import number_digest
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.reading.part_descriptions import describe_part, server_maker_of
from wizard.prices.reading.used_stock import with_used_mark

_MAX_USED_NAME_LENGTH: Final = 250
_NO_MAKER: Final = frozenset(
    {"generic", "generisch", "various", "diverse", "other", "sonstige", "unknown", "unbekannt", "oem", "noname", "ka"}
)
"""The letters of what lists put into the manufacturer column in place of a name, such as “No name” or “k. A.”."""


def normalise_name(name: str) -> str:
    """Normalise a name or part number for comparison."""
    return " ".join(name.casefold().replace("×", "x").split())


def is_different_product(part: Part, row: PriceRow) -> bool:
    """Return whether a row is for a different product than the one the part currently refers to."""
    if part.ean and part.ean.lstrip("0") == row.ean.lstrip("0"):
        return False
    if part.number and (number := _manufacturer_number(part, row)):
        return normalise_name(number) != normalise_name(part.number)
    return bool(part.ean and row.ean)


def article_fields(part: Part, row: PriceRow) -> dict[str, object]:
    """Return the part fields that a row changes; for a different product, the old product's details are reset."""
    different = is_different_product(part, row)
    number = _manufacturer_number(part, row)
    fields: dict[str, object] = {name: value for name, value in (("number", number), ("ean", row.ean)) if value}
    is_unnamed = different or (part.generic and not part.sold_as)
    if is_unnamed and _names_product(part, row, has_number=bool(fields)):
        fields["sold_as"] = product_name(row)
    return {"number": "", "ean": "", "sold_as": "", "includes": (), "warranty": "", **fields} if different else fields


def _names_product(part: Part, row: PriceRow, *, has_number: bool) -> bool:
    """Return whether a row names a real product, so that no document may name the class's example at its price."""
    if not row.text or isinstance(part, Subscription):
        return bool(row.text) and has_number and not repeats_name(part, row)
    has_maker = row.maker != part.vendor and bool(server_maker_in(row.maker))
    if repeats_name(part, row):
        return has_maker and bool(part.example) and not PRODUCT_CLASS_PATTERN.search(row.text)
    return has_number or has_maker or describe_part(row.text).kind is not None


def supplier_fields(part: Part, row: PriceRow) -> dict[str, object]:
    """Return the supplier's number for a part that another catalogue may list under another ID."""
    has_only_supplier_number = row.part not in ("", part.id, row.maker_number, row.ean)
    if not has_only_supplier_number or part.id in bundled_catalogue().parts:
        return {}
    return {"supplier_digest": number_digest(row.part)}


def repeats_name(part: Part, row: PriceRow) -> bool:
    """Return whether a row describes a part with its own name, as a list exported from the catalogue does."""
    is_class = PRODUCT_CLASS_PATTERN.search(part.name) and PRODUCT_CLASS_PATTERN.search(row.text)
    return bool(is_class) or (not part.class_id and normalise_name(row.text).endswith(normalise_name(part.name)))


def product_name(row: PriceRow) -> str:
    """Return a row's description, with its manufacturer and the condition of a used product."""
    # “Aruba Instant On” already names the manufacturer “HPE Aruba”.
    starts_with_brand = row.maker.casefold().split()[-1:] == row.text.casefold().split()[:1]
    is_named = starts_with_brand or normalise_name(row.maker) in normalise_name(row.text)
    name = row.text if is_named else f"{row.maker} {row.text}"
    if row.used_mark:  # A long name is shortened, which must not cut off the condition.
        name = with_used_mark(name[:_MAX_USED_NAME_LENGTH], row.used_mark) if name.strip() else row.part
    return name


def server_maker_in(cell: str) -> str:
    """Return the manufacturer that a server's Manufacturer cell names; an unknown one keeps its name."""
    if (known := server_maker_of(cell)) is not None:
        return known
    letters = "".join(filter(str.isalpha, cell.casefold()))
    # A slash separates the manufacturers of a class, as in “Dell/HPE”, or is part of “n/a”.
    if not letters or letters in _NO_MAKER or "/" in cell:
        return ""
    return " ".join(cell.split())


def _manufacturer_number(part: Part, row: PriceRow) -> str:
    """Return the manufacturer's number, ignoring the part id that lists exported from the catalogue put there."""
    return "" if row.maker_number == part.id else row.maker_number


def row_key(row: PriceRow) -> str:
    """Return what a mapping knows a row by."""
    return row.part or row.text


def with_part_fields(part: Part, **changes: object) -> Part:
    """Return a revalidated copy of a part with some fields changed.

    Raises
    ------
    ValidationError
        If a value is invalid.
    """
    fields = {name: getattr(part, name) for name in type(part).model_fields}
    return type(part).model_validate({**fields, **changes})
