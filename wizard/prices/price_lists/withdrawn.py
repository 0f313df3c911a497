"""The vendor's parts that a supplier's new list no longer has."""

from __future__ import annotations

from collections.abc import Sequence, Set

from wizard.model.imported.price_list import PriceRow
from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.catalogue import Catalogue, Part
from wizard.model.parts.counterparts import number_digest
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import Text
from wizard.prices.parts.articles import normalise_name, with_part_fields
from wizard.prices.reading.used_stock import with_used_mark


def missing_parts(catalogue: Catalogue, mapping: PriceMapping, mentioned: Set[str]) -> tuple[Part, ...]:
    """Return the parts on sale that earlier lists of this layout priced, and that neither it nor another list has."""
    earlier = _earlier_list(catalogue, mapping)
    elsewhere = {part_id for other in catalogue.price_lists if other is not earlier for part_id in other.listed}
    missing = (part_id for part_id in earlier.listed if part_id not in mentioned and part_id not in elsewhere)
    parts = (catalogue.parts.get(part_id) for part_id in missing)
    return tuple(part for part in parts if part is not None and part.available and part.price.is_own)


def parts_marked_as_used(missing: Sequence[Part], rows: Sequence[PriceRow], mapping: PriceMapping) -> list[Part]:
    """Return the missing parts that the list now has as used products. Earlier releases imported those as new."""
    numbers = set()
    for row in rows:
        if row.used_mark:
            mark = with_used_mark("", row.used_mark)
            numbers |= {normalise_name(key.removesuffix(mark)) for key in (row.part, row.supplier_number) if key}
    aliased = {part_id for key, part_id in mapping.aliases.items() if normalise_name(key) in numbers}
    digests = set(map(number_digest, numbers))
    return [
        part
        for part in missing
        if part.id in aliased or normalise_name(part.number) in numbers or part.supplier_digest in digests
    ]


def _earlier_list(catalogue: Catalogue, mapping: PriceMapping) -> PriceMapping:
    return next((other for other in catalogue.price_lists if other.headings == mapping.headings), PriceMapping())


def with_listed_parts(
    catalogue: Catalogue, mapping: PriceMapping, priced: Sequence[str], gone: Sequence[Part]
) -> Catalogue:
    """Return a catalogue that remembers a list. The parts that are gone are withdrawn until they are back."""
    earlier = _earlier_list(catalogue, mapping)
    returned = set(earlier.withdrawn).intersection(priced)
    leaving = [part.id for part in gone]
    withdrawn = (*(part_id for part_id in earlier.withdrawn if part_id not in returned), *leaving)
    listed = tuple(dict.fromkeys((*earlier.listed, *priced)))
    catalogue = catalogue.with_price_list(mapping.model_copy(update={"listed": listed, "withdrawn": withdrawn}))
    availability = dict.fromkeys(returned, True) | dict.fromkeys(leaving, False)
    if not availability:
        return catalogue

    def updated(part: Part) -> Part:
        return with_part_fields(part, available=availability[part.id]) if part.id in availability else part

    return catalogue.replaced({name: tuple(map(updated, parts)) for name, parts in catalogue.groups.items()})


def describe_missing(parts: Sequence[Part]) -> Text | None:
    """Return the names of the parts that a list no longer has."""
    if not parts:
        return None
    names = abbreviate_names([(part.sold_as or part.full_name)[:60] for part in parts])
    return Text("{n:part is|parts are} no longer in the list: {names}", n=len(parts), names=names)


def describe_marked_as_used(parts: Sequence[Part]) -> Text | None:
    """Return the names of the parts that are withdrawn because they are not new."""
    if not parts:
        return None
    text = Text("These parts were imported as new, but the list marks them as used, so they are withdrawn: {names}")
    return text.filled(names=abbreviate_names([part.full_name[:60] for part in parts]))
