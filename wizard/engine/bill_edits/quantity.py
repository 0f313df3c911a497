"""Set the quantity of a bill line in a configuration, and let the rest of the hardware follow."""

from __future__ import annotations

from collections.abc import Container, Sequence
from contextlib import suppress

from pydantic import BaseModel, ValidationError

from wizard.engine.completion.nodes import cluster_context, with_node_counts
from wizard.engine.completion.paths import value_at, with_value
from wizard.engine.completion.pools import resize_pool, share_database_drives
from wizard.engine.completion.wiring import connect_cluster, with_cables
from wizard.engine.licences.subscriptions import cheapest_covering_subscription, cheapest_subscription
from wizard.engine.requirements.cluster_requests import requests_of
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import offsite_subscription
from wizard.engine.topologies.site_pairs import backup_location
from wizard.model.inputs.answers import validated_copy
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart
from wizard.model.parts.catalogue import Part, Subscription
from wizard.model.parts.configuration import (
    BackupConfiguration,
    BackupServers,
    ClusterConfiguration,
    Configuration,
    map_components,
)
from wizard.model.parts.node_group import Component, NodeGroup, PoolLayout, total_count
from wizard.model.results.bill import BillLine, ConfigurationPath, PartSource

_DEFINING_FIELDS = ("chassis", "device", "switches")
"""Fields without which their owner does not exist."""


def set_quantity(configuration: Configuration, line: BillLine, quantity: int, context: Context) -> Configuration:
    """Return a configuration that has as many of a line's parts as can be installed out of ``quantity``.

    Every machine of the line loses the same number, and drives form complete groups; the rest is left out.
    Too few parts are not refused, because the evaluation reports them. The configuration stays as it is
    only if the result cannot be described, such as a backup server without any drive.

    The rooms of a cluster have equally many nodes, and two backup locations of one build have equally many servers.
    A change to one location's share of these therefore changes the other locations too.

    Parameters
    ----------
    configuration
        The hardware.
    line
        A line of its bill.
    quantity
        The number of parts that are bought for this line. More than the line has change nothing.
    context
        The project's context, with the catalogue from which cards, switches, cables and subscriptions follow.
    """
    if not line.sources or quantity >= line.quantity:
        return configuration
    with suppress(ValidationError):
        if is_server_line(line):
            return _set_servers(configuration, line, quantity, context)
        changed = configuration
        for path, count in _distribute(line.sources, quantity).items():
            changed = _set_count(changed, path, line.part, count + _bought_elsewhere(changed, line, path), context)
        return changed
    return configuration


def is_server_line(line: BillLine) -> bool:
    """Return whether the quantity of a line is a number of nodes or backup servers."""
    return any(
        source.path[-1] == "chassis" and ("groups" in source.path or "servers" in source.path)
        for source in line.sources
    )


def _bought_elsewhere(configuration: Configuration, line: BillLine, path: ConfigurationPath) -> int:
    """Return how many of a cluster's switches or cables of this line's part are bought for its other rooms."""
    sources = [source for source in line.sources if source.path == path]
    if line.location is None or not sources[0].is_pooled:
        return 0
    components = value_at(configuration, path) or ()
    bought = total_count(parts for parts in components if _is_bought(parts, line.part))
    return max(0, bought - sum(source.count for source in sources))


def _distribute(sources: Sequence[PartSource], quantity: int) -> dict[ConfigurationPath, int]:
    """Return the count per machine at each path, reduced equally so that the total is at most ``quantity``.

    Hot spares keep their number as long as data drives can give way.
    """
    counts: dict[ConfigurationPath, int] = {}
    machines: dict[ConfigurationPath, int] = {}
    for source in sources:
        counts[source.path] = counts.get(source.path, 0) + source.count
        machines[source.path] = source.machines
    while (missing := quantity - sum(counts[path] * machines[path] for path in counts)) < 0:
        paths = [path for path in counts if counts[path]]
        paths = [path for path in paths if path[-1] != "spares"] or paths
        step = missing // sum(machines[path] for path in paths)
        counts |= {path: max(0, counts[path] + step) for path in paths}
    return counts


def _set_servers(configuration: Configuration, line: BillLine, quantity: int, context: Context) -> Configuration:
    if line.sources[0].path[0] == "backup":
        return _set_backup_servers(configuration, line, quantity, context)
    groups = [PartSource(source.path[:-1], source.sites, source.machines // source.sites) for source in line.sources]
    counts = _distribute(groups, quantity)
    for index, cluster in enumerate(configuration.clusters):
        before = [group.count for group in cluster.groups]
        after = [counts.get(("clusters", index, "groups", number), count) for number, count in enumerate(before)]
        if after != before:
            configuration = with_node_counts(configuration, index, _in_every_room(cluster, after), context)
    return configuration


def _in_every_room(cluster: ClusterConfiguration, counts: Sequence[int]) -> list[int]:
    """Return the node counts of a cluster's groups, with a change in only one of its rooms made in the others too."""
    result = list(counts)
    changed = [(group, count) for group, count in zip(cluster.groups, counts, strict=True) if count != group.count]
    if cluster.rooms == 1 or len({group.site for group, _ in changed}) > 1:
        return result
    model = changed[0][0]
    step = sum(count - group.count for group, count in changed)
    for room in {group.site for group in cluster.groups} - {model.site}:
        bought = [
            (group.chassis == model.chassis, n)
            for n, group in enumerate(cluster.groups)
            if group.site == room and not group.owned
        ]
        if bought:
            result[max(bought)[1]] = max(0, counts[max(bought)[1]] + step)
    return result


def _set_backup_servers(configuration: Configuration, line: BillLine, quantity: int, context: Context) -> Configuration:
    """Set the number of bought backup servers; a single one leaves no second location."""
    backup = configuration.backup
    assert backup is not None
    if backup.offsite is None:
        changed = _with_equal_servers(backup, line, quantity, context)
    else:
        changed = _with_unequal_servers(backup, line, quantity)
    return with_backup(configuration, changed, context)


def with_backup(configuration: Configuration, backup: BackupConfiguration | None, context: Context) -> Configuration:
    """Return a configuration with other backup servers, and with the switch ports for them on a backup network."""
    configuration = configuration.changed(backup=backup)
    for index, cluster in enumerate(configuration.clusters):
        if any(group.connections_to("backup") for group in cluster.groups):
            connected = connect_cluster(cluster, *cluster_context(configuration, index, context))
            configuration = with_value(configuration, ("clusters", index), connected)
    return configuration


def _with_unequal_servers(backup: BackupConfiguration, line: BillLine, quantity: int) -> BackupConfiguration | None:
    """Set the number of bought servers of each build on a line. Without the first location, no backup is left."""
    builds = [PartSource(source.path[:-2], 1, source.machines) for source in line.sources]
    counts = _distribute(builds, quantity)

    def counted[Servers: BackupServers](build: Servers, path: ConfigurationPath) -> Servers | None:
        if path not in counts:
            return build
        if build.servers.owned:
            return validated_copy(build, added_servers=counts[path])
        if not counts[path]:
            return None
        return validated_copy(build, servers=validated_copy(build.servers, count=counts[path]), added_servers=0)

    main = counted(backup, ("backup",))
    offsite = backup.offsite and counted(backup.offsite, ("backup", "offsite"))
    return main and validated_copy(main, offsite=offsite, locations=main.locations if offsite else 1)


def _with_equal_servers(
    backup: BackupConfiguration, line: BillLine, quantity: int, context: Context
) -> BackupConfiguration | None:
    owned = backup.servers.count if backup.servers.owned else 0
    locations = min(backup.locations, owned + quantity)
    if line.location is not None and backup.locations > 1:
        per_location = backup.servers_per_location + quantity - line.quantity
        locations = backup.locations
        if not per_location:  # without the first location, there is nothing to copy to the second
            per_location = backup.servers_per_location
            removes_second_location = line.location == backup_location(1, context)
            locations = 1 if removes_second_location else 0
        quantity = max(0, per_location * locations - owned)
    if not locations:
        return None
    if owned:
        added = max(0, quantity - (owned + quantity) % locations)
        return validated_copy(backup, added_servers=added, locations=locations)
    servers = validated_copy(backup.servers, count=quantity - quantity % locations)
    return validated_copy(backup, servers=servers, added_servers=0, locations=locations)


def _set_count(
    configuration: Configuration, path: ConfigurationPath, part: str, count: int, context: Context
) -> Configuration:
    """Set the number of bought parts in one field of a configuration."""
    owner_path = path[:-1]
    field = path[-1]
    value = value_at(configuration, path)
    if not value:
        return configuration
    owner = value_at(configuration, owner_path)
    listed = value if isinstance(value, tuple) else (value,)
    if field == "drives":
        bought = total_count(drives for drives in listed if _is_bought(drives, part))
        total = owner.drive_count - bought + count
        return with_value(configuration, owner_path, resize_pool(owner, total, context.rules))
    components = _with_count(listed, part, count)
    if not components and field in _DEFINING_FIELDS:
        configuration = with_value(configuration, owner_path, None)
    else:
        changed = validated_copy(owner, **{str(field): components if listed is value else next(iter(components), None)})
        configuration = with_value(configuration, owner_path, _with_dependent_parts(changed, field, context))
    if path[0] == "clusters" and field in _DEFINING_FIELDS:
        index = int(path[1])
        cabled = with_cables(configuration.clusters[index], *cluster_context(configuration, index, context))
        return with_value(configuration, path[:2], cabled)
    return configuration


def _is_bought(component: Component[Part], part: str) -> bool:
    return component.part.id == part and not component.owned


def _with_count(components: Sequence[Component[Part]], part: str, count: int) -> tuple[Component[Part], ...]:
    """Return components in which the bought ones of a part add up to ``count``; the last of them changes first."""
    missing = count - total_count(component for component in components if _is_bought(component, part))
    result = []
    for component in reversed(components):
        number = max(0, component.count + missing) if _is_bought(component, part) else component.count
        missing -= number - component.count
        result += [validated_copy(component, count=number)] if number else []
    return tuple(reversed(result))


def _with_dependent_parts(owner: object, field: str | int, context: Context) -> object:
    if isinstance(owner, NodeGroup) and field == "cpus" and owner.cpus and (key := owner.subscription):
        covering = None if key.owned else cheapest_subscription(context, key.part.product, owner.cpus.count)
        return owner if covering is None else owner.changed(subscription=validated_copy(key, part=covering))
    if isinstance(owner, PoolLayout) and field == "special" and owner.layout == "osd":
        return share_database_drives(owner)
    if isinstance(owner, Configuration) and owner.quorum_host is None:
        return owner.changed(quorum_cable=None)
    return owner


def mark_owned(configuration: Configuration, line: BillLine) -> Configuration:
    """Return a configuration in which the customer already has the parts of a bill line."""

    def owned(component: Component[Part]) -> Component[Part]:
        return component.changed(owned=True) if component.part.id == line.part else component

    for source in line.sources:
        value = value_at(configuration, source.path)
        changed = tuple(map(owned, value)) if isinstance(value, tuple) else owned(value)
        configuration = with_value(configuration, source.path, changed)
    return configuration


def with_subscription_level(
    configuration: Configuration, context: Context, unchanged: Container[DesignPart] = ()
) -> Configuration:
    """Return a configuration whose bought subscriptions have the level that the answers give each machine."""
    answers = context.answers
    levels = [answers.subscription] * len(configuration.clusters)
    if answers.has_own_subscription_levels and answers.branches:
        levels = [request.answers.subscription for request in requests_of(configuration, answers, context.rules)]
    clusters = []
    for cluster, level in zip(configuration.clusters, levels, strict=True):
        # All nodes of a cluster need the same level, so added nodes keep that of the running ones.
        is_subscribed = any(group.subscription and group.subscription.owned for group in cluster.groups)
        is_unchanged = is_subscribed or DesignPart("servers", cluster.key) in unchanged
        clusters.append(cluster if is_unchanged else _at_level(cluster, level, context))
    backup = configuration.backup
    if backup is not None and BACKUP_PART not in unchanged:
        backup = _at_level(backup, answers.subscription_of("pbs"), context)
        if backup.offsite is not None:
            offsite = _at_level(backup.offsite, offsite_subscription(answers, context.rules), context)
            backup = backup.changed(offsite=offsite)
    return configuration.changed(clusters=tuple(clusters), backup=backup)


def _at_level[Hardware: BaseModel](hardware: Hardware, level: str, context: Context) -> Hardware:
    def at_level(component: Component[Part]) -> Component[Part]:
        key = component.part
        if component.owned or not isinstance(key, Subscription) or key.level == level:
            return component
        other = cheapest_covering_subscription(context.catalogue, key.product, level, key.sockets)
        return validated_copy(component, part=other or key)

    return map_components(hardware, at_level)
