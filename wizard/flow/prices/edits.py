"""Edit catalogue parts: change prices, terms and names, copy a part, or remove a custom one."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date, timedelta
from decimal import Decimal
from typing import Any, Final

from wizard.flow.prices.lists import VALID_DAYS, priced, with_fields
from wizard.model.article import EAN, checks_out
from wizard.model.catalogue import Catalogue, Part, Price
from wizard.model.faults import InputFault
from wizard.model.money import to_cents
from wizard.model.text import Language, Text

KINDS: Final[Mapping[str, Text]] = {
    "platforms": Text("Servers"),
    "cpus": Text("Processors"),
    "memory": Text("Memory modules"),
    "drives": Text("Drives"),
    "boot_devices": Text("Boot devices"),
    "adapters": Text("Adapters"),
    "controllers": Text("Controllers"),
    "switches": Text("Switches"),
    "cables": Text("Cables"),
    "quorum_hosts": Text("Quorum hosts"),
    "subscriptions": Text("Subscriptions"),
    "tape_drives": Text("Tape drives"),
    "tape_media": Text("Tape cartridges"),
    "arrays": Text("Storage systems"),
    "array_drives": Text("Storage system drives"),
    "hosted_backups": Text("Hosted backup"),
}
"""Display names of the catalogue's part groups."""
_AMOUNTS: Final = ("list_net", "purchase_net", "net")
_OF_THE_PRICE: Final = (*_AMOUNTS, "discount_percent", "date", "valid_until", "source", "confidence")
_LARGEST: Final = Decimal(10) ** 9


def edited(catalogue: Catalogue, id: str, field: str, value: Any, on: date, language: Language) -> Catalogue:
    """Return a catalogue with one field of a part changed.

    Parameters
    ----------
    catalogue
        The catalogue to change. Untouched indicative prices stay marked as indicative.
    id
        The id of the part.
    field
        A field of the part or of its price.
    value
        The new value.
    on
        Date of the change, which becomes the date of an entered amount.
    language
        Language of the source and label that mark the price as entered manually.

    Raises
    ------
    InputFault
        If the value conflicts with other fields.
    ValidationError
        If the value fails model validation.
    """
    part = catalogue.parts[id]
    if field in _OF_THE_PRICE:
        return _with(
            catalogue, {id: with_fields(part, price=_price(part.price, field, value, on, language))}, on, language
        )
    if field in ("name", "id") and not str(value or "").strip():
        raise InputFault(Text("a part must have a name"))
    if field in ("number", "ean", "sold_as", "warranty"):
        value = str(value or "").strip()
    if field == "ean" and value and not (re.fullmatch(EAN, value) and checks_out(value)):
        raise InputFault(Text("this is not a valid EAN: check the digits"))
    return _with(catalogue, {id: with_fields(priced(catalogue, part, None), **{field: value})}, on, language)


def _price(price: Price, field: str, value: Any, on: date, language: Language) -> Price:
    changes: dict[str, Any] = {field: value, "indicative": False}
    if field in _AMOUNTS and value is not None and value >= _LARGEST:
        raise InputFault(Text("this amount is too high for a price"))
    if field in _AMOUNTS or field == "discount_percent":
        changes |= {"source": Text("entered manually").render(language), "date": on, "confidence": "A"}
        if price.valid_until < on:
            changes["valid_until"] = on + timedelta(days=VALID_DAYS)
        changes |= _consistent(price, field, value)
    made = _checked(price, changes)
    if made.valid_until < made.date:
        raise InputFault(Text("a price cannot expire before its start date"))
    if not made.source.strip():
        raise InputFault(Text("a price must have a source"))
    return made


def _consistent(price: Price, field: str, value: Any) -> dict[str, Any]:
    """Return the further changes that keep list price, discount and purchase price consistent."""
    _checked(price, {field: value})
    list_net = value if field == "list_net" else price.list_net
    discount = value if field == "discount_percent" else price.discount_percent
    if list_net is None or discount is None:
        return {}
    made = to_cents(list_net * (100 - discount) / 100)
    if field == "purchase_net":
        # A different purchase price no longer equals the list price less this discount.
        return {} if value == made else {"discount_percent": None}
    return {"purchase_net": made} if field != "net" else {}


def _checked(price: Price, changes: Mapping[str, Any]) -> Price:
    fields = {name: getattr(price, name) for name in Price.model_fields}
    return Price.model_validate({**fields, **changes})


def _with(catalogue: Catalogue, parts: Mapping[str, Part], on: date, language: Language) -> Catalogue:
    """Return a catalogue with parts replaced; the indicative catalogue becomes a custom one."""
    groups = {
        name: tuple(parts.get(part.id) or priced(catalogue, part, None) for part in group)
        for name, group in catalogue.groups.items()
    }
    return _own(catalogue, groups, on, language)


def _own(catalogue: Catalogue, groups: Mapping[str, tuple[Part, ...]], on: date, language: Language) -> Catalogue:
    if not catalogue.indicative:
        return catalogue.replaced(groups)
    words = {"title": Text("Custom catalogue"), "label": Text("Custom prices as of {day}", day=on)}
    return catalogue.replaced(groups, indicative=False, **{name: text.render(language) for name, text in words.items()})


def copied(catalogue: Catalogue, id: str, on: date, language: Language) -> tuple[Catalogue, str]:
    """Return a catalogue with a copy inserted after a part, and the id of the copy."""
    part = catalogue.parts[id]
    new = next(name for n in range(1, len(catalogue.parts) + 2) if (name := _copy_id(id, n)) not in catalogue.parts)
    twin = with_fields(
        part, id=new, number="", ean="", sold_as="", name=Text("{name} (copy)", name=part.name).render(language)
    )
    groups = {}
    for name, group in catalogue.groups.items():
        kept = [priced(catalogue, one, None) for one in group]
        if part in group:
            kept.insert(group.index(part) + 1, priced(catalogue, twin, None))
        groups[name] = tuple(kept)
    return _own(catalogue, groups, on, language), new


def _copy_id(id: str, number: int) -> str:
    return f"{id}-own" if number == 1 else f"{id}-own-{number}"


def removed(catalogue: Catalogue, id: str) -> Catalogue:
    """Return a catalogue without a part."""
    return catalogue.replaced(
        {name: tuple(part for part in group if part.id != id) for name, group in catalogue.groups.items()}
    )


def kind_of(catalogue: Catalogue, id: str) -> str:
    """Return the name of the catalogue group that contains a part."""
    return next(name for name, group in catalogue.groups.items() if any(part.id == id for part in group))
