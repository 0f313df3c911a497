"""Apply the import choices to the stored VMs: which of them are planned, and with which figures."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from statistics import median_low
from typing import Final, Literal, NamedTuple

from wizard.model.imported.inventory import MAX_PLAUSIBLE_GUEST_BYTES
from wizard.model.imported.vm_proposals import (
    answer_for_kind,
    describe_answers,
    included_vms,
    plan_of,
    planned_rules,
    sql_edition_of,
)
from wizard.model.imported.vm_rules import assign_labels
from wizard.model.inputs.stored_inventory import DiskBasis, Figure, SourceVm, SqlEdition, StoredInventory
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text

DISK_BASIS_LABELS: Final[Mapping[DiskBasis, Text]] = {
    "disk": Text("virtual disks"),
    "provisioned": Text("provisioned space"),
    "used": Text("used space"),
}
_BASIS_FALLBACKS: Final[Mapping[DiskBasis, tuple[DiskBasis, ...]]] = {
    "disk": ("disk", "provisioned", "used"),
    "provisioned": ("provisioned", "disk", "used"),
    "used": ("used", "disk", "provisioned"),
}
_FIGURE_LABELS: Final[Mapping[Figure, Text]] = {
    "vcpus": Text("vCPUs"),
    "memory": Text("memory"),
    "disk": Text("storage"),
}


class MissingFigureFault(FileFault):
    """No VM has a value for ``figure``, and the user has given none."""

    def __init__(self, file: str, figure: Figure) -> None:
        text = Text("no VM has a value for {what}: ask for the figure and enter it", what=_FIGURE_LABELS[figure])
        super().__init__(file, [text])
        self.figure = figure


class PlannedVm(NamedTuple):
    """A VM with the figures that it is sized with."""

    source: SourceVm
    vcpus: int
    memory: int
    disk: int
    disks_only: bool
    sql_edition: SqlEdition
    apart: str | None


class Statement(NamedTuple):
    """An effect of the import choices."""

    text: Text
    is_doubt: bool = False
    key: Literal["sites"] | None = None


def plan_vms(inventory: StoredInventory) -> tuple[list[PlannedVm], list[Statement]]:
    """Return the VMs that are planned, and what was left out or estimated.

    Raises
    ------
    MissingFigureFault
        If a figure can be neither read nor estimated.
    """
    choices = inventory.choices
    wanted = [vm for vm in included_vms(inventory) if not vm.excluded]
    vms = [vm for vm in wanted if plan_of(vm, choices) != "exclude"]
    disks = [disk_size(vm, choices.storage) for vm in vms]
    statements = [*_describe_selection(inventory, wanted), *_describe_disk_basis(choices.storage, disks)]
    vcpus = _fill_unknown(vms, [vm.vcpus for vm in vms], "vcpus", inventory, statements)
    memory = _fill_unknown(vms, [vm.memory for vm in vms], "memory", inventory, statements)
    disk = _fill_unknown(vms, [size for size, _ in disks], "disk", inventory, statements)
    disks_only = (plan_of(vm, choices) == "disks-only" for vm in vms)
    editions = (sql_edition_of(vm, choices) for vm in vms)
    labels = assign_labels(planned_rules(inventory)) if choices.anti_affinity == "keep" else {}
    apart = (labels.get(vm.name) for vm in vms)
    return list(map(PlannedVm, vms, vcpus, memory, disk, disks_only, editions, apart, strict=True)), statements


def estimates_of(vms: Sequence[PlannedVm]) -> dict[Figure, int]:
    """Return the value of each figure that was estimated for some of the VMs."""
    incomplete = (vm for vm in vms if None in (vm.source.vcpus, vm.source.memory, vm.source.disk))
    return {figure: getattr(vm, figure) for vm in incomplete for figure in _FIGURE_LABELS if vm.source.lacks(figure)}


def disk_size(vm: SourceVm, basis: DiskBasis) -> tuple[int | None, DiskBasis]:
    """Return a VM's disk size and the basis that it was taken from."""
    implausible: tuple[int, DiskBasis] | None = None
    for name in _BASIS_FALLBACKS[basis]:
        size: int | None = getattr(vm, name)
        # Zero is valid only for virtual disks, since a VM may have none. Elsewhere it means missing data.
        if size is None or (not size and name != "disk"):
            continue
        if size <= MAX_PLAUSIBLE_GUEST_BYTES:
            return size, name
        implausible = implausible or (size, name)
    return implausible or (None, basis)


def _describe_selection(inventory: StoredInventory, wanted: Sequence[SourceVm]) -> Iterator[Statement]:
    if by_hand := sum(vm.excluded for vm in inventory.vms):
        yield Statement(Text("{n:imported VM is|imported VMs are} left out by choice", n=by_hand))
    yield from map(Statement, describe_answers(inventory))
    if lone := sum(vm.looks_like == "lone-replica" and vm.plan is None for vm in wanted):
        text = Text("replicas whose original is not in the inventory: {count}; they may be the only copy")
        yield Statement(text.filled(count=lone), is_doubt=True)
    stopped = [vm for vm in wanted if vm.is_stopped and not (vm.plan or answer_for_kind(vm, inventory.choices))]
    if not stopped:
        return
    text = {
        "size": Text("VMs that are not running, sized like running ones: {count}, with {memory:size} of memory"),
        "disks-only": Text("VMs that are not running, planned with their disks only: {count}, with {disks:size}"),
        "exclude": Text(
            "VMs excluded because they are not running: {count}; their {disks:size} of storage is also excluded"
        ),
    }[inventory.choices.powered_off]
    disks = sum(disk_size(vm, inventory.choices.storage)[0] or 0 for vm in stopped)
    yield Statement(text.filled(count=len(stopped), disks=disks, memory=sum(vm.memory or 0 for vm in stopped)))


def _describe_disk_basis(basis: DiskBasis, disks: Sequence[tuple[int | None, DiskBasis]]) -> Iterator[Statement]:
    origins = Counter(origin for size, origin in disks if size is not None)
    if basis in origins:
        yield Statement(Text("disk sizes are taken from: {basis}", basis=DISK_BASIS_LABELS[basis]))
    for origin, count in origins.items():
        if origin != basis:
            text = Text("VMs without a usable value, sized on {other} instead: {count}")
            # Many lists have only the provisioned space, which errs on the safe side.
            is_doubt = basis != "disk" or list(origins) != ["provisioned"]
            yield Statement(text.filled(other=DISK_BASIS_LABELS[origin], count=count), is_doubt)


def _fill_unknown(
    vms: Sequence[SourceVm],
    values: Sequence[int | None],
    figure: Figure,
    inventory: StoredInventory,
    statements: list[Statement],
) -> list[int]:
    """Replace unknown values with the user's value, or else the median of the known ones."""
    known = [value for value in values if value is not None]
    if len(known) == len(values):
        return known
    assumed: int | None = getattr(inventory.choices, f"assumed_{figure}")
    if assumed is not None:
        estimate = assumed
        text = Text("VMs with unknown {what}: {count}; estimated at {value} each")
    else:
        estimate = median_low(known or _all_known_values(inventory, figure))
        text = Text("VMs with unknown {what}: {count}; estimated at {value} each, the median of the others")
    shown = Text("{value}", value=estimate) if figure == "vcpus" else Text("{value:size}", value=estimate)
    # A marked cell states its estimate itself.
    marked = inventory.marked_fields() if assumed is None else set()
    if count := sum(vm.lacks(figure) and (vm.list_row, figure) not in marked for vm in vms):
        text = text.filled(what=_FIGURE_LABELS[figure], count=count, value=shown)
        statements.append(Statement(text, is_doubt=assumed is None))
    return [estimate if value is None else value for value in values]


def _all_known_values(inventory: StoredInventory, figure: Figure) -> list[int]:
    values = (
        disk_size(vm, inventory.choices.storage)[0] if figure == "disk" else getattr(vm, figure) for vm in inventory.vms
    )
    if known := [value for value in values if value is not None]:
        return known
    raise MissingFigureFault(", ".join(inventory.files)[:200], figure)
