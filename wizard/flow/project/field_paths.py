"""Turn field paths in validation errors into readable labels, with rows counted from 1."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from wizard.flow.guided.steps import STEPS
from wizard.model.text import Language, Text

_FIELDS: Final = {
    "title": Text("Title"),
    "name": Text("Name"),
    "contact": Text("Contact"),
    "country": Text("Country"),
    "groups": Text("VMs"),
    "count": Text("Count"),
    "vcpus": Text("vCPU"),
    "memory": Text("Memory / VM"),
    "disk": Text("Disk / VM"),
    "iops": Text("IOPS"),
    "kind": Text("Kind"),
    "years": Text("Planning period"),
    "sites": Text("Sites"),
    "site_links": Text("Links"),
    "site": Text("Site"),
    "role": Text("Role"),
    "rtt_ms": Text("Latency, ms"),
    "gbps": Text("Bandwidth, Gbit/s"),
    "net": Text("Budget, net"),
    "currency": Text("Currency"),
    "platform": Text("Server"),
    "cpu": Text("Processor"),
    "drive": Text("Drive"),
    "positions": Text("Items"),
    "quantity": Text("Quantity"),
}
"""Field labels as shown on the pages; other fields appear under their name in the file."""
_PLACE: Final = re.compile(r"(?P<place>[a-z_]+(?:\.[^\s.:]+)*): (?P<said>.+)", re.DOTALL)


def spoken(line: str, language: Language) -> str:
    """Rewrite an error line that starts with a field path to use readable labels."""
    found = _PLACE.fullmatch(line)
    parts = found["place"].split(".") if found is not None else []
    if found is None or not (_step(parts[0]) or any(part.isdecimal() for part in parts)):
        return line
    return f"{', '.join(text.render(language) for text in _words(parts))}: {found['said']}"


def _step(part: str) -> Text | None:
    return next((step.title for step in STEPS if part in step.parts), None)


def _words(parts: list[str]) -> Iterator[Text]:
    for number, part in enumerate(parts):
        known = _FIELDS.get(part) or (_step(part) if number == 0 else None)
        if part.isdecimal():
            yield Text("row {n}", n=int(part) + 1)
        else:
            yield known or Text("“{key}”", key=part)
