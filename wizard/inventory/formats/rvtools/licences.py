"""Read the edition, cores and expiry in vLicense. The column with the keys is never read."""

from __future__ import annotations

import re
from collections import Counter
from datetime import date
from typing import Final

from wizard.inventory.reading.merging import ImportAudit
from wizard.inventory.reading.platform import parse_times
from wizard.model.imported.inventory import PlatformContract
from wizard.model.inputs.offer_terms import VmwareEdition
from wizard.model.values.text import Text
from wizard.tables.columns.cells import FieldSheet, SheetRow

VLICENSE: Final = {
    "name": ("name",),
    "unit": ("costunit",),
    "total": ("total",),
    "used": ("used",),
    "expiry": ("expirationdate",),
}
_EDITIONS: Final[dict[VmwareEdition, str]] = {
    "vcf": r"cloud foundation|\bvcf\b",
    "vvf": r"vsphere\b.*\bfoundation|\bvvf\b",
    "standard": r"\bstandard\b",
}
"""The edition in a product name, such as “vmware cloud foundation” or “vsphere 8 standard”."""
_HYPERVISOR: Final = re.compile(r"vsphere|esx|cloud foundation")
_OTHER_PRODUCT: Final = re.compile(r"vcenter|vsan|nsx|tanzu|evaluation")
_MAX_CORES: Final = 10_000_000


def read_contract(sheet: FieldSheet, audit: ImportAudit) -> PlatformContract | None:
    """Return the licences of the hosts; None if the sheet lists none that are in use."""
    rows = [row for row in sheet if _licenses_hosts(sheet, row)]
    if not rows:
        return None
    by_product = Counter[str]()
    for row in rows:
        is_per_core = (sheet.text(row, "unit") or "").casefold() in ("cpucore", "core", "cores")
        cores = sheet.number(row, "used") or sheet.number(row, "total") or 0
        by_product[_product(sheet, row)] += int(cores) if is_per_core else 0
    # A suite is listed both as itself and as its vSphere component, with the same cores.
    by_edition: dict[VmwareEdition | None, int] = {}
    for product, cores in by_product.most_common():
        by_edition.setdefault(_edition(product), cores)
    total = sum(by_edition.values())
    expiries = [day for row in rows if (day := _expiry(sheet, row, audit))]
    return PlatformContract(
        edition=next(iter(by_edition)),
        cores=total if all(by_edition.values()) and 0 < total <= _MAX_CORES else None,
        until=min(expiries, default=None),
    )


def _product(sheet: FieldSheet, row: SheetRow) -> str:
    return (sheet.text(row, "name") or "").casefold()


def _licenses_hosts(sheet: FieldSheet, row: SheetRow) -> bool:
    product = _product(sheet, row)
    return bool(_HYPERVISOR.search(product)) and not _OTHER_PRODUCT.search(product) and sheet.number(row, "used") != 0


def _edition(product: str) -> VmwareEdition | None:
    return next((edition for edition, pattern in _EDITIONS.items() if re.search(pattern, product)), None)


def _expiry(sheet: FieldSheet, row: SheetRow, audit: ImportAudit) -> date | None:
    """Return a licence's last day; a perpetual one has “Never”."""
    times = parse_times(sheet.cell(row, "expiry"))
    if len(times) > 1:
        text = Text("day and month of the expiry date are ambiguous: enter the end of the contract")
        audit.add("warning", "vLicense", text, [row.number])
    return times[0].date() if len(times) == 1 else None
