"""Estimate of a bill's power, heat and rack height. The model is our own and accurate to within 20 %."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.bill_item import BillItem
from wizard.engine.demand.ledger import Ledger
from wizard.model.assessment import Power
from wizard.model.catalogue import Cpu, Platform
from wizard.model.text import Text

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
        part, quantity = item.part, item.quantity
        units += quantity * part.rack_units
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
    total = sum_power_load(items)
    inputs = {"tdp": (total.tdp, "watts"), "board": (total.board, "watts")}
    typical = ledger.record_figure(
        "power.typical_watts",
        Text("Power draw, typical"),
        WALL_POWER_FORMULA,
        "watts",
        {**inputs, "parts": (total.typical, "watts")},
        cpu_share="power.cpu_typical",
        board_share="power.board_typical",
        efficiency="power.supply_efficiency",
    )
    maximum = ledger.record_figure(
        "power.maximum_watts",
        Text("Power draw, maximum"),
        WALL_POWER_FORMULA,
        "watts",
        {**inputs, "parts": (total.maximum, "watts")},
        cpu_share="power.cpu_maximum",
        board_share="power.board_maximum",
        efficiency="power.supply_efficiency",
    )
    heat = ledger.record_figure(
        "power.heat_btu_per_hour",
        Text("Heat output, maximum"),
        "ceil(maximum * btu)",
        "BTU/h",
        {"maximum": maximum},
        btu="power.btu_per_watt_hour",
    )
    height = ledger.record_figure(
        "power.rack_units", Text("Rack space"), "units", "U", {"units": (total.rack_units, "U")}
    )
    return Power(typical, maximum, heat, height)
