"""A project's server manufacturer, and the usual one that new projects start with."""

from __future__ import annotations

from contextlib import suppress
from datetime import date
from typing import Final

from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue, Platform
from wizard.model.parts.new_servers import new_servers
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import SizeFunction, feasible_design
from wizard.model.results.design import Design
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

USUAL_MANUFACTURER_SETTING: Final = "usual_manufacturer"


def with_manufacturer(project: Project, maker: str | None, catalogue: Catalogue) -> Project:
    """Return the project with one manufacturer for all sites, and without the pinned models of others."""
    changes: dict[str, object] = {}
    for path, pins in project.pins_by_path.items():
        if pins.vendor is not None:
            changes[f"{path}.vendor"] = None
        for name in pins.pinned(("platform", "backup_platform")):
            model = catalogue.parts.get(getattr(pins, name))
            if maker is not None and isinstance(model, Platform) and not model.is_made_by(maker):
                changes[f"{path}.{name}"] = None
    return with_answers(project, changes | {"preferences.vendor": maker})


def has_only_example_servers(maker: str, catalogue: Catalogue) -> bool:
    """Return whether the partner's price list has servers, but none of this manufacturer."""
    if catalogue.indicative:
        return False
    own = [platform for platform in catalogue.platforms if platform.price.is_in_range]
    return bool(own) and not any(platform.is_made_by(maker) for platform in own)


def with_usual_manufacturer(project: Project, maker: str, catalogue: Catalogue) -> Project:
    """Return a new project with the saved manufacturer, unless it names one or would lose the partner's own servers."""
    is_listed = any(platform.is_made_by(maker) for platform in catalogue.platforms)
    if project.preferences.vendor is not None or not is_listed or has_only_example_servers(maker, catalogue):
        return project
    return with_manufacturer(project, maker, catalogue)


def with_fitting_manufacturer(
    project: Project, assessment: Assessment, size: SizeFunction, on: date
) -> tuple[Project, Assessment]:
    """Fall back to any manufacturer if only that gives a design. The self-assessment's reader cannot resolve this."""
    if project.preferences.vendor is None or feasible_design(assessment) is not None:
        return project, assessment
    with_any = with_answers(project, {"preferences.vendor": None})
    with suppress(InputFault):
        other = size(with_any, on, depth="offered")
        if feasible_design(other) is not None:
            return with_any, other
    return project, assessment


def chosen_manufacturer(project: Project, design: Design) -> str | None:
    """Return the project's manufacturer, if all new nodes of a design are from it."""
    maker = project.preferences.vendor
    models = [servers.model for servers in new_servers(design.configuration) if servers.cluster is not None]
    if maker is None or not models or not all(model.is_made_by(maker) for model in models):
        return None
    return maker


def describe_manufacturer(project: Project, design: Design) -> Text | None:
    """Name the chosen manufacturer beside a price. It may have been remembered from another project."""
    maker = chosen_manufacturer(project, design)
    return None if maker is None else Text("With servers from {name}.", name=maker)
