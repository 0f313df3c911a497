"""Classify outdated operating systems and guest roles by name."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Mapping
from functools import lru_cache
from typing import Final, Literal

from wizard.assets import AssetKind, asset_folder
from wizard.model.imported.guest_software import is_windows_server
from wizard.tables.columns.byte_sizes import is_unknown

_PATTERNS: Final = tomllib.loads((asset_folder(AssetKind.RESOURCES) / "guest_systems.toml").read_text(encoding="utf-8"))
_ROLE_PATTERNS: Final[Mapping[str, re.Pattern[str]]] = {
    role: re.compile(pattern, re.IGNORECASE) for role, pattern in _PATTERNS["roles"].items()
}
_GUEST_PATTERNS: Final[Mapping[str, re.Pattern[str]]] = {
    kind: re.compile("|".join(_PATTERNS[kind]), re.IGNORECASE) for kind in _PATTERNS.keys() - {"roles"}
}
_APPLIANCE_NAME: Final = re.compile(
    f"(?<![a-z])(?:{_GUEST_PATTERNS['appliance_words'].pattern})(?![a-z])|{_GUEST_PATTERNS['appliance_names'].pattern}"
    f"|{_GUEST_PATTERNS['storage_controllers'].pattern}"
)
"""A lower-case VM name that suggests an appliance, such as “vcsa01” or “ntnx-a-cvm”."""
_SQL_EDITION: Final = re.compile(
    r"sql(?:(?!windows)[^;|\n]){0,30}?(enterprise|standard|express|developer|\bent\b|\bstd\b)", re.IGNORECASE
)
"""The edition in “SQL Server 2019 Standard”, but not that of Windows in “SQL on Windows Server Standard”."""
_VERSION_NUMBER: Final = re.compile(r"(?<![\dx])(?!(?:32|64)\b)\d", re.IGNORECASE)
"""A number other than that of “64-bit” or “x86”."""


@lru_cache(maxsize=1024)
def is_legacy_os(system: str) -> bool:
    """Whether an operating system predates current KVM guest drivers; “or later” versions do not count.

    Examples
    --------
    >>> [is_legacy_os(name) for name in ("Microsoft Windows Server 2008 R2 (64-bit)", "CentOS 4/5 or later (64-bit)")]
    [True, False]
    """
    return "later" not in system and _GUEST_PATTERNS["old"].search(system) is not None


@lru_cache(maxsize=1024)
def names_os(text: str) -> bool:
    """Whether a text starts with the name of an operating system, or is a short form of Windows Server.

    Examples
    --------
    >>> [names_os(text) for text in ("Ubuntu 24.04", "W2K19", "ERP, to be moved to Windows Server 2025")]
    [True, True, False]
    """
    first_words = " ".join(text.split()[:2])
    return _GUEST_PATTERNS["systems"].match(text) is not None or is_windows_server(first_words)


@lru_cache(maxsize=1024)
def is_bare_windows(system: str) -> bool:
    """Whether an operating system is Windows, without a sign of a server or desktop edition."""
    return system.casefold().removeprefix("microsoft ").removeprefix("ms ") in ("windows", "win")


@lru_cache(maxsize=1024)
def join_os_version(system: str, version: str) -> str:
    """Join an operating system and a further column about it; one that already has a version is complete.

    Examples
    --------
    >>> [join_os_version(*cells) for cells in (("Windows", "Server 2019"), ("Debian", "Debian 12"), ("SLES 15", "7"))]
    ['Windows Server 2019', 'Debian 12', 'SLES 15']
    """
    if is_unknown(version) or _VERSION_NUMBER.search(system):
        return system
    return version if system.casefold() in version.casefold() else f"{system} {version}"


def guess_role(name: str) -> str:
    """Guess a guest's role from its name, as one short word.

    Examples
    --------
    >>> [guess_role(name) for name in ("MUC-SQL01", "srv-dc-02", "Adler", "4 vCPU, 16 GiB")]
    ['db', 'dc', 'vm', 'vm']
    """
    return next((role for role, pattern in _ROLE_PATTERNS.items() if pattern.search(name)), "vm")


def is_database(name: str) -> bool:
    """Whether a guest's name or annotation suggests a database."""
    return _ROLE_PATTERNS["db"].search(name) is not None


def is_appliance(name: str, notes: str, system: str = "") -> bool:
    """Whether a guest seems to be a part of the old platform.

    Examples
    --------
    >>> [is_appliance(name, "") for name in ("vcsa01", "NTNX-A1-CVM", "edge-01", "sap-srm-db01")]
    [True, True, False, False]
    >>> is_appliance("srm01", "", "VMware Photon OS (64-bit)")
    True
    """
    if notes and _GUEST_PATTERNS["appliance_notes"].search(notes):
        return True
    if "photon" in system.casefold() and _GUEST_PATTERNS["weak_appliance_words"].search(name):
        return True
    if not _APPLIANCE_NAME.search(name.lower()):
        return False
    return "windows" not in system.casefold() or _GUEST_PATTERNS["windows_appliances"].search(name) is not None


def is_backup_server(name: str, notes: str) -> bool:
    """Whether a guest seems to hold the backups of today's platform.

    Examples
    --------
    >>> [is_backup_server(name, "") for name in ("veeam01", "backup-repo", "backup-dc", "git-repo")]
    [True, True, False, False]
    """
    return bool(
        _GUEST_PATTERNS["backup_names"].search(name) or (notes and _GUEST_PATTERNS["backup_notes"].search(notes))
    )


def replica_original(name: str) -> str | None:
    """Return the name of the guest that one with this name is a replica of, if any."""
    match = _GUEST_PATTERNS["replica"].search(name)
    return name[: match.start()] if match else None


def likely_sql_edition(name: str, system: str, notes: str) -> Literal["standard", "enterprise", "unknown"] | None:
    """Return the edition of SQL Server that a guest seems to run; None for none or a free one.

    Examples
    --------
    >>> [likely_sql_edition("sql1", "Windows", notes) for notes in ("SQL Server 2019 Enterprise", "SQL Express", "")]
    ['enterprise', None, 'unknown']
    """
    text = f"{notes};{name};{system}".lower()
    if "sql" not in text:
        return None
    may_be_windows = not system or "win" in system.lower() or is_windows_server(system)
    is_mentioned = _GUEST_PATTERNS["sql_notes"].search(text)
    if not is_mentioned and not (may_be_windows and _GUEST_PATTERNS["sql_names"].search(name)):
        return None
    editions = set(_SQL_EDITION.findall(text))
    if editions & {"enterprise", "ent"}:
        return "enterprise"
    if editions & {"standard", "std"}:
        return "standard"
    if editions:  # Express and Developer are free.
        return None
    return "unknown"


def is_storage_controller(name: str) -> bool:
    """Whether a VM serves the drives of its host as a datastore."""
    return _GUEST_PATTERNS["storage_controllers"].match(name) is not None


def has_storage_controller(model: str) -> bool:
    """Whether a host model comes with such a VM, which an export may leave out."""
    return _GUEST_PATTERNS["controller_hosts"].search(model) is not None
