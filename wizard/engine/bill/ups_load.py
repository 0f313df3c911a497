"""The power draw of the equipment that the customer keeps, which a UPS carries in addition to what is bought."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field

from wizard.engine.bill.lines import group_location
from wizard.engine.bill_item import BillItem
from wizard.engine.requirements.context import Context
from wizard.engine.topologies.site_pairs import backup_location, qdevice_location
from wizard.model.parts.catalogue import Part
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, components_of
from wizard.model.parts.node_group import Component, NodeGroup
from wizard.model.parts.servers import ASSUMED_SOCKETS
from wizard.model.parts.ups import UPS_HEADING
from wizard.model.results.location import MAIN_SITE
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div

Place = tuple[str, int]
"""The name of a location and its number of identical branches."""


@dataclass
class KeptLoad:
    """The customer's equipment at one location, or at one of its identical branches."""

    items: list[BillItem] = field(default_factory=list)
    """Parts whose specification is known."""
    stated_watts: int = 0
    """Typical draw of the servers for which the project states one."""
    unknown_servers: int = 0
    unknown_sockets: int = 0
    """Processors of the servers whose draw is unknown."""

    def add_parts(self, components: Iterable[Component[Part]], machines: int = 1, rooms: int = 1) -> None:
        """Add the owned ones among some components, which are divided among ``rooms``."""
        for component in components:
            if component.owned:
                quantity = ceil_div(component.count * machines, rooms)
                self.items.append(BillItem(UPS_HEADING, component.part, quantity, Text("")))

    def add_machines(self, group: NodeGroup, count: int) -> None:
        """Add machines of a group, without the parts that are bought for them."""
        server = group.server
        if server is None:
            self.add_parts(group.components(), count)
        elif server.typical_watts:
            self.stated_watts += count * server.typical_watts
        else:
            self.unknown_servers += count
            self.unknown_sockets += count * (group.sockets or ASSUMED_SOCKETS)


def kept_loads(configuration: Configuration, context: Context) -> defaultdict[Place, KeptLoad]:
    """Return the customer's equipment by location, as far as the configuration describes it."""
    loads = defaultdict[Place, KeptLoad](KeptLoad)
    for cluster in configuration.clusters:
        rooms = cluster_places(cluster, context)
        _, branches = rooms[0]
        for group in (*cluster.groups, cluster.tie_breaker):
            if group is not None:
                loads[group_location(group, cluster, context), branches].add_machines(group, group.count)
        for room in rooms:
            loads[room].add_parts(components_of(cluster.switch_sets), rooms=len(rooms))
        loads[rooms[0]].add_parts(components_of(cluster.array))
    if configuration.quorum_host is not None:
        loads[qdevice_location(configuration, context) or MAIN_SITE, 1].add_parts([configuration.quorum_host])
    if (backup := configuration.backup) is not None:
        for machine in backup.machines():
            if not machine.is_added:
                loads[backup_location(machine.location, context) or MAIN_SITE, 1].add_machines(machine.build, 1)
        loads[backup_location(0, context) or MAIN_SITE, 1].add_parts(components_of(backup.tape))
    return loads


def cluster_places(cluster: ClusterConfiguration, context: Context) -> list[Place]:
    """Return the locations of a cluster's nodes."""
    branches = next((site.count for site in context.answers.sites if site.name == cluster.site), 1)
    return list(dict.fromkeys((group_location(group, cluster, context), branches) for group in cluster.groups))
