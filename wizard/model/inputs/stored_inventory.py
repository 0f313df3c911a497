"""What a project keeps of its imports: each VM and host, the user's choices and the notes on both."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import datetime
from operator import not_
from typing import Annotated, Final, Literal, NamedTuple

from pydantic import Field

from wizard.model.inputs.workload import Count, GuestGroup, Measured, NetworkMbps, ObstacleKind
from wizard.model.parts.servers import Datastore, Server
from wizard.model.values.input_model import InputModel, Name
from wizard.model.values.text import Text, Translations
from wizard.model.values.units import CapacitySize

DiskBasis = Literal["disk", "provisioned", "used"]
PoweredOffChoice = Literal["size", "disks-only", "exclude"]
SqlEdition = Literal["standard", "enterprise", "none"]
"""The SQL Server licence that a VM needs; ``none`` is also right for the free editions."""
SiteChoice = Literal["together", "separately"]
ClusterTarget = Literal["main", "own", "standby", "branch", "exclude"]
"""Where a source cluster goes: into the main cluster, a further one, the standby site or a branch, or nowhere."""
HardwareWay = Literal["keep", "new-storage", "new-servers", "new"]
"""Whether a planned cluster keeps today's servers and array, only the array, or nothing."""
Figure = Literal["vcpus", "memory", "disk"]
MarkedField = Literal["name", "count", "vcpus", "memory", "disk"]
Power = Literal["on", "off", "suspended"]
Firmware = Literal["bios", "uefi"]
RuleKind = Literal["apart", "together", "other"]
OpenProposal = Literal[
    "open-replicas",
    "open-appliances",
    "open-backup-servers",
    "open-powered-off",
    "open-sql-server",
    "open-anti-affinity",
]
VmObstacle = (
    ObstacleKind
    | Literal["vsan", "fault-tolerance", "independent-disk", "secure-boot", "untested-host", "cluster-rule"]
    | OpenProposal
)
"""An obstacle to migrating a VM. The offer names those of ``ObstacleKind``; the hand-over's VM list names all."""

POWER_LABELS: Final = {"on": Text("running"), "off": Text("powered off"), "suspended": Text("suspended")}
_STORED_SITE_QUESTION: Final = " are planned together in one cluster"
"""Frozen: the end of the note about sites in projects whose notes have no key."""
MAX_RULES_PER_VM: Final = 100
NAMES_PLACEHOLDER: Final = "[…]"
_PLACEHOLDER: Final = re.compile(r"\[(?:…|\d+)\]")


class Location(NamedTuple):
    """The source site and cluster of a VM or host; a name is empty if the inventory has none."""

    site: str
    cluster: str


class _Located(InputModel):
    site: Name = ""
    """Source site, such as a vSphere datacenter."""
    cluster: Name = ""
    """Source cluster."""

    @property
    def location(self) -> Location:
        """The source site and cluster."""
        return Location(self.site, self.cluster)


class VmRule(InputModel):
    """A rule of the source cluster that a VM belongs to."""

    kind: RuleKind
    """Whether the rule keeps its VMs apart or together. Only ``apart`` can be planned."""
    name: Name
    """Name in the source cluster. No customer file contains it."""


class SourceVm(_Located):
    """One imported VM or container. A figure that the inventory lacks is unset."""

    name: Name
    """Name, unique in the project: a number is appended to a repeated one."""
    source_name: Name | None = None
    """Name in the inventory, if it differs from ``name``."""
    kind: Literal["vm", "container"] = "vm"
    """Whether this is a virtual machine or a container."""
    power: Power | None = None
    """Power state at the time of the export."""
    system: Name = ""
    """Operating system."""
    host: Name = ""
    """Source host."""
    networks: Annotated[tuple[Name, ...], Field(max_length=100)] = ()
    """Networks or port groups that the VM is connected to."""
    firmware: Firmware | None = None
    """Boot firmware."""
    vcpus: Annotated[int, Field(ge=1, le=100_000)] | None = None
    """Number of vCPUs."""
    memory: Annotated[CapacitySize, Field(gt=0)] | None = None
    """Allocated memory."""
    disk: CapacitySize | None = None
    """Total size of the virtual disks."""
    provisioned: CapacitySize | None = None
    """Provisioned space, including swap files and snapshots."""
    used: CapacitySize | None = None
    """Space in use."""
    measured: Measured | None = None
    """Measured usage."""
    obstacles: Annotated[tuple[VmObstacle, ...], Field(max_length=100)] = ()
    """Obstacles to migrating the VM unchanged."""
    excluded: bool = False
    """Whether the user has left this VM out."""
    iops: Count | None = None
    """Measured I/O operations per second."""
    write_percent: Annotated[int, Field(ge=0, le=100)] | None = Field(
        default=None, exclude_if=lambda share: share is None
    )
    """Measured share of ``iops`` that are writes, in percent."""
    network_mbps: NetworkMbps | None = Field(default=None, exclude_if=lambda mbps: mbps is None)
    """Measured network traffic in the busier direction, in Mbit/s."""
    looks_like: Literal["replica", "lone-replica", "appliance", "backup-server"] | None = None
    """What name and annotation suggest: a replica, one without its original, a platform appliance, a backup server."""
    likely_sql: Literal["standard", "enterprise", "unknown"] | None = None
    """The edition, if name or annotation suggest SQL Server."""
    keeps_memory: bool = False
    """Whether the VM never gets less memory: a database, one that balloons or swaps, or by the user's choice."""
    plan: Literal["size", "disks-only"] | None = None
    """The user's exception to ``choices`` for this VM."""
    sql_server: SqlEdition | None = None
    """The user's exception to ``choices.sql_server`` for this VM."""
    ha: bool | None = None
    """False if the list says that the VM needs no HA. Default: ``availability.ha``."""
    row_name: Name = Field(default="", exclude_if=not_)
    """Name of its row in a list with a number of VMs. Its group has this name, also in customer files."""
    list_row: Count | None = Field(default=None, exclude_if=not_)
    """A number that the VMs of one row of a hand-kept list share. They form a group of their own."""
    rules: Annotated[tuple[VmRule, ...], Field(max_length=MAX_RULES_PER_VM)] = Field(default=(), exclude_if=not_)
    """The rules of its source cluster that it belongs to."""

    def lacks(self, figure: Figure) -> bool:
        """Return whether a figure must be estimated."""
        has_other_size = figure == "disk" and bool(self.provisioned or self.used)
        return getattr(self, figure) is None and not has_other_size

    @property
    def is_stopped(self) -> bool:
        """Whether the VM was powered off or suspended."""
        return self.power in ("off", "suspended")


class SourceHosts(_Located):
    """Identical hosts of one source cluster."""

    server: Server
    """The hosts, as they appear in ``existing.servers``."""


class SourceDatastore(_Located):
    """The datastores of one kind in one source cluster."""

    datastore: Datastore
    """Their totals, as they appear in ``existing.datastores``."""
    names: Annotated[tuple[Name, ...], Field(max_length=10_000)] = Field(default=(), exclude_if=not_)
    """The names of shared ones."""
    other_clusters: Annotated[tuple[Name, ...], Field(max_length=10_000)] = Field(default=(), exclude_if=not_)
    """The other source clusters of the site that mount them."""


class ExcludedLocation(_Located):
    """A source cluster whose VMs and hosts are left out."""


class TargetChoice(_Located):
    """The target of one source cluster."""

    target: Literal["main", "own", "standby", "branch"]
    """The main cluster, a further cluster at the same site, the standby site or a branch."""


class SourceCluster(_Located):
    """The totals of one source cluster without any names, whatever is planned for its VMs."""

    target: ClusterTarget = "main"
    """Where its VMs go."""
    groups: Annotated[tuple[GuestGroup, ...], Field(max_length=10_000)] = ()
    """Its VMs, with the average memory and disks of those that have the same vCPUs and software."""
    replicas: Count = 0
    """How many of them are replicas."""
    servers: Annotated[tuple[Server, ...], Field(max_length=10_000)] = ()
    """Its hosts."""


class ImportChoices(InputModel):
    """How the imported VMs are counted."""

    storage: DiskBasis = "disk"
    """The figure that counts as a VM's disk size. If a VM lacks it, another one is used."""
    powered_off: PoweredOffChoice = "size"
    """Whether VMs that are off or suspended are sized in full, with their disks only, or not at all."""
    powered_off_confirmed: bool = False
    """Whether ``powered_off: size`` is the user's answer and not just the default."""
    replicas: PoweredOffChoice | None = None
    """The same choice for replicas of other VMs. While it is open, they count like other powered-off VMs."""
    appliances: PoweredOffChoice | None = None
    """The same choice for the old platform's appliances. While it is open, they count like other VMs."""
    backup_servers: PoweredOffChoice | None = Field(default=None, exclude_if=not_)
    """The same choice for the servers that hold today's backups. While it is open, they count like other VMs."""
    sql_server: Literal["stated", "standard", "enterprise", "none"] | None = None
    """The licence of likely SQL Server VMs; ``stated`` is the annotated edition, else Standard. Default: none yet."""
    anti_affinity: Literal["keep", "drop"] | None = Field(default=None, exclude_if=not_)
    """Whether the imported anti-affinity rules become labels of the VM groups. While it is open, they do not."""
    sites: SiteChoice | None = None
    """Whether all VMs run at one site, or each source site (with only one, each cluster) gets its own. Default: one."""
    targets: Annotated[tuple[TargetChoice, ...], Field(max_length=10_000)] = Field(default=(), exclude_if=not_)
    """The target of each source cluster, in place of ``sites``. One that is not listed joins the main cluster."""
    excluded: Annotated[tuple[ExcludedLocation, ...], Field(max_length=10_000)] = ()
    """The source clusters that are left out."""
    assumed_vcpus: Annotated[int, Field(ge=1, le=100_000)] | None = None
    """vCPUs of a VM that has no figure. Default: the median of the others."""
    assumed_memory: Annotated[CapacitySize, Field(gt=0)] | None = None
    """Memory of a VM that has no figure. Default: the median of the others."""
    assumed_disk: CapacitySize | None = None
    """Disk size of a VM that has no figure. Default: the median of the others."""


class ListMark(InputModel):
    """A doubtful cell of a hand-kept list, or a row that is left out."""

    row: Count
    """The row in the file."""
    heading: Name = ""
    """The heading of the cell's column."""
    vm: Name = ""
    """The first VM of the row. No customer file contains it."""
    field: MarkedField | None = None
    """The field of its group that is doubtful; unset for a row that is left out."""
    cell: Name = ""
    """The original text. No customer file contains it."""
    is_typed: bool = False
    """Whether the user has entered the value since."""


class ImportNote(InputModel):
    """A statement about an import. What it cites from the files is kept apart, so that it can be withheld."""

    text: Annotated[dict[str, Name], Field(min_length=1, max_length=100)]
    """The statement by language code, with ``[1]``, ``[2]`` … for the quotes and ``[…]`` for the names."""
    quotes: Annotated[tuple[Name, ...], Field(max_length=1000)] = ()
    """The headings, sheets, files and sites that the statement cites."""
    names: Annotated[tuple[Name, ...], Field(max_length=1000)] = ()
    """The VMs and hosts that the statement cites. No customer file contains them."""
    where: Name = ""
    """The file and sheet that the note is about."""
    is_doubt: bool = False
    """Whether the figures may be wrong until someone has checked this."""
    key: Literal["sites"] | None = None
    """Set by the program for a note that it must recognise: ``sites`` says that several sites are planned together."""
    mark: ListMark | None = Field(default=None, exclude_if=not_)
    """The cell or row that the statement is about."""
    question: Count | None = Field(default=None, exclude_if=not_)
    """The number of the import's question that settles the doubt, from 1."""

    def without_names(self) -> ImportNote:
        """Return the note without its VMs, its file and the text of its cell."""
        mark = self.mark and ListMark(row=self.mark.row, heading=self.mark.heading, field=self.mark.field)
        return self.model_copy(update={"names": (), "where": "", "mark": mark, "question": None})

    @property
    def is_site_question(self) -> bool:
        """Whether the note says that several sites are planned together because the user has not chosen."""
        return self.is_doubt and (self.key == "sites" or self.text.get("en", "").endswith(_STORED_SITE_QUESTION))

    def message(self, *, with_names: bool = False) -> Text:
        """Return the statement, after the place of its cell if it has one."""
        statement = self.statement(with_names=with_names)
        if self.mark is None or self.mark.field is None:
            return statement
        return Text("row {row}, {heading}: {text}", row=str(self.mark.row), heading=self.mark.heading, text=statement)

    def statement(self, *, with_names: bool = False) -> Text:
        """Return the statement with its quotes."""

        def completed(text: str) -> str:
            names = iter(self.names if with_names else ())
            quotes = {f"[{number}]": quote for number, quote in enumerate(self.quotes, start=1)}
            return _PLACEHOLDER.sub(
                lambda match: (
                    next(names, match[0]) if match[0] == NAMES_PLACEHOLDER else quotes.get(match[0], match[0])
                ),
                text,
            )

        return Text("{text}", text=Translations(tuple((code, completed(text)) for code, text in self.text.items())))


class StoredInventory(InputModel):
    """The imported VMs and hosts, including those that are left out, so that the choices can be changed later.

    The window derives ``workload.groups`` again when a choice changes; editing this section does not.
    """

    files: Annotated[tuple[Name, ...], Field(max_length=10_000)] = ()
    """Names of the imported files."""
    choices: ImportChoices = ImportChoices()
    """How the VMs are counted."""
    file_notes: Annotated[tuple[ImportNote, ...], Field(max_length=10_000)] = ()
    """What was left out of the files or is doubtful in them. Delete a doubt once it is settled."""
    choice_notes: Annotated[tuple[ImportNote, ...], Field(max_length=20_000)] = ()
    """The effects of the choices; rewritten whenever one changes."""
    average_disks: Annotated[tuple[int, ...], Field(max_length=100_000)] = ()
    """The groups' disk sizes that are averages, in bytes. Any other difference from a VM's own size is an edit."""
    derived_used: Annotated[tuple[int, ...], Field(max_length=100_000)] = ()
    """The groups' values of ``disk_used`` as they were derived; any other is an edit."""
    vms: Annotated[tuple[SourceVm, ...], Field(max_length=1_000_000)] = ()
    """The VMs and containers. An import of more than 50,000 keeps only their groups."""
    hosts: Annotated[tuple[SourceHosts, ...], Field(max_length=10_000)] = ()
    """The hosts."""
    datastores: Annotated[tuple[SourceDatastore, ...], Field(max_length=10_000)] = ()
    """The datastores."""
    clusters: Annotated[tuple[SourceCluster, ...], Field(max_length=10_000)] = Field(default=(), exclude_if=not_)
    """The totals of each source cluster, largest first. The business case starts from them."""
    exported_at: datetime | None = Field(default=None, exclude_if=not_)
    """The local time of the export, at which a single sample of the load was taken."""

    left_out: Count = Field(default=0, exclude_if=not_)
    """In a file without ``vms``: how many of them are not planned."""
    estimates: dict[Figure, int] = Field(default={}, exclude_if=not_)
    """The vCPUs, and the bytes of memory and disk, that were given to VMs without such a figure."""
    estimated: Count = Field(default=0, exclude_if=not_)
    """In a file without ``vms``: how many of them are planned with an estimate."""
    has_list: bool = Field(default=False, exclude_if=not_)
    """Whether one of the files is a hand-kept list."""

    def vms_by_name(self) -> dict[str, SourceVm]:
        """Return the VMs by their unique name."""
        return {vm.name: vm for vm in self.vms}

    @property
    def assumptions(self) -> tuple[ImportNote, ...]:
        """The effects of the choices, then the open doubts."""
        return (*self.choice_notes, *(note for note in self.file_notes if note.is_doubt))

    @property
    def points_to_check(self) -> int:
        """The number of open doubts, other than the question about the sites."""
        return sum(note.is_doubt and not note.is_site_question for note in self.assumptions)

    @property
    def open_marks(self) -> tuple[ImportNote, ...]:
        """The doubts about single cells."""
        return tuple(note for note in self.file_notes if note.is_doubt and note.mark)

    def describe_points_to_check(self) -> Text:
        """Return how many cells are marked, or how many points are open if some concern no cell."""
        if len(self.open_marks) == self.points_to_check:
            return Text("{n:cell|cells} to check", n=self.points_to_check)
        return Text("{n:point|points} to check", n=self.points_to_check)

    def marked_fields(self, *, only_typed: bool = False) -> set[tuple[int | None, str | None]]:
        """Return the ``list_row`` and the field of each mark, whether open or settled."""
        marks = [note.mark for note in self.file_notes if note.mark and (note.mark.is_typed or not only_typed)]
        vms = self.vms_by_name() if marks else {}
        return {(vms[mark.vm].list_row, mark.field) for mark in marks if mark.vm in vms}

    def estimated_names(self, groups: Iterable[GuestGroup]) -> set[str]:
        """Return the imported VMs of a project's groups that have an estimate that nobody has replaced."""
        if not self.estimates:
            return set()
        vms = self.vms_by_name()
        typed = self.marked_fields(only_typed=True)

        def has_estimate(vm: SourceVm, group: GuestGroup, figure: Figure) -> bool:
            if not vm.lacks(figure) or (vm.list_row, figure) in typed:
                return False
            is_average = figure == "disk" and not vm.list_row and group.disk in self.average_disks
            return is_average or getattr(group, figure) == self.estimates[figure]

        names = set()
        for group in groups:
            for name in group.members[: group.count]:
                if name in vms and any(has_estimate(vms[name], group, figure) for figure in self.estimates):
                    names.add(name)
        return names

    def count_estimated(self, groups: Sequence[GuestGroup]) -> int:
        """Return how many VMs of a project's groups have such an estimate."""
        if not self.estimates:
            return self.estimated
        estimated = self.estimated_names(groups)
        imported = self.vms_by_name()
        total = 0
        for group in groups:
            members = [name for name in group.members[: group.count] if name in imported]
            count = sum(name in estimated for name in members)
            # A raised count adds VMs of the same estimated size.
            total += group.count if members and count == len(members) else count
        return total

    def count_left_out(self, groups: Iterable[GuestGroup]) -> int:
        """Return how many imported VMs are in none of a project's groups."""
        if not self.vms:
            return self.left_out
        planned = {name for group in groups for name in group.members[: group.count]}
        return sum(vm.name not in planned for vm in self.vms)

    def without_names(self, groups: Sequence[GuestGroup], *, counts_left_out: bool = True) -> StoredInventory:
        """Return only the assumptions and the totals of the clusters, without any VM or file.

        The result also says how many VMs of the project's ``groups`` are estimated, and how many are left out.
        """
        left_out = self.count_left_out(groups) if counts_left_out else 0
        notes = (note.without_names() for note in self.assumptions)
        return StoredInventory(
            choice_notes=tuple(notes), clusters=self.clusters, left_out=left_out, estimated=self.count_estimated(groups)
        )
