"""Which fields each row's Details and More show. A stored answer that no other control shows appears under More."""

from __future__ import annotations

from collections.abc import Container
from fractions import Fraction
from typing import Final

from wizard.choices.availability.backup_choices import (
    NEW_SERVER,
    NO_OFFSITE,
    ONLY_PROVIDER,
    OWN_PRODUCT,
    PROVIDER_COPY,
    SECOND_SERVER,
    WITHOUT_BACKUP,
)
from wizard.choices.availability.failure_levels import FailureLevel
from wizard.choices.availability.state import BackupState
from wizard.flow.steps import site_loss_problems
from wizard.model.inputs.answers import differs_from_default, get_answer, with_answer, with_answers
from wizard.model.inputs.backup_encryption import encrypts_backups
from wizard.model.inputs.project import Keep, Project
from wizard.project.defaults import RETENTION_PREFIX
from wizard.project.site_layout import SITE_LOSS_PATH, site_guest_count, site_layout

TWO_WAY: Final = "backup.offsite.two_way"
PROVIDER_STORAGE: Final = "backup.offsite.storage"
"""The names of two controls that have no answer of their own: they edit ``backup.offsite`` and ``backup.s3``."""
RETENTION_PATHS: Final = tuple(f"{RETENTION_PREFIX}{period}" for period in Keep.model_fields)
LINK_PATHS: Final = ("backup.offsite_mbps", "backup.offsite_window_hours")
TARGET_PATHS: Final = (
    "backup.daily_change_percent",
    "backup.min_capacity",
    "backup.streams",
    "backup.domains",
    "backup.encrypted",
    "backup.own_network",
)
MEDIA_PATHS: Final = ("backup.tape_sets", "backup.tape_library", "backup.removable_sets")
_COPY_PATHS: Final = ("backup.offsite", "backup.tape", "backup.removable")
_ROW_PATHS: Final = (
    "backup.product",
    *TARGET_PATHS,
    *RETENTION_PATHS,
    *_COPY_PATHS,
    *LINK_PATHS,
    "backup.sync",
    "backup.s3",
    *MEDIA_PATHS,
)
_ALWAYS_UNDER_MORE: Final = (
    "availability.rpo_minutes",
    "availability.rto_minutes",
    "preferences.rebuild_hours",
    "availability.node_failures",
    "availability.disk_failures",
    "availability.survive_rack_loss",
    "preferences.ups",
    "air_gapped",
)
MORE_PATHS: Final = (
    *_ALWAYS_UNDER_MORE,
    "own_mirror_host",
    "existing.ups",
    "availability.ha",
    SITE_LOSS_PATH,
    *_ROW_PATHS,
)
"""Every field that can appear under More, in its order there."""


def target_details(state: BackupState) -> set[str]:
    """Return the fields under the Details of Backup."""
    if not state.wants_backup or state.lacks_capacity:
        return set()
    paths = set(TARGET_PATHS)
    if state.target is not NEW_SERVER:
        paths.remove("backup.own_network")
    if state.lacks_vms:
        return paths - {"backup.daily_change_percent", "backup.min_capacity"}
    if state.target is ONLY_PROVIDER or (state.has_branches and not offsite_details(state)):
        paths.update(LINK_PATHS)
    return paths


def offsite_details(state: BackupState) -> set[str]:
    """Return the fields under the Details of Off-site copy."""
    if not state.shows_copies or (state.offsite is NO_OFFSITE and not state.feeds_standby):
        return set()
    paths = set() if state.lacks_vms else set(LINK_PATHS)
    is_link_from_sites = state.feeds_standby and state.offsite is not PROVIDER_COPY
    if is_link_from_sites and state.answers.offsite_mbps is None:
        paths.discard("backup.offsite_mbps")
    if state.offsite is SECOND_SERVER or state.feeds_standby:
        paths.add("backup.sync")
    if state.offsite is SECOND_SERVER and (is_two_way(state.project) or _runs_vms_at_two_sites(state.project)):
        paths.add(TWO_WAY)
    if state.target is NEW_SERVER and state.offsite is SECOND_SERVER:
        paths.add("backup.s3")
    if state.target is NEW_SERVER and state.offsite is PROVIDER_COPY:
        paths.add(PROVIDER_STORAGE)
    return paths


def _runs_vms_at_two_sites(project: Project) -> bool:
    sites_with_vms = [site for site in project.sites if site_guest_count(project, site.name)]
    return site_layout(project) == "rooms" or len(sites_with_vms) > 1


def offline_details(state: BackupState) -> set[str]:
    """Return the fields under the Details of Offline copy."""
    paths = set()
    if state.shows_copies and state.answers.tape:
        paths |= {"backup.tape_sets", "backup.tape_library"}
    if state.shows_copies and state.answers.removable:
        paths.add("backup.removable_sets")
    if paths >= {"backup.tape_sets", "backup.removable_sets"}:
        paths.add("backup.removable")  # The segments select only the tape, so this tick removes the disks.
    return paths


def _paths_in_rows(state: BackupState) -> set[str]:
    paths = target_details(state) | offsite_details(state) | offline_details(state)
    if state.target is OWN_PRODUCT:
        paths.add("backup.product")
    if state.wants_backup:
        paths.add("backup.min_capacity")
    if state.shows_retention:
        paths.update(RETENTION_PATHS)
    if state.shows_copies:
        paths.update(_COPY_PATHS)
    if state.answers.offsite == "none":
        paths.add("backup.offsite")  # Where the row is hidden, there is no copy either.
    if PROVIDER_STORAGE in paths:
        paths.add("backup.s3")
    return paths


def more_fields(state: BackupState, drafts: Container[str], tile: FailureLevel | None) -> set[str]:
    """Return the fields under More; ``drafts`` are those with invalid input, and ``tile`` is the selected one."""
    project = state.project
    paths = set(_ALWAYS_UNDER_MORE)
    for path in set(_ROW_PATHS) - _paths_in_rows(state):
        if path in drafts or differs_from_default(project, path):
            paths.add(path)
    if project.air_gapped or project.own_mirror_host:
        paths.add("own_mirror_host")
    if project.preferences.ups and project.existing.ups:
        paths.add("existing.ups")
    if get_answer(project, "availability.ha") is False and tile not in (None, "basic"):
        paths.add("availability.ha")
    declines_site_loss = get_answer(project, SITE_LOSS_PATH) is False and site_layout(project) == "standby"
    if declines_site_loss or site_loss_problems(project):
        paths.add(SITE_LOSS_PATH)
    return paths


def assumed_mbps(state: BackupState) -> Fraction | None:
    """Return the bandwidth that the copy takes from Sites while its own field is empty."""
    if state.link is None or state.answers.offsite_mbps is not None:
        return None
    return state.link.mbps_stated


# --- controls that edit more than one answer --------------------------------------------------------------------------


def with_product(project: Project, name: str | None) -> Project:
    """Return the project with the name of the customer's product. The first name removes the offered backup."""
    named = with_answer(project, "backup.product", name or None)
    if named.backup_product and not project.backup_product:
        return with_answers(named, WITHOUT_BACKUP)
    return named


def is_two_way(project: Project) -> bool:
    """Return whether each of two sites copies its backups to the other."""
    return project.backup is not None and project.backup.offsite == "two-way"


def with_two_way(project: Project, is_wanted: bool) -> Project:
    """Return the project whose second server copies in both directions, or in one."""
    return with_answer(project, "backup.offsite", "two-way" if is_wanted else "one-way")


def with_object_store_too(project: Project, is_wanted: bool) -> Project:
    """Return the project with or without an object store. An assumed second server is stated, so that it stays."""
    stated = with_two_way(project, is_two_way(project))
    return with_answer(stated, "backup.s3", is_wanted or None)


def with_encryption(project: Project, is_wanted: bool) -> Project:
    """Return the project with or without encryption. Only a choice that differs from the default is stored."""
    cleared = with_answer(project, "backup.encrypted", None)
    if encrypts_backups(cleared) == is_wanted:
        return cleared
    return with_answer(project, "backup.encrypted", is_wanted)


def provider_storage(project: Project) -> str | None:
    """Return where a provider stores the copy: ``s3``, ``both``, or None for the usual hosted backup server."""
    if project.backup is None or not project.backup.s3:
        return None
    return "both" if project.backup.offsite == "hosted" else "s3"


def with_provider_storage(project: Project, storage: str | None) -> Project:
    """Return the project with a value of :func:`provider_storage`."""
    offsite = "none" if storage == "s3" else "hosted"
    return with_answers(project, {"backup.offsite": offsite, "backup.s3": True if storage else None})


def ups_source(project: Project) -> str | None:
    """Return whether the UPS is ``new`` or ``existing``; None without one."""
    if project.preferences.ups:
        return "new"
    return "existing" if project.existing.ups else None


def with_ups_source(project: Project, source: str | None) -> Project:
    """Return the project with a value of :func:`ups_source`."""
    cleared = with_answers(project, {"preferences.ups": None, "preferences.ups_model": None, "existing.ups": None})
    if source is None:
        return cleared
    return with_answer(cleared, "preferences.ups" if source == "new" else "existing.ups", True)
