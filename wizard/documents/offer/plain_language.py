"""Describes a design in plain language: its topology and its behaviour on failure.

The self-assessment window and the self-assessment report both use these texts.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction
from typing import Final

from wizard.documents.offer.site_figures import describe_site_capacity, short_site_name
from wizard.model.labels.names import lost_time, unchecked_backup_notice
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.backup import OffsiteCopy, ProviderLine
from wizard.model.results.design import Design
from wizard.model.results.failures import NO_PROMISE_NOTICE
from wizard.model.results.loads import growth_parameters
from wizard.model.results.pools import UNSPECIFIED_STORAGE_NOTICE, describe_room
from wizard.model.results.site_loss import describe_either_room, survives_loss_of_any_site
from wizard.model.sales.offer import blocker_notice
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text

ESTIMATE_NOTICE: Final = Text(
    "This is an estimate from example prices and from answers that nobody has checked yet. A partner’s offer can be "
    "higher or lower."
)
INSTALLATION_NOTICE: Final = Text("Installation is extra.")
_TOPOLOGY_DESCRIPTIONS: Final[Mapping[str, Text]] = {
    Topology.SINGLE_DISK: Text(
        "One server with a single disk. If it fails, you have to wait for the repair and restore."
    ),
    Topology.SINGLE_RAID: Text(
        "One server. It survives a disk failure; if the server itself fails, you have to wait for the repair."
    ),
    Topology.SINGLE_ZFS: Text(
        "One server. It survives a disk failure; if the server itself fails, you have to wait for the repair."
    ),
    Topology.SINGLE_EXTERNAL: Text(
        "One server connected to a storage system. If it fails, you have to wait for the repair."
    ),
    Topology.TWO_NODE_REPLICATED: Text(
        "Two servers. Each keeps a copy of the other’s data and can take over its work."
    ),
    Topology.TWO_NODE_SHARED: Text("Two servers connected to a storage system. Each can take over the other’s work."),
    Topology.CLUSTER_SHARED: Text("Several servers connected to a storage system. If one fails, the others take over."),
    Topology.CLUSTER_REPLICATED: Text(
        "Several servers with copies of each other’s data. If one fails, the others take over."
    ),
    Topology.HCI_CEPH: Text("Several servers that store all data jointly. If one fails, work continues."),
    Topology.HCI_CEPH_MESH: Text("A few servers that store all data jointly. If one fails, nothing is lost."),
    Topology.STRETCH_CEPH: Text(
        "Servers at two sites that store the same data. They survive even the loss of a whole site."
    ),
    Topology.FLEET: Text("A separate server at each site, all managed centrally."),
}


def describe_topology_plainly(topology: Topology) -> Text:
    """Return a short, jargon-free description of a topology."""
    return _TOPOLOGY_DESCRIPTIONS[topology]


def describe_design_plainly(design: Design) -> Text:
    """Return a short, jargon-free description of a design, or say that it has blockers."""
    notice = blocker_notice(design)
    if notice is not None:
        return notice
    if design.topology is None:
        return Text("Items as sent") if design.has_items_only else Text("Your existing servers stay as they are.")
    description = describe_topology_plainly(design.main_cluster.topology or design.topology)
    if design.has_further_clusters:
        description = Text("Separate clusters, all managed centrally.")
    elif design.is_fleet and any(cluster.design.quorum.votes > 1 for cluster in design.clusters):
        description = Text("Separate servers or clusters at the sites, all managed centrally.")
    if design.standby_nodes:
        return Text("{description} Standby servers at another site can take over.", description=description)
    if design.rooms and design.topology is not Topology.STRETCH_CEPH:
        return Text("{description} They are in {n:room|rooms}.", description=description, n=len(design.rooms))
    return description


def describe_lost_work(minutes: Fraction | int) -> Text:
    """Return the data loss of a failure as a sentence."""
    if minutes:
        return Text("Up to {time} of work is lost.", time=lost_time(minutes))
    return Text("No saved data is lost.")


def describe_consequences(design: Design, assessment: Assessment | None = None) -> list[Text]:
    """Return plain-language statements on how a design affects its users; the assessment adds the growth."""
    if design.blockers:
        return [NO_PROMISE_NOTICE]
    if design.has_items_only:
        return []
    statements = _describe_server_failure(design) if design.has_nodes else []
    if design.recovery.shortfall is not None:
        statements = [design.recovery.shortfall]
    elif design.recovery.site_loss_survived and design.is_fleet:
        text = Text("If {site} is lost, work is only briefly interrupted. This does not apply to the other sites.")
        statements.append(text.filled(site=describe_either_room(design.failover_rooms)))
    statements.append(_describe_site_loss(design))
    if design.has_nodes:
        statements.append(_describe_capacity(design))
        if assessment is not None and assessment.demand.guests:
            statements.append(describe_growth(assessment) or Text("No growth is planned."))
    if design.power.rack_units or any(location.towers for location in design.locations) or not design.keeps_servers:
        statements.append(_describe_power(design))
    return statements


def _describe_site_loss(design: Design) -> Text:
    if survives_loss_of_any_site(design):
        return Text("Even if a whole site is lost, work is only briefly interrupted.")
    minutes = design.recovery.site_rto_minutes
    if design.standby is not None and minutes is not None:
        text = Text("If a site is lost, failover is manual: work resumes at another site after {time}.")
        return text.filled(time=approximate_duration(minutes))
    if design.relies_on_existing_backup:
        return unchecked_backup_notice(design.backup_product)
    return _describe_fire_outcome(design)


def _describe_power(design: Design) -> Text:
    text = Text("In total, the equipment uses about {watts:watt|watts}.")
    if design.keeps_servers:
        text = Text("The new equipment uses about {watts:watt|watts}.")
    return text.filled(watts=design.power.typical_watts)


def _describe_server_failure(design: Design) -> list[Text]:
    nodes = sum(node.count for node in design.active_nodes)
    statements = []
    if nodes == 1:
        statements.append(Text("Your applications run on one server."))
    else:
        statements.append(Text("Your applications run on {n:server|servers}.", n=nodes))
    recovery = design.recovery
    if recovery.rto_minutes is not None:
        downtime = approximate_duration(recovery.rto_minutes)
        statements.append(Text("If a server fails, work resumes after {time}.", time=downtime))
    rpo_minutes = recovery.rpo_minutes
    if rpo_minutes is None:
        statements.append(Text("Anything entered since the last backup is then lost."))
    else:
        statements.append(describe_lost_work(rpo_minutes))
    return statements


def _describe_capacity(design: Design) -> Text:
    storage = design.storage
    if not storage.specified:
        return UNSPECIFIED_STORAGE_NOTICE
    if by_site := describe_site_capacity(design):
        return by_site
    if len(storage.pools) > 1:
        return Text("There is room for {room}.", room=describe_room(storage))
    return Text("There is room for {size:size} of data.", size=storage.usable_bytes)


def describe_growth(assessment: Assessment) -> Text | None:
    """Return the growth that the design allows for; None without growth."""
    rate, years = growth_parameters(assessment)
    data_rate, _ = growth_parameters(assessment, "storage")
    if not ((rate or data_rate) and years and assessment.demand.guests):
        return None
    if data_rate != rate:
        text = Text(
            "The design allows for {data:percent} more data and {rate:percent} more VMs a year over {n:year|years}."
        )
        return text.filled(data=data_rate, rate=rate, n=years)
    return Text("The design allows for {rate:percent} growth a year over {n:year|years}.", n=years, rate=rate)


def _describe_fire_outcome(design: Design) -> Text:
    """State whether any backup survives the loss of the servers."""
    copies = design.copy_rule
    if not design.includes_backup:
        return Text("There are no backups: deleted data cannot be recovered.")
    if copies is not None and copies.offsite:
        return Text("A copy of the backups is kept off site, safe from fire.")
    if copies is not None and copies.has_portable_media:
        return Text("Backups that are taken off site are safe from fire.")
    offsite: OffsiteCopy | ProviderLine | None = design.backup.offsite_copy if design.backup else None
    if design.outside_backup is not None:
        offsite = design.outside_backup.line
    if offsite is not None and offsite.mbps_stated is not None and offsite.mbps_stated < offsite.mbps_needed:
        return Text(
            "A fire would also destroy the backups: an off-site copy needs an upload speed of {needed:number} Mbit/s, "
            "and your Internet connection provides {stated:number}.",
            needed=offsite.mbps_needed,
            stated=offsite.mbps_stated,
        )
    return Text("A fire would also destroy the backups.")


def describe_uncovered_vms(design: Design) -> Iterator[Text]:
    """Yield the exception to a manual failover, if there is one: the VMs that no other site takes over."""
    standby = design.standby
    if standby is None or not standby.unprotected_guests:
        return
    vms = Text("{n:VM|VMs}", n=standby.unprotected_guests)
    sites = standby.unprotected_sites
    if len(sites) == 1:
        vms = Text("{vms} ({site})", vms=vms, site=short_site_name(sites[0]))
    elif sites:
        vms = Text(
            "{vms} ({site} and {n:other site|other sites})", vms=vms, site=short_site_name(sites[0]), n=len(sites) - 1
        )
    yield Text("This does not apply to {vms}, which no other site takes over.", vms=vms)
