"""Name the machines of a design and assign their ports and addresses from its cabling."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from wizard.engine.requirements.answers import Answers
from wizard.handover.installation.addresses import GENERAL_GROUP, AddressAllocator
from wizard.model.delivery.handover import (
    ClusterInstance,
    Installation,
    Machine,
    MachineRole,
    Port,
    RunningCluster,
    Subnet,
    SubnetInterface,
    cluster_instances,
)
from wizard.model.labels.names import ENDPOINT_LABELS, ROLE_LABELS, join_texts
from wizard.model.parts.configuration import ClusterConfiguration, unowned
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.bill import NodeSet
from wizard.model.results.cabling import CableRun
from wizard.model.results.design import Design, Network
from wizard.model.results.location import MAIN_SITE
from wizard.model.values.text import Text

_OFFSITE: Final = "offsite/"
_WITNESS: Final = "witness/"
_DATA_NETWORKS: Final = ("ceph", "replication", "storage")
_HBA_LAYOUTS: Final = ("fc", "sas")
_ROLE_TITLES: Final = {**ROLE_LABELS, "manager": Text("{text}", text="Datacenter Manager")}


@dataclass(frozen=True, slots=True)
class _MachineSlot:
    """Identifies a machine before it is named; ``number`` determines its addresses."""

    location: str
    device: str
    role: MachineRole
    number: int
    node_set: NodeSet | None
    group: NodeGroup | None = None
    running: bool = False
    site: str | None = None
    """The label of its branch, if there are several identical ones."""
    on_storage: bool = False

    @property
    def owned(self) -> bool:
        return self.node_set is not None and self.node_set.owned

    @property
    def key(self) -> str:
        return f"{self.location}{self.device}"


class MachinePlanner:
    """Names the machines of a design. Each site, cluster across sites and further cluster has its own subnets."""

    def __init__(self, design: Design, answers: Answers, overrides: Mapping[str, str]) -> None:
        self._design = design
        self._answers = answers
        self._instances = list(cluster_instances(design))
        self._first_rooms = {room: cluster.site for cluster in design.clusters for room in cluster.rooms}
        self.allocator = AddressAllocator(overrides, self._location_titles())
        self._name_prefix = self.allocator.resolve_value("name", GENERAL_GROUP, Text("Name prefix"), "word", "pve")
        self._non_node_numbers: Counter[str] = Counter()
        self.machines: list[Machine] = []

    def _location_titles(self) -> dict[str, Text | None]:
        """Return the locations in the order of their subnets. Further branches come last, so that they move none."""
        design = self._design
        answers = self._answers
        locations: dict[str, Text | None] = {"": None}
        if design.per_site:
            locations = {self._location_key(site.name): Text("{text}", text=site.name) for site in answers.sites}
        if any(location == _OFFSITE for location, _ in self._backup_locations()):
            locations[_OFFSITE] = ENDPOINT_LABELS["site"]
        if self._first_rooms and any(cluster.design.quorum.qdevice for cluster in design.clusters):
            locations[_WITNESS] = Text("Third site")
        if design.per_site:
            for instance in self._instances:
                key = self._location_key(instance.cluster.site, instance.branch, instance.cluster.cluster)
                locations[key] = Text("{text}", text=instance.label)
        return locations

    def plan_installations(self, running: Sequence[RunningCluster | None]) -> list[Installation]:
        """Name all machines and return the clusters; ``running`` has the state of each cluster of the design."""
        clusters = [self._plan_installation(instance, running[instance.number - 1]) for instance in self._instances]
        if not clusters:
            clusters = [self._plan_undescribed_cluster()]
        servers = list(self._plan_backup_servers())
        headquarters = self._location_key(self._answers.headquarters.name)
        any_running = any(cluster.running for cluster in clusters)
        shared = None
        if any(cluster.design.quorum.qdevice and cluster.tie_breaker is None for cluster in clusters):
            shared = self._plan_qdevice(servers, headquarters, any_running=any_running)
        has_cluster_at_headquarters = any(cluster.location == headquarters for cluster in clusters)
        if self._design.per_site and not any_running and has_cluster_at_headquarters:
            self._add_auxiliary_machine(self._next_slot(headquarters, "manager", "manager", None), "pdm")
        return [
            replace(cluster, qdevice=cluster.tie_breaker or shared) if cluster.design.quorum.qdevice else cluster
            for cluster in clusters
        ]

    def _plan_qdevice(self, servers: Sequence[Machine], headquarters: str, *, any_running: bool) -> Machine:
        """Return the machine that gives a vote to every cluster that needs one and has no tie-breaker."""
        node_set = next((node_set for node_set in self._design.nodes if node_set.role == "qdevice"), None)
        if node_set is None and self._answers.backup.qdevice and servers:
            return servers[0]
        location = _WITNESS if self._first_rooms else headquarters
        standby = self._design.standby
        if standby is not None and standby.has_witness:
            location = self._location_key(standby.site)
        slot = self._next_slot(location, "qdevice", "qdevice", node_set)
        running = any_running and (node_set is None or node_set.owned)
        on_storage = self._answers.storage_has_qdevice and self._design.needs_customers_qdevice
        slot = replace(slot, running=running and not on_storage, on_storage=on_storage)
        return self._add_auxiliary_machine(slot, "qdevice")

    def _plan_undescribed_cluster(self) -> Installation:
        node = Machine("node-1", "", "compute", None, None, None, (), (), "", None, running=True)
        return Installation(self._cluster_name("", ""), None, self._design, (node,), None, running=RunningCluster())

    def _cluster_name(self, location: str, suffix: str) -> str:
        title = self.allocator.located_title(location, Text("Cluster"))
        proposed = self._name_prefix[: 15 - len(suffix)]
        return self.allocator.unique_name(f"{location}cluster.name", title, "word", proposed + suffix)

    def _location_key(self, site: str | None, branch: int = 1, cluster: str | None = None) -> str:
        """Return the key prefix of a site or further cluster. The first identical branch has that of a single one."""
        if not self._design.per_site:
            return ""
        name = "" if site in (None, MAIN_SITE) and not self._answers.sites[0].name else site
        prefix = f"site/{self._first_rooms.get(name or '', name)}/" if branch == 1 else f"branch-{branch}/{name}/"
        return prefix if cluster is None else f"{prefix}cluster/{cluster}/"

    def _backup_locations(self) -> Iterator[tuple[str, NodeSet]]:
        design = self._design
        sites = {node_set.site for node_set in design.nodes if node_set.role == "compute"} - {None}
        for number, node_set in enumerate(node_set for node_set in design.nodes if node_set.role == "backup"):
            is_primary = design.backup is not None and number < design.backup.side_by_side
            yield self._location_key(node_set.site) if is_primary or node_set.site in sites else _OFFSITE, node_set

    def _plan_backup_servers(self) -> Iterator[Machine]:
        servers = list(self._backup_locations())
        backup = self._design.configuration.backup
        machines = backup.machines() if backup else ()
        for number, ((location, node_set), machine) in enumerate(zip(servers, machines, strict=True), 1):
            device = "backup" if len(servers) == 1 else f"backup-{number}"
            group = machine.build if node_set.owned else unowned(machine.build)
            slot = replace(self._next_slot(location, device, "backup", node_set), group=group, running=node_set.owned)
            yield self._add_auxiliary_machine(slot, f"pbs{number}")

    def _plan_installation(self, instance: ClusterInstance, running: RunningCluster | None) -> Installation:
        design = instance.cluster.design
        hardware = self._design.configuration.clusters[instance.number - 1]
        location = self._location_key(hardware.site, instance.branch, hardware.name)
        is_repeated = instance.cluster.count > 1
        suffix = f"-s{instance.number}"
        if is_repeated:
            suffix += f"b{instance.branch}"
        name = self._cluster_name(location, suffix if location else "")

        def add_host(slot: _MachineSlot, label: str, rack: int | None = None) -> Machine:
            site = instance.label if is_repeated else None
            slot = replace(slot, running=slot.owned and running is not None, site=site)
            ports = _cabled_ports(slot, design)
            networks = [
                network
                for network in design.networks
                if not slot.running or (network.name in _DATA_NETWORKS and running and not running.keeps_storage)
            ]
            interfaces = self._plan_interfaces(slot, ports, design, networks, location)
            return self._add_machine(slot, _host_name(name, label, slot), ports, interfaces, rack)

        nodes = []
        for number, (node_set, group) in enumerate(_nodes_with_parts(design, hardware), 1):
            slot = _MachineSlot(location, f"node-{number}", "compute", number, node_set, group)
            rack = (number - 1) % design.racks + 1 if design.racks > 1 else None
            nodes.append(add_host(slot, f"{number:02}", rack))
        tie_breaker = None
        witness = next((node_set for node_set in design.nodes if node_set.role == "tie-breaker"), None)
        if witness is not None:
            witness_location = _WITNESS if design.quorum.qdevice else location
            slot = self._next_slot(witness_location, "tie-breaker", "tie-breaker", witness)
            tie_breaker = add_host(replace(slot, group=hardware.tie_breaker), "tie")
        return Installation(
            name,
            hardware.site,
            design,
            tuple(nodes),
            tie_breaker,
            hardware=hardware,
            running=running,
            is_standby=self._answers.standby is not None and self._answers.standby.name == hardware.site,
            location=location,
            label=instance.label if location else "",
            branch=instance.branch,
        )

    def _next_slot(self, location: str, device: str, role: MachineRole, node_set: NodeSet | None) -> _MachineSlot:
        self._non_node_numbers[location] -= 1
        return _MachineSlot(location, device, role, self._non_node_numbers[location], node_set)

    def _add_auxiliary_machine(self, slot: _MachineSlot, suffix: str) -> Machine:
        """Add a machine with one network: the backup network for a backup server if there is one, else production."""
        location = slot.location
        role = slot.role
        ports = _cabled_ports(slot, self._design)
        for site in self._design.per_site:
            ports += _cabled_ports(slot, site.design)
        network = "backup" if role == "backup" and f"{location}backup" in self.allocator.subnets else "production"

        def interfaces() -> Iterator[SubnetInterface]:
            subnet = self.allocator.allocate_subnet(location, network)
            yield self._build_interface(slot, subnet, ports, _failover_bond(ports))

        name = _host_name(self._name_prefix, suffix, slot)
        return self._add_machine(slot, name, ports, iter(()) if slot.running else interfaces())

    def _add_machine(
        self,
        slot: _MachineSlot,
        proposed: str,
        ports: tuple[Port, ...],
        interfaces: Iterator[SubnetInterface],
        rack: int | None = None,
    ) -> Machine:
        name = self.allocator.unique_name(f"{slot.key}.name", self._machine_title(slot), "name", proposed)
        ordered = tuple(
            sorted(interfaces, key=lambda nic: (nic.subnet.network != "management", nic.subnet.network != "production"))
        )
        gateway = "" if slot.running else self.allocator.allocate_gateway(ordered[0].subnet)
        bmc = None
        if slot.role not in ("qdevice", "manager") and not slot.owned:
            bmc = self._build_interface(slot, self.allocator.allocate_subnet(slot.location, "bmc"), ())
            self.allocator.allocate_gateway(bmc.subnet)
        site = slot.site or (None if slot.node_set is None else slot.node_set.site)
        self.machines.append(
            Machine(
                slot.device,
                name,
                slot.role,
                site,
                rack,
                slot.node_set,
                ports,
                ordered,
                gateway,
                bmc,
                slot.group,
                slot.running,
                slot.on_storage,
            )
        )
        return self.machines[-1]

    def _machine_title(self, slot: _MachineSlot) -> Text:
        number = slot.device.rpartition("-")[2]
        role = _ROLE_TITLES[slot.role]
        return self.allocator.located_title(
            slot.location, join_texts((role, Text("{text}", text=number)), " ") if number.isdigit() else role
        )

    def _build_interface(
        self, slot: _MachineSlot, subnet: Subnet, ports: tuple[Port, ...], bond: str = ""
    ) -> SubnetInterface:
        return SubnetInterface(
            subnet,
            self.allocator.allocate_address(slot.key, self._machine_title(slot), subnet, slot.number),
            ports,
            bond,
        )

    def _plan_interfaces(
        self, slot: _MachineSlot, ports: tuple[Port, ...], design: Design, networks: Sequence[Network], cluster: str
    ) -> Iterator[SubnetInterface]:
        """Yield a machine's interfaces; ``cluster`` is its cluster's location. Those on old cables have no ports."""
        assumed = {run.network for run in design.assumed_cabling if slot.device in (run.start.device, run.end.device)}
        for network in networks:
            name = network.name
            members = tuple(port for port in ports if port.cable.network == name and not _is_hba(port.cable, design))
            if name == "ceph" and not members and slot.role == "tie-breaker":  # its Ceph monitor
                yield self._build_interface(slot, self.allocator.allocate_subnet(cluster, name), ())
            elif name == "storage" and design.storage.layout == "iscsi":
                yield from self._plan_iscsi_paths(slot, members)
            elif members or (name in assumed and not (name == "storage" and design.storage.layout in _HBA_LAYOUTS)):
                switched = not members or not members[0].cable.end.device.startswith("node-")
                jumbo = name in _DATA_NETWORKS and not design.quorum.tie_breaker and not self._is_mirrored(name)
                subnet = self.allocator.allocate_subnet(slot.location, name, switched=switched, jumbo=jumbo)
                bond = "active-backup" if len(members) > 1 and (switched or name != "ceph") else ""
                if bond and slot.role == "compute":
                    default = "802.3ad" if network.scheme == "lacp" else bond
                    bond = self.allocator.resolve_value(
                        f"{subnet.key}.bond", subnet.title, Text("Bond mode"), "bond", default
                    )
                yield self._build_interface(slot, subnet, members, bond)

    def _is_mirrored(self, network: str) -> bool:
        """Return whether a network is routed to another site, whose line carries no jumbo frames."""
        return network == "ceph" and self._design.standby is not None and self._design.standby.mirrors_rbd

    def _plan_iscsi_paths(self, slot: _MachineSlot, ports: tuple[Port, ...]) -> Iterator[SubnetInterface]:
        """Yield the two iSCSI paths. A switched path reaches both controllers, a direct one its own port."""
        paths = [("storage-a", ports[::2]), ("storage-b", ports[1::2])]
        if len(ports) == 1:
            paths = paths[:1]
        for network, members in paths:
            switched = not members or members[0].cable.end.device != "array"
            subnet = self.allocator.allocate_subnet(slot.location, network, switched=switched, jumbo=True)
            portal_numbers = (1, 2) if switched else (slot.number,)
            portals = []
            for number in portal_numbers:
                title = self.allocator.located_title(slot.location, Text("Storage system, portal {n}", n=number))
                portals.append(
                    self.allocator.allocate_address(f"{slot.location}portal-{number}", title, subnet, -number)
                )
            interface = self._build_interface(slot, subnet, members, _failover_bond(members))
            yield replace(interface, portals=tuple(portals))


def _nodes_with_parts(design: Design, hardware: ClusterConfiguration) -> list[tuple[NodeSet, NodeGroup]]:
    """Return the node set and group of each node. The design lists the groups room by room."""
    node_sets = [node_set for node_set in design.nodes if node_set.role == "compute"]
    groups = list(hardware.groups)
    if design.rooms:
        order = {site: n for n, site in enumerate(dict.fromkeys(node_set.site for node_set in node_sets))}
        groups.sort(key=lambda group: order.get(group.site or None, len(order)))
    return [(node_set, group) for node_set, group in zip(node_sets, groups, strict=True) for _ in range(group.count)]


def _is_hba(run: CableRun, design: Design) -> bool:
    return run.network == "storage" and design.storage.layout in _HBA_LAYOUTS


def _host_name(prefix: str, label: str, slot: _MachineSlot) -> str:
    if slot.running:
        return f"{prefix}-existing-{label}"
    return f"{prefix}-{label}"


def _failover_bond(ports: Sequence[Port]) -> str:
    """Return the bond mode for some ports; a single port has none."""
    return "active-backup" if len(ports) > 1 else ""


def _cabled_ports(slot: _MachineSlot, design: Design) -> tuple[Port, ...]:
    """Return a machine's ports with known cables, numbered by card and port."""
    ends = [
        (end, run)
        for run in design.cabling
        for end in (run.start, run.end)
        if end.device == slot.device and (end.port or (slot.owned and run.network != "bmc"))
    ]
    numbers: Counter[str] = Counter()
    ports = []
    for end, run in sorted(ends, key=lambda pair: (pair[0].card or 0, pair[0].port or 0)):
        kind = "hba" if _is_hba(run, design) else "nic"
        ports.append(Port("" if slot.owned else f"{kind}{numbers[kind]}", end.card, end.port, run))
        numbers[kind] += 1
    return tuple(ports)
