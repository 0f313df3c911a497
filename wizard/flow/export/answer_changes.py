"""Describe the answers that differ between two versions of a project, with units and names."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from wizard.flow.project.answer_values import format_answer
from wizard.flow.project.site_layout import SITE_TARGET_PATHS
from wizard.model.inputs.answers import get_answer, with_answers
from wizard.model.inputs.project import Availability, Project, Site
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.labels.field_table import FIELDS
from wizard.model.labels.names import abbreviate_names, join_texts
from wizard.model.values.text import Text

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
}
_MAX_NAMED_SITES: Final = 10
_CUSTOMER_PATHS: Final = frozenset(
    (
        "workload",
        "licences",
        "sites",
        "site_links",
        "availability",
        "existing",
        "backup",
        "air_gapped",
        "own_mirror_host",
        "mail_gateways",
        "own_mail_gateway_hosts",
        "preferences",
        "offer.mode",
        "offer.delivery",
        "offer.payment",
        "offer.warranty",
        "offer.service_terms",
        "offer.vat_percent",
        "offer.reverse_charge",
    )
)
"""The sections and fields whose changes an offer lists. The others are the vendor's own, or show in the bill."""


def describe_project_changes(before: Project, after: Project) -> tuple[Text, ...]:
    """Return a sentence for each answer that differs between two versions of a project."""
    return tuple(text for _, text in _answer_changes(before, after, {}))


def describe_customer_changes(
    before: Project, after: Project, part_names: Mapping[str, Text], *, has_site_rows: bool
) -> tuple[Text, ...]:
    """Return a sentence for each changed requirement or term; ``part_names`` has the names by part id.

    With ``has_site_rows``, the offer says elsewhere which sites were added or removed.
    """
    # This loads the importers, which a first offer does not need.
    from wizard.flow.export.coverage_changes import describe_coverage_change, differ_only_in_coverage

    coverage = tuple(describe_coverage_change(before, after))
    if differ_only_in_coverage(before, after):
        workload = after.workload.model_copy(update={"groups": before.workload.groups})
        after = after.model_copy(update={"workload": workload})
    if has_site_rows:
        roles = {(site.name, site.role) for site in before.sites}
        lasting = {site.name for site in after.sites if (site.name, site.role) in roles}
        # The limits for the loss of a site lapse with that site.
        lapsed = [path for path in SITE_TARGET_PATHS if get_answer(after, path) is None]
        before = _without_layout(with_answers(before, dict.fromkeys(lapsed)), lasting)
        after = _without_layout(after, lasting)
    return coverage + tuple(
        text
        for path, text in _answer_changes(before, after, part_names)
        if path in _CUSTOMER_PATHS or path.partition(".")[0] in _CUSTOMER_PATHS
    )


def _without_layout(project: Project, sites: set[str]) -> Project:
    """Return a project, for comparison only, with just some of its sites and the links between those."""
    changes = {
        "sites": tuple(site for site in project.sites if site.name in sites),
        "site_links": tuple(link for link in project.site_links if sites.issuperset(link.between)),
        "availability": (project.availability or Availability()).model_copy(update={"survive_site_loss": None}),
    }
    return project.model_copy(update=changes)


def _answer_changes(before: Project, after: Project, part_names: Mapping[str, Text]) -> Iterator[tuple[str, Text]]:
    """Yield the path and a description of each changed answer."""
    # The stored trade-offs are no answer. What they change shows in the bill of materials.
    for name, new in after.with_concessions(before.budget.concessions):
        old = getattr(before, name)
        if name in _IGNORED_FIELDS or old == new:
            continue
        if name == "sites" and [site.name for site in old] == [site.name for site in new]:
            yield from ((name, text) for text in _site_changes(old, new, part_names))
        elif name in _COMPARED_PER_FIELD:
            unanswered = type(old or new)()
            for field, now in new or unanswered:
                was = getattr(old or unanswered, field)
                path = f"{name}.{field}"
                if was != now:
                    counts = _describe_vm_counts(before, after) if path == "workload.groups" else None
                    yield path, counts or _describe_change(path, was, now, part_names)
        else:
            yield name, _describe_change(name, old, new, part_names)


def _describe_vm_counts(before: Project, after: Project) -> Text | None:
    """Return the numbers of running VMs, which page 1 counts too; None if they are equal."""
    was = _count_running_vms(before)
    now = _count_running_vms(after)
    return None if was == now else Text("{now:VM|VMs} instead of {was}", now=now, was=was)


def _count_running_vms(project: Project) -> int:
    groups = with_site_settings_in_groups(project).workload.groups
    return sum(group.count for group in groups if not group.disks_only)


def _site_changes(before: tuple[Site, ...], after: tuple[Site, ...], part_names: Mapping[str, Text]) -> Iterator[Text]:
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
            _describe_change(f"sites.{field}", was[field], now[field], part_names)
            for field in now
            if was[field] != now[field]
        ]
        yield Text("{site}: {text}", site=new.name, text=join_texts(texts))


def _site_fields(site: Site) -> dict[str, Any]:
    """Return the fields of a site, with each of its pins as a field of its own."""
    return {**dict(site), **dict(site.preferences), "preferences": None}


def _describe_change(path: str, old: Any, new: Any, part_names: Mapping[str, Text]) -> Text:
    spec = FIELDS.get(path) or FIELDS[path.replace("sites.", "preferences.")]
    was = format_answer(spec, old, part_names)
    now = format_answer(spec, new, part_names)
    if was is None or now is None:
        return Text("{name} changed", name=spec.name)
    if old is None or old == "":
        return Text("{name}: {now} (previously not specified)", name=spec.name, now=now)
    if isinstance(new, bool):
        return Text("{name}: {now} (previously {was})", name=spec.name, was=was, now=now)
    return Text("{name} from {was} to {now}", name=spec.name, was=was, now=now)
