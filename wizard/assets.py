"""Locate bundled data files in a checkout, a wheel or a frozen build."""

from enum import StrEnum
from functools import cache
from pathlib import Path

_PACKAGE = Path(__file__).resolve().parent


class Assets(StrEnum):
    """Data folders, located at the repository root or inside the installed package."""

    RESOURCES = "resources"
    TEMPLATES = "templates"


@cache
def folder(kind: Assets) -> Path:
    """Return the path of the data folder ``kind``.

    Raises
    ------
    FileNotFoundError
        If the installation is incomplete.
    """
    for home in (_PACKAGE, _PACKAGE.parent):
        if (path := home / kind).is_dir():
            return path
    raise FileNotFoundError(f"{kind} is neither in {_PACKAGE} nor beside it: the installation is incomplete")
