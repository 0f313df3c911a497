"""The few rows with which a revision explains its total on page 1. They add up to the cent."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from wizard.flow.export.server_changes import describe_drive_change, describe_memory_change, server_differences
from wizard.model.labels.names import BILL_GROUP_LABELS, join_texts, short_part_name
from wizard.model.labels.pin_table import main_nodes
from wizard.model.parts.catalogue import Cpu, Drive, MemoryModule, Part
from wizard.model.parts.configuration import ClusterConfiguration, Configuration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.topology import Topology
from wizard.model.sales.offer import OfferChange
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

MAX_SUMMARY_ROWS: Final = 6
_MAX_NAMED_ITEMS: Final = 2
_NODES: Final = Text("Nodes")
_DRIVES: Final = Text("Drives")
_PROCESSORS: Final = Text("Processors")
_MEMORY: Final = Text("Memory")
_OTHER_NODE_PARTS: Final = Text("Other parts of the nodes")
_BACKUP: Final = Text("Backup")
_NETWORK: Final = Text("Network")
_WITNESS: Final = Text("Witness")
_SERVICES: Final = Text("Services")
_NEW_PRICES: Final = Text("New prices")
_KINDS: Final[Mapping[type[Part], Text]] = {Drive: _DRIVES, Cpu: _PROCESSORS, MemoryModule: _MEMORY}


class ItemChange(NamedTuple):
    """What has become of one item. The change's cause is its title without the heading."""

    heading: str
    part: str
    change: OfferChange
    is_repriced_only: bool
    is_in_server_price: bool


def summarise_changes(
    items: Sequence[ItemChange], others: Sequence[OfferChange], sent: Configuration | None, offered: Configuration
) -> tuple[OfferChange, ...]:
    """Sum the items by what they are, and append ``others``. Beyond six rows, the smallest share one."""
    parts = {**(sent.parts() if sent else {}), **offered.parts()}
    nodes = _only_nodes(sent, offered)
    # A server with one price has no amounts for its parts, and its price moves with them.
    as_whole = {item.heading for item in items if item.is_in_server_price and not item.is_repriced_only}
    by_title: dict[Text, list[ItemChange]] = {}
    for item in items:
        is_by_kind = nodes is not None and "nodes" not in as_whole
        by_title.setdefault(_title_of(item, parts, as_whole, is_by_kind=is_by_kind), []).append(item)
    rows = []
    for title, members in by_title.items():
        effect = _describe_hardware(title, sent, offered) or _describe_items(members)
        rows.append(OfferChange(title, effect, sum((member.change.net for member in members), ZERO)))
    return _shortened([row for row in (*rows, *others) if row.net])


def _only_nodes(sent: Configuration | None, offered: Configuration) -> tuple[NodeGroup, NodeGroup] | None:
    """Return the nodes before and after, if there is one cluster with as many new nodes as before."""
    if sent is None or len(sent.clusters) != 1 or len(offered.clusters) != 1:
        return None
    old = main_nodes(sent.clusters[0])
    new = main_nodes(offered.clusters[0])
    is_comparable = old.count == new.count and not (sent.has_owned_nodes or offered.has_owned_nodes)
    return (old, new) if is_comparable else None


def _title_of(item: ItemChange, parts: Mapping[str, Part], as_whole: set[str], *, is_by_kind: bool) -> Text:
    if item.is_repriced_only and item.heading not in as_whole:
        return _NEW_PRICES
    if item.heading == "nodes" and is_by_kind:
        kinds = (title for kind, title in _KINDS.items() if isinstance(parts.get(item.part), kind))
        return next(kinds, _OTHER_NODE_PARTS)
    titles = {"nodes": _NODES, "backup": _BACKUP, "services": _SERVICES, "training": _SERVICES}
    titles |= {"network": _NETWORK, "quorum": _WITNESS}
    return titles.get(item.heading) or BILL_GROUP_LABELS.get(item.heading) or Text("Further items")


def _describe_hardware(title: Text, sent: Configuration | None, offered: Configuration) -> Text | None:
    """Describe a row in the figures that a customer knows, where the hardware allows that."""
    if sent is None:
        return None
    if title == _BACKUP:
        return _joined(_backup_differences(sent, offered))
    if title == _NETWORK:
        return _describe_switches(sent, offered)
    if title == _WITNESS:
        return _describe_witness(sent, offered)
    if title == _NODES:
        return _joined(_node_differences(sent, offered))
    if (nodes := _only_nodes(sent, offered)) is None:
        return None
    old, new = nodes
    if title == _PROCESSORS and old.cpus is not None and new.cpus is not None:
        text = Text("{now} instead of {was}", now=_name_processors(new), was=_name_processors(old))
        return Text("{change}; {n:core|cores} per node", change=text, n=new.cores)
    describers = {_DRIVES: describe_drive_change, _MEMORY: describe_memory_change}
    change = describers[title](old, new) if title in describers else None
    return None if change is None else Text("per node, {change}", change=change)


def _describe_switches(sent: Configuration, offered: Configuration) -> Text | None:
    if len(sent.clusters) != 1 or len(offered.clusters) != 1:
        return None
    was = _count_new_switches(sent.clusters[0])
    now = _count_new_switches(offered.clusters[0])
    if was == now:
        return None
    if not was and sent.clusters[0].topology is Topology.HCI_CEPH_MESH:
        return Text("{n:switch|switches} with cables, in place of direct cables between the nodes", n=now)
    return Text("{now:switch|switches} instead of {was}, and the cables to match", now=now, was=was)


def _count_new_switches(cluster: ClusterConfiguration) -> int:
    switches = (switch for switch_set in cluster.switch_sets for switch in switch_set.switches)
    return sum(switch.count for switch in switches if not switch.owned)


def _describe_witness(sent: Configuration, offered: Configuration) -> Text | None:
    if len(sent.clusters) != 1 or len(offered.clusters) != 1:
        return None
    had_even_nodes = sent.clusters[0].nodes % 2 == 0
    if had_even_nodes == (offered.clusters[0].nodes % 2 == 0):
        return None
    if had_even_nodes:
        return Text("no longer needed with an odd number of nodes")
    return Text("a small server that breaks a tie between an even number of nodes")


def _name_processors(nodes: NodeGroup) -> Text:
    assert nodes.cpus is not None
    name = short_part_name(nodes.cpus.part)
    if nodes.cpus.count == 1:
        return Text("{name:part}", name=name)
    return Text("{n} × {part}", n=nodes.cpus.count, part=name)


def _node_differences(sent: Configuration, offered: Configuration) -> Iterator[Text]:
    if len(sent.clusters) != 1 or len(offered.clusters) != 1 or sent.has_owned_nodes or offered.has_owned_nodes:
        return
    old = main_nodes(sent.clusters[0])
    new = main_nodes(offered.clusters[0])
    if offered.clusters[0].nodes != sent.clusters[0].nodes:
        yield Text("{now:node|nodes} instead of {was}", now=offered.clusters[0].nodes, was=sent.clusters[0].nodes)
    differences = list(server_differences(old, new))
    if [(cards.part.id, cards.count) for cards in old.cards] != [(cards.part.id, cards.count) for cards in new.cards]:
        differences.append(Text("other network cards"))
    if differences:
        yield Text("per node, {change}", change=join_texts(differences))


def _backup_differences(sent: Configuration, offered: Configuration) -> Iterator[Text]:
    old = sent.backup
    new = offered.backup
    if old is None or new is None:
        return
    # Any further difference would be missing from the row, so the items describe it.
    if (old.tape, old.removable, old.hosted, old.offsite) != (new.tape, new.removable, new.hosted, new.offsite):
        return
    if new.server_count != old.server_count:
        yield Text("{now:backup server|backup servers} instead of {was}", now=new.server_count, was=old.server_count)
    if differences := list(server_differences(old.servers, new.servers)):
        yield Text("per server, {change}", change=join_texts(differences))


def _joined(texts: Iterator[Text]) -> Text | None:
    listed = list(texts)
    return join_texts(listed, "; ") if listed else None


def _describe_items(members: Sequence[ItemChange]) -> Text:
    """Name the items with the largest amounts."""
    largest = sorted(members, key=lambda member: -abs(member.change.net))
    if all(member.is_repriced_only for member in members) and len(members) > _MAX_NAMED_ITEMS:
        return Text("{n:item|items} with the same quantity", n=len(members))
    changes = (member.change for member in largest[:_MAX_NAMED_ITEMS])
    texts = [Text("{label}: {text}", label=change.cause, text=change.effect) for change in changes]
    if len(members) > _MAX_NAMED_ITEMS:
        texts.append(Text("{n:further change|further changes}", n=len(members) - _MAX_NAMED_ITEMS))
    return join_texts(texts, "; ")


def _shortened(rows: Sequence[OfferChange]) -> tuple[OfferChange, ...]:
    if len(rows) <= MAX_SUMMARY_ROWS:
        return tuple(rows)
    smallest = sorted(rows, key=lambda row: -abs(row.net))[MAX_SUMMARY_ROWS - 1 :]
    names = join_texts(row.cause for row in smallest)
    other = OfferChange(Text("Other changes"), names, sum((row.net for row in smallest), ZERO))
    return (*(row for row in rows if row not in smallest), other)
