"""Which pins the configurator reads and writes: the project's, or in a fleet those of the cluster that it shows."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart, DesignPartKind, part_of_pin
from wizard.model.inputs.pins import CLUSTER_PINS, NO_PINS, Pins, with_contradicted_released
from wizard.model.inputs.project import Preferences, Project
from wizard.model.inputs.site_settings import default_site_name, further_clusters, with_cluster_settings
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.topology import ClusterRole, Topology, cluster_key
from wizard.model.results.design import ClusterDesign, Design
from wizard.project.site_layout import main_site_name
from wizard.project.stored_hardware import release_parts, reset_parts

_ROLE_ORDER = ("main", "further", "branch", "standby")


class PinScope(NamedTuple):
    """The key of the cluster whose hardware is shown; none stands for the only cluster."""

    cluster: str | None = None
    roles: Mapping[str, ClusterRole] = {}
    """The role of every cluster of the fleet."""

    @classmethod
    def of(cls, design: Design, cluster: str | None = None) -> PinScope:
        """Return the scope of a cluster of a design; that of the main one if it has no such cluster."""
        roles = {site.key: site.role for site in design.per_site}
        default = min(roles, key=lambda name: _ROLE_ORDER.index(roles[name]), default=None)
        return cls(cluster if cluster in roles else default, roles)

    @property
    def role(self) -> ClusterRole:
        return self.roles.get(self.cluster or "", "main")

    def cluster_of(self, design: Design | None) -> ClusterDesign | None:
        """Return this cluster of a design, or else its main one."""
        clusters = design.clusters if design else ()
        return min(
            clusters, key=lambda cluster: (cluster.key != self.cluster, _ROLE_ORDER.index(cluster.role)), default=None
        )

    def index_in(self, configuration: Configuration) -> int:
        """Return the index of this cluster in a configuration, or else that of its main one."""
        keys = [cluster.key for cluster in configuration.clusters]
        roles = [_ROLE_ORDER.index(self.roles.get(key or "", "main")) for key in keys]
        return min(range(len(keys)), key=lambda index: (keys[index] != self.cluster, roles[index]), default=0)

    def own_path(self, project: Project) -> str | None:
        """Return the field of the pins that override the project's, if the site or further cluster has an entry."""
        name = self.cluster or main_site_name(project)
        if self.role == "further":
            default_site = default_site_name(project) or ""
            keys = [cluster_key(cluster.site or default_site, cluster.name) for cluster in project.clusters]
            return f"clusters.{keys.index(name)}.preferences" if name in keys else None
        rows = (row for row, site in enumerate(project.sites) if site.name == name)
        return next((f"sites.{row}.preferences" for row in rows), None)

    def own_pins(self, project: Project) -> Pins:
        """Return the pins that override the project's."""
        return project.pins_by_path.get(self.own_path(project) or "", NO_PINS)

    def pins(self, project: Project) -> Preferences:
        """Return the project's preferences with the pins that apply to this cluster."""
        return project.preferences.inherited_by(self.role).overridden_by(self.own_pins(project))


WHOLE_PROJECT = PinScope()


def with_pins(project: Project, pins: Mapping[str, object], scope: PinScope = WHOLE_PROJECT) -> Project:
    """Return the project with pins set, or released by None. In a fleet, no other cluster changes.

    A new pin is for the search, so it also releases its part.
    """
    project = release_parts(project, (part_of_pin(name, scope.cluster) for name, value in pins.items() if value))
    if scope.roles:
        for cluster in further_clusters(project):
            project, _ = with_cluster_settings(project, cluster.site, cluster.name)
    path = scope.own_path(project)
    for name, value in with_contradicted_released(pins).items():
        cluster_field = f"{path}.{name}"
        if name not in CLUSTER_PINS or path is None:
            changes = {f"preferences.{name}": value}
        elif scope.cluster is None or (name == "topology" and (scope.role == "main" or value is Topology.FLEET)):
            changes = {f"preferences.{name}": value, cluster_field: None}
        elif value is None:
            changes = {**_handed_down(project, name, scope), cluster_field: None}
        else:
            changes = {cluster_field: value}
        project = with_answers(project, changes)
    return project


def chosen_pins(project: Project, kind: DesignPartKind, scope: PinScope) -> tuple[str, ...]:
    """Return the pins of one part of a cluster."""
    pins = scope.pins(project).pinned()
    return tuple(pin for pin in pins if part_of_pin(pin, None).kind == kind)


def is_users_choice(project: Project, kind: DesignPartKind, scope: PinScope) -> bool:
    """Return whether a part is fixed, was changed by hand or has pins."""
    return _part_in(project, kind, scope) in project.chosen_parts or bool(chosen_pins(project, kind, scope))


def with_part_reset(project: Project, kind: DesignPartKind, scope: PinScope) -> Project:
    """Return the project in which a part follows the answers again."""
    parts = [_part_in(project, kind, scope)]
    if kind == "servers" and scope.role == "main" and BACKUP_PART not in project.fixed_parts:
        parts.append(BACKUP_PART)  # its ports follow these servers' switches
    released = reset_parts(project, parts)
    pins = chosen_pins(project, kind, scope)
    return with_pins(released, dict.fromkeys(pins), scope) if pins else released


def _part_in(project: Project, kind: DesignPartKind, scope: PinScope) -> DesignPart:
    return BACKUP_PART if kind == "backup" else DesignPart(kind, scope.cluster).at(project.main_cluster)


def _handed_down(project: Project, name: str, scope: PinScope) -> dict[str, object]:
    """Return the changes that move a pin which a cluster inherits from the project to the others that do."""
    if (value := getattr(project.preferences.inherited_by(scope.role), name)) is None:
        return {}
    paths = (
        heir.own_path(project)
        for heir in (PinScope(key, scope.roles) for key in scope.roles)
        if getattr(heir.own_pins(project), name) is None and getattr(heir.pins(project), name) is not None
    )
    return {f"preferences.{name}": None, **{f"{path}.{name}": value for path in paths if path}}
