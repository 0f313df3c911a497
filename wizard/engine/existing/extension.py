"""Combine the plans of all clusters into one extension with its bill, price, runway and title."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from wizard.engine import bill as billing
from wizard.engine.backup.design import backup_design, meeting_gbps
from wizard.engine.backup.extras import BackupPlan
from wizard.engine.backup.findings import backup_findings
from wizard.engine.bill import Item
from wizard.engine.checks import by_gravity
from wizard.engine.choice.workshop import cheapest_subscription
from wizard.engine.companion_products import companion_items
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.design import backup_nodes
from wizard.engine.existing.compatibility import meeting
from wizard.engine.existing.findings import depends_on, left_out, to_check
from wizard.engine.existing.lasting import day_after, lasting, months_enough
from wizard.engine.existing.own_networks import Networked, networked, not_included
from wizard.engine.existing.parts import UNPRICED
from wizard.engine.existing.plan import Plan
from wizard.engine.power import power
from wizard.engine.pricing import price
from wizard.model.assessment import BillLine
from wizard.model.existing import Extension, Lasting
from wizard.model.hardware import Hardware
from wizard.model.money import ZERO
from wizard.model.names import TOPOLOGIES, joined
from wizard.model.project import Existing, Server, Topology, Way
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class Setting:
    """Inputs shared by all extensions of a project. ``existing`` has the retained servers as specified."""

    existing: Existing
    hardware: Hardware
    context: Context
    backup: BackupPlan | None
    keys: bool
    """Whether subscriptions are bought for the retained servers."""


def extension(way: Way, plans: dict[str, Plan], setting: Setting) -> Extension:
    """Build the extension for the given plans, which are keyed by site name in a fleet."""
    context, backup = setting.context, setting.backup
    home = ("", context.answers.headquarters.name)
    wired = [networked(plan, backup if site in home else None) for site, plan in plans.items()]
    every = [one.plan for one in wired]
    plans = dict(zip(plans, every, strict=True))
    ledger = Ledger(context.rules)
    kept = tuple(_at(site, one) for site, plan in plans.items() for one in plan.old)
    added = tuple(_at(site, one) for site, plan in plans.items() for one in plan.new)
    lines = _bill([item for plan in every for item in plan.items], kept, setting)
    until, rows = _first_used_up(every, ledger)
    saved = None if backup is None else backup_design(backup, context, ledger, _gbps(wired, context))
    sums = price(lines, context.catalogue.currency, context.answers.subscription_years, ledger)
    findings = (
        *(found for plan in every for found in (*to_check(plan), *depends_on(plan.cluster))),
        *(meeting(setting.existing, added, setting.hardware, context) if kept else ()),
        *not_included(wired, saved is not None, context),
        *left_out(setting.existing, context, backup=saved is not None, keys=setting.keys),
        *backup_findings(backup, saved, sum(one.count for one in (*kept, *added)), context),
    )
    sites = [site.name or None for site in context.answers.sites]
    return Extension(
        way=way,
        title=_title(every, setting),
        work=_work(every, setting.existing),
        topology=Topology.FLEET if len(every) > 1 else every[0].cluster.shape.topology if every else None,
        once_net=sums.once_net,
        per_year_net=sums.per_year_net,
        price=sums,
        lasts_until=until,
        bill=lines,
        kept=kept,
        added=added,
        nodes=(
            *(replace(one, site=site or one.site) for site, plan in plans.items() for one in plan.nodes),
            *(() if backup is None else backup_nodes(backup, sites)),
        ),
        backup=saved,
        power=power((line for line in lines if line.part in context.catalogue.parts), context.catalogue, ledger),
        lasting=rows,
        findings=by_gravity(dict.fromkeys(findings)),
        calculations=tuple(ledger.calculations),
    )


def _gbps(wired: Sequence[Networked], context: Context) -> int:
    speeds = (meeting_gbps(one.gbps, context, one.plan.cluster.shape.sites) for one in wired)
    return min(speeds, default=meeting_gbps({}, context))


def _first_used_up(plans: Sequence[Plan], ledger: Ledger) -> tuple[date | None, tuple[Lasting, ...]]:
    """Return the date on which the first cluster runs out, and the runway of each of its resources."""
    if not plans:
        return None, ()
    found = ((months_enough(plan.cluster), plan.cluster) for plan in plans)
    months, cluster = min(found, key=lambda one: (one[0] is None, one[0] or 0))
    return day_after(cluster.context.on, months), tuple(lasting(cluster, "extension", ledger))


def _at(site: str, server: Server) -> Server:
    return server.model_copy(update={"site": site}) if site else server


def _bill(items: list[Item], kept: Sequence[Server], setting: Setting) -> tuple[BillLine, ...]:
    context = setting.context
    if setting.backup is not None:
        items += billing.backup_items(setting.backup, context)
    for server in kept if setting.keys else ():
        sockets = server.sockets or 2
        if (key := cheapest_subscription(context, "pve", sockets)) is not None:
            because = Text("One key per existing server, for {n:socket|sockets}", n=sockets)
            items.append(Item("subscriptions", key, server.count, because, "year"))
    lines = [
        replace(_at_nothing(line, context), on_request=True) if line.part.startswith(UNPRICED) else line
        for line in billing.bill([*items, *companion_items(context)], context)
    ]
    stay = enumerate(setting.existing.servers if lines else (), start=1)
    return (*lines, *(_stays(number, server, lines[0], context) for number, server in stay))


def _at_nothing(line: BillLine, context: Context) -> BillLine:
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


def _stays(number: int, server: Server, like: BillLine, context: Context) -> BillLine:
    text = Text(
        "{name}, {n:core|cores}, {size:size}", name=server.name or Text("Server"), n=server.cores, size=server.memory
    )
    position = f"{len(billing.GROUPS) + 1:02}.{number:03}0"
    line = replace(like, position=position, part=f"kept-{number}", text=text, quantity=server.count, group="kept")
    return _at_nothing(replace(line, because=Text("Remains in use")), context)


def _title(plans: Sequence[Plan], setting: Setting) -> Text:
    fitted = Counter[str]()
    for plan in plans:
        for at, kind, number in plan.taken:
            fitted[kind] += number * plan.old[at].count
    switches = setting.context.catalogue.switches
    counted = (
        (Text("{n:server|servers}"), sum(plan.added for plan in plans)),
        (Text("{n:storage system|storage systems}"), sum(plan.cluster.shape.array is not None for plan in plans)),
        (Text("{n:memory module|memory modules}"), fitted["free_memory_slots"]),
        (Text("{n:drive|drives}"), fitted["free_bays"]),
        (Text("{n:card|cards}"), fitted["free_pcie_slots"]),
        (
            Text("{n:switch|switches}"),
            sum(one.quantity for plan in plans for one in plan.items if one.part in switches),
        ),
        (Text("a third vote"), sum(one.group == "quorum" for plan in plans for one in plan.items)),
        (
            Text("{n:backup server|backup servers}"),
            setting.backup.servers if setting.backup and setting.backup.server else 0,
        ),
    )
    parts = [words.filled(n=n) for words, n in counted if n]
    if rebuilt := [TOPOLOGIES[plan.cluster.shape.topology] for plan in plans if plan.cluster.rebuild]:
        title = Text("Convert to “{name}”", name=joined(dict.fromkeys(rebuilt)))
        return Text("{rebuild} and add {parts}", rebuild=title, parts=joined(parts)) if parts else title
    if not parts:
        if setting.keys:
            return Text("Add subscriptions")
        if setting.existing.retire:
            return Text("Keep the other servers as they are")
        return Text("Keep the servers as they are")
    return Text("Add {parts}", parts=joined(parts))


def _work(plans: Sequence[Plan], existing: Existing) -> Text:
    if any(plan.cluster.rebuild for plan in plans):
        return Text("Storage or network is reconfigured; VMs may have to be stopped and migrated")
    opened = [plan for plan in plans if any(kind != "free_bays" for _, kind, _ in plan.taken)]
    if any(not plan.cluster.shape.failures or plan.cluster.shape.nodes == 1 for plan in opened):
        return Text("Each server is shut down once, along with its VMs")
    if opened:
        return Text("Servers are shut down one at a time")
    if existing.retire or any(plan.cluster.shape.array for plan in plans):
        return Text("VMs migrate to the new hardware")
    return Text("No server has to be opened")
