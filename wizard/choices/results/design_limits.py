"""The limits of a design, whatever it is compared with. Customers read them, so none mentions the budget."""

from __future__ import annotations

from wizard.flow.outcome import main_site_design
from wizard.model.labels.names import join_texts
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.results.findings import NO_REBUILD_RULES
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text


def rebuilds_copies(design: Design) -> bool:
    """Return whether a Ceph cluster restores a failed node's copies on the others."""
    return not any(finding.rule in NO_REBUILD_RULES for finding in design.findings)


def describe_limits(offer: Offer) -> list[Text]:
    """Return the limits of an offer's main cluster, the gravest first, and then those of the clusters beside it."""
    if not offer.sized.has_nodes:
        return []
    main = main_site_design(offer.sized)
    is_economy = offer.assessment.standard == "economy" and not main.keeps_servers
    limits = _limits_of(main, is_economy=is_economy)
    for cluster in offer.sized.clusters:
        if cluster.role != "further" or cluster.design is main:
            continue
        if own := _limits_of(cluster.design, is_economy=False):
            limits.append(Text("Cluster {name}: {limits}", name=cluster.cluster, limits=join_texts(own, " ")))
    return limits


def _limits_of(cluster: Design, *, is_economy: bool) -> list[Text]:
    storage = cluster.storage
    limits = (
        (storage.is_single_drive, Text("If its only drive fails, everything must be restored.")),
        (cluster.node_count == 1, Text("No other node can take over.")),
        (cluster.recovery.shortfall is not None, Text("Not every VM can restart after a failure.")),
        (storage.kind == "external" and storage.specified, Text("All VMs depend on one storage system.")),
        (bool(cluster.recovery.rpo_minutes), Text("Recent changes can be lost.")),
        (
            cluster.topology is Topology.SINGLE_RAID,
            Text("It has no checksums, and cannot replicate to a later second node."),
        ),
        (storage.is_ceph and not rebuilds_copies(cluster), Text("No self-healing while a node is down.")),
        (is_economy, Text("Economy leaves little headroom.")),
        (cluster.topology is Topology.HCI_CEPH_MESH, Text("Adding a node requires recabling.")),
    )
    return [text for applies, text in limits if applies]
