"""The scope of work of an offer: what each service includes, and what becomes of each VM."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final, Literal

from wizard.model.inputs.offer_terms import ScopePart
from wizard.model.inputs.seller_text import SellerText
from wizard.model.values.text import Text

VmFate = Literal["left-out", "disks-only", "migrated", "planned"]
"""In the order of the table. A ``planned`` VM runs on the offered hardware, but its migration is not promised."""
MAX_PRINTED_VM_ROWS: Final = 60
SCOPE_PART_LABELS: Final[dict[ScopePart, Text]] = {"we_do": Text("What we do"), "you_do": Text("What you do")}


@dataclass(frozen=True, slots=True)
class VmRow:
    """Equal VMs. The sizes are those of one VM; None if they are unknown or not planned."""

    names: tuple[str, ...]
    """The name of each VM, or the one name of a typed group."""
    count: int
    vcpus: int | None
    memory: int | None
    disk: int | None
    remark: Text | None = None


@dataclass(frozen=True, slots=True)
class VmSection:
    """The VMs with the same fate, site and failover, and their total sizes."""

    fate: VmFate
    title: Text
    count: int
    vcpus: int | None = None
    memory: int | None = None
    disk: int | None = None
    rows: tuple[VmRow, ...] = ()
    """Empty if the offer does not list the VMs by name."""


@dataclass(frozen=True, slots=True)
class ScopeText:
    """One of the two texts of a service."""

    standard: Text | None
    """The partner's standard text, else ours. A custom item has none."""
    own: SellerText | None = None
    """The seller's text, unless it is outdated."""

    def wording(self, language: str) -> Text | None:
        """Return what a document in a language prints."""
        if self.own is not None and self.own.language == language:
            return Text("{text}", text=self.own.text)
        return self.standard


@dataclass(frozen=True, slots=True)
class ServiceScope:
    """What one sold service includes."""

    position: str
    title: Text
    effort: Text | None
    """The quantity, such as the days; None for a lump sum."""
    contents: Text | None
    """The machines or VMs that the days include; None if the seller's own words decide that."""
    we_do: ScopeText
    you_do: ScopeText


@dataclass(frozen=True, slots=True)
class WorkScope:
    """The content of the chapter. It names imported VMs, so only the offer's pages and its sheet may print it."""

    standard_terms: Text
    """The sentences above the services, unless the seller has terms of their own."""
    services: tuple[ServiceScope, ...]
    vm_summary: Text
    vm_sections: tuple[VmSection, ...]
    services_with_own_extent: tuple[str, ...] = ()
    """The installation or the migration, if only the seller's own words say how much it covers."""

    @property
    def vm_row_count(self) -> int:
        """The number of rows that name VMs."""
        return sum(len(section.rows) for section in self.vm_sections)

    @property
    def is_too_long_to_print(self) -> bool:
        """Whether the pages show only the totals, and refer to the workbook."""
        return self.vm_row_count > MAX_PRINTED_VM_ROWS

    def count_vms(self, *fates: VmFate) -> int:
        """Return how many VMs have one of some fates."""
        return sum(section.count for section in self.vm_sections if section.fate in fates)
