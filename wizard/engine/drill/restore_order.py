"""Which backup server holds each guest, and the order in which the nodes of another site restore the guests.

The handover's backup jobs and ``standby.txt`` and the design's recovery time all come from these functions.
"""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from collections.abc import Iterable, Mapping, Sequence
from itertools import count
from typing import NamedTuple

from wizard.engine.drill.cluster_model import ClusterModel
from wizard.engine.drill.guest_hosts import find_hosts
from wizard.engine.requirements.cluster_requests import as_taken_over
from wizard.engine.requirements.grown_demand import used_bytes_today
from wizard.model.inputs.workload import GuestGroup


class Restore(NamedTuple):
    """A guest that a node restores from a backup server."""

    guest_id: int
    node: str
    server: int
    data_bytes: int


class RestoreOrder(NamedTuple):
    """The restores in the order in which they begin."""

    restores: list[Restore]
    bytes_by_busy_servers: Counter[int]
    """The data that is restored while one, two or more backup servers are read at once."""


def backup_bytes_of(guest: GuestGroup, model: ClusterModel) -> int:
    """Return the data in the backup of one guest of a group."""
    return used_bytes_today(guest, model.answers, model.rules)


def divide_among_servers(guests: Mapping[int, GuestGroup], servers: int, model: ClusterModel) -> dict[int, int]:
    """Return the index of the backup server of each guest that has a backup, by guest ID.

    The largest guests come first, so that the small ones even out the servers.
    """
    sizes = {guest_id: backup_bytes_of(group, model) for guest_id, group in guests.items() if group.backup}
    stored = [0] * servers
    division = {}
    for guest_id in sorted(sizes, key=lambda guest_id: (-sizes[guest_id], not guests[guest_id].standby, guest_id)):
        server = stored.index(min(stored))
        stored[server] += sizes[guest_id]
        division[guest_id] = server
    return division


def copy_server(server: int, second_location_servers: int) -> int:
    """Return the index of the server at the second location that receives the copy of a backup server."""
    return server % second_location_servers


def order_restores(restores: Iterable[Restore]) -> RestoreOrder:
    """Order the restores so that as many backup servers as possible are busy.

    A node restores one guest at a time, and the nodes that read from one server share its rate. A free node turns to
    the server whose readers have the least data left, so that it does not slow the node that will finish last. Of
    several idle servers, it takes the one with the most data left.
    """
    waiting: dict[str, dict[int, deque[Restore]]] = defaultdict(dict)
    left_on_server = Counter[int]()
    left_for_node = Counter[str]()
    for restore in sorted(restores, key=lambda restore: (-restore.data_bytes, restore.guest_id)):
        waiting[restore.node].setdefault(restore.server, deque()).append(restore)
        left_on_server[restore.server] += restore.data_bytes
        left_for_node[restore.node] += restore.data_bytes
    order = RestoreOrder([], Counter())
    active: dict[Restore, int] = {}
    readers = Counter[int]()

    def preference(server: int) -> tuple[int, int, int]:
        left_for_readers = sum(left_for_node[restore.node] for restore in active if restore.server == server)
        return left_for_readers, -left_on_server[server], server

    free_nodes = list(waiting)
    while True:
        for node in sorted(free_nodes, key=lambda node: -left_for_node[node]):
            servers = [server for server, queue in waiting[node].items() if queue]
            if servers:
                server = min(servers, key=preference)
                restore = waiting[node][server].popleft()
                order.restores.append(restore)
                active[restore] = restore.data_bytes
                readers[server] += 1
        if not active:
            return order
        # Each busy server delivers this much until the next restore ends.
        step = min(left * readers[restore.server] for restore, left in active.items())
        busy_servers = len({restore.server for restore in active})
        for restore in active:
            read = step // readers[restore.server]
            active[restore] -= read
            left_on_server[restore.server] -= read
            left_for_node[restore.node] -= read
            order.bytes_by_busy_servers[busy_servers] += read
        free_nodes = []
        for restore in [restore for restore, left in active.items() if not left]:
            del active[restore]
            readers[restore.server] -= 1
            free_nodes.append(restore.node)


def restored_bytes_by_busy_servers(
    models: Sequence[ClusterModel], target: ClusterModel, sources: Sequence[ClusterModel], servers: tuple[int, int]
) -> Counter[int]:
    """Return how much of today's data a cluster restores from one, two or more backup servers at once.

    ``models`` are all clusters of the design, and ``servers`` the numbers of backup servers at the two locations.
    """
    first_location, second_location = servers
    ids = count(target.rules.whole("placement.first_id"))
    clusters = [(model, _single_guests(model, ids)) for model in models for _ in range(model.count)]
    hosted = next(dict(guests) for model, guests in clusters if model is target)
    arriving = [(model, guests) for model, guests in clusters if model in sources]
    for model, guests in arriving:
        for guest_id, group in guests.items():
            if group.standby:
                hosted[guest_id] = as_taken_over(group, model.count)
    hosts = find_hosts(target, hosted).nodes
    total = Counter[int]()
    for model, guests in arriving:
        restores = []
        for guest_id, server in divide_among_servers(guests, first_location, model).items():
            if guests[guest_id].standby:
                node, *_ = hosts.get(guest_id, target.nodes)
                data = backup_bytes_of(guests[guest_id], model)
                restores.append(Restore(guest_id, node, copy_server(server, second_location), data))
        total += order_restores(restores).bytes_by_busy_servers
    return total


def _single_guests(model: ClusterModel, ids: count[int]) -> dict[int, GuestGroup]:
    """Return each guest of a cluster as a group of its own, with the ID that a handover proposes."""
    guests = {}
    for group in model.groups:
        single = group.model_copy(update={"count": 1, "members": ()})
        for _ in range(group.count):
            guests[next(ids)] = single
    return guests
