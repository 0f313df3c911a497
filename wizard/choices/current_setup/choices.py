"""Apply the user's answers about what moves and how it is sized."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, get_args

from wizard.engine.explore.allocated_and_used import basis_change, can_size_by_usage, describe_basis
from wizard.engine.licences.cores_to_license import SQL_ENTERPRISE, SQL_STANDARD, per_vm_formulas
from wizard.engine.requirements.guests import summarise_guests
from wizard.engine.requirements.usage_sizing import may_shrink, shrunk_memory, usage_reserve
from wizard.inventory.regrouping import with_choices
from wizard.model.imported.measured import host_cpu_load
from wizard.model.imported.vm_proposals import PROPOSED_ANSWERS, VmProposal, list_proposals
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.results.exploration import BasisOption, SizingBasis
from wizard.model.values.text import Language
from wizard.project.planning_rules import project_rules


def project_proposals(project: Project) -> list[VmProposal]:
    """Return the proposals about a project's imported VMs."""
    return list_proposals(project.inventory) if project.inventory else []


def with_proposals_accepted(project: Project, language: Language) -> Project:
    """Return the project with the open proposals accepted. Whether the licences move stays an open question."""
    subjects = {proposal.subject for proposal in project_proposals(project) if proposal.is_open}
    if "sql_server" in subjects:
        project = _with_open_sql_question(project)
    return with_choices(project, language, **{str(subject): PROPOSED_ANSWERS[subject] for subject in subjects})


def with_sql_edition(project: Project, language: Language, edition: str) -> Project:
    """Return the project with an edition for its likely SQL Server VMs, which says nothing about their licences."""
    return with_choices(_with_open_sql_question(project), language, sql_server=edition)


def _with_open_sql_question(project: Project) -> Project:
    """Without a stated answer, a stored edition means that the licences are bought."""
    return with_answer(project, "licences.sql_moves", project.licences.sql_moves or "assumed")


def with_sql_answer(project: Project, language: Language, edition: str, *, is_owned: bool) -> Project:
    """Return the project with an edition for its likely SQL Server VMs, and with or without their licences.

    A typed number of owned licences stays, unless it contradicts the answer.
    """
    before = _sql_cores(project)
    owned = dict(project.licences.owned)
    project = with_choices(project, language, sql_server=edition)
    needed = _sql_cores(project)
    cores = {key: 0 if owned[key] == before[key] and edition != "none" else owned[key] for key in needed}
    if is_owned:
        cores = {key: max(cores[key], needed[key]) for key in needed}
    elif edition != "none" and all(cores[key] >= needed[key] for key in needed):
        cores = {key: 0 if needed[key] else cores[key] for key in needed}
    changes: dict[str, object] = {f"licences.owned.{key}": n for key, n in cores.items() if n != owned[key]}
    if edition != "none":
        changes["licences.sql_moves"] = "yes" if is_owned else "no"
    return with_answers(project, changes)


def owns_sql_licences(project: Project) -> bool:
    """Return whether the project has SQL Server VMs, and owned licences for all of them."""
    needed = _sql_cores(project)
    return any(needed.values()) and all(getattr(project.licences.owned, key) >= n for key, n in needed.items())


def _sql_cores(project: Project) -> dict[str, int]:
    guests = summarise_guests(with_site_settings_in_groups(project).workload.groups)
    rules = project_rules(project)
    return {
        edition.key: sum(formula.value(rules) for formula in per_vm_formulas(edition, guests.licensed))
        for edition in (SQL_STANDARD, SQL_ENTERPRISE)
    }


def unpriced_bases(project: Project, language: Language) -> list[BasisOption]:
    """Return the demand as allocated and as used; nothing if there is no measurement."""
    rules = project_rules(project)
    bases = get_args(SizingBasis) if can_size_by_usage(project, rules) else ()
    return [describe_basis(with_basis(project, language, basis), basis, rules) for basis in bases]


def with_basis(project: Project, language: Language, basis: SizingBasis) -> Project:
    """Return the project sized as allocated or as used."""
    return with_room_for_reserve(basis_change(project, basis).apply(project), language)


def has_measured_estate(project: Project) -> bool:
    """Return whether the import has the VMs' used space and the hosts' load, which sizing as used needs."""
    has_used_space = any(group.disk_used is not None for group in project.workload.groups)
    return has_used_space and host_cpu_load(project.existing.servers) is not None


def has_storage_choice(project: Project) -> bool:
    """Return whether the VMs are sized as allocated, and the import has different figures for their storage."""
    if project.inventory is None or project.workload.size_by == "measured":
        return False
    if project.inventory.vms and project.inventory.choices.storage != "disk":
        return True
    return any(len({vm.disk, vm.provisioned, vm.used} - {None}) > 1 for vm in project.inventory.vms)


def with_stopped_vms_as_disks(project: Project, language: Language) -> Project:
    """Return the project in which powered-off VMs keep only their disks, unless the user has decided otherwise."""
    if project.inventory is None or not any(vm.is_stopped for vm in project.inventory.vms):
        return project
    choices = project.inventory.choices
    is_open = choices.powered_off == "size" and not choices.powered_off_confirmed
    return with_choices(project, language, powered_off="disks-only") if is_open else project


def with_room_for_reserve(project: Project, language: Language) -> Project:
    """Return a project that is sized as used with its full disks, since these limit the reserve on the used space."""
    is_cut = project.inventory is not None and project.inventory.choices.storage == "used"
    return (
        with_choices(project, language, storage="disk")
        if is_cut and project.workload.size_by == "measured"
        else project
    )


def with_usage_answers(project: Project, language: Language, **answers: object) -> Project:
    """Return the project with ``shrink_memory`` or ``reserve_percent`` set; VMs that shrink alike share a group."""
    changed = with_answers(project, {f"workload.{name}": value for name, value in answers.items()})
    shrinks = project.workload.shrink_memory or changed.workload.shrink_memory
    return with_choices(changed, language) if shrinks and project.inventory and project.inventory.vms else changed


def smaller_vms(project: Project) -> dict[str, int]:
    """Return the memory that each imported VM could shrink to [bytes]."""
    return {name: smaller for name, _, _, smaller in _shrinkable(project) if name}


def memory_saving(project: Project) -> tuple[int, int]:
    """Return the number of VMs that could shrink, and the memory that this frees [bytes]."""
    vms = list(_shrinkable(with_site_settings_in_groups(project)))
    return sum(vm.number for vm in vms), sum(vm.number * (vm.memory - vm.smaller) for vm in vms)


class _Shrinkable(NamedTuple):
    name: str
    """Empty for VMs that were not imported."""
    number: int
    memory: int
    smaller: int


def _shrinkable(project: Project) -> Iterator[_Shrinkable]:
    rules = project_rules(project)
    known = project.inventory.vms_by_name() if project.inventory else {}
    reserve = usage_reserve(project.workload, rules)
    for group in filter(may_shrink, project.workload.groups):
        members = [(name, 1, known[name].measured) for name in group.members[: group.count] if name in known]
        for name, number, measured in (*members, ("", group.count - len(members), group.measured)):
            used = measured.memory if measured and number else None
            if used and (smaller := shrunk_memory(group.memory, used, reserve, rules)) < group.memory:
                yield _Shrinkable(name, number, group.memory, smaller)
