"""The vendor's parts that a supplier's new list no longer has."""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Set

from wizard.model.imported.price_list import PriceRow
from wizard.model.labels.names import abbreviate_names, short_part_name
from wizard.model.parts.catalogue import Catalogue, Part
from wizard.model.parts.counterparts import number_digest
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import Text
from wizard.prices.parts.articles import normalise_name, with_part_fields
from wizard.prices.reading.used_stock import with_used_mark


def missing_parts(catalogue: Catalogue, mapping: PriceMapping, mentioned: Set[str]) -> tuple[Part, ...]:
    """Return the parts on sale that this supplier priced earlier, and that no supplier lists any more."""
    earlier = _earlier_list(catalogue, mapping)
    others = (other for other in catalogue.price_lists if other is not earlier)
    elsewhere = {part_id for other in others for part_id in set(other.listed).difference(other.withdrawn)}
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
    return catalogue.list_of(mapping.supplier) or PriceMapping()


def with_listed_parts(
    catalogue: Catalogue, mapping: PriceMapping, priced: Mapping[str, str], mentioned: Set[str], gone: Sequence[Part]
) -> Catalogue:
    """Return a catalogue that remembers a list. The parts that are gone are withdrawn until any supplier has them.

    ``priced`` has the supplier's article number of each part that the list has priced.
    """
    earlier = _earlier_list(catalogue, mapping)
    returned = {part_id for other in catalogue.price_lists for part_id in other.withdrawn if part_id in priced}
    leaving = [part.id for part in gone]
    withdrawn = (*(part_id for part_id in earlier.withdrawn if part_id not in returned), *leaving)
    listed = tuple(dict.fromkeys((*earlier.listed, *priced)))
    if mapping.is_complete:
        # A part that stays on sale for another supplier's sake must go once that supplier drops it too.
        still_listed = {*mentioned, *withdrawn}
        listed = tuple(part_id for part_id in listed if part_id in still_listed)
    parts = {"listed": listed, "withdrawn": withdrawn, "supplied": {**earlier.supplied, **priced}}
    others = [_without_parts(other, priced.keys()) for other in catalogue.price_lists if other is not earlier]
    catalogue = catalogue.model_copy(update={"price_lists": [mapping.for_saving().model_copy(update=parts), *others]})
    availability = dict.fromkeys(returned, True) | dict.fromkeys(leaving, False)
    if not availability:
        return catalogue

    def updated(part: Part) -> Part:
        return with_part_fields(part, available=availability[part.id]) if part.id in availability else part

    return catalogue.replaced({name: tuple(map(updated, parts)) for name, parts in catalogue.groups.items()})


def _without_parts(mapping: PriceMapping, repriced: Set[str]) -> PriceMapping:
    """Return a supplier's list after another supplier has priced some parts."""
    supplied = {part_id: number for part_id, number in mapping.supplied.items() if part_id not in repriced}
    withdrawn = tuple(part_id for part_id in mapping.withdrawn if part_id not in repriced)
    return mapping.model_copy(update={"supplied": supplied, "withdrawn": withdrawn})


def describe_missing(parts: Sequence[Part]) -> Text | None:
    """Return the names of the parts that a list no longer has."""
    if not parts:
        return None
    names = abbreviate_names([short_part_name(part, with_vendor=True)[:60] for part in parts])
    return Text("{n:part is|parts are} no longer in the list: {names}", n=len(parts), names=names)


def describe_marked_as_used(parts: Sequence[Part]) -> Text | None:
    """Return the names of the parts that are withdrawn because they are not new."""
    if not parts:
        return None
    text = Text("These parts were imported as new, but the list marks them as used, so they are withdrawn: {names}")
    return text.filled(names=abbreviate_names([short_part_name(part, with_vendor=True)[:60] for part in parts]))
