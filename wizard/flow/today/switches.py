"""The speed of the customer's switches as a priced choice, and what each speed means for the design."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal
from fractions import Fraction
from typing import Final

from wizard.flow.results.outcome import count_new_switches
from wizard.model.labels.field_table import FIELDS
from wizard.model.parts.catalogue import Adapter, Cable
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.results.ports import SLOW_VM_NETWORK_KEYS
from wizard.model.values.judgement import Level
from wizard.model.values.sentence import Sentence
from wizard.model.values.text import Text

SwitchSpeed = Fraction | int | None
"""The port speed in Gbit/s; None if it is unknown."""
SwitchPrices = Mapping[SwitchSpeed, PricedChange]

SPEED_PATH: Final = "existing.switch_gbps"
USUAL_SPEEDS: Final = (None, 1, 10, 25)
_NOTABLE_SHARE: Final = Decimal("0.01")
"""A surcharge of this share of the total is explained even before its speed is selected."""


def speed_label(speed: SwitchSpeed) -> Text:
    return Text("Unknown") if speed is None else Text("{gbps:number} Gbit/s", gbps=speed)


def speed_change(speed: SwitchSpeed) -> Change:
    """Return the change that states this speed for all sites."""
    return Change.of_answers(SPEED_PATH, FIELDS[SPEED_PATH].label, {SPEED_PATH: speed})


def price_speeds(pricer: ChangePricer) -> Iterator[SwitchPrices]:
    """Yield ever more prices. They include that of the project's own speed, which needs no sizing."""
    selected = pricer.project.existing.switch_gbps
    unchanged = Change.to(pricer.project, SPEED_PATH, FIELDS[SPEED_PATH].label)
    prices: SwitchPrices = {selected: pricer.price(unchanged)}
    for speed in USUAL_SPEEDS:
        if speed != selected:
            prices = {**prices, speed: pricer.price(speed_change(speed))}
            yield prices


def describe_selected_speed(speed: SwitchSpeed, design: Design, prices: SwitchPrices) -> Iterator[Sentence]:
    """Say what the project's speed means for its design, and why faster switches cost more if they do."""
    yield from _describe_switches(design)
    reasons = list(_surcharge_reasons(speed, prices))
    for other, change in prices.items():
        if (change.difference_net or 0) > _NOTABLE_SHARE * (change.total_before or 0):
            reasons += _surcharge_reasons(other, prices)
    if reasons:
        yield Sentence(reasons[0])


def describe_priced_speed(speed: SwitchSpeed, prices: SwitchPrices) -> list[Text]:
    """Say what selecting a speed would mean, or why it gives no design; nothing until it is priced."""
    change = prices.get(speed)
    if change is None:
        return []
    texts = [change.obstacle]
    if change.design is not None:
        texts += (sentence.text for sentence in _describe_switches(change.design))
    is_saving = (change.difference_net or 0) < 0
    if not is_saving:
        texts.append(next(_surcharge_reasons(speed, prices), None))
    return [text for text in texts if text is not None]


def _describe_switches(design: Design) -> Iterator[Sentence]:
    """Yield the most important fact about a design's switches, if there is one."""
    for finding in design.findings:
        for cause in finding.causes:
            if cause.level is Level.WARNING and cause.key in SLOW_VM_NETWORK_KEYS:
                yield Sentence(cause.text, is_warning=True)
                return
    speeds = [ports.gbps for location in design.locations for ports in location.switch_ports]
    if count := count_new_switches(design):
        yield Sentence(Text("The offer includes {n:new switch|new switches}.", n=count))
    elif speeds:
        yield Sentence(Text("The design needs free {gbps} Gbit/s ports on these switches.", gbps=max(speeds)))


def _surcharge_reasons(speed: SwitchSpeed, prices: SwitchPrices) -> Iterator[Text]:
    """Yield why a speed costs more than each slower one that is cheaper. An unknown speed counts as the slowest."""
    change = prices.get(speed)
    if speed is None or change is None or change.design is None:
        return
    slowest = min(filter(None, USUAL_SPEEDS))
    for other_speed, other in prices.items():
        if (other_speed or slowest) >= speed or other.design is None:
            continue
        surcharge = (change.total_net or 0) - (other.total_net or 0)
        # New switches are named anyway, and they explain the price.
        if surcharge <= 0 or count_new_switches(change.design) > count_new_switches(other.design):
            continue
        for_connections = _cards_and_cables_net(change.design) - _cards_and_cables_net(other.design)
        for_other_parts = surcharge - for_connections
        if for_connections >= for_other_parts:
            yield Text("Network cards and cables for faster switches cost more.")
        else:
            yield Text("Faster switches lead to a different server configuration, which costs more.")


def _cards_and_cables_net(design: Design) -> Decimal:
    parts = design.configuration.parts()
    return sum((line.net for line in design.bill if isinstance(parts.get(line.part), Adapter | Cable)), Decimal(0))
