"""Presets for virtual desktops, one VM per user. Each only fills in an ordinary group."""

from __future__ import annotations

import tomllib
from functools import cache

from wizard.assets import AssetKind, asset_folder
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import Language, Text

DESKTOP_LABELS = {
    "task": Text("Task desktops"),
    "office": Text("Office desktops"),
    "office-gpu": Text("Office desktops with a GPU"),
    "power": Text("Power user desktops"),
    "cad": Text("CAD desktops"),
}


@cache
def _presets() -> dict[str, dict[str, object]]:
    return tomllib.loads((asset_folder(AssetKind.RESOURCES) / "desktops.toml").read_text(encoding="utf-8"))


def desktop_group(preset: str, language: Language) -> GuestGroup:
    """Return the group of a preset, for one user."""
    return GuestGroup.model_validate({"name": DESKTOP_LABELS[preset].render(language), **_presets()[preset]})
