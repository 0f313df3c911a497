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
from wizard.model.labels.names import join_texts, join_with_and, short_part_name
from wizard.model.labels.pin_table import main_nodes
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.results.loads import Resource, resource_loads, used_share
from wizard.model.values.text import Text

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
        if self.design is None or not self.design.has_nodes:
            return None
        _, site = shown_site(self.design, self.scope)
        shares = {}
        for resource, load in resource_loads(site).items():
            share = used_share(load.needed, load.there)
            if share and _RESOURCE_OF_PIN.get(self.pin, resource) == resource:
                shares[resource] = share
        return max(shares.items(), key=lambda item: item[1], default=None)

    def describe_effects(self) -> Text | None:
        """Name the other parts that the change needs, and what prevents the result from being offered."""
        texts = [text for text in (self._describe_other_parts(), self.change.obstacle) if text is not None]
        return join_texts(texts, " ") if texts else None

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
        if "memory_per_node" in changed:
            names.append(Text("{size:size}", size=after["memory_per_node"]))
        if changed & {"drive", "drives_per_node"} and "drive" in after:
            names.append(Text("{n} × {part}", n=after["drives_per_node"], part=brief_part_name(parts[after["drive"]])))
        if "platform" not in changed:
            return Text("Comes with {parts}.", parts=join_with_and(names)) if names else None
        server = brief_part_name(parts[after["platform"]])
        if names:
            return Text("Needs the {server} with {parts}.", server=server, parts=join_with_and(names))
        return Text("Needs the {server}.", server=server)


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
