"""Read parts catalogues: the bundled one, or the user's own, which replaces it."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Iterator
from decimal import Decimal
from functools import cache
from pathlib import Path
from statistics import median

from pydantic import TypeAdapter, ValidationError

from wizard.assets import AssetKind, asset_folder
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.parts.catalogue import CATALOGUE_FORMAT, NO_PRICE, Catalogue, Part
from wizard.model.results.conversion import convert_price
from wizard.model.sales.saved_items import item_of
from wizard.model.values.faults import FileFault
from wizard.model.values.money import to_cents
from wizard.model.values.text import Text
from wizard.paths import check_path
from wizard.persistence.earlier_suppliers import with_named_suppliers
from wizard.persistence.faults import describe_validation_errors, truncate_faults, with_location
from wizard.persistence.files import DocumentType, read_bytes, read_document, write_file
from wizard.persistence.server_corrections import bundled_corrections, with_corrections
from wizard.persistence.settings import is_in_config_folder
from wizard.persistence.versions import StoredVersion, content_version

BUNDLED_CATALOGUE_FILE = "indicative-2026-11.json"

_CATALOGUE: DocumentType[Catalogue] = DocumentType(CATALOGUE_FORMAT, TypeAdapter(Catalogue), Catalogue)


def read_catalogue(path: Path) -> Catalogue:
    """Read a catalogue.

    Raises
    ------
    FileFault
        If the file is invalid, with one line per error.
    """
    catalogue = read_document(path, _CATALOGUE)
    if faults := [*_check_consistency(catalogue), *_check_articles(catalogue)]:
        raise FileFault(path, truncate_faults(faults))
    return with_named_suppliers(catalogue)


@cache
def bundled_catalogue() -> Catalogue:
    """Return the indicative catalogue bundled with the program."""
    return read_catalogue(asset_folder(AssetKind.RESOURCES) / "catalogue" / BUNDLED_CATALOGUE_FILE)


def catalogue_of(own: Path | None) -> Catalogue:
    """Return the user's own catalogue, or the bundled one if there is none."""
    if own is None:
        return bundled_catalogue()
    catalogue = with_corrections(read_catalogue(own), bundled_catalogue(), bundled_corrections())
    return catalogue if catalogue.price_levels else with_price_levels(catalogue)


def with_price_levels(catalogue: Catalogue) -> Catalogue:
    """Return a catalogue whose price levels follow its present prices. The median ignores a single odd price."""
    levels = {}
    for name, parts in catalogue.groups.items():
        ratios = list(_ratios_to_examples(parts, catalogue))
        if ratios:
            levels[name] = to_cents(median(ratios))
    return catalogue if levels == catalogue.price_levels else catalogue.model_copy(update={"price_levels": levels})


def _ratios_to_examples(parts: Iterable[Part], catalogue: Catalogue) -> Iterator[Decimal]:
    """Yield the ratio of each own price to the bundled price of its class."""
    bundled = bundled_catalogue()
    for part in filter(catalogue.is_listed_by_vendor, parts):
        example = bundled.parts.get(part.class_id or part.id)
        if example is None or not example.price.net:
            continue
        example_price = example.price.model_copy(update={"currency": bundled.currency})
        example_net = convert_price(example_price, catalogue).net
        yield convert_price(part.price, catalogue).net / example_net


def read_catalogue_for_editing(own: Path | None) -> tuple[Catalogue, StoredVersion | None]:
    """Return the user's catalogue with the version that a save may replace; the bundled one has none."""
    if own is None:
        return bundled_catalogue(), None
    # The version comes first, so that a save by someone else in between is detected as a conflict later.
    origin = StoredVersion(own, content_version(read_bytes(own)))
    return catalogue_of(own), origin


def write_catalogue(catalogue: Catalogue, path: Path, instead_of: str | None = None) -> str:
    """Write a catalogue and return its version; the previous file is kept as ``.bak``.

    With ``instead_of``, only that version of the file is replaced; an empty string means that no file may exist.
    The price levels are renewed. The file contains purchase prices, so a new one is readable only by its owner until
    the permissions are changed.

    Raises
    ------
    OtherVersionFault
        If the existing file has another version.
    SaveFault
        If it could not be written; the old file is unchanged.
    """
    data = with_price_levels(catalogue).model_dump(mode="json", exclude_defaults=True)
    text = json.dumps({"format": CATALOGUE_FORMAT, **data}, ensure_ascii=False, indent=1) + "\n"
    content = text.encode("utf-8")
    is_private = is_in_config_folder(path) or check_path(path).is_missing
    write_file(path, content, private=is_private, expected_version=instead_of)
    return content_version(content)


def _check_articles(catalogue: Catalogue) -> Iterator[Text]:
    for number, article in enumerate(catalogue.articles):
        try:
            item_of(article)
        except ValidationError as error:
            for fault in describe_validation_errors(error, OwnPosition):
                yield with_location(("articles", number, "item"), fault)


def _check_consistency(catalogue: Catalogue) -> Iterator[Text]:
    """Yield the cross-field errors: duplicate ids, and prices that expire before their date."""
    groups = [
        (name, entries) for name in Catalogue.model_fields if isinstance(entries := getattr(catalogue, name), tuple)
    ]
    located: list[tuple[str, int, Part]] = [(name, n, part) for name, parts in groups for n, part in enumerate(parts)]
    id_counts = Counter(part.id for _, _, part in located)
    for name, number, part in located:
        if id_counts[part.id] > 1:
            yield with_location(
                (name, number, "id"), Text('"{id}" occurs {n:time|times}', id=part.id, n=id_counts[part.id])
            )
        if part.price is NO_PRICE:
            yield with_location((name, number, "price"), Text("is missing"))
        if part.price.valid_until < part.price.date:
            yield with_location((name, number, "price", "valid_until"), Text("is earlier than the price date"))
