"""The installation plan of a design: machines with names, ports and addresses, and guests with IDs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from ipaddress import IPv4Network
from typing import Literal

from wizard.model.delivery.vm_changes import WorkloadChanges
from wizard.model.inputs.mail_gateways import MailGatewayGroup
from wizard.model.inputs.project import Keep
from wizard.model.inputs.stored_inventory import SourceVm, VmObstacle
from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.configuration import ClusterConfiguration
from wizard.model.parts.node_group import NodeGroup, PoolLayout
from wizard.model.parts.servers import Server
from wizard.model.results.bill import DriveSet, NodeSet
from wizard.model.results.cabling import CableRun
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.results.pools import Storage
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import sanitise_line
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

MachineRole = Literal["compute", "tie-breaker", "backup", "qdevice", "manager"]
EntryKind = Literal[
    "word", "name", "domain", "mail", "prefix", "address", "vlan", "mtu", "bond", "country", "keyboard", "zone",
    "realm", "id", "release", "wave",
]  # fmt: skip
"""The type of an entry's value. None allows characters that are special in a shell, TOML or Ansible."""
ERASURE_SUFFIX = "-ec"
"""Ends the name of an erasure-coded storage."""


@dataclass(frozen=True, slots=True)
class ClusterInstance:
    """A cluster of a design as it is built: each of several identical branches is one."""

    cluster: ClusterDesign
    number: int
    """The position of the cluster in the design, from 1."""
    branch: int
    """Its number among identical branches, from 1."""

    @property
    def label(self) -> str:
        """The name of its site, of its rooms, or of its site with the number of the branch."""
        return self.cluster.name if self.cluster.count == 1 else f"{self.cluster.name} #{self.branch}"


def cluster_instances(design: Design) -> Iterator[ClusterInstance]:
    """Yield every cluster that is built."""
    for number, cluster in enumerate(design.clusters, start=1):
        yield from (ClusterInstance(cluster, number, branch) for branch in range(1, cluster.count + 1))


@dataclass(frozen=True, slots=True)
class Entry:
    """A row of the table of names and addresses; an override is stored in ``Project.handover`` under ``key``."""

    key: str
    group: Text
    label: Text
    kind: EntryKind
    value: str
    proposed: str
    own: bool
    choices: tuple[str, ...]
    """The allowed values, if there are only a few."""
    fault: Text | None = None


@dataclass(frozen=True, slots=True)
class Subnet:
    """One network at one location. Without a ``vlan``, its cables do not pass through a switch."""

    key: str
    network: str
    title: Text
    prefix: IPv4Network
    vlan: str
    mtu: str


@dataclass(frozen=True, slots=True)
class Port:
    """A cabled port. Fibre Channel and SAS ports are named ``hba0`` …, Ethernet ports ``nic0`` …

    The ports of an existing machine have no name, because the installer does not assign one.
    """

    name: str
    card: int | None
    port: int | None
    cable: CableRun


@dataclass(frozen=True, slots=True)
class SubnetInterface:
    """A machine's interface in a subnet; without ports, a VLAN on the bridge. ``portals`` are for iSCSI."""

    subnet: Subnet
    address: str
    ports: tuple[Port, ...]
    bond: str = ""
    portals: tuple[str, ...] = ()

    @property
    def cidr(self) -> str:
        """The address in CIDR notation."""
        return f"{self.address}/{self.subnet.prefix.prefixlen}"

    @property
    def meshed(self) -> bool:
        """Whether the ports are part of a routed mesh."""
        return len(self.ports) > 1 and not self.bond


@dataclass(frozen=True, slots=True)
class Machine:
    """A named machine. ``device`` is its name in the cabling; without ``bought`` its hardware is unknown."""

    device: str
    name: str
    role: MachineRole
    site: str | None
    rack: int | None
    bought: NodeSet | None
    ports: tuple[Port, ...]
    legs: tuple[SubnetInterface, ...]
    """The machine's interfaces. The first has the host name's address and the ``gateway``."""
    gateway: str
    bmc: SubnetInterface | None
    group: NodeGroup | None = None
    """The machine's parts."""
    running: bool = False
    """Whether it keeps its system and addresses. These are unknown, so ``legs`` has only new networks."""
    on_storage: bool = False
    """Whether it is a VM or container on the customer's storage system."""

    @property
    def owned(self) -> bool:
        """Whether the customer already has the machine."""
        return self.running or (self.bought is not None and self.bought.owned)

    @property
    def gets_subscription(self) -> bool:
        """Whether a subscription is bought for the machine."""
        return bool(self.group and self.group.subscription and not self.group.subscription.owned)

    @property
    def bought_from_catalogue(self) -> bool:
        """Whether all its parts are known, now or from an earlier delivery."""
        return self.group is not None and self.group.server is None

    @property
    def boots_from_lvm(self) -> bool:
        """Whether its only drive holds the system and a thin pool. Every other new server boots from ZFS."""
        return self.group is not None and any(pool.layout == "lvm-thin" for pool in self.group.pools)

    @property
    def address(self) -> str:
        """The address that the host name resolves to."""
        return self.legs[0].address

    @property
    def drives(self) -> tuple[DriveSet, ...]:
        """The installed drives."""
        return () if self.bought is None else self.bought.drives

    def leg(self, network: str) -> SubnetInterface:
        """Return the machine's interface in a network."""
        return next(leg for leg in self.legs if leg.subnet.network == network)


@dataclass(frozen=True, slots=True)
class Pool:
    """A storage for guests, with the drives of the first node; ``on`` has those of every node."""

    name: str
    held: Storage
    drives: DriveSet | None
    special: DriveSet | None

    @property
    def ceph_name(self) -> str:
        """The Ceph pool with the images; an erasure-coded storage has its data in a second one."""
        return f"{self.name}-metadata" if self.held.erasure else self.name

    def on(self, machines: Iterable[Machine]) -> list[tuple[Machine, PoolLayout]]:
        """Return the machines that have drives in this pool, each with its drives."""
        return [
            (machine, layout)
            for machine in machines
            if machine.group and (layout := machine.group.pool("disk" if self.held.medium == "disk" else "flash"))
        ]


@dataclass(frozen=True, slots=True)
class Target:
    """A cluster's backup target: ``name`` is its storage entry, ``copy`` the server that receives a copy.

    ``store`` is the datastore on new servers; that of a running one is unknown.
    """

    name: str
    server: Machine
    store: str
    namespace: str
    copy: Machine | None
    exists: bool = False
    """Whether the cluster already backs up to it. Its real name and namespace are then unknown."""


@dataclass(frozen=True, slots=True)
class Guest:
    """A current guest. It runs on the first of its ``nodes``; the others hold its replicas."""

    id: int
    name: str
    group: GuestGroup
    nodes: tuple[Machine, ...]
    pool: str
    ha: bool
    target: str
    proxmox_name: str = ""
    """A DNS name. Like ``name``, it is unique in the plan."""
    source: SourceVm | None = None
    """What the inventory says about it; null if it is unnamed."""
    obstacles: tuple[VmObstacle, ...] = ()
    copy_minutes: int = 0
    """The estimated time to copy its disks."""
    wave: int = 0
    """Its migration wave, counted from 1 in each cluster; 0 if it is not migrated."""
    exceeds_wave: bool = False
    """Whether its copy alone takes longer than a wave may, and keeps a running guest off for that time."""
    change: Text | None = None
    """How it differs from the sold revision."""
    priorities: tuple[tuple[Machine, ...], ...] = ()
    """The nodes of its HA rule by descending priority, if its restart is not left to the scheduler."""

    @property
    def is_mail_gateway(self) -> bool:
        """Whether it is a new Mail Gateway, which is installed instead of migrated."""
        return isinstance(self.group, MailGatewayGroup)

    @property
    def stays_off(self) -> bool:
        """Whether it was not running at the source, so that nothing may start it."""
        return self.group.disks_only or (self.source is not None and self.source.is_stopped)

    @property
    def disk_bytes(self) -> int:
        """The size of its own disks if the inventory has it; that of the group may be an average."""
        return (self.source and (self.source.disk or self.source.provisioned)) or self.group.disk

    @property
    def wave_key(self) -> str:
        """The key of its wave in ``Project.handover``."""
        return f"wave.{self.name}"


@dataclass(frozen=True, slots=True)
class RunningCluster:
    """The state of nodes that already run Proxmox VE."""

    clustered: bool = True
    """Whether they already form a cluster."""
    converts: bool = False
    """Whether the design has another topology."""
    keeps_storage: bool = True
    """Whether the VM storage stays in use and is at most extended."""
    runs_ceph: bool = False
    """Whether the nodes run Ceph before the work."""
    retired: int = 0
    """Number of its servers that the offer retires."""
    retired_servers: tuple[Server, ...] = ()
    """These servers, if the project lists them."""


@dataclass(frozen=True, slots=True)
class Installation:
    """A cluster or a standalone node."""

    name: str
    site: str | None
    design: Design
    nodes: tuple[Machine, ...]
    tie_breaker: Machine | None
    qdevice: Machine | None = None
    pools: tuple[Pool, ...] = ()
    targets: tuple[Target, ...] = ()
    guests: tuple[Guest, ...] = ()
    unplaced: tuple[Guest, ...] = ()
    """The guests for which no node has room; they are not in ``guests``."""
    hardware: ClusterConfiguration | None = None
    """Null if the design has only backup servers; ``nodes`` then stands for any node of the existing cluster."""
    running: RunningCluster | None = None
    """Null if Proxmox VE is installed on all nodes. A running cluster has no ``guests``: their IDs are unknown."""
    is_standby: bool = False
    manager: Guest | None = None
    """The VM of Datacenter Manager, if it runs in this cluster. It is not among the ``guests``."""
    location: str = ""
    """The prefix of its keys in ``Project.handover``."""
    label: str = ""
    """In a fleet, the label of its :class:`ClusterInstance`."""
    branch: int = 1
    """Its number among identical branches, which all have the same ``site``."""
    relies_on_placement: bool = False
    """Whether its guests restart only as they are placed, because HA rules or reserves make room for large ones."""
    restart_warning: Text | None = None
    """The planned failure that its guests do not survive, if there is one."""

    @property
    def is_further(self) -> bool:
        """Whether it stands beside the main cluster of its site."""
        return self.hardware is not None and self.hardware.name is not None

    @property
    def has_guest_list(self) -> bool:
        """Whether the handover lists its guests, and has the script that protects them."""
        return self.running is None and (
            bool(self.guests or self.unplaced) or self.manager is not None or not self.is_standby
        )

    @property
    def rooms(self) -> dict[str, tuple[Machine, ...]]:
        """The nodes in each room; empty for a cluster in one room and for Ceph's stretch mode."""
        names = self.design.rooms if self.tie_breaker is None else ()
        return {name: tuple(node for node in self.nodes if node.site == name) for name in names}

    @property
    def keeps_storage(self) -> bool:
        """Whether the VM storage already exists."""
        return self.running is not None and self.running.keeps_storage

    @property
    def attaches_kept_storage(self) -> bool:
        """Whether it is newly attached to a storage system of the customer, which other hosts may still use."""
        storage = self.design.storage
        array = self.hardware.array if self.hardware else None
        is_owned = storage.existing or (array is not None and array.chassis.owned)
        return is_owned and storage.specified and not self.keeps_storage

    @property
    def first_node(self) -> Machine:
        """The node for commands that concern the whole cluster: a running one if there is any."""
        return next((node for node in self.nodes if node.running), self.nodes[0])

    @property
    def hosts(self) -> tuple[Machine, ...]:
        """All machines that run Proxmox VE."""
        return self.nodes if self.tie_breaker is None else (*self.nodes, self.tie_breaker)

    @property
    def members(self) -> tuple[Machine, ...]:
        """The Corosync members. A distant tie-breaker is not one: it votes as a QDevice."""
        return self.nodes if self.design.quorum.qdevice else self.hosts

    @property
    def monitors(self) -> tuple[Machine, ...]:
        """The Ceph monitor hosts: the first nodes, which alternate between racks, and equally many per site."""
        count = self.design.quorum.monitors or 0
        if rooms := self.rooms:
            return tuple(node for nodes in rooms.values() for node in nodes[: count // len(rooms)])
        if self.tie_breaker is None:
            return self.nodes[:count]
        half = len(self.nodes) // 2
        return (*self.nodes[:half][: count // 2], *self.nodes[half:][: count // 2], self.tie_breaker)


@dataclass(frozen=True, slots=True)
class Failover:
    """A cluster and the one that takes over its replicated ``guests``, which have their node and pool there."""

    source: Installation
    target: Installation
    guests: tuple[Guest, ...]
    is_partial: bool = False
    """Whether the source has guests that are not replicated."""

    def restore_server(self, backups: Target) -> Machine:
        """Return the server from which the other site reads the backups of one of the source's targets."""
        if backups.copy and (backups.server.site == self.source.site or backups.copy.site == self.target.site):
            return backups.copy
        return backups.server

    @property
    def restore_servers(self) -> list[str]:
        """The names of all servers from which the other site reads the source's backups."""
        return list(dict.fromkeys(self.restore_server(backups).name for backups in self.source.targets))


@dataclass(frozen=True, slots=True)
class Route:
    """A static route of all machines in a subnet."""

    subnet: Subnet
    destination: IPv4Network
    gateway: str


@dataclass(frozen=True, slots=True)
class HandoverPlan:
    """All data from which the handover files are generated."""

    offer: Offer
    rules: Rulebook
    catalogue: Catalogue
    """Today's catalogue. The files do not depend on it: they use the parts of the design's configuration."""
    keep: Keep
    entries: tuple[Entry, ...]
    values: Mapping[str, str]
    """The effective value of each entry, by key."""
    unused: tuple[str, ...]
    """Keys of overrides that do not apply to this design; they remain in the project."""
    subnets: tuple[Subnet, ...]
    machines: tuple[Machine, ...]
    installations: tuple[Installation, ...]
    failovers: tuple[Failover, ...] = ()
    routes: tuple[Route, ...] = ()
    syncs_standby_only: bool = False
    """Whether the second backup server receives only the guests that the standby takes over."""
    waves: Mapping[str, Entry] = field(default_factory=dict)
    """The entry of each guest's wave, by key; these are not among the ``entries``."""
    changes: WorkloadChanges | None = None
    """Null if the guests are those of the offer."""

    @property
    def encrypts_backups(self) -> bool:
        """Whether the offer promises encrypted backups."""
        design = self.offer.design
        # Without a new server, the result of a revision from 0.12.0 or earlier does not record this requirement.
        is_required = self.offer.project.backup is not None and bool(self.offer.project.backup.encrypted)
        return design.encrypts_backups or (design.outside_backup is not None and is_required)

    @property
    def all_entries(self) -> tuple[Entry, ...]:
        """Everything that can be overridden: names and addresses, then waves."""
        return (*self.entries, *self.waves.values())

    @property
    def guests(self) -> tuple[Guest, ...]:
        """The guests of all clusters."""
        return tuple(guest for cluster in self.installations for guest in cluster.guests)

    @property
    def faults(self) -> tuple[Text, ...]:
        """The validation errors that prevent writing the files."""
        return tuple(
            Text("{key}: {reason}", key=sanitise_line(entry.key, 80), reason=entry.fault)
            for entry in self.all_entries
            if entry.fault is not None
        )

    def having(self, *roles: MachineRole) -> tuple[Machine, ...]:
        """Return the machines that have one of the given roles."""
        return tuple(machine for machine in self.machines if machine.role in roles)

    def to_install(self, *roles: MachineRole) -> tuple[Machine, ...]:
        """Return the machines that get a system and addresses: all, or those with one of the given roles."""
        machines = self.having(*roles) if roles else self.machines
        return tuple(machine for machine in machines if not machine.running)

    def fqdn(self, machine: Machine) -> str:
        """Return the fully qualified domain name of a machine."""
        return f"{machine.name}.{self.values['domain']}"
