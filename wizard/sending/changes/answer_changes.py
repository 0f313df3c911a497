"""Describe the answers that differ between two versions of a project, with units and names."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final

from wizard.model.inputs.project import Project, Site
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.labels.field_table import FIELDS
from wizard.model.labels.names import abbreviate_names, join_texts
from wizard.model.values.text import Text
from wizard.project.answer_values import format_answer

_COMPARED_PER_FIELD: Final = (
    "workload",
    "licences",
    "availability",
    "existing",
    "backup",
    "budget",
    "preferences",
    "offer",
)
_IGNORED_FIELDS: Final = {
    "title",
    "format",
    "revisions",
    "next_revision",
    "catalogue_currency",
    "automatic",
    "kept_for",
    "hand_changes",
}
_MAX_NAMED_SITES: Final = 10


def describe_project_changes(before: Project, after: Project) -> tuple[Text, ...]:
    """Return a sentence for each answer that differs between two versions of a project."""
    return tuple(_answer_changes(before, after))


def _answer_changes(before: Project, after: Project) -> Iterator[Text]:
    # The stored trade-offs are no answer. What they change shows in the bill of materials.
    for name, new in after.with_trade_offs(before.budget.concessions):
        old = getattr(before, name)
        if name in _IGNORED_FIELDS or old == new:
            continue
        if name == "sites" and [site.name for site in old] == [site.name for site in new]:
            yield from _site_changes(old, new)
        elif name in _COMPARED_PER_FIELD:
            unanswered = type(old or new)()
            for field, now in new or unanswered:
                was = getattr(old or unanswered, field)
                path = f"{name}.{field}"
                if was != now:
                    counts = _describe_vm_counts(before, after) if path == "workload.groups" else None
                    yield counts or _describe_change(path, was, now)
        else:
            yield _describe_change(name, old, new)


def _describe_vm_counts(before: Project, after: Project) -> Text | None:
    """Return the numbers of running VMs, which page 1 counts too; None if they are equal."""
    was = _count_running_vms(before)
    now = _count_running_vms(after)
    return None if was == now else Text("{now:VM|VMs} instead of {was}", now=now, was=was)


def _count_running_vms(project: Project) -> int:
    groups = with_site_settings_in_groups(project).workload.groups
    return sum(group.count for group in groups if not group.disks_only)


def _site_changes(before: tuple[Site, ...], after: tuple[Site, ...]) -> Iterator[Text]:
    """Describe each site whose role, count, HA setting or pins changed; many sites share one sentence."""
    changed = [(old, new) for old, new in zip(before, after, strict=True) if old != new]
    if len(changed) > _MAX_NAMED_SITES:
        names = abbreviate_names([new.name for _, new in changed])
        yield Text("{site}: {text}", site=names, text=Text("{name} changed", name=FIELDS["sites"].name))
        return
    for old, new in changed:
        was = _site_fields(old)
        now = _site_fields(new)
        texts = [
            _describe_change(f"sites.{field}", was[field], now[field]) for field in now if was[field] != now[field]
        ]
        yield Text("{site}: {text}", site=new.name, text=join_texts(texts))


def _site_fields(site: Site) -> dict[str, Any]:
    """Return the fields of a site, with each of its pins as a field of its own."""
    return {**dict(site), **dict(site.preferences), "preferences": None}


def _describe_change(path: str, old: Any, new: Any) -> Text:
    spec = FIELDS.get(path) or FIELDS[path.replace("sites.", "preferences.")]
    was = format_answer(spec, old)
    now = format_answer(spec, new)
    if was is None or now is None:
        return Text("{name} changed", name=spec.name)
    if old is None or old == "":
        return Text("{name}: {now} (previously not specified)", name=spec.name, now=now)
    if isinstance(new, bool):
        return Text("{name}: {now} (previously {was})", name=spec.name, was=was, now=now)
    return Text("{name} from {was} to {now}", name=spec.name, was=was, now=now)
