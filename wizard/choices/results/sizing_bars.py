"""The steps of a resource as bars: from what is installed to what is available, and below that what the VMs need."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Final, Literal

from wizard.model.labels.names import POOL_LABELS
from wizard.model.results.sizing_table import RowKey, SizingColumn, SizingStep
from wizard.model.values.text import Language, Text

BarKind = Literal["installed", "deduction", "available", "need"]
_KINDS: Final[dict[RowKey, BarKind]] = {"installed": "installed", "available": "available"}
_STORAGE_LABELS: Final[dict[RowKey, Text]] = {"installed": Text("Raw"), "available": Text("Usable")}
_COMPUTE_LABELS: Final[dict[RowKey, Text]] = {"host": Text("Proxmox VE")}
_NEED_LABELS: Final[dict[RowKey, Text]] = {
    "today": Text("VM demand"),
    "growth": Text("With growth"),
    "data growth": Text("With growth"),
}
_CORRECTIONS: Final[tuple[RowKey, ...]] = ("overhead", "rounding", "required")
"""These steps change the need too little for a bar of their own."""


@dataclass(frozen=True, slots=True)
class SizingBar:
    """One row. Its lengths are shares of the longest bar."""

    kind: BarKind
    label: str
    operation: str
    value: str
    length: Fraction
    length_before: Fraction = Fraction(0)
    """The length before a deduction."""
    corrections: tuple[str, ...] = ()
    """The small steps that the value includes."""


def sizing_bars(column: SizingColumn, language: Language) -> list[SizingBar]:
    """Return the rows of a column, with the figures that the bill prints."""
    steps = [step for step in column.steps if step.operator != "load"]
    longest = max(step.value for step in steps) or Fraction(1)
    first_need = [step.key for step in steps].index("available") + 1
    return [
        *_capacity_bars(column, steps[:first_need], longest, language),
        *_need_bars(column, steps[first_need:], longest, language),
    ]


def _capacity_bars(
    column: SizingColumn, steps: list[SizingStep], longest: Fraction, language: Language
) -> Iterator[SizingBar]:
    labels = _STORAGE_LABELS if column.resource == "storage" else _COMPUTE_LABELS
    if column.is_existing_array:
        labels = {**labels, "installed": POOL_LABELS["existing"]}
    before = Fraction(0)
    for step in steps:
        length = step.value / longest
        yield SizingBar(
            kind=_KINDS.get(step.key, "deduction"),
            label=labels.get(step.key, step.label).render(language),
            operation=column.format_operation(step, language),
            value=column.format_value(step, language),
            length=length,
            length_before=before,
        )
        before = length


def _need_bars(column: SizingColumn, steps: list[SizingStep], longest: Fraction, language: Language) -> list[SizingBar]:
    bars: list[SizingBar] = []
    for step in steps:
        operation = column.format_operation(step, language)
        value = column.format_value(step, language)
        length = step.value / longest
        if step.key not in _CORRECTIONS:
            label = _NEED_LABELS.get(step.key, step.label)
            bars.append(SizingBar("need", label.render(language), operation, value, length))
            continue
        last = bars.pop()
        if operation:
            last = replace(last, corrections=(*last.corrections, f"{step.label.render(language)}: {operation}"))
        if step.terms:
            last = replace(last, operation=f"{last.operation or last.value} {operation}")
        bars.append(replace(last, value=value, length=length))
    return bars


def column_heading(column: SizingColumn) -> Text:
    """Return the name of a resource; that of a pool has its usable and raw capacity."""
    if column.resource != "storage":
        return column.title
    values = {step.key: int(step.value) for step in column.steps}
    capacity = Text("{size:capacity} usable", size=values["available"])
    if "installed" in values and not column.is_existing_array:
        text = Text("{usable:capacity} usable of {raw:capacity} raw")
        capacity = text.filled(usable=values["available"], raw=values["installed"])
    return Text("{pool}: {text}", pool=POOL_LABELS.get(column.medium, Text("Storage")), text=capacity)


def describe_loads(column: SizingColumn, language: Language) -> Iterator[Text]:
    """Yield the load, and that before a failure if it is higher."""
    for step in column.steps:
        if step.key == "load":
            yield Text("{load} used", load=column.format_value(step, language))
        elif step.key == "load before failure":
            yield Text("{load} with all nodes and VMs", load=column.format_value(step, language))


def is_overloaded(column: SizingColumn) -> bool:
    """Return whether the VMs need more than is available."""
    values = {step.key: step.value for step in column.steps}
    return values.get("required", 0) > values["available"] or values.get("load before failure", 0) > 1
