"""How a project licenses Microsoft software that is priced per core."""

from __future__ import annotations

from operator import not_
from typing import Annotated, Literal

from pydantic import Field

from wizard.model.values.input_model import InputModel

Software = Literal["windows-server", "sql-server-standard", "sql-server-enterprise"]
CoreCount = Annotated[int, Field(ge=0, le=10_000_000)]


Product = Literal["windows", "sql"]
PRODUCT_NAMES: dict[Product, str] = {"windows": "Windows Server", "sql": "SQL Server"}
LicenceMove = Literal["assumed", "yes", "no"]
"""Whether today's licences move with the VMs. ``assumed`` counts as ``yes``, but remains an open question."""


def product_of(software: Software) -> Product:
    """Return the product that an edition belongs to."""
    return "windows" if software == "windows-server" else "sql"


class OwnedLicences(InputModel):
    """Core licences that the customer has and may use on this hardware, with Software Assurance where it is needed."""

    windows_standard: CoreCount = 0
    """Cores of Windows Server Standard."""
    windows_datacenter: CoreCount = 0
    """Cores of Windows Server Datacenter."""
    sql_standard: CoreCount = 0
    """Cores of SQL Server Standard."""
    sql_enterprise: CoreCount = 0
    """Cores of SQL Server Enterprise."""


class Licences(InputModel):
    """The licensing of the VMs' ``software``. Its cost counts in the choice of hardware."""

    windows: Literal["cheapest", "per-host", "datacenter", "standard", "per-vm"] = "cheapest"
    """``datacenter`` and ``standard`` license per host with that edition, and ``per-host`` with the cheaper of the two.
    ``per-vm`` uses Standard with Software Assurance, and ``cheapest`` gives each cluster the method that costs less."""
    sql_enterprise: Literal["per-host", "per-vm"] = "per-vm"
    """How SQL Server Enterprise is licensed, always with Software Assurance. The Standard edition is per VM."""
    owned: OwnedLicences = OwnedLicences()
    """Licences that need not be bought."""
    windows_moves: LicenceMove | None = Field(default=None, exclude_if=not_)
    """Whether today's licensed cores of Windows Server move, so that only additional ones are priced.

    ``owned`` cores take its place. Default: ``assumed`` if the project describes what runs today and ``in_offer`` is
    false; otherwise ``no``.
    """
    sql_moves: LicenceMove | None = Field(default=None, exclude_if=not_)
    """The same for SQL Server. An edition in ``inventory.choices`` makes the default ``no``."""
    in_offer: bool = False
    """Whether the licences are items of the offer and count against the budget. Otherwise they are stated beside it."""
