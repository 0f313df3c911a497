"""Convert the result of an import to the records that a project keeps."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import Any, Final, Literal

from pydantic import ValidationError

from wizard.checkpoint import with_checkpoints
from wizard.inventory.migration_obstacles import guest_obstacles
from wizard.inventory.reading.os_names import (
    is_appliance,
    is_backup_server,
    is_database,
    likely_sql_edition,
    replica_original,
)
from wizard.inventory.vm_load import Usage, measured_usage
from wizard.model.imported.inventory import Guest
from wizard.model.inputs.stored_inventory import NAMES_PLACEHOLDER, ImportNote, SourceHosts, SourceVm
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.languages import LANGUAGES, language

MAX_NAME_LENGTH: Final = 200
_MAX_NETWORKS: Final = 100
_MAX_TEXT_LENGTH: Final = 2_000
_NAME_VALUES: Final = ("name", "names", "cells")


def as_source_vms(
    guests: Sequence[Guest], hosts: Sequence[SourceHosts], taken_names: Iterable[str], memory_factor: int = 1
) -> Iterator[SourceVm]:
    """Yield the guests as stored VMs whose names differ from each other and from ``taken_names``."""
    taken = set(taken_names)
    repeats = Counter[str]()
    list_rows: dict[str, int] = {}
    stated = {guest.name[:MAX_NAME_LENGTH] for guest in guests}
    all_names = {name.casefold() for name in (*stated, *taken)}
    for guest, usage in zip(with_checkpoints(guests), measured_usage(guests, hosts), strict=True):
        name = source_name = guest.name[:MAX_NAME_LENGTH]
        while name in taken or (name != source_name and name in stated):
            repeats[source_name] += 1
            name = f"{source_name} ({repeats[source_name] + 1})"
        taken.add(name)
        observations = _observations(guest, usage, all_names)
        if guest.list_row:
            # The position of the row's first VM is unique among all imports of a project.
            observations["list_row"] = list_rows.setdefault(guest.list_row, len(taken))
        yield _as_source_vm(guest, name, memory_factor, observations)


def _as_source_vm(guest: Guest, name: str, memory_factor: int, observations: dict[str, object]) -> SourceVm:
    fields = {
        "name": name,
        "source_name": None if name == guest.name[:MAX_NAME_LENGTH] else guest.name[:MAX_NAME_LENGTH],
        "row_name": guest.row_name[:MAX_NAME_LENGTH],
        "kind": guest.kind,
        "power": guest.power,
        "system": (guest.os or "")[:MAX_NAME_LENGTH],
        "site": (guest.site or "")[:MAX_NAME_LENGTH],
        "cluster": (guest.cluster or "")[:MAX_NAME_LENGTH],
        "host": (guest.host or "")[:MAX_NAME_LENGTH],
        "networks": tuple(network[:MAX_NAME_LENGTH] for network in guest.networks[:_MAX_NETWORKS]),
        "firmware": guest.firmware,
        "ha": guest.ha,
        "rules": guest.rules,
        "vcpus": guest.vcpus or None,
        "memory": guest.memory_bytes * memory_factor if guest.memory_bytes else None,
        "disk": guest.disk_bytes,
        "provisioned": guest.provisioned_bytes,
        "used": guest.data_bytes,
        "obstacles": guest_obstacles(guest),
        **observations,
    }
    try:
        return SourceVm.model_validate(fields)
    except ValidationError as error:  # an impossible figure counts as unknown, which is estimated and reported
        return SourceVm.model_validate(fields | {str(detail["loc"][0]): None for detail in error.errors()})


def _observations(guest: Guest, usage: Usage | None, all_names: Container[str]) -> dict[str, object]:
    """Return a VM's load, and what its name and annotation suggest. The annotation itself is not kept."""
    name = guest.name
    notes = guest.description
    is_stopped = guest.power in ("off", "suspended")
    fields: dict[str, object] = {"measured": usage}
    if not is_stopped:
        fields |= {"iops": guest.iops, "write_percent": guest.write_percent, "network_mbps": guest.network_mbps}
    if guest.power != "on" and (original := replica_original(name)) is not None:
        fields["looks_like"] = "replica" if original.casefold() in all_names else "lone-replica"
    elif is_appliance(name, notes, guest.os or ""):
        fields["looks_like"] = "appliance"
    elif is_backup_server(name, notes):
        fields["looks_like"] = "backup-server"
    if edition := likely_sql_edition(name, guest.os or "", notes):
        fields["likely_sql"] = edition
    if guest.memory_used_bytes and (guest.is_short_of_memory or is_database(f"{name} {notes}")):
        fields["keeps_memory"] = True
    return fields


def as_import_note(
    text: Text, where: str = "", *, is_doubt: bool = False, key: Literal["sites"] | None = None
) -> ImportNote:
    """Return a statement as a project stores it: in all languages, with the cited text set apart."""
    quotes: list[str] = []
    names: list[str] = []

    def with_placeholders(field: str, value: Any) -> Any:
        if field in _NAME_VALUES:
            names.append(str(value)[:_MAX_TEXT_LENGTH])
            return NAMES_PLACEHOLDER
        if isinstance(value, Text):
            return Text.of(value.template, **{name: with_placeholders(name, inner) for name, inner in value.values})
        if isinstance(value, str) and any(map(str.isalpha, value)):
            quotes.append(value[:_MAX_TEXT_LENGTH])
            return f"[{len(quotes)}]"
        return value

    message = with_placeholders("", text)
    codes = dict.fromkeys((ENGLISH.code, *LANGUAGES))
    return ImportNote(
        text={code: message.render(language(code))[:_MAX_TEXT_LENGTH] for code in codes},
        quotes=tuple(quotes),
        names=tuple(names),
        where=where[:_MAX_TEXT_LENGTH],
        is_doubt=is_doubt,
        key=key,
    )
