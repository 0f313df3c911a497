"""Bring corrections of the bundled parts into a user's catalogue, which holds a copy of each.

``resources/earlier_server_data.json`` lists what each version of the bundled data has changed. A catalogue records the
last version that it has received, so that no correction is repeated over what the seller has entered since.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from typing import Any, Final, get_args

from pydantic import TypeAdapter

from wizard.assets import AssetKind, asset_folder
from wizard.model.parts.catalogue import SERVER_VALUE_FIELDS, Catalogue, Part, Platform, ServerValue

_WORDING_FIELDS: Final = ("name", "short_name", "note", "example")


@dataclass(frozen=True, slots=True)
class Correction:
    """What one ``server_data_version`` has changed in the bundled catalogue."""

    version: int
    earlier_values: Mapping[str, Mapping[str, Sequence[Any]]] = field(default_factory=dict)
    """By server and field, the values that were bundled before."""
    new_values: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """By field, the parts in which it was empty before. Products of their class do not get these values."""
    new_servers: Sequence[str] = ()


@cache
def bundled_corrections() -> tuple[Correction, ...]:
    """Return the corrections of all versions, the oldest first."""
    path = asset_folder(AssetKind.RESOURCES) / "earlier_server_data.json"
    return TypeAdapter(tuple[Correction, ...]).validate_json(path.read_bytes())


def with_corrections(catalogue: Catalogue, bundled: Catalogue, corrections: Sequence[Correction]) -> Catalogue:
    """Return a catalogue with the corrections that it has not received yet.

    A value follows only if it is still as it was bundled, and the seller has neither entered nor checked it.
    """
    pending = [correction for correction in corrections if correction.version > catalogue.server_data_version]
    if not pending:
        return catalogue
    groups = {
        name: tuple(_corrected_part(part, bundled, pending) for part in parts)
        for name, parts in catalogue.groups.items()
    }
    corrected = catalogue.replaced(groups, server_data_version=pending[-1].version)
    return _with_new_servers(corrected, bundled, pending)


def _corrected_part(part: Part, bundled: Catalogue, pending: Sequence[Correction]) -> Part:
    model = bundled.parts.get(part.class_id or part.id)
    if isinstance(part, Platform) and isinstance(model, Platform):
        return _corrected_server(part, model, pending)
    if model is None or type(model) is not type(part):
        return part
    changes = {name: getattr(model, name) for name in _empty_fields(part, pending) if name not in part.entered}
    return part.model_copy(update=changes) if changes else part


def _corrected_server(server: Platform, model: Platform, pending: Sequence[Correction]) -> Platform:
    earlier_estimates = _earlier_estimates(model, pending)
    protected = set(server.entered)
    for value in earlier_estimates:
        if value not in server.estimated:  # The seller has checked it.
            protected.update(SERVER_VALUE_FIELDS[value])
    outdated = (*_outdated_fields(server, model, pending), *_empty_fields(server, pending))
    changes = {name: getattr(model, name) for name in outdated if name not in protected}
    # The bundled words describe neither a supplier's product nor bays that the seller entered.
    if server.class_id or changes.get("bays", server.bays) != model.bays:
        changes = {name: value for name, value in changes.items() if name not in _WORDING_FIELDS}
    corrected = Platform.model_validate(dict(server) | changes)
    return corrected.model_copy(update={"estimated": _corrected_estimates(corrected, model, earlier_estimates)})


def _outdated_fields(server: Platform, model: Platform, pending: Sequence[Correction]) -> Iterator[str]:
    """Yield the fields whose value is one that the bundled server had before."""
    for correction in pending:
        for name, values in correction.earlier_values.get(model.id, {}).items():
            if name != "estimated" and any(_has_value(server, name, value) for value in values):
                yield name


def _has_value(server: Platform, name: str, stored_value: Any) -> bool:
    earlier = Platform.model_validate(dict(server) | {name: stored_value})
    return bool(getattr(earlier, name) == getattr(server, name))


def _empty_fields(part: Part, pending: Sequence[Correction]) -> Iterator[str]:
    """Yield the empty fields for which the bundled part has gained a value."""
    for correction in pending:
        for name, part_ids in correction.new_values.items():
            # Nothing says that the seller's product has the ports of its class.
            if name == "onboard_ports" and part.generic and part.sold_as:
                continue
            if part.id in part_ids and not getattr(part, name):
                yield name


def _earlier_estimates(model: Platform, pending: Sequence[Correction]) -> Sequence[ServerValue]:
    """Return the values that the bundled server marked as estimated in the catalogue's version."""
    for correction in pending:
        if "estimated" in correction.earlier_values.get(model.id, {}):
            estimates: Sequence[ServerValue] = correction.earlier_values[model.id]["estimated"][0]
            return estimates
    return model.estimated


def _corrected_estimates(server: Platform, model: Platform, earlier: Sequence[ServerValue]) -> tuple[ServerValue, ...]:
    """Return a server's estimates. Only a mark that the bundled server has gained or lost since then changes."""
    estimates = set(server.estimated)
    for value, names in SERVER_VALUE_FIELDS.items():
        is_as_bundled = all(getattr(server, name) == getattr(model, name) for name in names)
        if not is_as_bundled or set(names) & set(server.entered):
            continue
        if value in model.estimated and value not in earlier:
            estimates.add(value)
        elif value in earlier and value not in model.estimated:
            estimates.discard(value)
    return tuple(value for value in get_args(ServerValue) if value in estimates)


def _with_new_servers(catalogue: Catalogue, bundled: Catalogue, pending: Sequence[Correction]) -> Catalogue:
    """Add the servers that were bundled since the catalogue's version, and the processors that only these take."""
    new_ids = {server_id for correction in pending for server_id in correction.new_servers}
    servers = [server for server in bundled.platforms if server.id in new_ids and server.id not in catalogue.parts]
    if not servers:
        return catalogue
    families = {family for server in servers for family in server.cpu_families}
    # A further processor for one of the catalogue's own servers could change a design that names no manufacturer.
    families -= {family for server in catalogue.platforms for family in server.cpu_families}
    families -= {cpu.family for cpu in catalogue.cpus}
    cpus = [cpu for cpu in bundled.cpus if cpu.family in families and cpu.id not in catalogue.parts]

    def as_example(part: Part) -> Part:
        # Like the other example prices, it stays in its currency and is converted in an offer.
        currency = None if catalogue.currency == bundled.currency else bundled.currency
        price = part.price.model_copy(update={"indicative": True, "currency": currency})
        return part.model_copy(update={"price": price})

    return catalogue.replaced(
        {
            "platforms": (*catalogue.platforms, *map(as_example, servers)),
            "cpus": (*catalogue.cpus, *map(as_example, cpus)),
        }
    )
