"""The user's configuration folder, and model-free access to its settings for the early start page."""

from __future__ import annotations

import json
import os
from contextlib import suppress
from pathlib import Path

from platformdirs import user_config_path

from wizard.paths import check_path

FOLDER_VARIABLE = "RACKWRIGHT_CONFIG"
RECENT_FILES = 10
PROJECT_FOLDER_SETTING = "project_folder"


def settings_path() -> Path:
    """Return the path of the settings file; ``RACKWRIGHT_CONFIG`` overrides its folder."""
    override = os.environ.get(FOLDER_VARIABLE)
    home = Path(override) if override else user_config_path("rackwright", appauthor=False)
    return home / "settings.json"


def recovery_folder() -> Path:
    """Return the folder for recovery copies, next to the settings."""
    return settings_path().parent / "recovery"


def recovery_files() -> list[Path]:
    """Return the recovery copies; none if their folder cannot be read."""
    try:
        return list(recovery_folder().glob("*.json"))
    except OSError:
        return []


def read_text_setting(name: str) -> str | None:
    """Return a string setting without validation; callers ignore values that they do not recognise."""
    value = _read_raw_setting(name)
    return value if isinstance(value, str) else None


def recent_files() -> list[Path]:
    """Return the recently opened files, most recent first; some may no longer exist."""
    names = _read_raw_setting("recent")
    return [Path(name) for name in names[:RECENT_FILES] if isinstance(name, str)] if isinstance(names, list) else []


def _read_raw_setting(name: str) -> object:
    return (_read_raw_settings() or {}).get(name)


def _read_raw_settings() -> dict[str, object] | None:
    # A corrupt file must not prevent the program from starting.
    with suppress(OSError, ValueError, RecursionError):
        settings = json.loads(settings_path().read_text(encoding="utf-8-sig"))
        if isinstance(settings, dict):
            return settings
    return None


def has_damaged_settings() -> bool:
    """Return whether the settings file exists, but cannot be read."""
    return not check_path(settings_path()).is_missing and _read_raw_settings() is None


def missing_catalogue_path() -> Path | None:
    """Return the configured catalogue path if the file is missing; the bundled prices then apply.

    A catalogue that refuses access is not missing: example prices must not replace it.
    """
    configured = read_text_setting("catalogue")
    if configured is not None and check_path(configured).is_missing:
        return Path(configured)
    return None


def create_private_folder(folder: Path) -> None:
    """Create a folder that only its owner can access; an existing folder is left unchanged."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
