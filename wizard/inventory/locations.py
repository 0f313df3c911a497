"""The source sites and clusters of the imported VMs, and the project's sites and servers that follow from them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from wizard.inventory.places import MAIN_PLACE, Place, separate_sites
from wizard.model.imported.measured import mean_load
from wizard.model.imported.planned_vms import PlannedVm, Statement
from wizard.model.imported.source_clusters import source_label
from wizard.model.inputs.stored_inventory import (
    ExcludedLocation,
    Location,
    StoredInventory,
)
from wizard.model.labels.names import join_texts
from wizard.model.parts.servers import Datastore, HostLoad, Server, server_model
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

_MAX_NAMED_LOCATIONS = 6


def locations_named(inventory: StoredInventory, name: str) -> list[Location]:
    """Return the source clusters that a name selects: a site, a cluster or “site / cluster”.

    Raises
    ------
    InputFault
        If it selects nothing.
    """
    locations = _all_locations(inventory)
    selected = []
    for location in locations:
        spellings = (*location, " / ".join(location))
        if name.casefold() in map(str.casefold, spellings):
            selected.append(location)
    if not selected:
        known = _list_places([source_label(location) for location in locations])
        raise InputFault(Text("“{name}” is not a source site or cluster: {known}", name=name[:80], known=known))
    return selected


def locations_except(inventory: StoredInventory, names: Sequence[str]) -> list[Location]:
    """Return the source clusters that none of the names selects; see :func:`locations_named`."""
    selected = {location for name in names for location in locations_named(inventory, name)}
    return [location for location in _all_locations(inventory) if location not in selected]


def _all_locations(inventory: StoredInventory) -> list[Location]:
    return sorted({vm.location for vm in inventory.vms} | {hosts.location for hosts in inventory.hosts})


def as_excluded(locations: Iterable[Location]) -> tuple[ExcludedLocation, ...]:
    """Return source clusters as the import choices store them."""
    return tuple(ExcludedLocation(site=site, cluster=cluster) for site, cluster in locations)


def describe_locations(inventory: StoredInventory, vms: Sequence[PlannedVm]) -> Iterator[Statement]:
    """Yield which source clusters are left out, and that several are planned as one."""
    choices = inventory.choices
    if choices.excluded:
        excluded = {place.location for place in choices.excluded}
        count = sum(vm.location in excluded for vm in inventory.vms)
        places = _list_places([source_label(place) for place in sorted(excluded)])
        yield Statement(Text("left out by choice: {places}, with {n:VM|VMs}", places=places, n=count))
    if choices.sites != "separately" and not choices.targets and (sites := dict.fromkeys(separate_sites(vms).values())):
        places = _list_places([Text("{place}", place=site) for site in sites])
        text = Text("the VMs of {places} are planned together in one cluster", places=places)
        yield Statement(text, is_doubt=choices.sites is None, key="sites")


def _list_places(labels: Sequence[Text]) -> Text:
    shown = join_texts(labels[:_MAX_NAMED_LOCATIONS])
    more = len(labels) - _MAX_NAMED_LOCATIONS
    return Text("{places} and {n} more", places=shown, n=more) if more > 0 else shown


def planned_servers(inventory: StoredInventory, places: Mapping[Location, Place]) -> list[Server]:
    """Return the imported hosts that count as existing servers, each at the place of its cluster's VMs."""
    return list(_at_sites(((hosts.location, hosts.server) for hosts in inventory.hosts), inventory, places))


def planned_datastores(inventory: StoredInventory, places: Mapping[Location, Place]) -> tuple[Datastore, ...]:
    """Return the imported datastores of the planned clusters, each at the site of its cluster's VMs."""
    datastores = inventory.datastores
    if inventory.choices.excluded:  # one that belongs to no single cluster also holds VMs that are not planned
        clusters = {vm.location for vm in inventory.vms}
        datastores = tuple(source for source in datastores if source.location in clusters)
    excluded = {place.location for place in inventory.choices.excluded}
    planned = []
    for source in datastores:
        others = (Location(source.site, cluster) for cluster in source.other_clusters)
        mounting = [location for location in (source.location, *others) if location not in excluded]
        copies = list(_at_sites(((location, source.datastore) for location in mounting), inventory, places))
        if not copies:
            continue
        first = copies[0]
        names = {copy.cluster or "" for copy in copies if copy.site == first.site and copy.cluster != first.cluster}
        planned.append(first.model_copy(update={"other_clusters": tuple(sorted(names))}))
    return tuple(planned)


def _at_sites[Equipment: (Server, Datastore)](
    equipment: Iterable[tuple[Location, Equipment]], inventory: StoredInventory, places: Mapping[Location, Place]
) -> Iterator[Equipment]:
    excluded = {place.location for place in inventory.choices.excluded}
    by_site = {location.site: Place(place.site) for location, place in reversed(list(places.items())) if location.site}
    for location, item in equipment:
        if location not in excluded:
            place = places.get(location) or by_site.get(location.site, MAIN_PLACE)
            yield item.model_copy(update=place._asdict())


def replace_servers(servers: Sequence[Server], before: Sequence[Server], after: Sequence[Server]) -> tuple[Server, ...]:
    """Replace the imported servers ``before`` with those ``after``, keeping the details that the user has entered.

    A model that the user has removed stays removed.
    """
    new = _count_rows(after)
    if _count_rows(before) == new:
        return tuple(_with_changed_load(server, before, after) for server in servers)
    imported = set(map(server_model, before))
    templates = {server_model(server): server for server in after if server_model(server) not in imported}
    still_listed = [server for server in servers if server_model(server) in imported]
    dated = {(server_model(server), server.year) for server in before if server.year}
    for server in still_listed:
        model = server_model(server)
        # A year that belongs to one source cluster is no detail of the model.
        if (model, server.year) in dated:
            server = server.model_copy(update={"year": None})
        templates[model] = server
    by_place = {(server_model(server), Place(server.site, server.cluster)): server for server in still_listed}

    def replaced(row: _Row, count: int) -> Server:
        template = templates[row.model]
        earlier = by_place.get((row.model, row.place), template)
        load = _mean_host_load(server for server in after if _row_of(server) == row)
        fields = {"count": count, "year": row.year or template.year, "load": load or template.load}
        return template.model_copy(
            update=fields | row.place._asdict() | {"reusable": earlier.reusable, "drives": earlier.drives}
        )

    rows = (replaced(row, count) for row, count in new.items() if row.model in templates)
    return (*(server for server in servers if server_model(server) not in imported), *rows)


def _mean_host_load(servers: Iterable[Server]) -> HostLoad | None:
    return mean_load(server.load for server in servers for _ in range(server.count))


def _with_changed_load(row: Server, before: Sequence[Server], after: Sequence[Server]) -> Server:
    """Return a row of the existing servers with the load of its imported hosts, if that has changed."""
    if len(before) != len(after):
        return row
    pairs = [(old, new) for old, new in zip(before, after, strict=True) if _row_of(old)[:2] == _row_of(row)[:2]]
    pairs = [(old, new) for old, new in pairs if old.year == row.year] or pairs
    pairs = [(old, new) for old, new in pairs if (old.load, old.count) == (row.load, row.count)] or pairs
    if all(old.load == new.load or server_model(old) != server_model(new) for old, new in pairs):
        return row
    return row.model_copy(update={"load": _mean_host_load(new for _, new in pairs)})


class _Row(NamedTuple):
    """What the imported hosts in one row of the existing servers have in common."""

    model: tuple[object, ...]
    place: Place
    year: int | None


def _row_of(server: Server) -> _Row:
    return _Row(server_model(server), Place(server.site, server.cluster), server.year)


def _count_rows(servers: Iterable[Server]) -> Counter[_Row]:
    counts = Counter[_Row]()
    for server in servers:
        counts[_row_of(server)] += server.count
    return counts
