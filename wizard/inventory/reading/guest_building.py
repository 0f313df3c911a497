"""Convert the rows of a machine list to the guests of an inventory."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from typing import Any, Final

from wizard.inventory.reading.columns.detected_columns import parse_firmware
from wizard.inventory.reading.guests import (
    MAX_VCPUS,
    MachineRow,
    location_name,
    network_names,
    parse_power_state,
    sanitise_name,
    short_host_name,
)
from wizard.inventory.reading.merging import ImportedGuest
from wizard.inventory.reading.utilisation import rates_of_guest
from wizard.model.imported.inventory import Guest
from wizard.model.imported.list_marks import MAX_LIST_ROWS
from wizard.tables.columns.numbers import Number

_CONTAINER_TYPES: Final = frozenset({"container", "lxc", "ct"})


def expand_to_guests(
    machines: Sequence[MachineRow], digest: str, own_rows: Container[int] | None = None
) -> Iterator[ImportedGuest]:
    """Yield the machines as inventory guests, expanding a row with a count into separate guests.

    ``own_rows`` are the rows of a hand-kept list that stay rows of the workload.
    """
    lists_groups = any(machine.count > 1 for machine in machines)
    if lists_groups and own_rows is not None:
        # So many names are host names, and must stay private in the marked rows.
        lists_groups = len({machine.name for machine in machines}) <= MAX_LIST_ROWS
    for machine in machines:
        # Without a count, a row is one VM under its host name, which is private.
        is_group = lists_groups and machine.amounts.get("count") is not None
        guest = _build_guest(machine, digest, machine.name if is_group else "")
        if own_rows and machine.row in own_rows:
            guest = replace(guest, guest=guest.guest.model_copy(update={"list_row": guest.guest.key}))
        if machine.count == 1:
            yield guest
            continue
        for number in range(1, machine.count + 1):
            updates = {"name": f"{machine.name} {number}", "key": f"{guest.guest.key}/{number}"}
            yield replace(guest, guest=guest.guest.model_copy(update=updates))


def _utilisation_fields(machine: MachineRow) -> dict[str, Any]:
    """Return the measurements of a running machine; zero memory means unmeasured."""
    amounts = machine.amounts
    fields: dict[str, Any] = rates_of_guest(amounts)
    if amounts.get("ballooned") or amounts.get("swapped"):
        fields["is_short_of_memory"] = True
    memory = amounts.get("memory")
    memory_used = amounts.get("memory_used") or None
    if memory_used is None and memory and machine.memory_percent:
        memory_used = memory * machine.memory_percent / 100
    if machine.cpu_percent or memory_used:
        fields["cpu_percent"] = machine.cpu_percent
        fields["statistic"] = None if machine.cpu_percent is None else machine.measurement.statistic
        fields["memory_used_bytes"] = memory_used and round(min(memory_used, memory or memory_used))
        fields["measured_days"] = machine.measurement.days
    return fields


def _build_guest(machine: MachineRow, digest: str, row_name: str) -> ImportedGuest:
    exact = machine.amounts
    texts = machine.texts
    is_whole = Fraction not in map(type, exact.values())
    rounded: Mapping[str, Any] = exact
    if not is_whole:
        rounded = {name: None if amount is None else round(amount) for name, amount in exact.items()}
    vcpus = rounded.get("vcpus")
    used = rounded.get("used")
    provisioned = "provisioned" if "provisioned" in rounded else "disk"
    power = parse_power_state(texts.get("power", ""))
    utilisation = {} if power in ("off", "suspended") else _utilisation_fields(machine)
    # A record remembers the fields that it was given, so passing unknown ones costs memory for every VM.
    if "file_systems" in rounded or "file_systems_used" in rounded:
        utilisation["file_system_bytes"] = rounded.get("file_systems")
        utilisation["file_system_used_bytes"] = rounded.get("file_systems_used")
    guest = Guest(
        name=machine.name,
        row_name=row_name,
        key=f"{digest}/{machine.row}",
        power=power,
        vcpus=vcpus if vcpus and vcpus <= MAX_VCPUS else None,
        memory_bytes=rounded.get("memory") or None,
        provisioned_bytes=rounded.get(provisioned),
        used_bytes=used,
        disk_bytes=rounded.get("disk"),
        os=sanitise_name(texts.get("os", "")) or None,
        site=location_name(texts.get("site", "")) or None,
        cluster=location_name(texts.get("cluster", "")) or None,
        networks=network_names(texts.get("networks", "")),
        firmware=parse_firmware(texts["firmware"]) if "firmware" in texts else None,
        host=short_host_name(texts.get("host", "")) or None,
        kind="container" if texts.get("kind", "").casefold() in _CONTAINER_TYPES else "vm",
        ha=False if machine.declines_ha else None,
        description=machine.description,
        **utilisation,
    )
    errors = {} if is_whole else _rounding_errors(exact, provisioned)
    return ImportedGuest(guest, machine.row, machine.excluded, used, rounding_errors=errors)


def _rounding_errors(exact: Mapping[str, Number | None], provisioned: str) -> dict[str, Fraction]:
    return {
        name: amount - round(amount)
        for name, source_field in (("memory", "memory"), ("provisioned", provisioned), ("used", "used"))
        if isinstance(amount := exact.get(source_field), Fraction)
    }
