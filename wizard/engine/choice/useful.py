"""Removal of dominated parts, which no cheapest design needs, before the search.

A partner's price list has equivalent parts from many makers. Two parts are compared only if all properties that
determine compatibility are equal. One is dropped if the other costs no more and performs no worse.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from wizard.model.catalogue import (
    Adapter,
    Array,
    ArrayDrive,
    BootDevice,
    Cable,
    Catalogue,
    Controller,
    Cpu,
    Drive,
    MemoryModule,
    Part,
    Platform,
    QuorumHost,
    Switch,
)

Respects = Callable[[Any], tuple[tuple[object, ...], tuple[float, ...]]]
"""Returns the properties that must be equal for a comparison, and the scores for which higher is better."""


def _cpu(one: Cpu) -> tuple[tuple[object, ...], tuple[float, ...]]:
    gives = one.full_cores, one.threads, one.maximum_memory, one.maximum_sockets, -one.tdp_watts
    return (one.vendor, one.family, one.memory_channels, one.core_share), tuple(map(float, gives))


def _drive(one: Drive) -> tuple[tuple[object, ...], tuple[float, ...]]:
    rates = one.read_iops, one.write_iops, one.read_mb_s, one.write_mb_s, one.dwpd
    # An unknown rate imposes no limit, so it is not comparable with a known one.
    known = tuple(rate is None for rate in rates)
    gives = one.power_loss_protection, *(0 if rate is None else rate for rate in rates)
    return (one.kind, one.form, one.bytes, known), tuple(map(float, gives))


def _platform(one: Platform) -> tuple[tuple[object, ...], tuple[float, ...]]:
    fits = one.sockets, one.cpu_families, one.memory_type, one.dimm_slots, one.channels_per_socket, one.bays
    known = one.pcie_slots_one_cpu is None, one.ocp_slots_one_cpu is None, one.maximum_cpu_watts is None
    gives = (
        one.maximum_memory,
        one.nvme_lanes,
        one.pcie_slots,
        one.ocp_slots,
        one.pcie_slots_one_cpu or 0,
        one.ocp_slots_one_cpu or 0,
        one.maximum_cpu_watts or 0,
        one.sata_ports,
    )
    return (*fits, *known, one.form, one.boot, one.roles, one.supply_watts), tuple(map(float, gives))


_RESPECTS: Mapping[type[Part], Respects] = {
    Platform: _platform,
    Cpu: _cpu,
    Drive: _drive,
    ArrayDrive: lambda one: ((one.family, *_drive(one)[0]), _drive(one)[1]),
    Array: lambda one: ((one.protocol, one.ports, one.family, one.form), (one.bays, one.iops)),
    MemoryModule: lambda one: ((one.type, one.size), (one.mts,)),
    BootDevice: lambda one: ((one.mirrored,), (one.bytes,)),
    Adapter: lambda one: ((one.ports.gbps, one.ports.connector, one.slots), (one.ports.count, -one.lanes)),
    Controller: lambda one: ((one.mode, one.interfaces, one.slots), (one.drives, -one.lanes)),
    Switch: lambda one: ((one.role, one.ports), (one.mlag,)),
    Cable: lambda one: ((one.connector, one.metres), (one.gbps,)),
    QuorumHost: lambda one: ((), ()),
}


def useful(catalogue: Catalogue, wanted: frozenset[str]) -> Catalogue:
    """Return the catalogue without dominated parts, except those in ``keep_ids``."""
    groups = {name: tuple(_unbeaten(parts, wanted)) for name, parts in catalogue.groups.items()}
    changed = any(len(groups[name]) < len(parts) for name, parts in catalogue.groups.items())
    return catalogue.replaced(groups) if changed else catalogue


def _unbeaten(parts: Iterable[Part], wanted: frozenset[str]) -> Iterator[Part]:
    """Yield the undominated parts in their original order; ties go to the cheapest, then the lowest id."""
    parts = tuple(parts)
    kept: dict[tuple[object, ...], list[tuple[float, ...]]] = {}
    beaten: set[str] = set()
    for part in sorted(parts, key=lambda one: (one.cents, one.id)):
        respects = _RESPECTS.get(type(part))
        if respects is None:
            continue
        alike, gives = respects(part)
        better = kept.setdefault(alike, [])
        if any(all(more >= less for more, less in zip(other, gives, strict=True)) for other in better):
            beaten.add(part.id)
        else:
            better.append(gives)
    return (part for part in parts if part.id not in beaten or part.id in wanted)
