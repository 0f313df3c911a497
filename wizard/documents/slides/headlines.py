"""The titles of the slides. A title states a conclusion only if the design's results bear it out."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from typing import NamedTuple

from wizard.documents.offer.failure_table import FAILURES_TITLE
from wizard.documents.offer.key_facts import KeyFact
from wizard.documents.offer.opening import describe_other_vms
from wizard.model.inputs.mail_gateways import mail_gateway_vms
from wizard.model.results.capacity_summary import capacity_title
from wizard.model.results.deal_facts import DealFacts
from wizard.model.results.design import Design
from wizard.model.results.loads import fastest_growth, growth_parameters
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text


class _CapacityTitles(NamedTuple):
    without_failure: Text
    nodes_down: Text
    site_down: Text


_HEADROOM = _CapacityTitles(
    Text("There is headroom for {percent} % more VMs and data"),
    Text("With {n:node|nodes} down, there is headroom for {percent} % more VMs and data"),
    Text("With one site down, there is headroom for {percent} % more VMs and data"),
)
_HIGHEST_LOAD = _CapacityTitles(
    Text("Your VMs use up to {percent} % of the capacity"),
    Text("With {n:node|nodes} down, your VMs use up to {percent} % of the capacity"),
    Text("With one site down, your VMs use up to {percent} % of the capacity"),
)


def requirements_headline(offer: Offer, facts: DealFacts, disk_bytes: int) -> Text:
    """Return what the design misses, or else what it is for."""
    if not facts.is_sound:
        return Text("This design does not work as it stands")
    if offer.design.missed_requirements:
        return Text("This design does not meet all your requirements")
    if not facts.guests.total:
        return Text("Your requirements")
    text = Text("You run {guests} with {disks:size} of disks")
    if offer.has_assumed_sizes:
        text = Text("We plan for {guests}, with assumed sizes")
    elif mail_gateway_vms(offer.project) or any(describe_other_vms(offer)):
        text = Text("We plan for {guests} with {disks:size} of disks")
    return text.filled(guests=facts.guests.describe(), disks=disk_bytes)


def design_headline(offer: Offer, facts: DealFacts) -> Text:
    """Return what runs the VMs. Of a design that falls short, it claims nothing."""
    falls_short = not facts.is_sound or offer.design.missed_requirements
    if not facts.has_nodes or falls_short or not facts.guests.total:
        return Text("The solution")
    if facts.standby_servers:
        text = Text("{n:server runs|servers run} your VMs, and {standby:more stands by|more stand by} at another site")
        return text.filled(n=facts.servers, standby=facts.standby_servers)
    if facts.layout == "rooms":
        return Text("One cluster of {n:node|nodes} spans {sites:site|sites}", n=facts.servers, sites=facts.site_count)
    if facts.site_count > 1:
        text = Text("{n:server runs|servers run} your VMs at {sites:site|sites}")
        return text.filled(n=facts.servers, sites=facts.site_count)
    if facts.layout == "server":
        return Text("A single server runs your VMs")
    if all(site.cluster.design.storage.is_ceph for site in facts.sites):
        return Text("{n:node with Ceph runs|nodes with Ceph run} your VMs", n=facts.servers)
    return Text("{n:server runs|servers run} your VMs", n=facts.servers)


def capacity_headline(offer: Offer, cluster: Design, loads: Sequence[Fraction]) -> Text:
    """Return the headroom of the only cluster, or else the highest of its loads."""
    if offer.design.blockers or not loads or not cluster.storage.specified:
        return capacity_title(cluster)
    # The headroom is known for the design as a whole.
    headroom = None if offer.design.per_site else offer.spare_growth_percent
    texts = _HEADROOM if headroom else _HIGHEST_LOAD
    text = texts.without_failure
    if cluster.compute.plans_failure:
        text = texts.site_down if cluster.recovery.site_loss_survived else texts.nodes_down
    text = text.filled(percent=headroom or round(max(loads) * 100), n=cluster.compute.failures_tolerated)
    _, years = growth_parameters(offer.assessment)
    if years and fastest_growth(offer.assessment) and not headroom:
        return Text("{headline}, growth included", headline=text)
    return text


def failures_headline(facts: Sequence[KeyFact]) -> Text:
    """Return what the failure of a server does, and whether a backup is missing."""
    kinds = {fact.kind for fact in facts if fact.subject == "site"}
    headline = _server_failure_headline([fact for fact in facts if fact.subject == "node"], kinds)
    if "no-backup" in kinds:
        return Text("{headline}; backup is not included", headline=headline)
    if "partial-backup" in kinds:
        return Text("{headline}; some VMs have no backup", headline=headline)
    return headline


def _server_failure_headline(facts: Sequence[KeyFact], site_kinds: set[str]) -> Text:
    if not facts:
        return FAILURES_TITLE
    if len(facts) > 1:
        return Text("If a server fails, only some VMs restart before the repair")
    (fact,) = facts
    match fact.kind:
        case "repair":
            return Text("If a server fails, its VMs are down until the repair")
        case "short":
            return Text("If a server fails, the failover is limited")
        case "manual":
            return Text("If a server fails, an administrator restarts its VMs")
        case "critical":
            return Text("If a server fails, the critical VMs restart")
    if "automatic" in site_kinds:
        return Text("If a server or a whole site fails, its VMs restart")
    time = dict(fact.details[0].values).get("time")
    if time is None or "rooms" in site_kinds:  # Between rooms, the time is that of a whole site.
        return Text("If a server fails, its VMs restart")
    return Text("If a server fails, its VMs restart in {time}", time=time)


def price_headline(offer: Offer, total: str) -> Text:
    """Return the total, unless something is missing from it."""
    if offer.caveat is not None:
        return Text("Price")
    if offer.per_year_net:
        return Text("{total} net over {years:year|years}", total=total, years=offer.years)
    return Text("{total} net", total=total)


def next_step_headline(offer: Offer) -> Text:
    """Return what the customer is asked to do. Nobody can order a draft."""
    if offer.design.blockers or offer.check_only:
        return Text("Next step")
    if offer.mode == "indication":
        return Text("Next step: confirm the scope")
    if offer.mode == "binding" and offer.sendable:
        return Text("Next step: order by {day}", day=offer.valid_until)
    return Text("Next step")
