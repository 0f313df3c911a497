"""The speed of the customer's switches as a priced choice, and what each speed means for the design."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal
from fractions import Fraction
from typing import Final, NamedTuple

from wizard.choices.configurator.manufacturer import following_servers
from wizard.flow.outcome import count_new_switches
from wizard.model.inputs.project import Project, TenGigabitConnector
from wizard.model.labels.field_table import FIELDS
from wizard.model.parts.catalogue import Adapter, Cable
from wizard.model.parts.port_types import TWO_CONNECTOR_GBPS
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.results.ports import OTHER_CONNECTOR_KEY, SLOW_VM_NETWORK_KEYS
from wizard.model.results.scenario import Scenario
from wizard.model.values.judgement import Level
from wizard.model.values.scales import round_to_whole
from wizard.model.values.sentence import Sentence
from wizard.model.values.text import Text
from wizard.project.stored_hardware import release_parts


class SwitchPorts(NamedTuple):
    """What the project says of the customer's switches."""

    gbps: Fraction | int | None
    """None if the speed is unknown."""
    connector: TenGigabitConnector | None = None

    @classmethod
    def of(cls, project: Project) -> SwitchPorts:
        return cls(project.existing.switch_gbps, project.existing.switch_connector)

    @property
    def label(self) -> Text:
        speed = Text("Unknown") if self.gbps is None else Text("{gbps:number} Gbit/s", gbps=self.gbps)
        if self.connector is None:
            return speed
        if self.gbps == TWO_CONNECTOR_GBPS:
            return Text("{name} {detail}", name=speed, detail=self.connector)
        return Text("{speed}, {connector} at 10 Gbit/s", speed=speed, connector=self.connector)

    def as_change(self) -> Change:
        """Return the change that states these ports for all sites."""
        answers = {SPEED_PATH: self.gbps, CONNECTOR_PATH: self.connector}
        return Change.of_answers(SPEED_PATH, FIELDS[SPEED_PATH].label, answers)


SwitchPrices = Mapping[SwitchPorts, PricedChange]

SPEED_PATH: Final = "existing.switch_gbps"
CONNECTOR_PATH: Final = "existing.switch_connector"
_SLOWEST_GBPS: Final = 1
USUAL_PORTS: Final = (
    SwitchPorts(None),
    SwitchPorts(_SLOWEST_GBPS),
    SwitchPorts(TWO_CONNECTOR_GBPS, "SFP+"),
    SwitchPorts(TWO_CONNECTOR_GBPS, "RJ45"),
    SwitchPorts(25),
)
_NOTABLE_SHARE: Final = Decimal("0.01")
"""A surcharge of this share of the total is explained even before its speed is selected."""


def own_switch_steps(pricer: ChangePricer) -> Iterator[list[Scenario]]:
    """Yield the steps that state fast ports, if new switches are sold only because the customer's are unknown."""
    design = pricer.assessment.chosen
    project = pricer.project
    is_unknown = project.existing.switch_gbps is None and not project.preferences.new_switches
    if design is None or not is_unknown or not count_new_switches(design):
        return
    text = Text("your own switches must have free ports of {ports}")
    fast = [ports for ports in USUAL_PORTS if (ports.gbps or 0) > _SLOWEST_GBPS and ports.connector != "RJ45"]
    yield [
        Scenario(SPEED_PATH, text.filled(ports=ports.label), {SPEED_PATH: ports.gbps, CONNECTOR_PATH: ports.connector})
        for ports in fast
    ]


def price_speeds(pricer: ChangePricer) -> Iterator[SwitchPrices]:
    """Yield ever more prices. They include that of the project's own ports, which need no sizing."""
    selected = SwitchPorts.of(pricer.project)
    unchanged = Change.to(pricer.project, SPEED_PATH, FIELDS[SPEED_PATH].label)
    prices: SwitchPrices = {selected: pricer.price(unchanged)}
    for ports in USUAL_PORTS:
        if ports != selected:
            prices = {**prices, ports: price_speed(pricer, ports)}
            yield prices


def describe_largest_saving(prices: SwitchPrices, currency: str) -> Text | None:
    """Name the speed that lowers the total most, once all are priced."""
    if len(prices) < len(USUAL_PORTS):
        return None
    savings = {ports: priced.difference_net or 0 for ports, priced in prices.items() if priced.design is not None}
    best = min(savings, key=lambda ports: savings[ports], default=None)
    if best is None or savings[best] >= 0:
        return None
    text = Text("With free ports of {ports}: −{net:number} {currency}")
    return text.filled(ports=best.label, net=round_to_whole(-savings[best]), currency=currency)


def price_speed(pricer: ChangePricer, ports: SwitchPorts) -> PricedChange:
    """Price a speed. Servers that were changed by hand are sized again, with those changes, if it is too slow."""
    change = ports.as_change()
    priced = pricer.price(change)
    offered = pricer.assessment.chosen
    if offered is None or not _has_slow_vm_network(priced):
        return priced
    servers = following_servers(pricer.project, None, offered)
    if not servers:
        return priced
    released = pricer.price(Change.to(release_parts(priced.project, servers), change.key, change.title))
    return priced if released.design is None or _has_slow_vm_network(released) else released


def _has_slow_vm_network(change: PricedChange) -> bool:
    findings = () if change.design is None else change.design.findings
    causes = (cause for finding in findings for cause in finding.causes)
    return any(cause.level is Level.WARNING and cause.key in SLOW_VM_NETWORK_KEYS for cause in causes)


def describe_selected_speed(ports: SwitchPorts, design: Design, prices: SwitchPrices) -> Iterator[Sentence]:
    """Say what the project's speed means for its design, and why faster switches cost more if they do."""
    yield from _describe_switches(design)
    if ports == SwitchPorts(TWO_CONNECTOR_GBPS):
        yield Sentence(Text("SFP+ is assumed until you choose the connector."))
    reasons = list(_surcharge_reasons(ports, prices))
    for other, change in prices.items():
        if (change.difference_net or 0) > _NOTABLE_SHARE * (change.total_before or 0):
            reasons += _surcharge_reasons(other, prices)
    if reasons:
        yield Sentence(reasons[0])


def describe_priced_speed(ports: SwitchPorts, prices: SwitchPrices) -> list[Text]:
    """Say what selecting a speed would mean, or why it gives no design; nothing until it is priced."""
    change = prices.get(ports)
    if change is None:
        return []
    texts = [change.obstacle]
    if change.design is not None:
        texts += (sentence.text for sentence in _describe_switches(change.design))
    is_saving = (change.difference_net or 0) < 0
    if not is_saving:
        texts.append(next(_surcharge_reasons(ports, prices), None))
    return [text for text in texts if text is not None]


def _describe_switches(design: Design) -> Iterator[Sentence]:
    """Yield the most important fact about a design's switches, if there is one."""
    for finding in design.findings:
        for cause in finding.causes:
            if cause.level is Level.WARNING and cause.key in (*SLOW_VM_NETWORK_KEYS, OTHER_CONNECTOR_KEY):
                yield Sentence(cause.text, is_warning=True)
                return
    speeds = [ports.gbps for location in design.locations for ports in location.switch_ports]
    if count := count_new_switches(design):
        yield Sentence(Text("The offer includes {n:new switch|new switches}.", n=count))
    elif speeds:
        yield Sentence(Text("The design needs free {gbps} Gbit/s ports on these switches.", gbps=max(speeds)))


def _surcharge_reasons(ports: SwitchPorts, prices: SwitchPrices) -> Iterator[Text]:
    """Yield why a speed costs more than each slower one that is cheaper. An unknown speed counts as the slowest."""
    change = prices.get(ports)
    if ports.gbps is None or change is None or change.design is None:
        return
    with_sfp = prices.get(ports._replace(connector="SFP+"))
    if ports.connector == "RJ45" and with_sfp is not None and (change.total_net or 0) > (with_sfp.total_net or 0):
        yield Text("Copper ports need other cards than SFP+, which cost more here.")
    for other_ports, other in prices.items():
        if (other_ports.gbps or _SLOWEST_GBPS) >= ports.gbps or other.design is None:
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
