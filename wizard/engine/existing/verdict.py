"""Entry point for assessing whether the existing servers are sufficient."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import chain

from wizard.engine.backup.expansion import expanded_backups
from wizard.engine.backup.plan import BackupPlan, backup_configuration, on_existing_switches
from wizard.engine.choice.platforms import INFEASIBLE_CENTS
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.context import Context
from wizard.engine.edits.nodes import cluster_context
from wizard.engine.evaluation.checks import sort_by_severity
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.evaluation.runway import last_fitting_month
from wizard.engine.existing.compatibility import check_compatibility
from wizard.engine.existing.conditions import qualify_answer
from wizard.engine.existing.extension import ExtensionContext, build_extension, with_inventory_findings
from wizard.engine.existing.findings import check_server_assumptions
from wizard.engine.existing.headline import explain_no_topology, verdict_texts
from wizard.engine.extension.inventory import server_of_group
from wizard.engine.extension.plan import ExtensionPlan
from wizard.engine.extension.rebuild import is_rebuild
from wizard.engine.extension.search import ExtensionSearch
from wizard.engine.fleet.sites import build_site_context, guests_by_site, require_site
from wizard.engine.licences.calculator import LicenceCalculator
from wizard.engine.search.first_limit import with_first_limit
from wizard.engine.topologies.spec import StorageKind
from wizard.engine.violations.capacity import capacity_violations
from wizard.engine.violations.cluster import hardware_violations
from wizard.model.assessment import Design, Finding, Level
from wizard.model.calculation import Calculation
from wizard.model.catalogue import Catalogue
from wizard.model.configuration import NO_HARDWARE, Configuration
from wizard.model.existing import ExistingAssessment, Extension, ResourceRunway, Shortfall, has_ended
from wizard.model.hardware import Hardware
from wizard.model.project import Existing, ExtensionKind, Server, Topology
from wizard.model.rulebook import Rulebook
from wizard.model.runway import first_limit
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class ExistingInputs:
    """The project's existing servers, and the backup and subscription explicitly requested for them."""

    existing: Existing
    hardware: Hardware
    backup: bool
    subscription: str | None


def assess_existing(
    inputs: ExistingInputs, context: Context, parts: Catalogue, backup: BackupPlan | None, new_cents: int | None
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
    backup
        The backup servers of the new designs.
    new_cents
        Price of the cheapest new design with its licences, which no extension may exceed [cents].
    """
    existing, built = _without_retired(inputs.existing, inputs.hardware), inputs.existing.configuration
    full_context = replace(context, catalogue=parts)
    has_nodes = bool(inputs.existing.servers or (built and built.clusters))
    requested_backup = backup if inputs.backup or not has_nodes else None
    shared = _shared_machines(built, requested_backup, full_context)
    changes_level = built is None and inputs.subscription not in (None, existing.subscription)
    needs_subscriptions = changes_level or existing.needs_reinstallation
    extension_context = ExtensionContext(
        existing, inputs.hardware, full_context, shared, needs_subscriptions, requested_backup
    )
    if not has_nodes:
        answer = Text("Your servers are retained")
        because = Text("They have not been specified, so only the additions are sized.")
        extension = build_extension("parts", {}, extension_context)
        return ExistingAssessment(
            "enough", answer, because, None, None, None, Shortfall(), (), extension, (), (), (), ()
        )
    searches = list(
        _build_searches(existing, inputs.hardware, context, parts)
        if built is None
        else _searches_for_configuration(built.all_owned(), existing, context, parts)
    )
    limit = INFEASIBLE_CENTS if new_cents is None else new_cents - (0 if backup is None else backup.cents)
    if len(searches) > 1 and context.demand.licensed:
        limit += LicenceCalculator(context).owned_cents  # the plans of a fleet's sites do not deduct them
    plans_by_site = {
        search.name: search.cheapest_plans(limit) if existing.servers or built else {} for search in searches
    }
    extensions = [build_extension(way, plans, extension_context) for way, plans in _combine_site_plans(plans_by_site)]
    return _build_assessment(searches, extensions, extension_context)


def check_retained_servers(design: Design, inputs: ExistingInputs, context: Context) -> Design:
    """Return edited, fixed or sent hardware with the findings that an extension of its inventory servers has."""
    configuration, existing = design.configuration, _without_retired(inputs.existing, inputs.hardware)
    plans = [
        ExtensionPlan(
            cluster,
            cluster_context(configuration, index, context)[0],
            existing,
            is_rebuild(existing, cluster.topology, adds_nodes=not all(group.owned for group in cluster.groups)),
            configuration.quorum_host is not None,
        )
        for index, cluster in enumerate(configuration.clusters)
        if any(group.server for group in cluster.groups)
    ]
    added = [server_of_group(group, None, context.on.year) for plan in plans for group in plan.new]
    subscribes = any(group.subscription for plan in plans for group in plan.kept)
    extension_context = ExtensionContext(existing, inputs.hardware, context, NO_HARDWARE, subscribes)
    return with_inventory_findings(design, plans, added, extension_context) if plans else design


def _shared_machines(built: Configuration | None, new_backup: BackupPlan | None, context: Context) -> Configuration:
    """Return the machines outside the clusters: the owned ones with enough backup capacity, or a new backup."""
    shared = NO_HARDWARE if built is None else built.all_owned().changed(clusters=())
    if shared.backup is None:
        return shared.changed(
            backup=backup_configuration(new_backup and on_existing_switches(new_backup, context), context)
        )
    designs = (evaluate(Configuration(backup=backup), context) for backup in expanded_backups(shared.backup, context))
    cheapest = min(
        (design for design in designs if not design.blockers), key=lambda design: design.price.total_net, default=None
    )
    return shared if cheapest is None else shared.changed(backup=cheapest.configuration.backup)


def _searches_for_configuration(
    built: Configuration, existing: Existing, context: Context, parts: Catalogue
) -> Iterator[ExtensionSearch]:
    """Yield a search for each owned cluster."""
    sites = {site.name: (site, groups) for site, groups in guests_by_site(context.answers)}
    for number, cluster in enumerate(built.clusters):
        local = context
        if cluster.site is not None:
            require_site(cluster.site, sites, f"existing.configuration.clusters.{number}.site")
            local = build_site_context(*sites[cluster.site], context, has_vote=context.answers.quorum_host)
        running = existing.model_copy(update={"servers": (), "topology": cluster.topology, "replication": None})
        yield ExtensionSearch(
            cluster.site or "",
            running,
            replace(local, catalogue=parts),
            SearchCache(local),
            cluster.changed(site=None),
            built.quorum_host is not None,
        )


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
        (answers.occupied > 1 or answers.standby is not None)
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
            local_context = build_site_context(site, groups, context, has_vote=answers.quorum_host)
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
        ways = {plans[0].way for plans in ranked.values() if plans[0].hardware_cents} or {"parts"}
        yield ways.pop() if len(ways) == 1 else "both", {name: plans[0] for name, plans in ranked.items()}


def _best_unextended_plan(search: ExtensionSearch, extended: Topology | None) -> tuple[int, ExtensionPlan | None]:
    """Return the months and plan with the longest runway or least shortfall; a rebuild has no runway."""
    has_drives = any(server.drives for server in search.existing.servers)
    # With local drives and no storage system, do not report the whole external capacity as missing.
    plans = [
        plan
        for plan in search.unextended_plans.values()
        if plan.is_sufficient
        or not (has_drives and plan.cluster.shape.storage is StorageKind.EXTERNAL and plan.cluster.external is None)
    ]
    plans = [plan for plan in plans if not plan.needs_rebuild] or plans

    def months_left(plan: ExtensionPlan) -> int:
        if plan.needs_rebuild or any(hardware_violations(plan.cluster, plan.context)):
            return -1
        months = last_fitting_month(plan.cluster, plan.context)
        return INFEASIBLE_CENTS if months is None else months

    def rank(runway: tuple[int, ExtensionPlan]) -> tuple[int, bool, int]:
        months, plan = runway
        return months, plan.hardware.topology is extended, -plan.shortfall.usable_bytes

    candidates = [plan for plan in plans if plan.is_sufficient][:1] or plans
    return max(((months_left(plan), plan) for plan in candidates), key=rank, default=(-1, None))


def _build_assessment(
    searches: Sequence[ExtensionSearch], extensions: Sequence[Extension], inputs: ExtensionContext
) -> ExistingAssessment:
    context, cheapest = inputs.context, next(iter(extensions), None)
    best = [(*_best_unextended_plan(search, cheapest.topology if cheapest else None), search) for search in searches]
    months, plan, search = min(best, key=lambda entry: entry[0])
    sufficient = plan is not None and plan.is_sufficient and not plan.needs_rebuild
    plans = [site_plan for _, site_plan, _ in best if site_plan is not None]
    designs = [_evaluate_unextended(site_plan, inputs.shared) for site_plan in plans]
    lasting, calculations = ((), ()) if plan is None else _runway_before_extension(designs[plans.index(plan)])
    first = first_limit(lasting)
    until = first.until if first and months >= 0 else None
    tried = tuple(search.topology_results())
    answer, because = verdict_texts(plan, months, until) if plan is not None else explain_no_topology(search, tried)
    if sufficient and any(runway.needed > runway.available for runway in lasting if runway.resource == "backup"):
        sufficient, because = False, Text("The backup server is full before the end of the planning period.")
        answer = answer if until else Text("No, not as they are")
    shortfalls = [site_plan.shortfall for site_plan in plans]
    findings = (
        *(finding for design in designs for finding in design.findings if finding.level is Level.WARNING),
        *(finding for site_plan in plans for finding in check_server_assumptions(site_plan)),
        *check_compatibility(inputs.existing, (), inputs.hardware, context),
    )
    return ExistingAssessment(
        verdict="enough" if sufficient else "extend",
        answer=qualify_answer(answer, plans) if months >= 0 and not has_ended(until, context.on) else answer,
        because=Text("{site}: {reason}", site=search.name, reason=because)
        if search.name and not sufficient
        else because,
        topology=Topology.FLEET if len(searches) > 1 else None if plan is None else plan.hardware.topology,
        failures_tolerated=min(_tolerated_failures(site_plan) for _, site_plan, _ in best),
        lasts_until=until,
        missing=Shortfall(*(sum(getattr(shortfall, name) for shortfall in shortfalls) for name in Shortfall.__slots__)),
        lasting=lasting,
        extension=cheapest,
        others=tuple(extensions[1:]),
        tried=tried,
        findings=sort_by_severity(findings),
        calculations=calculations,
    )


def _evaluate_unextended(plan: ExtensionPlan, shared: Configuration) -> Design:
    owned = shared if shared.backup is not None and shared.backup.servers.owned else shared.changed(backup=None)
    return with_first_limit(evaluate(owned.changed(clusters=(plan.hardware,)), plan.context), plan.context)


def _runway_before_extension(design: Design) -> tuple[tuple[ResourceRunway, ...], tuple[Calculation, ...]]:
    """Return a design's runway and its calculations, under keys that differ from those of the extended design."""
    subjects = ("compute.", "storage.", "runway.", "backup.")

    def rename(key: str) -> str:
        return f"existing.{key}" if key.startswith(subjects) else key

    return (
        tuple(runway.renamed(rename) for runway in design.runway),
        tuple(
            calculation.renamed(rename) for calculation in design.calculations if calculation.key.startswith(subjects)
        ),
    )


def _tolerated_failures(plan: ExtensionPlan | None) -> int:
    """Return how many of the planned node failures the current guests survive."""
    if plan is None or plan.needs_rebuild:
        return 0
    context, shape = plan.today().context, plan.cluster.shape
    for failures in range(shape.failures, 0, -1):
        cluster = replace(plan.cluster, shape=replace(shape, failures=failures))
        if not any(chain(capacity_violations(cluster, context), hardware_violations(cluster, context))):
            return failures
    return 0


def select_extension(
    assessment: ExistingAssessment, existing: Existing, new_net: Decimal | None, rules: Rulebook
) -> ExistingAssessment:
    """Drop extensions that cost more than a new design from a priced assessment, and mark the offered one."""
    affordable = [
        option
        for option in assessment.ways
        if assessment.verdict == "enough" or new_net is None or option.comparison_net <= new_net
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
