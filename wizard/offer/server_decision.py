"""The verdict on today's servers and the decision about them, as the window, the terminal and page 1 state it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from wizard.engine.existing_servers.extension import describe_cluster_additions
from wizard.engine.violations.capacity import describe_shortfall
from wizard.model.inputs.project import Project
from wizard.model.inputs.spare_server import spare_role
from wizard.model.labels.names import abbreviate_names, join_texts, join_with_and
from wizard.model.parts.node_group import existing_servers_of
from wizard.model.parts.servers import Server
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.design_names import cluster_label
from wizard.model.results.estate import project_estate
from wizard.model.results.existing import ExistingAssessment, has_ended
from wizard.model.results.findings import ARRAY_EXPANSION_KEY, assumes_no_drives
from wizard.model.results.runway import Resource, first_limit
from wizard.model.results.unused_arrays import describe_unused_arrays
from wizard.model.stored.sent_result import stored_offer
from wizard.model.values.text import Text
from wizard.offer.business_case.current_hosts import is_due_soon, months_until_due
from wizard.offer.business_case.inputs import month_date
from wizard.persistence.hardware import bundled_hardware

_UNKNOWN_DRIVES = Text("We do not know which drives you have, so the price includes new storage.")
_RESOURCES: dict[Resource, Text] = {
    "cores": Text("Your processing power"),
    "memory": Text("Your memory"),
    "gpu": Text("Your GPU memory"),
    "storage": Text("Your storage"),
}
_FURTHER_NEEDS: dict[Resource, Text] = {
    "cores": Text("more processing power"),
    "memory": Text("more memory"),
    "gpu": Text("more GPU memory"),
    "storage": Text("more storage"),
}


def describe_chosen_servers(project: Project, assessment: Assessment) -> Text | None:
    """Return the decision for the chosen design; for a sent revision, as it was sent."""
    sent = stored_offer(project)
    if sent is not None and sent.server_decision is not None:
        return sent.server_decision
    if assessment.chosen is None:
        return None
    return describe_server_decision(project, assessment.existing, assessment.chosen, assessment.priced_on)


def describe_offered_decision(
    project: Project, verdict: ExistingAssessment | None, design: Design, on: date
) -> Text | None:
    """Return the decision for the customer. That the servers could be reused instead argues against the offer."""
    is_replaced_by_choice = (
        not design.retained_nodes and _describe_capacity(verdict) is not None and not _has_age_as_reason(project, on)
    )
    # In a self-assessment, the reader is the one who chooses.
    if is_replaced_by_choice and not project.offer.self_assessment:
        verdict = None
    return describe_server_decision(project, verdict, design, on)


def _has_age_as_reason(project: Project, on: date) -> bool:
    """Return whether the servers are due. An age that nobody has entered is not the user's reason for new ones."""
    servers = project_estate(project).servers
    return describe_age(servers, project, on) is not None and is_due_soon(servers, project, on)


def describe_server_decision(
    project: Project, verdict: ExistingAssessment | None, design: Design, on: date
) -> Text | None:
    """Return what a design does with today's servers and storage and why, and when the servers that stay are due."""
    if not design.has_nodes:
        return None
    unused_arrays = describe_unused_arrays(project, design)
    if design.retained_nodes:
        sentences = (
            _describe_keeping(project, verdict, design, on),
            _UNKNOWN_DRIVES if assumes_no_drives(design.findings) else None,
            Text("Your storage system must grow.") if design.array_expansion_bytes else None,
            _describe_due_date(project, design, on),
            unused_arrays,
        )
        return join_texts(filter(None, sentences), " ")
    if not project.existing.servers:
        return unused_arrays
    # The verdict is about one site. It does not say that the servers could equip several.
    is_one_site = not (design.is_fleet or design.failover_rooms or design.standby)
    if not is_one_site and _describe_capacity(verdict) is not None:
        verdict = None
    replacing = _describe_replacing(project, verdict, on)
    return join_texts(filter(None, (replacing, _describe_missing(project, verdict), unused_arrays)), " ")


def describe_age(servers: Sequence[Server], project: Project, on: date) -> Text | None:
    """Return what follows “they are” if their age speaks against keeping some servers."""
    years = [bundled_hardware().completed(server).year for server in servers]
    ages = [on.year - year for year in years if year]
    is_dated = project.offer.costs.refresh_on is not None
    if not is_due_soon(servers, project, on):
        is_known = is_dated or (bool(years) and all(years))
        return None if is_known else Text("of unknown age")
    if is_dated or not ages:
        return _describe_due(servers, project, on)
    if not all(server.year for server in servers):
        return Text("up to {n:year|years} old (judging by the model)", n=max(ages))
    if months_until_due(servers, project, on):
        return _describe_due(servers, project, on)
    if min(ages) < max(ages):
        return Text("up to {n:year|years} old", n=max(ages))
    return Text("{n:year|years} old", n=max(ages))


def _describe_due(servers: Sequence[Server], project: Project, on: date) -> Text:
    months = months_until_due(servers, project, on)
    if not months:
        return Text("already due for replacement")
    return Text("due for replacement in {day:month}", day=project.offer.costs.refresh_on or month_date(on, months))


def _describe_replacing(project: Project, verdict: ExistingAssessment | None, on: date) -> Text:
    estate = project_estate(project)
    age = describe_age(estate.servers, project, on)
    capacity = _describe_capacity(verdict)
    reasons = [age] if age and _has_age_as_reason(project, on) else []
    if verdict is not None and capacity is None:
        is_small = verdict.missing.cores or verdict.missing.memory_bytes
        reasons.append(Text("too small for the planned VMs") if is_small else Text("not sufficient without changes"))
    if capacity and reasons:
        one = Text("Your server has {capacity}, but is {why}, so we replace it.")
        several = Text("Your {n:server|servers} have {capacity}, but are {why}, so we replace them.")
    elif capacity:
        one = Text("We plan with new hardware; your server has {capacity} and could be reused instead.")
        several = Text(
            "We plan with new hardware; your {n:server|servers} have {capacity} and could be reused instead."
        )
    elif reasons:
        one = Text("Your server is {why}, so we replace it.")
        several = Text("Your {n:server|servers} are {why}, so we replace them.")
    elif spare_role(project) is not None:  # One of them takes the backups or a vote, so it is part of the offer.
        one = Text("This offer is for new hardware; your existing server will no longer run VMs.")
        several = Text(
            "This offer is for new servers; your {n:existing server|existing servers} will no longer run VMs."
        )
    else:
        one = Text("This offer is for new hardware; your existing server is not part of it.")
        several = Text("This offer is for new servers; your {n:existing server|existing servers} are not part of it.")
    text = one if estate.hosts == 1 else several
    return text.filled(n=estate.hosts, capacity=capacity, why=join_with_and(reasons) if reasons else None)


def _describe_missing(project: Project, verdict: ExistingAssessment | None) -> Text | None:
    """Return the cores and memory by which the servers are too small."""
    if verdict is None:
        return None
    # Missing storage may be that of an array, or of unknown drives.
    amounts = [amount for _, amount in describe_shortfall(replace(verdict.missing, usable_bytes=0))]
    if not amounts:
        return None
    text = Text("With the planned reserves, they are short of {what}.")
    if project_estate(project).hosts == 1:
        text = Text("With the planned reserves, it is short of {what}.")
    return text.filled(what=join_with_and(amounts))


def _describe_capacity(verdict: ExistingAssessment | None) -> Text | None:
    """Return what the servers have enough of. Missing storage may be that of an array, or of unknown drives."""
    if verdict is None or verdict.missing.cores or verdict.missing.memory_bytes:
        return None
    if verdict.verdict == "enough":
        has_short_array = any(finding.key == ARRAY_EXPANSION_KEY for finding in verdict.findings)
        return Text("enough cores and memory") if has_short_array else Text("enough capacity")
    return Text("enough cores and memory") if verdict.missing.usable_bytes else None


def _name_servers(count: int) -> Text:
    return Text("your server") if count == 1 else Text("your {n:server|servers}", n=count)


def _describe_keeping(project: Project, verdict: ExistingAssessment | None, design: Design, on: date) -> Text:
    new = [cluster_label(site) for site in design.per_site if not site.design.retained_nodes]
    if new:
        # One verdict for all clusters would hide that some keep their servers and others do not.
        kept = [cluster_label(site) for site in design.per_site if site.design.retained_nodes]
        text = Text("We plan new servers for {new}, and keep the existing ones for {kept}.")
        if any(site.design.node_count > site.design.retained_nodes > 0 for site in design.per_site):
            text = Text("We plan new servers for {new}, and add some to the existing ones for {kept}.")
        return text.filled(new=abbreviate_names(new), kept=abbreviate_names(kept))
    count = sum(nodes.count for nodes in design.cluster_nodes if nodes.owned)
    total = project_estate(project).hosts
    servers = (
        Text("{n} of your {total:server|servers}", n=count, total=total) if count < total else _name_servers(count)
    )
    if additions := describe_cluster_additions(design):
        text = Text("We keep {servers} and add {parts}.")
        if shortage := _describe_shortage(verdict, design, on):
            text = Text("We keep {servers}. {shortage}, so we add {parts}.", shortage=shortage)
        return text.filled(servers=servers, parts=join_with_and(additions))
    if verdict is None or verdict.verdict != "enough" or design.blockers or count < total:
        return Text("We keep {servers}.", servers=servers)
    has_storage = design.storage.specified and not design.array_expansion_bytes
    capacity = Text("enough capacity") if has_storage else Text("enough cores and memory")
    if count == 1:
        return Text("Your server has {capacity}, so we keep it.", capacity=capacity)
    return Text("Your {n:server|servers} have {capacity}, so we keep them.", n=count, capacity=capacity)


def _describe_shortage(verdict: ExistingAssessment | None, design: Design, on: date) -> Text | None:
    """Return what the unchanged servers run out of within the planning period, if the design resolves that."""
    if verdict is None or design.blockers:
        return None
    short = [runway for runway in verdict.lasting if runway.resource in _RESOURCES and runway.needed > runway.available]
    # Unknown storage is not known to be short, and our parts do not expand the customer's array.
    if assumes_no_drives(design.findings) or design.array_expansion_bytes:
        short = [runway for runway in short if runway.resource != "storage"]
    first = first_limit(short)
    if first is None:
        return None
    resource = _RESOURCES[first.resource]
    if first.until is None or has_ended(first.until, on):
        shortage = Text("{resource} is not sufficient for the planned VMs", resource=resource)
    else:
        shortage = Text("{resource} would run out in {day:month}", resource=resource, day=first.until)
    others = dict.fromkeys(_FURTHER_NEEDS[runway.resource] for runway in short if runway.resource != first.resource)
    if not others:
        return shortage
    return Text("{shortage}, and you also need {others}", shortage=shortage, others=join_with_and(list(others)))


def _describe_due_date(project: Project, design: Design, on: date) -> Text | None:
    servers = _stated_kept_servers(project, design)
    is_dated = project.offer.costs.refresh_on is not None
    if not (servers or is_dated):
        return None
    due = _describe_due(servers, project, on)
    if is_dated or all(server.year for server in servers):
        return Text("The hardware that you keep is {due}.", due=due)
    return Text("We assume that the hardware that you keep is {due}.", due=due)


def _stated_kept_servers(project: Project, design: Design) -> list[Server]:
    """Return the project's rows of the servers that stay. Those of the design do not tell whether a year is guessed."""
    kept: set[tuple[str, int]] = set()
    for cluster in design.configuration.clusters:
        kept.update((server.name, server.cores) for server in existing_servers_of(cluster.groups))
    rows = project_estate(project).servers
    return [server for server in rows if server.reusable and (server.name, server.cores) in kept]
