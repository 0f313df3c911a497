"""What a change in a hardware row would do to the total and to the utilisation, before it is made."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from fractions import Fraction
from functools import partial
from typing import Any, Final

from wizard.checkpoint import with_checkpoints
from wizard.choices.configurator.editor import EditState, HardwareEditor
from wizard.choices.configurator.pin_scope import PinScope
from wizard.choices.configurator.rows import brief_part_name, design_values, shown_cluster, shown_site
from wizard.model.inputs.pins import BACKUP_PINS
from wizard.model.labels.names import join_texts, join_with_and, short_part_name
from wizard.model.labels.pin_table import main_nodes
from wizard.model.parts.configuration import BackupConfiguration
from wizard.model.results.capacity_summary import backup_row
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.results.loads import resource_loads, used_share
from wizard.model.results.runway import Resource
from wizard.model.values.text import Text
from wizard.model.values.units import TIB

_RESOURCE_OF_PIN: Final[Mapping[str, Resource]] = {"cpu": "cores", "drive": "storage"}


@dataclass(frozen=True, slots=True)
class RowPrice:
    """The result of a change in a row. Unlike other choices, it has a price even if the hardware is too small."""

    change: PricedChange
    pin: str
    scope: PinScope

    @property
    def design(self) -> Design | None:
        """The design after the change, which may have blockers."""
        return None if self.change.assessment is None else self.change.assessment.chosen

    @property
    def value(self) -> Any:
        """The row's value after the change."""
        return design_values(self.design, self.scope).get(self.pin)

    def utilisation(self) -> tuple[Resource, Fraction] | None:
        """Return the row's resource with its used share. A server holds all resources, so its fullest one counts."""
        if self.design is None:
            return None
        if self.pin in BACKUP_PINS:
            row = backup_row(self.design)
            return None if row is None or row.load is None else ("backup", row.load)
        if not self.design.has_nodes:
            return None
        _, site = shown_site(self.design, self.scope)
        shares: dict[Resource, Fraction] = {}
        for resource, load in resource_loads(site).items():
            share = used_share(load.needed, load.there)
            if share and _RESOURCE_OF_PIN.get(self.pin, resource) == resource:
                shares[resource] = share
        return max(shares.items(), key=lambda item: item[1], default=None)

    def describe_effects(self) -> Text | None:
        """Name the other parts that the change needs, and what prevents the result from being offered."""
        if self.pin in BACKUP_PINS:
            effects = [self._describe_backup_servers(), self._describe_backup_capacity()]
        else:
            effects = [self._describe_other_parts()]
        texts = [text for text in (*effects, self.change.obstacle) if text is not None]
        return join_texts(texts, " ") if texts else None

    def _describe_backup_servers(self) -> Text | None:
        offered = None if self.change.basis is None else self.change.basis.assessment.chosen
        before = None if offered is None else offered.configuration.backup
        after = None if self.design is None else self.design.configuration.backup
        if before is None or after is None:
            return None
        earlier_parts = _backup_part_names(before)
        names = [name for name in _backup_part_names(after) if name not in earlier_parts]
        texts = []
        if after.server_count != before.server_count:
            text = Text("Needs {n:server|servers} instead of {before}.")
            texts.append(text.filled(n=after.server_count, before=before.server_count))
        if names:
            texts.append(Text("Comes with {parts}.", parts=join_with_and(names)))
        return join_texts(texts, " ") if texts else None

    def _describe_backup_capacity(self) -> Text | None:
        """State the capacity if there are no VMs, and so no utilisation."""
        row = None if self.design is None else backup_row(self.design)
        if row is None or row.load is not None or row.available is None:
            return None
        return Text("Holds {size:size} of backups.", size=int(row.available * TIB))

    def _changes_to_example_modules(self) -> bool:
        """Return whether the nodes had memory at the seller's prices, and now get modules that the list lacks."""
        assert self.change.basis is not None
        had_examples = _has_example_modules(self.change.basis.assessment.chosen, self.scope)
        return _has_example_modules(self.design, self.scope) and not had_examples

    def _describe_other_parts(self) -> Text | None:
        if self.design is None or self.change.basis is None:
            return None
        offered = self.change.basis.assessment.chosen
        clusters = (shown_cluster(design, self.scope) for design in (offered, self.design))
        if any(cluster is None or main_nodes(cluster).owned for cluster in clusters):
            return None  # No part of an existing server follows a change.
        before = design_values(offered, self.scope)
        after = design_values(self.design, self.scope)
        changed = {pin for pin, value in after.items() if pin != self.pin and before.get(pin) not in (None, value)}
        parts = self.design.configuration.parts()
        names = []
        if changed & {"cpu", "sockets"} and "cpu" in after:
            names.append(Text("{n} × {part}", n=after["sockets"], part=short_part_name(parts[after["cpu"]])))
        if self._changes_to_example_modules():
            names.append(Text("{size:size} at example prices", size=after["memory_per_node"]))
        elif "memory_per_node" in changed:
            names.append(Text("{size:size}", size=after["memory_per_node"]))
        if changed & {"drive", "drives_per_node"} and "drive" in after:
            names.append(Text("{n} × {part}", n=after["drives_per_node"], part=brief_part_name(parts[after["drive"]])))
        if "platform" not in changed:
            return Text("Comes with {parts}.", parts=join_with_and(names)) if names else None
        server = brief_part_name(parts[after["platform"]])
        if names:
            return Text("Needs the {server} with {parts}.", server=server, parts=join_with_and(names))
        return Text("Needs the {server}.", server=server)


def _has_example_modules(design: Design | None, scope: PinScope) -> bool:
    cluster = shown_cluster(design, scope)
    if design is None or cluster is None:
        return False
    modules = {modules.part.id for modules in main_nodes(cluster).memory}
    return any(line.price_indicative for line in design.bill if line.part in modules)


def _backup_part_names(backup: BackupConfiguration) -> list[Text]:
    """Name the data drives, the processors and the memory of one backup server at the first location."""
    servers = backup.servers
    drives = servers.pools[0].drives[0]
    names = [Text("{n} × {part}", n=drives.count, part=brief_part_name(drives.part))]
    if servers.cpus is not None:
        names.append(Text("{n} × {part}", n=servers.cpus.count, part=short_part_name(servers.cpus.part)))
    return [*names, Text("{size:size}", size=servers.memory_bytes)]


def price_parts(pricer: ChangePricer, editor: HardwareEditor, pin: str, part_ids: Iterable[str]) -> Iterator[RowPrice]:
    """Yield the result of choosing each part; the key of its change is the part's ID."""
    for part_id in with_checkpoints(part_ids):
        yield _price(pricer, editor, pin, part_id, partial(editor.set, pin, part_id))


def price_steps(
    pricer: ChangePricer, editor: HardwareEditor, pins: Iterable[str]
) -> Iterator[Mapping[tuple[str, int], RowPrice]]:
    """Yield ever more results of minus (-1) and plus (+1), by row and direction."""
    prices = {}
    for pin in with_checkpoints(pins):
        for direction in (-1, 1):
            prices[pin, direction] = _price(pricer, editor, pin, pin, partial(editor.step, pin, direction))
        yield dict(prices)


def _price(pricer: ChangePricer, editor: HardwareEditor, pin: str, key: str, edit: Callable[[], EditState]) -> RowPrice:
    # The click runs the same edit, so that the price comes true.
    change = Change(key, Text("Hardware"), lambda _: edit().project)
    return RowPrice(pricer.price(change), pin, editor.scope)
