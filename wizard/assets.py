"""Locate bundled data files in a checkout, a wheel or a frozen build."""

from enum import StrEnum
from functools import cache
from pathlib import Path

_PACKAGE_DIR = Path(__file__).resolve().parent


class AssetKind(StrEnum):
    """Data folders, located at the repository root or inside the installed package."""

    RESOURCES = "resources"
    TEMPLATES = "templates"
    MANUAL = "docs"


@cache
def asset_folder(kind: AssetKind) -> Path:
    """Return the path of the data folder ``kind``.

    Raises
    ------
    FileNotFoundError
        If the installation is incomplete.
    """
    for base in (_PACKAGE_DIR, _PACKAGE_DIR.parent):
        if (path := base / kind).is_dir():
            return path
    raise FileNotFoundError(f"{kind} is neither in {_PACKAGE_DIR} nor beside it: the installation is incomplete")
