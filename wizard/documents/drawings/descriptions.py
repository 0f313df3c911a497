"""Text descriptions of a topology drawing, for alt text and tooltips."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from wizard.documents.drawings.topology_graph import DiagramDevice, DiagramSite, TopologyGraph, Wire
from wizard.documents.formatting import MAX_NAME_LENGTH, Formatter
from wizard.model.labels.names import NETWORK_LABELS
from wizard.model.values.text import Text

_MAX_SITE_TYPES = 12
_CableSignature = tuple[tuple[str, int, int, tuple[str, ...]], ...]


def format_device_range(devices: Sequence[DiagramDevice], formatter: Formatter) -> str:
    """Name one or two devices, or the first and last of more."""
    if len(devices) == 1:
        return devices[0].title
    if len(devices) == 2:
        return ", ".join(device.title for device in devices)
    return formatter.render(Text("{first} to {last}", first=devices[0].title, last=devices[-1].title))


def describe_device(device: DiagramDevice, site: DiagramSite, formatter: Formatter) -> str:
    """Describe a device: its parts, rack height and connections."""
    details = [device.title, *device.parts]
    if device.units:
        details.append(formatter.render(Text("{n:rack unit|rack units}", n=device.units)))
    links = [
        _describe_connection(connection, formatter)
        for connection in _cable_signature(device, site.wires, anonymise_peers=False)
    ]
    summary = ", ".join(details)
    return f"{summary}\n{'; '.join(links)}" if links else summary


def topology_alt_text(graph: TopologyGraph, formatter: Formatter) -> str:
    """Describe which machines connect to which switches over which networks, grouping identical ones."""
    parts = []
    groups: dict[str, list[DiagramSite]] = {}
    for diagram_site in graph.sites:
        groups.setdefault(_describe_site(diagram_site, formatter), []).append(diagram_site)
    for description, sites in list(groups.items())[:_MAX_SITE_TYPES]:
        names = [member.name for member in sites if member.name]
        if not names:
            parts.append(description)
            continue
        merged_name = Text("{site} and {n:more site|more sites}", site=names[0], n=len(names) - 1)
        site = formatter.render(merged_name) if len(names) > 1 else names[0]
        parts.append(formatter.render(Text("{place}: {words}", place=site, words=description)))
    if len(groups) > _MAX_SITE_TYPES:
        parts.append(
            formatter.render(Text("and {n:more cluster type|more cluster types}", n=len(groups) - _MAX_SITE_TYPES))
        )
    parts += (site.replication for site in graph.sites if site.replication)
    if graph.inter_site_wires:
        links = "; ".join(_describe_inter_site_wire(wire, formatter) for wire in graph.inter_site_wires)
        parts.append(formatter.render(Text("Between sites: {links}", links=links)))
    return ". ".join(parts) + "."


def network_legend_label(network: str, wires: Iterable[Wire], formatter: Formatter) -> str:
    """Return a network's name with the cable counts and speeds per machine."""
    counts: dict[tuple[object, int], int] = {}
    for wire in wires:
        if wire.network == network:
            machines: list[DiagramDevice | Wire] = [device for device in wire.ends if device.is_machine]
            for endpoint in machines or [wire]:
                counts[endpoint, wire.gbps] = counts.get((endpoint, wire.gbps), 0) + wire.count
    kinds = [(count, gbps) for gbps, count in sorted({(gbps, count) for (_, gbps), count in counts.items()})]
    speeds = ", ".join(f"{count} × {gbps}" for count, gbps in kinds)
    name = formatter.label_for(NETWORK_LABELS, network)[:MAX_NAME_LENGTH]
    return f"{name}: {speeds} Gbit/s" if speeds else name


def _describe_site(site: DiagramSite, formatter: Formatter) -> str:
    """Describe the devices and connections at one site."""
    sentences: list[str] = [site.note] if site.note else []
    groups: list[tuple[tuple[object, ...], list[DiagramDevice]]] = []
    for device in (*site.machines, *(top for top in site.top_devices if top.kind == "switch")):
        kind = (
            device.kind,
            device.parts,
            _cable_signature(device, site.wires, anonymise_peers=True, uplinks_only=True),
        )
        if groups and groups[-1][0] == kind and device.is_machine:
            groups[-1][1].append(device)
        else:
            groups.append((kind, [device]))
    for (_, parts, signature), devices in groups:
        links = "; ".join(_describe_connection(connection, formatter) for connection in signature)  # type: ignore[attr-defined]
        if not links and not devices[0].is_machine:
            continue
        part_list = ", ".join(parts)  # type: ignore[arg-type]
        name = format_device_range(devices, formatter)
        name = f"{name} ({part_list})" if part_list else name
        sentences.append(f"{name}: {links}" if links else name)
    return ". ".join(sentences)


def _cable_signature(
    device: DiagramDevice, wires: Iterable[Wire], *, anonymise_peers: bool, uplinks_only: bool = False
) -> _CableSignature:
    """Return a device's cables by network: count, speed and remote ends.

    ``anonymise_peers`` replaces the names of other mesh nodes with "", so that identical nodes compare equal.
    ``uplinks_only`` omits cables that are already described with the machines.
    """
    by_network: dict[tuple[str, int], tuple[int, list[str]]] = {}
    for wire in wires:
        if device not in wire.ends:
            continue
        other = wire.end if wire.start is device else wire.start
        if uplinks_only and not device.is_machine and (other.is_machine or wire.end is device):
            continue
        name = "" if anonymise_peers and device.is_machine and other.is_machine else other.title
        count, names = by_network.get((wire.network, wire.gbps), (0, []))
        by_network[wire.network, wire.gbps] = (count + wire.count, names if name in names else [*names, name])
    return tuple(sorted((network, count, gbps, tuple(names)) for (network, gbps), (count, names) in by_network.items()))


def _describe_connection(connection: tuple[str, int, int, tuple[str, ...]], formatter: Formatter) -> str:
    network, count, gbps, ends = connection
    name = formatter.label_for(NETWORK_LABELS, network)[:MAX_NAME_LENGTH]
    if ends == ("",):
        return formatter.render(
            Text("{network}: {count} × {gbps} Gbit/s, directly connected", network=name, count=count, gbps=gbps)
        )
    return formatter.render(
        Text(
            "{network}: {count} × {gbps} Gbit/s to {ends}",
            network=name,
            count=count,
            gbps=gbps,
            ends=", ".join(end or "–" for end in ends),
        )
    )


def _describe_inter_site_wire(wire: Wire, formatter: Formatter) -> str:
    name = formatter.label_for(NETWORK_LABELS, wire.network)[:MAX_NAME_LENGTH]
    return formatter.render(
        Text(
            "{n} × {gbps} Gbit/s {network} from {start} to {end}",
            n=wire.count,
            gbps=wire.gbps,
            network=name,
            start=wire.start.title,
            end=wire.end.title,
        )
    )
