"""The wording of the verdict on existing servers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.existing_servers.verdict_assumptions import check_host_datastores, datastore_condition
from wizard.engine.gpu.refusals import GPU_RULE
from wizard.engine.requirements.grown_demand import project_demand
from wizard.engine.topologies.preconditions import expansion_bytes
from wizard.engine.upgrade_search.plan import ExtensionPlan
from wizard.engine.upgrade_search.rebuild import rebuild_reason
from wizard.engine.upgrade_search.search import ExtensionSearch
from wizard.engine.violations.capacity import describe_shortfall, required_capacity
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.parts.topology import Topology
from wizard.model.results.existing import TopologyTrial, has_ended
from wizard.model.values.text import Text


def verdict_texts(plan: ExtensionPlan, months: int, until: date | None) -> tuple[Text, Text]:
    """Return the headline of the verdict and its reasons."""
    reasons = [*_verdict_reasons(plan), *_explain_cpu_load(plan), *_explain_storage_shortfall(plan)]
    if plan.needs_rebuild:
        reasons.insert(0, rebuild_reason(plan.existing, plan.cluster.shape.topology))
    if has_ended(until, plan.context.on):
        answer = Text("No longer: at the planned growth, only until {day:month}", day=until)
    elif months >= 0:
        answer = Text("Yes") if until is None else Text("Yes, until {day:month}", day=until)
    elif short_today := [amount for _, amount in describe_shortfall(plan.today().shortfall)]:
        answer = Text("No, short of {what}", what=join_texts(short_today))
        if stopped := _deciding_stopped_vms(plan, years=0):
            text = Text("{no}, because {n:powered-off VM counts|powered-off VMs count} as running")
            answer = text.filled(no=answer, n=stopped)
    else:
        answer = Text("No, not as they are")
    if stopped := _deciding_stopped_vms(plan, plan.context.answers.years):
        text = Text("Cores and memory suffice if only the disks of {n:powered-off VM|powered-off VMs} are kept.")
        reasons.append(text.filled(n=stopped))
    if (condition := datastore_condition(plan)) is not None and condition.warning is not None:
        reasons.append(condition.warning.text)
    reasons += [finding.text for finding in check_host_datastores(plan)]
    return answer, join_texts(reasons, " ")


def _deciding_stopped_vms(plan: ExtensionPlan, years: int) -> int:
    """Return the number of powered-off VMs if nothing would be short after some years without them, else 0."""
    context = plan.context
    stopped = sum(group.count for group in context.answers.groups if group.stopped and not group.disks_only)
    if not stopped or not (plan.shortfall.cores or plan.shortfall.memory_bytes):
        return 0
    groups = tuple(
        group.model_copy(update={"disks_only": True}) if group.stopped else group for group in context.answers.groups
    )
    answers = replace(context.answers.with_groups(groups, context.rules), years=years)
    without = replace(context, answers=answers, demand=project_demand(answers, Ledger(context.rules)))
    is_still_short = any(describe_shortfall(replace(plan, context=without).shortfall))
    return 0 if is_still_short else stopped


def _explain_cpu_load(plan: ExtensionPlan) -> Iterator[Text]:
    """Yield whether the vCPUs or the measured load cause a shortfall in cores."""
    context = plan.context
    if not plan.shortfall.cores or (load := context.demand.load_cores) is None:
        return
    is_slow = any(context.core_share(group.cpu_name, group.core_share) < group.core_share for group in plan.kept)
    if is_slow or load * context.demand.vcpus_per_core >= context.answers.guests.vcpus:
        yield Text("The measured CPU load with its headroom decides the cores.")
    elif context.answers.reserve_percent is None:
        yield Text("The allocated vCPUs decide the cores, not the measured load.")


def _explain_storage_shortfall(plan: ExtensionPlan) -> Iterator[Text]:
    """Yield notes on thin provisioning or other data that explain a storage shortfall."""
    if not plan.shortfall.usable_bytes:
        return
    today = plan.today()
    used = plan.existing.storage_used
    disks = today.context.demand.disk_bytes
    if used is not None and disks - used >= (today.shortfall.usable_bytes or plan.shortfall.usable_bytes):
        text = Text("VM disks are counted at their full size of {disks:size}; {used:size} is currently in use.")
        yield text.filled(disks=disks, used=used)
    if plan.cluster.shape.storage is not StorageKind.EXTERNAL:
        return
    for system in plan.existing.storage:
        if system.other_data:
            text = Text(
                "Other data takes up {other:size} of the storage system’s {size:size}. If this is additional VM "
                "disks, add them to the VMs."
            )
            yield text.filled(size=system.usable, other=system.other_data)


def _verdict_reasons(plan: ExtensionPlan) -> list[Text]:
    reasons = [violation.text for violation in plan.violations()]
    if not reasons:
        explanation = Text("Their cores and memory are sufficient for the planning period.")
        if failures := max(required_capacity(plan.cluster, plan.context)):
            explanation = Text(
                "Their cores and memory are sufficient for the planning period, even with {n:server|servers} down.",
                n=failures,
            )
        array = plan.cluster.external
        if array is not None and (missing := expansion_bytes(array, plan.context)):
            text = Text("The servers have enough cores and memory, but the storage system needs {size:size} more.")
            explanation = text.filled(size=missing)
        return [explanation]
    shortfalls = [amount for _, amount in describe_shortfall(plan.shortfall)]
    if shortfalls:
        summary = Text("By the end of the planning period, the unchanged servers would lack {what}.")
        if max(required_capacity(plan.cluster, plan.context)):
            summary = Text(
                "By the end of the planning period, the unchanged servers would lack {what} to run the VMs after a "
                "failure."
            )
        if not plan.context.answers.grows:
            summary = Text("This applies to the current VMs, without growth.")
            if max(required_capacity(plan.cluster, plan.context)):
                summary = Text("This applies to the current VMs, allowing for the planned failure but not for growth.")
        reasons[: len(shortfalls)] = [summary.filled(what=join_with_and(shortfalls))]
    return reasons


def explain_no_topology(search: ExtensionSearch, tried: Sequence[TopologyTrial]) -> tuple[Text, Text]:
    """Return the headline and reason for servers that cannot form any suitable topology."""
    answers = search.context.answers
    server_count = search.server_count
    first_plans = (next(search.initial_plans(kind), None) for kind in search.topology_kinds)
    plan = min(filter(None, first_plans), key=lambda plan: plan.new_node_count, default=None)
    if plan is not None:
        servers = Text("Meeting the requirements takes at least {n:more server|more servers}.", n=plan.new_node_count)
        # More servers do not mend missing graphics cards.
        gpu_texts = [violation.text for violation in plan.violations() if violation.rule == GPU_RULE]
        explanation = join_texts([servers, *gpu_texts], " ")
    elif server_count > answers.nodes_maximum:
        explanation = Text(
            "Clusters are planned with up to {n:node|nodes}: assess each cluster in a separate project.",
            n=answers.nodes_maximum,
        )
    else:
        preferred = Topology.STRETCH_CEPH if answers.survive_site_loss else Topology.HCI_CEPH
        preferred_first = sorted(tried, key=lambda trial: trial.id is not preferred)
        first_reasons = (trial.reasons[0].text for trial in preferred_first if trial.reasons)
        explanation = next(first_reasons, Text("They cannot form the topology specified in the project."))
    return Text("No, not as they are"), explanation
