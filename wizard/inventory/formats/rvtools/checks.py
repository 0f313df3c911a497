"""Plausibility checks on an RVTools export, reported to the user before sizing."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from statistics import median

from wizard.inventory.formats.rvtools.rows import VmRecord
from wizard.inventory.reading.columns.column_detection import build_unit_question
from wizard.inventory.reading.columns.detected_columns import ColumnDetection
from wizard.inventory.reading.merging import AuditLevel, ImportAudit
from wizard.model.imported.column_meanings import Question
from wizard.model.imported.inventory import MAX_PLAUSIBLE_GUEST_BYTES
from wizard.model.values.text import Text
from wizard.model.values.units import MIB

_MIN_TYPICAL_MEMORY = 512 * MIB

_Check = tuple[AuditLevel, Text, Callable[[VmRecord], bool]]
_CHECKS: tuple[_Check, ...] = (
    (
        "warning",
        Text("suspended VMs: {count}; resume and shut them down before migration"),
        lambda record: record.power == "suspended",
    ),
    ("info", Text("powered-off VMs: {count}"), lambda record: record.power == "off"),
    ("warning", Text("VMs with an unknown number of vCPUs: {count}"), lambda record: record.vcpus is None),
    ("warning", Text("VMs with an unknown amount of memory: {count}"), lambda record: record.memory is None),
    (
        "warning",
        Text("VMs reporting more than 100 TiB: {count}; their disk sizes are used instead where known"),
        lambda record: max(record.provisioned or 0, record.used or 0) > MAX_PLAUSIBLE_GUEST_BYTES,
    ),
    (
        "warning",
        Text("VMs using more than their provisioned space: {count}"),
        lambda record: record.provisioned is not None and record.used is not None and record.used > record.provisioned,
    ),
    (
        "warning",
        Text("VMs reporting no storage (empty or zero): {count}; treated as unknown, not as zero"),
        lambda record: (
            not (record.provisioned or record.used or record.total_disk or record.disk_rows or record.disk_repeated)
        ),
    ),
)


def check_plausibility(sized: list[VmRecord], audit: ImportAudit) -> None:
    """Report anomalies in the rows included in sizing."""
    for level, text, applies in _CHECKS:
        if rows := [record.row for record in sized if applies(record)]:
            audit.add(level, "vInfo", text.filled(count=len(rows)), rows)
    if _has_implausibly_low_memory(sized):
        text = Text("half of the VMs have less than 512 MiB of memory: is the column in GiB? It was read as MiB")
        audit.add("warning", "vInfo", text)


def _has_implausibly_low_memory(sized: list[VmRecord]) -> bool:
    memory = [record.memory for record in sized if record.memory]
    return bool(memory) and median(memory) < _MIN_TYPICAL_MEMORY


def unit_questions(sized: list[VmRecord], columns: ColumnDetection) -> list[Question]:
    """Return the question about the unit of vInfo's memory if its values are implausible as MiB."""
    if not _has_implausibly_low_memory(sized):
        return []
    examples = [record.memory // MIB for record in sized if record.memory]
    headings = map(columns.heading, columns.columns_for("memory")[:1])
    return [replace(build_unit_question("memory", heading, examples), is_blocking=False) for heading in headings]
