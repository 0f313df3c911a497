"""Estimate of a bill's power, heat and rack height. The model is our own and accurate to within 20 %."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.bill_item import BillItem
from wizard.engine.calculation.ledger import Ledger
from wizard.model.parts.catalogue import Cpu, Platform
from wizard.model.results.bill import Power
from wizard.model.results.location import location_label
from wizard.model.values.text import Text

WALL_POWER_FORMULA = "ceil((tdp * cpu_share + board * board_share + parts) / efficiency)"


@dataclass(frozen=True, slots=True)
class PowerLoad:
    """Total power draw of the parts, before power supply losses [watts]."""

    tdp: Fraction
    board: Fraction
    typical: Fraction
    maximum: Fraction
    rack_units: int


def sum_power_load(items: Iterable[BillItem]) -> PowerLoad:
    """Add up the power draw and rack units of the parts in a bill."""
    tdp = board = typical = maximum = Fraction(0)
    units = 0
    for item in items:
        part = item.part
        quantity = item.quantity
        units += quantity * part.mounted_units
        if isinstance(part, Cpu):
            tdp += quantity * part.tdp_watts
        elif isinstance(part, Platform):
            board += part.board_watts * quantity
        elif part.typical_watts or part.maximum_watts:
            typical += part.typical_watts * quantity
            maximum += part.maximum_watts * quantity
    return PowerLoad(tdp, board, typical, maximum, units)


def estimate_power(items: Iterable[BillItem], ledger: Ledger) -> Power:
    """Return power at the wall, heat and rack units of everything in a bill.

    References
    ----------
    A planning model: a share of the processors' TDP and of the boards' draw, plus memory, drives, cards and switches,
    divided by the power supply efficiency. The vendor's own tool gives binding values.
    """
    return _record_power(sum_power_load(items), ledger, "power", lambda title: title)


def estimate_location_power(items: Iterable[BillItem], name: str, number: int, ledger: Ledger) -> Power:
    """Return power at the wall, heat and rack units of the items at one of several locations."""
    load = sum_power_load(items)
    text = Text("{site}: {text}", site=location_label(name))
    if not (load.tdp or load.board or load.maximum or load.rack_units):
        return Power(typical_watts=0, maximum_watts=0, heat_btu_per_hour=0, rack_units=0)
    return _record_power(load, ledger, f"power.sites.{number}", lambda title: text.filled(text=title))


def record_draw(load: PowerLoad, ledger: Ledger, key: str, *titles: Text) -> tuple[int, int]:
    """Record and return the typical and the maximum power at the wall [watts], each under its title."""
    typical_title, maximum_title = titles
    inputs = {"tdp": (load.tdp, "watts"), "board": (load.board, "watts")}
    typical = ledger.record_figure(
        f"{key}.typical_watts",
        typical_title,
        WALL_POWER_FORMULA,
        "watts",
        {**inputs, "parts": (load.typical, "watts")},
        cpu_share="power.cpu_typical",
        board_share="power.board_typical",
        efficiency="power.supply_efficiency",
    )
    maximum = ledger.record_figure(
        f"{key}.maximum_watts",
        maximum_title,
        WALL_POWER_FORMULA,
        "watts",
        {**inputs, "parts": (load.maximum, "watts")},
        cpu_share="power.cpu_maximum",
        board_share="power.board_maximum",
        efficiency="power.supply_efficiency",
    )
    return typical, maximum


def _record_power(load: PowerLoad, ledger: Ledger, key: str, title: Callable[[Text], Text]) -> Power:
    """Record and return the typical and maximum power [watts], the heat output [BTU/h] and the rack units."""
    typical_title = title(Text("Power draw, typical"))
    maximum_title = title(Text("Power draw, maximum"))
    typical, maximum = record_draw(load, ledger, key, typical_title, maximum_title)
    heat = ledger.record_figure(
        f"{key}.heat_btu_per_hour",
        title(Text("Heat output, maximum")),
        "ceil(maximum * btu)",
        "BTU/h",
        {"maximum": (maximum, "watts")},
        btu="power.btu_per_watt_hour",
    )
    units = {"units": (load.rack_units, "U")}
    rack_units = ledger.record_figure(f"{key}.rack_units", title(Text("Rack space")), "units", "U", units)
    return Power(typical, maximum, heat, rack_units)
