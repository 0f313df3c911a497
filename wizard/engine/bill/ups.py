"""Size a UPS for each location from its power draw and the time that an orderly shutdown takes.

Like a server's accessories, a UPS follows from the hardware and is not part of a configuration.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction

from wizard.engine.bill.power import record_draw, sum_power_load
from wizard.engine.bill.ups_load import KeptLoad, Place, cluster_places, kept_loads
from wizard.engine.bill_item import BillItem
from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.cluster_requests import answers_for, match_requests, plan_clusters
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import PRODUCT_CLASS_PATTERN, BatteryPack, Ups
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.topology import Topology
from wizard.model.parts.ups import UPS_HEADING, UPS_ON_REQUEST, LocationUps, UpsUnits
from wizard.model.results.findings import Finding
from wizard.model.results.location import at_locations
from wizard.model.values.judgement import Level
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import MINUTES_PER_HOUR, ceil_div

_BUILT_IN = "min(at_full_load + (at_half_load - at_full_load) * (rated / load - 1), at_half_load * rated / (2 * load))"
_RUNTIME = Formula(f"floor(min({_BUILT_IN}, longest_runtime))")
_EXTENDED_RUNTIME = Formula(f"floor(min({_BUILT_IN} + packs * pack_energy * hour / load, longest_runtime))")
_WATTS = Formula("max(maximum_draw, ceil(typical_draw * load_reserve / load_limit))")
_VA = Formula("ceil(output / power_factor)")
_MINUTES = Formula("max(minimum, round((on_battery + node_vms / vms_per_minute + node_shutdown) / aged_battery))")
_KEPT_TYPICAL = Formula("equipment + stated_draw + unknown_sockets * socket_draw")
_KEPT_MAXIMUM = Formula("equipment + ceil((stated_draw + unknown_sockets * socket_draw) * peak)")
_PURPOSE = Text("Rating and runtime are estimates")
_NEUTRAL_PACK = Text("External battery pack for the UPS")


@dataclass(frozen=True, slots=True)
class UpsNeed:
    """The load of a location, and what its UPS must provide."""

    typical_watts: int
    maximum_watts: int
    watts: int
    va: int
    minutes: int


@dataclass
class UpsPlan:
    """The UPS of each location that draws power, with its bill items and findings."""

    by_place: dict[Place, LocationUps] = field(default_factory=dict)
    items: dict[Place, list[BillItem]] = field(default_factory=dict)
    findings: list[Finding] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class UpsLedger:
    """Records the calculations of one location; ``location`` is None if the design has no other."""

    ledger: Ledger
    key: str
    location: str | None = None

    def title(self, text: Text) -> Text:
        """Return a title with the location that it applies to."""
        return text if self.location is None else at_locations([self.location], text)

    def record(self, name: str, title: Text, formula: BoundFormula, unit: str) -> int:
        """Evaluate and record one figure."""
        figure: int = self.ledger.record_amount(f"{self.key}.{name}", self.title(title), formula, unit)
        return figure


def runtime_formula(units: UpsUnits, watts: int) -> BoundFormula:
    """Return the runtime of some units with new batteries, which share a load equally [minutes].

    References
    ----------
    Data sheets state the runtime at half and at full load. Between them, it is interpolated over the reciprocal of
    the load. Below half load, the battery is taken to deliver no more energy than at half load. Each battery pack adds
    its energy.
    """
    model = units.part
    given: dict[str, tuple[int | Fraction, str]] = {
        "at_full_load": (model.full_load_minutes, "minutes"),
        "at_half_load": (model.half_load_minutes, "minutes"),
        "rated": (model.watts, "watts"),
        "load": (ceil_div(watts, units.sharing), "watts"),
    }
    if units.battery is None:
        return BoundFormula(_RUNTIME, given, longest_runtime="ups.longest_runtime")
    given["packs"] = units.batteries, ""
    given["pack_energy"] = units.battery.watt_hours, "Wh"
    given["hour"] = MINUTES_PER_HOUR, "minutes"
    return BoundFormula(_EXTENDED_RUNTIME, given, longest_runtime="ups.longest_runtime")


def record_need(typical: int, maximum: int, vms_per_node: int, ledger: UpsLedger) -> UpsNeed:
    """Return the rating [watts, VA] and the runtime [minutes] that a typical and a maximum load [watts] require."""
    draws = {"maximum_draw": (maximum, "watts"), "typical_draw": (typical, "watts")}
    formula = BoundFormula(_WATTS, draws, load_reserve="ups.growth", load_limit="ups.load_limit")
    watts = ledger.record("watts_needed", Text("Required UPS output"), formula, "watts")
    formula = BoundFormula(_VA, {"output": (watts, "watts")}, power_factor="ups.power_factor")
    va = ledger.record("va_needed", Text("Required UPS rating"), formula, "VA")
    formula = BoundFormula(
        _MINUTES,
        {"node_vms": (vms_per_node, "guests")},
        minimum="ups.minimum_runtime",
        on_battery="ups.wait",
        vms_per_minute="ups.vms_per_minute",
        node_shutdown="ups.node_shutdown",
        aged_battery="ups.aged_battery",
    )
    minutes = ledger.record("minutes_needed", Text("UPS runtime for an orderly shutdown"), formula, "minutes")
    return UpsNeed(typical, maximum, watts, va, minutes)


def is_sufficient(units: UpsUnits, need: UpsNeed, context: Context) -> bool:
    """Return whether some units carry a load for long enough."""
    if units.sharing * units.part.watts < need.watts or units.sharing * units.part.va < need.va:
        return False
    return bool(runtime_formula(units, need.typical_watts).value(context.rules) >= need.minutes)


def cheapest_ups(need: UpsNeed, context: Context) -> UpsUnits | None:
    """Return a sufficient set of the chosen model, or else the one with the fewest units.

    Among those, the vendor's own comes first, and then the cheapest.
    """

    def rank(units: UpsUnits) -> tuple[int, bool, bool, int, str]:
        is_own = units.part.price.is_in_range
        has_own_packs = is_own and (units.battery is None or units.battery.price.is_own)
        cents = units.part.cents
        if units.battery is not None:
            cents += units.batteries * units.battery.cents
        return units.sharing, not is_own, not has_own_packs, cents, units.part.id

    candidates: list[UpsUnits] = []
    for model in context.catalogue.ups:
        if model.available:
            candidates += _smallest_sets(model, need, context)
    chosen = [units for units in candidates if units.part.id == context.answers.ups_model]
    return min(chosen or candidates, key=rank, default=None)


def _smallest_sets(model: Ups, need: UpsNeed, context: Context) -> Iterator[UpsUnits]:
    """Yield the sufficient sets of the fewest units of a model: without packs, or with the fewest of each kind."""
    packs = [pack for pack in context.catalogue.battery_packs if pack.available and pack.fits(model)]
    by_power = max(1, ceil_div(need.watts, model.watts), ceil_div(need.va, model.va))
    for sharing in range(by_power, context.rules.whole("ups.most_sharing") + 1):
        plain = UpsUnits.model_construct(location="", part=model, count=sharing, sharing=sharing)
        if is_sufficient(plain, need, context):
            yield plain
            return
        extended = list[UpsUnits]()
        for pack in packs:
            for batteries in range(1, pack.most_per_ups + 1):
                units = plain.model_copy(update={"battery": pack, "batteries": batteries})
                if is_sufficient(units, need, context):
                    extended.append(units)
                    break
        if extended:
            yield from extended
            return


def plan_ups(
    configuration: Configuration, bought: Mapping[Place, Sequence[BillItem]], context: Context, ledger: Ledger
) -> UpsPlan:
    """Return the UPS of each location, given the items that are bought for it or for one of its branches."""
    plan = UpsPlan()
    kept = kept_loads(configuration, context)
    vms_per_node = _vms_per_node(configuration, context)
    sold = {(units.location, units.branches): units for units in context.sold_ups}
    sets_rule = "ups.units.performance" if context.answers.standard == "performance" else "ups.units"
    sets = context.rules.whole(sets_rule)
    for number, (place, items) in enumerate(bought.items()):
        name, branches = place
        local = UpsLedger(ledger, f"ups.{number}", name if len(bought) > 1 else None)
        load = _record_load(items, kept[place], local)
        if load is None:
            continue
        typical, maximum = load
        need = record_need(typical, maximum, vms_per_node.get(place, 0), local)
        units = sold.get(place)
        if units is None:
            chosen = cheapest_ups(need, context) or UpsUnits(location=name, part=_ups_on_request(need))
            units = UpsUnits(
                location=name,
                branches=branches,
                part=chosen.part.specification,
                count=sets * chosen.sharing,
                sharing=chosen.sharing,
                battery=_battery_specification(chosen),
                batteries=chosen.batteries,
            )
        plan.by_place[place] = _describe_ups(units, need, context, local)
        plan.items[place] = list(_bill_items(units, need))
        findings = _check_location(units, need, kept[place], context)
        plan.findings += (replace(finding, text=local.title(finding.text)) for finding in findings)
    return plan


def _battery_specification(units: UpsUnits) -> BatteryPack | None:
    """Return the pack of some units. Beside a real UPS, an example does not name the product that it is modelled on."""
    if units.battery is None:
        return None
    pack = units.battery.specification
    is_real_ups = bool(units.part.sold_as) or not units.part.generic
    if is_real_ups and not pack.sold_as and PRODUCT_CLASS_PATTERN.search(pack.name):
        return pack.model_copy(update={"name": _NEUTRAL_PACK.render(ENGLISH)})
    return pack


def _vms_per_node(configuration: Configuration, context: Context) -> dict[Place, int]:
    """Return today's VMs per node at each location with nodes; a standby site counts those that it takes over."""
    answers = answers_for(configuration, context.answers)
    is_fleet = configuration.topology is Topology.FLEET
    requests = match_requests(configuration, plan_clusters(answers, context.rules, is_fleet=is_fleet))
    vms_per_node = {}
    for cluster, request in zip(configuration.clusters, requests, strict=True):
        for place in cluster_places(cluster, context):
            vms_per_node[place] = ceil_div(request.answers.guests.guest_count, cluster.nodes)
    return vms_per_node


def _record_load(items: Sequence[BillItem], kept: KeptLoad, ledger: UpsLedger) -> tuple[int, int] | None:
    """Return the typical and maximum load of a location [watts]; None if nothing there draws power."""
    load = sum_power_load((*items, *kept.items))
    has_servers = kept.stated_watts or kept.unknown_servers
    if not (load.tdp or load.board or load.typical or has_servers):
        return None
    typical_title = Text("Typical UPS load")
    maximum_title = Text("Maximum UPS load")
    if not has_servers:
        return record_draw(load, ledger.ledger, ledger.key, ledger.title(typical_title), ledger.title(maximum_title))
    typical, maximum = record_draw(
        load,
        ledger.ledger,
        f"{ledger.key}.equipment",
        ledger.title(Text("Typical UPS load without existing servers")),
        ledger.title(Text("Maximum UPS load without existing servers")),
    )
    servers = {"stated_draw": (kept.stated_watts, "watts"), "unknown_sockets": (kept.unknown_sockets, "")}
    rules = {"socket_draw": "ups.socket_watts"}
    with_typical = BoundFormula(_KEPT_TYPICAL, {"equipment": (typical, "watts"), **servers}, **rules)
    with_maximum = BoundFormula(_KEPT_MAXIMUM, {"equipment": (maximum, "watts"), **servers}, peak="ups.peak", **rules)
    return (
        ledger.record("typical_watts", typical_title, with_typical, "watts"),
        ledger.record("maximum_watts", maximum_title, with_maximum, "watts"),
    )


def _ups_on_request(need: UpsNeed) -> Ups:
    minutes = Fraction(int(need.minutes))
    return Ups(
        id=UPS_ON_REQUEST,
        vendor="generic",
        name="UPS",
        va=int(need.va),
        watts=int(need.watts),
        half_load_minutes=minutes,
        full_load_minutes=minutes,
    )


def _describe_ups(units: UpsUnits, need: UpsNeed, context: Context, ledger: UpsLedger) -> LocationUps:
    runtime = need.minutes
    if units.part.id != UPS_ON_REQUEST:
        formula = runtime_formula(units, need.typical_watts)
        runtime = ledger.record("runtime_minutes", Text("Estimated UPS runtime"), formula, "minutes")
    return LocationUps(
        units=units,
        typical_watts=need.typical_watts,
        maximum_watts=need.maximum_watts,
        watts_needed=need.watts,
        va_needed=need.va,
        wait_minutes=context.rules.whole("ups.wait"),
        minutes_needed=need.minutes,
        runtime_minutes=runtime,
        needs_fixed_wiring=units.part.va > context.rules("ups.largest_plugged"),
    )


def _bill_items(units: UpsUnits, need: UpsNeed) -> Iterator[BillItem]:
    quantity = units.count * units.branches
    place = units.location
    item = BillItem(UPS_HEADING, units.part, quantity, _PURPOSE, location=place, location_count=units.branches)
    if units.part.id == UPS_ON_REQUEST:
        # The figures are in the purpose, so that unequal locations get separate lines and prices.
        purpose = Text("An estimated {watts} W and {va} VA, for {minutes:minute|minutes} at a load of {load} W")
        purpose = purpose.filled(watts=need.watts, va=need.va, minutes=need.minutes, load=need.typical_watts)
        item = item._replace(purpose=purpose, text=Text("UPS with network card"))
    yield item
    if units.battery is not None:
        purpose = Text("Extends the runtime of the UPS for an orderly shutdown")
        yield item._replace(part=units.battery, quantity=quantity * units.batteries, purpose=purpose)


def _check_location(units: UpsUnits, need: UpsNeed, kept: KeptLoad, context: Context) -> Iterator[Finding]:
    model = units.part
    figures = {"watts": need.watts, "minutes": need.minutes, "load": need.typical_watts}
    if model.id == UPS_ON_REQUEST and not context.catalogue.ups:
        text = Text("The UPS is priced on request: the catalogue has no priced UPS. Add one, or enter a price.")
        yield context.seller_warning("ups.load_limit/no-models", text)
    elif model.id == UPS_ON_REQUEST:
        text = Text(
            "The UPS is priced on request: no model in the catalogue is rated for {watts} W and lasts "
            "{minutes:minute|minutes} at {load} W. Add a larger one or battery packs, or enter a price."
        )
        yield context.seller_warning("ups.load_limit", text.filled(**figures))
    elif not is_sufficient(units, need, context):
        text = Text("The UPS as sent is too small: it needs {watts} W, and {minutes:minute|minutes} at {load} W.")
        yield context.finding(Level.WARNING, "ups.load_limit/as-sent", text.filled(**figures))
    if kept.unknown_servers:
        text = Text(
            "The power draw of {n:existing server|existing servers} is unknown, so the UPS is sized for {watts} W per "
            "processor. Measure it before ordering.",
            n=kept.unknown_servers,
            watts=context.rules.whole("ups.socket_watts"),
        )
        yield context.finding(Level.WARNING, "ups.socket_watts", text)


def check_missing_ups(context: Context) -> Iterator[Finding]:
    """Yield advice if the project neither has nor requests a UPS."""
    if context.answers.ups == "missing":
        text = Text("No UPS is planned: a power cut stops all machines without an orderly shutdown.")
        if not context.catalogue.ups:
            text = Text("{finding} The catalogue has no priced UPS to offer as an extra.", finding=text)
        yield context.finding(Level.ADVICE, "ups.units", text)
