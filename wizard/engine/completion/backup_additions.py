"""Add what a proposal has for its backups to other hardware, changing as little of it as possible."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.model.parts.configuration import BackupConfiguration, Configuration
from wizard.model.parts.node_group import NodeGroup, with_added


def with_backup_additions(offered: Configuration, proposed: Configuration) -> Iterator[Configuration]:
    """Yield the offered hardware with the proposal's backup copies; each next one changes more of its backup servers.

    They are kept as they are, then get more drives, and are then replaced. None is checked here.
    """
    current = offered.backup
    wanted = proposed.backup
    if wanted is None:
        return
    if current is not None:
        kept = _on_current_servers(wanted, current)
        yield offered.changed(backup=kept)
        for servers in _with_more_drives(kept.servers):
            yield offered.changed(backup=kept.changed(servers=servers))
        wanted = wanted.changed(servers=wanted.servers.with_ports_of(current.servers))
    yield offered.changed(backup=wanted)


def _on_current_servers(wanted: BackupConfiguration, current: BackupConfiguration) -> BackupConfiguration:
    """Return the wanted backup with servers like the current ones, and with the current tape library if any."""
    has_same_locations = current.locations == wanted.locations
    offsite = current.offsite if has_same_locations else wanted.offsite
    count = current.servers_per_location
    if offsite is None:
        count *= wanted.locations
    if current.servers.owned:
        servers = current.servers
        added = count - current.servers.count
    else:
        servers = current.servers.changed(count=count)
        added = 0
    return wanted.changed(servers=servers, added_servers=added, offsite=offsite, tape=current.tape or wanted.tape)


def _with_more_drives(servers: NodeGroup) -> Iterator[NodeGroup]:
    """Yield servers with one more group of drives each time, up to twice as many; none if their drives are mixed."""
    pool = servers.pools[0]
    if len(pool.drives) != 1:
        return
    for added_groups in range(1, pool.groups + 1):
        larger = pool.model_copy(update={"drives": with_added(pool.drives, added_groups * pool.width)})
        yield servers.changed(pools=(larger,))
