"""Apply the pinned port speeds and switch model to the networks that the search builds."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from wizard.engine.cluster.shape import Fabric, NetworkNeed, PortPin, Shape
from wizard.engine.network.installed_networks import NODE_STORAGE_NETWORKS
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Switch

_STORAGE_NETWORKS = (*NODE_STORAGE_NETWORKS, "storage")


def with_pinned_ports(shapes: Iterable[Shape], context: Context) -> Iterator[Shape]:
    """Yield the shapes with pins on their networks, except those whose new storage system has another speed."""
    pins = context.answers.pins
    if pins.vm_gbps is None and pins.storage_gbps is None and pins.switch is None:
        yield from shapes
        return
    for shape in shapes:
        storage = next((need for need in shape.networks if need.name in _STORAGE_NETWORKS), None)
        if storage is not None and storage.connector is not None and pins.storage_gbps not in (None, storage.gbps):
            continue
        pinned = {"production": _pin_production(shape.networks[0], storage, context)}
        if storage is not None:
            pinned[storage.name] = _pin_storage(storage, context)
        yield shape._replace(networks=tuple(pinned.get(need.name, need) for need in shape.networks))


def _pin_storage(need: NetworkNeed, context: Context) -> NetworkNeed:
    gbps = context.answers.pins.storage_gbps
    switch = context.answers.pins.switch
    if switch is None or need.fabric is not Fabric.PAIR:
        return _with_speed(need, gbps, context)
    if not gbps:
        gbps = need.gbps if need.connector else _switch_gbps(context)
    return need._replace(pin=_switch_pin(need, gbps, switch, is_new=True))


def _pin_production(need: NetworkNeed, storage: NetworkNeed | None, context: Context) -> NetworkNeed:
    """Return the VM network. It may stay on fast enough existing switches if the storage uses the pinned ones."""
    answers = context.answers
    gbps = answers.pins.vm_gbps
    switch = answers.pins.switch
    if switch is None:
        return _with_speed(need, gbps, context)
    storage_has_switches = storage is not None and storage.fabric is Fabric.PAIR
    if storage_has_switches and (gbps or need.gbps) <= answers.switch_gbps:
        return need._replace(pin=_switch_pin(need, gbps, switch, is_new=answers.new_switches))
    pin = _switch_pin(need, gbps or _switch_gbps(context), switch, is_new=True)
    return need._replace(fabric=Fabric.PAIR, pin=pin)


def _switch_pin(need: NetworkNeed, gbps: int | None, switch: str, *, is_new: bool) -> PortPin:
    return PortPin(gbps, switch, new_switches=is_new, two_cards=need.pin.two_cards)


def _with_speed(need: NetworkNeed, gbps: int | None, context: Context) -> NetworkNeed:
    """Return a network with an exact speed, on new switches if the customer's are slower."""
    if gbps is None:
        return need
    outgrows_lan = need.fabric is Fabric.LAN and gbps > context.answers.switch_gbps
    return need._replace(fabric=Fabric.PAIR if outgrows_lan else need.fabric, pin=need.pin._replace(gbps=gbps))


def _switch_gbps(context: Context) -> int | None:
    switch = context.catalogue.parts[context.answers.pins.switch or ""]
    ports = switch.main_ports if isinstance(switch, Switch) else None
    return ports.gbps if ports is not None and ports.medium == "ethernet" else None


def with_any_switch(shape: Shape) -> Shape:
    """Return a shape that keeps its pinned speeds but accepts any switch model."""
    networks = tuple(need._replace(pin=need.pin._replace(switch=None)) for need in shape.networks)
    return shape._replace(networks=networks)
