"""Findings of a fleet, both fleet-wide and for individual sites."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from wizard.engine.availability.site_recovery import accepts_manual_failover
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.network.port_findings import LAN_PORT_KEYS
from wizard.engine.requirements.cluster_requests import ClusterRequest
from wizard.engine.requirements.context import Context
from wizard.model.inputs.standard import Deviation
from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import Subscriptions
from wizard.model.parts.standby import MANUAL_FAILOVER_NOTICE
from wizard.model.results.design import SiteDesign
from wizard.model.results.design_names import cluster_label
from wizard.model.results.findings import ARRAY_EXPANSION_KEY, Finding
from wizard.model.results.ports import ASSUMED_CONNECTOR_KEY
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.model.values.units import GB

_REDUNDANCY_RULES = (
    "default.node_failures",
    "ceph.capacity.spare_hosts",
    "replication.interval_minimum",
    "network.production_links",
)


def check_fleet(
    configuration: Configuration,
    requests: Sequence[ClusterRequest],
    sites: tuple[SiteDesign, ...],
    context: Context,
    ledger: Ledger,
) -> Iterator[Finding]:
    """Yield the findings that concern the fleet as a whole."""
    rules = context.rules
    if len(context.answers.sites) > 1:
        yield _describe_failover(sites, context)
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
    yield from _check_sites_without_servers(requests, sites, context)
    if configuration.quorum_host is not None:
        voting_clusters = sum(site.count for site in sites if site.design.quorum.qdevice)
        yield _check_shared_qdevice(voting_clusters, context)
    yield from _check_enterprise_repository(configuration, sites, context, ledger)


def _check_sites_without_servers(
    requests: Sequence[ClusterRequest], sites: Sequence[SiteDesign], context: Context
) -> Iterator[Finding]:
    equipped = {site.key for site in sites}
    further_clusters = {request.key for request in requests if request.role == "further"}
    for request in requests:
        if request.key in equipped:
            continue
        if request.answers.groups:
            guests = sum(group.count for group in request.answers.groups)
            text = Text("{site} has {n:VM|VMs}, but no servers.", site=request.key, n=guests)
            yield context.finding(Level.BLOCKER, "cluster.nodes_minimum", text)
        elif request.key not in further_clusters:
            text = Text("{site} has no VMs, so no VM nodes are planned there.", site=request.key)
            yield context.finding(Level.WARNING, "cluster.nodes_minimum", text)


def _describe_failover(sites: Sequence[SiteDesign], context: Context) -> Finding:
    answers = context.answers
    key = "fleet.failover/none"
    text = Text("There is no automatic failover between sites.")
    is_missed = answers.survive_site_loss and not accepts_manual_failover(context)
    if any(site.design.recovery.site_loss_survived for site in sites):
        key = "fleet.failover/rooms-only"
        text = Text(
            "VMs fail over automatically only between {rooms}. Those of any other site are restored from backup."
        )
        has_targets = answers.site_rpo_minutes is not None or answers.site_rto_minutes is not None
        is_missed = has_targets and answers.standby is None and len(sites) > 1
        if is_missed:
            key = "fleet.failover/targets-missed"
            text = Text(
                "The targets for the loss of a site are met only for {rooms}. For the other sites, they need a standby "
                "site."
            )
        text = text.filled(rooms=abbreviate_names(answers.rooms))
    if answers.standby is not None:
        key = "fleet.failover/manual"
        text = MANUAL_FAILOVER_NOTICE
    return context.finding(Level.WARNING, key, text) if is_missed else context.advice("limit", key, text)


def _check_shared_qdevice(clusters: int, context: Context) -> Finding:
    text = Text(
        "One machine serves as the witness for all clusters that need one ({n}). Every node must be able to "
        "reach it on TCP port {port}, it must not be one of the nodes, and the clusters need unique names. "
        "Ideally, place it at a separate location.",
        n=clusters,
        port=str(context.rules.whole("cluster.qdevice_port")),
    )
    return context.finding(Level.ADVICE, "cluster.qdevice_port", text)


def _check_enterprise_repository(
    configuration: Configuration, sites: Sequence[SiteDesign], context: Context, ledger: Ledger
) -> Iterator[Finding]:
    """Report whether the subscriptions include Datacenter Manager's enterprise repository, if all are known."""
    machines: list[tuple[int, Subscriptions | None]] = []
    for cluster, site in zip(configuration.clusters, sites, strict=True):
        machines.extend((group.count * site.count, group.subscription) for group in cluster.groups)
    if configuration.backup is not None:
        machines.extend((build.count, build.servers.subscription) for build in configuration.backup.builds)
    nodes = 0
    qualifying = 0
    for count, subscription in machines:
        if subscription is None:
            return
        nodes += count
        if subscription.part.level != "community":
            qualifying += count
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
        yield context.finding(Level.ADVICE, "fleet.enterprise_share", text)
        return
    text = Text(
        "Datacenter Manager gets no tested updates or support. These require a Basic or higher subscription on "
        "{least:percent} of the servers.",
        least=min_share,
    )
    yield context.finding(Level.WARNING, "fleet.enterprise_share", text)


def as_standby_findings(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings of the standby site. Its lack of spare nodes is intended, so it needs no upgrade."""
    for finding in findings:
        if finding.level is not Level.BLOCKER and finding.rule in _REDUNDANCY_RULES:
            yield replace(finding, level=Level.ADVICE, role=None)
        else:
            yield finding


def merge_site_findings(sites: tuple[SiteDesign, ...], configuration: Configuration) -> Iterator[Finding]:
    """Yield each distinct site finding once, with the sites it applies to."""
    sites_by_finding: dict[Finding, list[SiteDesign]] = {}
    for site in sites:
        for finding in site.design.findings:
            if site.count == 1 and finding.key in LAN_PORT_KEYS:
                continue  # The fleet adds up the ports of all clusters and backup servers at this site.
            if finding.key == ASSUMED_CONNECTOR_KEY:
                continue  # The fleet states it once for all sites.
            # A shared QDevice host is reported once for the fleet, not at every site.
            if configuration.quorum_host is None or finding.rule != "cluster.qdevice_port":
                sites_by_finding.setdefault(finding, []).append(site)
    for finding, affected in sites_by_finding.items():
        exclusion = finding.exclusion
        if exclusion is not None and finding.key == ARRAY_EXPANSION_KEY:  # Each cluster lacks its own amount.
            exclusion = _at_sites(exclusion, affected, len(sites))
        yield replace(finding, text=_at_sites(finding.text, affected, len(sites)), exclusion=exclusion)


def merge_site_deviations(sites: tuple[SiteDesign, ...]) -> Iterator[Deviation]:
    """Yield each distinct deviation of the sites once; the subscription level is judged for the whole fleet."""
    indices_by_deviation: dict[Deviation, list[int]] = {}
    for index, site in enumerate(sites):
        for deviation in site.design.deviations:
            if deviation.rule != "subscription":
                indices_by_deviation.setdefault(deviation, []).append(index)
    for deviation, indices in indices_by_deviation.items():
        affected = [sites[index] for index in indices]
        yield replace(deviation, text=_at_sites(deviation.text, affected, len(sites)), sites=tuple(indices))


def _at_sites(text: Text, sites: Sequence[SiteDesign], site_count: int) -> Text:
    if len(sites) < site_count or len(sites) == 1:
        names = abbreviate_names([cluster_label(site) for site in sites], [site.count for site in sites])
        return Text("{sites}: {text}", sites=names, text=text)
    if any(site.cluster for site in sites):
        return Text("In each of the {n:cluster|clusters}: {text}", n=sum(site.count for site in sites), text=text)
    return Text("At each of the {n:site|sites}: {text}", n=sum(site.count for site in sites), text=text)
