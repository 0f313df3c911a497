"""The cells of one kind of server: the same whether its parts have prices, or only the whole server has."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from wizard.model.labels.names import BRIEF_DRIVE_KINDS, join_texts, listed_part_name, short_part_name
from wizard.model.labels.part_kinds import summarise_ports
from wizard.model.parts.catalogue import Adapter, Cable, Cpu, Drive, MemoryModule, Part, Platform, QuorumHost
from wizard.model.results.bill import ServerType
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.values.text import Text
from wizard.offer.items.item_titles import title_on_bill
from wizard.sending.changes.printed_rows import Cell

_PartCounts = Sequence[tuple[Part, int]]


def server_cells(
    offer: Offer, server: ServerType, lines: Sequence[OfferLine], parts: Mapping[str, Part]
) -> Iterator[tuple[str, Cell]]:
    """Yield the number and model, the cores, memory and drives of each, and its other parts as details."""
    yield from _model_cells(server, [parts.get(line.part) for line in lines])
    built_in = [line for line in lines if line.part in parts and line.per_server is not None]
    counts = [(parts[line.part], int(line.per_server or 0)) for line in built_in]
    is_listed_by_part = server.is_existing or any(isinstance(part, Cpu) for part, _ in counts)
    capacity = dict(_capacity_cells(counts if is_listed_by_part else _quoted_parts(offer, lines[0]) or counts))
    if server.role == "compute" and "cores" in capacity and not server.is_existing:
        capacity.setdefault("drives", Cell(Text("no data drives")))
    yield from capacity.items()
    if (ports := summarise_ports(counts)) is not None:
        yield "ports", Cell(Text("Ports: {ports}", ports=ports), "detail")
    for line in lines:
        part = parts.get(line.part)
        if line.is_spare:
            spares = Text("{n:number} × {part} as spares", n=line.quantity, part=title_on_bill(line.key, line.text))
            yield f"spare {line.part}", Cell(spares, "detail")
        elif part is not None and not isinstance(part, Platform | Cpu | Cable):
            yield line.part, _part_cell(line, part)
            yield from full_title_cells(line, part)


def short_title(line: OfferLine, part: Part | None) -> Text:
    """Return an item's title, with the short name in place of a supplier's description."""
    if part is not None and _has_suppliers_text(line, part):
        return _name_of(part)
    return title_on_bill(line.key, line.text)


def full_title_cells(line: OfferLine, part: Part | None) -> Iterator[tuple[str, Cell]]:
    """Yield a supplier's description, which is shown if two revisions have other products of the same short name."""
    if part is not None and _has_suppliers_text(line, part):
        yield f"description of {line.part}", Cell(line.text, "detail", line.part)


def _has_suppliers_text(line: OfferLine, part: Part) -> bool:
    return bool(part.sold_as) and line.text == Text("{name:part}", name=part.sold_as)


def _model_cells(server: ServerType, parts: Sequence[Part | None]) -> Iterator[tuple[str, Cell]]:
    """Yield the number and the model with its manufacturer. The long name of a class of servers is a detail."""
    chassis = next((part for part in parts if isinstance(part, Platform)), None)
    if any(isinstance(part, QuorumHost) for part in parts):  # Its full name is that of a program.
        yield "value", Cell(Text("{n:server|servers}", n=server.count))
    elif chassis is None or server.is_existing:
        yield "value", Cell(server.label)
    elif chassis.sold_as or short_part_name(chassis) != chassis.name:
        # The names come from the part, because a revision of an earlier release has other words for the same server.
        yield "value", Cell(Text("{n} × {part}", n=server.count, part=short_part_name(chassis)))
        yield "model", Cell(Text("{name:part}", name=listed_part_name(chassis)), "detail", "value")
    elif chassis.vendor in str(server.name) and not chassis.generic:
        yield "value", Cell(server.label)
    elif chassis.generic:
        yield "value", Cell(Text("{n:server|servers}", n=server.count))
        yield "model", Cell(server.name, "detail")
    else:
        name = join_texts((Text("{text}", text=chassis.vendor), server.name), " ")
        yield "value", Cell(Text("{n} × {part}", n=server.count, part=name))


def _part_cell(line: OfferLine, part: Part) -> Cell:
    explaining_cells: dict[type[Part], str] = {MemoryModule: "memory", Drive: "drives", Adapter: "ports"}
    follows = next((name for kind, name in explaining_cells.items() if isinstance(part, kind)), "value")
    quantity = line.quantity if line.per_server is None else line.per_server
    text = Text("{n:number} × {part}", n=quantity, part=short_title(line, part))
    return Cell(text, "detail", follows)


def _capacity_cells(counts: _PartCounts) -> Iterator[tuple[str, Cell]]:
    memory = 0
    drives = Counter[tuple[int, str]]()
    for part, count in counts:
        if isinstance(part, Cpu):
            yield "cores", Cell(Text("{n:core|cores}", n=count * part.cores))
            yield "processor", Cell(Text("{n} × {part}", n=count, part=_name_of(part)), "detail")
        elif isinstance(part, MemoryModule):
            memory += count * part.size
        elif isinstance(part, Drive):
            drives[part.bytes, BRIEF_DRIVE_KINDS[part.kind]] += count
    if memory:
        yield "memory", Cell(Text("{size:size} of memory", size=memory))
    if drives:
        drive = Text("{n} × {size:label} {kind}")
        texts = (drive.filled(n=count, size=size, kind=kind) for (size, kind), count in drives.items())
        yield "drives", Cell(join_texts(texts))


def _name_of(part: Part) -> Text:
    return Text("{name:part}", name=short_part_name(part))


def _quoted_parts(offer: Offer, chassis: OfferLine) -> _PartCounts:
    """Return the processors, memory and drives of a supplier's server, which the bill lists as one item."""
    hardware = offer.design.configuration
    groups = [group for cluster in hardware.clusters for group in cluster.groups]
    if hardware.backup is not None:
        groups.append(hardware.backup.servers)
    for group in groups:
        if group.chassis is not None and group.chassis.part.id == chassis.part:
            drives = (drives for pool in group.pools for drives in pool.drives)
            components = filter(None, (group.cpus, *group.memory, *drives))
            return [(component.part, component.count) for component in components]
    return ()
