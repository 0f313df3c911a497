"""Correct the guests of a Proxmox VE cluster using its storage and node data."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from wizard.importers.inventory.cluster import storage_use
from wizard.model.inventory import Guest, Inventory
from wizard.model.text import Text
from wizard.model.units import GIB, count


def first_disk_bytes(inventory: Inventory) -> int:
    """Return the total size of the guests' first disks, the only ones that Proxmox VE lists."""
    return sum(one.disk_bytes or 0 for one in _guests(inventory))


def corrected(inventory: Inventory) -> tuple[Inventory, list[Text]]:
    """Return the inventory with the corrected guests, and a warning for each correction."""
    guests, first = _guests(inventory), first_disk_bytes(inventory)
    use, warnings = storage_use(inventory.cluster), []
    further = count(Fraction(max(0, use.least - first), len(guests) * GIB)) * GIB if guests else 0
    if further:
        text = Text("the storage contains {held:size}, more than the VMs’ first disks: {each:size} is added to each VM")
        warnings.append(text.filled(held=use.least, each=further))
    used = use.of_guests(first)
    changes: dict[str, dict[str, object]] = {one.key: {} for one in guests}
    for one in guests:
        disk = (one.disk_bytes or 0) + further
        if further:
            changes[one.key] |= {"disk_bytes": disk, "provisioned_bytes": disk, "used_bytes": disk}
        elif used and first and one.used_bytes is None:
            changes[one.key]["used_bytes"] = min(disk, count(Fraction(disk * used, first * GIB)) * GIB)
    unlimited = list(_unlimited_containers(inventory))
    for one in unlimited:
        changes[one.key] |= _sized_by_cpu_use(one)
    if unlimited:
        text = Text("containers without a CPU limit, sized on a single usage sample: {count}; check their vCPUs")
        warnings.append(text.filled(count=len(unlimited)))
    every = tuple(one.model_copy(update=changes[one.key]) if one.key in changes else one for one in inventory.guests)
    return inventory.model_copy(update={"guests": every}), warnings


def _guests(inventory: Inventory) -> list[Guest]:
    nodes = {node.name for node in inventory.cluster.nodes}
    return [one for one in inventory.guests if one.host in nodes]


def _unlimited_containers(inventory: Inventory) -> Iterator[Guest]:
    """Yield containers without a CPU limit, for which Proxmox VE lists all threads of the node."""
    threads = {node.name: node.threads for node in inventory.cluster.nodes}
    for one in _guests(inventory):
        if one.kind == "container" and one.vcpus and one.vcpus == threads[one.host or ""]:
            yield one


def _sized_by_cpu_use(guest: Guest) -> dict[str, object]:
    if guest.cpu_percent is None:
        return {"vcpus": 1}
    busy_percent = guest.cpu_percent * (guest.vcpus or 0)
    vcpus = max(1, count(busy_percent / 100))
    return {"vcpus": vcpus, "cpu_percent": busy_percent / vcpus}
