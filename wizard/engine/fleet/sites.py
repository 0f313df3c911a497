"""The sites of a fleet: the guests, context and backup of each."""

from __future__ import annotations

from collections.abc import Container
from dataclasses import replace

from wizard.engine.backup.offsite import offsite_link_mbps
from wizard.engine.backup.plan import BackupPlan
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context, build_context
from wizard.engine.demand.ledger import Ledger
from wizard.model.faults import InputFault
from wizard.model.project import GuestGroup, Site
from wizard.model.text import Text


def normalise_groups(groups: tuple[GuestGroup, ...]) -> tuple[GuestGroup, ...]:
    """Strip the name and site from groups, so that sites with equal workloads can share a design."""
    return tuple(group.model_copy(update={"site": None, "name": ""}) for group in groups)


def guests_by_site(answers: Answers) -> list[tuple[Site, tuple[GuestGroup, ...]]]:
    """Return the guests that each site must be able to run.

    Guests without a site run at headquarters. If a site loss must be survived, every data site needs room for all
    guests.
    """
    headquarters = answers.headquarters
    assignments = []
    for site in answers.sites:
        site_groups = tuple(
            group
            for group in answers.groups
            if group.site == site.name or (group.site is None and site is headquarters)
        )
        runs_all = answers.survive_site_loss and site.role == "data"
        assignments.append((site, answers.groups if runs_all else site_groups))
    return assignments


def build_site_context(
    site: Site, groups: tuple[GuestGroup, ...], context: Context, *, has_vote: bool = True
) -> Context:
    """Return the sizing context of one site. Only headquarters has the existing storage."""
    answers = context.answers
    at_headquarters = site is answers.headquarters
    site_answers = replace(
        answers.for_site(Site.model_construct(name="", role=site.role), groups),
        storage=answers.storage if at_headquarters else (),
        # One QDevice host serves all clusters and appears in the bill once.
        quorum_host=has_vote,
        survive_site_loss=False,
        pinned=None,
        air_gapped=False,
        mail_gateways=0,
    )
    return build_context(site_answers, context.catalogue, Ledger(context.rules), context.on)


def workload_key(site: Site, groups: tuple[GuestGroup, ...], answers: Answers) -> object:
    """Return a key that is equal for sites which get the same design."""
    return normalise_groups(groups), site is answers.headquarters


def with_fleet_locations(backup: BackupPlan | None, answers: Answers) -> BackupPlan | None:
    """Return the backup plan with the number of backup locations that a fleet needs."""
    if backup is None:
        return None
    # Branches already back up to headquarters, which is the single location that all sites copy to.
    locations = 1 if answers.offsite == "many-to-one" else backup.locations
    # To restore at the other site, that site needs its own backup with room for everything.
    return replace(backup, locations=max(2, locations) if answers.survive_site_loss else locations)


def site_backup(site: Site, backup: BackupPlan | None, context: Context) -> BackupPlan | None:
    """Return the backup as one site sees it: it restores from the servers at headquarters."""
    if backup is None or backup.server is None:
        return None
    is_remote = site is not context.answers.headquarters
    return replace(backup, remote=is_remote, link_mbps=offsite_link_mbps("many-to-one", context))


def require_site(name: str | None, sites: Container[str], place: str) -> str:
    """Return the site of a stored cluster; raise InputFault, naming the field ``place``, if it no longer exists."""
    if name is None or name not in sites:
        raise InputFault(Text("{place}: “{name}” is not one of the sites with servers", place=place, name=name or ""))
    return name
