"""What each method of licensing Windows Server would cost a design, and what today's licences leave to buy."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Annotated, Literal

from pydantic import Field

from wizard.model.results.bill import BillLine
from wizard.model.values.money import ZERO, Money

WindowsMethod = Literal["per-host", "per-vm", "mixed"]


@dataclass(frozen=True, slots=True)
class WindowsLicensing:
    """The method that a design uses, and the cost of both over the years of the offer, less the owned licences."""

    method: WindowsMethod
    """``mixed`` if the clusters of a fleet use different methods."""
    per_host_net: Money
    per_vm_net: Money
    """Includes Software Assurance for the servers, but not for the client access licences."""
    per_host_lines: Annotated[tuple[BillLine, ...], Field(exclude=True)] = field(default=(), repr=False)
    per_vm_lines: Annotated[tuple[BillLine, ...], Field(exclude=True)] = field(default=(), repr=False)
    has_chosen_edition: Annotated[bool, Field(exclude=True)] = False
    """Whether the project names the edition, so that the customer is not shown the other method."""

    @classmethod
    def of(
        cls,
        method: WindowsMethod,
        per_host: Iterable[BillLine],
        per_vm: Iterable[BillLine],
        years: int,
        *,
        has_chosen_edition: bool,
    ) -> WindowsLicensing:
        """Return the record for the items that each method needs."""
        per_host = tuple(per_host)
        per_vm = tuple(per_vm)
        return cls(method, _total_net(per_host, years), _total_net(per_vm, years), per_host, per_vm, has_chosen_edition)


@dataclass(frozen=True, slots=True)
class LicenceTransfer:
    """The cost of the Microsoft licences over the years of the offer, with and without those of today."""

    additional_net: Money
    """For the cores beyond those that are licensed today."""
    if_none_moves_net: Money
    additional_lines: Annotated[tuple[BillLine, ...], Field(exclude=True)] = field(default=(), repr=False)
    all_lines: Annotated[tuple[BillLine, ...], Field(exclude=True)] = field(default=(), repr=False)

    @classmethod
    def of(cls, additional: Iterable[BillLine], all_lines: Iterable[BillLine], years: int) -> LicenceTransfer:
        """Return the record for the items of both cases."""
        additional = tuple(additional)
        all_lines = tuple(all_lines)
        return cls(_total_net(additional, years), _total_net(all_lines, years), additional, all_lines)


def _total_net(lines: Iterable[BillLine], years: int) -> Decimal:
    return sum((line.net * (1 if line.per == "once" else years) for line in lines), ZERO)
