"""Cluster quorum: votes, Ceph monitors and tolerated failures."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.model.parts.configuration import ClusterConfiguration
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Quorum
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

MONITORS_FORMULA = Formula("max(least, 2 * failures + 1)")
STRETCH_MONITORS_FORMULA = Formula("monitors")
MEMBERSHIP_TIME_FORMULA = "factor * (token + max(nodes - 2, 0) * coefficient)"


def new_membership_seconds(members: int, coefficient_rule: str, rules: Rulebook) -> Fraction:
    """Return the time Corosync needs to form a new membership with the given token coefficient rule [s]."""
    token_timeout = rules("cluster.token_s") + max(members - 2, 0) * rules(coefficient_rule)
    return rules("cluster.reform_factor") * token_timeout


def needs_qdevice(nodes: int) -> bool:
    """Return whether a cluster gets a QDevice: only with an even node count, where it adds one vote.

    With an odd count it would hold all votes but one and become a single point of failure.

    References
    ----------
    Proxmox VE Administration Guide, Cluster Manager, Corosync External Vote Support.
    """
    return nodes > 1 and nodes % 2 == 0


def has_qdevice_vote(cluster: ClusterConfiguration) -> bool:
    """Return whether a cluster needs a QDevice host; a tie-breaker or a third room takes its place."""
    return needs_qdevice(cluster.nodes) and cluster.topology is not Topology.STRETCH_CEPH and cluster.rooms <= 2


def min_cluster_nodes(failures: int, rules: Rulebook) -> int:
    """Return the fewest nodes of a cluster that keep a majority after ``failures``, and at least three.

    An even count has a QDevice, so 2·failures nodes are enough.

    Examples
    --------
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> [min_cluster_nodes(failures, bundled_rulebook()) for failures in (0, 1, 2, 3)]
    [3, 3, 4, 6]
    """
    return max(rules.whole("cluster.nodes_minimum"), 2 * failures)


def required_monitors(shape: Shape) -> BoundFormula | None:
    """Return how many Ceph monitors keep a majority after the planned failures; None without local Ceph.

    Every lost node is assumed to run a monitor. A stretch cluster has the same number at both sites.

    References
    ----------
    Proxmox VE Administration Guide, Deploy Hyper-Converged Ceph Cluster, Ceph Monitor; Ceph documentation, Stretch
    Clusters.
    """
    if shape.storage is not StorageKind.CEPH:
        return None
    if shape.tie_breaker:
        return BoundFormula(STRETCH_MONITORS_FORMULA, monitors="cluster.stretch_monitors")
    failures = shape.failures - shape.rack_failures
    return BoundFormula(MONITORS_FORMULA, {"failures": (failures, "nodes")}, least="ceph.monitors")


def calculate_quorum(shape: Shape, ledger: Ledger) -> Quorum:
    """Count the votes of a cluster: one for each node, and one for the QDevice or the tie-breaker.

    Returns
    -------
    Quorum
        ``node_failures_tolerated`` assumes that the QDevice is reachable.
    """
    # A distant tie-breaker is no node: it votes as a QDevice.
    has_qdevice = shape.qdevice or shape.far_tie_breaker
    qdevice_votes = 1 if has_qdevice else 0
    tie_breaker_votes = 1 if shape.tie_breaker and not shape.far_tie_breaker else 0
    votes = ledger.record_figure(
        "quorum.votes",
        Text("Votes"),
        "nodes + qdevice + tie_breaker",
        "votes",
        {
            "nodes": (shape.nodes, "votes"),
            "qdevice": (qdevice_votes, "votes"),
            "tie_breaker": (tie_breaker_votes, "votes"),
        },
    )
    needed = ledger.record_figure(
        "quorum.needed", Text("Votes required"), "floor(votes / 2) + 1", "votes", {"votes": votes}
    )
    tolerated = ledger.record_figure(
        "quorum.node_failures_tolerated",
        Text("Node failures tolerated with quorum"),
        "votes - needed",
        "nodes",
        {"votes": votes, "needed": needed},
    )
    without_witness = ledger.record_figure(
        "quorum.node_failures_without_witness",
        Text("Node failures tolerated with quorum, without the external vote"),
        "max(votes - outside - needed, 0)",
        "nodes",
        {"votes": votes, "outside": (qdevice_votes + tie_breaker_votes, "votes"), "needed": needed},
    )
    membership_time = _record_membership_time(shape.corosync_members, ledger)
    monitor_amount = required_monitors(shape)
    monitor_count = None
    if monitor_amount is not None:
        monitor_count = ledger.record_amount("quorum.monitors", Text("Ceph monitors"), monitor_amount, "monitors")
    return Quorum(
        votes=votes,
        needed=needed,
        node_failures_tolerated=tolerated,
        qdevice=has_qdevice,
        tie_breaker=shape.tie_breaker,
        node_failures_without_witness=without_witness,
        reform_seconds=membership_time,
        monitors=monitor_count,
    )


def _record_membership_time(members: int, ledger: Ledger) -> Fraction | None:
    """Return the time Corosync needs to agree on the remaining members [s]; None for a single node.

    References
    ----------
    Proxmox VE source, pve-cluster, commit a7b1c76 (F. Weber): 2.2 times the token time, which grows with the nodes.
    """
    if members == 1:
        return None
    return ledger.record_fraction(
        "quorum.reform_seconds",
        Text("Time for the remaining nodes to form the new membership"),
        MEMBERSHIP_TIME_FORMULA,
        "s",
        {"nodes": (members, "nodes")},
        factor="cluster.reform_factor",
        token="cluster.token_s",
        coefficient="cluster.token_coefficient_s",
    )
