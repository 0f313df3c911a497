"""Detects identical sites in a fleet so that a document describes them only once."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.model.assessment import Design
from wizard.model.cabling import CableRun
from wizard.model.calculation import Calculation


def split_site_key(key: str) -> tuple[int | None, str]:
    """Split a calculation key into its site number (``None`` if it has none) and the rest."""
    number, _, rest = key.partition(".")
    return (int(number), rest) if number.isdecimal() else (None, key)


def find_representative_sites(design: Design) -> dict[int, int]:
    """Map each site number to the first site with the same calculations and cables."""
    by_site: dict[int, list[Calculation]] = {}
    for calculation in design.calculations:
        number, rest = split_site_key(calculation.key)
        if number is not None:
            by_site.setdefault(number, []).append(replace(calculation, key=rest))
    representatives: dict[int, int] = {}
    kinds: list[tuple[int, list[Calculation], list[CableRun]]] = []
    for number, site in enumerate(design.per_site, start=1):
        cables = [replace(run, site=None) for run in site.design.cabling]
        signature = (by_site.get(number, []), cables)
        first = next((n for n, *other in kinds if tuple(other) == signature), number)
        if first == number:
            kinds.append((number, *signature))
        representatives[number] = first
    return representatives


def represented_site_names(representatives: dict[int, int], representative: int, names: Sequence[str]) -> list[str]:
    """Return the names of the sites that ``representative`` stands for, including its own."""
    return [names[number - 1] for number, stands_for in representatives.items() if stands_for == representative]
