"""The key facts on the first page of an offer. A limit is stated as plainly as a benefit."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from wizard.documents.drawings.system.words import describe_usable_size
from wizard.documents.offer.existing_servers import describe_decision, describe_support_end
from wizard.documents.offer.failure_table import count_vms_without_ha
from wizard.documents.offer.opening import describe_lifetime, describe_other_vms, describe_thin_provisioning
from wizard.documents.offer.plain_language import describe_uncovered_vms
from wizard.documents.offer.server_failure import ServerFailure, describe_local_loss, describe_lost_work
from wizard.documents.offer.site_names import at_any_cluster, short_site_name
from wizard.documents.offer.storage_summary import describe_pools, describe_unknown_storage
from wizard.documents.proofs.hardware import tolerated_failures
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.labels.names import join_texts
from wizard.model.results.backup_coverage import describe_vms_without_backup
from wizard.model.results.design import Design, SiteDesign
from wizard.model.results.pools import stated_pools
from wizard.model.results.site_loss import describe_either_room, site_failovers, survives_loss_of_any_site
from wizard.model.sales.offer import Offer
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text

FactSubject = Literal["vms", "capacity", "node", "site", "existing"]
FACTS_PER_ROW = 4


class KeyFact(NamedTuple):
    """A label, an answer in a few words, and the sentences that qualify it."""

    subject: FactSubject
    kind: str
    """Tells the answers of one subject apart, however they are worded. Edited introductions store it."""
    label: Text
    value: Text
    details: tuple[Text, ...] = ()

    @property
    def note(self) -> Text:
        return join_texts(self.details, " ")


def key_facts(offer: Offer) -> list[KeyFact]:
    """Return the facts of an offer with nodes. A design with a blocker makes no promise on failures."""
    facts = [*_vm_facts(offer), *_capacity_facts(offer)]
    if not offer.design.blockers:
        facts += (*_node_facts(offer), *_site_facts(offer))
    return [*facts, *_existing_facts(offer)]


def beside_picture(facts: Sequence[KeyFact]) -> Sequence[KeyFact]:
    """Leave out the capacity if only that needs a second row, and the picture says as much."""
    others = [fact for fact in facts if (fact.subject, fact.kind) != ("capacity", "plain")]
    return others if len(others) == FACTS_PER_ROW else facts


def _vm_facts(offer: Offer) -> Iterator[KeyFact]:
    count = offer.assessment.demand.guests
    if not count:
        return
    details = list(describe_other_vms(offer))
    if offer.has_assumed_sizes:
        details.insert(0, Text("We assume its size.") if count == 1 else Text("We assume their sizes."))
    details = details or [_describe_place(offer.design, count)]
    yield KeyFact("vms", "count", Text("Virtual machines"), Text("{n:VM|VMs}", n=count), tuple(details))


def _describe_place(design: Design, count: int) -> Text:
    nodes = sum(node_set.count for node_set in design.active_nodes)
    if design.active_site_count > 1:
        return Text("They run at {n:site|sites}.", n=design.active_site_count)
    if design.has_further_clusters:
        return Text("They run in {n:cluster|clusters}.", n=sum(site.count for site in design.active_sites))
    if count == 1:
        return Text("It runs on one server.") if nodes == 1 else Text("It runs on one of the nodes.")
    return Text("They all run on one server.") if nodes == 1 else Text("They all run in one cluster.")


def _capacity_facts(offer: Offer) -> Iterator[KeyFact]:
    design = offer.design
    storage = design.main.design.storage
    if storage.specified and storage.usable_bytes:
        yield _usable_capacity(offer)
    if (unknown := describe_unknown_storage(design)) is not None:
        yield KeyFact("capacity", "unknown", Text("Storage"), Text("Provided by you"), (unknown,))


def _usable_capacity(offer: Offer) -> KeyFact:
    design = offer.design
    storage = design.main.design.storage
    pools = stated_pools(storage)
    label = Text("Capacity")
    if len(design.clusters) > 1:
        label = Text("Capacity of the main cluster")
    elif design.main.count > 1:
        label = Text("Capacity at each site")
    size = describe_usable_size(sum(pool.usable_bytes for pool in pools), has_vms=bool(storage.needed_bytes))
    limits = [] if design.blockers else list(describe_lifetime(offer))
    details = []
    if len(pools) > 1 or (storage.existing and storage.usable_bytes < storage.needed_bytes):
        details.append(Text("{text:title}.", text=describe_pools(storage)))
    elif storage.existing:
        details.append(Text("The VMs need {needed:capacity} of your storage system.", needed=storage.needed_bytes))
    details += limits
    kind = "qualified" if details else "plain"
    if not limits and offer.spare_growth_percent:
        headroom = Text("There is headroom for {n} % more VMs and data.")
        if len(design.clusters) > 1:  # Another cluster may be the one that sets the limit.
            headroom = Text("Every cluster has headroom for at least {n} % more VMs and data.")
        details.append(headroom.filled(n=offer.spare_growth_percent))
    if not details and storage.raw_bytes:
        details.append(Text("The drives hold {raw:capacity} raw.", raw=storage.raw_bytes))
    return KeyFact("capacity", kind, label, Text("{usable} usable", usable=size), tuple(details))


def _node_facts(offer: Offer) -> Iterator[KeyFact]:
    """Yield what the failure of a node does, and a second fact for the sites without failover."""
    design = offer.design
    if design.recovery.shortfall is not None:
        yield KeyFact("node", "short", Text("If a node fails"), Text("Limited failover"), (design.recovery.shortfall,))
        return
    active = [cluster.design for cluster in design.clusters if cluster.role != "standby"]
    protected = [cluster for cluster in active if cluster.compute.plans_failure]
    if not protected:
        yield _repair_fact(Text("If a server fails"), active)
        return
    with_spare = [site for site in design.active_sites if site.design.compute.plans_failure]
    without_spare = [site for site in design.active_sites if not site.design.compute.plans_failure]
    label = Text("If a node fails")
    if without_spare:
        label = Text("If a node fails {where}", where=at_any_cluster(with_spare))
    yield _restart_fact(label, offer, protected, with_spare)
    if without_spare:
        label = Text("If a server fails {where}", where=at_any_cluster(without_spare))
        yield _repair_fact(label, [site.design for site in without_spare])


def _restart_fact(label: Text, offer: Offer, clusters: Sequence[Design], sites: Sequence[SiteDesign]) -> KeyFact:
    failure = ServerFailure.of(offer.design, clusters)
    lost = max(cluster.recovery.rpo_minutes or 0 for cluster in clusters)
    loss = describe_local_loss(offer.design) or describe_lost_work(lost)
    if failure.is_manual:
        restart = Text("An administrator restarts its VMs on another node.")
        return KeyFact("node", "manual", label, Text("Manual restart"), (restart, loss))
    restart = Text("They run on another node.")
    if failure.outage_minutes is not None:
        restart = Text("They run on another node after {time}.")
        if failure.spans_sites:  # The time is that of a whole site.
            restart = Text("They run on another node within {time}.")
        restart = restart.filled(time=approximate_duration(failure.outage_minutes))
    details = [restart, loss]
    if (tolerated := tolerated_failures(offer.design)) > 1 and not failure.spans_sites:
        details.append(Text("The reserve covers {n} failed nodes.", n=tolerated))
    if count_vms_without_ha(offer, sites):
        return KeyFact("node", "critical", label, Text("Critical VMs restart"), tuple(details))
    return KeyFact("node", "restart", label, Text("Its VMs restart"), tuple(details))


def _repair_fact(label: Text, clusters: Sequence[Design]) -> KeyFact:
    details = [Text("They run again after the repair.")]
    if minutes := max(cluster.recovery.rpo_minutes or 0 for cluster in clusters):
        details.append(describe_lost_work(minutes))
    return KeyFact("node", "repair", label, Text("Its VMs are down"), tuple(details))


def _site_facts(offer: Offer) -> Iterator[KeyFact]:
    """Yield what the loss of a site does, else a fire or theft, else that the backup is missing."""
    design = offer.design
    facts = list(_failover_facts(offer))
    has_manual_failover = any(fact.kind == "manual" for fact in facts)
    if not (has_manual_failover or design.failover_rooms or survives_loss_of_any_site(design)):
        facts += _backup_facts(design)
    count = design.vms_without_backup
    if (without_backup := describe_vms_without_backup(count)) is not None:
        value = Text("{n:VM|VMs} without", n=count)
        facts.append(KeyFact("site", "partial-backup", Text("Backup"), value, (without_backup,)))
    yield from facts


def _failover_facts(offer: Offer) -> Iterator[KeyFact]:
    design = offer.design
    label = Text("If a site fails")
    if survives_loss_of_any_site(design):
        lost = max(cluster.design.recovery.rpo_minutes or 0 for cluster in design.clusters)
        takeover = Text("Its VMs restart at another site, as after a node failure.")
        yield KeyFact("site", "automatic", label, Text("Automatic failover"), (takeover, describe_lost_work(lost)))
        return
    for failover in site_failovers(design):
        loss = describe_lost_work(failover.rpo_minutes or 0)
        if failover.rooms:
            rooms = describe_either_room(tuple(map(short_site_name, failover.rooms)))
            takeover = Text("If {site} fails, the other takes over.", site=rooms)
            yield KeyFact("site", "rooms", label, Text("Automatic failover"), (takeover, loss))
            continue
        start = Text("An administrator starts its VMs at another site.")
        uncovered = list(describe_uncovered_vms(design))
        if _omits_only_branches(offer):
            label = Text("If the main site fails")
            uncovered[0] = Text("The VMs of the branches have no such failover.")
        elif uncovered:
            start = Text("An administrator starts only selected VMs at another site.")
        time = Text("They run again after {time}.", time=approximate_duration(failover.rto_minutes))
        yield KeyFact("site", "manual", label, Text("Manual failover"), (start, time, loss, *uncovered))
        return


def _omits_only_branches(offer: Offer) -> bool:
    """Return whether the standby site takes over every VM of the one main site, and none of a branch."""
    standby = offer.design.standby
    sites = offer.project.sites
    if standby is None or standby.site is None or sum(site.role == "data" for site in sites) != 1:
        return False
    branches = {site.name for site in sites if site.role == "branch"}
    groups = with_site_settings_in_groups(offer.project).workload.groups
    in_branches = sum(group.count for group in groups if group.site in branches)
    covers_others = all(group.standby for group in groups if group.site not in branches)
    return covers_others and 0 < in_branches == standby.unprotected_guests


def _backup_facts(design: Design) -> Iterator[KeyFact]:
    label = Text("Fire or theft")
    copies = design.copy_rule
    if design.relies_on_existing_backup:
        note = Text("No new backup is included.")
        yield KeyFact("site", "own-backup", Text("Backup"), Text("Provided by you"), (note,))
    elif design.promised_site_rpo_minutes is not None:
        details = (Text("You restore it to new servers."), describe_lost_work(design.promised_site_rpo_minutes))
        yield KeyFact("site", "offsite", label, Text("Off-site backup"), details)
    elif not design.includes_backup:
        note = Text("Lost data cannot be restored.")
        yield KeyFact("site", "no-backup", Text("Backup"), Text("Not included"), (note,))
    elif copies is None or copies.offsite or copies.has_portable_media:
        return
    elif design.has_several_locations:
        note = Text("Losing that site means losing its data and all backups.")
        yield KeyFact("site", "one-site", label, Text("Backups at one site"), (note,))
    else:
        note = Text("Both your data and its backups could be destroyed.")
        yield KeyFact("site", "no-copy", label, Text("No off-site backup"), (note,))


def _existing_facts(offer: Offer) -> Iterator[KeyFact]:
    design = offer.design
    if design.retained_nodes:
        details = (*describe_decision(offer), *describe_support_end(offer))
        yield KeyFact("existing", "servers", Text("Your servers"), Text("Still in use"), details)
    label = Text("Your storage system")
    thin = tuple(describe_thin_provisioning(design))
    if missing := design.array_expansion_bytes:
        value = Text("{size:size} more needed", size=missing)
        yield KeyFact("existing", "expansion", label, value, (Text("The expansion is not in the price."), *thin))
    elif thin:
        yield KeyFact("existing", "thin", label, Text("Thin provisioning"), thin)
