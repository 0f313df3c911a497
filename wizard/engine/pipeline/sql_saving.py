"""The other ways to license SQL Server Enterprise, and the wording of what one of them saves.

Per VM stays the default. Per host pays only if many vCPUs share a core, which the seller must decide knowingly.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from wizard.engine.licences.cores_to_license import SQL_ENTERPRISE
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cluster_requests import plan_clusters
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import FurtherCluster, Project
from wizard.model.inputs.site_settings import with_cluster_settings
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.names import join_texts
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assumption
from wizard.model.results.change_pricing import Change, PricedChange
from wizard.model.results.design import Design
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

SQL_KEY: Final = "licences.sql_enterprise"


def sql_assumption(project: Project) -> Assumption:
    """Return the project's method, beside which the saving is listed."""
    method = project.licences.sql_enterprise
    if method == "per-host":
        return Assumption(SQL_KEY, method, Text("SQL Server Enterprise is licensed per host."))
    return Assumption(SQL_KEY, method, Text("SQL Server Enterprise is licensed per VM."))


def sql_changes(project: Project, answers: Answers, design: Design, rules: Rulebook) -> Iterator[Change]:
    """Yield the other method, and licensing per host with a storage system.

    Each must be sized again, because the method decides how many cores the search buys.
    """
    if not _databases(answers.groups):
        return
    if any(licensed.software == SQL_ENTERPRISE.software for licensed in answers.licensed_today):
        return  # Today's licences are assumed to follow either method, so there is no amount to compare.
    is_per_host = project.licences.sql_enterprise == "per-host"
    if is_per_host:
        text = Text("Licensing SQL Server Enterprise per VM saves {less:estimate} {currency}.")
        yield Change.of_answers(SQL_KEY, text, {SQL_KEY: "per-vm"}, Text("License per VM"))
    else:
        text = Text("Licensing SQL Server Enterprise per host saves {less:estimate} {currency}.")
        yield Change.of_answers(SQL_KEY, text, {SQL_KEY: "per-host"}, Text("License per host"))
    clusters = _database_clusters_on_ceph(answers, design, rules)
    if not clusters:
        return
    # Ceph needs cores of its own on every node, and per host these must be licensed too.
    text = Text(
        "Licensing SQL Server Enterprise per host, with a storage system instead of Ceph in its cluster, saves "
        "{less:estimate} {currency}."
    )
    action = Text("Use a storage system") if is_per_host else Text("License per host, with a storage system")
    yield Change(SQL_KEY, text, partial(_per_host_with_storage_systems, clusters), action)


def describe_sql_saving(change: PricedChange, before: Design, after: Design, answers: Answers, currency: str) -> Text:
    """Return the change's title with its amounts, its risk, and the assumption on which it rests."""
    amounts = Text(
        "Hardware and licences then cost {after:estimate} instead of {before:estimate} {currency}.",
        after=after.comparison_net,
        before=before.comparison_net,
        currency=currency,
    )
    sentences = [change.title.filled(less=before.comparison_net - after.comparison_net, currency=currency), amounts]
    if after.separate_licences:
        sentences += _describe_offer_total(change, currency)
    sentences += _describe_new_storage_systems(before, after)
    if change.project.licences.sql_enterprise == "per-host":
        sentences.append(_describe_ratio(change, answers))
    return join_texts(sentences, " ")


def _databases(groups: Sequence[GuestGroup]) -> list[GuestGroup]:
    return [group for group in groups if SQL_ENTERPRISE.software in group.software and not group.disks_only]


def _database_clusters_on_ceph(answers: Answers, design: Design, rules: Rulebook) -> list[FurtherCluster]:
    """Return the separate clusters with SQL Server Enterprise that run Ceph although nobody has asked for it."""
    # With several sites, the storage also decides how the VMs reach the other site.
    if len(answers.sites) > 1 or not answers.needs_further_clusters:
        return []
    on_ceph = {cluster.cluster for cluster in design.clusters if cluster.design.storage.is_ceph}
    clusters = []
    for request in plan_clusters(answers, rules):
        if request.further is None or request.name not in on_ceph:
            continue
        if _databases(request.own_groups) and request.answers.pins.topology is None:
            clusters.append(request.further)
    return clusters


def _per_host_with_storage_systems(clusters: Sequence[FurtherCluster], project: Project) -> Project:
    changes: dict[str, object] = {SQL_KEY: "per-host"}
    for cluster in clusters:
        project, row = with_cluster_settings(project, cluster.site, cluster.name)
        changes[f"clusters.{row}.preferences.topology"] = Topology.CLUSTER_SHARED
    return with_answers(project, changes)


def _describe_offer_total(change: PricedChange, currency: str) -> Iterator[Text]:
    if not change.difference_net:
        return
    if change.difference_net > 0:
        text = Text("The offer’s total, which omits the licences, rises by {amount:estimate} {currency}.")
    else:
        text = Text("The offer’s total, which omits the licences, falls by {amount:estimate} {currency}.")
    yield text.filled(amount=abs(change.difference_net), currency=currency)


def _describe_new_storage_systems(before: Design, after: Design) -> Iterator[Text]:
    on_ceph = {cluster.key for cluster in before.clusters if cluster.design.storage.is_ceph}
    moved = [
        cluster
        for cluster in after.configuration.clusters
        if cluster.key in on_ceph and cluster.topology is Topology.CLUSTER_SHARED
    ]
    if not moved:
        return
    if any(cluster.array is not None and cluster.array.chassis.part.grade != "data-centre" for cluster in moved):
        yield Text("The storage system is an entry-level model, and if it fails, all VMs of its cluster stop.")
    else:
        yield Text("If the storage system fails, all VMs of its cluster stop.")


def _describe_ratio(change: PricedChange, answers: Answers) -> Text:
    if change.assessment is not None and change.assessment.demand.reserve_percent is not None:
        return Text("This assumes that the databases need no more cores than their measured usage suggests.")
    ratios = {group.vcpus_per_core or answers.vcpus_per_core for group in _databases(answers.groups)}
    if len(ratios) > 1:
        return Text("This assumes up to {ratio:vCPU per core|vCPUs per core} for the databases.", ratio=max(ratios))
    return Text("This assumes {ratio:vCPU per core|vCPUs per core} for the databases.", ratio=max(ratios))
