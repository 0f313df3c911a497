"""Estimate of a bill's power, heat and rack height. The model is our own and accurate to within 20 %."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import partial
from itertools import cycle, islice

from wizard.engine.bill_item import BillItem
from wizard.engine.demand.ledger import Ledger
from wizard.model.bought import ConfigurationPath, Power, SitePower
from wizard.model.catalogue import Cpu, Platform
from wizard.model.design import Design
from wizard.model.rulebook import Rulebook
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
    draw = _record_draw(total, ledger, "power", lambda title: title)
    height = ledger.record_figure(
        "power.rack_units", Text("Rack space"), "units", "U", {"units": (total.rack_units, "U")}
    )
    return Power(*draw, height)


def with_site_power(design: Design, rules: Rulebook) -> Design:
    """Return the design of one cluster with the power at each site, if it has machines at several."""
    items: dict[str | None, list[BillItem]] = {nodes.site: [] for nodes in design.nodes}
    if len(items) <= 1:
        return design
    parts, ledger, sites = design.configuration.parts(), Ledger(rules), []
    for line in design.bill:
        for source in line.sources:
            units = islice(cycle(_sites_of(source.path, design)), source.machines * source.count)
            for site, quantity in Counter(units).items():
                items[site].append(BillItem(line.group, parts[line.part], quantity, line.because))
                items[site] += (
                    BillItem(line.group, parts[row.part], quantity * row.count * row.pieces, line.because)
                    for row in getattr(parts[line.part], "contents", ())
                    if row.part in parts
                )
    for number, (site, own) in enumerate(items.items()):
        if own:
            title = partial(_title_at_site, site)
            sites.append(SitePower(site, *_record_draw(sum_power_load(own), ledger, f"power.sites.{number}", title)))
    power = replace(design.power, sites=tuple(sites))
    return replace(design, power=power, calculations=(*design.calculations, *ledger.calculations))


def _title_at_site(site: str | None, title: Text) -> Text:
    return Text("{site}: {text}", site=site or Text("Shared machines"), text=title)


def _sites_of(path: ConfigurationPath, design: Design) -> list[str | None]:
    """Return the sites that receive the units of a component in turn."""

    def sites(role: str) -> list[str | None]:
        return [nodes.site for nodes in design.nodes if nodes.role == role]

    data_sites = list(dict.fromkeys(sites("compute")))
    match path:
        case ("clusters", _, "groups", int(index), *_) if len(data_sites) > 1:
            return [design.configuration.clusters[0].groups[index].site]
        case ("clusters", _, "tie_breaker", *_):
            return sites("tie-breaker")
        case ("clusters", *_):
            return data_sites
        case ("backup", "servers", *_):
            return [nodes.site for nodes in design.nodes if nodes.role == "backup" and not nodes.owned] or sites(
                "backup"
            )
        case ("backup", *_):
            return sites("backup")[:1]
    return sites("qdevice") or data_sites[:1]


def _record_draw(load: PowerLoad, ledger: Ledger, key: str, title: Callable[[Text], Text]) -> tuple[int, int, int]:
    """Record and return the typical and maximum power [watts] and the heat output [BTU/h]."""
    inputs = {"tdp": (load.tdp, "watts"), "board": (load.board, "watts")}
    typical = ledger.record_figure(
        f"{key}.typical_watts",
        title(Text("Power draw, typical")),
        WALL_POWER_FORMULA,
        "watts",
        {**inputs, "parts": (load.typical, "watts")},
        cpu_share="power.cpu_typical",
        board_share="power.board_typical",
        efficiency="power.supply_efficiency",
    )
    maximum = ledger.record_figure(
        f"{key}.maximum_watts",
        title(Text("Power draw, maximum")),
        WALL_POWER_FORMULA,
        "watts",
        {**inputs, "parts": (load.maximum, "watts")},
        cpu_share="power.cpu_maximum",
        board_share="power.board_maximum",
        efficiency="power.supply_efficiency",
    )
    heat = ledger.record_figure(
        f"{key}.heat_btu_per_hour",
        title(Text("Heat output, maximum")),
        "ceil(maximum * btu)",
        "BTU/h",
        {"maximum": maximum},
        btu="power.btu_per_watt_hour",
    )
    return typical, maximum, heat
