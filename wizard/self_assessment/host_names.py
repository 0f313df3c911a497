"""Keep the names of imported hosts out of a customer's report."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.inventory.reading.cluster import NAME_SEPARATOR
from wizard.model.inputs.project import Project
from wizard.model.parts.renaming import rename_server
from wizard.model.parts.servers import Server
from wizard.project.stored_names import rename_stored_hardware


def project_for_report(project: Project) -> Project:
    """Return the project with numbers for the names of imported Proxmox nodes, unless its list is to be attached.

    The report is sized from the result, since findings and items name the nodes too. Other imports name only models.
    """
    inventory = project.inventory
    if inventory is None or project.offer.attach_vm_list or not project.existing.runs_proxmox:
        return project
    imported = {vm.host for vm in inventory.vms}
    # A node without VMs is named only among the servers.
    servers = [hosts.server for hosts in inventory.hosts] or list(project.existing.servers)
    servers += (server for cluster in inventory.clusters for server in cluster.servers)
    for server in servers:
        imported.update(server.name.split(NAME_SEPARATOR))
    aliases = {name: f"Host {number}" for number, name in enumerate(sorted(imported - {""}), start=1)}

    def rename(kind: str, name: str) -> str:
        if kind != "server":
            return name
        return NAME_SEPARATOR.join(aliases.get(part, part) for part in name.split(NAME_SEPARATOR))

    def renamed(servers: Iterable[Server]) -> dict[str, object]:
        return {"servers": tuple(rename_server(server, rename) for server in servers)}

    clusters = tuple(cluster.model_copy(update=renamed(cluster.servers)) for cluster in inventory.clusters)
    changes = {
        "existing": project.existing.model_copy(update=renamed(project.existing.servers)),
        "inventory": inventory.model_copy(update={"clusters": clusters}),
    }
    return rename_stored_hardware(project.model_copy(update=changes), rename)
