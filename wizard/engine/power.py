"""Power, heat and height of what is bought: a model, marked as ours, to within a fifth."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.demand.ledger import Ledger
from wizard.model.assessment import BillLine, Power
from wizard.model.catalogue import Catalogue, Cpu, Platform
from wizard.model.text import Text

WALL = "ceil((tdp * cpu_share + board * board_share + parts) / efficiency)"


@dataclass(frozen=True, slots=True)
class Load:
    """Sums of the parts behind a power supply [watts]."""

    tdp: Fraction
    board: Fraction
    typical: Fraction
    maximum: Fraction
    rack_units: int


def load(lines: Iterable[BillLine], catalogue: Catalogue) -> Load:
    """Add up what the parts of a bill draw."""
    tdp = board = typical = maximum = Fraction(0)
    units = 0
    for line in lines:
        part, quantity = catalogue.parts[line.part], line.quantity
        units += quantity * part.rack_units
        if isinstance(part, Cpu):
            tdp += quantity * part.tdp_watts
        elif isinstance(part, Platform):
            board += quantity * part.board_watts
        else:
            typical += quantity * part.typical_watts
            maximum += quantity * part.maximum_watts
    return Load(tdp, board, typical, maximum, units)


def power(lines: Iterable[BillLine], catalogue: Catalogue, ledger: Ledger) -> Power:
    """Return power at the wall, heat and rack units of everything in a bill.

    References
    ----------
    A planning model: share of the processors' TDP and of the boards, plus memory, drives, cards and switches, over the
    efficiency of the supplies. The vendor's own tool gives binding values.
    """
    total = load(lines, catalogue)
    given = {"tdp": (total.tdp, "watts"), "board": (total.board, "watts")}
    typical = ledger.figure(
        "power.typical_watts",
        Text("Power draw, typical"),
        WALL,
        "watts",
        {**given, "parts": (total.typical, "watts")},
        cpu_share="power.cpu_typical",
        board_share="power.board_typical",
        efficiency="power.supply_efficiency",
    )
    maximum = ledger.figure(
        "power.maximum_watts",
        Text("Power draw, maximum"),
        WALL,
        "watts",
        {**given, "parts": (total.maximum, "watts")},
        cpu_share="power.cpu_maximum",
        board_share="power.board_maximum",
        efficiency="power.supply_efficiency",
    )
    heat = ledger.figure(
        "power.heat_btu_per_hour",
        Text("Heat output, maximum"),
        "ceil(maximum * btu)",
        "BTU/h",
        {"maximum": maximum},
        btu="power.btu_per_watt_hour",
    )
    height = ledger.figure("power.rack_units", Text("Rack space"), "units", "U", {"units": (total.rack_units, "U")})
    return Power(typical, maximum, heat, height)
