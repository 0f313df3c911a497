"""The backup servers of a fleet: their locations, and how each cluster reaches them."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.backup.offsite import offsite_link_mbps
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cluster_requests import ClusterRequest
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.sites import has_mutual_standby


def with_fleet_locations(backup: BackupPlan | None, answers: Answers) -> BackupPlan | None:
    """Return a proposed plan with the number of locations that a fleet needs."""
    if backup is None:
        return None
    # Branches already back up to headquarters, which is the single location that all sites copy to.
    locations = 1 if answers.offsite == "many-to-one" else backup.locations
    if has_mutual_standby(answers):
        # To restore at the other site, that site needs its own backup with room for everything.
        locations = max(2, locations)
    return replace(backup, locations=locations, offsite=backup.offsite if locations > 1 else None)


def backup_for(request: ClusterRequest, backup: BackupPlan | None, context: Context) -> BackupPlan | None:
    """Return the project's backup servers as a cluster sees them: local at headquarters, elsewhere behind a link."""
    if request.site is None:
        return backup
    if backup is None or backup.server is None:
        return None
    if request.is_central:
        has_remote_copy = len(request.rooms) > 1 and context.answers.standby is not None
        return replace(backup, is_copy_remote=True) if has_remote_copy else backup
    if any(room.name == context.answers.headquarters.name for room in request.rooms):
        return replace(backup, is_on_other_switches=True)
    return replace(backup, remote=True, link_mbps=offsite_link_mbps("many-to-one", context))
