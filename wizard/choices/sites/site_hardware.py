"""Adapt servers that were changed by hand to another layout of the sites.

A change by hand fixes a whole cluster. A second site often needs more nodes or another network, but no other server.
"""

from __future__ import annotations

from collections.abc import Iterator
from math import ceil
from typing import Final

from wizard.choices.configurator.pin_scope import PinScope, with_pins
from wizard.model.inputs.answers import validated_copy
from wizard.model.inputs.design_parts import DesignPart, DesignPartKind, KeptFor, cluster_parts
from wizard.model.inputs.project import Project
from wizard.model.labels.pin_table import hardware_values, main_nodes
from wizard.model.parts.configuration import (
    ClusterConfiguration,
    Configuration,
    components_of,
    storage_family,
)
from wizard.model.parts.node_group import is_quoted
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.results.hand_changes import all_hand_changes
from wizard.model.values.faults import InputFault
from wizard.project.site_layout import main_layout, with_link_value
from wizard.project.stored_hardware import offered_hardware, reset_parts, single_site_cluster

_SERVER_PINS: Final = ("platform", "cpu", "sockets", "memory_per_node", "gpu", "drive", "drives_per_node")


def adapted_projects(project: Project, pricer: ChangePricer, *, works_as_it_is: bool) -> Iterator[Project]:
    """Yield a project that has new sites with each main cluster to try instead of its own, the preferred one first.

    ``pricer`` has the project with the present sites. Automatic hardware yields nothing, and takes no sizing.
    """
    stored = _adaptable_cluster(project)
    if stored is None:
        return
    earlier = single_site_cluster(project)
    needs_rooms = main_layout(project) == "rooms"
    if earlier is not None and not needs_rooms:
        yield _with_main_cluster(project, earlier, None)
    if works_as_it_is and (needs_rooms or stored.rooms == 1):
        return
    chosen = earlier or stored
    adapted = _adapted_cluster(project, chosen, pricer)
    if adapted is not None:
        yield _with_main_cluster(project, adapted, _without_sites(chosen) if chosen.rooms == 1 else None)


def _without_sites(cluster: ClusterConfiguration) -> ClusterConfiguration:
    """Return a cluster that stays valid when its site is renamed."""
    return cluster.unplaced().changed(groups=tuple(group.changed(site=None) for group in cluster.groups))


def _is_fixed(project: Project, kind: DesignPartKind) -> bool:
    return DesignPart(kind, project.main_cluster) in project.fixed_parts


def _adaptable_cluster(project: Project) -> ClusterConfiguration | None:
    """Return the main cluster if it was changed by hand. Quoted servers, owned parts and arrays stay as they are."""
    if project.configuration is None or project.fixed_parts.isdisjoint(cluster_parts(project.main_cluster)):
        return None
    cluster = project.configuration.cluster_at(project.main_cluster)
    if cluster is None or storage_family(cluster.topology) == "external":
        return None
    if any(group.owned or is_quoted(group) for group in cluster.groups):
        return None
    return None if any(component.owned for component in components_of(cluster)) else cluster


def _adapted_cluster(
    project: Project, chosen: ClusterConfiguration, pricer: ChangePricer
) -> ClusterConfiguration | None:
    """Return the chosen servers and switches in the number, and with the network, that a project's sites need."""
    pins = _pins_of(chosen, project)
    found = _search(project, pins, pricer)
    if found is None or not _is_fixed(project, "servers"):
        return found
    if found.nodes < chosen.nodes and _is_node_count_chosen(chosen, pricer.project):
        found = _search(project, pins | {"nodes_per_site": ceil(chosen.nodes / found.rooms)}, pricer)
        if found is None or found.nodes < chosen.nodes:
            return None
    return _with_chosen_contents(found, chosen)


def _pins_of(chosen: ClusterConfiguration, project: Project) -> dict[str, object]:
    values = hardware_values(Configuration(clusters=(chosen,)), 0, {})
    pins: dict[str, object] = {}
    if _is_fixed(project, "servers"):
        pins = {name: values.get(name) for name in _SERVER_PINS}
        pins |= {"vm_gbps": chosen.chosen_vm_gbps, "storage_gbps": chosen.chosen_storage_gbps}
    if _is_fixed(project, "switches"):
        pins["switch"] = values.get("switch")
    return {name: value for name, value in pins.items() if value is not None}


def _is_node_count_chosen(chosen: ClusterConfiguration, project: Project) -> bool:
    """Return whether the number of nodes is a minimum. It is not if only the second site had asked for so many."""
    if chosen.rooms == 1:
        return True
    main = project.main_cluster
    changes = (change for change in all_hand_changes(project) if change.part(main).cluster == main)
    return any(change.subject == "nodes" and not change.is_taken_back for change in changes)


def _search(project: Project, pins: dict[str, object], pricer: ChangePricer) -> ClusterConfiguration | None:
    """Return the main cluster that the search finds with some pins. The row itself reports a slow link."""
    main = project.main_cluster
    searched = with_pins(reset_parts(project, cluster_parts(main)), pins, PinScope(main))
    for link in ("rooms", "standby"):
        searched = with_link_value(searched, None, link, "gbps")
    try:
        design = pricer.sized(searched).chosen
    except InputFault:  # A chosen part may have left the catalogue.
        return None
    return None if design is None else offered_hardware(design).cluster_at(main)


def _with_chosen_contents(found: ClusterConfiguration, chosen: ClusterConfiguration) -> ClusterConfiguration | None:
    """Restore the parts that no pin describes, such as the memory modules; None if the search took another model."""
    server = main_nodes(chosen)
    if main_nodes(found).chassis_id != server.chassis_id:
        return None
    contents = {name: getattr(server, name) for name in ("cpus", "memory", "boot", "subscription")}
    if storage_family(found.topology) == storage_family(chosen.topology):
        contents |= {"pools": server.pools, "controller": server.controller}
    return found.changed(
        groups=tuple(group.changed(**contents) for group in found.groups),
        chosen_vm_gbps=chosen.chosen_vm_gbps,
        chosen_storage_gbps=chosen.chosen_storage_gbps,
    )


def _with_main_cluster(project: Project, main: ClusterConfiguration, earlier: ClusterConfiguration | None) -> Project:
    """Return the project with another main cluster, and with the ``earlier`` one for the way back to one site."""
    hardware = project.configuration
    assert hardware is not None
    replaced = hardware.cluster_at(project.main_cluster)
    clusters = (main.changed(site=cluster.site) if cluster is replaced else cluster for cluster in hardware.clusters)
    return validated_copy(
        project,
        configuration=hardware.changed(clusters=tuple(clusters)),
        automatic=project.automatic or (),
        kept_for=validated_copy(project.kept_for or KeptFor(requirements={}), single_site_cluster=earlier),
    )
