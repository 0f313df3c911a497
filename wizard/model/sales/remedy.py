"""Handling of warnings in an offer: each has a priced remedy or is accepted with a reason."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal
from typing import Literal

from wizard.model.results.findings import Finding
from wizard.model.values.text import Text

RemedyKey = Literal[
    "backup",
    "drives",
    "failover",
    "memory",
    "offsite",
    "offline",
    "history",
    "restore",
    "healing",
    "memory-limit",
    "switches",
    "flash",
    "disk",
    "network",
    "ups",
    "nvme",
    "cards",
    "ceph-ports",
]


@dataclass(frozen=True, slots=True)
class Remedy:
    """A change that resolves warnings, and its effect on the offer's net totals after all discounts."""

    key: RemedyKey
    title: Text
    effect: Text
    """The benefit to the customer, in one non-technical sentence."""
    mends: tuple[Finding, ...]
    """The warnings that it resolves; for a combined warning, at least one cause."""
    once_net: Decimal
    per_year_net: Decimal
    parts: Text
    """The parts added to and removed from the bill."""
    estimated: bool = False
    """Whether the price of any of these parts is an estimate, an example or expired."""
    positions: tuple[str, ...] = ()
    """Numbers of the optional positions for the remedy; without them it cannot be ordered from this offer."""
    is_alternative: bool = False
    """Whether it replaces offered servers or lowers the total or the storage, instead of only adding."""
    repeated_positions: tuple[str, ...] = ()
    """Numbers of further optional positions that a stored project has for the same hardware."""


@dataclass(frozen=True, slots=True)
class AcceptedWarning:
    """A warning that was knowingly accepted. The reason is shown to the customer."""

    finding: Finding
    reason: str
