"""A plain-language table of failure scenarios and their outcomes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from wizard.documents.blocks import Block, Heading, Paragraph, Row, labelled_table
from wizard.documents.offer.phrases.loss_words import (
    describe_local_loss,
    describe_slow_link,
    describe_uncovered_vms,
    omits_vms_of_covered_sites,
    takes_over_main_site_only,
)
from wizard.documents.offer.phrases.site_names import truncate_cluster_label
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import truncate_line
from wizard.documents.wording.ups import describe_power_cut
from wizard.model.labels.names import abbreviate_names, join_texts, join_with_and, unchecked_backup_notice
from wizard.model.labels.site_phrases import are_rooms
from wizard.model.results.backup import describe_offsite_restore
from wizard.model.results.backup_coverage import describe_vms_without_backup
from wizard.model.results.deal_facts import DealFacts, FailureGroup
from wizard.model.results.design import Design, SiteDesign
from wizard.model.results.failures import NO_PROMISE_NOTICE, Failure
from wizard.model.results.findings import NO_REBUILD_RULES
from wizard.model.results.server_failure import describe_lost_work
from wizard.model.results.site_facts import SiteLoss
from wizard.model.results.site_loss import SiteFailover, describe_either_room
from wizard.model.sales.offer import Offer
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.sales.self_assessment import FailureOutcome
from wizard.model.sales.survey_answers import has_own_ups
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text

FAILURES_TITLE = Text("If something fails")
WORK_CONTINUES = Text("Operations continue or resume")
WORK_STOPS = Text("Operations stop")
_PLAIN_OUTCOMES = {WORK_CONTINUES: Text("Work goes on or resumes"), WORK_STOPS: Text("Work stops")}
_NOT_CHECKED = Text("Not checked")
_SERVER_FAILS = Text("A server fails")
_FIRE = Text("Fire or theft")
_MAX_SITE_NAME_LENGTH = 30
OFFSITE_RULES = ("backup.offsite_copies", "backup.copies")
_OFFLINE_RULES = ("backup.offline_copies",)


@dataclass(frozen=True, slots=True)
class FailureScenario:
    """A failure event with its severity and consequences."""

    outcome: Text
    event: Text
    consequences: tuple[Text, ...]
    rules: tuple[str, ...] = ()
    """The rules of the design's limits that it states, so that no other chapter repeats them."""


def failure_table_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the table of failure scenarios, least severe first."""
    render = source.formatter.render
    if source.offer.design.has_items_only:
        return
    yield Heading(2, render(FAILURES_TITLE), "mishaps", front_matter=True, kept_blocks=1)
    if source.has_blockers:
        yield Paragraph(render(NO_PROMISE_NOTICE))
        return
    scenarios = list(failure_scenarios(source.offer))
    for outcome in (WORK_CONTINUES, WORK_STOPS, _NOT_CHECKED):
        matching = (scenario for scenario in scenarios if scenario.outcome == outcome)
        rows = [Row((render(scenario.event), " ".join(map(render, scenario.consequences)))) for scenario in matching]
        if rows:
            heading = _PLAIN_OUTCOMES.get(outcome, outcome) if source.is_self_assessment else outcome
            yield labelled_table(rows, render(heading))


def failure_scenarios(offer: Offer) -> Iterator[FailureScenario]:
    """Yield the scenarios that the sizing can assess; existing backups and storage systems are not assessed."""
    facts = offer_facts(offer)
    if not facts.is_sound or offer.design.has_items_only:
        return
    if facts.has_nodes:
        yield from _hardware_scenarios(offer, facts)
    yield from _site_failover_scenarios(facts)
    if facts.backup.kind == "customer":
        event = Text("Deletion, ransomware") if facts.worst_site_loss is None else Text("Deletion, fire, ransomware")
        yield FailureScenario(_NOT_CHECKED, event, (unchecked_backup_notice(facts.backup.product),))
        return
    without_backup = describe_vms_without_backup(facts.backup.vms_left_out)
    for scenario in (*_lost_site_scenarios(facts), *_lost_data_scenarios(facts)):
        if without_backup is not None:
            scenario = replace(scenario, consequences=(*scenario.consequences, without_backup))
        yield scenario


def main_failure_outcomes(offer: Offer) -> tuple[FailureOutcome, ...]:
    """Return the scenarios in which designs differ most: the loss of a server, and of a site."""
    facts = offer_facts(offer)
    if not facts.is_sound:
        return (FailureOutcome("server", _SERVER_FAILS, NO_PROMISE_NOTICE),)
    if offer.design.has_items_only:
        return ()
    servers = _server_scenarios(facts)
    sites = (*_site_failover_scenarios(facts), *_lost_site_scenarios(facts))
    return (
        *(FailureOutcome("server", server.event, join_texts(server.consequences, " ")) for server in servers),
        *(FailureOutcome("site", site.event, join_texts(site.consequences, " ")) for site in sites),
    )


def _hardware_scenarios(offer: Offer, facts: DealFacts) -> Iterator[FailureScenario]:
    designs = [site.cluster.design for site in facts.sites]
    yield from _drive_scenarios(offer, designs)
    yield from _server_scenarios(facts)
    if any(design.storage.kind == "external" for design in designs):
        consequence = Text("The servers that use it are down until it is repaired.")
        is_mirrored = all(design.rooms for design in designs if design.storage.kind == "external")
        event = Text("The storage fails in both rooms") if is_mirrored else Text("The storage fails completely")
        yield FailureScenario(WORK_STOPS, event, (consequence,))
    yield from _single_point_scenarios(offer.sized)
    event = Text("The power fails")
    if facts.survives_any_site:
        event = Text("The power fails in all rooms") if facts.is_in_rooms else Text("The power fails at all sites")
    elif any(failover.rooms for failover in facts.failovers):
        event = Text("The power fails at another site")
    yield _power_scenario(offer, event)


def _single_point_scenarios(design: Design) -> Iterator[FailureScenario]:
    """Yield each device without a spare that the drill has found."""
    for failure in design.failures:
        if failure.is_single_point:
            event = Text("{site} fails", site=failure.title)
            if failure.what == "site-link":
                event = Text("All routes between the sites are cut")
            yield FailureScenario(WORK_STOPS, event, (_describe_single_point(failure),))


def describe_site_cuts(design: Design) -> Iterator[Text]:
    """Yield what a cut between the sites does, if it stops VMs."""
    for failure in design.failures:
        if failure.is_single_point and failure.what == "site-link":
            yield Text("If all routes between the sites are cut: {effect}", effect=_describe_single_point(failure))


def _describe_single_point(failure: Failure) -> Text:
    if failure.may_reset_all:
        return Text(
            "Although both sites reach the witness, they may not agree on which of them carries on. All VMs can then "
            "be down until you switch off one site."
        )
    if failure.state == "manual" and not failure.guests.down:
        return Text("All VMs may stop until an administrator powers off one site.")
    text = Text("{n:VM is|VMs are} down until an administrator steps in.")
    return text.filled(n=failure.guests.down)


def _power_scenario(offer: Offer, event: Text) -> FailureScenario:
    power_cut = describe_power_cut(offer.design)
    if power_cut is not None:
        return FailureScenario(WORK_STOPS, event, (power_cut,))
    if has_own_ups(offer.project):
        return FailureScenario(WORK_STOPS, event, (Text("Work continues only while your UPS lasts."),))
    return FailureScenario(WORK_STOPS, event, (Text("Without a UPS, the servers are down until power returns."),))


def _drive_scenarios(offer: Offer, designs: Sequence[Design]) -> Iterator[FailureScenario]:
    event = Text("A drive fails")
    availability = offer.project.availability
    wants_redundancy = availability is None or availability.disk_failures != 0
    if any(design.storage.is_single_drive for design in designs):
        yield FailureScenario(
            WORK_STOPS, event, (Text("Its data is lost unless it has been backed up."),), ("default.disk_failures",)
        )
    elif not all(design.storage.specified for design in designs):
        yield FailureScenario(_NOT_CHECKED, event, (Text("We cannot tell, because we do not know your storage."),))
    elif not any(design.storage.existing for design in designs) and wants_redundancy:
        switch_states = {failure.state for failure in offer.sized.failures if failure.what == "switch"}
        # Of the customer's own network we know too little to promise anything.
        has_switches = all(cluster.switch_sets for cluster in offer.design.configuration.clusters)
        if has_switches and switch_states == {"runs"}:
            event = Text("A drive or a switch fails")
        yield FailureScenario(WORK_CONTINUES, event, (Text("No interruption and no data loss."),))


def _name_clusters(clusters: Sequence[SiteDesign]) -> Text:
    # A cluster across sites has the names of them all.
    lengths = [_MAX_SITE_NAME_LENGTH * max(len(cluster.design.rooms), 1) for cluster in clusters]
    names = list(map(truncate_cluster_label, clusters, lengths, strict=True))
    return abbreviate_names(names, [cluster.count for cluster in clusters])


def _server_scenarios(facts: DealFacts) -> Iterator[FailureScenario]:
    """Yield the worst case among sites with a failover reserve, and among those without."""
    for group in facts.server_failures:
        failure = group.failure
        event = _SERVER_FAILS
        if len(facts.server_failures) > 1:
            event = Text("A server fails ({sites})", sites=_name_clusters(group.clusters))
        if group.shortfall is not None:
            yield FailureScenario(WORK_STOPS, event, (group.shortfall,))
            continue
        if not failure.has_reserve:
            yield FailureScenario(WORK_STOPS, event, _describe_without_reserve(facts, group))
            continue
        consequences = [failure.downtime, describe_local_loss(facts) or failure.data_loss]
        if group.vms_without_ha and not failure.is_manual:
            text = Text("{n:less critical VM|less critical VMs} may have to wait for the repair.")
            consequences.append(text.filled(n=group.vms_without_ha))
        if group.cannot_rebuild:
            consequences.append(Text("Until the repair, there is one fewer copy of your data."))
        rules = NO_REBUILD_RULES if group.cannot_rebuild else ()
        yield FailureScenario(WORK_CONTINUES, event, tuple(consequences), rules)


def _describe_without_reserve(facts: DealFacts, group: FailureGroup) -> tuple[Text, ...]:
    """Return what the failure of a single server does. The failover for the loss of its site also helps then."""
    failure = group.failure
    if group.failover is not None:
        time = approximate_duration(group.failover.recovery_minutes or 0)
        loss = describe_lost_work(group.failover.lost_minutes or 0)
        if omits_vms_of_covered_sites(facts):
            start = Text("An administrator starts selected VMs at another site, which takes {time}.", time=time)
            return start, loss, Text("The other VMs wait for the server."), failure.downtime, failure.data_loss
        start = Text("An administrator starts its VMs at another site, which takes {time}.", time=time)
        return start, loss
    if facts.standby_servers and all(site.site_loss.outcome == "manual" for site in group.sites):
        return failure.downtime, failure.data_loss, Text("You can fail over to the standby site instead of waiting.")
    if failure.outage_minutes is not None and not failure.is_manual:
        return failure.downtime, Text("A weekend or a missing spare part can delay the repair."), failure.data_loss
    return failure.downtime, failure.data_loss


def _site_failover_scenarios(facts: DealFacts) -> Iterator[FailureScenario]:
    """Yield the loss of a site whose VMs then run elsewhere: in another room, or at the standby site."""
    event = Text("A whole site fails")
    for failover in facts.failovers:
        time = approximate_duration(failover.rto_minutes)
        lost = describe_lost_work(failover.rpo_minutes or 0)
        if failover.rooms:
            rooms = tuple(truncate_line(room, _MAX_SITE_NAME_LENGTH) for room in failover.rooms)
            takeover = Text("Another of these sites takes over after {time}.", time=time)
            if are_rooms(failover.rooms):
                takeover = Text("Another room takes over after {time}.", time=time)
            room_fails = Text("{site} fails", site=describe_either_room(rooms))
            yield FailureScenario(WORK_CONTINUES, room_fails, (takeover, lost))
            # The cluster survives the loss of one room, so a further failover is for the loss of all of them.
            together = join_with_and([Text("{name}", name=room) for room in rooms])
            event = Text("{sites} fail together", sites=together)
            if any(site.site_loss.outcome == "manual" for site in facts.sites):
                event = Text("{sites} fail together, or another site", sites=together)
        elif failover.is_automatic or facts.standby is None:
            takeover = Text("Another site takes over after {time}.", time=time)
            if facts.is_in_rooms:
                event = Text("A whole room fails")
                takeover = Text("Another room takes over after {time}.", time=time)
            yield FailureScenario(WORK_CONTINUES, event, (takeover, lost))
        else:
            if len(facts.failovers) == 1 and takes_over_main_site_only(facts):
                event = Text("The main site fails")
            elif len(facts.failovers) == 1 and facts.sites_without_failover:
                covered = [site.cluster for site in facts.sites if site.site_loss.has_failover]
                event = Text("A site is lost ({sites})", sites=_name_clusters(covered))
            yield FailureScenario(WORK_STOPS, event, tuple(_describe_takeover(facts, failover)), ("fleet.failover",))


def _describe_takeover(facts: DealFacts, failover: SiteFailover) -> Iterator[Text]:
    assert facts.standby is not None
    manual = Text("An administrator starts the VMs at the standby site, which takes {time}.")
    if facts.standby.site is None:
        manual = Text("An administrator starts the VMs at another site, which takes {time}.")
    yield manual.filled(time=approximate_duration(failover.rto_minutes))
    yield describe_lost_work(failover.rpo_minutes or 0)
    yield from describe_uncovered_vms(facts)
    if omits_vms_of_covered_sites(facts):  # A site without any failover has its own row.
        yield Text("The VMs that are not taken over stay down until their servers are replaced.")
    if facts.standby.needs_backups:
        yield from filter(None, [describe_vms_without_backup(facts.backup.vms_left_out)])


def _lost_site_scenarios(facts: DealFacts) -> Iterator[FailureScenario]:
    """Yield the loss of a site that no other takes over, if there is one."""
    loss = facts.worst_site_loss
    if loss is None:
        return
    sites = facts.sites_without_failover
    event = _FIRE
    if facts.failovers and all(site.is_branch for site in sites):
        event = Text("A branch is lost")
    elif facts.failovers:
        event = Text("A site is lost ({sites})", sites=_name_clusters([site.cluster for site in sites]))
    outcome = _NOT_CHECKED if loss.outcome == "unchecked" else WORK_STOPS
    rules = OFFSITE_RULES if loss.outcome in ("portable", "backups-lost") else ()
    yield FailureScenario(outcome, event, tuple(_describe_lost_site(facts, loss)), rules)


def _describe_lost_site(facts: DealFacts, loss: SiteLoss) -> Iterator[Text]:
    slow_link = facts.backup.slow_link
    if slow_link is not None:
        yield describe_slow_link(slow_link)
    match loss.outcome:
        case "unchecked":
            yield unchecked_backup_notice(facts.backup.product)
        case "no-backup":
            yield Text("The data is lost along with the servers.")
        case "restore" if facts.failovers:
            yield Text("You restore its backup to a new server.")
        case "restore":
            yield Text("You restore the off-site copy to new servers.")
        case "portable":
            yield Text("You need new servers. Only backups that you keep off site are safe.")
        case "backups-lost" if slow_link is not None and slow_link.carries != "branches":
            yield Text("With a faster link, you restore the off-site copy to new servers.")
            yield Text("Until then, both data and backups may be lost.")
        case "backups-lost" if facts.site_count > 1 or facts.standby_servers:
            yield Text("At the backup server’s site, both data and backups are lost.")
        case "backups-lost":
            yield Text("Both data and backups are lost.")
    if loss.outcome == "restore" and not facts.failovers:
        yield from filter(None, [describe_offsite_restore(facts.backup.link)])
    if loss.lost_minutes is not None and slow_link is None:
        yield describe_lost_work(loss.lost_minutes)


def _lost_data_scenarios(facts: DealFacts) -> Iterator[FailureScenario]:
    """Yield the events after which only a backup brings the data back."""
    backup = facts.backup
    deleted = Text("Files are deleted")
    attack = Text("Ransomware attack")
    if not backup.is_sold:
        yield FailureScenario(WORK_STOPS, Text("Deletion, ransomware"), (Text("Backup is not included."),))
        return
    yield FailureScenario(WORK_CONTINUES, deleted, (Text("They can be restored from the last backup."),))
    if not backup.survives_attack:
        risk = Text("An attacker could delete the backups too.")
        if backup.slow_link is not None and backup.is_pulled:
            risk = Text("The second backup server protects your data only once its link is faster.")
        yield FailureScenario(WORK_STOPS, attack, (risk,), _OFFLINE_RULES)
        return
    restore = Text("Data can be restored from the second backup server. Its copies cannot be deleted from the first.")
    if backup.media:
        restore = Text("You restore from the last media that you have removed and stored elsewhere.")
    yield FailureScenario(WORK_STOPS, attack, (restore,))
