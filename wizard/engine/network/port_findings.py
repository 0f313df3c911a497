"""Findings from the cabling table: required free ports, and cards that are a single point of failure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from wizard.engine.requirements.context import Context
from wizard.model.labels.names import NETWORK_LABELS, join_labels, join_texts
from wizard.model.parts.catalogue import Cable, Part
from wizard.model.results.bill import NodeSet
from wizard.model.results.cabling import BMC_NETWORK, CableRun
from wizard.model.results.findings import Finding
from wizard.model.results.location import at_locations
from wizard.model.results.ports import FREE_PORTS_KEY
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

ONE_CARD_RULE = "network.production_links"
_TWO_SWITCHES_KEY = "network.production_gbps"
_SLOWER_NETWORK_KEY = "network.uplinks_per_switch/slower-network"
LAN_PORT_KEYS = (_TWO_SWITCHES_KEY, _SLOWER_NETWORK_KEY, FREE_PORTS_KEY)


def check_cable_runs(
    runs: Sequence[CableRun],
    machines: Sequence[NodeSet],
    parts: Mapping[str, Part],
    context: Context,
    locations: Sequence[str] = (),
    cluster_runs: Sequence[CableRun] = (),
) -> tuple[Finding, ...]:
    """Report the ports needed on the customer's network, and bonds that depend on a single card.

    Parameters
    ----------
    runs
        The cabling table.
    machines
        The machines of the design, with their ports.
    parts
        The specifications of the cables, by id.
    locations
        The locations of these machines, if the design has several; the ports are then reported for each.
    cluster_runs
        The cables of a fleet's clusters, which need ports in the same network as ``runs``.
    """
    locations_by_finding: dict[Finding, list[str]] = {}
    # Without locations, None stands for the whole design.
    for location in locations or (None,):
        local_runs = [run for run in runs if location in (None, run.site)]
        local_machines = [nodes for nodes in machines if location in (None, nodes.site)]
        local_cluster_runs = [run for run in cluster_runs if location in (None, run.site)]
        lan_findings = _check_lan_ports([*local_cluster_runs, *local_runs], parts, context)
        bmc_findings = _check_bmc_ports(local_runs, local_machines, context)
        for finding in (*lan_findings, *bmc_findings):
            names = locations_by_finding.setdefault(finding, [])
            if location:
                names.append(location)
    findings = [_at_locations(finding, names) for finding, names in locations_by_finding.items()]
    findings += _check_single_card_networks(runs, context)
    return tuple(findings)


def _at_locations(finding: Finding, names: Sequence[str]) -> Finding:
    if not names:
        return finding
    return replace(finding, text=at_locations(names, finding.text))


def _check_lan_ports(runs: Sequence[CableRun], parts: Mapping[str, Part], context: Context) -> Iterator[Finding]:
    lan_runs = [run for run in runs if run.end.device == "lan"]
    required = _count_port_types(lan_runs, parts)
    if not required:
        return
    ports = _format_port_counts(required)
    existing_gbps = context.answers.switch_gbps_stated
    has_fast_nodes = any(run.network == "production" and run.gbps > 1 for run in lan_runs)
    if existing_gbps is None and has_fast_nodes:
        text = Text("Two existing switches must have these ports free: {ports}.", ports=ports)
        yield context.advice("prerequisite", _TWO_SWITCHES_KEY, text)
        return
    text = Text("These ports must be free in the existing network: {ports}.", ports=ports)
    yield context.finding(Level.ADVICE, FREE_PORTS_KEY, text)
    too_fast = Counter[tuple[int, str]]()
    for (gbps, connector), count in required.items():
        # Copper ports adapt to a slower switch.
        if existing_gbps is not None and gbps > existing_gbps and connector != "RJ45":
            too_fast[gbps, connector] = count
    if too_fast:
        text = Text(
            "Your switches run at {stated:number} Gbit/s. For these links to them, you provide faster ports or "
            "matching transceivers: {ports}.",
            stated=existing_gbps,
            ports=_format_port_counts(too_fast),
        )
        yield context.advice("prerequisite", _SLOWER_NETWORK_KEY, text)


def check_existing_array_ports(
    runs: Sequence[CableRun], parts: Mapping[str, Part], context: Context
) -> Iterator[Finding]:
    """Report the ports needed on existing storage that the nodes reach without new switches."""
    direct_runs = (run for run in runs if run.end.device == "array" and run.start.device.startswith("node-"))
    if required := _count_port_types(direct_runs, parts):
        text = Text(
            "These ports must be free on the existing storage or its switches: {ports}.",
            ports=_format_port_counts(required),
        )
        yield context.finding(Level.ADVICE, "network.storage_links", text)


def _count_port_types(runs: Iterable[CableRun], parts: Mapping[str, Part]) -> Counter[tuple[int, str]]:
    """Count cables by speed [Gbit/s] and connector."""
    cables = ((run.gbps, parts[run.part]) for run in runs)
    return Counter((gbps, part.connector) for gbps, part in cables if isinstance(part, Cable))


def _format_port_counts(counts: Counter[tuple[int, str]]) -> Text:
    texts = []
    for (gbps, connector), count in sorted(counts.items(), reverse=True):
        texts.append(Text("{n} × {gbps} Gbit/s {connector}", n=count, gbps=gbps, connector=connector))
    return join_texts(texts)


def uncabled_bmc_count(runs: Iterable[CableRun], machines: Iterable[NodeSet]) -> int:
    """Return the BMC ports of new machines that no new switch serves. Such a switch serves all nodes and no more."""
    skipped_roles = {"qdevice"}
    if any(run.network == BMC_NETWORK for run in runs):
        skipped_roles.add("compute")
    new_machines = (nodes for nodes in machines if nodes.platform and not nodes.owned)
    return sum(nodes.count for nodes in new_machines if nodes.role not in skipped_roles)


def _check_bmc_ports(runs: Sequence[CableRun], machines: Iterable[NodeSet], context: Context) -> Iterator[Finding]:
    if uncabled := uncabled_bmc_count(runs, machines):
        text = Text(
            "{n:remote management port (BMC)|remote management ports (BMC)} must be connected to the existing network "
            "(1 Gbit/s); each needs a further cable.",
            n=uncabled,
        )
        yield context.finding(Level.ADVICE, "network.management_switches", text)


def single_card_networks(runs: Sequence[CableRun]) -> tuple[str, ...]:
    """Return the networks of a cluster whose ports are all on one card in some node."""
    cards: dict[tuple[str, str], list[int]] = {}
    for run in runs:
        for end in (run.start, run.end):
            if end.device.startswith("node-") and end.card is not None:
                cards.setdefault((run.network, end.device), []).append(end.card)
    is_cluster = any(device != "node-1" for _, device in cards)
    if not is_cluster:
        return ()
    on_one_card = []
    for (network, _), card_of_each_port in cards.items():
        if len(card_of_each_port) > 1 and len(set(card_of_each_port)) == 1:
            on_one_card.append(network)
    return tuple(dict.fromkeys(on_one_card))


def _check_single_card_networks(runs: Sequence[CableRun], context: Context) -> Iterator[Finding]:
    """Report networks whose ports are all on one card, so that a card failure takes down the whole bond."""
    on_one_card = single_card_networks(runs)
    if not on_one_card:
        return
    cause = Text("One network ({networks}) depends on a single card in a node.")
    if len(on_one_card) > 1:
        cause = Text("Each of these networks depends on a single card in a node: {networks}.")
    text = Text(
        "{cause} If such a card fails, the node’s VMs may be cut off until an administrator steps in.",
        cause=cause.filled(networks=join_labels(NETWORK_LABELS, *on_one_card)),
    )
    yield context.advice("limit", f"{ONE_CARD_RULE}/one-card", text)
