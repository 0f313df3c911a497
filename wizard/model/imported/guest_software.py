"""The licensed software that an imported VM runs."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final

from wizard.model.inputs.licences import Software

_WINDOWS_SERVER_NAMES: Final = (
    r"windows.*\bserver\b",
    r"\bserver\b.*windows",
    r"\bwin(dows)?[ _-]?(srv|svr|server)",
    r"\bwin(dows)?\d*(srv|server)",
    r"\b(win(dows)?|ws|w)[ _-]?(20(00|03|08|12|16|19|22|25)|2k(3|8|12|16|19|22|25)?)(?![\dk])(?!.*\b(lts[bc]|pro))",
    r"^(ms |microsoft )?(server|srv|sbs)[ _-]?(20(03|08|11|12|16|19|22|25)|2k\d+)(?!\d)",
    r"^winnet",
    r"^winlonghorn(64)?guest",
    r"^20(03|08|12|16|19|22|25) ?(r2|std|standard|dc|datacenter)\b",
)
_WINDOWS_SERVER: Final = re.compile("|".join(_WINDOWS_SERVER_NAMES), re.IGNORECASE)


@lru_cache(maxsize=1024)
def is_windows_server(system: str) -> bool:
    """Whether an operating system is Windows Server.

    Examples
    --------
    >>> [is_windows_server(f"Microsoft Windows {name} (64-bit)") for name in ("Server 2022", "10")]
    [True, False]
    """
    return _WINDOWS_SERVER.search(system) is not None


@lru_cache(maxsize=1024)
def software_of(system: str, sql_edition: str = "none") -> tuple[Software, ...]:
    """Return the licensed software of an imported VM."""
    software: list[Software] = ["windows-server"] if is_windows_server(system) else []
    if sql_edition != "none":
        software.append("sql-server-enterprise" if sql_edition == "enterprise" else "sql-server-standard")
    return tuple(software)
