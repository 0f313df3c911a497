"""Combine the plans of all clusters into one configuration, evaluate it, and name what it adds."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from wizard.engine.backup.plan import BackupPlan, resolve_backup, separate_networks
from wizard.engine.bill.companion_products import with_offline_mirror
from wizard.engine.choice.search_cache import SearchCache, cheapest_subscription
from wizard.engine.choice.tie_breaker import with_quorum_host
from wizard.engine.demand.context import Context
from wizard.engine.evaluation.checks import sort_by_severity
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.evaluation.omissions import block_omissions
from wizard.engine.evaluation.wiring import connect_cluster
from wizard.engine.existing.compatibility import check_compatibility
from wizard.engine.existing.findings import check_omitted_items, check_server_assumptions, check_upgrade_prerequisites
from wizard.engine.existing.reinstallation import check_reinstallation
from wizard.engine.extension.inventory import server_of_group
from wizard.engine.extension.plan import ExtensionPlan
from wizard.engine.extension.search import has_slots_for_cards
from wizard.engine.search.first_limit import with_first_limit
from wizard.engine.violations.cluster import hardware_violations
from wizard.model.assessment import Design
from wizard.model.catalogue import Part
from wizard.model.configuration import Configuration
from wizard.model.existing import Extension
from wizard.model.hardware import Hardware
from wizard.model.names import TOPOLOGY_LABELS, join_texts
from wizard.model.node_group import Component, NodeGroup, Subscriptions
from wizard.model.project import Existing, ExtensionKind, Server
from wizard.model.servers import ASSUMED_SOCKETS
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class ExtensionContext:
    """Inputs shared by all extensions of a project. ``existing`` has the retained servers as specified."""

    existing: Existing
    hardware: Hardware
    context: Context
    shared: Configuration
    """The owned QDevice host, and the backup servers that are owned or to be bought."""
    needs_subscriptions: bool
    """Whether subscriptions are bought for the retained servers."""
    requested_backup: BackupPlan | None = None


def build_extension(way: ExtensionKind, plans_by_site: dict[str, ExtensionPlan], inputs: ExtensionContext) -> Extension:
    """Build the extension for the given plans, which are keyed by site name in a fleet."""
    context, home_sites = inputs.context, ("", inputs.context.answers.headquarters.name)
    backup = resolve_backup(inputs.shared.backup, context)
    plans_by_site = {
        site: _add_separate_networks(
            _add_subscriptions(plan) if inputs.needs_subscriptions else plan, backup if site in home_sites else None
        )
        for site, plan in plans_by_site.items()
    }
    plans = list(plans_by_site.values())
    configuration = inputs.shared.changed(
        clusters=tuple(plan.hardware.changed(site=site or None) for site, plan in plans_by_site.items())
    )
    if any(plan.has_quorum_host for plan in plans):
        configuration = with_quorum_host(configuration, context)
    kept, added = (tuple(_servers(plans_by_site, owned=owned)) for owned in (True, False))
    configuration = with_offline_mirror(configuration, context)
    design = with_inventory_findings(evaluate(configuration, context), plans, added, inputs)
    design = block_omissions(design, inputs.requested_backup, SearchCache(context))
    return Extension.of(
        with_first_limit(design, context),
        way=way,
        title=_extension_title(plans, configuration, inputs),
        work=_describe_work(plans, inputs.existing),
        kept=kept,
        added=added,
    )


def with_inventory_findings(
    design: Design, plans: Sequence[ExtensionPlan], added: Sequence[Server], inputs: ExtensionContext
) -> Design:
    """Return a design with the findings on what is assumed about its owned servers; the same object if it has them."""
    existing, context = inputs.existing, inputs.context
    findings = (
        *(
            finding
            for plan in plans
            for finding in (
                *check_upgrade_prerequisites(plan),
                *check_server_assumptions(plan),
                *check_reinstallation(plan),
            )
        ),
        *(check_compatibility(existing, added, inputs.hardware, context) if any(plan.kept for plan in plans) else ()),
        *check_omitted_items(existing, plans, context, subscriptions=inputs.needs_subscriptions),
    )
    if set(findings) <= set(design.findings):
        return design
    return replace(design, findings=sort_by_severity((*design.findings, *findings)))


def _servers(plans_by_site: dict[str, ExtensionPlan], *, owned: bool) -> Iterator[Server]:
    for site, plan in plans_by_site.items():
        for group in plan.kept if owned else plan.new:
            name = site or group.site or plan.context.answers.sites[0].name
            yield server_of_group(group, name or None, plan.context.on.year)


def _add_subscriptions(plan: ExtensionPlan) -> ExtensionPlan:
    def subscribed(group: NodeGroup) -> NodeGroup:
        key = cheapest_subscription(plan.context, "pve", group.sockets or ASSUMED_SOCKETS)
        return group.changed(subscription=Subscriptions(part=key)) if group.owned and key is not None else group

    return plan.with_groups(map(subscribed, plan.hardware.groups))


def _add_separate_networks(plan: ExtensionPlan, backup: BackupPlan | None) -> ExtensionPlan:
    """Add each requested backup or management network that fits; the evaluation reports the others."""
    for need in separate_networks(plan.cluster.shape, backup, plan.context):
        if plan.cluster.shape.find_network(need.name) is None:
            connected = replace(plan, hardware=connect_cluster(plan.hardware, plan.context, backup, [need]))
            if has_slots_for_cards(connected) and not any(hardware_violations(connected.cluster, plan.context)):
                plan = connected
    return plan


def _count_bought(components: Iterable[Component[Part] | None]) -> int:
    return sum(component.count for component in components if component is not None and not component.owned)


def _extension_title(plans: Sequence[ExtensionPlan], configuration: Configuration, inputs: ExtensionContext) -> Text:
    if rebuilt := [TOPOLOGY_LABELS[plan.hardware.topology] for plan in plans if plan.needs_rebuild]:
        title = Text("Convert to “{name}”", name=join_texts(dict.fromkeys(rebuilt)))
        parts = list(_describe_additions(configuration))
        return Text("{rebuild} and add {parts}", rebuild=title, parts=join_texts(parts)) if parts else title
    if parts := list(_describe_additions(configuration)):
        return Text("Add {parts}", parts=join_texts(parts))
    if inputs.existing.needs_reinstallation:
        return Text("Reinstall the servers with Proxmox VE")
    if inputs.needs_subscriptions:
        return Text("Add subscriptions")
    return (
        Text("Keep the other servers as they are") if inputs.existing.retire else Text("Keep the servers as they are")
    )


def _describe_additions(configuration: Configuration) -> Iterator[Text]:
    clusters, backup = configuration.clusters, configuration.backup
    groups = [group for cluster in clusters for group in cluster.groups]
    kept, arrays = [group for group in groups if group.owned], [cluster.array for cluster in clusters if cluster.array]
    drives = sum(group.count * _count_bought(pool.components) for group in kept for pool in group.pools)
    drives += sum(_count_bought(array.components()) for array in arrays if array.chassis.owned)
    votes = (configuration.quorum_host, *(cluster.tie_breaker.chassis for cluster in clusters if cluster.tie_breaker))
    additions = (
        (Text("{n:server|servers}"), sum(group.count for group in groups if not group.owned)),
        (Text("{n:storage system|storage systems}"), _count_bought(array.chassis for array in arrays)),
        (Text("{n:memory module|memory modules}"), sum(group.count * _count_bought(group.memory) for group in kept)),
        (Text("{n:drive|drives}"), drives),
        (Text("{n:card|cards}"), sum(group.count * _count_bought((*group.cards, group.controller)) for group in kept)),
        (
            Text("{n:switch|switches}"),
            sum(_count_bought(switches.switches) for cluster in clusters for switches in cluster.switch_sets),
        ),
        (Text("a third vote"), _count_bought(votes)),
        (
            Text("{n:backup server|backup servers}"),
            0 if backup is None else backup.added_servers + backup.servers.count * (not backup.servers.owned),
        ),
    )
    return (label.filled(n=number) for label, number in additions if number)


def _describe_work(plans: Sequence[ExtensionPlan], existing: Existing) -> Text:
    if existing.needs_reinstallation:
        return Text("Each server is reinstalled with Proxmox VE, and the VMs are migrated")
    if any(plan.needs_rebuild for plan in plans):
        return Text("Storage or network is reconfigured; VMs may have to be stopped and migrated")
    opened = [
        plan
        for plan in plans
        if any(_count_bought((*group.memory, *group.cards, group.controller)) for group in plan.kept)
    ]
    if any(not plan.cluster.shape.failures for plan in opened):
        return Text("Each server is shut down once, along with its VMs")
    if opened:
        return Text("Servers are shut down one at a time")
    if existing.retire or any(plan.hardware.array and not plan.hardware.array.chassis.owned for plan in plans):
        return Text("VMs migrate to the new hardware")
    return Text("No server has to be opened")
