"""What the offered design achieves if a site is lost, in one line."""

from __future__ import annotations

from wizard.documents.offer.plain_language import describe_lost_work, describe_uncovered_vms
from wizard.flow.project.site_layout import site_layout, site_names
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.parts.standby import REPLICATION_LABELS, Standby
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.design import Design
from wizard.model.results.findings import Reason
from wizard.model.results.site_loss import describe_either_room, site_failovers
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text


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


def describe_layout_result(project: Project, assessment: Assessment) -> tuple[Text | None, bool]:
    """Return what the loss of a site means or why nothing fits, and whether it fits."""
    design = assessment.chosen
    if design is None or design.missed_requirements:
        reasons = _layout_reasons(project, assessment)
        if design is None:
            return join_texts([reason.text for reason in reasons] or (assessment.recommendation,), "\n"), False
        # The missed requirement already names a latency that is too high.
        further = [reason.text for reason in reasons if not reason.rule.startswith("cluster.latency_")]
        return join_texts((*design.missed_requirements, *further), "\n"), False
    if design.blockers:
        return design.blockers[0].text, False
    sentences = []
    for failover in site_failovers(design)[:1]:
        if failover.rpo_minutes is not None and failover.rto_minutes is not None:
            outage = approximate_duration(failover.rto_minutes)
            site = describe_either_room(failover.rooms) if failover.rooms else Text("a site")
            sentences.append(Text("If {site} is lost, work resumes after {time}.", site=site, time=outage))
            sentences.append(describe_lost_work(failover.rpo_minutes))
            if not failover.is_automatic:
                sentences += describe_uncovered_vms(design)
    if design.standby is not None and design.standby.links:
        sentences.append(_describe_line(design, design.standby))
    return join_texts(sentences, " ") if sentences else None, True


def _describe_line(design: Design, standby: Standby) -> Text:
    """Return the bandwidth that the standby site needs, for the copy of the backups too."""
    backup_mbps = 0
    for location in design.locations:
        if location.role == "standby":
            backup_mbps += sum(link.mbps_needed or 0 for link in location.links if link.purpose == "backup")
    total = standby.total_mbps_needed + backup_mbps
    if not backup_mbps:
        return Text("The standby site needs {mbps:number} Mbit/s.", mbps=total)
    text = Text("The standby site needs {mbps:number} Mbit/s, {backup:number} of them for backups.")
    return text.filled(mbps=total, backup=backup_mbps)


def layout_obstacle(change: PricedChange) -> Text | None:
    """Return why the layout that a change chooses cannot be built, if that is so."""
    assessment = change.assessment
    if assessment is None:
        return change.obstacle
    design = assessment.chosen
    # Where no cluster can span the sites, the search falls back on another layout, whose price would mislead.
    is_other_layout = False
    if design is not None and site_layout(change.project) == "rooms":
        is_other_layout = not any(cluster.rooms > 1 for cluster in design.configuration.clusters)
    if design is None or is_other_layout:
        reasons = _layout_reasons(change.project, assessment)
        if reasons:
            return reasons[0].text
    return change.obstacle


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
