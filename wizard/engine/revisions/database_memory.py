"""Tell the seller where it matters that releases up to 0.12.0 took memory from databases.

They did so if a project was sized as used without ``workload.shrink_memory``. A draft now gives that memory back,
and a sent revision keeps the sizes that it offered.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from wizard.engine.evaluation.checks import sort_by_severity
from wizard.engine.requirements.context import build_finding
from wizard.engine.requirements.usage_sizing import (
    has_shrunk_databases,
    leaves_shrinking_open,
    may_shrink,
    memory_as_used,
    usage_reserve,
)
from wizard.model.inputs.project import Revision
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.inputs.workload import Workload
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer
from wizard.model.results.design import Design
from wizard.model.values.judgement import Level
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

MOVED_TOTAL_KEY: Final = "default.reserve_percent/databases"


def describe_shrunk_databases(sent: Revision, rules: Rulebook) -> Text | None:
    """Return a warning for the seller if a revision offered its databases less memory than they have today."""
    if not has_shrunk_databases(sent):
        return None
    workload = with_site_settings_in_groups(sent.asked).workload
    pairs = zip(workload.groups, _with_shrunk_databases(workload, rules).groups, strict=True)
    changed = [(today, offered) for today, offered in pairs if offered.memory < today.memory]
    if not changed:
        return None
    return Text(
        "Revision {label} gives {n:database or other VM that needs all its memory|databases or other VMs that need "
        "all their memory} only {offered:size} instead of {today:size}. The revision and its handover keep these "
        "sizes. To offer the full memory, size the project again and send a new revision.",
        label=sent.label,
        n=sum(today.count for today, _ in changed),
        offered=sum(offered.count * offered.memory for _, offered in changed),
        today=sum(today.count * today.memory for today, _ in changed),
    )


def with_moved_total_warning(pricer: ChangePricer, rules: Rulebook) -> Assessment:
    """Return the assessment with a warning for the seller if the databases' full memory changes the total."""
    project = pricer.project
    assessment = pricer.assessment
    chosen = assessment.chosen
    if chosen is None or not leaves_shrinking_open(project.workload) or is_unchanged_since_sent(project):
        return assessment
    shrunk = _with_shrunk_databases(project.workload, rules)
    if shrunk == project.workload:
        return assessment
    earlier = project.model_copy(update={"workload": shrunk})
    earlier_total = pricer.price(Change.to(earlier, "shrunk-databases", Text("Give VMs less memory"))).total_net
    if earlier_total in (None, assessment.offer_total_net):
        return assessment
    text = Text(
        "Databases and other VMs that need all their memory keep it, although earlier versions reduced it in this "
        "project. This changes the total from {before:estimate} to {now:estimate} {currency}.",
        before=earlier_total,
        now=assessment.offer_total_net,
        currency=assessment.currency,
    )
    warning = replace(build_finding(Level.WARNING, MOVED_TOTAL_KEY, text, rules), seller_only=True)

    def with_warning(design: Design) -> Design:
        if design is not chosen:
            return design
        return replace(design, findings=sort_by_severity((warning, *design.findings)))

    return assessment.with_designs(with_warning)


def _with_shrunk_databases(workload: Workload, rules: Rulebook) -> Workload:
    """Return the workload in which the VMs that keep their memory have only what earlier releases left them."""
    reserve = usage_reserve(workload, rules)
    groups = []
    for group in workload.groups:
        if may_shrink(group) or group.disks_only:
            groups.append(group)
        else:
            groups.append(group.model_copy(update={"memory": memory_as_used(group, reserve)}))
    return workload.model_copy(update={"groups": tuple(groups)})
