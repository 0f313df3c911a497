"""The UPS of a design in words, as the window, the offer, the workbook and the runbook show it."""

from __future__ import annotations

from wizard.model.parts.ups import LocationUps
from wizard.model.results.design import Design
from wizard.model.results.location import Location
from wizard.model.values.text import Text


def locations_with_ups(design: Design) -> list[tuple[Location, LocationUps]]:
    """Return each location that has a UPS, with that UPS."""
    return [(location, location.ups) for location in design.locations if location.ups is not None]


def describe_power_cut(design: Design) -> Text | None:
    """Return what happens in a power cut, with the shortest runtime of all locations; None without a UPS."""
    if not (supplies := [ups for _, ups in locations_with_ups(design)]):
        return None
    return Text(
        "Work goes on for {wait:minute|minutes}. Then the servers shut down in good order, before the UPS is "
        "empty after an estimated {runtime:minute|minutes}.",
        wait=min(ups.wait_minutes for ups in supplies),
        runtime=min(ups.runtime_minutes for ups in supplies),
    )


def describe_connection(ups: LocationUps) -> Text:
    """Return the power and network connections that the UPS units of a location need."""
    circuit = Text("fixed wiring by an electrician") if ups.needs_fixed_wiring else Text("a socket on its own circuit")
    text = Text("{n} × {va} VA, each with {circuit} and a network port")
    if ups.units.count == 1:
        text = Text("{va} VA, with {circuit} and a network port")
    return text.filled(n=ups.units.count, va=ups.units.part.va, circuit=circuit)


def describe_units(ups: LocationUps) -> Text:
    """Return the units of a location with their battery packs."""
    text = Text("{n} × {va} VA", n=ups.units.count, va=ups.units.part.va)
    if not ups.units.batteries:
        return text
    return Text("{units} and {n:battery pack|battery packs}", units=text, n=ups.units.count * ups.units.batteries)
