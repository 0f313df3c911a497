"""The ports that reused servers must bring, and those that their present cables occupy on other equipment."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from wizard.documents.blocks import MAX_DESIGN_ROWS, Fact
from wizard.documents.offer.source import DocumentSource
from wizard.model.labels.names import NETWORK_LABELS, join_texts
from wizard.model.results.cabling import CableRun, PortEnd
from wizard.model.results.design import Design
from wizard.model.results.free_ports import count_free_ports
from wizard.model.results.location import FreePorts, describe_free_ports
from wizard.model.results.ports import ports_by_group
from wizard.model.values.text import Text

_MAX_NAME_LENGTH = 40
_NETWORK_NAMES = {**NETWORK_LABELS, "corosync": Text("Cluster heartbeat")}
"""The pages that a buyer reads before signing avoid the names of software components."""
_OCCUPIED_PORTS = {
    "lan": Text("With your own cables, the servers occupy these ports on your switches: {ports}."),
    "array": Text("With your own cables, the servers occupy these ports on your storage or its switches: {ports}."),
}
_FABRIC_CONNECTORS = {"fc": "FC", "sas": "SAS"}
"""The connectors that follow from the kind of storage. That of a present Ethernet cable is unknown."""


def server_port_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield a row for each cluster that uses ports of reused servers."""
    render = source.formatter.render
    design = source.offer.design
    clusters = [(source.site_label(site, _MAX_NAME_LENGTH), site.design) for site in design.per_site]
    rows = []
    for name, cluster in clusters or [("", design)]:
        sentences = [*_describe_own_ports(cluster), *_describe_occupied_ports(cluster)]
        if sentences:
            sentences.append(Text("Remote management takes one more switch port for each server."))
            value = ": ".join(filter(None, (name, " ".join(map(render, sentences)))))
            rows.append(Fact(render(Text("Ports of your servers")), value, "cabling"))
    yield from rows[:MAX_DESIGN_ROWS]


def _describe_own_ports(design: Design) -> Iterator[Text]:
    """Yield the ports that each kind of reused server needs besides those of its added cards."""
    servers_by_ports: dict[Text, int] = {}
    first_node = 1
    for group, _ in ports_by_group(design):
        if group.server is not None and (ports := list(_own_ports_by_network(design, f"node-{first_node}"))):
            text = join_texts(ports, "; ")
            servers_by_ports[text] = servers_by_ports.get(text, 0) + group.count
        first_node += group.count
    for text, count in servers_by_ports.items():
        if count == design.node_count:
            yield Text("Required in each server: {ports}.", ports=text)
        elif count == 1:
            yield Text("Required in one server: {ports}.", ports=text)
        else:
            yield Text("Required in each of {n:server|servers}: {ports}.", n=count, ports=text)


def _own_ports_by_network(design: Design, device: str) -> Iterator[Text]:
    own_port = PortEnd(device)  # A port of an added card has a number.
    runs = [run for run in (*design.cabling, *design.assumed_cabling) if own_port in (run.start, run.end)]
    for network in design.networks:
        if ports := _count_ports(design, [run for run in runs if run.network == network.name], device):
            yield Text("{network} {ports}", network=_NETWORK_NAMES[network.name], ports=describe_free_ports(ports))


def _describe_occupied_ports(design: Design) -> Iterator[Text]:
    """Yield the far ends of the cables that the offer does not supply. The free ports do not include them."""
    runs = [run for run in design.assumed_cabling if run.start.device.startswith("node-")]
    for device, text in _OCCUPIED_PORTS.items():
        if ports := _count_ports(design, runs, device):
            yield text.filled(ports=describe_free_ports(ports))


def _count_ports(design: Design, runs: Sequence[CableRun], device: str) -> Sequence[FreePorts]:
    ports = count_free_ports(runs, device, design.configuration.parts())
    connector = _FABRIC_CONNECTORS.get(design.storage.layout)
    if connector and all(run.network == "storage" for run in runs if device in (run.start.device, run.end.device)):
        return [replace(counted, connector=connector) for counted in ports]
    return ports
