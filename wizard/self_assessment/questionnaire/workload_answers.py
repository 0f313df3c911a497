"""Combine what a returned questionnaire says about the VMs: its list, their count, their data and the staff."""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction
from typing import Final, get_args

from wizard.engine.requirements.size_doubts import likelier_total
from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.imported.planned_vms import disk_size
from wizard.model.imported.vm_proposals import included_vms
from wizard.model.inputs.stored_inventory import Figure, SourceVm, StoredInventory
from wizard.model.values.units import GIB, ceil_exact, parse_size
from wizard.persistence.rulebook import bundled_rulebook
from wizard.project.applications import staff_limits
from wizard.project.from_totals import WorkloadTotals, counted_groups, default_per_guest, sized_totals, with_totals
from wizard.project.presets import load_presets
from wizard.self_assessment.questionnaire.form_reading import FormReading
from wizard.self_assessment.questionnaire.readings import is_date, read_count, read_size
from wizard.self_assessment.questionnaire.returned import ReturnedForm
from wizard.self_assessment.workload import with_staff_size

_PERCENT: Final = 100
_STATED_UNIT: Final = re.compile(r"\d ?(?:[mgtp]i?b|gig|tera)", re.IGNORECASE)


def with_form_estimates(stored: StoredInventory, form: ReturnedForm) -> StoredInventory:
    """Return an import whose missing disks share the form's total. A figure that no VM has is a typical VM's."""
    vms = included_vms(stored)
    estimates: dict[Figure, int] = {}
    for figure in get_args(Figure):
        if vms and all(vm.lacks(figure) for vm in vms):
            estimates[figure] = default_per_guest(figure)
    if (share := _share_of_total(stored, form)) is not None:
        estimates["disk"] = share
    choices = stored.choices
    assumed = {f"assumed_{figure}": value for figure, value in estimates.items()}
    unspecified = {name: value for name, value in assumed.items() if getattr(choices, name) is None}
    return stored.model_copy(update={"choices": choices.model_copy(update=unspecified)})


def _share_of_total(stored: StoredInventory, form: ReturnedForm) -> int | None:
    """Return what the form's total leaves for each VM without a disk size [bytes]; None if that is too little."""
    vms = included_vms(stored)
    lacking = sum(vm.lacks("disk") for vm in vms)
    total = _likely_total(form, len(vms))
    if not lacking or total is None:
        return None
    known = sum(disk_size(vm, stored.choices.storage)[0] or 0 for vm in vms)
    share = ceil_exact(Fraction(total - known, lacking * GIB)) * GIB
    rules = bundled_rulebook()
    return share if rules.whole("workload.disk_minimum") <= share <= rules.whole("workload.disk_maximum") else None


def _likely_total(form: ReturnedForm, guests: int) -> int | None:
    """Return the form's total of data [bytes]. A bare figure that is far too large in TB was meant in GB."""
    cell = form.cells.get("disk", "")
    total = read_size(cell).value
    if total is None or not guests or _STATED_UNIT.search(cell_as_text(cell)):
        return total
    likelier = likelier_total("disk", total, guests, bundled_rulebook())
    return total if likelier is None else min(total, likelier)


def read_workload(reading: FormReading) -> None:
    """Apply the answers about the VMs. A list wins over a count, and a count over the staff."""
    if reading.project.workload.groups:
        _compare_count_with_list(reading)
        _compare_total_with_list(reading)
        reading.doubt_answered("overruled", "staff")
        return
    guests = _read_count(reading)
    if guests is None:
        guests = _read_staff(reading)
    else:
        reading.doubt_answered("overruled", "staff")
    if reading.project.workload.groups:
        _read_total(reading, guests)
    else:
        reading.doubt_answered("lacks-answer", "disk", reading="guests")


def _with_count(reading: FormReading, question: str, guests: int) -> bool:
    return reading.apply(question, lambda project: with_totals(project, WorkloadTotals(guests), reading.language))


def _read_count(reading: FormReading) -> int | None:
    guests = reading.value("guests", read_count)
    if guests == 0:
        reading.doubt("guests", "not-understood")
    if not guests or not _with_count(reading, "guests", guests):
        return None
    reading.doubt_if_unusual("guests", guests)
    return guests


def _read_staff(reading: FormReading) -> int | None:
    """Assume the VMs for the staff. Return their count if there is more staff than any option covers."""
    size = reading.choice("staff")
    people = read_count(reading.words("staff")).value
    if size is None and people:
        size = next((size for size, limit in staff_limits().items() if people <= limit), None)
        guests = ceil_exact(Fraction(people, load_presets().totals["people_per_server"]))
        reading.doubt("staff", "read-as", size or guests)
        if size is None and _with_count(reading, "staff", guests):
            return guests
    if size is not None:
        reading.project = with_staff_size(reading.project, size, reading.language)
    return None


def _read_total(reading: FormReading, guests: int | None) -> None:
    written = reading.value("disk", read_size)
    count = sized_totals(reading.project).guests or 1
    total = _likely_total(reading.form, count)
    if total is None:
        return
    totals = WorkloadTotals(guests, disk=total)
    if not reading.apply("disk", lambda project: with_totals(project, totals, reading.language)):
        return
    least = bundled_rulebook().whole("workload.disk_minimum")
    most = parse_size(load_presets().unusual["most_disk_per_vm"])
    if total != written or not least * count <= total <= most * count:
        reading.doubt("disk", "unusual", total)


def _compare_count_with_list(reading: FormReading) -> None:
    words = reading.words("guests")
    listed = sized_totals(reading.project).guests
    if is_date(words):
        reading.doubt("guests", "date")
    elif words and read_count(reading.form.cells["guests"]).value != listed:
        reading.doubt("guests", "conflict", listed)


def _compare_total_with_list(reading: FormReading) -> None:
    stored = reading.project.inventory or StoredInventory()
    vms = included_vms(stored)
    _note_typical_figures(reading, stored, vms)
    if reading.value("disk", read_size) is None:
        return
    share = _share_of_total(stored, reading.form)
    if share is not None and stored.estimates.get("disk") == share:
        reading.doubt("disk", "estimated", share)
        return
    groups = counted_groups(reading.project)
    disks = sum(group.count * group.disk for group in groups)
    used = sum(group.count * (group.disk_used or group.disk) for group in groups)
    percent = (_likely_total(reading.form, len(vms)) or 0) * _PERCENT
    unusual = load_presets().unusual
    if used * unusual["least_percent_of_list"] <= percent <= disks * unusual["most_percent_of_list"]:
        reading.doubt("disk", "overruled")
    else:
        reading.doubt("disk", "conflict", disks)


def _note_typical_figures(reading: FormReading, stored: StoredInventory, vms: Sequence[SourceVm]) -> None:
    for figure, estimate in stored.estimates.items():
        is_from_total = figure == "disk" and estimate == _share_of_total(stored, reading.form)
        if not is_from_total and all(vm.lacks(figure) for vm in vms):
            reading.doubt(f"list-{figure}", "estimated", estimate)
