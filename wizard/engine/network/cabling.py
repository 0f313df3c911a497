"""Selection of the cheapest cards, switches and cables that give every network of a topology its ports."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations_with_replacement, product
from typing import NamedTuple, Self, get_args

from wizard.engine.demand.context import Context
from wizard.engine.network.switching import PortClass, Purchase, Racks, Stack, cable_for, covered
from wizard.engine.topologies.kind import Fabric, NetworkNeed, Shape
from wizard.model.catalogue import Adapter, Cable, Catalogue, Connector
from wizard.model.text import Text
from wizard.model.units import whole

BMC = "bmc"
"""Network of the remote management ports: one per mainboard, connected if there is a management switch."""
PEER = "peer"
"""Network of the cables between switches."""
UPLINK = "uplink"
"""Network of the cables from new switches to existing equipment."""


class _Slots(NamedTuple):
    """The slots that a set of cards occupies."""

    only_pcie: int
    only_ocp: int
    either: int
    """Number of all cards, including those limited to one slot type."""

    @classmethod
    def of(cls, cards: tuple[Adapter, ...]) -> Self:
        return cls(
            sum(card.slots == ("pcie",) for card in cards), sum(card.slots == ("ocp",) for card in cards), len(cards)
        )

    def within(self, other: _Slots) -> bool:
        """Return whether these cards fit wherever the other set does."""
        return self.only_pcie <= other.only_pcie and self.only_ocp <= other.only_ocp and self.either <= other.either


@dataclass(frozen=True, slots=True)
class Cards:
    """Network cards of one node. ``owners`` names each card's dedicated network, or is empty for that card."""

    adapters: tuple[Adapter, ...]
    owners: tuple[str, ...]
    cents: int
    lanes: int
    slots: _Slots

    def fit(self, pcie: int, ocp: int) -> bool:
        """Return whether the cards fit in these free slots."""
        return self.slots.within(_Slots(pcie, ocp, pcie + ocp))


@dataclass(frozen=True, slots=True)
class Cabling:
    """One way to build the networks of a shape.

    Parameters
    ----------
    ports
        The port type of each network.
    cards
        Cards of one node.
    stacks
        The switches of each site, by port type.
    cables
        Cables for the whole shape, by part.
    cents
        Price of cards for all nodes, switches and cables.
    """

    ports: tuple[tuple[NetworkNeed, PortClass], ...]
    cards: Cards
    stacks: tuple[Stack, ...]
    cables: tuple[Purchase, ...]
    cents: int

    @property
    def switches(self) -> tuple[Purchase, ...]:
        """Switches of all sites, by part and the networks they serve."""
        return tuple(stack.purchase for stack in self.stacks)

    def names(self, stack: Stack) -> tuple[str, ...]:
        """Return the names of a stack's switches: part id and a number that runs over all sites."""
        before = self.stacks[: self.stacks.index(stack)]
        first = 1 + sum(one.switches for one in before if one.switch.id == stack.switch.id)
        return tuple(f"{stack.switch.id}-{number}" for number in range(first, first + stack.switches))

    def stack_of(self, network: str) -> Stack | None:
        """Return the new switches of a network, if it has any."""
        return next((stack for stack in self.stacks if network in stack.networks), None)


class Wiring:
    """Finds and caches the cheapest cabling of a shape for any number of free slots.

    Parameters
    ----------
    shape
        Topology and node count.
    existing_gbps
        Speed of the existing switches.
    catalogue
        Parts.
    card_sets, racks
        The catalogue's cards and switches.
    """

    def __init__(
        self, shape: Shape, existing_gbps: int, catalogue: Catalogue, card_sets: CardSets, racks: Racks
    ) -> None:
        self._shape = shape
        self._existing_gbps = existing_gbps
        self._racks = racks
        self._options = [(ports, card_sets.sets(ports)) for ports in _assignments(shape, existing_gbps, catalogue)]
        self._bought: dict[int, _Bought | None] = {}
        self._known: dict[tuple[int, int], Cabling | None] = {}

    def cheapest(self, pcie: int, ocp: int) -> Cabling | None:
        """Return the cheapest cards, switches and cables for nodes with these free slots.

        Returns
        -------
        Cabling or None
            None if no cards fit into the slots, or no switch has enough ports.
        """
        if (pcie, ocp) not in self._known:
            self._known[pcie, ocp] = self._search(pcie, ocp)
        return self._known[pcie, ocp]

    def _search(self, pcie: int, ocp: int) -> Cabling | None:
        best: Cabling | None = None
        for number, (ports, sets) in enumerate(self._options):
            cards = next((one for one in sets if one.fit(pcie, ocp)), None)
            if cards is None or (best is not None and self._shape.nodes * cards.cents >= best.cents):
                continue
            if number not in self._bought:
                self._bought[number] = _buy(self._shape, ports, self._existing_gbps, self._racks)
            bought = self._bought[number]
            if bought is None:
                continue
            cents = self._shape.nodes * cards.cents + bought.cents
            if best is None or cents < best.cents:
                best = Cabling(ports, cards, bought.stacks, bought.cables, cents)
        return best


def cablings_with(sold: Cabling, shape: Shape, pcie: int, ocp: int, context: Context) -> Iterator[Cabling]:
    """Yield the cablings of a shape that fit these slots and reuse all sold cards and switches."""
    catalogue, existing = context.catalogue, whole(context.answers.switch_gbps)
    racks = Racks(catalogue, context.rules, sold.stacks)
    had = Counter(card.id for card in sold.cards.adapters)
    kinds = {kind for _, kind in sold.ports}
    for ports in _assignments(shape, existing, catalogue):
        bought = _buy(shape, ports, existing, racks) if kinds <= {kind for _, kind in ports} else None
        if bought is None or _switches(sold.stacks) - _switches(bought.stacks):
            continue
        for cards in _card_sets(_wanted(ports), pcie + ocp, catalogue.adapters):
            if cards.fit(pcie, ocp) and had <= Counter(card.id for card in cards.adapters):
                yield Cabling(ports, cards, bought.stacks, bought.cables, shape.nodes * cards.cents + bought.cents)


def _switches(stacks: tuple[Stack, ...]) -> Counter[str]:
    return Counter(stack.switch.id for stack in stacks for _ in range(stack.switches))


def _assignments(
    shape: Shape, existing_gbps: int, catalogue: Catalogue
) -> Iterator[tuple[tuple[NetworkNeed, PortClass], ...]]:
    """Yield every assignment of a sufficiently fast, compatible port type to each network."""
    choices = [_classes(need, existing_gbps, catalogue) for need in shape.networks]
    for chosen in product(*choices):
        yield tuple(zip(shape.networks, chosen, strict=True))


def _classes(need: NetworkNeed, existing_gbps: int, catalogue: Catalogue) -> list[PortClass]:
    found = set()
    for adapter in catalogue.adapters:
        ports = adapter.ports
        if ports.medium != need.medium or ports.gbps < need.gbps or need.connector not in (None, ports.connector):
            continue
        if _plugs(need, ports.connector, existing_gbps, catalogue, ports.gbps):
            found.add((ports.gbps, ports.connector))
    by_speed = sorted(found, key=lambda one: (one[0], get_args(Connector).index(one[1])))
    # At most twice the required speed can pay off, by sharing a card or a switch with another network.
    fastest = sorted({gbps for gbps, _ in by_speed})[:2]
    return [PortClass(gbps, connector) for gbps, connector in by_speed if gbps in fastest]


def _plugs(need: NetworkNeed, connector: str, existing_gbps: int, catalogue: Catalogue, gbps: int) -> bool:
    if need.servers and gbps != need.gbps:
        return False
    match need.fabric:
        case Fabric.LAN:
            # Copper ports negotiate down to the existing speed; a fast LAN is assumed to have the usual connector for
            # its speed.
            return connector in ("RJ45", need.connector) or gbps <= existing_gbps
        case Fabric.MANAGEMENT:
            return connector == "RJ45"
        case Fabric.PAIR:
            return covered(need, gbps, existing_gbps) or any(
                ports.connector == connector and ports.gbps == gbps
                for switch in catalogue.switches
                for ports in switch.ports
            )
    return True


@dataclass(frozen=True, slots=True)
class _Bought:
    """The switches and cables of a shape, which do not depend on the cards."""

    stacks: tuple[Stack, ...]
    cables: tuple[Purchase, ...]
    cents: int


def _buy(
    shape: Shape, ports: tuple[tuple[NetworkNeed, PortClass], ...], existing_gbps: int, racks: Racks
) -> _Bought | None:
    stacks = racks.stacks(shape, ports, existing_gbps)
    cables = None if stacks is None else _cables(shape, ports, stacks, racks)
    if stacks is None or cables is None:
        return None
    cents = sum(stack.switches * stack.switch.cents for stack in stacks) + sum(one.cents for one in cables)
    return _Bought(stacks, cables, cents)


class CardSets:
    """Cache of the card sets that provide a node's ports, which many shapes share."""

    def __init__(self, catalogue: Catalogue) -> None:
        self.adapters = catalogue.adapters
        self.slots = max((one.pcie_slots + one.ocp_slots for one in catalogue.platforms), default=0)
        self._known: dict[tuple[object, ...], tuple[Cards, ...]] = {}

    def sets(self, ports: tuple[tuple[NetworkNeed, PortClass], ...]) -> tuple[Cards, ...]:
        """Return the card sets that provide all ports: the cheapest, then those that fit where it does not."""
        wanted = _wanted(ports)
        # Not sorted: the cards follow the order of the ports, which must not depend on an earlier project.
        key = tuple((kind.gbps, kind.connector, owner, links) for (kind, owner), links in wanted.items())
        if key not in self._known:
            self._known[key] = tuple(self._search(wanted))
        return self._known[key]

    def _search(self, wanted: dict[tuple[PortClass, str], int]) -> Iterator[Cards]:
        kept: list[_Slots] = []
        for cards in sorted(_card_sets(wanted, self.slots, self.adapters), key=lambda one: one.cents):
            if not any(other.within(cards.slots) for other in kept):
                kept.append(cards.slots)
                yield cards


def _wanted(ports: tuple[tuple[NetworkNeed, PortClass], ...]) -> dict[tuple[PortClass, str], int]:
    """Return a node's port counts by port type and by network with dedicated cards."""
    wanted: dict[tuple[PortClass, str], int] = {}
    for need, kind in ports:
        owner = need.name if need.own_cards else ""
        wanted[kind, owner] = wanted.get((kind, owner), 0) + need.links
    return wanted


def _card_sets(wanted: dict[tuple[PortClass, str], int], slots: int, adapters: tuple[Adapter, ...]) -> Iterator[Cards]:
    groups = [list(_sets(kind, links, bool(owner), slots, adapters)) for (kind, owner), links in wanted.items()]
    for chosen in product(*groups):
        cards = tuple(card for group in chosen for card in group)
        owners = tuple(owner for (_, owner), group in zip(wanted, chosen, strict=True) for _ in group)
        yield Cards(cards, owners, sum(one.cents for one in cards), sum(one.lanes for one in cards), _Slots.of(cards))


def _sets(
    kind: PortClass, number: int, each_its_own: bool, slots: int, adapters: tuple[Adapter, ...]
) -> Iterator[tuple[Adapter, ...]]:
    """Yield card sets with ``port_count`` ports of a type; with ``card_per_port``, one card for each."""
    same = [
        adapter for adapter in adapters if (adapter.ports.gbps, adapter.ports.connector) == (kind.gbps, kind.connector)
    ]
    if each_its_own:
        yield from combinations_with_replacement(same, number)
        return
    for size in range(1, slots + 1):
        found = False
        for cards in combinations_with_replacement(same, size):
            if sum(card.ports.count for card in cards) >= number:
                found = True
                yield cards
        if found and size * min((card.ports.count for card in same), default=1) >= number:
            return


ACTIVE_BACKUP = Text("active-backup bond across both switches: LACP across both would require MLAG")


def redundancy(need: NetworkNeed, network: Cabling) -> Text:
    """Return how a network survives a lost cable or switch, with the switches that were chosen.

    References
    ----------
    IEEE 802.3ad: a bond over two switches needs both to act as one partner. Proxmox VE Administration Guide, Network
    Configuration, Linux Bond: where the switch supports LACP it is recommended, otherwise active-backup.
    """
    stack = network.stack_of(need.name)
    if need.fabric is Fabric.PAIR and not need.own_cards and stack is not None and not stack.bonds:
        return ACTIVE_BACKUP
    return need.redundancy


def _cables(
    shape: Shape, ports: tuple[tuple[NetworkNeed, PortClass], ...], bought: tuple[Stack, ...], racks: Racks
) -> tuple[Purchase, ...] | None:
    """Return the cables by part: for every port, for remote management, and between the switches."""
    counts: dict[str, dict[str, int]] = {}
    prices: dict[str, int] = {}
    for kind, network, number in _cable_needs(shape, ports, bought, racks):
        cable = racks.cable(kind)
        if cable is None:
            return None
        prices[cable.id] = cable.cents
        networks = counts.setdefault(cable.id, {})
        networks[network] = networks.get(network, 0) + number
    return tuple(
        Purchase(part, sum(networks.values()), tuple(networks), sum(networks.values()) * prices[part])
        for part, networks in counts.items()
    )


def _cable_needs(
    shape: Shape, ports: tuple[tuple[NetworkNeed, PortClass], ...], bought: tuple[Stack, ...], racks: Racks
) -> Iterator[tuple[PortClass, str, int]]:
    for need, kind in ports:
        ends = shape.nodes * need.links
        # A cable between two nodes uses a node port at both ends.
        yield kind, need.name, ends // 2 if need.fabric in (Fabric.DIRECT, Fabric.MESH) else ends
        if array_on_lan(need, bought):
            yield kind, need.name, need.links * racks.outside["array"]
    for stack in bought:
        if stack.fabric is Fabric.MANAGEMENT:
            yield stack.kind, BMC, shape.nodes
        if stack.peer is not None and stack.joints:
            yield stack.peer, PEER, stack.sites * stack.joints
        for place, number in stack.outside:
            yield stack.kind, outside_network(place), stack.switches * number


def array_on_lan(need: NetworkNeed, bought: tuple[Stack, ...]) -> bool:
    """Return whether a new storage system is reached over the customer's switches and needs cables to them."""
    switched = need.connector is not None and need.fabric is Fabric.PAIR and "array" in need.leads_to
    return switched and not any(need.name in stack.networks for stack in bought)


def outside_network(place: str) -> str:
    """Return the network of the cables from a new switch to ``target``: storage or uplink."""
    return "storage" if place in ("array", "pool") else UPLINK


def quorum_port(context: Context) -> PortClass:
    """Return the port type of the QDevice host, which reaches the nodes over the customer's network."""
    return PortClass(context.rules.whole("network.corosync_gbps"), "RJ45")


def quorum_cable(context: Context) -> Cable | None:
    """Return the cable for the QDevice host."""
    return cable_for(quorum_port(context), context.catalogue)
