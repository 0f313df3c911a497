"""Entry point for assessing whether the existing servers are sufficient."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from itertools import islice

from wizard.engine.backup.extras import plan_backup
from wizard.engine.checks import sort_by_severity
from wizard.engine.choice.platforms import INFEASIBLE_CENTS
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.existing.cluster import ExistingCluster, describe_shortfall
from wizard.engine.existing.compatibility import check_compatibility
from wizard.engine.existing.conditions import qualify_answer
from wizard.engine.existing.extension import ExtensionContext, build_extension
from wizard.engine.existing.findings import check_server_assumptions
from wizard.engine.existing.plan import ExtensionPlan
from wizard.engine.existing.rebuild import rebuild_reason
from wizard.engine.existing.runway import cluster_after_months, resource_runways, runway_end_date, runway_months
from wizard.engine.existing.search import ExtensionSearch
from wizard.engine.fleet.sites import build_site_context, guests_by_site
from wizard.engine.topologies.spec import StorageKind
from wizard.model.assessment import Finding, Level
from wizard.model.catalogue import Catalogue
from wizard.model.existing import ExistingAssessment, Extension, Shortfall, TopologyTrial, has_ended
from wizard.model.hardware import Hardware
from wizard.model.names import join_texts
from wizard.model.project import Existing, ExtensionKind, Server, Topology
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class ExistingInputs:
    """The project's existing servers, and the backup and subscription explicitly requested for them."""

    existing: Existing
    hardware: Hardware
    backup: bool
    subscription: str | None


def assess_existing(
    inputs: ExistingInputs, context: Context, parts: Catalogue, new_cents: int | None
) -> ExistingAssessment:
    """Assess the existing servers and find extensions for them.

    Parameters
    ----------
    inputs
        The existing servers and the additions requested for them.
    context
        The context of the new designs.
    parts
        The complete catalogue, since existing servers accept parts that no new one would use.
    new_cents
        Price of the cheapest new design, which no extension may exceed [cents].
    """
    existing = _without_retired(inputs.existing, inputs.hardware)
    backup = plan_backup(SearchCache(context))
    needs_subscriptions = inputs.subscription not in (None, existing.subscription)
    backup_to_buy = backup if inputs.backup or not inputs.existing.servers else None
    extension_context = ExtensionContext(
        existing, inputs.hardware, replace(context, catalogue=parts), backup_to_buy, needs_subscriptions
    )
    if not inputs.existing.servers:
        texts = (
            Text("Your servers are retained"),
            Text("They have not been specified, so only the additions are sized."),
        )
        return ExistingAssessment(
            "enough",
            *texts,
            None,
            None,
            None,
            Shortfall(),
            (),
            build_extension("parts", {}, extension_context),
            (),
            (),
            (),
            (),
        )
    searches = list(_build_searches(existing, inputs.hardware, context, parts))
    limit = INFEASIBLE_CENTS if new_cents is None else new_cents - (0 if backup is None else backup.cents)
    plans_by_site = {search.name: search.cheapest_plans(limit) if existing.servers else {} for search in searches}
    extensions = [build_extension(way, plans, extension_context) for way, plans in _combine_site_plans(plans_by_site)]
    return _build_assessment(searches, extensions, extension_context)


def _without_retired(existing: Existing, hardware: Hardware) -> Existing:
    """Remove the servers to be retired: the oldest first and, among equally old ones, the smallest."""
    servers, to_retire = list(existing.servers), existing.retire
    for n in sorted(range(len(servers)), key=lambda n: (hardware.completed(servers[n]).year or 0, servers[n].memory)):
        retired = min(to_retire, servers[n].count)
        servers[n], to_retire = servers[n].model_copy(update={"count": servers[n].count - retired}), to_retire - retired
    return existing.model_copy(update={"servers": tuple(server for server in servers if server.count)})


def _build_searches(
    existing: Existing, hardware: Hardware, context: Context, parts: Catalogue
) -> Iterator[ExtensionSearch]:
    """Yield one search, or one per site of a fleet. Servers without a known site go to the main site."""
    answers = context.answers
    fleet = (
        answers.occupied > 1
        and not answers.survive_site_loss
        and Topology.STRETCH_CEPH not in (answers.pinned, existing.topology)
    )
    names = {site.name for site in (*answers.sites, *answers.witnesses)} - {""}
    main_site = (answers.headquarters if fleet else answers.sites[0]).name or None
    servers = [
        (server.site if server.site in names else main_site, hardware.completed(server)) for server in existing.servers
    ]

    def build_search(
        name: str, site_servers: Iterable[tuple[str | None, Server]], cluster_context: Context
    ) -> ExtensionSearch:
        located = tuple(
            server.model_copy(update={"site": site, "core_share": hardware.core_share(server, parts.cpus)})
            for site, server in site_servers
        )
        vendors = Counter(server_vendor for server in located if (server_vendor := hardware.vendor(server)) is not None)
        vendor = cluster_context.answers.cpu_vendor or max(vendors, key=vendors.__getitem__, default=None)
        cluster_context = replace(cluster_context, answers=replace(cluster_context.answers, cpu_vendor=vendor))
        return ExtensionSearch(
            name,
            existing.model_copy(update={"servers": located}),
            replace(cluster_context, catalogue=parts),
            SearchCache(cluster_context),
        )

    if not fleet:
        yield build_search("", servers, context)
    for site, groups in guests_by_site(answers) if fleet else ():
        if groups:
            local_context = build_site_context(site, groups, context)
            local_context = replace(
                local_context, answers=replace(local_context.answers, quorum_host=answers.quorum_host)
            )
            yield build_search(
                site.name,
                ((None, server) for server_site, server in servers if server_site == site.name),
                local_context,
            )


def _combine_site_plans(
    plans_by_site: dict[str, dict[ExtensionKind, ExtensionPlan]],
) -> Iterator[tuple[ExtensionKind, dict[str, ExtensionPlan]]]:
    """Yield one cluster's plans by price, or for a fleet the combination of each site's cheapest plan."""
    ranked = {name: sorted(ways.values(), key=lambda plan: plan.cents) for name, ways in plans_by_site.items()}
    if len(ranked) == 1:
        yield from ((plan.way, {name: plan}) for name, plans in ranked.items() for plan in plans)
    elif all(ranked.values()):
        ways = {plans[0].way for plans in ranked.values() if plans[0].items} or {"parts"}
        yield ways.pop() if len(ways) == 1 else "both", {name: plans[0] for name, plans in ranked.items()}


def _best_unextended_cluster(search: ExtensionSearch, extended: Topology | None) -> tuple[int, ExistingCluster | None]:
    """Return the months and cluster with the longest runway or least shortfall; a rebuild has no runway."""
    has_drives = any(server.drives for server in search.existing.servers)
    # With local drives and no storage system, do not report the whole external capacity as missing.
    clusters = [
        cluster
        for cluster in search.unextended_clusters.values()
        if cluster.is_sufficient
        or not (has_drives and cluster.shape.storage is StorageKind.EXTERNAL and cluster.external_bytes == 0)
    ]
    clusters = [cluster for cluster in clusters if not cluster.needs_rebuild] or clusters
    runways = [
        (-1 if cluster.needs_rebuild else runway_months(cluster), cluster)
        for cluster in [cluster for cluster in clusters if cluster.is_sufficient][:1] or clusters
    ]

    def rank(runway: tuple[int, ExistingCluster]) -> tuple[int, bool, int]:
        months, cluster = runway
        return months, cluster.shape.topology is extended, -cluster.total_shortfall.usable_bytes

    return max(
        ((INFEASIBLE_CENTS if months is None else months, cluster) for months, cluster in runways),
        key=rank,
        default=(-1, None),
    )


def _build_assessment(
    searches: Sequence[ExtensionSearch], extensions: Sequence[Extension], inputs: ExtensionContext
) -> ExistingAssessment:
    context, cheapest = inputs.context, next(iter(extensions), None)
    ledger = Ledger(context.rules)
    best = [(*_best_unextended_cluster(search, cheapest.topology if cheapest else None), search) for search in searches]
    months, cluster, search = min(best, key=lambda entry: entry[0])
    sufficient = cluster is not None and cluster.is_sufficient and not cluster.needs_rebuild
    until = runway_end_date(context.growth_start, None if months == INFEASIBLE_CENTS else months)
    tried = tuple(search.topology_results())
    answer, explanation = (
        _verdict_texts(cluster, months, until) if cluster is not None else _explain_no_topology(search, tried)
    )
    clusters = [site_cluster for _, site_cluster, _ in best if site_cluster is not None]
    shortfalls = [site_cluster.total_shortfall for site_cluster in clusters]
    findings = [finding for site_cluster in clusters for finding in check_server_assumptions(site_cluster)]
    return ExistingAssessment(
        verdict="enough" if sufficient else "extend",
        answer=qualify_answer(answer, clusters) if months >= 0 and not has_ended(until, context.on) else answer,
        because=Text("{site}: {reason}", site=search.name, reason=explanation)
        if search.name and not sufficient
        else explanation,
        topology=Topology.FLEET if len(searches) > 1 else None if cluster is None else cluster.shape.topology,
        failures_tolerated=min(_tolerated_failures(site_cluster) for _, site_cluster, _ in best),
        lasts_until=until,
        missing=Shortfall(*(sum(getattr(shortfall, name) for shortfall in shortfalls) for name in Shortfall.__slots__)),
        lasting=() if cluster is None else tuple(resource_runways(cluster, "existing", ledger)),
        extension=cheapest,
        others=tuple(extensions[1:]),
        tried=tried,
        findings=sort_by_severity(
            dict.fromkeys((*findings, *check_compatibility(inputs.existing, (), inputs.hardware, context)))
        ),
        calculations=tuple(ledger.calculations),
    )


def _tolerated_failures(cluster: ExistingCluster | None) -> int:
    """Return how many of the planned node failures the current guests survive."""
    if cluster is None or cluster.needs_rebuild:
        return 0
    today, planned = cluster_after_months(cluster, 0), range(cluster.shape.failures, 0, -1)
    return next((n for n in planned if replace(today, shape=replace(today.shape, failures=n)).is_sufficient), 0)


def _verdict_texts(cluster: ExistingCluster, months: int, until: date | None) -> tuple[Text, Text]:
    """Return the headline of the verdict and its reasons."""
    reasons = [*_verdict_reasons(cluster), *_explain_storage_shortfall(cluster)]
    if cluster.needs_rebuild:
        reasons.insert(0, rebuild_reason(cluster.existing, cluster.shape.topology))
    if has_ended(until, cluster.context.on):
        answer = Text("No longer: at the planned growth, only until {day:month}", day=until)
    elif months >= 0:
        answer = Text("Yes") if until is None else Text("Yes, until {day:month}", day=until)
    elif short_today := [amount for _, amount in describe_shortfall(cluster_after_months(cluster, 0).total_shortfall)]:
        answer = Text("No, short of {what}", what=join_texts(short_today))
    else:
        answer = Text("No, not as they are")
    return answer, join_texts(reasons, " ")


def _explain_storage_shortfall(cluster: ExistingCluster) -> Iterator[Text]:
    """Yield notes on thin provisioning or other data that explain a storage shortfall."""
    if not cluster.total_shortfall.usable_bytes:
        return
    today = cluster_after_months(cluster, 0)
    used, disks = cluster.existing.storage_used, today.context.demand.disk_bytes
    if used is not None and disks - used >= (
        today.total_shortfall.usable_bytes or cluster.total_shortfall.usable_bytes
    ):
        text = Text("VM disks are counted at their full size of {disks:size}; {used:size} is currently in use.")
        yield text.filled(disks=disks, used=used)
    for system in cluster.existing.storage if cluster.shape.storage is StorageKind.EXTERNAL else ():
        if system.other_data:
            text = Text(
                "Other data takes up {other:size} of the storage system’s {size:size}. If this is additional VM "
                "disks, add them to the VMs."
            )
            yield text.filled(size=system.usable, other=system.other_data)


def _verdict_reasons(cluster: ExistingCluster) -> list[Text]:
    reasons = [violation.text for violation in cluster.violations()]
    if not reasons:
        explanation = Text("They can run all VMs until the end of the planning period.")
        if failures := max(cluster.required_capacity):
            explanation = Text(
                "They can run the VMs until the end of the planning period, even with {n:server|servers} down.",
                n=failures,
            )
        return [explanation]
    shortfalls = [amount for _, amount in describe_shortfall(cluster.total_shortfall)]
    if shortfalls:
        summary = Text("At the end of the planning period, they are short of {what}.")
        if max(cluster.required_capacity):
            summary = Text(
                "At the end of the planning period, allowing for the planned failure, they are short of {what}."
            )
        if not cluster.context.answers.growth:
            summary = Text("This applies to the current VMs, without growth.")
            if max(cluster.required_capacity):
                summary = Text("This applies to the current VMs, allowing for the planned failure but not for growth.")
        reasons[: len(shortfalls)] = [summary.filled(what=join_texts(shortfalls))]
    return reasons


def _explain_no_topology(search: ExtensionSearch, tried: Sequence[TopologyTrial]) -> tuple[Text, Text]:
    """Return the headline and reason for servers that cannot form any suitable topology."""
    answers, server_count = search.context.answers, sum(server.count for server in search.existing.servers)
    servers_needed = min(
        (plan.new_node_count for kind in search.topology_kinds for plan in islice(search.initial_plans(kind), 1)),
        default=None,
    )
    if servers_needed is not None:
        explanation = Text("Meeting the requirements takes at least {n:more server|more servers}.", n=servers_needed)
    elif server_count > answers.nodes_maximum:
        explanation = Text(
            "Clusters are planned with up to {n:node|nodes}: assess each cluster in a separate project.",
            n=answers.nodes_maximum,
        )
    else:
        preferred = Topology.STRETCH_CEPH if answers.survive_site_loss else Topology.HCI_CEPH
        reasons = [
            reason.text
            for result in sorted(tried, key=lambda result: result.id is not preferred)
            for reason in result.reasons
        ]
        explanation = next(iter(reasons), Text("They cannot form the topology specified in the project."))
    return Text("No, not as they are"), explanation


def select_extension(
    assessment: ExistingAssessment, existing: Existing, new_net: Decimal | None, rules: Rulebook
) -> ExistingAssessment:
    """Drop extensions that cost more than a new design from a priced assessment, and mark the offered one."""
    affordable = [
        option
        for option in assessment.ways
        if assessment.verdict == "enough" or new_net is None or option.price.total_net <= new_net
    ]
    if not affordable:
        text = Text(
            "{why} No upgrade was found that fixes this for less than the cost of new servers.", why=assessment.because
        )
        warning = Finding(Level.WARNING, "existing.nodes_beyond", text, rules["existing.nodes_beyond"].source)
        return replace(
            assessment, verdict="replace", extension=None, others=(), findings=(warning, *assessment.findings)
        )
    selected = next((option for option in affordable if option.way == existing.way), affordable[0])
    first, *others = (replace(option, chosen=existing.keep_nodes and option is selected) for option in affordable)
    return replace(assessment, extension=first, others=tuple(others))
