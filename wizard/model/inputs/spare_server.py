"""The existing servers that run no VMs any more, and what one of them does instead."""

from __future__ import annotations

from wizard.model.inputs.project import Project, SpareRole
from wizard.model.inputs.site_settings import default_site_name
from wizard.model.parts.servers import Server


def spare_servers(project: Project) -> tuple[Server, ...]:
    """Return the rows at the main site that a spare server can come from; none if all servers stay nodes."""
    existing = project.existing
    if existing.configuration is not None:
        return ()
    main_site = (None, default_site_name(project))
    servers = tuple(server for server in existing.servers if server.site in main_site)
    if not existing.keep_nodes or existing.retire:
        return servers
    return tuple(server for server in servers if not server.reusable)


def spare_role(project: Project) -> SpareRole | None:
    """Return the role of the spare server, unless none is left or the backups go elsewhere."""
    role = project.existing.spare_server
    if role is None or not spare_servers(project):
        return None
    if role == "backup":
        backup = project.backup
        if backup is None or backup.target != "existing" or backup.wanted is False or project.backup_product:
            return None
    return role
