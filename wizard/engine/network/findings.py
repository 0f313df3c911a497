"""Findings about links and ports, and requirements for the existing network."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from wizard.engine.candidate import Candidate
from wizard.engine.demand.context import Context
from wizard.engine.network.switching import Stack
from wizard.model.assessment import Finding, Level
from wizard.model.names import called
from wizard.model.text import Text
from wizard.model.units import BITS_PER_BYTE, GB

if TYPE_CHECKING:
    from wizard.engine.backup.extras import Extras


def corosync(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Advise on fast failure detection for the second Corosync link."""
    if candidate.shape.nodes == 1:
        return
    text = Text(
        "The second Corosync link runs over the bonded production network: set the LACP rate to fast on nodes and "
        "switches so that a failed port is detected within {seconds} s.",
        seconds=context.rules("network.lacp_fast_s"),
    )
    yield context.finding(Level.ADVICE, "network.lacp_fast_s", text)


def slow_production(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Warn if the existing switches limit many VMs to less than the default speed, and suggest a fix."""
    rules, shape = context.rules, candidate.shape
    gbps = next(need.gbps for need in shape.networks if need.name == "production")
    guests, usual = sum(group.count for group in context.answers.groups), rules("network.production_gbps")
    if gbps < usual and guests > shape.nodes * gbps * rules("network.guests_per_gbps"):
        text = Text(
            "{n:VM reaches|VMs reach} the network over ports of only {gbps} Gbit/s, the assumed speed of the existing "
            "switches. This is too slow for so many VMs. If the switches support {usual} Gbit/s, specify this and the "
            "nodes will get matching cards. If not, switches of that speed should also be purchased.",
            n=guests,
            gbps=gbps,
            usual=usual,
        )
        yield context.finding(Level.WARNING, "network.guests_per_gbps", text)


def uplinks(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Report the ports that new switches need on other equipment."""
    for stack in candidate.network.stacks:
        for place, number in stack.outside:
            if place == "lan":
                continue  # reported with the other ports that the existing network must have free
            rule = "network.array_ports_per_switch" if place == "array" else "network.uplinks_per_switch"
            if candidate.array is None:
                yield context.finding(Level.ADVICE, rule, _outside(stack, place, number))
            if place != "site":
                yield from _narrow(stack, place, rule, context)


def _narrow(stack: Stack, place: str, rule: str, context: Context) -> Iterator[Finding]:
    """Warn if the new switches' ports to the storage cannot carry the guests' I/O."""
    rules = context.rules
    load = (context.demand.iops or 0) * rules("network.operation_bytes") * BITS_PER_BYTE / GB
    needed, ports = load / rules("network.link_share"), stack.gbps_to(place)
    if needed > ports:
        text = Text(
            "The storage system ports on the new switches carry {ports} Gbit/s in total, but VM I/O needs "
            "{needed:number} Gbit/s: use more of the free ports.",
            ports=ports,
            needed=needed,
        )
        yield context.finding(Level.WARNING, rule, text)


def _outside(stack: Stack, place: str, number: int) -> Text:
    switch, kind = Text("{name:part}", name=called(stack.switch)), stack.kind
    count = stack.switches * number
    if place == "array":
        return Text(
            "Cables from the new switches to the existing storage: {n}, at {gbps} Gbit/s with {connector} ({switches} "
            "× {switch}). Check the distance and that matching ports are free.",
            n=count,
            switches=stack.switches,
            switch=switch,
            gbps=kind.gbps,
            connector=kind.connector,
        )
    if place == "pool":
        return Text(
            "Uplinks from the new switches to the existing Ceph cluster’s network: {n}, at {gbps} Gbit/s with "
            "{connector} ({switches} × {switch}), {total} Gbit/s in total. All nodes share them: measure the load.",
            n=count,
            switches=stack.switches,
            switch=switch,
            gbps=kind.gbps,
            connector=kind.connector,
            total=stack.gbps_to(place),
        )
    return Text(
        "Inter-site ports on the new switches: {n}, at {gbps} Gbit/s with {connector} ({switches} × {switch}). The "
        "included cables reach the link’s on-site equipment; transceivers for the distance to the other site are not "
        "included.",
        n=count,
        switches=stack.switches,
        switch=switch,
        gbps=kind.gbps,
        connector=kind.connector,
    )
