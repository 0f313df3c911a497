"""Note what a draft shows, and tell whether a design has other hardware."""

from __future__ import annotations

from collections import Counter

from wizard.engine.requirements.held_trade_offs import trade_offs_apply
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import NO_REQUIREMENTS, is_unchanged_since_sent
from wizard.model.inputs.shown_design import ShownDesign
from wizard.model.parts.catalogue import Subscription
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, components_of
from wizard.model.results.assessment import Assessment
from wizard.model.sales.lost_prices import main_kind
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware
from wizard.project.trade_offs import with_shown_trade_offs


def record_design(project: Project, assessment: Assessment) -> ShownDesign | None:
    """Return the record of what a draft shows. A sent revision needs none, because it stores its result."""
    design = assessment.chosen
    if design is None or is_unchanged_since_sent(project):
        return None
    reveals_cost = any(line.at_cost for line in design.bill)
    record = ShownDesign(
        date=assessment.priced_on,
        total_net=None if reveals_cost else assessment.offer_total_net,
        currency=assessment.currency,
        configuration=offered_hardware(design),
        concessions=with_shown_trade_offs(project, assessment).budget.concessions,
    )
    return record.with_trade_offs(budget_trade_offs_of(design))


def keeps_record(before: Project, edited: Project) -> bool:
    """Return whether an edit keeps a draft's hardware, because it changes no requirement: a name or a discount, say."""
    return edited.model_copy(update={name: getattr(before, name) for name in NO_REQUIREMENTS}) == before


def with_recorded_trade_offs(project: Project, shown: ShownDesign | None) -> Project:
    """Return the project with the trade-offs of its record, unless its budget has been converted since."""
    if shown is None or shown.concessions is None:
        return project
    if not trade_offs_apply(shown.concessions, project, project_rules(project)):
        return project
    return project.with_trade_offs(shown.concessions)


def has_recorded_hardware(assessment: Assessment | None, shown: ShownDesign) -> bool:
    """Return whether the offered design has the recorded topologies, main parts and subscription levels."""
    design = None if assessment is None else assessment.chosen
    if design is None:
        return False
    hardware = offered_hardware(design)
    return hardware == shown.configuration or _outline(hardware) == _outline(shown.configuration)


def _outline(hardware: Configuration) -> object:
    clusters = {cluster.key: _cluster_outline(cluster) for cluster in hardware.clusters}
    if hardware.backup is None:
        return clusters
    return clusters, hardware.backup.server_count, _main_parts(hardware.backup)


def _cluster_outline(cluster: ClusterConfiguration) -> object:
    method = None if cluster.replication is None else cluster.replication.method
    return cluster.topology, cluster.nodes, method, _main_parts(cluster)


def _main_parts(machines: object) -> Counter[str]:
    """Count the parts by class, so that the seller's product counts as the example part that it stands for."""
    counts = Counter[str]()
    for component in components_of(machines):
        part = component.part
        if main_kind(part) is not None or isinstance(part, Subscription):
            counts[part.class_id or part.id] += component.count
    return counts
