"""Priced changes to the user's design: fixes for its blockers, and a cheaper design with the same choices."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import chain, islice
from typing import Final

from wizard.choices.configurator.keeping import with_fix_recorded, with_hardware
from wizard.choices.configurator.pin_scope import PinScope
from wizard.engine.bill_edits.quantity import with_backup
from wizard.engine.evaluation.backup_requests import UNWANTED_KEY, unwanted_items, without_items
from wizard.engine.evaluation.omissions import IDLE_SERVERS_KEY
from wizard.engine.hardware_changes.change import changeable_pins, chosen_values
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.fixes import find_fixes, find_other_topologies
from wizard.engine.hardware_changes.topology import searched_cluster, with_searched_cluster
from wizard.engine.requirements.cluster_requests import requests_of
from wizard.engine.requirements.context import Context
from wizard.model.inputs.design_parts import DesignPart, cluster_parts
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import TradeOffs
from wizard.model.labels.names import PART_LABELS, join_texts
from wizard.model.labels.pin_table import describe_pin
from wizard.model.parts.node_group import is_quoted
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.results.findings import Finding
from wizard.model.values.text import Text
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, reset_parts, with_kept_hardware

_MAX_RELEASES_TRIED: Final = 4
_DESCRIBED_PINS: Final = ("nodes_per_site", "platform", "sockets", "cpu", "memory_per_node", "drives_per_node", "drive")


@dataclass(frozen=True, slots=True)
class OwnDesign:
    """A project with the user's design, beside the one that the search recommends for it."""

    pricer: ChangePricer
    design: Design
    recommended: Design | None
    scope: PinScope
    context: Context

    @property
    def project(self) -> Project:
        return self.pricer.project

    @property
    def trade_offs(self) -> TradeOffs:
        return budget_trade_offs_of(self.design)

    def _priced(self, change: Change, mends: tuple[Finding, ...] = ()) -> Iterator[PricedChange]:
        """Yield the priced change, unless its design has a blocker."""
        priced = self.pricer.price(change)
        if priced.design is not None:
            yield replace(priced, mends=mends)

    def fixes(self) -> Iterator[PricedChange]:
        """Yield the changes that remove every blocker and keep the rest of the hardware."""
        own = self.design.unedited or self.design.configuration
        # What entirely fixed hardware lacks is only a warning, but has the same fix.
        blockers = self.design.blockers or tuple(found for found in self.design.findings if found.omits_request)
        proposed = self.recommended.unedited or self.recommended.configuration if self.recommended else None
        if not blockers:
            return
        is_fixed = False
        is_complete = any(blocker.omits_request for blocker in blockers)
        same_topology = find_fixes(own, proposed, self.context, is_complete=is_complete)
        for number, fix in enumerate(chain(same_topology, find_other_topologies(own, self.context))):
            if fix.configuration == own:
                continue
            project = with_fix_recorded(self.project, own, fix.configuration, self.project.fixed_parts)
            project = with_hardware(project, own, fix.configuration, self.scope, self.trade_offs)
            for priced in self._priced(Change.to(project, f"hardware-{number}", fix.title, fix.details), blockers[:1]):
                is_fixed = True
                yield priced
        if not is_fixed and self.design.blockers:
            yield from islice(self._releases(), 1)

    def _releases(self) -> Iterator[PricedChange]:
        """Yield the releases that remove every blocker: of one fixed part, then of all."""
        fixed = sorted(self.project.fixed_parts, key=lambda part: (part.kind == "servers", part.name))
        shown = fixed[:_MAX_RELEASES_TRIED] if len(fixed) > 1 else []
        for parts in (*([part] for part in shown), fixed):
            if not parts:
                continue
            names = join_texts(dict.fromkeys(PART_LABELS[part.kind] for part in parts))
            title = Text("Reset: {parts}", parts=names)
            details = Text("Rackwright then chooses these parts again.")
            change = Change.to(reset_parts(self.project, parts), "release", title, details)
            yield from self._priced(change, self.design.blockers[:1])

    def removals(self) -> Iterator[PricedChange]:
        """Yield the changes that remove what the fixed parts have, but the answers no longer ask for."""
        hardware = offered_hardware(self.design)
        findings = {finding.key: finding for finding in self.design.findings}
        projects = {}
        if UNWANTED_KEY in findings and hardware.backup is not None:
            backup = without_items(hardware.backup, unwanted_items(hardware, self.context.answers))
            projects[UNWANTED_KEY] = with_kept_hardware(
                self.project, with_backup(hardware, backup, self.context), self.trade_offs
            )
        if IDLE_SERVERS_KEY in findings:
            requests = requests_of(hardware, self.context.answers, self.context.rules)
            idle_parts: list[DesignPart] = []
            for request in requests:
                if not request.needs_servers:
                    idle_parts += cluster_parts(request.key)
            projects[IDLE_SERVERS_KEY] = reset_parts(self.project, idle_parts)
        for key, project in projects.items():
            finding = findings[key]
            yield from self._priced(Change.to(project, key, Text("Remove"), finding.text), (finding,))

    def cheaper_design(self) -> PricedChange | None:
        """Return the search's cluster with the values that the user changed, if it costs clearly less."""
        own = self.design.configuration
        scope = self.scope
        if not own.clusters or self.design.blockers or self.design.unedited:
            return None
        if "topology" not in changeable_pins(own, scope.index_in(own)):
            return None
        edit = ClusterEdit.of(own, scope.index_in(own), self.context)
        if is_quoted(edit.nodes):
            return None
        chosen = chosen_values(edit).values
        if not chosen or (found := searched_cluster(edit, edit.cluster.topology, _with_totals(chosen, edit))) is None:
            return None
        other = with_searched_cluster(edit, found)
        project = with_hardware(self.project, own, other.configuration, scope, self.trade_offs)

        differences = (
            describe_pin(pin, other.values[pin], other.configuration.parts())
            for pin in _DESCRIBED_PINS
            if other.values.get(pin) not in (None, edit.values.get(pin))
        )
        details = Text("An alternative with your changes costs less: {parts}.", parts=join_texts(differences))
        priced = self.pricer.price(Change.to(project, "cheaper", Text("Use this"), details))
        return priced if priced.saves(self.context.rules("choice.suggestion_saving")) else None


def _with_totals(chosen: dict[str, object], edit: ClusterEdit) -> dict[str, object]:
    """Return the chosen values with those that give them their meaning: more per node is no gain with fewer nodes."""
    kept = {"nodes_per_site"}
    if "drive" in chosen or "drives_per_node" in chosen:
        kept |= {"drive", "drives_per_node"}
    return {pin: edit.values[pin] for pin in kept if pin in edit.values} | chosen
