"""The product that a price list row describes: what the row states, and the rest from the class that it matches."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final, get_args

from wizard.model.imported.price_list import PriceRow
from wizard.model.parts.article import ACCESSORY_LABELS, AccessoryKind
from wizard.model.parts.catalogue import (
    OPTION_TYPES,
    PRODUCT_CLASS_PATTERN,
    Adapter,
    BootDevice,
    Catalogue,
    Controller,
    Cpu,
    Drive,
    MemoryModule,
    Part,
    Platform,
    ServerAccessory,
    Switch,
    Ups,
)
from wizard.model.parts.part_description import PartDescription
from wizard.model.values.text import ENGLISH, Text
from wizard.prices.parts.articles import normalise_name, product_name, repeats_name, server_maker_in
from wizard.prices.parts.part_matching import (
    KIND_LABELS,
    PartMatcher,
    contradictions,
    describe_row,
    named_product,
    names_model_of,
)
from wizard.prices.parts.servers import bays_of_product
from wizard.prices.parts.ups_products import nearest_ups, stated_ups_fields
from wizard.prices.reading.licences_and_ups import describe_licence
from wizard.prices.reading.part_descriptions import describe_part, server_maker_of

ACCESSORY_CLASSES: Final[Mapping[str, ServerAccessory]] = {
    f"server-{kind}": ServerAccessory(
        id=f"server-{kind}", vendor="generic", name=ACCESSORY_LABELS[kind].render(ENGLISH), kind=kind
    )
    for kind in get_args(AccessoryKind)
}
"""The classes of accessories. They have no example price, so no catalogue lists them."""
_POWER: Final = ("typical_watts", "maximum_watts")
_FROM_CLASS: Final[Mapping[type[Part], tuple[str, ...]]] = {
    MemoryModule: ("mts", *_POWER),
    Drive: ("form", "dwpd", "power_loss_protection", "read_iops", "write_iops", "read_mb_s", "write_mb_s", *_POWER),
    BootDevice: _POWER,
    Adapter: ("slots", "lanes", *_POWER),
    Controller: ("slots", "interfaces", "lanes", *_POWER),
    Platform: ("bays",),
}
"""The fields in which the products of a class differ. A match has already compared the others."""
_FROM_GENERIC_CLASS: Final[Mapping[type[Part], tuple[str, ...]]] = {
    Platform: ("dimm_slots", "maximum_memory", "pcie_slots", "ocp_slots", "maximum_cpu_watts", "board_watts"),
    Switch: ("mlag", *_POWER),
}
_ACCESSORY_DATA: Final = {"supplies": ("watts",), "drive-cage": ("bays", "form")}
_MAX_ID_LENGTH: Final = 48
_MAX_NAME_LENGTH: Final = 300


def part_id_from(name: str) -> str:
    """Return an id that is made of the words of a name."""
    return "-".join(re.findall(r"[a-z0-9]+(?:\.[0-9]+)?", name.casefold()))[:_MAX_ID_LENGTH].strip("-") or "part"


def product_classes(catalogue: Catalogue) -> Catalogue:
    """Return the classes to which a row can be assigned, including those of the accessories."""
    groups = {name: tuple(part for part in parts if not part.class_id) for name, parts in catalogue.groups.items()}
    groups["licences"] = ()  # Each has its own edition and cores, so none is the class of another.
    return catalogue.model_copy(update={**groups, "accessories": tuple(ACCESSORY_CLASSES.values())})


class ClassMatcher:
    """Proposes a class of one catalogue for each described product."""

    def __init__(self, catalogue: Catalogue) -> None:
        self.classes = product_classes(catalogue)
        self._matcher = PartMatcher(self.classes)

    def is_model_name(self, number: str) -> bool:
        """Return whether a part number is the model name of a server, switch or card."""
        return self._matcher.kind_of_model(number) is not None

    def class_of_row(self, row: PriceRow) -> Part | None:
        """Return the class of a row's product. A model's name as its part number makes up for a short description."""
        if describe_licence(row.text) is not None:
            return None
        if (ups := nearest_ups(row.text, self.classes)) is not None:
            return ups
        described = describe_row(row.text, row.maker, row.part, self._matcher.kind_of_model(row.part))
        return self.class_of(described, row.part)

    def class_of(self, described: PartDescription, number: str = "") -> Part | None:
        """Return the class of a product, if the catalogue has it. Its part number may name the model."""
        if described.accessory is not None and described.unsuitable in (None, "accessory", "service"):
            return ACCESSORY_CLASSES[f"server-{described.accessory}"]
        matching = self._matcher.matching_parts(described, number)
        return next(iter(matching), None) or named_product(described, self.classes)


def class_contradictions(part: Part, row: PriceRow) -> tuple[Text, ...]:
    """Return why a row cannot be a product of a class; empty if nothing that it states speaks against it."""
    if not isinstance(part, ServerAccessory):
        return contradictions(part, row.text, row.maker, row.part)
    described = describe_part(row.text, row.maker)
    if described.accessory is not None:
        theirs = ACCESSORY_LABELS[described.accessory] if described.accessory != part.kind else None
    else:
        theirs = KIND_LABELS[described.kind] if described.kind and not described.unsuitable else None
    text = Text("the row is {theirs}, the part {ours}", theirs=theirs or "", ours=ACCESSORY_LABELS[part.kind])
    return (text,) if theirs else ()


def stated_fields(part: Part, row: PriceRow, *, narrows_slots: bool) -> dict[str, Any]:
    """Return the fields of a part that a row states, and which of the others are assumed.

    With ``narrows_slots``, a card whose row names no slot counts as a PCIe card instead of keeping the part's slots.
    """
    if not isinstance(part, ServerAccessory) and (repeats_name(part, row) or not row.text):
        if isinstance(part, Platform):
            return _fields_of_named_server(part, row)
        own_words = normalise_name(f"{row.maker} {row.text}").removesuffix(normalise_name(part.name))
        is_exported = row.maker == part.vendor or bool(PRODUCT_CLASS_PATTERN.search(row.text))
        maker = None if is_exported or not isinstance(part, OPTION_TYPES) else server_maker_of(own_words)
        return {"server_maker": maker} if maker else {}
    if isinstance(part, Ups):
        return stated_ups_fields(part, row.text)
    described = describe_part(row.text, row.maker)
    fields: dict[str, Any] = {}
    if isinstance(part, OPTION_TYPES):
        fields = {"server_maker": described.server_maker or "", "server_models": described.server_models}
    if isinstance(part, ServerAccessory):
        return fields | _accessory_fields(part, described)
    if isinstance(part, Platform):
        fields["needs_drive_cage"] = described.is_built_to_order
        fields["server_maker"] = stated_server_maker(part, row)
        if part.generic:  # A class is ordered with its onboard ports. Nothing says that this product has them.
            fields["onboard_ports"] = ()
    stated = _stated_data(part, described)
    if isinstance(part, Platform):
        fields["bays"], is_stated = bays_of_product(part, row.text)
        if is_stated:
            stated["bays"] = fields["bays"]
            fields["estimated"] = tuple(value for value in part.estimated if value not in ("bays", "nvme_bays"))
    if narrows_slots and isinstance(part, Adapter | Controller):
        fields["slots"] = ("pcie",)
    variable = (*_FROM_CLASS.get(type(part), ()), *(_FROM_GENERIC_CLASS.get(type(part), ()) if part.generic else ()))
    assumed = (name for name in variable if name not in stated and getattr(part, name) is not None)
    return fields | stated | {"assumed": tuple(assumed)}


def _fields_of_named_server(server: Platform, row: PriceRow) -> dict[str, Any]:
    """A model is sold with different bays, so its name alone does not state them."""
    fields: dict[str, Any] = {"server_maker": stated_server_maker(server, row)}
    is_exported = row.part == server.id
    if row.text and not is_exported and describe_part(row.text, row.maker).bays is None:
        fields["assumed"] = tuple(dict.fromkeys((*server.assumed, "bays")))
    return fields


def stated_server_maker(server: Platform, row: PriceRow) -> str:
    """Return the manufacturer that a row states for a class of servers; a specific model has its own."""
    if not server.generic:
        return ""
    if repeats_name(server, row):
        # The name of a class lists examples, and a list exported from the catalogue repeats the class's vendor.
        return "" if row.maker == server.vendor else server_maker_in(row.maker)
    return describe_part(row.text, row.maker).server_maker or server_maker_in(row.maker)


def _stated_data(part: Part, described: PartDescription) -> dict[str, Any]:
    def is_stated(name: str) -> bool:
        return getattr(described, name) is not None and name not in described.inferred

    match part:
        case MemoryModule() if is_stated("mts"):
            return {"mts": described.mts}
        case Adapter() | Controller() if is_stated("slot") and described.slot in ("pcie", "ocp"):
            return {"slots": (described.slot,)}
        case Drive() if is_stated("form") and described.form in ("2.5in", "3.5in"):
            return {"form": described.form}
    return {}


def _accessory_fields(part: ServerAccessory, described: PartDescription) -> dict[str, Any]:
    form = described.form if described.form in ("2.5in", "3.5in") else None
    known = {"watts": described.watts, "bays": described.bays, "form": form}
    data = {name: known[name] for name in _ACCESSORY_DATA.get(part.kind, ())}
    fields: dict[str, Any] = {**data, "assumed": tuple(name for name, value in data.items() if value is None)}
    if part.kind == "drive-cage" and described.interface is not None:
        fields["interfaces"] = ("nvme",) if described.interface == "nvme" else ("sata", "sas")
    return fields | {"pieces": described.pieces}


def can_stand_for_class(part: Part, row: PriceRow) -> bool:
    """Return whether a row's product fits the same servers as its class, and has the same data."""
    if part.id in ACCESSORY_CLASSES:
        return False
    if isinstance(part, Platform):
        return bool(stated_fields(part, row, narrows_slots=True).get("bays", part.bays) == part.bays)
    if isinstance(part, Ups):  # The example stays, since it may be the only one that is large enough.
        return not stated_fields(part, row, narrows_slots=True)
    if not isinstance(part, OPTION_TYPES):
        return True
    fields = stated_fields(part, row, narrows_slots=True)
    is_same = all(getattr(part, name) == value for name, value in fields.items() if name != "assumed")
    if part.generic or isinstance(part, Cpu):
        return is_same
    return is_same and names_model_of(part, describe_part(row.text), row.part)


def product_fields(part: Part, row: PriceRow, part_id: str) -> dict[str, Any]:
    """Return what distinguishes a row's product from its class, apart from the price."""
    name = product_name(row)[:_MAX_NAME_LENGTH] or part.full_name
    fields: dict[str, Any] = {
        **dict.fromkeys(("note", "warranty", "server_maker", "supplier_digest"), ""),
        **dict.fromkeys(("includes", "server_models", "assumed", "entered"), ()),
        "id": part_id,
        "class_id": part.id,
        "available": True,
        "number": row.maker_number,
        "ean": row.ean,
        "sold_as": name,
    }
    # A processor is identified by its model's name.
    if isinstance(part, (*OPTION_TYPES, Ups)) and not isinstance(part, Cpu):
        fields |= {"name": name, "vendor": row.maker.strip() or "generic"}
    return fields | stated_fields(part, row, narrows_slots=True)
