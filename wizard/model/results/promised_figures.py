"""The figures that an offer promises, by their dotted path in a design."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from typing import Any

from wizard.model.results.design import Design
from wizard.model.values.money import to_cents

LICENCE_COST_PATH = "licence_cost_net"
RACK_UNITS_PATH = "power.rack_units"
_PATHS = (
    "compute.failures_tolerated",
    "compute.cores_available",
    "compute.cores_after_failure",
    "compute.memory_available_bytes",
    "compute.memory_after_failure_bytes",
    "compute.memory_needed_bytes",
    "compute.memory_needed_after_failure_bytes",
    "storage.raw_bytes",
    "storage.usable_bytes",
    "recovery.rpo_minutes",
    "recovery.rto_minutes",
    "recovery.site_rpo_minutes",
    "recovery.site_rto_minutes",
    "backup.usable_bytes",
    "power.typical_watts",
    "power.maximum_watts",
    RACK_UNITS_PATH,
)


def promised_figures(design: Design) -> dict[str, str]:
    """Return a design's capacity, recovery, power and separate licence cost as exact numbers, such as ``29/2``."""
    pools = (f"storage.pools.{index}.usable_bytes" for index in range(len(design.storage.pools)))
    licences = (LICENCE_COST_PATH,) if design.separate_licences else ()
    values = ((path, _read(design, path)) for path in (*_PATHS, *pools, *licences))
    return {path: str(Fraction(value)) for path, value in values if value is not None}


def differing_figures(design: Design, promised: Mapping[str, str]) -> Iterator[str]:
    """Yield the paths at which a design has another value than was promised."""
    return (path for path, value in promised_figures(design).items() if promised.get(path, value) != value)


def with_promised_figures(design: Design, promised: Mapping[str, str]) -> Design:
    """Return a design with the promised values in place of its own."""
    for path in differing_figures(design, promised):
        value = Fraction(promised[path])
        number: Decimal | Fraction | int = int(value)
        if path == LICENCE_COST_PATH:
            number = to_cents(value)
        elif path.endswith("rpo_minutes"):
            number = value
        design = _write(design, path.split("."), number)
        if path.startswith("power.") and not design.has_several_locations:
            design = _write(design, ["locations", "0", *path.split(".")], number)
    return design


def _read(record: Any, path: str) -> Any:
    with suppress(AttributeError):
        for name in path.split("."):
            record = record[int(name)] if name.isdigit() else getattr(record, name)
        return record
    return None


def _write(record: Any, path: list[str], value: object) -> Any:
    if not path:
        return value
    name, *rest = path
    if name.isdigit():
        return tuple(_write(item, rest, value) if index == int(name) else item for index, item in enumerate(record))
    return replace(record, **{name: _write(getattr(record, name), rest, value)})
