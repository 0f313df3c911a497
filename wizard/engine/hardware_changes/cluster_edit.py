"""One cluster of a configuration while it is being changed."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from wizard.engine.backup.planning import resolve_backup
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.completion.paths import with_value
from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.fleet.shared_backup import backup_for
from wizard.engine.part_search.catalogue_cache import catalogue_cache_for
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.cluster_requests import ClusterRequest, requests_of
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import Limits, enforced_limits
from wizard.model.inputs.pins import NODE_PINS
from wizard.model.labels.pin_table import hardware_values, main_nodes
from wizard.model.parts.configuration import ClusterConfiguration, Configuration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.values.text import Text

Reasons = Mapping[str, Text]
"""Why each further property had to change, by the name of its pin."""


@dataclass(frozen=True)
class ClusterEdit:
    """A configuration with the cluster to change, and the reasons for the changes that followed so far."""

    configuration: Configuration
    index: int
    project: Context
    """The context of the whole project."""
    request: ClusterRequest
    context: Context
    """The context of this cluster."""
    required: Reasons = field(default_factory=dict)

    @classmethod
    def of(cls, configuration: Configuration, index: int, project: Context) -> ClusterEdit:
        request = requests_of(configuration, project.answers, project.rules)[index]
        return cls(configuration, index, project, request, request.context_in(project))

    @property
    def cluster(self) -> ClusterConfiguration:
        return self.configuration.clusters[self.index]

    @property
    def nodes(self) -> NodeGroup:
        return main_nodes(self.cluster)

    @cached_property
    def backup(self) -> BackupPlan | None:
        """The backup servers as this cluster sees them."""
        return backup_for(self.request, resolve_backup(self.configuration.backup, self.project), self.project)

    @cached_property
    def resolved(self) -> ResolvedCluster:
        has_host = self.configuration.quorum_host is not None
        return resolve_cluster(self.cluster, self.context, self.backup, has_quorum_host=has_host)

    @cached_property
    def values(self) -> dict[str, Any]:
        """The value of each property, by the name of its pin."""
        speeds = {need.name: kind.gbps for need, kind in self.resolved.network.ports}
        return hardware_values(self.configuration, self.index, speeds)

    @property
    def limits(self) -> Limits:
        """The limits of the design standard, which parts that follow a change meet where they can."""
        return enforced_limits(self.context.answers, self.context.rules)

    def with_configuration(self, configuration: Configuration, required: Reasons | None = None) -> ClusterEdit:
        return replace(self, configuration=configuration, required={**self.required, **(required or {})})

    def with_cluster(self, cluster: ClusterConfiguration, required: Reasons | None = None) -> ClusterEdit:
        return self.with_configuration(with_value(self.configuration, ("clusters", self.index), cluster), required)

    def with_new_nodes(self, change: Callable[[NodeGroup], NodeGroup], required: Reasons | None = None) -> ClusterEdit:
        """Return the edit with a change applied to the nodes that are bought."""
        groups = tuple(group if group.owned else change(group) for group in self.cluster.groups)
        return self.with_cluster(self.cluster.changed(groups=groups), required)

    def search_cache(self, pins: Mapping[str, object]) -> SearchCache:
        """Return the cache of a search for this cluster with these pins instead of the project's."""
        context = self.context
        answers = context.answers.with_pins(**{**dict.fromkeys(NODE_PINS), "vendor": self.pinned_vendor(pins), **pins})
        named = frozenset(value for value in pins.values() if value in context.catalogue.parts)
        makers = (part.id for part in context.catalogue.platforms if part.is_made_by(answers.pins.vendor or ""))
        parts = catalogue_cache_for(context.catalogue, context.rules).without_dominated(
            named.union(makers, context.catalogue.gpu_platforms if context.demand.gpus else ()),
            bool(context.demand.licensed),
        )
        return SearchCache(replace(context, answers=replace(answers, pinned=answers.pins.topology), catalogue=parts))

    def pinned_vendor(self, pins: Mapping[str, object]) -> str | None:
        return None if pins.get("platform") else self.context.answers.pins.vendor
