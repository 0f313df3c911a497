"""Read parts catalogues: the bundled one, or the user's own, which replaces it."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path

from pydantic import TypeAdapter

from wizard.assets import Assets, folder
from wizard.model.catalogue import CATALOGUE_FORMAT, Catalogue, Part
from wizard.model.faults import FileFault
from wizard.model.text import Text
from wizard.persistence.faults import at, cut
from wizard.persistence.files import Kind, read_document, write_file
from wizard.persistence.settings import is_private

BUNDLED = "indicative-2026-11.json"

_CATALOGUE: Kind[Catalogue] = Kind(CATALOGUE_FORMAT, TypeAdapter(Catalogue), Catalogue)


def read_catalogue(path: Path) -> Catalogue:
    """Read a catalogue.

    Raises
    ------
    FileFault
        If the file is invalid, with one line per error.
    """
    catalogue = read_document(path, _CATALOGUE)
    if faults := list(_contradictions(catalogue)):
        raise FileFault(path, cut(faults))
    return catalogue


@cache
def bundled_catalogue() -> Catalogue:
    """Return the indicative catalogue bundled with the program."""
    return read_catalogue(folder(Assets.RESOURCES) / "catalogue" / BUNDLED)


def catalogue_of(own: Path | None) -> Catalogue:
    """Return the user's own catalogue, or the bundled one if there is none."""
    return bundled_catalogue() if own is None else read_catalogue(own)


def write_catalogue(catalogue: Catalogue, path: Path) -> None:
    """Write a catalogue, for example after importing a price list; the previous file is kept as ``.bak``.

    It contains purchase prices, so a new file is readable only by its owner until the permissions are changed.

    Raises
    ------
    SaveFault
        If it could not be written; the old file is unchanged.
    """
    data = catalogue.model_dump(mode="json", exclude_defaults=True)
    text = json.dumps({"format": CATALOGUE_FORMAT, **data}, ensure_ascii=False, indent=1) + "\n"
    write_file(path, text.encode("utf-8"), private=is_private(path) or not path.exists())


def _contradictions(catalogue: Catalogue) -> Iterator[Text]:
    """Yield the cross-field errors: duplicate ids, and prices that expire before their date."""
    groups = [
        (name, entries) for name in Catalogue.model_fields if isinstance(entries := getattr(catalogue, name), tuple)
    ]
    places: list[tuple[str, int, Part]] = [(name, n, part) for name, parts in groups for n, part in enumerate(parts)]
    times = Counter(part.id for _, _, part in places)
    for name, number, part in places:
        if times[part.id] > 1:
            yield at((name, number, "id"), Text('"{id}" occurs {n:time|times}', id=part.id, n=times[part.id]))
        if part.price.valid_until < part.price.date:
            yield at((name, number, "price", "valid_until"), Text("is earlier than the price date"))
