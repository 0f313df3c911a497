"""Warnings and limits that a purchase can resolve: the answers to change, and what that adds to the hardware."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from typing import cast

from wizard.choices.availability.backup_choices import BACKUP_ROW, OFFLINE_ROW, OFFSITE_ROW
from wizard.choices.availability.failure_levels import LEVEL_PURCHASES, achieved_failure_level
from wizard.choices.fixes import upgrades
from wizard.choices.purchases import Purchase
from wizard.choices.sites.branch_restart import RESTART_AT_BRANCHES, branches_lacking_restart
from wizard.engine.evaluation.part_findings import MEMORY_LIMIT_RULE
from wizard.engine.evaluation.restart import RESTART_RULE
from wizard.engine.hardware_changes.additions import (
    unchanged,
    with_nvme_drives,
    with_requested_backup,
    with_requested_networks,
    with_room_for_memory,
    with_room_to_restart,
    with_topology,
)
from wizard.engine.network.port_findings import ONE_CARD_RULE
from wizard.engine.network.traffic import FASTER_PORTS_RULE
from wizard.engine.pipeline.hard_disk_saving import ON_HARD_DISKS
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.requirements.guests import summarise_guests
from wizard.engine.requirements.storage_media import classify_by_medium, groups_to_offer_hard_disks
from wizard.model.inputs.answers import AnswerChanges, get_answer, validated_copy
from wizard.model.inputs.project import Project
from wizard.model.parts.node_group import StorageMedium
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.results.findings import NO_REBUILD_RULES, Finding
from wizard.model.sales.remedy import RemedyKey
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_exact
from wizard.project.planning_rules import project_rules

_FEW_SITES = 15
_SATA_RULE = "choice.sata_osds"


@dataclass(frozen=True, slots=True)
class RemedyRule:
    """The purchases to try against the findings of some rules; one must resolve the first that the offer has."""

    key: RemedyKey
    rules: tuple[str, ...]
    purchases: tuple[Purchase, ...]
    """The cheapest one is offered."""
    max_sites: int | None = None
    """Most sites with VMs for which the remedy is tried, because it changes the hardware at every one of them."""
    for_advice: bool = False
    """Whether advice counts too, because the customer may already have what it asks for."""
    is_availability: bool = False
    """Whether the Availability step asks for it, so that the Design step only links there."""
    withdrawn: tuple[Purchase, ...] = ()
    """Purchases that are no longer proposed, but that a stored optional item may stand for."""

    def is_for(self, finding: Finding) -> bool:
        """Return whether a finding is serious enough for this remedy."""
        return self.for_advice or finding.level is Level.WARNING or finding.role == "limit"

    def is_chosen_on_availability(self, design: Design) -> bool:
        """Return whether the Availability step has this choice for a design. It has none for the HA of branches."""
        return self.is_availability and not (self.key == "failover" and design.is_fleet)

    def applies_to(self, design: Design) -> bool:
        """Return whether a design is small enough to try the remedy."""
        return self.max_sites is None or len(design.active_sites) <= self.max_sites


def _answering(answers: AnswerChanges) -> Callable[[Project, Design], AnswerChanges]:
    return lambda _project, _design: answers


def _add_backup(project: Project, design: Design | None) -> AnswerChanges | None:
    if design is not None and design.includes_backup:
        return None
    return BACKUP_ROW.kinds[0].answers(project, design)


def _add_failover(project: Project, design: Design) -> AnswerChanges | None:
    if design.is_fleet or achieved_failure_level(design) != "basic":
        return None
    return LEVEL_PURCHASES["takeover"].answers(project, design)


def _add_failover_everywhere(project: Project, design: Design) -> AnswerChanges | None:
    if not design.is_fleet or design.compute.failures_tolerated or branches_lacking_restart(project, design):
        return None
    rpo_minutes = get_answer(project, "availability.rpo_minutes")
    if rpo_minutes is None:
        with_ha = [site.design for site in design.active_sites if site.design.compute.plans_failure]
        if any(cluster.recovery.rpo_minutes == 0 for cluster in with_ha):
            return None  # An RPO holds for all sites; it would let those that lose no data today lose some.
        # With no RPO, HA would imply zero data loss, far more than a customer without HA has asked for.
        rpo_minutes = project_rules(project)("replication.interval_default")
    groups = tuple(validated_copy(group, ha=None) if group.ha is False else group for group in project.workload.groups)
    return {
        "availability.ha": True,
        "availability.node_failures": 1,
        "availability.rpo_minutes": rpo_minutes,
        "workload.groups": groups,
        **{f"sites.{row}.ha": None for row, site in enumerate(project.sites) if site.ha is False},
        **_without_pins(project, "topology", "nodes_per_site"),
        **upgrades.lift_node_limit(project, design),
    }


def _without_pins(project: Project, *pins: str) -> AnswerChanges:
    return {f"{path}.{pin}": None for path in project.pins_by_path for pin in pins}


def _extend_retention(project: Project, _design: Design) -> AnswerChanges:
    rules = project_rules(project)
    # the newest weekly backup may be from today
    weeks = ceil_exact(rules("backup.oldest_days") / timedelta(weeks=1).days) + 1
    return {"backup.keep": validated_copy(resolve_answers(project, rules).keep, weekly=weeks)}


def _add_restart_room(project: Project, design: Design) -> AnswerChanges:
    return {**_without_pins(project, "memory_per_node", "nodes_per_site"), **upgrades.lift_node_limit(project, design)}


def _change_server_model(project: Project, _design: Design) -> AnswerChanges:
    return _without_pins(project, "platform")


def _choose_nvme(_project: Project, design: Design) -> AnswerChanges | None:
    if design.is_fleet or design.keeps_servers:
        return None
    # No application runs at a standby site, so faster drives there speed up nothing.
    active = [cluster.design for cluster in design.clusters if cluster.role != "standby"]
    causes = [cause for cluster in active for finding in cluster.findings for cause in finding.causes]
    return {"preferences.drive_kind": "nvme"} if any(cause.rule == _SATA_RULE for cause in causes) else None


def _specify_medium(medium: StorageMedium, project: Project, design: Design) -> AnswerChanges | None:
    if medium == "flash" and design.storage.erasure_profile:
        return None  # Flash does not make an erasure-coded pool fast enough for databases.
    groups = project.workload.groups
    rules = project_rules(project)
    guests = summarise_guests(groups)
    open_groups = set(groups_to_offer_hard_disks(guests, rules))
    if any(cause.rule == "storage.disk_from" for finding in design.warnings for cause in finding.causes):
        # The warning names only the VMs that are on hard disks.
        open_groups = set(classify_by_medium(guests, rules).assumed)
    specified = tuple(validated_copy(group, storage=medium) if group in open_groups else group for group in groups)
    return {"workload.groups": specified}


def _remedy(
    rules: tuple[str, ...],
    purchase: Purchase,
    *,
    max_sites: int | None = None,
    for_advice: bool = False,
    is_availability: bool = False,
) -> RemedyRule:
    """Return a remedy that has only one purchase."""
    return RemedyRule(cast("RemedyKey", purchase.key), rules, (purchase,), max_sites, for_advice, is_availability)


REMEDY_RULES = (
    RemedyRule(
        "backup",
        ("recovery.backup_interval_minutes", "backup.copies"),
        (replace(BACKUP_ROW.kinds[0], answers=_add_backup),),
        for_advice=True,
        is_availability=True,
    ),
    _remedy(
        ("default.disk_failures",),
        Purchase(
            "drives",
            Text("Redundant drives"),
            Text("A drive can fail without interrupting your work."),
            _answering({"availability.disk_failures": 1, "preferences.topology": None}),
            partial(with_topology, Topology.SINGLE_DISK, Topology.SINGLE_ZFS),
            may_redesign=True,
        ),
        max_sites=_FEW_SITES,
    ),
    RemedyRule(
        "failover",
        ("default.node_failures",),
        (
            replace(LEVEL_PURCHASES["takeover"], answers=_add_failover),
            RESTART_AT_BRANCHES,
            replace(RESTART_AT_BRANCHES, answers=_add_failover_everywhere, accepts=None, may_redesign=True),
        ),
        max_sites=_FEW_SITES,
        is_availability=True,
    ),
    _remedy(
        (RESTART_RULE,),
        Purchase(
            "memory",
            Text("Room to restart every VM"),
            Text("If a server fails, even your largest application finds room on another one."),
            _add_restart_room,
            with_room_to_restart,
            has_answer=False,
        ),
        max_sites=_FEW_SITES,
    ),
    RemedyRule("offsite", ("backup.offsite_copies",), OFFSITE_ROW.kinds, is_availability=True),
    RemedyRule("offline", ("backup.offline_copies", "backup.media_kinds"), OFFLINE_ROW.kinds, is_availability=True),
    _remedy(
        ("backup.oldest_days",),
        Purchase(
            "history",
            Text("Longer backup retention"),
            Text("Damage that goes unnoticed for weeks can still be undone."),
            _extend_retention,
            with_requested_backup,
        ),
    ),
    _remedy(
        ("backup.link_share",),
        Purchase(
            "restore",
            Text("Separate backup network"),
            Text("Your data is restored sooner, and backups no longer slow down your application network."),
            _answering({"backup.own_network": True}),
            with_requested_networks,
        ),
    ),
    RemedyRule(
        "healing",
        NO_REBUILD_RULES,
        (upgrades.RESIZED_WITH_FURTHER_NODE, upgrades.EQUAL_NODE),
        max_sites=1,
    ),
    RemedyRule(
        "cards",
        (ONE_CARD_RULE,),
        (upgrades.SECOND_CARD, upgrades.SECOND_CARD_WITH_SWITCHES, upgrades.SECOND_CARD_IN_LARGER_SERVER),
        max_sites=1,
    ),
    _remedy(
        (MEMORY_LIMIT_RULE,),
        Purchase(
            "memory-limit",
            Text("Servers with room for more memory"),
            Text("Memory can be increased later without replacing the servers."),
            _change_server_model,
            with_room_for_memory,
            has_answer=False,
        ),
        max_sites=_FEW_SITES,
    ),
    _remedy(
        ("storage.disk_from",),
        Purchase(
            "flash",
            Text("Large VMs on flash"),
            Text("Their storage is fast enough for databases too."),
            partial(_specify_medium, "flash"),
            may_redesign=True,
        ),
    ),
    _remedy(
        ("storage.disk_from", "storage.disk_ask_share"),
        Purchase(
            "disk",
            ON_HARD_DISKS,
            Text("Their storage suits files, archives and video, but not databases."),
            partial(_specify_medium, "disk"),
            accepts=lambda before, after: before.configuration == after.configuration,
            may_redesign=True,
        ),
        for_advice=True,
    ),
    RemedyRule(
        "switches",
        ("cluster.mesh_nodes_recommended",),
        (upgrades.SWITCHES,),
        max_sites=1,
        for_advice=True,
        withdrawn=(upgrades.RESIZED_WITH_SWITCHES,),
    ),
    _remedy((FASTER_PORTS_RULE,), upgrades.FASTER_CEPH_PORTS, max_sites=1, for_advice=True),
    _remedy(("network.production_gbps",), upgrades.VM_SWITCHES, max_sites=_FEW_SITES, for_advice=True),
    _remedy(
        ("ups.units",),
        Purchase(
            "ups",
            Text("UPS"),
            Text("Bridges short power cuts and allows an orderly shutdown."),
            _answering({"preferences.ups": True}),
            unchanged,
        ),
        for_advice=True,
    ),
    _remedy(
        (_SATA_RULE,),
        Purchase(
            "nvme",
            Text("NVMe drives"),
            Text("Databases and other busy applications respond faster."),
            _choose_nvme,
            with_nvme_drives,
            may_redesign=True,
            keeps_capacity=True,
        ),
        max_sites=1,
        for_advice=True,
    ),
)
"""Ordered by severity, most severe first."""

ALTERNATIVE_RULES = (
    RemedyRule("healing", NO_REBUILD_RULES, (upgrades.RESIZED_WITH_FURTHER_NODE,), max_sites=1),
    RemedyRule("cards", (ONE_CARD_RULE,), (upgrades.SECOND_CARD_IN_LARGER_SERVER,), max_sites=1),
    *(rule for rule in REMEDY_RULES if rule.key == "memory-limit"),
)
"""The purchases above that replace the servers of a sound design."""
