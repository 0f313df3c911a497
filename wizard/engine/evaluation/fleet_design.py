"""Build the design of a fleet from the designs of its sites."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import fields, replace
from functools import partial
from typing import TypeVar

from wizard.engine.backup.design import backup_link_gbps, build_backup_design
from wizard.engine.backup.plan import BackupPlan
from wizard.engine.bill_item import BillItem
from wizard.engine.compute.figures import ALL_PLACED, HA_PLACED
from wizard.engine.compute.guest_placement import GuestPlacements
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context, build_context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.evaluation.design import ClusterFigures, build_design, complete_design
from wizard.engine.evaluation.standby import evaluate_site_failover, replication_method
from wizard.engine.fleet.findings import as_standby_findings, check_fleet, merge_site_deviations, merge_site_findings
from wizard.engine.fleet.replication import with_backup_sync
from wizard.engine.fleet.sites import (
    cached_for_site,
    guests_by_site,
    has_mutual_standby,
    require_site,
    site_answers,
    site_backup,
    workload_key,
)
from wizard.engine.licences.items import LICENCE_FINDING_RULES, is_purchase_calculation
from wizard.model.assessment import BillLine, Compute, Design, Quorum, Recovery, SiteDesign, Storage
from wizard.model.calculation import with_site_prefix
from wizard.model.commercial import KEPT_HEADING
from wizard.model.configuration import BackupConfiguration, ClusterConfiguration, Configuration
from wizard.model.existing import ResourceRunway
from wizard.model.names import POOL_LABELS
from wizard.model.pools import PoolMedium, pool_sizes, with_pool_name
from wizard.model.runway import months_until_full
from wizard.model.text import Text

_SiteRecord = TypeVar("_SiteRecord", Quorum, Recovery)


def build_fleet_design(configuration: Configuration, backup: BackupPlan | None, context: Context) -> Design:
    """Build the design of each site, and the fleet's totals, shared machines, bill and failover between sites."""
    if replication_method(configuration, context) == "backup-sync" and backup is not None and backup.locations > 1:
        context = with_backup_sync(context)
    ledger, answers = Ledger(context.rules), context.answers
    per_site = tuple(_site_designs(configuration, backup, context))
    figures = _sum_sites(configuration, per_site, context, ledger)
    gbps, has_branches = _backup_link_gbps(per_site, context), answers.standby is None or answers.occupied > 1
    backup_design = build_backup_design(backup, context, ledger, gbps, is_fleet=has_branches) if backup else None
    failover = evaluate_site_failover(configuration, figures.recovery, (backup, backup_design), context, ledger)
    figures = figures._replace(recovery=failover.recovery, findings=(*failover.findings, *figures.findings))
    design = complete_design(configuration, figures, backup, backup_design, context, ledger)
    site_calculations = (
        calculation.renamed(f"{number}.{{}}".format)
        for number, site in enumerate(per_site, start=1)
        for calculation in site.design.calculations
        if not is_purchase_calculation(calculation)
    )
    return replace(
        design,
        calculations=(*design.calculations, *site_calculations),
        standby=failover.standby,
    )


def _sum_sites(
    configuration: Configuration, per_site: tuple[SiteDesign, ...], context: Context, ledger: Ledger
) -> ClusterFigures:
    """Return the figures of all sites together. The standby site adds to the bill, but to no capacity."""
    designs, standby = [site.design for site in per_site], context.answers.standby
    numbered = dict(enumerate(designs, start=1))
    active = {n: design for n, design in numbered.items() if standby is None or per_site[n - 1].site != standby.name}
    active = active or numbered
    counted, first = _sites_in_totals(per_site, context.answers), next(iter(active))
    site_findings = merge_site_findings(per_site, configuration)
    return ClusterFigures(
        nodes=tuple(node for design in designs for node in design.nodes),
        compute=_sum_compute(active, counted, ledger),
        storage=_sum_storage(active, counted, ledger),
        quorum=_with_site_provenance(first, active[first].quorum),
        recovery=_worst_recovery(active),
        networks=active[first].networks,
        ports_per_node=max(with_site_prefix(site.ports_per_node, number) for number, site in active.items()),
        items=_merge_site_bills(designs, configuration),
        runs=[],
        findings=(
            *check_fleet(configuration, per_site, context, ledger),
            *(found for found in site_findings if found.rule not in LICENCE_FINDING_RULES),
        ),
        per_site=per_site,
        deviations=tuple(merge_site_deviations(per_site)),
        runway=_shortest_runway(designs),
    )


def _backup_link_gbps(per_site: Sequence[SiteDesign], context: Context) -> int:
    """Return the speed between the backup servers and the nodes at headquarters, or else the slowest site's."""
    central = [site.design for site in per_site if site.site == context.answers.headquarters.name]
    return min(
        backup_link_gbps(
            {network.name: network.gbps for network in design.networks},
            context,
            shares_switches=any(run.network == "backup" for run in design.cabling),
        )
        for design in central or [site.design for site in per_site]
    )


def _site_designs(configuration: Configuration, backup: BackupPlan | None, context: Context) -> Iterator[SiteDesign]:
    """Yield the design of each cluster. Sites with equal guests and hardware are evaluated once."""
    sites = {site.name: (site, groups) for site, groups in guests_by_site(context.answers)}
    has_vote = context.answers.quorum_host or configuration.quorum_host is not None
    known: dict[object, list[tuple[ClusterConfiguration, Design]]] = {}
    for number, cluster in enumerate(configuration.clusters):
        name = require_site(cluster.site, sites, f"configuration.clusters.{number}.site")
        (site, groups), hardware = sites[name], cluster.changed(site=None, replication=None)
        similar = known.setdefault(workload_key(site, groups, context.answers), [])
        design = next((design for other, design in similar if other == hardware), None)
        if design is None:
            answers = site_answers(site, groups, context, has_vote=has_vote)
            plan = site_backup(site, backup, context)
            compute = partial(_evaluate_site, hardware, answers, plan, configuration.backup, context)
            design = cached_for_site((hardware, answers.backup.own_network), answers, plan, context, compute)
            if site == context.answers.standby:
                design = replace(design, findings=tuple(as_standby_findings(design.findings)))
            similar.append((hardware, design))
        nodes = tuple(replace(node_set, site=site.name) for node_set in design.nodes)
        yield SiteDesign(site.name, cluster.topology, replace(design, nodes=nodes))


def _evaluate_site(
    hardware: ClusterConfiguration,
    answers: Answers,
    plan: BackupPlan | None,
    backup: BackupConfiguration | None,
    context: Context,
) -> Design:
    local = build_context(answers, context.catalogue, Ledger(context.rules), context.on)
    return build_design(Configuration(clusters=(hardware,)), plan, local, GuestPlacements(local), backup)


def _sites_in_totals(per_site: Sequence[SiteDesign], answers: Answers) -> Container[int]:
    """Return the numbers of the sites whose demand and capacity add up.

    If the data sites stand in for each other, each holds all guests, so only the smallest of them counts.
    """
    data_sites = {site.name for site in answers.sites if site.role == "data"} if has_mutual_standby(answers) else ()
    sizes = [
        (site.design.storage.usable_bytes, n) for n, site in enumerate(per_site, start=1) if site.site in data_sites
    ]
    return (min(sizes)[1],) if sizes else range(1, len(per_site) + 1)


def _shortest_runway(designs: Sequence[Design]) -> tuple[ResourceRunway, ...]:
    """Return the runway of the site that runs out first."""

    def end(site: tuple[int, Design]) -> tuple[bool, int]:
        months = months_until_full(site[1].runway)
        return months is None, months or 0

    number, design = min(enumerate(designs, start=1), key=end)
    return tuple(runway.renamed(f"{number}.{{}}".format) for runway in design.runway)


def _merge_site_bills(designs: Sequence[Design], configuration: Configuration) -> list[BillItem]:
    """Merge the bills of all sites; equal parts with the same purpose become one line."""
    lines = [
        (index, line) for index, design in enumerate(designs) for line in design.bill if line.group != KEPT_HEADING
    ]
    parts = configuration.parts()
    sites = Counter((line.group, line.part, line.per, line.because) for _, line in lines)
    return [
        BillItem(
            line.group,
            parts[line.part],
            line.quantity,
            _fleet_line_purpose(
                line, sites[line.group, line.part, line.per, line.because], configuration.clusters[index]
            ),
            line.per,
            tuple(replace(source, path=("clusters", index, *source.path[2:])) for source in line.sources),
        )
        for index, line in lines
    ]


def _fleet_line_purpose(line: BillLine, sites: int, cluster: ClusterConfiguration) -> Text:
    """Return the purpose of a bill line, prefixed with the number of sites that need it."""
    if sites == 1 and cluster.replication is not None:
        return Text("At the standby site: {because}", because=line.because)
    if sites == 1:
        return Text("At one site: {because}", because=line.because)
    return Text("At each of {sites:site|sites}: {because}", sites=sites, because=line.because)


def _sum_compute(designs: Mapping[int, Design], counted: Container[int], ledger: Ledger) -> Compute:
    def record_total(name: str, title: Text, include: Callable[[Compute], bool] = lambda _: True) -> int:
        values = [
            with_site_prefix(getattr(design.compute, name), number)
            if number in counted and include(design.compute)
            else 0
            for number, design in designs.items()
        ]
        unit = "bytes" if name.endswith("_bytes") else "cores"
        return ledger.record_figure(f"compute.{name}", title, "sum(sites)", unit, {"sites": (values, unit)})

    def record_total_after_failure(name: str, title: Text) -> int:
        # Available and required capacity are compared, so sites that plan for no failure count in neither.
        return record_total(name, title, lambda compute: compute.plans_failure)

    return Compute(
        failures_tolerated=min(design.compute.failures_tolerated for design in designs.values()),
        cores_needed=record_total("cores_needed", Text("Cores required by all VMs")),
        cores_available=record_total("cores_available", Text("Cores for VMs")),
        cores_after_failure=record_total_after_failure(
            "cores_after_failure", Text("Cores after the planned failure, at sites with a failover reserve")
        ),
        memory_needed_bytes=record_total("memory_needed_bytes", Text("Memory required by all VMs")),
        memory_available_bytes=record_total("memory_available_bytes", Text("Memory for VMs")),
        memory_after_failure_bytes=record_total_after_failure(
            "memory_after_failure_bytes", Text("Memory after the planned failure, at sites with a failover reserve")
        ),
        cores_needed_after_failure=record_total_after_failure(
            "cores_needed_after_failure", Text("Cores required by the surviving VMs")
        ),
        memory_needed_after_failure_bytes=record_total_after_failure(
            "memory_needed_after_failure_bytes", Text("Memory required by the surviving VMs")
        ),
        placement_after_failure=(
            HA_PLACED
            if any(design.compute.placement_after_failure == HA_PLACED for design in designs.values())
            else ALL_PLACED
        ),
    )


def _sum_storage(designs: Mapping[int, Design], counted: Container[int], ledger: Ledger) -> Storage:
    """Return the totals of all sites and, if hard disks are used beside other storage, the totals of each medium."""
    sites = {number: design.storage for number, design in designs.items()}
    by_medium: dict[PoolMedium, dict[int, Storage]] = {}
    for number, storage in sites.items():
        for size, pool in zip(pool_sizes(storage), storage.pools or (storage,), strict=True):
            by_medium.setdefault(size.medium, {})[number] = pool
    total = _sum_site_storage(sites, counted, "", ledger)
    if "disk" not in by_medium or len(by_medium) == 1:
        return total
    media = sorted(by_medium, key=list(POOL_LABELS).index)
    return replace(
        total, pools=tuple(_sum_site_storage(by_medium[medium], counted, medium, ledger) for medium in media)
    )


def _sum_site_storage(
    sites: dict[int, Storage], counted: Container[int], medium: PoolMedium, ledger: Ledger
) -> Storage:
    def record_total(name: str, title: Text) -> int:
        included = sites if name in ("raw_bytes", "nominal_bytes") else counted
        values = [with_site_prefix(getattr(site, name), n) if n in included else 0 for n, site in sites.items()]
        key = f"storage.{medium}.{name}" if medium else f"storage.{name}"
        inputs = {"sites": (values, "bytes")}
        return ledger.record_figure(key, with_pool_name(medium, title), "sum(sites)", "bytes", inputs)

    kinds = sorted({storage.kind for storage in sites.values()})
    return Storage(
        kind=kinds[0] if len(kinds) == 1 else "mixed",
        copies=min(storage.copies for storage in sites.values()),
        min_size=None,
        layout=f"{len(sites)} ×",
        raw_bytes=record_total("raw_bytes", Text("Raw capacity of all nodes")),
        nominal_bytes=record_total("nominal_bytes", Text("Raw capacity divided by the replica count")),
        usable_bytes=record_total("usable_bytes", Text("Usable capacity for VM data")),
        needed_bytes=record_total("needed_bytes", Text("VM data to be stored")),
        limited_by=Text("each site has its own storage"),
        medium=medium,
        specified=all(storage.specified for storage in sites.values()),
    )


def _with_site_provenance(number: int, record: _SiteRecord) -> _SiteRecord:
    """Return a site's record with the site number prefixed to the calculation key of each figure."""
    return replace(
        record, **{field.name: with_site_prefix(getattr(record, field.name), number) for field in fields(record)}
    )


def _worst_recovery(designs: Mapping[int, Design]) -> Recovery:
    """Return the worst recovery of any site; a value unknown at one site is unknown for the fleet."""
    sites = [_with_site_provenance(number, design.recovery) for number, design in designs.items()]
    losses = [site.rpo_minutes for site in sites]
    times = [site.rto_minutes for site in sites]
    known_losses = [loss for loss in losses if loss is not None]
    known_times = [time for time in times if time is not None]
    return Recovery(
        max(known_losses) if len(known_losses) == len(losses) else None,
        max(known_times) if len(known_times) == len(times) else None,
        False,
        sites[0].text if len(sites) == 1 else Text("Each site recovers independently; the worst case is shown."),
    )
