"""Ask about the rows of a list of VMs that seem to be physical hosts, which would be sized as very large VMs."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import islice
from typing import Final

from wizard.inventory.reading.columns.detected_columns import ColumnDetection
from wizard.inventory.reading.guests import MachineTable
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.imported.column_meanings import Choice, Question
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import Text
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import CELL_KEYWORDS, SHEET_KEYWORDS, heading_words
from wizard.tables.files.tables import RawTable

VM_ROWS_SUFFIX: Final = " (VMs)"
_HYPERVISOR: Final = re.compile("|".join(map(re.escape, sorted(CELL_KEYWORDS["hypervisor"]))), re.IGNORECASE)
_PHYSICAL: Final = re.compile("|".join(map(re.escape, sorted(CELL_KEYWORDS["physical"]))), re.IGNORECASE)


def find_host_rows(columns: ColumnDetection) -> set[int]:
    """Return the rows that run a hypervisor or stand below a title such as “Hosts”, or else those marked physical.

    A physical server without a hypervisor may be meant to become a VM, so it is not asked about together with hosts.
    """
    if columns.tool_headings:
        return set()
    types = [
        number for number, text in enumerate(columns.table.header) if normalise_heading(text) in SHEET_KEYWORDS["type"]
    ]
    hosts = _matching_rows(columns, [*types, *columns.columns_for("os")], _HYPERVISOR)
    hosts |= _rows_below_host_title(columns.table)
    return hosts or _matching_rows(columns, types, _PHYSICAL)


def _matching_rows(columns: ColumnDetection, numbers: Iterable[int], pattern: re.Pattern[str]) -> set[int]:
    rows: set[int] = set()
    for column in numbers:
        cells = columns.column_cells(column)
        marks = {cell for cell in set(cells) if pattern.search(str(cell))}
        if marks:
            rows.update(row for (row, _), cell in zip(columns.table.rows, cells, strict=True) if cell in marks)
    return rows


def _rows_below_host_title(table: RawTable) -> set[int]:
    rows = set()
    is_below_title = False
    for row, cells in table.rows:
        if not any(islice(cells, 1, None)):
            words = heading_words(str(cells[0])) if cells else set()
            # A title with a number, such as “Host esx01”, heads the VMs of that host.
            names_one = any(character.isdigit() for cell in cells for character in str(cell))
            is_plural = bool(words & SHEET_KEYWORDS["host_titles"])
            is_below_title = is_plural and not names_one and not words & SHEET_KEYWORDS["vms"]
        elif is_below_title:
            rows.add(row)
    return rows


def split_off_hosts(columns: ColumnDetection) -> list[RawTable]:
    """Return a list without the rows that seem to be hosts, and these as a list of their own."""
    table = columns.table
    hosts = find_host_rows(columns)
    if not hosts:
        return [table]
    vms = replace(table, name=table.name + VM_ROWS_SUFFIX, rows=tuple(row for row in table.rows if row[0] not in hosts))
    rows = tuple(row for row in table.rows if row[0] in hosts)
    # In the row of a host, the column of the VMs' vCPUs has its cores.
    header = tuple(
        "Cores" if number in columns.columns_for("vcpus") else text for number, text in enumerate(table.header)
    )
    return [vms, replace(table, name=f"{table.name} (hosts)", header=header, rows=rows, notes=())]


def ask_about_host_rows(sheet: MachineTable, answer: str | None, audit: ImportAudit) -> None:
    """Ask whether such rows are hosts or VMs, unless that is answered. Rows that are hosts were split off before."""
    rows = find_host_rows(sheet.columns)
    names = [machine.name for machine in sheet.machines if machine.row in rows and machine.excluded is None]
    if not names or answer == "hosts":
        return
    text = Text("{n:row seems|rows seem} to describe physical servers ({names}): today’s hosts, or VMs to size?")
    question = text.filled(n=len(names), names=join_first(names))
    as_vms = Text("VMs to size")
    if answer is None:
        choices = (Choice("hosts", Text("Today’s hosts")), Choice("vms", as_vms))
        sheet.columns.questions.append(Question("host_rows", question, choices))
    else:
        audit.add("info", sheet.name, Text("{question} Your answer: {answer}", question=question, answer=as_vms))
