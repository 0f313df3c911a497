"""Import files into an inventory, and add its VMs and hosts to a project."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path
from typing import Final

from wizard.inventory.regrouping import with_inventory
from wizard.inventory.source_vms import MAX_NAME_LENGTH, as_import_note, as_source_vms
from wizard.model.imported.column_meanings import Question
from wizard.model.imported.inventory import Inventory
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Existing, Project
from wizard.model.inputs.stored_inventory import ImportNote, ListMark, SourceDatastore, SourceHosts, StoredInventory
from wizard.model.values.text import ENGLISH, Language, Text
from wizard.model.values.units import GIB, MIB

MAX_STORED_VMS: Final = 50_000
"""With their details, more VMs could exceed the size of a project file."""
_MAX_NOTES: Final = 2_000


def read_inventory(
    paths: Sequence[Path], language: Language = ENGLISH, column_headings: Mapping[str, str] | None = None
) -> Inventory:
    """Import files and folders and merge them into one inventory.

    Parameters
    ----------
    column_headings
        The user's column mapping: a heading per field, optionally followed by a unit.

    Raises
    ------
    OpenQuestions
        If the columns of a table are ambiguous and need user input.
    FileFault
        If a file cannot be used.
    """
    from wizard.inventory.read_inventory import (
        import_files,  # slow to import, and many windows never import an inventory
    )

    return import_files(paths, language, column_headings)


def inventory_file_extensions() -> tuple[str, ...]:
    """Return the file extensions of all inventory formats, such as ``xlsx``."""
    from wizard.inventory.formats import all_formats  # slow to import

    return tuple(dict.fromkeys(extension for file_format in all_formats() for extension in file_format.extensions))


def store_inventory(
    inventory: Inventory, earlier: StoredInventory | None = None, *, memory_in_gib: bool = False
) -> StoredInventory:
    """Return an import as a project keeps it, after the VMs of ``earlier`` and with its choices.

    ``memory_in_gib`` is the user's confirmation that the memory column is in GiB instead of MiB.
    """
    from wizard.inventory.cluster_guests import correct_cluster_guests  # slow to import

    earlier = earlier or StoredInventory()
    files = tuple(file.name[:MAX_NAME_LENGTH] for file in inventory.files)
    corrected, warnings = correct_cluster_guests(inventory)
    vms = tuple(
        as_source_vms(
            corrected.guests, inventory.located_servers, earlier.vms_by_name(), GIB // MIB if memory_in_gib else 1
        )
    )
    first_vms: dict[str, str] = {}
    for guest, vm in zip(corrected.guests, vms, strict=True):
        if guest.list_row:
            first_vms.setdefault(guest.list_row, vm.name)
    return StoredInventory(
        files=(*earlier.files, *files),
        choices=earlier.choices,
        file_notes=(*earlier.file_notes, *islice(_file_notes(inventory, warnings, first_vms), _MAX_NOTES)),
        vms=(*earlier.vms, *vms),
        hosts=(*earlier.hosts, *_new_hosts(inventory, earlier)),
        datastores=(*earlier.datastores, *_new_datastores(inventory, earlier)),
        exported_at=inventory.exported_at or earlier.exported_at,
        has_list=earlier.has_list or any(table.is_hand_kept for table in inventory.tables),
    )


def _new_hosts(inventory: Inventory, earlier: StoredInventory) -> list[SourceHosts]:
    def identity(hosts: SourceHosts) -> tuple[object, ...]:
        return hosts.location, hosts.server.without_load().model_copy(update={"year": None})

    known = set(map(identity, earlier.hosts))
    return [hosts for hosts in inventory.located_servers if identity(hosts) not in known]


def _new_datastores(inventory: Inventory, earlier: StoredInventory) -> list[SourceDatastore]:
    known = {(source.location, source.datastore.capacity) for source in earlier.datastores}
    return [source for source in inventory.datastores if (source.location, source.datastore.capacity) not in known]


def _file_notes(
    inventory: Inventory, corrections: Sequence[Text], first_vms: Mapping[str, str]
) -> Iterator[ImportNote]:
    """Yield the number of rows read, the doubts, and then the remarks. ``first_vms`` names one VM of each row."""
    files = ", ".join(file.name for file in inventory.files)
    totals = inventory.totals
    yield as_import_note(
        Text("{rows:row|rows} read, {guests:VM|VMs} found", rows=totals.rows, guests=totals.guests), files
    )
    yield from (as_import_note(text, files, is_doubt=True) for text in corrections)
    numbers = {question: number for number, question in enumerate(table_questions(inventory), start=1)}
    noted = {entry.question for entry in inventory.audit}
    marked = {entry.question for entry in inventory.audit if entry.mark and entry.question}
    for question, number in numbers.items():
        if question not in noted:
            yield as_import_note(question.text, files, is_doubt=True).model_copy(update={"question": number})
    for entry in sorted(inventory.audit, key=lambda entry: entry.level == "info"):
        text = entry.message or Text("{text}", text=entry.text)
        mark = None
        if found := entry.mark:
            text = found.reason
            vm = first_vms.get(found.list_row, "")
            mark = ListMark(row=found.row, heading=found.heading, vm=vm, field=found.field, cell=found.cell)
        elif entry.question in marked:
            continue
        note = as_import_note(text, entry.where, is_doubt=entry.level != "info")
        yield note.model_copy(update={"mark": mark, "question": entry.question and numbers.get(entry.question)})


def table_questions(inventory: Inventory) -> list[Question]:
    """Return the questions that a hand-kept list leaves to the table of VMs, which ``ImportNote.question`` counts."""
    if not any(table.is_hand_kept for table in inventory.tables):
        return []
    return [question for table in inventory.tables for question in table.questions]


def add_import(project: Project, inventory: Inventory, stored: StoredInventory, language: Language) -> Project:
    """Return the project with the hosts of an import and the VMs of ``stored``, which :func:`store_inventory` made.

    Rows that were entered by hand stay, and so do the edits of VMs that the project already has.

    Raises
    ------
    MissingFigureFault
        If no VM has a value for a figure and the choices supply none.
    """
    known_hosts = {vm.host for vm in (project.inventory or StoredInventory()).vms}
    existing = merge_existing_servers(
        project.existing, inventory, append=bool(project.workload.groups), known_hosts=known_hosts
    )
    added = [hosts.server for hosts in _new_hosts(inventory, project.inventory or StoredInventory())]
    project = with_contract(_with_open_licence_questions(project), inventory)
    project = with_inventory(project.model_copy(update={"existing": existing}), stored, language, added)
    return within_stored_limit(project)


def _with_open_licence_questions(project: Project) -> Project:
    """Return the project in which the licences of its first imported VMs are assumed to move, until it is known."""
    if project.inventory is not None or project.licences.in_offer:
        return project
    stated = {f"licences.{name}": getattr(project.licences, name) for name in ("windows_moves", "sql_moves")}
    return with_answers(project, {path: "assumed" for path, answer in stated.items() if answer is None})


def with_contract(project: Project, inventory: Inventory) -> Project:
    """Return the project with the edition, cores and end of today's contract, unless the user has entered them."""
    if (contract := inventory.contract) is None:
        return project
    read = {"vmware_edition": contract.edition, "licensed_cores": contract.cores, "contract_until": contract.until}
    unset = {name: value for name, value in read.items() if value and getattr(project.offer.costs, name) is None}
    return with_answers(project, {f"offer.costs.{name}": value for name, value in unset.items()})


def within_stored_limit(project: Project) -> Project:
    """Return the project without its single VMs, if it has too many to store."""
    is_small = project.inventory is None or len(project.inventory.vms) <= MAX_STORED_VMS
    return project if is_small else _with_groups_only(project)


def _with_groups_only(project: Project) -> Project:
    inventory = project.inventory or StoredInventory()
    text = Text("with more than {most:VM|VMs}, the project keeps only their groups", most=MAX_STORED_VMS)
    noted = inventory.model_copy(update={"choice_notes": (*inventory.choice_notes, as_import_note(text))})
    # A group that is named after its VM keeps it as a member, which marks the name as imported.
    groups = tuple(
        group.model_copy(update={"members": (group.name,) if group.name in group.members else ()})
        for group in project.workload.groups
    )
    workload = project.workload.model_copy(update={"groups": groups})
    return project.model_copy(update={"inventory": noted.without_names(project.workload.groups), "workload": workload})


def without_vms(project: Project, language: Language) -> Project:
    """Return the project without its VMs and the sites that an import has created for them."""
    if project.inventory is not None:
        # The hosts stay until an import brings others.
        project = project.model_copy(update={"inventory": project.inventory.model_copy(update={"hosts": ()})})
        project = with_inventory(project, StoredInventory(), language)
    workload = project.workload.model_copy(update={"groups": (), "obstacles": ()})
    unknown = tuple(path for path in project.unknown if path != "workload.groups")
    return project.model_copy(update={"workload": workload, "inventory": None, "unknown": unknown})


def merge_existing_servers(
    existing: Existing, inventory: Inventory, *, append: bool = True, known_hosts: Container[str] = ()
) -> Existing:
    """Add the inventory's servers to the existing ones, or replace those if ``append`` is false.

    Nodes that the project already has by name keep the values entered for them. ``known_hosts`` are those whose
    VMs it has.
    """
    from wizard.inventory.cluster_guests import first_disk_bytes  # slow to import
    from wizard.inventory.reading.cluster import NAME_SEPARATOR, merge_cluster

    nodes = merge_cluster(Existing(), inventory.cluster).existing.servers
    names = {node.name for node in inventory.cluster.nodes}
    hosts = [server for server in inventory.servers if server not in nodes]
    kept = existing.servers
    if not append and (hosts or names):
        kept = tuple(server for server in kept if names.intersection(server.name.split(NAME_SEPARATOR)))
    if existing.servers and not kept:
        server_fields = (
            "hypervisor",
            "topology",
            "version",
            "subscription",
            "replication",
            "storage_used",
            "storage_fill_percent",
        )
        existing = existing.model_copy(update={**dict.fromkeys(server_fields), "ceph_pools": ()})
    known = {server.without_load() for server in kept}
    servers = (*kept, *(server for server in hosts if server.without_load() not in known))
    existing = existing.model_copy(update={"servers": servers})
    # A list of VMs from elsewhere says nothing about servers that the project already has.
    if (names or not kept) and inventory.hypervisor:
        existing = existing.model_copy(update={"hypervisor": inventory.hypervisor})
    return merge_cluster(existing, inventory.cluster, first_disk_bytes(inventory), known_hosts).existing
