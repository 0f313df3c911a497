"""The requirements chapter: workload, sites, availability, existing equipment, backup and budget."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from wizard.documents.blocks import Block, Column, Fact, Facts, Heading, Note, Paragraph, Row, Table, cut
from wizard.documents.offer.source import Source
from wizard.documents.words import SENTENCE
from wizard.model.measured import measured_use
from wizard.model.names import OFFSITE, ROLES, STORAGES, listed
from wizard.model.project import Backup, GuestGroup, Keep, SiteLink
from wizard.model.text import Text

MOST_GROUPS = 40
FEWEST_BRANCHES = 3
"""From this count on, branches share one row."""
_NAME = 80


def request_chapter(source: Source) -> Iterable[Block]:
    """Yield the chapter on the customer's requirements."""
    say = source.voice.say
    yield Heading(1, say(Text("Your requirements")), "request")
    yield Heading(2, say(Text("Workload")), "workload")
    yield _workload(source)
    yield _demand(source)
    yield from _use(source)
    yield from _on_disks(source)
    yield from _own_ratios(source)
    yield from _sites(source)
    yield Heading(2, say(Text("Availability and backup")), "availability")
    yield Facts(tuple(_availability(source)))


def _workload(source: Source) -> Table:
    """Return the table of guest groups; those beyond the row limit are summed in one row."""
    voice, say = source.voice, source.voice.say
    groups = source.offer.project.workload.groups
    has_sites = any(group.site for group in groups)
    measured = any(group.measured for group in groups)
    alike = _alike(groups)
    rows = []
    for members in alike[:MOST_GROUPS]:
        group = members[0]
        cells = (
            cut(group.name, _NAME) or "–",
            group.count,
            group.vcpus,
            group.memory,
            group.disk,
            None if group.iops is None else group.iops,
            *((_used(group, source),) if measured else ()),
        )
        rows.append(Row((*cells, _places(members, source)) if has_sites else cells))
    rest = [group for members in alike[MOST_GROUPS:] for group in members]
    if rest:
        words = say(Text("and {n:more group|more groups}, combined", n=len(rest)))
        cells = (
            words,
            sum(g.count for g in rest),
            sum(g.count * g.vcpus for g in rest),
            sum(g.count * g.memory for g in rest),
            sum(g.count * g.disk for g in rest),
            None,
            *(("",) if measured else ()),
        )
        rows.append(Row((*cells, "") if has_sites else cells, "subtotal"))
    columns = (
        Column(say(Text("Group")), weight=3),
        Column(say(Text("VMs")), "number"),
        Column(say(Text("vCPUs per VM")), "number"),
        Column(say(Text("Memory per VM")), "size"),
        Column(say(Text("Disk size per VM")), "size"),
        Column(say(Text("IOPS per VM")), "number"),
        *((Column(say(Text("Usage per VM"))),) if measured else ()),
        *((Column(voice.say(Text("Site")), weight=2 if len(alike) < len(groups) else 1),) if has_sites else ()),
    )
    return Table(columns, tuple(rows))


def _used(group: GuestGroup, source: Source) -> str:
    """Format a guest's measured CPU utilisation and memory use."""
    if group.measured is None:
        return "–"
    busy, memory = group.measured.cpu_percent, group.measured.memory
    parts = ["" if busy is None else f"{source.voice.number(busy)}\u00a0%", source.voice.size(memory) if memory else ""]
    return ", ".join(filter(None, parts))


def _alike(groups: Sequence[GuestGroup]) -> list[list[GuestGroup]]:
    """Merge guest groups that differ only in their site, as the branches of a fleet do."""
    found: dict[tuple[object, ...], list[GuestGroup]] = {}
    seen: Counter[tuple[object, ...]] = Counter()
    for group in groups:
        shown = (group.name, group.count, group.vcpus, group.memory, group.disk, group.iops, group.measured)
        here = (*shown, group.site)
        found.setdefault((*shown, seen[here]), []).append(group)  # A duplicate at the same site gets its own row.
        seen[here] += 1
    return list(found.values())


def _places(members: Sequence[GuestGroup], source: Source) -> str:
    """Return a group's site, or the number and names of its sites."""
    names = [cut(group.site or "–", _NAME) for group in members]
    if len(names) == 1:
        return names[0]
    say = source.voice.say
    return say(Text("at each of {n:site|sites}: {sites}", n=len(names), sites=listed(names)))


def _demand(source: Source) -> Block:
    demand = source.offer.assessment.demand
    return Paragraph(
        source.voice.say(
            Text(
                "{guests:VM today; at the end of the planning period it needs|VMs today; at the end of the "
                "planning period they need} {vcpus:vCPU|vCPUs}, {memory:size} of memory and {disk:size} of "
                "storage in total. The largest VM has {largest_vcpus:vCPU|vCPUs} and {largest_memory:size} of "
                "memory.",
                guests=demand.guests,
                vcpus=demand.vcpus,
                memory=demand.memory_bytes,
                disk=demand.disk_bytes,
                largest_vcpus=demand.largest_guest.vcpus,
                largest_memory=demand.largest_guest.memory_bytes,
            )
        )
    )


def _use(source: Source) -> Iterable[Block]:
    """Yield the measured use of the VMs, and whether they are sized by use or by allocation."""
    use, reserve = measured_use(source.offer.project.workload.groups), source.offer.assessment.demand.reserve_percent
    if use is None:
        return
    say = source.voice.say
    if reserve is None:
        text = Text("{use}. The VMs are sized by their allocated resources, not by this usage.", use=use.text)
        yield Paragraph(say(text))
        return
    text = Text(
        "{use}. Cores and memory are sized for this usage plus {reserve} % headroom, not for the VMs’ full allocation.",
        use=use.text,
        reserve=reserve,
    )
    yield Note("warning", say(Text("Sized by measured usage")), say(text))


def _on_disks(source: Source) -> Iterator[Block]:
    """List the guests explicitly allowed on hard disks; assumed ones are listed elsewhere."""
    names = [cut(group.name, _NAME) or "–" for group in source.offer.project.workload.groups if group.storage == "disk"]
    if names:
        text = Text("Hard disks are fast enough for the data of: {names}.", names=listed(list(dict.fromkeys(names))))
        yield Paragraph(source.voice.say(text))


def _own_ratios(source: Source) -> Iterator[Block]:
    """List the guests that have their own vCPU-to-core ratio."""
    ratios: dict[Fraction, list[str]] = {}
    for group in source.offer.project.workload.groups:
        if group.vcpus_per_core is not None:
            ratios.setdefault(group.vcpus_per_core, []).append(cut(group.name, _NAME) or "–")
    for ratio, names in sorted(ratios.items()):
        text = Text("vCPUs per core: {ratio} for {names}.", ratio=ratio, names=listed(list(dict.fromkeys(names))))
        yield Paragraph(source.voice.say(text))


def _sites(source: Source) -> Iterable[Block]:
    project, say = source.offer.project, source.voice.say
    if not project.sites:
        return
    yield Heading(2, say(Text("Sites")), "sites")
    yield Table((Column(say(Text("Site")), weight=2), Column(say(Text("Role")))), tuple(_site_rows(source)))
    if project.site_links:
        links = tuple(_link_rows(source))[:MOST_GROUPS]
        columns = (
            Column(say(Text("Link between")), weight=2),
            Column(say(Text("Latency (ms)")), "number"),
            Column(say(Text("Bandwidth (Gbit/s)")), "number"),
        )
        yield Table(columns, links)


def _site_rows(source: Source) -> Iterator[Row]:
    """Yield a row per site, merging many branches into one row with their count."""
    voice, sites = source.voice, source.offer.project.sites
    branches = [site for site in sites if site.role == "branch"]
    merged = len(branches) >= FEWEST_BRANCHES
    for site in sites:
        if not merged or site.role != "branch":
            yield Row((cut(site.name, _NAME), voice.name(ROLES, site.role)))
        elif site is branches[0]:
            names = cut(", ".join(cut(each.name, _NAME) for each in branches), SENTENCE)
            yield Row((names, f"{len(branches)} × {voice.name(ROLES, site.role)}"))


def _link_rows(source: Source) -> Iterator[Row]:
    """Yield a row per site link, merging identical links from one site, such as those to branches."""
    found: dict[SiteLink, list[str]] = {}
    for link in source.offer.project.site_links:
        start, end = link.between
        found.setdefault(link.model_copy(update={"between": (start, "")}), []).append(cut(end, _NAME))
    for link, ends in found.items():
        for names in [", ".join(ends)] if len(ends) >= FEWEST_BRANCHES else ends:
            yield Row((f"{cut(link.between[0], _NAME)} – {cut(names, SENTENCE)}", link.rtt_ms, link.gbps))


def _availability(source: Source) -> Iterable[Fact]:
    project, voice, say = source.offer.project, source.voice, source.voice.say
    asked = project.availability
    if asked is not None:
        if asked.ha is not None:
            yield Fact(say(Text("High availability")), voice.yes(asked.ha))
        if asked.node_failures is not None:
            yield Fact(say(Text("Node failures tolerated")), voice.number(asked.node_failures))
        if asked.disk_failures is not None:
            yield Fact(say(Text("Drive failures tolerated per node")), voice.number(asked.disk_failures))
        if asked.survive_site_loss is not None:
            yield Fact(say(Text("Survive the loss of a site")), voice.yes(asked.survive_site_loss))
        if asked.survive_rack_loss:
            yield Fact(say(Text("Survive the loss of a rack")), voice.yes(True))
        if asked.rpo_minutes is not None:
            yield Fact(say(Text("Acceptable data loss (RPO)")), voice.minutes(asked.rpo_minutes))
        if asked.rto_minutes is not None:
            yield Fact(say(Text("Recovery time")), voice.minutes(asked.rto_minutes))
    else:
        yield Fact(say(Text("Availability")), say(Text("not answered; see the assumptions")))
    for store in project.existing.storage[:6]:
        yield Fact(say(Text("Existing storage")), f"{voice.name(STORAGES, store.kind)}, {voice.size(store.usable)}")
    yield from _backup(source)
    yield from _companions(source)
    if project.budget.net is not None and source.offer.assessment.budget_net is not None:
        yield Fact(say(Text("Budget, net")), _budget(source))


def _budget(source: Source) -> str:
    """Format the budget as entered, and also in the offer's currency if that differs."""
    budget, voice, taken = source.offer.project.budget, source.voice, source.offer.assessment.budget_net
    assert budget.net is not None
    named = voice.exactly(budget.net, budget.currency)
    if budget.currency == voice.currency or taken is None:
        return named
    return f"{named} ({voice.exactly(taken)})"


def _backup(source: Source) -> Iterable[Fact]:
    backup, voice, say = source.offer.project.backup, source.voice, source.voice.say
    if backup is None:
        return
    if backup.wanted is not None:
        yield Fact(say(Text("Backup required")), voice.yes(backup.wanted))
    if backup.wanted is False:
        return
    if backup.keep is not None:
        yield Fact(say(Text("Backup retention")), _keep_words(backup.keep, source))
    if backup.daily_change_percent is not None:
        yield Fact(say(Text("Daily change rate")), f"{voice.number(backup.daily_change_percent)}\u00a0%")
    yield Fact(say(Text("Off-site copy")), voice.name(OFFSITE, backup.offsite))
    yield from _copies(backup, source)


def _copies(backup: Backup, source: Source) -> Iterable[Fact]:
    voice, say = source.voice, source.voice.say
    if backup.offsite_mbps is not None:
        yield Fact(say(Text("Off-site link")), f"{voice.number(backup.offsite_mbps)}\u00a0Mbit/s")
    yield Fact(say(Text("Tape")), voice.yes(backup.tape))
    for asked, name in (
        (backup.removable, Text("Removable disks")),
        (backup.s3, Text("Object store")),
        (backup.qdevice, Text("QDevice on the backup server")),
        (backup.own_network, Text("Separate backup network")),
        (backup.encrypted, Text("Encrypted by the nodes")),
    ):
        if asked:
            yield Fact(say(name), voice.yes(asked))


def _companions(source: Source) -> Iterable[Fact]:
    project, voice, say = source.offer.project, source.voice, source.voice.say
    if project.preferences.management_network:
        yield Fact(say(Text("Separate management network")), voice.yes(True))
    if project.air_gapped:
        yield Fact(say(Text("Machines without Internet access")), voice.yes(True))
    if project.mail_gateways:
        yield Fact(say(Text("Mail gateways")), voice.number(project.mail_gateways))


def _keep_words(keep: Keep, source: Source) -> str:
    say = source.voice.say
    parts = (
        (keep.last, Text("last {n}", n=keep.last)),
        (keep.hourly, Text("{n} hourly", n=keep.hourly)),
        (keep.daily, Text("{n} daily", n=keep.daily)),
        (keep.weekly, Text("{n} weekly", n=keep.weekly)),
        (keep.monthly, Text("{n} monthly", n=keep.monthly)),
        (keep.yearly, Text("{n} yearly", n=keep.yearly)),
    )
    return ", ".join(say(text) for count, text in parts if count) or "–"
