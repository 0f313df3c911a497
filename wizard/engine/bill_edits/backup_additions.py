"""Add what a proposal has for its backups to other hardware, changing as little of it as possible."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import with_added


def with_backup_additions(offered: Configuration, proposed: Configuration) -> Iterator[Configuration]:
    """Yield the offered hardware with the proposal's backup copies; each next one changes more of its backup servers.

    They are kept as they are, then get more drives, and are then replaced. None is checked here.
    """
    own = offered.backup
    wanted = proposed.backup
    if wanted is None:
        return
    if own is not None:
        has_both = own.locations == wanted.locations
        offsite = own.offsite if has_both else wanted.offsite
        count = own.servers_per_location * (1 if offsite else wanted.locations)
        servers = own.servers.changed(count=count)
        added = 0
        if own.servers.owned:
            servers = own.servers
            added = count - own.servers.count
        kept = wanted.changed(servers=servers, added_servers=added, offsite=offsite, tape=own.tape or wanted.tape)
        yield offered.changed(backup=kept)
        pool = servers.pools[0]
        for groups in range(1, pool.groups + 1) if len(pool.drives) == 1 else ():
            more = pool.model_copy(update={"drives": with_added(pool.drives, groups * pool.width)})
            yield offered.changed(backup=kept.changed(servers=servers.changed(pools=(more,))))
        ports = {name: getattr(own.servers, name) for name in ("cards", "connections", "cables")}
        wanted = wanted.changed(servers=wanted.servers.changed(**ports))
    yield offered.changed(backup=wanted)
