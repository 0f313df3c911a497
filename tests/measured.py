"""Reference measurements from real systems, one file per system in ``tests/data``."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

_DATA = Path(__file__).parent / "data"


def load_measurements(name: str) -> list[dict[str, Any]]:
    """Return the rows of a measurement file as dictionaries keyed by field name."""
    table = json.loads((_DATA / f"{name}.json").read_text(encoding="utf-8"))
    return [dict(zip(table["fields"], row, strict=True)) for row in table["rows"]]
