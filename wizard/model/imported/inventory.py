"""The current inventory as found by an import: ``rackwright-import/1``."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, datetime
from fractions import Fraction
from typing import Literal

from pydantic import BaseModel, ConfigDict, Field, InstanceOf
from pydantic.json_schema import SkipJsonSchema

from wizard.model.imported.cluster_report import Cluster
from wizard.model.imported.column_meanings import Question, TableInterpretation
from wizard.model.imported.list_marks import FoundMark
from wizard.model.imported.measured import MeasuredUse
from wizard.model.inputs.offer_terms import VmwareEdition
from wizard.model.inputs.project import Hypervisor
from wizard.model.inputs.stored_inventory import (
    ClusterTarget,
    Firmware,
    HardwareWay,
    SourceDatastore,
    SourceHosts,
    VmObstacle,
    VmRule,
)
from wizard.model.parts.servers import Server, Statistic
from wizard.model.values.text import Language, Text
from wizard.model.values.units import GIB, TIB, Exact

MAX_PLAUSIBLE_GUEST_BYTES = 100 * TIB
"""A guest with more storage is more likely a data error than real; some files list petabytes per guest."""


_COVER_TOLERANCE = Fraction(1, 10)
"""Swap and boot partitions are in no list of file systems, and bind mounts may be in it twice."""
_MIN_OUTSIDE_BYTES = 20 * GIB


class _FrozenModel(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


class Guest(_FrozenModel):
    """One virtual machine or container of the inventory. Unknown values are null, never zero."""

    name: str
    key: str
    power: Literal["on", "off", "suspended"] | None
    vcpus: int | None
    memory_bytes: int | None
    provisioned_bytes: int | None = None
    used_bytes: int | None = None
    disk_bytes: int | None = None
    """Sum of the virtual disks, as the guest sees them."""
    os: str | None = None
    cluster: str | None = None
    host: str | None = None
    kind: Literal["vm", "container"] = "vm"
    cpu_percent: Exact | None = None
    """Utilisation of the guest's vCPUs, if measured."""
    memory_used_bytes: int | None = None
    measured_days: int | None = None
    """Length of the measurement in days; 0 means a single sample."""
    obstacles: tuple[VmObstacle, ...] = ()
    """Obstacles to migrating the guest unchanged."""
    site: str | None = None
    """The source site, such as a vSphere datacenter."""
    networks: tuple[str, ...] = ()
    firmware: Firmware | None = None
    statistic: Statistic | None = None
    """What ``cpu_percent`` is."""
    iops: int | None = None
    write_percent: int | None = None
    """Share of ``iops`` that are writes."""
    network_mbps: Exact | None = None
    """Network traffic in the busier direction."""
    is_short_of_memory: bool = False
    """Whether the hypervisor balloons or swaps the guest's memory."""
    description: str = Field(default="", exclude=True, repr=False)
    """Annotations and other free text about the guest. It may contain secrets, so no project stores it."""
    ha: bool | None = None
    """False if the list says that the guest needs no HA."""
    file_system_bytes: int | None = None
    """Capacity of the file systems that the guest reports."""
    file_system_used_bytes: int | None = None
    rules: tuple[VmRule, ...] = ()
    """The rules of its source cluster that it belongs to."""
    row_name: SkipJsonSchema[str] = Field(default="", exclude=True)
    """The name of its row, in a list whose rows stand for several VMs."""
    list_row: SkipJsonSchema[str] = Field(default="", exclude=True)
    """Identifies its row of a hand-kept list, if that stays a row of the workload."""

    @property
    def has_outside_data(self) -> bool:
        """Whether the guest has file systems that are not on its virtual disks, such as iSCSI volumes."""
        excess = (self.file_system_bytes or 0) - (self.disk_bytes or 0)
        tolerance = max(_MIN_OUTSIDE_BYTES, int((self.disk_bytes or 0) * _COVER_TOLERANCE))
        return bool(self.disk_bytes) and excess > tolerance

    @property
    def data_bytes(self) -> int | None:
        """The space in use: by the guest's file systems if they cover its disks, else as the platform reports it.

        The platform also counts the empty part of thick disks, and the copies of vSAN.
        """
        disks = self.disk_bytes
        is_covered = bool(disks) and (self.file_system_bytes or 0) >= (disks or 0) * (1 - _COVER_TOLERANCE)
        if is_covered and self.file_system_used_bytes and not self.has_outside_data:
            return self.file_system_used_bytes
        return self.used_bytes


class Totals(_FrozenModel):
    """Totals of the rows that are sized, including powered-off guests but not excluded rows."""

    rows: int
    guests: int
    powered_on: int | None
    powered_off: int | None
    suspended: int | None
    vcpus: int | None
    memory_bytes: int | None
    provisioned_bytes: int | None
    used_bytes: int | None
    measured: MeasuredUse | None = None


class Excluded(_FrozenModel):
    """Numbers of excluded rows, by reason."""

    template: int = 0
    placeholder: int = 0
    vcls: int = 0
    ft_secondary: int = 0
    unnamed: int = 0


class Hosts(_FrozenModel):
    """Totals of the inventory's physical hosts."""

    count: int | None = None
    sockets: int | None = None
    cores: int | None = None
    memory_bytes: int | None = None


class AuditEntry(_FrozenModel):
    """A note on the import: data that was omitted, filled in or looks doubtful."""

    level: Literal["info", "warning", "error"]
    text: str
    where: str
    message: SkipJsonSchema[InstanceOf[Text] | None] = Field(default=None, exclude=True, repr=False)
    """``text`` before translation. Names of VMs and hosts appear only in values called ``name`` or ``names``."""
    mark: SkipJsonSchema[InstanceOf[FoundMark] | None] = Field(default=None, exclude=True, repr=False)
    """The cell or row that the entry is about. A project stores this instead of ``message``, which cites it."""
    question: SkipJsonSchema[InstanceOf[Question] | None] = Field(default=None, exclude=True, repr=False)
    """The question whose answer settles the entry."""


class ImportAnswer(_FrozenModel):
    """One answer to a question about an import."""

    text: str
    map: str
    """The argument of ``--map`` that gives this answer."""


class ImportQuestion(_FrozenModel):
    """A question that a sheet or file leaves open."""

    text: str
    where: str
    blocking: bool
    """Whether the import needs the answer. If not, the audit has a warning about the doubt."""
    answers: tuple[ImportAnswer, ...]


class ImportProposal(_FrozenModel):
    """A proposal on how some VMs are planned. It applies only once it is answered."""

    text: str
    vms: tuple[str, ...]
    option: str
    """The command-line option that answers it."""
    proposed: str
    answer: str | None


class ImportQuestions(_FrozenModel):
    """The output of an import that cannot continue without answers."""

    format: Literal["rackwright-import-questions/1"] = "rackwright-import-questions/1"
    questions: tuple[ImportQuestion, ...]


def list_questions(tables: Iterable[TableInterpretation], language: Language) -> tuple[ImportQuestion, ...]:
    """Return the open questions of some tables in a language."""
    return tuple(
        ImportQuestion(
            text=question.text.render(language),
            where=table.name,
            blocking=question.is_blocking,
            answers=tuple(
                ImportAnswer(text=choice.text.render(language), map=question.map_argument(choice))
                for choice in question.choices
            ),
        )
        for table in tables
        for question in table.questions
    )


class PlatformContract(_FrozenModel):
    """What an export says about the licences of today's platform. It never has their keys."""

    edition: VmwareEdition | None = None
    cores: int | None = None
    """The licensed cores that are in use."""
    until: date | None = None
    """The day on which the first licence expires."""


class ImportTarget(_FrozenModel):
    """Where the VMs of one source cluster go. The proposal applies only once it is accepted."""

    source: str
    """Its site and cluster, as ``--target`` takes them."""
    hosts: int
    vms: int
    proposed: ClusterTarget
    reason: str
    answer: ClusterTarget | None


class ImportHardware(_FrozenModel):
    """What of today's hardware one planned cluster keeps."""

    cluster: str
    proposed: HardwareWay
    reason: str
    answer: HardwareWay | None


class ImportPlan(_FrozenModel):
    """The plan for today's clusters. An estate with one cluster has no targets."""

    targets: tuple[ImportTarget, ...] = ()
    hardware: tuple[ImportHardware, ...] = ()


class SourceFile(_FrozenModel):
    """An imported file."""

    name: str
    format: str
    version: str | None = None
    hypervisor: SkipJsonSchema[Hypervisor | None] = Field(default=None, exclude=True)
    """The hypervisor that the file describes, if its format implies one."""


class Inventory(_FrozenModel):
    """The complete result of one import."""

    format: Literal["rackwright-import/1"] = "rackwright-import/1"
    files: tuple[SourceFile, ...]
    totals: Totals
    excluded: Excluded
    hosts: Hosts
    audit: tuple[AuditEntry, ...]
    questions: tuple[ImportQuestion, ...] = ()
    """The questions that the import has answered with the most likely reading."""
    proposals: tuple[ImportProposal, ...] = ()
    plan: ImportPlan = ImportPlan()
    hypervisor: Hypervisor | None = None
    """Today's platform, if a file names it."""
    contract: PlatformContract | None = None
    exported_at: SkipJsonSchema[datetime | None] = Field(default=None, exclude=True)
    """The local time of the newest export that states one."""
    servers: tuple[Server, ...] = ()
    """The hosts whose cores and memory are known, with identical ones grouped."""
    located_servers: SkipJsonSchema[tuple[SourceHosts, ...]] = Field(default=(), exclude=True)
    """The same hosts, grouped within each source site and cluster; without the nodes of ``cluster``."""
    datastores: SkipJsonSchema[tuple[SourceDatastore, ...]] = Field(default=(), exclude=True)
    cluster: SkipJsonSchema[InstanceOf[Cluster]] = Field(default=Cluster(), exclude=True)
    """Data from Proxmox VE and Ceph files other than the guests."""
    guests: tuple[Guest, ...] = Field(default=(), exclude=True)
    """The individual rows; the JSON of ``import --json`` contains only the totals."""
    tables: SkipJsonSchema[tuple[TableInterpretation, ...]] = Field(default=(), exclude=True)
    """The interpretation of each table's columns, for the user to review and correct."""
