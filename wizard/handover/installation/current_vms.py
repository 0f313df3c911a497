"""Put a project's current VMs on the hardware of its sold revision, and evaluate whether they fit."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.pipeline.inputs import evaluation_context
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cluster_requests import answers_for
from wizard.engine.requirements.context import build_context
from wizard.engine.requirements.defaults import resolve_answers
from wizard.flow.sizing import Sizer
from wizard.model.delivery.handover import Installation
from wizard.model.delivery.vm_changes import CapacityCheck, Fit, VmChange, WorkloadChanges
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.site_settings import branch_count, default_site_name, further_clusters, with_main_clusters
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.topology import cluster_key
from wizard.model.results.design import Design
from wizard.model.results.design_names import cluster_label
from wizard.model.results.pools import stated_medium, with_pool_name
from wizard.model.sales.offer import Offer
from wizard.model.values.judgement import Level
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

_CORES: Final = Text("{n:core|cores}")
_BYTES: Final = Text("{n:size}")


@dataclass(frozen=True, slots=True)
class CurrentVms:
    """A project's VMs, at the sites of its sold revision."""

    project: Project
    """The sold project with the current VMs. Its requirements and planning values are as sold."""
    stranded: tuple[GuestGroup, ...]
    """The groups at sites for which no node was sold; they are not in ``project``."""
    problems: tuple[Text, ...]
    """The sites and branches for which no node was sold."""

    def answers(self, sold: Answers, rules: Rulebook, sent: Revision | None) -> Answers:
        """Return the answers for these VMs. A site keeps its role, even if it has gained or lost all its VMs."""
        return replace(
            resolve_answers(self.project, rules, sent=sent),
            sites=sold.sites,
            occupied=sold.occupied,
            main_site=sold.main_site,
            standby=sold.standby,
            pinned=sold.pinned,
            further_clusters=sold.further_clusters,
        )


def find_current_vms(sold: Project, current: Project, design: Design) -> CurrentVms | None:
    """Return the current VMs; None if they are the sold ones."""
    if (current.workload.groups, current.sites) == (sold.workload.groups, sold.sites):
        return None
    sold_names = _sold_site_names(sold, current)
    default = default_site_name(current)
    equipped = {nodes.site for nodes in design.nodes if nodes.role == "compute"} | {default_site_name(sold)}
    equipped |= {group.site for group in sold.workload.groups if group.site is not None}
    equipped &= _site_names(sold)
    groups = []
    stranded = []
    problems = dict[str | None, Text]()
    further = {(cluster.site, cluster.name) for cluster in further_clusters(sold)}
    for group in with_main_clusters(current).workload.groups:
        site = group.site or default
        if (sold_site := sold_names.get(site, site)) not in equipped:
            stranded.append(group.model_copy(update={"site": site}))
            problems[site] = Text("{site}: no node was sold for this site. Its VMs are in no list.", site=site or "")
            continue
        if group.cluster and (sold_site or "", group.cluster) not in further:
            key = cluster_key(site or "", group.cluster)
            stranded.append(group.model_copy(update={"site": site}))
            problems[key] = Text("{site}: no node was sold for this cluster. Its VMs are in no list.", site=key)
            continue
        stays_unset = group.site is None and sold_site == default_site_name(sold)
        groups.append(group.model_copy(update={"site": None if stays_unset else sold_site}))
        if (now := branch_count(current, site)) > (before := branch_count(sold, sold_site)):
            text = Text(
                "{site}: the project now has {n:branch|branches}. The hardware and the lists cover {sold:number}."
            )
            problems[site] = text.filled(site=site or "", n=now, sold=before)
    workload = sold.workload.model_copy(update={"groups": tuple(groups), "obstacles": current.workload.obstacles})
    return CurrentVms(sold.model_copy(update={"workload": workload}), tuple(stranded), tuple(problems.values()))


def _site_names(project: Project) -> set[str | None]:
    names: set[str | None] = {site.name for site in project.sites}
    return names or {None}


def _sold_site_names(sold: Project, current: Project) -> dict[str | None, str | None]:
    """Return the earlier name of each renamed site: that of the vanished site from which most of its VMs come."""
    before = _site_names(sold)
    after = _site_names(current)
    sold_default = default_site_name(sold)
    default = default_site_name(current)
    origins = {
        name: site
        for group in sold.workload.groups
        if (site := group.site or sold_default) not in after
        for name in group.members or (group.name,)
    }
    moves = Counter(
        (site, origins[name])
        for group in current.workload.groups
        if (site := group.site or default) not in before
        for name in group.members or (group.name,)
        if name in origins
    )
    renamed: dict[str | None, str | None] = {}
    for (site, origin), _ in moves.most_common():
        renamed.setdefault(site, origin)
    if default not in before and sold_default not in after:
        renamed.setdefault(default, sold_default)
    return renamed


def check_fit(
    offer: Offer,
    sizer: Sizer,
    answers: tuple[Answers, Answers],
    current: CurrentVms,
    changes: Sequence[VmChange],
    clusters: Sequence[Installation],
) -> WorkloadChanges | None:
    """Evaluate the sold hardware with the sold and the current ``answers``; None if that shows no difference."""
    context = evaluation_context(current.project, sizer.catalogue, sizer.rulebook, offer.date)
    hardware = offer.design.configuration

    def evaluated(project_answers: Answers) -> Design:
        hardware_answers = answers_for(hardware, project_answers)
        return evaluate(hardware, build_context(hardware_answers, context.catalogue, Ledger(context.rules), context.on))

    sold, grown = map(evaluated, answers)
    capacity = tuple(_capacity_checks(sold, grown))
    is_same = all(check.sold_demand == check.current_demand for check in capacity)
    if is_same and not (changes or current.problems or grown.blockers != sold.blockers):
        return None
    today = evaluated(answers[1].without_growth()) if grown.blockers and answers[1].grows else grown
    unplaced = list(unplaced_warnings(clusters))
    fit: Fit = "fits-today" if grown.blockers else "fits"
    if today.blockers or any(cluster.unplaced for cluster in clusters) or current.problems:
        fit = "does-not-fit"
    warnings = _new_warnings(grown, {cause.key for finding in sold.findings for cause in finding.causes})
    problems = (*current.problems, *(finding.text for finding in grown.blockers), *unplaced, *warnings)
    return WorkloadChanges(tuple(changes), fit, capacity, tuple(dict.fromkeys(problems)))


def unplaced_warnings(clusters: Sequence[Installation]) -> Iterator[Text]:
    """Warn of the guests for which no node has room, in normal operation or after a planned failure."""
    yield from filter(None, (cluster.restart_warning for cluster in clusters))
    if names := [guest.name for cluster in clusters for guest in cluster.unplaced]:
        yield Text("No node has capacity for {n:VM|VMs}: {names}.", n=len(names), names=abbreviate_names(names))


def _new_warnings(design: Design, known_keys: Collection[str]) -> Iterator[Text]:
    for cause in (cause for finding in design.findings for cause in finding.causes):
        if cause.level is Level.WARNING and not cause.seller_only and cause.key not in known_keys:
            yield cause.text


def _capacity_checks(sold: Design, current: Design) -> Iterator[CapacityCheck]:
    sold_demands = {resource: demand for resource, _, demand, _ in _resources(sold)}
    for resource, amount, demand, available in _resources(current):
        amounts = (sold_demands.get(resource, 0), demand, available)
        yield CapacityCheck(resource, *(amount.filled(n=int(value)) for value in amounts))


def _resources(design: Design) -> Iterator[tuple[Text, Text, int, int]]:
    """Yield the name, the format, the demand and the capacity of each resource."""
    for site in design.per_site:
        for name, amount, demand, available in _cluster_resources(site.design):
            yield Text("{site}: {text}", site=cluster_label(site), text=name), amount, demand, available
    if design.has_nodes and not design.per_site:
        yield from _cluster_resources(design)
    if (backup := design.backup) is not None:
        yield Text("Backup"), _BYTES, backup.stored.typical_bytes, backup.usable_bytes


def _cluster_resources(design: Design) -> Iterator[tuple[Text, Text, int, int]]:
    compute = design.compute
    storage = design.storage
    yield Text("Cores"), _CORES, compute.cores_needed, compute.cores_available
    yield Text("Memory"), _BYTES, compute.memory_needed_bytes, compute.memory_available_bytes
    if compute.plans_failure:
        yield Text("Cores after a failure"), _CORES, compute.cores_needed_after_failure, compute.cores_after_failure
        memory = compute.memory_needed_after_failure_bytes, compute.memory_after_failure_bytes
        yield Text("Memory after a failure"), _BYTES, *memory
    if not storage.specified:
        return
    for pool in storage.pools or (storage,):
        name = Text("Storage")
        if len(storage.pools) > 1:
            name = with_pool_name(stated_medium(pool), name)
        yield name, _BYTES, pool.needed_bytes, pool.usable_bytes
