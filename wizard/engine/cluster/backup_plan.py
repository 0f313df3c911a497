"""The backup servers of a project, as the checks and figures read them."""

from __future__ import annotations

from dataclasses import dataclass, field
from fractions import Fraction

from wizard.engine.calculation.formula import Formula
from wizard.engine.cluster.backup_storage import BackupMedia, Datastore
from wizard.model.parts.catalogue import HostedBackup
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.backup import BackupRange
from wizard.model.values.calculation import Calculation
from wizard.model.values.units import ceil_div


@dataclass(frozen=True, slots=True)
class BackupServer:
    """A backup machine with its datastore."""

    machine: NodeGroup
    store: Datastore
    usable_bytes: int
    """Backup capacity within the fill limit [bytes]."""
    cents: int = 0
    """Price with its subscription, if the search proposed the server."""
    free_slots: tuple[int, int] | None = None
    """The PCIe and OCP slots for network cards, if the search proposed the server."""
    rack_alternative: BackupServer | None = None
    """For a proposed tower, the rack server that replaces it beside a large cluster."""

    @property
    def gbps(self) -> int:
        """Speed of the slowest network port."""
        return min(ports.gbps for ports in self.machine.connections)


COPIED_BYTES_FORMULA = Formula("ceil(stored * ceil(servers / offsite) / servers)")


@dataclass(frozen=True, slots=True)
class BackupPlan:
    """The backup servers of a project, the same for every topology."""

    server: BackupServer | None
    locations: int
    """Number of backup locations: one, or two with an off-site server."""
    servers_per_location: int
    """Identical servers per location; the guests are divided among them."""
    stored: BackupRange
    """Backup data stored at one location."""
    calculations: tuple[Calculation, ...]
    media: BackupMedia = field(default_factory=BackupMedia)
    """Additional media of each server at the first location: tape, removable disks, object store cache."""
    remote: bool = False
    """Whether the servers are at another site, as with the branches of a fleet."""
    link_mbps: Fraction | None = None
    """Bandwidth of the link to that site, if known [Mbit/s]."""
    hosted: HostedBackup | None = None
    """Storage rented from a provider instead of a second server."""
    is_copy_remote: bool = False
    """Whether the second location is the standby site, and so not a room of the cluster that has the first."""
    is_on_other_switches: bool = False
    """Whether the servers are at the same site, but connected to the switches of its main cluster."""
    offsite: BackupPlan | None = None
    """The servers at the second location, if they are sized for holding the copy."""
    interval_minutes: int | None = None
    """Time between backups, if the site RPO needs them more often than usual."""

    @property
    def second_location(self) -> BackupPlan:
        """The plan whose servers stand at the second location."""
        return self.offsite or self

    @property
    def server_count(self) -> int:
        """Number of servers at all locations."""
        return self.servers_per_location + (self.locations - 1) * self.second_location.servers_per_location

    @property
    def bytes_per_server(self) -> int:
        """Typical backup data stored on one server [bytes]."""
        typical = self.stored.typical_bytes
        return typical if self.servers_per_location == 1 else ceil_div(typical, self.servers_per_location)

    def copied_bytes(self, servers: int) -> int:
        """Return the data on the fullest of this many off-site servers [bytes]."""
        return copied_bytes(self.stored.typical_bytes, self.servers_per_location, servers)

    @property
    def cents(self) -> int:
        """Price of the servers, including subscriptions for the whole term [cents]."""
        if self.server is None:
            return 0
        first_location = self.servers_per_location * self.server.cents
        other_locations = (self.locations - 1) * first_location if self.offsite is None else self.offsite.cents
        media = self.servers_per_location * self.media.cents
        return first_location + other_locations + media


def copied_bytes(stored_bytes: int, sources: int, servers: int) -> int:
    """Return the data on the fullest off-site server, if each takes the copies of whole source servers [bytes]."""
    return int(COPIED_BYTES_FORMULA(stored=stored_bytes, servers=sources, offsite=servers))


def local_server_count(plan: BackupPlan | None) -> int:
    """Return the number of backup servers that need ports beside the nodes."""
    if plan is None or plan.server is None or plan.remote or plan.is_on_other_switches:
        return 0
    return plan.servers_per_location
