"""What a row of existing equipment asks for, and what its details add."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Final, get_args

from wizard.choices.current_setup.equipment import (
    SERVERS_PATH,
    STORAGE_PATH,
    asks_to_keep_array,
    is_dated_with_import,
    with_equipment_row,
    without_equipment_row,
)
from wizard.choices.current_setup.host_load import describe_server_load
from wizard.model.imported.measured import STATISTIC_LABELS
from wizard.model.inputs.project import Project, TenGigabitConnector
from wizard.model.labels.names import STORAGE_LABELS
from wizard.model.parts.servers import Server
from wizard.model.values.text import Text
from wizard.ui.current_setup.plan_table import purchase_years
from wizard.ui.inventory.guest_columns import yes_no_options
from wizard.ui.inventory.place_columns import CLUSTER_COLUMN, SITE_COLUMN
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.text.equipment import DrivesCodec, PortsCodec
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import GUEST_SIZE_CODEC, DateCodec, NumberCodec, SizeCodec, TextCodec
from wizard.ui.widgets.fields.form import YES_NO_UNKNOWN
from wizard.ui.widgets.fields.record_form import RecordForm

_INTEGER: Final = NumberCodec(whole=True)
_OPTIONAL_TEXT: Final = TextCodec(optional=True)
_CAPACITY: Final = SizeCodec(default_unit="TB")
_PROTOCOLS: Final = ("nfs", "cifs", "iscsi", "fc", "sas", "ceph", "plugin", "sas-enclosure")
_OWN_FABRICS: Final = ("fc", "sas", "sas-enclosure")


@dataclass(frozen=True)
class RowTick:
    """A check box of each stored row."""

    key: str
    title: Text
    is_asked: Callable[[Project, Any], bool]
    store: Callable[[Project, bool, int], Project] | None = None
    """Stores the tick of the row at a position, if that takes more than setting its field."""


@dataclass(frozen=True)
class EquipmentKind:
    """The width of each column is its share of the row."""

    path: str
    title: Text
    hint: Text
    columns: tuple[EditableColumn, ...]
    required: tuple[str, ...]
    details: tuple[EditableColumn, ...]
    placeholders: Mapping[str, Text]
    tooltips: Mapping[str, Text]
    rows: Callable[[Project], Sequence[Any]]
    store: Callable[[Project, Mapping[str, Any], int], Project]
    remove: Callable[[Project, int], Project]
    tick: RowTick | None = None
    is_priced: bool = False
    """Whether a row begins with its tick, and ends with an amount that the owner of the list fills in."""
    asked_if: Mapping[str, Callable[[Project, Any], bool]] = field(default_factory=dict)
    """For a column that only some rows have, whether a row has it. The row is None until it is stored."""
    doubts: Mapping[str, Callable[[Any], Text | None]] = field(default_factory=dict)
    """For a column whose value may be assumed, what a screen reader says about its amber frame."""
    remarks: Callable[[Project, Any], Iterable[Text]] = lambda project, row: ()
    """What a stored row says about those of its details that are not used."""

    def asks(self, key: str, project: Project, record: object) -> bool:
        """Return whether a row has the field of a column."""
        return key not in self.asked_if or self.asked_if[key](project, record)

    def read(self, project: Project, row: int) -> object | None:
        """Return the row at a position, unless it is still to be entered."""
        rows = self.rows(project)
        return rows[row] if row < len(rows) else None

    @property
    def new_path(self) -> str:
        """The key of the rejected input for a row that is not stored yet."""
        return f"{self.path}.new"

    def form(self, row: int) -> RecordForm:
        """Return the form of the row at a position; after the last, it adds one."""
        read = partial(self.read, row=row)
        return RecordForm(
            self.title, self.columns, self.required, read, lambda project, values: self.store(project, values, row)
        )


def _asks_for_year(project: Project, server: Server | None) -> bool:
    return server is None or not is_dated_with_import(project, server)


def _year_options(this_year: int, project: Project) -> list[CellOption]:
    return purchase_years(this_year, (server.year for server in project.existing.servers))


def _statistic_options(project: Project) -> list[CellOption]:
    return [(statistic, localise(label)) for statistic, label in STATISTIC_LABELS.items()]


def _protocol_options(project: Project) -> list[CellOption]:
    return [(kind, localise(STORAGE_LABELS[kind])) for kind in _PROTOCOLS]


def _yes_no_unknown_options(project: Project) -> list[CellOption]:
    return [(value, localise(text)) for value, text in YES_NO_UNKNOWN]


def _connector_options(project: Project) -> list[CellOption]:
    connectors: list[CellOption] = [(connector, connector) for connector in get_args(TenGigabitConnector)]
    return [(None, tr("As the switches")), *connectors]


def _has_ethernet_storage(project: Project) -> bool:
    return any(system.kind not in _OWN_FABRICS for system in project.existing.storage)


def _has_several_sites(project: Project) -> bool:
    return len(project.sites) > 1


_SERVER_DETAILS: Final = (
    CLUSTER_COLUMN,
    EditableColumn("drives", Text("Data drives per server"), DrivesCodec()),
    EditableColumn("ports", Text("Ports per server, Gbit/s"), PortsCodec()),
    EditableColumn("cpu", Text("Processor"), _OPTIONAL_TEXT),
    EditableColumn("support_until", Text("Warranty until"), DateCodec()),
    EditableColumn("memory_type", Text("Memory type"), _OPTIONAL_TEXT),
    EditableColumn("memory_modules", Text("Fitted memory modules"), _INTEGER),
    EditableColumn("free_memory_slots", Text("Free memory slots"), _INTEGER),
    EditableColumn("sockets", Text("Populated sockets"), _INTEGER),
    EditableColumn("free_bays", Text("Free drive bays"), _INTEGER),
    EditableColumn("free_pcie_slots", Text("Free PCIe slots"), _INTEGER),
    EditableColumn("typical_watts", Text("Typical power, W"), NumberCodec("W", whole=True)),
    EditableColumn("threads", Text("Threads per server"), _INTEGER),
    EditableColumn("load.cpu_percent", Text("CPU load, %"), NumberCodec("%")),
    EditableColumn("load.memory_percent", Text("Memory in use, %"), NumberCodec("%")),
    EditableColumn("load.statistic", Text("Load measured as"), TextCodec(), options=_statistic_options),
    EditableColumn("load.days", Text("Days measured"), _INTEGER),
)


def server_kind(this_year: int) -> EquipmentKind:
    """Return the description of the rows of servers."""
    return EquipmentKind(
        path=SERVERS_PATH,
        title=Text("Existing servers"),
        hint=Text("Use one row for identical servers. The model and the year are optional."),
        columns=(
            EditableColumn("name", Text("Model or name"), TextCodec(), 200),
            EditableColumn("count", Text("Count"), _INTEGER, 60, numeric=True),
            EditableColumn("cores", Text("Cores per server"), _INTEGER, 110, numeric=True),
            EditableColumn("memory", Text("Memory per server"), GUEST_SIZE_CODEC, 130, numeric=True),
            EditableColumn("year", Text("Purchased"), _INTEGER, 130, options=partial(_year_options, this_year)),
            SITE_COLUMN,
        ),
        required=("count", "cores", "memory"),
        details=_SERVER_DETAILS,
        placeholders={
            "name": Text("e.g. PowerEdge R740"),
            "memory": Text.of("GiB"),
            "drives": Text("e.g. 8 × 3.84 TB SSD"),
            "ports": Text("e.g. 2 × 25 + 2 × 1"),
        },
        tooltips={
            "name": Text("For a known model, its age and its limits for upgrades are looked up."),
            "drives": Text("For example: 8 × 3.84 TB SSD + 2 × 12 TB HDD"),
            "load.cpu_percent": Text("Sizes the cores of the VMs on these servers."),
        },
        remarks=describe_server_load,
        rows=lambda project: project.existing.servers,
        store=lambda project, values, row: with_equipment_row(project, values, SERVERS_PATH, row),
        remove=lambda project, row: without_equipment_row(project, SERVERS_PATH, row),
        asked_if={"year": _asks_for_year},
    )


STORAGE_KIND: Final = EquipmentKind(
    path=STORAGE_PATH,
    title=Text("Existing storage"),
    hint=Text("Enter a storage array or NAS here. Drives inside the servers belong in the servers’ details."),
    columns=(
        EditableColumn("kind", Text("Protocol"), TextCodec(), 200, options=_protocol_options),
        EditableColumn("usable", Text("Usable capacity"), _CAPACITY, 177, numeric=True),
        EditableColumn("redundant", Text("Dual controller"), TextCodec(), 130, options=_yes_no_unknown_options),
        SITE_COLUMN,
    ),
    required=("kind", "usable"),
    details=(
        CLUSTER_COLUMN,
        EditableColumn(
            "connector",
            Text("Connector at 10 Gbit/s"),
            TextCodec(),
            options=_connector_options,
            is_visible=_has_ethernet_storage,
        ),
        EditableColumn("other_data", Text("Space used by other data"), _CAPACITY),
        EditableColumn("snapshots", Text("Supports snapshots"), TextCodec(), options=_yes_no_unknown_options),
        EditableColumn("live_migration", Text("Supports live migration"), TextCodec(), options=_yes_no_unknown_options),
        EditableColumn("system", Text("Shared system"), _OPTIONAL_TEXT, is_visible=CLUSTER_COLUMN.is_visible),
        EditableColumn(
            "mirrored",
            Text("Mirrored across sites"),
            TextCodec(),
            options=yes_no_options,
            is_visible=_has_several_sites,
        ),
    ),
    placeholders={"usable": Text.of("TB"), "other_data": Text("none"), "system": Text("none")},
    tooltips={},
    rows=lambda project: project.existing.storage,
    store=lambda project, values, row: with_equipment_row(project, values, STORAGE_PATH, row),
    remove=lambda project, row: without_equipment_row(project, STORAGE_PATH, row),
    tick=RowTick("keep", Text("Keep"), is_asked=lambda project, array: asks_to_keep_array(project)),
)
