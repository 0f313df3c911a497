"""The user's configuration folder, and model-free access to its settings for the early start page."""

from __future__ import annotations

import json
import os
from contextlib import suppress
from pathlib import Path

from platformdirs import user_config_path

FOLDER_VARIABLE = "RACKWRIGHT_CONFIG"
RECENT_FILES = 10


def settings_path() -> Path:
    """Return the path of the settings file; ``RACKWRIGHT_CONFIG`` overrides its folder."""
    own = os.environ.get(FOLDER_VARIABLE)
    home = Path(own) if own else user_config_path("rackwright", appauthor=False)
    return home / "settings.json"


def recovery_folder() -> Path:
    """Return the folder for recovery copies, next to the settings."""
    return settings_path().parent / "recovery"


def remembered(name: str) -> str | None:
    """Return a string setting without validation; callers ignore values that they do not recognise."""
    value = _written(name)
    return value if isinstance(value, str) else None


def recent_files() -> list[Path]:
    """Return the recently opened files, most recent first; some may no longer exist."""
    names = _written("recent")
    return [Path(name) for name in names[:RECENT_FILES] if isinstance(name, str)] if isinstance(names, list) else []


def _written(name: str) -> object:
    # A corrupt file must not prevent the program from starting.
    with suppress(OSError, ValueError, RecursionError):
        settings = json.loads(settings_path().read_text(encoding="utf-8-sig"))
        if isinstance(settings, dict):
            return settings.get(name)
    return None


def lost_catalogue() -> Path | None:
    """Return the configured catalogue path if the file is missing; the bundled prices then apply."""
    named = remembered("catalogue")
    return None if named is None or Path(named).exists() else Path(named)


def make_private(folder: Path) -> None:
    """Create a folder that only its owner can access; an existing folder is left unchanged."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
