"""What gets worse from one offer to another, by comparing their records of facts."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction
from typing import Final, Literal, NamedTuple

from wizard.documents.offer.phrases.loss_words import describe_slow_link, describe_uncovered_vms
from wizard.documents.offer.phrases.site_names import at_any_cluster
from wizard.model.labels.names import lost_time
from wizard.model.results.backup_coverage import describe_vms_without_backup
from wizard.model.results.deal_facts import DealFacts, severity_of
from wizard.model.results.pools import describe_room, lowers_storage
from wizard.model.results.server_failure import ServerFailure
from wizard.model.results.site_facts import LossOutcome, SiteFacts, SiteLoss
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text

_SERVER_FAILS: Final = Text("If a server fails")
_SITE_FAILS: Final = Text("If a site fails")
_WORSE_OUTCOMES: Final[dict[LossOutcome, Text]] = {
    "manual": Text("{event}, the failover is then manual."),
    "restore": Text("{event}, you must then restore its backup to new servers."),
    "portable": Text("{event}, only backups that you keep off site are then safe."),
    "unchecked": Text("{event}, you then depend on your own backup."),
    "backups-lost": Text("{event}, both data and backups are then lost."),
    "no-backup": Text("{event}, its data is then lost."),
}


class WorseFact(NamedTuple):
    """A promise that has become weaker."""

    subject: Literal["main site", "other site", "protection", "attack"]
    text: Text


def describe_worse_facts(before: DealFacts, after: DealFacts) -> list[Text]:
    """Return a sentence for each promise on failures, backups or capacity that ``after`` weakens."""
    return [fact.text for fact in worse_facts(before, after)]


def worse_facts(before: DealFacts, after: DealFacts) -> Iterator[WorseFact]:
    """Yield what ``after`` weakens, and what that concerns."""
    pairs = list(_matching_sites(before, after))
    sites_by_sentence: dict[tuple[Text, Text], list[SiteFacts]] = {}
    for old, new in pairs:
        sentences = [(_SERVER_FAILS, text) for text in _worse_server_failure(old.server_failure, new.server_failure)]
        sentences += ((_SITE_FAILS, text) for text in _worse_site_loss(old.site_loss, new.site_loss))
        for sentence in sentences:
            sites_by_sentence.setdefault(sentence, []).append(new)
    for (event, text), sites in sites_by_sentence.items():
        if len(sites) < len(pairs):
            event = Text("{event} ({where})", event=event, where=at_any_cluster([site.cluster for site in sites]))
        is_main = any(site is after.main_site for site in sites)
        yield WorseFact("main site" if is_main else "other site", text.filled(event=event))
    yield from (WorseFact("protection", text) for text in _worse_protection(before, after))
    if before.backup.survives_attack and after.backup.is_sold and not after.backup.survives_attack:
        yield WorseFact("attack", Text("An attacker could delete the backups too."))
    for old, new in pairs:
        if (less := _less_storage(old, new, names_site=len(pairs) > 1)) is not None:
            yield WorseFact("main site" if new is after.main_site else "other site", less)
    yield from (WorseFact("main site", text) for text in _worse_limit(before, after))


def _matching_sites(before: DealFacts, after: DealFacts) -> Iterator[tuple[SiteFacts, SiteFacts]]:
    """Yield each site before and after. The main site has no name while it is the only one."""
    if not (before.sites and after.sites):
        return
    by_key = {site.cluster.key: site for site in before.sites}
    for site in after.sites:
        old = before.main_site if site is after.main_site else by_key.get(site.cluster.key)
        if old is not None:
            yield old, site


def _worse_server_failure(old: ServerFailure, new: ServerFailure) -> Iterator[Text]:
    if old.has_reserve and not new.has_reserve:
        yield Text("{event}, its VMs are then down until the repair.")
    elif old.restarts and not new.restarts:
        yield Text("{event}, an administrator must then restart its VMs.")
    else:
        yield from _longer_outage(old.outage_minutes, new.outage_minutes)
    yield from _greater_loss(old.lost_minutes, new.lost_minutes)


def _worse_site_loss(old: SiteLoss, new: SiteLoss) -> Iterator[Text]:
    # The customer's own backup is not assessed, and stays beside a new one.
    if old.outcome not in (new.outcome, "unchecked") and severity_of(new) > severity_of(old):
        yield _WORSE_OUTCOMES[new.outcome]
    yield from _greater_loss(old.lost_minutes, new.lost_minutes)
    yield from _longer_outage(old.recovery_minutes, new.recovery_minutes)


def _greater_loss(old: Fraction | int | None, new: Fraction | int | None) -> Iterator[Text]:
    if old is None or new is None or new <= old:
        return
    if not old:
        yield Text("{event}, up to {time} of changes may then be lost, instead of none.", time=lost_time(new))
    elif str(lost_time(new)) != str(lost_time(old)):
        text = Text("{event}, up to {time} of changes may then be lost, instead of {before}.")
        yield text.filled(time=lost_time(new), before=lost_time(old))


def _longer_outage(old: int | None, new: int | None) -> Iterator[Text]:
    if old is None or new is None or new <= old:
        return
    if str(approximate_duration(new)) != str(approximate_duration(old)):
        text = Text("{event}, the VMs then run again after {time}, instead of {before}.")
        yield text.filled(time=approximate_duration(new), before=approximate_duration(old))


def _worse_protection(before: DealFacts, after: DealFacts) -> Iterator[Text]:
    old = before.backup
    new = after.backup
    if after.shortfall is not None and before.shortfall is None:
        yield after.shortfall
    elif 0 < after.tolerated_failures < before.tolerated_failures:
        text = Text("The reserve then covers {n:failed node|failed nodes} instead of {before}.")
        yield text.filled(n=after.tolerated_failures, before=before.tolerated_failures)
    if before.standby and after.standby and after.standby.guests < before.standby.guests:
        yield from describe_uncovered_vms(after)
    if old.is_sold and not new.is_sold:
        yield Text("Backup is not included.")
        return
    if new.slow_link is not None and old.slow_link is None:
        yield describe_slow_link(new.slow_link)
    elif old.survives_site and not new.survives_site:
        yield Text("The backups have no off-site copy.")
    if old.is_sold and new.vms_left_out > old.vms_left_out:
        yield from filter(None, [describe_vms_without_backup(new.vms_left_out)])


def _less_storage(before: SiteFacts, after: SiteFacts, *, names_site: bool) -> Text | None:
    old = before.cluster.design.storage
    new = after.cluster.design.storage
    if not lowers_storage(old, new):
        return None
    text = Text("Usable storage is then {new} instead of {old}.")
    if names_site:
        text = Text("Usable storage {where} is then {new} instead of {old}.", where=at_any_cluster([after.cluster]))
    return text.filled(old=describe_room(old), new=describe_room(new))


def _worse_limit(before: DealFacts, after: DealFacts) -> Iterator[Text]:
    old = before.limits.servers
    new = after.limits.servers
    if old is None or new is None or old.until is None or new.until is None:
        return
    if (new.until.year, new.until.month) < (old.until.year, old.until.month):
        text = Text("The capacity is then sufficient until {day:month} instead of {before:month}.")
        yield text.filled(day=new.until, before=old.until)
