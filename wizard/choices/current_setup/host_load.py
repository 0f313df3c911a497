"""Changes of the hosts' load, and what the Current setup step says about one that sizes nothing."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.model.imported.host_loads import PEAK_STATISTICS, hosts_with_unused_load
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import Location
from wizard.model.parts.servers import HostLoad, Server
from wizard.model.values.text import Language, Text


def with_loads_followed(before: Project, edited: Project, locale: Language) -> Project:
    """Return an edited project whose imported VMs follow a changed load of their hosts."""
    if edited.inventory is None or edited.existing.servers == before.existing.servers:
        return edited
    from wizard.inventory.entered_load import with_edited_loads_followed  # slow to import

    return with_edited_loads_followed(before, edited, locale)


def describe_unused_load(
    project: Project, load: HostLoad | None, servers: Sequence[Server], source: Location | None = None
) -> Iterator[Text]:
    """Yield a sentence for each part of some hosts' load that does not size their VMs."""
    if load is None:
        return
    if load.cpu_percent is not None and project.workload.groups:
        unused = hosts_with_unused_load(project)
        if (servers and all(server in unused for server in servers)) or _has_own_peaks(project, source):
            yield Text("This CPU load is not used, because the VMs have measurements of their own.")
        elif project.workload.size_by == "allocated":
            yield Text("The VMs are sized as allocated, so this CPU load counts only if it needs more cores.")
    if load.statistic == "snapshot" and load.days:
        yield Text("The days are not used for a single sample.")
    if load.statistic != "snapshot" and load.days == 0:
        yield Text("With 0 days, the load counts as a single sample.")


def _has_own_peaks(project: Project, source: Location | None) -> bool:
    """Return whether the VMs of a source cluster are sized by their own peaks."""
    vms = project.inventory.vms if project.inventory and source else ()
    usages = [vm.measured for vm in vms if vm.location == source and vm.measured and vm.measured.statistic]
    return bool(usages) and all(usage.statistic in PEAK_STATISTICS and not usage.from_hosts for usage in usages)


def describe_server_load(project: Project, server: Server) -> Iterator[Text]:
    """Yield the same for a row of the existing servers, which also has the memory in use."""
    yield from describe_unused_load(project, server.load, [server])
    if server.load is not None and server.load.memory_percent is not None:
        yield Text("The memory in use is shown, but does not size the VMs.")
