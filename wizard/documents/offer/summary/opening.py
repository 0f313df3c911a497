"""The sentences on the system and its capacity that the introduction, the key facts and the slides share."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.documents.offer.technical.existing_servers import describe_decision
from wizard.model.results.backup_coverage import describe_vms_without_backup
from wizard.model.results.deal_facts import DealFacts, design_facts
from wizard.model.results.design import Design
from wizard.model.results.existing import has_ended
from wizard.model.results.findings import THIN_VOLUMES_KEY
from wizard.model.sales.offer import Offer
from wizard.model.sales.quantity_rules import count_vms
from wizard.model.sales.vm_counts import assumed_branch_group, vm_counts
from wizard.model.values.text import Text

_SUFFICIENT_UNTIL: Final = {
    "cores": Text("the cores are sufficient until {day:month}"),
    "memory": Text("the memory is sufficient until {day:month}"),
    "gpu": Text("the GPU memory is sufficient until {day:month}"),
    "storage": Text("the storage is sufficient until {day:month}"),
}


def describe_contract_end(offer: Offer) -> Iterator[Text]:
    """Yield when the contract for today's platform ends, if that is still ahead."""
    until = offer.project.offer.costs.contract_until
    if until is not None and until >= offer.date:
        yield Text("Your contract ends on {day}.", day=until)


def describe_without_nodes(offer: Offer) -> Iterator[Text]:
    """Yield all that is to say about a design without nodes, such as a backup server alone."""
    facts = design_facts(offer.design)
    yield from describe_decision(offer)
    if facts.is_sound and facts.backup.is_sold:
        text = Text("Proxmox Backup Server backs up your {n:VM|VMs}.")
        if facts.backup.vms_left_out:
            text = Text("Proxmox Backup Server backs up only some of your {n:VM|VMs}.")
        yield text.filled(n=offer.assessment.demand.guests)
    yield from filter(None, [describe_vms_without_backup(facts.backup.vms_left_out)])


def needs_thin_provisioning(design: Design) -> bool:
    """Return whether the customer's storage system holds the VMs only with thin provisioning."""
    causes = (cause for finding in design.findings for cause in finding.causes)
    return design.uses_owned_storage and any(cause.key == THIN_VOLUMES_KEY for cause in causes)


def describe_thin_provisioning(design: Design) -> Iterator[Text]:
    """Yield that the customer's storage system holds the VMs only with thin provisioning, if that is so."""
    if not needs_thin_provisioning(design):
        return
    if design.array_expansion_bytes:
        yield Text("Even after its expansion, your storage system needs thin provisioning.")
    else:
        yield Text("Your storage system holds the VMs only with thin provisioning.")


def describe_system(facts: DealFacts) -> Text:
    """Name the servers that run the VMs, such as “a Proxmox VE cluster of 3 servers (nodes)”."""
    if facts.layout == "clusters":
        target = Text("{n:Proxmox VE server|Proxmox VE servers} in {clusters:cluster|clusters} at {sites:site|sites}")
        if facts.site_count == 1:
            target = Text("{n:Proxmox VE server|Proxmox VE servers} in {clusters:cluster|clusters}")
        target = target.filled(clusters=sum(site.cluster.count for site in facts.sites))
    elif facts.layout == "sites":
        target = Text("{n:Proxmox VE server|Proxmox VE servers} at {sites:site|sites}")
    elif facts.layout == "rooms":
        target = Text("a Proxmox VE cluster of {n:server|servers} (nodes) across {sites:site|sites}")
        if facts.is_in_rooms:
            target = Text("a Proxmox VE cluster of {n:server|servers} (nodes) in {sites:room|rooms}")
    elif facts.layout == "server":
        target = Text("one Proxmox VE server")
    else:
        target = Text("a Proxmox VE cluster of {n:server|servers} (nodes)")
    return target.filled(n=facts.servers, sites=facts.site_count)


def describe_earlier_sale(offer: Offer) -> Iterator[Text]:
    """Yield which offer this one follows, and how many VMs were added since."""
    sale = offer.project.existing.sold_with
    if sale is None or sale.vms is None:
        return
    added = count_vms(offer.project) - sale.vms
    if added > 0:
        yield Text("{n:VM was|VMs were} added since offer {number}.", n=added, number=sale.number)
    else:
        yield Text("This offer follows offer {number}.", number=sale.number)


def describe_other_vms(offer: Offer) -> Iterator[Text]:
    """Yield how many VMs are new since an earlier sale, stay powered off, are left out or have an estimated size."""
    project = offer.project
    counts = vm_counts(offer)
    yield from describe_earlier_sale(offer)
    if (assumed := assumed_branch_group(project)) is not None:
        yield Text("We assume {n:VM|VMs} at each branch.", n=assumed.count)
    if counts.powered_off:
        yield Text("{n:more VM stays|more VMs stay} powered off, and only the disks are counted.", n=counts.powered_off)
    if counts.left_out and project.existing.sold_with is None:  # The migration was part of the earlier sale.
        yield Text("{n:VM on your list is|VMs on your list are} not migrated.", n=counts.left_out)
    if estimated := project.inventory and project.inventory.count_estimated(project.workload.groups):
        yield Text("The size of {n:VM|VMs} is estimated.", n=estimated)


def describe_lifetime(offer: Offer, facts: DealFacts) -> Iterator[Text]:
    """Yield which resource runs out first and when, unless this depends on storage that we do not know."""
    if not (facts.is_sound and offer.design.storage.specified):
        return
    if has_ended(offer.lasts_until, offer.date):
        if facts.reused_servers:
            yield Text("At the planned growth, this was sufficient only until {day:month}.", day=offer.lasts_until)
        return
    limits = list(_describe_limits(facts))
    if len(limits) == 1:
        yield Text("With the planned growth, {limit}.", limit=limits[0])
    elif limits:
        yield Text("With the planned growth, {limit}, and {following}.", limit=limits[0], following=limits[1])
    if limits and offer.design.array_expansion_bytes:
        yield Text("That is without the further storage.")


def describe_first_limit(offer: Offer, facts: DealFacts) -> Text | None:
    """Return until when everything suffices, if that day is still ahead."""
    limits = (facts.limits.backup, facts.limits.servers)
    days = [limit.until for limit in limits if limit is not None and limit.until is not None]
    if not days or has_ended(offer.lasts_until, offer.date):
        return None
    return Text("Enough until {day:month} at the planned growth.", day=min(days))


def _describe_limits(facts: DealFacts) -> Iterator[Text]:
    limits = facts.limits
    if limits.backup is not None:
        yield Text("the backup space lasts until {day:month}", day=limits.backup.until)
    if limits.servers is None:
        return
    limit = _SUFFICIENT_UNTIL[limits.servers.resource].filled(day=limits.servers.until)
    if limits.is_at_standby_site:
        limit = Text("{limit} at the standby site", limit=limit)
    elif facts.layout == "sites":
        limit = Text("{limit} at every site", limit=limit)
    elif facts.layout == "clusters":
        limit = Text("{limit} in every cluster", limit=limit)
    yield limit
