"""Turn field paths in validation errors into readable labels, with rows counted from 1."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from wizard.flow.steps import WIZARD_STEPS
from wizard.model.labels.field_table import FIELDS
from wizard.model.values.text import Language, Text

_FIELD_LABELS: Final = {
    "name": Text("Name"),
    "count": Text("Count"),
    "vcpus": Text("vCPU"),
    "memory": Text("Memory / VM"),
    "disk": Text("Disk / VM"),
    "iops": Text("IOPS"),
    "write_percent": Text("Writes, %"),
    "network_mbps": Text("Traffic, Mbit/s"),
    "kind": Text("Kind"),
    "site_links": Text("Links"),
    "site": Text("Site"),
    "role": Text("Role"),
    "rtt_ms": Text("Latency, ms"),
    "gbps": Text("Bandwidth, Gbit/s"),
    "currency": Text("Currency"),
    "platform": Text("Server"),
    "cpu": Text("Processor"),
    "drive": Text("Drive"),
    "positions": Text("Items"),
    "quantity": Text("Quantity"),
}
"""Labels of table columns. A field that is neither here nor in ``FIELDS`` appears under its name in the file."""
_ERROR_LINE: Final = re.compile(r"(?P<place>[a-z_]+(?:\.[^\s.:]+)*): (?P<said>.+)", re.DOTALL)
"""A field path and its message, such as “workload.groups.0.count: must be at least 1”."""


def describe_field_error(line: str, language: Language) -> str:
    """Rewrite an error line that starts with a field path to use readable labels."""
    match = _ERROR_LINE.fullmatch(line)
    parts = match["place"].split(".") if match is not None else []
    if match is None or not (_step_title(parts[0]) or any(part.isdecimal() for part in parts)):
        return line
    return f"{', '.join(text.render(language) for text in _path_labels(parts))}: {match['said']}"


def _step_title(section: str) -> Text | None:
    return next((step.title for step in WIZARD_STEPS if section in step.sections), None)


def _path_labels(parts: list[str]) -> Iterator[Text]:
    for index, part in enumerate(parts):
        spec = FIELDS.get(".".join(parts[: index + 1]))
        label = _FIELD_LABELS.get(part) or (spec.label if spec else None) or (_step_title(part) if index == 0 else None)
        if part.isdecimal():
            yield Text("row {n}", n=int(part) + 1)
        else:
            yield label or Text("“{key}”", key=part)
