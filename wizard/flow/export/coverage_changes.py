"""Tell another choice of the standby site's VMs from a change of the VMs themselves, without naming any of them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator

from wizard.flow.inventory.regrouping import DERIVED_FIELDS
from wizard.flow.inventory.vm_choice import VmList, standby_coverage
from wizard.flow.project.site_layout import site_names
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text


def describe_coverage_change(before: Project, after: Project) -> Iterator[Text]:
    """Yield how many VMs the standby site now takes over, unless it is all of them as before, or the same ones."""
    was = standby_coverage(before)
    now = standby_coverage(after)
    if now is None:
        return
    values = {"now": now.covered, "total": now.covered + now.left_out}
    if was is None:
        if now.left_out:
            yield Text("Standby site: takes over {now:number} of {total:VM|VMs}").filled(**values)
    elif was.covered != now.covered and (was.left_out or now.left_out):
        text = Text("Standby site: takes over {now:number} of {total:VM|VMs} (previously {was:number})")
        yield text.filled(was=was.covered, **values)
    elif differ_only_in_coverage(before, after):
        yield Text("Standby site: takes over a different selection, still {now:number} of {total:VM|VMs}").filled(
            **values
        )


def differ_only_in_coverage(before: Project, after: Project) -> bool:
    """Return whether two projects have the same VMs, but another choice of those that a standby site takes over."""
    if before.workload.groups == after.workload.groups or _left_out(before) == _left_out(after):
        return False
    return _vms_without_choice(before) == _vms_without_choice(after)


def _left_out(project: Project) -> Counter[Hashable]:
    vms = Counter[Hashable]()
    for group in project.workload.groups:
        if not group.standby:
            vms.update(group.members or [group])
    return vms


def _vms_without_choice(project: Project) -> Counter[Hashable]:
    standby_sites = site_names(project, "standby")
    vms = Counter[Hashable](group for group in project.workload.groups if group.site in standby_sites)
    figures = {}
    for group in project.workload.groups:
        # The choice can split or merge imported rows, which gives them other names and averages.
        ignored = {"standby", *DERIVED_FIELDS} if group.members else {"standby"}
        figures[id(group)] = group.model_dump_json(exclude=ignored)
    for entry in VmList(project).entries:
        vms[entry.name, entry.disk, figures[id(entry.group)]] += entry.vms_each
    return vms
