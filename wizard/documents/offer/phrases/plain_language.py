"""Describes a design in plain language: its topology and its behaviour on failure.

The self-assessment window and the self-assessment report both use these texts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from fractions import Fraction
from typing import Final, NamedTuple

from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts, plain_size, unchecked_backup_notice
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.backup import ProviderLine
from wizard.model.results.deal_facts import DealFacts, design_facts
from wizard.model.results.design import Design
from wizard.model.results.loads import growth_parameters
from wizard.model.results.location import mbps_between
from wizard.model.results.pools import Storage
from wizard.model.results.renewal import RENEWAL_TITLE
from wizard.model.results.server_failure import ServerFailure, describe_lost_work
from wizard.model.results.site_loss import SiteFailover
from wizard.model.sales.offer import Offer, blocker_notice
from wizard.model.sales.self_assessment import DesignChoice
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text
from wizard.model.values.units import GB, MB

SITE_LINK_TITLE: Final = Text("Link between the sites")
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

_NOTICEABLE_SHARE = Fraction(1, 10)
"""Nobody wonders about a smaller difference in room."""


def describe_topology_plainly(topology: Topology) -> Text:
    """Return a short, jargon-free description of a topology."""
    return _TOPOLOGY_DESCRIPTIONS[topology]


def describe_design_plainly(design: Design) -> Text:
    """Return a short, jargon-free description of a design, or say that it has blockers."""
    notice = blocker_notice(design)
    if notice is not None:
        return notice
    if design.renews_only:
        return RENEWAL_TITLE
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


def plain_title(design: Design) -> Text:
    """Return a design in a few everyday words."""
    if design.blockers or not design.has_nodes or design.has_further_clusters:
        return describe_design_plainly(design)
    main = design.main.design
    standby = sum(nodes.count for nodes in design.standby_nodes)
    branches = branch_designs(design)
    title = _cluster_title(main)
    if main.rooms or standby:
        sites = max(len(main.rooms), 1) + bool(standby)
        title = Text("{n:server|servers} at {sites:site|sites}", n=main.node_count + standby, sites=sites)
    elif branches:
        title = Text("{n:server|servers} at the main site", n=main.node_count)
    counts = {branch.node_count for branch in branches}
    if len(counts) > 1:
        return Text("{title}, and more in the branches", title=title)
    return Text("{title}, {n} in each branch", title=title, n=counts.pop()) if counts else title


def _cluster_title(cluster: Design) -> Text:
    count = cluster.node_count
    if count == 1:
        return Text("One server")
    if cluster.storage.is_ceph or cluster.storage.kind == "external":
        return Text("{n:server that shares its|servers that share their} data", n=count)
    if not cluster.compute.plans_failure:
        return Text("{n:server|servers}", n=count)
    if count == 2:
        return Text("Two servers that stand in for each other")
    return Text("{n:server that stands|servers that stand} in for each other", n=count)


def branch_designs(design: Design) -> list[Design]:
    """Return the design of each kind of branch beside the main cluster."""
    others = (cluster for index, cluster in enumerate(design.clusters) if index != design.main_index)
    return [cluster.design for cluster in others if cluster.role == "branch"]


def describe_sites(project: Project) -> Text:
    """Return the answer to where the servers run."""
    roles = Counter[str]()
    for site in project.sites:
        roles[site.role] += site.count
    texts = [Text("{n:site|sites}", n=max(roles["data"], 1))]
    if roles["standby"]:
        texts.append(Text("a standby site"))
    if roles["branch"]:
        texts.append(Text("{n:branch|branches}", n=roles["branch"]))
    return join_texts(texts)


def describe_branch_failure(design: Design) -> Text | None:
    """Return what the failure of a server does in a branch, if there are any."""
    branches = branch_designs(design)
    if not branches:
        return None
    failure = ServerFailure.of(design, branches)
    if not failure.has_reserve and failure.lost_minutes:
        return Text("Work stops until the repair. Work lost: {time}.", time=failure.lost_work)
    return join_texts((failure.work_stops, failure.data_loss), " ")


def describe_site_failure(design: Design) -> Text | None:
    """Return what the loss of a site does, if another one takes over."""
    facts = design_facts(design)
    for failover in facts.failovers:
        text = Text("Your IT staff moves the work to the other site in {time}. {loss}")
        if failover.is_automatic:
            text = Text("The other takes over in {time}. {loss}")
        loss = describe_lost_work(failover.rpo_minutes or 0)
        if not failover.is_automatic and facts.standby is not None and facts.standby.needs_backups:
            loss = join_texts((Text("It starts from the last backup."), loss), " ")
        return text.filled(time=approximate_duration(failover.rto_minutes), loss=loss)
    return None


def describe_site_link(design: Design) -> Text | None:
    """Return the bandwidth that a design needs between its two sites; None with one site."""
    links = [link for location in design.locations for link in location.links if link.purpose == "cluster"]
    if cluster_mbps := max((link.mbps_needed or 0 for link in links), default=0):
        gbps = Fraction(cluster_mbps * MB, GB)
        if any(link.is_in_ring for link in links):
            return Text("At least {gbps:number} Gbit/s, over a ring of three separate cable routes", gbps=gbps)
        return Text("At least {gbps:number} Gbit/s, over two separate cable routes", gbps=gbps)
    if links:
        return Text("A fast link, over two separate cable routes")
    standby = design.standby
    if standby is None or standby.site is None:
        return None
    # With branches, each has a link of its own to the standby site. The busiest one is named.
    needs = (sum(mbps_between(design.locations, link.site, standby.site)) for link in standby.links)
    mbps = max(needs, default=0)
    return Text("At least {mbps:number} Mbit/s", mbps=mbps) if mbps else None


def describe_greater_site_loss(choice: DesignChoice, choices: Iterable[DesignChoice]) -> Text | None:
    """Warn if the loss of a site costs more data than with a cheaper choice, which nobody would expect."""
    own = _first_failover(choice.design)
    if own is None or own.rpo_minutes is None:
        return None
    cheaper = (
        _first_failover(other.design) for other in choices if other.estimate.total_net < choice.estimate.total_net
    )
    safer = [
        other for other in cheaper if other and other.rpo_minutes is not None and other.rpo_minutes < own.rpo_minutes
    ]
    if any(other.rto_minutes < own.rto_minutes for other in safer):
        return Text("A cheaper choice is running again sooner here, and loses less data.")
    return Text("A cheaper choice loses less data here.") if safer else None


def describe_greater_room(choice: DesignChoice, choices: Iterable[DesignChoice]) -> Text | None:
    """Say why a choice shows more room for data than a dearer one, which nobody would expect."""
    own = _shown_storage(choice)
    if own is None:
        return None
    dearer = (_shown_storage(other) for other in choices if other.estimate.total_net > choice.estimate.total_net)
    smaller = [other for other in dearer if other is not None and _shows_less_room(other, own)]
    if not smaller:
        return None
    # This compares the usable shares of the drives without a division, as a storage system may have no raw size.
    if all(own.usable_bytes * other.raw_bytes > other.usable_bytes * own.raw_bytes for other in smaller):
        return Text("It has more room than a dearer choice, because less space goes to copies and reserves.")
    return Text("It has more room than a dearer choice, because drives come in fixed sizes.")


def _shown_storage(choice: DesignChoice) -> Storage | None:
    design = choice.design
    if design is None or not design.has_nodes:
        return None
    storage = design.main.design.storage
    return storage if storage.specified else None


def _shows_less_room(storage: Storage, other: Storage) -> bool:
    looks_equal = plain_size(storage.usable_bytes, is_capacity=True) == plain_size(other.usable_bytes, is_capacity=True)
    return storage.usable_bytes < other.usable_bytes * (1 - _NOTICEABLE_SHARE) and not looks_equal


def _first_failover(design: Design | None) -> SiteFailover | None:
    return None if design is None else next(iter(design_facts(design).failovers), None)


def describe_standby_switch(design: Design) -> Text | None:
    """Return what shortens the wait for a repair, if the design has a standby site but no spare server."""
    facts = design_facts(design)
    if facts.standby is None or facts.main_site.server_failure.has_reserve:
        return None
    return Text("Instead of waiting, you can switch to the standby site.")


def minutes_lost_with_site(design: Design) -> Fraction | int | None:
    """Return the data loss if a site is lost; None unless another site takes over."""
    failover = _first_failover(design)
    return None if failover is None else failover.rpo_minutes


class PlainBackup(NamedTuple):
    """Where a design's backups go, and what that means."""

    place: Text
    fire: Text
    survives_fire: bool = False
    upload: Text | None = None
    restore: Text | None = None


def plain_backup(design: Design) -> PlainBackup:
    """Describe the backups of a design."""
    facts = design_facts(design)
    backup = facts.backup
    if backup.kind == "customer":
        return PlainBackup(Text("To your present backup"), unchecked_backup_notice(backup.product))
    if backup.kind == "none":
        return PlainBackup(Text("No backup"), Text("There are no backups: deleted data cannot be recovered."))
    place = Text("To a machine of your own") if backup.kind == "own-machine" else Text("To a backup server on site")
    restore = Text("Restoring is faster.")
    if backup.kind == "provider":
        place = Text("To a provider")
        restore = Text("A full restore can take days.")
    elif backup.survives_site and backup.has_second_server:
        place = Text("To backup servers at two sites")
    elif backup.survives_site:
        place = Text("{place}, and to a provider", place=place)
    if backup.survives_site:
        fire = Text("The backups survive a fire or theft.")
        if backup.copies_to_other_room:
            fire = Text("The backups survive a fire or theft, unless it affects both sites.")
        return PlainBackup(place, fire, True, _describe_upload(facts), restore)
    if backup.media:
        place = Text("{place}, and to tapes or disks", place=place)
    return PlainBackup(place, _describe_fire_risk(facts), restore=restore)


def _describe_upload(facts: DealFacts) -> Text | None:
    link = facts.backup.link
    if link is None:
        return None
    text = Text("Your Internet line must send {mbps:number} Mbit/s.")
    if facts.standby is not None and (not facts.standby.needs_backups or isinstance(link, ProviderLine)):
        text = Text("They need {mbps:number} Mbit/s on top of the copying to the standby site.")
    elif facts.standby is not None or facts.backup.copies_to_other_room:
        text = Text("They need {mbps:number} Mbit/s of the link between the sites.")
    return text.filled(mbps=link.mbps_needed)


def _describe_fire_risk(facts: DealFacts) -> Text:
    backup = facts.backup
    if backup.copies_standby_vms_only:
        return facts.missing_copy or Text("Only the backups of the standby VMs are copied.")
    if backup.media:
        return Text("Backups that are taken off site are safe from fire.")
    if backup.slow_link is not None:
        return Text(
            "A fire would also destroy the backups: an off-site copy needs an upload speed of {needed:number} Mbit/s, "
            "and your Internet connection provides {stated:number}.",
            needed=backup.slow_link.needed_mbps,
            stated=backup.slow_link.stated_mbps,
        )
    if facts.failovers:
        return Text("A fire at the backup server’s site destroys all backups.")
    return Text("A fire or theft destroys data and backups.")


def estimate_notice(offer: Offer) -> Text:
    """Return how far a customer can rely on the price."""
    if offer.example_margin_net and (age := offer.price_age) is not None:
        text = Text(
            "An estimate from example prices of {day:month} and unchecked answers; the higher figure adds "
            "{margin:percent} to the prices of the hardware."
        )
        return text.filled(day=age.month, margin=offer.assessment.example_price_margin)
    return Text("An estimate from unchecked answers; a partner’s offer can be higher or lower.")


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
