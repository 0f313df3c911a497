"""The designs that the configurator switches between: extensions, the standards and the user's options."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial

from wizard.flow.results.options import select_option, select_standard, selected_option
from wizard.flow.results.verdict import upgrade_options, with_upgrade_option
from wizard.model.answers import with_answers
from wizard.model.assessment import Assessment
from wizard.model.project import Project
from wizard.model.standard import DESIGN_STANDARDS, STANDARD_LABELS, STANDARD_SUMMARIES, DesignStandard
from wizard.model.text import Text

_WAY_LABELS = {"parts": Text("Add parts"), "nodes": Text("Add nodes"), "both": Text("Parts and nodes")}


@dataclass(frozen=True, slots=True)
class DesignTab:
    """A design that one click offers."""

    key: str
    title: Text
    hint: Text | None
    select: Callable[[Project], Project]
    is_offered: bool


def design_tabs(project: Project, assessment: Assessment) -> list[DesignTab]:
    """Return the tabs. Exactly one is offered; if it is none of the others, it is called “Current”."""
    option = selected_option(project, assessment.chosen)
    tabs = [*_extension_tabs(assessment, option is None), *_standard_tabs(project, assessment, option is None)]
    tabs += (
        DesignTab(
            f"option-{n}", Text("{name}", name=kept.name), None, partial(select_option, option=kept), kept is option
        )
        for n, kept in enumerate(project.options)
    )
    if assessment.chosen is not None and not any(tab.is_offered for tab in tabs):
        tabs.append(DesignTab("current", Text("Current"), None, lambda unchanged: unchanged, True))
    return tabs


def _extension_tabs(assessment: Assessment, can_be_offered: bool) -> Iterator[DesignTab]:
    for upgrade in upgrade_options(assessment):
        if upgrade.way is not None:
            is_unchanged = not any(line.group in ("nodes", "network") for line in upgrade.bill)
            title = Text("Keep servers") if is_unchanged else _WAY_LABELS[upgrade.way]
            select = partial(with_upgrade_option, way=upgrade.way)
            yield DesignTab(upgrade.way, title, upgrade.title, select, can_be_offered and upgrade.chosen)


def _standard_tabs(project: Project, assessment: Assessment, can_be_offered: bool) -> Iterator[DesignTab]:
    """Yield the automatic design of each standard. Beside an extension, the project's own standard is enough."""
    if not project.workload.groups:
        return
    is_extension = project.existing.keep_nodes
    is_automatic = project.pinned <= {"vendor"} and assessment.offers_recommendation
    for standard in DESIGN_STANDARDS:
        if not is_extension or standard == assessment.standard:
            title = Text("All new") if is_extension else STANDARD_LABELS[standard]
            is_offered = can_be_offered and is_automatic and standard == assessment.standard
            yield DesignTab(standard, title, STANDARD_SUMMARIES[standard], partial(_buy_new, standard), is_offered)


def _buy_new(standard: DesignStandard, project: Project) -> Project:
    return with_answers(select_standard(project, standard), {"existing.keep_nodes": None, "existing.way": None})
