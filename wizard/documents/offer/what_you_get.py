"""Summarises the offered system in plain language and one drawing."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from wizard.documents.blocks import Block, Figure, Paragraph, cut
from wizard.documents.drawings.overview import Group, overview_scene
from wizard.documents.offer.source import Source
from wizard.documents.offer.standing import verdict_words
from wizard.documents.words import NAME
from wizard.model.existing import Extension
from wizard.model.loads import growth_of
from wizard.model.offer import Offer
from wizard.model.text import Text

_NAMED_SITES = 2
_Kind = tuple[int, Text, Text]


def what_you_get(source: Source) -> Iterator[Block]:
    """Yield a short summary and a drawing of the machines it mentions."""
    offer, say = source.offer, source.voice.say
    words = map(say, _new_words(offer)) if offer.extension is None else _added_words(source, offer.extension)
    yield Paragraph(" ".join(words), "opening")
    groups = [
        Group(count, say(name), say(purpose), main)
        for kinds, main in (
            (_kept(offer), not offer.sized.nodes),
            (_servers(offer), True),
            (_others(offer), not _sites(offer)),
        )
        for count, name, purpose in kinds
        if count
    ]
    if groups:
        said = "; ".join(f"{one.name}: {one.purpose}" for one in groups)
        yield Figure(overview_scene(groups, source.measure), "", said)


def _sites(offer: Offer) -> Counter[str]:
    """Count the new compute nodes at each site."""
    return Counter(one.site or "" for one in offer.sized.nodes if one.role == "compute" for _ in range(one.count))


def _new_words(offer: Offer) -> Iterator[Text]:
    design, sites = offer.design, _sites(offer)
    count = sites.total()
    if design.per_site:
        yield Text(
            "Your applications run on {n:server|servers} at {sites:site|sites}. Each site operates independently, and "
            "all are managed centrally.",
            n=count,
            sites=len(sites),
        )
    elif design.recovery.site_loss_survived:
        yield Text("Your applications run on {n:server|servers} at two sites that store the same data.", n=count)
    elif design.compute.plans_failure:
        yield Text("Your applications run on a failover cluster of {n:server|servers}.", n=count)
    elif count == 1:
        yield Text("Your applications run on one server.")
    else:
        yield Text("Your applications run on {n:server|servers}.", n=count)
    if design.backup is not None:
        yield Text("Your data is backed up every day.")
    (rate, years), size = growth_of(offer.assessment), design.storage.usable_bytes
    if rate and years:
        yield Text(
            "There is room for about {size:sold} of data: enough for {n:year|years} at {rate:percent} annual growth.",
            size=size,
            n=years,
            rate=rate,
        )
    else:
        yield Text("There is room for about {size:sold} of data.", size=size)


def _added_words(source: Source, way: Extension) -> Iterator[str]:
    say = source.voice.say
    if source.offer.project.existing.servers:
        answer = source.sentence(source.standing.answer).rstrip(".")
        yield say(Text("Are the existing servers sufficient as they are? {answer}.", answer=answer))
    else:
        yield from verdict_words(source)
    if way.bill:
        yield say(Text("Our recommendation: {what}.", what=source.sentence(way.title).rstrip(".")))
    if way.lasts_until is not None:
        yield say(Text("This is sufficient until {day:month}.", day=way.lasts_until))
    if way.backup is not None:
        yield say(Text("Your data is backed up every day."))


def _kept(offer: Offer) -> Iterator[_Kind]:
    if offer.extension is not None:
        count = sum(one.count for one in offer.extension.kept)
        name = Text("{n:existing server|existing servers}", n=count) if count else Text("Your servers")
        yield count or 1, name, Text("still in use")


def _servers(offer: Offer) -> Iterator[_Kind]:
    sites = _sites(offer)
    if len(sites) == 1:
        yield sites.total(), Text("{n:new server|new servers}", n=sites.total()), Text("for your applications")
        return
    named = sites.most_common(_NAMED_SITES if len(sites) <= _NAMED_SITES else 1)
    for site, count in named:
        yield count, Text("{n:new server|new servers}", n=count), Text("{name}", name=cut(site, NAME))
    rest = sites.total() - sum(count for _, count in named)
    yield rest, Text("{n:new server|new servers}", n=rest), Text("at {n:more site|more sites}", n=len(sites) - 1)


def _others(offer: Offer) -> Iterator[_Kind]:
    roles = Counter(one.role for one in offer.sized.nodes for _ in range(one.count))
    if offer.extension is None:
        stores = [site.design.storage for site in offer.design.per_site] or [offer.design.storage]
        if external := [one for one in stores if one.kind == "external"]:
            name = Text("Your storage system") if all(one.existing for one in external) else Text("Storage system")
            yield len(external), name, Text("for your data")
        # Count a QDevice even if none is bought.
        roles["qdevice"] = roles["qdevice"] or int(offer.design.quorum.qdevice)
    yield roles["qdevice"] + roles["tie-breaker"], Text("Witness"), Text("decides on failover")
    yield roles["backup"], Text("{n:backup server|backup servers}", n=roles["backup"]), Text("for daily backups")
