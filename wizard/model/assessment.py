"""The sizing result: every topology with its design or exclusion reasons (``rackwright-assessment/1``).

The screen, PDF, workbook and JSON display these records without calculating anything themselves.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from typing import ClassVar, Literal

from pydantic import ConfigDict, TypeAdapter, computed_field

from wizard.model.backup import BackupDesign
from wizard.model.bought import BillLine as BillLine
from wizard.model.bought import DesignPrice as DesignPrice
from wizard.model.bought import DriveSet as DriveSet
from wizard.model.bought import NodeSet as NodeSet
from wizard.model.bought import PortSet as PortSet
from wizard.model.bought import Power as Power
from wizard.model.cabling import CableRun, Contention, DiagramLink, LinkFallback
from wizard.model.calculation import Calculation
from wizard.model.existing import ExistingAssessment, Extension
from wizard.model.exploration import Exploration
from wizard.model.failures import Downtime, DriveGroups, Failure
from wizard.model.findings import Finding as Finding
from wizard.model.findings import Reason as Reason
from wizard.model.judgement import Level as Level
from wizard.model.judgement import Verdict as Verdict
from wizard.model.money import Money
from wizard.model.pools import Storage as Storage
from wizard.model.project import Topology
from wizard.model.text import Text
from wizard.model.units import Exact


@dataclass(frozen=True, slots=True)
class Assumption:
    """A default that was used because the project does not specify a value."""

    key: str
    value: str
    text: Text
    saves: Text | None = None
    """The saving from a less strict answer, if it affects the price. Omitted from customer documents."""


@dataclass(frozen=True, slots=True)
class LargestGuest:
    """The largest number of vCPUs and the largest memory of any one guest (not always the same guest)."""

    vcpus: int
    memory_bytes: int


@dataclass(frozen=True, slots=True)
class DemandSummary:
    """The workload's demand at the end of the planning period; ``guests`` is today's number."""

    guests: int
    vcpus: int
    memory_bytes: int
    disk_bytes: int
    iops: int | None
    largest_guest: LargestGuest
    reserve_percent: Exact | None = None
    """Reserve added to measured usage; null if sizing is based on allocated resources."""


@dataclass(frozen=True, slots=True)
class Compute:
    """Cores and memory needed by and available to guests, before and after the planned failure."""

    failures_tolerated: int
    cores_needed: int
    cores_available: int
    cores_after_failure: int
    memory_needed_bytes: int
    memory_available_bytes: int
    memory_after_failure_bytes: int
    cores_needed_after_failure: int
    memory_needed_after_failure_bytes: int
    placement_after_failure: Text

    @property
    def plans_failure(self) -> bool:
        """Whether a failure is planned for, meaning that some guests must keep running after it."""
        return self.cores_needed_after_failure > 0


@dataclass(frozen=True, slots=True)
class StorageSystem:
    """A purchased storage system with its drives, including hot spares."""

    part: str
    text: str
    drives: tuple[DriveSet, ...]


@dataclass(frozen=True, slots=True)
class Quorum:
    """The cluster's votes and the number of node failures it tolerates."""

    votes: int
    needed: int
    node_failures_tolerated: int
    qdevice: bool
    tie_breaker: bool
    node_failures_without_witness: int | None = None
    """Node failures tolerated while the QDevice or tie-breaker is down."""
    reform_seconds: Exact | None = None
    """Seconds until Corosync has formed a new membership after a node failure."""
    monitors: int | None = None
    """Number of Ceph monitors, each on a separate node; null if the cluster does not run Ceph."""


@dataclass(frozen=True, slots=True)
class Network:
    """One network, with ``links`` ports per node."""

    name: str
    links: int
    gbps: int
    dedicated: bool
    redundancy: Text
    connector: str
    because: Text
    fallback: LinkFallback | None = None
    """Machine-readable form of ``redundancy``."""


@dataclass(frozen=True, slots=True)
class Recovery:
    """Data loss (RPO) and recovery time (RTO) after a node failure. Unknown values are null."""

    rpo_minutes: Exact | None
    rto_minutes: int | None
    site_loss_survived: bool
    text: Text
    parts: tuple[RecoveryPart, ...] = ()
    """Breakdown of the RPO and RTO."""


@dataclass(frozen=True, slots=True)
class RecoveryPart:
    """One component of the data loss (``rpo``) or of the recovery time (``rto``)."""

    of: Literal["rpo", "rto"]
    text: Text
    seconds: Exact


@dataclass(frozen=True, slots=True)
class Traffic:
    """Network load caused by maintenance and failures. Values that do not apply to the design are null."""

    evacuation_bytes: int
    """Guest memory that is live-migrated when one node is evacuated."""
    evacuation_network: str
    evacuation_gbps: int
    evacuation_minutes: int
    text: Text
    """Description of how the data copies of a failed node are handled."""
    rebuild_bytes: int | None = None
    rebuild_minutes: int | None = None
    rebuild_gbps: Exact | None = None
    """Rebuild load on the port of each node that receives copies."""
    rebuild_link_share: Exact | None = None
    """Rebuild load as a share of the port speed."""
    write_limit_bytes_per_second: int | None = None
    """Upper bound on the total client write rate, given the ports and copies. It is not guaranteed."""
    site_load_gbps: Exact | None = None
    """Load of guest writes on the link between two sites."""
    site_gbps_needed: Exact | None = None
    site_gbps: Exact | None = None
    """Specified bandwidth between the sites."""


@dataclass(frozen=True, slots=True)
class Design:
    """A fully sized topology with its nodes, storage, networks, bill and findings."""

    nodes: tuple[NodeSet, ...]
    compute: Compute
    storage: Storage
    quorum: Quorum
    networks: tuple[Network, ...]
    ports_per_node: int
    backup: BackupDesign | None
    recovery: Recovery
    power: Power
    price: DesignPrice
    bill: tuple[BillLine, ...]
    findings: tuple[Finding, ...]
    calculations: tuple[Calculation, ...]
    links: tuple[DiagramLink, ...] = ()
    """Topology diagram links between nodes (``node-1`` …), switches (part ID and number), ``qdevice`` …"""
    per_site: tuple[SiteDesign, ...] = ()
    """The design of each site of a fleet."""
    traffic: Traffic | None = None
    """Null for a single node and for a fleet, whose sites each have their own."""
    cabling: tuple[CableRun, ...] = ()
    """One entry for each cable in the bill. The cables of a fleet's sites are in the site designs."""
    racks: int = 1
    """Number of racks over which the nodes are distributed in turn, so that one rack may fail."""
    storage_system: StorageSystem | None = None
    contention: tuple[Contention, ...] = ()
    """Bandwidth contention on shared ports. For a fleet, it is in the site designs."""
    drive_groups: tuple[DriveGroups, ...] = ()
    """The drive groups of each pool in ``storage.pools``."""
    failures: tuple[Failure, ...] = ()
    """Failure scenarios, least severe first. Like ``downtime``, they are calculated only on request."""
    downtime: Downtime | None = None
    topology: Topology | None = None
    """Null if the design has no nodes, but only a backup server."""
    assumed_cabling: tuple[CableRun, ...] = ()
    """The cables that existing servers are assumed to have. They have no part and are numbered after ``cabling``."""


@dataclass(frozen=True, slots=True)
class SiteDesign:
    """The design and topology of one site of a fleet."""

    site: str
    topology: Topology
    design: Design


@dataclass(frozen=True, slots=True)
class JudgedTopology:
    """One topology, excluded with reasons or with a complete design. ``rank`` starts at 1 among those sized."""

    id: Topology
    verdict: Verdict
    reasons: tuple[Reason, ...]
    design: Design | None
    rank: int | None = None
    ranking: Text | None = None
    """Explanation of the rank."""
    missing_net: Money | None = None
    """Amount by which the price exceeds the budget."""
    candidates: int = 0
    """Number of candidates that the search evaluated."""


@dataclass(frozen=True, slots=True)
class Assessment:
    """The result for every topology, in the order of :class:`Topology`."""

    __pydantic_config__: ClassVar = ConfigDict(defer_build=True)
    """Defer building the schema: it is large and needed only to write an assessment."""

    recommended: Topology | None
    recommendation: Text
    assumptions: tuple[Assumption, ...]
    demand: DemandSummary
    topologies: tuple[JudgedTopology, ...]
    calculations: tuple[Calculation, ...]
    """Calculations of the demand, which all designs share."""
    currency: str
    budget_net: Money | None
    priced_on: date
    catalogue_label: str
    catalogue_indicative: bool
    rule_sources: dict[str, str]
    """Source of every rule that a calculation refers to."""
    rules_changed: tuple[Assumption, ...]
    fingerprint: str
    exploration: Exploration | None = None
    """Results of the what-if analysis; null unless requested."""
    choice: Text | None = None
    """Reason for the recommended topology, without reference to the budget."""
    existing: ExistingAssessment | None = None
    """Assessment of the existing servers; null if the project neither lists nor keeps any."""
    workload_as_of: date | None = None
    """Date of the workload figures; null means ``priced_on``."""
    format: Literal["rackwright-assessment/1"] = field(default="rackwright-assessment/1")

    @property
    def growth_start(self) -> date:
        """The date from which growth and runways are counted."""
        return self.workload_as_of or self.priced_on

    def judged(self, topology: Topology) -> JudgedTopology:
        """Return the result for one topology."""
        return next(judged for judged in self.topologies if judged.id == topology)

    @property
    def extension(self) -> Extension | None:
        """The extension offered instead of a new design, if the project keeps its servers."""
        options = () if self.existing is None else self.existing.ways
        return next((option for option in options if option.chosen), None)

    @computed_field  # type: ignore[prop-decorator]
    @property
    def chosen(self) -> Design | None:
        """The design that is offered; null if there is none."""
        return None if self.best is None or self.extension is not None else self.best.design

    @property
    def best(self) -> JudgedTopology | None:
        """The recommended topology, if there is one."""
        return None if self.recommended is None else self.judged(self.recommended)


ASSESSMENT_ADAPTER: TypeAdapter[Assessment] = TypeAdapter(Assessment)
