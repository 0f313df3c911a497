"""Mark the shared ports of reused servers in results that releases up to 0.11.0 stored.

Those releases divided the ports only when they printed the table. This repeats their division once, so that a sent
offer keeps what it said. It is frozen: it must not follow today's allocation.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from wizard.model.results.cabling import CableRun, PortEnd
from wizard.model.results.design import Design
from wizard.model.results.ports import groups_in_cabling_order

_ORDER: Final = {"production": 1, "corosync": 2}
"""The storage networks chose first, and then these in ascending order."""


class _Ports(NamedTuple):
    network: str
    links: int
    gbps: int
    shares: str = ""


def lacks_shared_links(nodes: Iterable[object]) -> bool:
    """Return whether a snapshot stores its links without the network that they share."""
    heads = (
        node.split() for node in nodes if isinstance(node, str) and node.partition(" ")[0].endswith("cabling.CableRun")
    )
    return any("shares" not in head for head in heads)


def with_shared_links(design: Design) -> Design:
    """Return one cluster's design whose assumed links say what its table of ports said."""
    if not design.assumed_cabling or design.per_site:
        return design
    divisions: dict[str, dict[str, _Ports]] = {}
    for group in groups_in_cabling_order(design):
        for _ in range(group.count):
            device = f"node-{len(divisions) + 1}"
            divisions[device] = _divide(design, device, group.own_port_speeds())
    runs = []
    for run in design.assumed_cabling:
        ports = divisions.get(run.start.device, {}).get(run.network)
        if ports is not None and ports.shares:
            runs.append(replace(run, shares=ports.shares))
        elif ports is None or _is_direct(run):
            runs.append(run)
        elif sum(_is_same_bond(run, other) for other in runs) < ports.links:
            runs.append(replace(run, gbps=min(run.gbps, ports.gbps)))
    return replace(design, assumed_cabling=tuple(runs))


def _is_direct(run: CableRun) -> bool:
    return run.start.device.startswith("node-") and run.end.device.startswith("node-")


def _is_same_bond(run: CableRun, other: CableRun) -> bool:
    return (run.network, run.start.device) == (other.network, other.start.device)


def _divide(design: Design, device: str, free: list[int]) -> dict[str, _Ports]:
    """Return the ports of each network of a server, whose own ports have these ascending speeds."""
    for run in design.cabling:
        if free and _is_direct(run) and PortEnd(device) in (run.start, run.end):
            free.remove(next((speed for speed in free if speed >= run.gbps), free[-1]))
    is_all_ethernet = design.ports_per_node == sum(network.links for network in design.networks)
    own_runs = [run for run in design.assumed_cabling if device in (run.start.device, run.end.device)]
    direct = {run.network for run in own_runs if _is_direct(run)}
    divided: dict[str, _Ports] = {}
    for network in sorted(design.networks, key=lambda network: _ORDER.get(network.name, 0)):
        runs = [run for run in own_runs if run.network == network.name]
        if not runs or (network.name == "storage" and not is_all_ethernet):
            continue
        shareable = [ports for ports in divided.values() if not ports.shares and ports.network not in direct]
        wanted = _Ports(network.name, len(runs), min(run.gbps for run in runs))
        if (ports := _take_or_share(wanted, free, shareable)) is not None:
            divided[network.name] = ports
    return divided


def _take_or_share(wanted: _Ports, free: list[int], shareable: Sequence[_Ports]) -> _Ports | None:
    """Return a network's ports, and remove them from the free ones; None if nothing is known of them."""
    taken = [speed for speed in free if speed >= wanted.gbps][: wanted.links]
    hosts = [ports for ports in shareable if ports.gbps >= wanted.gbps]
    if not free and not hosts:
        hosts = list(shareable)
    if len(taken) < wanted.links and hosts:
        return wanted._replace(shares=hosts[-1].network)
    if not free:
        return None
    if not taken:
        taken = [speed for speed in free if speed == free[-1]][: wanted.links]
    for speed in taken:
        free.remove(speed)
    return wanted._replace(links=len(taken), gbps=min(wanted.gbps, *taken))
