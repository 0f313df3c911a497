"""The opening of an offer: the customer's situation and goal, and what is proposed."""

from __future__ import annotations

from collections.abc import Iterator
from math import ceil

from wizard.documents.blocks import Block, Paragraph
from wizard.documents.formatting import MAX_SENTENCE_LENGTH, truncate_line
from wizard.documents.offer.existing_servers import (
    describe_reuse,
    describe_service_life,
)
from wizard.documents.offer.plain_language import describe_growth
from wizard.documents.offer.site_figures import short_site_name
from wizard.documents.offer.source import DocumentSource
from wizard.model.imported.vm_proposals import describe_planned_vms
from wizard.model.labels.names import HYPERVISOR_NAMES, join_with_and
from wizard.model.results.current_clusters import current_clusters, plan_changes
from wizard.model.results.design import Design
from wizard.model.results.estate import project_estate
from wizard.model.results.findings import THIN_VOLUMES_KEY
from wizard.model.results.pools import UNSPECIFIED_STORAGE_NOTICE
from wizard.model.results.site_loss import survives_loss_of_any_site
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text


def opening_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the partner's words on the goal, if any, and a paragraph from the situation to the design."""
    offer = source.offer
    render = source.formatter.render
    if goal := truncate_line(offer.project.offer.goal, MAX_SENTENCE_LENGTH):
        yield Paragraph(goal, "opening")
    situation = map(render, _describe_situation(offer))
    proposal = map(render, _describe_design(source))
    sentences = (*situation, *describe_reuse(source), *proposal)
    if sentences:
        yield Paragraph(" ".join(sentences), "body" if goal else "opening")


def _describe_situation(offer: Offer) -> Iterator[Text]:
    project = offer.project
    vms = offer.assessment.demand.guests
    hypervisor = "proxmox" if project.existing.runs_proxmox else project.existing.hypervisor
    platform = HYPERVISOR_NAMES.get(hypervisor or "")
    if project.existing.servers:
        estate = project_estate(project)
        text = Text("Today you run {n:server|servers} with {cores:core|cores} and {memory:size} of memory.")
        if platform:
            text = Text(
                "Today you run {platform} on {n:server|servers} with {cores:core|cores} and {memory:size} of memory."
            )
        yield text.filled(platform=platform, n=estate.hosts, cores=estate.cores, memory=estate.memory_bytes)
    elif platform and vms:
        yield Text("Today you run {platform}.", platform=platform)
    until = project.offer.costs.contract_until
    if until is not None and until >= offer.date:
        yield Text("Your contract ends on {day}.", day=until)


def _describe_design(source: DocumentSource) -> Iterator[Text]:
    offer = source.offer
    design = source.offer.design
    if design.blockers:
        return
    if not design.has_nodes:
        if design.includes_backup:
            yield Text("Proxmox Backup Server backs up your {n:VM|VMs}.", n=offer.assessment.demand.guests)
        return
    planned_vms = describe_planned_vms(offer.project)
    if planned_vms is not None:
        yield planned_vms
    yield _describe_nodes(offer, counts_vms=planned_vms is None)
    yield from plan_changes(current_clusters(offer.project), design).describe()
    yield from _describe_protection(design)
    yield from _describe_growth(offer)
    if design.uses_owned_storage and _needs_thin_provisioning(design):
        yield Text("Your storage system holds the VMs only with thin provisioning.")
    if design.retained_nodes:
        yield from describe_service_life(source)


def _needs_thin_provisioning(design: Design) -> bool:
    cause_keys: set[str | None] = set()
    for finding in design.findings:
        cause_keys.update(cause.key for cause in finding.causes)
    return THIN_VOLUMES_KEY in cause_keys


def _describe_nodes(offer: Offer, *, counts_vms: bool) -> Text:
    design = offer.design
    vms = offer.assessment.demand.guests
    count = sum(nodes.count for nodes in design.active_nodes)
    if design.has_further_clusters:
        target = Text("{n:Proxmox VE server|Proxmox VE servers} in {clusters:cluster|clusters} at {sites:site|sites}")
        if design.active_site_count == 1:
            target = Text("{n:Proxmox VE server|Proxmox VE servers} in {clusters:cluster|clusters}")
        target = target.filled(clusters=sum(site.count for site in design.active_sites))
    elif design.is_fleet:
        target = Text("{n:Proxmox VE server|Proxmox VE servers} at {sites:site|sites}, managed centrally")
    elif design.failover_rooms:
        target = Text("a Proxmox VE cluster of {n:server|servers} across {sites:site|sites}")
    elif count == 1:
        target = Text("one Proxmox VE server")
    else:
        target = Text("a Proxmox VE cluster of {n:server|servers}")
    target = target.filled(n=count, sites=design.active_site_count)
    if not vms or not counts_vms:
        return Text("You get {target}.", target=target)
    if vms == 1:
        return Text("Your virtual machine (VM) will run on {target}.", target=target)
    return Text("Your {vms:number} virtual machines (VMs) will run on {target}.", vms=vms, target=target)


def _describe_protection(design: Design) -> Iterator[Text]:
    """Yield the largest failure that the design is built for."""
    if design.recovery.shortfall is not None:
        yield design.recovery.shortfall
    elif design.has_further_clusters:
        yield Text("Each cluster operates independently.")
    elif design.is_fleet and design.failover_rooms:
        rooms = join_with_and([Text("{name}", name=short_site_name(room)) for room in design.failover_rooms])
        yield Text("{rooms} form one failover cluster; every other site operates independently.", rooms=rooms)
    elif survives_loss_of_any_site(design):
        yield Text("Work continues even if a whole site fails.")
    elif design.is_fleet:
        yield Text("Each site operates independently.")
    elif design.recovery.manual_restart:
        yield Text("If a server fails, its VMs are started manually on another.")
    elif design.compute.plans_failure and not design.standby_nodes:
        yield Text("If a server fails, its VMs restart automatically.")
        if lost := design.recovery.rpo_minutes:
            yield Text("Up to {n:minute|minutes} of work may then be lost.", n=ceil(lost))
    if standby := sum(nodes.count for nodes in design.standby_nodes):
        yield Text("{n:standby server|standby servers} at another site can take over.", n=standby)


def _describe_growth(offer: Offer) -> Iterator[Text]:
    """Yield the planned growth, unless the servers' service life is stated instead."""
    if not offer.design.storage.specified:
        yield UNSPECIFIED_STORAGE_NOTICE
        return
    states_date = offer.design.retained_nodes and offer.lasts_until is not None
    if states_date:
        return
    if growth := describe_growth(offer.assessment):
        yield growth
