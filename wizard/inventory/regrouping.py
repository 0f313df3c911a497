"""Derive a project's workload, sites and servers from its stored VMs, keeping what the user has edited since."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from itertools import chain
from typing import Any, Final

from wizard.engine.requirements.usage_sizing import shrunk_memory, usage_reserve
from wizard.inventory.grouping import (
    AVERAGED_DISKS_NOTE,
    GENERATED_NAME,
    Edits,
    average_rates,
    group_vms,
    profile_of,
    vms_of_unique_size,
)
from wizard.inventory.locations import (
    describe_locations,
    planned_datastores,
    planned_servers,
    replace_servers,
)
from wizard.inventory.marks import notes_settled_as_in
from wizard.inventory.migration_obstacles import collect_obstacles
from wizard.inventory.places import MAIN_PLACE, Place, SourcePlace, assign_places, current_places, source_places
from wizard.inventory.source_vms import as_import_note
from wizard.inventory.vm_load import hosts_with_longer_loads, vms_with_host_load
from wizard.model.imported.planned_vms import PlannedVm, Statement, estimates_of, plan_vms
from wizard.model.imported.source_clusters import chosen_targets, summarise_clusters
from wizard.model.inputs.project import Project, Site
from wizard.model.inputs.stored_inventory import (
    Location,
    SourceCluster,
    SourceHosts,
    SourceVm,
    StoredInventory,
)
from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.servers import Server, server_model
from wizard.model.values.text import Language
from wizard.persistence.rulebook import bundled_rulebook
from wizard.project.answers import remove_sites, validated_copy
from wizard.project.site_layout import site_names

DERIVED_FIELDS: Final = (
    "name",
    "count",
    "disk",
    "disk_used",
    "iops",
    "write_percent",
    "network_mbps",
    "measured",
    "members",
    "stopped",
)
_DEFAULTS: Final = {name: info.default for name, info in GuestGroup.model_fields.items() if name not in DERIVED_FIELDS}


@dataclass
class _UserEdits:
    """What the user has changed in the workload since its groups were derived."""

    by_vm: dict[str, Edits] = field(default_factory=dict)
    removed: set[str] = field(default_factory=set)
    """The VMs whose row was deleted, or that a lower count cut off."""
    own_groups: list[GuestGroup] = field(default_factory=list)
    """The rows entered by hand, and the VMs by which a count was raised."""
    groups_below: list[GuestGroup] = field(default_factory=list)
    """The rows entered below those of a hand-kept list."""
    raised: list[GuestGroup] = field(default_factory=list)
    """The rows of a hand-kept list whose count is above the number of their members."""
    sources: dict[Location, SourcePlace] = field(default_factory=dict)
    places: dict[Location, Place] = field(default_factory=dict)
    """The place of each of these source clusters, which the user may have renamed or removed."""


def with_inventory(
    project: Project, inventory: StoredInventory, language: Language, added_servers: Sequence[Server] = ()
) -> Project:
    """Return the project with the groups, sites and servers that follow from an inventory and its choices.

    ``added_servers`` are the hosts that an import has just added to the project, regardless of the choices.

    Raises
    ------
    MissingFigureFault
        If a figure can be neither read nor estimated.
    """
    earlier = project.inventory or StoredInventory()
    edits = _find_edits(project)
    inventory = with_vms_changed(inventory, edits.removed, excluded=True)
    vms, statements = plan_vms(inventory)
    if inventory.vms:
        inventory = inventory.model_copy(update={"clusters": summarise_clusters(inventory)})
    sources = source_places(inventory, vms)
    current = {edits.sources[location]: place for location, place in edits.places.items()}
    places = assign_places(project, sources, current)
    by_vm = _without_earlier_places(edits.by_vm, earlier, inventory)
    profiles = [
        (vm, profile_of(vm, places.get(vm.source.location, MAIN_PLACE), by_vm.get(vm.source.name, ()))) for vm in vms
    ]
    groups, average_disks = group_vms(profiles, inventory, language, _memory_shrinker(project))
    statements += describe_locations(inventory, vms)
    if average_disks:
        statements.append(Statement(AVERAGED_DISKS_NOTE))
    notes = tuple(as_import_note(text, is_doubt=is_doubt, key=key) for text, is_doubt, key in statements)
    obstacles = collect_obstacles((vm.source for vm in vms), project.workload.obstacles, earlier.vms_by_name())
    before = (*planned_servers(earlier, edits.places), *added_servers)
    servers = replace_servers(project.existing.servers, before, planned_servers(inventory, places))
    has_datastores = earlier.datastores or inventory.datastores
    datastores = planned_datastores(inventory, places) if has_datastores else project.existing.datastores
    derived: dict[str, object] = {
        "choice_notes": notes,
        "average_disks": average_disks,
        "estimates": estimates_of(vms),
        "derived_used": _derived_used_space(groups, by_vm),
    }
    if not inventory.choices.targets:
        derived["clusters"] = _with_branches(inventory.clusters, sources)
    moves = _moved_places(earlier, inventory, edits.places, places)
    rows = (
        *_move_groups(edits.own_groups, moves),
        *_with_raised_counts(groups, edits.raised),
        *_move_groups(edits.groups_below, moves),
    )
    updated = validated_copy(
        project,
        inventory=inventory.model_copy(update=derived),
        workload=validated_copy(project.workload, groups=rows, obstacles=obstacles),
        existing=project.existing.model_copy(update={"servers": servers, "datastores": datastores}),
        sites=_with_planned_sites(project, inventory, sources, places, current),
    )
    vacated = {place.site for place in edits.places.values()} - {place.site for place in places.values()}
    return _without_vacated_sites(updated, vacated, edits.places)


def _moved_places(
    earlier: StoredInventory,
    inventory: StoredInventory,
    old_places: Mapping[Location, Place],
    new_places: Mapping[Location, Place],
) -> dict[Place, Place]:
    """Return the successor of each further cluster or site that another target dissolves."""
    before = chosen_targets(earlier.choices)
    after = chosen_targets(inventory.choices)
    moves = {}
    for location, place in old_places.items():
        old_target = before.get(location, "main")
        has_moved = after.get(location, old_target) not in (old_target, "exclude")
        if has_moved and old_target != "main" and place not in new_places.values():
            moves[place] = new_places.get(location, MAIN_PLACE)
    return moves


def _move_groups(groups: Iterable[GuestGroup], moves: Mapping[Place, Place]) -> Iterator[GuestGroup]:
    """Yield typed rows in the new place of their cluster. Left behind, they would need servers of their own."""
    for group in groups:
        place = moves.get(Place(group.site, group.cluster))
        yield group if place is None else group.model_copy(update=place._asdict())


def _with_raised_counts(groups: Sequence[GuestGroup], raised: Sequence[GuestGroup]) -> list[GuestGroup]:
    """Add the VMs by which the user has raised a count to their row, unless the list now has them itself."""
    rows = list(groups)
    for edited in raised:
        members = set(edited.members)
        for number, group in enumerate(rows):
            if not members.isdisjoint(group.members):
                added = max(edited.count - len(members.union(group.members)), 0)
                rows[number] = group.model_copy(update={"count": group.count + added})
                break
    return rows


def _with_branches(
    clusters: Sequence[SourceCluster], sources: Mapping[Location, SourcePlace]
) -> tuple[SourceCluster, ...]:
    """Return the totals with the targets that the choice of separate sites amounts to."""
    branches = {location for location, source in sources.items() if source.role == "branch"}
    return tuple(
        cluster.model_copy(update={"target": "branch"}) if cluster.location in branches else cluster
        for cluster in clusters
    )


def _memory_shrinker(project: Project) -> Callable[[int, int], int] | None:
    if not project.workload.shrink_memory:
        return None
    rules = bundled_rulebook().with_changes(project.rules)
    return partial(shrunk_memory, reserve=usage_reserve(project.workload, rules), rules=rules)


def _derived_used_space(groups: Sequence[GuestGroup], edits: Mapping[str, Edits]) -> tuple[int, ...]:
    unedited = (group for group in groups if "disk_used" not in dict(edits.get(group.members[0], ())))
    return tuple(sorted({group.disk_used for group in unedited if group.disk_used is not None}))


def _edited_rates(group: GuestGroup, vms: Mapping[str, SourceVm]) -> dict[str, object]:
    """Return a group's IOPS, share of writes and traffic where they differ from the average of its VMs."""
    averages = average_rates([vms[name] for name in group.members if name in vms])
    return {column: getattr(group, column) for column, average in averages.items() if getattr(group, column) != average}


def with_choices(project: Project, language: Language, **choices: Any) -> Project:
    """Return the project with some of its import choices changed; see :func:`with_inventory`."""
    inventory = project.inventory or StoredInventory()
    if "powered_off" in choices:
        choices["powered_off_confirmed"] = choices["powered_off"] == "size"
    changed = inventory.model_copy(update={"choices": validated_copy(inventory.choices, **choices)})
    return with_inventory(project, changed, language)


def with_vm_choices(project: Project, names: Collection[str], language: Language, **choices: object) -> Project:
    """Return the project with the user's exceptions for these imported VMs, given as fields of ``SourceVm``."""
    current = with_inventory(project, project.inventory or StoredInventory(), language)
    return with_inventory(current, with_vms_changed(current.inventory or StoredInventory(), names, **choices), language)


def planned_places(project: Project) -> dict[Location, Place]:
    """Return the place in the project of each source cluster that has one of its own, or shares the main site's."""
    inventory = project.inventory or StoredInventory()
    is_one_cluster = not inventory.choices.targets and inventory.choices.sites != "separately"
    return {} if is_one_cluster else _find_edits(project).places


def with_own_rows(project: Project, names: Collection[str], language: Language) -> Project:
    """Return the project with each of these VMs in a row of its own, named after it."""
    vms = (project.inventory or StoredInventory()).vms_by_name()
    groups: list[GuestGroup] = []
    for group in project.workload.groups:
        single = [name for name in group.members[: group.count] if name in names] if group.count > 1 else []
        if not single:
            groups.append(group)
            continue
        parts = [group.model_copy(update={"name": name, "count": 1, "members": (name,)}) for name in single]
        if group.count > len(single):
            rest = tuple(name for name in group.members if name not in names)
            parts.insert(0, group.model_copy(update={"count": group.count - len(single), "members": rest}))
        groups += with_own_rates(parts, group, vms)
    split = project.model_copy(update={"workload": validated_copy(project.workload, groups=tuple(groups))})
    return with_inventory(split, project.inventory or StoredInventory(), language)


def with_own_rates(parts: Iterable[GuestGroup], group: GuestGroup, vms: Mapping[str, SourceVm]) -> Iterator[GuestGroup]:
    """Yield the parts of a split group with the rates of their own VMs, unless the user has entered others."""
    edited = _edited_rates(group, vms)
    for part in parts:
        # The average of the whole group would count as an edit of its parts.
        members = [vms[name] for name in part.members if name in vms]
        yield validated_copy(part, **(average_rates(members) | edited)) if members else part


def with_vms_changed(inventory: StoredInventory, names: Collection[str], **fields: object) -> StoredInventory:
    """Return the inventory with other values for some fields of these VMs."""
    if not names:
        return inventory
    vms = tuple(vm.model_copy(update=fields) if vm.name in names else vm for vm in inventory.vms)
    return inventory.model_copy(update={"vms": vms})


def with_exceptions_of(inventory: StoredInventory, earlier: StoredInventory) -> StoredInventory:
    """Return an inventory that was read again with the user's choices for single VMs, and for the hosts."""
    fields = {"excluded", "plan", "sql_server", "keeps_memory"}
    choices = {vm.name: vm.model_dump(include=fields, exclude_defaults=True) for vm in earlier.vms}
    vms = tuple(vm.model_copy(update=own) if (own := choices.get(vm.name)) else vm for vm in inventory.vms)
    years = {(hosts.location, server_model(hosts.server)): hosts.server.year for hosts in earlier.hosts}

    def with_year(hosts: SourceHosts) -> SourceHosts:
        year = years.get((hosts.location, server_model(hosts.server))) or hosts.server.year
        return hosts.model_copy(update={"server": hosts.server.model_copy(update={"year": year})})

    notes = notes_settled_as_in(inventory, earlier)
    dated = tuple(map(with_year, inventory.hosts))
    hosts = hosts_with_longer_loads(dated, earlier.hosts)
    vms = vms_with_host_load(vms, dated, hosts)
    return inventory.model_copy(update={"vms": vms, "file_notes": notes, "hosts": hosts})


def _find_edits(project: Project) -> _UserEdits:
    """Compare the project's groups with what its inventory gives."""
    inventory = project.inventory or StoredInventory()
    edits = _UserEdits()
    planned = {vm.source.name: vm for vm in plan_vms(inventory)[0]}
    groups: dict[str, GuestGroup] = {}
    typed_rows = edits.own_groups
    for group in project.workload.groups:
        members = [name for name in group.members[: group.count] if name in planned and name not in groups]
        groups |= dict.fromkeys(members, group)
        if not members:
            typed_rows.append(group)
        elif planned[members[0]].source.list_row:
            typed_rows = edits.groups_below
            if group.count > len(members):
                edits.raised.append(group)
        elif group.count > len(members):
            edits.own_groups.append(group.model_copy(update={"count": group.count - len(members), "members": ()}))
    edits.removed = planned.keys() - groups.keys()
    members_of = [(planned[name], group) for name, group in groups.items()]
    edits.sources = source_places(inventory, planned.values())
    if edits.sources:
        located = [(vm.source.location, Place(group.site, group.cluster)) for vm, group in members_of]
        edits.places = current_places(project, edits.sources, located)
    edits.by_vm = _find_changed_fields(inventory, members_of, edits.places)
    return edits


def _find_changed_fields(
    inventory: StoredInventory, vms: Iterable[tuple[PlannedVm, GuestGroup]], places: Mapping[Location, Place]
) -> dict[str, Edits]:
    """Return, for each VM, the fields of its group that differ from what the import gives."""
    averages = set(inventory.average_disks)
    used = {*inventory.derived_used, None}
    sources = inventory.vms_by_name()
    unique = vms_of_unique_size(inventory, is_averaged=bool(averages))
    typed = inventory.marked_fields(only_typed=True)
    known: dict[tuple[object, ...], Edits] = {}
    by_vm: dict[str, Edits] = {}
    for vm, group in vms:
        profile = profile_of(vm, places.get(vm.source.location, MAIN_PLACE))
        name = vm.source.name
        is_same_disk = group.disk == vm.disk or (group.disk in averages and not vm.source.list_row)
        key = (id(group), profile, is_same_disk)
        if key not in known:
            is_list_row = bool(vm.source.list_row) and not vm.source.row_name
            is_same_name = GENERATED_NAME.match(group.name) or (group.name == name and (name in unique or is_list_row))
            expected = _DEFAULTS | profile._asdict()
            changed = [column for column in _DEFAULTS if getattr(group, column) != expected[column]]
            if not is_same_disk:
                changed.append("disk")
            is_row_name = bool(group.name) and group.name == vm.source.row_name
            if not (is_same_name or is_row_name):
                changed.append("name")
            changed += _edited_rates(group, sources)
            changed += (figure for figure in ("vcpus", "memory", "disk") if (vm.source.list_row, figure) in typed)
            is_cleared = group.disk_used is None and bool(vm.source.used and inventory.derived_used)
            if is_cleared or group.disk_used not in used:
                changed.append("disk_used")
            known[key] = tuple((column, getattr(group, column)) for column in changed)
        by_vm[name] = known[key]
    return by_vm


def _without_earlier_places(
    edits: Mapping[str, Edits], earlier: StoredInventory, inventory: StoredInventory
) -> Mapping[str, Edits]:
    """Return the edits without site and cluster for the VMs whose source cluster has got another target."""
    before = chosen_targets(earlier.choices)
    after = chosen_targets(inventory.choices)
    is_same_layout = (earlier.choices.sites == "separately") == (inventory.choices.sites == "separately")
    if is_same_layout and before == after:
        return edits
    moved = {
        vm.name
        for vm in inventory.vms
        if not is_same_layout or before.get(vm.location, "main") != after.get(vm.location, "main")
    }
    remaining = {}
    for name, vm_edits in edits.items():
        if name in moved:
            vm_edits = tuple((field, value) for field, value in vm_edits if field not in Place._fields)
        remaining[name] = vm_edits
    return remaining


def _with_planned_sites(
    project: Project,
    inventory: StoredInventory,
    sources: Mapping[Location, SourcePlace],
    places: Mapping[Location, Place],
    current: Container[SourcePlace],
) -> tuple[Site, ...]:
    """Return the project's sites with the missing ones, and with the role of each new target.

    A branch that runs on one host today gets no HA.
    """
    sites = {site.name: site for site in project.sites}
    hosts = Counter[str | None]()
    for host_group in inventory.hosts:
        hosts[places.get(host_group.location, MAIN_PLACE).site] += host_group.server.count
    has_targets = bool(inventory.choices.targets)
    for location, source in sources.items():
        name = places[location].site
        if name is None:
            continue
        site = sites.get(name)
        if site is not None and (not has_targets or source in current or site.role == source.role):
            continue
        role = source.role
        if not has_targets:
            role = "branch" if any(other.role == "data" for other in sites.values()) else "data"
        is_single = has_targets and role == "branch" and hosts[name] == 1
        sites[name] = Site(name=name, role=role, ha=False if is_single else None)
    return tuple(sites.values())


def _without_vacated_sites(project: Project, vacated: Collection[str | None], sources: Iterable[Location]) -> Project:
    """Remove the sites that an import has created and no longer uses; the first branch replaces a main site."""
    occupied = {group.site for group in project.workload.groups}
    unused = [row for row, site in enumerate(project.sites) if site.name in vacated and site.name not in occupied]
    imported = set(chain.from_iterable(sources))
    rows = {row for row in unused if project.sites[row].role == "branch"}
    rows |= {row for row in unused if project.sites[row].role == "standby" and project.sites[row].name in imported}
    if not any(site.role in ("standby", "witness") for row, site in enumerate(project.sites) if row not in rows):
        rows = set(unused)
    if len(rows) == len(project.sites):  # a main site that the user has named stays
        rows = {row for row in rows if project.sites[row].role != "data" or project.sites[row].name in imported}
    if not rows:
        return project
    project = remove_sites(project, rows)
    if project.sites and not site_names(project, "data"):
        first, *others = project.sites
        project = validated_copy(project, sites=(validated_copy(first, role="data"), *others))
    return project
