"""Combine the plans of all clusters into one extension with its bill, price, runway and title."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple

from wizard.engine.backup.design import backup_link_gbps, build_backup_design
from wizard.engine.backup.extras import BackupPlan
from wizard.engine.backup.findings import check_backup
from wizard.engine.bill import BILL_GROUP_ORDER, backup_items, build_bill
from wizard.engine.bill_item import BillItem
from wizard.engine.checks import sort_by_severity
from wizard.engine.choice.search_cache import cheapest_subscription
from wizard.engine.companion_products import companion_items
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.design import backup_node_sets
from wizard.engine.existing.cluster import ExistingCluster
from wizard.engine.existing.compatibility import check_compatibility
from wizard.engine.existing.dedicated_networks import NetworkedPlan, add_dedicated_networks, check_omitted_networks
from wizard.engine.existing.findings import check_omitted_items, check_server_assumptions, check_upgrade_prerequisites
from wizard.engine.existing.parts import ON_REQUEST_PREFIX
from wizard.engine.existing.plan import ExtensionPlan
from wizard.engine.existing.runway import resource_runways, runway_end_date, runway_months
from wizard.engine.power import estimate_power
from wizard.engine.pricing import total_bill
from wizard.model.assessment import BillLine
from wizard.model.existing import Extension, ResourceRunway
from wizard.model.hardware import Hardware
from wizard.model.money import ZERO
from wizard.model.names import TOPOLOGY_LABELS, join_texts
from wizard.model.project import Existing, ExtensionKind, Server, Topology
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class ExtensionContext:
    """Inputs shared by all extensions of a project. ``existing`` has the retained servers as specified."""

    existing: Existing
    hardware: Hardware
    context: Context
    backup: BackupPlan | None
    needs_subscriptions: bool
    """Whether subscriptions are bought for the retained servers."""


def build_extension(way: ExtensionKind, plans: dict[str, ExtensionPlan], inputs: ExtensionContext) -> Extension:
    """Build the extension for the given plans, which are keyed by site name in a fleet."""
    context, backup = inputs.context, inputs.backup
    home_sites = ("", context.answers.headquarters.name)
    networked_plans = [
        add_dedicated_networks(plan, backup if site in home_sites else None) for site, plan in plans.items()
    ]
    all_plans = [networked_plan.plan for networked_plan in networked_plans]
    plans = dict(zip(plans, all_plans, strict=True))
    ledger = Ledger(context.rules)
    kept = tuple(_with_site(site, server) for site, plan in plans.items() for server in plan.kept_servers)
    added = tuple(_with_site(site, server) for site, plan in plans.items() for server in plan.new_servers)
    lines = _build_extension_bill([item for plan in all_plans for item in plan.items], kept, inputs)
    until, runways = _shortest_runway(all_plans, ledger)
    backup_result = (
        None
        if backup is None
        else build_backup_design(backup, context, ledger, _backup_link_gbps(networked_plans, context))
    )
    totals = total_bill(lines, context.catalogue.currency, context.answers.subscription_years, ledger)
    findings = (
        *(
            finding
            for plan in all_plans
            for finding in (*check_upgrade_prerequisites(plan), *check_server_assumptions(plan.cluster))
        ),
        *(check_compatibility(inputs.existing, added, inputs.hardware, context) if kept else ()),
        *check_omitted_networks(networked_plans, backup_result is not None, context),
        *check_omitted_items(
            inputs.existing, context, backup=backup_result is not None, subscriptions=inputs.needs_subscriptions
        ),
        *check_backup(backup, backup_result, sum(server.count for server in (*kept, *added)), context),
    )
    sites = [site.name or None for site in context.answers.sites]
    return Extension(
        way=way,
        title=_extension_title(all_plans, inputs),
        work=_describe_work(all_plans, inputs.existing),
        topology=Topology.FLEET if len(all_plans) > 1 else all_plans[0].cluster.shape.topology if all_plans else None,
        once_net=totals.once_net,
        per_year_net=totals.per_year_net,
        price=totals,
        lasts_until=until,
        bill=lines,
        kept=kept,
        added=added,
        nodes=(
            *(replace(node_set, site=site or node_set.site) for site, plan in plans.items() for node_set in plan.nodes),
            *(() if backup is None else backup_node_sets(backup, sites)),
        ),
        backup=backup_result,
        power=estimate_power(
            (line for line in lines if line.part in context.catalogue.parts), context.catalogue, ledger
        ),
        lasting=runways,
        findings=sort_by_severity(dict.fromkeys(findings)),
        calculations=tuple(ledger.calculations),
    )


def _backup_link_gbps(networked_plans: Sequence[NetworkedPlan], context: Context) -> int:
    speeds = (
        backup_link_gbps(networked_plan.gbps, context, networked_plan.plan.cluster.shape.sites)
        for networked_plan in networked_plans
    )
    return min(speeds, default=backup_link_gbps({}, context))


class _ClusterRunway(NamedTuple):
    """A cluster and the months it lasts; None if no end is in sight."""

    months: int | None
    cluster: ExistingCluster


def _shortest_runway(plans: Sequence[ExtensionPlan], ledger: Ledger) -> tuple[date | None, tuple[ResourceRunway, ...]]:
    """Return the date on which the first cluster runs out, and the runway of each of its resources."""
    if not plans:
        return None, ()
    runways = (_ClusterRunway(runway_months(plan.cluster), plan.cluster) for plan in plans)
    months, cluster = min(runways, key=lambda runway: (runway.months is None, runway.months or 0))
    return runway_end_date(cluster.context.growth_start, months), tuple(resource_runways(cluster, "extension", ledger))


def _with_site(site: str, server: Server) -> Server:
    return server.model_copy(update={"site": site}) if site else server


def _build_extension_bill(
    items: list[BillItem], kept: Sequence[Server], inputs: ExtensionContext
) -> tuple[BillLine, ...]:
    context = inputs.context
    if inputs.backup is not None:
        items += backup_items(inputs.backup, context)
    for server in kept if inputs.needs_subscriptions else ():
        sockets = server.sockets or 2
        if (subscription := cheapest_subscription(context, "pve", sockets)) is not None:
            purpose = Text("One key per existing server, for {n:socket|sockets}", n=sockets)
            items.append(BillItem("subscriptions", subscription, server.count, purpose, "year"))
    lines = [
        replace(_zero_priced_line(line, context), on_request=True) if line.part.startswith(ON_REQUEST_PREFIX) else line
        for line in build_bill([*items, *companion_items(context)], context)
    ]
    retained = enumerate(inputs.existing.servers if lines else (), start=1)
    return (*lines, *(_retained_server_line(number, server, lines[0], context) for number, server in retained))


def _zero_priced_line(line: BillLine, context: Context) -> BillLine:
    return BillLine(
        line.position,
        line.part,
        line.text,
        line.quantity,
        ZERO,
        ZERO,
        "once",
        line.because,
        line.group,
        context.on,
        date.max,
        "",
        "A",
        price_stale=False,
        price_estimated=False,
    )


def _retained_server_line(number: int, server: Server, template: BillLine, context: Context) -> BillLine:
    text = Text(
        "{name}, {n:core|cores}, {size:size}", name=server.name or Text("Server"), n=server.cores, size=server.memory
    )
    position = f"{len(BILL_GROUP_ORDER) + 1:02}.{number:03}0"
    line = replace(template, position=position, part=f"kept-{number}", text=text, quantity=server.count, group="kept")
    return _zero_priced_line(replace(line, because=Text("Remains in use")), context)


def _extension_title(plans: Sequence[ExtensionPlan], inputs: ExtensionContext) -> Text:
    installed = Counter[str]()
    for plan in plans:
        for index, kind, quantity in plan.used_slots:
            installed[kind] += quantity * plan.kept_servers[index].count
    switches = inputs.context.catalogue.switches
    additions = (
        (Text("{n:server|servers}"), sum(plan.new_node_count for plan in plans)),
        (Text("{n:storage system|storage systems}"), sum(plan.cluster.shape.array is not None for plan in plans)),
        (Text("{n:memory module|memory modules}"), installed["free_memory_slots"]),
        (Text("{n:drive|drives}"), installed["free_bays"]),
        (Text("{n:card|cards}"), installed["free_pcie_slots"]),
        (
            Text("{n:switch|switches}"),
            sum(item.quantity for plan in plans for item in plan.items if item.part in switches),
        ),
        (Text("a third vote"), sum(item.group == "quorum" for plan in plans for item in plan.items)),
        (
            Text("{n:backup server|backup servers}"),
            inputs.backup.server_count if inputs.backup and inputs.backup.server else 0,
        ),
    )
    parts = [label.filled(n=n) for label, n in additions if n]
    if rebuilt := [TOPOLOGY_LABELS[plan.cluster.shape.topology] for plan in plans if plan.cluster.needs_rebuild]:
        title = Text("Convert to “{name}”", name=join_texts(dict.fromkeys(rebuilt)))
        return Text("{rebuild} and add {parts}", rebuild=title, parts=join_texts(parts)) if parts else title
    if not parts:
        if inputs.needs_subscriptions:
            return Text("Add subscriptions")
        if inputs.existing.retire:
            return Text("Keep the other servers as they are")
        return Text("Keep the servers as they are")
    return Text("Add {parts}", parts=join_texts(parts))


def _describe_work(plans: Sequence[ExtensionPlan], existing: Existing) -> Text:
    if any(plan.cluster.needs_rebuild for plan in plans):
        return Text("Storage or network is reconfigured; VMs may have to be stopped and migrated")
    needing_shutdown = [plan for plan in plans if any(use.kind != "free_bays" for use in plan.used_slots)]
    if any(not plan.cluster.shape.failures or plan.cluster.shape.nodes == 1 for plan in needing_shutdown):
        return Text("Each server is shut down once, along with its VMs")
    if needing_shutdown:
        return Text("Servers are shut down one at a time")
    if existing.retire or any(plan.cluster.shape.array for plan in plans):
        return Text("VMs migrate to the new hardware")
    return Text("No server has to be opened")
