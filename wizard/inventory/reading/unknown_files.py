"""Explain why no format reads a file, and how to get one that is read."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import islice
from typing import Final

from wizard.inventory.reading.columns.column_detection import detect_columns
from wizard.inventory.reading.columns.detected_columns import SIZING_FIELDS
from wizard.inventory.reading.list_reading import NO_NAMES
from wizard.model.values.text import Text
from wizard.tables.columns.headings import GUEST_HEADINGS, heading_words, match_headings
from wizard.tables.files.tables import ImportSource, RawTable

_SEARCH_ROWS = 40
_SEARCH_CHARS = 4_000
_READABLE_COMMANDS: Final[Mapping[str, str]] = {
    "name state cpuusage uptime": (
        "Get-VM | Select-Object Name, State, ProcessorCount, MemoryStartup, MemoryAssigned, MemoryMaximum, "
        "DynamicMemoryEnabled, Generation, ReplicationMode, ComputerName, @{n='Disk (bytes)'; e={(Get-VHD -VMId "
        "$_.VMId | Measure-Object Size -Sum).Sum}} | Export-Csv vms.csv -NoTypeInformation"
    ),
    "id weight reweight avail pgs": "ceph osd df tree -f json",
    "id weight reweight pri aff": "ceph osd df tree -f json",
    "raw storage class avail used": "ceph df -f json",
    "cluster health services mon": "ceph status -f json",
    "pool size crush rule pg num": "ceph osd pool ls detail -f json",
    "name label power state": (
        "xe vm-list is-control-domain=false params=name-label,power-state,VCPUs-max,memory-static-max"
    ),
    "node status maxcpu maxmem": "pvesh get /cluster/resources --output-format json",
    "self config runtime summary guest": "govc vm.info -r",
    "vmid name file guest os annotation": "Get-VM | Export-Csv vms.csv -NoTypeInformation (PowerCLI)",
}
"""The command that gives a readable file, by the words that identify the printed output of a similar one."""


def explain_unknown_file(source: ImportSource) -> Text:
    """Return the reason why a source is not an inventory."""
    if reason := suggest_command(source):
        return reason
    for table in source.tables.values():
        if reason := _explain_list(table, source.column_overrides):
            return reason
    return Text("has an unknown format: import or paste a table with name, vCPU, memory and disk")


def suggest_command(source: ImportSource) -> Text | None:
    """Return the command to use instead if a source is the printed output of a known one."""
    lines = [source.text[:_SEARCH_CHARS]]
    for table in source.tables.values():
        lines += (*table.header, *(str(cell) for _, cells in islice(table.rows, _SEARCH_ROWS) for cell in cells))
    words = heading_words(" ".join(lines))
    for signature, command in _READABLE_COMMANDS.items():
        if words.issuperset(signature.split()):
            return Text("this output cannot be used for sizing: import the output of “{command}”", command=command)
    return None


def _explain_list(table: RawTable, overrides: Mapping[str, str]) -> Text | None:
    """Return what a table lacks that has the headings of a machine list."""
    fields = {match.field for match in match_headings(table.header, GUEST_HEADINGS) if match}
    has_figures = not fields.isdisjoint(SIZING_FIELDS)
    if len(fields) < 2:
        return None
    if not table.rows:
        return Text("the list has headings but no rows: export it again")
    if has_figures and not detect_columns(table, overrides).columns_for("name"):
        return NO_NAMES
    return Text("the list has no numbers for vCPUs, memory or disk: add them, or map the columns that contain them")
