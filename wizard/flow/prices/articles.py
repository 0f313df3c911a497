"""Article data from a price list: part numbers, and the real product sold for a generic part."""

from __future__ import annotations

from wizard.model.catalogue import CLASS, Part
from wizard.model.price_list import PriceRow


def folded(name: str) -> str:
    """Normalise a name or part number for comparison."""
    return " ".join(name.casefold().replace("×", "x").split())


def is_another(part: Part, row: PriceRow) -> bool:
    """Return whether a row is for a different product than the one the part currently refers to."""
    if part.ean and part.ean.lstrip("0") == row.ean.lstrip("0"):
        return False
    if part.number and (number := _number(part, row)):
        return folded(number) != folded(part.number)
    return bool(part.ean and row.ean)


def article_fields(part: Part, row: PriceRow) -> dict[str, object]:
    """Return the part fields that a row changes; for a different product, the old product's details are reset."""
    another, number = is_another(part, row), _number(part, row)
    fields: dict[str, object] = {name: said for name, said in (("number", number), ("ean", row.ean)) if said}
    repeats = folded(row.text).endswith(folded(part.name)) or (CLASS.search(part.name) and CLASS.search(row.text))
    if fields and row.text and not repeats and (another or (part.generic and not part.sold_as)):
        fields["sold_as"] = row.text if folded(row.maker) in folded(row.text) else f"{row.maker} {row.text}"
    return {"number": "", "ean": "", "sold_as": "", "includes": (), "warranty": "", **fields} if another else fields


def _number(part: Part, row: PriceRow) -> str:
    """Return the manufacturer's number, ignoring the part id that lists exported from the catalogue put there."""
    return "" if row.maker_number == part.id else row.maker_number
