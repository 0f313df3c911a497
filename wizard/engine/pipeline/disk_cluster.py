"""A separate cluster for a few VMs on hard disks, and the wording of what it costs or saves.

All nodes of a cluster are identical, so a few such VMs give every node hard disks and a chassis that holds them.
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Final

from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.guests import summarise_guests
from wizard.engine.requirements.storage_media import classify_by_medium
from wizard.model.inputs.project import Project
from wizard.model.labels.names import abbreviate_vm_groups, join_texts
from wizard.model.results.assessment import Assumption
from wizard.model.results.change_pricing import Change, PricedChange
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

DISK_CLUSTER_KEY: Final = "workload.groups.cluster"
DISK_CLUSTER_ASSUMPTION: Final = Assumption(
    DISK_CLUSTER_KEY, "main", Text("The VMs on hard disks run in the same cluster as the other VMs.")
)
_CLUSTER_NAME: Final = "HDD"
"""It is stored in the project, so it must suit every language."""


def disk_cluster_changes(project: Project, answers: Answers, design: Design, rules: Rulebook) -> Iterator[Change]:
    """Yield the change that gives the main cluster's VMs on hard disks their own cluster, if they are few."""
    if not _has_hard_disks_in_main_cluster(design):
        return
    groups = project.workload.groups
    if any(group.cluster == _CLUSTER_NAME for group in groups):
        return
    sites = {None, answers.main_site.name, *answers.rooms}
    in_main = tuple(group for group in groups if group.cluster is None and group.site in sites)
    on_disks = classify_by_medium(summarise_guests(in_main), rules).disk.groups
    count = sum(group.count for group in on_disks)
    most = rules("choice.disk_cluster_vms") * sum(group.count for group in in_main)
    if count == 0 or count > most:
        return
    moved = {id(group) for group in on_disks}
    changed = list(groups)
    for row, group in enumerate(groups):
        if id(group) in moved:
            changed[row] = group.model_copy(update={"cluster": _CLUSTER_NAME})
    text = Text(
        "Every node has hard disks because of {n:VM|VMs} ({names}).", n=count, names=abbreviate_vm_groups(on_disks)
    )
    action = Text("Own cluster for hard disks")
    yield Change.of_answers(DISK_CLUSTER_KEY, text, {"workload.groups": tuple(changed)}, action)


def separates_hard_disks(design: Design) -> bool:
    """Return whether a design has the separate cluster, and its main cluster does without hard disks."""
    has_cluster = any(cluster.cluster == _CLUSTER_NAME for cluster in design.clusters)
    return has_cluster and not _has_hard_disks_in_main_cluster(design)


def _has_hard_disks_in_main_cluster(design: Design) -> bool:
    """Return whether the nodes of the main cluster hold a Ceph pool of hard disks."""
    for cluster in design.clusters:
        storage = cluster.design.storage
        if cluster.role == "main" and storage.is_ceph:
            return any(pool.medium == "disk" for pool in (storage, *storage.pools))
    return False


def describe_disk_cluster(change: PricedChange, before: Design, after: Design, currency: str) -> Text:
    """Return the change's title with the nodes of both clusters, the price, and the limits of the new cluster."""
    main = next(cluster for cluster in after.clusters if cluster.role == "main")
    added = next(cluster for cluster in after.clusters if cluster.cluster == _CLUSTER_NAME)
    nodes = Text(
        "Alternatively, a separate cluster of {added:node|nodes} holds the hard disks, and the other VMs run on "
        "{main:node|nodes}.",
        added=_node_count(added),
        main=_node_count(main),
    )
    sentences = [change.title, nodes, _describe_price(change.difference_net or Decimal(0), currency)]
    if after.separate_licences:
        sentences += _describe_licences(after.licences_to_buy_net - before.licences_to_buy_net, currency)
    known = {finding.key for finding in before.findings}
    limits = [finding.text for finding in added.design.findings if finding.role == "limit" and finding.key not in known]
    if limits:
        sentences.append(Text("Limits of the separate cluster: {limits}", limits=join_texts(limits, " ")))
    return join_texts(sentences, " ")


def _node_count(cluster: ClusterDesign) -> int:
    return sum(nodes.count for nodes in cluster.nodes)


def _describe_price(difference: Decimal, currency: str) -> Text:
    if difference < 0:
        text = Text("This saves {amount:estimate} {currency}, but there is one more cluster to operate.")
    else:
        text = Text("This costs {amount:estimate} {currency} more, and there is one more cluster to operate.")
    return text.filled(amount=abs(difference), currency=currency)


def _describe_licences(difference: Decimal, currency: str) -> Iterator[Text]:
    if not difference:
        return
    if difference < 0:
        text = Text("The licences, which the offer’s total omits, cost {amount:estimate} {currency} less.")
    else:
        text = Text("The licences, which the offer’s total omits, cost {amount:estimate} {currency} more.")
    yield text.filled(amount=abs(difference), currency=currency)
