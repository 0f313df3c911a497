"""Warnings that a purchase can resolve, and the answer changes to try for each; a sizing verifies them."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from datetime import timedelta

from wizard.engine.demand.defaults import resolve
from wizard.flow.project.answers import changed
from wizard.model.offer import Offer
from wizard.model.project import Project, Topology
from wizard.model.remedy import RemedyKey
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text
from wizard.model.units import count
from wizard.persistence.rulebook import bundled_rulebook

Asked = Mapping[str, object]
"""New answers by field path; None clears an answer."""


@dataclass(frozen=True, slots=True)
class Cure:
    """A remedy to try against the findings of some rules; it must resolve the first of them that the offer has."""

    key: RemedyKey
    title: Text
    effect: Text
    rules: tuple[str, ...]
    ways: Callable[[Offer], Iterator[Asked]]


def _rules(project: Project) -> Rulebook:
    return bundled_rulebook().with_changes(project.rules)


def _more_nodes(offer: Offer) -> Asked:
    """Remove the node limit if the design has reached it."""
    reached = offer.project.preferences.max_nodes_per_site == _nodes(offer)
    return {"preferences.max_nodes_per_site": None} if reached else {}


def _nodes(offer: Offer) -> int:
    return max((one.count for one in offer.sized.nodes if one.role == "compute"), default=0)


def _backup(offer: Offer) -> Iterator[Asked]:
    if offer.sized.backup is None:
        yield {"backup.wanted": True}


def _drives(offer: Offer) -> Iterator[Asked]:
    yield {"availability.disk_failures": 1, "preferences.topology": None}


def _failover(offer: Offer) -> Iterator[Asked]:
    if offer.extension is None and offer.design.compute.failures_tolerated:
        return
    project = offer.project
    stated = project.availability and project.availability.rpo_minutes
    yield {
        "availability.ha": True,
        "availability.node_failures": 1,
        # With no RPO, HA would imply zero data loss, far more than a customer without HA has asked for.
        "availability.rpo_minutes": _rules(project)("replication.interval_default") if stated is None else stated,
        "workload.groups": tuple(changed(one, ha=None) if one.ha is False else one for one in project.workload.groups),
        "preferences.topology": None,
        "preferences.nodes_per_site": None,
        **_more_nodes(offer),
    }


def _offsite(offer: Offer) -> Iterator[Asked]:
    yield {"backup.offsite": "hosted"}
    yield {"backup.offsite": "one-way"}


def _offline(offer: Offer) -> Iterator[Asked]:
    yield {"backup.removable": True}
    yield {"backup.tape": True}


def _history(offer: Offer) -> Iterator[Asked]:
    rules = _rules(offer.project)
    # the newest weekly backup may be from today
    weeks = count(rules("backup.oldest_days") / timedelta(weeks=1).days) + 1
    yield {"backup.keep": changed(resolve(offer.project, rules).keep, weekly=weeks)}


def _restore(offer: Offer) -> Iterator[Asked]:
    # An extra NIC can make fewer, larger nodes cheaper; a faster restore must not cost the cluster a node.
    cluster = offer.extension is None and not offer.design.per_site and _nodes(offer) > 2
    yield {"backup.own_network": True, **({"preferences.nodes_per_site": _nodes(offer)} if cluster else {})}


def _healing(offer: Offer) -> Iterator[Asked]:
    if offer.extension is not None:
        yield {"existing.way": "nodes"}
        return
    more = {"preferences.nodes_per_site": _nodes(offer) + 1, **_more_nodes(offer)}
    yield {**more, "preferences.topology": offer.topology}
    if offer.topology is Topology.HCI_CEPH_MESH:
        yield {**more, "preferences.topology": Topology.HCI_CEPH}


def _switches(offer: Offer) -> Iterator[Asked]:
    yield {"preferences.topology": Topology.HCI_CEPH}


CURES = (
    Cure(
        "backup",
        Text("Daily backup"),
        Text("Deleted or damaged data can be restored."),
        ("recovery.backup_interval_minutes", "backup.copies"),
        _backup,
    ),
    Cure(
        "drives",
        Text("Redundant drives"),
        Text("A drive can fail without interrupting your work."),
        ("default.disk_failures",),
        _drives,
    ),
    Cure(
        "failover",
        Text("Failover cluster"),
        Text("If a server fails, your applications restart automatically on another one."),
        ("default.node_failures",),
        _failover,
    ),
    Cure(
        "offsite",
        Text("Second, off-site backup"),
        Text("Your data survives a fire or theft."),
        ("backup.offsite_copies",),
        _offsite,
    ),
    Cure(
        "offline",
        Text("Offline backup"),
        Text("Neither intruders nor ransomware can reach a copy kept in a safe."),
        ("backup.offline_copies", "backup.media_kinds"),
        _offline,
    ),
    Cure(
        "history",
        Text("Longer backup retention"),
        Text("Damage that goes unnoticed for weeks can still be undone."),
        ("backup.oldest_days",),
        _history,
    ),
    Cure(
        "restore",
        Text("Separate backup network"),
        Text("Your data is restored sooner, and backups no longer slow down your application network."),
        ("backup.link_share",),
        _restore,
    ),
    Cure(
        "healing",
        Text("Self-healing storage"),
        Text("With more servers, the replicas on a failed server are rebuilt without waiting for its repair."),
        ("ceph.capacity.spare_hosts", "cluster.stretch_heal_nodes_per_site"),
        _healing,
    ),
    Cure(
        "switches",
        Text("Switches between the servers"),
        Text("More servers can be added without recabling the others."),
        ("cluster.mesh_nodes_recommended",),
        _switches,
    ),
)
"""Ordered by severity, most severe first."""
