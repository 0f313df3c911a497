"""The ways to extend servers that are kept, each with the offer's total."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from wizard.choices.current_setup.hardware_ways import reusable_clusters, with_ways
from wizard.choices.current_setup.verdict import UpgradeOption, upgrade_options
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.design_parts import BACKUP_PART, parts_of
from wizard.model.inputs.project import ExtensionKind, Project
from wizard.model.parts.configuration import NO_HARDWARE
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.offer.revision_labels import release_hardware
from wizard.project.stored_hardware import release_parts


def price_upgrade_options(pricer: ChangePricer) -> Iterator[tuple[UpgradeOption, PricedChange]]:
    """Yield each option with the total that the offer has once it is chosen."""
    for option in upgrade_options(pricer.assessment):
        change = upgrade_change(option)
        priced = pricer.price(Change.to(pricer.project, change.key, change.title) if option.chosen else change)
        yield _as_priced(option, priced), priced


def upgrade_change(option: UpgradeOption) -> Change:
    """Return the change that chooses an option."""
    return Change(option.way or "new", option.title, partial(with_upgrade_option, way=option.way))


def _as_priced(option: UpgradeOption, priced: PricedChange) -> UpgradeOption:
    """Return an option as the changed project has it, in which the servers may keep their array."""
    options = [] if priced.assessment is None else upgrade_options(priced.assessment)
    applied = next((other for other in options if other.chosen and other.way == option.way), option)
    return replace(applied, chosen=option.chosen)


def with_upgrade_option(project: Project, way: ExtensionKind | None) -> Project:
    """Return the project set to an extension, or to buying new servers if ``way`` is None. Its backup stays."""
    if way is not None and not project.existing.keep_nodes:  # as on Current setup, with the arrays that they use
        keepable = [cluster.place for cluster in reusable_clusters(project) if "keep" in cluster.ways]
        project = with_ways(project, dict.fromkeys(keepable, "keep")) if keepable else project
    clusters = (part for part in parts_of(project.configuration or NO_HARDWARE) if part != BACKUP_PART)
    project = release_hardware(project) if project.automatic is None else release_parts(project, clusters)
    return with_answers(project, {"existing.keep_nodes": way is not None, "existing.way": way})
