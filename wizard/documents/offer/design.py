"""Chapters on the recommended design: topology, nodes, storage, compute, network, racks and backup."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from wizard.documents.blocks import Block, Cell, Column, Fact, Facts, Figure, Heading, Paragraph, Row, Table, cut
from wizard.documents.drawings.capacity import capacity_scene, capacity_words
from wizard.documents.drawings.plan import plan
from wizard.documents.drawings.rack import MOST_RACKS, grouped, rack_scene, rack_words, racks
from wizard.documents.drawings.scenes import topology_scene
from wizard.documents.drawings.words import topology_words
from wizard.documents.offer.backup import backup_chapter
from wizard.documents.offer.network import network_chapter, recovery_chapter
from wizard.documents.offer.source import Source
from wizard.model.assessment import DriveSet, NodeSet, StorageSystem
from wizard.model.money import ZERO
from wizard.model.names import PLACES, POOLS, ROLES, STORAGES, TOPOLOGIES, USES, listed
from wizard.model.text import Text

_NAME = 80
MOST_ROWS = 60
_PLACED = {
    "every guest placed": Text("There is capacity for every VM"),
    "every guest with HA placed": Text("There is capacity for every HA VM; the others may have to wait for the repair"),
}
"""Reader-facing wording; the assessment's own strings are fixed because programs parse them."""


def design_chapters(source: Source) -> Iterable[Block]:
    """Yield all chapters that describe a new design."""
    yield from _picture(source)
    yield from _storage(source)
    yield from _compute(source)
    yield from network_chapter(source)
    yield from recovery_chapter(source)
    yield from rack_chapter(source)
    yield from backup_chapter(source)


def _picture(source: Source) -> Iterable[Block]:
    design, voice, say = source.offer.design, source.voice, source.voice.say
    yield Heading(1, say(Text("The design")), "design")
    yield Figure(
        topology_scene(design, voice, source.measure),
        say(Text("{topology}: machines and connections", topology=source.topology_title())),
        topology_words(plan(design, voice), voice),
    )
    yield Heading(2, say(Text("Machines")), "machines")
    yield from machines(source)
    if design.per_site:
        yield Heading(2, say(Text("Individual sites")), "fleet")
        yield _fleet(source)


def machines(source: Source) -> Iterable[Block]:
    """Yield the table of machines to be bought."""
    alike, say = _alike(source.offer.sized.nodes), source.voice.say
    rows = [_machine(nodes, source) for nodes in alike[:MOST_ROWS]]
    columns = (
        Column(say(Text("Count")), "number"),
        Column(say(Text("Machine")), weight=2),
        *((Column(say(Text("Site"))),) if has_sites(source) else ()),
        Column(say(Text("Processor")), weight=1.6),
        Column(say(Text("Memory")), "size"),
        Column(say(Text("Drives")), weight=2),
    )
    yield Table(columns, (*rows, *_storage_systems(source)))
    if len(alike) > MOST_ROWS:
        yield Paragraph(say(Text("and {n:more row|more rows}", n=len(alike) - MOST_ROWS)), "small")


def _storage_systems(source: Source) -> Iterable[Row]:
    if source.offer.extension is not None:
        return
    design, voice = source.offer.design, source.voice
    places: dict[StorageSystem, list[str]] = {}
    for built in [one.design for one in design.per_site] or [design]:
        if built.storage_system is not None:
            places.setdefault(built.storage_system, []).append(cut(built.nodes[0].site or "–", _NAME))
    for system, sites in places.items():
        name = f"{voice.name(PLACES, 'array')}: {cut(voice.part(system.text), _NAME)}"
        site = (voice.say(listed(sites)),) if has_sites(source) else ()
        yield Row((len(sites), name, *site, None, None, _drives(system.drives, source)), links=("storage",))


def _drives(drives: tuple[DriveSet, ...], source: Source) -> str:
    voice = source.voice
    return "; ".join(f"{voice.name(USES, d.use)}: {d.count} × {cut(voice.part(d.text), _NAME)}" for d in drives[:8])


def _alike(nodes: tuple[NodeSet, ...]) -> list[list[NodeSet]]:
    """Group identical machines; a fleet has the same machine at many sites."""
    kinds: dict[NodeSet, list[NodeSet]] = {}
    for each in nodes:
        kinds.setdefault(replace(each, site=None, count=0), []).append(each)
    return list(kinds.values())


def _machine(alike: list[NodeSet], source: Source) -> Row:
    voice, nodes = source.voice, alike[0]
    drives = _drives(nodes.drives, source)
    cores = voice.counted(nodes.cores, "cores") if nodes.cores else "–"
    cpu = f"{nodes.sockets} × {cut(nodes.cpu_text, _NAME)}, {cores}" if nodes.sockets and nodes.cpu_text else cores
    name = f"{voice.name(ROLES, nodes.role)}: {cut(voice.part(nodes.platform_text), _NAME)}"
    memory = nodes.memory_bytes or None  # An unspecified size is unknown, not zero.
    sites = voice.say(listed([cut(each.site or "–", _NAME) for each in alike]))
    site = (sites,) if has_sites(source) else ()
    why, each = _reasons(nodes, source)
    links = (why, None, *([None] * len(site)), None, each)
    return Row((sum(one.count for one in alike), name, *site, cpu, memory, drives or "–"), links=links)


def _reasons(nodes: NodeSet, source: Source) -> tuple[str | None, str | None]:
    """Return links to the calculations that use the machine count and the memory size."""
    if source.offer.extension is not None:
        return "bill", "bill"
    design = source.offer.design
    match nodes.role:
        case "compute":
            site = next((n for n, one in enumerate(design.per_site, 1) if one.site == nodes.site), None)
            here = source if site is None else source.at(site)
            cores = here.link(here.offer.design.compute.cores_after_failure)
            return cores, here.calculation("compute.guest_memory_per_node")
        case "backup" if design.backup is not None:
            return source.link(design.backup.side_by_side), source.link(design.backup.memory_needed_bytes)
    return source.link(design.quorum.votes), source.link(design.quorum.votes)


def has_sites(source: Source) -> bool:
    """Return whether any machine is assigned to a site."""
    return any(nodes.site for nodes in source.offer.sized.nodes)


def _fleet(source: Source) -> Table:
    voice, say = source.voice, source.voice.say
    rows = []
    for number, site in enumerate(source.offer.design.per_site[:MOST_ROWS], start=1):
        count = sum(nodes.count for nodes in site.design.nodes if nodes.role == "compute")
        cells: tuple[Cell, ...] = (
            cut(site.site, _NAME),
            voice.name(TOPOLOGIES, site.topology),
            count,
            site.design.storage.usable_bytes,
            source.amount(site.design.price.total_net),
        )
        here, design = source.at(number), site.design
        figures = (here.link(design.compute.cores_after_failure), here.link(design.storage.usable_bytes))
        rows.append(Row(cells, links=(None, None, *figures, here.link(design.price.total_net))))
    rows += _fleet_sums(source)
    columns = (
        Column(say(Text("Site")), weight=2),
        Column(say(Text("Topology")), weight=2),
        Column(say(Text("Nodes")), "number"),
        Column(say(Text("Usable")), "size"),
        Column(say(Text("Total, net ({currency})", currency=voice.currency)), "money"),
    )
    return Table(columns, tuple(rows))


def _fleet_sums(source: Source) -> Iterable[Row]:
    """Yield rows for shared equipment, such as the backup server, and the total that the sizing compares."""
    design, say = source.offer.design, source.voice.say
    total, whole = design.price.total_net, source.link(design.price.total_net)
    shared = total - sum((site.design.price.total_net for site in design.per_site), ZERO)
    if len(design.per_site) > MOST_ROWS:
        yield Row((say(Text("and {n:more row|more rows}", n=len(design.per_site) - MOST_ROWS)), "", None, None, ""))
    elif shared:
        yield Row((say(Text("Shared by all sites")), "", None, None, source.amount(shared)), links=(*[None] * 4, whole))
    nodes = sum(one.count for one in design.nodes if one.role == "compute")
    usable = design.storage.usable_bytes
    cells = (say(Text("Machines and subscriptions")), "", nodes, usable, source.amount(total))
    yield Row(cells, "total")


def _storage(source: Source) -> Iterable[Block]:
    storage, voice, say = source.offer.design.storage, source.voice, source.voice.say
    yield Heading(1, say(Text("Storage: raw and usable capacity")), "storage")
    yield Figure(
        capacity_scene(storage, voice, source.measure),
        say(_storage_caption(source)),
        capacity_words(storage, voice),
    )
    yield Table(
        (Column(say(Text("Storage")), weight=2), Column(say(Text("Size")), "size")), tuple(_capacity_rows(source))
    )
    if len(storage.pools) > 1:
        yield _pools(source)
    if source.offer.design.per_site:
        return  # Each site has its own storage kind, layout and copy count.
    facts = [
        Fact(say(Text("Kind")), voice.name(STORAGES, storage.kind)),
        Fact(say(Text("Layout")), cut(voice.layout(voice.name(STORAGES, storage.layout)), 200) or "–"),
    ]
    if storage.array is not None:
        facts.append(Fact(say(Text("Storage system")), cut(voice.part(storage.array), 200)))
        facts.append(Fact(say(Text("RAID")), " + ".join(voice.layout(one.layout) for one in storage.pools)))
    if storage.kind != "external":  # An external array manages its own redundancy.
        copies = source.link(storage.nominal_bytes)
        facts.append(Fact(say(Text("Replicas")), voice.number(storage.copies), copies))
    if storage.min_size is not None:
        facts.append(Fact(say(Text("Minimum replicas for writes (min_size)")), voice.number(storage.min_size)))
    yield Facts(tuple(facts))


def _pools(source: Source) -> Table:
    """Return the table of storage pools, which do not share capacity."""
    voice, say = source.voice, source.voice.say
    rows = [
        Row(
            (voice.name(POOLS, one.medium), voice.layout(one.layout), one.usable_bytes, one.needed_bytes),
            links=(None, None, source.link(one.usable_bytes), source.link(one.needed_bytes)),
        )
        for one in source.offer.design.storage.pools
    ]
    columns = (
        Column(say(Text("Pool for")), weight=2),
        Column(say(Text("Layout")), weight=2),
        Column(say(Text("Usable")), "size"),
        Column(say(Text("Required")), "size"),
    )
    return Table(columns, tuple(rows))


def _storage_caption(source: Source) -> Text:
    """Return the chart caption: the limiting factor, after the planned failure if there is one."""
    limit = source.sentence(source.offer.design.storage.limited_by)
    if source.plans_failure:
        return Text("Usable capacity: available after the planned failure. Limit: {limit}", limit=limit)
    return Text("Limiting factor for storage: {limit}", limit=limit)


def _capacity_rows(source: Source) -> Iterable[Row]:
    storage, say = source.offer.design.storage, source.voice.say
    drives = (
        (Text("Raw: total of all drives"), storage.raw_bytes),
        (Text("Nominal: raw divided by the redundancy factor"), storage.nominal_bytes),
    )
    stated = ((Text("Usable capacity as specified"), storage.nominal_bytes),)
    for name, size in stated if storage.existing else drives:
        yield Row((say(name), size or None), links=(None, source.link(size)))
    yield Row((say(_usable(source)), storage.usable_bytes), "total", links=(None, source.link(storage.usable_bytes)))
    needed = say(Text("Required at the end of the planning period"))
    yield Row((needed, storage.needed_bytes), links=(None, source.link(storage.needed_bytes)))


def _usable(source: Source) -> Text:
    """Return the label for usable capacity; a self-assessment must not word it as a commitment."""
    if source.self_assessed:
        return Text("Usable: up to the fill limit")
    return Text("Usable: the capacity offered")


def _compute(source: Source) -> Iterable[Block]:
    compute, voice, say = source.offer.design.compute, source.voice, source.voice.say
    title = Text("Compute: before and after a failure") if source.plans_failure else Text("Compute")
    yield Heading(1, say(title), "compute")
    cores = (
        compute.cores_needed,
        compute.cores_available,
        compute.cores_needed_after_failure,
        compute.cores_after_failure,
    )
    memory = (
        compute.memory_needed_bytes,
        compute.memory_available_bytes,
        compute.memory_needed_after_failure_bytes,
        compute.memory_after_failure_bytes,
    )
    heads = (
        Text("Required"),
        Text("Available"),
        Text("Required after the failure"),
        Text("Available after the failure"),
    )
    shown = len(heads) if source.plans_failure else 2
    rows = tuple(
        Row((say(name), *map(write, figures[:shown])), links=(None, *map(source.link, figures[:shown])))
        for name, write, figures in ((Text("Cores"), voice.number, cores), (Text("Memory"), voice.size, memory))
    )
    columns = (Column("", weight=2), *(Column(say(head), "number") for head in heads[:shown]))
    yield Table(columns, rows)
    yield Paragraph(_failure_words(source))


def _failure_words(source: Source) -> str:
    """Describe the planned failure and whether every guest can be placed after it."""
    compute, say = source.offer.design.compute, source.voice.say
    placed = compute.placement_after_failure
    placement = source.sentence(_PLACED.get(placed.template, placed)).rstrip(".")
    placement = placement[:1].upper() + placement[1:]
    sites = [one.design.compute.plans_failure for one in source.offer.design.per_site]
    if any(sites) and not all(sites):
        counted = Text(
            "Totals for all sites. The post-failure figures include only sites with a failover reserve: {n} of {all}. "
            "{placed}.",
            n=sum(sites),
            all=len(sites),
            placed=placement,
        )
        return say(counted)
    if sites:
        return say(Text("Totals for all sites; each site has its own failover reserve. {placed}.", placed=placement))
    if not source.plans_failure:
        return say(
            Text(
                "The design does not allow for a node failure: if a node fails, its VMs stay down until it is repaired."
            )
        )
    nodes = source.voice.counted(compute.failures_tolerated, "nodes")
    if source.offer.design.recovery.site_loss_survived:
        return say(Text("Sized for the loss of an entire site ({nodes}). {placed}.", nodes=nodes, placed=placement))
    return say(Text("Sized for the failure of {nodes}. {placed}.", nodes=nodes, placed=placement))


def rack_chapter(source: Source) -> Iterable[Block]:
    """Yield the rack drawing, if the design has rack-mounted equipment."""
    voice, say = source.voice, source.voice.say
    every = racks(source.offer.design, voice)
    if source.offer.design.per_site:
        every = grouped(every, voice)
    if not every:
        return
    yield Heading(2, say(Text("Rack layout")), "rack")
    yield Figure(
        rack_scene(every, voice, source.measure),
        say(Text("Machines in the rack, heights to scale; mounting positions can be changed")),
        rack_words(every, voice),
    )
    if len(every) > MOST_RACKS:
        yield Paragraph(say(Text("and {n:more rack|more racks}", n=len(every) - MOST_RACKS)), "small")
