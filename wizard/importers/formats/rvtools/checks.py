"""Plausibility checks on an RVTools export, reported to the user before sizing."""

from __future__ import annotations

import re
from collections.abc import Callable
from statistics import median

from wizard.importers.columns.cells import Sheet
from wizard.importers.formats.rvtools.rows import Record
from wizard.importers.inventory.column_detection import unit_question
from wizard.importers.inventory.merging import Audit, Level
from wizard.model.inventory import LARGEST_PLAUSIBLE
from wizard.model.text import Text
from wizard.model.understood import Question
from wizard.model.units import MIB

_SMALLEST_USUAL_MEMORY = 512 * MIB

_APPLIANCE = re.compile(r"\b(vcenter|vcsa|nsx\w*|vxrail\w*|srm|vrops|vrealize|aria)\b|vsan.?witness", re.IGNORECASE)

_Check = tuple[Level, Text, Callable[[Record], bool]]
_CHECKS: tuple[_Check, ...] = (
    ("warning", Text("VMs with an unknown power state: {count}"), lambda one: one.power is None),
    (
        "warning",
        Text("suspended VMs: {count}; resume and shut them down before migration"),
        lambda one: one.power == "suspended",
    ),
    ("info", Text("powered-off VMs: {count}"), lambda one: one.power == "off"),
    ("warning", Text("VMs with an unknown number of vCPUs: {count}"), lambda one: one.vcpus is None),
    ("warning", Text("VMs with an unknown amount of memory: {count}"), lambda one: one.memory is None),
    (
        "warning",
        Text("VMs reporting more than 100 TiB: {count}; their disk sizes are used instead where known"),
        lambda one: max(one.provisioned or 0, one.used or 0) > LARGEST_PLAUSIBLE,
    ),
    (
        "warning",
        Text("VMs using more than their provisioned space: {count}"),
        lambda one: one.provisioned is not None and one.used is not None and one.used > one.provisioned,
    ),
    (
        "warning",
        Text("VMs reporting no storage (empty or zero): {count}; treated as unknown, not as zero"),
        lambda one: not (one.provisioned or one.used or one.total_disk or one.disk_rows or one.disk_repeated),
    ),
    (
        "info",
        Text("VMs that look like VMware appliances, which are not migrated: {count}; decide whether to count them"),
        lambda one: _APPLIANCE.search(one.name) is not None,
    ),
)


def note_doubts(sized: list[Record], audit: Audit) -> None:
    """Report anomalies in the rows included in sizing."""
    for level, text, applies in _CHECKS:
        if rows := [record.row for record in sized if applies(record)]:
            audit.add(level, "vInfo", text.filled(count=len(rows)), rows)
    if _is_small(sized):
        text = Text("half of the VMs have less than 512 MiB of memory: is the column in GiB? It was read as MiB")
        audit.add("warning", "vInfo", text)


def _is_small(sized: list[Record]) -> bool:
    memory = [record.memory for record in sized if record.memory]
    return bool(memory) and median(memory) < _SMALLEST_USUAL_MEMORY


def questions(sized: list[Record], sheet: Sheet) -> tuple[Question, ...]:
    """Return the questions that the user must answer about the units in vInfo."""
    examples = [record.memory // MIB for record in sized if record.memory]
    return (unit_question("memory", sheet.heading("memory"), examples),) if _is_small(sized) else ()
