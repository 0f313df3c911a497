"""The UPS of a location: its model, its load and how long it lasts."""

from __future__ import annotations

from dataclasses import dataclass
from operator import not_
from typing import Annotated, Final

from pydantic import Field

from wizard.model.parts.catalogue import BatteryPack, Ups
from wizard.model.values.input_model import InputModel, Name

UPS_HEADING: Final = "ups"
"""The bill heading."""
UPS_ON_REQUEST: Final = "ups-on-request"
"""The part ID of a UPS that has the required figures, because no model of the catalogue does."""


class UpsUnits(InputModel):
    """The UPS units of one location."""

    location: Name
    """Name of the site or room."""
    branches: Annotated[int, Field(ge=1, le=1000)] = 1
    """Number of identical branches, each of which has these units."""
    part: Ups
    """The model's specification, in the form of a catalogue entry."""
    count: Annotated[int, Field(ge=1, le=100)] = 1
    """Number of units."""
    sharing: Annotated[int, Field(ge=1, le=100)] = Field(default=1, exclude_if=lambda units: units == 1)
    """Number of units among which the load is divided. Any further ones are a second set for the same load."""
    battery: BatteryPack | None = Field(default=None, exclude_if=not_)
    """The specification of their external battery packs."""
    batteries: Annotated[int, Field(ge=0, le=100)] = Field(default=0, exclude_if=not_)
    """Number of battery packs on each unit."""


@dataclass(frozen=True, slots=True)
class LocationUps:
    """The UPS of one location. All figures are estimates."""

    units: UpsUnits
    typical_watts: int
    """The load, including the machines that the customer keeps."""
    maximum_watts: int
    watts_needed: int
    va_needed: int
    wait_minutes: int
    """Time on battery before the shutdown starts."""
    minutes_needed: int
    """Runtime for the wait and an orderly shutdown."""
    runtime_minutes: int
    """Runtime with new batteries at the typical load."""
    needs_fixed_wiring: bool
