"""Tell another choice of the VMs for the standby site or the backup from a change of the VMs, naming none of them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator
from typing import Final, get_args

from wizard.flow.inventory.regrouping import DERIVED_FIELDS
from wizard.flow.inventory.vm_choice import TickField, TickList, backup_coverage, standby_coverage
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text

_TICKS: Final = set(get_args(TickField))


def describe_coverage_change(before: Project, after: Project) -> Iterator[Text]:
    """Yield what has changed in the choice of VMs for the standby site and for the backup."""
    yield from _describe_standby_change(before, after)
    was = backup_coverage(before)
    now = backup_coverage(after)
    values = {"now": now.covered, "total": now.covered + now.left_out}
    if was.covered != now.covered and (was.left_out or now.left_out):
        text = Text("Backup: covers {now:number} of {total:VM|VMs} (previously {was:number})")
        yield text.filled(was=was.covered, **values)
    elif _differs_in_choice(before, after, "backup"):
        yield Text("Backup: covers a different selection, {now:number} of {total:VM|VMs}").filled(**values)


def _describe_standby_change(before: Project, after: Project) -> Iterator[Text]:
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
    elif _differs_in_choice(before, after, "standby"):
        yield Text("Standby site: takes over a different selection, still {now:number} of {total:VM|VMs}").filled(
            **values
        )


def differ_only_in_coverage(before: Project, after: Project) -> bool:
    """Return whether two projects have the same VMs, but another choice for the standby site or the backup."""
    return _differs_in_choice(before, after, "standby") or _differs_in_choice(before, after, "backup")


def _differs_in_choice(before: Project, after: Project, field: TickField) -> bool:
    if before.workload.groups == after.workload.groups or _left_out(before, field) == _left_out(after, field):
        return False
    return _vms_without_choice(before) == _vms_without_choice(after)


def _left_out(project: Project, field: TickField) -> Counter[Hashable]:
    vms = Counter[Hashable]()
    for group in project.workload.groups:
        if not getattr(group, field):
            vms.update(group.members or [group.model_dump_json(exclude=_TICKS)])
    return vms


def _vms_without_choice(project: Project) -> Counter[Hashable]:
    vms = Counter[Hashable]()
    figures = {}
    for group in project.workload.groups:
        # The choice can split or merge imported rows, which gives them other names and averages.
        ignored = {*_TICKS, *DERIVED_FIELDS} if group.members else _TICKS
        figures[id(group)] = group.model_dump_json(exclude=ignored)
    for entry in TickList(project, "backup").entries:  # That list has the VMs of all sites.
        vms[entry.name, entry.disk, figures[id(entry.group)]] += entry.vms_each
    return vms
