"""The sizes that we assume for applications and for an average VM, from ``resources/questions.toml``."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any, NamedTuple

from wizard.assets import AssetKind, asset_folder
from wizard.model.values.text import Text

APPLICATION_SIZES = ("small", "medium", "large")
"""The sizes an application can have."""


@dataclass(frozen=True, slots=True)
class Application:
    """An application that a non-expert would recognise, in three sizes."""

    id: str
    text: Text
    universal: bool
    """Whether nearly every organisation runs it."""
    typical_for: tuple[str, ...]
    """Organisation types that typically run it, as option ids of the organisation question."""
    sizes: Mapping[str, tuple[Text, Mapping[str, Any]]]
    stored_as: tuple[str, ...]
    """The names that its guest group has had in any language and version."""


class Presets(NamedTuple):
    """The applications, the defaults for workload totals, and the limits of usual answers."""

    applications: tuple[Application, ...]
    totals: Mapping[str, Any]
    unusual: Mapping[str, Any]


@cache
def load_presets() -> Presets:
    """Load the presets; the result is cached."""
    data = tomllib.loads((asset_folder(AssetKind.RESOURCES) / "questions.toml").read_text(encoding="utf-8"))
    applications = tuple(
        Application(
            entry["id"],
            Text.of(entry["text"]),
            entry.get("assumed", False),
            tuple(entry.get("usual_for", ())),
            {size: (Text.of(entry[size]["text"]), _without_text(entry[size])) for size in APPLICATION_SIZES},
            tuple(entry["stored_as"]),
        )
        for entry in data["program"]
    )
    return Presets(applications, data["totals"], data["unusual"])


def _without_text(entry: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in entry.items() if name != "text"}
