"""What is asked: the one value that is saved, ``rackwright-project/1``."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from enum import StrEnum
from typing import Annotated, Literal

from pydantic import Field, model_validator

from wizard.model.commercial import OfferTerms, SentOffer
from wizard.model.input_model import InputModel
from wizard.model.money import Money
from wizard.model.tender import TenderAnswer
from wizard.model.units import Exact, Room

PROJECT_FORMAT = "rackwright-project/1"

Name = Annotated[str, Field(max_length=10_000)]
Percent = Annotated[Exact, Field(ge=0, le=1000)]
Count = Annotated[int, Field(ge=0, le=10_000_000)]


class Topology(StrEnum):
    """The arrangements that are judged, in the order of every listing."""

    SINGLE_DISK = "single-disk"
    SINGLE_RAID = "single-raid"
    SINGLE_ZFS = "single-zfs"
    SINGLE_EXTERNAL = "single-external"
    TWO_NODE_REPLICATED = "two-node-replicated"
    TWO_NODE_SHARED = "two-node-shared"
    CLUSTER_SHARED = "cluster-shared"
    CLUSTER_REPLICATED = "cluster-replicated"
    HCI_CEPH = "hci-ceph"
    HCI_CEPH_MESH = "hci-ceph-mesh"
    STRETCH_CEPH = "stretch-ceph"
    FLEET = "fleet"


class Customer(InputModel):
    """Who it is for."""

    name: Name = ""
    language: Annotated[str, Field(pattern=r"^[a-z]{2}$")] = "en"
    contact: Name = ""
    address: Name = ""
    delivery_address: Name = ""
    """Where it differs from the address."""
    number: Name = ""
    """In the vendor's books."""
    reference: Name = ""
    """What the customer calls the inquiry."""
    tax_number: Name = ""
    country: Annotated[str, Field(pattern=r"^[A-Z]{2}$")] | None = None


class Measured(InputModel):
    """What a guest of a group really uses, on average over the group: of its vCPUs in percent, and of its memory."""

    cpu_percent: Annotated[Exact, Field(ge=0, le=100)] | None = None
    memory: Annotated[Room, Field(gt=0)] | None = None
    days: Annotated[int, Field(ge=0, le=10_000)] | None = None
    """How long it was measured; 0 is a single moment."""


ObstacleKind = Literal[
    "raw-mapping", "shared-disk", "snapshot", "old-system", "passed-through", "large-disks", "suspended"
]


class Obstacle(InputModel):
    """What stands against moving some guests as they are, with their names."""

    kind: ObstacleKind
    guests: Annotated[tuple[Name, ...], Field(min_length=1, max_length=100_000)]


class GuestGroup(InputModel):
    """Guests of one size. ``memory`` and ``disk`` are per guest; ``ha`` unset follows the availability answer.

    Guests that carry the same label in ``apart`` never share a node (anti-affinity). A guest that is not
    ``migratable`` (passthrough, another resource of its node) is not restarted elsewhere, unless ``ha`` says so.
    ``storage`` is ``disk`` where hard disks are fast enough; unset is decided by size and operations.
    """

    name: Name = ""
    count: Annotated[int, Field(ge=1, le=1_000_000)] = 1
    vcpus: Annotated[int, Field(ge=1, le=100_000)]
    vcpus_per_core: Annotated[Exact, Field(gt=0, le=100)] | None = None
    """The group's own ratio: databases want a core for each vCPU."""
    memory: Annotated[Room, Field(gt=0)]
    disk: Room
    iops: Count | None = None
    write_percent: Annotated[Exact, Field(ge=0, le=100)] | None = None
    storage: Literal["flash", "disk"] | None = None
    kind: Literal["vm", "container"] = "vm"
    ha: bool | None = None
    site: Name | None = None
    apart: Annotated[Name, Field(min_length=1)] | None = None
    migratable: bool = True
    measured: Measured | None = None
    software: Annotated[tuple[Literal["windows-server"], ...], Field(max_length=10)] = ()
    """What is licensed by core."""


class Workload(InputModel):
    """What has to run, today, and how it grows."""

    groups: tuple[GuestGroup, ...] = Field(max_length=100_000)
    obstacles: Annotated[tuple[Obstacle, ...], Field(max_length=100)] = ()
    vcpus_per_core: Annotated[Exact, Field(gt=0, le=100)] | None = None
    growth_percent_per_year: Percent | None = None
    years: Annotated[int, Field(ge=0, le=30)] | None = None
    size_by: Literal["allocated", "measured"] = "allocated"
    """Whether guests count with what they were given, or with what they use and a reserve."""
    reserve_percent: Percent | None = None


class Site(InputModel):
    """A place: with guests (``data``, ``branch``) or only a vote (``witness``)."""

    name: Name
    role: Literal["data", "witness", "branch"] = "data"


class SiteLink(InputModel):
    """A link between two sites. Unknown round-trip time or bandwidth is null, never zero."""

    between: tuple[str, str]
    rtt_ms: Annotated[Exact, Field(ge=0)] | None = None
    gbps: Annotated[Exact, Field(gt=0)] | None = None


class Availability(InputModel):
    """What may fail, and what may be lost when it does. ``ha`` unset is yes, ``survive_site_loss`` unset is no."""

    ha: bool | None = None
    node_failures: Annotated[int, Field(ge=0, le=16)] | None = None
    disk_failures: Annotated[int, Field(ge=0, le=3)] | None = None
    survive_site_loss: bool | None = None
    survive_rack_loss: bool = False
    rpo_minutes: Annotated[Exact, Field(ge=0)] | None = None
    rto_minutes: Annotated[Exact, Field(gt=0)] | None = None


class ExternalStorage(InputModel):
    """Storage that the customer has and wants to keep.

    A ``plugin`` is attached by software of its maker, and states what it can do. A ``sas-enclosure`` has drives and no
    controllers.
    """

    kind: Literal["nfs", "cifs", "iscsi", "fc", "sas", "ceph", "plugin", "sas-enclosure"]
    usable: Annotated[Room, Field(gt=0)]
    redundant: bool | None = None
    snapshots: bool | None = None
    live_migration: bool | None = None
    other_data: Room | None = None
    """Space that data other than the disks of the guests takes up."""


class ServerDrives(InputModel):
    """Equal drives of a server."""

    count: Annotated[int, Field(ge=1, le=1000)]
    size: Annotated[Room, Field(gt=0)]
    kind: Literal["flash", "disk"] | None = None
    assumed: bool = False
    """Whether an import derived these drives from the size of a storage."""


class ServerPorts(InputModel):
    """Equal network ports of a server."""

    count: Annotated[int, Field(ge=1, le=1000)]
    gbps: Annotated[Exact, Field(gt=0)]


class Server(InputModel):
    """Equal servers that run today; cores, threads and memory are those of one whole server."""

    name: Name = ""
    count: Annotated[int, Field(ge=1, le=100_000)]
    site: Name | None = None
    cpu: Name | None = None
    sockets: Annotated[int, Field(ge=1, le=64)] | None = None
    cores: Annotated[int, Field(ge=1, le=100_000)]
    threads: Annotated[int, Field(ge=1, le=100_000)] | None = None
    core_share: Annotated[Exact, Field(gt=0, le=1)] | None = None
    """Throughput of one core as a share of a core with two threads; unset, it is looked up by ``cpu``."""
    memory: Annotated[Room, Field(gt=0)]
    memory_type: Name | None = None
    free_memory_slots: Annotated[int, Field(ge=0, le=1000)] | None = None
    drives: Annotated[tuple[ServerDrives, ...], Field(max_length=100)] = ()
    free_bays: Annotated[int, Field(ge=0, le=1000)] | None = None
    free_pcie_slots: Annotated[int, Field(ge=0, le=1000)] | None = None
    ports: Annotated[tuple[ServerPorts, ...], Field(max_length=100)] = ()
    typical_watts: Annotated[int, Field(ge=0, le=1_000_000)] | None = None
    year: Annotated[int, Field(ge=1990, le=2100)] | None = None
    support_until: date | None = None


class CephPool(InputModel):
    """The settings of a replicated Ceph pool."""

    size: Annotated[int, Field(ge=0)]
    """Number of copies."""
    min_size: Annotated[int, Field(ge=0)]
    """Fewest copies with which the pool serves I/O."""


Way = Literal["parts", "nodes", "both"]
"""How servers are extended: by parts in them, by more nodes, or by both."""


class Existing(InputModel):
    """What is there already."""

    servers: Annotated[tuple[Server, ...], Field(max_length=10_000)] = ()
    storage: tuple[ExternalStorage, ...] = ()
    quorum_host: bool | None = None
    switch_gbps: Annotated[Exact, Field(gt=0)] | None = None
    keep_nodes: bool = False
    """Whether additions to the servers are offered, and new ones only where these do not suffice."""
    way: Way | None = None
    """Which additions; unset is the cheapest."""
    retire: Annotated[int, Field(ge=0, le=100_000)] = 0
    """How many of the oldest servers go."""
    topology: Topology | None = None
    """What the servers run as under Proxmox VE; unset, every topology is tried on them."""
    version: Name | None = None
    """Of Proxmox VE, where they run it."""
    subscription: Literal["community", "basic", "standard", "premium"] | None = None
    """What they have already."""
    replication: Literal["none", "assumed"] | None = None
    """Whether guests on local storage have no replicas, or are only assumed to; unset, ``topology`` says it."""
    ceph_pools: Annotated[tuple[CephPool, ...], Field(max_length=100)] = ()
    """The distinct settings of the replicated Ceph pools."""
    storage_used: Room | None = None
    """Space that the disks of the guests take up today, without Ceph's copies."""
    storage_fill_percent: Percent | None = None
    """Fill level of the fullest storage with disks of guests."""


class Keep(InputModel):
    """How many backups are kept, per period."""

    last: Annotated[int, Field(ge=0, le=1000)] = 0
    hourly: Annotated[int, Field(ge=0, le=1000)] = 0
    daily: Annotated[int, Field(ge=0, le=1000)] = 0
    weekly: Annotated[int, Field(ge=0, le=520)] = 0
    monthly: Annotated[int, Field(ge=0, le=240)] = 0
    yearly: Annotated[int, Field(ge=0, le=100)] = 0


class Backup(InputModel):
    """Whether and how the guests are backed up: they are, unless it is not ``wanted``."""

    wanted: bool | None = None
    keep: Keep | None = None
    daily_change_percent: Annotated[Exact, Field(ge=0, le=100)] | None = None
    offsite: Literal["none", "one-way", "two-way", "many-to-one", "hosted"] = "none"
    offsite_mbps: Annotated[Exact, Field(gt=0, le=10_000_000)] | None = None
    """Line of a copy to another place, in Mbit/s."""
    offsite_window_hours: Annotated[Exact, Field(gt=0, le=24)] | None = None
    """Hours of a day in which a copy may use the line."""
    sync: Literal["pull", "push"] = "pull"
    """Who starts a copy to another server: the one that gets it, or the one that has it."""
    streams: Annotated[int, Field(ge=1, le=64)] | None = None
    """Guests that are backed up at the same time."""
    tape: bool = False
    tape_sets: Annotated[int, Field(ge=1, le=520)] | None = None
    removable: bool = False
    """Copies on disks that are taken out and kept elsewhere."""
    removable_sets: Annotated[int, Field(ge=1, le=52)] | None = None
    s3: bool = False
    """A copy in an object store of a provider."""
    encrypted: bool = False
    domains: Annotated[int, Field(ge=1, le=1000)] = 1
    """Separate encryption keys or datastores; nothing is deduplicated across them."""
    qdevice: bool = False
    """Whether the backup server carries the QDevice, where one is needed."""
    own_network: bool = False
    """Whether backups and restores have ports of their own in each node, and switches fast enough for them."""


class Budget(InputModel):
    """What may be spent, net of VAT, over the years of the subscriptions. No amount means no limit."""

    net: Annotated[Money, Field(ge=Decimal(0), le=Decimal(10) ** 15)] | None = None
    currency: Annotated[str, Field(pattern=r"^[A-Z]{3}$")] = "EUR"
    subscription_years: Annotated[int, Field(ge=1, le=5)] | None = None


class Preferences(InputModel):
    """Choices that narrow the search.

    ``platform``, ``cpu`` and ``drive`` are parts of the catalogue, by id. ``rebuild_hours``: until Ceph has made the
    copies of a lost node again.
    """

    topology: Topology | None = None
    cpu_vendor: Literal["AMD", "Intel"] | None = None
    subscription: Literal["community", "basic", "standard", "premium"] | None = None
    max_nodes_per_site: Annotated[int, Field(ge=1, le=1000)] | None = None
    platform: Name | None = None
    rebuild_hours: Annotated[Exact, Field(gt=0)] | None = None
    nodes_per_site: Annotated[int, Field(ge=1, le=1000)] | None = None
    cpu: Name | None = None
    drive: Name | None = None
    copies: Annotated[int, Field(ge=1, le=100)] | None = None
    array: Literal["iscsi", "fc", "sas", "nfs", "none"] | None = None
    """How a new storage system is attached, or that none is bought."""
    management_network: bool = False
    """Whether each node has ports for its web interface and SSH that no guest uses."""


class Project(InputModel):
    """Everything that was asked, in one frozen value. ``format`` and ``workload`` are mandatory."""

    format: Literal["rackwright-project/1"]
    title: Name = ""
    customer: Customer = Customer()
    workload: Workload
    sites: tuple[Site, ...] = Field(default=(), max_length=1000)
    site_links: tuple[SiteLink, ...] = ()
    availability: Availability | None = None
    existing: Existing = Existing()
    backup: Backup | None = None
    budget: Budget = Budget()
    preferences: Preferences = Preferences()
    air_gapped: bool = False
    """Whether the machines never reach the Internet."""
    mail_gateways: Annotated[int, Field(ge=0, le=100)] = 0
    rules: dict[str, int | float | str] = Field(default_factory=dict)
    survey: dict[Name, Name] = Field(default_factory=dict)
    """What a self-assessment asked beside the sizing: question and answer, by id. Nothing of it changes a figure.

    Several answers to one question stand behind each other, with commas.
    """
    unknown: tuple[Name, ...] = Field(default=(), max_length=1000)
    """Fields whose answer the customer does not know: what stands there was assumed, and is an open question."""
    offer: OfferTerms = OfferTerms()
    tender: tuple[TenderAnswer, ...] = Field(default=(), max_length=10_000)
    """The bidder's own answers to a buyer's requirements."""
    handover: dict[str, Name] = Field(default_factory=dict)
    """Names and addresses in place of the proposed ones, by key. They are no part of an offer."""
    revisions: tuple[Revision, ...] = Field(default=(), max_length=1000)
    """What was sent, the oldest first; only its outcome changes afterwards."""

    @model_validator(mode="after")
    def _sites_are_known(self) -> Project:
        names = [site.name for site in self.sites]
        if len(set(names)) != len(names):
            raise ValueError("sites: two sites have the same name")
        for number, group in enumerate(self.workload.groups):
            if group.site is not None and group.site not in names:
                raise ValueError(f'workload.groups.{number}.site: "{group.site[:40]}" is not one of the sites')
        for number, link in enumerate(self.site_links):
            for end in link.between:
                if end not in names:
                    raise ValueError(f'site_links.{number}.between: "{end[:40]}" is not one of the sites')
        return self


class Revision(SentOffer):
    """A sent offer with the project that it was made of. That project holds no revisions of its own."""

    asked: Project

    @model_validator(mode="after")
    def _no_nesting(self) -> Revision:
        if self.asked.revisions:
            raise ValueError("asked: the project of a revision holds no revisions")
        return self


Project.model_rebuild()
