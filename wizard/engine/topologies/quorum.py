"""Cluster quorum: votes, Ceph monitors and tolerated failures."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.demand.formula import Amount, Formula
from wizard.engine.demand.ledger import Ledger
from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.model.assessment import Quorum
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text

MONITORS = Formula("max(least, 2 * failures + 1)")
STRETCH_MONITORS = Formula("monitors")
REFORM = "factor * (token + max(nodes - 2, 0) * coefficient)"


def reform_seconds(members: int, coefficient: str, rules: Rulebook) -> Fraction:
    """Return the time Corosync needs to form a new membership with the given token coefficient rule [s]."""
    grown = rules("cluster.token_s") + max(members - 2, 0) * rules(coefficient)
    return rules("cluster.reform_factor") * grown


def wants_qdevice(nodes: int) -> bool:
    """Return whether a cluster gets a QDevice: only with an even node count, where it adds one vote.

    With an odd count it would hold all votes but one and become a single point of failure.

    References
    ----------
    Proxmox VE Administration Guide, Cluster Manager, Corosync External Vote Support.
    """
    return nodes > 1 and nodes % 2 == 0


def fewest_nodes(failures: int, rules: Rulebook) -> int:
    """Return the fewest nodes of a cluster that keep a majority after ``failures``, and at least three.

    An even count has a QDevice, so 2·failures nodes are enough.

    Examples
    --------
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> [fewest_nodes(failures, bundled_rulebook()) for failures in (0, 1, 2, 3)]
    [3, 3, 4, 6]
    """
    return max(rules.whole("cluster.nodes_minimum"), 2 * failures)


def monitors(shape: Shape) -> Amount | None:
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
        return Amount(STRETCH_MONITORS, monitors="cluster.stretch_monitors")
    return Amount(MONITORS, {"failures": (shape.failures - shape.rack_failures, "nodes")}, least="ceph.monitors")


def quorum(shape: Shape, ledger: Ledger) -> Quorum:
    """Count the votes of a cluster: one for each node, and one for the QDevice or the tie-breaker.

    Returns
    -------
    Quorum
        ``node_failures_tolerated`` assumes that the QDevice is reachable.
    """
    nodes, tie_breaker = shape.nodes, shape.tie_breaker and not shape.far_tie_breaker
    qdevice = shape.qdevice or shape.far_tie_breaker
    votes = ledger.figure(
        "quorum.votes",
        Text("Votes"),
        "nodes + qdevice + tie_breaker",
        "votes",
        {"nodes": (nodes, "votes"), "qdevice": (int(qdevice), "votes"), "tie_breaker": (int(tie_breaker), "votes")},
    )
    needed = ledger.figure("quorum.needed", Text("Votes required"), "floor(votes / 2) + 1", "votes", {"votes": votes})
    tolerated = ledger.figure(
        "quorum.node_failures_tolerated",
        Text("Node failures tolerated with quorum"),
        "votes - needed",
        "nodes",
        {"votes": votes, "needed": needed},
    )
    alone = ledger.figure(
        "quorum.node_failures_without_witness",
        Text("Node failures tolerated with quorum, without the external vote"),
        "max(votes - outside - needed, 0)",
        "nodes",
        {"votes": votes, "outside": (int(qdevice) + int(tie_breaker), "votes"), "needed": needed},
    )
    reform = _reform(shape.members, ledger)
    ceph = monitors(shape)
    watching = None if ceph is None else ledger.amount("quorum.monitors", Text("Ceph monitors"), ceph, "monitors")
    return Quorum(votes, needed, tolerated, qdevice, shape.tie_breaker, alone, reform, watching)


def _reform(members: int, ledger: Ledger) -> Fraction | None:
    """Return the time Corosync needs to agree on the remaining members [s]; None for a single node.

    References
    ----------
    Proxmox VE source, pve-cluster, commit a7b1c76 (F. Weber): 2.2 times the token time, which grows with the nodes.
    """
    if members == 1:
        return None
    return ledger.exact(
        "quorum.reform_seconds",
        Text("Time for the remaining nodes to form the new membership"),
        REFORM,
        "s",
        {"nodes": (members, "nodes")},
        factor="cluster.reform_factor",
        token="cluster.token_s",
        coefficient="cluster.token_coefficient_s",
    )
