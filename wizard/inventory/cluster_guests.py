"""Correct the guests of a Proxmox VE cluster using its storage and node data."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from wizard.inventory.reading.cluster import estimate_storage_use
from wizard.model.imported.inventory import Guest, Inventory
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, ceil_exact


def first_disk_bytes(inventory: Inventory) -> int:
    """Return the total size of the guests' first disks, the only ones that Proxmox VE lists."""
    return sum(guest.disk_bytes or 0 for guest in _cluster_guests(inventory))


def correct_cluster_guests(inventory: Inventory) -> tuple[Inventory, list[Text]]:
    """Return the inventory with the corrected guests, and a warning for each correction."""
    guests = _cluster_guests(inventory)
    listed_bytes = first_disk_bytes(inventory)
    usage = estimate_storage_use(inventory.cluster)
    warnings = []
    extra_bytes = ceil_exact(Fraction(max(0, usage.minimum - listed_bytes), len(guests) * GIB)) * GIB if guests else 0
    if extra_bytes:
        text = Text("the storage contains {held:size}, more than the VMs’ first disks: {each:size} is added to each VM")
        warnings.append(text.filled(held=usage.minimum, each=extra_bytes))
    used = usage.estimate_guest_bytes(listed_bytes)
    changes: dict[str, dict[str, object]] = {guest.key: {} for guest in guests}
    for guest in guests:
        disk = (guest.disk_bytes or 0) + extra_bytes
        if extra_bytes:
            changes[guest.key] |= {"disk_bytes": disk, "provisioned_bytes": disk, "used_bytes": disk}
        elif used and listed_bytes and guest.used_bytes is None:
            changes[guest.key]["used_bytes"] = min(disk, ceil_exact(Fraction(disk * used, listed_bytes * GIB)) * GIB)
    unlimited = list(_unlimited_containers(inventory))
    for guest in unlimited:
        changes[guest.key] |= _vcpus_from_cpu_use(guest)
    if unlimited:
        text = Text("containers without a CPU limit, sized on a single usage sample: {count}; check their vCPUs")
        warnings.append(text.filled(count=len(unlimited)))
    updated = tuple(
        guest.model_copy(update=changes[guest.key]) if guest.key in changes else guest for guest in inventory.guests
    )
    return inventory.model_copy(update={"guests": updated}), warnings


def _cluster_guests(inventory: Inventory) -> list[Guest]:
    nodes = {node.name for node in inventory.cluster.nodes}
    return [guest for guest in inventory.guests if guest.host in nodes]


def _unlimited_containers(inventory: Inventory) -> Iterator[Guest]:
    """Yield containers without a CPU limit, for which Proxmox VE lists all threads of the node."""
    threads = {node.name: node.threads for node in inventory.cluster.nodes}
    for guest in _cluster_guests(inventory):
        if guest.kind == "container" and guest.vcpus and guest.vcpus == threads[guest.host or ""]:
            yield guest


def _vcpus_from_cpu_use(guest: Guest) -> dict[str, object]:
    if guest.cpu_percent is None:
        return {"vcpus": 1}
    busy_percent = guest.cpu_percent * (guest.vcpus or 0)
    vcpus = max(1, ceil_exact(busy_percent / 100))
    return {"vcpus": vcpus, "cpu_percent": busy_percent / vcpus}
