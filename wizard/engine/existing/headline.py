"""The wording of the verdict on existing servers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from itertools import islice

from wizard.engine.extension.plan import ExtensionPlan
from wizard.engine.extension.rebuild import rebuild_reason
from wizard.engine.extension.search import ExtensionSearch
from wizard.engine.topologies.spec import StorageKind
from wizard.engine.violations.capacity import describe_shortfall, required_capacity
from wizard.model.existing import TopologyTrial, has_ended
from wizard.model.names import join_texts
from wizard.model.project import Topology
from wizard.model.text import Text


def verdict_texts(plan: ExtensionPlan, months: int, until: date | None) -> tuple[Text, Text]:
    """Return the headline of the verdict and its reasons."""
    reasons = [*_verdict_reasons(plan), *_explain_storage_shortfall(plan)]
    if plan.needs_rebuild:
        reasons.insert(0, rebuild_reason(plan.existing, plan.cluster.shape.topology))
    if has_ended(until, plan.context.on):
        answer = Text("No longer: at the planned growth, only until {day:month}", day=until)
    elif months >= 0:
        answer = Text("Yes") if until is None else Text("Yes, until {day:month}", day=until)
    elif short_today := [amount for _, amount in describe_shortfall(plan.today().shortfall)]:
        answer = Text("No, short of {what}", what=join_texts(short_today))
    else:
        answer = Text("No, not as they are")
    return answer, join_texts(reasons, " ")


def _explain_storage_shortfall(plan: ExtensionPlan) -> Iterator[Text]:
    """Yield notes on thin provisioning or other data that explain a storage shortfall."""
    if not plan.shortfall.usable_bytes:
        return
    today = plan.today()
    used, disks = plan.existing.storage_used, today.context.demand.disk_bytes
    if used is not None and disks - used >= (today.shortfall.usable_bytes or plan.shortfall.usable_bytes):
        text = Text("VM disks are counted at their full size of {disks:size}; {used:size} is currently in use.")
        yield text.filled(disks=disks, used=used)
    for system in plan.existing.storage if plan.cluster.shape.storage is StorageKind.EXTERNAL else ():
        if system.other_data:
            text = Text(
                "Other data takes up {other:size} of the storage system’s {size:size}. If this is additional VM "
                "disks, add them to the VMs."
            )
            yield text.filled(size=system.usable, other=system.other_data)


def _verdict_reasons(plan: ExtensionPlan) -> list[Text]:
    reasons = [violation.text for violation in plan.violations()]
    if not reasons:
        explanation = Text("They can run all VMs until the end of the planning period.")
        if failures := max(required_capacity(plan.cluster, plan.context)):
            explanation = Text(
                "They can run the VMs until the end of the planning period, even with {n:server|servers} down.",
                n=failures,
            )
        return [explanation]
    shortfalls = [amount for _, amount in describe_shortfall(plan.shortfall)]
    if shortfalls:
        summary = Text("At the end of the planning period, they are short of {what}.")
        if max(required_capacity(plan.cluster, plan.context)):
            summary = Text(
                "At the end of the planning period, allowing for the planned failure, they are short of {what}."
            )
        if not plan.context.answers.growth:
            summary = Text("This applies to the current VMs, without growth.")
            if max(required_capacity(plan.cluster, plan.context)):
                summary = Text("This applies to the current VMs, allowing for the planned failure but not for growth.")
        reasons[: len(shortfalls)] = [summary.filled(what=join_texts(shortfalls))]
    return reasons


def explain_no_topology(search: ExtensionSearch, tried: Sequence[TopologyTrial]) -> tuple[Text, Text]:
    """Return the headline and reason for servers that cannot form any suitable topology."""
    answers, server_count = search.context.answers, search.server_count
    servers_needed = min(
        (plan.new_node_count for kind in search.topology_kinds for plan in islice(search.initial_plans(kind), 1)),
        default=None,
    )
    if servers_needed is not None:
        explanation = Text("Meeting the requirements takes at least {n:more server|more servers}.", n=servers_needed)
    elif server_count > answers.nodes_maximum:
        explanation = Text(
            "Clusters are planned with up to {n:node|nodes}: assess each cluster in a separate project.",
            n=answers.nodes_maximum,
        )
    else:
        preferred = Topology.STRETCH_CEPH if answers.survive_site_loss else Topology.HCI_CEPH
        reasons = [
            reason.text
            for result in sorted(tried, key=lambda result: result.id is not preferred)
            for reason in result.reasons
        ]
        explanation = next(iter(reasons), Text("They cannot form the topology specified in the project."))
    return Text("No, not as they are"), explanation
