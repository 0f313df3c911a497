"""The scope of supply: inclusions, exclusions and the customer's obligations."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from wizard.documents.blocks import Block, Fact, Facts, Heading, Lists, Paragraph, cut
from wizard.documents.offer.source import Source
from wizard.documents.words import NAME
from wizard.model.cabling import CableRun
from wizard.model.commercial import KEPT
from wizard.model.names import STORAGES
from wizard.model.offer import PACKAGE, OfferLine
from wizard.model.survey_answers import has_core_licences, lacks_linux
from wizard.model.text import Text

_WORK = ("services", "training", "support", "other")
_MOST_POINTS = 4
_LAN, _ARRAY = "lan", "array"
"""Device keys of the customer's network and storage in the cabling."""
_MOST_STORES = 6


def scope_chapter(source: Source) -> Iterable[Block]:
    """Yield the customer's obligations, preceded by the scope lists unless the second page shows them."""
    offer, say = source.offer, source.voice.say
    if source.decides:
        yield Heading(1, say(Text("Customer prerequisites")), "scope")
    else:
        yield Heading(1, say(Text("Scope of supply and customer prerequisites")), "scope")
        yield scope_lists(source)
        yield Heading(2, say(Text("Customer prerequisites")), "provided")
    yield Facts(tuple(_provided(source)))
    if has_core_licences(offer.project) and offer.licensable_cores:
        cores = Text("Per-core licences must cover {n:core|cores} in the nodes.", n=offer.licensable_cores)
        yield Paragraph(say(cores))
    if lacks_linux(offer.project) and not any(line.counted and line.group == "training" for line in offer.lines):
        yield Paragraph(say(Text("The staff who run the servers need Linux skills or training.")))


def scope_lists(source: Source) -> Lists:
    """Return the side-by-side lists of included and excluded items."""
    say = source.voice.say
    both = (
        (say(Text("Included in the price")), tuple(_included(source))),
        (say(Text("Not included")), tuple(map(say, _left_out(source)))),
    )
    return Lists(tuple(one for one in both if one[1]))


def _included(source: Source) -> Iterator[str]:
    say = source.voice.say
    lines = source.offer.lines
    counted = [line for line in lines if line.counted and not line.on_request and line.group not in (KEPT, PACKAGE)]
    if any(line.per == "once" and line.group not in _WORK for line in counted):
        yield say(Text("The machines and parts in the bill of materials"))
    yield from _promise(source, [line for line in counted if line.article.machine])
    if subscriptions := [line for line in counted if line.group == "subscriptions"]:
        yield say(Text("Per year: tested updates from Proxmox"))
        if not _forum_only(source):
            yield from _promise(source, subscriptions)
    said = [cut(source.sentence(line.text), NAME) for line in counted if line.group in _WORK]
    said += (f"{source.group_title(key)} · {words}" for key, words in source.shared_support.items() if words)
    yield from said[:_MOST_POINTS]
    if len(said) > _MOST_POINTS:
        yield say(Text("and {n:more|more}", n=len(said) - _MOST_POINTS))


def _forum_only(source: Source) -> bool:
    return {line.article.response for line in source.offer.lines if line.counted} - {""} == {"forum only"}


def _promise(source: Source, lines: Iterable[OfferLine]) -> Iterator[str]:
    """Yield the warranty or response time if all lines share it; the bill shows it per line."""
    said = {source.sentence(line.article.promise) if line.article.promise else "" for line in lines}
    if len(said) == 1 and all(said):
        yield said.pop()


def _provided(source: Source) -> Iterator[Fact]:
    power, voice, say = source.offer.sized.power, source.voice, source.voice.say
    if source.offer.extension is not None:
        words = Text("in working order and as described; their space, power and cooling are not included here")
        yield Fact(say(Text("Servers retained")), say(words))
    if power.rack_units or source.offer.extension is None:
        yield Fact(say(Text("Space in the rack")), voice.counted(power.rack_units, "U"), source.link(power.rack_units))
    if power.maximum_watts:
        watts = say(Text("up to {n:number} W", n=power.maximum_watts))
        yield Fact(say(Text("Power")), watts, source.link(power.maximum_watts))
        heat = voice.heat(power.maximum_watts, power.heat_btu_per_hour)
        yield Fact(say(Text("Cooling")), heat, source.link(power.heat_btu_per_hour))
    if source.offer.extension is None:
        yield from _connections(source)
    elif source.offer.extension.nodes:
        yield Fact(say(Text("Free ports in the existing network")), say(Text("for each new machine")))


def _connections(source: Source) -> Iterator[Fact]:
    design, project, voice, say = source.offer.design, source.offer.project, source.voice, source.voice.say
    runs = [*design.cabling, *(run for site in design.per_site for run in site.design.cabling)]
    bought = any(one.storage.array for one in (design, *(site.design for site in design.per_site)))
    for title, device in (
        (Text("Free ports in the existing network"), _LAN),
        (Text("Free ports on the existing storage"), _ARRAY),
    ):
        if (ports := _free_ports(runs, device)) and not (bought and device == _ARRAY):
            words = ", ".join(f"{voice.number(count)} × {voice.number(gbps)}\u00a0Gbit/s" for gbps, count in ports)
            yield Fact(say(title), words, "cabling")
    for store in project.existing.storage[:_MOST_STORES] if design.storage.existing else ():
        yield Fact(
            say(Text("Existing storage")), f"{voice.name(STORAGES, store.kind)}, {voice.size(store.usable)}", "request"
        )
    if project.existing.quorum_host and design.quorum.qdevice:
        yield Fact(say(Text("Witness (QDevice)")), say(Text("a machine outside the cluster for the third vote")))
    if project.site_links:
        yield Fact(say(Text("Inter-site links")), say(Text("as specified, including latency")))


def _free_ports(runs: Iterable[CableRun], device: str) -> list[tuple[int, int]]:
    """Return (speed, count) of the cables that end at an existing device, fastest first."""
    wanted = Counter(run.gbps for run in runs for end in (run.start, run.end) if end.device == device)
    return sorted(wanted.items(), reverse=True)


def _left_out(source: Source) -> Iterator[Text]:
    lines = [line for line in source.offer.lines if line.priced]
    yield Text("Licences for operating systems and applications")
    yield Text("Changes to your network")
    for group, words in (
        (
            "services",
            Text("Installation") if source.offer.extension else Text("Installation and migration of your applications"),
        ),
        ("training", Text("Training")),
        ("other", Text("Server rack, power distribution, UPS")),
    ):
        members = [line for line in lines if line.group == group]
        if not any(line.counted for line in members):
            yield Text("{what} (see options)", what=words) if members and group != "other" else words
    if _forum_only(source):
        yield Text("Proxmox support, other than the forum")
    if source.offer.sized.backup is None:
        yield Text("Backup")
