"""Check a project's pins against the catalogue and against each other."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from difflib import get_close_matches
from functools import partial
from typing import Final

from wizard.model.inputs.pins import Pins
from wizard.model.parts.catalogue import Catalogue, Drive, Part, Platform
from wizard.model.parts.node_group import MAX_COMPONENTS
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

_PART_PINS: Final = {
    "platform": ("platforms", Text("platform")),
    "cpu": ("cpus", Text("processor")),
    "gpu": ("gpus", Text("graphics card")),
    "drive": ("drives", Text("drive")),
    "switch": ("switches", Text("switch")),
    "backup_platform": ("platforms", Text("platform")),
    "backup_drive": ("drives", Text("drive")),
}
"""For each pin that names a part: the catalogue's list, and what the part is called."""

PART_PINS: Final = tuple(_PART_PINS)


def pinnable_parts(catalogue: Catalogue, field: str) -> Sequence[Part]:
    """Return the parts that a field of the preferences can name."""
    return catalogue.groups[_PART_PINS[field][0]]


def server_makers(catalogue: Catalogue) -> list[str]:
    """Return the manufacturers that ``preferences.vendor`` can name."""
    return sorted({maker for platform in catalogue.platforms for maker in platform.makers})


def parts_required_by_pins(preferences: Pins, catalogue: Catalogue) -> frozenset[str]:
    """Return the ids of the parts that the search needs even if other parts dominate them."""
    vendor = preferences.vendor
    by_vendor = () if vendor is None else (part.id for part in catalogue.platforms if part.is_made_by(vendor))
    return frozenset((*(getattr(preferences, field) for field in preferences.pinned(PART_PINS)), *by_vendor))


def validate_pins(preferences: Pins, catalogue: Catalogue, path: str = "preferences") -> None:
    """Reject pins that no part of the catalogue can meet, and pins that contradict each other.

    Raises
    ------
    InputFault
        With the field's path and the nearest possible value.
    """
    for field in preferences.pinned(PART_PINS):
        ids = [part.id for part in pinnable_parts(catalogue, field)]
        if (pinned := getattr(preferences, field)) not in ids:
            raise _unknown_name(f"{path}.{field}", _PART_PINS[field][1], pinned, ids)
    vendor = preferences.vendor
    if vendor is not None and not any(platform.is_made_by(vendor) for platform in catalogue.platforms):
        raise _unknown_name(
            f"{path}.vendor", Text("server manufacturer"), vendor, server_makers(catalogue), always_suggest=True
        )
    _validate_memory(f"{path}.memory_per_node", preferences.memory_per_node, catalogue)
    for field in preferences.pinned(("vm_gbps", "storage_gbps")):
        ports = (card.ports for card in catalogue.adapters)
        speeds = {port.gbps for port in ports if port.medium == "ethernet" or field == "storage_gbps"}
        _validate_speed(f"{path}.{field}", getattr(preferences, field), speeds)
    _validate_combinations(preferences, catalogue, path)


def _unknown_name(
    field: str, label: Text, asked: str, known: Sequence[str], *, always_suggest: bool = False
) -> InputFault:
    by_folded = {name.casefold(): name for name in known}
    find = partial(get_close_matches, cutoff=0) if always_suggest else get_close_matches
    matches = find(asked[:100].casefold(), by_folded, n=1)
    hint = Text("it lists {n} others", n=len(known))
    if matches:
        hint = Text("did you mean “{near}”?", near=by_folded[matches[0]])
    text = Text("{field}: the catalogue has no {what} “{asked}”; {hint}")
    return InputFault(text.filled(field=field, what=label, asked=asked[:40], hint=hint))


def _validate_memory(field: str, size: int | None, catalogue: Catalogue) -> None:
    if size is None or not catalogue.memory:
        return
    totals = (module.size * min(max(1, round(size / module.size)), MAX_COMPONENTS) for module in catalogue.memory)
    nearest = min(totals, key=lambda total: abs(total - size))
    if nearest != size:
        text = Text("{field}: no memory modules add up to {asked:size}; the nearest is {near:size}")
        raise InputFault(text.filled(field=field, asked=size, near=nearest))


def _validate_speed(field: str, gbps: int, speeds: Collection[int]) -> None:
    if speeds and gbps not in speeds:
        text = Text("{field}: the catalogue has no card with {asked} Gbit/s; the nearest is {near} Gbit/s")
        raise InputFault(text.filled(field=field, asked=gbps, near=min(sorted(speeds), key=lambda n: abs(n - gbps))))


def _validate_combinations(preferences: Pins, catalogue: Catalogue, path: str) -> None:
    text = Text("{field}: “{asked}” contradicts {other}, which is “{part}”")
    platform, drive = (catalogue.parts.get(part_id or "") for part_id in (preferences.platform, preferences.drive))
    if isinstance(platform, Platform) and preferences.vendor and not platform.is_made_by(preferences.vendor):
        raise InputFault(
            text.filled(field=f"{path}.vendor", asked=preferences.vendor, other=f"{path}.platform", part=platform.id)
        )
    if isinstance(drive, Drive) and preferences.drive_kind not in (None, drive.kind):
        raise InputFault(
            text.filled(field=f"{path}.drive_kind", asked=preferences.drive_kind, other=f"{path}.drive", part=drive.id)
        )
