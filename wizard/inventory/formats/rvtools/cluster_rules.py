"""Read the DRS rules of each VM. vInfo lists their kinds in one cell, and their names in the same order in another."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Final

from wizard.inventory.formats.rvtools.rows import VmRecord
from wizard.inventory.reading.guests import sanitise_name
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.inputs.stored_inventory import MAX_RULES_PER_VM, RuleKind, VmRule
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import Text
from wizard.tables.columns.cells import FieldSheet

_KINDS: Final[Mapping[str, RuleKind]] = {"antiaffinity": "apart", "affinity": "together"}
_SEPARATOR: Final = re.compile(r"[,;\n]")


def add_cluster_rules(vinfo: FieldSheet, records: Sequence[VmRecord], audit: ImportAudit) -> None:
    """Give the guests their rules, and name the rules that cannot be planned."""
    by_row = {record.row: record for record in records}
    cells = zip(vinfo.table.rows, vinfo.texts("rule_kinds"), vinfo.texts("rule_names"), strict=True)
    unreadable = []
    for (number, _), kinds, names in cells:
        if not (kinds or names) or number not in by_row:
            continue
        rules = _parse_rules(kinds, names)
        if not rules:
            unreadable.append(number)
            rules = (VmRule(kind="other", name=sanitise_name(names or kinds)),)
        by_row[number].rules = rules
    if unreadable:
        text = Text("cluster rules whose kinds and names do not match are not planned: check them in vCenter")
        audit.add("warning", "vInfo", text, unreadable)
    _note_unplanned_rules([by_row[number] for number in sorted(by_row.keys() - unreadable)], audit)


def _parse_rules(kinds_cell: str, names_cell: str) -> tuple[VmRule, ...]:
    """Return the rules of one VM; nothing unless there is a name for each kind."""
    kinds = _split_list(kinds_cell)
    names = _split_list(names_cell)
    if len(kinds) == 1 and names:
        names = [names_cell]  # A comma is part of the only name.
    if len(kinds) != len(names) or len(kinds) > MAX_RULES_PER_VM:
        return ()
    rules = (VmRule(kind=_parse_kind(kind), name=sanitise_name(name)) for kind, name in zip(kinds, names, strict=True))
    return tuple(dict.fromkeys(rules))


def _split_list(cell: str) -> list[str]:
    return [entry for entry in _SEPARATOR.split(cell) if entry.strip()]


def _parse_kind(text: str) -> RuleKind:
    letters = "".join(filter(str.isalpha, text.casefold()))
    return _KINDS.get(letters, "other")


def _note_unplanned_rules(records: Sequence[VmRecord], audit: ImportAudit) -> None:
    if names := _join_rule_names(records, "together"):
        audit.add("warning", "vInfo", Text("rules that keep VMs together are not planned: {names}", names=names))
    if names := _join_rule_names(records, "other"):
        text = Text("cluster rules of other kinds, such as VM-to-host rules, are not planned: {names}", names=names)
        audit.add("warning", "vInfo", text)


def _join_rule_names(records: Sequence[VmRecord], kind: RuleKind) -> str:
    names = dict.fromkeys(rule.name for record in records for rule in record.rules if rule.kind == kind)
    return join_first(list(names))
