"""A load that the user enters for imported hosts, which their VMs follow."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from fractions import Fraction

from wizard.inventory.locations import planned_servers
from wizard.inventory.regrouping import planned_places, with_inventory
from wizard.inventory.vm_load import vms_with_host_load
from wizard.model.imported.host_loads import imported_model_of
from wizard.model.imported.measured import host_cpu_load, round_up_hundredths
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import Location, SourceHosts, StoredInventory
from wizard.model.parts.servers import HostLoad, Server, server_model
from wizard.model.values.text import Language
from wizard.project.answers import validated_copy


def cluster_load(project: Project, source: Location | None) -> HostLoad | None:
    """Return the CPU load of the hosts of one source cluster, or of all hosts."""
    inventory = project.inventory or StoredInventory()
    servers = [inventory.hosts[number].server for number in _hosts_of(inventory, source)] or project.existing.servers
    if (load := host_cpu_load(servers)) is None:
        return next((server.load for server in servers if server.load), None)
    percent = Fraction(100 * load.busy_cores, sum(server.count * server.cores for server in servers))
    return HostLoad(cpu_percent=round_up_hundredths(percent), statistic=load.statistic or "snapshot", days=load.days)


def can_enter_load(project: Project, source: Location) -> bool:
    """Return whether the hosts of a source cluster are known."""
    return bool(_hosts_of(project.inventory or StoredInventory(), source))


def with_cluster_load(project: Project, source: Location | None, language: Language, **fields: object) -> Project:
    """Return the project with other values in the load of the hosts of one source cluster, or of all hosts."""
    inventory = project.inventory or StoredInventory()
    if numbers := _hosts_of(inventory, source):
        loads = {number: _changed(inventory.hosts[number].server.load, fields) for number in numbers}
        return _with_loads(project, project, loads, language)
    servers = tuple(validated_copy(server, load=_changed(server.load, fields)) for server in project.existing.servers)
    return with_answer(project, "existing.servers", servers)


def _hosts_of(inventory: StoredInventory, source: Location | None) -> list[int]:
    return [number for number, hosts in enumerate(inventory.hosts) if source in (None, hosts.location)]


def _changed(load: HostLoad | None, fields: Mapping[str, object]) -> HostLoad:
    changed = validated_copy(load or HostLoad(), **fields)
    if "statistic" in fields and changed.statistic != "snapshot" and changed.days == 0:
        return validated_copy(changed, days=None)  # No days belonged to the single sample.
    return changed


def with_edited_loads_followed(before: Project, edited: Project, language: Language) -> Project:
    """Return an edited project whose imported VMs follow the load and the processors of the existing servers."""
    inventory = edited.inventory
    if inventory is None or before.inventory is None or not inventory.vms or inventory.hosts != before.inventory.hosts:
        return edited
    if len(before.existing.servers) != len(edited.existing.servers):
        return edited
    pairs = list(zip(before.existing.servers, edited.existing.servers, strict=True))
    if all((old.load, old.cpu, old.cores) == (new.load, new.cpu, new.cores) for old, new in pairs):
        return edited
    loads: dict[int, HostLoad | None] = {}
    for old, new in pairs:
        if old.load != new.load:
            loads |= dict.fromkeys(_hosts_in_row(before, old), new.load)
    followed = _with_loads(before, edited, loads, language)
    return followed.model_copy(update={"existing": edited.existing})


def _hosts_in_row(project: Project, row: Server) -> Collection[int]:
    """Return the numbers of the imported hosts that a row of the existing servers stands for."""
    inventory = project.inventory or StoredInventory()
    places = planned_places(project)
    model = imported_model_of(project, row)
    alike: dict[int, Server] = {}
    for number, hosts in enumerate(inventory.hosts):
        if server_model(hosts.server) == model:
            for planned in planned_servers(inventory.model_copy(update={"hosts": (hosts,)}), places):
                alike[number] = planned
    if sum(server_model(server) == server_model(row) for server in project.existing.servers) == 1:
        return alike.keys()
    for field in ("site", "cluster", "year", "load"):
        same = {number: server for number, server in alike.items() if getattr(server, field) == getattr(row, field)}
        alike = same or alike
    return alike.keys()


def _with_loads(before: Project, project: Project, loads: Mapping[int, HostLoad | None], language: Language) -> Project:
    inventory = project.inventory or StoredInventory()
    hosts = list(inventory.hosts)
    for number, load in loads.items():
        hosts[number] = _with_server_fields(hosts[number], load=load)
    vms = vms_with_host_load(inventory.vms, _as_corrected(before, inventory.hosts), _as_corrected(project, hosts))
    return with_inventory(project, inventory.model_copy(update={"hosts": tuple(hosts), "vms": vms}), language)


def _as_corrected(project: Project, hosts: Sequence[SourceHosts]) -> list[SourceHosts]:
    """Return the imported hosts with the processors that the user has entered for them."""
    corrected = list(hosts)
    for row in project.existing.servers:
        if imported_model_of(project, row) not in (None, server_model(row)):
            for number in _hosts_in_row(project, row):
                corrected[number] = _with_server_fields(hosts[number], cpu=row.cpu, cores=row.cores)
    return corrected


def _with_server_fields(hosts: SourceHosts, **fields: object) -> SourceHosts:
    return hosts.model_copy(update={"server": hosts.server.model_copy(update=fields)})
