"""A plain-language table of failure scenarios and their outcomes, with a remedy for each gap."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from math import ceil

from wizard.documents.blocks import Block, Column, Heading, Row, Table, cut
from wizard.documents.offer.choices import CHOICES, Choice, lettered, remedy_words
from wizard.documents.offer.everyday import duration
from wizard.documents.offer.source import Source
from wizard.model.assessment import Design
from wizard.model.existing import Extension
from wizard.model.names import listed
from wizard.model.offer import Offer
from wizard.model.remedy import RemedyKey
from wizard.model.text import Text

GOES_ON, STOPS, LOST = Text("Work continues"), Text("Work stops"), Text("Not covered")
_SERVER = Text("A server fails")
_SITE = 30


@dataclass(frozen=True, slots=True)
class Mishap:
    """A failure event with its severity and consequences."""

    outcome: Text
    event: Text
    follows: tuple[Text, ...]
    remedy: RemedyKey | None = None


def mishap_blocks(source: Source, every: Sequence[Choice]) -> Iterator[Block]:
    """Yield the table of failure scenarios, least severe first."""
    say, found = source.voice.say, list(mishaps(source.offer))
    remedies = {one.remedy.key: remedy_words(source, letter, one) for letter, one in lettered(every) if one.remedy}
    lines = [
        (
            "" if number else say(outcome),
            say(one.event),
            " ".join(map(say, one.follows)),
            remedies.get(one.remedy, "") if one.remedy else "",
        )
        for outcome in (GOES_ON, STOPS, LOST)
        for number, one in enumerate(each for each in found if each.outcome == outcome)
    ]
    columns = (Column("", weight=92, strong=True), Column("", weight=128), Column("", weight=270))
    yield Heading(2, say(Text("Failure scenarios")), "mishaps", front=True)
    rows = tuple(Row(line[:-1], note=line[-1], links=(None, None, CHOICES if line[-1] else None)) for line in lines)
    yield Table(columns, rows, heading_column=1, plain=True)


def mishaps(offer: Offer) -> Iterator[Mishap]:
    """Yield the scenarios that the sizing can assess; existing backups and storage systems are not assessed."""
    if offer.extension is not None:
        yield from _kept(offer.extension)
        if offer.sized.backup is not None:
            yield from _data(offer)
        else:
            follows = Text("You rely on your existing backup, which we have not checked.")
            yield Mishap(LOST, Text("Deletion, fire, ransomware"), (follows,), "backup")
        return
    designs = [site.design for site in offer.design.per_site] or [offer.design]
    yield from _drive(offer, designs)
    yield from _servers(offer, designs)
    if any(one.storage.kind == "external" for one in designs):
        follows = Text("The servers that use it are down until it is repaired.")
        yield Mishap(STOPS, Text("The storage fails completely"), (follows,))
    if not offer.design.recovery.site_loss_survived:
        yield Mishap(STOPS, Text("The power fails"), (Text("Without a UPS, work stops until power is restored."),))
    yield from _data(offer)


def _kept(way: Extension) -> Iterator[Mishap]:
    if any(one.failures for one in way.lasting):
        yield Mishap(GOES_ON, _SERVER, (Text("The others have capacity for the applications that must keep running."),))
    elif way.lasting:
        yield Mishap(STOPS, _SERVER, (Text("Its applications are down until it is repaired."),), "failover")


def _drive(offer: Offer, designs: Sequence[Design]) -> Iterator[Mishap]:
    event, asked = Text("A drive fails"), offer.project.availability
    if any(one.storage.kind == "single-disk" for one in designs):
        outcome = LOST if offer.sized.backup is None else STOPS
        yield Mishap(outcome, event, (Text("Its data is lost unless it has been backed up."),), "drives")
    elif not any(one.storage.existing for one in designs) and (asked is None or asked.disk_failures != 0):
        yield Mishap(GOES_ON, event, (Text("No interruption, and nothing is lost."),))


def _servers(offer: Offer, designs: Sequence[Design]) -> Iterator[Mishap]:
    """Yield the worst case among sites with a failover reserve, and among those without."""
    for reserve in (True, False):
        alike = [one for one in designs if one.compute.plans_failure == reserve]
        if not alike:
            continue
        sites = [one.site for one in offer.design.per_site if one.design.compute.plans_failure == reserve]
        event = _SERVER
        if len(alike) < len(designs):
            event = Text("A server fails ({sites})", sites=listed([cut(site, _SITE) for site in sites]))
        follows = [_pause(alike, reserve=reserve), _loss(offer, alike)]
        groups = [one for one in offer.project.workload.groups if not sites or one.site in (None, *sites)]
        if reserve and (waiting := sum(one.count for one in groups if one.ha is False)):
            follows.append(
                Text("{n:less critical system|less critical systems} may have to wait for the repair.", n=waiting)
            )
        yield Mishap(GOES_ON if reserve else STOPS, event, tuple(follows), None if reserve else "failover")


def _pause(designs: Sequence[Design], *, reserve: bool) -> Text:
    times = [one.recovery.rto_minutes for one in designs]
    if None in times:
        return Text("Its applications are down until it is repaired.")
    time = duration(max(one or 0 for one in times))
    if reserve:
        return Text("Another server takes over after {time}.", time=time)
    return Text("It is repaired, and work resumes after {time}.", time=time)


def _loss(offer: Offer, designs: Sequence[Design]) -> Text:
    times = [one.recovery.rpo_minutes for one in designs]
    if None in times:
        if offer.sized.backup is None:
            return Text("Its data may be lost.")
        return Text("Anything entered since the last backup is then lost.")
    if lost := max(one or 0 for one in times):
        return Text("Up to {time} of work is lost.", time=duration(ceil(lost)))
    return Text("Saved data is not lost.")


def _data(offer: Offer) -> Iterator[Mishap]:
    backup, deleted, attack = offer.sized.backup, Text("Files are deleted"), Text("Ransomware attack")
    yield _fire(offer)
    if backup is None:
        yield Mishap(LOST, deleted, (Text("This offer does not include backup."),), "backup")
    else:
        yield Mishap(GOES_ON, deleted, (Text("You can restore them from the last backup."),))
        if backup.copy_rule is not None and backup.copy_rule.offline:
            yield Mishap(STOPS, attack, (Text("You restore from a copy that is out of the attacker’s reach."),))
        else:
            yield Mishap(LOST, attack, (Text("An attacker could delete the backups too."),), "offline")


def _fire(offer: Offer) -> Mishap:
    backup, fire = offer.sized.backup, Text("Fire or theft")
    if offer.extension is None and offer.design.recovery.site_loss_survived:
        return Mishap(
            GOES_ON, Text("A whole site fails"), (Text("The other site takes over after a brief interruption."),)
        )
    if backup is None:
        return Mishap(LOST, fire, (Text("The data is lost along with the servers."),))
    if backup.copy_rule is not None and backup.copy_rule.offsite:
        return Mishap(STOPS, fire, (Text("You need new servers. A backup is safe off site."),))
    if backup.removable is not None or backup.tape is not None:
        return Mishap(
            STOPS, fire, (Text("You need new servers. Only backups that you keep off site are safe."),), "offsite"
        )
    follows = Text("Both data and backups are lost.")
    if len({one.site for one in offer.sized.nodes if one.role == "compute"}) > 1:
        follows = Text("At the backup server’s site, both data and backups are lost.")
    return Mishap(LOST, fire, (follows,), "offsite")
