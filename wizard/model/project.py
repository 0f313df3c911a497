"""The project: all user input, saved as one ``rackwright-project/1`` file."""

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
from wizard.model.units import CapacitySize, Exact

PROJECT_FORMAT = "rackwright-project/1"

Name = Annotated[str, Field(max_length=10_000)]
Percent = Annotated[Exact, Field(ge=0, le=1000)]
Count = Annotated[int, Field(ge=0, le=10_000_000)]


class Topology(StrEnum):
    """The topologies that are assessed, in display order."""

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
    """The customer that the project is for."""

    name: Name = ""
    language: Annotated[str, Field(pattern=r"^[a-z]{2}$")] = "en"
    contact: Name = ""
    address: Name = ""
    delivery_address: Name = ""
    """Delivery address, if it differs from ``address``."""
    number: Name = ""
    """Customer number in the vendor's records."""
    reference: Name = ""
    """The customer's reference for the enquiry."""
    tax_number: Name = ""
    country: Annotated[str, Field(pattern=r"^[A-Z]{2}$")] | None = None


class Measured(InputModel):
    """Measured usage per guest, averaged over the group: vCPU utilisation in percent, and memory."""

    cpu_percent: Annotated[Exact, Field(ge=0, le=100)] | None = None
    memory: Annotated[CapacitySize, Field(gt=0)] | None = None
    days: Annotated[int, Field(ge=0, le=10_000)] | None = None
    """Length of the measurement in days; 0 means a single sample."""


ObstacleKind = Literal[
    "raw-mapping", "shared-disk", "snapshot", "old-system", "passed-through", "large-disks", "suspended"
]


class Obstacle(InputModel):
    """An obstacle to migrating guests unchanged, with the names of the affected guests."""

    kind: ObstacleKind
    guests: Annotated[tuple[Name, ...], Field(min_length=1, max_length=100_000)]


class GuestGroup(InputModel):
    """Guests of one size. ``memory`` and ``disk`` are per guest; ``ha`` defaults to ``availability.ha``.

    Guests with the same ``apart`` label never share a node (anti-affinity). A guest that is not ``migratable`` (because
    of passthrough or another local resource) is not restarted elsewhere unless ``ha`` is true. Set ``storage`` to
    ``disk`` if hard disks are fast enough; if unset, it is chosen from the size and IOPS.
    """

    name: Name = ""
    count: Annotated[int, Field(ge=1, le=1_000_000)] = 1
    vcpus: Annotated[int, Field(ge=1, le=100_000)]
    vcpus_per_core: Annotated[Exact, Field(gt=0, le=100)] | None = None
    """vCPU-to-core ratio of this group, overriding the workload's. Databases often need one core per vCPU."""
    memory: Annotated[CapacitySize, Field(gt=0)]
    disk: CapacitySize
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
    """Software that is licensed per core."""


class Workload(InputModel):
    """The guests that must run today, and their expected growth."""

    groups: tuple[GuestGroup, ...] = Field(max_length=100_000)
    obstacles: Annotated[tuple[Obstacle, ...], Field(max_length=100)] = ()
    vcpus_per_core: Annotated[Exact, Field(gt=0, le=100)] | None = None
    growth_percent_per_year: Percent | None = None
    years: Annotated[int, Field(ge=0, le=30)] | None = None
    size_by: Literal["allocated", "measured"] = "allocated"
    """Whether guests are sized by their allocated resources, or by measured usage plus a reserve."""
    reserve_percent: Percent | None = None


class Site(InputModel):
    """A site that runs guests (``data``, ``branch``) or only provides a quorum vote (``witness``)."""

    name: Name
    role: Literal["data", "witness", "branch"] = "data"


class SiteLink(InputModel):
    """A link between two sites. An unknown round-trip time or bandwidth is null, never zero."""

    between: tuple[str, str]
    rtt_ms: Annotated[Exact, Field(ge=0)] | None = None
    gbps: Annotated[Exact, Field(gt=0)] | None = None


class Availability(InputModel):
    """Failures to tolerate and recovery targets. ``ha`` defaults to true, ``survive_site_loss`` to false."""

    ha: bool | None = None
    node_failures: Annotated[int, Field(ge=0, le=16)] | None = None
    disk_failures: Annotated[int, Field(ge=0, le=3)] | None = None
    survive_site_loss: bool | None = None
    survive_rack_loss: bool = False
    rpo_minutes: Annotated[Exact, Field(ge=0)] | None = None
    rto_minutes: Annotated[Exact, Field(gt=0)] | None = None


class ExternalStorage(InputModel):
    """An existing storage system that the customer wants to keep.

    A ``plugin`` is attached through its manufacturer's software, and its capabilities are specified here. A
    ``sas-enclosure`` has drives but no controllers.
    """

    kind: Literal["nfs", "cifs", "iscsi", "fc", "sas", "ceph", "plugin", "sas-enclosure"]
    usable: Annotated[CapacitySize, Field(gt=0)]
    redundant: bool | None = None
    snapshots: bool | None = None
    live_migration: bool | None = None
    other_data: CapacitySize | None = None
    """Space used by data other than guest disks."""


class ServerDrives(InputModel):
    """Identical drives of a server."""

    count: Annotated[int, Field(ge=1, le=1000)]
    size: Annotated[CapacitySize, Field(gt=0)]
    kind: Literal["flash", "disk"] | None = None
    assumed: bool = False
    """Whether an import derived these drives from the size of a storage."""


class ServerPorts(InputModel):
    """Identical network ports of a server."""

    count: Annotated[int, Field(ge=1, le=1000)]
    gbps: Annotated[Exact, Field(gt=0)]


class Server(InputModel):
    """Identical existing servers. Cores, threads and memory are totals for one server."""

    name: Name = ""
    count: Annotated[int, Field(ge=1, le=100_000)]
    site: Name | None = None
    cpu: Name | None = None
    sockets: Annotated[int, Field(ge=1, le=64)] | None = None
    cores: Annotated[int, Field(ge=1, le=100_000)]
    threads: Annotated[int, Field(ge=1, le=100_000)] | None = None
    core_share: Annotated[Exact, Field(gt=0, le=1)] | None = None
    """Throughput of one core relative to a core with two threads. If unset, it is looked up from ``cpu``."""
    memory: Annotated[CapacitySize, Field(gt=0)]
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


ExtensionKind = Literal["parts", "nodes", "both"]
"""How servers are extended: with added parts, with more nodes, or with both."""


class Existing(InputModel):
    """The customer's existing servers, storage and network."""

    servers: Annotated[tuple[Server, ...], Field(max_length=10_000)] = ()
    storage: tuple[ExternalStorage, ...] = ()
    quorum_host: bool | None = None
    switch_gbps: Annotated[Exact, Field(gt=0)] | None = None
    keep_nodes: bool = False
    """Whether to offer an extension of the servers, and new servers only if an extension is not enough."""
    way: ExtensionKind | None = None
    """The kind of extension to offer; if unset, the cheapest."""
    retire: Annotated[int, Field(ge=0, le=100_000)] = 0
    """Number of servers to retire, oldest first."""
    topology: Topology | None = None
    """The topology that the servers run under Proxmox VE. If unset, every topology is tried."""
    version: Name | None = None
    """The installed Proxmox VE version, if any."""
    subscription: Literal["community", "basic", "standard", "premium"] | None = None
    """The servers' current subscription level."""
    replication: Literal["none", "assumed"] | None = None
    """Whether guests on local storage have no replicas or assumed ones. If unset, ``topology`` decides."""
    ceph_pools: Annotated[tuple[CephPool, ...], Field(max_length=100)] = ()
    """The distinct settings of the replicated Ceph pools."""
    storage_used: CapacitySize | None = None
    """Space currently used by guest disks, excluding Ceph's copies."""
    storage_fill_percent: Percent | None = None
    """Fill level of the fullest storage that holds guest disks."""


class Keep(InputModel):
    """Backup retention: the number of backups kept for each period."""

    last: Annotated[int, Field(ge=0, le=1000)] = 0
    hourly: Annotated[int, Field(ge=0, le=1000)] = 0
    daily: Annotated[int, Field(ge=0, le=1000)] = 0
    weekly: Annotated[int, Field(ge=0, le=520)] = 0
    monthly: Annotated[int, Field(ge=0, le=240)] = 0
    yearly: Annotated[int, Field(ge=0, le=100)] = 0


class Backup(InputModel):
    """Backup requirements. Guests are backed up unless ``wanted`` is false."""

    wanted: bool | None = None
    keep: Keep | None = None
    daily_change_percent: Annotated[Exact, Field(ge=0, le=100)] | None = None
    offsite: Literal["none", "one-way", "two-way", "many-to-one", "hosted"] = "none"
    offsite_mbps: Annotated[Exact, Field(gt=0, le=10_000_000)] | None = None
    """Bandwidth of the link for the off-site copy, in Mbit/s."""
    offsite_window_hours: Annotated[Exact, Field(gt=0, le=24)] | None = None
    """Hours per day during which the off-site copy may use the link."""
    sync: Literal["pull", "push"] = "pull"
    """Whether the receiving server (``pull``) or the sending server (``push``) starts the copy."""
    streams: Annotated[int, Field(ge=1, le=64)] | None = None
    """Number of guests that are backed up in parallel."""
    tape: bool = False
    tape_sets: Annotated[int, Field(ge=1, le=520)] | None = None
    removable: bool = False
    """Whether to keep copies on removable disks that are stored off site."""
    removable_sets: Annotated[int, Field(ge=1, le=52)] | None = None
    s3: bool = False
    """Whether to keep a copy in a provider's object store."""
    encrypted: bool = False
    domains: Annotated[int, Field(ge=1, le=1000)] = 1
    """Number of separate encryption keys or datastores; there is no deduplication across them."""
    qdevice: bool = False
    """Whether the backup server hosts the QDevice, if one is needed."""
    own_network: bool = False
    """Whether backups and restores use dedicated ports in each node, with sufficiently fast switches."""


class Budget(InputModel):
    """The spending limit, net of VAT, over the subscription period. Without an amount there is no limit."""

    net: Annotated[Money, Field(ge=Decimal(0), le=Decimal(10) ** 15)] | None = None
    currency: Annotated[str, Field(pattern=r"^[A-Z]{3}$")] = "EUR"
    subscription_years: Annotated[int, Field(ge=1, le=5)] | None = None


class Preferences(InputModel):
    """Choices that narrow the search.

    ``platform``, ``cpu`` and ``drive`` are IDs of catalogue parts. ``rebuild_hours`` is the time allowed for Ceph to
    rebuild the copies of a failed node.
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
    """The protocol of a new storage system, or ``none`` to rule out buying one."""
    management_network: bool = False
    """Whether each node has dedicated ports for its web interface and SSH, not shared with guests."""


class Project(InputModel):
    """All input of a project. ``format`` and ``workload`` are required."""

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
    """Whether the machines have no Internet access."""
    mail_gateways: Annotated[int, Field(ge=0, le=100)] = 0
    rules: dict[str, int | float | str] = Field(default_factory=dict)
    survey: dict[Name, Name] = Field(default_factory=dict)
    """Answers to additional self-assessment questions, by question ID. They do not affect the sizing.

    Multiple answers to one question are separated by commas.
    """
    unknown: tuple[Name, ...] = Field(default=(), max_length=1000)
    """Fields that the customer could not answer. Their values are assumptions and remain open questions."""
    offer: OfferTerms = OfferTerms()
    tender: tuple[TenderAnswer, ...] = Field(default=(), max_length=10_000)
    """The bidder's manual answers to a buyer's requirements."""
    handover: dict[str, Name] = Field(default_factory=dict)
    """Names and addresses that override the proposed ones, by key. They are not part of an offer."""
    revisions: tuple[Revision, ...] = Field(default=(), max_length=1000)
    """The sent revisions, oldest first. Only their outcome changes after sending."""

    @model_validator(mode="after")
    def _validate_site_names(self) -> Project:
        names = [site.name for site in self.sites]
        if len(set(names)) != len(names):
            raise ValueError("sites: two sites have the same name")
        for index, group in enumerate(self.workload.groups):
            if group.site is not None and group.site not in names:
                raise ValueError(f'workload.groups.{index}.site: "{group.site[:40]}" is not one of the sites')
        for index, link in enumerate(self.site_links):
            for end in link.between:
                if end not in names:
                    raise ValueError(f'site_links.{index}.between: "{end[:40]}" is not one of the sites')
        return self


class Revision(SentOffer):
    """A sent offer with the project it was created from. That project contains no revisions."""

    asked: Project

    @model_validator(mode="after")
    def _reject_nested_revisions(self) -> Revision:
        if self.asked.revisions:
            raise ValueError("asked: the project of a revision holds no revisions")
        return self


Project.model_rebuild()
