"""Build the installation plan of an offer: the names, addresses and guests of its machines."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import zip_longest
from typing import Final

from wizard.engine.drill.cluster_model import ClusterModel
from wizard.engine.drill.simulation import build_cluster_models
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cluster_requests import answers_for
from wizard.engine.requirements.defaults import resolve_answers
from wizard.flow.sizing import Sizer
from wizard.handover.installation.addresses import GENERAL_GROUP, AddressAllocator, validate_entry
from wizard.handover.installation.current_vms import check_fit, find_current_vms
from wizard.handover.installation.failover import plan_failovers, plan_mirror_routes, with_mirror_names
from wizard.handover.installation.guest_list import GuestLists, list_guests
from wizard.handover.installation.guests import (
    place_guests,
    place_manager,
    plan_backup_targets,
    plan_pools,
    with_storage_settings,
)
from wizard.handover.installation.machines import MachinePlanner
from wizard.handover.installation.waves import assign_waves
from wizard.model.delivery.handover import Entry, Failover, HandoverPlan, Installation
from wizard.model.delivery.vm_changes import WorkloadChanges
from wizard.model.inputs.project import Project, Revision
from wizard.model.results.design import Design
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault, sanitise_line
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.offer.defaults import usual_country
from wizard.project.running_cluster import find_running_clusters

MAX_BRANCHES: Final = 250
"""The limit for identical branches: each adds up to a dozen pages to the runbook, which is laid out in memory."""
_LOCALE_BY_COUNTRY: Final = {
    "de": ("de", "Europe/Berlin"),
    "at": ("de", "Europe/Vienna"),
    "ch": ("de-ch", "Europe/Zurich"),
    "li": ("de-ch", "Europe/Vaduz"),
    "gb": ("en-gb", "Europe/London"),
}


def build_handover_plan(
    offer: Offer,
    overrides: Mapping[str, str],
    sizer: Sizer,
    named: Project | None = None,
    current: Project | None = None,
) -> HandoverPlan:
    """Return the handover plan for an offer with overrides applied; conflicts are reported on its entries.

    ``named`` is the offer's project with the names and details of its VMs, which a customer's offer lacks.
    ``current`` is the project as it is today: its VMs are listed in place of the offer's.

    Raises
    ------
    InputFault
        If the design has blockers or too many branches, or there is nothing to install.
    """
    design = offer.design
    project = named or offer.project
    _check_design(design)
    rules = sizer.rulebook.with_changes(project.rules)
    sold = offer.project.model_copy(update={"workload": project.workload, "inventory": project.inventory})
    answers = answers_for(design.configuration, resolve_answers(sold, rules, sent=_revision_of(offer)))
    planner = MachinePlanner(design, answers, overrides)
    running = list(find_running_clusters(design.configuration, offer.project, rules))
    allocator = planner.allocator
    installations = [with_storage_settings(cluster, rules) for cluster in planner.plan_installations(running)]
    if not _has_work(design, installations):
        raise InputFault(Text("There is nothing to install: the offer adds nothing to the existing servers."))
    if gateway := next((machine.gateway for machine in planner.machines if not machine.running), None):
        _add_general_entries(allocator, offer.project, gateway)
    _add_cluster_entries(allocator, installations, rules)
    clusters, failovers, changes = _plan_guests(installations, planner, offer, sizer, sold, current)
    standby = design.standby
    routes = tuple(plan_mirror_routes(failovers, allocator)) if standby and standby.mirrors_rbd else ()
    return HandoverPlan(
        offer=offer,
        rules=rules,
        catalogue=sizer.catalogue,
        keep=answers.keep,
        entries=_ordered_entries(allocator),
        values=allocator.values,
        unused=tuple(key for key in overrides if key not in allocator.rows),
        subnets=tuple(allocator.subnets.values()),
        machines=tuple(planner.machines),
        installations=tuple(clusters),
        failovers=failovers,
        routes=routes,
        syncs_standby_only=design.syncs_standby_only,
        waves={key: row for key, row in allocator.rows.items() if row.kind == "wave"},
        changes=changes,
    )


def _revision_of(offer: Offer) -> Revision | None:
    """Return the revision that an offer was sent as; None for a draft."""
    revisions = offer.project.revisions
    return revisions[-1] if revisions and not offer.draft else None


def _check_design(design: Design) -> None:
    if design.blockers:
        raise InputFault(
            Text("There is no handover for a design with blockers. Resolve these first:"),
            *(finding.text for finding in design.blockers),
        )
    if (branches := sum(cluster.count for cluster in design.clusters if cluster.count > 1)) > MAX_BRANCHES:
        text = Text("A handover covers up to {most} identical branches, not {n:number}. Split the project into stages.")
        raise InputFault(text.filled(most=MAX_BRANCHES, n=branches))


def _plan_guests(
    installations: Sequence[Installation],
    planner: MachinePlanner,
    offer: Offer,
    sizer: Sizer,
    sold: Project,
    current: Project | None,
) -> tuple[list[Installation], tuple[Failover, ...], WorkloadChanges | None]:
    """Return the clusters and failovers with the current guests, and how these differ from the sold ones."""
    design = offer.design
    rules = sizer.rulebook.with_changes(sold.rules)
    vms = None if current is None else find_current_vms(sold, current, design)
    sent = _revision_of(offer)
    resolved_sold = resolve_answers(sold, rules, sent=sent)
    resolved_current = vms.answers(resolved_sold, rules, sent) if vms else resolved_sold
    sold_answers = answers_for(design.configuration, resolved_sold)
    answers = answers_for(design.configuration, resolved_current)
    sold_models = _cluster_models(design, sold_answers, rules)
    models = sold_models
    project = sold
    changed = None
    if vms:
        models = _cluster_models(design, answers, rules)
        project = vms.project
        changed = (models, vms.stranded)
        # A site keeps the names of its mirrored pools when it loses its last replicated VM.
        sold_answers = sold_answers.with_groups((*sold_answers.groups, *answers.groups), rules)
    first_id = int(planner.allocator.values.get("first-id", 0))
    host_names = [machine.name for machine in planner.machines]
    lists = list_guests(installations, sold_models, project, first_id, host_names, changed)
    clusters = list(_fill_clusters(installations, models, planner, lists, design, sold_answers))
    changes = None
    if vms:
        changes = check_fit(offer, sizer, (resolved_sold, resolved_current), vms, lists.changes, clusters)
    return clusters, tuple(plan_failovers(clusters, models, design, answers)), changes


def _cluster_models(design: Design, answers: Answers, rules: Rulebook) -> list[ClusterModel]:
    return [model for _, model in build_cluster_models(design, answers, rules) for _ in range(model.count)]


def _fill_clusters(
    clusters: Sequence[Installation],
    models: Sequence[ClusterModel],
    planner: MachinePlanner,
    lists: GuestLists,
    design: Design,
    answers: Answers,
) -> Iterator[Installation]:
    """Yield each cluster with its pools, backup targets and guests."""
    servers = [machine for machine in planner.machines if machine.role == "backup"]
    with_storage = []
    for cluster in clusters:
        pools = tuple(plan_pools(cluster))
        targets = tuple(plan_backup_targets(cluster, servers, design.backup))
        with_storage.append(replace(cluster, pools=pools, targets=targets))
    with_mirrors = with_mirror_names(with_storage, design, answers)
    managers = [machine for machine in planner.machines if machine.role == "manager"]
    for cluster, model, guests in zip_longest(with_mirrors, models, lists.by_cluster):
        if cluster.running is None:
            cluster = place_guests(cluster, model, assign_waves(guests, model.rules, planner.allocator))
        if cluster.site == answers.headquarters.name and not cluster.is_further:
            for manager in managers:
                cluster = place_manager(cluster, model, manager.name, lists.manager_id)
        yield cluster


def _add_cluster_entries(allocator: AddressAllocator, clusters: Sequence[Installation], rules: Rulebook) -> None:
    if any(cluster.running is None for cluster in clusters):
        allocator.resolve_value(
            "first-id", GENERAL_GROUP, Text("First VM ID"), "id", str(rules.whole("placement.first_id"))
        )
    if any(cluster.design.storage.is_ceph and not cluster.keeps_storage for cluster in clusters):
        allocator.resolve_value("ceph-release", GENERAL_GROUP, Text("Ceph release"), "release", "tentacle")


def _add_general_entries(allocator: AddressAllocator, project: Project, gateway: str) -> None:
    domain = allocator.resolve_value("domain", GENERAL_GROUP, Text("DNS domain"), "domain", "example.internal")
    allocator.resolve_value("dns", GENERAL_GROUP, Text("DNS server"), "address", gateway)
    allocator.resolve_value("ntp", GENERAL_GROUP, Text("Time server"), "domain", gateway)
    allocator.resolve_value("mailto", GENERAL_GROUP, Text("Notification address"), "mail", f"root@{domain}")
    country = (project.customer.country or usual_country()).lower()
    keyboard, zone = _LOCALE_BY_COUNTRY.get(
        allocator.resolve_value("country", GENERAL_GROUP, Text("Country"), "country", country), ("en-us", "UTC")
    )
    allocator.resolve_value("keyboard", GENERAL_GROUP, Text("Keyboard"), "keyboard", keyboard)
    allocator.resolve_value("timezone", GENERAL_GROUP, Text("Time zone"), "zone", zone)
    allocator.resolve_value("realm", GENERAL_GROUP, Text("Login directory service"), "realm", "none")


def _has_work(design: Design, clusters: Sequence[Installation]) -> bool:
    buys_parts = any(line.group != "kept" for line in design.bill)
    running = [cluster.running for cluster in clusters if cluster.running is not None]
    changes_clusters = any(state.converts or state.retired for state in running)
    return buys_parts or changes_clusters or design.standby is not None


def _ordered_entries(allocator: AddressAllocator) -> tuple[Entry, ...]:
    """Return the general entries, then the networks, then the machines."""
    groups: dict[str, list[Entry]] = {key: [] for key in ("", *allocator.subnets)}
    for key, row in allocator.rows.items():
        if row.kind != "wave":
            groups.setdefault(key.rpartition(".")[0], []).append(row)
    return tuple(row for rows in groups.values() for row in rows)


def with_handover_override(project: Project, plan: HandoverPlan, key: str, text: str) -> Project:
    """Return the project with one entry overridden; empty text restores the proposed value.

    A colliding value is accepted so that two values can be swapped; the next plan reports the collision.

    Raises
    ------
    InputFault
        If there is no such entry, or the value is invalid for it.
    """
    entry = next((row for row in plan.all_entries if row.key == key), None)
    overrides = dict(project.handover)
    if entry is None and (text.strip() or key not in overrides):
        raise InputFault(Text("this design has no entry “{key}”", key=sanitise_line(key, 80)))
    if entry is not None and text.strip():
        overrides[key] = validate_entry(entry.kind, text)
    else:
        overrides.pop(key, None)
    return project.model_copy(update={"handover": overrides})
