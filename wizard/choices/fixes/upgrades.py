"""Upgrades of a sound cluster, which only add to it, and the alternatives that reach the same with other servers."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from wizard.choices.purchases import Purchase, keeps_nodes, replaces_hardware
from wizard.engine.fixed_parts.sources import given_parts
from wizard.engine.hardware_changes.additions import (
    with_faster_ceph_ports,
    with_one_more_node,
    with_requested_networks,
    with_second_cards,
    with_slots_for_second_cards,
    with_switches_and_second_cards,
    with_topology,
)
from wizard.flow.outcome import count_new_switches, main_site_design
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.design_parts import DesignPart
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_with_and
from wizard.model.parts.topology import Topology
from wizard.model.results.bill import NodeSet
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.values.text import Text
from wizard.project.stored_hardware import budget_trade_offs_of

_MESH_NODES = 3
_SWITCHES_IN_A_PAIR = 2


def lift_node_limit(project: Project, design: Design) -> AnswerChanges:
    """Remove the node limit if the design has reached it."""
    active = [cluster for cluster in design.clusters if cluster.role != "standby"]
    most = max(map(_nodes_per_site, active), default=0)
    return {"preferences.max_nodes_per_site": None} if project.preferences.max_nodes_per_site == most else {}


def _nodes_per_site(cluster: ClusterDesign | Design) -> int:
    return sum(nodes.count for nodes in cluster.nodes if nodes.role == "compute") // max(1, len(cluster.rooms))


def _servers_stay(project: Project, design: Design) -> bool:
    """Return whether the servers are owned, fixed, priced or ordered, so that no alternative replaces them.

    Sending alone does not count: the customer may choose an alternative that the sent offer names.
    """
    given = given_parts(project)
    state = given.state(DesignPart("servers", None))
    is_ordered = state == "sent" and project.revisions[-1].outcome == "accepted"
    return design.keeps_servers or state == "fixed" or is_ordered or bool(given.priced_models)


def _ask_for_further_node(project: Project, design: Design) -> AnswerChanges | None:
    if _servers_stay(project, design):
        return None
    main = main_site_design(design)
    answers = {**lift_node_limit(project, design), "preferences.nodes_per_site": _nodes_per_site(main) + 1}
    if main.topology is Topology.HCI_CEPH_MESH:
        answers["preferences.topology"] = Topology.HCI_CEPH
    return answers


def _ask_for_switches(_project: Project, _design: Design) -> AnswerChanges:
    return {"preferences.topology": Topology.HCI_CEPH}


def _ask_for_cards_and_switches(project: Project, design: Design) -> AnswerChanges | None:
    if design.keeps_servers or main_site_design(design).topology is not Topology.HCI_CEPH_MESH:
        return None
    return {**_ask_for_switches(project, design), "preferences.two_cards": True}


def _keeps_class(before: Design, after: Design) -> bool:
    """Return whether a budget has not paid for an upgrade by lowering the standard."""
    return budget_trade_offs_of(after) == budget_trade_offs_of(before)


def _only_adds(before: Design, after: Design) -> bool:
    is_changed = after.configuration != before.configuration
    keeps_parts = keeps_nodes(before, after) and not replaces_hardware(before, after)
    return is_changed and keeps_parts and _keeps_class(before, after)


def _ask_for_vm_switches(_project: Project, design: Design) -> AnswerChanges | None:
    # The switches that replace a mesh carry the VM network too.
    if design.keeps_servers or main_site_design(design).topology is Topology.HCI_CEPH_MESH:
        return None
    return {"preferences.new_switches": True}


def _ask_for_faster_ports(project: Project, _design: Design) -> AnswerChanges | None:
    """Return no answer: a search with a pinned speed may choose fewer drives, which rebuild more slowly."""
    is_pinned = any(pins.storage_gbps or pins.switch for pins in project.pins_by_path.values())
    return None if is_pinned else {}


def describe_faster_rebuild(before: Design, after: Design) -> Text:
    """Say what faster Ceph ports gain."""
    for old, new in zip(before.clusters, after.clusters, strict=True):
        gbps = new.design.known_gbps("ceph")
        if old.design.traffic and new.design.traffic and gbps != old.design.known_gbps("ceph"):
            gain = Text(
                "With {gbps} Gbit/s, a rebuild takes about {new:minutes} instead of {old:minutes}.",
                gbps=gbps,
                new=new.design.traffic.rebuild_minutes,
                old=old.design.traffic.rebuild_minutes,
            )
            return _with_vm_ports_named(gain, old.design, new.design)
    return FASTER_CEPH_PORTS.effect


def _with_vm_ports_named(effect: Text, before: Design, after: Design) -> Text:
    """Add a change of the VM ports, which the customer's switches may have to match. They are the first network."""
    old = before.networks[0]
    new = after.networks[0]
    if (old.gbps, old.connector) == (new.gbps, new.connector):
        return effect
    text = Text("{effect} The VM ports become {gbps} Gbit/s {connector}.")
    return text.filled(effect=effect, gbps=new.gbps, connector=new.connector)


def _has_switches(_before: Design, after: Design) -> bool:
    return main_site_design(after).topology is Topology.HCI_CEPH


def _adds_switches(before: Design, after: Design) -> bool:
    return _has_switches(before, after) and _only_adds(before, after)


def added_switches_title(before: Design, after: Design) -> Text:
    """Return the name of the upgrade from a mesh to switches. Nodes with unlike ports can need a second pair."""
    added = count_new_switches(after) - count_new_switches(before)
    if added > _SWITCHES_IN_A_PAIR:
        return Text("{n:switch|switches}", n=added)
    return SWITCHES.title


def with_switches_named(title: Text, before: Design, after: Design) -> Text:
    """Return the title of a purchase, which also names the switches if these replace a mesh."""
    gains_switches = main_site_design(before).topology is Topology.HCI_CEPH_MESH and _has_switches(before, after)
    return Text("{node}, with switches", node=title) if gains_switches else title


def further_node_title(before: Design, after: Design) -> Text:
    """Return the name of a design with a further node: what it adds, or what it has in place of the offered nodes."""
    old = main_site_design(before)
    if not keeps_nodes(before, after):
        return Text("{n:node|nodes} instead of {before}", n=main_site_design(after).node_count, before=old.node_count)
    if old.rooms:
        return Text("One more node at each site")
    title = Text("A fourth node") if old.node_count == _MESH_NODES else Text("One more node")
    return with_switches_named(title, before, after)


def describe_other_nodes(design: Design) -> Text:
    """Say what the nodes of an alternative have."""
    nodes = main_site_design(design).cluster_nodes[0]
    return describe_new_nodes(design) or _describe_nodes(Text("Each node then has {parts}."), nodes)


def describe_new_nodes(design: Design) -> Text | None:
    """Say what the bought nodes have, if they join the customer's own."""
    node_sets = main_site_design(design).cluster_nodes
    bought = [nodes for nodes in node_sets if not nodes.owned]
    if not bought or len(bought) == len(node_sets):
        return None
    if sum(nodes.count for nodes in bought) == 1:
        return _describe_nodes(Text("The new node has {parts}."), bought[0])
    return _describe_nodes(Text("Each new node has {parts}."), bought[0])


def _describe_nodes(sentence: Text, nodes: NodeSet) -> Text:
    parts = [Text("{n:core|cores}", n=nodes.cores), Text("{size:size}", size=nodes.memory_bytes)]
    if drive_bytes := _data_drive_bytes(nodes):
        parts.append(Text("{drives:sold} of drives", drives=drive_bytes))
    return sentence.filled(parts=join_with_and(parts))


def _data_drive_bytes(nodes: NodeSet) -> int:
    return sum(drives.count * drives.bytes for drives in nodes.drives if drives.use != "boot")


_REBUILDS = Text("Ceph restores full redundancy automatically after a node failure.")
RESIZED_WITH_FURTHER_NODE = Purchase(
    "healing", Text("One more node"), _REBUILDS, _ask_for_further_node, accepts=_keeps_class, may_redesign=True
)
EQUAL_NODE = Purchase(
    "equal-node",
    Text("One more node"),
    _REBUILDS,
    lift_node_limit,
    with_one_more_node,
    has_answer=False,
    keeps_capacity=True,
)
SWITCHES = Purchase(
    "added-switches",
    Text("Two switches"),
    Text("More nodes can join without recabling."),
    _ask_for_switches,
    partial(with_topology, Topology.HCI_CEPH_MESH, Topology.HCI_CEPH),
    _adds_switches,
)
RESIZED_WITH_SWITCHES = replace(SWITCHES, key="switches", accepts=_has_switches)
"""What an optional item of release 0.6.0 was priced for."""
SECOND_CARD = Purchase(
    "cards",
    Text("A second network card"),
    Text("A node stays connected if a network card fails."),
    lambda _project, design: None if design.keeps_servers else {"preferences.two_cards": True},
    with_second_cards,
    _only_adds,
)
SECOND_CARD_WITH_SWITCHES = Purchase(
    "cards-switches", SECOND_CARD.title, SECOND_CARD.effect, _ask_for_cards_and_switches, with_switches_and_second_cards
)
"""A mesh has one cable between two nodes, so only switches let Ceph survive the failure of a card."""
SECOND_CARD_IN_LARGER_SERVER = Purchase(
    "cards-server",
    Text("Servers with a second network card"),
    SECOND_CARD.effect,
    lambda project, design: None if _servers_stay(project, design) else SECOND_CARD.answers(project, design),
    with_slots_for_second_cards,
)
FASTER_CEPH_PORTS = Purchase(
    "ceph-ports",
    Text("Faster Ceph ports"),
    Text("Ceph restores full redundancy sooner after a node failure."),
    _ask_for_faster_ports,
    with_faster_ceph_ports,
    has_answer=False,
)
VM_SWITCHES = Purchase(
    "network",
    Text("Switches for the VM network"),
    Text("The servers no longer depend on fast ports in your existing switches."),
    _ask_for_vm_switches,
    with_requested_networks,
    _only_adds,
)
