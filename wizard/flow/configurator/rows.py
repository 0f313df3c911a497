"""The hardware rows of the configurator: what the offered design has in each, and which pins change it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from wizard.engine.compute.chassis import free_bays
from wizard.flow.offer.revision_labels import release_hardware
from wizard.flow.results.options import selected_option
from wizard.model.answers import with_answers
from wizard.model.configuration import ClusterConfiguration
from wizard.model.design import Design
from wizard.model.node_group import NodeGroup, total_count
from wizard.model.pin_table import PinnedHardware, pin_values
from wizard.model.pins import BACKUP_PINS, HARDWARE_PINS, with_contradicted_released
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


def shown_cluster(design: Design) -> ClusterConfiguration | None:
    """Return the cluster that the rows describe; in a fleet, the largest that is not the standby."""
    standby = design.standby.site if design.standby else None
    clusters = (cluster for cluster in design.configuration.clusters if standby is None or cluster.site != standby)
    return max(clusters, key=lambda cluster: cluster.nodes, default=None)


def shown_site(design: Design) -> tuple[str | None, Design]:
    """Return the name and the design of the fleet's site that the rows describe; otherwise the design itself."""
    cluster = shown_cluster(design)
    return next(((s.site, s.design) for s in design.per_site if cluster and s.site == cluster.site), (None, design))


def shown_nodes(cluster: ClusterConfiguration) -> NodeGroup:
    """Return the nodes that the rows describe: the new ones, if there are any."""
    return next((group for group in cluster.groups if not group.owned), cluster.groups[0])


def design_values(design: Design | None) -> dict[str, Any]:
    """Return the value that a design has for each pin; a pin that does not apply to it is missing."""
    values: dict[str, Any] = {}
    if design is not None and (backup := design.configuration.backup) is not None and backup.servers.chassis:
        values["backup_platform"] = backup.servers.chassis.part.id
        values["backup_drive"] = backup.servers.pools[0].drives[0].part.id
    if design is None or (cluster := shown_cluster(design)) is None:
        return values
    speeds = {network.name: network.gbps for network in shown_site(design)[1].networks}
    values |= pin_values(PinnedHardware(cluster, shown_nodes(cluster), speeds))
    if cluster.copies == 1:
        del values["copies"]
    if cluster.array is not None:
        values = {pin: value for pin, value in values.items() if pin not in ("drive", "drive_kind")}
    return values


def existing_part_names(design: Design | None) -> dict[str, str]:
    """Return the names of the nodes' parts by pin, for an existing or configured server that is in no catalogue."""
    if design is None or (cluster := shown_cluster(design)) is None:
        return {}
    nodes = shown_nodes(cluster)
    models = (machines.platform_text for machines in design.nodes if machines.owned)
    drives = (drives.part.name for pool in nodes.pools for drives in pool.drives)
    model = nodes.chassis.part.name if nodes.chassis else next(models, "")
    return {"platform": model, "cpu": nodes.cpu_name, "drive": next(drives, "")}


def editable_pins(project: Project, design: Design | None) -> frozenset[str]:
    """Return the pins that can change the offered design."""
    if project.configuration is not None and selected_option(project, design) is None:
        return frozenset()
    if design is None or not design.keeps_servers or not project.existing.keep_nodes:
        return frozenset(HARDWARE_PINS)
    adds_nodes = any(nodes.role == "compute" and not nodes.owned for nodes in design.nodes)
    return frozenset((*BACKUP_PINS, *(_NEW_NODE_PINS if adds_nodes and not project.existing.configuration else ())))


def explain_locked_rows(project: Project, design: Design | None) -> Text | None:
    """Return why some rows of an extension cannot be changed, and what can be changed instead."""
    editable = editable_pins(project, design)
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


def with_pins(project: Project, pins: Mapping[str, object]) -> Project:
    """Return the project with pins set, or released by None. A selected option is then sized again from its pins."""
    changes = {f"preferences.{pin}": value for pin, value in with_contradicted_released(pins).items()}
    return with_answers(release_hardware(project), changes)


def row_details(design: Design | None) -> dict[str, Text]:
    """Return a short remark for some rows, by their key."""
    cluster = design and shown_cluster(design)
    if design is None or not cluster:
        return {}
    nodes, details = shown_nodes(cluster), {}
    if design.retained_nodes:
        details["nodes"] = Text("{n:retained|retained}", n=design.retained_nodes)
    elif len(design.active_sites) == 1 < len(design.per_site):
        details["nodes"] = Text(
            "at {site}; {n:number} more on standby",
            site=cluster.site,
            n=sum(node_set.count for node_set in design.standby_nodes),
        )
    elif cluster.site is not None:
        details["nodes"] = Text("at {site}; pins apply to all sites", site=cluster.site)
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
