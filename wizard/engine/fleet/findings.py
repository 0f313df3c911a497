"""Findings of a fleet, both fleet-wide and for individual sites."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.model.assessment import BillLine, Finding, Level, SiteDesign
from wizard.model.catalogue import QuorumHost, Subscription
from wizard.model.names import abbreviate_names
from wizard.model.text import Text
from wizard.model.units import GB


def check_fleet(
    sites: tuple[SiteDesign, ...],
    idle_sites: Iterable[str],
    host: QuorumHost | None,
    lines: tuple[BillLine, ...],
    context: Context,
    ledger: Ledger,
) -> Iterator[Finding]:
    """Yield the findings that concern the fleet as a whole.

    Parameters
    ----------
    sites
        The design of each site.
    idle_sites
        Names of the sites without guests.
    host
        The QDevice host shared by all clusters, if the bill has one.
    lines
        The bill of all sites.
    context, ledger
        The answers and rules, and the ledger that records the calculations.
    """
    rules = context.rules
    yield context.finding(
        Level.WARNING if context.answers.survive_site_loss else Level.ADVICE,
        "fleet.failover",
        Text("There is no automatic failover between sites: if one is lost, its VMs are restored elsewhere."),
    )
    yield context.finding(
        Level.ADVICE,
        "fleet.manager_memory",
        Text(
            "Proxmox Datacenter Manager needs {cores:core|cores}, {memory:size} of memory and {disk} GB of "
            "redundant storage.",
            cores=rules("fleet.manager_cores"),
            memory=rules.whole("fleet.manager_memory"),
            disk=rules("fleet.manager_disk") / GB,
        ),
    )
    for name in idle_sites:
        text = Text("{site} has no VMs, so no VM nodes are planned there.", site=name)
        yield context.finding(Level.WARNING, "cluster.nodes_minimum", text)
    if host is not None:
        yield _check_shared_qdevice(sum(site.design.quorum.qdevice for site in sites), context)
    yield _check_enterprise_repository(lines, context, ledger)


def _check_shared_qdevice(clusters: int, context: Context) -> Finding:
    text = Text(
        "One machine serves as the QDevice for all clusters (sites using it: {n}). Every node must be able to reach "
        "it on TCP port {port}, it must not be one of the nodes, and the clusters need unique names. Ideally, place "
        "it at a separate location.",
        n=clusters,
        port=str(context.rules.whole("cluster.qdevice_port")),
    )
    return context.finding(Level.ADVICE, "cluster.qdevice_port", text)


def _check_enterprise_repository(lines: tuple[BillLine, ...], context: Context, ledger: Ledger) -> Finding:
    """Report whether the bill's subscriptions include Datacenter Manager's enterprise repository."""
    parts = context.catalogue.parts
    quantities = [(parts[line.part], line.quantity) for line in lines]
    qualifying = sum(
        quantity
        for part, quantity in quantities
        if isinstance(part, Subscription) and part.product in ("pve", "pbs") and part.level != "community"
    )
    nodes = sum(
        quantity for part, quantity in quantities if isinstance(part, Subscription) and part.product in ("pve", "pbs")
    )
    share = ledger.record_fraction(
        "fleet.enterprise_share",
        Text("Nodes with a Basic or higher subscription"),
        "held / nodes",
        "share",
        {"held": (qualifying, "nodes"), "nodes": (nodes, "nodes")},
    )
    min_share = context.rules("fleet.enterprise_share")
    values = {"held": qualifying, "nodes": nodes, "share": share, "least": min_share}
    if share >= min_share:
        text = Text(
            "Basic or higher on {held} of {nodes:node|nodes} ({share:percent}): the Datacenter Manager enterprise "
            "repository is included (from {least:percent}).",
            **values,
        )
        return context.finding(Level.ADVICE, "fleet.enterprise_share", text)
    text = Text(
        "Basic or higher on {held} of {nodes:node|nodes} ({share:percent}): the Datacenter Manager enterprise "
        "repository requires {least:percent}; Community does not count.",
        **values,
    )
    return context.finding(Level.WARNING, "fleet.enterprise_share", text)


def merge_site_findings(sites: tuple[SiteDesign, ...], host: QuorumHost | None) -> Iterator[Finding]:
    """Yield each distinct site finding once, with the sites it applies to."""
    sites_by_finding: dict[Finding, list[str]] = {}
    for site in sites:
        for finding in site.design.findings:
            # A shared QDevice host is reported once for the fleet, not at every site.
            if host is None or finding.rule != "cluster.qdevice_port":
                sites_by_finding.setdefault(finding, []).append(site.site)
    for finding, names in sites_by_finding.items():
        text = Text("At each of the {n:site|sites}: {text}", n=len(names), text=finding.text)
        if len(names) < len(sites) or len(names) == 1:
            text = Text("{sites}: {text}", sites=abbreviate_names(names), text=finding.text)
        yield replace(finding, text=text)
