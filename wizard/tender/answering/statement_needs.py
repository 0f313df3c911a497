"""The facts that a statement on Proxmox can need, read from the design, and what to say where one is missing."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, Literal, NamedTuple

from wizard.choices.results.design_limits import rebuilds_copies
from wizard.documents.proofs.hardware import knows_storage
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.catalogue import Subscription
from wizard.model.parts.topology import REPLICATED_TOPOLOGIES, Topology
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.results.server_failure import ServerFailure
from wizard.model.sales.offer import Offer
from wizard.model.sales.selling_price import missing_subscriptions
from wizard.model.values.text import Text

Shortfall = Literal["partly", "no", "irrelevant"]
"""What a statement is worth without a fact. An irrelevant one is not suggested: the bid may meet the row otherwise."""
_OFFLINE_LEVELS: Final = {"standard", "premium"}


class ClusterNeed(NamedTuple):
    """A fact that each cluster has or lacks."""

    holds: Callable[[Design], bool]
    shortfall: Shortfall
    reason: Text


class BidNeed(NamedTuple):
    """A fact that the bid as a whole has or lacks."""

    holds: Callable[[Offer], bool]
    shortfall: Shortfall
    reason: Text


class Limitation(NamedTuple):
    """Why a statement is not wholly true of a bid, as a sentence for the buyer."""

    shortfall: Shortfall
    text: Text


def _has_several_nodes(cluster: Design) -> bool:
    return cluster.node_count > 1


def _has_reserve(cluster: Design) -> bool:
    return cluster.compute.plans_failure and cluster.recovery.shortfall is None


def _has_one_cpu_vendor(cluster: Design) -> bool:
    return all(finding.rule != "meeting.vendors" for finding in cluster.findings)


def _protects_all_vms(offer: Offer) -> bool:
    groups = with_site_settings_in_groups(offer.project).workload.groups
    return all(group.ha is not False and group.migratable for group in groups)


def _has_second_backup_site(offer: Offer) -> bool:
    backup = offer.design.configuration.backup
    return backup is not None and (backup.locations > 1 or bool(backup.hosted))


def _subscription_levels(offer: Offer) -> set[str]:
    """Return the levels that the bid sells; none if it leaves out a subscription that the design has."""
    if missing_subscriptions(offer.sized.bill, offer.project.offer):
        return set()
    parts = offer.design.configuration.parts()
    sold = (parts.get(line.part) for line in offer.lines if line.counted)
    return {part.level for part in sold if isinstance(part, Subscription)}


def _has_offline_keys(offer: Offer) -> bool:
    levels = _subscription_levels(offer)
    return bool(levels) and levels <= _OFFLINE_LEVELS


_SINGLE_NODE: Final = Text("A single node has no other node that could take over its VMs.")
CLUSTER_NEEDS: Final[Mapping[str, ClusterNeed]] = {
    "cluster": ClusterNeed(_has_several_nodes, "irrelevant", Text("A single node does not form a cluster.")),
    "second-node": ClusterNeed(_has_several_nodes, "no", _SINGLE_NODE),
    "ha": ClusterNeed(
        lambda cluster: ServerFailure.of(cluster, [cluster]).restarts,
        "no",
        Text("Automatic failover (HA) is not planned."),
    ),
    "failover-reserve": ClusterNeed(
        _has_reserve, "partly", Text("The other nodes have no capacity reserved for all VMs of a node.")
    ),
    "keeps-quorum": ClusterNeed(
        lambda cluster: cluster.node_count == 1 or cluster.quorum.node_failures_tolerated > 0,
        "partly",
        Text("The cluster loses its quorum while a node is down."),
    ),
    "one-cpu-vendor": ClusterNeed(
        _has_one_cpu_vendor,
        "partly",
        Text("Live migration is reliable only between nodes whose processors are from the same manufacturer."),
    ),
    "not-mesh": ClusterNeed(
        lambda cluster: cluster.topology is not Topology.HCI_CEPH_MESH,
        "partly",
        Text("The nodes are cabled directly: a further node needs switches, or a port on every other node."),
    ),
    "ceph": ClusterNeed(lambda cluster: cluster.storage.is_ceph, "irrelevant", Text("The VMs are not stored on Ceph.")),
    "rebuilds-node": ClusterNeed(
        rebuilds_copies,
        "partly",
        Text("There is no spare node, so Ceph runs with reduced redundancy until a failed node is repaired."),
    ),
    "not-stretched": ClusterNeed(
        lambda cluster: cluster.topology is not Topology.STRETCH_CEPH,
        "no",
        Text("Ceph runs in stretch mode, which allows neither erasure coding nor pools on different types of drive."),
    ),
    "erasure-coded": ClusterNeed(
        lambda cluster: not cluster.storage.is_ceph or cluster.storage.erasure_profile is not None,
        "partly",
        Text("The nodes and their capacity are planned for replicas, not for erasure coding."),
    ),
    "zfs": ClusterNeed(
        lambda cluster: cluster.storage.kind in ("zfs", "single-disk"),
        "irrelevant",
        Text("The VMs are not stored on the nodes’ own ZFS pools."),
    ),
    "redundant-drives": ClusterNeed(
        lambda cluster: not cluster.storage.is_single_drive,
        "partly",
        Text("A single drive has no redundancy from which data could be repaired."),
    ),
    "replicated": ClusterNeed(
        lambda cluster: cluster.topology in REPLICATED_TOPOLOGIES,
        "irrelevant",
        Text("ZFS replication between the nodes is not planned."),
    ),
    "local-storage": ClusterNeed(
        lambda cluster: cluster.storage.kind != "external",
        "partly",
        Text("The VMs are on an external storage system, so this depends on its model and set-up."),
    ),
    "fibre-channel": ClusterNeed(
        lambda cluster: any(network.connector == "FC" for network in cluster.networks),
        "partly",
        Text("No Fibre Channel ports are planned for the nodes."),
    ),
}
BID_NEEDS: Final[Mapping[str, BidNeed]] = {
    "known-storage": BidNeed(knows_storage, "irrelevant", Text("The storage of the existing servers is not known.")),
    "all-vms-ha": BidNeed(_protects_all_vms, "partly", Text("Some VMs are excluded from automatic failover.")),
    "one-cluster": BidNeed(
        lambda offer: sum(cluster.count for cluster in offer.design.clusters) <= 1,
        "partly",
        Text("There are several clusters or single nodes, and each has its own web interface."),
    ),
    "backup": BidNeed(lambda offer: not offer.design.lacks_backup, "no", Text("No backup is included.")),
    "proxmox-backup": BidNeed(
        lambda offer: offer.design.includes_backup, "irrelevant", Text("The backup is left to another product.")
    ),
    "backup-server": BidNeed(
        lambda offer: offer.design.backup is not None, "irrelevant", Text("No backup server is included.")
    ),
    "all-vms-backed-up": BidNeed(
        lambda offer: not offer.design.vms_without_backup, "partly", Text("Some VMs are left out of the backup.")
    ),
    "encrypted-backups": BidNeed(
        lambda offer: offer.design.encrypts_backups, "partly", Text("The backups are planned without encryption.")
    ),
    "tape": BidNeed(
        lambda offer: offer.design.backup is not None and offer.design.backup.tape is not None,
        "no",
        Text("No tape device is included."),
    ),
    "offsite": BidNeed(_has_second_backup_site, "no", Text("No backup server at another site is included.")),
    "subscription": BidNeed(
        lambda offer: bool(_subscription_levels(offer)),
        "partly",
        Text("The enterprise repository requires a subscription, which is not included for every server."),
    ),
    "offline-keys": BidNeed(
        _has_offline_keys,
        "partly",
        Text("Offline keys require a Standard or Premium subscription, which is not included for every server."),
    ),
}


def find_limitations(needs: Sequence[str], offer: Offer) -> Iterator[Limitation]:
    """Yield the limitations of a bid. A cluster that one need rules out is not checked for the following ones."""
    clusters = _clusters_with_vms(offer)
    remaining = list(clusters)
    for name in needs:
        if name in BID_NEEDS:
            of_bid = BID_NEEDS[name]
            if of_bid.holds(offer):
                continue
            yield _limitation_of_bid(of_bid)
            if of_bid.shortfall != "partly":
                return
            continue
        need = CLUSTER_NEEDS[name]
        if not clusters:
            yield Limitation("irrelevant", Text("The bid includes no nodes."))
            return
        lacking = [cluster for cluster in remaining if not need.holds(cluster.design)]
        if not lacking:
            continue
        if need.shortfall != "partly":
            remaining = [cluster for cluster in remaining if all(cluster is not other for other in lacking)]
        if len(lacking) == len(clusters):
            yield _limitation_of_bid(need)
        else:
            names = abbreviate_names([cluster.name for cluster in lacking])
            text = Text("Limitation for {clusters}: {reason}", clusters=names, reason=need.reason)
            yield Limitation("partly" if remaining else need.shortfall, text)
        if not remaining:
            return


def _limitation_of_bid(need: ClusterNeed | BidNeed) -> Limitation:
    return Limitation(need.shortfall, Text("Limitation of the offered design: {reason}", reason=need.reason))


def _clusters_with_vms(offer: Offer) -> list[ClusterDesign]:
    """Return the clusters that run VMs in normal operation."""
    design = offer.design
    sites_with_vms = {group.site for group in offer.project.workload.groups}
    return [
        cluster
        for cluster in design.clusters
        if not design.is_standby_site(cluster.site) or cluster.site in sites_with_vms
    ]
