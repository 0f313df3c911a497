"""Whether a project's backups are encrypted. Sizing, the fingerprint and the window all ask here."""

from __future__ import annotations

from wizard.model.inputs.design_parts import BACKUP_PART
from wizard.model.inputs.project import Backup, Project
from wizard.model.inputs.revisions import is_unchanged_since_sent


def encrypts_backups(project: Project) -> bool:
    """Return whether the nodes encrypt the backups: as the project says, or else if one leaves the premises."""
    if project.backup is not None and project.backup.encrypted is not None:
        return project.backup.encrypted
    if not backup_leaves_premises(project):
        return False
    if is_unchanged_since_sent(project):
        return project.revisions[-1].encrypts_backups
    return True


def backup_leaves_premises(project: Project) -> bool:
    """Return whether a backup goes to a provider, an object store, tape or removable disks."""
    backup = project.backup or Backup()
    if "hosted" in (backup.target, backup.offsite) or backup.s3 or backup.tape or backup.removable:
        return True
    # Fixed hardware keeps its media, even if no requirement asks for them.
    servers = None if project.configuration is None else project.configuration.backup
    if servers is None or BACKUP_PART not in project.fixed_parts:
        return False
    return bool(servers.tape or servers.removable or servers.hosted)
