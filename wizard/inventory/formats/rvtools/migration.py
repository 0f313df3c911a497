"""Add what matters for migrating the guests from the sheets other than vInfo: networks and obstacles."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

from wizard.inventory.formats.rvtools.rows import GUEST_KEY_COLUMNS, NETWORK_FIELDS, VmRecord, VmRecordIndex
from wizard.inventory.reading.guests import host_lookup_name, network_names
from wizard.tables.columns.cells import FieldSheet, parse_bool

VUSB = GUEST_KEY_COLUMNS | {"connected": ("connected",)}
VNETWORK = GUEST_KEY_COLUMNS | {"network": ("network", "name")}

_TESTED_ESXI_VERSIONS: Final = ((6, 5), (8, 0))
"""The oldest and newest version that the ESXi importer of Proxmox VE is tested with (``qm.adoc``)."""
_VERSION: Final = re.compile(r"\b(\d{1,2})\.(\d)")


def add_migration_details(sheets: Mapping[str, FieldSheet], records: list[VmRecord]) -> None:
    """Complete the guests from those sheets that the export has."""
    if "vusb" in sheets:
        _mark_usb_passthrough(sheets["vusb"], records)
    if "vnetwork" in sheets and not sheets["vinfo"].has_field(NETWORK_FIELDS[0]):
        _add_networks(sheets["vnetwork"], records)
    if "vhost" in sheets:
        _mark_untested_hosts(sheets["vhost"], records)
    if "vdatastore" in sheets:
        _mark_vsan(sheets["vdatastore"], records)


def _mark_usb_passthrough(sheet: FieldSheet, records: list[VmRecord]) -> None:
    index = VmRecordIndex(records)
    for row in sheet:
        record = index.find_record(sheet, row) if parse_bool(sheet.cell(row, "connected")) else None
        if record is not None:
            record.obstacles.add("passed-through")


def _add_networks(sheet: FieldSheet, records: list[VmRecord]) -> None:
    index = VmRecordIndex(records)
    for row in sheet:
        if (network := sheet.text(row, "network")) and (record := index.find_record(sheet, row)):
            record.networks = network_names(*record.networks, network)


def _mark_untested_hosts(sheet: FieldSheet, records: list[VmRecord]) -> None:
    oldest, newest = _TESTED_ESXI_VERSIONS
    untested = set()
    for name, text in zip(sheet.texts("name"), sheet.texts("version"), strict=True):
        version = _VERSION.search(text) if name else None
        if version and not oldest <= (int(version[1]), int(version[2])) <= newest:
            untested.add(host_lookup_name(name))
    if not untested:
        return
    for record in records:
        if host_lookup_name(record.host) in untested:
            record.obstacles.add("untested-host")


def _mark_vsan(sheet: FieldSheet, records: list[VmRecord]) -> None:
    types = zip(sheet.texts("name"), sheet.texts("type"), strict=True)
    vsan = {f"[{name.casefold()}" for name, kind in types if kind.casefold() == "vsan"}
    if not vsan:
        return
    for record in records:
        if any(path.partition("]")[0] in vsan for path in record.disk_paths):
            record.obstacles.add("vsan")
