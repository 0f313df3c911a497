"""Put a supplier's backup server, switches and cables in place of the designed ones."""

from __future__ import annotations

from collections import Counter

from wizard.engine.bill_edits.quantity import with_backup
from wizard.engine.cluster.network import PortClass
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.completion.paths import with_value
from wizard.engine.completion.wiring import connect_cluster, with_missing_cards
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.network.cable_selection import cheapest_cable
from wizard.engine.network.card_selection import card_links
from wizard.engine.requirements.context import Context
from wizard.engine.storage.bays_and_boot_drives import with_controller
from wizard.engine.upgrade_search.inventory import largest_layout
from wizard.model.parts.catalogue import Cable, Part, Switch
from wizard.model.parts.configuration import BackupServers, Configuration, map_components
from wizard.model.parts.node_group import Cables, Component, NodeGroup, PoolLayout
from wizard.model.parts.port_types import lacking_links
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


def with_quoted_backup(hardware: Configuration, quoted: NodeGroup, context: Context) -> Configuration:
    """Return the hardware with these backup servers. Media and a second location that the quote lacks stay.

    Raises
    ------
    InputFault
        If the design has no backup server to replace, or the quoted one has too few drives for a datastore.
    """
    if (backup := hardware.backup) is None:
        raise InputFault(
            Text("The design has no backup server. Ask for a backup first, or give this block another role.")
        )
    unconnected = quoted.changed(pools=(_datastore(quoted, context),), subscription=backup.servers.subscription)
    servers = with_controller(_connected_like(unconnected, backup.servers, context), StorageKind.ZFS, context.catalogue)
    changed = backup.changed(servers=servers, added_servers=0)
    if backup.offsite is not None and quoted.count == backup.server_count:
        # The quote has as many servers as both sites together, so it is for all of them.
        copy = _connected_like(unconnected, backup.offsite.servers, context)
        copy = copy.changed(subscription=backup.offsite.servers.subscription)
        copy = with_controller(copy, StorageKind.ZFS, context.catalogue)
        changed = backup.with_new_servers(
            [servers.changed(count=backup.count), copy.changed(count=backup.offsite.count)]
        )
    elif quoted.count % backup.equal_locations:
        designed = backup.servers.changed(count=backup.servers_per_location)
        changed = changed.changed(offsite=BackupServers(servers=designed))
    return with_backup(hardware, changed, context)


def _datastore(servers: NodeGroup, context: Context) -> PoolLayout:
    """Return one pool of a server's drives. Beside hard disks, SSDs hold the metadata."""
    disks = servers.pool("disk")
    flash = servers.pool("flash")
    if (data := disks or flash) is None or data.drive_count < 2:
        raise InputFault(Text("A backup server needs at least two drives for its datastore."))
    pool = largest_layout(StorageKind.ZFS, "disk", data.drives, context, uses_all=True)
    special = flash.drives if disks and flash else ()
    return PoolLayout(medium=data.medium, layout=pool.layout, width=pool.width, drives=data.drives, special=special)


def _connected_like(servers: NodeGroup, designed: NodeGroup, context: Context) -> NodeGroup:
    """Return servers with the designed links: on their own ports if these are fast enough, else on an added card."""
    link = designed.connections[0]
    cards = servers.adapters
    kinds = [kind for card, kind in card_links(cards) if card.ports.medium == "ethernet" and kind.gbps >= link.gbps]
    possible = [kind for kind in kinds if not lacking_links(cards, Counter({(kind.gbps, kind.connector): link.count}))]
    same = PortClass(link.gbps, link.connector)
    kind = min(possible, key=lambda kind: (kind != same, kind.gbps), default=same)
    if kind == same or (cable := cheapest_cable(kind, context.catalogue)) is None:
        as_designed = servers.changed(connections=designed.connections, cables=designed.cables)
        return with_missing_cards(as_designed, context.catalogue)
    own_link = link.model_copy(update={"gbps": kind.gbps, "connector": kind.connector})
    return servers.changed(connections=(own_link,), cables=(Cables(part=cable, count=link.count),))


def with_network_part(hardware: Configuration, part: Switch | Cable, context: Context) -> Configuration | None:
    """Return the hardware with this switch or cable wherever one with such ports is bought; None if nowhere."""
    replaced = []

    def substitute(component: Component[Part]) -> Component[Part]:
        if component.owned or not _takes_place_of(part, component.part):
            return component
        replaced.append(component)
        return component.changed(part=part.specification)

    hardware = map_components(hardware, substitute)
    for index, cluster in enumerate(hardware.clusters if replaced else ()):
        edit = ClusterEdit.of(hardware, index, context)
        hardware = with_value(hardware, ("clusters", index), connect_cluster(cluster, edit.context, edit.backup))
    return hardware if replaced else None


def _takes_place_of(part: Part, other: Part) -> bool:
    if isinstance(part, Cable) and isinstance(other, Cable):
        return part.connector == other.connector and part.gbps >= other.gbps
    if isinstance(part, Switch) and isinstance(other, Switch) and part.main_ports and other.main_ports:
        return (part.main_ports.gbps, part.main_ports.connector) == (other.main_ports.gbps, other.main_ports.connector)
    return False
