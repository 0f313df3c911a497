"""Findings from the cabling table: required free ports, and cards that are a single point of failure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from wizard.engine.demand.context import Context
from wizard.engine.network.cabling import BMC
from wizard.model.assessment import Finding, Level, NodeSet
from wizard.model.cabling import CableRun
from wizard.model.catalogue import Cable
from wizard.model.names import NETWORKS, named
from wizard.model.text import Text


def plug_findings(runs: Sequence[CableRun], machines: Iterable[NodeSet], context: Context) -> tuple[Finding, ...]:
    """Report the ports needed on the customer's network, and bonds that depend on a single card.

    Parameters
    ----------
    runs
        The cabling table.
    machines
        The machines of the design, with their ports.
    """
    return (
        *_free_ports(runs, context),
        *_management_ports(runs, machines, context),
        *_single_card(runs, context),
    )


def _free_ports(runs: Sequence[CableRun], context: Context) -> Iterator[Finding]:
    wanted = _ends((run for run in runs if run.end.device == "lan"), context)
    if not wanted:
        return
    text = Text("These ports must be free in the existing network: {ports}.", ports=_listed(wanted))
    stated = context.answers.switch_gbps
    if stated < max(gbps for gbps, _ in wanted):
        text = Text(
            "{told} That network is assumed to run at {stated} Gbit/s. RJ45 ports adapt to this speed; other types "
            "need a faster port or a matching transceiver there.",
            told=text,
            stated=stated,
        )
        yield context.finding(Level.WARNING, "network.uplinks_per_switch", text)
    else:
        yield context.finding(Level.ADVICE, "network.uplinks_per_switch", text)


def array_ports(runs: Sequence[CableRun], context: Context) -> Iterator[Finding]:
    """Report the ports needed on existing storage that the nodes reach without new switches."""
    straight = (run for run in runs if run.end.device == "array" and run.start.device.startswith("node-"))
    if wanted := _ends(straight, context):
        text = Text(
            "These ports must be free on the existing storage or its switches: {ports}.",
            ports=_listed(wanted),
        )
        yield context.finding(Level.ADVICE, "network.storage_links", text)


def _ends(runs: Iterable[CableRun], context: Context) -> Counter[tuple[int, str]]:
    """Count cables by speed [Gbit/s] and connector."""
    parts = ((run.gbps, context.catalogue.parts[run.part]) for run in runs)
    return Counter((gbps, part.connector) for gbps, part in parts if isinstance(part, Cable))


def _listed(wanted: Counter[tuple[int, str]]) -> Text:
    kinds = {
        str(place): Text("{n} × {gbps} Gbit/s {connector}", n=number, gbps=gbps, connector=connector)
        for place, ((gbps, connector), number) in enumerate(sorted(wanted.items(), reverse=True))
    }
    return named(kinds, *kinds)


def _management_ports(runs: Sequence[CableRun], machines: Iterable[NodeSet], context: Context) -> Iterator[Finding]:
    boards = sum(one.count for one in machines if one.role != "qdevice")
    left = boards - sum(run.network == BMC for run in runs)
    if left > 0:
        text = Text(
            "{n:remote management port (BMC)|remote management ports (BMC)} must be connected to the existing network "
            "(1 Gbit/s); cables for this are not included.",
            n=left,
        )
        yield context.finding(Level.ADVICE, "network.management_switches", text)


def _single_card(runs: Sequence[CableRun], context: Context) -> Iterator[Finding]:
    """Report networks whose ports are all on one card, so that a card failure takes down the whole bond."""
    used: dict[str, list[int | None]] = {}
    for run in runs:
        for end in (run.start, run.end):
            if end.device == "node-1" and end.card is not None:
                used.setdefault(run.network, []).append(end.card)
    alone = [name for name, cards in used.items() if len(cards) > 1 and len(set(cards)) == 1]
    if alone and any("node-2" in (run.start.device, run.end.device) for run in runs):
        text = Text(
            "Networks with all their ports on a single card in a node: {networks}. If that card fails, the node loses "
            "these networks. HA responds only if the node also loses quorum; otherwise, VMs cut off from users or "
            "disks need manual intervention.",
            networks=named(NETWORKS, *alone),
        )
        yield context.finding(Level.ADVICE, "default.node_failures", text)
