"""Give a supplier to each price list that a release up to 0.13.0 stored under its headings."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from pathlib import PurePath

from wizard.model.parts.catalogue import Catalogue, Part
from wizard.model.parts.price_mapping import PriceMapping, unused_supplier_name


def with_named_suppliers(catalogue: Catalogue) -> Catalogue:
    """Return a catalogue in which each stored list is that of one supplier, named after its file."""
    named = [mapping for mapping in catalogue.price_lists if mapping.supplier]
    if len(named) == len(catalogue.price_lists):
        return catalogue
    mappings = []
    for mapping in map(_with_later_fields, catalogue.price_lists):
        if mapping.supplier:
            mappings.append(mapping)
            continue
        parts = _last_priced_parts(mapping, catalogue, named)
        supplier = unused_supplier_name(_file_of(mapping, parts), named)
        aliases = {part_id: number for number, part_id in (*mapping.accepted.items(), *mapping.aliases.items())}
        supplied = {part.id: _article_number(part, aliases.get(part.id, "")) for part in parts}
        named.append(mapping.model_copy(update={"supplier": supplier, "supplied": supplied}))
        mappings.append(named[-1])
    return catalogue.model_copy(update={"price_lists": mappings})


def _with_later_fields(mapping: PriceMapping) -> PriceMapping:
    """Release 0.4.0 listed only the parts with an alias, and the stored rows had no columns of their own."""
    listed = tuple(dict.fromkeys((*mapping.listed, *mapping.aliases.values())))
    source = mapping.row_source
    if source is not None and not source.columns:
        source = source.model_copy(update={"columns": mapping.columns})
    return mapping.model_copy(update={"listed": listed, "row_source": source})


def _last_priced_parts(mapping: PriceMapping, catalogue: Catalogue, newer: Iterable[PriceMapping]) -> list[Part]:
    """Return the parts of a list, except those whose price comes from another stored list."""
    taken = {part_id for other in newer for part_id in other.supplied}
    other_files = {other.row_source.file for other in catalogue.price_lists if other.row_source is not None}
    if mapping.row_source is not None:
        other_files.discard(mapping.row_source.file)
    parts = (catalogue.parts.get(part_id) for part_id in mapping.listed if part_id not in taken)
    return [part for part in parts if part is not None and _source_file(part) not in other_files]


def _source_file(part: Part) -> str:
    """An imported price has a source such as “list.csv” or “list.csv, 100101”."""
    return part.price.source.partition(", ")[0]


def _file_of(mapping: PriceMapping, parts: Iterable[Part]) -> str:
    if mapping.row_source is not None:
        return mapping.row_source.file
    files = Counter(file for file in map(_source_file, parts) if PurePath(file).suffix)
    return max(files, key=files.__getitem__, default="")


def _article_number(part: Part, alias: str) -> str:
    file, _, number = part.price.source.rpartition(", ")
    if PurePath(file).suffix:
        return number
    return alias or part.number
