"""The source clusters' rules between VMs, and the anti-affinity labels that take their place."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from wizard.model.inputs.stored_inventory import Location, SourceVm

RULE_LABEL: Final = re.compile(r"DRS-\d+")
"""A label such as “DRS-2”. Customer files print labels, and the name of a rule often contains those of its VMs."""


class ApartRule(NamedTuple):
    """An anti-affinity rule of one source cluster."""

    name: str
    label: str
    members: tuple[str, ...]

    def is_met_by(self, labels: Mapping[str, str | None]) -> bool:
        """Return whether all of its VMs have the same label, given the labels by VM name."""
        found = {labels.get(name) for name in self.members}
        return len(found) == 1 and None not in found


def list_apart_rules(vms: Iterable[SourceVm]) -> list[ApartRule]:
    """Return the anti-affinity rules of some VMs. The name of a rule is unique only within its cluster."""
    members: dict[tuple[Location, str], list[str]] = {}
    for vm in vms:
        for rule in vm.rules:
            if rule.kind == "apart":
                members.setdefault((vm.location, rule.name), []).append(vm.name)
    return [
        ApartRule(name, f"DRS-{number}", tuple(names))
        for number, ((_, name), names) in enumerate(members.items(), start=1)
    ]


def assign_labels(rules: Sequence[ApartRule]) -> dict[str, str]:
    """Return the label of each VM. A VM has only one, so it follows its largest rule, which needs the most nodes.

    Merging rules that overlap would separate VMs that may share a node, and could add nodes that nobody needs.
    """
    labels: dict[str, str] = {}
    for rule in sorted(rules, key=lambda rule: -len(rule.members)):
        unlabelled = [name for name in rule.members if name not in labels]
        if len(unlabelled) > 1:
            labels |= dict.fromkeys(unlabelled, rule.label)
    return labels
