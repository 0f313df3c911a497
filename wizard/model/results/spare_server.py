"""What a design does with a spare server."""

from __future__ import annotations

from wizard.model.inputs.project import Project, SpareRole
from wizard.model.inputs.spare_server import spare_role
from wizard.model.results.design import Design


def used_spare_role(project: Project, design: Design) -> SpareRole | None:
    """Return the role that the spare server has in a design. Not every design needs it as the witness."""
    role = spare_role(project)
    if role == "backup":
        return None if design.outside_backup is None else role
    has_other_host = project.existing.qdevice_on_storage or (project.backup is not None and project.backup.qdevice)
    if role is None or has_other_host or design.configuration.quorum_host is not None:
        return None
    quorums = (cluster.design.quorum for cluster in design.clusters)
    return role if any(quorum.qdevice and not quorum.tie_breaker for quorum in quorums) else None
