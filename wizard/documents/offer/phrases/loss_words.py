"""The sentences on data loss and failover that page 1, the failure table and the self-assessment share."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.offer.phrases.site_names import at_any_cluster
from wizard.model.labels.names import lost_time
from wizard.model.parts.standby import VmCoverage
from wizard.model.results.backup_facts import SlowLink
from wizard.model.results.deal_facts import DealFacts
from wizard.model.values.text import Text


def describe_local_loss(facts: DealFacts) -> Text | None:
    """Return the data loss of a node failure as a sentence, if only some of the redundant clusters have one."""
    sites = facts.sites_losing_data
    if not sites:
        return None
    minutes = max(site.design.recovery.rpo_minutes or 0 for site in sites)
    text = Text("Up to {time} of changes may be lost, but only {where}.")
    return text.filled(time=lost_time(minutes), where=at_any_cluster(sites))


def takes_over_main_site_only(facts: DealFacts) -> bool:
    """Return whether some sites have no failover, and the main site is the only one with a manual one."""
    covered = {site.cluster.site for site in facts.sites if site.site_loss.has_failover}
    return bool(facts.sites_without_failover) and covered == {facts.main_site.cluster.site}


def omits_vms_of_covered_sites(facts: DealFacts) -> bool:
    """Return whether a manual failover leaves out VMs other than those of the sites without any."""
    elsewhere = sum(site.guests.total for site in facts.sites_without_failover)
    return facts.standby is not None and facts.standby.unprotected_guests > elsewhere


def describe_uncovered_vms(facts: DealFacts) -> Iterator[Text]:
    """Yield how many VMs a manual failover covers, if it leaves some out."""
    standby = facts.standby
    if standby is None or not standby.unprotected_guests:
        return
    if standby.site is None:
        total = standby.guests + standby.unprotected_guests
        yield Text("This applies to {n:number} of {total:VM|VMs}.", n=standby.guests, total=total)
    else:
        yield VmCoverage(standby.guests, standby.unprotected_guests).describe()
    if facts.missing_copy is not None:
        yield facts.missing_copy


def describe_slow_link(link: SlowLink) -> Text:
    """Return the bandwidth that the backups need, beside the one that the customer has stated."""
    text = Text("The backups need {needed:number} Mbit/s; you have {stated:number} Mbit/s.")
    if link.carries == "copy":
        text = Text("The off-site copy needs {needed:number} Mbit/s; you have {stated:number} Mbit/s.")
    return text.filled(needed=link.needed_mbps, stated=link.stated_mbps)
