"""Answers for a buyer who compares offers: headroom, cores, restore time and expandability."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Heading, Paragraph
from wizard.documents.offer.source import Source
from wizard.model.loads import Load, Resource, growth_of, loads, used_share
from wizard.model.names import joined
from wizard.model.text import Text

_USED: dict[Resource, Text] = {
    "cores": Text("{share:percent} of the cores"),
    "memory": Text("{share:percent} of the memory"),
    "storage": Text("{share:percent} of the usable storage"),
}


def comparing_chapter(source: Source) -> Iterator[Block]:
    """Yield each comparison question that the offer's data can answer, with its answer."""
    asked = (
        (Text("How much headroom is there?"), _headroom),
        (Text("Why this number of cores?"), _cores),
        (Text("How long does it take to restore everything?"), _restore),
        (Text("Can memory and drives be added later?"), _room),
    )
    answers = [(question, words) for question, answer in asked if (words := list(answer(source)))]
    if answers:
        yield Heading(1, source.sentence(Text("Comparing offers")), "comparing")
    for question, words in answers:
        yield Paragraph(source.sentence(question), "strong")
        yield Paragraph(" ".join(map(source.sentence, words)))


def _loads(source: Source) -> dict[Resource, Load]:
    way = source.offer.extension
    if way is None:
        return loads(source.offer.design)
    fullest_last = sorted(way.lasting, key=lambda one: used_share(one.needed, one.available) or 0)
    return {one.resource: Load(one.needed, one.available) for one in fullest_last}


def _headroom(source: Source) -> Iterator[Text]:
    offer = source.offer
    shares = {key: used_share(load.needed, load.there) for key, load in _loads(source).items()}
    used = [words.filled(share=shares[key]) for key, words in _USED.items() if shares.get(key)]
    if not used:
        return
    if len(used) > 1:
        used = [Text("{others} and {last}", others=joined(used[:-1]), last=used[-1])]
    rate, years = growth_of(offer.assessment)
    if rate and years:
        words = Text("Growth is included: after {n:year|years} at {rate:percent} a year, the VMs use {used}.")
        yield words.filled(n=years, rate=rate, used=joined(used))
    else:
        yield Text("No growth is planned. The VMs use {used}.", used=joined(used))
    way = offer.extension
    if way is None and offer.design.per_site:
        yield Text("Each figure is for the site with the least headroom.")
    elif source.plans_failure if way is None else any(one.failures for one in way.lasting):
        yield Text("The reserve for a server failure has already been deducted.")
    if way is None and not offer.design.per_site and source.plans_failure:
        compute = offer.design.compute
        if compute.memory_needed_after_failure_bytes < compute.memory_needed_bytes:
            yield Text("It covers only the VMs that must restart automatically (HA).")
    until = way.lasts_until if way else offer.expansion and offer.expansion.until
    if until:
        yield Text("At this rate the capacity lasts until {day:month}.", day=until)
    yield Text("Compare usable storage, not raw drive capacity.")


def _cores(source: Source) -> Iterator[Text]:
    if source.offer.extension is not None:
        return
    design = source.offer.design
    compute = design.compute
    yield Text(
        "You are buying {bought:core|cores} to run VMs. After system overhead, that leaves {available} for the VMs, "
        "which need {needed}.",
        bought=sum(one.count * one.cores for one in design.nodes if one.role == "compute"),
        available=compute.cores_available,
        needed=compute.cores_needed,
    )
    if design.per_site:
        yield Text("One site cannot use the spare cores of another.")
    elif compute.plans_failure:
        words = Text("With {n:server|servers} down, {left:core remains|cores remain}.")
        yield words.filled(n=compute.failures_tolerated, left=compute.cores_after_failure)
    yield from _found(source, "default.vcpus_per_core")
    yield from _found(source, "windows.host_cores") or [
        Text("Proxmox is not charged per core; other software, such as Windows Server or databases, may be.")
    ]


def _restore(source: Source) -> Iterator[Text]:
    backup, minutes = source.offer.sized.backup, source.voice.minutes
    if backup is None:
        return
    yield Text(
        "The calculated time is {everything} for all VMs and {largest} for the largest, based on the data volume at "
        "the end of the planning period. You decide which VMs are restored first.",
        everything=minutes(backup.restore_all_minutes),
        largest=minutes(backup.restore_largest_minutes),
    )
    if source.offer.extension is None and source.offer.design.per_site:
        yield Text("Restoring to another site is also limited by the link to that site.")
    yield from _found(source, "backup.link_share")


def _room(source: Source) -> Iterator[Text]:
    yield from _found(source, "expansion.room_share")


def _found(source: Source, rule: str) -> list[Text]:
    return [one.text for one in source.offer.findings if one.rule == rule]
