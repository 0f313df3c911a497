"""What the offered design achieves if a site is lost, in one line."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.parts.standby import REPLICATION_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.design import Design
from wizard.model.results.findings import Reason
from wizard.model.results.site_loss import describe_either_room, site_failovers
from wizard.model.values.text import Text
from wizard.project.site_layout import site_layout, site_names


def describe_site_recovery(design: Design) -> Text | None:
    """Return the data loss and recovery time after the loss of a site, if another site takes over."""
    texts: list[Text] = []
    for failover in (failover for failover in site_failovers(design) if failover.rpo_minutes is not None):
        text = Text("If {site} is lost: data loss up to {rpo:minutes}, VMs run again within {rto:minutes}.")
        if failover.rpo_minutes == 0:
            text = Text("If {site} is lost: no data loss, VMs run again within {rto:minutes}.")
        site = describe_either_room(failover.rooms) if failover.rooms else Text("a site")
        if texts:
            text = Text(
                "With failover to the standby site: data loss up to {rpo:minutes}, VMs run again within {rto:minutes}."
            )
        texts.append(text.filled(site=site, rpo=failover.rpo_minutes, rto=failover.rto_minutes))
    return join_texts(texts, " ") if texts else None


def describe_standby(design: Design) -> Text | None:
    """Return the standby site with its method, data loss and recovery time."""
    if (standby := design.standby) is None:
        return None
    text = Text("Standby at {site}: {method}, manual failover.")
    if standby.site is None:
        text = Text("{method}, manual failover.")
    method = text.filled(site=standby.site, method=REPLICATION_LABELS[standby.method])
    return join_texts(filter(None, (method, describe_site_recovery(design))), " ")


def describe_layout_problems(project: Project, assessment: Assessment) -> Text | None:
    """Return why nothing fits, or which requirements the design misses."""
    design = assessment.chosen
    if design is None or design.missed_requirements:
        reasons = _layout_reasons(project, assessment)
        if design is None:
            return join_texts([reason.text for reason in reasons] or (assessment.recommendation,), "\n")
        # The missed requirement already names a latency that is too high.
        further = [reason.text for reason in reasons if not reason.rule.startswith("cluster.latency_")]
        return join_texts((*design.missed_requirements, *further), "\n")
    return design.blockers[0].text if design.blockers else None


def layout_obstacle(change: PricedChange, *, is_mirror: bool = False) -> Text | None:
    """Return why the layout that a change chooses cannot be built, with a mirror or else from backups."""
    assessment = change.assessment
    if assessment is None:
        return change.obstacle
    design = assessment.chosen
    # Where no cluster can span the sites, the search falls back on another layout, whose price would mislead.
    is_other_layout = False
    if design is not None and site_layout(change.project) == "rooms":
        is_other_layout = not any(cluster.rooms > 1 for cluster in design.configuration.clusters)
    if change.design is None or is_other_layout:
        reasons = _layout_reasons(change.project, assessment)
        if reasons:
            return _reason_for_method(reasons, is_mirror=is_mirror)
    return change.obstacle


def _reason_for_method(reasons: Sequence[Reason], *, is_mirror: bool) -> Text:
    """Return the reason against the wanted kind of copy; there is one for each method."""
    labels = [label for method, label in REPLICATION_LABELS.items() if (method != "backup-sync") == is_mirror]
    matching = [reason for reason in reasons if any(value in labels for _, value in reason.text.values)]
    if not matching:
        return reasons[0].text
    # A method for another kind of storage is no news while one for this kind has a reason of its own.
    reason = min(matching, key=lambda reason: reason.rule in ("fleet.failover", "standby.zsync_guests"))
    return next(value for _, value in reason.text.values if isinstance(value, Text) and value not in labels)


def _layout_reasons(project: Project, assessment: Assessment) -> tuple[Reason, ...]:
    """Return why the topology that is typical of the project's layout is excluded."""
    layout = site_layout(project)
    if layout == "single":
        return ()
    # Beside fixed hardware, no topology may have been judged.
    reasons = {judged.id: judged.reasons for judged in assessment.topologies}
    if layout != "rooms":
        return reasons.get(Topology.FLEET, ())
    topology = Topology.STRETCH_CEPH if len(site_names(project, "data")) == 2 else Topology.HCI_CEPH
    if site_names(project, "branch", "standby") or any(group.cluster for group in project.workload.groups):
        topology = Topology.FLEET  # The cluster across the rooms is one of several.
    return reasons.get(topology, ())[:1]
