"""What becomes of the customer's storage systems that a design does not use."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.model.inputs.project import ExternalStorage, Project
from wizard.model.inputs.site_settings import default_site_name
from wizard.model.labels.names import abbreviate_names
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.values.text import Text


def describe_unused_arrays(project: Project, design: Design) -> Text | None:
    """Return that the VMs leave an entered or imported storage system; None if they stay, or if that is not known.

    The sentence does not retire the system, which may still hold other data or run the witness.
    """
    existing = project.existing
    has_array = bool(existing.storage) or any(datastore.kind == "shared" for datastore in existing.datastores)
    if not (has_array and design.has_nodes):
        return None
    leaving = [cluster for cluster in design.clusters if _has_other_storage(cluster, project)]
    if len(leaving) < len(design.clusters):
        names = [cluster.name for cluster in leaving if _arrays_of(cluster, project)]
        text = Text("For {clusters}, the VMs will no longer be stored on the existing storage system.")
        return text.filled(clusters=abbreviate_names(names)) if names else None
    if _count_systems(existing.storage) > 1:
        return Text("The VMs will no longer be stored on your existing storage systems.")
    return Text("The VMs will no longer be stored on your existing storage system.")


def _has_other_storage(cluster: ClusterDesign, project: Project) -> bool:
    """Return whether a cluster's VMs are known to end up on its own drives or on a new storage system."""
    storage = cluster.design.storage
    if storage.existing or not storage.specified:
        return False
    # Extending a running cluster moves no VM off an array beside it, unless that is to be replaced.
    keeps_running = bool(cluster.design.retained_nodes) and project.existing.runs_proxmox
    return not keeps_running or any(not array.keep for array in _arrays_of(cluster, project))


def _arrays_of(cluster: ClusterDesign, project: Project) -> list[ExternalStorage]:
    main_site = default_site_name(project)
    sites = cluster.rooms or (cluster.site or main_site,)
    at_site = (array for array in project.existing.storage if (array.site or main_site) in sites)
    return [array for array in at_site if array.cluster == cluster.cluster]


def _count_systems(arrays: Sequence[ExternalStorage]) -> int:
    """Count the storage systems. One that several clusters share has a row for each of them."""
    shared = {(array.site, array.system) for array in arrays if array.system is not None}
    return len(shared) + sum(array.system is None for array in arrays)
