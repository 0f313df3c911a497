"""Build the design of a fleet from the designs of its sites."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import fields, replace
from fractions import Fraction
from typing import NamedTuple, cast

from wizard.engine.backup.figures import backup_link_gbps, build_backup_design
from wizard.engine.backup.planning import resolve_backup
from wizard.engine.bill_item import BillItem
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.compute.figures import ALL_PLACED, HA_PLACED
from wizard.engine.compute.guest_placement import GuestPlacements
from wizard.engine.evaluation.design import ClusterFigures, build_design, complete_design
from wizard.engine.evaluation.standby import evaluate_site_failover, plan_takeover
from wizard.engine.fleet.findings import as_standby_findings, check_fleet, merge_site_deviations, merge_site_findings
from wizard.engine.fleet.replication import with_backup_sync
from wizard.engine.fleet.shared_backup import backup_for, with_copy_on_switches
from wizard.engine.fleet.shared_switches import on_shared_switches
from wizard.engine.fleet.site_cache import cached_for_site, site_key
from wizard.engine.licences.findings import LICENCE_FINDING_RULES
from wizard.engine.licences.items import is_purchase_calculation
from wizard.engine.requirements.cluster_requests import ClusterRequest, answers_for, match_requests, plan_clusters
from wizard.engine.requirements.context import Context
from wizard.engine.topologies.site_pairs import qdevice_location
from wizard.model.inputs.offer_terms import KEPT_HEADING
from wizard.model.labels.names import POOL_LABELS, abbreviate_names, site_label
from wizard.model.parts.catalogue import ConfiguredPlatform, Part
from wizard.model.parts.configuration import BackupConfiguration, ClusterConfiguration, Configuration
from wizard.model.results.bill import BillLine, NodeSet, PartSource
from wizard.model.results.design import Compute, Design, Quorum, Recovery, SiteDesign
from wizard.model.results.findings import SERVER_CHECK_KEYS
from wizard.model.results.location import MAIN_SITE
from wizard.model.results.pools import PoolMedium, Storage, pool_sizes, with_pool_name
from wizard.model.results.runway import ResourceRunway, months_until_full
from wizard.model.values.calculation import Calculation, with_site_prefix
from wizard.model.values.text import Text


def build_fleet_design(
    configuration: Configuration, backup: BackupPlan | None, context: Context, backup_minutes: int = 0
) -> Design:
    """Build the design of each site, and the fleet's totals, shared machines, bill and failover between sites.

    ``backup_minutes`` is the duration of a daily backup, once it is known.
    """
    context = replace(context, answers=answers_for(configuration, context.answers))
    planned = plan_clusters(context.answers, context.rules)
    requests = match_requests(configuration, planned)
    takeover = plan_takeover(configuration, requests, context)
    unsynced = context
    if takeover is not None and takeover.method == "backup-sync" and backup is not None and backup.locations > 1:
        context = with_backup_sync(context, takeover.replication(backup_minutes, context))
        backup = resolve_backup(configuration.backup, context)
    ledger = Ledger(context.rules)
    separate_sites = tuple(site_designs(configuration, requests, backup, context))
    per_site, switch_faults = on_shared_switches(configuration, separate_sites, context)
    per_site = with_copy_on_switches(configuration, per_site, context)
    figures = _sum_sites(configuration, requests, per_site, context, ledger)
    fleet_findings = tuple(check_fleet(configuration, planned, per_site, context, ledger))
    gbps = _backup_link_gbps(per_site, requests, context)
    has_branches = _has_branches(planned, context)
    backup_design = build_backup_design(backup, context, ledger, gbps, is_fleet=has_branches) if backup else None
    if takeover is not None and backup_design is not None and not backup_minutes:
        window = backup_design.backup_window_minutes
        # A long backup run can call for a shorter interval than the one that was just planned.
        if takeover.replication(window, context) != takeover.replication(0, context):
            return build_fleet_design(configuration, backup, unsynced, window)
    failover = evaluate_site_failover(takeover, per_site, figures.recovery, (backup, backup_design), context, ledger)
    findings = (*failover.findings, *switch_faults, *fleet_findings, *figures.findings)
    standby = failover.standby
    if standby is not None and standby.site is not None:
        standby = replace(standby, has_witness=qdevice_location(configuration, context) == standby.site)
    figures = figures._replace(recovery=failover.recovery, findings=findings, standby=standby)
    design = complete_design(configuration, figures, backup, backup_design, context, ledger)
    return replace(design, calculations=(*design.calculations, *_site_calculations(per_site)))


def _site_calculations(per_site: Sequence[SiteDesign]) -> Iterator[Calculation]:
    """Yield the calculations of all sites, with the site's number before each key."""
    for number, site in enumerate(per_site, start=1):
        for calculation in site.design.calculations:
            if not is_purchase_calculation(calculation):
                yield calculation.renamed(f"{number}.{{}}".format)


def _has_branches(requests: Sequence[ClusterRequest], context: Context) -> bool:
    """Return whether some VMs are backed up over a link between sites."""
    sites = [request for request in requests if request.role != "further"]
    if context.answers.standby is None:
        return len(sites) > 1
    return sum(request.count for request in sites if request.own_groups) > 1


def _sum_sites(
    configuration: Configuration,
    requests: Sequence[ClusterRequest],
    per_site: tuple[SiteDesign, ...],
    context: Context,
    ledger: Ledger,
) -> ClusterFigures:
    """Return the figures of all sites together. The standby site adds to the bill, but to no capacity."""
    numbered = dict(enumerate(per_site, start=1))
    active = {number: site.design for number, site in numbered.items() if site.role != "standby"}
    if not active:
        active = {number: site.design for number, site in numbered.items()}
    totals = _SiteTotals(numbered, _sites_in_totals(per_site, requests), ledger)
    first = next(iter(active))
    site_findings = merge_site_findings(per_site, configuration)
    of_sites = (finding for finding in site_findings if finding.key not in SERVER_CHECK_KEYS)
    return ClusterFigures(
        nodes=tuple(_site_nodes(per_site)),
        compute=_sum_compute(active, totals),
        storage=_sum_storage(active, totals),
        quorum=_with_site_provenance(first, active[first].quorum),
        recovery=_worst_recovery(active, context),
        networks=active[first].networks,
        ports_per_node=max(with_site_prefix(site.ports_per_node, number) for number, site in active.items()),
        items=list(_site_items(per_site, configuration, context)),
        runs=[],
        findings=tuple(finding for finding in of_sites if finding.rule not in LICENCE_FINDING_RULES),
        per_site=per_site,
        deviations=tuple(merge_site_deviations(per_site)),
        runway=_shortest_runway([site.design for site in per_site]),
    )


def _site_nodes(per_site: Sequence[SiteDesign]) -> Iterator[NodeSet]:
    """Yield the node sets of all sites, counting the machines of every identical branch."""
    for site in per_site:
        for nodes in site.design.nodes:
            yield nodes if site.count == 1 else replace(nodes, count=nodes.count * site.count)


def _backup_link_gbps(per_site: Sequence[SiteDesign], requests: Sequence[ClusterRequest], context: Context) -> int:
    """Return the speed between the backup servers and the nodes at headquarters, or else the slowest site's."""
    central = [site.design for site, request in zip(per_site, requests, strict=True) if request.is_central]
    designs = central or [site.design for site in per_site]
    link_speeds = []
    for design in designs:
        speeds = {network.name: network.gbps for network in design.networks}
        shares_switches = any(run.network == "backup" for run in design.cabling)
        link_speeds.append(backup_link_gbps(speeds, context, shares_switches=shares_switches))
    return min(link_speeds)


def site_designs(
    configuration: Configuration, requests: Sequence[ClusterRequest], backup: BackupPlan | None, context: Context
) -> Iterator[SiteDesign]:
    """Yield the design of each cluster. Sites with equal guests and hardware are evaluated once."""
    has_vote = context.answers.quorum_host or configuration.quorum_host is not None
    known: dict[object, list[tuple[ClusterConfiguration, Design]]] = {}
    for cluster, request in zip(configuration.clusters, requests, strict=True):
        hardware = cluster.unplaced()
        similar = known.setdefault(request.workload_key, [])
        design = next((design for other, design in similar if other == hardware), None)
        if design is None:
            plan = backup_for(request, backup, context)
            design = evaluate_site(hardware, request, (plan, configuration.backup), context, has_vote=has_vote)
            if request.role == "standby":
                design = replace(design, findings=tuple(as_standby_findings(design.findings)))
            similar.append((hardware, design))
        if len(request.rooms) == 1 or cluster.rooms == 1:
            design = replace(design, nodes=tuple(replace(nodes, site=request.site or None) for nodes in design.nodes))
        yield SiteDesign(
            site=request.rooms[0].name,
            topology=cluster.topology,
            design=design,
            count=request.count,
            role=request.role,
            cluster=request.name,
        )


def evaluate_site(
    hardware: ClusterConfiguration,
    request: ClusterRequest,
    backup: tuple[BackupPlan | None, BackupConfiguration | None],
    context: Context,
    *,
    has_vote: bool = True,
) -> Design:
    """Return the design of one cluster of a fleet; ``backup`` is the shared backup as this cluster sees it."""
    plan, backup_hardware = backup

    def compute() -> Design:
        local = request.context_in(context, has_vote=has_vote)
        return build_design(Configuration(clusters=(hardware,)), plan, local, GuestPlacements(local), backup_hardware)

    key = (hardware, has_vote, request.answers.backup.own_network, site_key(request.answers, plan))
    return cached_for_site(key, context, compute)


def _sites_in_totals(per_site: Sequence[SiteDesign], requests: Sequence[ClusterRequest]) -> Container[int]:
    """Return the numbers of the sites whose demand and capacity add up.

    If the data sites stand in for each other, each holds all guests, so only the smallest of them counts.
    """
    sizes = {}
    for number, (site, request) in enumerate(zip(per_site, requests, strict=True), start=1):
        if request.takes_over and request.role != "standby":
            sizes[number] = site.design.storage.usable_bytes
    if not sizes:
        return range(1, len(per_site) + 1)
    smallest = min(sizes, key=lambda number: sizes[number])
    return (smallest,)


class _SiteTotals(NamedTuple):
    """Records sums over the sites, which are numbered from 1."""

    sites: Mapping[int, SiteDesign]
    counted: Container[int]
    """The sites whose demand and capacity add up."""
    ledger: Ledger

    def record(self, key: str, title: Text, unit: str, values: Mapping[int, int], included: Container[int]) -> int:
        terms = []
        for number, value in values.items():
            if number in included:
                terms.append(self._for_all_branches(f"{key}.{number}", title, unit, number, value))
            else:
                terms.append(0)
        return self.ledger.record_figure(key, title, "sum(sites)", unit, {"sites": (terms, unit)})

    def _for_all_branches(self, key: str, title: Text, unit: str, number: int, value: int) -> int:
        site = self.sites[number]
        per_branch = with_site_prefix(value, number)
        if site.count == 1:
            return cast(int, per_branch)
        title = Text("{site}: {text}", site=site_label(site.key, site.count), text=title)
        inputs = {"each": (per_branch, unit), "branches": (site.count, "")}
        return self.ledger.record_figure(key, title, "each * branches", unit, inputs)


def _shortest_runway(designs: Sequence[Design]) -> tuple[ResourceRunway, ...]:
    """Return the runway of the site that runs out first."""

    runways = {number: design.runway for number, design in enumerate(designs, start=1)}

    def earliest_end_first(number: int) -> tuple[bool, int]:
        months = months_until_full(runways[number])
        never_ends = months is None
        return never_ends, months or 0

    number = min(runways, key=earliest_end_first)
    return tuple(runway.renamed(f"{number}.{{}}".format) for runway in runways[number])


def _site_items(per_site: Sequence[SiteDesign], configuration: Configuration, context: Context) -> Iterator[BillItem]:
    """Yield the items of all sites, including the contents of configured servers, which only draw power."""
    parts = {part.id: part for part in context.catalogue.accessories} | configuration.parts()
    for index, site in enumerate(per_site):
        for line in site.design.bill:
            if line.group == KEPT_HEADING:
                continue
            item = _item_of_line(line, parts[line.part], site, index)
            yield item
            if not isinstance(item.part, ConfiguredPlatform):
                continue
            for row in item.part.contents:
                if row.part in parts:
                    quantity = item.quantity * row.count * row.pieces
                    yield item._replace(part=parts[row.part], quantity=quantity, is_included=True)


def _item_of_line(line: BillLine, part: Part, site: SiteDesign, index: int) -> BillItem:
    """Return a site's bill line as an item of the fleet, for all identical branches; ``index`` is its cluster's."""
    branches = site.count
    sources = []
    for source in line.sources:
        # In the site's own configuration, every path starts with ("clusters", 0).
        path = ("clusters", index, *source.path[2:])
        sources.append(PartSource(path, machines=source.machines * branches, count=source.count, sites=branches))
    server = line.server
    if server is not None:
        server = replace(server, count=server.count * branches, cluster=site.cluster)
    return BillItem(
        group=line.group,
        part=part,
        quantity=line.quantity * branches,
        purpose=line.because,
        per=line.per,
        sources=tuple(sources),
        location=line.location or site.site or MAIN_SITE,
        location_count=branches,
        server=server,
        names_server=line.is_upgrade,
        article=line.article,
    )


def _sum_compute(designs: Mapping[int, Design], totals: _SiteTotals) -> Compute:
    def record_total(name: str, title: Text, include: Callable[[Compute], bool] = lambda _: True) -> int:
        values = {number: getattr(design.compute, name) for number, design in designs.items()}
        included = {number for number in designs if number in totals.counted and include(designs[number].compute)}
        unit = "bytes" if name.endswith("_bytes") else "cores"
        return totals.record(f"compute.{name}", title, unit, values, included)

    def record_total_after_failure(name: str, title: Text) -> int:
        # Available and required capacity are compared, so sites that plan for no failure count in neither.
        return record_total(name, title, lambda compute: compute.plans_failure)

    return Compute(
        failures_tolerated=min(design.compute.failures_tolerated for design in designs.values()),
        cores_needed=record_total("cores_needed", Text("Cores required by all VMs")),
        cores_available=record_total("cores_available", Text("Cores for VMs")),
        cores_after_failure=record_total_after_failure(
            "cores_after_failure", Text("Cores after the planned failure, in clusters with a failover reserve")
        ),
        memory_needed_bytes=record_total("memory_needed_bytes", Text("Memory required by all VMs")),
        memory_available_bytes=record_total("memory_available_bytes", Text("Memory for VMs")),
        memory_after_failure_bytes=record_total_after_failure(
            "memory_after_failure_bytes", Text("Memory after the planned failure, in clusters with a failover reserve")
        ),
        cores_needed_after_failure=record_total_after_failure(
            "cores_needed_after_failure", Text("Cores required by the surviving VMs")
        ),
        memory_needed_after_failure_bytes=record_total_after_failure(
            "memory_needed_after_failure_bytes", Text("Memory required by the surviving VMs")
        ),
        placement_after_failure=_worst_placement(
            [design.compute.placement_after_failure for design in designs.values()]
        ),
    )


def _worst_placement(placements: Sequence[Text]) -> Text:
    for text in placements:
        if text not in (HA_PLACED, ALL_PLACED):
            return text
    return HA_PLACED if HA_PLACED in placements else ALL_PLACED


def _sum_storage(designs: Mapping[int, Design], totals: _SiteTotals) -> Storage:
    """Return the totals of all sites and, with hard disks or erasure coding beside other storage, of each medium."""
    sites = {number: design.storage for number, design in designs.items()}
    by_medium: dict[PoolMedium, dict[int, Storage]] = {}
    for number, storage in sites.items():
        pools = storage.pools or (storage,)
        for size, pool in zip(pool_sizes(storage), pools, strict=True):
            by_medium.setdefault(size.medium, {})[number] = pool
    total = _sum_site_storage(sites, "", totals)
    if by_medium.keys() <= {"flash", "bulk", "existing"} or len(by_medium) == 1:
        return total
    media = sorted(by_medium, key=list(POOL_LABELS).index)
    return replace(total, pools=tuple(_sum_site_storage(by_medium[medium], medium, totals) for medium in media))


def _sum_site_storage(sites: dict[int, Storage], medium: PoolMedium, totals: _SiteTotals) -> Storage:
    def record_total(name: str, title: Text) -> int:
        included = sites if name in ("raw_bytes", "nominal_bytes") else totals.counted
        values = {number: getattr(storage, name) for number, storage in sites.items()}
        key = f"storage.{medium}.{name}" if medium else f"storage.{name}"
        return totals.record(key, with_pool_name(medium, title), "bytes", values, included)

    kinds = sorted({storage.kind for storage in sites.values()})
    return Storage(
        kind=kinds[0] if len(kinds) == 1 else "mixed",
        copies=min(storage.copies for storage in sites.values()),
        min_size=None,
        layout=f"{sum(totals.sites[number].count for number in sites)} ×",
        raw_bytes=record_total("raw_bytes", Text("Raw capacity of all nodes")),
        nominal_bytes=record_total("nominal_bytes", Text("Raw capacity divided by the replica count")),
        usable_bytes=record_total("usable_bytes", Text("Usable capacity for VM data")),
        needed_bytes=record_total("needed_bytes", Text("VM data to be stored")),
        limited_by=Text("each cluster has its own storage"),
        medium=medium,
        specified=all(storage.specified for storage in sites.values()),
    )


def _with_site_provenance[SiteRecord: (Quorum, Recovery)](number: int, record: SiteRecord) -> SiteRecord:
    """Return a site's record with the site number prefixed to the calculation key of each figure."""
    prefixed = {field.name: with_site_prefix(getattr(record, field.name), number) for field in fields(record)}
    return replace(record, **prefixed)


def _worst_recovery(designs: Mapping[int, Design], context: Context) -> Recovery:
    """Return the worst recovery of any site; a value unknown at one site is unknown for the fleet.

    If a cluster spans rooms, the figures for the loss of a site are those for the loss of one of its rooms.
    """
    sites = [_with_site_provenance(number, design.recovery) for number, design in designs.items()]
    text = sites[0].text
    if len(sites) > 1:
        text = Text("Each cluster recovers independently; the worst case is shown.")
    recovery = Recovery(
        rpo_minutes=_longest([site.rpo_minutes for site in sites]),
        rto_minutes=_longest([site.rto_minutes for site in sites]),
        site_loss_survived=False,
        text=text,
        manual_restart=any(site.manual_restart for site in sites),
        shortfall=next((site.shortfall for site in sites if site.shortfall is not None), None),
    )
    spanning = next((site for site in sites if site.site_loss_survived), None)
    if spanning is None:
        return recovery
    text = Text("If one of {rooms} is lost, HA restarts its VMs in another of these rooms.")
    return replace(
        recovery,
        site_loss_survived=True,
        site_rpo_minutes=spanning.site_rpo_minutes,
        site_rto_minutes=spanning.site_rto_minutes,
        site_text=text.filled(rooms=abbreviate_names(context.answers.rooms)),
    )


def _longest[Minutes: int | Fraction](durations: Sequence[Minutes | None]) -> Minutes | None:
    """Return the longest duration; None if one is unknown."""
    known = [duration for duration in durations if duration is not None]
    return max(known) if len(known) == len(durations) else None
