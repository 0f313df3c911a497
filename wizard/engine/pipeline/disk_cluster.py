"""A separate cluster for the VMs that may use hard disks, and the wording of what it costs or saves.

All nodes of a cluster are identical. A few such VMs either give every node hard disks and a chassis that holds them,
or stay on flash.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Final

from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.guests import summarise_guests
from wizard.engine.requirements.storage_media import GuestsByMedium, classify_by_medium
from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.names import abbreviate_vm_groups, join_texts
from wizard.model.results.assessment import Assumption
from wizard.model.results.change_pricing import Change, PricedChange
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

DISK_CLUSTER_KEY: Final = "workload.groups.cluster"
DISK_CLUSTER_ASSUMPTION: Final = Assumption(
    DISK_CLUSTER_KEY, "main", Text("The VMs that may use hard disks run in the same cluster as the other VMs.")
)
_CLUSTER_NAME: Final = "HDD"
"""It is stored in the project, so it must suit every language."""


def disk_cluster_changes(project: Project, answers: Answers, design: Design, rules: Rulebook) -> Iterator[Change]:
    """Yield the change that gives the main cluster's VMs that may use hard disks their own cluster."""
    groups = project.workload.groups
    by_medium = _main_guests(project, answers, rules)
    on_disks = by_medium.disk.groups
    if not on_disks or not by_medium.flash.groups or any(group.cluster == _CLUSTER_NAME for group in groups):
        return
    moved = {id(group) for group in on_disks}
    changed = list(groups)
    for row, group in enumerate(groups):
        if id(group) in moved:
            changed[row] = group.model_copy(update={"cluster": _CLUSTER_NAME})
    text = Text("Hard disks would suit {n:VM|VMs} ({names}), but this design has none.")
    if design.main.design.storage.has_hard_disks:
        text = Text("Every node has hard disks because of {n:VM|VMs} ({names}).")
    text = text.filled(n=_count(on_disks), names=abbreviate_vm_groups(on_disks))
    action = Text("Own cluster for hard disks")
    yield Change.of_answers(DISK_CLUSTER_KEY, text, {"workload.groups": tuple(changed)}, action)


def accepted_surcharge(project: Project, answers: Answers, design: Design, rules: Rulebook) -> Fraction:
    """Return the share that the separate cluster may add: none, unless a few VMs give all Ceph nodes hard disks."""
    storage = design.main.design.storage
    by_medium = _main_guests(project, answers, rules)
    on_disks = _count(by_medium.disk.groups)
    are_few = on_disks <= rules("choice.disk_cluster_vms") * (on_disks + _count(by_medium.flash.groups))
    if are_few and storage.is_ceph and storage.has_hard_disks:
        return rules("choice.disk_cluster_surcharge")
    return Fraction(0)


def separates_hard_disks(design: Design) -> bool:
    """Return whether the separate cluster of a design has hard disks, and its main cluster does without them."""
    separate = (cluster for cluster in design.clusters if cluster.cluster == _CLUSTER_NAME)
    has_hard_disks = any(cluster.design.storage.has_hard_disks for cluster in separate)
    return has_hard_disks and not design.main.design.storage.has_hard_disks


def _main_guests(project: Project, answers: Answers, rules: Rulebook) -> GuestsByMedium:
    sites = {None, answers.main_site.name, *answers.rooms}
    in_main = tuple(group for group in project.workload.groups if group.cluster is None and group.site in sites)
    return classify_by_medium(summarise_guests(in_main), rules)


def _count(groups: Sequence[GuestGroup]) -> int:
    return sum(group.count for group in groups)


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
