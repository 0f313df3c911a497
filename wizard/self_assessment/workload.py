"""The three answers to what a customer runs: a size by staff, a count or a list. Each replaces the others."""

from __future__ import annotations

from typing import NamedTuple

from wizard.inventory.importing import without_vms
from wizard.model.inputs.answers import validated_copy, with_answers
from wizard.model.inputs.project import Existing, Project
from wizard.model.inputs.site_settings import branch_count
from wizard.model.labels.names import plain_size
from wizard.model.values.text import Language, Text
from wizard.project.applications import (
    assumed_application_names,
    staff_limits,
    staff_size,
    with_default_applications,
)
from wizard.project.from_totals import (
    WorkloadTotals,
    count_vms_of_assumed_size,
    counted_groups,
    find_average_groups,
    infer_totals,
    sized_totals,
    with_totals,
)


class ListedWorkload(NamedTuple):
    """The totals of VMs that were imported, or entered in expert mode."""

    running: int
    stored: int
    disk_bytes: int
    used_bytes: int
    machines: int


def listed_workload(project: Project) -> ListedWorkload | None:
    """Return the totals of the VMs, unless a size or a count is all that is known of them."""
    average = find_average_groups(project)
    assumed = assumed_application_names(project) if staff_size(project) and not average else set()
    if all(group in average or group.name in assumed for group in counted_groups(project)):
        return None
    counted = [(group.count * branch_count(project, group.site), group) for group in project.workload.groups]
    return ListedWorkload(
        running=sum(count for count, group in counted if not group.disks_only),
        stored=sum(count for count, group in counted if group.disks_only),
        disk_bytes=sum(count * group.disk for count, group in counted),
        used_bytes=sum(
            count * (group.disk if group.disk_used is None else group.disk_used) for count, group in counted
        ),
        machines=sum(server.count for server in project.existing.servers),
    )


def with_staff_size(project: Project, size: str, language: Language) -> Project:
    """Return the project with the applications that we assume for a size, instead of a count."""
    return with_default_applications(with_totals(project, WorkloadTotals(), language), language, size)


def without_list(project: Project, language: Language) -> Project:
    """Return the project without the VMs and the machines of its list."""
    has_hosts = project.inventory is not None and bool(project.inventory.hosts or project.existing.runs_proxmox)
    project = without_vms(project, language)
    if has_hosts:
        project = validated_copy(project, existing=Existing())
    return with_answers(project, {"workload.size_by": None, "offer.attach_vm_list": None})


def summarise_workload(project: Project) -> Text | None:
    """Return the answer in a few words."""
    if not project.workload.groups:
        return None
    size = staff_size(project)
    if size is not None and listed_workload(project) is None:
        return Text("up to {n} staff", n=staff_limits()[size])
    return Text("{n:virtual server|virtual servers}", n=sized_totals(project).guests or 0)


def describe_workload(project: Project) -> Text:
    """Return what a design is for, and what of that we assume."""
    listed = listed_workload(project)
    if listed is not None:
        return _describe_list(project, listed)
    sized = sized_totals(project)
    entered = infer_totals(project)
    size = staff_size(project)
    if size is not None:
        text = Text("For up to {staff} staff, we assume {vms} and {data} of data.", staff=staff_limits()[size])
    elif entered.guests is None and entered.disk is not None:
        text = Text("Sized for {data} of data, on {vms} of typical size.")
    elif entered.disk is None:
        text = Text("Sized for {vms} of typical size, which we assume to hold {data} of data.")
    elif entered.vcpus is None or entered.memory is None:
        text = Text("Sized for {vms} and {data} of data, with typical processor and memory needs.")
    else:
        text = Text("Sized for {vms} and {data} of data.")
    text = text.filled(
        vms=Text("{n:virtual server|virtual servers}", n=sized.guests or 0), data=plain_size(sized.disk or 0)
    )
    everywhere = sum(group.count * branch_count(project, group.site) for group in project.workload.groups)
    if at_branches := everywhere - (sized.guests or 0):
        return Text("{text} The branches add {n:virtual server|virtual servers}.", text=text, n=at_branches)
    return text


def _describe_list(project: Project, listed: ListedWorkload) -> Text:
    vms = Text("{n:virtual server|virtual servers}", n=listed.running)
    text = Text("For {vms} and {data} of disks.", data=plain_size(listed.disk_bytes))
    if project.workload.size_by == "measured":
        text = Text("For {vms} and {data} of data.", data=plain_size(listed.used_bytes))
    text = text.filled(vms=vms)
    assumed = count_vms_of_assumed_size(project)
    if project.inventory is not None:
        assumed += project.inventory.count_estimated(project.workload.groups)
    return Text("{text} We assume the sizes of {n}.", text=text, n=assumed) if assumed else text
