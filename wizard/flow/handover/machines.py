"""Name the machines of a design and assign their ports and addresses from its cabling."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Final

from wizard.engine.demand.answers import Answers
from wizard.flow.handover.addresses import GENERAL, Entries
from wizard.model.assessment import Design, NodeSet
from wizard.model.handover import Installation, Leg, Machine, Port, Role, Subnet
from wizard.model.names import PLACES, ROLES, joined
from wizard.model.text import Text

_OFFSITE: Final = "offsite/"
_WITNESS: Final = "witness/"
_ROLES: Final = {**ROLES, "manager": Text("{text}", text="Datacenter Manager")}


@dataclass(frozen=True, slots=True)
class _Seat:
    """Identifies a machine before it is named; ``number`` determines its addresses."""

    place: str
    device: str
    role: Role
    number: int
    bought: NodeSet | None

    @property
    def key(self) -> str:
        return f"{self.place}{self.device}"


class Machines:
    """Names the machines of a design. A location has one set of subnets; a stretch cluster is one location."""

    def __init__(self, design: Design, answers: Answers, changes: Mapping[str, str]) -> None:
        self._design, self._answers = design, answers
        places: dict[str, Text | None] = {"": None}
        if design.per_site:
            places = {self._place(site.name): Text("{text}", text=site.name) for site in answers.sites}
        if any(place == _OFFSITE for place, _ in self._backups()):
            places[_OFFSITE] = PLACES["site"]
        if design.quorum.tie_breaker and design.quorum.qdevice:
            places[_WITNESS] = Text("Third site")
        self.entries = Entries(changes, places)
        self._word = self.entries.value("name", GENERAL, Text("Name prefix"), "word", "pve")
        self._others: Counter[str] = Counter()
        self.all: list[Machine] = []

    def installations(self) -> list[Installation]:
        """Name all machines and return the clusters."""
        design = self._design
        found = [
            self._installation(one.design, one.site, f"-s{number}") for number, one in enumerate(design.per_site, 1)
        ] or [self._installation(design, None, "")]
        servers = list(self._backup_servers())
        home, voter = self._place(self._answers.headquarters.name), found[0].tie_breaker
        if voter is None and any(one.design.quorum.qdevice for one in found):
            bought = next((one for one in design.nodes if one.role == "qdevice"), None)
            carried = bought is None and self._answers.backup.qdevice and servers
            voter = servers[0] if carried else self._beside(home, "qdevice", "qdevice", bought, "qdevice")
        if design.per_site:
            self._beside(home, "manager", "manager", None, "pdm")
        return [replace(one, qdevice=voter) if one.design.quorum.qdevice else one for one in found]

    def _place(self, site: str | None) -> str:
        return f"site/{site}/" if self._design.per_site else ""

    def _backups(self) -> Iterator[tuple[str, NodeSet]]:
        design = self._design
        sites = {one.site for one in design.nodes if one.role == "compute"} - {None}
        for number, one in enumerate(one for one in design.nodes if one.role == "backup"):
            first = design.backup is not None and number < design.backup.side_by_side
            yield self._place(one.site) if first or one.site in sites else _OFFSITE, one

    def _backup_servers(self) -> Iterator[Machine]:
        servers = list(self._backups())
        for number, (place, bought) in enumerate(servers, 1):
            device = "backup" if len(servers) == 1 else f"backup-{number}"
            yield self._beside(place, device, "backup", bought, f"pbs{number}")

    def _installation(self, design: Design, site: str | None, mark: str) -> Installation:
        place = self._place(site)
        proposed = self._word[: 15 - len(mark)] + mark
        name = self.entries.name(f"{place}cluster.name", self.entries.at(place, Text("Cluster")), "word", proposed)
        sets = [one for one in design.nodes if one.role == "compute" for _ in range(one.count)]
        nodes = []
        for number, bought in enumerate(sets, 1):
            seat = _Seat(place, f"node-{number}", "compute", number, bought)
            rack = (number - 1) % design.racks + 1 if design.racks > 1 else None
            ports = _ports(seat.device, design)
            nodes.append(self._machine(seat, f"{name}-{number:02}", ports, self._legs(seat, ports, design), rack))
        tie_breaker = None
        if third := next((one for one in design.nodes if one.role == "tie-breaker"), None):
            seat = self._seat(_WITNESS if design.quorum.qdevice else place, "tie-breaker", "tie-breaker", third)
            ports = _ports(seat.device, design)
            tie_breaker = self._machine(seat, f"{name}-tie", ports, self._legs(seat, ports, design))
        return Installation(name, site, design, tuple(nodes), tie_breaker)

    def _seat(self, place: str, device: str, role: Role, bought: NodeSet | None) -> _Seat:
        self._others[place] -= 1
        return _Seat(place, device, role, self._others[place], bought)

    def _beside(self, place: str, device: str, role: Role, bought: NodeSet | None, ending: str) -> Machine:
        """Add a machine with one network: the backup network for a backup server if there is one, else production."""
        seat = self._seat(place, device, role, bought)
        designs = (self._design, *(one.design for one in self._design.per_site))
        ports = tuple(port for design in designs for port in _ports(device, design))
        network = "backup" if role == "backup" and f"{place}backup" in self.entries.subnets else "production"

        def legs() -> Iterator[Leg]:
            yield self._leg(seat, self.entries.subnet(place, network), ports, "active-backup" * (len(ports) > 1))

        return self._machine(seat, f"{self._word}-{ending}", ports, legs())

    def _machine(
        self, seat: _Seat, proposed: str, ports: tuple[Port, ...], legs: Iterator[Leg], rack: int | None = None
    ) -> Machine:
        name = self.entries.name(f"{seat.key}.name", self._title(seat), "name", proposed)
        ordered = tuple(
            sorted(legs, key=lambda leg: (leg.subnet.network != "management", leg.subnet.network != "production"))
        )
        gateway, bmc = self.entries.gateway(ordered[0].subnet), None
        if seat.role not in ("qdevice", "manager"):
            bmc = self._leg(seat, self.entries.subnet(seat.place, "bmc"), ())
            self.entries.gateway(bmc.subnet)
        site = None if seat.bought is None else seat.bought.site
        self.all.append(Machine(seat.device, name, seat.role, site, rack, seat.bought, ports, ordered, gateway, bmc))
        return self.all[-1]

    def _title(self, seat: _Seat) -> Text:
        number, role = seat.device.rpartition("-")[2], _ROLES[seat.role]
        return self.entries.at(
            seat.place, joined((role, Text("{text}", text=number)), " ") if number.isdigit() else role
        )

    def _leg(self, seat: _Seat, subnet: Subnet, ports: tuple[Port, ...], bond: str = "") -> Leg:
        return Leg(subnet, self.entries.address(seat.key, self._title(seat), subnet, seat.number), ports, bond)

    def _legs(self, seat: _Seat, ports: tuple[Port, ...], design: Design) -> Iterator[Leg]:
        for network in design.networks:
            name = network.name
            mine = tuple(one for one in ports if one.cable.network == name and one.name.startswith("nic"))
            if name == "ceph" and not mine:  # a tie-breaker's Ceph monitor
                yield self._leg(seat, self.entries.subnet("", name), ())
            elif name == "storage" and design.storage.layout == "iscsi":
                yield from self._paths(seat, mine)
            elif mine:
                switched = not mine[0].cable.end.device.startswith("node-")
                jumbo = name in ("ceph", "replication", "storage") and not design.quorum.tie_breaker
                subnet = self.entries.subnet(seat.place, name, switched=switched, jumbo=jumbo)
                bond = "active-backup" if len(mine) > 1 and (switched or name != "ceph") else ""
                if bond and seat.role == "compute":
                    usual = "802.3ad" if network.redundancy.render().startswith("LACP") else bond
                    bond = self.entries.value(f"{subnet.key}.bond", subnet.title, Text("Bond mode"), "bond", usual)
                yield self._leg(seat, subnet, mine, bond)

    def _paths(self, seat: _Seat, ports: tuple[Port, ...]) -> Iterator[Leg]:
        """Yield the two iSCSI paths. A switched path reaches both controllers, a direct one its own port."""
        for network, mine in (("storage-a", ports[::2]), ("storage-b", ports[1::2]))[: len(ports)]:
            switched = mine[0].cable.end.device != "array"
            subnet = self.entries.subnet(seat.place, network, switched=switched, jumbo=True)
            portals = []
            for number in (1, 2) if switched else (seat.number,):
                title = self.entries.at(seat.place, Text("Storage system, portal {n}", n=number))
                portals.append(self.entries.address(f"{seat.place}portal-{number}", title, subnet, -number))
            yield replace(self._leg(seat, subnet, mine, "active-backup" * (len(mine) > 1)), portals=tuple(portals))


def _ports(device: str, design: Design) -> tuple[Port, ...]:
    """Return a machine's cabled ports, numbered by card and port."""
    ends = [(end, run) for run in design.cabling for end in (run.start, run.end) if end.device == device and end.port]
    numbers: Counter[str] = Counter()
    ports = []
    for end, run in sorted(ends, key=lambda one: (one[0].card or 0, one[0].port)):
        kind = "hba" if run.network == "storage" and design.storage.layout in ("fc", "sas") else "nic"
        ports.append(Port(f"{kind}{numbers[kind]}", end.card, end.port, run))
        numbers[kind] += 1
    return tuple(ports)
