"""The hardware rows of the configurator: what the offered design has in each, and which pins change it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final

from wizard.engine.compute.chassis import free_bays
from wizard.flow.configurator.pin_scope import WHOLE_PROJECT, PinScope
from wizard.flow.results.options import selected_option
from wizard.model.configuration import ClusterConfiguration
from wizard.model.design import Design
from wizard.model.names import site_label
from wizard.model.node_group import NodeGroup, total_count
from wizard.model.pin_table import PinnedHardware, pin_values
from wizard.model.pins import BACKUP_PINS, HARDWARE_PINS
from wizard.model.project import Project
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class HardwareRow:
    """One row, with the fields of the preferences that it pins."""

    key: str
    label: Text
    pins: tuple[str, ...]


HARDWARE_ROWS: Final = (
    HardwareRow("topology", Text("Topology"), ("topology",)),
    HardwareRow("nodes", Text("Nodes"), ("nodes_per_site",)),
    HardwareRow("server", Text("Server"), ("platform", "vendor")),
    HardwareRow("cpu", Text("Processors"), ("sockets", "cpu")),
    HardwareRow("memory", Text("Memory"), ("memory_per_node",)),
    HardwareRow("drives", Text("Drives"), ("drives_per_node", "drive")),
    HardwareRow("storage", Text("Replicas"), ("copies", "drive_kind")),
    HardwareRow("network", Text("Network"), ("vm_gbps", "storage_gbps")),
    HardwareRow("switches", Text("Switches"), ("switch",)),
    HardwareRow("backup", Text("Backup server"), BACKUP_PINS),
)

_NEW_NODE_PINS: Final = ("platform", "vendor", "cpu", "sockets", "memory_per_node", "drive", "drive_kind")
"""The pins that the new nodes of an extension keep."""


def shown_cluster(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> ClusterConfiguration | None:
    """Return the hardware that the rows describe."""
    cluster = scope.cluster_of(design)
    return next(iter(cluster.design.configuration.clusters), None) if cluster else None


def shown_site(design: Design, scope: PinScope) -> tuple[str | None, Design]:
    """Return the name and the design of the fleet's site that the rows describe; otherwise the design itself."""
    cluster = scope.cluster_of(design) if design.per_site else None
    return (None, design) if cluster is None else (cluster.site, cluster.design)


def site_choices(design: Design | None) -> list[tuple[str, str]]:
    """Return the name and label of each site of a fleet that the rows can describe."""
    clusters = design.clusters if design is not None and design.per_site else ()
    return [(one.site or "", " + ".join(one.rooms) or site_label(one.site or "", one.count)) for one in clusters]


def shown_nodes(cluster: ClusterConfiguration) -> NodeGroup:
    """Return the nodes that the rows describe: the new ones, if there are any."""
    return next((group for group in cluster.groups if not group.owned), cluster.groups[0])


def design_values(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> dict[str, Any]:
    """Return the value that a design has for each pin; a pin that does not apply to it is missing."""
    values: dict[str, Any] = {}
    if design is not None and (backup := design.configuration.backup) is not None and backup.servers.chassis:
        values["backup_platform"] = backup.servers.chassis.part.id
        values["backup_drive"] = backup.servers.pools[0].drives[0].part.id
    if design is None or (cluster := shown_cluster(design, scope)) is None:
        return values
    speeds = {network.name: network.gbps for network in shown_site(design, scope)[1].networks}
    values |= pin_values(PinnedHardware(cluster, shown_nodes(cluster), speeds))
    if cluster.copies == 1:
        del values["copies"]
    if cluster.array is not None:
        values = {pin: value for pin, value in values.items() if pin not in ("drive", "drive_kind")}
    return values


def existing_part_names(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> dict[str, str]:
    """Return the names of the nodes' parts by pin, for an existing or configured server that is in no catalogue."""
    if design is None or (cluster := shown_cluster(design, scope)) is None:
        return {}
    nodes = shown_nodes(cluster)
    models = (machines.platform_text for machines in shown_site(design, scope)[1].nodes if machines.owned)
    drives = (drives.part.name for pool in nodes.pools for drives in pool.drives)
    model = nodes.chassis.part.name if nodes.chassis else next(models, "")
    return {"platform": model, "cpu": nodes.cpu_name, "drive": next(drives, "")}


def editable_pins(project: Project, design: Design | None, scope: PinScope = WHOLE_PROJECT) -> frozenset[str]:
    """Return the pins that can change the offered design."""
    if project.configuration is not None and selected_option(project, design) is None:
        return frozenset()
    design = design and shown_site(design, scope)[1]
    if design is None or not design.keeps_servers or not project.existing.keep_nodes:
        return frozenset(HARDWARE_PINS)
    adds_nodes = any(nodes.role == "compute" and not nodes.owned for nodes in design.nodes)
    for_new_nodes = _NEW_NODE_PINS if adds_nodes and not project.existing.configuration else ()
    return frozenset((*BACKUP_PINS, *for_new_nodes, *(["nodes_per_site"] if design.has_nodes else ())))


def explain_locked_rows(project: Project, design: Design | None, scope: PinScope = WHOLE_PROJECT) -> Text | None:
    """Return why some rows of an extension cannot be changed, and what can be changed instead."""
    editable, design = editable_pins(project, design, scope), design and shown_site(design, scope)[1]
    if design is None or not editable or editable.issuperset(HARDWARE_PINS):
        return None
    if editable.issuperset(_NEW_NODE_PINS):
        return Text("Your choices apply to the added nodes. The locked values follow from the existing cluster.")
    if any(nodes.role == "compute" and not nodes.owned for nodes in design.nodes):
        return Text("Added nodes are built like the existing ones. To choose other hardware, select “All new” above.")
    if not design.has_nodes:
        return Text("The existing servers stay as they are. Only the backup server can be changed here.")
    return Text(
        "The locked rows show the existing servers with any added parts. To choose hardware yourself, select a design "
        "with new nodes above."
    )


def row_details(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> dict[str, Text]:
    """Return a short remark for some rows, by their key."""
    cluster, shown = shown_cluster(design, scope), scope.cluster_of(design)
    if cluster is None or shown is None:
        return {}
    nodes, details = shown_nodes(cluster), {}
    if shown.design.retained_nodes:
        details["nodes"] = Text("{n:retained|retained}", n=shown.design.retained_nodes)
    elif shown.count > 1:
        details["nodes"] = Text("at each of {n:site|sites}", n=shown.count)
    elif cluster.topology == "stretch-ceph":
        details["nodes"] = Text("per site")
    elif cluster.rooms > 1:
        details["nodes"] = Text("per room")
    if nodes.server is None and len(nodes.memory) == 1:
        details["memory"] = Text("{n} × {size:size}", n=total_count(nodes.memory), size=nodes.memory[0].part.size)
    if cluster.array is not None:
        details["drives"] = Text("in the array")
    elif nodes.chassis is not None and nodes.pools:
        bays = free_bays(nodes.chassis.part, nodes, nodes.pools[0].drives[-1].part)
        details["drives"] = Text("{n:bay|bays} free", n=max(0, bays))
    return details
