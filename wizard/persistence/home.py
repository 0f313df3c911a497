"""The user's folder, and a look at the settings in it that needs no model: the start page stands before those."""

from __future__ import annotations

import json
import os
from contextlib import suppress
from pathlib import Path

from platformdirs import user_config_path

FOLDER_VARIABLE = "RACKWRIGHT_CONFIG"
RECENT_FILES = 10


def settings_path() -> Path:
    """Return where the settings are kept; the variable ``RACKWRIGHT_CONFIG`` names another folder."""
    own = os.environ.get(FOLDER_VARIABLE)
    home = Path(own) if own else user_config_path("rackwright", appauthor=False)
    return home / "settings.json"


def recovery_folder() -> Path:
    """Return where the copies are kept: beside the settings."""
    return settings_path().parent / "recovery"


def remembered(name: str) -> str | None:
    """Return a setting that is a text, as it is written: whoever asks passes over one that they do not know."""
    value = _written(name)
    return value if isinstance(value, str) else None


def recent_files() -> list[Path]:
    """Return the files that were open, the last one first; some may be gone by now."""
    names = _written("recent")
    return [Path(name) for name in names[:RECENT_FILES] if isinstance(name, str)] if isinstance(names, list) else []


def _written(name: str) -> object:
    # A broken file must not keep the program shut.
    with suppress(OSError, ValueError, RecursionError):
        settings = json.loads(settings_path().read_text(encoding="utf-8-sig"))
        if isinstance(settings, dict):
            return settings.get(name)
    return None


def lost_catalogue() -> Path | None:
    """Return the catalogue that the settings name, if it is not there: prices are then those of the bundled one."""
    named = remembered("catalogue")
    return None if named is None or Path(named).exists() else Path(named)


def make_private(folder: Path) -> None:
    """Make a folder that only its owner can look into; one that is there stays as it is."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
