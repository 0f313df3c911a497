"""The UPS that a price list row describes: its own rating, and the rest from the nearest example."""

from __future__ import annotations

from fractions import Fraction
from typing import Any, Final

from wizard.model.parts.catalogue import Catalogue, Ups
from wizard.prices.reading.licences_and_ups import describe_ups

_MAX_RATING_FACTOR: Final = 2
"""A UPS beyond this multiple of the largest example supplies a whole room, and shares no data with it."""


def nearest_ups(description: str, classes: Catalogue) -> Ups | None:
    """Return the class with the nearest rating, and then with the same technology. A desktop UPS has none."""
    described = describe_ups(description)
    ratings = [model.va for model in classes.ups]
    if described is None or not ratings or not min(ratings) <= described.va <= _MAX_RATING_FACTOR * max(ratings):
        return None

    def distance(model: Ups) -> tuple[Fraction, bool]:
        ratio = Fraction(described.va, model.va)
        is_online = "online" in model.name
        return max(ratio, 1 / ratio), is_online != described.is_online

    return min(classes.ups, key=distance)


def stated_ups_fields(model: Ups, description: str) -> dict[str, Any]:
    """Return the fields in which a described UPS differs from a model, and which of them are assumed."""
    described = describe_ups(description)
    if described is None:
        return {}
    fields: dict[str, Any] = {"va": described.va, "watts": described.watts, "rack_units": described.rack_units}
    assumed = [name for name, value in fields.items() if value is None]
    if described.watts is None:
        fields["watts"] = max(1, model.watts * described.va // model.va)
    if described.rack_units is None:
        fields["rack_units"] = model.rack_units
    return fields | {"assumed": (*assumed, "half_load_minutes", "full_load_minutes")}
