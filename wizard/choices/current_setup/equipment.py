"""Rows of servers and storage that are entered by hand. Entering one never changes what the offer reuses."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from wizard.choices.current_setup.cluster_places import ClusterPlaces
from wizard.choices.current_setup.hardware_ways import (
    WAYS_WITH_REUSED_ARRAY,
    WAYS_WITH_REUSED_SERVERS,
    has_reuse_rows,
    reusable_clusters,
)
from wizard.choices.current_setup.overview import has_imported_hosts
from wizard.model.inputs.answers import get_answer, with_answer, with_answers
from wizard.model.inputs.project import ExternalStorage, Project
from wizard.model.inputs.stored_inventory import HardwareWay, StoredInventory
from wizard.model.parts.servers import Server, server_model

SERVERS_PATH: Final = "existing.servers"
STORAGE_PATH: Final = "existing.storage"


def _equipment_row(project: Project, path: str, row: int) -> Server | ExternalStorage | None:
    """Return a row of servers or storage, unless it is still to be entered."""
    rows: tuple[Server | ExternalStorage, ...] = get_answer(project, path) or ()
    return rows[row] if row < len(rows) else None


def with_equipment_row(project: Project, values: Mapping[str, Any], path: str, row: int) -> Project:
    """Return the project with a changed row, or with a new one that is reused only if the selected card says so."""
    stored = _equipment_row(project, path, row)
    if stored is not None:
        changed = {f"{path}.{row}.{key}": value for key, value in values.items() if value != getattr(stored, key)}
        if changed and path == STORAGE_PATH:
            # The user has seen the protocol in this row, and corrected or accepted it.
            changed[f"{path}.{row}.assumed_kind"] = None
        return with_answers(project, changed)
    existing = project.existing
    stated = {key: value for key, value in values.items() if value is not None}
    if path == STORAGE_PATH:
        array = ExternalStorage.model_validate(stated)
        array = array.model_copy(update={"keep": _selected_way(project, array) in WAYS_WITH_REUSED_ARRAY})
        return with_answer(project, path, (*existing.storage, array))
    server = Server.model_validate(stated)
    if existing.keep_nodes and _selected_way(project, server) not in WAYS_WITH_REUSED_SERVERS:
        server = server.model_copy(update={"reusable": False})
    return with_answer(project, path, (*existing.servers, server))


def _selected_way(project: Project, row: Server | ExternalStorage) -> HardwareWay:
    clusters = reusable_clusters(project)
    place = ClusterPlaces(project).of(row)
    for cluster in clusters:
        if cluster.is_running or cluster.place == place:
            return cluster.way
    return "keep" if project.existing.keep_nodes and not clusters else "new"


def without_equipment_row(project: Project, path: str, row: int) -> Project:
    """Return the project without a row of servers or storage."""
    rows = get_answer(project, path)
    changed = with_answer(project, path, (*rows[:row], *rows[row + 1 :]))
    existing = changed.existing
    has_reusable = existing.configuration is not None or any(server.reusable for server in existing.servers)
    if path == SERVERS_PATH and not has_reusable:
        # Keeping servers without listing any would turn the offer into one for the backup alone.
        return with_answers(changed, {"existing.keep_nodes": None, "existing.way": None})
    return changed


def asks_to_keep_array(project: Project) -> bool:
    """Return whether each array needs a tick, because the cards cannot say whether it stays."""
    existing = project.existing
    clusters = reusable_clusters(project)
    if (existing.keep_nodes and not has_reuse_rows(clusters)) or existing.configuration is not None:
        return True
    return len(existing.storage) > 1 or not any(cluster.arrays for cluster in clusters)


def is_dated_with_import(project: Project, server: Server) -> bool:
    """Return whether a row's year of purchase is asked beside the figures of the import."""
    imported = (project.inventory or StoredInventory()).hosts
    if not imported:
        return has_imported_hosts(project) and len(project.existing.servers) == 1
    return any(server_model(hosts.server) == server_model(server) for hosts in imported)
