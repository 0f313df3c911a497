"""Import tables that are written as lines of text."""

from __future__ import annotations

import pytest

from wizard.inventory import read_inventory
from wizard.model.imported.inventory import Inventory
from wizard.tables.files.tables import ImportSource, build_table

Sheets = dict[str, list[str]]
"""The rows of each sheet, with their cells separated by bars."""


def import_sheets(*files: Sheets, **overrides: str) -> Inventory:
    """Import tables without the detour through a workbook."""
    sources = []
    for number, sheets in enumerate(files):
        tables = {
            name.casefold(): build_table(name, enumerate(([*row.split("|")] for row in rows), 1))
            for name, rows in sheets.items()
        }
        sources.append(ImportSource(f"file{number}", tables, tuple(sheets), str(number)))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(read_inventory, "open_sources", lambda *_: sources)
        return read_inventory.import_files([], overrides=overrides)


def import_list(headings: str, *cells: str, **overrides: str) -> Inventory:
    rows = [f"vm{number}|2|8|80|{row}" for number, row in enumerate(cells)]
    return import_sheets({"VMs": [f"Name|vCPU|RAM (GB)|Disk (GB)|{headings}", *rows]}, **overrides)


def audit_text(inventory: Inventory) -> str:
    return "\n".join(entry.text for entry in inventory.audit)
