"""The parts that a price list describes, and for which the catalogue has no class."""

from __future__ import annotations

import zlib
from collections import Counter
from collections.abc import Container, Iterable
from functools import cached_property
from typing import Final, get_args

from wizard.model.imported.price_list import PriceRow
from wizard.model.parts.catalogue import NO_PRICE, Catalogue, Connector, DriveForm, Licence, Part
from wizard.model.parts.part_description import PartDescription
from wizard.model.parts.price_mapping import PriceMapping
from wizard.prices.parts.articles import product_name, row_key, server_maker_in
from wizard.prices.parts.described_parts import most_similar, sketch_as, sketch_without_class, with_ocp_slots
from wizard.prices.parts.part_sketches import PartSketch, parse_answers
from wizard.prices.parts.products import part_id_from
from wizard.prices.reading.licences_and_ups import describe_licence
from wizard.prices.reading.part_descriptions import describe_part

NEW_PART: Final = "new-part"
"""Stands for the class of a row that has none."""
DEFINING_ATTRIBUTES: Final = {
    "cpu": "model",
    "memory": "gigabytes",
    "ssd": "gigabytes",
    "hdd": "gigabytes",
    "boot-mirror": "kind",
    "nic": "gbps",
    "host-adapter": "connector",
    "controller": "mode",
    "switch": "ports",
    "cable": "cable",
    "server": "kind",
}
"""What a row must state to be a part. Lists and configurators also have settings, such as “No RAID for SSDs”."""


def is_single_part(described: PartDescription) -> bool:
    """Return whether a description is that of one server part, of a type that a catalogue can hold."""
    if (
        described.kind is None
        or described.unsuitable
        or getattr(described, DEFINING_ATTRIBUTES[described.kind]) is None
    ):
        return False
    is_drive = described.kind in ("ssd", "hdd")
    return not (
        described.is_configured
        or described.pieces > 1
        or described.slot == "proprietary"
        or described.cable == "fibre"
        or described.connector not in (None, *get_args(Connector))
        or (is_drive and described.form not in (None, "m.2", "edsff", *get_args(DriveForm)))
        or (described.form == "m.2" and described.interface == "sata")
        or (described.mode == "raid" and described.cache == "none")
    )


class NewParts:
    """Sketches the new parts among some rows."""

    def __init__(self, catalogue: Catalogue, mapping: PriceMapping, rows: Iterable[PriceRow]) -> None:
        self._catalogue = catalogue
        self._mapping = mapping
        sketches = ((row.number, sketch_row(row, catalogue, mapping.kinds.get(row_key(row)))) for row in rows)
        self._sketches = {number: sketch for number, sketch in sketches if sketch is not None}

    def described(self, row: PriceRow) -> PartSketch | None:
        """Return a row's part as the list describes it; None if it is no part."""
        return self._sketches.get(row.number)

    def completed(self, row: PriceRow) -> PartSketch:
        """Return a row's part with the user's answers; a text is read as the field requires.

        Raises
        ------
        InputFault
            If a text is no value of its field.
        """
        sketch = self._sketches[row.number]
        answers = self._mapping.part_data.get(row_key(row), {})
        values = parse_answers(sketch.model, answers, row_key(row))
        return sketch.with_answers(values) if values else sketch

    @cached_property
    def _server_values(self) -> dict[str, set[str]]:
        """The processor families and memory types that any server takes, be it in the catalogue or in the list."""
        sketches = (sketch.values for sketch in self._sketches.values() if sketch.group == "platforms")
        servers = [*map(dict, self._catalogue.platforms), *sketches]
        return {
            "cpus": {family for server in servers for family in server.get("cpu_families", ())},
            "memory": {server.get("memory_type", "") for server in servers},
        }

    def could_be_used(self, row: PriceRow) -> bool:
        """Return whether a design could use a row's part, so that its missing data is worth a question."""
        if row_key(row) in self._mapping.kinds:
            return True
        sketch = self._sketches[row.number]
        if sketch.group == "cpus":
            return sketch.values.get("family") in self._server_values["cpus"]
        if sketch.group == "memory":
            described = describe_part(row.text, row.maker)
            words = {word for word in (described.generation, described.module) if word}
            return any(words <= set(name.split()) for name in self._server_values["memory"])
        return True

    def part(self, row: PriceRow, taken: Container[str]) -> Part:
        """Return a complete row's part, with the price of the most similar part to judge its own by."""
        sketch = self.completed(row)
        part_id = sketch_id(sketch)
        if part_id in taken or part_id in self._catalogue.parts:
            part_id += f"-{zlib.crc32(row_key(row).encode()):08x}"
        similar: Part | None = None
        if sketch.group == "platforms":
            similar = self._typical_server(sketch.values["cpu_families"])
        elif sketch.group != "licences" and row_key(row) not in self._mapping.kinds:
            similar = most_similar(describe_part(row.text, row.maker), self._catalogue)
        return sketch.with_values({"price": similar.price if similar else NO_PRICE}).build(part_id)

    @cached_property
    def _licence_counts(self) -> Counter[str]:
        """The number of different licences of each edition, be they in the catalogue or in the list."""
        sketches = (sketch.values for sketch in self._sketches.values() if sketch.group == "licences")
        licences = [*(dict(part) for part in self._catalogue.licences if part.available), *sketches]
        products = {(values.get("edition", ""), values.get("number") or values["name"]) for values in licences}
        return Counter(edition for edition, _ in products)

    def has_rival(self, licence: Licence) -> bool:
        """Return whether the catalogue or the list has another licence of the same edition."""
        return self._licence_counts[licence.edition] > 1

    def _typical_server(self, families: Iterable[str]) -> Part | None:
        """Return the server with the median price among those for the same processors, or else among all."""
        servers = sorted(self._catalogue.platforms, key=lambda server: server.price.net)
        alike = [server for server in servers if set(families) & set(server.cpu_families)] or servers
        return alike[len(alike) // 2] if alike else None


def sketch_id(sketch: PartSketch) -> str:
    """Return an id for a complete sketch, which another part may have already."""
    values = sketch.values
    if sketch.group == "licences":  # A bill tells its licences apart by the beginning of their ids.
        return part_id_from(f"{values['edition']} {values['cores']} {values.get('number', '')}")
    return part_id_from(values["name"])


def sketch_row(row: PriceRow, catalogue: Catalogue, group: str | None = None) -> PartSketch | None:
    """Return the part that a row describes, with its article data; None if it is none.

    With ``group``, the user has said which list of the catalogue the part belongs to.
    """
    described = describe_part(row.text, row.maker)
    licence = describe_licence(row.text) if group in (None, "licences") else None
    if licence is not None:
        identity = {"vendor": row.maker.strip() or "Microsoft", "name": " ".join(row.text.split())[:300]}
        sketch = PartSketch("licences", identity | licence._asdict())
    elif group is not None:
        sketch = sketch_as(group, row.text or row.part, catalogue, row.maker.strip())
    elif row.problem is None and is_single_part(described):
        sketch = sketch_without_class(described, row.text, catalogue, row.maker.strip())
    else:
        return None
    if sketch.group == "platforms" and not sketch.values.get("server_maker"):
        sketch = sketch.with_values({"server_maker": server_maker_in(row.maker) or None})
    if sketch.group == "platforms":
        sketch = with_ocp_slots(sketch, row.text, catalogue)
    suggested = tuple(name for name in sketch.doubtful if name in sketch.values)
    article = {"number": row.maker_number or None, "ean": row.ean or None, "sold_as": product_name(row)[:300]}
    return sketch.with_values({**article, "assumed": (*sketch.values.get("assumed", ()), *suggested)})
