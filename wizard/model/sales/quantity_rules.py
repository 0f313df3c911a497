"""Count what a custom item's quantity follows, and word its rule."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.model.inputs.offer_terms import QuantityBasis, QuantityRule
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count, with_site_settings_in_groups
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.servers import ASSUMED_SOCKETS
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div


class _BasisWords(NamedTuple):
    per_one: Text
    counted: Text


_WORDS: Final[Mapping[QuantityBasis, _BasisWords]] = {
    "node": _BasisWords(Text("{each:number} per node"), Text("{n:node|nodes}")),
    "new-node": _BasisWords(Text("{each:number} per new node"), Text("{n:new node|new nodes}")),
    "socket": _BasisWords(Text("{each:number} per socket"), Text("{n:socket|sockets}")),
    "core": _BasisWords(Text("{each:number} per core"), Text("{n:core|cores}")),
    "vm": _BasisWords(Text("{each:number} per VM"), Text("{n:VM|VMs}")),
    "site": _BasisWords(Text("{each:number} per site"), Text("{n:site|sites}")),
}


class CountedQuantity(NamedTuple):
    """The result of a rule, such as 9 for 82 VMs."""

    quantity: Decimal
    basis_count: int


def count_quantity(rule: QuantityRule, project: Project, hardware: Configuration) -> CountedQuantity:
    """Return the quantity that a rule gives for some hardware."""
    count = _count(rule.basis, project, hardware)
    packs = ceil_div(count, rule.pack)
    if rule.basis == "core":
        # A pack of core licences cannot be shared between servers.
        packs = sum(nodes * ceil_div(group.cores, rule.pack) for group, nodes in _node_groups(project, hardware))
    return CountedQuantity(packs * rule.each, count)


def _count(basis: QuantityBasis, project: Project, hardware: Configuration) -> int:
    groups = list(_node_groups(project, hardware))
    match basis:
        case "node":
            return sum(nodes for _, nodes in groups)
        case "new-node":
            return sum(nodes for group, nodes in groups if not group.owned)
        case "socket":
            return sum(nodes * (group.sockets or ASSUMED_SOCKETS) for group, nodes in groups)
        case "core":
            return sum(nodes * group.cores for group, nodes in groups)
        case "vm":
            vm_groups = with_site_settings_in_groups(project).workload.groups
            return sum(group.count for group in vm_groups if not group.disks_only)
        case "site":
            sites = {group.site or cluster.site for cluster in hardware.clusters for group in cluster.groups}
            return sum(branch_count(project, site) for site in sites)


def _node_groups(project: Project, hardware: Configuration) -> Iterator[tuple[NodeGroup, int]]:
    """Yield each group of nodes with its number in all identical branches."""
    for cluster in hardware.clusters:
        for group in cluster.groups:
            yield group, group.count * branch_count(project, cluster.site)


def with_current_quantities(project: Project, hardware: Configuration) -> Project:
    """Return the project in which every quantity that follows the design is counted for this hardware."""
    positions = []
    for position in project.offer.positions:
        if position.follows is not None:
            quantity = count_quantity(position.follows, project, hardware).quantity
            position = position.model_copy(update={"quantity": quantity})
        positions.append(position)
    if tuple(positions) == project.offer.positions:
        return project
    return project.model_copy(update={"offer": project.offer.model_copy(update={"positions": tuple(positions)})})


def describe_rule(rule: QuantityRule) -> Text:
    """Return a rule as the documents print it, such as “1 per 10 VMs”."""
    if rule.pack == 1:
        return _WORDS[rule.basis].per_one.filled(each=rule.each)
    pack = describe_count(rule.basis, rule.pack)
    if rule.basis == "core":
        return Text("{each:number} per {pack} of each node", each=rule.each, pack=pack)
    return Text("{each:number} per {pack}", each=rule.each, pack=pack)


def describe_count(basis: QuantityBasis, count: int) -> Text:
    """Return a number of what is counted, such as “82 VMs”."""
    return _WORDS[basis].counted.filled(n=count)
