"""Read the lists of a file, written by hand or by a tool, and account for every sheet."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from wizard.inventory.reading.columns.column_detection import detect_columns
from wizard.inventory.reading.columns.detected_columns import (
    ColumnDetection,
    describe_guess,
    summarise_detection,
)
from wizard.inventory.reading.columns.overrides import sheet_answer, treat_as_hand_kept
from wizard.inventory.reading.disk_sheets import add_disk_sheet, names_disks
from wizard.inventory.reading.doubts.doubtful_rows import read_vm_rows
from wizard.inventory.reading.doubts.host_rows import VM_ROWS_SUFFIX, ask_about_host_rows, split_off_hosts
from wizard.inventory.reading.doubts.list_marks import find_marks
from wizard.inventory.reading.doubts.repeats import compare_sheets, drop_replicas, merge_repeated_rows
from wizard.inventory.reading.doubts.retired import (
    ask_about_sheets_set_aside,
    is_set_aside,
    settle_out_of_scope_vms,
    settle_retired_vms,
)
from wizard.inventory.reading.doubts.unread_columns import (
    ask_about_unread_columns,
    ask_about_unread_systems,
    note_unread_columns,
    note_unread_text_columns,
    unread_size_columns,
)
from wizard.inventory.reading.guest_building import expand_to_guests
from wizard.inventory.reading.guests import (
    MachineTable,
    host_lookup_name,
    note_excluded_rows,
    note_unknown_power_states,
    note_vm_count,
)
from wizard.inventory.reading.host_lists import detect_host_columns, read_host_list
from wizard.inventory.reading.hosts import ImportedHost
from wizard.inventory.reading.merging import ImportAudit, ImportedGuest, InventoryPart
from wizard.inventory.reading.sheet_kinds import SortedLists, sort_lists
from wizard.inventory.reading.utilisation import Measurement, names_vmware, note_load_columns
from wizard.model.imported.column_meanings import (
    DISK_SHEET,
    EXTRA_DISK_SHEET,
    HOST_SHEET,
    IGNORED_SHEET,
    VM_SHEET,
    ColumnCertainty,
    OpenQuestions,
    TableInterpretation,
)
from wizard.model.imported.inventory import SourceFile
from wizard.model.imported.list_marks import MAX_LIST_ROWS
from wizard.model.values.faults import FileFault
from wizard.model.values.name_lists import join_first
from wizard.model.values.progress import map_with_progress, progress_stage
from wizard.model.values.text import Text
from wizard.tables.columns.byte_sizes import has_several_figures
from wizard.tables.columns.dittos import fill_from_above
from wizard.tables.columns.headings import GUEST_HEADINGS, match_headings
from wizard.tables.columns.rows import split_host_rows, split_machine_lists
from wizard.tables.files.tables import ImportSource, RawTable

NO_NAMES = Text("the list has no VM names: add a column “Name” with a name in each row")
_FIGURE_FIELDS = ("vcpus", "memory", "disk", "used")


def _no_adjustment(sheet: MachineTable, audit: ImportAudit) -> None:
    """Leave the rows unchanged."""


@dataclass(frozen=True)
class ListOrigin:
    """The file that lists come from, and what its format adds to the common reading."""

    file: SourceFile
    measurement: Measurement
    adjust: Callable[[MachineTable, ImportAudit], None] = _no_adjustment
    """Completes or corrects the rows of a list of VMs."""
    other_sheets: Collection[str] = ()
    """The names of the sheets that the format reads by itself."""


def find_lists(tables: Iterable[RawTable], source: ImportSource) -> list[ColumnDetection]:
    """Return the plain lists that have a size column and a name column, which may still be ambiguous."""
    lists = []
    for table in tables:
        detected = (columns for block in split_machine_lists(table) for columns in _detect_parts(block, source))
        is_chosen = sheet_answer(source.column_overrides, table.name) in (HOST_SHEET, DISK_SHEET, EXTRA_DISK_SHEET)
        for number, columns in enumerate((columns for columns in detected if is_chosen or _is_list(columns)), 1):
            if number > 1 and columns.table.name == table.name:
                columns.table = replace(columns.table, name=f"{table.name} ({number})")
            lists.append(columns)
    return lists


def _detect_parts(block: RawTable, source: ImportSource) -> Iterator[ColumnDetection]:
    """Yield the columns of a list's VMs, and of the hosts among its rows."""
    overrides = source.column_overrides
    detect = partial(detect_columns, overrides=overrides, vocabularies=(GUEST_HEADINGS, source.own_headings))
    parts = split_host_rows(fill_from_above(block))
    if overrides.get("host_rows") == "hosts":
        parts = [*split_off_hosts(detect(parts[0])), *parts[1:]]
    return (detect(part) for part in parts if part.rows)


def _is_list(columns: ColumnDetection) -> bool:
    has_figures = any(map(columns.may_have_field, _FIGURE_FIELDS))
    return columns.may_have_field("name") and (has_figures or bool(unread_size_columns(columns)))


def read_lists(source: ImportSource, lists: Sequence[ColumnDetection], origin: ListOrigin) -> InventoryPart:
    """Read the VMs and hosts of a file's lists.

    Raises
    ------
    OpenQuestions
        If the user must answer questions first.
    FileFault
        If the file lists only storage, or its VMs have no names.
    """
    audit = ImportAudit(source.name)
    overrides = source.column_overrides
    # Rows pasted into the table of VMs are VMs.
    kinds = SortedLists(list(lists)) if source.own_headings else sort_lists(lists, overrides, audit)
    kinds.vms.sort(key=is_set_aside)  # of a VM that is listed twice, the first row counts
    with progress_stage(0, 0.7):
        sheets = map_with_progress(lambda columns: _read_sheet(columns, source, origin, audit), kinds.vms)
    _require_machines(source.name, kinds, sheets)
    combine_rows(sheets, overrides, audit)
    for columns in kinds.disks:
        add_disk_sheet([machine for sheet in sheets for machine in sheet.machines], columns, overrides, audit)
    for sheet in sheets:
        is_confirmed = sheet_answer(overrides, sheet.name) == VM_SHEET
        note_vm_count(sheet.columns.table, sheet.vm_count, audit, is_confirmed=is_confirmed)
        _review_sheet(sheet, audit)
    ask_about_sheets_set_aside(sheets, overrides)
    host_lists = [detect_host_columns(columns.table, overrides) for columns in kinds.hosts]
    hosts = tuple(host for columns in host_lists for host in read_host_list(columns, origin.measurement, audit))
    tables = (*map(_summarise_sheet, sheets), *map(summarise_detection, (*kinds.disks, *host_lists, *kinds.doubtful)))
    require_answers(source.name, tables)
    _note_other_sheets(source, kinds, origin, audit)
    for sheet in sheets:
        _locate_by_hosts(sheet, hosts)
    guests = tuple(_build_guests(sheets, source.digest, audit))
    return InventoryPart(
        file=origin.file,
        digest=source.digest,
        created=None,
        rows=sum(sheet.rows for sheet in sheets),
        unnamed=sum(sheet.unnamed for sheet in sheets),
        guests=guests,
        hosts=hosts if host_lists else None,
        notes=tuple(audit.notes),
        tables=tables,
    )


def _require_machines(file: str, kinds: SortedLists, sheets: Sequence[MachineTable]) -> None:
    if kinds.storage and not (kinds.vms or kinds.hosts):
        raise FileFault(file, [Text("lists datastores or arrays, but no VMs or hosts: import the list of VMs")])
    has_names = any(sheet.machines or sheet.columns.questions for sheet in sheets)
    if not has_names and any(sheet.unnamed for sheet in sheets):
        raise FileFault(file, [NO_NAMES])


def _locate_by_hosts(sheet: MachineTable, hosts: Sequence[ImportedHost]) -> None:
    """Put each VM into the cluster of its host if only the list of hosts names clusters."""
    clusters = {host.lookup_name: host.cluster for host in hosts if host.cluster}
    if not clusters or sheet.columns.columns_for("cluster"):
        return
    for machine in sheet.machines:
        if cluster := clusters.get(host_lookup_name(machine.texts.get("host", ""))):
            machine.texts.setdefault("cluster", cluster)


def _build_guests(sheets: Sequence[MachineTable], digest: str, audit: ImportAudit) -> Iterator[ImportedGuest]:
    """Yield the VMs of all sheets, and add the marks of hand-kept ones to the audit."""
    is_short = sum(len(sheet.machines) for sheet in sheets) <= MAX_LIST_ROWS
    free_rows = MAX_LIST_ROWS
    for number, sheet in enumerate(sheets):
        key = f"{digest}{number or ''}"
        own_rows = None
        if sheet.columns.is_hand_kept:
            marked = _note_marks(sheet, key, free_rows, audit)
            free_rows -= len(marked)
            own_rows = {machine.row for machine in sheet.machines} if is_short else marked
        yield from expand_to_guests(sheet.machines, key, own_rows)


def _note_marks(sheet: MachineTable, key: str, max_rows: int, audit: ImportAudit) -> set[int]:
    """Add the marks of a sheet's first doubtful rows to the audit, and return these rows."""
    marks, further_rows = find_marks(sheet, max_rows)
    for mark in marks:
        audit.add_mark(replace(mark, list_row=f"{key}/{mark.vm_row}"))
    if further_rows:
        audit.add("warning", sheet.name, Text("further rows have doubtful cells: check them in the file"), further_rows)
    return {mark.vm_row for mark in marks}


def require_answers(file: str, tables: Sequence[TableInterpretation]) -> None:
    """Raise ``OpenQuestions`` if one of the tables cannot be imported without an answer."""
    if any(question.is_blocking for table in tables for question in table.questions):
        raise OpenQuestions(file, tuple(tables))


def combine_rows(sheets: Sequence[MachineTable], overrides: Mapping[str, str], audit: ImportAudit) -> None:
    """Leave one row for each VM, or add a question where that takes the user's answer."""
    drop_replicas(sheets, audit)
    for sheet in sheets:
        ask_about_host_rows(sheet, overrides.get("host_rows"), audit)
        settle_retired_vms(sheet, overrides.get("retired"), audit)
        merge_repeated_rows(sheet, overrides.get("repeats"), audit)
        settle_out_of_scope_vms(sheet, overrides.get("out_of_scope"), audit)
    compare_sheets(sheets, overrides, audit)


def _read_sheet(columns: ColumnDetection, source: ImportSource, origin: ListOrigin, audit: ImportAudit) -> MachineTable:
    if origin.file.format == "list":
        treat_as_hand_kept(columns, source.column_overrides)
    sheet = read_vm_rows(columns, source.column_overrides, audit, origin.measurement)
    note_load_columns(columns, origin.measurement, audit)
    origin.adjust(sheet, audit)
    if any(machine.memory_percent for machine in sheet.machines) and _may_be_active_memory(columns, source, origin):
        for machine in sheet.machines:
            machine.memory_percent = None
        text = Text(
            "the VMs’ memory usage in percent is left out: on VMware it is the active memory, which is far less than "
            "a VM needs"
        )
        audit.add("info", "", text)
    return sheet


def _may_be_active_memory(columns: ColumnDetection, source: ImportSource, origin: ListOrigin) -> bool:
    """Whether the memory percentages may be vCenter's counter ``mem.usage``, which collectors pass on."""
    if "memory_use" in source.column_overrides:
        return False
    if origin.file.hypervisor:
        return origin.file.hypervisor == "vmware"
    is_vmware = names_vmware(source.tables.values())
    is_from_collector = columns.has_fixed_layout or bool(origin.measurement.sheets)
    return is_from_collector if is_vmware is None else is_vmware


def _summarise_sheet(sheet: MachineTable) -> TableInterpretation:
    columns = sheet.columns
    answered = (columns.kept_rows | columns.skipped_rows).intersection(row for row, _ in columns.table.rows)
    summary = summarise_detection(columns, sheet.sums, sheet.vm_count)
    return replace(summary, is_hand_kept=columns.is_hand_kept, answered_rows=answered, row_figures=sheet.row_figures)


def _review_sheet(sheet: MachineTable, audit: ImportAudit) -> None:
    """Report a sheet's excluded rows and its guessed and unread columns."""
    columns = sheet.columns
    if not columns.table.rows:
        audit.add("warning", sheet.name, Text("the sheet has headings but no VMs"))
    note_excluded_rows(((machine.row, machine.excluded) for machine in sheet.machines), sheet.name, audit)
    sized = (machine for machine in sheet.machines if machine.excluded is None)
    note_unknown_power_states(((machine.row, machine.texts.get("power", "")) for machine in sized), sheet.name, audit)
    for meaning in columns.assignments.values():
        if meaning.sure is ColumnCertainty.LIKELY and not columns.skips_remarks(meaning.field):
            audit.add("warning", sheet.name, describe_guess(meaning))
    for column in sorted(columns.disk_lists):
        text = Text("“{heading}”: several disks in one cell are added", heading=columns.heading(column))
        audit.add("info", sheet.name, text)
    for column in (*columns.columns_for("memory"), *columns.columns_for("disk")):
        if example := next(filter(has_several_figures, columns.sample_cells(column)), None):
            size = columns.size_parser(column).parse_bytes(example)
            is_asked = columns.may_list_disks(column) and size != columns.size_parser(
                column, slashed_disks=2
            ).parse_bytes(example)
            if size and not is_asked and not columns.is_hand_kept:
                text = Text("“{heading}”: {cell} counts as {size:size}", cell=example, size=round(size))
                audit.add("info", sheet.name, text.filled(heading=columns.heading(column)))
    for column in columns.columns_for("cores_per_vcpu" if columns.columns_for("vcpus") else "cores_per_socket"):
        audit.add("info", sheet.name, Text("the CPUs are multiplied by “{heading}”", heading=columns.heading(column)))
    known = [name for name in (*_FIGURE_FIELDS, "provisioned") if any(row.amounts.get(name) for row in sheet.machines)]
    note_unread_columns(columns, audit, ask_about_unread_columns(columns, known, audit, sheet.machines))
    ask_about_unread_systems(columns, sheet.machines, audit)
    note_unread_text_columns(columns, audit)
    if rows := [machine.row for machine in sheet.machines if machine.declines_ha]:
        audit.add("warning", sheet.name, Text("VMs that the list marks as not needing HA are planned without it"), rows)


def _note_other_sheets(source: ImportSource, kinds: SortedLists, origin: ListOrigin, audit: ImportAudit) -> None:
    if kinds.storage:
        storage = join_first([columns.table.name for columns in kinds.storage])
        audit.add("info", "", Text("left out because they list datastores or arrays: {names}", names=storage))
    hidden = [columns.table.name for columns in (*kinds.hosts, *kinds.disks) if columns.table.is_hidden]
    if hidden:
        audit.add("warning", "", Text("hidden sheets that are read: {sheets}", sheets=join_first(hidden)))
    lists = (*kinds.vms, *kinds.hosts, *kinds.disks, *kinds.storage, *kinds.doubtful)
    read = {*origin.other_sheets, *origin.measurement.sheets, *(columns.table.name for columns in lists)}
    read |= {name.removesuffix(VM_ROWS_SUFFIX) for name in read}
    unread = [table for table in source.tables.values() if table.name not in read and table.header]
    names = [*(table.name for table in unread), *source.unloaded_sheets]
    chosen = [name for name in names if sheet_answer(source.column_overrides, name) == IGNORED_SHEET]
    if chosen:
        audit.add("info", "", Text("left out as you specified: {names}", names=join_first(chosen)))
    others = [name for name in names if name not in chosen]
    if others:
        audit.add("info", "", Text("sheets left out: {names}", names=join_first(others)))
    if any(columns.has_fixed_layout for columns in lists):
        return
    for table in unread:
        fields = {match.field for match in match_headings(table.header, GUEST_HEADINGS) if match}
        if table.rows and table.name in others and fields >= {"vcpus", "memory"}:
            audit.add("warning", table.name, NO_NAMES)


def find_disk_and_host_sheets(
    tables: Iterable[RawTable], source: ImportSource, vm_lists: Sequence[ColumnDetection]
) -> SortedLists:
    """Return the lists of disks and of hosts among the tables that are not part of a tool's export."""
    lists = find_lists(tables, source)
    if not lists:
        return SortedLists()
    overrides = source.column_overrides
    kinds = sort_lists([*vm_lists, *lists], overrides, ImportAudit(""))
    disks = [columns for columns in kinds.disks if names_disks(columns) or sheet_answer(overrides, columns.table.name)]
    return SortedLists(hosts=kinds.hosts, disks=disks)


def note_further_hosts(lists: Iterable[ColumnDetection], known: Iterable[ImportedHost], audit: ImportAudit) -> None:
    """Warn about the lists that are left out although they name other hosts than a tool's own sheet."""
    names = {host.lookup_name for host in known}
    for columns in lists:
        if others := sorted(columns.names_in("name") - names):
            text = Text("a further list of hosts is left out ({names}): import it on its own to add them")
            audit.add("warning", columns.table.name, text.filled(names=join_first(others)))


def note_further_vms(
    tables: Iterable[RawTable], source: ImportSource, known: Collection[str], audit: ImportAudit
) -> None:
    """Warn about tables beside a tool's export that list other VMs than the ``known`` case-folded names."""
    for columns in sort_lists(find_lists(tables, source), source.column_overrides, ImportAudit("")).vms:
        if all(map(columns.columns_for, ("name", "vcpus", "memory"))):
            names = {str(cell).casefold() for cell in columns.sample_cells(columns.columns_for("name")[0])}
            if 2 * len(names.intersection(known)) < len(names):
                text = Text("a further list of machines is left out: import it on its own to add them")
                audit.add("warning", columns.table.name, text)
