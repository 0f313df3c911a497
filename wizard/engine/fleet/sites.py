"""Size a fleet: the cheapest node or cluster per site, under Datacenter Manager, with central backup."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, fields, replace
from typing import TypeVar

from wizard.engine.backup.design import backup_link_gbps, build_backup_design
from wizard.engine.backup.extras import BackupPlan, choose_quorum_host
from wizard.engine.backup.findings import check_backup
from wizard.engine.backup.offsite import offsite_link_mbps
from wizard.engine.bill import backup_items, build_bill, quorum_host_items
from wizard.engine.bill_item import BillItem
from wizard.engine.checks import sort_by_severity
from wizard.engine.choice.ranking import judge_topology, rank_by_price
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.companion_products import check_companion_products, companion_items
from wizard.engine.compute.figures import ALL_PLACED, HA_PLACED
from wizard.engine.compute.migration import check_migration_obstacles
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import project_demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.design import backup_node_sets, qdevice_node_sets
from wizard.engine.fleet.findings import check_fleet, merge_site_findings
from wizard.engine.network.links import diagram_links
from wizard.engine.network.patching import backup_cable_runs, qdevice_cable_runs, renumber_runs
from wizard.engine.network.port_findings import check_cable_runs
from wizard.engine.power import estimate_power
from wizard.engine.pricing import total_bill
from wizard.engine.sizing import SizedTopology, size_expansion, size_new_cluster
from wizard.engine.stages import ExpansionStage, expansion_topologies, is_staged, plan_stages
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.topologies.stretch import stretch_exclusions
from wizard.model.assessment import (
    BillLine,
    Compute,
    Design,
    JudgedTopology,
    Quorum,
    Reason,
    Recovery,
    SiteDesign,
    Storage,
    Verdict,
)
from wizard.model.calculation import with_site_prefix
from wizard.model.catalogue import QuorumHost
from wizard.model.names import POOL_LABELS
from wizard.model.pools import PoolMedium, pool_sizes, with_pool_name
from wizard.model.project import GuestGroup, Site, Topology
from wizard.model.text import Text

_SiteRecord = TypeVar("_SiteRecord", Quorum, Recovery)


@dataclass(frozen=True, slots=True)
class _SizedSite:
    site: Site
    judged: JudgedTopology

    @property
    def design(self) -> Design:
        """The design, with its nodes assigned to the site."""
        if self.judged.design is None:
            raise ValueError(f"{self.site.name} has no design")
        nodes = tuple(replace(node_set, site=self.site.name) for node_set in self.judged.design.nodes)
        return replace(self.judged.design, nodes=nodes)


def size_fleet(context: Context, backup: BackupPlan | None) -> JudgedTopology:
    """Size a fleet and return its verdict.

    Guests without a site are assigned to headquarters, the first data site.
    """
    staged = context.answers.pinned is Topology.FLEET and is_staged(context.rules)
    planned = _fleet_exclusion_reason(context) or (
        plan_stages(context) if staged else [ExpansionStage(context, backup)]
    )
    if isinstance(planned, Reason):
        return JudgedTopology(Topology.FLEET, Verdict.EXCLUDED, (planned,), None)
    sized_sites: list[_SizedSite] = []
    by_workload: dict[object, JudgedTopology] = {}
    for site, groups in guests_by_site(context.answers):
        if not groups:
            continue
        key = (normalise_groups(groups), site is context.answers.headquarters)
        if key not in by_workload:
            first, *later = (_site_stage(stage, site, groups) for stage in planned)
            result = _size_site(first)
            for stage in later:
                result = size_expansion(result, expansion_topologies(result.judged.id), stage)
            by_workload[key] = result.judged
        if by_workload[key].design is None:
            return replace(
                by_workload[key], id=Topology.FLEET, reasons=_prefix_with_site(site, by_workload[key].reasons)
            )
        sized_sites.append(_SizedSite(site, by_workload[key]))
    candidates = sum(topology.candidates for topology in by_workload.values())
    judged = judge_topology(
        Topology.FLEET, _combine_site_designs(sized_sites, context, _fleet_backup_plan(planned[-1])), candidates
    )
    return _exclude_for_manual_failover(judged, context) if context.answers.survive_site_loss else judged


def _exclude_for_manual_failover(judged: JudgedTopology, context: Context) -> JudgedTopology:
    """Exclude a fleet that must survive a site loss, because its failover is manual; the design is kept."""
    reason = context.reason(
        "cluster.stretch_nodes_per_site",
        Text("The loss of a site must be tolerated; its VMs are restored manually at another site."),
    )
    return replace(judged, verdict=Verdict.EXCLUDED, reasons=(*judged.reasons, reason))


def _fleet_backup_plan(stage: ExpansionStage) -> BackupPlan | None:
    """Return the stage's backup plan with the number of backup locations that the fleet needs."""
    backup, answers = stage.backup, stage.context.answers
    if backup is None:
        return None
    # Branches already back up to headquarters, which is the single location that all sites copy to.
    locations = 1 if answers.offsite == "many-to-one" else backup.locations
    # To restore at the other site, that site needs its own backup with room for everything.
    return replace(backup, locations=max(2, locations) if answers.survive_site_loss else locations)


def normalise_groups(groups: tuple[GuestGroup, ...]) -> tuple[GuestGroup, ...]:
    """Strip the name and site from groups, so that sites with equal workloads can share a design."""
    return tuple(group.model_copy(update={"site": None, "name": ""}) for group in groups)


def _fleet_exclusion_reason(context: Context) -> Reason | None:
    answers = context.answers
    sites = len(answers.sites)
    if sites < 2:
        return context.reason(
            "fleet.enterprise_share", Text("A fleet needs at least 2 sites; the project has {n}.", n=sites)
        )
    if answers.survive_site_loss and not answers.backup_wanted:
        return context.reason(
            "cluster.stretch_nodes_per_site",
            Text("The loss of 1 site must be tolerated; without a backup at the other site, no VM can be restored."),
        )
    if answers.survive_site_loss and not stretch_exclusions(context):
        return context.reason(
            "cluster.stretch_nodes_per_site",
            Text(
                "The loss of 1 site must be tolerated; VMs do not fail over automatically between independent clusters."
            ),
        )
    return None


def guests_by_site(answers: Answers) -> list[tuple[Site, tuple[GuestGroup, ...]]]:
    """Return the guests that each site must be able to run.

    Guests without a site run at headquarters. If a site loss must be survived, every data site needs room for all
    guests.
    """
    headquarters = answers.headquarters
    assignments = []
    for site in answers.sites:
        site_groups = tuple(
            group
            for group in answers.groups
            if group.site == site.name or (group.site is None and site is headquarters)
        )
        runs_all = answers.survive_site_loss and site.role == "data"
        assignments.append((site, answers.groups if runs_all else site_groups))
    return assignments


def build_site_context(site: Site, groups: tuple[GuestGroup, ...], context: Context) -> Context:
    """Return the sizing context of one site. Only headquarters has the existing storage."""
    answers = context.answers
    at_headquarters = site is answers.headquarters
    site_answers = replace(
        answers.for_site(Site.model_construct(name="", role=site.role), groups),
        storage=answers.storage if at_headquarters else (),
        # One QDevice host serves all clusters and appears in the bill once.
        quorum_host=True,
        survive_site_loss=False,
        pinned=None,
        air_gapped=False,
        mail_gateways=0,
    )
    return replace(
        context,
        answers=site_answers,
        demand=project_demand(site_answers, Ledger(context.rules)) if groups else context.demand,
    )


def _site_stage(stage: ExpansionStage, site: Site, groups: tuple[GuestGroup, ...]) -> ExpansionStage:
    """Return the stage for one site; it restores from the backup servers at headquarters, billed only once."""
    context, plan = stage.context, _fleet_backup_plan(stage)
    if plan is not None:
        remote = site is not context.answers.headquarters
        plan = replace(plan, billed_elsewhere=True, remote=remote, link_mbps=offsite_link_mbps("many-to-one", context))
    return replace(stage, context=build_site_context(site, groups, context), backup=plan)


def _size_site(stage: ExpansionStage) -> SizedTopology:
    """Return the cheapest topology of one site, or the first exclusion reason of each topology."""
    cache = SearchCache(stage.context)
    results = {kind.id: size_new_cluster(kind, cache, stage.backup) for kind in TOPOLOGY_SPECS}
    judged = rank_by_price(result.judged for result in results.values())
    best = min(
        (topology for topology in judged if topology.design is not None),
        key=lambda topology: topology.rank or 0,
        default=None,
    )
    if best is not None:
        return SizedTopology(
            replace(best, candidates=sum(topology.candidates for topology in judged)), results[best.id].candidate
        )
    reasons = tuple(reason for topology in judged for reason in topology.reasons[:1])
    return SizedTopology(JudgedTopology(Topology.FLEET, Verdict.EXCLUDED, reasons, None))


def _prefix_with_site(site: Site, reasons: tuple[Reason, ...]) -> tuple[Reason, ...]:
    return tuple(
        Reason(reason.rule, Text("{site}: {reason}", site=site.name, reason=reason.text), reason.source)
        for reason in reasons
    )


def _combine_site_designs(sized_sites: list[_SizedSite], context: Context, backup: BackupPlan | None) -> Design:
    ledger = Ledger(context.rules)
    designs = [site.design for site in sized_sites]
    per_site = tuple(SiteDesign(site.site.name, site.judged.id, site.design) for site in sized_sites)
    # One QDevice host for all clusters, if any cluster needs one and the customer has no suitable machine.
    host = choose_quorum_host(context) if any(design.quorum.qdevice for design in designs) else None
    lines = _merge_site_bills(designs, host, context, backup)
    gbps = min(
        backup_link_gbps({network.name: network.gbps for network in design.networks}, context) for design in designs
    )
    site_runs = (run for design in designs for run in design.cabling)
    backup_result = None if backup is None else build_backup_design(backup, context, ledger, gbps, is_fleet=True)
    servers = () if backup is None else backup_node_sets(backup, _backup_sites(context.answers))
    runs = renumber_runs(
        [
            *(qdevice_cable_runs(context) if host else ()),
            *(backup_cable_runs(backup, context, site_runs) if backup else ()),
        ]
    )
    idle = [site.name for site, groups in guests_by_site(context.answers) if not groups]
    return Design(
        nodes=(*(node for design in designs for node in design.nodes), *qdevice_node_sets(host), *servers),
        compute=_sum_compute(designs, ledger),
        storage=_sum_storage(designs, ledger),
        quorum=_with_site_provenance(1, designs[0].quorum),
        networks=designs[0].networks,
        ports_per_node=max(
            with_site_prefix(design.ports_per_node, number) for number, design in enumerate(designs, start=1)
        ),
        backup=backup_result,
        recovery=_worst_recovery(designs),
        power=estimate_power(lines, context.catalogue, ledger),
        price=total_bill(lines, context.catalogue.currency, context.answers.subscription_years, ledger),
        bill=lines,
        findings=sort_by_severity(
            (
                *check_fleet(per_site, idle, host, lines, context, ledger),
                *check_backup(backup, backup_result, 0, context),
                *check_companion_products(context),
                *check_migration_obstacles(context),
                *check_cable_runs(runs, servers, context),
                *merge_site_findings(per_site, host),
            )
        ),
        cabling=runs,
        calculations=(
            *ledger.calculations,
            *(
                calculation.renamed(f"{number}.{{}}".format)
                for number, design in enumerate(designs, start=1)
                for calculation in design.calculations
            ),
        ),
        links=diagram_links(runs),
        per_site=per_site,
        topology=Topology.FLEET,
    )


def _merge_site_bills(
    designs: list[Design], host: QuorumHost | None, context: Context, backup: BackupPlan | None
) -> tuple[BillLine, ...]:
    """Merge the bills of all sites; equal parts with the same purpose become one line."""
    site_counts = Counter((line.group, line.part, line.per, line.because) for design in designs for line in design.bill)
    items = [
        BillItem(
            line.group,
            context.catalogue.parts[line.part],
            line.quantity,
            _fleet_line_purpose(line, site_counts[line.group, line.part, line.per, line.because]),
            line.per,
        )
        for design in designs
        for line in design.bill
    ]
    if host is not None:
        items += quorum_host_items(host, context)
    if backup is not None and backup.server is not None:
        items += backup_items(backup, context)
    items += companion_items(context)
    return build_bill(items, context)


def _fleet_line_purpose(line: BillLine, sites: int) -> Text:
    """Return the purpose of a bill line, prefixed with the number of sites that need it."""
    if sites == 1:
        return Text("At one site: {because}", because=line.because)
    return Text("At each of {sites:site|sites}: {because}", sites=sites, because=line.because)


def _backup_sites(answers: Answers) -> list[str | None]:
    """Return the backup server locations in order: headquarters, then the other data sites.

    Branches are excluded: they have neither the bandwidth nor the space for the fleet's backups.
    """
    first = answers.headquarters
    return [first.name, *(site.name for site in answers.sites if site is not first and site.role == "data")]


def _sum_compute(designs: list[Design], ledger: Ledger) -> Compute:
    def record_total(name: str, title: Text, include: Callable[[Compute], bool] = lambda _: True) -> int:
        values = [
            with_site_prefix(getattr(design.compute, name), number) if include(design.compute) else 0
            for number, design in enumerate(designs, start=1)
        ]
        unit = "bytes" if name.endswith("_bytes") else "cores"
        return ledger.record_figure(f"compute.{name}", title, "sum(sites)", unit, {"sites": (values, unit)})

    def record_total_after_failure(name: str, title: Text) -> int:
        # Available and required capacity are compared, so sites that plan for no failure count in neither.
        return record_total(name, title, lambda compute: compute.plans_failure)

    return Compute(
        failures_tolerated=min(design.compute.failures_tolerated for design in designs),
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
            HA_PLACED if any(design.compute.placement_after_failure == HA_PLACED for design in designs) else ALL_PLACED
        ),
    )


def _sum_storage(designs: list[Design], ledger: Ledger) -> Storage:
    """Return the totals of all sites and, if hard disks are used beside other storage, the totals of each medium."""
    sites = {number: design.storage for number, design in enumerate(designs, start=1)}
    by_medium: dict[PoolMedium, dict[int, Storage]] = {}
    for number, storage in sites.items():
        for size, pool in zip(pool_sizes(storage), storage.pools or (storage,), strict=True):
            by_medium.setdefault(size.medium, {})[number] = pool
    total = _sum_site_storage(sites, "", ledger)
    if "disk" not in by_medium or len(by_medium) == 1:
        return total
    media = sorted(by_medium, key=list(POOL_LABELS).index)
    return replace(total, pools=tuple(_sum_site_storage(by_medium[medium], medium, ledger) for medium in media))


def _sum_site_storage(sites: dict[int, Storage], medium: PoolMedium, ledger: Ledger) -> Storage:
    def record_total(name: str, title: Text) -> int:
        values = [with_site_prefix(getattr(storage, name), number) for number, storage in sites.items()]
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
    )


def _with_site_provenance(number: int, record: _SiteRecord) -> _SiteRecord:
    """Return a site's record with the site number prefixed to the calculation key of each figure."""
    return replace(
        record, **{field.name: with_site_prefix(getattr(record, field.name), number) for field in fields(record)}
    )


def _worst_recovery(designs: list[Design]) -> Recovery:
    """Return the worst recovery of any site; a value unknown at one site is unknown for the fleet."""
    sites = [_with_site_provenance(number, design.recovery) for number, design in enumerate(designs, start=1)]
    losses = [site.rpo_minutes for site in sites]
    times = [site.rto_minutes for site in sites]
    known_losses = [loss for loss in losses if loss is not None]
    known_times = [time for time in times if time is not None]
    return Recovery(
        max(known_losses) if len(known_losses) == len(losses) else None,
        max(known_times) if len(known_times) == len(times) else None,
        False,
        Text("Each site recovers independently; the worst case is shown."),
    )
