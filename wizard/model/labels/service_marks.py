"""The answers to the question which standard services a custom item includes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from wizard.model.values.text import Text

SERVICE_MARK_LABELS: Final[Mapping[tuple[str, ...], Text]] = {
    ("installation",): Text("Installation"),
    ("migration",): Text("Migration"),
    ("installation", "migration"): Text("Installation and migration"),
    ("training",): Text("Training"),
    (): Text("None of these"),
}
