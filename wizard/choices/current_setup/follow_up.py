"""What the Current setup step says about a follow-up: what was sold, and what the customer can buy now."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import Final

from wizard.choices.current_setup.subscriptions import RENEWAL_ONLY_PATH, with_renewal_only
from wizard.choices.current_setup.verdict import unpriced_items_note
from wizard.model.inputs.held_subscriptions import Held
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count
from wizard.model.labels.names import TOPOLOGY_LABELS, join_texts, join_with_and
from wizard.model.results.change_pricing import Change
from wizard.model.results.design import Design
from wizard.model.sales.quantity_rules import count_vms
from wizard.model.values.text import Text
from wizard.project.planning_rules import project_rules

RENEWAL_TITLE: Final = Text("Only the renewal")


def continues_sale(project: Project) -> bool:
    """Return whether the project offers hardware for nodes that an earlier offer has sold."""
    existing = project.existing
    if existing.renewal_only or existing.sold_with is None or existing.configuration is None:
        return False
    return bool(existing.configuration.clusters and project.workload.groups)


def count_sold_nodes(project: Project) -> int:
    """Return the nodes of a follow-up's current setup, in all identical branches."""
    assert project.existing.configuration is not None
    clusters = project.existing.configuration.clusters
    return sum(cluster.nodes * branch_count(project, cluster.site) for cluster in clusters)


def describe_sold_hardware(project: Project) -> Text:
    """Return the nodes, backup servers and switches of a follow-up's current setup."""
    hardware = project.existing.configuration
    assert hardware is not None
    nodes = Text("{n:node|nodes}", n=count_sold_nodes(project))
    if len(hardware.clusters) == 1:
        nodes = Text("{text} ({names})", text=nodes, names=TOPOLOGY_LABELS[hardware.clusters[0].topology])
    else:
        nodes = Text("{nodes} in {n:cluster|clusters}", nodes=nodes, n=len(hardware.clusters))
    machines = [nodes]
    if hardware.backup is not None and hardware.backup.server_count:
        machines.append(Text("{n:backup server|backup servers}", n=hardware.backup.server_count))
    sets = (switch_set for cluster in hardware.clusters for switch_set in cluster.switch_sets)
    if switches := sum(entry.count for switch_set in sets for entry in switch_set.switches):
        machines.append(Text("{n:switch|switches}", n=switches))
    return join_texts(machines)


def describe_sale(project: Project) -> Text:
    """Return the earlier offer, with its VMs if they are known."""
    sale = project.existing.sold_with
    assert sale is not None
    text = Text("Sold with {number}, revision {revision}", number=sale.number, revision=sale.revision)
    return text if sale.vms is None else Text("{system}, for {n:VM|VMs}", system=text, n=sale.vms)


def is_extended(project: Project, design: Design | None) -> bool:
    """Return whether the customer has more VMs than were sold, or needs more hardware for those."""
    sale = project.existing.sold_with
    if sale is not None and sale.vms is not None and count_vms(project) > sale.vms:
        return True
    return design is not None and any(line.per == "once" and line.net for line in design.bill)


def describe_extension(headline: Text, design: Design) -> Text:
    """Return what an extension adds, and what its price lacks."""
    return join_texts(filter(None, (headline, unpriced_items_note(design.bill))), " · ")


def renewal_change(on: date) -> Change:
    """Return the change to an offer that only renews."""
    return Change(RENEWAL_ONLY_PATH, RENEWAL_TITLE, partial(with_renewal_only, is_renewal_only=True, on=on))


def can_be_renewed(project: Project) -> bool:
    """Return whether a subscription or a contract has a due date."""
    return any(row.due for row in project.existing.held.rows)


def describe_renewed(held: Held) -> Text | None:
    """Count the ticked subscriptions and contracts."""
    keys = sum(row.count for row in held.subscriptions if row.renew and row.due)
    contracts = sum(row.is_renewed for row in held.contracts)
    counts = []
    if keys:
        counts.append(Text("{n:subscription|subscriptions}", n=keys))
    if contracts:
        counts.append(Text("{n:contract|contracts}", n=contracts))
    return join_with_and(counts) if counts else None


def needs_renewal_decision(project: Project, on: date) -> bool:
    """Return whether a row is ticked, is due soon, or is a contract that lacks its date."""
    rules = project_rules(project)
    held = project.existing.held
    if any(row.due is None for row in held.contracts):
        return True
    return any(row.due is not None and (row.renew or row.is_due(on, rules)) for row in held.rows)


def describe_next_due(held: Held) -> Text:
    """Say how many subscriptions and contracts fall due first, and when."""
    first = min((row.due for row in held.rows if row.due is not None), default=None)
    if first is None:
        return Text("No due date is known.")
    count = sum(row.count for row in held.subscriptions if row.due == first)
    count += sum(row.due == first for row in held.contracts)
    text = Text("{n:is|are} due on {day:date}")
    if any(row.assumed for row in held.rows if row.due == first):
        text = Text("{n:is|are} presumably due on {day:date}")
    return text.filled(n=count, day=first)
